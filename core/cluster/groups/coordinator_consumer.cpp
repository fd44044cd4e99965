// The life of a consumer group, and what share and streams groups have in common with it:
// heartbeats, joining, leaving, silence (GroupMetadataManager.consumerGroupHeartbeat).
#include "core/cluster/groups/coordinator_streams.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

using Kind = GroupRecord::Kind;
using wire::groups::refuse_beat;
using wire::groups::say_beat;

bool is_subset(const std::optional<std::vector<TopicPartition>>& owned, const std::vector<TopicPartition>& assigned) {
  return owned && std::includes(assigned.begin(), assigned.end(), owned->begin(), owned->end());
}

// throwIfConsumerGroupMemberEpochIsInvalid. The epoch before is right too: the answer with the new one may have been lost.
Refusal check_epoch(const Member& m, const ConsumerBeat& beat) {
  if (beat.epoch == m.consumer.epoch || (beat.epoch == m.consumer.previous_epoch && beat.epoch < m.consumer.epoch && is_subset(beat.owned, m.assignment))) return {};
  return fenced_epoch("consumer", beat.epoch, m.consumer.epoch);
}

bool changes_protocol(const Member& m, const ConsumerBeat& beat) {
  if (beat.classic == nullptr) return m.consumer.classic;
  return !m.consumer.classic || m.protocols != beat.classic->protocols || m.session_timeout != beat.classic->session_timeout;
}

bool wants_change(const Member& m, const ConsumerBeat& beat) {
  const ConsumerMember& c = m.consumer;
  return changes_protocol(m, beat) || (beat.rack && *beat.rack != c.rack) || (beat.regex && *beat.regex != c.regex) ||
      (beat.assignor && *beat.assignor != c.assignor) || (beat.topics && *beat.topics != c.topics) ||
      (beat.rebalance_timeout && *beat.rebalance_timeout != m.rebalance_timeout) || beat.client != m.client || beat.host != m.host;
}

// What the heartbeat says of the member. Returns whether it wants other topics.
bool take_over(Member& m, const ConsumerBeat& beat) {
  ConsumerMember& c = m.consumer;
  const bool other_topics = (beat.topics && *beat.topics != c.topics) || (beat.regex && *beat.regex != c.regex);
  if (beat.rack) c.rack = *beat.rack;
  if (beat.regex) c.regex = *beat.regex;
  if (beat.assignor) c.assignor = *beat.assignor;
  if (beat.topics) c.topics = *beat.topics;
  if (beat.rebalance_timeout) m.rebalance_timeout = *beat.rebalance_timeout;
  m.client = beat.client;
  m.host = beat.host;
  m.connection = beat.connection;
  c.classic = beat.classic != nullptr;
  m.protocols = c.classic ? beat.classic->protocols : std::vector<Protocol>{};
  if (c.classic) m.session_timeout = beat.classic->session_timeout;
  return other_topics;
}

// A static member that comes back under another id: it gets what it had.
void replace_member(Draft& draft, Member& m, const std::string& id) {
  add_tombstones(draft.group, m.id, draft.records);
  m.id = id;
  m.consumer.epoch = m.consumer.previous_epoch = 0;
  for (auto& [tp, epoch] : m.consumer.held_since) epoch = 0;
  m.consumer.rebalance_timer = m.session_timer = 0;
  m.session_ends = kNever;
  for (Kind kind : {Kind::consumer_member, Kind::target, Kind::current}) draft.records.push_back(member_record(draft.group, m, kind));
}

// An empty classic group becomes a consumer group; its offsets stay.
Draft draft_of(const World& world, const Group& group) {
  Draft draft{group, {}};
  if (group.type != GroupType::classic) return draft;
  if (!group.protocol_type.empty()) draft.records.push_back(group_tombstone(group));
  Group& g = draft.group;
  g.type = GroupType::consumer;
  g.state = GroupState::empty;
  g.generation = g.assignment_epoch = world.preset.has(Rule::groups_begin_at_one) ? 1 : 0;
  g.protocol_type = kConsumerProtocol;
  g.assignor.clear();
  g.leader.clear();
  g.pending.clear();
  g.counted.clear();
  return draft;
}

