// Committed offsets: who may commit, what is kept, when it goes (OffsetMetadataManager).

#include "core/base/search.h"
#include "core/cluster/groups/coordinator_consumer.h"
#include "core/cluster/groups/coordinator_parts.h"
#include "core/cluster/groups/coordinator_share.h"
#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

// ClassicGroup.validateOffsetCommit
ErrorCode check_classic(Group& group, const CommitRequest& r, bool transactional) {
  // Without a generation it comes from a client that assigns partitions itself; it may while nobody is a member.
  if (r.generation < 0 && group.state == GroupState::empty) return ErrorCode::NONE;
  if (r.generation >= 0 || !r.member.empty() || r.instance) {
    if (const ErrorCode error = check_member(group, r.member, r.instance); error != ErrorCode::NONE) return error;
    if (r.generation != group.generation) return ErrorCode::ILLEGAL_GENERATION;
  } else if (!transactional && group.state != GroupState::empty) {
    return ErrorCode::UNKNOWN_MEMBER_ID;
  }
  if (!transactional && group.state == GroupState::completing_rebalance) return ErrorCode::REBALANCE_IN_PROGRESS;
  return ErrorCode::NONE;
}

/// The epoch with which a member got a partition that it has, or has yet to give back.
std::optional<std::int32_t> held_since(const World& world, const Group& group, const Member& m, TopicPartition tp) {
  if (group.type == GroupType::consumer) {
    const auto held = m.consumer.held_since.find(tp);
    return held == m.consumer.held_since.end() || !world.preset.has(Rule::late_commits_count) ? std::nullopt : std::optional(held->second);
  }
  const std::string* part = reader_of(*group.streams->topology, world.meta.topic(tp.topic).name);
  if (part == nullptr) return std::nullopt;
  for (const Tasks* tasks : {&m.streams->assigned, &m.streams->revoking})
    if (const auto task = tasks->active.find({*part, tp.partition.v}); task != tasks->active.end()) return task->second;
  return std::nullopt;
}

// validateOffsetCommit of ConsumerGroup and StreamsGroup. An older epoch is right for what the member has had since then (KIP-1251).
ErrorCode check_by_epoch(const World& world, const Group& group, const CommitRequest& r, bool transactional) {
  if (r.generation < 0 && group.members.empty()) return ErrorCode::NONE;
  if (transactional && r.generation == -1 && r.member.empty() && !r.instance) return ErrorCode::NONE;
  const Member* member = find_member(group, r.member);
  if (member == nullptr) return ErrorCode::UNKNOWN_MEMBER_ID;
  const bool classic = member->consumer.classic;
  if (!transactional && !classic && r.old_version) return ErrorCode::UNSUPPORTED_VERSION;
  if (r.generation == member->consumer.epoch) return ErrorCode::NONE;
  const auto had = [&](const auto& offset) { return held_since(world, group, *member, offset.first).value_or(INT32_MAX) <= r.generation; };
  if (r.generation < member->consumer.epoch && all_of(r.offsets, had)) return ErrorCode::NONE;
  return (transactional && r.old_version) || classic ? ErrorCode::ILLEGAL_GENERATION : ErrorCode::STALE_MEMBER_EPOCH;
}

ErrorCode check_commit(World& world, Broker& broker, const CommitRequest& r, Group** group) {
  if (const ErrorCode error = check_owner(world, broker, r.group); error != ErrorCode::NONE) return error;
  const bool transactional = r.producer_id >= 0;
  *group = find_group(broker, r.group);
  if (*group == nullptr) {
    if (r.generation >= 0) return r.old_version ? ErrorCode::ILLEGAL_GENERATION : ErrorCode::GROUP_ID_NOT_FOUND;
    *group = &make_group(world, broker, r.group);
  }
  if ((*group)->type == GroupType::share) return ErrorCode::GROUP_ID_NOT_FOUND;
  return (*group)->type == GroupType::classic ? check_classic(**group, r, transactional) : check_by_epoch(world, **group, r, transactional);
}

// The date as it would be without its jumps after `since_ms`, during which no time passed in the cluster.
std::int64_t unskipped_now_ms(const World& world, std::int64_t since_ms) {
  std::int64_t now = wall_ms(world);
  for (const auto& [from, length] : world.external.skipped_ms)
    if (from >= since_ms) now -= length;
  return now;
}

bool expired(const World& world, const Broker& broker, const Group& group, const CommittedOffset& offset) {
  if (offset.expires_ms >= 0) return unskipped_now_ms(world, offset.committed_ms) >= offset.expires_ms;
  // A group that nobody is in keeps its offsets for a while after the last one left; one that never had members, or that has them,
  // after the last commit.
  const bool by_state = group.type == GroupType::classic && !group.protocol_type.empty() && is_empty(group) && group.state_since_ms >= 0;
  const std::int64_t since = by_state ? group.state_since_ms : offset.committed_ms;
  return unskipped_now_ms(world, since) - since >= broker.config.offsets_retention.ms();
}

