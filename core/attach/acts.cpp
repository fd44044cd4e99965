#include "core/attach/acts.h"

#include <map>

#include <fmt/format.h>

#include "core/api/answers.h"
#include "core/base/words.h"
#include "core/protocol/generated/configs.h"
#include "core/protocol/generated/logs.h"
#include "core/protocol/generated/offsets.h"
#include "core/protocol/generated/topics.h"
#include "core/remote/connection.h"

namespace hw::attach {
namespace {

using namespace protocol;
using boost::asio::awaitable;
using remote::told;
using Said = Result<std::string>;

constexpr std::int32_t kWaitMs = 10000;
constexpr std::int8_t kTopicResource = 2, kBrokerResource = 4, kGroupResource = 32, kSet = 0, kDelete = 1;

std::vector<std::int32_t> numbers_of(const std::vector<BrokerId>& ids) {
  std::vector<std::int32_t> out;
  for (const BrokerId b : ids) out.push_back(b.v);
  return out;
}

awaitable<Said> act(remote::Connection& broker, cmd::TopicCreate c) {
  CreateTopicsRequest request;
  request.timeout_ms = kWaitMs;
  auto& topic = request.topics.emplace_back();
  topic.name = c.name;
  topic.num_partitions = c.assignment.empty() ? static_cast<std::int32_t>(c.partitions.value_or(-1)) : -1;
  topic.replication_factor = c.assignment.empty() ? static_cast<std::int16_t>(c.replication.value_or(-1)) : std::int16_t{-1};
  for (std::size_t i = 0; i < c.assignment.size(); ++i) topic.assignments.push_back({static_cast<std::int32_t>(i), numbers_of(c.assignment[i]), {}});
  for (const auto& [key, value] : c.settings) topic.configs.push_back({key, value, {}});
  const Result<CreateTopicsResponse> answer = co_await broker.ask<CreateTopicsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics)
    if (t.error_code != 0 && !(c.if_not_exists && t.error_code == static_cast<std::int16_t>(ErrorCode::TOPIC_ALREADY_EXISTS))) co_return told(t.error_code, t.error_message);
  co_return fmt::format("Created topic {}.", c.name);
}

awaitable<Said> act(remote::Connection& broker, cmd::TopicAlter c) {
  CreatePartitionsRequest request;
  request.timeout_ms = kWaitMs;
  auto& topic = request.topics.emplace_back();
  topic.name = c.name;
  topic.count = static_cast<std::int32_t>(c.partitions);
  topic.assignments.reset();
  const Result<CreatePartitionsResponse> answer = co_await broker.ask<CreatePartitionsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().results)
    if (t.error_code != 0) co_return told(t.error_code, t.error_message);
  co_return std::string();
}

awaitable<Said> act(remote::Connection& broker, cmd::TopicDelete c) {
  DeleteTopicsRequest request;
  request.timeout_ms = kWaitMs;
  request.topic_names.push_back(c.name);
  request.topics.emplace_back().name = c.name;
  const Result<DeleteTopicsResponse> answer = co_await broker.ask<DeleteTopicsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().responses)
    if (t.error_code != 0) co_return told(t.error_code, t.error_message);
  co_return std::string();
}

awaitable<Said> set(remote::Connection& broker, std::int8_t kind, std::string name, std::string key, std::optional<std::string> value) {
  IncrementalAlterConfigsRequest request;
  auto& resource = request.resources.emplace_back();
  resource.resource_type = kind;
  resource.resource_name = std::move(name);
  resource.configs.push_back({std::move(key), value ? kSet : kDelete, value, {}});
  const Result<IncrementalAlterConfigsResponse> answer = co_await broker.ask<IncrementalAlterConfigsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& r : answer.value().responses)
    if (r.error_code != 0) co_return told(r.error_code, r.error_message);
  const std::string of = answer.value().responses.empty() ? std::string() : answer.value().responses.front().resource_name;
  if (kind == kTopicResource) co_return fmt::format("Completed updating config for topic {}.", of);
  co_return of.empty() ? std::string("Completed updating default config for brokers in the cluster.") : fmt::format("Completed updating config for broker {}.", of);
}

