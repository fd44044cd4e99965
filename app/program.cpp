#include "app/program.h"

#include <atomic>
#include <future>
#include <iostream>

#include <CLI/CLI.hpp>
#include <thread>
#include <fmt/format.h>

#include "app/compare_command.h"
#include "app/manual.h"
#include "app/replay_command.h"
#include "app/standard_output.h"
#include "app/verify_command.h"
#include "core/scenario/play/link.h"
#include "core/base/printable.h"
#include "core/attach/tool.h"
#include "core/base/checks_throw.h"
#include "core/importer/tool.h"
#include "core/lab/check.h"
#include "core/lab/executor.h"
#include "core/lab/tool.h"
#include "core/replay/tool.h"
#include "core/scenario/check/check.h"
#include "core/scenario/play/output_paths.h"
#include "core/scenario/play/play.h"
#include "core/scenario/saved/session_file.h"
#include "core/language/command_text.h"
#include "core/server/ctl.h"
#include "core/server/exercise_check.h"
#include "core/server/play_live.h"
#include "core/server/process_memory.h"
#include "core/server/serve.h"

namespace hw::app {
namespace {

constexpr std::string_view kKafka = "kafka:";
const auto kAnEngine = [](const std::string& text) { return text.starts_with(kKafka) ? std::string() : std::string("expected kafka:DIR"); };

constexpr const char* kTextHelp = "Prints events instead of opening a window, and reads queries and commands from standard input";
constexpr const char* kTokenCommandHelp = "Shell command that prints a token for SASL OAUTHBEARER, such as a signer for MSK IAM";

void add_import_options(CLI::App& import, importer::ToolOptions& options) {
  import.add_option("FILE", options.files, "Files that describe one cluster, such as the output of kafka-topics --describe or "
                                           "kcat -L, reassignment JSON or server.properties. Use - for standard input");
  import.add_option("--from", options.from, "Reads a running cluster at HOST:PORT[,...]. Does not modify the cluster");
  import.add_option("--config", options.config, "Kafka client.properties file with the TLS and SASL settings for --from");
  import.add_option("--token-command", options.token_command, kTokenCommandHelp);
  import.add_option("--lose", options.lose, "Simulates the loss of brokers or racks: broker=3, controller=101, rack=a, or a comma-separated "
                                            "list that fails together. any=1 lists the worst 20 running brokers, and any=2 "
                                            "the worst 20 pairs. Repeatable");
  import.add_option("--plan", options.plan, "Reassignment JSON file to apply before the analysis");
  import.add_option("--goal", options.goals, "Generates a reassignment that moves few replicas: balance, drain=3,4, "
                                             "racks (spreads each partition over the racks) or rf=3. Repeatable; all goals are planned together");
  import.add_option("--plan-out", options.plan_out, "Writes the reassignment as JSON for kafka-reassign-partitions");
  import.add_option("--batch", options.batch, "Splits --plan-out into files of at most this many partitions")
      ->check(CLI::Range(1, 1000000));
  import.add_option("--out", options.out, "Writes the cluster as a scenario file (.hw) that the window can open. It starts the plan, if there is one");
  import.add_option("--as", options.as, "Prints only the cluster, after --plan and --goal, in a Kafka tool's format or, "
                                        "if possible, the original one")->check(CLI::IsMember({"original", "describe", "reassignment", "kcat"}));
  import.add_option("--take", options.take, "Selects among conflicting inputs, by the reported number. --as can still print all")
      ->check(CLI::Range(1, 100000));
  import.add_flag("--as-meant", options.as_meant, "Strips trailing comments from broker.rack in properties files");
  import.add_flag("--json", options.json, "Prints the result as JSON, without the plan, unless --as is given");
}

void add_attach_options(CLI::App& attach, attach::ToolOptions& options) {
  attach.add_option("BOOTSTRAP", options.bootstrap, "Bootstrap servers, HOST:PORT[,...] (default: bootstrap.servers from --config)");
  attach.add_option("--config", options.config, "Kafka client.properties file with TLS and SASL settings");
  attach.add_option("--token-command", options.token_command, kTokenCommandHelp);
  attach.add_option("--map", options.map, "Maps advertised broker addresses to reachable ones: ADVERTISED=ACTUAL[,...], such "
                                          "as broker1:9092=localhost:19092. *=HOST maps all brokers");
  attach.add_option("--name", options.name, "Display name of the cluster, which `unlock` asks for (default: its addresses)");
  attach.add_flag("--read-only", options.read_only, "Disallows all changes to the cluster");
  attach.add_flag("!--forget", options.keep, "Does not save the observed history");
  attach.add_option("--pace", options.pace_ms, "Metadata poll interval in milliseconds")->check(CLI::Range(50, 3600000))->capture_default_str();
}

void add_lab_options(CLI::App& lab, lab::ToolOptions& options) {
  lab.add_option("FILE", options.file, "Scenario file (.hw) whose cluster and commands run on real brokers");
  lab.add_option("--kafka", options.kafka, "Directory of an unpacked Apache Kafka release, or of its jar files")->required();
  lab.add_option("--brokers", options.brokers, "Number of brokers, without FILE. Broker ids start at 1")->check(CLI::Range(1, 20))->capture_default_str();
  lab.add_flag("--combined", options.combined, "Runs each broker as a controller too, unless FILE has several controllers "
                                               "(default: one dedicated controller)");
  lab.add_option("--port", options.port, "First client port to try. Each broker takes the next free one. 0 picks any "
                                         "free ports")->check(CLI::Range(0, 65535))->capture_default_str();
  lab.add_option("--login", options.login, "USER:PASSWORD. Adds a TLS port to each broker, where this user authenticates with "
                                           "SCRAM-SHA-256");
  lab.add_option("--folder", options.folder, "Empty directory in which to keep data and logs. If omitted, a normal exit deletes them");
}

void add_serve_options(CLI::App& serve, server::ServeOptions& options) {
  serve.add_option("--brokers", options.brokers, "Number of brokers. Broker ids start at 1")->check(CLI::Range(1, 100))->capture_default_str();
  serve.add_option("--port", options.listen.port, "First port to try. Each broker takes the next free one. 0 picks any free ports")
      ->check(CLI::Range(0, 65535))->capture_default_str();
  serve.add_option("--topic", options.topics, "Topic to create, as NAME:PARTITIONS:RF[:key=value,...]. Repeatable");
  serve.add_option("--preset", options.preset, "Kafka version to simulate")->check(CLI::IsMember(preset_names()))->capture_default_str();
  serve.add_option("--advertise", options.listen.advertise, "Host name to advertise to clients on other machines");
  serve.add_option("--bind", options.listen.bind, "Address to listen on. 0.0.0.0 listens on all interfaces")->capture_default_str();
  serve.add_option("--set", options.settings, "Setting for all brokers, as key=value. Repeatable. highwater.link.delay.us=N "
                                              "sets the one-way inter-broker latency in microseconds (default: 200, or 1000 in "
                                              "the window)");
  serve.add_option("--racks", options.racks, "Rack of each broker, such as a,b,c")->delimiter(',');
  serve.add_option("--controllers", options.controllers, "With KRaft, the number of voting controllers, which can fail. 0 uses one that never fails")->check(CLI::Range(0, 9));
  serve.add_option("--seed", options.seed, "Random seed of the cluster")->capture_default_str();
  serve.add_option("--metrics", options.metrics_port, "Port that serves Kafka metrics to Prometheus at /metrics. 0 picks any free port")->check(CLI::Range(0, 65535));
}

void add_secure_options(CLI::App& serve, server::SecureOptions& options) {
  CLI::Option* tls = serve.add_flag("--tls", options.tls, "Enables TLS on the broker ports. Generates a certificate unless --tls-cert is given");
  serve.add_option("--tls-cert", options.certificate, "Server certificate and its chain (PEM)")->needs(tls);
  serve.add_option("--tls-key", options.key, "Private key of the server certificate (PEM)")->needs(tls);
  serve.add_option("--tls-client-ca", options.client_ca, "Requires client certificates signed by a CA in this file (PEM)")->needs(tls);
  serve.add_option("--tls-ca-out", options.ca_out, "Writes the generated CA certificate for clients to trust (PEM)")->needs(tls);
  serve.add_option("--tls-client-out", options.client_out, "Requires client certificates, and writes a valid one with its key (PEM)")->needs(tls);
  CLI::Option* sasl = serve.add_option("--sasl", options.users, "Requires SASL authentication and adds a user, as USER:PASSWORD. Repeatable");
  serve.add_option("--sasl-mechanism", options.mechanisms, "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 (default: all three). Repeatable")->needs(sasl);
  serve.add_option("--client-properties", options.properties_out, "Writes the client connection settings as a properties file for Kafka's tools "
                                                                  "(--command-config)");
}

/// Qt's own options begin with one dash and are not CLI11's to read.
std::vector<std::string> without_qt_options(int argc, char** argv) {
  std::vector<std::string> out;
  for (int i = 1; i < argc; ++i) {
    const std::string word = argv[i];
    if ((word == "-platform" || word == "-style" || word == "-stylesheet") && i + 1 < argc) ++i;
    else out.push_back(word);
  }
  // CLI11 wants them last first.
  return {out.rbegin(), out.rend()};
}

void add_steering_options(CLI::App& serve, server::ServeOptions& options) {
  CLI::Option* exec = serve.add_option("--exec", options.exec, "Runs a shell command with KAFKA_BROKERS and HIGHWATER_CONTROL set, then exits "
                                                               "with the command's status")
                          ->check([](const std::string& text) { return std::string(text.empty() ? "expected a command" : ""); });
  serve.add_option("--ready-file", options.ready_file, "Writes the cluster's addresses to this file when clients can connect. "
                                                       "A normal exit deletes it");
  serve.add_flag("--json", options.json, "Prints JSON lines: ports, ids and racks, then each response to standard input");
  serve.add_flag("--end-with-stdin", options.end_with_stdin, "Exits as soon as standard input closes, without waiting for pending responses")->excludes(exec);
  CLI::Option* control = serve.add_option("--control", options.control_port, "Control port for `ctl`, with no authentication. 0 picks any free port. Default: "
                                                                             "none with --tls or --sasl, any free port with --exec or --ready-file, otherwise "
                                                                             "9089, if free, when the first broker uses 9092")->check(CLI::Range(0, 65535));
  serve.add_option("--control-bind", options.control_bind, "Address that the control port listens on")->capture_default_str()->needs(control);
  serve.add_flag("--no-control", options.no_control, "Disables the control port")->excludes(control);
}

void add_ctl_options(CLI::App& ctl, server::CtlOptions& options) {
  ctl.add_option("LINE", options.lines, "Scenario commands, one per argument: 'kill broker 2' settle health. If omitted, "
                                        "commands are read from standard input");
  ctl.add_option("--control", options.control, "Address of the control port, [HOST:]PORT. Also read from HIGHWATER_CONTROL")->envname(server::kControlVariable)->capture_default_str();
  ctl.add_option("--ready-file", options.ready_file, "Reads the control address from the file that `serve --ready-file` writes");
  ctl.add_option("--wait", options.wait_s, "Seconds to wait for the cluster to become reachable")->check(CLI::Range(0.0, 86400.0))->capture_default_str();
  ctl.add_option("--timeout", options.timeout_s, "Seconds to wait for each response")->check(CLI::Range(0.001, 86400.0))->capture_default_str();
  ctl.add_flag("--json", options.json, "Prints each response as one line of JSON");
  ctl.footer("Exits with status 1 at the first rejected command or failed `health` check, and with status 2 if the cluster is "
             "unreachable or --timeout expires.");
}

/// `--junit`, of the commands that test.
struct Junit {
  std::string path;
  std::vector<scenario::Verdict> verdicts;

