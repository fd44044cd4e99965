// A record that was looked for. A value.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/types.h"

namespace hw::api {

/// What became of the transaction that wrote a record. A read_committed consumer receives only `none` and `committed`.
enum class TransactionOutcome : std::uint8_t {
  none,  // The record was written outside a transaction.
  committed,
  aborted,
  open,
  unknown  // The search of a real cluster ended before it reached the transaction's marker.
};

struct FoundRecord {
  TopicPartition partition;
  std::string name;        // of the partition: "orders-0"
  BrokerId broker{-1};     // whose log has it: the leader's, or without one the longest that there is
  Offset offset;
  Time written;            // when a leader appended it
  std::string key, value;  // as people read them
  TransactionOutcome transaction = TransactionOutcome::none;
  std::int64_t producer_id = -1;  // Set while the search of a real cluster looks for the transaction's marker.
};

}  // namespace hw::api
