// Which of the brokers that are down must return for unhealthy partitions to recover, and which failure would be the worst next.
#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include "core/explain/replica_status.h"

namespace hw::explain {

struct BrokerReturn {
  BrokerId broker{-1};
  /// The partitions that leave their status if only this broker returns.
  std::int32_t partitions = 0;
};

/// The recovery of all partitions that have one status. It assumes that a broker that returns catches up.
struct Recovery {
  /// It is offline, under_min_isr or under_replicated.
  PartitionStatus status = PartitionStatus::none;
  std::int32_t partitions = 0;
  TopicPartition first;
  /// The brokers whose return helps, the most helpful first.
  std::vector<BrokerReturn> alone;
  /// The fewest brokers that recover all partitions that can recover.
  std::vector<BrokerId> together;
  /// It is false if not every set of brokers was tried, so that fewer may be enough.
  bool fewest = true;
  /// The partitions that no return of a broker recovers.
  std::int32_t hopeless = 0;
};

/// The worst status comes first. It is empty for a healthy cluster.
std::vector<Recovery> recoveries_of(const api::Snapshot& snapshot, bool internal_topics = false);

/// Orders the outcomes of failures: records first, then the cluster's own services, then partitions. It is all zeros for no harm.
using FailureRank = std::tuple<std::int64_t, int, std::int32_t, std::int32_t>;
FailureRank rank_of(const api::IfDiedNow& outcome);
/// The running broker whose failure has the highest rank, or kNoBroker if none runs.
BrokerId worst_broker_to_lose(const api::Snapshot& snapshot);

}  // namespace hw::explain
