// Reads from a simulated cluster how a follower keeps up. Snapshots and the timeline's lanes both take it from here.
#pragma once

#include <optional>

#include "core/api/replica_status.h"
#include "core/cluster/world/world.h"

namespace hw {

/// When the leader appended the oldest record that the follower lacks. A record counts as lacking until a fetch has told the leader
/// otherwise, because the high watermark waits for that.
std::optional<Time> oldest_lacked_record(BrokerId follower, const Replica* replica, const Replica& leader);

/// `replica` is null until the follower's broker has heard of the partition. `leader` is null if the partition has none.
api::Replication replication_in(const World& world, const Broker& follower, const Replica* replica, const Broker* leader,
                                const Replica* leader_replica);

}  // namespace hw
