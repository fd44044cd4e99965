// Making records (KafkaProducer.send, RecordAccumulator.append).
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/settings/former_rules.h"

namespace hw::producer {
namespace {

// Faster producers make the records of a millisecond at once.
constexpr Duration kFinestPace = millis(1);

std::int64_t varint_bytes(std::int64_t n) {
  std::int64_t bytes = 1;
  for (std::uint64_t rest = static_cast<std::uint64_t>(n) << 1U; rest > 127; rest >>= 7U) ++bytes;
  return bytes;
}

std::int64_t value_and_header_bytes(const TypedRecord& record) {
  const auto with_length = [](const std::string& text) { return varint_bytes(std::ssize(text)) + std::ssize(text); };
  std::int64_t bytes = (record.value ? with_length(*record.value) : 1) + varint_bytes(std::ssize(record.headers));
  for (const auto& [key, value] : record.headers) bytes += with_length(key) + (value ? with_length(*value) : 1);
  return bytes;
}

// Key, value and the number of headers, each with its length.
std::int64_t content_bytes(const ProducerSettings& s, std::int64_t number) {
  std::int64_t key = 1;
  if (s.recipe->has_key(number)) {
    const auto size = static_cast<std::int64_t>(s.recipe->key_bytes(number).size());
    key = varint_bytes(size) + size;
  }
  if (const TypedRecord* typed = s.recipe->typed_record(number)) return key + value_and_header_bytes(*typed);
  if (s.recipe->is_tombstone(number)) return key + 2;
  return key + varint_bytes(s.record_size) + s.record_size + 1;
}

/// A batch of this record alone, as a client reckons before it knows its place (AbstractRecords.estimateSizeInBytesUpperBound).
std::int64_t estimated_bytes(const ProducerSettings& s, std::int64_t number) {
  constexpr std::int64_t kRecordOverheadMax = 21;
  return kBatchOverhead + kRecordOverheadMax + content_bytes(s, number);
}

std::int64_t allocation(const Producer& p) { return std::max(p.settings->batch_size, estimated_bytes(*p.settings, p.next_number)); }

// Why a record cannot be placed now; empty if it can.
std::string blocked(const Producer& p) {
  const std::int64_t ms = p.settings->max_block.ms();
  const msg::TopicMetadata* topic = client::topic(p.net, p.topic);
  if (topic == nullptr || topic->parts.empty()) return fmt::format("Topic {} not present in metadata after {} ms.", p.topic, ms);
  if (p.settings->partition && *p.settings->partition >= static_cast<std::int32_t>(topic->parts.size()))
    return fmt::format("Partition {} of topic {} with partition count {} is not present in metadata after {} ms.",
                       *p.settings->partition,
                       p.topic, topic->parts.size(), ms);
  return "";
}

void append(World& world, Producer& p, std::int32_t partition) {
  ProducerPartition& q = p.partitions[partition];
  const Time called = std::min(p.blocked_since, world.now());
  const bool fits = fits_open_batch(p, q);
  if (fits) {
    q.waiting.back().later_sends.push_back(called);
  } else {
    if (q.waiting.empty()) activate(p, partition);
    else q.waiting.back().closed = true;
    ProducerBatch batch;
    batch.settings = p.settings;
    batch.created = world.now();
    batch.first_send = called;
    batch.size_bytes = kBatchOverhead;
    batch.memory = allocation(p);
    p.buffered += batch.memory;
    q.waiting.push_back(std::move(batch));
  }
  ++q.records;
  ProducerBatch& batch = q.waiting.back();
  const std::int64_t bytes = record_bytes(*p.settings, p.next_number, batch.numbers.size());
  batch.numbers.push_back(p.next_number);
  batch.size_bytes += bytes;
  if (batch.size_bytes + bytes > p.settings->batch_size) batch.closed = true;
  if (p.settings->partition || p.settings->recipe->has_key(p.next_number)) return;
  p.sticky_bytes += world.preset.has(FormerRule::sticky_by_value_size) ? p.settings->record_size : bytes + (fits ? 0 : kBatchOverhead);
}

// The next record has had its turn. A record that was given up keeps its number: the number names it, not its place in a log.
void step(Producer& p) {
  ++p.next_number;
  ++p.made;
  ++p.paced;
  p.blocked_since = kNever;
}

// An application calls send() for one record at a time. The records of `produce` wait together.
Time block_deadline(const World& world, const Producer& p) {
  const bool together = !p.tool && (p.one_shot || world.preset.has(FormerRule::nonblocking_send));
  return (together ? next_record(p) : std::min(p.blocked_since, world.now())) + p.settings->max_block;
}

// Records that could not be placed within max.block.ms fail.
void give_up_blocked(World& world, Producer& p, const std::string& text) {
  std::int64_t n = 0;
  while (next_record(p) <= world.now() && block_deadline(world, p) <= world.now()) {
    step(p);
    ++n;
  }
  if (next_record(p) <= world.now()) p.blocked_since = std::min(p.blocked_since, world.now());
  if (n > 0) fail_unbatched(world, p, n, ErrorCode::REQUEST_TIMED_OUT, text);
}

std::string buffer_full_text(const Producer& p) {
  return fmt::format("Failed to allocate {} bytes within the configured max blocking time {} ms. Total memory: {} bytes. "
                     "Available memory: {} bytes. Poolable size: {} bytes",
                     allocation(p), p.settings->max_block.ms(), p.settings->buffer_memory,
                     std::max<std::int64_t>(0, p.settings->buffer_memory - p.buffered), p.settings->batch_size);
}

bool buffer_full(const Producer& p) { return p.buffered + allocation(p) > p.settings->buffer_memory; }

}  // namespace

std::int64_t record_bytes(const ProducerSettings& s, std::int64_t number, std::size_t place) {
  // Attributes and, within the linger of a batch, the timestamp's distance from the first take a byte each.
  const std::int64_t body = 2 + varint_bytes(static_cast<std::int64_t>(place)) + content_bytes(s, number);
  return varint_bytes(body) + body;
}

Time next_record(const Producer& p) {
  if (!make_more(p) || (p.tool.is_sync() && has_batches(p))) return kNever;
  if (!p.is_paced()) return p.pace_from;
  const double us = std::floor(static_cast<double>(p.paced) * 1e6 / p.settings->rate);
  return us < 9e17 ? p.pace_from + micros(static_cast<std::int64_t>(us)) : kNever;
}

static void make_due_records(World& world, Producer& p) {
  while (next_record(p) <= world.now()) {
    const std::int64_t bytes = estimated_bytes(*p.settings, p.next_number);
    if (bytes > p.settings->max_request_size) {
      step(p);
      fail_unbatched(world, p, 1, ErrorCode::MESSAGE_TOO_LARGE,
                     fmt::format("The message is {} bytes when serialized which is larger than {}, which is the value of the "
                                 "max.request.size configuration.", bytes, p.settings->max_request_size));
      continue;
    }
    if (const std::string why = blocked(p); !why.empty()) {
      client::want_metadata(p.net);
      give_up_blocked(world, p, why);
      return;
    }
    // A record may still fit into a batch that has its memory.
    const std::int32_t partition = world.preset.has(FormerRule::nonblocking_send) && buffer_full(p) ? -1 : choose_partition(world, p);
    if (partition < 0 || (buffer_full(p) && !fits_open_batch(p, p.partitions[partition]))) {
      give_up_blocked(world, p, buffer_full_text(p));
      return;
    }
    append(world, p, partition);
    step(p);
  }
  p.blocked_since = kNever;
}

/// They follow the records that were due, and fail after max.block.ms as those do.
static void make_waiting_extra_records(World& world, Producer& p) {
  for (; !p.extra_sends.empty(); ++p.next_number) {
    const Time called = p.extra_sends.front();
    const std::string why = buffer_full(p) ? buffer_full_text(p) : blocked(p);
    if (!why.empty() && world.now() < called + p.settings->max_block) return;
    p.extra_sends.erase(p.extra_sends.begin());
    if (why.empty()) {
      const Time blocked_since = std::exchange(p.blocked_since, called);
      append(world, p, choose_partition(world, p));
      p.blocked_since = blocked_since;
    } else {
      fail_unbatched(world, p, 1, ErrorCode::REQUEST_TIMED_OUT, why);
    }
  }
}

void make_records(World& world, Producer& p) {
  if (p.transaction.end != ProducerTransaction::End::none) return;  // commitTransaction() returns when it is over
  make_due_records(world, p);
  make_waiting_extra_records(world, p);
}

std::optional<std::int32_t> make_extra_record(World& world, Producer& p) {
  const bool is_in_call = p.blocked_since != kNever || p.transaction.end != ProducerTransaction::End::none;
  const bool is_too_large = estimated_bytes(*p.settings, p.next_number) > p.settings->max_request_size;
  if (!is_too_large && !blocked(p).empty()) {
    p.extra_sends.push_back(world.now());
    return -1;
  }
  if (is_in_call || is_too_large || buffer_full(p)) return std::nullopt;
  const std::int32_t partition = choose_partition(world, p);
  append(world, p, partition);
  ++p.next_number;
  return partition;
}

static Time next_due_making(const World& world, const Producer& p) {
  const Time due = next_record(p);
  if (due == kNever) return kNever;
  if (due <= world.now()) return block_deadline(world, p);  // blocked: what frees it is a message, or its time is over
  return p.settings->rate > 1000 && p.is_paced() ? std::max(due, world.now() + kFinestPace) : due;
}

Time next_making(const World& world, const Producer& p) {
  if (p.transaction.end != ProducerTransaction::End::none) return kNever;
  return std::min(next_due_making(world, p), p.extra_sends.empty() ? kNever : p.extra_sends.front() + p.settings->max_block);
}

}  // namespace hw::producer
