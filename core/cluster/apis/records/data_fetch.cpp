// Fetch of real clients (KafkaApis.handleFetchRequest): names and ids resolved, sessions, long polls by the cluster's own fetch.
#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/apis/records/fetch_sessions.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/apis/shared/leader_hint.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/cluster/world/real_groups.h"

namespace hw::wire {
namespace {

using protocol::FetchRequest;
using protocol::FetchResponse;
using PartitionData = FetchResponse::FetchableTopic::PartitionData;

const Topic* topic_of(const World& world, const Broker& broker, const FetchSessionPart& part, std::int16_t version) {
  if (version < 13) return find_topic(world, broker, part.name);
  return find_topic(world, broker, protocol::Uuid{part.topic_id});
}

// Why a topic asked for is not there. A session that has seen it remembers its name: while nobody has that name the partition is
// unknown, and the next topic of that name has another id.
ErrorCode why_absent(const World& world, const Broker& broker, const FetchSessionPart& part, std::int16_t version) {
  if (version < 13) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  if (part.name.empty()) return ErrorCode::UNKNOWN_TOPIC_ID;
  const TopicPartition next = find_partition(world, broker, part.name, part.partition);
  if (next.topic.v < 0) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  return broker.replica(world.meta.slot_of(next)) == nullptr ? ErrorCode::NOT_LEADER_OR_FOLLOWER : ErrorCode::INCONSISTENT_TOPIC_ID;
}

// The topic in the answer: the last one where it is the same, for a client sees its partitions in the order asked.
FetchResponse::FetchableTopic& topic_in(FetchResponse& out, const FetchSessionPart& part) {
  if (out.responses.empty() || out.responses.back().topic != part.name || out.responses.back().topic_id.bytes != part.topic_id) {
    FetchResponse::FetchableTopic topic;
    topic.topic = part.name;
    topic.topic_id = protocol::Uuid{part.topic_id};
    out.responses.push_back(std::move(topic));
  }
  return out.responses.back();
}

PartitionData failed(std::int32_t partition, ErrorCode error) {
  PartitionData data;
  data.partition_index = partition;
  data.error_code = code(error);
  data.high_watermark = -1;
  // Of a topic that it does not know a broker says so before its logs are asked, and fills in less.
  if (error != ErrorCode::UNKNOWN_TOPIC_OR_PARTITION && error != ErrorCode::UNKNOWN_TOPIC_ID) data.aborted_transactions.reset();
  data.records = protocol::Records{};
  return data;
}

PartitionData data_of(const World& world, const msg::FetchedPart& part, const FetchContext& context) {
  if (part.error != ErrorCode::NONE) return failed(part.tp.partition.v, part.error);
  PartitionData data;
  data.partition_index = part.tp.partition.v;
  data.high_watermark = part.high_watermark.v;
  data.last_stable_offset = part.last_stable.v;
  data.log_start_offset = part.log_start.v;
  data.preferred_read_replica = part.preferred_read_replica.v;
  if (part.diverging.end.v >= 0) {
    data.diverging_epoch.epoch = part.diverging.epoch.v;
    data.diverging_epoch.end_offset = part.diverging.end.v;
  }
  if (context.committed) {
    for (const auto& [producer, first] : part.aborted) {
      PartitionData::AbortedTransaction aborted;
      aborted.producer_id = producer;
      aborted.first_offset = first.v;
      data.aborted_transactions->push_back(aborted);
    }
  } else {
    data.aborted_transactions.reset();
  }
  data.records = protocol::Records{};
  // Where compaction took a batch there is none; but a client that got nothing at all would ask for the same again.
  for (const LogEntry& entry : part.entries)
    if (!entry.batch->is_gap() || &entry == &part.entries.back()) append_batch(world, entry, *data.records);
  return data;
}

// What the session keeps of the plan's part `i`: at the same place, unless another request has changed the session meanwhile.
FetchSessionPart* kept_of(FetchSession& session, std::size_t i, const FetchSessionPart& part) {
  auto& parts = session.parts;
  if (i < parts.size() && key_of(parts[i]) == key_of(part)) return &parts[i];
  return first_where(parts, [&](const FetchSessionPart& p) { return key_of(p) == key_of(part); });
}

std::shared_ptr<const FetchResponse> response_of(World& world, Broker& broker, const FetchContext& context, std::int16_t version,
                                                 const msg::FetchAnswer& answer) {
  auto out = std::make_shared<FetchResponse>();
  out->error_code = code(context.plan.error);
  out->session_id = context.plan.session;
  auto session = broker.sessions.by_id.find(context.plan.session);
  std::set<FetchSessionKey> gave;
  std::size_t next = 0;
  for (std::size_t i = 0; i < context.plan.parts.size(); ++i) {
    const FetchSessionPart& part = context.plan.parts[i];
    PartitionData data = failed(part.partition, context.errors[i]);
    // Brokers know each other's addresses.
    if (context.of_broker && version >= 16 && context.errors[i] == ErrorCode::NOT_LEADER_OR_FOLLOWER)
      tell_leader(world, broker, part.part.tp, false, *out, data);
    if (context.errors[i] == ErrorCode::NONE) {
      // Parts that had nothing to say are left out of the cluster's answer; to consumers all have.
      HW_CHECK(next < answer.parts.size() && answer.parts[next].tp == part.part.tp, "a consumer is answered part by part");
      const msg::FetchedPart& fetched = answer.parts[next++];
      data = data_of(world, fetched, context);
      // Clients that send these versions do not know the error. Produce gets no such conversion (log-directory-failure.txt).
      if (version <= 5 && fetched.error == ErrorCode::KAFKA_STORAGE_ERROR) data.error_code = code(ErrorCode::NOT_LEADER_OR_FOLLOWER);
      if (version >= 12 && (fetched.error == ErrorCode::NOT_LEADER_OR_FOLLOWER || fetched.error == ErrorCode::FENCED_LEADER_EPOCH))
        tell_leader(world, broker, part.part.tp, version >= 16, *out, data);
      if (!fetched.entries.empty()) gave.insert(key_of(part));
    }
    if (session != broker.sessions.by_id.end()) {
      FetchSessionPart* kept = kept_of(session->second, i, part);
      const bool tells = kept == nullptr || worth_telling(*kept, data);
      if (context.plan.incremental && !tells) continue;
    }
    topic_in(*out, part).partitions.push_back(std::move(data));
  }
  if (session != broker.sessions.by_id.end() && !gave.empty()) reorder(session->second, gave);
  return out;
}

// A request that Kafka fails at as a whole (FetchRequest.getErrorResponse).
FetchResponse refuse_all(const FetchRequest& request) {
  FetchResponse out;
  out.error_code = code(ErrorCode::UNKNOWN_SERVER_ERROR);
  for (const auto& asked : request.topics) {
    FetchResponse::FetchableTopic& topic = out.responses.emplace_back();
    topic.topic = asked.topic;
    topic.topic_id = asked.topic_id;
    for (const auto& part : asked.partitions) {
      PartitionData& data = topic.partitions.emplace_back(failed(part.partition, ErrorCode::UNKNOWN_SERVER_ERROR));
      data.aborted_transactions.emplace();
    }
  }
  return out;
}

// Who claims to be a broker is served what it has a replica of.
bool keeps_replica(const World& world, const Broker& broker, TopicPartition tp, std::int32_t id) {
  const PartitionState* s = seen(world, broker, tp);
  return s != nullptr && is_among(s->replicas, BrokerId{id});
}

}  // namespace

static void fetch(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<FetchRequest>();
  ExternalConnection* connection = external::find(world.external, caller.request->connection);
  if (connection == nullptr) return;  // nobody to answer
  const std::int32_t replica = caller.version() >= 15 ? request.replica_state.replica_id : request.replica_id;
  const auto knows = [&](const FetchRequest::FetchTopic& topic) {
    return (caller.version() < 13 ? find_topic(world, broker, topic.topic) : find_topic(world, broker, topic.topic_id)) != nullptr;
  };
  if (replica < 0 && !is_isolation_level(request.isolation_level) && any_of(request.topics, knows))
    return reply(world, caller, refuse_all(request));
  FetchContext context;
  context.plan = plan_fetch(world, broker, request, caller.version());
  context.committed = request.isolation_level == 1;
  context.of_broker = replica >= 0;
  msg::Fetch own;
  own.max_wait = millis(std::max(request.max_wait_ms, 0));
  own.max_bytes = std::min<std::int64_t>(std::max(request.max_bytes, 0), own.max_bytes);
  own.min_bytes = std::min<std::int64_t>(request.min_bytes, own.max_bytes);
  own.rack = request.rack_id;
  connection->rack = request.rack_id;
  own.any_replica = caller.version() >= 11;
  own.read_committed = context.committed;
  bool failed_any = false;
  for (FetchSessionPart& part : context.plan.parts) {
    const Topic* topic = topic_of(world, broker, part, caller.version());
    if (topic != nullptr) part.part.tp = find_partition(world, broker, *topic, part.partition);
    ErrorCode error = ErrorCode::NONE;
    if (topic == nullptr) error = why_absent(world, broker, part, caller.version());
    else if (part.part.tp.topic.v < 0) error = ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
    else if (context.of_broker && !keeps_replica(world, broker, part.part.tp, replica)) error = ErrorCode::NOT_LEADER_OR_FOLLOWER;
    context.errors.push_back(error);
    failed_any = failed_any || error != ErrorCode::NONE;
    if (error == ErrorCode::NONE) own.parts.push_back(part.part);
    if (topic != nullptr) clients::note_read(world, *connection, part.part.tp, part.part.offset);
  }
  if (own.parts.empty() && (failed_any || context.plan.error != ErrorCode::NONE || own.max_wait.us == 0)) {
    reply_with(world, caller, response_of(world, broker, context, caller.version(), {}));
    return;
  }
  if (failed_any) own.max_wait = Duration{};
  world.external.waits[caller.corr] = {caller.request, std::move(context)};
  replica::on_fetch(world, broker, as_message(caller), own);
}

std::shared_ptr<const void> translate_fetch(World& world, ExternalConnection& connection, const ExternalWait& wait, const msg::FetchAnswer& answer) {
  const auto& context = get<FetchContext>(wait.context);
  std::shared_ptr<const void> out = response_of(world, *world.broker(connection.broker), context, wait.request->version, answer);
  clients::note_records(world, connection, answer);
  if (world.group_traffic.empty() || context.of_broker) return out;
  auto fetched = answer.parts.begin();
  for (std::size_t i = 0; i < context.plan.parts.size(); ++i) {
    if (context.errors[i] != ErrorCode::NONE) continue;
    if (fetched->error == ErrorCode::NONE) real_groups::note_fetch(world, connection.client_id, context.plan.parts[i].part.offset, *fetched);
    ++fetched;
  }
  return out;
}

constexpr Rows kFetchRows = {
    {.api = ApiKey::fetch, .at_broker = fetch, .drawn = {PacketKind::consume, PacketKind::fetch_answer},
        .served = {{5, {0, 8}}, {6, {1, 0}}, {7, {1, 1}}, {8, {2, 0}}, {10, {2, 1}}, {11, {2, 3}}, {12, {2, 7}}, {13, {3, 1}},
                   {15, {3, 5}}, {16, {3, 7}}, {17, {3, 9}}, {18, {4, 1}}}},
};

}  // namespace hw::wire
