// What the application says that it has done, read from its output. A value.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "core/base/pattern.h"
#include "core/verify/stored_records.h"

namespace hw::verify {

/// Each replaces the plain line of its kind, and applies to both streams. Its group is the id.
struct ReportPatterns {
  std::optional<Pattern> confirmed, processed;
};

enum class OutputStream : std::uint8_t { standard, error };

struct ApplicationReports {
  ReportPatterns patterns;
  IdCounts confirmed, processed;
  /// Kafka's VerifiableConsumer reports positions instead of ids: topic, partition and offset.
  std::map<std::tuple<std::string, std::int32_t, std::int64_t>, std::int64_t> processed_offsets;
  /// Repeats are counted.
  std::int64_t processed_total = 0;

  /// Reads matches of the patterns, `confirmed ID`, `processed ID` and the events of the verifiable clients.
  void read_line(std::string_view line, OutputStream stream = OutputStream::standard);
  std::int64_t processed_distinct() const { return std::ssize(processed) + std::ssize(processed_offsets); }
};

}  // namespace hw::verify
