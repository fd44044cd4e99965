// Elections and reassignment on request (ReplicationControlManager of Kafka 4.1; golden d2-unclean-election, k-reassign).
#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/planner/replica_planner.h"
#include "core/base/check.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/controller/controller_parts.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/views.h"

namespace hw::controller {

Error elect_one(World& world, Slot slot, cmd::ElectionKind kind) {
  const PartitionState& s = world.meta.partition(slot).now();
  const bool preferred = kind == cmd::ElectionKind::preferred;
  if (preferred ? s.leader == s.replicas.front() : s.leader.v >= 0)
    return {ErrorCode::ELECTION_NOT_NEEDED, std::string(error_text(ErrorCode::ELECTION_NOT_NEEDED))};
  PartitionChange how;
  how.election = preferred ? Election::preferred : Election::unclean;
  how.acceptable = may_lead(world);
  if (change(world, slot, std::move(how), preferred ? Because("election.cause.preferred_requested"_msg, EventReason::preferred_election_requested) : Because("election.cause.unclean_requested"_msg, EventReason::unclean_election_requested), {},
             EventSeq{0}) &&
      (!preferred || world.meta.partition(slot).now().leader == world.meta.partition(slot).now().replicas.front()))
    return {ErrorCode::NONE, ""};
  ErrorCode code = preferred ? ErrorCode::PREFERRED_LEADER_NOT_AVAILABLE : ErrorCode::ELIGIBLE_LEADERS_NOT_AVAILABLE;
  return {code, std::string(error_text(code))};
}

Result<std::vector<api::Elected>> elect(World& world, const cmd::Elect& how) {
  std::vector<api::Elected> out;
  if (!how.topic) {
    for (const Partition& p : world.meta.partitions()) {
      if (p.deleted) continue;
      Error e = elect_one(world, world.meta.slot_of(p.tp), how.kind);
      // For all partitions the tool does not speak of those that need none.
      if (e.code != ErrorCode::ELECTION_NOT_NEEDED) out.push_back({world.meta.name_of(p.tp), e});
    }
    return out;
  }
  const Topic* topic = world.meta.find(*how.topic);
  if (topic == nullptr) {
    out.push_back({fmt::format("{}-{}", *how.topic, how.partition.value_or(0)),
                   Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("No such topic as {}", *how.topic)}});
    return out;
  }
  if (how.partition && (*how.partition < 0 || *how.partition >= static_cast<std::int32_t>(topic->slots.size()))) {
    std::string name = fmt::format("{}-{}", *how.topic, *how.partition);
    out.push_back({name, Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("No such partition as {}", name)}});
    return out;
  }
  for (std::size_t p = 0; p < topic->slots.size(); ++p) {
    if (how.partition && *how.partition != static_cast<std::int32_t>(p)) continue;
    Slot slot = topic->slots[p];
    std::string name = world.meta.name_of(world.meta.partition(slot).tp);
    out.push_back({name, elect_one(world, slot, how.kind)});
  }
  return out;
}

namespace {

// Those of the ISR that stay replicas. Nothing if none stays: then the step would be an unclean election, which Kafka refuses.
std::optional<std::vector<BrokerId>> isr_kept(const PartitionState& s, const std::vector<BrokerId>& replicas) {
  std::vector<BrokerId> isr;
  for (BrokerId b : s.isr)
    if (contains(replicas, b)) isr.push_back(b);
  if (isr.empty() && !s.isr.empty()) return std::nullopt;
  return isr;
}

Error would_be_unclean(const cmd::PartitionName& p) {
  return invalid_assignment(fmt::format(
      "Unable to revert partition assignment for {}:{} because it would require an unclean leader election.", p.topic, p.partition));
}

}  // namespace

