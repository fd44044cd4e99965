// Which rule chose a leader, and what an offline partition waits for.
#pragma once

#include <set>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

enum class ElectionRule : std::uint8_t {
  /// What is known does not explain the choice.
  unknown,
  possibly_unclean,
  last_known_leader,
  /// The first available replica, although it was out of sync.
  unclean,
  /// An unclean election on a real cluster, where the other replicas' availability is not known.
  outside_isr,
  eligible_replica,
  /// The last member of the ISR returned.
  returned,
  reassignment,
  preferred,
  first_remaining_in_sync,
  first_available_in_sync
};

ElectionRule rule_of_election(const Event& event, const api::Snapshot& snapshot);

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
