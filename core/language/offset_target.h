// The value of `to=` in reset-offsets and preview-offsets. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace hw::scenario {

struct OffsetTarget {
  enum class Kind : std::uint8_t { earliest, latest, offset, datetime };
  Kind kind = Kind::earliest;
  /// The offset, or the time in milliseconds since 1970. It is never negative.
  std::int64_t value = 0;
  /// The same target as an option of kafka-consumer-groups, such as "--to-offset 5".
  std::string tool_option;
};

/// Reads "earliest", "latest", an offset, or an ISO 8601 time such as "2026-01-31T08:00:00+01:00". A time without a zone is in UTC,
/// as in Kafka's tool.
Result<OffsetTarget> parse_offset_target(std::string_view text);

}  // namespace hw::scenario