// ClassicGroup.offsetExpirationCondition: while members join nobody knows what they will use.
bool may_expire(const Group& group) {
  if (group.type == GroupType::share) return false;  // ShareGroup.shouldExpire
  if (group.type != GroupType::classic || group.protocol_type.empty()) return true;
  return group.state == GroupState::empty || (group.state == GroupState::stable && group.protocol_type == kConsumerProtocol);
}

bool has_undecided(const State& s, const Group& group) {
  return any_of(s.undecided,
                     [&](const auto& entry) { return entry.first.first == group.partition && entry.second.contains(group.id); });
}

// The group and its offsets end with tombstones.
std::vector<GroupRecord> last_records(const World& world, const Group& group) {
  std::vector<GroupRecord> out;
  for (const auto& [tp, offset] : group.offsets) out.push_back(offset_record(world, group, tp, nullptr));
  for (GroupRecord& r : tombstones_of(group)) out.push_back(std::move(r));
  return out;
}

void report_expired(World& world, const Broker& broker, const std::string& group, EventSeq cause, std::size_t partitions) {
  Event e;
  e.kind = EventKind::offsets_expired;
  e.tone = EventTone::notice;
  e.broker = broker.id;
  e.count = static_cast<std::int64_t>(partitions);
  e.cause = cause;
  e.title = "group.offsets_expired"_msg;
  e.because = "group.offsets_expired.retention"_msg;
  e.args = {group, std::to_string(partitions), std::to_string(broker.config.offsets_retention.ms() / 60000)};
  report(world, std::move(e));
}

}  // namespace

void commit(World& world, Broker& broker, const CommitRequest& request, const Asker& asker, WriteReply told) {
  Group* group = nullptr;
  if (const ErrorCode error = check_commit(world, broker, request, &group); error != ErrorCode::NONE)
    return wire::groups::say_written(world, broker, asker, told, error);
  if (request.producer_id < 0 && (group->state == GroupState::stable || group->state == GroupState::preparing_rebalance))
    if (Member* member = find_member(*group, request.member); member != nullptr && group->type == GroupType::classic)
      keep_alive(world, broker, *group, *member);
  if (request.offsets.empty()) return wire::groups::say_written(world, broker, asker, told, ErrorCode::NONE);
  PendingWrite write;
  write.kind = PendingWrite::Kind::offsets;
  write.group = group->id;
  write.generation = request.generation;
  write.asker = asker;
  write.reply = std::move(told);
  write.offsets = request.offsets;
  std::vector<GroupRecord> records;
  for (auto& [tp, offset] : write.offsets) {
    offset.committed_ms = wall_ms(world);
    records.push_back(offset_record(world, *group, tp, &offset));
  }
  const std::int32_t partition = group->partition;
  // A transaction's offsets count as undecided as soon as they stand in the log (KIP-447).
  const ErrorCode error = write_records(world, broker, partition, std::move(records), std::move(write), request.producer_id,
                                        request.producer_epoch);
  if (request.producer_id < 0 || error != ErrorCode::NONE) return;
  Offsets& undecided = broker.groups.undecided[{partition, request.producer_id}][request.group];
  for (const auto& [tp, offset] : request.offsets) {
    undecided[tp] = offset;
    undecided[tp].committed_ms = wall_ms(world);
  }
}

ErrorCode check_offset_fetch(World& world, Broker& broker, const std::string& id, const std::optional<std::string>& member_id,
                             std::int32_t member_epoch) {
  if (const ErrorCode error = check_owner(world, broker, id); error != ErrorCode::NONE) return error;
  const Group* group = find_group(broker, id);
  if (group == nullptr || group->type == GroupType::classic || (!member_id && member_epoch < 0)) return ErrorCode::NONE;
  const Member* member = find_member(*group, member_id.value_or(""));
  if (member == nullptr) return ErrorCode::UNKNOWN_MEMBER_ID;
  if (member_epoch == member->consumer.epoch) return ErrorCode::NONE;
  return member->consumer.classic ? ErrorCode::ILLEGAL_GENERATION : ErrorCode::STALE_MEMBER_EPOCH;
}

const CommittedOffset* committed_offset(const Broker& broker, const std::string& id, TopicPartition tp) {
  const Group* group = find_group(broker, id);
  if (group == nullptr) return nullptr;
  auto at = group->offsets.find(tp);
  return at == group->offsets.end() ? nullptr : &at->second;
}

bool is_undecided(const Broker& broker, const Group& group, TopicPartition tp) {
  for (const auto& [key, groups] : broker.groups.undecided) {
    if (key.first != group.partition) continue;
    if (auto offsets = groups.find(group.id); offsets != groups.end() && offsets->second.contains(tp)) return true;
  }
  return false;
}

PendingWrite* newest_write(Broker& broker, std::int32_t partition) {
  auto& writes = broker.groups.writes;
  for (auto it = writes.rbegin(); it != writes.rend(); ++it)
    if (it->second.partition == partition) return &it->second;
  return nullptr;
}

