// Counts the partitions that are offline, unreachable, under min ISR or under-replicated, and finds what they wait for.
#pragma once

#include <set>

#include "core/explain/causal_chain.h"
#include "core/explain/replica_status.h"

namespace hw::explain {

/// The partitions of user topics in the worst status that blocks writes.
struct Outage {
  /// It is `none`, `under_min_isr`, `unreachable_leader` or `offline`.
  PartitionStatus status = PartitionStatus::none;
  int partitions = 0;
  /// Those of them that the chain caused. Without a chain, it counts all.
  int from_chain = 0;
  /// The brokers that can be elected cleanly, the leaders that are silent, or the replicas that the ISRs lack.
  std::set<BrokerId> brokers;
  /// The offline partitions that can only get an unclean election, and the brokers that this waits for.
  int unclean_only = 0;
  std::set<BrokerId> unclean_brokers;
  /// An offline partition has no ISR, ELR or last known leader, so no returning broker is elected.
  bool none_eligible = false;
  /// An offline partition elects whichever replica returns first.
  bool unclean_enabled = false;
  /// A real cluster does not tell whether the members of an ELR shut down cleanly.
  bool shutdowns_unknown = false;
  /// A replica that can lead is running, as while a ZooKeeper controller takes over.
  bool election_pending = false;
  bool no_controller = false;
  /// Writes with acks=all were appended before the ISR shrank, and wait or have timed out since.
  bool holds_earlier_writes = false;
  /// A producer with acks=0 or acks=1 writes to a partition under min ISR, and whether its records stay above the high watermark.
  bool accepts_other_acks = false;
  bool hides_accepted_writes = false;
};

bool lacks_controller(const api::Snapshot& snapshot);
Outage outage_of(const api::Snapshot& snapshot, const CausalChain& chain, const RecentEvents& recent);

struct UnderReplication {
  /// Counted as `health` and kafka-topics count them. It is 0 if each of them has a worse status, which the outage reports.
  int partitions = 0;
  std::set<BrokerId> missing;
  /// Whether the chain shrank every one of those ISRs.
  bool from_chain = false;
};

UnderReplication under_replication_of(const api::Snapshot& snapshot, const CausalChain& chain);

}  // namespace hw::explain
