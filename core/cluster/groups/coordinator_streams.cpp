// The life of a streams group: heartbeats, joining, leaving, silence (GroupMetadataManager.streamsGroupHeartbeat).
#include "core/cluster/groups/coordinator_streams.h"

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/world/group_settings.h"
#include "core/cluster/world/reply.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

using Kind = GroupRecord::Kind;
using wire::groups::say_streams_beat;

// Groups of Kafka 4.4 begin with this epoch.
constexpr std::int32_t kFirstEpoch = 1;

template <class T>
bool differs(const std::optional<T>& told, const T& known) {
  return told && *told != known;
}

// --- who may speak ----------------------------------------------------------------------------------------------------------

Refusal find_draft(const World& world, const Broker& broker, const StreamsBeat& beat, Draft& draft) {
  const Group* group = find_group(broker, beat.group);
  const bool joins = beat.epoch == kJoinEpoch;
  if (group == nullptr && !joins) return {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Streams group {} not found.", beat.group)};
  if (group != nullptr && group->type == GroupType::streams) {
    draft.group = *group;
    return {};
  }
  if (group != nullptr && !(joins && group->type == GroupType::classic && is_empty(*group)))
    return no_such_group(beat.group, group, GroupType::streams);
  // An empty classic group becomes a streams group; its offsets stay.
  if (group != nullptr && !group->protocol_type.empty()) draft.records.push_back(group_tombstone(*group));
  Group& g = draft.group;
  g.id = beat.group;
  g.partition = coordinator::home_of(world, beat.group).partition.v;
  if (group != nullptr) g.offsets = group->offsets;
  g.type = GroupType::streams;
  g.protocol_type = kStreamsProtocol;
  g.assignor = kStreamsAssignor;
  g.generation = g.assignment_epoch = kFirstEpoch;
  g.streams = std::make_shared<StreamsGroup>();
  return {};
}

bool owns_no_other(const std::optional<Tasks>& owned, const Tasks& assigned) {
  const auto within = [](const auto& a, const auto& b) { return all_of(a, [&](const TaskId& t) { return b.contains(t); }); };
  return owned && within(active_of(*owned), assigned.active) && within(owned->standby, assigned.standby) && within(owned->warmup, assigned.warmup);
}

// throwIfStreamsGroupMemberEpochIsInvalid. The epoch before is right too: the answer with the new one may have been lost.
Refusal check_epoch(const Member& m, const StreamsBeat& beat) {
  const std::int32_t known = m.consumer.epoch;
  if (beat.epoch == kJoinEpoch || beat.epoch == known) return {};
  if (beat.epoch < known && beat.epoch == m.consumer.previous_epoch && owns_no_other(beat.owned, m.streams->assigned)) return {};
  return fenced_epoch("streams", beat.epoch, known);
}

Refusal check_room(const Broker& broker, Group& group, const StreamsBeat& beat) {
  const std::int32_t most = broker.config.streams_max_size;
  if (beat.epoch != kJoinEpoch || static_cast<std::int32_t>(group.members.size()) < most || find_member(group, beat.member) != nullptr ||
      (beat.instance && find_static(group, *beat.instance) != nullptr))
    return {};
  return group_full(GroupType::streams, most);
}

// Tasks that there are not.
Refusal check_owned(const std::optional<Tasks>& owned, const ConfiguredTopology& configured) {
  if (!owned) return {};
  std::set<TaskId> all = active_of(*owned);
  all.insert(owned->standby.begin(), owned->standby.end());
  all.insert(owned->warmup.begin(), owned->warmup.end());
  for (const TaskId& task : all) {
    const auto part = configured.parts.find(task.subtopology);
    if (part == configured.parts.end())
      return {ErrorCode::INVALID_REQUEST, fmt::format("Subtopology {} does not exist in the topology.", task.subtopology)};
    if (task.partition < 0 || task.partition >= part->second.tasks)
      return {ErrorCode::INVALID_REQUEST, fmt::format("Task {} for subtopology {} is invalid. Number of tasks for this subtopology: {}",
                                                      task.partition, task.subtopology, part->second.tasks)};
  }
  return {};
}

// --- what it changes --------------------------------------------------------------------------------------------------------

/// A heartbeat at work on its draft.
struct Turn {
  World& world;
  Broker& broker;
  const StreamsBeat& beat;
  Draft draft{};
  Text because{};  // why the group shares out anew; empty: it need not
  EventSeq cause{0};
  std::vector<std::pair<StreamsStatus, std::string>> statuses{};
  bool other_endpoint = false;

  void want(Text why) {
    if (because.empty()) because = std::move(why);
  }
};

/// Takes over what the heartbeat says of the member.
void take_over(Turn& t, Member& m, bool fresh) {
  const StreamsBeat& beat = t.beat;
  const StreamsMember& s = *m.streams;
  const bool joins = beat.epoch == kJoinEpoch;
  const std::int32_t topology = beat.topology ? beat.topology->epoch : s.topology_epoch;
  const bool matters = differs(beat.rack, m.consumer.rack) || differs(beat.process, s.process) || differs(beat.tags, s.tags) || topology != s.topology_epoch;
  const bool other_endpoint = joins ? beat.endpoint != s.endpoint : beat.endpoint && beat.endpoint != s.endpoint;
  m.connection = beat.connection;
  if (!fresh && !matters && !other_endpoint && !differs(beat.rebalance_timeout, m.rebalance_timeout) && beat.client == m.client && beat.host == m.host)
    return;
  if (beat.rack) m.consumer.rack = *beat.rack;
  if (beat.rebalance_timeout) m.rebalance_timeout = *beat.rebalance_timeout;
  m.client = beat.client;
  m.host = beat.host;
  StreamsMember& to = edit(m.streams);
  if (beat.process) to.process = *beat.process;
  if (beat.tags) to.tags = *beat.tags;
  if (other_endpoint) to.endpoint = beat.endpoint;
  to.topology_epoch = topology;
  t.draft.records.push_back(member_record(t.draft.group, m, Kind::consumer_member));
  t.other_endpoint = other_endpoint;
  if (fresh)
    t.want(Text::of("group.rebalance.member_joined"_msg, beat.client));
  else if (matters || !beat.instance)
    t.want(Text::of("streams.rebalance.member_metadata_changed"_msg, beat.client));
}

Refusal take_topology(Turn& t) {
  Group& g = t.draft.group;
  const std::optional<Topology>& told = t.beat.topology;
  if (!g.streams->topology) {
    if (!told) return refusal_of(ErrorCode::UNKNOWN_SERVER_ERROR);
    edit(g.streams).topology = told;
    t.draft.records.push_back(topology_record(g));
    return {};
  }
  if (!told || told->epoch < g.streams->topology->epoch || *told == *g.streams->topology) return {};
  return {ErrorCode::INVALID_REQUEST, "Topology updates are not supported yet."};
}

/// Looks at the topics again if the metadata have changed since.
Refusal look_at_topics(Turn& t) {
  Group& g = t.draft.group;
  if (g.streams->configured && g.counted_at == t.broker.applied) return {};
  g.counted_at = t.broker.applied;
  const Topology& topology = *g.streams->topology;
  auto seen = topics_seen(t.world, t.broker, topology);
  const bool others = seen != g.streams->seen;
  if (!others && g.streams->configured) return {};
  ConfiguredTopology configured;
  if (const Refusal bad = configure(t.world, t.broker, topology, configured); bad.error != ErrorCode::NONE) return bad;
  StreamsGroup& s = edit(g.streams);
  s.seen = std::move(seen);
  s.configured = std::move(configured);
  if (others) t.want(Text::of("group.rebalance.metadata_changed"_msg, t.beat.client));
  return {};
}

void take_offsets(const StreamsBeat& beat, Member& m) {
  if (!beat.offsets && !beat.end_offsets) return;
  StreamsMember& s = edit(m.streams);
  if (beat.offsets) s.offsets = *beat.offsets;
  if (beat.end_offsets) s.end_offsets = *beat.end_offsets;
}

void bump(Turn& t) {
  Group& g = t.draft.group;
  const std::int32_t valid = g.streams->configured && !g.streams->configured->fault ? g.streams->topology->epoch : -1;
  auto configs = assignment_configs(t.world, t.broker, g.id);
  if (valid != g.streams->validated_epoch) t.want(Text::of("group.rebalance.metadata_changed"_msg, t.beat.client));
  if (configs != g.streams->configs) t.want("streams.rebalance.config_changed"_msg);
  if (t.because.empty()) return;
  StreamsGroup& s = edit(g.streams);
  s.validated_epoch = valid;
  s.configs = std::move(configs);
  raise_epoch(t.draft, t.because, t.cause.v != 0 ? t.cause : g.cause);  // without a cause of its own, that of the rebalance before
}

void make_target(World& world, Broker& broker, Draft& draft) {
  Group& g = draft.group;
  std::vector<std::shared_ptr<const StreamsMember>> before;
  for (const Member& m : g.members) before.push_back(m.streams);
  g.assigned_ms = wall_ms(world);
  make_streams_target(g);
  for (std::size_t i = 0; i < before.size(); ++i)
    if (g.members[i].streams->target != before[i]->target)
      draft.records.push_back(member_record(g, g.members[i], Kind::target));
  draft.records.push_back(target_epoch_record(g));
  report_generation(world, broker, g);
}

/// Shares out for the newest epoch, unless more members may come or the last time was just now.
void share_out(Turn& t, bool was_empty) {
  Group& g = t.draft.group;
  const auto delay = millis(group_number(t.world, g.id, "streams.initial.rebalance.delay.ms", t.broker.config.streams_initial_delay.ms()));
  if (was_empty && delay.us > 0 && g.join_timer == 0)
    g.join_timer = start_timer(t.world, t.broker, {PendingTimer::Kind::streams_delay, g.partition, g.id, {}}, delay);
  if (g.join_timer != 0) {
    t.statuses.emplace_back(StreamsStatus::assignment_delayed, "Assignment delayed due to the configured initial rebalance delay.");
    return;
  }
  if (g.assignment_epoch >= g.generation) return;
  if (assigned_just_now(t.world, t.broker, g)) {
    t.statuses.emplace_back(StreamsStatus::assignment_delayed, "Assignment delayed due to the configured assignment interval.");
    return;
  }
  make_target(t.world, t.broker, t.draft);
}

// --- what it is told ----------------------------------------------------------------------------------------------------------

std::vector<StreamsBeatResult::At> endpoints_of(const World& world, const Broker& broker, const Group& g) {
  std::vector<StreamsBeatResult::At> out;
  for (const Member& m : g.members) {
    if (!m.streams->endpoint) continue;
    std::set<TaskId> copies = m.streams->assigned.standby;
    copies.insert(m.streams->assigned.warmup.begin(), m.streams->assigned.warmup.end());
    out.push_back({*m.streams->endpoint, sources_of(world, broker, *g.streams->topology, active_of(m.streams->assigned)),
                   sources_of(world, broker, *g.streams->topology, copies)});
  }
  return out;
}

void add_statuses(const Group& g, const Member& m, std::vector<std::pair<StreamsStatus, std::string>>& out) {
  const StreamsGroup& s = *g.streams;
  if (m.streams->topology_epoch < s.topology->epoch)
    out.insert(out.begin(), {StreamsStatus::stale_topology, fmt::format("The member's topology epoch {} is behind the group's topology epoch {}.",
                                                                        m.streams->topology_epoch, s.topology->epoch)});
  if (s.configured && s.configured->fault) out.push_back(*s.configured->fault);
  if (!s.shutdown_by.empty())
    out.emplace_back(StreamsStatus::shutdown_application,
                     fmt::format("Streams group member {} encountered a fatal error and requested a shutdown for the entire application.", s.shutdown_by));
}

StreamsBeatResult result_of(Turn& t, const Member& m, bool changed) {
  Group& g = t.draft.group;
  const auto setting = [&](const char* key, std::int64_t otherwise) { return group_number(t.world, g.id, key, otherwise); };
  const BrokerConfig& config = t.broker.config;
  StreamsBeatResult out;
  out.member = m.id;
  out.epoch = m.consumer.epoch;
  out.heartbeat = millis(setting("streams.heartbeat.interval.ms", config.streams_heartbeat.ms()));
  out.task_offsets = millis(setting("streams.task.offset.interval.ms", config.streams_task_offsets.ms()));
  out.recovery_lag = setting("streams.acceptable.recovery.lag", config.streams_recovery_lag);
  out.statuses = t.statuses;
  add_statuses(g, m, out.statuses);
  if (changed || t.beat.epoch == kJoinEpoch) out.tasks = m.streams->assigned;
  out.endpoint_epoch = g.streams->endpoint_epoch;
  const bool newer = t.other_endpoint || (changed && m.streams->endpoint);
  if (out.endpoint_epoch + static_cast<std::int32_t>(newer) != t.beat.endpoint_epoch) out.endpoints = endpoints_of(t.world, t.broker, g);
  // Who makes the group is not counted: Kafka forgets that with the request.
  if (newer && find_group(t.broker, g.id) != nullptr) out.endpoint_epoch = ++edit(g.streams).endpoint_epoch;
  return out;
}

void leave(World& world, Broker& broker, const StreamsBeat& beat, const Asker& asker) {
  Group* group = find_group(broker, beat.group);
  if (beat.shutdown && group != nullptr && group->type == GroupType::streams && group->streams->shutdown_by.empty())
    edit(group->streams).shutdown_by = beat.member;
  leave_by_heartbeat(world, broker, GroupType::streams, beat, asker,
                     std::make_shared<const StreamsBeatResult>(StreamsBeatResult{.member = beat.member, .epoch = beat.epoch}));
}

Refusal work(Turn& t, Member** member) {
  Group& g = t.draft.group;
  if (const Refusal full = check_room(t.broker, g, t.beat); full.error != ErrorCode::NONE) return full;
  if (const Refusal bad = find_sender(g, t.beat, member); bad.error != ErrorCode::NONE) return bad;
  const bool fresh = *member == nullptr, was_empty = g.members.empty();
  if (!fresh)
    if (const Refusal bad = check_epoch(**member, t.beat); bad.error != ErrorCode::NONE) return bad;
  if (t.beat.epoch == kJoinEpoch) *member = &join_member(t.world, t.broker, t.draft, *member, t.beat, t.cause);
  Member& m = **member;
  if (fresh) {
    m.consumer.previous_epoch = 0;
    m.streams = std::make_shared<StreamsMember>();
  }
  take_over(t, m, fresh);
  if (const Refusal bad = take_topology(t); bad.error != ErrorCode::NONE) return bad;
  if (const Refusal bad = look_at_topics(t); bad.error != ErrorCode::NONE) return bad;
  if (!g.streams->configured->fault)
    if (const Refusal bad = check_owned(t.beat.owned, *g.streams->configured); bad.error != ErrorCode::NONE) return bad;
  take_offsets(t.beat, m);
  bump(t);
  share_out(t, was_empty);
  // While the first assignment waits, it has nothing, and is at the epoch before that.
  if (reconcile_tasks(g, m, t.beat.owned)) t.draft.records.push_back(member_record(g, m, Kind::current));
  if (t.beat.shutdown && g.streams->shutdown_by.empty()) edit(g.streams).shutdown_by = m.id;
  return {};
}

}  // namespace

