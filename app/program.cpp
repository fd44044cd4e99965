#include "app/program.h"

#include <iostream>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include "app/manual.h"
#include "core/api/link.h"
#include "core/attach/tool.h"
#include "core/base/checks_throw.h"
#include "core/importer/tool.h"
#include "core/lab/check.h"
#include "core/lab/executor.h"
#include "core/lab/tool.h"
#include "core/scenario/run/check.h"
#include "core/scenario/run/play.h"
#include "core/scenario/words/command_text.h"
#include "core/server/ctl.h"
#include "core/server/play_live.h"
#include "core/server/serve.h"

namespace hw::app {
namespace {

constexpr std::string_view kKafka = "kafka:";
const auto kAnEngine = [](const std::string& text) { return text.starts_with(kKafka) ? std::string() : std::string("expected kafka:DIR"); };

void add_import_options(CLI::App& import, importer::ToolOptions& options) {
  import.add_option("FILE", options.files, "Texts about one cluster: kafka-topics --describe, kcat -L, reassignment JSON, server.properties, ...; - is standard input");
  import.add_option("--from", options.from, "Asks a running cluster instead, HOST:PORT[,...]; that changes nothing of it");
  import.add_option("--config", options.config, "client.properties for --from, as Kafka's tools take it: TLS and logins");
  import.add_option("--lose", options.lose, "What if it were gone: broker=3, rack=a, several by commas together; any=2: each pair of brokers, worst first; may be given several times");
  import.add_option("--plan", options.plan, "A reassignment (JSON) that is carried out first");
  import.add_option("--goal", options.goals, "Makes that reassignment, with as few copies as it takes: drain=3,4, racks (no two copies in one), rf=3; may be given several times");
  import.add_option("--plan-out", options.plan_out, "Writes the reassignment, as kafka-reassign-partitions reads it");
  import.add_option("--batch", options.batch, "With so many partitions in each file")->check(CLI::Range(1, 1000000));
  import.add_option("--out", options.out, "Writes the cluster as a scenario file (.hw), to be opened in the window");
  import.add_option("--as", options.as, "Prints it as it came, or as one of Kafka's tools would, after --plan and --goal; and nothing else")->check(CLI::IsMember({"original", "describe", "reassignment", "kcat"}));
  import.add_option("--take", options.take, "Where texts differ: the one that counts, by the number that is told")->check(CLI::Range(1, 100000));
  import.add_flag("--as-meant", options.as_meant, "Racks without a comment or blank behind them");
  import.add_flag("--json", options.json, "For programs");
}

void add_attach_options(CLI::App& attach, attach::ToolOptions& options) {
  attach.add_option("BOOTSTRAP", options.bootstrap, "Addresses of its brokers, HOST:PORT[,...]; without them, those of --config");
  attach.add_option("--config", options.config, "client.properties, as Kafka's tools take it: TLS and logins");
  attach.add_option("--map", options.map, "Where brokers are to be reached, if not where they say: TOLD=REACHED[,...], like broker1:9092=localhost:19092; *=HOST for all");
  attach.add_option("--name", options.name, "What it is called here, and what unlocking asks for; without it, its addresses");
  attach.add_flag("--read-only", options.read_only, "Nobody can change it from here");
  attach.add_flag("!--forget", options.keep, "Keeps nothing of what was seen");
  attach.add_option("--pace", options.pace_ms, "Milliseconds between two looks")->check(CLI::Range(50, 3600000))->capture_default_str();
}

void add_lab_options(CLI::App& lab, lab::ToolOptions& options) {
  lab.add_option("FILE", options.file, "A scenario file (.hw): its cluster, and then its commands, on real brokers");
  lab.add_option("--kafka", options.kafka, "An unpacked release of Apache Kafka, or the folder of its jars")->required();
  lab.add_option("--brokers", options.brokers, "How many brokers, with ids from 1")->check(CLI::Range(1, 20))->capture_default_str();
  lab.add_flag("--combined", options.combined, "Each broker is a controller too; without it, one controller stands apart");
  lab.add_option("--port", options.port, "Port of the first broker for clients, then the next free ones; 0: any")->check(CLI::Range(0, 65535))->capture_default_str();
  lab.add_option("--login", options.login, "USER:PASSWORD; each broker gets another port, with TLS, where this user logs in by SCRAM-SHA-256");
  lab.add_option("--folder", options.folder, "An empty folder for data and logs, which stay; without it they go with the program");
}

struct CompareArguments {
  std::string file;
  std::vector<std::string> vary;
  std::int64_t seeds = 1;
  bool json = false;
  std::string html;
};

void add_compare_options(CLI::App& compare, CompareArguments& arguments, const Window* window) {
  compare.add_option("FILE", arguments.file, "Scenario file (.hw), with the accident in it")->required();
  compare.add_option("--vary", arguments.vary, "A setting and its values, as acks=0,1,all; may be given several times. replication=N is that of topics")
      ->required()->take_all();
  compare.add_option("--seeds", arguments.seeds, "Runs of each combination, with other chance; the table has mean and worst")
      ->check(CLI::Range(1, 10000))->capture_default_str();
  compare.add_flag("--json", arguments.json, "The table as JSON");
  if (window != nullptr) compare.add_option("--html", arguments.html, "Writes the table, and a chart, as a page");
}

int run_compare(const CompareArguments& arguments, Window* window) {
  const Result<scenario::Scenario> scenario = scenario::load_scenario(arguments.file);
  if (!scenario) return fail(scenario.error().text);
  std::vector<scenario::Vary> settings;
  for (const std::string& text : arguments.vary) {
    const Result<scenario::Vary> vary = scenario::read_vary(text);
    if (!vary) return fail("--vary " + vary.error().text);
    settings.push_back(vary.value());
  }
  const Result<scenario::CompareTable> table = scenario::compare(scenario.value(), settings, arguments.seeds);
  if (!table) return fail(table.error().text);
  if (const int code = arguments.html.empty() ? 0 : window->write_page(table.value(), arguments.html); code != 0) return code;
  std::cout << (arguments.json ? scenario::compared_json(table.value()) : scenario::show_compared(table.value())) << '\n';
  return 0;
}

void add_serve_options(CLI::App& serve, server::ServeOptions& options) {
  serve.add_option("--brokers", options.brokers, "How many brokers, with ids from 1")->check(CLI::Range(1, 100))->capture_default_str();
  serve.add_option("--port", options.listen.port, "Port of the first broker, then the next ones; 0: any that are free")
      ->check(CLI::Range(0, 65535))->capture_default_str();
  serve.add_option("--topic", options.topics, "NAME:PARTITIONS:RF[:key=value,...]; may be given several times");
  serve.add_option("--preset", options.preset, "A version of Kafka, whose rules hold")->check(CLI::IsMember(preset_names()))->capture_default_str();
  serve.add_option("--advertise", options.listen.advertise, "Host name that clients are told, where they do not run here");
  serve.add_option("--bind", options.listen.bind, "Address to listen on; 0.0.0.0 for every one")->capture_default_str();
  serve.add_option("--set", options.settings, "key=value of every broker; may be given several times. highwater.link.delay.us=N is the delay between brokers, one way "
                   "(200 unless given; 1000 in the window)");
  serve.add_option("--racks", options.racks, "A rack for each broker: a,b,c")->delimiter(',');
  serve.add_option("--controllers", options.controllers, "So many controllers that vote and may fail; 0: one that never does")->check(CLI::Range(0, 9));
  serve.add_option("--seed", options.seed, "Seed of the cluster")->capture_default_str();
  serve.add_option("--metrics", options.metrics_port, "Port where Prometheus finds what Kafka's own metrics say, as /metrics; 0: any")->check(CLI::Range(0, 65535));
}

void add_secure_options(CLI::App& serve, server::SecureOptions& options) {
  CLI::Option* tls = serve.add_flag("--tls", options.tls, "Ports speak TLS, with certificates made now unless files are given");
  serve.add_option("--tls-cert", options.certificate, "Their certificate with its chain, PEM")->needs(tls);
  serve.add_option("--tls-key", options.key, "Its key, PEM")->needs(tls);
  serve.add_option("--tls-client-ca", options.client_ca, "Clients must show a certificate that one of these signed, PEM")->needs(tls);
  serve.add_option("--tls-ca-out", options.ca_out, "Writes the CA that was made: what clients are to trust, PEM")->needs(tls);
  serve.add_option("--tls-client-out", options.client_out, "Clients must show a certificate; writes one that is taken, with its key, PEM")->needs(tls);
  CLI::Option* sasl = serve.add_option("--sasl", options.users, "USER:PASSWORD; clients must log in; may be given several times");
  serve.add_option("--sasl-mechanism", options.mechanisms, "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512; may be given several times; without it, all")->needs(sasl);
  serve.add_option("--client-properties", options.properties_out, "Writes how clients get in, as Kafka's tools take it (--command-config)");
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
  CLI::Option* exec = serve.add_option("--exec", options.exec, "Runs this shell command with KAFKA_BROKERS and HIGHWATER_CONTROL set, and ends with it and its exit code")
                          ->check([](const std::string& text) { return std::string(text.empty() ? "expected a command" : ""); });
  serve.add_option("--ready-file", options.ready_file, "Writes where brokers and control port are once clients may connect; the file goes at the end");
  serve.add_flag("--json", options.json, "Ports, ids and racks as one line of JSON, and each answer as another");
  serve.add_flag("--end-with-stdin", options.end_with_stdin, "Ends when standard input does, and so with whoever started it")->excludes(exec);
  CLI::Option* control = serve.add_option("--control", options.control_port, "Port for `ctl`, which asks for no login; 0: any. Without it, unless --tls or --sasl are given: any "
                                          "with --exec or --ready-file, else 9089 if the first broker has 9092")->check(CLI::Range(0, 65535));
  serve.add_option("--control-bind", options.control_bind, "Address of that port")->capture_default_str()->needs(control);
  serve.add_flag("--no-control", options.no_control, "Opens no such port")->excludes(control);
}

void add_ctl_options(CLI::App& ctl, server::CtlOptions& options) {
  ctl.add_option("LINE", options.lines, "Scenario commands, each in quotes: 'kill broker 2' settle health; without any, those of standard input");
  ctl.add_option("--control", options.control, "The control port, [HOST:]PORT")->envname(server::kControlVariable)->capture_default_str();
  ctl.add_option("--ready-file", options.ready_file, "Takes it from the file that `serve --ready-file` writes");
  ctl.add_option("--wait", options.wait_s, "So many seconds the cluster may take to be there")->check(CLI::Range(0.0, 86400.0))->capture_default_str();
  ctl.add_option("--timeout", options.timeout_s, "So many seconds an answer may take")->check(CLI::Range(0.001, 86400.0))->capture_default_str();
  ctl.add_flag("--json", options.json, "Each answer as a line of JSON");
  ctl.footer("Ends with 1 at the first line that is refused, or at a `health` that is not good; with 2 where no cluster answers.");
}

/// `--junit`, of the commands that test.
struct Junit {
  std::string path;
  std::vector<scenario::Verdict> verdicts;

