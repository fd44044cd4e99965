// `highwater`: the program with its window. Options, wiring, nothing else.
#include <charconv>
#include <filesystem>
#include <iostream>
#include <map>
#include <tuple>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include "app/program.h"
#include "app/replay_command.h"
#include "core/api/imported.h"
#include "core/scenario/play/link.h"
#include "core/base/printable.h"
#include "core/base/strings.h"
#include "core/scenario/play/older_rules.h"
#include "core/scenario/saved/session_file.h"
#include "core/scenario/play/output_paths.h"
#include "core/scenario/play/play.h"
#include "core/scenario/session/session.h"
#include "core/language/command_text.h"
#include "core/server/core_thread.h"
#include "core/server/serve.h"
#include "core/verify/client_fault.h"
#include "ui/export/compare_page.h"
#include "ui/export/run_export.h"
#include "ui/export/run_report.h"
#include "ui/shell/app_window.h"

namespace {

using hw::app::fail;
using hw::scenario::OutputKind;
using hw::scenario::Session;

// The parser writes directly to `options` where a value needs no conversion.
struct WindowArguments {
  std::string file, theme = "desktop";
  double speed = 1;
  bool paused = false, fresh = false;
  int port = 9092;
  bool no_ports = false, from_desktop = false;
  hw::ui::WindowOptions options;
};

struct ShotArguments {
  std::string file, at, size = "1440x900", theme = "light";
  hw::ui::ShotOptions options;
};

struct ExportArguments {
  std::string file, out, at, size = "1280x720", theme = "light", language, partition, view;
};

struct ReportArguments {
  std::string file, at, out;
  hw::ui::ReportRunOptions options;
};

/// An export waits for several snapshots in each frame, so they come quickly. It chooses its own analyses, as a screenshot does.
const hw::server::CoreThread::Options kExportHost{.paused = true, .frame = std::chrono::milliseconds(1), .analyses = {}};
/// A screenshot shows only the last snapshot, and each step of an analysis would make one.
const hw::server::CoreThread::Options kShotHost{.paused = true, .frame = std::chrono::milliseconds(150), .analyses = {}};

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
  hw::ui::WindowOptions options = arguments.options;
  options.theme = theme_of(arguments.theme);
  options.theme_given = theme_given;
  options.keep_settings = !arguments.fresh;
  options.scenario = arguments.file;
  options.make_sandbox = [] { return std::make_unique<hw::server::CoreThread>(Session{}, hw::server::CoreThread::Options{.paused = true}); };
  options.make_export_host = [] { return std::make_unique<hw::server::CoreThread>(Session{}, kExportHost); };
  options.version = HIGHWATER_VERSION;
  return options;
}

