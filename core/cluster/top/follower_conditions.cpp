#include "core/cluster/top/follower_conditions.h"

#include <algorithm>

#include "core/cluster/world/causes.h"
#include "core/explain/replica_status.h"

namespace hw {
namespace {

void add_link(const World& world, NodeId from, NodeId to, explain::FollowerConditions& conditions) {
  const auto link = world.links.faults().find({from, to});
  if (link == world.links.faults().end() || link->second.healthy() || !causes::link_is_faulty(world, from, to)) return;
  conditions.link_faulty = true;
  conditions.link_cut = conditions.link_cut || world.links.blocks(link->second);
  conditions.link_delay = conditions.link_delay + link->second.delay + link->second.jitter;
}

void add_faults(const BrokerFaults& faults, explain::FollowerConditions& conditions) {
  for (const FaultState& fault : states_of(faults)) {
    if (!fault.holds || fault.slows == Slows::nothing) continue;
    Duration& delay = fault.slows == Slows::follower ? conditions.fetch_delay : conditions.disk_delay;
    delay = delay + fault.delay;
    conditions.bandwidth_limited = conditions.bandwidth_limited || fault.delay.us == 0;
  }
}

}  // namespace

std::optional<Time> oldest_lacked_record(BrokerId follower, const Replica* replica, const Replica& leader) {
  Offset end = replica != nullptr ? replica->log.end() : Offset{};
  // The leader's view matters only while it holds the high watermark back, and reading it costs a cache miss.
  if (leader.log.high_watermark() < leader.log.end()) {
    const auto remote = std::ranges::find(leader.remotes, follower, &RemoteReplica::broker);
    if (remote != leader.remotes.end() && remote->end.v >= 0) end = std::min(end, remote->end);
  }
  if (end >= leader.log.end()) return std::nullopt;
  const std::optional<LogEntry> lacked = leader.log.find(std::max(end, leader.log.start()));
  return !lacked ? std::nullopt : std::optional(lacked->appended);
}

api::Replication replication_in(const World& world, const Broker& follower, const Replica* replica, const Broker* leader,
                                const Replica* leader_replica) {
  explain::FollowerConditions conditions{.broker_works = follower.working()};
  if (follower.faults.any()) add_faults(follower.faults, conditions);
  if (replica != nullptr) {
    conditions.log_dir_offline = follower.is_offline(*replica);
    conditions.frozen = replica->frozen;
    conditions.fetch_delay = conditions.fetch_delay + replica->slow;
  }
  if (leader == nullptr) return explain::replication_of(conditions);
  conditions.leader_slowed = leader->faults.any() && is_slowed(leader->faults, Slows::leader_and_follower);
  if (world.links.may_have_fault(node(follower.id))) add_link(world, node(follower.id), node(leader->id), conditions);
  if (world.links.may_have_fault(node(leader->id))) add_link(world, node(leader->id), node(follower.id), conditions);
  conditions.leader_isolated = conditions.link_cut && world.rack_links.isolates(node(leader->id), leader->rack);
  if (leader->working() && leader_replica != nullptr)
    conditions.time_behind = world.now() - oldest_lacked_record(follower.id, replica, *leader_replica).value_or(world.now());
  return explain::replication_of(conditions);
}

}  // namespace hw
