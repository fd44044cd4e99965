// The poll loop of each simulated consumer and the lag of each partition of a group, with its estimates. Any thread that owns the
// World.
#pragma once

#include "core/api/snapshot.h"
#include "core/cluster/world/world.h"
#include "core/picture/real_client_picture.h"

namespace hw::api {

/// The log that consumers read now, or null while nobody leads the partition.
const PartitionLog* log_of_leader(const World& world, TopicPartition tp);
/// -1 while nobody leads the partition. A dead leader's log has only its last checkpoint, so this is the value at its exit.
Offset high_watermark(const World& world, TopicPartition tp);

/// Fills `poll_loop` and the lag of a simulated member of a consumer group. Records that it has fetched but not processed count as
/// lag.
void show_poll_loop(const World& world, const Consumer& c, ConsumerView& view);
/// Fills `partitions` and `processing`. `group` is null while no coordinator has the group.
void show_group_lag(const World& world, const coordinator::Group* group, const std::vector<RealMember>& real, GroupView& view);

}  // namespace hw::api
