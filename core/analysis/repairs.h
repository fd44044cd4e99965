// The commands that remove the faults between a producer and the replicas that it needs. A fix names those that it does not cover.
#pragma once

#include <string>
#include <vector>

#include "core/analysis/why.h"

namespace hw::history {

/// What a fix of a producer's error does by itself.
enum class FixScope : std::uint8_t {
  /// The fix does not depend on the state of the cluster.
  none,
  /// It starts or resumes the replicas that are down and outside the ISR.
  stopped_replicas,
  /// It removes the lag and the link faults of the running replicas outside the ISR.
  running_replicas,
  missing_replicas,
  isr_followers,
  leader,
  links,
  lower_min_isr,
  acks_1,
  /// It restores a member of the ISR or the ELR of an offline partition.
  eligible_replica,
  unclean_election
};

/// Fills WhyStep::commands of the last step, which is a fix. It appends a step with those that the fix does not name, if any.
void add_further_repairs(const World& world, const Producer& producer, FixScope scope, WhySteps& steps);

/// The commands that remove every fault between a client and a partition. Without a partition, they restore the controllers.
std::string repairs_of_partition(const World& world, ClientIndex client, TopicPartition partition, bool needs_isr);

/// The brokers that must return before an offline partition elects a leader. Of several alternatives, it is the first.
std::vector<BrokerId> brokers_to_elect(const World& world, const PartitionState& state);
/// The commands that let the controller decide, and a broker run and catch up on the partition. It is empty if none is needed.
std::string repairs_of_replica(const World& world, Slot slot, const Broker& broker);
/// The commands that remove the faults that slow a broker as a follower of the partition.
std::string repairs_of_slowdowns(const World& world, Slot slot, const Broker& broker);

}  // namespace hw::history
