// Which batches are sent when, and in what order (RecordAccumulator.ready, drain and expiredBatches; Sender.sendProducerData;
// TransactionManager's sequences of an idempotent producer).
#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/tool_text/answers.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/settings/former_rules.h"

namespace hw::producer {
namespace {

bool leader_changed(const Producer& p, std::int32_t partition, const ProducerBatch& b) {
  const auto* part = client::part(p.net, tp_of(p, partition));
  return part != nullptr && b.attempts > 0 && b.tried_epoch.v >= 0 && part->leader_epoch > b.tried_epoch;
}

// When the first waiting batch may be sent, as far as it alone decides.
Time ready_time(const World& world, const Producer& p, std::int32_t partition, const ProducerPartition& q) {
  const ProducerBatch& b = q.waiting.front();
  // KIP-951: a retry does not wait when there is a new leader to try.
  const bool skips_backoff = world.preset.has(Rule::errors_name_leader) || world.preset.has(FormerRule::uniform_backoff);
  if (b.attempts > 0) return skips_backoff && leader_changed(p, partition, b) ? b.created : b.not_before;
  if (b.closed || q.waiting.size() > 1 || flushing(p)) return b.created;
  return b.created + b.settings->linger;
}

std::int32_t first_sequence(const ProducerPartition& q) {
  std::int32_t first = INT32_MAX;
  for (const auto* list : {&q.flying, &q.waiting})
    for (auto b = list->begin(); b != list->end() && b->was_sent(); ++b)
      if (b->has_sequence()) first = std::min(first, b->sealed->base_sequence);
  return first;
}

bool has_sequenced(const ProducerPartition& q) { return first_sequence(q) != INT32_MAX; }

// RecordAccumulator.shouldStopDrainBatchesForPartition.
bool held_by_order(const Producer& p, const ProducerPartition& q) {
  const ProducerBatch& b = q.waiting.front();
  if (b.settings->max_in_flight == 1 && !std::ranges::all_of(q.flying, &ProducerBatch::draining)) return true;
  if (!b.has_sequence()) {
    if (!b.settings->idempotence) return false;
    if (p.producer_id < 0) return true;
    const bool stale = q.producer_id != p.producer_id || q.producer_epoch != p.producer_epoch;
    // New batches wait while older ones of another epoch, or of a fate not known, are under way.
    return (stale && has_sequenced(q)) || q.unresolved >= 0;
  }
  return b.sealed->base_sequence != first_sequence(q);
}

constexpr std::int16_t kProduceJoins = 12;  // the version of Produce from which partitions join by it

struct Shipment {
  std::shared_ptr<const ProducerSettings> settings;
  std::int64_t bytes = 0;
  std::vector<std::int32_t> partitions;
};

// Linux holds about this much with the default send.buffer.bytes and socket.receive.buffer.bytes (client-acks0-silent-leader.hw).
constexpr std::int64_t kSocketBytes = 340'000;
constexpr std::int64_t kRequestOverhead = 55;

bool has_socket_room(const World& world, Producer& p, BrokerId leader) {
  SocketBuffer& socket = client::connection(p.net, leader)->socket;
  if (socket.bytes() < kSocketBytes || world.preset.has(FormerRule::unlimited_socket_buffer)) return true;
  socket.deadline = std::min(socket.deadline, world.now() + p.settings->request_timeout);
  return false;
}

void add_batch(Shipment& s, std::int32_t partition, const ProducerBatch& b) {
  // Settings changed in between: what was begun under other acks goes in a request of its own.
  if (s.settings && s.settings->acks != b.settings->acks) return;
  if (!s.partitions.empty() && s.bytes + b.size_bytes > b.settings->max_request_size) return;
  s.settings = b.settings;
  s.bytes += b.size_bytes;
  s.partitions.push_back(partition);
}

// Partitions whose first batch can go now, by the broker it goes to.
std::map<BrokerId, Shipment> collect(World& world, Producer& p) {
  std::map<BrokerId, Shipment> out;
  if (p.parked.contains(kNoBroker)) client::want_metadata(p.net);
  for (std::int32_t partition : p.unparked) {
    const ProducerPartition& q = p.partitions.at(partition);
    if (q.waiting.empty() || ready_time(world, p, partition, q) > world.now() || held_by_order(p, q)) continue;
    const BrokerId leader = known_leader(p, partition);
    if (leader.v < 0) {
      client::want_metadata(p.net);
      continue;
    }
    const ProducerBatch& b = q.waiting.front();
    if (!client::ready(world, p.net, leader) || !has_socket_room(world, p, leader)) continue;
    if (static_cast<std::int64_t>(client::in_flight(p.net, leader)) < b.settings->max_in_flight) add_batch(out[leader], partition, b);
  }
  if (out.empty() || world.preset.has(FormerRule::linger_per_partition)) return out;
  // A request also takes the batches that still linger.
  for (std::int32_t partition : p.unparked) {
    const ProducerPartition& q = p.partitions.at(partition);
    if (q.waiting.empty() || q.waiting.front().attempts > 0 || ready_time(world, p, partition, q) <= world.now() || held_by_order(p, q)) continue;
    if (const auto shipment = out.find(known_leader(p, partition)); shipment != out.end()) add_batch(shipment->second, partition, q.waiting.front());
  }
  return out;
}

void ship(World& world, Producer& p, BrokerId leader, const Shipment& shipment) {
  msg::Produce request;
  request.acks = shipment.settings->acks;
  request.timeout = shipment.settings->request_timeout;
  if (is_transactional(p)) {
    request.transactional_id = p.settings->transactional_id;
    request.version = kProduceJoins;
    wrote_in_transaction(world, p);
  }
  std::vector<std::int64_t> ids;
  for (std::int32_t partition : shipment.partitions) {
    ProducerPartition& q = p.partitions.at(partition);
    ProducerBatch batch = std::move(q.waiting.front());
    q.waiting.pop_front();
    seal(world, p, partition, batch);
    ++batch.attempts;
    batch.sequence_reset = false;
    batch.tried = leader;
    batch.tried_epoch = client::part(p.net, tp_of(p, partition))->leader_epoch;
    world.ledger.at_large(batch.id, true);
    request.parts.push_back({tp_of(p, partition), batch.sealed});
    ids.push_back(batch.id);
    if (request.acks == 0) {
      // Nobody will answer: what was handed to the network counts as acknowledged, by no broker.
      acknowledge(world, p, partition, batch, kNoBroker);
    } else {
      q.flying.push_back(std::move(batch));
    }
  }
  if (request.acks != 0) {
    client::request(world, p.net, leader, ClientAsk::produce, std::move(request), shipment.settings->request_timeout,
                    std::move(ids));
    return;
  }
  ClientRequest silent;
  silent.to = leader;
  silent.what = ClientAsk::produce;
  silent.sent = world.now();
  silent.batches = std::move(ids);
  silent.instance = p.net.instance;
  silent.corr = ask(world, p.net.self, node(leader), std::move(request));
  SocketBuffer& socket = client::connection(p.net, leader)->socket;
  socket.unread.push_back({silent.corr, socket.written, shipment.partitions.front(), world.now()});
  socket.written += shipment.bytes + kRequestOverhead;
  p.net.uses_socket_buffers = true;
  client::give_up(p.net, std::move(silent));
}

/// The broker on whose connection something must happen before the partition needs another turn.
std::optional<BrokerId> awaited_connection(const World& world, const Producer& p, std::int32_t partition, const ProducerPartition& q) {
  constexpr std::size_t kPartitionsWorthParking = 16;
  if (p.active.size() < kPartitionsWorthParking || q.unresolved >= 0) return std::nullopt;
  if (q.waiting.empty()) return q.flying.front().tried;
  if (ready_time(world, p, partition, q) > world.now() || held_by_order(p, q)) return std::nullopt;
  const BrokerId leader = known_leader(p, partition);
  // No message announces that a socket has room again.
  if (leader.v >= 0 && client::connection(p.net, leader)->socket.deadline != kNever) return std::nullopt;
  return leader;
}

/// Call it when nothing more can be sent.
void set_aside(const World& world, Producer& p) {
  std::erase_if(p.unparked, [&](std::int32_t partition) {
    const ProducerPartition& q = p.partitions.at(partition);
    if (q.waiting.empty() && q.flying.empty()) return p.active.erase(partition) > 0;
    const std::optional<BrokerId> leader = awaited_connection(world, p, partition, q);
    if (leader) park(p, partition, *leader);
    return leader.has_value();
  });
}

void ask_producer_id(World& world, Producer& p) {
  if (is_transactional(p)) return begin_transactions(world, p);
  if (p.producer_id >= 0 || world.now() < p.init_not_before || client::asking(p.net, ClientAsk::init_producer_id)) return;
  const bool needed = p.settings->idempotence || any_of(p.unparked, [&](std::int32_t n) {
    const ProducerPartition& q = p.partitions.at(n);
    // Only an idempotent batch at the front holds up its partition.
    const auto next = std::ranges::find_if_not(q.waiting, &ProducerBatch::was_sent);
    return next != q.waiting.end() && next->settings->idempotence;
  });
  if (!needed) return;
  const BrokerId broker = client::any_broker(world, p.net);
  if (broker.v >= 0 && client::ready(world, p.net, broker))
    client::request(world, p.net, broker, ClientAsk::init_producer_id, msg::InitProducerId{});
}

void expire_partition(World& world, Producer& p, std::int32_t partition) {
  ProducerPartition& q = p.partitions.at(partition);
  std::vector<ProducerBatch> expired;
  for (auto* list : {&q.flying, &q.waiting}) {
    for (auto it = list->begin(); it != list->end();) {
      if (expiry_of(*it) > world.now()) {
        // The batches after an unsent one are newer.
        if (!it->was_sent() && it->settings == list->back().settings) break;
        ++it;
        continue;
      }
      expired.push_back(std::move(*it));
      it = list->erase(it);
    }
  }
  for (ProducerBatch& b : expired) {
    const auto records = static_cast<std::size_t>(b.records());
    const std::string name = partition_name(p, partition);
    const Duration age = world.now() - b.created;
    const std::string text =
        world.preset.has(Rule::delivery_timeout)
            ? api::expired_text(records, name, age.ms())
            : fmt::format("Expiring {} record(s) for {}: {} ms has passed since batch creation plus linger time", records, name,
                          (age - b.settings->linger).ms());
    seal(world, p, partition, b);
    if (b.has_sequence() && b.attempts > 0)
      q.unresolved = std::max(q.unresolved, b.sealed->base_sequence + b.sealed->count);
    fail(world, p, partition, b, ErrorCode::REQUEST_TIMED_OUT, text);
    client::want_metadata(p.net);
  }
}

}  // namespace

BrokerId known_leader(const Producer& p, std::int32_t partition) {
  const msg::TopicMetadata* topic = client::topic(p.net, p.topic);
  return topic == nullptr || partition >= std::ssize(topic->parts) ? kNoBroker : topic->parts[static_cast<std::size_t>(partition)].leader;
}

void seal(World& world, Producer& p, std::int32_t partition, ProducerBatch& batch) {
  // A batch that an earlier instance of the producer has sent gets a sequence of this one.
  const bool is_new = !batch.sealed;
  const bool needs_sequence = !batch.has_sequence() && batch.settings->idempotence && p.producer_id >= 0 && expiry_of(batch) > world.now();
  if (!is_new && !needs_sequence) return;
  ProducerPartition& q = p.partitions.at(partition);
  auto b = is_new ? std::make_shared<RecordBatch>() : std::make_shared<RecordBatch>(*batch.sealed);
  if (is_new) {
    b->id = batch.id = world.next_batch;
    // The ledger orders batches by id, so the parts of a split batch need ids before that of the next one.
    world.next_batch += splits_batches(world) ? batch.records() : 1;
    b->count = static_cast<std::int32_t>(batch.numbers.size());
    b->size_bytes = static_cast<std::int32_t>(batch.size_bytes);
    b->origin = p.index;
    b->numbers = std::move(batch.numbers);
    b->recipe = batch.settings->recipe;
    b->created = batch.created;
  }
  if (needs_sequence) {
    if (q.producer_id != p.producer_id || q.producer_epoch != p.producer_epoch) {
      q.producer_id = p.producer_id;
      q.producer_epoch = p.producer_epoch;
      q.next_sequence = 0;
      q.last_acked = -1;
    }
    b->producer_id = p.producer_id;
    b->producer_epoch = p.producer_epoch;
    b->base_sequence = q.next_sequence;
    q.next_sequence += b->count;
  }
  b->transactional = is_transactional(p) && b->producer_id >= 0;
  batch.closed = true;
  batch.sealed = std::move(b);
  if (is_new) world.ledger.sent(p.index, tp_of(p, partition), *batch.sealed);
}

void expire(World& world, Producer& p) {
  for (std::int32_t partition : p.unparked)
    if (expiry_of(p.partitions.at(partition)) <= world.now()) expire_partition(world, p, partition);
}

void resolve_sequences(World& world, Producer& p) {
  if (none_of(p.unparked, [&p](std::int32_t n) { return p.partitions.at(n).unresolved >= 0; })) return;
  for (std::int32_t partition : std::vector(p.unparked)) {
    ProducerPartition& q = p.partitions.at(partition);
    if (q.unresolved < 0 || has_sequenced(q)) continue;
    // TransactionManager.maybeResolveSequences: later batches came through, or the epoch must be raised to begin anew.
    if (q.next_sequence != q.last_acked + 1) bump_epoch(world, p, partition);
    q.unresolved = -1;
  }
}

void send_ready(World& world, Producer& p) {
  ask_producer_id(world, p);
  for (bool sent = true; sent;) {
    sent = false;
    for (const auto& [leader, shipment] : collect(world, p)) {
      ship(world, p, leader, shipment);
      sent = true;
    }
  }
  set_aside(world, p);
}

Time next_sending(const World& world, const Producer& p) {
  Time when = kNever;
  // Ready and still here: what else holds it back ends with a message, or with the next try to connect.
  const auto await_connection = [&](BrokerId leader) {
    if (const Time connect = client::connect_time(p.net, leader); connect > world.now()) when = std::min(when, connect);
  };
  for (const auto& [leader, parked] : p.parked) {
    when = std::min(when, parked.expiry);
    if (parked.has_waiting) await_connection(leader);
  }
  for (std::int32_t partition : p.unparked) {
    const ProducerPartition& q = p.partitions.at(partition);
    when = std::min(when, expiry_of(q));
    if (q.waiting.empty()) continue;
    if (const Time ready = ready_time(world, p, partition, q); ready > world.now()) when = std::min(when, ready);
    else await_connection(known_leader(p, partition));
  }
  if (p.producer_id < 0 && p.init_not_before > world.now()) when = std::min(when, p.init_not_before);
  return when;
}

}  // namespace hw::producer