Refusal find_or_make(World& world, Broker& broker, const ConsumerBeat& beat, Group** group) {
  *group = find_group(broker, beat.group);
  if (*group == nullptr && beat.epoch == kJoinEpoch) *group = &make_group(world, broker, beat.group);
  if (*group == nullptr) return {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Consumer group {} not found.", beat.group)};
  const GroupType type = (*group)->type;
  if (type == GroupType::share || type == GroupType::streams || (type == GroupType::classic && beat.epoch != kJoinEpoch))
    return no_such_group(beat.group, *group, GroupType::consumer);
  if (type == GroupType::classic && !is_empty(**group))
    if (const Refusal bad = upgrade_fault(broker, **group); bad.error != ErrorCode::NONE) return bad;
  return is_full(broker, **group, beat.member) ? group_full(GroupType::consumer, broker.config.consumer_max_size) : Refusal{};
}

ConsumerBeatResult result_of(const World& world, const Broker& broker, const Member& m, const ConsumerBeat& beat, bool changed) {
  ConsumerBeatResult out;
  out.member = m.id;
  out.heartbeat = heartbeat_of(world, broker, beat.group);
  out.epoch = m.consumer.epoch;
  const bool full = beat.epoch == kJoinEpoch || (beat.rebalance_timeout && (beat.topics || beat.regex) && beat.owned);
  if (full || changed) out.assignment = m.assignment;
  return out;
}

bool is_settled(const Group& group, const Member& m) {
  return group.generation == group.assignment_epoch && m.consumer.step == MemberStep::stable &&
      m.consumer.epoch == group.assignment_epoch;
}

/// The reasons for the eviction and for the rebalance when a member's session expires.
std::pair<TextId, TextId> session_reasons(const Group& group, const Member& member) {
  if (group.type == GroupType::share) return {"share.member.evicted.session_timeout"_msg, "share.rebalance.session_timeout"_msg};
  if (group.type == GroupType::streams) return {"streams.member.evicted.session_timeout"_msg, "streams.rebalance.session_timeout"_msg};
  if (member.consumer.classic) return {"group.member.evicted.classic_session_timeout"_msg, "group.rebalance.classic_session_timeout"_msg};
  return {"group.member.evicted.consumer_session_timeout"_msg, "group.rebalance.consumer_session_timeout"_msg};
}

/// Whom what is to belong in that epoch, unless that is known or has to wait.
void renew_target(World& world, const Broker& broker, Draft& draft) {
  if (draft.group.generation <= draft.group.assignment_epoch || assigned_just_now(world, broker, draft.group)) return;
  if (world.preset.has(Rule::assignments_wait)) draft.group.assigned_ms = wall_ms(world);
  std::vector<std::set<TopicPartition>> before;
  for (const Member& m : draft.group.members) before.push_back(m.consumer.target);
  make_target(world, draft.group);
  for (std::size_t i = 0; i < before.size(); ++i)
    if (draft.group.members[i].consumer.target != before[i])
      draft.records.push_back(member_record(draft.group, draft.group.members[i], Kind::target));
  draft.records.push_back(target_epoch_record(draft.group));
  report_generation(world, broker, draft.group);
}

/// Takes members out for good: the others get their partitions at their next heartbeats.
void fence(World& world, Broker& broker, Group& group, const std::vector<std::string>& members, Text because, EventSeq cause,
           PendingWrite write = {}) {
  const std::string id = group.id;
  const bool back = may_downgrade(broker, group, members);
  Draft draft{group, {}};
  for (const std::string& member : members) {
    add_tombstones(group, member, draft.records);
    std::erase_if(draft.group.members, [&](const Member& m) { return m.id == member; });
  }
  if (back) {
    downgrade(world, draft);
    if (keep(world, broker, std::move(draft), std::move(write)) != ErrorCode::NONE) return;
    Group* now = find_group(broker, id);
    if (now == nullptr) return;
    for (Member& m : now->members) keep_alive(world, broker, *now, m);
    return prepare_rebalance(world, broker, *now, std::move(because), cause);
  }
  const bool streams = group.type == GroupType::streams;
  if (!streams) count_topics(world, broker, draft.group);
  raise_epoch(draft, std::move(because), cause);
  if (draft.group.members.empty()) report_generation(world, broker, draft.group);
  if (draft.group.members.empty() && streams) edit(draft.group.streams).shutdown_by.clear();
  if (draft.group.members.empty() && (streams || world.preset.has(Rule::empty_groups_are_assigned))) {
    draft.group.assignment_epoch = draft.group.generation;
    draft.group.assigned_ms = 0;
    draft.records.push_back(target_epoch_record(draft.group));
  }
  keep(world, broker, std::move(draft), std::move(write));
}

}  // namespace

PendingWrite answer_with(const Asker& asker, WriteReply told) {
  return {.kind = PendingWrite::Kind::answer, .asker = asker, .reply = std::move(told)};
}

Refusal unknown_member(const std::string& group, const std::string& member) {
  return {ErrorCode::UNKNOWN_MEMBER_ID, fmt::format("Member {} is not a member of group {}.", member, group)};
}

