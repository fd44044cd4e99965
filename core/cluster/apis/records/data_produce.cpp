// Produce of real clients (KafkaApis.handleProduceRequest): their batches are stored as they came.
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/apis/records/produce_attempts.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/apis/shared/leader_hint.h"
#include "core/cluster/apis/shared/real_traffic.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/replica/retention.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/cluster/world/client_records.h"
#include "core/protocol/batch.h"
#include "core/protocol/generated/data.h"

namespace hw::wire {
namespace {

using protocol::ProduceRequest;
using protocol::ProduceResponse;

using Item = ProduceContext::Item;

void fail(Item& item, ErrorCode error, std::string text = {}) {
  item.error = error;
  item.text = std::move(text);
}

// How many records a batch speaks of; none if it cannot be right. What it really has is looked at where it goes into the log.
std::int32_t claimed_records(const protocol::BatchHeader& h) {
  constexpr std::int32_t kMost = 10'000'000;  // fewer than that fit into what a broker unpacks
  return h.count > 0 && h.count <= kMost && h.last_offset_delta == h.count - 1 ? h.count : 0;
}

// The batch as the log keeps it: its bytes stay where they arrived, in the frame.
BatchRef make_batch(World& world, const protocol::BatchHeader& h, const protocol::Slice& bytes, ProducerIndex producer) {
  auto batch = std::make_shared<RecordBatch>();
  batch->id = world.next_batch++;
  batch->count = claimed_records(h);
  batch->size_bytes = static_cast<std::int32_t>(h.size_bytes());
  batch->producer_id = h.producer_id;
  batch->producer_epoch = h.producer_epoch;
  batch->base_sequence = h.base_sequence;
  batch->transactional = h.is_transactional();
  batch->origin = producer;
  batch->created = world.now();
  batch->newest = virtual_time(world, h.max_timestamp_ms);
  batch->bytes = bytes.owner;
  batch->view = bytes.view.substr(0, h.size_bytes());
  return batch;
}

// What Kafka looks at before it asks for the partition (ProduceRequest.validateRecords).
BatchRef take_batch(World& world, const Caller& caller, const ProduceRequest::Topic::Partition& part, Item& item, ProducerIndex producer) {
  if (!part.records || part.records->parts.empty()) {
    fail(item, ErrorCode::INVALID_RECORD);  // "must have exactly one record batch" is in Kafka's log alone
    return nullptr;
  }
  const protocol::Slice& bytes = part.records->parts.front();
  const Result<protocol::BatchHeader> header = protocol::read_produced(bytes.view, caller.version());
  if (header) return make_batch(world, header.value(), bytes, producer);
  // Of what is wrong with the first batch's frame its client is told, of the rest only Kafka's own log.
  const Status frame = protocol::check_frame(bytes.view);
  const bool tells = !frame && frame.error().code == ErrorCode::CORRUPT_MESSAGE;
  fail(item, header.error().code, tells ? frame.error().text : "");
  return nullptr;
}

const Topic* topic_of(const World& world, const Broker& broker, const ProduceRequest::Topic& asked, std::int16_t version) {
  return version >= 13 ? find_topic(world, broker, asked.topic_id) : find_topic(world, broker, asked.name);
}

// Of most errors that the log itself had Kafka tells where that begins (ReplicaManager.appendToLocalLog).
bool tells_start(const Item& item) {
  switch (item.error) {
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode::UNKNOWN_TOPIC_ID:
    case ErrorCode::NOT_LEADER_OR_FOLLOWER:
    case ErrorCode::KAFKA_STORAGE_ERROR:
    case ErrorCode::MESSAGE_TOO_LARGE:
    case ErrorCode::RECORD_LIST_TOO_LARGE:
    case ErrorCode::CORRUPT_MESSAGE:
    case ErrorCode::INVALID_TXN_STATE:  // the transaction is asked before the log
      return false;
    default:
      return item.batch >= 0;
  }
}

ProduceResponse response_of(const World& world, const Broker& broker, const ProduceRequest& request, const ProduceContext& context,
                            std::int16_t version, const std::vector<Offset>& bases) {
  ProduceResponse out;
  for (std::size_t i = 0; i < context.items.size(); ++i) {
    const Item& item = context.items[i];
    const ProduceRequest::Topic& asked = request.topic_data[item.topic];
    if (i == 0 || context.items[i - 1].topic != item.topic) {
      ProduceResponse::Topic topic;
      topic.name = asked.name;
      topic.topic_id = asked.topic_id;
      out.responses.push_back(std::move(topic));
    }
    ProduceResponse::Topic::Partition part;
    part.index = asked.partition_data[item.part].index;
    part.error_code = code(item.error);
    part.base_offset = item.error == ErrorCode::NONE ? bases[i].v : -1;
    part.log_append_time_ms = item.error == ErrorCode::NONE ? item.append_ms : -1;
    if (!item.text.empty()) part.error_message = item.text;
    for (const msg::RecordFault& fault : item.faults) {
      ProduceResponse::Topic::Partition::RecordError error;
      error.batch_index = fault.index;
      error.batch_index_error_message = fault.text;
      part.record_errors.push_back(std::move(error));
    }
    if (item.tp.topic.v >= 0) {
      const Replica* r = broker.replica(world.meta.slot_of(item.tp));
      if (r != nullptr && tells_start(item)) part.log_start_offset = r->log.start().v;
      if (version >= 10 && item.error == ErrorCode::NOT_LEADER_OR_FOLLOWER) tell_leader(world, broker, item.tp, true, out, part);
    }
    out.responses.back().partition_responses.push_back(std::move(part));
  }
  return out;
}

// What the client now knows about the batch, for the drawn producer's ledger.
void settle_in_ledger(World& world, const msg::ProducedPart& part, const Item& item, const Acked& how) {
  const std::int64_t batch = item.batch;
  if (part.error == ErrorCode::NONE) {
    if (part.batch == batch) return bookkeeping::acked(world, batch, how);
    world.ledger.withdrawn(batch);  // a retry: the first try is in the log
    return bookkeeping::acked(world, part.batch, how, item.count);
  }
  // A client sends again after an error that it may retry. What was appended counts on its own, unless its sequence tells it again.
  if (is_retriable(part.error) && (!part.appended || item.idempotent))
    world.ledger.withdrawn(batch);
  else
    world.ledger.failed(batch);
}

// What is wrong with a request as a whole. Records of a transaction need its id, since that is what a client is allowed to use.
ErrorCode refusal(const ProduceRequest& request) {
  if (request.acks < -1 || request.acks > 1) return ErrorCode::INVALID_REQUIRED_ACKS;
  if (request.transactional_id) return ErrorCode::NONE;
  for (const auto& topic : request.topic_data)
    for (const auto& part : topic.partition_data) {
      if (!part.records || part.records->parts.empty()) continue;
      const Result<protocol::BatchHeader> header = protocol::read_batch_header(part.records->parts.front().view);
      if (header && header.value().is_transactional()) return ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    }
  return ErrorCode::NONE;
}

// Of a partition that a request names twice the last batch counts, and one answer is given (KafkaApis.handleProduceRequest puts them into a
// map; recorded: tests/data/recorded-rules/odd-requests.txt). The places (topic, partition) of those before it.
std::set<std::pair<std::size_t, std::size_t>> named_again(const ProduceRequest& request) {
  std::set<std::pair<std::size_t, std::size_t>> out;
  std::map<std::tuple<std::string_view, protocol::Uuid, std::int32_t>, std::pair<std::size_t, std::size_t>> last;
  for (std::size_t t = 0; t < request.topic_data.size(); ++t) {
    const ProduceRequest::Topic& topic = request.topic_data[t];
    for (std::size_t p = 0; p < topic.partition_data.size(); ++p) {
      const auto [at, fresh] = last.try_emplace({topic.name, topic.topic_id, topic.partition_data[p].index}, t, p);
      if (fresh) continue;
      out.insert(at->second);
      at->second = {t, p};
    }
  }
  return out;
}

}  // namespace

std::int64_t records_in(const Request& request) {
  std::int64_t records = 0;
  for (const auto& topic : request.as<ProduceRequest>().topic_data)
    for (const auto& part : topic.partition_data) {
      if (!part.records || part.records->parts.empty()) continue;
      const Result<protocol::BatchHeader> header = protocol::read_batch_header(part.records->parts.front().view);
      if (header) records += std::max(header.value().count, 0);
    }
  return records;
}

static void produce(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<ProduceRequest>();
  ExternalConnection* connection = external::find(world.external, caller.request->connection);
  if (connection == nullptr) return;  // nobody to answer
  ProduceContext context;
  context.acks = static_cast<std::int8_t>(request.acks);
  const ProducerIndex producer = clients::producer_of(world, *connection, *caller.request);
  msg::Produce own;
  own.acks = context.acks;
  own.transactional_id = request.transactional_id.value_or("");
  own.version = caller.version();
  own.timeout = millis(std::max(request.timeout_ms, 0));
  const ErrorCode whole = refusal(request);
  const std::set<std::pair<std::size_t, std::size_t>> passed_over = named_again(request);
  for (std::size_t t = 0; t < request.topic_data.size(); ++t) {
    const ProduceRequest::Topic& asked = request.topic_data[t];
    const Topic* topic = topic_of(world, broker, asked, caller.version());
    for (std::size_t p = 0; p < asked.partition_data.size(); ++p) {
      if (!passed_over.empty() && passed_over.contains({t, p})) continue;
      Item item;
      item.topic = t;
      item.part = p;
      if (topic != nullptr) item.tp = find_partition(world, broker, *topic, asked.partition_data[p].index);
      if (whole != ErrorCode::NONE) {
        fail(item, whole);
      } else if (item.tp.topic.v < 0) {
        fail(item, topic == nullptr && caller.version() >= 13 ? ErrorCode::UNKNOWN_TOPIC_ID : ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
      } else if (BatchRef batch = take_batch(world, caller, asked.partition_data[p], item, producer)) {
        item.batch = batch->id;
        item.count = batch->count;
        item.idempotent = batch->producer_id >= 0;
        clients::note_batch(world, producer, topic->name, item.idempotent);
        client_records::requested(world, producer, item.tp, broker.id);
        world.ledger.sent(producer, item.tp, *batch);
        attempts::sent(world, *batch);
        own.parts.push_back({item.tp, std::move(batch)});
      }
      if (item.batch < 0) attempts::ended(world, *connection, *caller.request, item, item.error);
      context.items.push_back(std::move(item));
    }
  }
  const std::int8_t acks = own.acks;
  if (acks == 0)
    for (const msg::ProducePart& part : own.parts) bookkeeping::acked(world, part.batch->id, Acked{kNoBroker, 0, world.now()});
  if (own.parts.empty()) {
    if (request.acks == 0) return context.items.empty() ? reply_nothing(world, caller) : reply_close(world, caller);
    return reply(world, caller, response_of(world, broker, request, context, caller.version(), std::vector<Offset>(context.items.size())));
  }
  const bool refused_any = any_of(context.items, [](const Item& item) { return item.error != ErrorCode::NONE; });
  world.external.waits[caller.corr] = {caller.request, std::move(context)};
  replica::on_produce(world, broker, as_message(caller), own);
  for (const msg::ProducePart& part : own.parts) retention::after_write(world, part.batch->size_bytes);
  if (acks != 0) return;
  // An error of the log has closed the connection by now; then this answer finds nobody.
  world.external.waits.erase(caller.corr);
  if (refused_any) return reply_close(world, caller);
  reply_nothing(world, caller);
}

static std::shared_ptr<const void> translate_produce(World& world, ExternalConnection& connection, const ExternalWait& wait, const msg::ProduceAnswer& answer) {
  auto context = get<ProduceContext>(wait.context);
  std::vector<Offset> bases(context.items.size(), Offset{-1});
  std::size_t next = 0;
  for (std::size_t i = 0; i < context.items.size(); ++i) {
    Item& item = context.items[i];
    if (item.batch < 0) continue;
    HW_CHECK(next < answer.parts.size(), "every part has its answer");
    const msg::ProducedPart& part = answer.parts[next++];
    settle_in_ledger(world, part, item, Acked{connection.broker, context.acks, world.now()});
    bases[i] = part.base;
    if (part.error != ErrorCode::NONE) fail(item, part.error, part.told);
    item.faults = part.faults;
    item.append_ms = part.append_ms;
    clients::note_error(world, connection.producer, item.tp, connection.broker, part.error, part.text);
    attempts::ended(world, connection, *wait.request, item, part.error);
    real_traffic::note_result(world, connection, *wait.request, item);
  }
  const auto& request = wait.request->as<ProduceRequest>();
  return std::make_shared<const ProduceResponse>(
      response_of(world, *world.broker(connection.broker), request, context, wait.request->version, bases));
}

void connection_lost(World& world, ExternalConnection& connection, const ExternalWait& wait) {
  if (wait.request->api != protocol::ApiKey::produce) return;
  // Nobody will tell the client: what stands in a log counts as kept, what does not is on its client to send again.
  for (const Item& item : get<ProduceContext>(wait.context).items) {
    if (item.batch < 0) continue;
    const std::optional<BatchFate> fate = world.ledger.find(item.batch);
    if (fate && fate->copies > 0 && !item.idempotent)
      world.ledger.failed(item.batch);
    else
      world.ledger.withdrawn(item.batch);
    attempts::ended(world, connection, *wait.request, item, ErrorCode::NETWORK_EXCEPTION);
  }
}

Answer translate(World& world, ExternalConnection& connection, const ExternalWait& wait, const msg::Message& m) {
  if (const auto* a = get_if<msg::ProduceAnswer>(&m.body)) return {wait.request, translate_produce(world, connection, wait, *a)};
  if (const auto* a = get_if<msg::FetchAnswer>(&m.body)) return {wait.request, translate_fetch(world, connection, wait, *a)};
  if (const auto* a = get_if<msg::ShareFetchAnswer>(&m.body)) return {wait.request, translate_share(world, connection, wait, *a)};
  connection_lost(world, connection, wait);
  return {.request = wait.request, .close = true};
}

constexpr Rows kProduceRows = {
    {.api = ApiKey::produce, .at_broker = produce, .drawn = {PacketKind::produce, PacketKind::produce_answer},
        .served = {{3, {0, 8}}, {5, {1, 0}}, {6, {2, 0}}, {7, {2, 1}}, {8, {2, 4}}, {9, {2, 8}}, {10, {3, 7}}, {11, {3, 8}}, {12, {4, 0}},
                   {13, {4, 1}}}},
};

}  // namespace hw::wire
