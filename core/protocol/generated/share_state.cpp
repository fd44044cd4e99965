// Made by core/protocol/schema/generate.py from share_state.schema. Change that, not this.
#include "core/protocol/generated/share_state.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kInitializeShareGroupStateRequestTopicPartitionDataFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(InitializeShareGroupStateRequest::Topic::PartitionData::partition)>::kInfo, offsetof(InitializeShareGroupStateRequest::Topic::PartitionData, partition)},
    {{"StateEpoch", {0}}, TypeOf<decltype(InitializeShareGroupStateRequest::Topic::PartitionData::state_epoch)>::kInfo, offsetof(InitializeShareGroupStateRequest::Topic::PartitionData, state_epoch)},
    {{"StartOffset", {0}}, TypeOf<decltype(InitializeShareGroupStateRequest::Topic::PartitionData::start_offset)>::kInfo, offsetof(InitializeShareGroupStateRequest::Topic::PartitionData, start_offset)},
};
constinit const TypeInfo InitializeShareGroupStateRequest::Topic::PartitionData::kType{TypeKind::structure, sizeof(InitializeShareGroupStateRequest::Topic::PartitionData), kInitializeShareGroupStateRequestTopicPartitionDataFields, offsetof(InitializeShareGroupStateRequest::Topic::PartitionData, unknown_tags)};

constexpr FieldInfo kInitializeShareGroupStateRequestTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(InitializeShareGroupStateRequest::Topic::topic_id)>::kInfo, offsetof(InitializeShareGroupStateRequest::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(InitializeShareGroupStateRequest::Topic::partitions)>::kInfo, offsetof(InitializeShareGroupStateRequest::Topic, partitions)},
};
constinit const TypeInfo InitializeShareGroupStateRequest::Topic::kType{TypeKind::structure, sizeof(InitializeShareGroupStateRequest::Topic), kInitializeShareGroupStateRequestTopicFields, offsetof(InitializeShareGroupStateRequest::Topic, unknown_tags)};

constexpr FieldInfo kInitializeShareGroupStateRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(InitializeShareGroupStateRequest::group_id)>::kInfo, offsetof(InitializeShareGroupStateRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(InitializeShareGroupStateRequest::topics)>::kInfo, offsetof(InitializeShareGroupStateRequest, topics)},
};
constinit const TypeInfo InitializeShareGroupStateRequest::kType{TypeKind::structure, sizeof(InitializeShareGroupStateRequest), kInitializeShareGroupStateRequestFields, offsetof(InitializeShareGroupStateRequest, unknown_tags)};

constexpr FieldInfo kInitializeShareGroupStateResponseTopicPartitionResultFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(InitializeShareGroupStateResponse::Topic::PartitionResult::partition)>::kInfo, offsetof(InitializeShareGroupStateResponse::Topic::PartitionResult, partition)},
    {{"ErrorCode", {0}}, TypeOf<decltype(InitializeShareGroupStateResponse::Topic::PartitionResult::error_code)>::kInfo, offsetof(InitializeShareGroupStateResponse::Topic::PartitionResult, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(InitializeShareGroupStateResponse::Topic::PartitionResult::error_message)>::kInfo, offsetof(InitializeShareGroupStateResponse::Topic::PartitionResult, error_message)},
};
constinit const TypeInfo InitializeShareGroupStateResponse::Topic::PartitionResult::kType{TypeKind::structure, sizeof(InitializeShareGroupStateResponse::Topic::PartitionResult), kInitializeShareGroupStateResponseTopicPartitionResultFields, offsetof(InitializeShareGroupStateResponse::Topic::PartitionResult, unknown_tags)};

constexpr FieldInfo kInitializeShareGroupStateResponseTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(InitializeShareGroupStateResponse::Topic::topic_id)>::kInfo, offsetof(InitializeShareGroupStateResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(InitializeShareGroupStateResponse::Topic::partitions)>::kInfo, offsetof(InitializeShareGroupStateResponse::Topic, partitions)},
};
constinit const TypeInfo InitializeShareGroupStateResponse::Topic::kType{TypeKind::structure, sizeof(InitializeShareGroupStateResponse::Topic), kInitializeShareGroupStateResponseTopicFields, offsetof(InitializeShareGroupStateResponse::Topic, unknown_tags)};

