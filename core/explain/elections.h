// What an offline partition waits for.
#pragma once

#include <set>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

/// What the controller's choice depends on in a partition without a leader.
struct LeaderlessPartition {
  std::vector<BrokerId> isr;
  std::vector<BrokerId> elr;
  std::vector<BrokerId> last_known_elr;
  /// The brokers that will register after an unclean shutdown. With ELR, that removes them from the ISR and the ELR.
  std::vector<BrokerId> unclean_shutdowns;
};

/// At most one of the two sets has members.
struct AwaitedBrokers {
  /// Any one of these is elected cleanly when it returns.
  std::set<BrokerId> clean;
  /// When all of these have returned, the last known leader is elected. That election is unclean.
  std::set<BrokerId> unclean;
};

AwaitedBrokers awaited_brokers(const LeaderlessPartition& partition);
AwaitedBrokers awaited_brokers(const api::PartitionView& partition, const api::Snapshot& snapshot);

}  // namespace hw::explain
