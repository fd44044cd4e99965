#include "core/cluster/apis/shared/real_traffic.h"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "core/base/search.h"
#include "core/base/sole.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/world/client_records.h"
#include "core/cluster/world/views.h"
#include "core/protocol/batch.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/share_groups.h"
#include "core/protocol/generated/streams_groups.h"

namespace hw::real_traffic {
namespace {

using protocol::ProduceRequest;

/// A timestamp can seem this far in the future although both clocks agree.
constexpr Duration kClockJitter = millis(20);
/// A producer that nothing holds up sends a record within this time, unless it lingers for unusually long.
constexpr Duration kUsualAge = secs(1);
/// If no record arrives fresh for this long, the cluster's clock may lead the client's.
constexpr Duration kAgreementTime = secs(2);
/// Timestamps are trusted again when they have kept pace with the cluster's clock for this long.
constexpr Duration kSteadyTime = secs(5);
/// A producer needs up to this time after a fault to reconnect and to send what it has queued.
constexpr Duration kRecoveryTime = secs(10);
/// The oldest records of a connection are in its first requests.
constexpr std::size_t kRequestsSearched = 64;

RealTraffic& edit_all(World& world) { return unshared(client_records::edit(world).real); }

std::string member_of(const wire::Request& request) {
  switch (request.api) {
    case protocol::ApiKey::join_group:
      return request.as<protocol::JoinGroupRequest>().member_id;
    case protocol::ApiKey::sync_group:
      return request.as<protocol::SyncGroupRequest>().member_id;
    case protocol::ApiKey::heartbeat:
      return request.as<protocol::HeartbeatRequest>().member_id;
    case protocol::ApiKey::consumer_group_heartbeat:
      return request.as<protocol::ConsumerGroupHeartbeatRequest>().member_id;
    case protocol::ApiKey::share_group_heartbeat:
      return request.as<protocol::ShareGroupHeartbeatRequest>().member_id;
    case protocol::ApiKey::streams_group_heartbeat:
      return request.as<protocol::StreamsGroupHeartbeatRequest>().member_id;
    default:
      return {};
  }
}

/// The times of a batch's first and newest record.
struct BatchTimes {
  Time first;
  Time newest;
};

std::optional<BatchTimes> timestamps_of(const World& world, const ProduceRequest::Topic::Partition& part) {
  if (!part.records || part.records->parts.empty()) return std::nullopt;
  const Result<protocol::BatchHeader> header = protocol::read_batch_header(part.records->parts.front().view);
  if (!header) return std::nullopt;
  const std::int64_t first = header.value().base_timestamp_ms;
  const std::int64_t newest = header.value().max_timestamp_ms;
  // An application can set any timestamp, and the sums below must not overflow.
  constexpr std::int64_t kLatest = 1'000'000'000'000'000;
  if (first < 0 || newest < first || newest > kLatest) return std::nullopt;
  return BatchTimes{virtual_time(world, first), virtual_time(world, newest)};
}

bool was_held(const ProducerTraffic& traffic, Time at) { return at - traffic.held_until <= kRecoveryTime; }

/// The window can be paused or run faster, and an application can set its own timestamps. A batch that nothing held up shows by
/// how much they differ from the cluster's clock.
void compare_clocks(ProducerTraffic& traffic, BatchTimes stamps, Time arrived) {
  const Duration age = arrived - stamps.newest;
  if (std::abs(age.us) <= kClockJitter.us) traffic.agreed_at = arrived;
  const bool agree = stamps.newest - arrived <= kClockJitter && arrived - stamps.first <= kUsualAge &&
                     arrived - traffic.agreed_at <= kAgreementTime;
  const Duration skew = agree ? Duration{} : age;
  const Duration drift = std::max(Duration{}, skew - std::exchange(traffic.skew, skew));
  traffic.longest_wait = std::max(traffic.longest_wait, std::exchange(traffic.unchecked_wait, {}) - drift);
  traffic.unchecked_from = kNever;
  if (std::abs((traffic.skew - traffic.steady_skew).us) <= kUsualAge.us) return;
  traffic.steady_skew = traffic.skew;
  traffic.trusted_from = arrived + kSteadyTime;
}

/// When send() was called for the batch's records. Returns nothing if its timestamps cannot be trusted.
std::optional<BatchTimes> send_times(const ProducerTraffic& traffic, std::optional<BatchTimes> stamps, Time arrived) {
  if (!stamps || arrived < traffic.trusted_from) return std::nullopt;
  const Time first = stamps->first + traffic.skew;
  const Time newest = stamps->newest + traffic.skew;
  const Time earliest = (was_held(traffic, arrived) ? std::min(traffic.held_from, arrived) : arrived) - kUsualAge;
  // A small skew may be the time that one batch has spent in the client, and another one can be quicker.
  const Duration tolerance = kClockJitter + std::clamp(traffic.skew, Duration{}, kUsualAge);
  if (first < earliest || newest - arrived > tolerance) return std::nullopt;
  return BatchTimes{std::min(first, arrived), std::min(newest, arrived)};
}

TopicPartition partition_of(const World& world, const ProduceRequest::Topic& topic, std::int32_t partition) {
  const Topic* known = world.meta.find(topic.name);
  if (topic.name.empty())
    known = first_where(world.meta.topics(), [&](const Topic& each) { return protocol::Uuid::parse(each.id) == topic.topic_id; });
  if (known == nullptr || known->deleted || partition < 0 || partition >= std::ssize(known->slots)) return {};
  return {known->index, PartitionIndex{partition}};
}

/// Adds the request's batches for the partitions that have none yet.
void add_batches(const World& world, const ProducerTraffic& traffic, BrokerId broker, const UnansweredProduce& produce,
                 std::set<TopicPartition>& seen, std::vector<UnansweredBatch>& out) {
  for (const ProduceRequest::Topic& topic : produce.request->as<ProduceRequest>().topic_data) {
    for (const ProduceRequest::Topic::Partition& part : topic.partition_data) {
      const TopicPartition partition = partition_of(world, topic, part.index);
      if (partition.topic.v < 0 || !seen.insert(partition).second) continue;
      const std::optional<BatchTimes> sent = send_times(traffic, timestamps_of(world, part), produce.arrived);
      out.push_back({partition, broker, produce.arrived, sent ? sent->first : produce.arrived});
    }
  }
}

void note_closed_member(RealTraffic& traffic, const std::string& member, Time now) {
  if (member.empty() || any_of(traffic.connections, [&member](const auto& entry) { return entry.second.member == member; })) return;
  if (traffic.closed_members.size() >= RealTraffic::kClosedMembersMax)
    traffic.closed_members.erase(
        std::ranges::min_element(traffic.closed_members, {}, [](const auto& each) { return each.second; }));
  traffic.closed_members[member] = now;
}

/// Until then, a client that a broker disconnected is expected back.
Time expected_until(const World& world, ClientIndex client) {
  const auto found = of(world).disconnections.find(node(client));
  if (found == of(world).disconnections.end()) return world.now();
  const auto [at, by_broker] = found->second;
  return by_broker ? std::max(at, of(world, client.producer).blocked_at) + kAbsenceLimit : at;
}

}  // namespace

const RealTraffic& of(const World& world) {
  static const RealTraffic kEmpty;
  return world.client_records == nullptr || world.client_records->real == nullptr ? kEmpty : *world.client_records->real;
}

const ProducerTraffic& of(const World& world, ProducerIndex producer) {
  static const ProducerTraffic kEmpty;
  const auto found = of(world).producers.find(producer);
  return found == of(world).producers.end() ? kEmpty : found->second;
}

ProducerTraffic& edit(World& world, ProducerIndex producer) { return edit_all(world).producers[producer]; }

void note_request(World& world, const std::shared_ptr<const wire::Request>& request) {
  if (request->api == protocol::ApiKey::produce) {
    ConnectionTraffic& connection = edit_all(world).connections[request->connection];
    connection.acks = request->as<ProduceRequest>().acks;
    if (connection.acks != 0) connection.produces.push_back({request, world.now()});
  }
  std::string member = member_of(*request);
  if (member.empty()) return;
  RealTraffic& traffic = edit_all(world);
  traffic.closed_members.erase(member);
  traffic.connections[request->connection].member = std::move(member);
}

void note_result(World& world, const ExternalConnection& connection, const wire::Request& request,
                 const ProduceContext::Item& item) {
  const auto found = of(world).connections.find(request.connection);
  if (connection.producer.v < 0 || found == of(world).connections.end() || found->second.produces.empty()) return;
  const Time now = world.now();
  const Time arrived = found->second.produces.front().arrived;
  if (item.error != ErrorCode::NONE) return note_held(world, connection.producer, arrived);
  ProducerTraffic& traffic = edit(world, connection.producer);
  const auto stamps = timestamps_of(world, request.as<ProduceRequest>().topic_data[item.topic].partition_data[item.part]);
  if (stamps && !was_held(traffic, arrived)) compare_clocks(traffic, *stamps, arrived);
  const std::optional<BatchTimes> sent = send_times(traffic, stamps, arrived);
  const Time since = sent ? sent->first : arrived;
  const bool is_checked = !was_held(traffic, arrived);
  Duration& longest = is_checked ? traffic.longest_wait : traffic.unchecked_wait;
  longest = std::max(longest, now - since);
  if (!is_checked) traffic.unchecked_from = std::min(traffic.unchecked_from, clocks_assumed_from(traffic, arrived));
  ClientRecord& record = client_records::edit(world, connection.producer);
  // A producer sends nothing to a dead leader, so only its records tell afterwards how long they waited.
  if (now - since > kBlockedLimit)
    record.note_gap({.start = since,
                     .end = now,
                     .partition = item.tp,
                     .obstacle = traffic.blocked_at >= since ? traffic.blocker : traffic.delay});
  if (!sent) {
    record.recent_latency = {};
    return;
  }
  // The records between the first and the newest are taken to be evenly spaced, which spares unpacking the batch.
  const Duration mean = now - sent->newest + (sent->newest - sent->first) / 2;
  record.recent_latency.sum = record.recent_latency.sum + mean * (item.count - 1);
  record.recent_latency.records += item.count - 1;
  record.recent_latency.add(mean, now);
}

void note_response(World& world, const wire::Request& request) {
  const auto found = of(world).connections.find(request.connection);
  if (found == of(world).connections.end() || found->second.produces.empty()) return;
  if (request.api == protocol::ApiKey::produce && found->second.produces.front().request->correlation_id == request.correlation_id)
    edit_all(world).connections[request.connection].produces.pop_front();
}

void note_closed(World& world, std::int32_t id, const ExternalConnection& connection) {
  const Broker* broker = world.broker(connection.broker);
  const bool by_broker = connection.requests.corr == ExternalConnection::kEnded || broker == nullptr || !broker->working();
  RealTraffic& traffic = edit_all(world);
  if (connection.producer.v >= 0) traffic.disconnections[node(connection.producer)] = {world.now(), by_broker};
  if (connection.consumer.v >= 0) traffic.disconnections[node(connection.consumer)] = {world.now(), by_broker};
  if (connection.producer.v >= 0 && by_broker) note_held(world, connection.producer, world.now());
  const auto closed = traffic.connections.extract(id);
  // A running member also closes its connection, when a request times out.
  if (!closed.empty() && !by_broker && connection.requests.corr == 0)
    note_closed_member(traffic, closed.mapped().member, world.now());
}

void note_merged(World& world, ClientIndex client, const std::string& id) {
  std::set<std::string>& ids = edit_all(world).merged_ids[node(client)];
  if (ids.size() < RealTraffic::kMergedIdsMax) ids.insert(id);
}

void note_held(World& world, ProducerIndex producer, Time since) {
  ProducerTraffic& traffic = edit(world, producer);
  traffic.held_from = was_held(traffic, since) ? std::min(traffic.held_from, since) : since;
  traffic.held_until = world.now();
}

bool keeps_timestamps(const std::string& software) {
  return software.starts_with("librdkafka") || software.starts_with("apache-kafka-java") || software.starts_with("confluent-kafka");
}

bool understates_latency(const World& world, const Producer& producer) {
  const ProducerTraffic& traffic = of(world, producer.index);
  const Time measured = client_records::of(world, producer.index).recent_latency.mean_from;
  return traffic.skew.us != 0 || (!keeps_timestamps(producer.software) && was_held(traffic, measured));
}

Time clocks_assumed_from(const ProducerTraffic& traffic, Time at) {
  return (was_held(traffic, at) ? std::min(traffic.held_from, at) : at) - kAgreementTime;
}

std::vector<UnansweredBatch> unanswered(const World& world, const Producer& producer, Time arrived_by) {
  std::vector<UnansweredBatch> out;
  std::set<TopicPartition> seen;
  for (const auto& [id, traffic] : of(world).connections) {
    if (traffic.produces.empty() || traffic.produces.front().arrived > arrived_by) continue;
    const auto open = world.external.connections.find(id);
    if (open == world.external.connections.end()) continue;
    const ExternalConnection& connection = open->second;
    // A connection gets its producer only when a broker reads its first Produce.
    const bool is_own =
        connection.producer.v >= 0 ? connection.producer == producer.index : wire::clients::name_of(connection) == producer.name;
    if (!is_own || connection.requests.corr == ExternalConnection::kEnded) continue;
    std::size_t searched = 0;
    for (const UnansweredProduce& produce : traffic.produces) {
      if (produce.arrived > arrived_by || ++searched > kRequestsSearched) break;
      add_batches(world, of(world, producer.index), connection.broker, produce, seen, out);
    }
  }
  return out;
}

bool is_cut_off(const World& world, ClientIndex client) { return world.now() < expected_until(world, client); }

bool has_departed(const World& world, ClientIndex client) { return world.now() - expected_until(world, client) > kAbsenceLimit; }

}  // namespace hw::real_traffic
