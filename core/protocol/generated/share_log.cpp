// Made by core/protocol/schema/generate.py from share_log.schema. Change that, not this.
#include "core/protocol/generated/share_log.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kShareSnapshotKeyFields[] = {
    {{"GroupId", {0, 0}}, TypeOf<decltype(ShareSnapshotKey::group_id)>::kInfo, offsetof(ShareSnapshotKey, group_id)},
    {{"TopicId", {0, 0}}, TypeOf<decltype(ShareSnapshotKey::topic_id)>::kInfo, offsetof(ShareSnapshotKey, topic_id)},
    {{"Partition", {0, 0}}, TypeOf<decltype(ShareSnapshotKey::partition)>::kInfo, offsetof(ShareSnapshotKey, partition)},
};
constinit const TypeInfo ShareSnapshotKey::kType{TypeKind::structure, sizeof(ShareSnapshotKey), kShareSnapshotKeyFields};

constexpr FieldInfo kShareSnapshotValueStateBatchFields[] = {
    {{"FirstOffset", {0}}, TypeOf<decltype(ShareSnapshotValue::StateBatch::first_offset)>::kInfo, offsetof(ShareSnapshotValue::StateBatch, first_offset)},
    {{"LastOffset", {0}}, TypeOf<decltype(ShareSnapshotValue::StateBatch::last_offset)>::kInfo, offsetof(ShareSnapshotValue::StateBatch, last_offset)},
    {{"DeliveryState", {0}}, TypeOf<decltype(ShareSnapshotValue::StateBatch::delivery_state)>::kInfo, offsetof(ShareSnapshotValue::StateBatch, delivery_state)},
    {{"DeliveryCount", {0}}, TypeOf<decltype(ShareSnapshotValue::StateBatch::delivery_count)>::kInfo, offsetof(ShareSnapshotValue::StateBatch, delivery_count)},
};
constinit const TypeInfo ShareSnapshotValue::StateBatch::kType{TypeKind::structure, sizeof(ShareSnapshotValue::StateBatch), kShareSnapshotValueStateBatchFields, offsetof(ShareSnapshotValue::StateBatch, unknown_tags)};

constexpr FieldInfo kShareSnapshotValueFields[] = {
    {{"SnapshotEpoch", {0}}, TypeOf<decltype(ShareSnapshotValue::snapshot_epoch)>::kInfo, offsetof(ShareSnapshotValue, snapshot_epoch)},
    {{"StateEpoch", {0}}, TypeOf<decltype(ShareSnapshotValue::state_epoch)>::kInfo, offsetof(ShareSnapshotValue, state_epoch)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(ShareSnapshotValue::leader_epoch)>::kInfo, offsetof(ShareSnapshotValue, leader_epoch)},
    {{"StartOffset", {0}}, TypeOf<decltype(ShareSnapshotValue::start_offset)>::kInfo, offsetof(ShareSnapshotValue, start_offset)},
    {{"DeliveryCompleteCount", {0}, kNeverNull, 0}, TypeOf<decltype(ShareSnapshotValue::delivery_complete_count)>::kInfo, offsetof(ShareSnapshotValue, delivery_complete_count), [](const void* value) { return value_as<decltype(ShareSnapshotValue::delivery_complete_count)>(value) == decltype(ShareSnapshotValue::delivery_complete_count){-1}; }},
    {{"CreateTimestamp", {0}}, TypeOf<decltype(ShareSnapshotValue::create_timestamp)>::kInfo, offsetof(ShareSnapshotValue, create_timestamp)},
    {{"WriteTimestamp", {0}}, TypeOf<decltype(ShareSnapshotValue::write_timestamp)>::kInfo, offsetof(ShareSnapshotValue, write_timestamp)},
    {{"StateBatches", {0}}, TypeOf<decltype(ShareSnapshotValue::state_batches)>::kInfo, offsetof(ShareSnapshotValue, state_batches)},
};
constinit const TypeInfo ShareSnapshotValue::kType{TypeKind::structure, sizeof(ShareSnapshotValue), kShareSnapshotValueFields, offsetof(ShareSnapshotValue, unknown_tags)};

constexpr FieldInfo kShareUpdateValueStateBatchFields[] = {
    {{"FirstOffset", {0}}, TypeOf<decltype(ShareUpdateValue::StateBatch::first_offset)>::kInfo, offsetof(ShareUpdateValue::StateBatch, first_offset)},
    {{"LastOffset", {0}}, TypeOf<decltype(ShareUpdateValue::StateBatch::last_offset)>::kInfo, offsetof(ShareUpdateValue::StateBatch, last_offset)},
    {{"DeliveryState", {0}}, TypeOf<decltype(ShareUpdateValue::StateBatch::delivery_state)>::kInfo, offsetof(ShareUpdateValue::StateBatch, delivery_state)},
    {{"DeliveryCount", {0}}, TypeOf<decltype(ShareUpdateValue::StateBatch::delivery_count)>::kInfo, offsetof(ShareUpdateValue::StateBatch, delivery_count)},
};
constinit const TypeInfo ShareUpdateValue::StateBatch::kType{TypeKind::structure, sizeof(ShareUpdateValue::StateBatch), kShareUpdateValueStateBatchFields, offsetof(ShareUpdateValue::StateBatch, unknown_tags)};

constexpr FieldInfo kShareUpdateValueFields[] = {
    {{"SnapshotEpoch", {0}}, TypeOf<decltype(ShareUpdateValue::snapshot_epoch)>::kInfo, offsetof(ShareUpdateValue, snapshot_epoch)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(ShareUpdateValue::leader_epoch)>::kInfo, offsetof(ShareUpdateValue, leader_epoch)},
    {{"StartOffset", {0}}, TypeOf<decltype(ShareUpdateValue::start_offset)>::kInfo, offsetof(ShareUpdateValue, start_offset)},
    {{"DeliveryCompleteCount", {0}, kNeverNull, 0}, TypeOf<decltype(ShareUpdateValue::delivery_complete_count)>::kInfo, offsetof(ShareUpdateValue, delivery_complete_count), [](const void* value) { return value_as<decltype(ShareUpdateValue::delivery_complete_count)>(value) == decltype(ShareUpdateValue::delivery_complete_count){-1}; }},
    {{"StateBatches", {0}}, TypeOf<decltype(ShareUpdateValue::state_batches)>::kInfo, offsetof(ShareUpdateValue, state_batches)},
};
constinit const TypeInfo ShareUpdateValue::kType{TypeKind::structure, sizeof(ShareUpdateValue), kShareUpdateValueFields, offsetof(ShareUpdateValue, unknown_tags)};

}  // namespace hw::protocol
