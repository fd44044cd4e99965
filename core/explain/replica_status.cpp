#include "core/explain/replica_status.h"
#include "core/base/search.h"
#include "core/explain/log_landmarks.h"

#include <algorithm>
#include <array>

namespace hw::explain {

api::Replication replication_of(const FollowerConditions& follower) {
  using api::ReplicaFault;
  if (!follower.broker_works) return {true, ReplicaFault::broker_down};
  if (follower.log_dir_offline) return {true, ReplicaFault::log_dir_offline};
  if (follower.frozen) return {true, ReplicaFault::frozen};
  if (follower.link_cut) return {!follower.leader_isolated || follower.time_behind.us > 0, ReplicaFault::link_cut};

  // Nearly every follower in a large cluster is healthy.
  const bool is_slowed = follower.link_faulty || follower.bandwidth_limited || follower.leader_slowed;
  if (!is_slowed && follower.fetch_delay.us == 0 && follower.disk_delay.us == 0) return {follower.time_behind >= kLagLimit};

  api::Replication out;
  out.lagging = std::max(follower.time_behind, follower.fetch_delay + follower.link_delay + follower.disk_delay) >= kLagLimit;
  const std::array delays{std::pair(ReplicaFault::fetch_delay, follower.fetch_delay),
                          std::pair(ReplicaFault::link_slow, follower.link_delay),
                          std::pair(ReplicaFault::slow_broker, follower.disk_delay)};
  for (const auto& [fault, delay] : delays) {
    if (delay <= out.delay) continue;
    out.fault = fault;
    out.delay = delay;
  }
  if (out.fault != ReplicaFault::none) return out;
  if (follower.leader_slowed) out.fault = ReplicaFault::slow_leader;
  if (follower.bandwidth_limited) out.fault = ReplicaFault::slow_broker;
  if (follower.link_faulty) out.fault = ReplicaFault::link_slow;
  return out;
}

std::int64_t first_offset_only_on(const api::PartitionView& partition, const api::ReplicaView& replica) {
  for (const api::ReplicaView& other : partition.replicas) {
    if (other.broker == replica.broker) continue;
    if (other.leader || (!replica.leader && other.leo >= replica.leo)) return -1;
    // A healthy follower has each record a few milliseconds later, which is not worth a warning.
    if (replica.online && other.status() == api::ReplicaStatus::in_sync) return -1;
  }
  return api::first_on_leader_only(partition, api::landmarks_of(partition));
}

PartitionStatus status_of(const api::PartitionView& partition) {
  using Trouble = api::PartitionTrouble;
  const auto is_unreachable = [](const api::ReplicaView& replica) { return replica.leader && !replica.online; };
  if (partition.trouble == Trouble::offline) return PartitionStatus::offline;
  if (any_of(partition.replicas, is_unreachable)) return PartitionStatus::unreachable_leader;
  if (partition.trouble == Trouble::under_min_isr) return PartitionStatus::under_min_isr;
  if (partition.recovering) return PartitionStatus::unclean;
  if (partition.trouble == Trouble::under_replicated) return PartitionStatus::under_replicated;
  if (partition.trouble == Trouble::at_min_isr) return PartitionStatus::at_min_isr;
  if (partition.trouble == Trouble::unknown) return PartitionStatus::unknown;
  const bool moved = partition.leader != partition.preferred && partition.preferred != api::kUnknownBroker;
  return moved ? PartitionStatus::not_preferred : PartitionStatus::none;
}

bool hides_dead_follower(const api::PartitionView& partition) {
  const auto is_dead = [](const api::ReplicaView& replica) { return replica.status() == api::ReplicaStatus::offline_in_isr; };
  return status_of(partition) <= PartitionStatus::not_preferred && any_of(partition.replicas, is_dead);
}

}  // namespace hw::explain