constexpr FieldInfo kInitializeShareGroupStateResponseFields[] = {
    {{"Results", {0}}, TypeOf<decltype(InitializeShareGroupStateResponse::results)>::kInfo, offsetof(InitializeShareGroupStateResponse, results)},
};
constinit const TypeInfo InitializeShareGroupStateResponse::kType{TypeKind::structure, sizeof(InitializeShareGroupStateResponse), kInitializeShareGroupStateResponseFields, offsetof(InitializeShareGroupStateResponse, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateRequestTopicPartitionDataFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(ReadShareGroupStateRequest::Topic::PartitionData::partition)>::kInfo, offsetof(ReadShareGroupStateRequest::Topic::PartitionData, partition)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(ReadShareGroupStateRequest::Topic::PartitionData::leader_epoch)>::kInfo, offsetof(ReadShareGroupStateRequest::Topic::PartitionData, leader_epoch)},
};
constinit const TypeInfo ReadShareGroupStateRequest::Topic::PartitionData::kType{TypeKind::structure, sizeof(ReadShareGroupStateRequest::Topic::PartitionData), kReadShareGroupStateRequestTopicPartitionDataFields, offsetof(ReadShareGroupStateRequest::Topic::PartitionData, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateRequestTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ReadShareGroupStateRequest::Topic::topic_id)>::kInfo, offsetof(ReadShareGroupStateRequest::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ReadShareGroupStateRequest::Topic::partitions)>::kInfo, offsetof(ReadShareGroupStateRequest::Topic, partitions)},
};
constinit const TypeInfo ReadShareGroupStateRequest::Topic::kType{TypeKind::structure, sizeof(ReadShareGroupStateRequest::Topic), kReadShareGroupStateRequestTopicFields, offsetof(ReadShareGroupStateRequest::Topic, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(ReadShareGroupStateRequest::group_id)>::kInfo, offsetof(ReadShareGroupStateRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(ReadShareGroupStateRequest::topics)>::kInfo, offsetof(ReadShareGroupStateRequest, topics)},
};
constinit const TypeInfo ReadShareGroupStateRequest::kType{TypeKind::structure, sizeof(ReadShareGroupStateRequest), kReadShareGroupStateRequestFields, offsetof(ReadShareGroupStateRequest, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateResponseTopicPartitionResultStateBatchFields[] = {
    {{"FirstOffset", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch::first_offset)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch, first_offset)},
    {{"LastOffset", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch::last_offset)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch, last_offset)},
    {{"DeliveryState", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch::delivery_state)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch, delivery_state)},
    {{"DeliveryCount", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch::delivery_count)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch, delivery_count)},
};
constinit const TypeInfo ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch::kType{TypeKind::structure, sizeof(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch), kReadShareGroupStateResponseTopicPartitionResultStateBatchFields, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult::StateBatch, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateResponseTopicPartitionResultFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::partition)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult, partition)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::error_code)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::error_message)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult, error_message)},
    {{"StateEpoch", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::state_epoch)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult, state_epoch)},
    {{"StartOffset", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::start_offset)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult, start_offset)},
    {{"StateBatches", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::PartitionResult::state_batches)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult, state_batches)},
};
constinit const TypeInfo ReadShareGroupStateResponse::Topic::PartitionResult::kType{TypeKind::structure, sizeof(ReadShareGroupStateResponse::Topic::PartitionResult), kReadShareGroupStateResponseTopicPartitionResultFields, offsetof(ReadShareGroupStateResponse::Topic::PartitionResult, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateResponseTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::topic_id)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::Topic::partitions)>::kInfo, offsetof(ReadShareGroupStateResponse::Topic, partitions)},
};
constinit const TypeInfo ReadShareGroupStateResponse::Topic::kType{TypeKind::structure, sizeof(ReadShareGroupStateResponse::Topic), kReadShareGroupStateResponseTopicFields, offsetof(ReadShareGroupStateResponse::Topic, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateResponseFields[] = {
    {{"Results", {0}}, TypeOf<decltype(ReadShareGroupStateResponse::results)>::kInfo, offsetof(ReadShareGroupStateResponse, results)},
};
constinit const TypeInfo ReadShareGroupStateResponse::kType{TypeKind::structure, sizeof(ReadShareGroupStateResponse), kReadShareGroupStateResponseFields, offsetof(ReadShareGroupStateResponse, unknown_tags)};

constexpr FieldInfo kWriteShareGroupStateRequestTopicPartitionDataStateBatchFields[] = {
    {{"FirstOffset", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch::first_offset)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch, first_offset)},
    {{"LastOffset", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch::last_offset)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch, last_offset)},
    {{"DeliveryState", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch::delivery_state)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch, delivery_state)},
    {{"DeliveryCount", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch::delivery_count)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch, delivery_count)},
};
constinit const TypeInfo WriteShareGroupStateRequest::Topic::PartitionData::StateBatch::kType{TypeKind::structure, sizeof(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch), kWriteShareGroupStateRequestTopicPartitionDataStateBatchFields, offsetof(WriteShareGroupStateRequest::Topic::PartitionData::StateBatch, unknown_tags)};