Status reassign(World& world, const cmd::Reassign& how) {
  const Topic* topic = world.meta.find(how.partition.topic);
  const std::string name = fmt::format("{}-{}", how.partition.topic, how.partition.partition);
  if (topic == nullptr || how.partition.partition < 0 || how.partition.partition >= static_cast<std::int32_t>(topic->slots.size()))
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("Unable to find partition: {}", name)};
  Slot slot = topic->slots[static_cast<std::size_t>(how.partition.partition)];
  Partition& p = world.meta.partition(slot);
  const PartitionState s = p.now();
  PartitionChange change_to;
  change_to.acceptable = may_lead(world);
  change_to.adding.emplace();
  change_to.removing.emplace();
  if (how.replicas.empty()) {
    if (!s.is_reassigning())
      return Error{ErrorCode::NO_REASSIGNMENT_IN_PROGRESS, "No partition reassignment is in progress."};
    // The replicas as before: those added go; the ones that were to go stay, at the end as KRaft keeps them.
    const std::vector<BrokerId> back = all_except(s.replicas, s.adding);
    std::optional<std::vector<BrokerId>> isr = isr_kept(s, back);
    if (world.preset.has(Rule::kraft) && !world.preset.has(FormerRule::cancellation_by_isr)) {
      const bool may_be_unclean = unclean_enabled(world, *topic);
      if (may_be_unclean) change_to.election = Election::unclean;
      // If no original replica is in the ISR, the first one becomes the ISR, whatever it lacks (PartitionReassignmentRevert;
      // recorded-sequences/*/cancel-*.jsonl).
      change_to.forced_isr = !isr || isr->empty();
      if (change_to.forced_isr) isr = may_be_unclean ? std::optional(std::vector{back.front()}) : std::nullopt;
    }
    if (!isr) return would_be_unclean(how.partition);
    change_to.replicas = back;
    change_to.isr = isr;
    world.controller.throttles.erase(p.tp);
    p.reassign_event = tell_topic(world, EventKind::reassignment, *topic, "reassignment.cancelled"_msg, {name});
    const Because because(change_to.forced_isr ? "reassignment.cause.cancelled_unclean"_msg : "reassignment.cause.cancelled"_msg, EventReason::reassignment_cancelled);
    change(world, slot, std::move(change_to), because, {}, p.reassign_event);
    return Done{};
  }
  for (BrokerId b : how.alive)
    if (!world.meta.active(b)) return invalid_assignment(fmt::format("Unknown broker id {}", b.v));
  for (BrokerId b : how.replicas) {
    if (std::count(how.replicas.begin(), how.replicas.end(), b) > 1)
      return invalid_assignment(
          fmt::format("Partition replica lists may not contain duplicate entries: {} contains multiple entries for {}", name, b.v));
    const BrokerRegistration* r = world.meta.broker(b);
    if (r == nullptr || !r->registered) return invalid_assignment(fmt::format("Unknown broker id {}", b.v));
  }
  if (Status fine = check_manual_assignment(world, how.replicas, std::nullopt); !fine) return fine;
  // What a reassignment that still runs was adding is a replica by now, and may lead (PartitionReassignmentReplicas).
  change_to.adding = all_except(how.replicas, s.replicas);
  change_to.removing = all_except(s.replicas, how.replicas);
  // A move holds both replicas for a while, so only a longer list counts.
  if (Status fine = check_room_for_replicas(world, std::ssize(how.replicas) - std::ssize(s.replicas)); !fine) return fine;
  std::sort(change_to.adding->begin(), change_to.adding->end());
  std::sort(change_to.removing->begin(), change_to.removing->end());
  change_to.replicas = how.replicas;
  change_to.replicas->insert(change_to.replicas->end(), change_to.removing->begin(), change_to.removing->end());
  // Of a reassignment that still runs, what this one has none of stays: a replica that was to go still goes, though it is named now.
  if (change_to.adding->empty() && world.preset.has(Rule::kraft)) change_to.adding.reset();
  if (change_to.removing->empty() && world.preset.has(Rule::kraft)) change_to.removing.reset();
  if (how.throttle_bytes_per_s)
    world.controller.throttles[p.tp] = *how.throttle_bytes_per_s;
  else
    world.controller.throttles.erase(p.tp);
  p.reassign_event = tell_topic(world, EventKind::reassignment, *topic, "reassignment.started"_msg, {name, join(how.replicas)});
  change(world, slot, std::move(change_to), "reassignment.cause.requested"_msg, {join(how.replicas)}, p.reassign_event);
  return Done{};
}

