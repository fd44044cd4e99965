#include "core/cluster/world/client_records.h"

#include <algorithm>

#include "core/base/sole.h"

namespace hw::client_records {
namespace {

std::size_t index_of(ClientIndex client) { return static_cast<std::size_t>(std::max(client.producer.v, client.consumer.v)); }

void note_recent_ack(World& world, Duration latency) {
  constexpr std::ptrdiff_t kAcksKept = 512;
  auto& acks = edit(world).recent_acks;
  if (std::ssize(acks) == 2 * kAcksKept) acks.erase(acks.begin(), acks.begin() + kAcksKept);
  acks.emplace_back(world.now(), latency);
}

/// A real producer can give its records any timestamp.
Duration age_of(const LogEntry& entry, Time now) {
  return now - (entry.batch->numbers.empty() ? entry.appended : entry.batch->created);
}

void note_read(ClientRecord& record, const LogEntry& entry, std::int64_t records, Time now) {
  record.latency.add(age_of(entry, now), records);
  record.recent_latency.add(age_of(entry, now), now);
  const Duration age = now - entry.appended;
  // A similar record of the next burst replaces the peak before it expires.
  const Duration kept = age * 2 < record.peak_age ? kDelayedLimit : kBlockedLimit;
  if (age < record.peak_age && now - record.peak_age_at <= kept) return;
  record.peak_age = age;
  record.peak_age_at = now;
}

}  // namespace

const ClientRecord& of(const World& world, ClientIndex client) {
  static const ClientRecord kEmpty;
  if (world.client_records == nullptr) return kEmpty;
  const auto& records = client.producer.v >= 0 ? world.client_records->producers : world.client_records->consumers;
  return index_of(client) < records.size() && records[index_of(client)] != nullptr ? *records[index_of(client)] : kEmpty;
}

ClientRecords& edit(World& world) { return unshared(world.client_records); }

ClientRecord& edit(World& world, ClientIndex client) {
  auto& records = client.producer.v >= 0 ? edit(world).producers : edit(world).consumers;
  if (records.size() <= index_of(client)) records.resize(index_of(client) + 1);
  return unshared(records[index_of(client)]);
}

void acknowledged(World& world, const Producer& producer, std::int32_t partition, const ProducerBatch& batch) {
  ClientRecord& record = edit(world, producer.index);
  record.note_active(batch.first_send, world.now());
  record.note_progress(key_of(partition), batch.records(), world.now());
  if (batch.settings->acks == 0) {
    record.longest_unconfirmed_wait = std::max(record.longest_unconfirmed_wait, world.now() - batch.first_send);
    return;
  }
  const auto add = [&](Time offered) {
    record.latency.add(world.now() - offered);
    record.recent_latency.add(world.now() - offered, world.now());
    note_recent_ack(world, world.now() - offered);
  };
  add(batch.first_send);
  for (const Time offered : batch.later_sends) add(offered);
}

void acknowledged_real(World& world, std::int64_t batch) {
  const std::optional<BatchFate> fate = world.ledger.find(batch);
  if (!fate || !world.producers[index_of(fate->producer)].real) return;
  edit(world, fate->producer).note_progress(key_of(fate->tp.partition.v), fate->count, world.now());
  if (fate->acks != 0) note_recent_ack(world, world.now() - fate->made);
}

void requested(World& world, ClientIndex client, TopicPartition partition, BrokerId broker) {
  edit(world, client).requested[partition] = {broker, world.now()};
}

void failed(World& world, const Producer& producer, TopicPartition partition, Time offered, std::int64_t records) {
  ClientRecord& record = edit(world, producer.index);
  record.note_active(offered, world.now());
  record.longest_failed_wait = std::max(record.longest_failed_wait, world.now() - offered);
  ProgressGap& gap = record.gaps[key_of(partition.partition.v)];
  gap.partition = partition;
  gap.start = std::min(gap.start, std::max(offered, record.progress_of(key_of(partition.partition.v))));
  gap.end = world.now();
  gap.has_failures = true;
  gap.failed += records;
  record.note_gap(gap);
}

void read(World& world, Consumer& consumer, TopicPartition partition, const LogEntry& entry, std::int64_t records) {
  consumer.records_read += records;
  if (records == 0 || entry.batch->control) return;
  ClientRecord& record = edit(world, consumer.index);
  record.note_progress(partition, records, world.now());
  note_read(record, entry, records, world.now());
}

void read(World& world, Consumer& consumer, TopicPartition partition, OffsetRange offsets) {
  consumer.records_read += offsets.size();
  ClientRecord& record = edit(world, consumer.index);
  record.note_progress(partition, offsets.size(), world.now());
  const Slot slot = world.meta.slot_of(partition);
  const Replica* leader = slot.v < 0 ? nullptr : world.replica(world.meta.partition(slot).last_leader, slot);
  if (leader == nullptr) return;
  leader->log.visit_from(offsets.first, [&](const LogEntry& entry) {
    const std::int64_t records = std::min(entry.end(), offsets.end) - std::max(entry.base, offsets.first);
    if (records > 0) note_read(record, entry, records, world.now());
    return entry.end() < offsets.end;
  });
}

}  // namespace hw::client_records