int run_window(hw::app::Window& window, const WindowArguments& arguments, bool theme_given, int& argc, char** argv) {
  if (arguments.file.ends_with(".hwreplay") && !arguments.from_desktop) return hw::app::run_replay({.paths = {arguments.file}}, &window);
  // A faulty file is told where it was named: on a terminal before the window opens, after a double click in the window.
  const bool is_compose = hw::api::is_compose_path(arguments.file) && hw::scenario::read_text_file(arguments.file).ok();
  if (!arguments.file.empty() && !arguments.from_desktop && !is_compose) {
    const hw::Result<std::string> linked = hw::api::read_link(arguments.file);
    if (linked ? !hw::api::holds_session(linked.value()) : !hw::scenario::is_session_file(arguments.file))
      if (const auto scenario = hw::scenario::load_scenario(arguments.file); !scenario.ok()) return fail(scenario.error().text);
  }
  if (!hw::ui::hasDisplay())
    return fail("no display is available. Use `highwater play FILE.hw` to run a scenario without a window, or `highwater shot "
                "FILE.hw --out F.png` to save a screenshot");
  Session session = Session::article();
  session.show_topic_ids(true);
  hw::server::CoreThread host(std::move(session), {arguments.paused, arguments.speed});
  hw::verify::ClientFaults client_faults(host);
  host.offer(client_faults);
  // Without ports the window is still all it was; why there are none is told on the terminal.
  if (!arguments.no_ports) {
    hw::server::ListenOptions listen;
    listen.port = arguments.port;
    listen.expects_clients = false;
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
  if (!hw::ui::is_export_size(width, height)) return std::nullopt;
  return std::pair{width, height};
}

/// A moment of virtual time as the options give it: "12s". Nothing for an empty one.
hw::Result<std::optional<hw::Time>> read_moment(const std::string& text) {
  if (text.empty()) return std::optional<hw::Time>();
  const hw::Result<hw::Duration> span = hw::scenario::parse_duration(text);
  if (!span.ok()) return hw::Error{span.error().code, "--at: " + span.error().text};
  if (span.value() > hw::secs(24 * 3600)) return hw::Error{hw::ErrorCode::INVALID_REQUEST, fmt::format("--at {}: the maximum is 24h", text)};
  return std::optional(hw::Time{} + span.value());
}

/// A saved replay begins as a session does.
bool names_session(const std::string& file) {
  return !hw::replay::is_incident_path(file) && (file.ends_with(".hwsession") || hw::scenario::is_session_file(file));
}

void tell_rules(const hw::Text& notice) {
  if (!notice.empty()) std::cerr << "highwater: " << notice.english() << '\n';
}

hw::Result<Session> session_of(const std::string& file, std::optional<hw::Time> at, hw::Texts& refused) {
  if (!file.empty()) {
    hw::Result<hw::scenario::Scenario> scenario = hw::scenario::load_scenario(file);
    if (!scenario.ok()) return scenario.error();
    tell_rules(hw::scenario::fall_back_to_older_rules(scenario.value()));
    return hw::scenario::run_scenario(scenario.value(), at, &refused);
  }
  Session session = Session::article();
  if (at) session.cluster().advance_to(*at);
  return session;
}

hw::Result<std::unique_ptr<hw::api::Host>> host_for_shot(const std::string& file, std::optional<hw::Time> at, hw::Texts& damage) {
  if (hw::replay::is_incident_path(file)) return hw::app::replay_host_at(file, at, damage);
  hw::Result<Session> session = session_of(file, at, damage);
  if (!session.ok()) return session.error();
  session.value().show_topic_ids(true);
  return std::unique_ptr<hw::api::Host>(std::make_unique<hw::server::CoreThread>(std::move(session.value()), kShotHost));
}

int run_shot(const ShotArguments& arguments, int& argc, char** argv) {
  hw::ui::ShotOptions options = arguments.options;
  const auto size = read_size(arguments.size);
  if (!size) return fail(fmt::format("--size {}: expected WIDTHxHEIGHT from 320x240 to 7680x4320", arguments.size));
  if (!options.path.ends_with(".png") && !options.path.ends_with(".svg"))
    return fail(fmt::format("--out {}: the name must end in .png or .svg", options.path));
  const OutputKind kind = options.path.ends_with(".png") ? OutputKind::png : OutputKind::svg;
  if (const hw::Status allowed = hw::scenario::check_outputs({{"--out", options.path, kind}}, {arguments.file}); !allowed) return fail(allowed.error().text);
  const hw::Result<std::optional<hw::Time>> at = read_moment(arguments.at);
  if (!at.ok()) return fail(at.error().text);
  const bool is_session = names_session(arguments.file);
  hw::Texts damage;
  const hw::Result<std::unique_ptr<hw::api::Host>> made = is_session ? host_for_shot({}, std::nullopt, damage) : host_for_shot(arguments.file, at.value(), damage);
  if (!made.ok()) return fail(made.error().text);
  hw::api::Host& host = *made.value();
  if (is_session) options.session = arguments.file;
  if (at.value()) options.at_us = at.value()->us;
  std::tie(options.width, options.height) = *size;
  options.theme = theme_of(arguments.theme);
  if (options.select.empty()) options.select = options.partition;
  options.version = HIGHWATER_VERSION;
  std::string error;
  const int code = ended(host, hw::ui::runShot(host, argc, argv, options, &error));
  if (code == hw::server::kFaultOfProgram) return code;
  if (code != 0) return fail(error.empty() ? "could not render the screenshot" : error);
  return hw::app::fail_each(damage);
}

/// Decides where the run comes from, and returns the session that the host begins with.
hw::Result<Session> session_for_export(const ExportArguments& arguments, hw::ui::ExportOptions& options, hw::Texts& refused) {
  using Format = hw::ui::ExportOptions::Format;
  if (hw::replay::is_incident_path(arguments.file))
    return hw::Error{hw::ErrorCode::INVALID_REQUEST, fmt::format("{}: an incident cannot be exported. Use `highwater shot` or `highwater report`", arguments.file)};
  if (names_session(arguments.file)) {
    options.session = arguments.file;
    return Session();
  }
  const hw::Result<std::string> text = hw::scenario::read_file_or_link(arguments.file);
  if (!text.ok()) return text.error();
  const bool is_picture = options.format == Format::png || options.format == Format::svg;
  if (hw::Result<hw::api::LessonFile> script = hw::api::read_script(arguments.file, text.value())) {
    // A single picture has no frames.
    if (is_picture) script.value().lesson.steps.clear();
    if (const std::string why = hw::ui::export_refusal(script.value(), options.at); !why.empty()) return hw::Error{hw::ErrorCode::INVALID_REQUEST, why};
  }
  if (!hw::api::holds_lesson(text.value())) return session_of(arguments.file, options.at, refused);
  hw::Result<hw::api::LessonFile> lesson = hw::api::read_lesson(arguments.file, text.value());
  if (!lesson.ok()) return lesson.error();
  // A single picture shows a lesson's run, as it does a scenario's. Only a demo's last text is the caption of its end.
  if (is_picture && (options.at || !lesson.value().lesson.automatic)) return session_of(arguments.file, options.at, refused);
  if (options.at) return hw::Error{hw::ErrorCode::INVALID_REQUEST, "--at: a lesson is exported whole. Use it with .png or .svg"};
  tell_rules(hw::api::fall_back_to_older_rules(lesson.value()));
  options.lesson = std::move(lesson.value());
  return Session();
}

int run_export(const ExportArguments& arguments, int& argc, char** argv) {
  using Format = hw::ui::ExportOptions::Format;
  static const std::map<std::string, std::pair<Format, OutputKind>> formats{{".png", {Format::png, OutputKind::png}}, {".svg", {Format::svg, OutputKind::svg}},
                                                                            {".gif", {Format::gif, OutputKind::gif}}, {".html", {Format::html, OutputKind::html}}};
  const auto format = formats.find(hw::to_lower(std::filesystem::path(arguments.out).extension().string()));
  if (format == formats.end()) return fail(fmt::format("--out {}: the name must end in .png, .svg, .gif or .html", arguments.out));
  const auto size = read_size(arguments.size);
  if (!size) return fail(fmt::format("--size {}: expected WIDTHxHEIGHT from 320x240 to 7680x4320", arguments.size));
  if (const hw::Status allowed = hw::scenario::check_outputs({{"--out", arguments.out, format->second.second}}, {arguments.file}); !allowed) return fail(allowed.error().text);
  const hw::Result<std::optional<hw::Time>> at = read_moment(arguments.at);
  if (!at.ok()) return fail(at.error().text);
  hw::ui::ExportOptions options{.path = arguments.out, .format = format->second.first, .title = std::filesystem::path(arguments.file).stem().string(), .at = at.value(),
                                .partition = arguments.partition, .width = size->first, .height = size->second, .dark = arguments.theme == "dark", .language = arguments.language};
  if (!arguments.view.empty()) options.map = arguments.view == "map";
  hw::Texts refused;
  hw::Result<Session> session = session_for_export(arguments, options, refused);
  const int status = hw::app::fail_each(refused);
  if (!session.ok()) return fail(session.error().text);
  hw::server::CoreThread host(std::move(session.value()), kExportHost);
  const std::string failure = hw::ui::runExport(host, argc, argv, options);
  if (const int code = ended(host, 0); code != 0) return code;
  if (!failure.empty()) return fail(failure);
  std::cout << "Saved " << hw::printable(arguments.out) << '\n';
  return status;
}

std::string report_path(const ReportArguments& arguments) {
  if (!arguments.out.empty()) return arguments.out;
  const std::size_t dot = arguments.file.rfind('.');
  return (dot == std::string::npos || dot < arguments.file.rfind('/') + 1 ? arguments.file : arguments.file.substr(0, dot)) + ".html";
}

int run_report(const ReportArguments& arguments, int& argc, char** argv) {
  if (hw::replay::is_incident_path(arguments.file)) {
    const hw::ui::ReportRunOptions& given = arguments.options;
    if (!arguments.at.empty() || given.rerun || given.every_event || (!given.language.empty() && given.language != "en"))
      std::cerr << "highwater: warning: --at, --rerun, --every-event and --language do not apply to an incident\n";
    return hw::app::report_incident(arguments.file, arguments.out, given.title);
  }
  if (const hw::Status allowed = hw::scenario::check_outputs({{"--out", report_path(arguments), OutputKind::html}}, {arguments.file}); !allowed) return fail(allowed.error().text);
  const hw::Result<std::optional<hw::Time>> at = read_moment(arguments.at);
  if (!at.ok()) return fail(at.error().text);
  const bool is_session = names_session(arguments.file);
  hw::Texts refused;
  // A session is opened by the host, in the place of nothing.
  hw::Result<Session> session = is_session ? hw::Result<Session>(Session()) : session_of(arguments.file, at.value(), refused);
  const int status = hw::app::fail_each(refused);
  if (!session.ok()) return fail(session.error().text);
  session.value().show_topic_ids(true);
  hw::server::CoreThread host(std::move(session.value()), kExportHost);
  hw::ui::ReportRunOptions options = arguments.options;
  options.path = report_path(arguments);
  if (is_session) {
    options.session = arguments.file;
    if (at.value()) options.at_us = at.value()->us;
  }
  std::optional<bool> damaged;  // Set if there is a warning.
  options.warn = [&](const hw::api::SessionWarning& warning) {
    damaged = warning.damaged;
    std::cerr << "highwater: warning: " << hw::printable(warning.text.english()) << '\n';
    if (warning.saved && warning.can_rerun && !arguments.options.rerun)
      std::cerr << "highwater: the report shows the whole run as it was saved. Use --rerun to report the replay instead\n";
  };
  options.version = HIGHWATER_VERSION;
  std::string sentence;
  const int code = ended(host, hw::ui::runReport(host, argc, argv, options, &sentence));
  if (code == hw::server::kFaultOfProgram) return code;
  if (code != 0) return fail(sentence);
  if (damaged.value_or(false)) return fail(fmt::format("{} may be incomplete, because the session file is not whole", options.path));
  std::cout << sentence << (damaged ? ", with the warning above" : "") << '\n';
  return status;
}

constexpr const char* kLanguages = "en, zh_TW or zh_CN (default: the desktop's language)";

/// Gives the option that chooses the theme.
CLI::Option* add_window_options(CLI::App& app, WindowArguments& window) {
  app.add_option("FILE", window.file, "A scenario (.hw), a session (.hwsession), a saved replay (.hwreplay), a Compose file (.yml) or a link (highwater:...) to open in the window");
  app.add_flag("--from-desktop", window.from_desktop, "Accepts a file: URL as FILE, and shows file errors in the window");
  app.add_option("--speed", window.speed, "Initial speed outside lessons and replays, in virtual seconds per real second")->check(CLI::Range(0.01, 1000.0));
  app.add_flag("--paused", window.paused, "Starts with the simulation paused. A scenario still runs");
  app.add_flag("--full-screen", window.options.full_screen, "Starts in full-screen mode");
  app.add_flag("--large-text", window.options.large_text, "Uses larger text, for presentations");
  app.add_option("--port", window.port, "First port to try for real clients. Each broker takes the next free one. 0 "
                                        "picks any free ports")
      ->check(CLI::Range(0, 65535))->capture_default_str();
  app.add_flag("--no-ports", window.no_ports, "Opens no client ports at startup");
  app.add_flag("--fresh", window.fresh, "Ignores saved settings and lesson progress, saves neither, and disables autosave");
  app.add_option("--language", window.options.language, "en, zh_TW or zh_CN (default: the saved preference, or the desktop's language)")->check(CLI::IsMember({"en", "zh_TW", "zh_CN"}));
  return app.add_option("--theme", window.theme, "desktop, light or dark")->check(CLI::IsMember({"desktop", "light", "dark"}));
}

void add_shot_options(CLI::App& shot, ShotArguments& arguments) {
  shot.add_option("FILE", arguments.file, "Scenario (.hw or link), session (.hwsession), saved replay (.hwreplay), .log file or "
                                          "log folder. Omit it for the default cluster");
  shot.add_option("--out", arguments.options.path, "Output file (.png or .svg)")->required();
  shot.add_option("--at", arguments.at, "Virtual time, such as 12s. Recordings can end earlier "
                                        "(default: the scenario's end, or where a session or replay opens)");
  shot.add_option("--size", arguments.size, "WIDTHxHEIGHT")->capture_default_str();
  shot.add_option("--theme", arguments.theme, "light or dark")->check(CLI::IsMember({"light", "dark"}))->capture_default_str();
  shot.add_option("--language", arguments.options.language, kLanguages)->check(CLI::IsMember({"en", "zh_TW", "zh_CN"}));
  shot.add_option("--select", arguments.options.select, "Item to select, such as test_repli-2 or \"broker 2\"");
  shot.add_option("--view", arguments.options.view, "map (all brokers), matrix (partitions by broker), records (of one "
                                                    "partition) or tables. The default depends on the cluster size")
      ->check(CLI::IsMember({"map", "matrix", "records", "tables"}));
  shot.add_option("--partition", arguments.options.partition, "Partition for the close-up, such as test_repli-2 (default: the selected "
                                                              "partition, or the first one)");
  shot.add_flag("--curves", arguments.options.curves, "Shows charts of Kafka metrics above the timeline");
  shot.add_flag("--details", arguments.options.details, "Adds the figures, timers and lanes of the Details button");
  shot.add_flag("--large-text", arguments.options.large_text, "Uses larger text");
}

void add_export_options(CLI::App& command, ExportArguments& arguments) {
  command.add_option("FILE", arguments.file, "Scenario or lesson (.hw or link), or session (.hwsession)")->required();
  command.add_option("-o,--out", arguments.out, "Output file: .png or .svg for one moment, .gif for an animation, or .html for a player")->required();
  command.add_option("--at", arguments.at, "Virtual time of the picture, or the end of a run's animation, such as 12s. "
                                           "Recordings can end earlier (default: the end, but a "
                                           "session's picture is where it opens)");
  command.add_option("--view", arguments.view, "map or matrix (default: depends on the cluster size)")->check(CLI::IsMember({"map", "matrix"}));
  command.add_option("--partition", arguments.partition, "Shows this partition record by record, such as orders-0. A lesson can "
                                                         "override it");
  command.add_option("--size", arguments.size, "WIDTHxHEIGHT")->capture_default_str();
  command.add_option("--theme", arguments.theme, "light or dark")->check(CLI::IsMember({"light", "dark"}))->capture_default_str();
  command.add_option("--language", arguments.language, kLanguages)->check(CLI::IsMember({"en", "zh_TW", "zh_CN"}));
}

void add_report_options(CLI::App& report, ReportArguments& arguments) {
  report.add_option("FILE", arguments.file, "Scenario (.hw or link), session (.hwsession), or incident, which uses only --out "
                                            "and --title: a saved replay (.hwreplay), .log file or log folder")->required();
  report.add_option("-o,--out", arguments.out, "Output file, required for a link (default: FILE with extension .html)");
  report.add_option("--at", arguments.at, "Virtual time, such as 12s. Recordings can end earlier (default: the end)");
  report.add_option("--title", arguments.options.title, "Title of the report");
  report.add_flag("--rerun", arguments.options.rerun, "Reports the replay of a session under today's rules, even if it differs from the saved run");
  report.add_flag("--every-event", arguments.options.every_event, "Includes minor events");
  report.add_option("--language", arguments.options.language, kLanguages)->check(CLI::IsMember({"en", "zh_TW", "zh_CN"}));
}

class QtWindow final : public hw::app::Window {
 public:
  QtWindow(int& argc, char** argv) : argc_(argc), argv_(argv) {}

  void add_options(CLI::App& app) override {
    theme_ = add_window_options(app, window_);
    shot_command_ = app.add_subcommand("shot", "Saves a screenshot of the window to a file. Needs no display");
    add_shot_options(*shot_command_, shot_);
    report_command_ = app.add_subcommand("report", "Writes an HTML report of a run, normally with its timeline, a screenshot, "
                                                   "tables and the causes of lost records");
    add_report_options(*report_command_, report_);
    export_command_ = app.add_subcommand("export", "Saves a run or a lesson with captions, as a picture, a GIF or an HTML "
                                                   "player. Needs no display");
    add_export_options(*export_command_, export_);
  }
  int run() override {
    if (shot_command_->parsed()) return run_shot(shot_, argc_, argv_);
    if (export_command_->parsed()) return run_export(export_, argc_, argv_);
    if (report_command_->parsed()) return run_report(report_, argc_, argv_);
    return run_window(*this, window_, theme_->count() > 0, argc_, argv_);
  }
  bool has_display() const override { return hw::ui::hasDisplay(); }
  int show(hw::api::Host& host) override { return ended(host, hw::ui::runWindow(host, argc_, argv_, options_of(window_, theme_->count() > 0))); }
  int write_page(const hw::scenario::CompareTable& table, const std::string& path) override {
    std::string error;
    return hw::ui::runComparePage(table, argc_, argv_, path, &error) == 0 ? 0 : fail(error);
  }

 private:
  int& argc_;
  char** argv_;
  WindowArguments window_;
  ShotArguments shot_;
  ReportArguments report_;
  ExportArguments export_;
  CLI::Option* theme_ = nullptr;
  CLI::App *shot_command_ = nullptr, *report_command_ = nullptr, *export_command_ = nullptr;
};

}  // namespace

int main(int argc, char** argv) {
  QtWindow window(argc, argv);
  return hw::app::run(argc, argv, &window);
}
