// Which controller decides, how a broker finds it, and goes on asking until it is answered (NodeToControllerChannelManager); and who votes. It is
// one that never fails, one of several that vote (core/cluster/quorum), or a broker that won in ZooKeeper (core/cluster/zookeeper).
// Functions over World; core thread.
#pragma once

#include "core/base/search.h"
#include "core/cluster/world/world.h"
#include "core/protocol/wire_types.h"

namespace hw::controllers {

/// The one of several that decides now; null: nobody does, or there is but one, which never fails.
const ControllerNode* deciding(const World& world);
/// With ZooKeeper, the broker that is the controller and has read the state; null: nobody is, or there is no ZooKeeper. Its process may hang.
const ZookeeperSession* hosting(const World& world);
/// Where the one that decides is now: also that of several, or that in a broker. kControllerNode where there is none, or it never fails.
NodeId place(const World& world);
/// It can be another one than before.
inline bool may_change(const World& world) { return world.zookeeper.exists || !world.quorum.controllers.empty(); }
/// Brokers were told of the metadata up to here, or will be without another decision.
MetadataOffset told(const World& world);
/// Who takes a broker for alive hears it: the controller, or ZooKeeper. Both ways are open.
bool is_heard(const World& world, BrokerId broker);

inline bool votes(const msg::QuorumLog& log, std::int32_t id) { return is_among(log.voters, id); }
/// It takes part in elections and in deciding; all others are observers.
inline bool votes(const ControllerNode& c) { return votes(c.log, c.id); }
inline std::size_t majority(const msg::QuorumLog& log) { return log.voters.size() / 2 + 1; }
/// The log of who decides, else the longest: it says who votes. There are several controllers.
const msg::QuorumLog& newest_log(const World& world);
/// directory.id of a node: a random UUID on a real one, here one that the cluster's seed gives again.
protocol::Uuid directory_id(const World& world, std::int32_t node);
/// The same as voters are known by: nothing where they are fixed (kraft.version 0).
protocol::Uuid voter_directory(const World& world, std::int32_t node);

/// The controller that a broker asks: the one that leads as far as it knows, or the next one. It remembers what it asks.
NodeId way_in(World& world, NodeId broker, std::int64_t corr, const msg::Body& body);
/// An answer has come. True: it says that another controller is to be asked, and the broker does so.
bool asks_another(World& world, Broker& broker, const msg::Message& answer);
/// Somebody leads, or leads since another epoch: he is asked all that was not answered.
void learn(World& world, Broker& broker, std::int32_t epoch, std::int32_t leader);
/// The process ends.
void forget(Broker& broker);

}  // namespace hw::controllers
