#include "core/cluster/apis/records/produce_attempts.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include "core/base/search.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/apis/shared/real_traffic.h"
#include "core/cluster/model/resends.h"
#include "core/protocol/batch.h"
#include "core/protocol/generated/data.h"

namespace hw::wire::attempts {
namespace {

using protocol::ProduceRequest;

/// This many offsets at the end of a log are searched for payloads that a producer repeats on purpose.
constexpr std::int64_t kRecentOffsets = 256;

/// FNV-1a, with 64 bits because a 32-bit checksum would collide among a few hundred thousand records.
class FingerprintHash {
 public:
  FingerprintHash& add_number(std::int64_t number) {
    for (int shift = 0; shift < 64; shift += 8) add_byte(static_cast<unsigned char>(number >> shift));
    return *this;
  }
  FingerprintHash& add_bytes(const std::optional<std::string_view>& bytes) {
    add_number(bytes ? std::ssize(*bytes) : -1);
    for (const char byte : bytes.value_or("")) add_byte(static_cast<unsigned char>(byte));
    return *this;
  }
  std::uint64_t value() const { return value_; }

 private:
  void add_byte(unsigned char byte) { value_ = (value_ ^ byte) * 0x100000001b3ULL; }

  std::uint64_t value_ = 0xcbf29ce484222325ULL;
};

/// Empty for a batch that cannot be read.
std::vector<RecordFingerprint> fingerprints_of(std::string_view bytes) {
  const Result<protocol::BatchHeader> read = protocol::read_batch_header(bytes);
  if (!read) return {};
  const protocol::BatchHeader& header = read.value();
  std::vector<RecordFingerprint> out;
  const auto add = [&](const protocol::RecordView& record) {
    FingerprintHash payload;
    payload.add_bytes(record.key).add_bytes(record.value);
    // A record that is sent again in another transaction is a new one, because its first copy is aborted.
    if (header.is_transactional())
      payload.add_number(header.producer_id).add_number(header.producer_epoch).add_number(header.base_sequence + std::ssize(out));
    out.push_back({payload.value(), FingerprintHash().add_number(record.timestamp_ms).add_bytes(record.header_bytes).value()});
  };
  const Status whole = protocol::each_record({header, bytes.substr(0, header.size_bytes())}, protocol::kUnpackedMax, add);
  if (!whole || std::ssize(out) != header.count) out.clear();
  return out;
}

std::vector<RecordFingerprint> fingerprints_of(const ProduceRequest::Topic::Partition& part) {
  if (!part.records || part.records->parts.empty()) return {};
  return fingerprints_of(part.records->parts.front().view);
}

void mark_repeated(const World& world, const Broker& broker, std::int64_t batch, const BatchFate& fate,
                   std::vector<RecordFingerprint>& records) {
  std::map<std::uint64_t, std::int64_t> uses;
  for (const RecordFingerprint& record : records) ++uses[record.payload];
  const Replica* replica = fate.tp.topic.v < 0 ? nullptr : broker.replica(world.meta.slot_of(fate.tp));
  if (replica != nullptr) {
    const Resends* resends = world.ledger.resends();
    replica->log.for_each_from(std::max(replica->log.start(), replica->log.end() + -kRecentOffsets), [&](const LogEntry& entry) {
      const RecordBatch& other = *entry.batch;
      if (other.origin != fate.producer || other.id == batch || (resends != nullptr && resends->follows(other.id))) return;
      for (const RecordFingerprint& record : fingerprints_of(other.stored())) ++uses[record.payload];
    });
  }
  for (RecordFingerprint& record : records) record.repeated = uses[record.payload] > 1;
}

void note_failure(World& world, const ExternalConnection& connection, const Request& request, std::int64_t batch,
                  const BatchFate& fate, std::vector<RecordFingerprint> records, ErrorCode error) {
  if (records.empty()) return;
  mark_repeated(world, *world.broker(connection.broker), batch, fate, records);
  const Producer& producer = world.producers[static_cast<std::size_t>(fate.producer.v)];
  const EventSeq event = producer.last_error == error ? producer.error_event : connection.event;
  world.ledger.edit_resends().failed(batch, fate, records, {error, event, request.connection, world.now()});
}

/// The controller may know a topic that the broker does not know yet.
TopicPartition named_partition(const World& world, const ProduceRequest::Topic& topic, std::int32_t partition) {
  for (const Topic& known : world.meta.topics()) {
    const bool named = topic.name.empty() ? protocol::Uuid::parse(known.id) == topic.topic_id : known.name == topic.name;
    if (named && world.meta.find(known.name) == &known && partition >= 0 && partition < std::ssize(known.slots))
      return {known.index, PartitionIndex{partition}};
  }
  return {};
}

void note_unread(World& world, const ExternalConnection& connection, const Request& request, ProducerIndex producer,
                 const ProduceContext::Item& item, ErrorCode error) {
  const ProduceRequest::Topic& topic = request.as<ProduceRequest>().topic_data[item.topic];
  const ProduceRequest::Topic::Partition& part = topic.partition_data[item.part];
  std::vector<RecordFingerprint> records = fingerprints_of(part);
  if (records.empty()) return;
  const BatchFate fate{.producer = producer, .tp = named_partition(world, topic, part.index)};
  Resends& resends = world.ledger.edit_resends();
  resends.expire(world.now());
  const std::int64_t batch = resends.new_unread_id();
  resends.sent(batch, fate, records);
  note_failure(world, connection, request, batch, fate, std::move(records), error);
}

/// A connection gets its producer only when a broker reads its first Produce.
ProducerIndex known_producer(const World& world, const ExternalConnection& connection) {
  if (connection.producer.v >= 0) return connection.producer;
  const std::string name = clients::name_of(connection);
  const auto found = std::ranges::find_if(world.producers, [&](const Producer& p) { return p.real && p.name == name; });
  return found == world.producers.end() ? ProducerIndex{-1} : found->index;
}

}  // namespace

void sent(World& world, const RecordBatch& batch) {
  if (world.ledger.resends() == nullptr || !world.ledger.resends()->awaits(batch.origin)) return;
  Resends& resends = world.ledger.edit_resends();
  resends.expire(world.now());
  resends.sent(batch.id, *world.ledger.find(batch.id), fingerprints_of(batch.stored()));
}

void ended(World& world, const ExternalConnection& connection, const Request& request, const ProduceContext::Item& item,
           ErrorCode error) {
  if (item.batch < 0) return note_unread(world, connection, request, connection.producer, item, item.error);
  const std::optional<BatchFate> fate = world.ledger.find(item.batch);
  if (!fate) return;
  if (error != ErrorCode::NONE) {
    const auto& part = request.as<ProduceRequest>().topic_data[item.topic].partition_data[item.part];
    note_failure(world, connection, request, item.batch, *fate, fingerprints_of(part), error);
  }
  const Resends* resends = world.ledger.resends();
  if (fate->copies == 0 || resends == nullptr || !(resends->awaits(fate->producer) || resends->follows(item.batch))) return;
  world.ledger.edit_resends().written(item.batch, *fate, item.count, request.connection, world.ledger.fates());
}

void dropped(World& world, const ExternalConnection& connection, const Request& request) {
  if (request.api != protocol::ApiKey::produce) return;
  const auto& body = request.as<ProduceRequest>();
  const ProducerIndex producer = known_producer(world, connection);
  if (producer.v < 0 || body.acks == 0) return;
  for (std::size_t topic = 0; topic < body.topic_data.size(); ++topic) {
    for (std::size_t part = 0; part < body.topic_data[topic].partition_data.size(); ++part)
      note_unread(world, connection, request, producer, {.topic = topic, .part = part}, ErrorCode::NETWORK_EXCEPTION);
  }
}

void connection_closed(World& world, const ExternalConnection& connection) {
  for (const auto& request : connection.requests.waiting) dropped(world, connection, *request);
  if (world.ledger.resends() == nullptr) return;
  const ProducerIndex producer = known_producer(world, connection);
  if (!world.ledger.resends()->awaits(producer)) return;
  // These libraries also stay connected while their process runs.
  const bool keeps_timestamps = real_traffic::keeps_timestamps(connection.software);
  const bool closed_by_client = connection.requests.corr == 0 && world.broker(connection.broker)->working();
  const auto others = count_if(world.external.connections, [&](const auto& entry) {
    return &entry.second != &connection && entry.second.client_id == connection.client_id;
  });
  if (keeps_timestamps && closed_by_client && others == 0) world.ledger.edit_resends().require_equal_envelope(producer);
}

}  // namespace hw::wire::attempts
