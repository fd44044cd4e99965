// Makes batches: for simulated producers, for coordinators' markers, for tests.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/protocol/batch.h"

namespace hw::protocol {

struct NewRecord {
  std::int64_t timestamp_ms = 0;
  std::optional<std::string_view> key, value;
  std::vector<RecordHeader> headers;
};

/// What a batch is besides its records.
struct NewBatch {
  std::int64_t base_offset = 0;
  std::int32_t leader_epoch = -1;
  Codec codec = Codec::none;
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
  std::int32_t base_sequence = -1;
  bool transactional = false;
  bool control = false;  // of an empty one
};

/// What the record takes in a batch that is not packed, at that place and with the time of the first.
std::size_t record_bytes(const NewRecord& record, std::int32_t index);
/// One batch with these records, at least one, in order.
std::string build_batch(const NewBatch& batch, std::span<const NewRecord> records);
/// What compaction leaves where no record is left: so many offsets, which nobody has any more. `batch` names no codec.
std::string build_empty_batch(const NewBatch& batch, std::int32_t offsets, std::int64_t timestamp_ms);

/// What compaction leaves of a batch: the records with these offset deltas (rising, at least one of them there). Offsets, producer and codec
/// stay. With a delete horizon, until which tombstones stay (KIP-534), that stands in the place of the first timestamp. Fails where the
/// records cannot be read.
Result<std::string> keep_records(std::string_view batch, std::span<const std::int32_t> deltas, std::optional<std::int64_t> delete_horizon_ms);

/// The end of a transaction, as it stands in each of its partitions.
struct TransactionMarker {
  bool commit = false;
  std::int32_t coordinator_epoch = 0;

  bool operator==(const TransactionMarker&) const = default;
};
/// A control batch with one marker. Of `batch` the codec and the base sequence are not used.
std::string build_marker(const NewBatch& batch, TransactionMarker marker, std::int64_t timestamp_ms);

}  // namespace hw::protocol