  void add_to(CLI::App& command) { command.add_option("--junit", path, "Writes the results as JUnit XML, for CI"); }
  std::vector<scenario::Verdict>* wanted() { return path.empty() ? nullptr : &verdicts; }
  Status check(const std::vector<std::string>& inputs) const { return scenario::check_outputs({{"--junit", path, scenario::OutputKind::junit}}, inputs); }
  int end(const std::string& suite, int code) const {
    // A report without tests would replace the last real one, and would look like a success.
    if (code != 0 && verdicts.empty()) return code;
    const Status written = path.empty() ? Status(Done{}) : server::write_file("--junit", path, scenario::junit_xml(suite, verdicts), false);
    return written ? code : fail(written.error().text);
  }
};

struct PlayArguments {
  std::vector<std::string> files;
  scenario::PlayOptions options;
  std::string on;
  bool both = false;
  Junit junit;
};

void add_play_options(CLI::App& play, PlayArguments& arguments) {
  play.add_option("FILE", arguments.files, "Scenarios, as files (.hw) or highwater: links")->required();
  play.add_option("--seed", arguments.options.seed, "Random seed for every cluster. Overrides the seed in the file");
  play.add_flag("--json", arguments.options.json, "Prints results as JSON lines");
  play.add_flag("--record", arguments.options.record, "Rewrites the files' expected output instead of comparing it");
  arguments.junit.add_to(play);
  play.add_option("--on", arguments.on, "kafka:DIR runs the scenario on real brokers, using the Apache Kafka release in DIR. "
                                        "`advance` then waits in real time")->check(kAnEngine);
  play.add_flag("--both", arguments.both, "With --on, also runs a simulation and compares most outputs")->needs("--on");
  play.footer("Scenario commands:\n" + scenario::help_text(""));
}

int run_play(PlayArguments& arguments) {
  if (const Status allowed = arguments.junit.check(arguments.files); !allowed) return fail(allowed.error().text);
  scenario::PlayOptions& options = arguments.options;
  options.verdicts = arguments.junit.wanted();
  options.live = server::live_executor;
  options.require_memory = server::require_memory;
  options.check_exercises = server::check_exercises;
  if (!arguments.on.empty()) {
    options.always_live = true;
    options.live = [&] { return std::make_unique<lab::LabExecutor>(arguments.on.substr(kKafka.size()), arguments.both, std::cerr); };
  }
  return arguments.junit.end("highwater.play", scenario::play(arguments.files, options, std::cout, std::cerr));
}

struct CheckArguments {
  scenario::CheckOptions options;
  lab::CheckOptions real;
  const CLI::App* given = nullptr;
  Junit junit;
};

void add_check_options(CLI::App& check, CheckArguments& arguments) {
  arguments.given = &check;
  check.add_option("--runs", arguments.options.runs, "Maximum number of runs")->required()->check(CLI::Range(1, 100000000));
  check.add_option("--seed", arguments.options.seed, "Seed of the first run");
  check.add_option("--preset", arguments.options.preset, "Kafka version to simulate")->check(CLI::IsMember(preset_names()));
  check.add_option("--seconds", arguments.options.seconds, "Virtual seconds of faults per run")->check(CLI::Range(1, 86400));
  check.add_flag("--compacted", arguments.options.compacted, "Compacts the random topics");
  check.add_flag("--flaws", arguments.options.flaws, "Also reports the known flaws of old presets as violations");
  check.add_option("--controllers", arguments.options.controllers, "Number of KRaft controllers, which also get faults")->check(CLI::Range(1, 9));
  check.add_flag("--verbose", arguments.options.verbose, "Prints every command of every run");
  arguments.junit.add_to(check);
  check.add_option("--on", arguments.real.kafka, "kafka:DIR runs random actions on both real brokers and a simulation, and compares "
                                                 "them. Ignores --preset, --seconds, --compacted and --flaws")->check(kAnEngine);
  check.add_option("--acts", arguments.real.acts, "Number of actions per run, with --on")->check(CLI::Range(1, 1000))->capture_default_str()->needs("--on");
}

void on_all_cores(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < count; i = next++) job(i);
  };
  std::vector<std::future<void>> helpers;
  while (helpers.size() + 1 < std::min<std::size_t>(count, std::thread::hardware_concurrency())) helpers.push_back(std::async(work));
  work();
  for (std::future<void>& helper : helpers) helper.get();
}

