// Records of consumer, share and streams groups. Streams groups read theirs back in coordinator_streams_store.cpp.
#include <algorithm>

#include "core/cluster/groups/coordinator_consumer.h"
#include "core/cluster/groups/coordinator_share.h"
#include "core/cluster/world/group_settings.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

using Kind = GroupRecord::Kind;

/// A streams group has kinds of its own for the records that it has in common with a consumer group.
Kind kind_in(const Group& group, Kind kind) {
  if (group.type != GroupType::streams) return kind;
  switch (kind) {
    case Kind::consumer_epoch: return Kind::streams_epoch;
    case Kind::consumer_member: return Kind::streams_member;
    case Kind::target_epoch: return Kind::streams_target_epoch;
    case Kind::target: return Kind::streams_target;
    case Kind::current: return Kind::streams_current;
    default: return kind;
  }
}

GroupRecord number_record(const Group& group, Kind kind, std::int32_t number) {
  GroupRecord r;
  r.kind = kind_in(group, kind);
  r.of_share = group.type == GroupType::share;
  r.group = group.id;
  r.generation = number;
  r.assigned_ms = group.assigned_ms;
  r.streams_group = group.streams;
  return r;
}

GroupRecord tombstone(const Group& group, Kind kind, const std::string& member) {
  GroupRecord r = number_record(group, kind, 0);
  r.tombstone = true;
  if (!member.empty()) {
    auto who = std::make_shared<ConsumerMemberRecord>();
    who->id = member;
    r.consumer = std::move(who);
  }
  return r;
}

void apply_member(Group& group, const ConsumerMemberRecord& in) {
  Member* m = find_member(group, in.id);
  if (m == nullptr) {
    group.members.emplace_back();
    m = &group.members.back();
    m->id = in.id;
  }
  m->client = in.client;
  m->host = in.host;
  m->instance = in.instance;
  m->rebalance_timeout = in.rebalance_timeout;
  m->consumer.rack = in.rack;
  m->consumer.regex = in.regex;
  m->consumer.assignor = in.assignor;
  m->consumer.topics = in.topics;
  m->consumer.classic = in.classic;
  m->session_timeout = in.session_timeout;
  m->protocols.clear();
  for (const auto& [name, metadata] : in.protocols) m->protocols.push_back({name, metadata});
}

void apply_current(Member& m, const ConsumerMemberRecord& in) {
  m.consumer.epoch = in.epoch;
  m.consumer.previous_epoch = in.previous_epoch;
  m.consumer.step = static_cast<MemberStep>(in.step);
  m.assignment = in.assigned;
  m.consumer.held_since = in.held_since;
  m.consumer.revoking = {in.revoking.begin(), in.revoking.end()};
}

}  // namespace

GroupRecord epoch_record(const Group& group) { return number_record(group, Kind::consumer_epoch, group.generation); }
GroupRecord target_epoch_record(const Group& group) { return number_record(group, Kind::target_epoch, group.assignment_epoch); }

GroupRecord topology_record(const Group& group) { return number_record(group, Kind::streams_topology, 0); }

GroupRecord member_record(const Group& group, const Member& m, Kind kind) {
  auto out = std::make_shared<ConsumerMemberRecord>();
  out->id = m.id;
  if (kind == Kind::consumer_member) {
    out->client = m.client;
    out->host = m.host;
    out->instance = m.instance;
    out->rack = m.consumer.rack;
    out->regex = m.consumer.regex;
    out->assignor = m.consumer.assignor;
    out->rebalance_timeout = m.rebalance_timeout;
    out->topics = m.consumer.topics;
    out->classic = m.consumer.classic;
    if (m.consumer.classic) {
      out->session_timeout = m.session_timeout;
      for (const Protocol& p : m.protocols) out->protocols.emplace_back(p.name, p.metadata);
    }
  } else if (kind == Kind::target) {
    out->assigned.assign(m.consumer.target.begin(), m.consumer.target.end());
  } else {
    out->epoch = m.consumer.epoch;
    out->previous_epoch = m.consumer.previous_epoch;
    out->step = static_cast<std::int8_t>(m.consumer.step);
    out->assigned = m.assignment;
    out->held_since = m.consumer.held_since;
    out->revoking.assign(m.consumer.revoking.begin(), m.consumer.revoking.end());
  }
  GroupRecord r = number_record(group, kind, 0);
  r.consumer = std::move(out);
  r.streams_member = m.streams;
  return r;
}

