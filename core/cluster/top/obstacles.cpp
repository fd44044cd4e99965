#include "core/cluster/top/obstacles.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/model/client_record.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/top/follower_conditions.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/zookeeper/zookeeper.h"

namespace hw::obstacles {
namespace {

using api::Obstacle;
using api::StallReason;

Obstacle on_route(const World& world, const Route& route, StallReason reason, bool blocks = true) {
  Obstacle obstacle{reason, reason, world.meta.partition(route.slot).tp, route.leader, {}, blocks};
  if (reason >= StallReason::dead_leader && reason <= StallReason::link && route.leader.v >= 0) obstacle.brokers = {route.leader};
  return obstacle;
}

Obstacle needing_controller(const World& world, Obstacle obstacle) {
  if (obstacle.blocks && !(world.zookeeper.exists ? zookeeper::can_elect(world) : quorum::can_elect(world)))
    obstacle.reason = StallReason::quorum;
  return obstacle;
}

BrokerId elected_leader(const World& world, const Route& route) { return world.meta.partition(route.slot).now().leader; }

/// If it is not known, the route leads to a running broker that acts as the leader.
Obstacle to_leader(const World& world, const Route& route) {
  const Broker* broker = world.broker(route.leader);
  const Replica* replica = world.replica(route.leader, route.slot);
  const bool works = broker != nullptr && broker->working() && (replica == nullptr || !broker->is_offline(*replica));
  const bool linked = !route.client || are_linked(world, *route.client, node(route.leader));
  if (works && linked && replica != nullptr && replica->role == Replica::Role::leader) return {};
  if (elected_leader(world, route).v < 0) return needing_controller(world, on_route(world, route, StallReason::no_leader));
  if (elected_leader(world, route) != route.leader) return on_route(world, route, StallReason::stale_leader);
  // A running broker that does not lead has not heard of its election.
  if (works) return on_route(world, route, linked ? StallReason::stale_leader : StallReason::link);
  return needing_controller(world, on_route(world, route, StallReason::dead_leader));
}

Obstacle to_commits(const World& world, const Route& route, bool needs_min_isr) {
  const Broker& broker = *world.broker(route.leader);
  const Replica& leader = *broker.replica(route.slot);
  Obstacle obstacle = needs_min_isr && std::ssize(leader.isr) < broker_settings::min_isr(world, broker, leader)
                          ? on_route(world, route, StallReason::min_isr)
                          : lagging_followers(world, route);
  if (!obstacle.is_known() && replica::high_watermark_is_stale(world, broker, leader))
    return on_route(world, route, StallReason::high_watermark);
  if (obstacle.is_known() && elected_leader(world, route) != route.leader) return on_route(world, route, StallReason::stale_leader);
  return needing_controller(world, std::move(obstacle));
}

Obstacle delay_on(const World& world, const Route& route) {
  if (route.client && causes::link_is_faulty(world, *route.client, node(route.leader)))
    return on_route(world, route, StallReason::link, false);
  if (is_slowed(world.broker(route.leader)->faults, Slows::leader_and_follower))
    return on_route(world, route, StallReason::slow_leader, false);
  return {};
}

bool stops_fetching(const api::Replication& replication) {
  // A follower that lags without a fault of its own has missed its leader.
  return replication.fault <= api::ReplicaFault::link_cut || replication.delay >= kDelayedLimit;
}

/// The leader is reachable.
Obstacle to_next_record(const World& world, const Route& route, const Consumer& consumer, Offset position) {
  const PartitionLog& log = world.replica(route.leader, route.slot)->log;
  if (position < log.high_watermark()) {
    const bool is_undecided = consumer.settings.read_committed && position >= log.last_stable_offset();
    return is_undecided ? on_route(world, route, StallReason::open_transaction, false) : delay_on(world, route);
  }
  if (const BrokerId elected = elected_leader(world, route); elected != route.leader) {
    const Replica* successor = world.replica(elected, route.slot);
    if (successor != nullptr && successor->log.high_watermark() > position)
      return on_route(world, route, StallReason::stale_leader);
  }
  if (position >= log.end()) return {};
  return behind(StallReason::high_watermark, to_commits(world, route, world.preset.has(Rule::holds_hw_below_min_isr)));
}

/// How long a fault holds up a request. It is zero for a slowdown without a fixed delay, and has no end for any other event.
Duration delay_of(const World& world, const Event& fault) {
  if (fault.reason != EventReason::slowdown) return kNever - Time{};
  if (const auto* link = fault.knows<fact::Link>()) {
    const auto found = world.links.faults().find({link->from, link->to});
    return found == world.links.faults().end() ? Duration{} : found->second.delay + found->second.jitter;
  }
  const Broker* broker = world.broker(fault.broker);
  if (broker == nullptr) return {};
  if (const Slot slot = world.meta.slot_of(fault.partition); slot.v >= 0 && broker->replica(slot) != nullptr)
    return broker->replica(slot)->slow;
  for (std::size_t row = 0; const FaultState& state : states_of(broker->faults))
    if (causes::held_since(broker->fault_periods.at(row++), kNever).has(fault.seq)) return state.delay;
  return {};
}

/// Whether `worse` makes `fault` irrelevant. Nothing else about a broker matters while it is down, nor does a much shorter delay.
bool masks(const World& world, const Event& worse, const Event& fault) {
  const bool is_fault = fault.kind == EventKind::network_fault || fault.kind == EventKind::replica_fault;
  if (worse.kind == EventKind::broker_state && worse.broker == fault.broker)
    return is_fault || (fault.kind == EventKind::broker_state && fault.seq < worse.seq);
  const Duration longest = delay_of(world, worse);
  return longest >= kBlockedLimit && delay_of(world, fault) < std::min(longest / 4, kDelayedLimit);
}

}  // namespace

Route direct_route(const World& world, Slot slot, std::optional<NodeId> client) {
  return {client, slot, world.meta.partition(slot).now().leader};
}

Obstacle of_cluster(const World& world, StallReason reason, bool blocks) {
  return needing_controller(world, {.reason = reason, .detail = reason, .blocks = blocks});
}

Obstacle behind(StallReason reason, Obstacle obstacle) {
  if (obstacle.is_known() && obstacle.reason != StallReason::quorum) obstacle.reason = reason;
  return obstacle;
}

std::vector<EventSeq> causes_of(const World& world, ClientIndex client, const Obstacle& obstacle) {
  causes::Causes found = causes::of_obstacle(world, node(client), obstacle);
  // The client would soon learn of the election if the former leader could answer it. `of_obstacle` leaves this out, because it
  // also gives the causes of events, which saved sessions must keep.
  if (obstacle.detail == StallReason::stale_leader) {
    for (const StallReason silence : {StallReason::dead_leader, StallReason::link})
      found.add(
          causes::of_obstacle(world, node(client), {silence, silence, obstacle.partition, obstacle.leader, obstacle.brokers}));
  }
  std::vector<EventSeq> events = found.all();
  // Any of the replicas could have led, so the failure of each was needed.
  if (obstacle.detail == StallReason::no_leader && world.meta.slot_of(obstacle.partition).v >= 0) {
    for (const BrokerId id : world.meta.state(obstacle.partition).replicas)
      if (const Broker* broker = world.broker(id); broker != nullptr && broker->outages.holds())
        events.push_back(broker->outages.recent.back().event);
  }
  std::erase_if(events, [&world](EventSeq seq) { return world.event(seq) == nullptr; });
  std::erase_if(events, [&world, all = events](EventSeq fault) {
    return any_of(all, [&](EventSeq worse) { return masks(world, *world.event(worse), *world.event(fault)); });
  });
  return events;
}

Obstacle lagging_followers(const World& world, const Route& route) {
  const Broker& broker = *world.broker(route.leader);
  const Replica* leader = broker.replica(route.slot);
  if (leader == nullptr) return {};
  Obstacle obstacle = on_route(world, route, StallReason::follower, false);
  for (const RemoteReplica& remote : leader->remotes) {
    const BrokerId id = remote.broker;
    if (!contains(replica::maximal_isr(*leader), id) && !replica::awaits_outside_isr(world, broker, *leader, id)) continue;
    const Broker& follower = *world.broker(id);
    const api::Replication replication = replication_in(world, follower, follower.replica(route.slot), &broker, leader);
    if (!replication.lagging) continue;
    obstacle.brokers.insert(std::ranges::lower_bound(obstacle.brokers, id), id);
    obstacle.blocks = obstacle.blocks || stops_fetching(replication);
  }
  return obstacle.brokers.empty() ? Obstacle{} : obstacle;
}

Obstacle to_writes(const World& world, const Route& route, bool acks_all) {
  Obstacle obstacle = to_leader(world, route);
  if (!obstacle.is_known() && acks_all) obstacle = to_commits(world, route, true);
  return obstacle.is_known() ? obstacle : delay_on(world, route);
}

Obstacle to_reads(const World& world, const Consumer& consumer, const ConsumedPartition& partition) {
  const Slot slot = world.meta.live_slot_of(partition.tp);
  if (slot.v < 0) return {};
  Route route = direct_route(world, slot);
  if (partition.blocked_by.v > 0) return on_route(world, route, StallReason::poison_record);
  if (!consumer.real) {
    const BrokerId source = consumer::read_from(world, consumer, partition);
    // A follower that serves the consumer depends on the leader, but not on the consumer's link to it.
    if (source.v < 0 || source != partition.preferred_replica) route = {node(consumer.index), slot, source};
  }
  if (Obstacle obstacle = to_leader(world, route); obstacle.is_known() || consumer.settings.share) return obstacle;
  if (partition.position.v >= 0 && !consumer::must_check(world, consumer, partition))
    return to_next_record(world, route, consumer, partition.position);
  if ((consumer.coordinator.v < 0 && !consumer.tool.assigns_itself()) || !partition.asked_committed)
    return to_group(world, consumer);
  return behind(StallReason::high_watermark, to_commits(world, route, world.preset.has(Rule::holds_hw_below_min_isr)));
}

Obstacle to_group(const World& world, const Consumer& consumer) {
  if (consumer.group.empty()) return {};
  const Topic* offsets = world.meta.find(coordinator::kOffsetsTopic);
  if (offsets == nullptr) {
    const Obstacle missing = of_cluster(world, StallReason::offsets_topic);
    const bool lacks_brokers =
        world.preset.has(Rule::strict_offsets_replication) &&
        std::ranges::count_if(world.meta.brokers, &BrokerRegistration::active) < world.config.offsets_replication;
    return lacks_brokers || missing.reason == StallReason::quorum ? missing : Obstacle{};
  }
  const auto number = coordinator_partition(world, consumer.group, offsets->slots.size());
  Route route = direct_route(world, offsets->slots[static_cast<std::size_t>(number)], node(consumer.index));
  if (consumer.coordinator.v >= 0 && !consumer.real) route.leader = consumer.coordinator;
  const Obstacle obstacle = to_writes(world, route, true);
  const bool is_about_broker = obstacle.detail >= StallReason::dead_leader && obstacle.detail <= StallReason::link;
  return behind(is_about_broker ? StallReason::coordinator : StallReason::offsets_topic, obstacle);
}

}  // namespace hw::obstacles
