// Why partitions are not well, by cause: which brokers are missing, what the return of each alone would bring back, and the fewest that bring back
// all. Told from leaders, ISR and ELR as they stand: a broker that comes back catches up. Pure; any thread.
#pragma once

#include <cstdint>
#include <vector>

#include "ui/map/census.h"

namespace hw::ui::map {

struct Return {
  BrokerId broker{-1};
  std::int32_t partitions = 0;        // that are well again, as far as this cause goes, with this broker alone
  bool operator==(const Return&) const = default;
};

struct Cause {
  explain::PartitionStatus trouble = explain::PartitionStatus::none;  // offline, under_min_isr or under_replicated
  std::int32_t partitions = 0;
  TopicPartition first;                   // one of them
  std::vector<Return> alone;              // brokers that do not work and whose return helps, who helps most first
  std::vector<BrokerId> together;         // the fewest whose return brings all back that can be
  bool fewest = true;                     // false: the best that was found; there may be fewer
  std::int32_t hopeless = 0;              // no return of a broker helps these
  bool operator==(const Cause&) const = default;
};

/// The worst first; none where all is well.
std::vector<Cause> causes(const api::Snapshot& snapshot, bool internal_topics = false);

}  // namespace hw::ui::map