void forget_undecided(State& state, std::int32_t partition, const std::string& group, TopicPartition tp) {
  for (auto& [key, groups] : state.undecided)
    if (auto offsets = groups.find(group); key.first == partition && offsets != groups.end()) offsets->second.erase(tp);
}

void delete_offsets(World& world, Broker& broker, Group& group, const std::vector<TopicPartition>& which,
                    const std::optional<Asker>& asker, WriteReply told) {
  std::vector<GroupRecord> records;
  for (TopicPartition tp : which)
    if (group.offsets.contains(tp) || is_undecided(broker, group, tp)) records.push_back(offset_record(world, group, tp, nullptr));
  if (records.empty()) {
    if (asker) wire::groups::say_written(world, broker, *asker, told, ErrorCode::NONE);
    return;
  }
  PendingWrite write;
  write.kind = PendingWrite::Kind::answer;
  write.group = group.id;
  write.asker = asker;
  write.reply = std::move(told);
  const std::string id = group.id;
  const std::int32_t partition = group.partition;
  if (write_records(world, broker, partition, std::move(records), std::move(write)) != ErrorCode::NONE) return;
  Group* still = find_group(broker, id);
  for (TopicPartition tp : which) {
    if (still != nullptr) still->offsets.erase(tp);
    forget_undecided(broker.groups, partition, id, tp);
  }
}

ErrorCode delete_group(World& world, Broker& broker, const std::string& id, std::int64_t gather) {
  if (const ErrorCode error = check_owner(world, broker, id); error != ErrorCode::NONE) return error;
  Group* group = find_group(broker, id);
  if (group != nullptr && group->type == GroupType::share && is_empty(*group)) return delete_share_group(world, broker, *group, gather);
  return end_group(world, broker, id, gather);
}

ErrorCode end_group(World& world, Broker& broker, const std::string& id, std::int64_t gather) {
  Group* group = find_group(broker, id);
  if (group == nullptr) return ErrorCode::GROUP_ID_NOT_FOUND;
  if (!is_empty(*group)) return ErrorCode::NON_EMPTY_GROUP;
  std::vector<GroupRecord> records = last_records(world, *group);
  PendingWrite write;
  write.group = id;
  write.gather = gather;
  const std::int32_t partition = group->partition;
  // Refused at once: the gather knows already.
  if (write_records(world, broker, partition, std::move(records), std::move(write)) != ErrorCode::NONE) return ErrorCode::NONE;
  for (auto& [key, groups] : broker.groups.undecided)
    if (key.first == partition) groups.erase(id);
  broker.groups.groups.erase(id);
  return ErrorCode::NONE;
}

void on_expire_timer(World& world, Broker& broker) {
  State& s = broker.groups;
  s.expire_timer = start_timer(world, broker, {PendingTimer::Kind::expire, -1, {}, {}}, broker.config.offsets_retention_check);
  std::vector<std::string> ids;
  for (const auto& [id, group] : s.groups)
    if (s.loaded.contains(group.partition)) ids.push_back(id);
  for (const std::string& id : ids) {
    Group* group = find_group(broker, id);
    if (group == nullptr || !may_expire(*group)) continue;
    std::vector<TopicPartition> over;
    for (const auto& [tp, offset] : group->offsets) {
      const Topic& topic = world.meta.topic(tp.topic);
      if (!subscribed_to(world, *group, topic.name) && expired(world, broker, *group, offset) && !is_undecided(broker, *group, tp))
        over.push_back(tp);
    }
    const bool all = over.size() == group->offsets.size() && !has_undecided(s, *group) && is_empty(*group) && group->pending.empty();
    const std::size_t had = group->offsets.size();
    // A group that this broker loaded from the log has no event of its own.
    const Slot home = last_slot_of(world, kOffsetsTopic, group->partition);
    const EventSeq cause = group->event.v > 0 || home.v < 0 ? group->event : world.meta.partition(home).leader_event;
    if (all)
      delete_group(world, broker, id, 0);
    else if (!over.empty())
      delete_offsets(world, broker, *group, over, std::nullopt, {});
    // The offsets stay if their tombstones cannot be written.
    const Group* left = find_group(broker, id);
    if (!over.empty() && (left == nullptr || left->offsets.size() < had)) report_expired(world, broker, id, cause, over.size());
  }
}

void on_topic_deleted(World& world, Broker& broker, TopicIndex topic) {
  std::vector<std::string> ids;
  for (const auto& [id, group] : broker.groups.groups)
    if (broker.groups.loaded.contains(group.partition)) ids.push_back(id);
  for (const std::string& id : ids) {
    Group* group = find_group(broker, id);
    std::vector<TopicPartition> gone;
    for (const auto& [tp, offset] : group->offsets)
      if (tp.topic == topic) gone.push_back(tp);
    for (const auto& [key, groups] : broker.groups.undecided)
      if (auto offsets = groups.find(id); key.first == group->partition && offsets != groups.end())
        for (const auto& [tp, offset] : offsets->second)
          if (tp.topic == topic) gone.push_back(tp);
    if (!gone.empty()) delete_offsets(world, broker, *group, gone, std::nullopt, {});
  }
}

}  // namespace hw::coordinator
