// Finds the time and the message in a line of a Kafka log, whatever Docker Compose, kubectl or Strimzi put around them.
#pragma once

#include <optional>
#include <string_view>

#include "core/replay/incident.h"

namespace hw::replay {

/// The views point into the line.
struct LogLine {
  /// What tells the logs of several containers in one file apart. It is empty for a plain log.
  std::string_view container;
  UnixMs ms = 0;
  /// The text in the brackets before the message, such as "Partition orders-0 broker=1". It can be empty.
  std::string_view tag;
  std::string_view message;
  /// The tag and the message.
  std::string_view text;
};

/// Returns nothing for a line without a time and a level, such as a line of a stack trace.
std::optional<LogLine> read_log_line(std::string_view line);

}  // namespace hw::replay
