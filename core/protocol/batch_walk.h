// The way through a batch's records, for those who look at each: a broker does so with all that it is sent, and this is most of what a
// Produce costs. Within protocol/; others use each_record and read_records of batch.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/protocol/batch.h"

namespace hw::protocol {

// The program is built with -O1, which by itself would call each of these, and keep a record in memory instead of in registers.

/// A varint of at most ten bytes; null where it is longer or cut off.
[[gnu::always_inline]] inline const char* quick_varint(const char* at, const char* end, std::int64_t& value) {
  if (at == end) return nullptr;
  std::uint64_t bits = static_cast<unsigned char>(*at++);
  if (bits >= 0x80) {
    if (at == end) return nullptr;
    std::uint64_t byte = static_cast<unsigned char>(*at++);
    bits = (bits & 0x7f) | (byte & 0x7f) << 7;
    for (int shift = 14; byte >= 0x80; shift += 7) [[unlikely]] {
      if (at == end || shift >= 64) return nullptr;
      byte = static_cast<unsigned char>(*at++);
      bits |= (byte & 0x7f) << shift;
    }
  }
  value = static_cast<std::int64_t>(bits >> 1) ^ -static_cast<std::int64_t>(bits & 1);
  return at;
}

[[gnu::always_inline]] inline const char* quick_bytes(const char* at, const char* end, std::optional<std::string_view>& value) {
  std::int64_t size = 0;
  if ((at = quick_varint(at, end, size)) == nullptr || size < -1 || size > end - at) return nullptr;
  if (size == -1) return at;
  value = std::string_view(at, static_cast<std::size_t>(size));
  return at + size;
}

/// A record without headers, as nearly all are. False where anything is unusual: then careful_one has the say, and the sentence.
[[gnu::always_inline]] inline bool quick_one(const char* at, const char* end, const BatchHeader& batch, RecordView& record) {
  std::int64_t timestamp_delta = 0, offset_delta = 0, headers = 0;
  if (at == end) return false;
  ++at;  // attributes: none in use
  if ((at = quick_varint(at, end, timestamp_delta)) == nullptr || (at = quick_varint(at, end, offset_delta)) == nullptr) return false;
  if ((at = quick_bytes(at, end, record.key)) == nullptr || (at = quick_bytes(at, end, record.value)) == nullptr) return false;
  if ((at = quick_varint(at, end, headers)) == nullptr || headers != 0 || at != end) return false;
  if (offset_delta < INT32_MIN || offset_delta > INT32_MAX) return false;
  record.offset_delta = static_cast<std::int32_t>(offset_delta);
  record.offset = batch.offset_of(record.offset_delta);
  record.timestamp_ms = batch.timestamp_type() == TimestampType::log_append_time
                            ? batch.max_timestamp_ms
                            : static_cast<std::int64_t>(static_cast<std::uint64_t>(batch.base_timestamp_ms) +
                                                        static_cast<std::uint64_t>(timestamp_delta));
  record.header_bytes = std::string_view(end, 0);
  return true;
}

/// Any record, or a sentence about it. `index`: its number in the batch.
Status careful_one(std::string_view bytes, std::int32_t index, const BatchHeader& batch, RecordView& record);
/// Why no record begins with `rest`.
Error no_record(std::string_view rest, std::int32_t index);
/// Sentences about a batch as a whole.
Error no_count(const BatchHeader& batch);
Error bytes_after(std::size_t left, const BatchHeader& batch);
/// The records' bytes, in `unpacked` if they had to be.
Result<std::string_view> plain_bytes(const BatchView& batch, std::size_t most_bytes, std::string& unpacked);

/// Calls show(record) for each record in unpacked bytes.
template <class Show>
Status walk(const BatchHeader& header, std::string_view bytes, Show&& show) {
  constexpr std::ptrdiff_t kSizeBytesMax = 5;  // of a number of 32 bits
  if (header.count < 0) return no_count(header);
  const char* at = bytes.data();
  const char* const end = at + bytes.size();
  for (std::int32_t i = 0; i < header.count; ++i) {
    std::int64_t size = 0;
    const char* const begin = quick_varint(at, end, size);
    if (begin == nullptr || begin - at > kSizeBytesMax || size < 0 || size > end - begin)
      return no_record({at, static_cast<std::size_t>(end - at)}, i);
    at = begin + size;
    if (RecordView quick; quick_one(begin, at, header, quick)) {
      show(quick);
      continue;
    }
    RecordView record;
    if (const Status read = careful_one({begin, static_cast<std::size_t>(size)}, i, header, record); !read) return read;
    show(record);
  }
  if (at == end) return Done{};
  return bytes_after(static_cast<std::size_t>(end - at), header);
}

}  // namespace hw::protocol