void streams_heartbeat(World& world, Broker& broker, const StreamsBeat& beat, const Asker& asker) {
  const auto refuse = [&](const Refusal& bad) { wire::groups::refuse_beat(world, broker, asker, bad); };
  if (const ErrorCode error = check_owner(world, broker, beat.group); error != ErrorCode::NONE) return refuse(refusal_of(error));
  if (beat.epoch == kLeaveEpoch || beat.epoch == kLeaveStaticEpoch) return leave(world, broker, beat, asker);
  Turn t{world, broker, beat};
  if (const Refusal bad = find_draft(world, broker, beat, t.draft); bad.error != ErrorCode::NONE) return refuse(bad);
  const Member* before = beat.instance ? find_static(t.draft.group, *beat.instance) : find_member(t.draft.group, beat.member);
  const std::shared_ptr<const StreamsMember> had = before == nullptr ? nullptr : before->streams;
  const MemberStep step = before == nullptr ? MemberStep::stable : before->consumer.step;
  Member* m = nullptr;
  if (const Refusal bad = work(t, &m); bad.error != ErrorCode::NONE) return refuse(bad);
  const bool changed = had == nullptr ? !m->streams->assigned.empty() : had->assigned != m->streams->assigned;
  const StreamsBeatResult result = result_of(t, *m, changed);
  const ConfiguredTopology configured = *t.draft.group.streams->configured;
  const bool writes = !t.draft.records.empty();
  if (keep(world, broker, std::move(t.draft), answer_with(asker, std::make_shared<const StreamsBeatResult>(result))) != ErrorCode::NONE) return;
  start_timers(world, broker, beat.group, result.member, step);
  if (!writes) say_streams_beat(world, broker, asker, result);
  create_missing(world, broker, configured, world.cause);
}

void on_streams_delay_timer(World& world, Broker& broker, Group& group) {
  group.join_timer = 0;
  if (group.members.empty() || group.generation <= group.assignment_epoch || !group.streams->configured) return;
  Draft draft{group, {}};
  make_target(world, broker, draft);
  keep(world, broker, std::move(draft), {});
}

}  // namespace hw::coordinator
