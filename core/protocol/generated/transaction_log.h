// Made by core/protocol/schema/generate.py from transaction_log.schema. Change that, not this.
// The records of a transaction coordinator.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

// What a transaction coordinator keeps in __transaction_state (key and value each after an int16 with the version).
struct TransactionLogKey {
  std::string transactional_id;
  static constexpr MessageInfo kMessage{"TransactionLogKey", -1, {0, 0}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const TransactionLogKey&) const = default;
};

struct TransactionLogValue {
  struct PartitionsSchema {
    std::string topic;
    std::vector<std::int32_t> partition_ids;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const PartitionsSchema&) const = default;
  };
  std::int64_t producer_id = 0;
  std::int64_t previous_producer_id = -1;
  std::int64_t next_producer_id = -1;
  std::int16_t producer_epoch = 0;
  std::int16_t next_producer_epoch = -1;
  std::int32_t transaction_timeout_ms = 0;
  std::int8_t transaction_status = 0;
  std::optional<std::vector<PartitionsSchema>> transaction_partitions{std::in_place};
  std::int64_t transaction_last_update_timestamp_ms = 0;
  std::int64_t transaction_start_timestamp_ms = 0;
  std::int16_t client_transaction_version = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"TransactionLogValue", -1, {0, 1}, 1};
  static const TypeInfo kType;
  bool operator==(const TransactionLogValue&) const = default;
};

}  // namespace hw::protocol
