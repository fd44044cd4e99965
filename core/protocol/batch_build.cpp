#include "core/protocol/batch_build.h"

#include <algorithm>

#include "core/protocol/generated/headers.h"
#include "core/protocol/message.h"

namespace hw::protocol {
namespace {

constexpr std::int16_t kTransactionalBit = 1 << 4;
constexpr std::int16_t kControlBit = 1 << 5;
constexpr std::int16_t kHorizonBit = 1 << 6;
constexpr std::int16_t kAbort = 0, kCommit = 1;

void write_nullable(Writer& out, const std::optional<std::string_view>& bytes) {
  out.varint(bytes ? static_cast<std::int32_t>(bytes->size()) : -1);
  if (bytes) out.raw(*bytes);
}

void write_record(Writer& out, const NewRecord& record, std::int32_t index, std::int64_t first_ms) {
  Writer one;
  one.int8(0);
  one.varlong(record.timestamp_ms - first_ms);
  one.varint(index);
  write_nullable(one, record.key);
  write_nullable(one, record.value);
  one.varint(static_cast<std::int32_t>(record.headers.size()));
  for (const RecordHeader& header : record.headers) {
    write_nullable(one, header.key);
    write_nullable(one, header.value);
  }
  out.varint(static_cast<std::int32_t>(one.size()));
  out.raw(one.own());
}

/// What stands between a batch's checksum and its records.
struct Inside {
  std::int32_t offsets = 0, records = 0;
  std::int64_t first_ms = 0, newest_ms = 0;
};

std::string framed(const NewBatch& batch, std::int16_t attributes, const Inside& inside, std::string_view packed) {
  Writer checked;
  checked.int16(static_cast<std::int16_t>(attributes | static_cast<std::int16_t>(batch.codec)));
  checked.int32(inside.offsets - 1);
  checked.int64(inside.first_ms);
  checked.int64(inside.newest_ms);
  checked.int64(batch.producer_id);
  checked.int16(batch.producer_epoch);
  checked.int32(batch.base_sequence);
  checked.int32(inside.records);
  checked.raw(packed);
  Writer out;
  out.int64(batch.base_offset);
  out.int32(static_cast<std::int32_t>(checked.size() + 9));  // leader epoch, magic and checksum too
  out.int32(batch.leader_epoch);
  out.int8(2);
  out.uint32(crc32c(checked.own()));
  out.raw(checked.own());
  return out.finish().flat();
}

std::string build(const NewBatch& batch, std::int16_t attributes, std::span<const NewRecord> records) {
  HW_CHECK(!records.empty(), "a batch without records");
  std::int64_t most = records.front().timestamp_ms;
  Writer all;
  std::int32_t count = 0;
  for (const NewRecord& record : records) {
    most = std::max(most, record.timestamp_ms);
    write_record(all, record, count++, records.front().timestamp_ms);
  }
  return framed(batch, attributes, {count, count, records.front().timestamp_ms, most}, compress(batch.codec, all.own()));
}

}  // namespace

std::size_t record_bytes(const NewRecord& record, std::int32_t index) {
  Writer out;
  write_record(out, record, index, record.timestamp_ms);
  return out.size();
}

std::string build_batch(const NewBatch& batch, std::span<const NewRecord> records) {
  return build(batch, batch.transactional ? kTransactionalBit : std::int16_t{0}, records);
}

std::string build_empty_batch(const NewBatch& batch, std::int32_t offsets, std::int64_t timestamp_ms) {
  const int attributes = (batch.transactional ? kTransactionalBit : 0) | (batch.control ? kControlBit : 0);
  return framed(batch, static_cast<std::int16_t>(attributes), {offsets, 0, timestamp_ms, timestamp_ms}, {});
}

Result<std::string> keep_records(std::string_view batch, std::span<const std::int32_t> deltas, std::optional<std::int64_t> delete_horizon_ms) {
  const Result<BatchHeader> read = read_batch_header(batch);
  if (!read) return read.error();
  const BatchHeader& h = read.value();
  Inside inside{h.last_offset_delta + 1, 0, delete_horizon_ms.value_or(0), INT64_MIN};
  Writer all;
  const Status status = each_record({h, batch.substr(0, h.size_bytes())}, kUnpackedMax, [&](const RecordView& record) {
    if (!std::binary_search(deltas.begin(), deltas.end(), record.offset_delta)) return;
    if (inside.records++ == 0 && !delete_horizon_ms) inside.first_ms = record.timestamp_ms;
    inside.newest_ms = std::max(inside.newest_ms, record.timestamp_ms);
    Writer one;
    one.int8(0);
    one.varlong(record.timestamp_ms - inside.first_ms);
    one.varint(record.offset_delta);
    write_nullable(one, record.key);
    write_nullable(one, record.value);
    one.varint(record.header_count);
    one.raw(record.header_bytes);
    all.varint(static_cast<std::int32_t>(one.size()));
    all.raw(one.own());
  });
  if (!status) return status.error();
  const NewBatch like{h.base_offset, h.leader_epoch, h.codec(), h.producer_id, h.producer_epoch, h.base_sequence, false, false};
  const int attributes = (h.attributes & ~(7 | kHorizonBit)) | (delete_horizon_ms ? kHorizonBit : 0);
  return framed(like, static_cast<std::int16_t>(attributes), inside, compress(h.codec(), all.own()));
}

std::string build_marker(const NewBatch& batch, TransactionMarker marker, std::int64_t timestamp_ms) {
  Writer key;
  key.int16(0);
  key.int16(marker.commit ? kCommit : kAbort);
  EndTxnMarker body;
  body.coordinator_epoch = marker.coordinator_epoch;
  const std::string value = encode_prefixed(0, body);
  NewRecord record;
  record.timestamp_ms = timestamp_ms;
  record.key = key.own();
  record.value = value;
  NewBatch plain = batch;
  plain.codec = Codec::none;
  plain.base_sequence = -1;
  return build(plain, kTransactionalBit | kControlBit, {&record, 1});
}

}  // namespace hw::protocol
