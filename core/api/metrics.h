// What a dashboard of a real cluster would have drawn of a run, measured along each branch while it goes on. Values; any thread.
#pragma once

#include <array>
#include <cstdint>

#include "core/base/types.h"

namespace hw::api {

/// By the names that Kafka's own metrics have; ui/timebar/curves.cpp says what each means.
enum class Metric : std::uint8_t {
  under_replicated,  // partitions, as are the next two
  under_min_isr,
  offline,
  isr_shrinks,       // replicas that left an ISR since the sample before; so are elections and writes that failed counted
  elections,
  failed_produce,
  produce_p50,       // microseconds from send() to the acknowledgement, of those answered since the sample before; -1: none was
  produce_p99,
  consumer_lag,      // records, of all groups together
  follower_lag,      // records, of the follower that is furthest behind
  count              // no metric
};
inline constexpr std::size_t kMetricCount = static_cast<std::size_t>(Metric::count);

struct Sample {
  Time at;
  Duration span;  // since the sample before: what is counted came within it
  std::int64_t failed_so_far = 0;  // of all of its run
  std::array<std::int64_t, kMetricCount> values{};
  std::int64_t operator[](Metric m) const { return values[static_cast<std::size_t>(m)]; }
  std::int64_t& operator[](Metric m) { return values[static_cast<std::size_t>(m)]; }
};

}  // namespace hw::api
