#include "core/attach/acts.h"

#include <map>

#include <fmt/format.h>

#include "core/tool_text/answers.h"
#include "core/attach/offset_reset.h"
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

constexpr std::int32_t kWaitMs = 30000;  // request.timeout.ms of Kafka's admin client
constexpr std::int32_t kTransitMs = 5000;  // for the broker's own REQUEST_TIMED_OUT to arrive
constexpr std::int8_t kSet = 0, kDelete = 1;

/// A request that was written may have been carried out, even if no response can be read.
template <class Response, class Request>
awaitable<Result<Response>> send_once(remote::Connection& broker, Request request) {
  const Status opened = co_await broker.open();
  if (!opened.ok()) co_return opened.error();
  broker.set_timeout(kWaitMs + kTransitMs);
  const std::int64_t sent_before = broker.asked();
  Result<Response> answer = co_await broker.ask<Response>(std::move(request));
  if (answer.ok() || broker.asked() == sent_before) co_return answer;
  co_return Error{ErrorCode::REQUEST_TIMED_OUT, answer.error().text};
}

/// Kafka also returns these after it has written a change, when it loses the leadership or cannot replicate in time.
bool leaves_outcome_unknown(ErrorCode code) {
  return code == ErrorCode::REQUEST_TIMED_OUT || code == ErrorCode::NOT_LEADER_OR_FOLLOWER || code == ErrorCode::NOT_COORDINATOR ||
         code == ErrorCode::COORDINATOR_NOT_AVAILABLE;
}

/// Kafka applies a request partition by partition, so an error must also say where it succeeded.
class PartitionResults {
 public:
  void add(const std::string& topic, std::int32_t partition, const Error& error) { results_[{topic, partition}] = error; }
  /// "a-0,a-1"
  std::string succeeded() const {
    std::string out;
    for (const auto& [where, error] : results_)
      if (error.code == ErrorCode::NONE) out += fmt::format("{}{}-{}", out.empty() ? "" : ",", where.first, where.second);
    return out;
  }
  /// `harmless` is no failure if another partition succeeded.
  Status status(ErrorCode harmless = ErrorCode::NONE) const {
    const std::string applied = succeeded();
    std::map<std::string, std::string> failed;  // partitions by error text
    Error last;
    for (const auto& [where, error] : results_) {
      if (error.code == ErrorCode::NONE || (error.code == harmless && !applied.empty())) continue;
      if (leaves_outcome_unknown(error.code)) return error;
      std::string& list = failed[error.text.english()];
      list += fmt::format("{}{}-{}", list.empty() ? "" : ",", where.first, where.second);
      last = error;
    }
    if (failed.empty()) return Done{};
    if (failed.size() == 1 && applied.empty()) return last;
    std::string reasons;
    for (const auto& [reason, list] : failed) reasons += fmt::format("{}{}: {}", reasons.empty() ? "" : " ", list, reason);
    if (applied.empty()) return Error{last.code, reasons};
    return Error{last.code, Text::of("attach.error.partly_applied"_msg, applied, reasons)};
  }

 private:
  std::map<std::pair<std::string, std::int32_t>, Error> results_;
};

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
  const Result<CreateTopicsResponse> answer = co_await send_once<CreateTopicsResponse>(broker, std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics) {
    if (c.if_not_exists && t.error_code == static_cast<std::int16_t>(ErrorCode::TOPIC_ALREADY_EXISTS)) co_return std::string();
    if (t.error_code != 0) co_return told(t.error_code, t.error_message);
  }
  co_return fmt::format("Created topic {}.", c.name);
}

awaitable<Said> act(remote::Connection& broker, cmd::TopicAlter c) {
  CreatePartitionsRequest request;
  request.timeout_ms = kWaitMs;
  auto& topic = request.topics.emplace_back();
  topic.name = c.name;
  topic.count = static_cast<std::int32_t>(c.partitions);
  topic.assignments.reset();
  const Result<CreatePartitionsResponse> answer = co_await send_once<CreatePartitionsResponse>(broker, std::move(request));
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
  const Result<DeleteTopicsResponse> answer = co_await send_once<DeleteTopicsResponse>(broker, std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().responses)
    if (t.error_code != 0) co_return told(t.error_code, t.error_message);
  co_return std::string();
}

/// The broker applies all settings of one request or none.
awaitable<Said> set(remote::Connection& broker, const ConfigChange& configs) {
  IncrementalAlterConfigsRequest request;
  auto& resource = request.resources.emplace_back();
  resource.resource_type = configs.type;
  resource.resource_name = configs.name;
  for (const auto& [key, value] : configs.settings) resource.configs.push_back({key, value ? kSet : kDelete, value, {}});
  const Result<IncrementalAlterConfigsResponse> answer = co_await send_once<IncrementalAlterConfigsResponse>(broker, std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& r : answer.value().responses)
    if (r.error_code != 0) co_return told(r.error_code, r.error_message);
  const std::string& of = configs.name;
  if (configs.type == ConfigChange::topic) co_return fmt::format("Completed updating config for topic {}.", of);
  if (configs.type == ConfigChange::group) co_return fmt::format("Completed updating config for group {}.", of);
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
    if (c.partition) topic.partitions.push_back(*c.partition);
    else
      for (std::int32_t p = 0, count = partition_count(seen, *c.topic); p < count; ++p) topic.partitions.push_back(p);
  }
  const Result<ElectLeadersResponse> answer = co_await send_once<ElectLeadersResponse>(broker, std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return told(answer.value().error_code);
  std::map<std::pair<std::string, std::int32_t>, Error> results;  // a broker tells them in any order
  for (const auto& t : answer.value().replica_election_results)
    for (const auto& p : t.partition_result) {
      const Error error = told(p.error_code, p.error_message);
      if (leaves_outcome_unknown(error.code)) co_return error;
      if (c.topic || error.code != ErrorCode::ELECTION_NOT_NEEDED) results[{t.topic, p.partition_id}] = error;
    }
  std::vector<api::Elected> elected;
  for (const auto& [where, error] : results) elected.push_back({fmt::format("{}-{}", where.first, where.second), error});
  co_return api::election_text(c.kind, elected);
}

