// Made by core/protocol/schema/generate.py from logs.schema. Change that, not this.
#include "core/protocol/generated/logs.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kListOffsetsRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(ListOffsetsRequest::Topic::Partition::partition_index)>::kInfo, offsetof(ListOffsetsRequest::Topic::Partition, partition_index)},
    {{"CurrentLeaderEpoch", {4}}, TypeOf<decltype(ListOffsetsRequest::Topic::Partition::current_leader_epoch)>::kInfo, offsetof(ListOffsetsRequest::Topic::Partition, current_leader_epoch)},
    {{"Timestamp", {0}}, TypeOf<decltype(ListOffsetsRequest::Topic::Partition::timestamp)>::kInfo, offsetof(ListOffsetsRequest::Topic::Partition, timestamp)},
};
constinit const TypeInfo ListOffsetsRequest::Topic::Partition::kType{TypeKind::structure, sizeof(ListOffsetsRequest::Topic::Partition), kListOffsetsRequestTopicPartitionFields, offsetof(ListOffsetsRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kListOffsetsRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(ListOffsetsRequest::Topic::name)>::kInfo, offsetof(ListOffsetsRequest::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(ListOffsetsRequest::Topic::partitions)>::kInfo, offsetof(ListOffsetsRequest::Topic, partitions)},
};
constinit const TypeInfo ListOffsetsRequest::Topic::kType{TypeKind::structure, sizeof(ListOffsetsRequest::Topic), kListOffsetsRequestTopicFields, offsetof(ListOffsetsRequest::Topic, unknown_tags)};

constexpr FieldInfo kListOffsetsRequestFields[] = {
    {{"ReplicaId", {0}}, TypeOf<decltype(ListOffsetsRequest::replica_id)>::kInfo, offsetof(ListOffsetsRequest, replica_id)},
    {{"IsolationLevel", {2}}, TypeOf<decltype(ListOffsetsRequest::isolation_level)>::kInfo, offsetof(ListOffsetsRequest, isolation_level)},
    {{"Topics", {0}}, TypeOf<decltype(ListOffsetsRequest::topics)>::kInfo, offsetof(ListOffsetsRequest, topics)},
    {{"TimeoutMs", {10}}, TypeOf<decltype(ListOffsetsRequest::timeout_ms)>::kInfo, offsetof(ListOffsetsRequest, timeout_ms)},
};
constinit const TypeInfo ListOffsetsRequest::kType{TypeKind::structure, sizeof(ListOffsetsRequest), kListOffsetsRequestFields, offsetof(ListOffsetsRequest, unknown_tags)};

constexpr FieldInfo kListOffsetsResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(ListOffsetsResponse::Topic::Partition::partition_index)>::kInfo, offsetof(ListOffsetsResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ListOffsetsResponse::Topic::Partition::error_code)>::kInfo, offsetof(ListOffsetsResponse::Topic::Partition, error_code)},
    {{"Timestamp", {1}}, TypeOf<decltype(ListOffsetsResponse::Topic::Partition::timestamp)>::kInfo, offsetof(ListOffsetsResponse::Topic::Partition, timestamp)},
    {{"Offset", {1}}, TypeOf<decltype(ListOffsetsResponse::Topic::Partition::offset)>::kInfo, offsetof(ListOffsetsResponse::Topic::Partition, offset)},
    {{"LeaderEpoch", {4}}, TypeOf<decltype(ListOffsetsResponse::Topic::Partition::leader_epoch)>::kInfo, offsetof(ListOffsetsResponse::Topic::Partition, leader_epoch)},
};
constinit const TypeInfo ListOffsetsResponse::Topic::Partition::kType{TypeKind::structure, sizeof(ListOffsetsResponse::Topic::Partition), kListOffsetsResponseTopicPartitionFields, offsetof(ListOffsetsResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kListOffsetsResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(ListOffsetsResponse::Topic::name)>::kInfo, offsetof(ListOffsetsResponse::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(ListOffsetsResponse::Topic::partitions)>::kInfo, offsetof(ListOffsetsResponse::Topic, partitions)},
};
constinit const TypeInfo ListOffsetsResponse::Topic::kType{TypeKind::structure, sizeof(ListOffsetsResponse::Topic), kListOffsetsResponseTopicFields, offsetof(ListOffsetsResponse::Topic, unknown_tags)};

constexpr FieldInfo kListOffsetsResponseFields[] = {
    {{"ThrottleTimeMs", {2}}, TypeOf<decltype(ListOffsetsResponse::throttle_time_ms)>::kInfo, offsetof(ListOffsetsResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(ListOffsetsResponse::topics)>::kInfo, offsetof(ListOffsetsResponse, topics)},
};
constinit const TypeInfo ListOffsetsResponse::kType{TypeKind::structure, sizeof(ListOffsetsResponse), kListOffsetsResponseFields, offsetof(ListOffsetsResponse, unknown_tags)};

constexpr FieldInfo kOffsetForLeaderEpochRequestOffsetTopicOffsetPartitionFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition::partition)>::kInfo, offsetof(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition, partition)},
    {{"CurrentLeaderEpoch", {2}}, TypeOf<decltype(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition::current_leader_epoch)>::kInfo, offsetof(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition, current_leader_epoch)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition::leader_epoch)>::kInfo, offsetof(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition, leader_epoch)},
};
constinit const TypeInfo OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition::kType{TypeKind::structure, sizeof(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition), kOffsetForLeaderEpochRequestOffsetTopicOffsetPartitionFields, offsetof(OffsetForLeaderEpochRequest::OffsetTopic::OffsetPartition, unknown_tags)};