Result<std::size_t> set_replication_factor(World& world, const cmd::TopicReplication& how) {
  const Topic* topic = world.meta.find(how.name);
  if (topic == nullptr) return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("topic.replication.error.no_such_topic"_msg, how.name)};
  if (how.replication < 1) return Error{ErrorCode::INVALID_REPLICATION_FACTOR, "topic.replication.error.not_positive"_msg};
  if (how.throttle_bytes_per_s.value_or(1) < 1) return Error{ErrorCode::INVALID_REQUEST, "topic.replication.error.throttle"_msg};
  std::int64_t added = 0;
  // More replicas than brokers get their own error below.
  for (const Slot slot : topic->slots)
    added += std::max<std::int64_t>(0, std::min<std::int64_t>(how.replication, std::ssize(world.meta.brokers)) - std::ssize(world.meta.partition(slot).now().replicas));
  if (Status fine = check_room_for_replicas(world, added); !fine) return fine.error();
  api::ReplicaPlanner planner;
  const auto is_available = [&world](const BrokerRegistration& b) { return b.registered && b.active() && !is_cordoned(world, b.id); };
  for (const BrokerRegistration& b : world.meta.brokers) planner.add_broker(b.id, b.rack, is_available(b));
  for (const Partition& p : world.meta.partitions())
    if (!p.deleted) planner.add_partition(p.now().replicas);
  std::vector<cmd::Reassign> plan;
  for (const Slot slot : topic->slots) {
    const Partition& p = world.meta.partition(slot);
    const PartitionState& s = p.now();
    if (s.is_reassigning())
      return Error{ErrorCode::REASSIGNMENT_IN_PROGRESS, Text::of("topic.replication.error.reassignment_in_progress"_msg, world.meta.name_of(p.tp))};
    std::vector<BrokerId> replicas = s.replicas;
    if (!planner.resize(replicas, static_cast<std::size_t>(how.replication), [&](BrokerId id) { return !contains(s.isr, id) && !contains(s.elr, id); }))
      return Error{ErrorCode::INVALID_REPLICATION_FACTOR,
                   Text::of("topic.replication.error.too_few_brokers"_msg, world.meta.name_of(p.tp),
                            count_if(world.meta.brokers, is_available), how.replication)};
    if (replicas == s.replicas) continue;
    if (s.leader == kNoBroker) return Error{ErrorCode::LEADER_NOT_AVAILABLE, Text::of("partition.error.no_leader"_msg, how.name, p.tp.partition.v)};
    if (Status fine = check_manual_assignment(world, replicas, std::nullopt); !fine) return fine.error();
    plan.push_back({{how.name, p.tp.partition.v}, std::move(replicas), how.throttle_bytes_per_s, {}});
  }
  for (const cmd::Reassign& move : plan) {
    const Status started = reassign(world, move);
    HW_CHECK(started.ok(), started.error().text);
  }
  return plan.size();
}

Result<std::size_t> drain(World& world, BrokerId broker) {
  const auto refuse = [](Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; };
  std::vector<std::pair<Slot, cmd::Reassign>> plan;
  for (const Partition& p : world.meta.partitions()) {
    const PartitionState& s = p.now();
    if (p.deleted || (s.leader != broker && s.replicas.front() != broker)) continue;
    const std::string name = world.meta.name_of(p.tp);
    if (s.is_reassigning())
      return refuse(Text::of("broker.drain.error.reassignment_in_progress"_msg, name, broker.v));
    // The first of the others that can lead now becomes the preferred leader, the broker comes last.
    std::vector<BrokerId> order = all_except(s.replicas, {broker});
    const auto next = std::find_if(order.begin(), order.end(),
                                   [&](BrokerId id) { return contains(s.isr, id) && world.meta.active(id); });
    if (next == order.end() && s.leader == broker)
      return refuse(Text::of("broker.drain.error.only_in_sync_replica"_msg, name, broker.v));
    if (order.empty()) continue;
    if (next != order.end()) std::rotate(order.begin(), next, next + 1);
    order.push_back(broker);
    if (Status fine = check_manual_assignment(world, order, std::nullopt); !fine) return fine.error();
    plan.emplace_back(world.meta.slot_of(p.tp),
                      cmd::Reassign{{world.meta.topic(p.tp.topic).name, p.tp.partition.v}, std::move(order), {}, {}});
  }
  std::size_t moved = 0;
  for (const auto& [slot, order] : plan) {
    const Status ordered = reassign(world, order);
    HW_CHECK(ordered.ok(), ordered.error().text);
    if (world.meta.partition(slot).now().leader != broker) continue;
    const Error none = elect_one(world, slot, cmd::ElectionKind::preferred);
    HW_CHECK(none.code == ErrorCode::NONE, none.text);
    ++moved;
  }
  return moved;
}

}  // namespace hw::controller
