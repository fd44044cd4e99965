// Topics made, deleted and grown (ReplicationControlManager of Kafka 4.1). Texts of golden/j-errors, a-create-topic, b-broker-failure.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/controller/controller_parts.h"
#include "core/cluster/model/placement.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/members.h"
#include "core/cluster/world/views.h"

namespace hw::controller {
namespace {

std::string make_topic_id(Random& random) {
  static constexpr char kDigits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  std::string id;
  for (int i = 0; i < 21; ++i) id += kDigits[random.below(64)];
  id += kDigits[random.below(4) * 16];  // 16 bytes are 21 digits and two bits
  return id;
}

// What the tool checks before it asks (TopicCommand.parseReplicaAssignment).
Status check_written_assignment(const Assignment& assignment) {
  for (std::size_t p = 0; p < assignment.size(); ++p) {
    const auto& replicas = assignment[p];
    std::map<BrokerId, int> times;
    for (BrokerId b : replicas) ++times[b];
    for (BrokerId b : replicas)
      if (times[b] > 1) return invalid_assignment(fmt::format("Partition replica lists may not contain duplicate entries: {}", b.v));
    if (replicas.size() != assignment.front().size())
      return invalid_assignment(fmt::format("Partition {} has different replication factor: [{}]", p, join(replicas)));
  }
  return Done{};
}

Result<Assignment> place(World& world, std::int32_t partitions, std::int32_t replication) {
  if (!world.preset.has(Rule::kraft)) {
    const bool by_rack = world.preset.has(Rule::places_by_rack) && !world.preset.has(FormerRule::placement_without_racks);
    std::vector<UsableBroker> live;
    for (const BrokerRegistration& b : world.meta.brokers)
      if (b.active()) live.push_back({b.id, by_rack ? b.rack : std::string()});
    return place_shifted(live, partitions, replication, world.random);
  }
  std::vector<UsableBroker> brokers;
  for (const BrokerRegistration& b : world.meta.brokers)
    if (b.registered && !is_cordoned(world, b.id)) brokers.push_back({b.id, b.rack, !b.active()});
  return place_striped(brokers, partitions, replication, world.random, world.preset.has(Rule::speaks_of_cordons));
}

PartitionState new_partition(const World& world, std::vector<BrokerId> replicas) {
  PartitionState s;
  for (BrokerId b : replicas)
    if (world.meta.active(b)) s.isr.push_back(b);
  s.replicas = std::move(replicas);
  s.leader = s.isr.empty() ? kNoBroker : s.isr.front();
  return s;
}

/// A state that no cluster comes to is refused.
Status check_given(const World& world, const std::string& topic, std::size_t partition, const cmd::GivenState& s, const std::vector<BrokerId>& replicas) {
  const auto refuse = [&](TextId text, BrokerId id) {
    return invalid_assignment(Text::of(text, fmt::format("{}-{}", topic, partition), id.v));
  };
  for (const auto* list : {&s.isr, &s.elr, &s.last_known_elr, &s.adding, &s.removing})
    if (!has_all(replicas, *list)) return refuse("partition.error.state_has_non_replica"_msg, kNoBroker);
  if (s.leader.v >= 0 && !contains(s.isr, s.leader)) return refuse("partition.error.leader_not_in_isr"_msg, s.leader);
  if (s.leader.v >= 0 && !world.meta.active(s.leader)) return refuse("partition.error.leader_down"_msg, s.leader);
  return Done{};
}

PartitionState given_partition(const cmd::GivenState& given, PartitionState s) {
  s.leader = given.leader;
  s.isr = given.isr;
  s.elr = given.elr;
  s.last_known_elr = given.last_known_elr;
  s.adding = given.adding;
  s.removing = given.removing;
  return s;
}

Status check_new_name(const World& world, const std::string& name) {
  Status fine = check_topic_name(name);
  if (!fine) return fine;
  if (world.meta.find(name) != nullptr) return Error{ErrorCode::TOPIC_ALREADY_EXISTS, fmt::format("Topic '{}' already exists.", name)};
  if (const Topic* other = world.meta.find_colliding(name))
    return Error{ErrorCode::INVALID_TOPIC_EXCEPTION, fmt::format("Topic '{}' collides with existing topic: {}", name, other->name)};
  return Done{};
}

// A simulated cluster that a person can still look at, and that fits into memory; Kafka itself has no such limits.
constexpr std::int64_t kPartitionsMax = 200000, kReplicasMax = 600000;

Status check_room(const World& world, std::int64_t partitions, std::int64_t replication) {
  // Not by their sum: a file may say any number.
  if (partitions > kPartitionsMax - static_cast<std::int64_t>(world.meta.partitions().size()))
    return Error{ErrorCode::INVALID_PARTITIONS, english("console.topic.error.partition_limit"_msg, kPartitionsMax)};
  return check_room_for_replicas(world, partitions * replication);
}

/// The replicas that somebody wrote for a new partition, one of which must be able to lead.
Status check_new_partition(const World& world, std::size_t partition, const std::vector<BrokerId>& replicas, std::size_t replication) {
  if (Status fine = check_manual_assignment(world, replicas, replication); !fine) return fine;
  if (!new_partition(world, replicas).isr.empty()) return Done{};
  return invalid_assignment(
      fmt::format("All brokers specified in the manual partition assignment for partition {} are fenced or in controlled shutdown.", partition));
}

Result<Assignment> assign_new_topic(World& world, const cmd::TopicCreate& how) {
  if (how.assignment.empty()) {
    const std::int64_t partitions = how.partitions.value_or(world.config.num_partitions);
    const std::int64_t replication = how.replication.value_or(world.config.default_replication);
    // More than there are brokers is refused by place(), in Kafka's words.
    if (Status fine = check_room(world, partitions, std::min(replication, member_count(world))); !fine) return fine.error();
    return place(world, static_cast<std::int32_t>(partitions), static_cast<std::int32_t>(replication));
  }
  for (std::size_t p = 0; p < how.assignment.size(); ++p) {
    Status fine = how.state.empty() ? check_new_partition(world, p, how.assignment[p], how.assignment.front().size())
                                    : check_manual_assignment(world, how.assignment[p], std::nullopt);
    if (fine && !how.state.empty() && how.state[p]) fine = check_given(world, how.name, p, *how.state[p], how.assignment[p]);
    if (!fine) return fine.error();
  }
  if (Status fine = check_room(world, std::ssize(how.assignment), std::ssize(how.assignment.front())); !fine) return fine.error();
  return how.assignment;
}

}  // namespace

Status check_room_for_replicas(const World& world, std::int64_t added) {
  if (added <= 0 || added <= kReplicasMax - world.meta.replicas()) return Done{};
  return Error{ErrorCode::INVALID_PARTITIONS, english("console.topic.error.replica_limit"_msg, kReplicasMax)};
}

Error no_such_topic(const std::string& name) {
  return {ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("Topic '{}' does not exist as expected", name)};
}

EventSeq tell_topic(World& world, EventKind kind, const Topic& topic, TextId title, Texts args) {
  return report(world, kind, EventTone::quiet, {kNoBroker, {topic.index, PartitionIndex{-1}}}, title, {}, std::move(args));
}

Status check_manual_assignment(const World& world, const std::vector<BrokerId>& replicas, std::optional<std::size_t> replication) {
  if (replicas.empty()) return invalid_assignment("The manual partition assignment includes an empty replica list.");
  std::vector<BrokerId> sorted = replicas;
  std::sort(sorted.begin(), sorted.end());
  for (std::size_t i = 0; i < sorted.size(); ++i) {
    const BrokerRegistration* r = world.meta.broker(sorted[i]);
    if (r == nullptr || !r->registered)
      return invalid_assignment(
          fmt::format("The manual partition assignment includes broker {}, but no such broker is registered.", sorted[i].v));
    if (is_cordoned(world, sorted[i]))
      return invalid_assignment(fmt::format("The manual partition assignment includes broker {}, but all its log directories are cordoned.", sorted[i].v));
    if (i > 0 && sorted[i] == sorted[i - 1])
      return invalid_assignment(fmt::format("The manual partition assignment includes the broker {} more than once.", sorted[i].v));
  }
  if (replication && sorted.size() != *replication)
    return invalid_assignment(fmt::format("The manual partition assignment includes a partition with {} replica(s), but this is not "
                                          "consistent with previous partitions, which have {} replica(s).",
                                          sorted.size(), *replication));
  return Done{};
}

Status create_topic(World& world, const cmd::TopicCreate& how) {
  if (how.partitions && *how.partitions <= 0)
    return Error{ErrorCode::INVALID_PARTITIONS, "The partitions must be greater than 0"};
  if (how.replication && (*how.replication < 1 || *how.replication > 32767))
    return Error{ErrorCode::INVALID_REPLICATION_FACTOR, "The replication factor must be between 1 and 32767 inclusive"};
  Result<TopicConfig> config = read_topic_config(how.settings, world.static_settings, &world.preset);
  if (!config) return config.error();
  if (how.if_not_exists && world.meta.find(how.name) != nullptr) return Done{};
  Status fine = check_new_name(world, how.name);
  // What is somewhere may have come about in ways that the tool does not offer.
  if (fine && how.state.empty()) fine = check_written_assignment(how.assignment);
  if (!fine) return fine;
  Result<NewTopic> plan = plan_topic(world, how);
  if (!plan) return plan.error();
  make_topic(world, std::move(plan.value()));
  return Done{};
}

Result<TopicConfig> check_new_topic(const World& world, const cmd::TopicCreate& how) {
  const Status fine = check_new_name(world, how.name);
  if (!fine) return fine.error();
  return read_topic_config(how.settings, world.static_settings, &world.preset);
}

Result<NewTopic> plan_topic(World& world, const cmd::TopicCreate& how) {
  Result<TopicConfig> config = check_new_topic(world, how);
  if (!config) return config.error();
  Result<Assignment> assignment = assign_new_topic(world, how);
  if (!assignment) return assignment.error();
  return NewTopic{how.name, std::move(config.value()), std::move(assignment.value()), how.state};
}

TopicIndex make_topic(World& world, NewTopic plan) {
  const TopicIndex index = world.meta.add_topic(plan.name, make_topic_id(world.random), plan.config).index;
  for (std::size_t p = 0; p < plan.assignment.size(); ++p) {
    PartitionState state = new_partition(world, std::move(plan.assignment[p]));
    if (p < plan.state.size() && plan.state[p]) state = given_partition(*plan.state[p], std::move(state));
    const Slot slot = world.meta.add_partition(world.meta.topic(index), std::move(state));
    touch(world, world.meta.partition(slot).tp);
  }
  Topic& topic = world.meta.topic(index);
  const std::size_t replication = world.meta.partition(topic.slots.front()).now().replicas.size();
  topic.event = tell_topic(world, EventKind::topic_created, topic, "topic.created"_msg,
             {topic.name, std::to_string(topic.slots.size()), std::to_string(replication)});
  for (Slot slot : topic.slots) world.meta.partition(slot).leader_event = world.meta.partition(slot).isr_event = topic.event;
  const std::int32_t min_isr = min_isr_of(world, topic);
  CauseScope scope(world, topic.event);
  if (min_isr > static_cast<std::int32_t>(replication))
    tell_topic(world, EventKind::warning, topic,
               world.preset.has(Rule::min_isr_within_replicas)
                   ? "topic.warning.min_isr_capped"_msg
                   : "topic.warning.min_isr_unsatisfiable"_msg,
               {topic.name, std::to_string(min_isr)});
  return index;
}

Status delete_topic(World& world, const std::string& name) {
  Topic* topic = world.meta.find(name);
  if (topic == nullptr) return no_such_topic(name);
  topic->deleted = true;
  topic->removed = world.meta.append({MetadataRecord::Kind::topic, topic->index.v});
  world.meta.forget_name(name);
  for (Slot slot : topic->slots) {
    world.meta.partition(slot).deleted = true;
    touch(world, world.meta.partition(slot).tp);
  }
  tell_topic(world, EventKind::topic_deleted, *topic, "topic.deleted"_msg, {name});
  return Done{};
}

Status add_partitions(World& world, const std::string& name, std::int64_t partitions) {
  if (world.meta.find(name) == nullptr) return no_such_topic(name);
  Result<NewPartitions> plan = plan_partitions(world, name, partitions, std::nullopt);
  if (!plan) return plan.error();
  make_partitions(world, std::move(plan.value()));
  return Done{};
}

Result<NewPartitions> plan_partitions(World& world, const std::string& name, std::int64_t count, const std::optional<Assignment>& assignment) {
  const Topic* topic = world.meta.find(name);
  if (topic == nullptr)
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, std::string(error_text(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION))};
  const auto have = static_cast<std::int64_t>(topic->slots.size());
  if (count == have) return Error{ErrorCode::INVALID_PARTITIONS, fmt::format("Topic already has {} partition(s).", have)};
  if (count < have)
    return Error{ErrorCode::INVALID_PARTITIONS,
                 fmt::format("The topic {} currently has {} partition(s); {} would not be an increase.", name, have, count)};
  const std::size_t replication = world.meta.partition(topic->slots.front()).now().replicas.size();
  if (assignment && std::ssize(*assignment) != count - have)
    return invalid_assignment(fmt::format("Attempted to add {} additional partition(s), but only {} assignment(s) were specified.",
                                          count - have, assignment->size()));
  for (std::size_t i = 0; assignment && i < assignment->size(); ++i)
    if (Status fine = check_new_partition(world, topic->slots.size() + i, (*assignment)[i], replication); !fine) return fine.error();
  if (Status fine = check_room(world, count - have, static_cast<std::int64_t>(replication)); !fine) return fine.error();
  if (assignment) return NewPartitions{name, *assignment};
  auto placed = place(world, static_cast<std::int32_t>(count - have), static_cast<std::int32_t>(replication));
  if (!placed) return placed.error();
  return NewPartitions{name, std::move(placed.value())};
}

void make_partitions(World& world, NewPartitions plan) {
  Topic* topic = world.meta.find(plan.topic);
  for (auto& replicas : plan.assignment) {
    Slot slot = world.meta.add_partition(*topic, new_partition(world, std::move(replicas)));
    touch(world, world.meta.partition(slot).tp);
  }
  const EventSeq seq = tell_topic(world, EventKind::topic_changed, *topic, "topic.partitions_added"_msg,
                                  {topic->name, std::to_string(topic->slots.size())});
  for (Slot slot : topic->slots)
    if (Partition& p = world.meta.partition(slot); p.leader_event.v == 0) p.leader_event = p.isr_event = seq;
}

}  // namespace hw::controller
