// Measures how long the cluster could not serve writes. A value.
#pragma once

#include <algorithm>
#include <map>
#include <optional>

#include "core/cluster/world/world.h"

namespace hw::verify {

/// In an outage, a partition has no running leader or is under min ISR, or an injection rule fails every request that it matches.
class OutageMeter {
 public:
  /// Call it at each poll.
  void update(const World& world);
  Duration longest() const { return longest_; }
  /// How much longer a client may sleep before its next retry. A backoff that doubles is at most as long as the outage so far.
  Duration backoff_left(Time now) const { return std::max(Duration{}, backoff_end_ - now); }
  Time backoff_end() const { return backoff_end_; }

 private:
  void note(std::optional<Time>& since, bool is_out, Time now);

  /// When the present outage began, for each partition and for the injection rules.
  std::map<TopicPartition, std::optional<Time>> partitions_;
  std::optional<Time> injected_;
  Duration longest_;
  Time backoff_end_;
};

}  // namespace hw::verify
