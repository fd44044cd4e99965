// What tools ask to look inside: brokers, partitions page by page, disks (KafkaApis, DescribeTopicPartitionsRequestHandler of Kafka 4.1; golden a-create-topic, c-min-insync).
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "core/cluster/apis/admin/admin.h"
#include "core/cluster/apis/shared/named_controller.h"
#include "core/cluster/model/internal_topics.h"
#include "core/cluster/world/views.h"
#include "core/cluster/world/world.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/inspect.h"

namespace hw::wire {
namespace {

using protocol::DescribeClusterRequest;
using protocol::DescribeClusterResponse;
using protocol::DescribeTopicPartitionsRequest;
using protocol::DescribeTopicPartitionsResponse;

// AclEntry.supportedOperations of topics and clusters, as bits: without an authorizer everything is allowed.
constexpr std::int8_t kBrokerEndpoint = 1, kControllerEndpoint = 2;

}  // namespace

std::optional<std::string> message_of(const Error& error) {
  if (error.code == ErrorCode::NONE || error.text.empty()) return std::nullopt;
  return error.text;
}

std::vector<BrokerId> broker_ids(const std::vector<std::int32_t>& ids) {
  std::vector<BrokerId> out;
  for (const std::int32_t id : ids) out.push_back(BrokerId{id});
  return out;
}

std::vector<std::int32_t> plain_ids(const std::vector<BrokerId>& ids) {
  std::vector<std::int32_t> out;
  for (const BrokerId id : ids) out.push_back(id.v);
  return out;
}

std::int32_t controller_id(const World& world) {
  std::int32_t id = 100;
  while (world.meta.broker(BrokerId{id}) != nullptr) ++id;
  return id;
}

static void describe_cluster(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<DescribeClusterRequest>();
  DescribeClusterResponse out;
  out.error_message.reset();
  if (request.endpoint_type != kBrokerEndpoint) {
    const bool controller = request.endpoint_type == kControllerEndpoint;
    const ErrorCode why = controller ? ErrorCode::MISMATCHED_ENDPOINT_TYPE : ErrorCode::UNSUPPORTED_ENDPOINT_TYPE;
    out.error_code = code(caller.version() == 0 ? ErrorCode::INVALID_REQUEST : why);
    out.error_message = controller ? "The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER"
                                   : fmt::format("Unsupported endpoint type {}", request.endpoint_type);
    return reply(world, caller, std::move(out));
  }
  out.endpoint_type = kBrokerEndpoint;
  out.cluster_id = world.external.cluster_id;
  for (const BrokerRegistration& b : world.meta.brokers) {
    auto endpoint = world.external.endpoints.find(b.id);
    const bool alive = world.meta.alive_seen(b.id, broker.applied);
    if (!b.registered || endpoint == world.external.endpoints.end() || (!alive && !request.include_fenced_brokers)) continue;
    auto node = broker_row<DescribeClusterResponse::Broker>(b.id, endpoint->second, b.rack);
    node.is_fenced = !alive;
    out.brokers.push_back(std::move(node));
  }
  out.controller_id = named_controller(world, broker, caller);
  if (request.include_cluster_authorized_operations) out.cluster_authorized_operations = kClusterOperations;
  reply(world, caller, std::move(out));
}

namespace {

DescribeTopicPartitionsResponse::Topic::Partition describe_partition(const World& world, const Broker& broker, std::int32_t index,
                                                                     Slot slot, const PartitionState& s) {
  DescribeTopicPartitionsResponse::Topic::Partition part;
  part.partition_index = index;
  part.leader_id = s.leader.v >= 0 && world.meta.alive_seen(s.leader, broker.applied) ? s.leader.v : -1;
  part.leader_epoch = s.leader_epoch.v;
  part.replica_nodes = plain_ids(s.replicas);
  part.isr_nodes = plain_ids(s.isr);
  part.eligible_leader_replicas = plain_ids(s.elr);
  part.last_known_elr = plain_ids(s.last_known_elr);
  for (BrokerId id : s.replicas)
    if (!world.meta.alive_seen(id, broker.applied) || world.meta.in_offline_dir(id, slot, broker.applied)) part.offline_replicas.push_back(id.v);
  return part;
}

// Pages of an answer: at most so many partitions, and where the next one begins.
class Pages {
 public:
  Pages(const World& world, const Broker& broker, const DescribeTopicPartitionsRequest& request)
      : world_(world), broker_(broker), request_(request), left_(std::clamp(request.response_partition_limit, 1, most_of(world))) {}