int run_checks(CheckArguments& arguments) {
  arguments.options.in_parallel = on_all_cores;
  if (const Status allowed = arguments.junit.check({}); !allowed) return fail(allowed.error().text);
  arguments.options.verdicts = arguments.junit.wanted();
  if (arguments.real.kafka.empty()) {
    const std::optional<std::string>& preset = arguments.options.preset;
    if (arguments.options.controllers > 0 && preset && !find_preset(*preset).value_or(Preset{}).has(Rule::kraft))
      std::cerr << "highwater: warning: --controllers has no effect, because preset " << *preset << " uses ZooKeeper\n";
    return arguments.junit.end("highwater.check", scenario::run_check(arguments.options, std::cout));
  }
  for (const char* name : {"--preset", "--seconds", "--compacted", "--flaws"})
    if (arguments.given->count(name) > 0) std::cerr << "highwater: warning: " << name << " has no effect with --on\n";
  arguments.real.kafka.erase(0, kKafka.size());
  return arguments.junit.end("highwater.check", lab::run_check(arguments.options, arguments.real, std::cout));
}

int run_session_link(const std::string& path) {
  const Result<std::string> link = api::make_session_link(path);
  if (!link) return fail(link.error().text);
  // The sender can still get a better copy, and the receiver cannot.
  const Result<scenario::OpenedSession> opened = scenario::open_session(path);
  if (!opened) return fail(opened.error().text);
  if (const auto& warning = opened.value().warning) {
    if (warning->damaged) return fail(warning->text);
    std::cerr << "highwater: warning: " << printable(warning->text.english()) << '\n';
  }
  std::cout << link.value() << '\n';
  return 0;
}

