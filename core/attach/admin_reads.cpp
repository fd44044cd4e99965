#include "core/attach/admin_reads.h"

#include <set>

#include <fmt/format.h>

#include "core/attach/watcher.h"
#include "core/base/search.h"
#include "core/protocol/generated/configs.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/logs.h"
#include "core/protocol/generated/topics.h"
#include "core/remote/connection.h"
#include "core/remote/survey.h"

namespace hw::attach {
namespace {

using boost::asio::awaitable;

/// A poll may give up early and ask another broker. A change fails if one of its reads does, so these wait longer.
constexpr std::int32_t kAdminReadTimeoutMs = 10000;

/// The topics that `commands` name, or nothing if they cover all topics.
std::optional<std::vector<std::string>> topics_named_by(const std::vector<Command>& commands) {
  std::set<std::string> names;
  for (const Command& command : commands) {
    if (const auto* c = get_if<cmd::TopicCreate>(&command)) names.insert(c->name);
    if (const auto* c = get_if<cmd::TopicAlter>(&command)) names.insert(c->name);
    if (const auto* c = get_if<cmd::TopicDelete>(&command)) names.insert(c->name);
    if (const auto* c = get_if<cmd::Reassign>(&command)) names.insert(c->partition.topic);
    if (const auto* c = get_if<cmd::DeleteRecords>(&command)) names.insert(c->partition.topic);
    if (const auto* c = get_if<cmd::ResetOffsets>(&command)) names.insert(c->topic);
    if (const auto* c = get_if<cmd::Elect>(&command)) {
      if (!c->topic) return std::nullopt;
      names.insert(*c->topic);
    }
  }
  return std::vector<std::string>(names.begin(), names.end());
}

/// The ConfigSource of the settings that were set on `resource` itself.
std::int8_t dynamic_source_of(const ConfigChange& resource) {
  enum Source : std::int8_t { dynamic_topic = 1, dynamic_broker = 2, dynamic_default_broker = 3, dynamic_group = 8 };
  if (resource.type == ConfigChange::topic) return dynamic_topic;
  if (resource.type == ConfigChange::group) return dynamic_group;
  return resource.name.empty() ? dynamic_default_broker : dynamic_broker;
}

using PartitionsByLeader = std::map<BrokerId, std::vector<std::int32_t>>;

Result<PartitionsByLeader> partitions_by_leader(const remote::Seen& metadata, const std::string& topic,
                                                std::optional<std::int32_t> only) {
  if (only && partition_in(metadata, topic, *only) == nullptr) {
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("partition.error.not_found"_msg, topic, *only)};
  }
  if (!metadata.topics.contains(topic)) {
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("Topic '{}' does not exist as expected", topic)};
  }
  PartitionsByLeader out;
  for (std::int32_t number = 0; const remote::SeenPartition* partition = partition_in(metadata, topic, number); ++number) {
    if (only && number != *only) continue;
    if (partition->leader == kNoBroker) {
      return Error{ErrorCode::LEADER_NOT_AVAILABLE, Text::of("partition.error.no_leader"_msg, topic, number)};
    }
    out[partition->leader].push_back(number);
  }
  return out;
}

awaitable<Status> add_leader_offsets(remote::Connection& leader, const std::string& topic,
                                     const std::vector<std::int32_t>& partitions, std::int64_t timestamp,
                                     PartitionOffsets& offsets) {
  protocol::ListOffsetsRequest request = remote::offsets_request({{topic, partitions}}, timestamp);
  request.timeout_ms = kAdminReadTimeoutMs;
  const auto response = co_await leader.ask<protocol::ListOffsetsResponse>(std::move(request));
  if (!response.ok()) co_return response.error();
  for (const auto& t : response.value().topics) {
    for (const auto& p : t.partitions) {
      if (p.error_code != 0) {
        const Error error = remote::told(p.error_code);
        const Text what = Text::of("attach.error.offsets_unavailable"_msg, topic, p.partition_index);
        co_return Error{error.code, Text::of("{0}: {1}"_msg, what, error.text)};
      }
      if (p.offset >= 0 || timestamp >= 0) offsets[p.partition_index] = p.offset;
    }
  }
  for (const std::int32_t partition : partitions) {
    if (offsets.contains(partition)) continue;
    co_return Error{ErrorCode::OFFSET_NOT_AVAILABLE, Text::of("attach.error.offsets_unavailable"_msg, topic, partition)};
  }
  co_return Done{};
}

}  // namespace

