// ShareGroupHeartbeat, ShareGroupDescribe, and where share groups stand (KIP-932; KafkaApis, GroupCoordinatorService).
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/apis/shared/answer_room.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/groups/coordinator_share.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/world/views.h"
#include "core/protocol/generated/share_groups.h"

namespace hw::wire::groups {
namespace {

using coordinator::Group;
using coordinator::GroupType;
using share::Ask;
using share::Gather;

std::optional<std::string> error_message(ErrorCode error, const std::string& text = {}) {
  if (error == ErrorCode::NONE) return std::nullopt;
  return text.empty() ? std::string(error_text(error)) : text;
}

// throwIfShareGroupHeartbeatRequestIsInvalid
const char* share_fault(const protocol::ShareGroupHeartbeatRequest& in) {
  if (in.group_id.empty()) return "GroupId can't be empty.";
  if (in.rack_id && in.rack_id->empty()) return "RackId can't be empty.";
  if (in.member_epoch == coordinator::kJoinEpoch && (!in.subscribed_topic_names || in.subscribed_topic_names->empty()))
    return "SubscribedTopicNames must be set in first request.";
  if (in.member_epoch < coordinator::kLeaveEpoch) return "MemberEpoch is invalid.";
  return nullptr;
}

protocol::ShareGroupDescribeResponse::Group describe_share_group(const World& world, const Broker& broker, const std::string& id) {
  protocol::ShareGroupDescribeResponse::Group out;
  const Group* group = begin_description(world, broker, id, GroupType::share, out);
  if (group == nullptr) return out;
  out.assignor_name = coordinator::kShareAssignor;
  for (const coordinator::Member& m : group->members) {
    auto& row = out.members.emplace_back(member_row<protocol::ShareGroupDescribeResponse::Group::Member>(m));
    row.subscribed_topic_names = m.consumer.topics;
    describe_assignment(world, m.assignment, row.assignment);
  }
  return out;
}

/// Records that are still to be done: what the leader can give from the start on, without those that are done already (KIP-1226).
std::int64_t lag_of(const World& world, TopicPartition tp, const share::Kept& kept) {
  const Slot slot = world.meta.slot_of(tp);
  if (kept.start.v < 0 || kept.complete < 0 || slot.v < 0) return -1;
  const Broker* leader = world.broker(world.meta.partition(slot).now().leader);
  const Replica* r = leader == nullptr ? nullptr : leader->replica(slot);
  return r == nullptr ? -1 : std::max<std::int64_t>(0, r->log.high_watermark() - kept.start - kept.complete);
}

}  // namespace

static void share_heartbeat(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::ShareGroupHeartbeatRequest>();
  const auto refuse = [&](const coordinator::Refusal& bad) { refuse_beat(world, broker, asker_of(caller), bad); };
  if (!world.preset.has(Rule::share_groups)) return refuse(coordinator::refusal_of(ErrorCode::UNSUPPORTED_VERSION));
  if (in.member_id.empty()) return refuse(coordinator::refusal_of(ErrorCode::INVALID_REQUEST));
  if (const char* fault = share_fault(in)) return refuse({ErrorCode::INVALID_REQUEST, fault});
  auto out = beat_of<coordinator::ConsumerBeat>(world, caller, in);
  out.topics = in.subscribed_topic_names;
  if (out.topics) std::sort(out.topics->begin(), out.topics->end());
  coordinator::share_heartbeat(world, broker, out, asker_of(caller));
}

static void share_describe(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::ShareGroupDescribeRequest>();
  describe_each<protocol::ShareGroupDescribeResponse>(world, caller, in.group_ids, in.include_authorized_operations, [&](const std::string& id) {
    if (world.preset.has(Rule::share_groups)) return describe_share_group(world, broker, id);
    protocol::ShareGroupDescribeResponse::Group unknown;
    unknown.group_id = id;
    unknown.error_code = code(ErrorCode::UNSUPPORTED_VERSION);
    return unknown;
  });
}

namespace {

using ShareOffsets = protocol::DescribeShareGroupOffsetsResponse;

ShareOffsets::Group::Topic& topic_in(ShareOffsets::Group& group, const std::string& name, const Topic* topic) {
  if (auto* known = first_where(group.topics, [&](const auto& t) { return t.topic_name == name; })) return *known;
  auto& out = group.topics.emplace_back();
  out.topic_name = name;
  if (topic != nullptr) out.topic_id = uuid_of(*topic);
  return out;
}

/// The partitions of a group that somebody wants to know of: those it names, or all that share coordinators know.
std::vector<TopicPartition> wanted_partitions(const World& world, const Broker& broker, const protocol::DescribeShareGroupOffsetsRequest::Group& asked,
                                   const Group& group) {
  if (!asked.topics) return {group.initialized.begin(), group.initialized.end()};
  std::vector<TopicPartition> out;
  for (const auto& topic : *asked.topics)
    for (const std::int32_t p : topic.partitions)
      if (const TopicPartition tp = find_partition(world, broker, topic.topic_name, p); tp.topic.v >= 0) out.push_back(tp);
  return out;
}

void answer_offsets(World& world, Broker& broker, const Gather& gather) {
  const auto& in = gather.caller.body<protocol::DescribeShareGroupOffsetsRequest>();
  ShareOffsets out;
  for (const auto& asked : in.groups) {
    auto& row = out.groups.emplace_back();
    row.group_id = asked.group_id;
    auto [error, text, group] = find_typed_group(world, broker, asked.group_id, GroupType::share);
    // A group that nobody knows has no offsets, which is no error.
    if (error == ErrorCode::GROUP_ID_NOT_FOUND && coordinator::find_group(broker, asked.group_id) == nullptr) error = ErrorCode::NONE;
    row.error_code = code(error);
    row.error_message = error_message(error, text);
    if (group == nullptr && error != ErrorCode::NONE) continue;
    std::map<TopicPartition, share::Told> told;
    for (const auto& [ask, answer] : gather.told)
      if (ask.group == asked.group_id) told[ask.tp] = answer;
    for (const auto& [tp, answer] : told) {
      const Topic& topic = world.meta.topic(tp.topic);
      auto& part = topic_in(row, topic.name, &topic).partitions.emplace_back();
      part.partition_index = tp.partition.v;
      part.error_code = code(answer.error);
      part.error_message = error_message(answer.error, answer.text);
      part.start_offset = answer.error == ErrorCode::NONE ? answer.kept.start.v : -1;
      part.leader_epoch = answer.kept.start.v < 0 ? 0 : answer.kept.leader_epoch;
      part.lag = lag_of(world, tp, answer.kept);
    }
    if (!asked.topics) continue;
    for (const auto& topic : *asked.topics)
      for (const std::int32_t p : topic.partitions) {
        if (group != nullptr && find_partition(world, broker, topic.topic_name, p).topic.v >= 0) continue;
        auto& part = topic_in(row, topic.topic_name, find_topic(world, broker, topic.topic_name)).partitions.emplace_back();
        part.partition_index = p;
        part.start_offset = -1;
      }
  }
  reply(world, gather.caller, std::move(out));
}

void answer_altered(World& world, Broker& broker, const Gather& gather) {
  const auto& in = gather.caller.body<protocol::AlterShareGroupOffsetsRequest>();
  protocol::AlterShareGroupOffsetsResponse out;
  std::vector<TopicPartition> known;
  std::map<TopicPartition, const share::Told*> answers;
  for (const auto& [ask, answer] : gather.told) answers.try_emplace(ask.tp, &answer);
  for (const auto& topic : in.topics) {
    const Topic* there = find_topic(world, broker, topic.topic_name);
    auto& row = out.responses.emplace_back();
    row.topic_name = topic.topic_name;
    if (there != nullptr) row.topic_id = uuid_of(*there);
    for (const auto& p : topic.partitions) {
      auto& part = row.partitions.emplace_back();
      part.partition_index = p.partition_index;
      const TopicPartition tp = find_partition(world, broker, topic.topic_name, p.partition_index);
      const auto told = answers.find(tp);
      const ErrorCode error = told == answers.end() ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : told->second->error;
      part.error_code = code(error);
      part.error_message = error_message(error, told == answers.end() ? std::string() : told->second->text);
      if (error == ErrorCode::NONE) known.push_back(tp);
    }
  }
  if (!known.empty()) coordinator::set_share_partitions(world, broker, gather.group, known, true);
  reply(world, gather.caller, std::move(out));
}

void answer_removed(World& world, Broker& broker, const Gather& gather) {
  const auto& in = gather.caller.body<protocol::DeleteShareGroupOffsetsRequest>();
  protocol::DeleteShareGroupOffsetsResponse out;
  std::vector<TopicPartition> gone;
  for (const auto& topic : in.topics) {
    const Topic* there = find_topic(world, broker, topic.topic_name);
    auto& row = out.responses.emplace_back();
    row.topic_name = topic.topic_name;
    if (there != nullptr) row.topic_id = uuid_of(*there);
    ErrorCode error = there == nullptr ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : ErrorCode::NONE;
    for (const auto& [ask, told] : gather.told) {
      if (there == nullptr || ask.tp.topic != there->index) continue;
      if (told.error != ErrorCode::NONE) error = told.error;
      else gone.push_back(ask.tp);
    }
    row.error_code = code(error);
    row.error_message = error_message(error);
  }
  if (!gone.empty()) coordinator::set_share_partitions(world, broker, gather.group, gone, false);
  reply(world, gather.caller, std::move(out));
}

/// Why the offsets of a group cannot be changed now. `may_begin`: one that nobody knows is made.
template <class Response>
const Group* group_to_change(World& world, Broker& broker, const Caller& caller, const std::string& id, bool may_begin) {
  const bool served = world.preset.has(Rule::share_groups);
  if (served && may_begin && !id.empty() && coordinator::check_owner(world, broker, id) == ErrorCode::NONE && coordinator::find_group(broker, id) == nullptr)
    coordinator::make_share_group(world, broker, id);
  auto [error, text, group] = served ? find_typed_group(world, broker, id, GroupType::share) : TypedGroup{ErrorCode::UNSUPPORTED_VERSION};
  if (error == ErrorCode::NONE && !coordinator::is_empty(*group)) error = ErrorCode::NON_EMPTY_GROUP;
  if (error == ErrorCode::NONE) return group;
  Response out;
  out.error_code = code(error);
  out.error_message = error_message(error, text);
  reply(world, caller, std::move(out));
  return nullptr;
}

}  // namespace

static void share_offsets(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::DescribeShareGroupOffsetsRequest>();
  if (!world.preset.has(Rule::share_groups)) {
    ShareOffsets out;
    for (const auto& asked : in.groups) {
      auto& row = out.groups.emplace_back();
      row.group_id = asked.group_id;
      row.error_code = code(ErrorCode::UNSUPPORTED_VERSION);
    }
    return reply(world, caller, std::move(out));
  }
  std::vector<Ask> asks;
  for (const auto& asked : in.groups) {
    const Group* group = find_typed_group(world, broker, asked.group_id, GroupType::share).group;
    if (group == nullptr) continue;
    for (const TopicPartition tp : wanted_partitions(world, broker, asked, *group)) asks.push_back({Ask::What::summary, asked.group_id, tp, {}});
  }
  share::ask_all(world, broker, {.caller = caller}, std::move(asks));
}

static void alter_share_offsets(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::AlterShareGroupOffsetsRequest>();
  std::vector<Ask> asks;
  for (const auto& topic : in.topics)
    for (const auto& p : topic.partitions)
      if (const TopicPartition tp = find_partition(world, broker, topic.topic_name, p.partition_index); tp.topic.v >= 0)
        asks.push_back({Ask::What::initialize, in.group_id, tp, {0, -1, Offset{p.start_offset}, -1, {}}});
  const bool known = coordinator::find_group(broker, in.group_id) != nullptr;
  // Where none of the partitions exists there is nothing to begin a group for.
  if (known || !asks.empty() || !world.preset.has(Rule::share_groups) || in.group_id.empty()) {
    const Group* group = group_to_change<protocol::AlterShareGroupOffsetsResponse>(world, broker, caller, in.group_id, true);
    if (group == nullptr) return;
    for (Ask& ask : asks) ask.kept.state_epoch = group->generation;
  }
  share::ask_all(world, broker, {.group = in.group_id, .caller = caller}, std::move(asks));
}

static void delete_share_offsets(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::DeleteShareGroupOffsetsRequest>();
  const Group* group = group_to_change<protocol::DeleteShareGroupOffsetsResponse>(world, broker, caller, in.group_id, false);
  if (group == nullptr) return;
  std::vector<Ask> asks;
  for (const auto& topic : in.topics)
    if (const Topic* there = find_topic(world, broker, topic.topic_name))
      for (const TopicPartition tp : group->initialized)
        if (tp.topic == there->index) asks.push_back({Ask::What::remove, in.group_id, tp, {}});
  share::ask_all(world, broker, {.group = in.group_id, .caller = caller}, std::move(asks));
}

void tell(World& world, Broker& broker, const share::Gather& gather) {
  switch (gather.caller.request->api) {
    case protocol::ApiKey::describe_share_group_offsets: return answer_offsets(world, broker, gather);
    case protocol::ApiKey::alter_share_group_offsets: return answer_altered(world, broker, gather);
    case protocol::ApiKey::delete_share_group_offsets: return answer_removed(world, broker, gather);
    default: return answer_state(world, gather);
  }
}

constexpr Rows kGroupShareRows = {
    {.api = ApiKey::share_group_heartbeat, .at_broker = share_heartbeat, .note = clients::note_sharer, .drawn = kDrawnAsGroup, .served = {{1, {4, 1}}}},
    {.api = ApiKey::share_group_describe, .at_broker = share_describe, .served = {{1, {4, 1}}}},
    {.api = ApiKey::describe_share_group_offsets, .at_broker = share_offsets, .served = {{0, {4, 1}}, {1, {4, 2}}}},
    {.api = ApiKey::alter_share_group_offsets, .at_broker = alter_share_offsets, .served = {{0, {4, 1}}}},
    {.api = ApiKey::delete_share_group_offsets, .at_broker = delete_share_offsets, .served = {{0, {4, 1}}}},
};

}  // namespace hw::wire::groups
