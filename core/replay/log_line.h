// Finds the time, the level and the message in a line of a Kafka log, whatever its log4j pattern and its prefix are.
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
  /// Its level is WARN or higher.
  bool is_warning = false;
  /// Such as "kafka.log.LogManager". It is empty if the pattern does not have it.
  std::string_view logger;
  /// The text in the brackets before the message, such as "Partition orders-0 broker=1". It can be empty.
  std::string_view tag;
  std::string_view message;
  /// The tag and the message.
  std::string_view text;
};

/// Returns nothing for a line without a time and a level, such as a line of a stack trace.
std::optional<LogLine> read_log_line(std::string_view line);

/// The part of a prefix of Docker Compose, kubectl, syslog or grep that stays the same from line to line.
std::string_view container_of(std::string_view prefix);

/// Whether one of the tags that matter is near the start of the text.
bool has_kafka_tag(std::string_view text);

}  // namespace hw::replay
