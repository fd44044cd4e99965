#include "core/cluster/groups/coordinator_share.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

using Kind = GroupRecord::Kind;
using wire::groups::say_beat;

// throwIfShareGroupMemberEpochIsInvalid
Refusal check_epoch(const Member& m, std::int32_t epoch) {
  if (epoch == m.consumer.epoch || epoch == m.consumer.previous_epoch) return {};
  const std::string before = epoch > m.consumer.epoch ? "" : fmt::format(", and it does not match the previous member epoch ({})", m.consumer.previous_epoch);
  return fenced_epoch("share", epoch, m.consumer.epoch, before);
}

Refusal find_or_make(World& world, Broker& broker, const ShareBeat& beat, Group** group) {
  *group = find_group(broker, beat.group);
  if (*group == nullptr && beat.epoch == kJoinEpoch) *group = &make_share_group(world, broker, beat.group);
  if (*group == nullptr) return {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Share group {} not found.", beat.group)};
  if ((*group)->type != GroupType::share) return {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Group {} is not a share group.", beat.group)};
  const Member* member = find_member(**group, beat.member);
  if (member == nullptr && beat.epoch != kJoinEpoch) return unknown_member(beat.group, beat.member);
  if (member == nullptr && static_cast<std::int32_t>((*group)->members.size()) >= broker.config.share_max_size)
    return {ErrorCode::GROUP_MAX_SIZE_REACHED, fmt::format("The share group has reached its maximum capacity of {} members.", broker.config.share_max_size)};
  return member == nullptr || beat.epoch == kJoinEpoch ? Refusal{} : check_epoch(*member, beat.epoch);
}

/// Enters who is new, and takes over what the heartbeat says. Returns whether the group must share out anew.
bool admit_sharer(World& world, const Broker& broker, Draft& draft, const ShareBeat& beat, Text& because, EventSeq& cause) {
  Member* m = find_member(draft.group, beat.member);
  const bool fresh = m == nullptr;
  if (fresh) {
    Member one;
    one.id = beat.member;
    one.client = beat.client;
    one.session_timeout = session_of(world, broker, draft.group.id);
    draft.group.members.push_back(std::move(one));
    m = &draft.group.members.back();
    cause = report_member(world, broker, draft.group, *m, "group.member.joined"_msg);
  }
  const bool other_topics = beat.topics && *beat.topics != m->consumer.topics;
  const bool changed = fresh || other_topics || beat.client != m->client || beat.host != m->host || (beat.rack && *beat.rack != m->consumer.rack);
  if (beat.topics) m->consumer.topics = *beat.topics;
  if (beat.rack) m->consumer.rack = *beat.rack;
  m->client = beat.client;
  m->host = beat.host;
  m->connection = beat.connection;
  if (changed) draft.records.push_back(member_record(draft.group, *m, Kind::consumer_member));
  if (fresh || other_topics)
    because = fresh ? Text::of("group.rebalance.member_joined"_msg, beat.client) : Text::of("group.rebalance.subscription_changed"_msg, beat.client);
  return fresh || other_topics;
}

/// Share coordinators know partitions that nobody was given yet (initializedAssignmentPending).
bool has_unassigned(const World& world, const Group& group) {
  for (const TopicPartition tp : all_partitions(world, group))
    if (group.initialized.contains(tp) &&
        std::none_of(group.members.begin(), group.members.end(), [&](const Member& m) { return m.consumer.target.contains(tp); }))
      return true;
  return false;
}

/// A member has its target at once.
bool reach_target(const World& world, const Group& group, Member& m) {
  const std::set<TopicPartition> target = target_wanted(world, m);
  if (m.consumer.epoch == group.assignment_epoch) return std::erase_if(m.assignment, [&](TopicPartition tp) { return !target.contains(tp); }) > 0;
  m.consumer.previous_epoch = m.consumer.epoch;
  m.consumer.epoch = group.assignment_epoch;
  m.assignment.assign(target.begin(), target.end());
  return true;
}

/// Has share coordinators told of what the members want and nobody knows there yet.
void initialize_partitions(World& world, Broker& broker, const std::string& id) {
  Group* group = find_group(broker, id);
  if (group == nullptr) return;
  Draft draft{*group, {}};
  std::vector<share::Ask> asks;
  for (const TopicPartition tp : all_partitions(world, *group)) {
    if (group->initialized.contains(tp) || !draft.group.initializing.insert(tp).second) continue;
    asks.push_back({share::Ask::What::initialize, id, tp, {group->generation, -1, kNoOffset, -1, {}}});
  }
  if (asks.empty()) return;
  draft.records.push_back(share_partitions_record(draft.group));
  if (keep(world, broker, id, std::move(draft), {}) != ErrorCode::NONE) return;
  share::Gather gather;
  gather.what = share::Gather::For::new_partitions;
  gather.group = id;
  share::ask_all(world, broker, std::move(gather), std::move(asks));
}

void leave_share_group(World& world, Broker& broker, const ShareBeat& beat, const Asker& asker) {
  ConsumerBeatResult out;
  out.member = beat.member;
  out.epoch = beat.epoch;
  Group* group = find_group(broker, beat.group);
  Refusal bad;
  if (group == nullptr) bad = {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Group {} not found.", beat.group)};
  else if (group->type != GroupType::share) bad = {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Group {} is not a share group.", beat.group)};
  else if (find_member(*group, beat.member) == nullptr) bad = unknown_member(beat.group, beat.member);
  if (bad.error != ErrorCode::NONE) return say_beat(world, broker, asker, {bad.error, bad.text, "", 0, std::nullopt});
  const Member& member = *find_member(*group, beat.member);
  const std::string client = member.client;
  const EventSeq seq = report_member(world, broker, *group, member, "group.member.left"_msg);
  fence(world, broker, *group, {beat.member}, Text::of("group.rebalance.member_left"_msg, client), seq, answer_with(asker, std::move(out)));
}

}  // namespace

Group& make_share_group(World& world, Broker& broker, const std::string& id) {
  Group& group = make_group(world, broker, id);
  group.type = GroupType::share;
  group.protocol_type = kShareProtocol;
  group.generation = 1;  // the first member raises it (recorded with Kafka 4.4)
  return group;
}

void share_heartbeat(World& world, Broker& broker, const ShareBeat& beat, const Asker& asker) {
  const auto refuse = [&](const Refusal& bad) { say_beat(world, broker, asker, {bad.error, bad.text, "", 0, std::nullopt}); };
  if (const ErrorCode error = check_owner(world, broker, beat.group); error != ErrorCode::NONE)
    return refuse({error, std::string(error_text(error))});
  if (beat.epoch == kLeaveEpoch) return leave_share_group(world, broker, beat, asker);
  Group* group = nullptr;
  if (const Refusal bad = find_or_make(world, broker, beat, &group); bad.error != ErrorCode::NONE) return refuse(bad);
  Draft draft{*group, {}};
  Text because;
  EventSeq cause{0};
  bool anew = admit_sharer(world, broker, draft, beat, because, cause);
  if (count_topics(world, broker, draft.group) && !anew) {
    because = Text::of("group.rebalance.metadata_changed"_msg, beat.client);
    anew = true;
  }
  if (!anew && draft.group.generation == draft.group.assignment_epoch && has_unassigned(world, draft.group)) {
    because = "share.rebalance.partitions_initialized"_msg;
    anew = true;
  }
  if (anew) raise_epoch(draft, std::move(because), cause);
  renew_target(world, broker, draft);
  Member& m = *find_member(draft.group, beat.member);
  const std::vector<TopicPartition> had = m.assignment;
  if (reach_target(world, draft.group, m)) draft.records.push_back(member_record(draft.group, m, Kind::current));
  ConsumerBeatResult result;
  result.member = m.id;
  result.epoch = m.consumer.epoch;
  result.heartbeat = heartbeat_of(world, broker, beat.group);
  if (beat.epoch == kJoinEpoch || m.assignment != had) result.assignment = m.assignment;
  const bool writes = !draft.records.empty();
  if (keep(world, broker, beat.group, std::move(draft), answer_with(asker, result)) != ErrorCode::NONE) return;
  if (Group* now = find_group(broker, beat.group))
    if (Member* member = find_member(*now, beat.member)) keep_alive(world, broker, *now, *member, session_of(world, broker, beat.group));
  if (!writes) say_beat(world, broker, asker, result);
  initialize_partitions(world, broker, beat.group);
}

void on_share_initialized(World& world, Broker& broker, const share::Gather& gather) {
  std::vector<TopicPartition> known, failed;
  for (const auto& [ask, told] : gather.told) (told.error == ErrorCode::NONE ? known : failed).push_back(ask.tp);
  // What failed is tried again at the next heartbeat.
  if (Group* group = find_group(broker, gather.group))
    for (const TopicPartition tp : failed) group->initializing.erase(tp);
  if (!known.empty()) set_share_partitions(world, broker, gather.group, known, true);
}

void set_share_partitions(World& world, Broker& broker, const std::string& id, const std::vector<TopicPartition>& known, bool on) {
  const Group* group = find_group(broker, id);
  if (group == nullptr || group->type != GroupType::share) return;
  Draft draft{*group, {}};
  for (const TopicPartition tp : known) {
    draft.group.initializing.erase(tp);
    if (on) draft.group.initialized.insert(tp);
    else draft.group.initialized.erase(tp);
  }
  draft.records.push_back(share_partitions_record(draft.group));
  keep(world, broker, id, std::move(draft), {});
}

void restore_share_group(World& world, Broker& broker, Group& group) {
  count_topics(world, broker, group);
  for (Member& m : group.members) keep_alive(world, broker, group, m, session_of(world, broker, group.id));
  // Who was told of them nobody knows; to be told twice does no harm.
  group.initializing.clear();
}

GroupRecord share_partitions_record(const Group& group) {
  auto parts = std::make_shared<ConsumerMemberRecord>();
  parts->assigned.assign(group.initialized.begin(), group.initialized.end());
  parts->revoking.assign(group.initializing.begin(), group.initializing.end());
  GroupRecord r;
  r.kind = Kind::share_partitions;
  r.of_share = true;
  r.group = group.id;
  r.consumer = std::move(parts);
  return r;
}

ErrorCode delete_share_group(World& world, Broker& broker, Group& group, std::int64_t of_groups) {
  share::Gather gather;
  gather.what = share::Gather::For::end_of_group;
  gather.group = group.id;
  gather.of_groups = of_groups;
  std::vector<share::Ask> asks;
  for (const TopicPartition tp : group.initialized) asks.push_back({share::Ask::What::remove, group.id, tp, {}});
  share::ask_all(world, broker, std::move(gather), std::move(asks));
  return ErrorCode::NONE;
}

void end_share_group(World& world, Broker& broker, const share::Gather& gather) {
  ErrorCode error = ErrorCode::NONE;
  for (const auto& [ask, told] : gather.told)
    if (error == ErrorCode::NONE) error = told.error;
  // Who joined meanwhile keeps the group.
  if (error == ErrorCode::NONE) error = end_group(world, broker, gather.group, gather.of_groups);
  if (error != ErrorCode::NONE) gather_done(world, broker, gather.of_groups, gather.group, error);
}

}  // namespace hw::coordinator