constexpr FieldInfo kWriteShareGroupStateRequestTopicPartitionDataFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::partition)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData, partition)},
    {{"StateEpoch", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::state_epoch)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData, state_epoch)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::leader_epoch)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData, leader_epoch)},
    {{"StartOffset", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::start_offset)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData, start_offset)},
    {{"DeliveryCompleteCount", {1}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::delivery_complete_count)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData, delivery_complete_count)},
    {{"StateBatches", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::PartitionData::state_batches)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic::PartitionData, state_batches)},
};
constinit const TypeInfo WriteShareGroupStateRequest::Topic::PartitionData::kType{TypeKind::structure, sizeof(WriteShareGroupStateRequest::Topic::PartitionData), kWriteShareGroupStateRequestTopicPartitionDataFields, offsetof(WriteShareGroupStateRequest::Topic::PartitionData, unknown_tags)};

constexpr FieldInfo kWriteShareGroupStateRequestTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::topic_id)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::Topic::partitions)>::kInfo, offsetof(WriteShareGroupStateRequest::Topic, partitions)},
};
constinit const TypeInfo WriteShareGroupStateRequest::Topic::kType{TypeKind::structure, sizeof(WriteShareGroupStateRequest::Topic), kWriteShareGroupStateRequestTopicFields, offsetof(WriteShareGroupStateRequest::Topic, unknown_tags)};

constexpr FieldInfo kWriteShareGroupStateRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::group_id)>::kInfo, offsetof(WriteShareGroupStateRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(WriteShareGroupStateRequest::topics)>::kInfo, offsetof(WriteShareGroupStateRequest, topics)},
};
constinit const TypeInfo WriteShareGroupStateRequest::kType{TypeKind::structure, sizeof(WriteShareGroupStateRequest), kWriteShareGroupStateRequestFields, offsetof(WriteShareGroupStateRequest, unknown_tags)};

constexpr FieldInfo kWriteShareGroupStateResponseTopicPartitionResultFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(WriteShareGroupStateResponse::Topic::PartitionResult::partition)>::kInfo, offsetof(WriteShareGroupStateResponse::Topic::PartitionResult, partition)},
    {{"ErrorCode", {0}}, TypeOf<decltype(WriteShareGroupStateResponse::Topic::PartitionResult::error_code)>::kInfo, offsetof(WriteShareGroupStateResponse::Topic::PartitionResult, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(WriteShareGroupStateResponse::Topic::PartitionResult::error_message)>::kInfo, offsetof(WriteShareGroupStateResponse::Topic::PartitionResult, error_message)},
};
constinit const TypeInfo WriteShareGroupStateResponse::Topic::PartitionResult::kType{TypeKind::structure, sizeof(WriteShareGroupStateResponse::Topic::PartitionResult), kWriteShareGroupStateResponseTopicPartitionResultFields, offsetof(WriteShareGroupStateResponse::Topic::PartitionResult, unknown_tags)};