constexpr FieldInfo kOffsetForLeaderEpochRequestOffsetTopicFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(OffsetForLeaderEpochRequest::OffsetTopic::topic)>::kInfo, offsetof(OffsetForLeaderEpochRequest::OffsetTopic, topic)},
    {{"Partitions", {0}}, TypeOf<decltype(OffsetForLeaderEpochRequest::OffsetTopic::partitions)>::kInfo, offsetof(OffsetForLeaderEpochRequest::OffsetTopic, partitions)},
};
constinit const TypeInfo OffsetForLeaderEpochRequest::OffsetTopic::kType{TypeKind::structure, sizeof(OffsetForLeaderEpochRequest::OffsetTopic), kOffsetForLeaderEpochRequestOffsetTopicFields, offsetof(OffsetForLeaderEpochRequest::OffsetTopic, unknown_tags)};

constexpr FieldInfo kOffsetForLeaderEpochRequestFields[] = {
    {{"ReplicaId", {3}}, TypeOf<decltype(OffsetForLeaderEpochRequest::replica_id)>::kInfo, offsetof(OffsetForLeaderEpochRequest, replica_id)},
    {{"Topics", {0}}, TypeOf<decltype(OffsetForLeaderEpochRequest::topics)>::kInfo, offsetof(OffsetForLeaderEpochRequest, topics)},
};
constinit const TypeInfo OffsetForLeaderEpochRequest::kType{TypeKind::structure, sizeof(OffsetForLeaderEpochRequest), kOffsetForLeaderEpochRequestFields, offsetof(OffsetForLeaderEpochRequest, unknown_tags)};

constexpr FieldInfo kOffsetForLeaderEpochResponseOffsetTopicEpochEndFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd::error_code)>::kInfo, offsetof(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd, error_code)},
    {{"Partition", {0}}, TypeOf<decltype(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd::partition)>::kInfo, offsetof(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd, partition)},
    {{"LeaderEpoch", {1}}, TypeOf<decltype(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd::leader_epoch)>::kInfo, offsetof(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd, leader_epoch)},
    {{"EndOffset", {0}}, TypeOf<decltype(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd::end_offset)>::kInfo, offsetof(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd, end_offset)},
};
constinit const TypeInfo OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd::kType{TypeKind::structure, sizeof(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd), kOffsetForLeaderEpochResponseOffsetTopicEpochEndFields, offsetof(OffsetForLeaderEpochResponse::OffsetTopic::EpochEnd, unknown_tags)};

constexpr FieldInfo kOffsetForLeaderEpochResponseOffsetTopicFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(OffsetForLeaderEpochResponse::OffsetTopic::topic)>::kInfo, offsetof(OffsetForLeaderEpochResponse::OffsetTopic, topic)},
    {{"Partitions", {0}}, TypeOf<decltype(OffsetForLeaderEpochResponse::OffsetTopic::partitions)>::kInfo, offsetof(OffsetForLeaderEpochResponse::OffsetTopic, partitions)},
};
constinit const TypeInfo OffsetForLeaderEpochResponse::OffsetTopic::kType{TypeKind::structure, sizeof(OffsetForLeaderEpochResponse::OffsetTopic), kOffsetForLeaderEpochResponseOffsetTopicFields, offsetof(OffsetForLeaderEpochResponse::OffsetTopic, unknown_tags)};

