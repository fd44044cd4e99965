// Made by core/protocol/schema/generate.py from share_log.schema. Change that, not this.
// The records of a share coordinator.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

// What a share coordinator keeps in __share_group_state (key and value each after an int16 with the version).
struct ShareSnapshotKey {
  std::string group_id;
  Uuid topic_id;
  std::int32_t partition = 0;
  static constexpr MessageInfo kMessage{"ShareSnapshotKey", -1, {0, 0}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const ShareSnapshotKey&) const = default;
};

struct ShareSnapshotValue {
  struct StateBatch {
    std::int64_t first_offset = 0;
    std::int64_t last_offset = 0;
    std::int8_t delivery_state = 0;
    std::int16_t delivery_count = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const StateBatch&) const = default;
  };
  std::int32_t snapshot_epoch = 0;
  std::int32_t state_epoch = 0;
  std::int32_t leader_epoch = 0;
  std::int64_t start_offset = 0;
  std::int32_t delivery_complete_count = -1;
  std::int64_t create_timestamp = 0;
  std::int64_t write_timestamp = 0;
  std::vector<StateBatch> state_batches;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareSnapshotValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareSnapshotValue&) const = default;
};

struct ShareUpdateValue {
  struct StateBatch {
    std::int64_t first_offset = 0;
    std::int64_t last_offset = 0;
    std::int8_t delivery_state = 0;
    std::int16_t delivery_count = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const StateBatch&) const = default;
  };
  std::int32_t snapshot_epoch = 0;
  std::int32_t leader_epoch = 0;
  std::int64_t start_offset = 0;
  std::int32_t delivery_complete_count = -1;
  std::vector<StateBatch> state_batches;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareUpdateValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareUpdateValue&) const = default;
};

}  // namespace hw::protocol
