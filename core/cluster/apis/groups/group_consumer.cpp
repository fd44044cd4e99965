// ConsumerGroupHeartbeat and ConsumerGroupDescribe (KIP-848).
#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/pattern.h"
#include "core/base/search.h"
#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/apis/shared/answer_room.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/world/views.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/share_groups.h"

namespace hw::wire::groups {
namespace {

using Request = protocol::ConsumerGroupHeartbeatRequest;
using Response = protocol::ConsumerGroupHeartbeatResponse;
using Described = protocol::ConsumerGroupDescribeResponse;

constexpr std::int8_t kClassicMember = 0, kConsumerMember = 1;

// What is wrong with a first heartbeat; null: nothing (throwIfConsumerGroupHeartbeatRequestIsInvalid).
const char* join_fault(const Request& in) {
  if (in.rebalance_timeout_ms == -1) return "RebalanceTimeoutMs must be provided in first request.";
  if (!in.topic_partitions || !in.topic_partitions->empty()) return "TopicPartitions must be empty when (re-)joining.";
  if (!in.subscribed_topic_names && !in.subscribed_topic_regex)
    return "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.";
  return nullptr;
}

const char* request_fault(const Request& in, std::int16_t version) {
  // Since version 1 clients make their ids themselves, and that is looked at before all else.
  if (version >= 1 && in.member_id.empty()) return "MemberId can't be empty.";
  if (in.group_id.empty()) return "GroupId can't be empty.";
  if (in.instance_id == "") return "InstanceId can't be empty.";
  if (in.rack_id == "") return "RackId can't be empty.";
  if (in.member_epoch < coordinator::kLeaveStaticEpoch) return "MemberEpoch is invalid.";
  if (in.member_epoch != coordinator::kJoinEpoch && in.member_id.empty()) return "MemberId can't be empty.";
  if (in.member_epoch == coordinator::kLeaveStaticEpoch && !in.instance_id) return "InstanceId can't be null.";
  return in.member_epoch == coordinator::kJoinEpoch ? join_fault(in) : nullptr;
}

coordinator::Refusal check(const Request& in, std::int16_t version) {
  if (const char* fault = request_fault(in, version)) return {ErrorCode::INVALID_REQUEST, fault};
  if (in.server_assignor && !is_among(coordinator::kAssignors, *in.server_assignor))
    return {ErrorCode::UNSUPPORTED_ASSIGNOR,
            fmt::format("ServerAssignor {} is not supported. Supported assignors: {}.", *in.server_assignor, fmt::join(coordinator::kAssignors, ", "))};
  if (in.subscribed_topic_regex && !in.subscribed_topic_regex->empty())
    if (const Result<Pattern> pattern = Pattern::parse(*in.subscribed_topic_regex); !pattern)
      return {ErrorCode::INVALID_REGULAR_EXPRESSION,
              fmt::format("SubscribedTopicRegex `{}` is not a valid regular expression: {}.", *in.subscribed_topic_regex, pattern.error().text.english())};
  return {};
}

// Partitions of topics that are gone are nobody's any more.
std::vector<TopicPartition> owned_of(const World& world, const Broker& broker, const std::vector<Request::OwnedTopic>& topics) {
  std::vector<TopicPartition> out;
  for (const Request::OwnedTopic& owned : topics)
    if (const Topic* topic = find_topic(world, broker, owned.topic_id))
      for (std::int32_t p : owned.partitions) out.push_back({topic->index, PartitionIndex{p}});
  std::sort(out.begin(), out.end());
  return out;
}

Described::Group::Member describe_member(const World& world, const coordinator::Member& m) {
  auto out = member_row<Described::Group::Member>(m);
  out.instance_id = m.instance;
  out.subscribed_topic_names = m.consumer.topics;
  out.subscribed_topic_regex = m.consumer.regex;  // "" for none
  describe_assignment(world, assignment_told(m, world.preset.has(Rule::revoking_is_described)), out.assignment);
  describe_assignment(world, m.consumer.target, out.target_assignment);
  out.member_type = m.consumer.classic ? kClassicMember : kConsumerMember;
  return out;
}

Described::Group describe_group(const World& world, const Broker& broker, const std::string& id) {
  Described::Group out;
  const coordinator::Group* group = begin_description(world, broker, id, coordinator::GroupType::consumer, out);
  if (group == nullptr) return out;
  out.assignor_name = group->assignor.empty() ? coordinator::kAssignors[0] : group->assignor;
  for (const coordinator::Member& m : group->members) out.members.push_back(describe_member(world, m));
  return out;
}

template <class Response>
void say(World& world, const Caller& caller, const coordinator::ConsumerBeatResult& result) {
  Response out;
  out.error_code = code(result.error);
  if (result.error != ErrorCode::NONE) {
    if (result.text != error_text(result.error)) out.error_message = result.text;  // ApiError.fromThrowable: only what the code does not say
    return reply(world, caller, std::move(out));
  }
  out.member_id = result.member;
  out.member_epoch = result.epoch;
  if (result.epoch >= 0) out.heartbeat_interval_ms = static_cast<std::int32_t>(result.heartbeat.ms());
  if (result.assignment) {
    out.assignment.emplace();
    for (auto& [topic, list] : coordinator::by_topic(*result.assignment))
      out.assignment->topic_partitions.push_back({uuid_of(world.meta.topic(topic)), list, {}});
  }
  reply(world, caller, std::move(out));
}

}  // namespace

void say_beat(World& world, const Broker& broker, const coordinator::Asker& asker, const coordinator::ConsumerBeatResult& result) {
  if (!asker.request && !world.consumers.at(static_cast<std::size_t>(asker.from.id)).settings.share)
    return answer(world, node(broker.id), asker.from, asker.corr,
                  msg::ConsumerHeartbeatAnswer{result.error, result.text, result.epoch, result.heartbeat, result.assignment});
  if (!asker.request)
    return answer(world, node(broker.id), asker.from, asker.corr,
                  msg::ShareHeartbeatAnswer{result.error, result.text, result.member, result.epoch, result.heartbeat, result.assignment});
  if (asker.request->api == protocol::ApiKey::share_group_heartbeat)
    return say<protocol::ShareGroupHeartbeatResponse>(world, caller_of(broker, asker), result);
  say<Response>(world, caller_of(broker, asker), result);
}

void refuse_beat(World& world, const Broker& broker, const coordinator::Asker& asker, const coordinator::Refusal& refusal) {
  if (asker.request && asker.request->api == protocol::ApiKey::streams_group_heartbeat)
    return say_streams_beat(world, broker, asker, {refusal.error, refusal.text});
  say_beat(world, broker, asker, {refusal.error, refusal.text});
}

static void consumer_heartbeat(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<Request>();
  if (const auto bad = check(in, caller.version()); bad.error != ErrorCode::NONE)
    return refuse_beat(world, broker, asker_of(caller), bad);
  auto out = beat_of<coordinator::ConsumerBeat>(world, caller, in);
  if (out.member.empty()) out.member = coordinator::random_uuid(world);
  out.instance = in.instance_id;
  out.regex = in.subscribed_topic_regex;
  out.assignor = in.server_assignor;
  if (in.rebalance_timeout_ms != -1) out.rebalance_timeout = millis(std::max(in.rebalance_timeout_ms, 0));
  if (in.subscribed_topic_names) {
    out.topics = in.subscribed_topic_names;
    std::sort(out.topics->begin(), out.topics->end());
  }
  if (in.topic_partitions) out.owned = owned_of(world, broker, *in.topic_partitions);
  coordinator::consumer_heartbeat(world, broker, out, asker_of(caller));
}

static void consumer_describe(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::ConsumerGroupDescribeRequest>();
  describe_each<Described>(world, caller, in.group_ids, in.include_authorized_operations, [&](const std::string& id) { return describe_group(world, broker, id); });
}

constexpr Rows kGroupConsumerRows = {
    {.api = ApiKey::consumer_group_heartbeat, .at_broker = consumer_heartbeat, .note = clients::note_consumer, .drawn = kDrawnAsGroup,
        .served = {{0, {3, 7}}, {1, {4, 0}}}},
    {.api = ApiKey::consumer_group_describe, .at_broker = consumer_describe, .served = {{0, {3, 8}}, {1, {4, 0}}}},
};

}  // namespace hw::wire::groups
