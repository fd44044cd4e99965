// Finding the coordinator, who is it when, and what all its parts use.
#include "core/cluster/groups/coordinator.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/model/consumer_protocol.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/reply.h"
#include "core/cluster/world/real_groups.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

EventReason reason_of_group_event(const World& world, const Broker& broker, const Group& group) {
  const Partition* home = offsets_partition_of(world, group.id);
  const bool has_moved = home != nullptr && home->now().leader != broker.id;
  return has_moved ? EventReason::former_coordinator : EventReason::unspecified;
}

void create_offsets_topic(World& world, Broker& broker) {
  std::int32_t replication = world.config.offsets_replication;
  if (!world.preset.has(Rule::strict_offsets_replication)) {
    const auto live = static_cast<std::int32_t>(
        count_if(world.brokers,
                      [&](const Broker& b) { return world.meta.alive_seen(b.id, broker.applied); }));
    replication = std::max(1, std::min(replication, live));
  }
  // Its records are state, which must not go by age (AutoTopicCreationManager).
  request_topic(world, broker, broker.groups.asked_topic,
      msg::CreateTopic{kOffsetsTopic, world.config.offsets_partitions, replication,
                       {{"cleanup.policy", "compact"}, {"compression.type", "producer"}, {"segment.bytes", "104857600"}},
                       world.cause});
}

void on_group_timer(World& world, Broker& broker, Group& group, const PendingTimer& timer, std::int64_t tag) {
  using Due = PendingTimer::Kind;
  if (timer.kind == Due::join && group.join_timer == tag) return on_join_timer(world, broker, group);
  if (timer.kind == Due::sync && group.sync_timer == tag) return on_sync_timer(world, broker, group);
  if (timer.kind == Due::streams_delay && group.join_timer == tag) return on_streams_delay_timer(world, broker, group);
  if (timer.kind == Due::pending_member && group.pending.contains(timer.member))
    return on_pending_timer(world, broker, group, timer.member);
  Member* member = find_member(group, timer.member);
  if (member == nullptr) return;
  if (timer.kind == Due::session && member->session_timer == tag) {
    member->session_timer = 0;
    return on_session_timer(world, broker, group, *member);
  }
  if (timer.kind == Due::revoke && member->consumer.rebalance_timer == tag) return on_revoke_timer(world, broker, group, *member);
  if ((timer.kind == Due::classic_join && member->consumer.join_timer == tag) ||
      (timer.kind == Due::classic_sync && member->consumer.sync_timer == tag))
    on_classic_timer(world, broker, group, *member, timer.kind);
}

}  // namespace

ErrorCode find_coordinator(World& world, Broker& broker, const std::string& group, BrokerId* coordinator) {
  const Topic* topic = find_topic(world, broker, kOffsetsTopic);
  if (topic == nullptr) create_offsets_topic(world, broker);
  return find_coordinator_in(world, broker, topic, group, coordinator);
}

ErrorCode check_owner(const World& world, const Broker& broker, const std::string& group) {
  const Topic* topic = find_topic(world, broker, kOffsetsTopic);
  if (topic == nullptr) return ErrorCode::NOT_COORDINATOR;
  const std::int32_t home = coordinator_partition(world, group, topic->slots.size());
  if (broker.groups.loaded.contains(home)) return ErrorCode::NONE;
  return broker.groups.loading.contains(home) ? ErrorCode::COORDINATOR_LOAD_IN_PROGRESS : ErrorCode::NOT_COORDINATOR;
}

const Member* find_member(const Group& group, const std::string& id) {
  return first_where(group.members, [&](const Member& m) { return m.id == id; });
}
Member* find_member(Group& group, const std::string& id) {
  return const_cast<Member*>(find_member(static_cast<const Group&>(group), id));
}

Member* find_static(Group& group, const std::string& instance) {
  return first_where(group.members, [&](const Member& m) { return m.instance == instance; });
}

const Group* find_group(const Broker& broker, const std::string& id) {
  auto it = broker.groups.groups.find(id);
  return it == broker.groups.groups.end() ? nullptr : &it->second;
}
Group* find_group(Broker& broker, const std::string& id) {
  return const_cast<Group*>(find_group(static_cast<const Broker&>(broker), id));
}

TopicPartition home_of(const World& world, const std::string& group) {
  const Topic* topic = world.meta.find(kOffsetsTopic);
  return topic == nullptr ? TopicPartition{} : TopicPartition{topic->index, PartitionIndex{coordinator_partition(world, group, topic->slots.size())}};
}

Group& make_group(World& world, Broker& broker, const std::string& id) {
  auto [it, fresh] = broker.groups.groups.try_emplace(id);
  if (fresh) {
    it->second.id = id;
    it->second.partition = home_of(world, id).partition.v;
  }
  return it->second;
}

// A random UUID of version 4, as Java's UUID.randomUUID prints it.
std::string random_uuid(World& world) {
  const std::uint64_t high = world.random.next(), low = world.random.next();
  return fmt::format("{:08x}-{:04x}-4{:03x}-{:04x}-{:012x}", high >> 32, high >> 16 & 0xffff, high & 0xfff,
                     (low >> 48 & 0x3fff) | 0x8000, low & 0xffffffffffff);
}

std::string new_member_id(World& world, const Group& group, const std::string& prefix, bool real) {
  if (real) return prefix + "-" + random_uuid(world);
  for (std::int32_t n = 1;; ++n) {
    const std::string id = fmt::format("{}-{}", prefix, n);
    if (find_member(group, id) == nullptr) return id;
  }
}