std::optional<ConfigChange> config_change_of(const std::vector<Command>& commands) {
  ConfigChange out;
  const auto add = [&](ConfigChange::Type type, std::string name, const auto& setting) {
    out.type = type;
    out.name = std::move(name);
    out.settings.emplace_back(setting.key, setting.value);
  };
  for (const Command& command : commands) {
    if (const auto* c = get_if<cmd::SetTopic>(&command)) add(ConfigChange::topic, c->name, *c);
    if (const auto* c = get_if<cmd::SetGroup>(&command)) add(ConfigChange::group, c->name, *c);
    if (const auto* c = get_if<cmd::SetBroker>(&command))
      add(ConfigChange::broker, c->broker ? std::to_string(c->broker->v) : "", *c);
  }
  if (out.settings.empty()) return std::nullopt;
  return out;
}

awaitable<Result<AdminConnection>> admin_connection(Watcher& watcher, BrokerId id) {
  Result<AdminConnection> broker = co_await watcher.connection(id);
  if (broker.ok()) broker.value()->set_timeout(kAdminReadTimeoutMs);
  co_return broker;
}

awaitable<Result<AdminConnection>> controller_connection(Watcher& watcher, const remote::Seen& metadata) {
  Result<AdminConnection> broker = co_await admin_connection(watcher, metadata.changes_by);
  if (!broker.ok()) broker = co_await admin_connection(watcher, kNoBroker);
  co_return broker;
}

awaitable<Result<remote::Seen>> read_metadata_for(Watcher& watcher, const std::vector<Command>& commands) {
  const Result<AdminConnection> broker = co_await admin_connection(watcher, kNoBroker);
  if (!broker.ok()) co_return broker.error();
  remote::Seen metadata;
  std::optional<std::vector<std::string>> topics = topics_named_by(commands);
  const Status read = co_await remote::see_cluster(*broker.value(), std::move(topics), metadata);
  if (!read.ok()) co_return read.error();
  co_return metadata;
}

awaitable<Result<DynamicConfigs>> read_dynamic_configs(remote::Connection& broker, const ConfigChange& resource) {
  protocol::DescribeConfigsRequest request;
  auto& wanted = request.resources.emplace_back();
  wanted.resource_type = resource.type;
  wanted.resource_name = resource.name;
  wanted.configuration_keys.reset();
  const auto response = co_await broker.ask<protocol::DescribeConfigsResponse>(std::move(request));
  if (!response.ok()) co_return response.error();
  DynamicConfigs out;
  for (const auto& result : response.value().results) {
    if (result.error_code != 0) co_return remote::told(result.error_code, result.error_message);
    for (const auto& config : result.configs) {
      if (config.config_source == dynamic_source_of(resource)) out[config.name] = config.value;
    }
  }
  co_return out;
}

awaitable<Result<ReassignmentTargets>> read_reassignments(remote::Connection& controller) {
  protocol::ListPartitionReassignmentsRequest request;
  request.timeout_ms = kAdminReadTimeoutMs;
  const auto response = co_await controller.ask<protocol::ListPartitionReassignmentsResponse>(std::move(request));
  if (!response.ok()) co_return response.error();
  if (response.value().error_code != 0) co_return remote::told(response.value().error_code, response.value().error_message);
  ReassignmentTargets out;
  for (const auto& topic : response.value().topics) {
    for (const auto& partition : topic.partitions) {
      std::vector<BrokerId>& target = out[std::pair(topic.name, partition.partition_index)];
      for (const std::int32_t id : partition.replicas) {
        if (!is_among(partition.removing_replicas, id)) target.emplace_back(id);
      }
    }
  }
  co_return out;
}

awaitable<Result<PartitionOffsets>> read_offsets_at(Watcher& watcher, const remote::Seen& metadata, std::string topic,
                                                    std::optional<std::int32_t> partition, std::int64_t timestamp) {
  const Result<PartitionsByLeader> leaders = partitions_by_leader(metadata, topic, partition);
  if (!leaders.ok()) co_return leaders.error();
  PartitionOffsets offsets;
  for (const auto& led : leaders.value()) {
    const Result<AdminConnection> leader = co_await admin_connection(watcher, led.first);
    if (!leader.ok()) co_return leader.error();
    const Status added = co_await add_leader_offsets(*leader.value(), topic, led.second, timestamp, offsets);
    if (!added.ok()) co_return added.error();
  }
  co_return offsets;
}

}  // namespace hw::attach
