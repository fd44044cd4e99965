// What a broker looks at before it takes a batch from a producer.
#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "core/protocol/batch_walk.h"
#include "core/protocol/reader.h"

namespace hw::protocol {
namespace {

BatchVerdict refuse(BatchVerdict verdict, ErrorCode code, std::string text) {
  verdict.code = code;
  verdict.text = std::move(text);
  return verdict;
}

// The header, without looking at the records.
void judge_header(const BatchView& batch, const BatchRules& rules, BatchVerdict& verdict) {
  const BatchHeader& header = batch.header;
  const auto no = [&](ErrorCode code, std::string text) { verdict = refuse(std::move(verdict), code, std::move(text)); };
  // From the attributes on: what a leader rewrites stands before.
  const std::uint32_t computed = crc32c(batch.bytes.substr(21));
  if (computed != header.crc) {
    return no(ErrorCode::CORRUPT_MESSAGE,
              fmt::format("Record is corrupt (stored crc = {}, computed crc = {})", header.crc, computed));
  }
  if (header.size_bytes() > static_cast<std::size_t>(rules.most_bytes)) {
    return no(ErrorCode::MESSAGE_TOO_LARGE,
              fmt::format("The record batch size in the append is {} bytes, more than max.message.bytes ({})", header.size_bytes(),
                          rules.most_bytes));
  }
  if (header.codec() > Codec::zstd) {
    // An exception that nobody expected there.
    return no(ErrorCode::UNKNOWN_SERVER_ERROR, english("console.protocol.batch.unknown_codec"_msg, codec_name(header.codec())));
  }
  if (header.is_control()) return no(ErrorCode::INVALID_RECORD, "Clients are not allowed to write control records");
  if (header.last_offset_delta < 0 || header.count <= 0) {
    return no(ErrorCode::INVALID_RECORD, english("console.protocol.batch.last_offset_delta_mismatch"_msg, header.count,
                                                     header.last_offset_delta));
  }
  if (static_cast<std::int64_t>(header.last_offset_delta) + 1 != header.count) {
    return no(ErrorCode::INVALID_RECORD, fmt::format("Inconsistent batch offset range [{}, {}] and count of records {}",
                                                     header.base_offset, header.last_offset(), header.count));
  }
  if (header.producer_id >= 0 && header.base_sequence < 0) {
    return no(ErrorCode::INVALID_RECORD,
              fmt::format("Invalid sequence number {} in record batch with producerId {}", header.base_sequence, header.producer_id));
  }
  if (header.is_transactional() && header.producer_id < 0) {
    return no(ErrorCode::INVALID_RECORD, "A transactional batch without producerId");
  }
}

// Whether the time is within the topic's bounds.
bool in_time(std::int64_t timestamp, const BatchRules& rules) {
  if (rules.timestamp_type == TimestampType::log_append_time || !rules.now_ms || timestamp == -1) return true;
  // As Java counts: what lies beyond the last number comes round again.
  const auto from_to = [](std::int64_t a, std::int64_t b) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(b) - static_cast<std::uint64_t>(a));
  };
  return from_to(timestamp, *rules.now_ms) <= rules.before_max_ms && from_to(*rules.now_ms, timestamp) <= rules.after_max_ms;
}

void note_fault(std::int32_t offset_delta, bool has_key, std::int64_t timestamp_ms, std::int32_t index, const BatchRules& rules, BatchVerdict& verdict) {
  RecordFault fault = judge_record(has_key, timestamp_ms, index, rules);
  if (offset_delta != index)
    fault = {index, english("console.protocol.batch.offset_delta_mismatch"_msg, offset_delta, index), ErrorCode::INVALID_RECORD};
  if (fault.code != ErrorCode::NONE && verdict.faults.size() < std::max<std::size_t>(rules.most_faults, 1)) verdict.faults.push_back(std::move(fault));
}

struct TakeRecord {
  const BatchRules& rules;
  BatchVerdict& verdict;
  std::int32_t index = 0;
  std::int64_t good_ms = -1;  // a time that is within the bounds: most records have that of the one before

  [[gnu::always_inline]] void operator()(const RecordView& record) {
    if (record.timestamp_ms > verdict.max_timestamp_ms) verdict.max_timestamp_ms = record.timestamp_ms;
    if (record.timestamp_ms != good_ms && in_time(record.timestamp_ms, rules)) good_ms = record.timestamp_ms;
    if (record.offset_delta != index || (!record.key && rules.keys_required) || record.timestamp_ms != good_ms) [[unlikely]]
      note_fault(record.offset_delta, record.key.has_value(), record.timestamp_ms, index, rules, verdict);
    ++index;
  }
};

// Of records that were found sound.
std::int64_t largest_record(std::string_view plain) {
  std::int64_t largest = 0, size = 0;
  for (const char *at = plain.data(), *end = at + plain.size(); (at = quick_varint(at, end, size)) != nullptr; at += size) largest = std::max(largest, size);
  return largest;
}

}  // namespace

std::pair<ErrorCode, std::string> summary(std::span<const RecordFault> faults) {
  for (const RecordFault& fault : faults)
    if (fault.code == ErrorCode::INVALID_TIMESTAMP) return {fault.code, "One or more records have been rejected due to invalid timestamp"};
  std::string first;
  for (const RecordFault& fault : faults.first(std::min<std::size_t>(faults.size(), 3)))
    first += fmt::format("{}RecordError(batchIndex={}, message='{}')", first.empty() ? "" : ", ", fault.index, fault.text);
  return {ErrorCode::INVALID_RECORD, fmt::format("One or more records have been rejected due to {} record errors in total, and only showing "
                                                 "the first three errors at most: [{}]",
                                                 faults.size(), first)};
}