std::int64_t start_timer(World& world, Broker& broker, PendingTimer timer, Duration after) {
  const std::int64_t tag = broker.groups.next_tag++;
  broker.groups.timers[tag] = std::move(timer);
  schedule(world, after, timer::of_groups(world.place_of(broker.id), tag));
  return tag;
}

void keep_alive(World& world, Broker& broker, Group& group, Member& member, Duration span) {
  if (span.us == 0) span = member.session_timeout;
  const Time ends = world.now() + span;
  // One timer looks again whenever it finds the session prolonged; where it would come too late, another takes its place.
  if (member.session_timer == 0 || ends < member.session_ends)
    member.session_timer = start_timer(world, broker, {PendingTimer::Kind::session, group.partition, group.id, member.id}, span);
  member.session_ends = ends;
}

EventSeq report_member(World& world, const Broker& broker, const Group& group, const Member& member, TextId title) {
  Event e;
  e.kind = EventKind::group_member;
  e.broker = broker.id;
  e.title = title;
  e.args = {group.id, member.client};
  if (world.cause.v == 0) e.cause = causes::client(world, member.client);
  if (title == "group.member.left"_msg || title == "group.member.left_temporarily"_msg) real_groups::note_departure(world, group.id, member, {});
  return report(world, std::move(e));
}

EventSeq report_silent(World& world, const Broker& broker, const Group& group, const Member& member, TextId because,
                       std::string detail) {
  Event e;
  e.kind = EventKind::group_member;
  e.tone = EventTone::trouble;
  e.broker = broker.id;
  e.reason = reason_of_group_event(world, broker, group);
  e.title = "group.member.evicted"_msg;
  e.because = because;
  e.args = {group.id, member.client, std::move(detail)};
  real_groups::note_departure(world, group.id, member, Text::of(because, group.id, member.client, e.args.back()));
  if (world.cause.v == 0) causes::silence_of_member(world, broker, member.client).write_to(e);
  return report(world, std::move(e));
}

void report_generation(World& world, const Broker& broker, Group& group) {
  Event e;
  e.kind = EventKind::group_rebalance;
  e.tone = EventTone::notice;
  e.broker = broker.id;
  e.count = static_cast<std::int64_t>(group.members.size());
  e.cause = group.cause;
  e.reason = reason_of_group_event(world, broker, group);
  e.title = "group.new_generation"_msg;
  e.because = "{3}"_msg;
  e.args = {group.id, std::to_string(group.generation), std::to_string(group.members.size()), group.because};
  group.event = report(world, std::move(e));
  real_groups::note_rebalance(world, group.id);
}

void set_state(const World& world, Group& group, GroupState state) {
  group.state = state;
  group.state_since_ms = wall_ms(world);
}

bool is_empty(const Group& group) { return state_of(group) == GroupState::empty; }

// ClassicGroup.isSubscribedToTopic, ConsumerGroup.isSubscribedToTopic, StreamsGroup.isSubscribedToTopic
bool subscribed_to(const World& world, const Group& group, const std::string& topic) {
  if (group.type == GroupType::streams)
    return !group.members.empty() && group.streams->topology && reader_of(*group.streams->topology, topic) != nullptr;
  if (group.type != GroupType::classic)
    return any_of(group.counted, [&](const auto& t) { return t.first == topic; });
  if (group.protocol_type != kConsumerProtocol) return false;
  for (const Member& m : group.members)
    for (const Protocol& p : m.protocols) {
      if (p.name != group.assignor) continue;
      const auto topics = consumer_protocol::subscribed_topics(p.metadata);
      // Whose subscription cannot be read may use any topic.
      if (!topics || (world.preset.has(FormerRule::whole_subscription) && !consumer_protocol::decode_subscription(p.metadata))) return true;
      if (is_among(*topics, topic)) return true;
    }
  return !group.members.empty() && group.assignor.empty();
}

void on_timer(World& world, Broker& broker, std::int64_t tag) {
  auto it = broker.groups.timers.find(tag);
  if (it == broker.groups.timers.end()) return;
  const PendingTimer timer = std::move(it->second);
  broker.groups.timers.erase(it);
  if (timer.kind == PendingTimer::Kind::load) {
    if (broker.groups.loading.contains(timer.partition)) load(world, broker, timer.partition);
  } else if (timer.kind == PendingTimer::Kind::expire) {
    if (broker.groups.expire_timer == tag) on_expire_timer(world, broker);
  } else if (Group* group = find_group(broker, timer.group)) {
    on_group_timer(world, broker, *group, timer, tag);
  }
}

void on_leader(World& world, Broker& broker, std::int32_t partition) {
  State& s = broker.groups;
  // The same leader under a new epoch has everything in memory already.
  if (s.loaded.contains(partition) || s.loading.contains(partition)) return;
  const Topic* topic = world.meta.find(kOffsetsTopic);
  const Replica* r = topic == nullptr ? nullptr : broker.replica(world.meta.slot_of({topic->index, PartitionIndex{partition}}));
  if (r == nullptr) return;
  s.loading.insert(partition);
  start_timer(world, broker, {PendingTimer::Kind::load, partition, {}, {}}, load_time(r->log));
}

void on_resign(World& world, Broker& broker, std::int32_t partition) {
  State& s = broker.groups;
  s.loading.erase(partition);
  if (s.loaded.erase(partition) == 0) return;
  std::erase_if(s.undecided, [&](const auto& entry) { return entry.first.first == partition; });
  for (auto& [id, group] : s.groups) {
    if (group.partition != partition) continue;
    for (Member& member : group.members) fail_waiting(world, broker, group, member, ErrorCode::NOT_COORDINATOR);
  }
  std::erase_if(s.groups, [&](const auto& entry) { return entry.second.partition == partition; });
}

}  // namespace hw::coordinator