Refusal fenced_epoch(std::string_view kind, std::int32_t told, std::int32_t known, std::string_view more) {
  return {ErrorCode::FENCED_MEMBER_EPOCH, fmt::format("The {} group member has a {} member epoch ({}) than the one known by the group coordinator ({}){}. "
                                                      "The member must abandon all its partitions and rejoin.",
                                                      kind, told > known ? "greater" : "smaller", told, known, more)};
}

Refusal no_such_group(const std::string& id, const Group* found, GroupType type) {
  if (found == nullptr) return {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Group {} not found.", id)};
  return {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Group {} is not a {} group.", id, type_name(type))};
}

Refusal group_full(GroupType type, std::int32_t most) {
  return {ErrorCode::GROUP_MAX_SIZE_REACHED, fmt::format("The {} group has reached its maximum capacity of {} members.", type_name(type), most)};
}

Refusal find_sender(Group& group, const Beat& beat, Member** member) {
  const Member* known = *member = beat.instance ? find_static(group, *beat.instance) : find_member(group, beat.member);
  const bool joins = beat.epoch == kJoinEpoch;
  if (!beat.instance) return known != nullptr || joins ? Refusal{} : unknown_member(beat.group, beat.member);
  if (known == nullptr) return joins ? Refusal{} : Refusal{ErrorCode::UNKNOWN_MEMBER_ID, fmt::format("Instance id {} is unknown.", *beat.instance)};
  if (!joins) {
    if (known->id == beat.member) return {};
    return {ErrorCode::FENCED_INSTANCE_ID, fmt::format("Static member {} with instance id {} was fenced by member {}.", beat.member, *beat.instance, known->id)};
  }
  // Who changes its protocol takes the place of its former self, which cannot say that it left for a while.
  if (group.type == GroupType::classic || known->consumer.classic || known->consumer.epoch == kLeaveStaticEpoch) return {};
  return {ErrorCode::UNRELEASED_INSTANCE_ID,
          fmt::format("Static member {} with instance id {} cannot join the group because the instance id is owned by {} member.", beat.member, *beat.instance, known->id)};
}

Member& join_member(World& world, const Broker& broker, Draft& draft, Member* known, const Beat& beat, EventSeq& seq) {
  if (known != nullptr) {
    if (known->id != beat.member) replace_member(draft, *known, beat.member);
    return *known;
  }
  Member m;
  m.id = beat.member;
  m.client = beat.client;
  m.instance = beat.instance;
  m.session_timeout = session_of(world, broker, draft.group.id);
  draft.group.members.push_back(std::move(m));
  seq = report_member(world, broker, draft.group, draft.group.members.back(), "group.member.joined"_msg);
  return draft.group.members.back();
}

void start_timers(World& world, Broker& broker, const std::string& group_id, const std::string& member_id, MemberStep before) {
  Group* group = find_group(broker, group_id);
  Member* m = group == nullptr ? nullptr : find_member(*group, member_id);
  if (m == nullptr) return;
  const Duration session = session_of(world, broker, group_id);
  if (group->type == GroupType::streams) m->session_timeout = session;
  keep_alive(world, broker, *group, *m, session);
  if (m->consumer.step != MemberStep::unrevoked)
    m->consumer.rebalance_timer = 0;
  else if (before != MemberStep::unrevoked || m->consumer.rebalance_timer == 0)
    m->consumer.rebalance_timer = start_timer(world, broker, {PendingTimer::Kind::revoke, group->partition, group_id, member_id}, m->rebalance_timeout);
}

void raise_epoch(Draft& draft, Text because, EventSeq cause) {
  ++draft.group.generation;
  draft.group.because = std::move(because);
  draft.group.cause = cause;
  draft.records.push_back(epoch_record(draft.group));
}

bool is_full(const Broker& broker, const Group& group, const std::string& member) {
  return static_cast<std::int32_t>(group.members.size()) >= broker.config.consumer_max_size && find_member(group, member) == nullptr;
}

Member& admit(World& world, const Broker& broker, Draft& draft, const std::string& known, const ConsumerBeat& beat, Text& because,
              EventSeq& cause) {
  Member* m = find_member(draft.group, known);
  const bool fresh = m == nullptr;
  if (beat.epoch == kJoinEpoch) m = &join_member(world, broker, draft, m, beat, cause);
  const bool changed = wants_change(*m, beat) || fresh;
  const bool other_topics = take_over(*m, beat) || fresh;
  if (changed) draft.records.push_back(member_record(draft.group, *m, Kind::consumer_member));
  if (other_topics) because = fresh ? Text::of("group.rebalance.member_joined"_msg, beat.client) : Text::of("group.rebalance.subscription_changed"_msg, beat.client);
  return *m;
}

void share_out(World& world, const Broker& broker, Draft& draft, Member& m, const ConsumerBeat& beat, Text because, EventSeq cause) {
  const bool other_counts = count_topics(world, broker, draft.group);
  if (because.empty() && other_counts) because = Text::of("group.rebalance.metadata_changed"_msg, beat.client);
  if (because.empty() && draft.group.type == GroupType::share && has_unassigned(world, draft.group))
    because = "share.rebalance.partitions_initialized"_msg;
  if (!because.empty()) raise_epoch(draft, std::move(because), cause);
  renew_target(world, broker, draft);
  if (reconcile(world, draft.group, m, beat.owned)) draft.records.push_back(member_record(draft.group, m, Kind::current));
}

ErrorCode keep(World& world, Broker& broker, Draft draft, PendingWrite write) {
  const std::string id = draft.group.id;
  const bool fresh = find_group(broker, id) == nullptr;
  if (draft.group.type == GroupType::streams) show_partitions(world, broker, draft.group);
  Group& group = make_group(world, broker, id);
  Group before = std::exchange(group, std::move(draft.group));
  if (draft.records.empty()) return ErrorCode::NONE;
  write.group = id;
  const ErrorCode error = write_records(world, broker, group.partition, std::move(draft.records), std::move(write));
  if (error == ErrorCode::NONE) return error;
  if (fresh) broker.groups.groups.erase(id);
  else if (Group* still = find_group(broker, id)) *still = std::move(before);
  return error;
}

void evict(World& world, Broker& broker, Group& group, const Member& member, TextId eviction, Duration deadline, Text because) {
  const EventSeq seq = report_silent(world, broker, group, member, eviction, shown(deadline));
  fence(world, broker, group, {member.id}, std::move(because), seq);
}

bool apply_beat(World& world, Broker& broker, Group& group, Member* known, const ConsumerBeat& beat, const Asker& asker) {
  const std::string old_id = known == nullptr ? "" : known->id;
  const bool upgrades = group.type == GroupType::classic && !is_empty(group);
  Draft draft = upgrades ? upgrade(world, broker, group) : draft_of(world, group);
  const Member* before = find_member(draft.group, old_id);
  const std::vector<TopicPartition> had = before == nullptr ? std::vector<TopicPartition>{} : before->assignment;
  const MemberStep step = before == nullptr ? MemberStep::stable : before->consumer.step;
  Text because;
  EventSeq seq{0};
  Member& m = admit(world, broker, draft, old_id, beat, because, seq);
  share_out(world, broker, draft, m, beat, std::move(because), seq);
  const ConsumerBeatResult result = result_of(world, broker, m, beat, m.assignment != had);
  const bool writes = !draft.records.empty();
  if (keep(world, broker, std::move(draft), answer_with(asker, result)) != ErrorCode::NONE) return false;
  start_timers(world, broker, beat.group, result.member, step);
  if (Group* now = upgrades ? find_group(broker, beat.group) : nullptr)
    for (Member& other : now->members)
      if (other.consumer.classic) keep_alive(world, broker, *now, other);
  if (!writes) say_beat(world, broker, asker, result);
  return true;
}

void leave_by_heartbeat(World& world, Broker& broker, GroupType type, const Beat& beat, const Asker& asker, WriteReply told) {
  Group* group = find_group(broker, beat.group);
  if (group == nullptr || group->type != type) return refuse_beat(world, broker, asker, no_such_group(beat.group, group, type));
  Member* member = nullptr;
  if (const Refusal bad = find_sender(*group, beat, &member); bad.error != ErrorCode::NONE) return refuse_beat(world, broker, asker, bad);
  if (beat.epoch != kLeaveStaticEpoch || !beat.instance) {
    const EventSeq seq = report_member(world, broker, *group, *member, "group.member.left"_msg);
    Text because = Text::of("group.rebalance.member_left"_msg, member->client);
    return fence(world, broker, *group, {member->id}, std::move(because), seq, answer_with(asker, std::move(told)));
  }
  // It will be back: its partitions or tasks wait for it as long as its session lasts.
  report_member(world, broker, *group, *member, "group.member.left_temporarily"_msg);
  Draft draft{*group, {}};
  Member& m = *find_member(draft.group, beat.member);
  m.consumer.epoch = kLeaveStaticEpoch;
  for (const TopicPartition tp : std::exchange(m.consumer.revoking, {})) m.consumer.held_since.erase(tp);
  m.consumer.rebalance_timer = 0;
  if (type == GroupType::streams) {
    StreamsMember& s = edit(m.streams);
    s.revoking = {};
    for (auto& [task, epoch] : s.assigned.active) epoch = 0;
  }
  draft.records.push_back(member_record(draft.group, m, Kind::current));
  keep(world, broker, std::move(draft), answer_with(asker, std::move(told)));
}

void consumer_heartbeat(World& world, Broker& broker, const ConsumerBeat& beat, const Asker& asker) {
  const auto refuse = [&](const Refusal& bad) { refuse_beat(world, broker, asker, bad); };
  if (const ErrorCode error = check_owner(world, broker, beat.group); error != ErrorCode::NONE) return refuse(refusal_of(error));
  if (beat.epoch == kLeaveEpoch || beat.epoch == kLeaveStaticEpoch)
    return leave_by_heartbeat(world, broker, GroupType::consumer, beat, asker, ConsumerBeatResult{.member = beat.member, .epoch = beat.epoch});
  Group* group = nullptr;
  if (const Refusal bad = find_or_make(world, broker, beat, &group); bad.error != ErrorCode::NONE) return refuse(bad);
  Member* member = nullptr;
  if (const Refusal bad = find_sender(*group, beat, &member); bad.error != ErrorCode::NONE) return refuse(bad);
  if (member != nullptr && !(beat.instance && beat.epoch == kJoinEpoch))
    if (const Refusal bad = check_epoch(*member, beat); bad.error != ErrorCode::NONE) return refuse(bad);
  // Most heartbeats change nothing and are answered without a copy of the group.
  const bool quiet = member != nullptr && beat.epoch != kJoinEpoch && !wants_change(*member, beat) && is_settled(*group, *member) &&
      group->counted_at == broker.applied;
  if (!quiet) {
    apply_beat(world, broker, *group, member, beat, asker);
    return;
  }
  keep_alive(world, broker, *group, *member, session_of(world, broker, beat.group));
  say_beat(world, broker, asker, result_of(world, broker, *member, beat, false));
}

ErrorCode leave_consumer_group(World& world, Broker& broker, Group& group, std::vector<Leaver>& leavers) {
  std::vector<std::string> gone;
  Text because;
  EventSeq cause{0};
  for (Leaver& leaver : leavers) {
    const Member* member = leaver.instance ? find_static(group, *leaver.instance) : find_member(group, leaver.member);
    if (member == nullptr)
      leaver.error = ErrorCode::UNKNOWN_MEMBER_ID;
    else if (!leaver.member.empty() && member->id != leaver.member)
      leaver.error = ErrorCode::FENCED_INSTANCE_ID;
    if (leaver.error != ErrorCode::NONE || is_among(gone, member->id)) continue;
    // Its own client says so of a classic member; of the others only somebody who administers the group.
    const bool left = member->consumer.classic;
    cause = report_member(world, broker, group, *member, left ? "group.member.left"_msg : "group.member.removed"_msg);
    because = left ? Text::of("group.rebalance.member_left"_msg, member->client) : Text::of("group.rebalance.member_removed"_msg, member->client);
    gone.push_back(member->id);
  }
  if (!gone.empty()) fence(world, broker, group, gone, std::move(because), cause);
  return ErrorCode::NONE;
}

void on_session_expired(World& world, Broker& broker, Group& group, Member& member) {
  const bool has_own = member.consumer.classic || group.type == GroupType::streams;
  const Duration session = has_own ? member.session_timeout : session_of(world, broker, group.id);
  const auto [eviction, rebalance] = session_reasons(group, member);
  evict(world, broker, group, member, eviction, session, Text::of(rebalance, member.client, shown(session)));
}

void on_revoke_timer(World& world, Broker& broker, Group& group, Member& member) {
  member.consumer.rebalance_timer = 0;
  if (member.consumer.step != MemberStep::unrevoked) return;
  const TextId rebalance = group.type == GroupType::streams ? "streams.rebalance.revocation_timeout"_msg : "group.rebalance.revocation_timeout"_msg;
  evict(world, broker, group, member, "group.member.evicted.revocation_timeout"_msg, member.rebalance_timeout, Text::of(rebalance, member.client));
}

void become_classic(World& world, Broker& broker, Group& group) {
  PendingWrite write;
  write.group = group.id;
  std::vector<GroupRecord> records = tombstones_of(group);
  Group fresh;
  fresh.id = group.id;
  fresh.partition = group.partition;
  fresh.offsets = std::move(group.offsets);
  group = std::move(fresh);
  write_records(world, broker, group.partition, std::move(records), std::move(write));
}

}  // namespace hw::coordinator