awaitable<Said> act(remote::Connection& broker, cmd::Elect c, const remote::Seen& seen) {
  ElectLeadersRequest request;
  request.timeout_ms = kWaitMs;
  request.election_type = c.kind == cmd::ElectionKind::preferred ? 0 : 1;
  request.topic_partitions.reset();
  if (c.topic) {
    auto& topic = request.topic_partitions.emplace().emplace_back();
    topic.topic = *c.topic;
    const auto known = seen.topics.find(*c.topic);
    if (c.partition) topic.partitions.push_back(*c.partition);
    else if (known != seen.topics.end())
      for (std::size_t i = 0; i < known->second->partitions.size(); ++i) topic.partitions.push_back(static_cast<std::int32_t>(i));
  }
  const Result<ElectLeadersResponse> answer = co_await broker.ask<ElectLeadersResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return told(answer.value().error_code);
  std::map<std::pair<std::string, std::int32_t>, Error> results;  // a broker tells them in any order
  for (const auto& t : answer.value().replica_election_results)
    for (const auto& p : t.partition_result) {
      const Error error = told(p.error_code, p.error_message);
      if (c.topic || error.code != ErrorCode::ELECTION_NOT_NEEDED) results[{t.topic, p.partition_id}] = error;
    }
  std::vector<api::Elected> elected;
  for (const auto& [where, error] : results) elected.push_back({fmt::format("{}-{}", where.first, where.second), error});
  co_return api::election_text(c.kind, elected);
}

awaitable<Said> act(remote::Connection& broker, cmd::Reassign c) {
  // Kafka's tool sets throttles at every broker and topic, and has to take them away again; that is not for a click.
  if (c.throttle_bytes_per_s) co_return Error{ErrorCode::INVALID_REQUEST, "attach.error.throttle_unsupported"_msg};
  AlterPartitionReassignmentsRequest request;
  request.timeout_ms = kWaitMs;
  auto& topic = request.topics.emplace_back();
  topic.name = c.partition.topic;
  auto& partition = topic.partitions.emplace_back();
  partition.partition_index = c.partition.partition;
  if (!c.replicas.empty()) partition.replicas = numbers_of(c.replicas);
  const Result<AlterPartitionReassignmentsResponse> answer = co_await broker.ask<AlterPartitionReassignmentsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return told(answer.value().error_code, answer.value().error_message);
  for (const auto& t : answer.value().responses)
    for (const auto& p : t.partitions)
      if (p.error_code != 0) co_return told(p.error_code, p.error_message);
  const std::string name = fmt::format("{}-{}", c.partition.topic, c.partition.partition);
  co_return c.replicas.empty() ? "Successfully cancelled partition reassignment for: " + name : "Successfully started partition reassignment for " + name;
}

awaitable<Said> act(remote::Connection& leader, cmd::DeleteRecords c) {
  DeleteRecordsRequest request;
  request.timeout_ms = kWaitMs;
  auto& topic = request.topics.emplace_back();
  topic.name = c.partition.topic;
  auto& partition = topic.partitions.emplace_back();
  partition.partition_index = c.partition.partition;
  partition.offset = c.before;
  const Result<DeleteRecordsResponse> answer = co_await leader.ask<DeleteRecordsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics)
    for (const auto& p : t.partitions)
      if (p.error_code != 0) co_return told(p.error_code);
  co_return std::string();
}

