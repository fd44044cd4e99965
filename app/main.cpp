// The program: options, wiring, nothing else.
#include <charconv>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include "core/attach/tool.h"
#include "core/base/checks_throw.h"
#include "core/importer/tool.h"
#include "core/lab/check.h"
#include "core/lab/executor.h"
#include "core/lab/tool.h"
#include "core/scenario/run/check.h"
#include "core/scenario/run/compare.h"
#include "core/scenario/run/play.h"
#include "core/scenario/run/session.h"
#include "core/scenario/words/command_text.h"
#include "core/server/core_thread.h"
#include "core/server/play_live.h"
#include "core/server/serve.h"
#if defined(HIGHWATER_WITH_UI)
#include "ui/export/compare_page.h"
#include "ui/export/run_report.h"
#include "ui/shell/app_window.h"
#endif

namespace {

using hw::scenario::PlayOptions;
using hw::scenario::Session;

constexpr int kFaulty = 2;
constexpr std::string_view kKafka = "kafka:";
const auto kAnEngine = [](const std::string& text) { return text.starts_with(kKafka) ? std::string() : std::string("expected kafka:DIR"); };

int fail(const std::string& sentence) {
  std::cerr << "highwater: " << sentence << '\n';
  return kFaulty;
}

#if defined(HIGHWATER_WITH_UI)

struct WindowArguments {
  std::string file, theme = "desktop", language;
  double speed = 1;
  bool paused = false, full_screen = false, large_text = false, fresh = false;
  int port = 9092;
  bool no_ports = false;
};

struct ShotArguments {
  std::string file, at, size = "1440x900", theme = "light", language, out, select, view, partition;
  bool large_text = false, curves = false;
};

struct ReportArguments {
  std::string file, at, language, out, title;
  bool every_event = false;
};

hw::ui::WindowTheme theme_of(const std::string& word) {
  return word == "dark" ? hw::ui::WindowTheme::dark : word == "light" ? hw::ui::WindowTheme::light : hw::ui::WindowTheme::desktop;
}

/// The exit code, unless the core has failed meanwhile.
int ended(hw::api::Host& host, int code) {
  const std::optional<hw::api::Failure> failure = host.failure();
  if (!failure) return code;
  std::cerr << "highwater: " << hw::server::sentence_of(*failure) << '\n';
  return hw::server::kFaultOfProgram;
}

hw::ui::WindowOptions options_of(const WindowArguments& arguments, bool theme_given) {
  hw::ui::WindowOptions options;
  options.theme = theme_of(arguments.theme);
  options.theme_given = theme_given;
  options.language = arguments.language;
  options.full_screen = arguments.full_screen;
  options.large_text = arguments.large_text;
  options.keep_settings = !arguments.fresh;
  options.scenario = arguments.file;
  options.version = HIGHWATER_VERSION;
  return options;
}

int run_window(const WindowArguments& arguments, bool theme_given, int& argc, char** argv) {
  if (!arguments.file.empty()) {
    // A faulty file is told before the window opens, not in it.
    if (const auto scenario = hw::scenario::load_scenario(arguments.file); !scenario.ok()) return fail(scenario.error().text);
  }
  if (!hw::ui::hasDisplay())
    return fail("there is no display to open the window on; `highwater play FILE.hw` runs a scenario without one, and "
                "`highwater shot FILE.hw --out F.png` paints the window into a file");
  Session session = Session::article();
  session.show_topic_ids(true);
  hw::server::CoreThread host(std::move(session), {arguments.paused, arguments.speed});
  // Without ports the window is still all it was; why there are none is told on the terminal.
  if (!arguments.no_ports) {
    hw::server::ListenOptions listen;
    listen.port = arguments.port;
    if (const hw::Result<std::string> opened = host.listen(listen); !opened)
      std::cerr << "highwater: real clients cannot connect: " << opened.error().text << '\n';
  }
  return ended(host, hw::ui::runWindow(host, argc, argv, options_of(arguments, theme_given)));
}

/// "1440x900"
std::optional<std::pair<int, int>> read_size(const std::string& text) {
  int width = 0, height = 0;
  const char* end = text.data() + text.size();
  const auto first = std::from_chars(text.data(), end, width);
  if (first.ec != std::errc() || first.ptr == end || *first.ptr != 'x') return std::nullopt;
  const auto second = std::from_chars(first.ptr + 1, end, height);
  if (second.ec != std::errc() || second.ptr != end) return std::nullopt;
  if (width < 320 || height < 240 || width > 7680 || height > 4320) return std::nullopt;
  return std::pair{width, height};
}

/// A moment of virtual time as the options give it: "12s". Nothing for an empty one.
hw::Result<std::optional<hw::Time>> read_moment(const std::string& text) {
  if (text.empty()) return std::optional<hw::Time>();
  const hw::Result<hw::Duration> span = hw::scenario::parse_duration(text);
  if (!span.ok()) return hw::Error{span.error().code, "--at: " + span.error().text};
  if (span.value() > hw::secs(24 * 3600)) return hw::Error{hw::ErrorCode::INVALID_REQUEST, fmt::format("--at {}: at most 24h", text)};
  return std::optional(hw::Time{} + span.value());
}

hw::Result<Session> session_of(const std::string& file, std::optional<hw::Time> at) {
  if (!file.empty()) {
    hw::Result<hw::scenario::Scenario> scenario = hw::scenario::load_scenario(file);
    if (!scenario.ok()) return scenario.error();
    return hw::scenario::run_scenario(scenario.value(), at);
  }
  Session session = Session::article();
  if (at) session.cluster().advance_to(*at);
  return session;
}

int run_shot(const ShotArguments& arguments, int& argc, char** argv) {
  const auto size = read_size(arguments.size);
  if (!size) return fail(fmt::format("--size {}: expected WIDTHxHEIGHT from 320x240 to 7680x4320", arguments.size));
  if (!arguments.out.ends_with(".png") && !arguments.out.ends_with(".svg"))
    return fail(fmt::format("--out {}: the name must end in .png or .svg", arguments.out));
  const hw::Result<std::optional<hw::Time>> at = read_moment(arguments.at);
  if (!at.ok()) return fail(at.error().text);
  hw::Result<Session> session = session_of(arguments.file, at.value());
  if (!session.ok()) return fail(session.error().text);
  session.value().show_topic_ids(true);
  hw::server::CoreThread host(std::move(session.value()), {true, 1});
  hw::ui::ShotOptions options;
  options.path = arguments.out;
  std::tie(options.width, options.height) = *size;
  options.theme = theme_of(arguments.theme);
  options.large_text = arguments.large_text;
  options.language = arguments.language;
  options.select = arguments.select.empty() ? arguments.partition : arguments.select;
  options.view = arguments.view;
  options.curves = arguments.curves;
  options.partition = arguments.partition;
  options.version = HIGHWATER_VERSION;
  std::string error;
  const int code = ended(host, hw::ui::runShot(host, argc, argv, options, &error));
  if (code == hw::server::kFaultOfProgram) return code;
  return code == 0 ? 0 : fail(error.empty() ? "the picture could not be painted" : error);
}

int run_report(const ReportArguments& arguments, int& argc, char** argv) {
  const hw::Result<std::optional<hw::Time>> at = read_moment(arguments.at);
  if (!at.ok()) return fail(at.error().text);
  const bool is_session = arguments.file.ends_with(".hwsession");
  // A session is opened by the host, in the place of nothing.
  hw::Result<Session> session = is_session ? hw::Result<Session>(Session()) : session_of(arguments.file, at.value());
  if (!session.ok()) return fail(session.error().text);
  session.value().show_topic_ids(true);
  hw::server::CoreThread host(std::move(session.value()), {true, 1});
  hw::ui::ReportRunOptions options;
  options.path = arguments.out;
  if (options.path.empty()) {
    const std::size_t dot = arguments.file.rfind('.');
    options.path = (dot == std::string::npos || dot < arguments.file.rfind('/') + 1 ? arguments.file : arguments.file.substr(0, dot)) + ".html";
  }
  options.title = arguments.title;
  options.every_event = arguments.every_event;
  if (is_session) {
    options.session = arguments.file;
    if (at.value()) options.at_us = at.value()->us;
  }
  options.language = arguments.language;
  options.version = HIGHWATER_VERSION;
  std::string sentence;
  const int code = ended(host, hw::ui::runReport(host, argc, argv, options, &sentence));
  if (code == hw::server::kFaultOfProgram) return code;
  if (code != 0) return fail(sentence);
  std::cout << sentence << '\n';
  return 0;
}

constexpr const char* kLanguages = "en, zh_TW or zh_CN; without it, the desktop's";

/// Gives the option that chooses the theme.
CLI::Option* add_window_options(CLI::App& app, WindowArguments& window) {
  app.add_option("FILE", window.file, "A scenario file (.hw) to run in the window");
  app.add_option("--speed", window.speed, "Virtual seconds in a real second")->check(CLI::Range(0.01, 1000.0));
  app.add_flag("--paused", window.paused, "Opens with time standing still");
  app.add_flag("--full-screen", window.full_screen, "Opens on the whole screen");
  app.add_flag("--large-text", window.large_text, "Larger text, for a room");
  app.add_option("--port", window.port, "Port of the first broker for real clients, then the next free ones; 0: any")
      ->check(CLI::Range(0, 65535))->capture_default_str();
  app.add_flag("--no-ports", window.no_ports, "Opens no ports: no real client can connect");
  app.add_flag("--fresh", window.fresh, "Forgets layout, theme and language of the last time, and keeps none");
  app.add_option("--language", window.language, kLanguages)->check(CLI::IsMember({"en", "zh_TW", "zh_CN"}));
  return app.add_option("--theme", window.theme, "desktop, light or dark")->check(CLI::IsMember({"desktop", "light", "dark"}));
}

void add_shot_options(CLI::App& shot, ShotArguments& arguments) {
  shot.add_option("FILE", arguments.file, "Scenario file (.hw); without one, the article's cluster");
  shot.add_option("--out", arguments.out, "The picture: .png or .svg")->required();
  shot.add_option("--at", arguments.at, "Virtual time of the picture, like 12s; without it, the file's end");
  shot.add_option("--size", arguments.size, "WIDTHxHEIGHT")->capture_default_str();
  shot.add_option("--theme", arguments.theme, "light or dark")->check(CLI::IsMember({"light", "dark"}))->capture_default_str();
  shot.add_option("--language", arguments.language, kLanguages)->check(CLI::IsMember({"en", "zh_TW", "zh_CN"}));
  shot.add_option("--select", arguments.select, "What is selected, like test_repli-2 or \"broker 2\"");
  shot.add_option("--view", arguments.view, "map: all brokers; matrix: partitions by brokers; records: one partition, record by record; tables; without it, map or matrix by the size of the cluster")
      ->check(CLI::IsMember({"map", "matrix", "records", "tables"}));
  shot.add_option("--partition", arguments.partition, "Whose records, like test_repli-2; without it, those of what is selected, or the first");
  shot.add_flag("--curves", arguments.curves, "With Kafka's metrics as curves over the time bar");
  shot.add_flag("--large-text", arguments.large_text, "Larger text");
}

void add_report_options(CLI::App& report, ReportArguments& arguments) {
  report.add_option("FILE", arguments.file, "A scenario file (.hw) or a session file (.hwsession)")->required();
  report.add_option("-o,--out", arguments.out, "The HTML file; without it, FILE with .html at its end");
  report.add_option("--at", arguments.at, "Virtual time of the report, like 12s; without it, the file's end");
  report.add_option("--title", arguments.title, "Its title");
  report.add_flag("--every-event", arguments.every_event, "Quiet events too");
  report.add_option("--language", arguments.language, kLanguages)->check(CLI::IsMember({"en", "zh_TW", "zh_CN"}));
}

#endif

void add_import_options(CLI::App& import, hw::importer::ToolOptions& options) {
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

void add_attach_options(CLI::App& attach, hw::attach::ToolOptions& options) {
  attach.add_option("BOOTSTRAP", options.bootstrap, "Addresses of its brokers, HOST:PORT[,...]; without them, those of --config");
  attach.add_option("--config", options.config, "client.properties, as Kafka's tools take it: TLS and logins");
  attach.add_option("--map", options.map, "Where brokers are to be reached, if not where they say: TOLD=REACHED[,...], like broker1:9092=localhost:19092; *=HOST for all");
  attach.add_option("--name", options.name, "What it is called here, and what unlocking asks for; without it, its addresses");
  attach.add_flag("--read-only", options.read_only, "Nobody can change it from here");
  attach.add_flag("!--forget", options.keep, "Keeps nothing of what was seen");
  attach.add_option("--pace", options.pace_ms, "Milliseconds between two looks")->check(CLI::Range(50, 3600000))->capture_default_str();
}

void add_lab_options(CLI::App& lab, hw::lab::ToolOptions& options) {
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

void add_compare_options(CLI::App& compare, CompareArguments& arguments) {
  compare.add_option("FILE", arguments.file, "Scenario file (.hw), with the accident in it")->required();
  compare.add_option("--vary", arguments.vary, "A setting and its values, as acks=0,1,all; may be given several times. replication=N is that of topics")
      ->required()->take_all();
  compare.add_option("--seeds", arguments.seeds, "Runs of each combination, with other chance; the table has mean and worst")
      ->check(CLI::Range(1, 10000))->capture_default_str();
  compare.add_flag("--json", arguments.json, "The table as JSON");
#if defined(HIGHWATER_WITH_UI)
  compare.add_option("--html", arguments.html, "Writes the table, and a chart, as a page");
#endif
}

int run_compare(const CompareArguments& arguments, [[maybe_unused]] int& argc, [[maybe_unused]] char** argv) {
  const hw::Result<hw::scenario::Scenario> scenario = hw::scenario::load_scenario(arguments.file);
  if (!scenario) return fail(scenario.error().text);
  std::vector<hw::scenario::Vary> settings;
  for (const std::string& text : arguments.vary) {
    const hw::Result<hw::scenario::Vary> vary = hw::scenario::read_vary(text);
    if (!vary) return fail("--vary " + vary.error().text);
    settings.push_back(vary.value());
  }
  const hw::Result<hw::scenario::CompareTable> table = hw::scenario::compare(scenario.value(), settings, arguments.seeds);
  if (!table) return fail(table.error().text);
#if defined(HIGHWATER_WITH_UI)
  std::string error;
  if (!arguments.html.empty() && hw::ui::runComparePage(table.value(), argc, argv, arguments.html, &error) != 0) return fail(error);
#endif
  std::cout << (arguments.json ? hw::scenario::compared_json(table.value()) : hw::scenario::show_compared(table.value())) << '\n';
  return 0;
}

void add_serve_options(CLI::App& serve, hw::server::ServeOptions& options) {
  serve.add_option("--brokers", options.brokers, "How many brokers, with ids from 1")->check(CLI::Range(1, 100))->capture_default_str();
  serve.add_option("--port", options.listen.port, "Port of the first broker, then the next ones; 0: any that are free")
      ->check(CLI::Range(0, 65535))->capture_default_str();
  serve.add_option("--topic", options.topics, "NAME:PARTITIONS:RF[:key=value,...]; may be given several times");
  serve.add_option("--preset", options.preset, "A version of Kafka, whose rules hold")->check(CLI::IsMember(hw::preset_names()))->capture_default_str();
  serve.add_option("--advertise", options.listen.advertise, "Host name that clients are told, where they do not run here");
  serve.add_option("--bind", options.listen.bind, "Address to listen on; 0.0.0.0 for every one")->capture_default_str();
  serve.add_option("--set", options.settings, "key=value of every broker; may be given several times. highwater.link.delay.us=N is the delay between brokers, one way "
                   "(200 unless given; 1000 in the window)");
  serve.add_option("--racks", options.racks, "A rack for each broker: a,b,c")->delimiter(',');
  serve.add_option("--controllers", options.controllers, "So many controllers that vote and may fail; 0: one that never does")->check(CLI::Range(0, 9));
  serve.add_option("--seed", options.seed, "Seed of the cluster")->capture_default_str();
  serve.add_option("--metrics", options.metrics_port, "Port where Prometheus finds what Kafka's own metrics say, as /metrics; 0: any")->check(CLI::Range(0, 65535));
}

void add_secure_options(CLI::App& serve, hw::server::SecureOptions& options) {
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

int run(int argc, char** argv) {
  CLI::App app{"A Kafka cluster in a window: stop its brokers, hold back its followers, and see what becomes of the records."};
  app.name("highwater");
  app.set_version_flag("--version", "highwater " HIGHWATER_VERSION);
  app.require_subcommand(0, 1);
  app.footer("Without a command the window opens on the article's cluster: three brokers, one topic, six partitions, three\n"
             "replicas.\n"
             "Exit codes: 0 as expected, 1 output differs or a check failed, 2 the options or a file are faulty, or a line was refused, 70 a\n"
             "fault of the program itself.");

  CLI::App* play = app.add_subcommand("play", "Runs scenario files without a window");
  std::vector<std::string> files;
  PlayOptions play_options;
  play->add_option("FILE", files, "Scenario files (.hw)")->required();
  play->add_option("--seed", play_options.seed, "Seed of every cluster, instead of the file's");
  play->add_flag("--json", play_options.json, "One JSON object for each command");
  play->add_flag("--record", play_options.record, "Writes the output back into the files instead of comparing it");
  std::string play_on;
  bool play_both = false;
  play->add_option("--on", play_on, "kafka:DIR: on real brokers instead, of the Apache Kafka in DIR; `advance` then waits")->check(kAnEngine);
  play->add_flag("--both", play_both, "With --on: on a simulation too, and tells where the answers differ")->needs("--on");
  play->footer("Commands of a scenario file:\n" + hw::scenario::help_text(""));

  CLI::App* serve = app.add_subcommand(
      "serve", "Serves Kafka's protocol to real clients without a window; takes scenario commands on standard input");
  hw::server::ServeOptions serve_options;
  add_serve_options(*serve, serve_options);
  add_secure_options(*serve, serve_options.secure);

  CLI::App* import = app.add_subcommand("import", "Reads what tools print of a real cluster: what would the loss of a broker or a rack do to it?");
  hw::importer::ToolOptions import_options;
  add_import_options(*import, import_options);

  CLI::App* attach = app.add_subcommand("attach", "Looks at a running cluster, which changes nothing of it, in a window or with --text as lines");
  hw::attach::ToolOptions attach_options;
  add_attach_options(*attach, attach_options);
  bool as_text = false;
  attach->add_flag("--text", as_text, "Prints what happens instead of opening a window; takes questions and commands on standard input");

  CLI::App* lab = app.add_subcommand("lab", "Starts real brokers of Apache Kafka here, to be broken in a window, or with --text by lines");
  hw::lab::ToolOptions lab_options;
  add_lab_options(*lab, lab_options);
  lab->add_flag("--text", as_text, "As of `attach`");

  CLI::App* compare = app.add_subcommand("compare", "Runs a scenario under each combination of settings: what is acknowledged, lost, refused");
  CompareArguments compare_arguments;
  add_compare_options(*compare, compare_arguments);

  CLI::App* check = app.add_subcommand("check",
                                       "Runs random clusters with random faults and checks the invariants after every event");
  hw::scenario::CheckOptions check_options;
  check->add_option("--runs", check_options.runs, "How many runs")->required()->check(CLI::Range(1, 100000000));
  check->add_option("--seed", check_options.seed, "Seed of the first run");
  check->add_option("--preset", check_options.preset, "A version of Kafka, whose rules hold")->check(CLI::IsMember(hw::preset_names()));
  check->add_option("--seconds", check_options.seconds, "Virtual seconds of each run")->check(CLI::Range(1, 86400));
  check->add_flag("--compacted", check_options.compacted, "All topics are compacted");
  check->add_flag("--flaws", check_options.flaws, "What an old preset is known to do wrong counts as well");
  check->add_option("--controllers", check_options.controllers, "With so many controllers, which fail too")->check(CLI::Range(1, 9));
  check->add_flag("--verbose", check_options.verbose, "Prints every command of every run");
  hw::lab::CheckOptions real_options;
  check->add_option("--on", real_options.kafka, "kafka:DIR: random acts on real brokers and on a simulation at once, until the answers differ")->check(kAnEngine);
  check->add_option("--acts", real_options.acts, "How many in each run, with --on")->check(CLI::Range(1, 1000))->capture_default_str()->needs("--on");

#if defined(HIGHWATER_WITH_UI)
  WindowArguments window;
  CLI::Option* theme = add_window_options(app, window);
  CLI::App* shot = app.add_subcommand("shot", "Paints the window into a file, without a display");
  ShotArguments shot_arguments;
  add_shot_options(*shot, shot_arguments);
  CLI::App* report = app.add_subcommand("report", "Writes a run as one HTML file: timeline, picture, tables, and why records were lost");
  ReportArguments report_arguments;
  add_report_options(*report, report_arguments);
#endif

  try {
    app.parse(without_qt_options(argc, argv));
  } catch (const CLI::Success& success) {
    return app.exit(success);
  } catch (const CLI::ParseError& error) {
    return fail(std::string(error.what()) + " (`highwater --help` shows the options)");
  }
  play_options.live = hw::server::live_executor;
  if (!play_on.empty()) {
    play_options.always_live = true;
    play_options.live = [&] { return std::make_unique<hw::lab::LabExecutor>(play_on.substr(kKafka.size()), play_both, std::cerr); };
  }
  if (play->parsed()) return hw::scenario::play(files, play_options, std::cout, std::cerr);
  if (serve->parsed()) return hw::server::serve(serve_options, std::cout, std::cerr);
  if (import->parsed()) return hw::importer::run_tool(import_options, std::cin, std::cout, std::cerr);
  if (attach->parsed() || lab->parsed()) {
#if defined(HIGHWATER_WITH_UI)
    if (!as_text && !hw::ui::hasDisplay()) return fail("there is no display to open the window on; --text prints what happens");
#else
    if (!as_text) return fail("this build has no window; --text prints what happens");
#endif
    hw::Result<hw::attach::HostOptions> options = lab->parsed() ? hw::lab::start(lab_options, std::cerr) : hw::attach::host_options(attach_options);
    if (!options.ok()) return fail(options.error().text);
    if (as_text && lab->parsed()) return hw::lab::run_text(std::move(options.value()), std::cin, std::cout, std::cerr);
    if (as_text) return hw::attach::run_text(std::move(options.value()), std::cin, std::cout, std::cerr);
#if defined(HIGHWATER_WITH_UI)
    hw::attach::AttachedHost host(std::move(options.value()));
    return ended(host, hw::ui::runWindow(host, argc, argv, options_of(window, theme->count() > 0)));
#endif
  }
  if (compare->parsed()) return run_compare(compare_arguments, argc, argv);
  if (check->parsed() && !real_options.kafka.empty()) {
    real_options.kafka.erase(0, kKafka.size());
    real_options.runs = check_options.runs, real_options.seed = check_options.seed, real_options.verbose = check_options.verbose;
    return hw::lab::run_check(real_options, std::cout);
  }
  if (check->parsed()) return hw::scenario::run_check(check_options, std::cout);
#if defined(HIGHWATER_WITH_UI)
  if (shot->parsed()) return run_shot(shot_arguments, argc, argv);
  if (report->parsed()) return run_report(report_arguments, argc, argv);
  return run_window(window, theme->count() > 0, argc, argv);
#else
  return fail("this build has no window; `highwater play FILE.hw` runs a scenario");
#endif
}

}  // namespace

int main(int argc, char** argv) {
  // A fault of the program names itself, on whatever thread.
  const hw::ChecksThrow throwing;
  try {
    return run(argc, argv);
  } catch (const std::exception& error) {
    std::cerr << "highwater: a fault of the program itself: " << error.what() << '\n';
    return hw::server::kFaultOfProgram;
  }
}
