// ZooKeeper and the controller that is one of the brokers. Functions over World, which do nothing where there is no ZooKeeper; core thread.
// Sources: KafkaController, ControllerChannelManager and KafkaZkClient of Kafka 0.8 to 2.8; tests/data/recorded-zookeeper.
#pragma once

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::zookeeper {

/// At the beginning of a cluster that has its brokers: the first that runs is the controller.
void begin(World& world);
/// For ZooKeeper, or for that part of a broker that is the controller. False: the message's place must be kept.
bool on_message(World& world, msg::Message& message, MessagePlace place);
void on_timer(World& world, timer::ControllerTurn turn);
/// Ends the sessions of brokers that were silent for the session timeout.
void expire_sessions(World& world);

/// Whether something could be decided now. Errors say why not.
Status can_decide(const World& world);
/// Whether a broker will be the controller before long, or a session end whose broker has died.
bool can_elect(const World& world);
/// Stops a member, or starts it again with all that it knew. An empty name means all. Errors say why it would do nothing.
Status act(World& world, bool start, const std::string& member = {});

/// The controller tells the brokers what is new; after every event.
void publish(World& world);
/// A controller whose process has ended, or which has another session, is none any more.
void follow_brokers(World& world);

}  // namespace hw::zookeeper
