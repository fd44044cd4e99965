// What the application says that it has done, read from its standard output. A value.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>

#include "core/verify/stored_records.h"

namespace hw::verify {

struct ApplicationReports {
  IdCounts confirmed, processed;
  /// Kafka's VerifiableConsumer reports positions instead of ids: topic, partition and offset.
  std::map<std::tuple<std::string, std::int32_t, std::int64_t>, std::int64_t> processed_offsets;
  /// Repeats are counted.
  std::int64_t processed_total = 0;

  /// Other lines than `confirmed ID`, `processed ID` and the events of the verifiable clients are ignored.
  void read_line(std::string_view line);
  std::int64_t processed_distinct() const { return std::ssize(processed) + std::ssize(processed_offsets); }
};

}  // namespace hw::verify