constexpr FieldInfo kWriteShareGroupStateResponseTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(WriteShareGroupStateResponse::Topic::topic_id)>::kInfo, offsetof(WriteShareGroupStateResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(WriteShareGroupStateResponse::Topic::partitions)>::kInfo, offsetof(WriteShareGroupStateResponse::Topic, partitions)},
};
constinit const TypeInfo WriteShareGroupStateResponse::Topic::kType{TypeKind::structure, sizeof(WriteShareGroupStateResponse::Topic), kWriteShareGroupStateResponseTopicFields, offsetof(WriteShareGroupStateResponse::Topic, unknown_tags)};

constexpr FieldInfo kWriteShareGroupStateResponseFields[] = {
    {{"Results", {0}}, TypeOf<decltype(WriteShareGroupStateResponse::results)>::kInfo, offsetof(WriteShareGroupStateResponse, results)},
};
constinit const TypeInfo WriteShareGroupStateResponse::kType{TypeKind::structure, sizeof(WriteShareGroupStateResponse), kWriteShareGroupStateResponseFields, offsetof(WriteShareGroupStateResponse, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupStateRequestTopicPartitionDataFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(DeleteShareGroupStateRequest::Topic::PartitionData::partition)>::kInfo, offsetof(DeleteShareGroupStateRequest::Topic::PartitionData, partition)},
};
constinit const TypeInfo DeleteShareGroupStateRequest::Topic::PartitionData::kType{TypeKind::structure, sizeof(DeleteShareGroupStateRequest::Topic::PartitionData), kDeleteShareGroupStateRequestTopicPartitionDataFields, offsetof(DeleteShareGroupStateRequest::Topic::PartitionData, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupStateRequestTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(DeleteShareGroupStateRequest::Topic::topic_id)>::kInfo, offsetof(DeleteShareGroupStateRequest::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(DeleteShareGroupStateRequest::Topic::partitions)>::kInfo, offsetof(DeleteShareGroupStateRequest::Topic, partitions)},
};
constinit const TypeInfo DeleteShareGroupStateRequest::Topic::kType{TypeKind::structure, sizeof(DeleteShareGroupStateRequest::Topic), kDeleteShareGroupStateRequestTopicFields, offsetof(DeleteShareGroupStateRequest::Topic, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupStateRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(DeleteShareGroupStateRequest::group_id)>::kInfo, offsetof(DeleteShareGroupStateRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(DeleteShareGroupStateRequest::topics)>::kInfo, offsetof(DeleteShareGroupStateRequest, topics)},
};
constinit const TypeInfo DeleteShareGroupStateRequest::kType{TypeKind::structure, sizeof(DeleteShareGroupStateRequest), kDeleteShareGroupStateRequestFields, offsetof(DeleteShareGroupStateRequest, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupStateResponseTopicPartitionResultFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(DeleteShareGroupStateResponse::Topic::PartitionResult::partition)>::kInfo, offsetof(DeleteShareGroupStateResponse::Topic::PartitionResult, partition)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteShareGroupStateResponse::Topic::PartitionResult::error_code)>::kInfo, offsetof(DeleteShareGroupStateResponse::Topic::PartitionResult, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DeleteShareGroupStateResponse::Topic::PartitionResult::error_message)>::kInfo, offsetof(DeleteShareGroupStateResponse::Topic::PartitionResult, error_message)},
};
constinit const TypeInfo DeleteShareGroupStateResponse::Topic::PartitionResult::kType{TypeKind::structure, sizeof(DeleteShareGroupStateResponse::Topic::PartitionResult), kDeleteShareGroupStateResponseTopicPartitionResultFields, offsetof(DeleteShareGroupStateResponse::Topic::PartitionResult, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupStateResponseTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(DeleteShareGroupStateResponse::Topic::topic_id)>::kInfo, offsetof(DeleteShareGroupStateResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(DeleteShareGroupStateResponse::Topic::partitions)>::kInfo, offsetof(DeleteShareGroupStateResponse::Topic, partitions)},
};
constinit const TypeInfo DeleteShareGroupStateResponse::Topic::kType{TypeKind::structure, sizeof(DeleteShareGroupStateResponse::Topic), kDeleteShareGroupStateResponseTopicFields, offsetof(DeleteShareGroupStateResponse::Topic, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupStateResponseFields[] = {
    {{"Results", {0}}, TypeOf<decltype(DeleteShareGroupStateResponse::results)>::kInfo, offsetof(DeleteShareGroupStateResponse, results)},
};
constinit const TypeInfo DeleteShareGroupStateResponse::kType{TypeKind::structure, sizeof(DeleteShareGroupStateResponse), kDeleteShareGroupStateResponseFields, offsetof(DeleteShareGroupStateResponse, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateSummaryRequestTopicPartitionDataFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryRequest::Topic::PartitionData::partition)>::kInfo, offsetof(ReadShareGroupStateSummaryRequest::Topic::PartitionData, partition)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryRequest::Topic::PartitionData::leader_epoch)>::kInfo, offsetof(ReadShareGroupStateSummaryRequest::Topic::PartitionData, leader_epoch)},
};
constinit const TypeInfo ReadShareGroupStateSummaryRequest::Topic::PartitionData::kType{TypeKind::structure, sizeof(ReadShareGroupStateSummaryRequest::Topic::PartitionData), kReadShareGroupStateSummaryRequestTopicPartitionDataFields, offsetof(ReadShareGroupStateSummaryRequest::Topic::PartitionData, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateSummaryRequestTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryRequest::Topic::topic_id)>::kInfo, offsetof(ReadShareGroupStateSummaryRequest::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryRequest::Topic::partitions)>::kInfo, offsetof(ReadShareGroupStateSummaryRequest::Topic, partitions)},
};
constinit const TypeInfo ReadShareGroupStateSummaryRequest::Topic::kType{TypeKind::structure, sizeof(ReadShareGroupStateSummaryRequest::Topic), kReadShareGroupStateSummaryRequestTopicFields, offsetof(ReadShareGroupStateSummaryRequest::Topic, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateSummaryRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryRequest::group_id)>::kInfo, offsetof(ReadShareGroupStateSummaryRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryRequest::topics)>::kInfo, offsetof(ReadShareGroupStateSummaryRequest, topics)},
};
constinit const TypeInfo ReadShareGroupStateSummaryRequest::kType{TypeKind::structure, sizeof(ReadShareGroupStateSummaryRequest), kReadShareGroupStateSummaryRequestFields, offsetof(ReadShareGroupStateSummaryRequest, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateSummaryResponseTopicPartitionResultFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::PartitionResult::partition)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, partition)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::PartitionResult::error_code)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::PartitionResult::error_message)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, error_message)},
    {{"StateEpoch", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::PartitionResult::state_epoch)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, state_epoch)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::PartitionResult::leader_epoch)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, leader_epoch)},
    {{"StartOffset", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::PartitionResult::start_offset)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, start_offset)},
    {{"DeliveryCompleteCount", {1}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::PartitionResult::delivery_complete_count)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, delivery_complete_count)},
};
constinit const TypeInfo ReadShareGroupStateSummaryResponse::Topic::PartitionResult::kType{TypeKind::structure, sizeof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult), kReadShareGroupStateSummaryResponseTopicPartitionResultFields, offsetof(ReadShareGroupStateSummaryResponse::Topic::PartitionResult, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateSummaryResponseTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::topic_id)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::Topic::partitions)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse::Topic, partitions)},
};
constinit const TypeInfo ReadShareGroupStateSummaryResponse::Topic::kType{TypeKind::structure, sizeof(ReadShareGroupStateSummaryResponse::Topic), kReadShareGroupStateSummaryResponseTopicFields, offsetof(ReadShareGroupStateSummaryResponse::Topic, unknown_tags)};

constexpr FieldInfo kReadShareGroupStateSummaryResponseFields[] = {
    {{"Results", {0}}, TypeOf<decltype(ReadShareGroupStateSummaryResponse::results)>::kInfo, offsetof(ReadShareGroupStateSummaryResponse, results)},
};
constinit const TypeInfo ReadShareGroupStateSummaryResponse::kType{TypeKind::structure, sizeof(ReadShareGroupStateSummaryResponse), kReadShareGroupStateSummaryResponseFields, offsetof(ReadShareGroupStateSummaryResponse, unknown_tags)};

}  // namespace hw::protocol