  DescribeTopicPartitionsResponse take(const std::set<std::string>& names) {
    const bool all = request_.topics.empty();
    for (const std::string& name : names) {
      if (left_ == 0) {
        out_.next_cursor = {name, 0, {}};
        break;
      }
      const Topic* topic = find_topic(world_, broker_, name);
      if (topic == nullptr) {
        if (!all) put_unknown(name);
      } else if (!put(*topic)) {
        break;
      }
    }
    return std::move(out_);
  }

 private:
  static std::int32_t most_of(const World& world) {
    return static_cast<std::int32_t>(config_number(broker_configs(), world.static_settings, "max.request.partition.size.limit"));
  }

  void put_unknown(const std::string& name) {
    DescribeTopicPartitionsResponse::Topic row;
    row.name = name;
    row.error_code = code(check_topic_name(name) ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : ErrorCode::INVALID_TOPIC_EXCEPTION);
    row.is_internal = is_internal_topic(name);
    row.topic_authorized_operations = kTopicOperations;
    out_.topics.push_back(std::move(row));
  }

  // False if the page is full.
  bool put(const Topic& topic) {
    DescribeTopicPartitionsResponse::Topic row;
    row.name = topic.name;
    row.topic_id = uuid_of(topic);
    row.is_internal = topic.internal;
    row.topic_authorized_operations = kTopicOperations;
    const auto count = static_cast<std::int32_t>(topic.slots.size());
    std::int32_t p = request_.cursor && request_.cursor->topic_name == topic.name ? request_.cursor->partition_index : 0;
    for (; p < count && left_ > 0; ++p) {
      const PartitionState* s = world_.meta.state_seen(topic.slots[static_cast<std::size_t>(p)], broker_.applied);
      if (s == nullptr) {
        p = count;
        break;
      }
      row.partitions.push_back(describe_partition(world_, broker_, p, topic.slots[static_cast<std::size_t>(p)], *s));
      --left_;
    }
    out_.topics.push_back(std::move(row));
    if (p >= count) return true;
    out_.next_cursor = {topic.name, p, {}};
    return false;
  }

  const World& world_;
  const Broker& broker_;
  const DescribeTopicPartitionsRequest& request_;
  std::int32_t left_;
  DescribeTopicPartitionsResponse out_;
};

}  // namespace

static void describe_topic_partitions(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<DescribeTopicPartitionsRequest>();
  const std::string from = request.cursor ? request.cursor->topic_name : "";
  std::set<std::string> names;
  if (request.topics.empty()) {
    for (const Topic& topic : world.meta.topics())
      if (world.meta.topic_seen(topic, broker.applied) && topic.name >= from) names.insert(topic.name);
  } else {
    for (const auto& topic : request.topics)
      if (topic.name >= from) names.insert(topic.name);
  }
  const bool lost = request.cursor && !request.topics.empty() && !names.contains(from);
  if (lost || (request.cursor && request.cursor->partition_index < 0)) {
    // DescribeTopicPartitionsRequest.getErrorResponse: every topic that was asked for, with the error.
    DescribeTopicPartitionsResponse out;
    for (const auto& topic : request.topics) {
      DescribeTopicPartitionsResponse::Topic row;
      row.name = topic.name;
      row.error_code = code(ErrorCode::INVALID_REQUEST);
      out.topics.push_back(std::move(row));
    }
    return reply(world, caller, std::move(out));
  }
  reply(world, caller, Pages(world, broker, request).take(names));
}

constexpr Rows kAdminDescribeRows = {
    {.api = ApiKey::describe_cluster, .at_broker = describe_cluster, .served = {{0, {2, 8}}, {1, {3, 7}}, {2, {4, 0}}}},
    {.api = ApiKey::describe_topic_partitions, .at_broker = describe_topic_partitions, .served = {{0, {3, 8}}}},
};

}  // namespace hw::wire
