// Which brokers the unhealthy partitions wait for, and which failure would be the worst next.
#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include "core/explain/replica_status.h"

namespace hw::explain {

/// The recovery of all partitions that have one status.
struct Recovery {
  /// It is offline, under_min_isr or under_replicated.
  PartitionStatus status = PartitionStatus::none;
  std::int32_t partitions = 0;
  TopicPartition first;
  /// The brokers that are down, and that some of the partitions wait for. They are sorted.
  std::vector<BrokerId> awaited;
  /// The fewest brokers whose return has recovered all of them on a copy. It is empty until Snapshot::remedies has such a fix.
  std::vector<BrokerId> enough;
};

/// The worst status comes first. It is empty for a healthy cluster.
std::vector<Recovery> recoveries_of(const api::Snapshot& snapshot, bool internal_topics = false);

/// Orders the outcomes of failures: records first, then the cluster's own services, then partitions. It is all zeros for no harm.
using FailureRank = std::tuple<std::int64_t, int, std::int32_t, std::int32_t>;
FailureRank rank_of(const api::IfDiedNow& outcome);
/// Whether the row's copy is older than the newest action or notable event. The rows of a large cluster take seconds to renew.
/// Such a row may still warn, but it is no evidence that a failure is harmless.
bool is_outdated(const api::IfDiedRow& row, const api::Snapshot& snapshot);
/// The running broker whose failure has the highest rank, or kNoBroker if none runs.
BrokerId worst_broker_to_lose(const api::Snapshot& snapshot);

}  // namespace hw::explain