int run_link(const std::string& what) {
  if (scenario::is_session_file(what)) return run_session_link(what);
  Result<std::string> text = scenario::read_file_or_link(what);
  if (text && !api::is_link(what)) {
    // What would not open is better told to who sends it.
    if (!api::holds_session(text.value()))
      if (const auto read = scenario::parse_scenario(what, text.value()); !read) return fail(read.error().text);
    text = api::make_link(text.value());
  }
  if (!text) return fail(text.error().text);
  std::cout << text.value() << (api::is_link(what) ? "" : "\n");
  return 0;
}

/// `attach` and `lab`.
template <class Start, class AsText>
int run_real(Window* window, bool as_text, Start start, AsText run_text) {
  if (!as_text && window == nullptr) return fail("this program has no window. Use --text to print events instead");
  if (!as_text && !window->has_display()) return fail("no display is available. Use --text to print events instead");
  Result<attach::HostOptions> options = start();
  if (!options.ok()) return fail(options.error().text);
  if (as_text) return run_text(std::move(options.value()));
  attach::AttachedHost host(std::move(options.value()));
  return window->show(host);
}

Manual manual_of(const CLI::App& app) {
  Manual out{app.get_name(), app.get_description(), app.get_footer()};
  for (const CLI::Option* option : app.get_options()) {
    // "TEXT:{light,dark}" is all that CLI11 tells of an option's choices.
    const std::string type = option->get_type_name();
    const std::size_t brace = type.find('{');
    std::string choices = brace == std::string::npos ? "" : type.substr(brace + 1, type.find('}') - brace - 1);
    std::replace(choices.begin(), choices.end(), ',', ' ');
    out.options.push_back({option->get_name(), option->get_description(), option->get_items_expected_max() > 0, choices, option->get_default_str()});
  }
  for (const CLI::App* command : app.get_subcommands({})) out.commands.push_back(manual_of(*command));
  return out;
}