  void add_to(CLI::App& command) { command.add_option("--junit", path, "Writes what was found as JUnit XML, for CI"); }
  std::vector<scenario::Verdict>* wanted() { return path.empty() ? nullptr : &verdicts; }
  int end(const std::string& suite, int code) const {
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
  play.add_option("FILE", arguments.files, "Scenario files (.hw), or links of them")->required();
  play.add_option("--seed", arguments.options.seed, "Seed of every cluster, instead of the file's");
  play.add_flag("--json", arguments.options.json, "One JSON object for each command");
  play.add_flag("--record", arguments.options.record, "Writes the output back into the files instead of comparing it");
  arguments.junit.add_to(play);
  play.add_option("--on", arguments.on, "kafka:DIR: on real brokers instead, of the Apache Kafka in DIR; `advance` then waits")->check(kAnEngine);
  play.add_flag("--both", arguments.both, "With --on: on a simulation too, and tells where the answers differ")->needs("--on");
  play.footer("Commands of a scenario file:\n" + scenario::help_text(""));
}

int run_play(PlayArguments& arguments) {
  scenario::PlayOptions& options = arguments.options;
  options.verdicts = arguments.junit.wanted();
  options.live = server::live_executor;
  if (!arguments.on.empty()) {
    options.always_live = true;
    options.live = [&] { return std::make_unique<lab::LabExecutor>(arguments.on.substr(kKafka.size()), arguments.both, std::cerr); };
  }
  return arguments.junit.end("highwater.play", scenario::play(arguments.files, options, std::cout, std::cerr));
}

struct CheckArguments {
  scenario::CheckOptions options;
  lab::CheckOptions real;
  Junit junit;
};

void add_check_options(CLI::App& check, CheckArguments& arguments) {
  check.add_option("--runs", arguments.options.runs, "How many runs")->required()->check(CLI::Range(1, 100000000));
  check.add_option("--seed", arguments.options.seed, "Seed of the first run");
  check.add_option("--preset", arguments.options.preset, "A version of Kafka, whose rules hold")->check(CLI::IsMember(preset_names()));
  check.add_option("--seconds", arguments.options.seconds, "Virtual seconds of each run")->check(CLI::Range(1, 86400));
  check.add_flag("--compacted", arguments.options.compacted, "All topics are compacted");
  check.add_flag("--flaws", arguments.options.flaws, "What an old preset is known to do wrong counts as well");
  check.add_option("--controllers", arguments.options.controllers, "With so many controllers, which fail too")->check(CLI::Range(1, 9));
  check.add_flag("--verbose", arguments.options.verbose, "Prints every command of every run");
  arguments.junit.add_to(check);
  check.add_option("--on", arguments.real.kafka, "kafka:DIR: random acts on real brokers and on a simulation at once, until the answers differ")->check(kAnEngine);
  check.add_option("--acts", arguments.real.acts, "How many in each run, with --on")->check(CLI::Range(1, 1000))->capture_default_str()->needs("--on");
}

int run_checks(CheckArguments& arguments) {
  arguments.options.verdicts = arguments.junit.wanted();
  if (arguments.real.kafka.empty()) return arguments.junit.end("highwater.check", scenario::run_check(arguments.options, std::cout));
  arguments.real.kafka.erase(0, kKafka.size());
  return arguments.junit.end("highwater.check", lab::run_check(arguments.options, arguments.real, std::cout));
}

int run_link(const std::string& what) {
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
  if (!as_text && window == nullptr) return fail("this program has no window; --text prints what happens");
  if (!as_text && !window->has_display()) return fail("there is no display to open the window on; --text prints what happens");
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

    CLI::App& serve = add("serve", "Serves Kafka's protocol to real clients without a window; takes scenario commands on standard input",
                          [this] { return server::serve(serve_, std::cout, std::cerr); });
    add_serve_options(serve, serve_);
    add_steering_options(serve, serve_);
    add_secure_options(serve, serve_.secure);
    add_ctl_options(add("ctl", "Gives scenario commands to a cluster that is served, and prints its answers",
                        [this] { return server::ctl(ctl_, std::cin, std::cout, std::cerr); }), ctl_);

    add_import_options(add("import", "Reads what tools print of a real cluster: what would the loss of a broker or a rack do to it?",
                           [this] { return importer::run_tool(import_, std::cin, std::cout, std::cerr); }), import_);

    CLI::App& attach = add("attach", "Looks at a running cluster, which changes nothing of it, in a window or with --text as lines", [this, window] {
      return run_real(window, as_text_, [this] { return attach::host_options(attach_); },
                      [](attach::HostOptions options) { return attach::run_text(std::move(options), std::cin, std::cout, std::cerr); });
    });
    add_attach_options(attach, attach_);
    attach.add_flag("--text", as_text_, "Prints what happens instead of opening a window; takes questions and commands on standard input");

    CLI::App& lab = add("lab", "Starts real brokers of Apache Kafka here, to be broken in a window, or with --text by lines", [this, window] {
      return run_real(window, as_text_, [this] { return lab::start(lab_, std::cerr); },
                      [](attach::HostOptions options) { return lab::run_text(std::move(options), std::cin, std::cout, std::cerr); });
    });
    add_lab_options(lab, lab_);
    lab.add_flag("--text", as_text_, "As of `attach`");

    add_compare_options(add("compare", "Runs a scenario under each combination of settings: what is acknowledged, lost, refused",
                            [this, window] { return run_compare(compare_, window); }), compare_, window);
    add_check_options(add("check", "Runs random clusters with random faults and checks the invariants after every event", [this] { return run_checks(check_); }), check_);

    add("link", "Makes one line of a scenario or a session, for others to paste; of such a link, prints the file", [this] { return run_link(word_); })
        .add_option("FILE", word_, "A scenario (.hw), a session (.hwsession), or a link")->required();
    add("manual", "Prints the manual page, or what lets a shell complete commands and options", [this] {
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

 private:
  CLI::App& add(const char* name, const char* about, std::function<int()> does) { return *all_.emplace_back(app_.add_subcommand(name, about), std::move(does)).first; }

  CLI::App& app_;
  std::vector<std::pair<CLI::App*, std::function<int()>>> all_;
  PlayArguments play_;
  server::ServeOptions serve_;
  server::CtlOptions ctl_;
  importer::ToolOptions import_;
  attach::ToolOptions attach_;
  lab::ToolOptions lab_;
  CompareArguments compare_;
  CheckArguments check_;
  std::string word_;
  bool as_text_ = false;
};

int parse_and_run(int argc, char** argv, Window* window) {
  CLI::App app{window != nullptr ? "A Kafka cluster in a window: stop its brokers, hold back its followers, and see what becomes of the records."
                                 : "A Kafka cluster for tests and questions: serve it to real clients, and break it by commands.",
               window != nullptr ? "highwater" : "highwater-cli"};
  app.set_version_flag("--version", "highwater " HIGHWATER_VERSION);
  app.require_subcommand(0, 1);
  Commands commands(app, window);
  if (window != nullptr) window->add_options(app);
  // Last, or each command would inherit it.
  app.footer(std::string(window != nullptr ? "Without a command the window opens on the article's cluster: three brokers, one topic, six partitions, three\nreplicas.\n" : "") +
             "Exit codes: 0 as expected, 1 output differs or a check failed, 2 the options or a file are faulty, or a line was refused, 70 a\n"
             "fault of the program itself. Those of `ctl` and of `serve --exec` stand with them.");
  try {
    app.parse(without_qt_options(argc, argv));
  } catch (const CLI::Success& success) {
    return app.exit(success);
  } catch (const CLI::ParseError& error) {
    if (window == nullptr && argc > 1 && argv[1][0] != '-' && app.get_subcommands().empty())
      return fail(fmt::format("{} is no command of highwater-cli (--help lists them); windows and pictures are those of `highwater`", argv[1]));
    return fail(fmt::format("{} (`{} --help` shows the options)", error.what(), app.get_name()));
  }
  if (const std::optional<int> code = commands.run()) return *code;
  return window != nullptr ? window->run() : fail("this program has no window; `highwater-cli --help` lists its commands");
}

}  // namespace

int fail(const std::string& sentence) {
  std::cerr << "highwater: " << sentence << '\n';
  return 2;
}

int run(int argc, char** argv, Window* window) {
  // A fault of the program names itself, on whatever thread.
  const ChecksThrow throwing;
  try {
    return parse_and_run(argc, argv, window);
  } catch (const std::exception& error) {
    std::cerr << "highwater: a fault of the program itself: " << error.what() << '\n';
    return server::kFaultOfProgram;
  }
}

}  // namespace hw::app
