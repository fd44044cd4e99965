// Shared by the files that implement core/cluster/controller/controller.h.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/cluster/model/partition_change.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/world.h"

namespace hw::controller {

inline Error invalid_assignment(Text text) { return {ErrorCode::INVALID_REPLICA_ASSIGNMENT, std::move(text)}; }

/// Brokers that partitions may have as leaders, but for `gone`.
std::vector<BrokerId> may_lead(const World& world, BrokerId gone = kNoBroker);
/// The election that the topic's unclean.leader.election.enable allows.
Election allowed_election(const World& world, TopicPartition tp);

// --- controller_sessions.cpp
/// It is fenced or not any more, or stops: brokers hear of it.
void alive_changed(World& world, BrokerRegistration& broker);
void begin_shutdown(World& world, BrokerRegistration& broker);
/// Takes `gone` out of every ISR and leadership (generateLeaderAndIsrUpdates); `led_only`: only of partitions that it leads.
void move_away(World& world, BrokerId gone, Because because, const Texts& args, const causes::Causes& cause, bool led_only = false);
void on_controlled_shutdown(World& world, const msg::Message& message);

/// Fails if that many more replicas would exceed the limit of a simulated cluster.
Status check_room_for_replicas(const World& world, std::int64_t added);

/// A line in the event log about a topic.
EventSeq tell_topic(World& world, EventKind kind, const Topic& topic, TextId title, Texts args);

/// When the broker's session ends without another heartbeat, or nothing if it has none. Until then, no other process can register with its id.
std::optional<Time> session_end(const World& world, const BrokerRegistration& b);

}  // namespace hw::controller
