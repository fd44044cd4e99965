#include "core/remote/survey.h"

#include <algorithm>
#include <set>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/configs.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/topics.h"
#include "core/remote/connection.h"

namespace hw::remote {
namespace {

using namespace protocol;
using boost::asio::awaitable;

constexpr std::size_t kTopicsAtOnce = 500;
constexpr std::int8_t kTopicResource = 2, kOfTopic = 1;  // ConfigResource.Type, DescribeConfigsResponse's DYNAMIC_TOPIC_CONFIG

std::vector<BrokerId> brokers_of(const std::vector<std::int32_t>& ids) {
  std::vector<BrokerId> out;
  out.reserve(ids.size());
  for (const std::int32_t id : ids) out.emplace_back(id);
  return out;
}

/// Shares the old one where nothing is new.
void put(Seen& seen, SeenTopic topic) {
  SeenTopicRef& place = seen.topics[topic.name];
  if (!place || *place != topic) place = std::make_shared<const SeenTopic>(std::move(topic));
}

SeenTopic topic_of(const MetadataResponse::Topic& t, const SeenTopic* before, std::string id) {
  SeenTopic out;
  out.settings_known = false;
  if (before != nullptr) out = *before;
  out.name = t.name.value_or("");
  if (before == nullptr || !id.empty()) out.id = std::move(id);
  out.internal = t.is_internal;
  std::size_t count = 0;
  for (const auto& p : t.partitions) count = std::max(count, static_cast<std::size_t>(std::clamp(p.partition_index, -1, 1 << 20)) + 1);
  out.partitions.resize(count);
  for (const auto& p : t.partitions) {
    if (p.partition_index < 0 || static_cast<std::size_t>(p.partition_index) >= count) continue;
    SeenPartition& row = out.partitions[static_cast<std::size_t>(p.partition_index)];
    // A broker that was paused or cut off reports an older state. Without a topic id, the topic may have been created again.
    if (p.leader_epoch >= 0 && p.leader_epoch < row.epoch.v && before != nullptr && !out.id.empty() && out.id == before->id) continue;
    row.leader = BrokerId{std::max(-1, p.leader_id)};
    row.epoch = LeaderEpoch{p.leader_epoch};
    row.replicas = brokers_of(p.replica_nodes);
    row.isr = brokers_of(p.isr_nodes);
    row.offline = brokers_of(p.offline_replicas);
    if (row.isr.size() >= row.replicas.size()) row.elr.clear(), row.last_known_elr.clear();
  }
  return out;
}

/// Whether a value that a topic inherits from its brokers changes what the loss of a broker does.
bool decides_failover(const std::string& key, const std::string& value) {
  return (key == "min.insync.replicas" && value != "1") || (key == "unclean.leader.election.enable" && value != "false");
}

/// Whoever answers with the same place again would be asked without end.
bool leads_on(const auto& from, const auto& to) { return std::pair(to.topic_name, to.partition_index) > std::pair(from.topic_name, from.partition_index); }

/// Brokers that replicas name and nobody lists are there, and gone.
void follow_brokers(const MetadataResponse& answer, Seen& seen) {
  std::set<BrokerId> alive;
  for (const auto& b : answer.brokers) {
    alive.insert(BrokerId{b.node_id});
    seen.brokers[BrokerId{b.node_id}] = {BrokerId{b.node_id}, {b.host, static_cast<std::uint16_t>(b.port)}, b.rack.value_or(""), true};
  }
  std::set<BrokerId> named;
  for (const auto& [name, t] : seen.topics)
    for (const SeenPartition& p : t->partitions) named.insert(p.replicas.begin(), p.replicas.end());
  for (const BrokerId id : named) {
    SeenBroker& b = seen.brokers[id];
    b.id = id;
    b.alive = alive.contains(id);
  }
  seen.offline_replicas.clear();
  for (const auto& t : answer.topics)
    for (const auto& p : t.partitions)
      for (const std::int32_t id : p.offline_replicas)
        if (alive.contains(BrokerId{id})) ++seen.offline_replicas[BrokerId{id}];
  std::erase_if(seen.brokers, [&](const auto& b) { return !alive.contains(b.first) && !named.contains(b.first); });
}

}  // namespace

std::vector<std::string> names_in(const Seen& seen) {
  std::vector<std::string> out;
  out.reserve(seen.topics.size());
  for (const auto& [name, topic] : seen.topics) out.push_back(name);
  return out;
}

awaitable<Status> see_cluster(Connection& broker, std::optional<std::vector<std::string>> names, Seen& seen) {
  MetadataRequest request;
  request.allow_auto_topic_creation = false;
  request.topics.reset();
  if (names) {
    request.topics.emplace();
    for (const std::string& name : *names) request.topics->emplace_back().name = name;
  }
  const Result<MetadataResponse> answer = co_await broker.ask<MetadataResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  seen.changes_by = BrokerId{answer.value().controller_id};
  if (answer.value().cluster_id) seen.cluster_id = *answer.value().cluster_id;
  std::set<std::string> there;
  for (const auto& t : answer.value().topics) {
    if (!t.name) continue;
    const auto before = seen.topics.find(*t.name);
    const auto code = static_cast<ErrorCode>(t.error_code);
    // Without a right to see it nobody knows whether it is there; what was seen stays.
    if (code == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION || t.partitions.empty()) {
      if (code == ErrorCode::TOPIC_AUTHORIZATION_FAILED) there.insert(*t.name);
      continue;
    }
    there.insert(*t.name);
    put(seen, topic_of(t, before == seen.topics.end() ? nullptr : before->second.get(), t.topic_id.is_zero() ? "" : t.topic_id.text()));
  }
  if (names) {
    for (const std::string& name : *names)
      if (!there.contains(name)) seen.topics.erase(name);
  } else {
    std::erase_if(seen.topics, [&](const auto& t) { return !there.contains(t.first); });
  }
  follow_brokers(answer.value(), seen);
  co_return Done{};
}

awaitable<Status> see_settings(Connection& broker, std::vector<std::string> names, Seen& seen) {
  std::optional<Error> refused;
  for (std::size_t from = 0; from < names.size(); from += kTopicsAtOnce) {
    DescribeConfigsRequest request;
    for (std::size_t i = from; i < std::min(names.size(), from + kTopicsAtOnce); ++i) {
      auto& one = request.resources.emplace_back();
      one.resource_type = kTopicResource;
      one.resource_name = names[i];
      one.configuration_keys.reset();
    }
    const Result<DescribeConfigsResponse> answer = co_await broker.ask<DescribeConfigsResponse>(std::move(request));
    if (!answer.ok()) co_return answer.error();
    for (const auto& resource : answer.value().results) {
      if (resource.error_code != 0) refused = told(resource.error_code);
      const auto place = seen.topics.find(resource.resource_name);
      if (place == seen.topics.end() || resource.error_code != 0) continue;
      SeenTopic topic = *place->second;
      topic.settings.clear();
      topic.settings_known = true;
      for (const auto& config : resource.configs)
        if (config.value && (config.config_source == kOfTopic || decides_failover(config.name, *config.value))) topic.settings[config.name] = *config.value;
      put(seen, std::move(topic));
    }
  }
  if (refused) co_return *refused;
  co_return Done{};
}

awaitable<Status> see_eligible(Connection& broker, Seen& seen) {
  DescribeTopicPartitionsRequest request;
  for (const auto& [name, t] : seen.topics)
    if (any_of(t->partitions, [](const SeenPartition& p) { return p.isr.size() < p.replicas.size(); }))
      request.topics.emplace_back().name = name;
  const Status opened = co_await broker.open();
  if (!opened.ok()) co_return opened.error();
  if (request.topics.empty() || broker.version_of(DescribeTopicPartitionsRequest::kMessage.api_key) < 0) co_return Done{};
  for (;;) {
    const Result<DescribeTopicPartitionsResponse> answer = co_await broker.ask<DescribeTopicPartitionsResponse>(request);
    if (!answer.ok()) co_return answer.error();
    for (const auto& t : answer.value().topics) {
      const auto place = seen.topics.find(t.name.value_or(""));
      if (place == seen.topics.end()) continue;
      SeenTopic topic = *place->second;
      for (const auto& p : t.partitions) {
        if (p.partition_index < 0 || static_cast<std::size_t>(p.partition_index) >= topic.partitions.size()) continue;
        SeenPartition& row = topic.partitions[static_cast<std::size_t>(p.partition_index)];
        row.elr = brokers_of(p.eligible_leader_replicas.value_or(std::vector<std::int32_t>()));
        row.last_known_elr = brokers_of(p.last_known_elr.value_or(std::vector<std::int32_t>()));
      }
      put(seen, std::move(topic));
    }
    const auto& next = answer.value().next_cursor;
    if (!next || (request.cursor && !leads_on(*request.cursor, *next))) co_return Done{};
    request.cursor = DescribeTopicPartitionsRequest::PageCursor();
    request.cursor->topic_name = next->topic_name;
    request.cursor->partition_index = next->partition_index;
  }
}

awaitable<Status> see_moving(Connection& broker, Seen& seen) {
  const Status opened = co_await broker.open();
  if (!opened.ok()) co_return opened.error();
  if (broker.version_of(ListPartitionReassignmentsRequest::kMessage.api_key) < 0) co_return Done{};
  const Result<ListPartitionReassignmentsResponse> answer = co_await broker.ask<ListPartitionReassignmentsResponse>(ListPartitionReassignmentsRequest{});
  if (!answer.ok()) co_return answer.error();
  // Before KRaft only the controller knows.
  if (answer.value().error_code != 0) co_return told(answer.value().error_code);
  std::map<std::string, SeenTopic> changed;
  for (const auto& [name, t] : seen.topics)
    if (any_of(t->partitions, [](const SeenPartition& p) { return !p.adding.empty() || !p.removing.empty(); })) {
      SeenTopic& topic = changed[name] = *t;
      for (SeenPartition& p : topic.partitions) p.adding.clear(), p.removing.clear();
    }
  for (const auto& t : answer.value().topics) {
    const auto place = seen.topics.find(t.name);
    if (place == seen.topics.end()) continue;
    SeenTopic& topic = changed.try_emplace(t.name, *place->second).first->second;
    for (const auto& p : t.partitions) {
      if (p.partition_index < 0 || static_cast<std::size_t>(p.partition_index) >= topic.partitions.size()) continue;
      topic.partitions[static_cast<std::size_t>(p.partition_index)].adding = brokers_of(p.adding_replicas);
      topic.partitions[static_cast<std::size_t>(p.partition_index)].removing = brokers_of(p.removing_replicas);
    }
  }
  for (auto& [name, topic] : changed) put(seen, std::move(topic));
  co_return Done{};
}

awaitable<Result<QuorumPulse>> see_quorum(Connection& broker, Seen& seen) {
  DescribeQuorumRequest request;
  auto& topic = request.topics.emplace_back();
  topic.topic_name = "__cluster_metadata";
  topic.partitions.emplace_back().partition_index = 0;
  const Result<DescribeQuorumResponse> answer = co_await broker.ask<DescribeQuorumResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return told(answer.value().error_code);
  if (answer.value().topics.empty() || answer.value().topics[0].partitions.empty()) co_return Error{ErrorCode::UNKNOWN_SERVER_ERROR, "attach.error.empty_quorum_response"_msg};
  const auto& p = answer.value().topics[0].partitions[0];
  if (p.error_code != 0) co_return told(p.error_code);
  seen.controller = p.leader_id;
  seen.voters.clear();
  for (const auto& voter : p.current_voters) seen.voters.push_back(voter.replica_id);
  std::sort(seen.voters.begin(), seen.voters.end());
  std::int64_t newest_fetch_ms = -1;  // stays so before Kafka 3.4, which reports no times
  for (const auto& voter : p.current_voters) newest_fetch_ms = std::max(newest_fetch_ms, voter.last_fetch_timestamp);
  seen.silent_voters.clear();
  for (const auto& voter : p.current_voters)
    if (voter.replica_id != p.leader_id && newest_fetch_ms >= 0 && (voter.last_fetch_timestamp < 0 || newest_fetch_ms - voter.last_fetch_timestamp > kSilentAfterMs))
      seen.silent_voters.push_back(voter.replica_id);
  co_return QuorumPulse{p.high_watermark};
}

}  // namespace hw::remote
