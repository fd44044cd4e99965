// Share groups at their group coordinator (KIP-932; GroupMetadataManager.shareGroupHeartbeat, ShareGroup of Kafka 4.4): members come and go as
// in a consumer group, several have the same partition, and nothing is given back first.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/cluster/groups/coordinator_consumer.h"
#include "core/cluster/model/share_state.h"

namespace hw::coordinator {

inline constexpr const char *kShareProtocol = "share", *kShareAssignor = "simple";

/// One that nobody knows yet.
Group& make_share_group(World& world, Broker& broker, const std::string& id);
/// Answered at once or, where something is to be written, when it is.
void share_heartbeat(World& world, Broker& broker, const ConsumerBeat& beat, const Asker& asker);
/// Share coordinators were told of partitions that members are to be given.
void on_share_initialized(World& world, Broker& broker, const share::Gather& gather);
/// What was begun by the coordinator before this one.
void restore_share_group(World& world, Broker& broker, Group& group);

/// Ends a group without members, and what share coordinators keep of it; NONE: gather_done is called then.
ErrorCode delete_share_group(World& world, Broker& broker, Group& group, std::int64_t gather);
void end_share_group(World& world, Broker& broker, const share::Gather& gather);
/// Partitions that have a beginning now, or have none any more.
void set_share_partitions(World& world, Broker& broker, const std::string& group, const std::vector<TopicPartition>& known, bool on);

}  // namespace hw::coordinator
