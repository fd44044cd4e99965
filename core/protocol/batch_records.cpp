// The records inside a batch.
#include <fmt/format.h>

#include "core/protocol/batch_walk.h"
#include "core/protocol/reader.h"

namespace hw::protocol {
namespace {

Error invalid(std::int32_t index, std::string_view why) {
  return {ErrorCode::INVALID_RECORD, fmt::format("record {} of the batch: {}", index, why)};
}

// A length of -1 is null; anything else below 0 is nothing.
std::optional<std::string_view> nullable(Reader& in, std::string_view what) {
  const std::int32_t size = in.varint();
  if (size == -1) return std::nullopt;
  if (size < -1) in.fail(fmt::format("a {} of {} bytes", what, size));
  return in.take(size < 0 ? 0 : static_cast<std::size_t>(size));
}

RecordHeader read_header(Reader& in) {
  const std::optional<std::string_view> key = nullable(in, "header key");
  if (!key && !in.failed()) in.fail("a header without a key");
  return {key.value_or(std::string_view{}), nullable(in, "header value")};
}

void read_headers(Reader& in, std::string_view record_bytes, RecordView& record) {
  const std::int32_t count = in.varint();
  // Each has two lengths at least.
  if (count < 0 || static_cast<std::size_t>(count) > in.left() / 2) {
    in.fail(english("console.protocol.record.header_count_too_large"_msg, count, in.left()));
    return;
  }
  record.header_count = count;
  record.header_bytes = record_bytes.substr(record_bytes.size() - in.left());
  for (std::int32_t i = 0; i < count && !in.failed(); ++i) read_header(in);
}

void read_one(std::string_view bytes, Reader& in, const BatchHeader& batch, RecordView& record) {
  in.int8();  // attributes: none in use
  const std::int64_t timestamp_delta = in.varlong();
  record.offset_delta = in.varint();
  record.offset = batch.offset_of(record.offset_delta);
  // With LogAppendTime the batch's time is that of all its records.
  record.timestamp_ms = batch.timestamp_type() == TimestampType::log_append_time
                            ? batch.max_timestamp_ms
                            : static_cast<std::int64_t>(static_cast<std::uint64_t>(batch.base_timestamp_ms) +
                                                        static_cast<std::uint64_t>(timestamp_delta));
  record.key = nullable(in, "key");
  record.value = nullable(in, "value");
  read_headers(in, bytes, record);
}

}  // namespace

Status careful_one(std::string_view bytes, std::int32_t index, const BatchHeader& batch, RecordView& record) {
  Reader in{bytes};
  read_one(bytes, in, batch, record);
  if (!in.failed() && in.left() > 0) in.fail(fmt::format("{} bytes after its last header", in.left()));
  if (in.failed()) return invalid(index, in.failure());
  return Done{};
}

Error no_record(std::string_view rest, std::int32_t index) {
  Reader in{rest};
  const std::int32_t size = in.varint();
  if (in.failed()) return invalid(index, wording_of("console.protocol.record.no_bytes_left"_msg));
  return invalid(index, english("console.protocol.record.length_too_large"_msg, size, in.left()));
}

Error no_count(const BatchHeader& batch) {
  return {ErrorCode::INVALID_RECORD, english("console.protocol.batch.invalid_record_count"_msg, batch.count)};
}

Error bytes_after(std::size_t left, const BatchHeader& batch) {
  return {ErrorCode::INVALID_RECORD, fmt::format("{} bytes after the last of {} records", left, batch.count)};
}

Result<std::string_view> plain_bytes(const BatchView& batch, std::size_t most_bytes, std::string& unpacked) {
  const std::string_view packed = batch.bytes.substr(kBatchHeaderBytes);
  if (batch.header.codec() == Codec::none) return packed;
  Result<std::string> bytes = decompress(batch.header.codec(), packed, most_bytes);
  if (!bytes) return bytes.error();
  unpacked = std::move(bytes.value());
  return std::string_view(unpacked);
}

std::vector<RecordHeader> RecordView::headers() const {
  Reader in{header_bytes};
  std::vector<RecordHeader> out;
  for (std::int32_t i = 0; i < header_count; ++i) out.push_back(read_header(in));
  return out;
}

Status each_record(const BatchView& batch, std::size_t most_bytes, const std::function<void(const RecordView&)>& show) {
  std::string room;
  const Result<std::string_view> bytes = plain_bytes(batch, most_bytes, room);
  if (!bytes) return bytes.error();
  return walk(batch.header, bytes.value(), show);
}

Status read_records(const BatchView& batch, std::size_t most_bytes, RecordList& out) {
  out.records.clear();
  const Result<std::string_view> bytes = plain_bytes(batch, most_bytes, out.unpacked);
  if (!bytes) return bytes.error();
  return walk(batch.header, bytes.value(), [&](const RecordView& record) { out.records.push_back(record); });
}

}  // namespace hw::protocol
