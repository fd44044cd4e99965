// What becomes of a batch that was sent (Sender.completeBatch, canRetry, failBatch; TransactionManager.handleFailedBatch).
#include <algorithm>
#include <utility>

#include "core/tool_text/answers.h"
#include "core/base/sort.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/client_records.h"

namespace hw::producer {
namespace {

constexpr Duration kSameErrorAgain = secs(10);

bool needs_metadata(ErrorCode e) {
  switch (e) {
    case ErrorCode::NOT_LEADER_OR_FOLLOWER:
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode::LEADER_NOT_AVAILABLE:
    case ErrorCode::NETWORK_EXCEPTION:
    case ErrorCode::KAFKA_STORAGE_ERROR:
    case ErrorCode::REPLICA_NOT_AVAILABLE:
    case ErrorCode::FENCED_LEADER_EPOCH:
    case ErrorCode::UNKNOWN_LEADER_EPOCH:
    case ErrorCode::UNKNOWN_TOPIC_ID:
      return true;
    default:
      return false;
  }
}

void report_error(World& world, Producer& p, std::int32_t partition, BrokerId broker, ErrorCode error, const std::string& text,
                  std::int64_t records, bool gave_up) {
  p.last_error = error;
  p.last_error_text = text;
  p.last_error_at = world.now();
  ProducerPartition& q = p.partitions[partition];
  const bool same = q.reported == error && q.reported_failure == gave_up && world.now() - q.reported_at < kSameErrorAgain;
  if (same) return;
  q.reported = error;
  q.reported_failure = gave_up;
  q.reported_at = world.now();
  Event e;
  e.kind = EventKind::produce_error;
  e.tone = gave_up ? EventTone::trouble : EventTone::notice;
  e.client = p.index;
  e.partition = tp_of(p, partition);
  e.broker = broker;
  e.count = records;
  causes::produce_error(world, p, e.partition, broker, error).write_to(e);
  e.title = gave_up ? "producer.send_failed"_msg : "producer.send_retrying"_msg;
  e.because = "{4}"_msg;
  e.args = {p.name, std::string(error_name(error)), partition_name(p, partition), std::to_string(records), text};
  e.facts = fact::Refusal{error, text};
  p.error_event = report(world, std::move(e));
}

// TransactionManager.canRetry for a gap in the sequences. The batch is always sent again; true if that needs a new epoch.
bool gap_needs_epoch(const ProducerPartition& q, const ProducerBatch& b) {
  const std::int32_t sequence = b.sealed->base_sequence;
  return q.unresolved < 0 ? !b.sequence_reset && sequence == q.last_acked + 1 : q.unresolved == sequence;
}

/// The records from `first` up to `end`, with their sequences.
ProducerBatch part_of(const ProducerBatch& whole, std::int32_t first, std::int32_t end) {
  auto sealed = std::make_shared<RecordBatch>(*whole.sealed);
  sealed->id += first;
  sealed->count = end - first;
  sealed->numbers.assign(whole.sealed->numbers.begin() + first, whole.sealed->numbers.begin() + end);
  sealed->size_bytes = static_cast<std::int32_t>(kBatchOverhead + (whole.size_bytes - kBatchOverhead) * sealed->count / whole.sealed->count);
  if (whole.has_sequence()) sealed->base_sequence += first;
  ProducerBatch part = whole;
  part.id = sealed->id;
  part.size_bytes = sealed->size_bytes;
  part.later_sends.assign(whole.later_sends.begin() + first, whole.later_sends.begin() + end - 1);
  if (first > 0) {
    part.first_send = whole.later_sends[static_cast<std::size_t>(first) - 1];
    part.memory = 0;
  }
  part.attempts = 0;
  part.sealed = std::move(sealed);
  return part;
}

/// Puts a batch before those with later sequences, or first.
void reenqueue(ProducerPartition& q, ProducerBatch batch) {
  auto at = q.waiting.begin();
  if (std::exchange(batch.draining, false))
    while (at != q.waiting.end() && at->sealed && (at->has_sequence() || at->id < batch.id)) ++at;
  if (batch.has_sequence())
    while (at != q.waiting.end() && at->has_sequence() && at->sealed->base_sequence < batch.sealed->base_sequence) ++at;
  q.waiting.insert(at, std::move(batch));
}

// RecordAccumulator.splitAndReenqueue. A split does not count as a retry.
void split(World& world, Producer& p, std::int32_t partition, const ProducerBatch& batch) {
  const std::int32_t half = batch.sealed->count / 2;
  ProducerBatch second = part_of(batch, half, batch.sealed->count);
  world.ledger.split(batch.id, *second.sealed);
  reenqueue(p.partitions.at(partition), std::move(second));
  reenqueue(p.partitions.at(partition), part_of(batch, 0, half));
}

// `text`: what a client prints; `why`: what the broker's own log says, for the event.
void refuse(World& world, Producer& p, std::int32_t partition, ProducerBatch batch, ErrorCode error, const std::string& text,
            const std::string& why) {
  ProducerPartition& q = p.partitions.at(partition);
  if (needs_metadata(error)) client::want_metadata(p.net);
  const bool is_fenced = is_transactional(p) && (error == ErrorCode::INVALID_PRODUCER_EPOCH || error == ErrorCode::PRODUCER_FENCED);
  batch.last_error = error;
  batch.last_text = text;
  const bool gap = batch.has_sequence() && error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER;
  const bool bump = gap ? gap_needs_epoch(q, batch) : batch.has_sequence() && error == ErrorCode::UNKNOWN_PRODUCER_ID;
  // The sequences of an earlier instance do not concern the one that retries.
  const bool old_sequence = batch.draining && (error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER || error == ErrorCode::UNKNOWN_PRODUCER_ID);
  update_settings(world, p, batch);
  if (error == ErrorCode::MESSAGE_TOO_LARGE && batch.records() > 1 && splits_batches(world) && world.ledger.find(batch.id)->base.v < 0)
    return split(world, p, partition, batch);
  bool again = is_retriable(error) || gap || bump || old_sequence;
  again = again && expiry_of(batch) > world.now() && batch.attempts - 1 < batch.settings->retries;
  if (!again) {
    fail(world, p, partition, batch, error, text, why);
    if (is_fenced) return fenced(world, p);
    if (!batch.has_sequence()) return;
    // Its sequence will never come: the partition's next batches need a new epoch. Where retries ran out it may have come.
    if (batch.attempts - 1 < batch.settings->retries)
      bump_epoch(world, p, partition);
    else
      q.unresolved = std::max(q.unresolved, batch.sealed->base_sequence + batch.sealed->count);
    return;
  }
  report_error(world, p, partition, batch.tried, error, why, batch.sealed->count, false);
  if (p.tool) tools::on_retry(world, p, partition, batch);
  if (batch.attempts == 1) client_records::edit(world, p.index).retried += batch.records();
  world.ledger.sent_again(batch.id, {error, p.error_event});
  batch.not_before = world.now() + client_backoff(batch.settings->retry_backoff, batch.settings->retry_backoff_max,
                                                  static_cast<std::int32_t>(std::min<std::int64_t>(batch.attempts, 40)));
  reenqueue(q, std::move(batch));
  if (bump) bump_epoch(world, p, partition);
}

// Mostly Kafka's broker keeps its reason to itself, and the client prints the code's own sentence (golden c-min-insync).
std::string client_text(ErrorCode error, const msg::ProducedPart* part) {
  if (part != nullptr && !part->faults.empty()) return part->faults.front().text;
  return part != nullptr && !part->told.empty() ? part->told : std::string(error_text(error));
}

// Takes a flying batch out; false if it is not there (it expired meanwhile).
bool take_flying(const World& world, Producer& p, std::int64_t id, std::int32_t& partition, ProducerBatch& batch) {
  partition = world.ledger.find(id)->tp.partition.v;
  const auto queue = p.partitions.find(partition);
  if (queue == p.partitions.end()) return false;
  std::list<ProducerBatch>& flying = queue->second.flying;
  const auto it = std::ranges::find(flying, id, &ProducerBatch::id);
  if (it == flying.end()) return false;
  activate(p, partition);
  batch = std::move(*it);
  flying.erase(it);
  return true;
}

}  // namespace

bool splits_batches(const World& world) { return world.preset.has(Rule::splits_batches) && !world.preset.has(FormerRule::unsplit_batches); }

void renumber(ProducerBatch& batch, std::int64_t producer_id, std::int16_t epoch, std::int32_t sequence) {
  if (!batch.has_sequence()) return;
  auto fresh = std::make_shared<RecordBatch>(*batch.sealed);
  fresh->producer_id = producer_id;
  fresh->producer_epoch = epoch;
  fresh->base_sequence = sequence;
  batch.sealed = std::move(fresh);
}

void bump_epoch(World&, Producer& p, std::int32_t partition) {
  if (is_transactional(p)) {
    p.transaction.broken = true;  // its end raises the epoch
    return;
  }
  ProducerPartition& q = p.partitions.at(partition);
  unpark_all(p);
  if (p.producer_epoch == INT16_MAX) {
    p.producer_id = -1;  // a new one is asked for
    return;
  }
  ++p.producer_epoch;
  q.producer_id = p.producer_id;
  q.producer_epoch = p.producer_epoch;
  q.next_sequence = 0;
  q.last_acked = -1;
  q.unresolved = -1;
  std::vector<ProducerBatch*> under_way;
  for (auto* list : {&q.flying, &q.waiting})
    for (auto b = list->begin(); b != list->end() && b->was_sent(); ++b)
      if (b->has_sequence()) under_way.push_back(&*b);
  stable_sort(under_way, [](const auto* a, const auto* b) { return a->sealed->base_sequence < b->sealed->base_sequence; });
  for (ProducerBatch* b : under_way) {
    renumber(*b, p.producer_id, p.producer_epoch, q.next_sequence);
    b->sequence_reset = true;
    q.next_sequence += b->sealed->count;
  }
}

void acknowledge(World& world, Producer& p, std::int32_t partition, const ProducerBatch& batch, BrokerId by) {
  ProducerPartition& q = p.partitions.at(partition);
  if (world.keep_told) world.told.push_back({batch.sealed, true, batch.settings->acks});
  bookkeeping::acked(world, batch.id, Acked{batch.settings->acks == 0 ? kNoBroker : by, batch.settings->acks, world.now()});
  if (batch.has_sequence() && batch.sealed->producer_epoch == q.producer_epoch)
    q.last_acked = std::max(q.last_acked, batch.sealed->base_sequence + batch.sealed->count - 1);
  q.reported = ErrorCode::NONE;
  q.records -= batch.sealed->count;
  p.told_acked += batch.sealed->count;
  if (p.tool) tools::on_acknowledged(world, p, batch);
  client_records::acknowledged(world, p, partition, batch);
  p.buffered -= batch.memory;
}

void fail(World& world, Producer& p, std::int32_t partition, const ProducerBatch& batch, ErrorCode error, const std::string& text,
          const std::string& why) {
  if (world.keep_told) world.told.push_back({batch.sealed, false, batch.settings->acks});
  world.ledger.failed(batch.id);
  p.transaction.broken = p.transaction.broken || p.transaction.open;
  const std::int64_t n = batch.sealed->count;
  p.partitions.at(partition).records -= n;
  p.told_failed += n;
  if (p.tool) tools::on_failure(world, p, *batch.sealed->recipe, batch.sealed->numbers, {error, text});
  client_records::failed(world, p, tp_of(p, partition), batch.first_send, n);
  p.buffered -= batch.memory;
  const std::string whole = api::failure_text({error, text}, {batch.last_error, batch.last_text});
  p.failures[whole] += n;
  report_error(world, p, partition, batch.tried, error, why.empty() ? whole.substr(error_name(error).size() + 1) : why, n, true);
}

void fail_unbatched(World& world, Producer& p, std::int64_t records, ErrorCode error, const std::string& text) {
  p.told_failed += records;
  for (std::int64_t n = p.next_number - records; p.tool && n < p.next_number; ++n) tools::on_failure(world, p, *p.settings->recipe, {&n, 1}, {error, text});
  const Time offered = error == ErrorCode::REQUEST_TIMED_OUT ? world.now() - p.settings->max_block : world.now();
  client_records::failed(world, p, {}, offered, records);
  p.failures[std::string(error_name(error)) + " " + text] += records;
  report_error(world, p, -1, kNoBroker, error, text, records, true);
  while (records > 0) {
    RecordBatch batch;
    batch.id = world.next_batch++;
    batch.count = static_cast<std::int32_t>(std::min<std::int64_t>(records, INT32_MAX));
    batch.origin = p.index;
    if (world.keep_told) world.told.push_back({std::make_shared<const RecordBatch>(batch), false, p.settings->acks});
    world.ledger.sent(p.index, tp_of(p, -1), batch);
    world.ledger.failed(batch.id);
    records -= batch.count;
  }
}

void on_produced(World& world, Producer& p, const ClientRequest& request, const msg::ProduceAnswer& answer) {
  p.tool.correlation_id = request.corr;
  if (world.preset.has(Rule::errors_name_leader) && !world.preset.has(FormerRule::metadata_from_any_broker) && client::learn_leaders(p.net, answer)) unpark_all(p);
  for (std::int64_t id : request.batches) {
    world.ledger.at_large(id, false);
    std::int32_t partition = -1;
    ProducerBatch batch;
    if (!take_flying(world, p, id, partition, batch)) continue;
    const TopicPartition tp = tp_of(p, partition);
    auto part = std::find_if(answer.parts.begin(), answer.parts.end(), [tp](const msg::ProducedPart& x) { return x.tp == tp; });
    // A topic that was deleted and made again meanwhile has another number: its old batches are refused.
    const ErrorCode error = part == answer.parts.end() ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : part->error;
    if (error == ErrorCode::NONE || error == ErrorCode::DUPLICATE_SEQUENCE_NUMBER)
      acknowledge(world, p, partition, batch, request.to);
    else
      refuse(world, p, partition, std::move(batch), error, client_text(error, part == answer.parts.end() ? nullptr : &*part),
             part == answer.parts.end() || part->text.empty() ? std::string(error_text(error)) : part->text);
  }
}

void request_lost(World& world, Producer& p, const ClientRequest& request, ErrorCode error, const std::string& text) {
  p.tool.correlation_id = request.corr;
  if (request.what == ClientAsk::transact) {
    p.transaction.coordinator = kNoBroker;
    p.init_not_before = world.now() + p.net.retry_backoff;
  }
  for (std::int64_t id : request.batches) {
    std::int32_t partition = -1;
    ProducerBatch batch;
    if (take_flying(world, p, id, partition, batch)) refuse(world, p, partition, std::move(batch), error, text, text);
  }
}

}  // namespace hw::producer