constexpr FieldInfo kOffsetForLeaderEpochResponseFields[] = {
    {{"ThrottleTimeMs", {2}}, TypeOf<decltype(OffsetForLeaderEpochResponse::throttle_time_ms)>::kInfo, offsetof(OffsetForLeaderEpochResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(OffsetForLeaderEpochResponse::topics)>::kInfo, offsetof(OffsetForLeaderEpochResponse, topics)},
};
constinit const TypeInfo OffsetForLeaderEpochResponse::kType{TypeKind::structure, sizeof(OffsetForLeaderEpochResponse), kOffsetForLeaderEpochResponseFields, offsetof(OffsetForLeaderEpochResponse, unknown_tags)};

constexpr FieldInfo kDeleteRecordsRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(DeleteRecordsRequest::Topic::Partition::partition_index)>::kInfo, offsetof(DeleteRecordsRequest::Topic::Partition, partition_index)},
    {{"Offset", {0}}, TypeOf<decltype(DeleteRecordsRequest::Topic::Partition::offset)>::kInfo, offsetof(DeleteRecordsRequest::Topic::Partition, offset)},
};
constinit const TypeInfo DeleteRecordsRequest::Topic::Partition::kType{TypeKind::structure, sizeof(DeleteRecordsRequest::Topic::Partition), kDeleteRecordsRequestTopicPartitionFields, offsetof(DeleteRecordsRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDeleteRecordsRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(DeleteRecordsRequest::Topic::name)>::kInfo, offsetof(DeleteRecordsRequest::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(DeleteRecordsRequest::Topic::partitions)>::kInfo, offsetof(DeleteRecordsRequest::Topic, partitions)},
};
constinit const TypeInfo DeleteRecordsRequest::Topic::kType{TypeKind::structure, sizeof(DeleteRecordsRequest::Topic), kDeleteRecordsRequestTopicFields, offsetof(DeleteRecordsRequest::Topic, unknown_tags)};

constexpr FieldInfo kDeleteRecordsRequestFields[] = {
    {{"Topics", {0}}, TypeOf<decltype(DeleteRecordsRequest::topics)>::kInfo, offsetof(DeleteRecordsRequest, topics)},
    {{"TimeoutMs", {0}}, TypeOf<decltype(DeleteRecordsRequest::timeout_ms)>::kInfo, offsetof(DeleteRecordsRequest, timeout_ms)},
};
constinit const TypeInfo DeleteRecordsRequest::kType{TypeKind::structure, sizeof(DeleteRecordsRequest), kDeleteRecordsRequestFields, offsetof(DeleteRecordsRequest, unknown_tags)};

constexpr FieldInfo kDeleteRecordsResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(DeleteRecordsResponse::Topic::Partition::partition_index)>::kInfo, offsetof(DeleteRecordsResponse::Topic::Partition, partition_index)},
    {{"LowWatermark", {0}}, TypeOf<decltype(DeleteRecordsResponse::Topic::Partition::low_watermark)>::kInfo, offsetof(DeleteRecordsResponse::Topic::Partition, low_watermark)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteRecordsResponse::Topic::Partition::error_code)>::kInfo, offsetof(DeleteRecordsResponse::Topic::Partition, error_code)},
};
constinit const TypeInfo DeleteRecordsResponse::Topic::Partition::kType{TypeKind::structure, sizeof(DeleteRecordsResponse::Topic::Partition), kDeleteRecordsResponseTopicPartitionFields, offsetof(DeleteRecordsResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDeleteRecordsResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(DeleteRecordsResponse::Topic::name)>::kInfo, offsetof(DeleteRecordsResponse::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(DeleteRecordsResponse::Topic::partitions)>::kInfo, offsetof(DeleteRecordsResponse::Topic, partitions)},
};
constinit const TypeInfo DeleteRecordsResponse::Topic::kType{TypeKind::structure, sizeof(DeleteRecordsResponse::Topic), kDeleteRecordsResponseTopicFields, offsetof(DeleteRecordsResponse::Topic, unknown_tags)};

constexpr FieldInfo kDeleteRecordsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DeleteRecordsResponse::throttle_time_ms)>::kInfo, offsetof(DeleteRecordsResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(DeleteRecordsResponse::topics)>::kInfo, offsetof(DeleteRecordsResponse, topics)},
};
constinit const TypeInfo DeleteRecordsResponse::kType{TypeKind::structure, sizeof(DeleteRecordsResponse), kDeleteRecordsResponseFields, offsetof(DeleteRecordsResponse, unknown_tags)};

}  // namespace hw::protocol
