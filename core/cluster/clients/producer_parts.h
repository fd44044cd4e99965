// What the files of the producer share.
#pragma once

#include <optional>
#include <string>

#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/producer.h"
#include "core/cluster/world/world.h"

namespace hw::producer {

inline constexpr std::int64_t kBatchOverhead = 61;  // RecordBatch v2 without records
// Kafka's client notices an expired batch a millisecond late ("3001 ms has passed" in golden c-min-insync).
inline constexpr Duration kExpiryGrain = millis(1);

inline bool is_transactional(const Producer& p) { return p.settings != nullptr && !p.settings->transactional_id.empty(); }
inline bool make_more(const Producer& p) {
  if (p.told_failed > 0 && p.tool.is_sync()) return false;
  return p.running && (!p.settings->count || p.made < *p.settings->count) && (p.settings->rate > 0 || !p.is_paced());
}
/// Batches are sent without linger: nothing more will come.
inline bool flushing(const Producer& p) { return (!make_more(p) && ((p.one_shot && !p.tool.takes_input) || !p.running)) || p.transaction.end != ProducerTransaction::End::none; }
inline TopicPartition tp_of(const Producer& p, std::int32_t partition) {
  const msg::TopicMetadata* t = client::topic(p.net, p.topic);
  return {t == nullptr ? TopicIndex{-1} : t->topic, PartitionIndex{partition}};
}
inline std::string partition_name(const Producer& p, std::int32_t partition) {
  return partition < 0 ? p.topic : p.topic + "-" + std::to_string(partition);
}
/// What a record takes in its batch, whose `place`-th it is (DefaultRecord.sizeInBytes).
std::int64_t record_bytes(const ProducerSettings& s, std::int64_t number, std::size_t place);

inline Time expiry_of(const ProducerBatch& b) { return b.created + b.settings->delivery_timeout + kExpiryGrain; }

// --- producer_records.cpp ---
/// When the next record is due; kNever when no more are made.
Time next_record(const Producer& p);
/// Makes what is due and can be placed into batches.
void make_records(World& world, Producer& p);
/// Makes one record that counts for neither the rate nor the count. Returns its partition, -1 while it waits for the topic's
/// metadata, or nothing if the producer cannot take it.
std::optional<std::int32_t> make_extra_record(World& world, Producer& p);
/// When make_records has something to do next.
Time next_making(const World& world, const Producer& p);

// --- producer_partitioner.cpp ---
/// The partition of the next record.
std::int32_t choose_partition(const World& world, Producer& p);
/// Whether the next record fits into the partition's newest batch.
bool fits_open_batch(const Producer& p, const ProducerPartition& q);

// --- producer_backlog.cpp ---
/// Call it before a change to the partition's first waiting batch, or to its batches in flight.
void activate(Producer& p, std::int32_t partition);
void unpark(Producer& p, BrokerId leader);
void unpark_all(Producer& p);
/// Unparks the partitions that have a batch to expire or a connection to open.
void unpark_due(const World& world, Producer& p);
void park(Producer& p, std::int32_t partition, BrokerId leader);
/// The first expiry of the batches in flight and the first waiting one.
Time expiry_of(const ProducerPartition& q);

// --- producer_send.cpp ---
/// The leader according to the producer's metadata, or kNoBroker.
BrokerId known_leader(const Producer& p, std::int32_t partition);
/// Fails what is too old, settles sequences, sends what is ready.
void expire(World& world, Producer& p);
void resolve_sequences(World& world, Producer& p);
void send_ready(World& world, Producer& p);
/// A moment at which a batch becomes ready or too old.
Time next_sending(const World& world, const Producer& p);

// --- producer_transaction.cpp ---
/// Has its producer id given by the coordinator of its transactions.
void begin_transactions(World& world, Producer& p);
void wrote_in_transaction(World& world, Producer& p);
/// Where its time is over, or somebody wants it: once all that belongs to it is answered.
void end_transaction_when_due(World& world, Producer& p);
Time next_ending(const World& world, const Producer& p);
/// Another one has its transactional id now.
void fenced(World& world, Producer& p);
void on_transacted(World& world, Producer& p, const msg::Transacted& answer);

// --- producer_settings.cpp ---
/// Whether the change hands unacknowledged records over to a new instance of the producer.
bool needs_handover(const World& world, const Producer& p, const ProducerSettings& next);
/// Refuses a change that would have no effect.
Status check_change(const World& world, const Producer& p, const ProducerSettings& next);
/// The settings also apply to the records that are queued.
void use_settings(World& world, Producer& p, cmd::Settings given, ProducerSettings read);
/// Gives the producer's current settings to a batch that is not in flight.
void update_settings(const World& world, const Producer& p, ProducerBatch& batch);

// --- producer_acts.cpp ---
bool has_batches(const Producer& p);
void wake_now(World& world, Producer& p);

// --- producer_answer.cpp ---
bool splits_batches(const World& world);
/// The fate of all batches of a request that got no answer.
void request_lost(World& world, Producer& p, const ClientRequest& request, ErrorCode error, const std::string& text);
void on_produced(World& world, Producer& p, const ClientRequest& request, const msg::ProduceAnswer& answer);
void acknowledge(World& world, Producer& p, std::int32_t partition, const ProducerBatch& batch, BrokerId by);
/// Gives up on a batch that is in no list any more. `text`: what the client prints; `why`: the event's sentence, if another.
void fail(World& world, Producer& p, std::int32_t partition, const ProducerBatch& batch, ErrorCode error, const std::string& text,
          const std::string& why = {});
/// Gives up on records that never came into a batch.
void fail_unbatched(World& world, Producer& p, std::int64_t records, ErrorCode error, const std::string& text);
/// KIP-360: the producer raises its epoch by itself, and the partition's sequences begin anew.
void bump_epoch(World& world, Producer& p, std::int32_t partition);
/// Replaces the sequence of a batch, if it has one.
void renumber(ProducerBatch& batch, std::int64_t producer_id, std::int16_t epoch, std::int32_t sequence);
/// A batch that leaves the producer for the first time gets its number in the cluster.
void seal(World& world, Producer& p, std::int32_t partition, ProducerBatch& batch);

}  // namespace hw::producer