awaitable<Said> reassign_partitions(remote::Connection& broker, const std::vector<Command>& plan) {
  std::map<std::string, std::vector<cmd::Reassign>> by_topic;
  for (const Command& command : plan) {
    const cmd::Reassign& move = *get_if<cmd::Reassign>(&command);
    by_topic[move.partition.topic].push_back(move);
  }
  AlterPartitionReassignmentsRequest request;
  request.timeout_ms = kWaitMs;
  for (const auto& [name, moves] : by_topic) {
    auto& topic = request.topics.emplace_back();
    topic.name = name;
    for (const cmd::Reassign& move : moves) {
      auto& partition = topic.partitions.emplace_back();
      partition.partition_index = move.partition.partition;
      if (!move.replicas.empty()) partition.replicas = numbers_of(move.replicas);
    }
  }
  const Result<AlterPartitionReassignmentsResponse> answer = co_await send_once<AlterPartitionReassignmentsResponse>(broker, std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return told(answer.value().error_code, answer.value().error_message);
  PartitionResults results;
  for (const auto& t : answer.value().responses)
    for (const auto& p : t.partitions) results.add(t.name, p.partition_index, told(p.error_code, p.error_message));
  // Part of a plan may have completed before it is cancelled.
  if (const Status all = results.status(ErrorCode::NO_REASSIGNMENT_IN_PROGRESS); !all.ok()) co_return all.error();
  const std::string names = results.succeeded();
  const char* plural = names.find(',') == std::string::npos ? "" : "s";
  if (get_if<cmd::Reassign>(&plan.front())->replicas.empty()) co_return fmt::format("Successfully cancelled partition reassignment{} for: {}", plural, names);
  co_return fmt::format("Successfully started partition reassignment{} for {}", plural, names);
}

awaitable<Said> act(remote::Connection& leader, cmd::DeleteRecords c) {
  DeleteRecordsRequest request;
  request.timeout_ms = kWaitMs;
  auto& topic = request.topics.emplace_back();
  topic.name = c.partition.topic;
  auto& partition = topic.partitions.emplace_back();
  partition.partition_index = c.partition.partition;
  partition.offset = c.before;
  const Result<DeleteRecordsResponse> answer = co_await send_once<DeleteRecordsResponse>(leader, std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics)
    for (const auto& p : t.partitions)
      if (p.error_code != 0) co_return told(p.error_code);
  co_return std::string();
}

awaitable<Said> act(remote::Connection& coordinator, cmd::ResetOffsets c, const PartitionOffsets& offsets) {
  OffsetCommitRequest request;
  request.group_id = c.group;
  request.generation_id_or_member_epoch = -1;  // as an administrator: refused while there are members
  auto& topic = request.topics.emplace_back();
  topic.name = c.topic;
  for (const auto& [partition, offset] : offsets) {
    auto& row = topic.partitions.emplace_back();
    row.partition_index = partition;
    row.committed_offset = offset;
  }
  const Result<OffsetCommitResponse> answer = co_await send_once<OffsetCommitResponse>(coordinator, std::move(request));
  if (!answer.ok()) co_return answer.error();
  PartitionResults results;
  for (const auto& t : answer.value().topics)
    for (const auto& p : t.partitions) results.add(t.name, p.partition_index, told(p.error_code));
  if (const Status all = results.status(); !all.ok()) co_return all.error();
  co_return new_offsets_table(c, offsets);
}

awaitable<Said> send_request_for(const AdminChange& change) {
  remote::Connection& broker = *change.broker;
  const Command& command = change.commands.front();
  if (const auto* c = get_if<cmd::TopicCreate>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::TopicAlter>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::TopicDelete>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::Elect>(&command)) co_return co_await act(broker, *c, change.metadata);
  if (const auto* c = get_if<cmd::DeleteRecords>(&command)) co_return co_await act(broker, *c);
  if (const auto* c = get_if<cmd::ResetOffsets>(&command)) co_return co_await act(broker, *c, change.offsets);
  if (holds_alternative<cmd::Reassign>(command)) co_return co_await reassign_partitions(broker, change.commands);
  const std::optional<ConfigChange> configs = config_change_of(change.commands);
  if (configs) co_return co_await set(broker, *configs);
  co_return Error{ErrorCode::INVALID_REQUEST, "attach.error.command_unsupported"_msg};
}

}  // namespace

awaitable<Said> send_change(const AdminChange& change) {
  Said said = co_await send_request_for(change);
  if (said.ok() || !leaves_outcome_unknown(said.error().code)) co_return said;
  co_return Error{ErrorCode::REQUEST_TIMED_OUT, said.error().text};
}

}  // namespace hw::attach
