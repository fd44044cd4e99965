// Shared by the files that implement core/cluster/zookeeper/zookeeper.h.
#pragma once

#include <string>
#include <vector>

#include "core/cluster/world/causes.h"
#include "core/cluster/world/world.h"

namespace hw::zookeeper {

/// Of a broker; one that joined has one from now on.
ZookeeperSession& session_of(World& world, BrokerId broker);
/// What the message is about happened to this broker; its controller speaks for it as well.
inline BrokerId broker_of(NodeId n) { return BrokerId{n.kind == NodeKind::controller ? controller_id_of(n) : n.id}; }
bool reaches_zookeeper(const World& world, BrokerId broker);
/// Also one that has just begun can be the controller: before that it is told nothing.
inline bool acts(const Broker& b) { return b.process_alive() && b.state != ProcessState::paused && b.registered; }

// --- hosted.cpp: the part of a broker that is the controller
/// False: the message's place must be kept.
bool on_controller_message(World& world, msg::Message& message, MessagePlace place);
/// The controller's next turn is then, if not earlier.
void wake_at(World& world, ZookeeperSession& host, Time when);

// --- telling.cpp
void begin_telling(World& world, ZookeeperSession& host);
/// A broker has a new session, and is told everything.
void tell_from_the_beginning(World& world, ZookeeperSession& host, BrokerId broker);
void tell_next(World& world, ZookeeperSession& host, ToldBroker& broker);
void on_decided_answer(World& world, ZookeeperSession& host, const msg::Message& answer);

}  // namespace hw::zookeeper