/// The commands, each with its options and what it does.
class Commands {
 public:
  Commands(CLI::App& app, Window* window) : app_(app) {
    add_play_options(add("play", "Runs scenario files without a window", [this] { return run_play(play_); }), play_);

    CLI::App& serve = add("serve", "Serves the Kafka protocol to real clients without a window. Without --exec, it reads scenario "
                                   "commands from standard input",
                          [this] {
                            allow_closed_standard_output();
                            return server::serve(serve_, std::cout, std::cerr);
                          });
    add_serve_options(serve, serve_);
    add_steering_options(serve, serve_);
    add_secure_options(serve, serve_.secure);
    add_ctl_options(add("ctl", "Sends scenario commands to a running `serve` and prints the responses",
                        [this] { return server::ctl(ctl_, std::cin, std::cout, std::cerr); }), ctl_);

    add_verify_options(add("verify", "Runs your application against each applicable fault separately, and reports lost, "
                                     "duplicated and skipped records",
                           [this] { return verify::run_tool(verify_, std::cout, std::cerr); }), verify_);

    add_import_options(add("import", "Imports a real cluster from the output of Kafka tools, and simulates the loss of "
                                     "brokers or racks",
                           [this] { return importer::run_tool(import_, std::cin, std::cout, std::cerr); }), import_);

    CLI::App& attach = add("attach", "Monitors a running cluster, read-only until you unlock it, in a window or as text (--text)", [this, window] {
      return run_real(window, as_text_, [this] { return attach::host_options(attach_); },
                      [](attach::HostOptions options) { return attach::run_text(std::move(options), std::cin, std::cout, std::cerr); });
    });
    add_attach_options(attach, attach_);
    attach.add_flag("--text", as_text_, kTextHelp);

    CLI::App& lab = add("lab", "Starts real Apache Kafka brokers on this machine for fault injection, in a window or as text "
                               "(--text)", [this, window] {
      return run_real(window, as_text_, [this] { return lab::start(lab_, std::cerr); },
                      [](attach::HostOptions options) { return lab::run_text(std::move(options), std::cin, std::cout, std::cerr); });
    });
    add_lab_options(lab, lab_);
    lab.add_flag("--text", as_text_, kTextHelp);

    add_replay_options(add("replay", "Replays a real incident from its metadata log and broker logs, in a window or as text (--text)",
                           [this, window] { return run_replay(replay_, window); }), replay_);

    add_compare_options(add("compare", "Runs a scenario with each combination of settings, and compares acknowledged, lost "
                                       "and rejected records",
                            [this, window] { return run_compare(compare_, window); }), compare_, window);
    add_check_options(add("check", "Runs random clusters with random faults and checks invariants after every event", [this] { return run_checks(check_); }), check_);

    add("link", "Encodes a scenario or session as a one-line link to share, or prints the file that a link contains", [this] { return run_link(word_); })
        .add_option("FILE", word_, "A scenario (.hw), a session (.hwsession), or a link")->required();
    add("manual", "Prints the manual page or a shell completion script", [this] {
      std::cout << manual_as(word_, manual_of(app_));
      return 0;
    }).add_option("FORM", word_, "man, bash, zsh or fish")->required()->check(CLI::IsMember({"man", "bash", "zsh", "fish"}));
  }