awaitable<Said> act(remote::Connection& coordinator, cmd::ResetOffsets c, Wanted partitions, Numbers numbers) {
  OffsetCommitRequest request;
  request.group_id = c.group;
  request.generation_id_or_member_epoch = -1;  // as an administrator: refused while there are members
  auto& topic = request.topics.emplace_back();
  topic.name = c.topic;
  for (const std::int32_t p : partitions[c.topic]) {
    const PartitionNumbers* told_of = numbers_of(numbers, c.topic, p);
    const PartitionNumbers known = told_of == nullptr ? PartitionNumbers() : *told_of;
    auto& row = topic.partitions.emplace_back();
    row.partition_index = p;
    row.committed_offset = c.to == "earliest" ? known.start.v : known.high_watermark.v;
    if (row.committed_offset < 0) co_return Error{ErrorCode::OFFSET_NOT_AVAILABLE, Text::of("attach.error.offsets_unavailable"_msg, c.topic, p)};
  }
  const Result<OffsetCommitResponse> answer = co_await coordinator.ask<OffsetCommitResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics)
    for (const auto& p : t.partitions)
      if (p.error_code != 0) co_return told(p.error_code);
  co_return std::string();
}

}  // namespace

Result<BrokerId> whom_to_ask(const Command& command, const remote::Seen& seen, const Numbers& numbers) {
  if (const auto* c = get_if<cmd::DeleteRecords>(&command)) {
    const remote::SeenPartition* p = partition_in(seen, c->partition.topic, c->partition.partition);
    if (p == nullptr) return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("partition.error.not_found"_msg, c->partition.topic, c->partition.partition)};
    if (p->leader.v < 0) return Error{ErrorCode::LEADER_NOT_AVAILABLE, Text::of("partition.error.no_leader"_msg, c->partition.topic, c->partition.partition)};
    return p->leader;
  }
  if (const auto* c = get_if<cmd::ResetOffsets>(&command)) {
    const auto group = std::find_if(numbers.groups.begin(), numbers.groups.end(), [&](const api::GroupView& g) { return g.id == c->group; });
    if (group == numbers.groups.end()) return Error{ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Consumer group '{}' does not exist.", c->group)};
    if (!group->members.empty())
      return Error{ErrorCode::NON_EMPTY_GROUP, fmt::format("Assignments can only be reset if the group '{}' is inactive, but the current state is {}.", c->group, group->state)};
    if (!seen.topics.contains(c->topic)) return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("Topic '{}' does not exist as expected", c->topic)};
    return group->coordinator;
  }
  // With ZooKeeper a broker takes its own settings only.
  if (const auto* c = get_if<cmd::SetBroker>(&command); c != nullptr && c->broker && seen.brokers.contains(*c->broker) && seen.brokers.at(*c->broker).alive) return *c->broker;
  return seen.changes_by;
}

awaitable<Said> carry_out(remote::Connection& broker, Command command, const remote::Seen& seen, const Numbers& numbers) {
  if (const auto* c = get_if<cmd::TopicCreate>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::TopicAlter>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::TopicDelete>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::SetTopic>(&command)) co_return co_await set(broker, kTopicResource, c->name, c->key, c->value);
  if (const auto* c = get_if<cmd::SetGroup>(&command)) co_return co_await set(broker, kGroupResource, c->name, c->key, c->value);
  if (const auto* c = get_if<cmd::SetBroker>(&command)) {
    std::string whose;  // not chosen beside co_await: GCC 12 evaluates both sides there
    if (c->broker) whose = std::to_string(c->broker->v);
    co_return co_await set(broker, kBrokerResource, std::move(whose), c->key, c->value);
  }
  if (const auto* c = get_if<cmd::Elect>(&command)) co_return co_await act(broker, *c, seen);
  if (const auto* c = get_if<cmd::Reassign>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::DeleteRecords>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::ResetOffsets>(&command)) {
    Wanted all;
    for (std::size_t i = 0; i < seen.topics.at(c->topic)->partitions.size(); ++i) all[c->topic].push_back(static_cast<std::int32_t>(i));
    co_return co_await act(broker, *c, std::move(all), numbers);
  }
  co_return Error{ErrorCode::INVALID_REQUEST, "attach.error.command_unsupported"_msg};
}

}  // namespace hw::attach
