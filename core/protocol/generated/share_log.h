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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0, 0}}, s.group_id);
    v.field({"TopicId", {0, 0}}, s.topic_id);
    v.field({"Partition", {0, 0}}, s.partition);
  }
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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"FirstOffset", {0}}, s.first_offset);
      v.field({"LastOffset", {0}}, s.last_offset);
      v.field({"DeliveryState", {0}}, s.delivery_state);
      v.field({"DeliveryCount", {0}}, s.delivery_count);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"SnapshotEpoch", {0}}, s.snapshot_epoch);
    v.field({"StateEpoch", {0}}, s.state_epoch);
    v.field({"LeaderEpoch", {0}}, s.leader_epoch);
    v.field({"StartOffset", {0}}, s.start_offset);
    v.tagged({"DeliveryCompleteCount", {0}, kNeverNull, 0}, s.delivery_complete_count, std::int32_t{-1});
    v.field({"CreateTimestamp", {0}}, s.create_timestamp);
    v.field({"WriteTimestamp", {0}}, s.write_timestamp);
    v.field({"StateBatches", {0}}, s.state_batches);
  }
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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"FirstOffset", {0}}, s.first_offset);
      v.field({"LastOffset", {0}}, s.last_offset);
      v.field({"DeliveryState", {0}}, s.delivery_state);
      v.field({"DeliveryCount", {0}}, s.delivery_count);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"SnapshotEpoch", {0}}, s.snapshot_epoch);
    v.field({"LeaderEpoch", {0}}, s.leader_epoch);
    v.field({"StartOffset", {0}}, s.start_offset);
    v.tagged({"DeliveryCompleteCount", {0}, kNeverNull, 0}, s.delivery_complete_count, std::int32_t{-1});
    v.field({"StateBatches", {0}}, s.state_batches);
  }
};

}  // namespace hw::protocol
