// Reads back what build_marker writes.
#pragma once

#include <optional>
#include <string_view>

#include "core/protocol/batch_build.h"
#include "core/protocol/generated/headers.h"
#include "core/protocol/message.h"

namespace hw::protocol {

/// The marker of a control batch; nothing for control batches of other kinds (KRaft's own). Fails if the batch is no control
/// batch, or damaged.
inline Result<std::optional<TransactionMarker>> read_marker(const BatchView& batch) {
  constexpr std::int16_t kAbort = 0;
  constexpr std::int16_t kCommit = 1;
  if (!batch.header.is_control()) return Error{ErrorCode::INVALID_RECORD, "not a control batch"};
  RecordList list;
  const Status read = read_records(batch, batch.bytes.size(), list);
  if (!read) return read.error();
  if (list.records.size() != 1 || !list.records[0].key || !list.records[0].value) {
    return Error{ErrorCode::INVALID_RECORD, "a control batch must have one record, with a key and a value"};
  }
  Reader key{*list.records[0].key};
  key.int16();
  const std::int16_t type = key.int16();
  if (key.failed()) return Error{ErrorCode::INVALID_RECORD, "the key of a control record: " + key.failure()};
  if (type != kAbort && type != kCommit) return std::optional<TransactionMarker>{};
  // Later versions would add after what version 0 has.
  ReadLimits limits;
  limits.trailing_bytes = true;
  const std::string_view value = *list.records[0].value;
  if (value.size() < 2) return Error{ErrorCode::INVALID_RECORD, "the transaction marker has no version"};
  const Result<EndTxnMarker> body = decode<EndTxnMarker>(value.substr(2), 0, nullptr, limits);
  if (!body) return body.error();
  return std::optional<TransactionMarker>{{type == kCommit, body.value().coordinator_epoch}};
}

}  // namespace hw::protocol