void add_tombstones(const Group& group, const std::string& member, std::vector<GroupRecord>& records) {
  for (Kind kind : {Kind::current, Kind::target, Kind::consumer_member}) records.push_back(tombstone(group, kind, member));
}

std::vector<GroupRecord> tombstones_of(const Group& group) {
  if (group.type == GroupType::classic) return {group_tombstone(group)};
  std::vector<GroupRecord> out;
  for (const Member& m : group.members) add_tombstones(group, m.id, out);
  if (group.type == GroupType::share) out.push_back(tombstone(group, Kind::share_partitions, ""));
  out.push_back(tombstone(group, Kind::target_epoch, ""));
  out.push_back(tombstone(group, Kind::consumer_epoch, ""));
  if (group.type == GroupType::streams) out.push_back(tombstone(group, Kind::streams_topology, ""));
  return out;
}

void apply_consumer_record(Group& group, const GroupRecord& r) {
  group.type = r.of_share ? GroupType::share : GroupType::consumer;
  group.protocol_type = r.of_share ? kShareProtocol : kConsumerProtocol;
  if (r.kind == Kind::share_partitions) {
    group.initialized.clear();
    group.initializing.clear();
    if (r.tombstone) return;
    group.initialized.insert(r.consumer->assigned.begin(), r.consumer->assigned.end());
    group.initializing.insert(r.consumer->revoking.begin(), r.consumer->revoking.end());
  } else if (r.kind == Kind::consumer_epoch) {
    group.generation = r.generation;
  } else if (r.kind == Kind::target_epoch) {
    if (r.tombstone) return;
    group.assignment_epoch = r.generation;
    group.assigned_ms = r.assigned_ms;
  } else if (r.kind == Kind::consumer_member) {
    if (r.tombstone)
      std::erase_if(group.members, [&](const Member& m) { return m.id == r.consumer->id; });
    else
      apply_member(group, *r.consumer);
  } else if (Member* m = find_member(group, r.consumer->id); m != nullptr && !r.tombstone) {
    if (r.kind == Kind::target)
      m->consumer.target = {r.consumer->assigned.begin(), r.consumer->assigned.end()};
    else
      apply_current(*m, *r.consumer);
  }
}

namespace {

bool has_type(const Broker& broker, const std::string& group, GroupType type) {
  const Group* known = find_group(broker, group);
  return known != nullptr && known->type == type;
}

}  // namespace

Duration session_of(const World& world, const Broker& broker, const std::string& group) {
  if (has_type(broker, group, GroupType::share)) return millis(group_number(world, group, "share.session.timeout.ms", broker.config.share_session.ms()));
  if (has_type(broker, group, GroupType::streams)) return millis(group_number(world, group, "streams.session.timeout.ms", broker.config.streams_session.ms()));
  return millis(group_number(world, group, "consumer.session.timeout.ms", broker.config.consumer_session.ms()));
}
Duration heartbeat_of(const World& world, const Broker& broker, const std::string& group) {
  if (has_type(broker, group, GroupType::share)) return millis(group_number(world, group, "share.heartbeat.interval.ms", broker.config.share_heartbeat.ms()));
  return millis(group_number(world, group, "consumer.heartbeat.interval.ms", broker.config.consumer_heartbeat.ms()));
}

void restore_consumer_group(World& world, Broker& broker, Group& group) {
  count_topics(world, broker, group);
  // What the target covers is what was counted when it was made.
  std::size_t covered = 0;
  for (const Member& m : group.members) covered += m.consumer.target.size();
  if (group.generation == group.assignment_epoch && covered != all_partitions(world, group).size()) group.counted.clear();
  if (group.counted.empty()) group.counted_at = MetadataOffset{-1};
  restore_timers(world, broker, group);
}

void restore_timers(World& world, Broker& broker, Group& group) {
  for (Member& m : group.members) {
    if (!m.consumer.classic) m.session_timeout = session_of(world, broker, group.id);
    keep_alive(world, broker, group, m, m.session_timeout);
    if (m.consumer.step == MemberStep::unrevoked && !m.consumer.classic)
      m.consumer.rebalance_timer =
          start_timer(world, broker, {PendingTimer::Kind::revoke, group.partition, group.id, m.id}, m.rebalance_timeout);
  }
}

}  // namespace hw::coordinator
