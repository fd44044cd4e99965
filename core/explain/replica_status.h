// The one definition of a lagging replica, and the status of a partition.
#pragma once

#include "core/api/client_views.h"
#include "core/api/snapshot.h"

namespace hw::explain {

/// A follower lags if it has lacked a record for this long, or if a fault keeps every record from it for this long. Producers that
/// wait have the same limit.
inline constexpr Duration kLagLimit = api::kUsualWait;

/// What a simulation knows about a follower and its link to the leader.
struct FollowerConditions {
  bool broker_works = true;
  bool log_dir_offline = false;
  bool frozen = false;
  bool link_cut = false;
  /// The leader is cut off from the rest of the cluster. Like a dead leader, it does not make its followers lag.
  bool leader_isolated = false;
  bool link_faulty = false;
  /// The broker's lag and the replica's own delay.
  Duration fetch_delay;
  /// The delay and the jitter of both directions.
  Duration link_delay;
  Duration disk_delay;
  bool bandwidth_limited = false;
  bool leader_slowed = false;
  /// The age of the oldest record that it lacks. It is zero while the leader is down, because then no follower can fetch.
  Duration time_behind;
};

api::Replication replication_of(const FollowerConditions& follower);

/// Whether the high watermark has to wait for a replica with this status.
constexpr bool holds_up_commits(api::ReplicaStatus status) {
  return status == api::ReplicaStatus::lagging || status == api::ReplicaStatus::offline_in_isr;
}

inline bool is_awaited(const api::ReplicaView& replica) {
  return holds_up_commits(replica.status()) || replica.awaited_outside_isr;
}

/// The least fetch delay that can remove a follower from the ISR. While records arrive, a fetch proves only that the follower had
/// caught up at the fetch before it.
constexpr Duration least_delay_to_leave_isr(Duration lag_time_max) { return lag_time_max / 2; }

/// The first record of the replica that no other broker has, unless a follower is about to fetch it. Otherwise it is -1.
std::int64_t first_offset_only_on(const api::PartitionView& partition, const api::ReplicaView& replica);

/// From the least to the most serious.
enum class PartitionStatus : std::uint8_t {
  none,
  not_preferred,
  unknown,
  at_min_isr,
  /// The leader was elected uncleanly, and has not finished its recovery.
  unclean,
  under_replicated,
  under_min_isr,
  unreachable_leader,
  offline
};

PartitionStatus status_of(const api::PartitionView& partition);
/// Whether the status is healthy only because a dead follower stays in the ISR until its session times out.
bool hides_dead_follower(const api::PartitionView& partition);

}  // namespace hw::explain
