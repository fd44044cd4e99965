// ApiVersions and Metadata (KafkaApis.handleApiVersionsRequest, handleTopicMetadataRequest).
#include <array>
#include <set>
#include <string_view>

#include "core/base/search.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/apis/shared/features.h"
#include "core/cluster/apis/shared/named_controller.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/broker/broker_requests.h"
#include "core/protocol/generated/cluster.h"

namespace hw::wire {
namespace {

using protocol::MetadataRequest;
using protocol::MetadataResponse;

MetadataResponse::Topic describe_topic(const World& world, const Broker& broker, const Topic& topic) {
  MetadataResponse::Topic out;
  out.name = topic.name;
  out.topic_id = uuid_of(topic);
  out.is_internal = topic.internal;
  for (std::size_t i = 0; i < topic.slots.size(); ++i) {
    const PartitionState* s = world.meta.state_seen(topic.slots[i], broker.applied);
    if (s == nullptr) break;
    MetadataResponse::Topic::Partition part;
    part.partition_index = static_cast<std::int32_t>(i);
    part.leader_id = s->leader.v;
    part.leader_epoch = s->leader_epoch.v;
    for (BrokerId id : s->replicas) {
      part.replica_nodes.push_back(id.v);
      if (!world.meta.alive_seen(id, broker.applied) || world.meta.in_offline_dir(id, topic.slots[i], broker.applied)) part.offline_replicas.push_back(id.v);
    }
    for (BrokerId id : s->isr) part.isr_nodes.push_back(id.v);
    if (s->leader.v < 0 || !world.meta.alive_seen(s->leader, broker.applied)) {
      part.error_code = code(ErrorCode::LEADER_NOT_AVAILABLE);
      part.leader_id = -1;
    }
    out.partitions.push_back(std::move(part));
  }
  return out;
}

// Topics are asked for by ids or by names: one id, and the names do not count.
bool asks_by_id(const MetadataRequest& request) {
  return request.topics && any_of(*request.topics, [](const auto& t) { return !t.topic_id.is_zero(); });
}

// What is wrong with the request as a whole. Ids stand in answers since version 10 and in requests that brokers take since 12.
ErrorCode refusal(const MetadataRequest& request, std::int16_t version) {
  if (!request.topics) return ErrorCode::NONE;
  const bool by_id = asks_by_id(request);
  const bool nameless = any_of(*request.topics, [](const auto& t) { return !t.name; });
  if (version < 12) return by_id || nameless ? ErrorCode::INVALID_REQUEST : ErrorCode::NONE;
  return nameless && !by_id ? ErrorCode::UNKNOWN_SERVER_ERROR : ErrorCode::NONE;
}

MetadataResponse refuse(const MetadataRequest& request, ErrorCode error) {
  MetadataResponse out;
  for (const MetadataRequest::Topic& asked : *request.topics) {
    auto& topic = out.topics.emplace_back();
    topic.name = asked.name.value_or("");
    topic.topic_id = asked.topic_id;
    topic.error_code = code(error);
  }
  return out;
}

MetadataResponse::Topic describe_asked(World& world, Broker& broker, const MetadataRequest::Topic& asked, bool allow_create) {
  MetadataResponse::Topic out;
  if (!asked.topic_id.is_zero()) {
    if (const Topic* topic = find_topic(world, broker, asked.topic_id)) return describe_topic(world, broker, *topic);
    out.name.reset();
    out.topic_id = asked.topic_id;
    out.error_code = code(ErrorCode::UNKNOWN_TOPIC_ID);
    return out;
  }
  if (const Topic* topic = find_topic(world, broker, *asked.name)) return describe_topic(world, broker, *topic);
  out.name = asked.name;
  out.error_code = code(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
  if (!check_topic_name(*asked.name)) {
    out.error_code = code(ErrorCode::INVALID_TOPIC_EXCEPTION);
  } else if (allow_create && world.config.auto_create && world.meta.find(*asked.name) == nullptr) {
    requests::auto_create(world, broker, *asked.name);
  }
  return out;
}

}  // namespace

static void metadata(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<MetadataRequest>();
  if (const ErrorCode error = refusal(request, caller.version()); error != ErrorCode::NONE)
    return reply(world, caller, refuse(request, error));
  MetadataResponse out;
  for (const BrokerRegistration& b : world.meta.brokers) {
    auto endpoint = world.external.endpoints.find(b.id);
    if (!world.meta.alive_seen(b.id, broker.applied) || endpoint == world.external.endpoints.end()) continue;
    out.brokers.push_back(broker_row<MetadataResponse::Broker>(b.id, endpoint->second, b.rack));
  }
  out.cluster_id = world.external.cluster_id;
  out.controller_id = named_controller(world, broker, caller);
  // No topics asked for means all of them: an empty list in version 0, null since (KIP-4).
  const bool all = !request.topics || (caller.version() == 0 && request.topics->empty());
  if (all) {
    for (const Topic& topic : world.meta.topics())
      if (world.meta.topic_seen(topic, broker.applied)) out.topics.push_back(describe_topic(world, broker, topic));
  } else {
    const bool by_id = asks_by_id(request), allow_create = request.allow_auto_topic_creation || caller.version() < 4;
    std::set<std::pair<std::string_view, std::array<std::uint8_t, 16>>> told;  // each is answered once
    for (const MetadataRequest::Topic& asked : *request.topics) {
      if (by_id == asked.topic_id.is_zero()) continue;
      const std::string_view name = by_id ? std::string_view() : std::string_view(*asked.name);
      if (told.emplace(name, asked.topic_id.bytes).second) out.topics.push_back(describe_asked(world, broker, asked, allow_create));
    }
  }
  if (request.include_topic_authorized_operations)
    for (auto& topic : out.topics)
      if (topic.name) topic.topic_authorized_operations = kTopicOperations;
  if (request.include_cluster_authorized_operations) out.cluster_authorized_operations = kClusterOperations;
  reply(world, caller, std::move(out));
}

// A client may say which broker of which cluster it means: both or neither (KIP-1242).
static ErrorCode check_meant(const World& world, const Broker& broker, const protocol::ApiVersionsRequest& request) {
  if (!request.cluster_id && request.node_id == -1) return ErrorCode::NONE;
  if (!request.cluster_id || request.node_id == -1) return ErrorCode::INVALID_REQUEST;
  return *request.cluster_id == world.external.cluster_id && request.node_id == broker.id.v ? ErrorCode::NONE : ErrorCode::REBOOTSTRAP_REQUIRED;
}

static void api_versions(World& world, Broker& broker, const Caller& caller) {
  protocol::ApiVersionsResponse out;
  if (caller.version() >= 3 && !clients::names_itself(caller.body<protocol::ApiVersionsRequest>())) {
    out.error_code = code(ErrorCode::INVALID_REQUEST);
    return reply(world, caller, std::move(out));
  }
  if (caller.version() >= 5) out.error_code = code(check_meant(world, broker, caller.body<protocol::ApiVersionsRequest>()));
  if (out.error_code != 0) return reply(world, caller, std::move(out));
  for (const protocol::ApiInfo& api : protocol::all_apis()) {
    if (const auto served = served_versions(api, world.preset)) out.api_keys.push_back({static_cast<std::int16_t>(api.key), api.advertised_from, served->to, {}});
  }
  out.finalized_features_epoch = world.meta.offset().v;
  for (const Feature& feature : features(world)) {
    // Before version 4 a client could not read a lowest version of 0 (KAFKA-17011).
    if (feature.from > 0 || caller.version() >= 4) out.supported_features.push_back({feature.name, feature.from, feature.to, {}});
    if (feature.level > 0) out.finalized_features.push_back({feature.name, feature.level, feature.level, {}});
  }
  reply(world, caller, std::move(out));
}

constexpr Rows kClusterRows = {
    {.api = ApiKey::metadata, .at_broker = metadata,
        .served = {{4, {0, 8}}, {5, {1, 0}}, {6, {2, 0}}, {7, {2, 1}}, {8, {2, 3}}, {9, {2, 4}}, {11, {2, 8}}, {12, {3, 1}},
                   {13, {4, 0}}}},
    {.api = ApiKey::api_versions, .at_broker = api_versions, .note = clients::note_software,
        .served = {{1, {0, 8}}, {2, {2, 0}}, {3, {2, 4}}, {4, {3, 9}}, {5, {4, 4}}}},
};

}  // namespace hw::wire
