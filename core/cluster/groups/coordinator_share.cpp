#include "core/cluster/groups/coordinator_share.h"

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

using Kind = GroupRecord::Kind;

// throwIfShareGroupMemberEpochIsInvalid
Refusal check_epoch(const Member& m, std::int32_t epoch) {
  if (epoch == m.consumer.epoch || epoch == m.consumer.previous_epoch) return {};
  const std::string before = epoch > m.consumer.epoch ? "" : fmt::format(", and it does not match the previous member epoch ({})", m.consumer.previous_epoch);
  return fenced_epoch("share", epoch, m.consumer.epoch, before);
}

Refusal find_or_make_share_group(World& world, Broker& broker, const ConsumerBeat& beat, Group** group) {
  *group = find_group(broker, beat.group);
  if (*group == nullptr && beat.epoch == kJoinEpoch) *group = &make_share_group(world, broker, beat.group);
  if (*group == nullptr) return {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Share group {} not found.", beat.group)};
  if ((*group)->type != GroupType::share) return no_such_group(beat.group, *group, GroupType::share);
  const Member* member = find_member(**group, beat.member);
  if (member == nullptr && beat.epoch != kJoinEpoch) return unknown_member(beat.group, beat.member);
  if (member == nullptr && static_cast<std::int32_t>((*group)->members.size()) >= broker.config.share_max_size)
    return group_full(GroupType::share, broker.config.share_max_size);
  return member == nullptr || beat.epoch == kJoinEpoch ? Refusal{} : check_epoch(*member, beat.epoch);
}

/// Partitions that a share coordinator knows of, by the coordinator's own record.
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
  if (keep(world, broker, std::move(draft), {}) != ErrorCode::NONE) return;
  share::Gather gather;
  gather.what = share::Gather::For::new_partitions;
  gather.group = id;
  share::ask_all(world, broker, std::move(gather), std::move(asks));
}

}  // namespace

Group& make_share_group(World& world, Broker& broker, const std::string& id) {
  Group& group = make_group(world, broker, id);
  group.type = GroupType::share;
  group.protocol_type = kShareProtocol;
  group.generation = 1;  // the first member raises it (recorded with Kafka 4.4)
  return group;
}

void share_heartbeat(World& world, Broker& broker, const ConsumerBeat& beat, const Asker& asker) {
  const auto refuse = [&](const Refusal& bad) { wire::groups::refuse_beat(world, broker, asker, bad); };
  if (const ErrorCode error = check_owner(world, broker, beat.group); error != ErrorCode::NONE) return refuse(refusal_of(error));
  if (beat.epoch == kLeaveEpoch)
    return leave_by_heartbeat(world, broker, GroupType::share, beat, asker, ConsumerBeatResult{.member = beat.member, .epoch = beat.epoch});
  Group* group = nullptr;
  if (const Refusal bad = find_or_make_share_group(world, broker, beat, &group); bad.error != ErrorCode::NONE) return refuse(bad);
  if (apply_beat(world, broker, *group, find_member(*group, beat.member), beat, asker)) initialize_partitions(world, broker, beat.group);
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
  keep(world, broker, std::move(draft), {});
}

void restore_share_group(World& world, Broker& broker, Group& group) {
  count_topics(world, broker, group);
  for (Member& m : group.members) keep_alive(world, broker, group, m, session_of(world, broker, group.id));
  // Who was told of them nobody knows; to be told twice does no harm.
  group.initializing.clear();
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
