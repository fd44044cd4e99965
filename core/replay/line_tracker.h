// Follows the lines of one file: which process wrote each, which times they cover, and where their clock goes back. One thread.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "core/replay/collected.h"

namespace hw::replay {

/// What a line with a time says about its writer.
struct TrackedLine {
  UnixMs ms = 0;
  std::int64_t number = 0;
  /// The node in its tag, or -1.
  std::int32_t node = -1;
  LogKind log = LogKind::any_level;
  bool is_warning = false;
  /// It is the first line of a process, or the first with a node id.
  bool starts_process = false;
};

class LineTracker {
 public:
  LineTracker(std::int32_t file, Collected& collected) : file_(file), collected_(collected) {}

  /// Chooses the log to which the next lines belong, and returns its number within the file.
  std::size_t select(std::string_view container);
  Writer take(const TrackedLine& line);
  /// Gives each part of a log its node, as far as the file shows it.
  void finish();

 private:
  struct Log {
    bool has_prefix = false;
    /// Indexes into Collected::log_parts. The last one is open.
    std::vector<std::size_t> parts;
    bool part_has_ended = true;
    bool is_shared = false;
    /// Above 0 if the times have mostly risen so far, and below 0 in an export with the newest line first.
    int direction = 0;
    UnixMs last_ms = -1;
    std::int64_t last_line = 0;
    /// Indexes into Collected::spans.
    std::map<std::tuple<Writer, LogKind, bool>, std::size_t> open_spans;
  };

  /// Returns whether the time runs against the direction of the log, as it does where two files were concatenated.
  bool follow_time(Log& log, const TrackedLine& line);
  void extend_span(Log& log, Writer writer, const TrackedLine& line);

  std::int32_t file_;
  Collected& collected_;
  std::map<std::string, std::size_t, std::less<>> numbers_;
  std::vector<Log> logs_;
  std::size_t selected_ = 0;
  std::size_t first_span_ = collected_.spans.size();
  /// The nodes and parts that have a line at level INFO that only this kind of log has.
  std::set<std::pair<Writer, LogKind>> info_logs_;
};

}  // namespace hw::replay
