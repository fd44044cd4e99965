// The life of a classic group between rebalances: shares, heartbeats, leaving, silence (GroupMetadataManager.classicGroupSync,
// classicGroupHeartbeat, classicGroupLeave).

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/groups/coordinator_consumer.h"
#include "core/cluster/groups/coordinator_parts.h"
#include "core/cluster/model/consumer_protocol.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/coordinator_topics.h"

namespace hw::coordinator {
namespace {

// A request may leave protocol type or name out; what it names must be the group's.
bool differs(const std::optional<std::string>& asked, const std::string& mine) { return asked && !mine.empty() && *asked != mine; }

ErrorCode check_sync(Group* group, const SyncRequest& request) {
  if (group == nullptr || group->type != GroupType::classic || is_empty(*group)) return ErrorCode::UNKNOWN_MEMBER_ID;
  if (const ErrorCode error = check_member(*group, request.member, request.instance); error != ErrorCode::NONE) return error;
  if (request.generation != group->generation) return ErrorCode::ILLEGAL_GENERATION;
  if (differs(request.protocol_type, group->protocol_type) || differs(request.assignor, group->assignor))
    return ErrorCode::INCONSISTENT_GROUP_PROTOCOL;
  return group->state == GroupState::preparing_rebalance ? ErrorCode::REBALANCE_IN_PROGRESS : ErrorCode::NONE;
}

void came_for_its_share(Group& group, Member& member) {
  member.sync_due = false;
  if (none_of(group.members, [](const Member& m) { return m.sync_due; })) group.sync_timer = 0;
}

ErrorCode leave_one(World& world, Broker& broker, Group& group, const Leaver& leaver, Text& because, EventSeq& cause) {
  std::string id = leaver.member;
  if (id.empty()) {
    // An administrator may name a static member by its instance alone.
    const Member* known = leaver.instance ? find_static(group, *leaver.instance) : nullptr;
    if (known == nullptr) return ErrorCode::UNKNOWN_MEMBER_ID;
    id = known->id;
  } else if (group.pending.erase(id) > 0) {
    return ErrorCode::NONE;
  } else if (const ErrorCode error = check_member(group, id, leaver.instance); error != ErrorCode::NONE) {
    return error;
  }
  const Member& member = *find_member(group, id);
  cause = report_member(world, broker, group, member, "group.member.left"_msg);
  because = Text::of("group.rebalance.member_left"_msg, member.client);
  drop_member(world, broker, group, id);
  return ErrorCode::NONE;
}

// A member is gone: the others share out anew.
void after_loss(World& world, Broker& broker, Group& group, Text because, EventSeq cause) {
  if (group.state == GroupState::stable || group.state == GroupState::completing_rebalance)
    prepare_rebalance(world, broker, group, std::move(because), cause);
  else if (group.state == GroupState::preparing_rebalance && all_joined(group))
    complete_join(world, broker, group);
}

}  // namespace

ErrorCode check_member(Group& group, const std::string& member, const std::optional<std::string>& instance) {
  if (instance) {
    const Member* known = find_static(group, *instance);
    if (known == nullptr) return ErrorCode::UNKNOWN_MEMBER_ID;
    if (known->id != member) return ErrorCode::FENCED_INSTANCE_ID;
  }
  return find_member(group, member) == nullptr ? ErrorCode::UNKNOWN_MEMBER_ID : ErrorCode::NONE;
}

void drop_member(World& world, const Broker& broker, Group& group, const std::string& id) {
  Member* member = find_member(group, id);
  JoinResult unknown;
  unknown.error = ErrorCode::UNKNOWN_MEMBER_ID;
  answer_joining(world, broker, *member, unknown);
  answer_syncing(world, broker, group, *member, ErrorCode::UNKNOWN_MEMBER_ID);
  std::erase_if(group.members, [&](const Member& m) { return m.id == id; });
  if (group.leader == id) group.leader = group.members.empty() ? "" : group.members.front().id;
}

void set_share(const World& world, Group& group, Member& member, std::string share) {
  member.share = std::move(share);
  member.assignment.clear();
  if (group.protocol_type != kConsumerProtocol) return;
  if (const auto read = consumer_protocol::decode_assignment(member.share)) member.assignment = consumer_protocol::known(world.meta, *read);
}

void answer_syncing(World& world, const Broker& broker, const Group& group, Member& member, ErrorCode error) {
  if (!member.syncing) return;
  const Asker asker = std::move(*member.syncing);
  member.syncing.reset();
  if (error != ErrorCode::NONE) return refuse_sync(world, broker, asker, error);
  say(world, broker, asker, SyncResult{.protocol_type = group.protocol_type, .assignor = group.assignor, .share = member.share});
}

void refuse_sync(World& world, const Broker& broker, const Asker& asker, ErrorCode error) {
  say(world, broker, asker, SyncResult{.error = error});
}

void sync(World& world, Broker& broker, const SyncRequest& request, const Asker& asker) {
  const auto refuse = [&](ErrorCode error) { refuse_sync(world, broker, asker, error); };
  if (request.group.empty()) return refuse(ErrorCode::INVALID_GROUP_ID);
  if (const ErrorCode error = check_owner(world, broker, request.group); error != ErrorCode::NONE) return refuse(error);
  Group* group = find_group(broker, request.group);
  if (group != nullptr && group->type == GroupType::consumer) return sync_mixed(world, broker, *group, request, asker);
  if (const ErrorCode error = check_sync(group, request); error != ErrorCode::NONE) return refuse(error);
  Member& member = *find_member(*group, request.member);
  came_for_its_share(*group, member);
  member.syncing = asker;
  if (group->state == GroupState::stable) return answer_syncing(world, broker, *group, member, ErrorCode::NONE);
  if (member.id != group->leader || group->storing) return;
  group->storing = true;
  PendingWrite write;
  write.kind = PendingWrite::Kind::assignment;
  write.generation = group->generation;
  write.shares = request.shares;
  // Who is left out has no share, and that is written too.
  for (const Member& m : group->members) write.shares.try_emplace(m.id);
  store_group(world, broker, *group, std::move(write));
}

namespace {

// Why the group's partition takes nothing: what changed there last.
EventSeq cause_of_failed_write(const World& world, const Group& group) {
  const Slot home = last_slot_of(world, kOffsetsTopic, group.partition);
  if (home.v < 0) return group.event;
  return causes::failed_write(world, world.meta.partition(home));
}

}  // namespace

void on_assignment_stored(World& world, Broker& broker, Group& group, const PendingWrite& write, ErrorCode error) {
  if (group.state != GroupState::completing_rebalance || group.generation != write.generation) return;
  group.storing = false;
  const bool stored = error == ErrorCode::NONE;
  if (stored) set_state(world, group, GroupState::stable);
  for (Member& m : group.members) {
    auto share = write.shares.find(m.id);
    set_share(world, group, m, stored && share != write.shares.end() ? share->second : std::string());
    answer_syncing(world, broker, group, m, error);
    keep_alive(world, broker, group, m);
  }
  if (stored) return;
  prepare_rebalance(world, broker, group, Text::of("group.rebalance.assignment_write_failed"_msg, error_name(error)),
                    cause_of_failed_write(world, group));
}

ErrorCode heartbeat(World& world, Broker& broker, const std::string& id, const std::string& member_id,
                    const std::optional<std::string>& instance, std::int32_t generation) {
  if (id.empty()) return ErrorCode::INVALID_GROUP_ID;
  const ErrorCode owner = check_owner(world, broker, id);
  // While the log is read nobody is known; a member that only says that it lives is told so.
  if (owner == ErrorCode::COORDINATOR_LOAD_IN_PROGRESS) return ErrorCode::NONE;
  if (owner != ErrorCode::NONE) return owner;
  Group* group = find_group(broker, id);
  if (group == nullptr || group->type == GroupType::share || group->type == GroupType::streams) return ErrorCode::UNKNOWN_MEMBER_ID;
  if (const ErrorCode error = check_member(*group, member_id, instance); error != ErrorCode::NONE) return error;
  if (group->type == GroupType::consumer) return heartbeat_mixed(world, broker, *group, *find_member(*group, member_id), generation);
  if (generation != group->generation) return ErrorCode::ILLEGAL_GENERATION;
  keep_alive(world, broker, *group, *find_member(*group, member_id));
  return group->state == GroupState::preparing_rebalance ? ErrorCode::REBALANCE_IN_PROGRESS : ErrorCode::NONE;
}

ErrorCode leave(World& world, Broker& broker, const std::string& id, std::vector<Leaver>& leavers) {
  if (id.empty()) return ErrorCode::INVALID_GROUP_ID;
  if (const ErrorCode error = check_owner(world, broker, id); error != ErrorCode::NONE) return error;
  Group* group = find_group(broker, id);
  if (group != nullptr && group->type == GroupType::share) return ErrorCode::UNKNOWN_MEMBER_ID;
  if (group != nullptr && group->type == GroupType::consumer) return leave_consumer_group(world, broker, *group, leavers);
  Text because;
  EventSeq cause{0};
  bool any = false;
  for (Leaver& leaver : leavers) {
    leaver.error = group == nullptr || group->type == GroupType::streams ? ErrorCode::UNKNOWN_MEMBER_ID : leave_one(world, broker, *group, leaver, because, cause);
    any |= leaver.error == ErrorCode::NONE;
  }
  if (!any || group->state == GroupState::empty) return ErrorCode::NONE;
  rebalance_or_complete(world, broker, *group, because.empty() ? "group.rebalance.pending_member_left"_msg : because, cause);
  return ErrorCode::NONE;
}

void on_sync_timer(World& world, Broker& broker, Group& group) {
  group.sync_timer = 0;
  if (group.state != GroupState::completing_rebalance && group.state != GroupState::stable) return;
  std::vector<std::string> silent;
  for (const Member& m : group.members)
    if (m.sync_due) silent.push_back(m.id);
  Text because;
  EventSeq cause{0};
  for (const std::string& id : silent) {
    const Member& member = *find_member(group, id);
    cause = report_silent(world, broker, group, member, "group.member.evicted.sync_timeout"_msg, shown(member.rebalance_timeout));
    because = Text::of("group.rebalance.sync_timeout"_msg, member.client);
    drop_member(world, broker, group, id);
  }
  if (!silent.empty()) prepare_rebalance(world, broker, group, std::move(because), cause);
}

void on_session_timer(World& world, Broker& broker, Group& group, Member& member) {
  const std::string id = member.id;
  const bool classic = group.type == GroupType::classic;
  // Who waits for an answer of ours cannot send heartbeats; a new member is given up all the same.
  if (classic && !member.is_new && (member.joining || member.syncing)) return keep_alive(world, broker, group, member);
  if (member.session_ends > world.now()) {
    member.session_timer =
        start_timer(world, broker, {PendingTimer::Kind::session, group.partition, group.id, id}, member.session_ends - world.now());
    return;
  }
  if (!classic) return on_session_expired(world, broker, group, member);
  const bool is_new = member.is_new;
  const std::string span = shown(member.session_timeout);
  const EventSeq seq = report_silent(
      world, broker, group, member,
      is_new ? "group.member.evicted.first_join_timeout"_msg : "group.member.evicted.classic_session_timeout"_msg, span);
  Text because = is_new ? Text::of("group.rebalance.first_join_timeout"_msg, member.client)
                               : Text::of("group.rebalance.classic_session_timeout"_msg, member.client, span);
  drop_member(world, broker, group, id);
  after_loss(world, broker, group, std::move(because), seq);
}

void on_pending_timer(World& world, Broker& broker, Group& group, const std::string& id) {
  group.pending.erase(id);
  if (group.state == GroupState::preparing_rebalance && all_joined(group)) complete_join(world, broker, group);
}

}  // namespace hw::coordinator
