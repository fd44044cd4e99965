// The log lines that say something about a broker, a controller, a setting or the cluster. One thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/replay/collected.h"
#include "core/replay/log_line.h"

namespace hw::replay {

/// A line with a time, and where it is from.
struct PlacedLine : LogLine {
  /// The first word of the tag.
  std::string_view component;
  std::int32_t file = -1;
  std::int64_t number = 0;
  Writer writer = -1;
  /// The time at which its process started, if that was shortly before. Otherwise its own time.
  UnixMs start_ms = 0;

  /// Keeps the text of the line. Some layouts append an exception, whose message only quotable_cause() makes safe.
  Source quote(Collected& collected, bool rare) const {
    constexpr std::string_view kException = "Exception";
    ++collected.file(file).facts;
    const std::size_t at = collected.incident.has_room_for_quote(rare) ? text.find(kException) : std::string_view::npos;
    const std::string_view kept = at == std::string_view::npos ? text : text.substr(0, at + kException.size());
    return {file, collected.incident.add_quote(kept, rare), number};
  }
};

/// Whether it is one of the first lines of a process.
std::optional<LogMark::Kind> start_in(const PlacedLine& line);

/// Whether it is one of the errors with which a process ends itself.
std::optional<LogMark::Kind> fatal_error_in(const PlacedLine& line);
/// Whether it is the error that takes a log directory offline.
bool is_log_dir_error(const PlacedLine& line);
/// What the first line of an exception says, if it follows such an error.
ExitCause exit_cause_in(std::string_view exception);

void read_node_line(const PlacedLine& line, Collected& collected);

}  // namespace hw::replay