  /// The exit code of the one that was given; nothing if none of these was.
  std::optional<int> run() const {
    for (const auto& [command, does] : all_)
      if (command->parsed()) return does();
    return std::nullopt;
  }

  verify::ToolOptions& verify_options() { return verify_; }

 private:
  CLI::App& add(const char* name, const char* about, std::function<int()> does) { return *all_.emplace_back(app_.add_subcommand(name, about), std::move(does)).first; }

  CLI::App& app_;
  std::vector<std::pair<CLI::App*, std::function<int()>>> all_;
  PlayArguments play_;
  server::ServeOptions serve_;
  server::CtlOptions ctl_;
  verify::ToolOptions verify_;
  importer::ToolOptions import_;
  attach::ToolOptions attach_;
  lab::ToolOptions lab_;
  replay::ToolOptions replay_;
  CompareArguments compare_;
  CheckArguments check_;
  std::string word_;
  bool as_text_ = false;
};

int parse_and_run(int argc, char** argv, Window* window) {
  CLI::App app{window != nullptr ? "A visual Kafka cluster simulator: stop brokers, slow down followers, and see what happens "
                                   "to the records."
                                 : "A simulated Kafka cluster for testing and analysis: serve real clients and inject faults "
                                   "with commands.",
               window != nullptr ? "highwater" : "highwater-cli"};
  app.allow_windows_style_options(false);  // On Windows, CLI11 would take a path that begins with a slash for an option.
  app.set_version_flag("--version", "highwater " HIGHWATER_VERSION);
  app.require_subcommand(0, 1);
  Commands commands(app, window);
  if (window != nullptr) window->add_options(app);
  // Last, or each command would inherit it.
  app.footer(std::string(window != nullptr ? "Without a command, the window opens with the default cluster: 3 brokers and 1 "
                                             "topic with 6 partitions and\n"
                                             "replication factor 3.\n"
                                             "" : "") +
             "Exit codes: 0 success, 1 unexpected output or a finding, 2 an invalid option or file, or a rejected "
             "command,\n"
             "70 internal error. `ctl`, `verify` and `serve --exec` describe their exit codes in their own help.");
  try {
    app.parse(without_qt_options(take_verified_command(argc, argv, commands.verify_options()), argv));
  } catch (const CLI::Success& success) {
    return app.exit(success);
  } catch (const CLI::ParseError& error) {
    if (window == nullptr && argc > 1 && argv[1][0] != '-' && app.get_subcommands().empty())
      return fail(fmt::format("{} is not a highwater-cli command (--help lists them). For the window and screenshots, use "
                              "`highwater`", argv[1]));
    return fail(fmt::format("{} (`{} --help` shows the options)", error.what(), app.get_name()));
  }
  if (const std::optional<int> code = commands.run()) return *code;
  return window != nullptr ? window->run() : fail("this program has no window. Run `highwater-cli --help` to list its commands");
}

}  // namespace

int fail(const std::string& sentence) {
  std::cerr << "highwater: " << sentence << '\n';
  return 2;
}

int run(int argc, char** argv, Window* window) {
  // A fault of the program names itself, on whatever thread.
  const ChecksThrow throwing;
  std::vector<std::string> arguments = server::prepare_process(argc, argv);
  std::vector<char*> words;
  for (std::string& argument : arguments) words.push_back(argument.data());
  words.push_back(nullptr);
  watch_standard_output();
  try {
    return finish_standard_output(parse_and_run(static_cast<int>(arguments.size()), words.data(), window));
  } catch (const std::exception& error) {
    std::cerr << "highwater: " << server::sentence_of(error) << '\n';
    return server::kFaultOfProgram;
  }
}

}  // namespace hw::app
