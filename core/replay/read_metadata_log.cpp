// Reads the segments and snapshots of __cluster_metadata-0.
#include <algorithm>
#include <filesystem>

#include "core/protocol/batch.h"
#include "core/protocol/message.h"
#include "core/replay/metadata_sink.h"
#include "core/replay/readers.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

// KRaft writes batches of at most 8 MiB.
constexpr std::int32_t kBatchBytesMax = 16 << 20;
// The checksum covers a batch from its attributes on.
constexpr std::size_t kChecksummedFrom = 21;
constexpr std::size_t kMagicAt = 16;

constexpr std::int16_t kLeaderChangeControl = 2;
constexpr std::int16_t kSnapshotHeaderControl = 3;
constexpr std::int16_t kSnapshotFooterControl = 4;
// Kafka 4.4 has the types up to this one, except for three numbers that it never used.
constexpr std::uint32_t kLastRecordType = 29;
constexpr std::uint32_t kVersionsMax = 10;

class SegmentReader {
 public:
  SegmentReader(InputStream& in, std::int32_t file, Collected& collected)
      : in_(in), file_(file), collected_(collected), sink_(collected, file) {}

  void read() {
    const std::string name = std::filesystem::path(collected_.file_name(file_)).filename().string();
    is_snapshot_ = name.contains(".checkpoint");
    if (is_snapshot_) sink_.begin_part(leading_number<std::int64_t>(name).value_or(0));
    while (!stopped_ && !in_.peek(1).empty()) read_batch();
    if (is_snapshot_ && !stopped_ && !has_footer_) report("replay.input.snapshot_incomplete"_msg);
  }

  template <class Record>
  void decode(std::string_view body) {
    const Result<Record> record = protocol::decode<Record>(body, record_version_);
    if (record) return sink_.add(record.value());
    failure_ = record.error().text;
  }

 private:
  void report(TextId problem, const Text& detail = {}) { collected_.add_problem(file_, problem, in_.position(), detail); }

  void stop(TextId problem) {
    report(problem);
    stopped_ = true;
  }

  void read_batch() {
    const std::string_view head = in_.peek(protocol::kBatchHeaderBytes);
    if (head.size() < protocol::kBatchHeaderBytes) return stop("replay.input.torn_batch"_msg);
    if (!looks_like_segment(head)) return stop("replay.input.no_batch"_msg);
    const std::size_t size = protocol::kBatchPrefixBytes + static_cast<std::size_t>(protocol::Reader(head.substr(8)).int32());
    const std::string_view bytes = in_.peek(size);
    const Result<protocol::BatchHeader> header = protocol::read_batch_header(bytes);
    if (!header) return stop(bytes.size() < size ? "replay.input.torn_batch"_msg : "replay.input.no_batch"_msg);
    if (protocol::crc32c(bytes.substr(kChecksummedFrom)) == header.value().crc) {
      read_records({header.value(), bytes});
    } else {
      report("replay.input.bad_checksum"_msg, std::to_string(header.value().base_offset));
    }
    in_.skip(size);
  }

  void read_records(const protocol::BatchView& batch) {
    sink_.begin_batch(batch.header.leader_epoch);
    failure_ = {};
    const Status walked = protocol::each_record(batch, protocol::kUnpackedMax, [&](const protocol::RecordView& record) {
      sink_.begin_record(record.offset, record.timestamp_ms, record.offset);
      if (batch.header.is_control()) return read_control(record);
      read_value(record);
    });
    if (!walked) failure_ = walked.error().text;
    if (stopped_) return;
    if (failure_.empty() && sink_.end_batch(batch.header.base_offset, batch.header.last_offset(), batch.header.max_timestamp_ms))
      return;
    report("replay.input.bad_record"_msg, failure_.empty() ? Text("replay.input.impossible_value"_msg) : failure_);
  }

  void read_control(const protocol::RecordView& record) {
    protocol::Reader key(record.key.value_or(""));
    protocol::Reader value(record.value.value_or(""));
    // Both begin with a version.
    key.int16();
    value.int16();
    const std::int16_t type = key.int16();
    if (type == kLeaderChangeControl) sink_.add_leader_change(value.int32());
    if (type == kSnapshotHeaderControl && !is_snapshot_) return stop("replay.input.snapshot_renamed"_msg);
    if (type == kSnapshotHeaderControl) sink_.add_snapshot_header(value.int64());
    has_footer_ = type == kSnapshotFooterControl;
  }

  void read_value(const protocol::RecordView& record) {
    if (stopped_) return;
    protocol::Reader value(record.value.value_or(""));
    const std::uint32_t frame = value.unsigned_varint();
    const std::uint32_t type = value.unsigned_varint();
    record_version_ = static_cast<std::int16_t>(std::min(value.unsigned_varint(), 32767U));
    // The records of a data partition must never be shown, not even in an error.
    if (value.failed() || frame != 1 || record.key) return stop("replay.input.not_metadata"_msg);
    for (const auto& known : kRecordTypes<SegmentReader>)
      if (known.number == type)
        return known.decode ? (this->*known.decode)(value.take(value.left())) : sink_.add_marker(known.marker);
    if (type > kLastRecordType) sink_.count_unknown_type(std::to_string(type));
  }

  InputStream& in_;
  std::int32_t file_;
  Collected& collected_;
  MetadataSink sink_;
  bool is_snapshot_ = false;
  bool has_footer_ = false;
  bool stopped_ = false;
  std::int16_t record_version_ = 0;
  Text failure_;
};

}  // namespace

bool looks_like_segment(std::string_view head) {
  if (head.size() <= kMagicAt || head[kMagicAt] != 2) return false;
  const std::int32_t length = protocol::Reader(head.substr(8)).int32();
  return length >= static_cast<std::int32_t>(protocol::kBatchHeaderBytes - protocol::kBatchPrefixBytes) && length <= kBatchBytesMax;
}

bool begins_with_metadata(std::string_view head) {
  if (!looks_like_segment(head)) return false;
  const std::string_view bytes =
      head.substr(0, protocol::kBatchPrefixBytes + static_cast<std::size_t>(protocol::Reader(head.substr(8)).int32()));
  const Result<protocol::BatchHeader> header = protocol::read_batch_header(bytes);
  if (!header || header.value().producer_id >= 0) return false;
  bool is_metadata = true;
  const Status walked =
      protocol::each_record({header.value(), bytes}, protocol::kUnpackedMax, [&](const protocol::RecordView& record) {
        // The control records of a data partition have a producer id.
        if (header.value().is_control()) return;
        protocol::Reader value(record.value.value_or(""));
        const bool is_framed =
            value.unsigned_varint() == 1 && value.unsigned_varint() <= kLastRecordType && value.unsigned_varint() < kVersionsMax;
        is_metadata = is_metadata && is_framed && !value.failed() && !record.key;
      });
  return walked && is_metadata;
}

void read_metadata_log(InputStream& in, std::int32_t file, Collected& collected) { SegmentReader(in, file, collected).read(); }

}  // namespace hw::replay