RecordFault judge_record(bool has_key, std::int64_t timestamp_ms, std::int32_t index, const BatchRules& rules) {
  if (rules.keys_required && !has_key) {
    return {index, fmt::format("Compacted topic cannot accept message without key in topic partition {}", rules.partition),
            ErrorCode::INVALID_RECORD};
  }
  if (in_time(timestamp_ms, rules)) return {index, {}, ErrorCode::NONE};
  const auto latest = static_cast<std::int64_t>(static_cast<std::uint64_t>(*rules.now_ms) + static_cast<std::uint64_t>(rules.after_max_ms));
  return {index, fmt::format("Timestamp {} of message with offset {} is out of range. The timestamp should be within [{}, {}]", timestamp_ms, index,
                             *rules.now_ms - rules.before_max_ms, latest), ErrorCode::INVALID_TIMESTAMP};
}

namespace {

// How long the batch at the front is, whatever its format (ByteBufferLogInputStream). 0: there is none, and bytes that only begin one
// count as nothing.
Result<std::size_t> first_size(std::string_view bytes) {
  constexpr std::int32_t least = 14;  // a message of format v0 without key and value
  constexpr std::size_t upto_magic = 17;
  if (bytes.size() < kBatchPrefixBytes) return std::size_t{0};
  const std::int32_t length = Reader{bytes.substr(8, 4)}.int32();
  if (length < least)
    return Error{ErrorCode::CORRUPT_MESSAGE, fmt::format("Record size {} is less than the minimum record overhead ({})", length, least)};
  if (bytes.size() < upto_magic) return std::size_t{0};
  const int magic = bytes[upto_magic - 1];
  if (magic < 0 || magic > 2) return Error{ErrorCode::CORRUPT_MESSAGE, fmt::format("Invalid magic found in record: {}", magic)};
  // Kafka adds in 32 bits, and the negative sum is an exception that nobody expected.
  if (length > INT32_MAX - static_cast<std::int32_t>(kBatchPrefixBytes))
    return Error{ErrorCode::UNKNOWN_SERVER_ERROR, english("console.protocol.batch.size_overflow"_msg, length)};
  const std::size_t size = kBatchPrefixBytes + static_cast<std::size_t>(length);
  return size > bytes.size() ? 0 : size;
}

// The one batch of a Produce's partition, without what follows it (ProduceRequest.validateRecords).
Result<std::string_view> only_batch(std::string_view bytes) {
  constexpr std::string_view one_batch = "Produce requests must have exactly one record batch";
  const Result<std::size_t> size = first_size(bytes);
  if (!size) return size.error();
  if (size.value() == 0) return Error{ErrorCode::INVALID_RECORD, english("console.protocol.produce.no_batch"_msg, one_batch)};
  if (bytes[16] != 2)
    return Error{ErrorCode::INVALID_RECORD, fmt::format("Produce requests are only allowed to contain record batches with magic 2, not {}",
                                                        static_cast<int>(bytes[16]))};
  const Result<std::size_t> next = first_size(bytes.substr(size.value()));
  if (!next) return next.error();
  if (next.value() > 0) return Error{ErrorCode::INVALID_RECORD, english("console.protocol.produce.several_batches"_msg, one_batch)};
  return bytes.substr(0, size.value());
}

}  // namespace

Status check_frame(std::string_view bytes) {
  const Result<std::size_t> size = first_size(bytes);
  return size ? Status(Done{}) : Status(size.error());
}

Result<BatchHeader> read_produced(std::string_view bytes, std::int16_t produce_version) {
  const Result<std::string_view> only = only_batch(bytes);
  if (!only) return only.error();
  Result<BatchHeader> header = read_batch_header(only.value());
  if (!header) return header;
  if (header.value().codec() == Codec::zstd && produce_version < 7)
    return Error{ErrorCode::UNSUPPORTED_COMPRESSION_TYPE, english("console.protocol.produce.zstd_needs_v7"_msg, produce_version)};
  return header;
}

BatchVerdict validate_batch(std::string_view bytes, const BatchRules& rules) {
  BatchVerdict verdict;
  const Result<BatchHeader> header = read_produced(bytes, rules.produce_version);
  if (!header) return refuse(verdict, header.error().code, header.error().text);
  verdict.header = header.value();
  const BatchView batch{verdict.header, bytes.substr(0, verdict.header.size_bytes())};
  judge_header(batch, rules, verdict);
  if (!verdict.ok()) return verdict;
  std::string unpacked;
  const Result<std::string_view> plain = plain_bytes(batch, rules.most_unpacked_bytes, unpacked);
  verdict.unpacked_bytes = plain ? unpacked.size() : rules.most_unpacked_bytes;
  const Status read = plain ? walk(verdict.header, plain.value(), TakeRecord{rules, verdict}) : Status(plain.error());
  if (!read) {
    // Packed bytes that do not unpack, under a checksum that is right, are an error Kafka has no name for (recorded: 4.1.2 says -1).
    const bool broken = read.error().code == ErrorCode::CORRUPT_MESSAGE && verdict.header.codec() != Codec::none;
    return refuse(std::move(verdict), broken ? ErrorCode::UNKNOWN_SERVER_ERROR : read.error().code, read.error().text);
  }
  if (std::cmp_greater(unpacked.size(), rules.most_unpacked_record_bytes))
    if (const std::int64_t largest = largest_record(unpacked); largest > rules.most_unpacked_record_bytes) {
      verdict.faults.clear();
      return refuse(std::move(verdict), ErrorCode::INVALID_RECORD,
                    english("console.protocol.record.decompressed_too_large"_msg, largest, rules.most_unpacked_record_bytes));
    }
  if (!verdict.faults.empty()) std::tie(verdict.code, verdict.text) = summary(verdict.faults);
  return verdict;
}

}  // namespace hw::protocol
