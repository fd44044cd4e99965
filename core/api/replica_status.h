// The status of a replica and its reason. ReplicaView::status() and core/explain/replica_status.h decide them.
#pragma once

#include <cstdint>

#include "core/base/types.h"

namespace hw::api {

enum class ReplicaStatus : std::uint8_t {
  /// The logs of a replay do not say whether it leads or is in the ISR.
  unknown,
  leader,
  /// It is offline, and the controller still counts it as the leader.
  unreachable_leader,
  in_sync,
  /// It is in the ISR and online, but does not keep up with the leader.
  lagging,
  /// It is offline, and has not been removed from the ISR.
  offline_in_isr,
  out_of_sync,
  offline,
  /// Its broker runs, but the controller does not hear from it.
  fenced,
  /// It is fenced, and still acts as the leader.
  stale_leader
};

/// The fault that holds a follower back. If there are several, it is the first in this list that can make it lag.
enum class ReplicaFault : std::uint8_t {
  none,
  broker_down,
  log_dir_offline,
  frozen,
  link_cut,
  fetch_delay,
  link_slow,
  slow_broker,
  slow_leader
};

/// How a follower keeps up. Only a simulation knows it.
struct Replication {
  /// It can be false although there is a fault, if the fault is too small to matter.
  bool lagging = false;
  ReplicaFault fault = ReplicaFault::none;
  /// What the fault adds to each fetch. It is zero if the fault stops fetching or has no fixed delay.
  Duration delay;

  bool operator==(const Replication&) const = default;
};

}  // namespace hw::api
