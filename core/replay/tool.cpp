#include "core/replay/tool.h"

#include <chrono>
#include <filesystem>
#include <future>
#include <ostream>

#include <fmt/format.h>

#include "core/base/checks_throw.h"
#include "core/base/printable.h"
#include "core/language/command_text.h"
#include "core/replay/outputs.h"
#include "core/replay/read_incident.h"
#include "core/replay/replay_file.h"
#include "core/replay/simulation.h"
#include "core/replay/wall_time.h"
#include "core/scenario/play/output_paths.h"
#include "core/system/output_file.h"

namespace hw::replay {
namespace {

constexpr int kBadInput = 2;
constexpr std::chrono::seconds kProgressInterval{2};

Incident read_with_progress(const ReplayInput& input, std::ostream& errors) {
  ReadProgress progress;
  std::future<Incident> reading = std::async(std::launch::async, [&] {
    const ChecksThrow throwing;
    return input.read(progress);
  });
  while (reading.wait_for(kProgressInterval) != std::future_status::ready)
    errors << fmt::format("Read {} MB ({:.0f} %). Press Ctrl+C to cancel.", progress.bytes_read / 1000000,
                          100 * progress.fraction())
           << std::endl;
  return reading.get();
}

/// "12s" since the start, "14:03:07" on the first day that has it, or "2026-12-26 14:03:07".
Result<UnixMs> moment_named(const Replay& replay, const std::string& text) {
  if (text.empty()) return before_first_failure(replay);
  const Timeline& timeline = replay.timeline;
  std::optional<UnixMs> ms;
  for (const std::string& date :
       {std::string(), wall_time_text(timeline.begin()).substr(0, 11), wall_time_text(timeline.end()).substr(0, 11)}) {
    const std::string whole = date + text;
    std::string_view rest = whole;
    const std::optional<UnixMs> read = take_wall_time(rest);
    if (read && rest.empty() && (!ms || *ms < timeline.begin())) ms = read;
  }
  if (const Result<Duration> since = scenario::parse_duration(text); !ms && since) ms = timeline.begin() + since.value().ms();
  if (ms && *ms >= timeline.begin() && *ms <= timeline.end()) return *ms;
  return Error{ErrorCode::INVALID_REQUEST, english("console.replay.bad_moment"_msg, printable(text),
                                                   wall_time_text(timeline.begin()), wall_time_text(timeline.end()))};
}

Status write_files(const Replay& replay, const ToolOptions& options, std::ostream& out) {
  std::vector<os::FileContent> files;
  if (!options.simulate.empty()) {
    if (replay.timeline.incident().is_empty()) return Error{ErrorCode::INVALID_REQUEST, "replay.input.nothing_to_replay"_msg};
    const Result<UnixMs> moment = moment_named(replay, options.at);
    const Result<std::string> scenario = moment ? scenario_from(replay.timeline, moment.value()) : moment.error();
    if (!scenario) return scenario.error();
    files.push_back({options.simulate, scenario.value()});
  }
  if (!options.report.empty()) files.push_back({options.report, report_page(replay, options.title)});
  if (Status written = os::replace_files(files); !written) return written;
  if (!options.save.empty())
    if (Status saved = save_replay_file(replay.timeline.incident(), options.save); !saved) return saved;
  for (const std::string* path : {&options.report, &options.save, &options.simulate})
    if (!path->empty() && !options.json && !options.text) out << "Saved " << printable(*path) << '\n';
  return Done{};
}

}  // namespace

Result<ReplayInput> input_of(const ToolOptions& options) {
  if (options.example) return ReplayInput{"example", {}, [](ReadProgress&) { return example_incident(); }};
  if (options.paths.empty()) return Error{ErrorCode::INVALID_REQUEST, "console.replay.no_paths"_msg};
  std::error_code error;
  for (const std::string& path : options.paths)
    if (path != "-" && !std::filesystem::exists(path, error))
      return Error{ErrorCode::INVALID_REQUEST, english("console.replay.no_such_path"_msg, printable(path))};
  std::filesystem::path first = std::filesystem::absolute(options.paths.front(), error).lexically_normal();
  if (!first.has_filename() || options.paths.size() > 1) first = first.parent_path();
  return ReplayInput{printable(first.filename().string()), options.paths,
                     [paths = options.paths](ReadProgress& progress) { return read_incident(paths, progress); }};
}

bool is_incident_path(const std::string& path) {
  std::error_code ignored;
  const std::string name = std::filesystem::path(path).filename().string();
  return std::filesystem::is_directory(path, ignored) || name.ends_with(".hwreplay") || name.ends_with(".log") ||
         name.ends_with(".checkpoint");
}

int run_tool(const ToolOptions& options, std::ostream& out, std::ostream& errors) {
  const auto fail = [&errors](const Text& text) {
    errors << "highwater: " << text << '\n';
    return kBadInput;
  };
  const Result<ReplayInput> input = input_of(options);
  if (!input) return fail(input.error().text);
  const Status allowed = scenario::check_outputs({{"--report", options.report, scenario::OutputKind::html},
                                                  {"--save", options.save, scenario::OutputKind::saved_replay},
                                                  {"--simulate", options.simulate, scenario::OutputKind::scenario}},
                                                 input_files(options.paths));
  if (!allowed) return fail(allowed.error().text);

  Replay replay(read_with_progress(input.value(), errors));
  const Incident& incident = replay.timeline.incident();
  if (options.incident > replay.incidents.size() && incident.has_findings())
    return fail(english("console.replay.no_such_incident"_msg, options.incident, replay.incidents.size()));
  if (options.incident > 0 && !incident.is_empty()) replay.choose(options.incident);
  if (options.json) write_json(replay, out);
  if (options.text && incident.has_findings()) write_text(replay, out);
  const Status written = incident.has_findings() ? write_files(replay, options, out) : Status(Done{});
  // The text has these already, but a long list of events hides them.
  for (const Note& note : incident.notes)
    if (note.is_damage || !incident.has_findings()) fail(note.text);
  if (!written) return fail(written.error().text);
  return incident.is_damaged() ? kBadInput : 0;
}

}  // namespace hw::replay
