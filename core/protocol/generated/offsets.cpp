// Made by core/protocol/schema/generate.py from offsets.schema. Change that, not this.
#include "core/protocol/generated/offsets.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kOffsetCommitRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(OffsetCommitRequest::Topic::Partition::partition_index)>::kInfo, offsetof(OffsetCommitRequest::Topic::Partition, partition_index)},
    {{"CommittedOffset", {0}}, TypeOf<decltype(OffsetCommitRequest::Topic::Partition::committed_offset)>::kInfo, offsetof(OffsetCommitRequest::Topic::Partition, committed_offset)},
    {{"CommittedLeaderEpoch", {6}}, TypeOf<decltype(OffsetCommitRequest::Topic::Partition::committed_leader_epoch)>::kInfo, offsetof(OffsetCommitRequest::Topic::Partition, committed_leader_epoch)},
    {{"CommittedMetadata", {0}, {0}}, TypeOf<decltype(OffsetCommitRequest::Topic::Partition::committed_metadata)>::kInfo, offsetof(OffsetCommitRequest::Topic::Partition, committed_metadata)},
};
constinit const TypeInfo OffsetCommitRequest::Topic::Partition::kType{TypeKind::structure, sizeof(OffsetCommitRequest::Topic::Partition), kOffsetCommitRequestTopicPartitionFields, offsetof(OffsetCommitRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kOffsetCommitRequestTopicFields[] = {
    {{"Name", {0, 9}}, TypeOf<decltype(OffsetCommitRequest::Topic::name)>::kInfo, offsetof(OffsetCommitRequest::Topic, name)},
    {{"TopicId", {10}}, TypeOf<decltype(OffsetCommitRequest::Topic::topic_id)>::kInfo, offsetof(OffsetCommitRequest::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(OffsetCommitRequest::Topic::partitions)>::kInfo, offsetof(OffsetCommitRequest::Topic, partitions)},
};
constinit const TypeInfo OffsetCommitRequest::Topic::kType{TypeKind::structure, sizeof(OffsetCommitRequest::Topic), kOffsetCommitRequestTopicFields, offsetof(OffsetCommitRequest::Topic, unknown_tags)};

constexpr FieldInfo kOffsetCommitRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(OffsetCommitRequest::group_id)>::kInfo, offsetof(OffsetCommitRequest, group_id)},
    {{"GenerationIdOrMemberEpoch", {1}}, TypeOf<decltype(OffsetCommitRequest::generation_id_or_member_epoch)>::kInfo, offsetof(OffsetCommitRequest, generation_id_or_member_epoch)},
    {{"MemberId", {1}}, TypeOf<decltype(OffsetCommitRequest::member_id)>::kInfo, offsetof(OffsetCommitRequest, member_id)},
    {{"GroupInstanceId", {7}, {7}}, TypeOf<decltype(OffsetCommitRequest::group_instance_id)>::kInfo, offsetof(OffsetCommitRequest, group_instance_id)},
    {{"RetentionTimeMs", {2, 4}}, TypeOf<decltype(OffsetCommitRequest::retention_time_ms)>::kInfo, offsetof(OffsetCommitRequest, retention_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(OffsetCommitRequest::topics)>::kInfo, offsetof(OffsetCommitRequest, topics)},
};
constinit const TypeInfo OffsetCommitRequest::kType{TypeKind::structure, sizeof(OffsetCommitRequest), kOffsetCommitRequestFields, offsetof(OffsetCommitRequest, unknown_tags)};

constexpr FieldInfo kOffsetCommitResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(OffsetCommitResponse::Topic::Partition::partition_index)>::kInfo, offsetof(OffsetCommitResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(OffsetCommitResponse::Topic::Partition::error_code)>::kInfo, offsetof(OffsetCommitResponse::Topic::Partition, error_code)},
};
constinit const TypeInfo OffsetCommitResponse::Topic::Partition::kType{TypeKind::structure, sizeof(OffsetCommitResponse::Topic::Partition), kOffsetCommitResponseTopicPartitionFields, offsetof(OffsetCommitResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kOffsetCommitResponseTopicFields[] = {
    {{"Name", {0, 9}}, TypeOf<decltype(OffsetCommitResponse::Topic::name)>::kInfo, offsetof(OffsetCommitResponse::Topic, name)},
    {{"TopicId", {10}}, TypeOf<decltype(OffsetCommitResponse::Topic::topic_id)>::kInfo, offsetof(OffsetCommitResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(OffsetCommitResponse::Topic::partitions)>::kInfo, offsetof(OffsetCommitResponse::Topic, partitions)},
};
constinit const TypeInfo OffsetCommitResponse::Topic::kType{TypeKind::structure, sizeof(OffsetCommitResponse::Topic), kOffsetCommitResponseTopicFields, offsetof(OffsetCommitResponse::Topic, unknown_tags)};

constexpr FieldInfo kOffsetCommitResponseFields[] = {
    {{"ThrottleTimeMs", {3}}, TypeOf<decltype(OffsetCommitResponse::throttle_time_ms)>::kInfo, offsetof(OffsetCommitResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(OffsetCommitResponse::topics)>::kInfo, offsetof(OffsetCommitResponse, topics)},
};
constinit const TypeInfo OffsetCommitResponse::kType{TypeKind::structure, sizeof(OffsetCommitResponse), kOffsetCommitResponseFields, offsetof(OffsetCommitResponse, unknown_tags)};

constexpr FieldInfo kOffsetFetchRequestTopicFields[] = {
    {{"Name", {0, 7}}, TypeOf<decltype(OffsetFetchRequest::Topic::name)>::kInfo, offsetof(OffsetFetchRequest::Topic, name)},
    {{"PartitionIndexes", {0, 7}}, TypeOf<decltype(OffsetFetchRequest::Topic::partition_indexes)>::kInfo, offsetof(OffsetFetchRequest::Topic, partition_indexes)},
};
constinit const TypeInfo OffsetFetchRequest::Topic::kType{TypeKind::structure, sizeof(OffsetFetchRequest::Topic), kOffsetFetchRequestTopicFields, offsetof(OffsetFetchRequest::Topic, unknown_tags)};

constexpr FieldInfo kOffsetFetchRequestGroupTopicFields[] = {
    {{"Name", {8, 9}}, TypeOf<decltype(OffsetFetchRequest::Group::Topic::name)>::kInfo, offsetof(OffsetFetchRequest::Group::Topic, name)},
    {{"TopicId", {10}}, TypeOf<decltype(OffsetFetchRequest::Group::Topic::topic_id)>::kInfo, offsetof(OffsetFetchRequest::Group::Topic, topic_id)},
    {{"PartitionIndexes", {8}}, TypeOf<decltype(OffsetFetchRequest::Group::Topic::partition_indexes)>::kInfo, offsetof(OffsetFetchRequest::Group::Topic, partition_indexes)},
};
constinit const TypeInfo OffsetFetchRequest::Group::Topic::kType{TypeKind::structure, sizeof(OffsetFetchRequest::Group::Topic), kOffsetFetchRequestGroupTopicFields, offsetof(OffsetFetchRequest::Group::Topic, unknown_tags)};

constexpr FieldInfo kOffsetFetchRequestGroupFields[] = {
    {{"GroupId", {8}}, TypeOf<decltype(OffsetFetchRequest::Group::group_id)>::kInfo, offsetof(OffsetFetchRequest::Group, group_id)},
    {{"MemberId", {9}, {9}}, TypeOf<decltype(OffsetFetchRequest::Group::member_id)>::kInfo, offsetof(OffsetFetchRequest::Group, member_id)},
    {{"MemberEpoch", {9}}, TypeOf<decltype(OffsetFetchRequest::Group::member_epoch)>::kInfo, offsetof(OffsetFetchRequest::Group, member_epoch)},
    {{"Topics", {8}, {8}}, TypeOf<decltype(OffsetFetchRequest::Group::topics)>::kInfo, offsetof(OffsetFetchRequest::Group, topics)},
};
constinit const TypeInfo OffsetFetchRequest::Group::kType{TypeKind::structure, sizeof(OffsetFetchRequest::Group), kOffsetFetchRequestGroupFields, offsetof(OffsetFetchRequest::Group, unknown_tags)};

constexpr FieldInfo kOffsetFetchRequestFields[] = {
    {{"GroupId", {0, 7}}, TypeOf<decltype(OffsetFetchRequest::group_id)>::kInfo, offsetof(OffsetFetchRequest, group_id)},
    {{"Topics", {0, 7}, {2, 7}}, TypeOf<decltype(OffsetFetchRequest::topics)>::kInfo, offsetof(OffsetFetchRequest, topics)},
    {{"Groups", {8}}, TypeOf<decltype(OffsetFetchRequest::groups)>::kInfo, offsetof(OffsetFetchRequest, groups)},
    {{"RequireStable", {7}}, TypeOf<decltype(OffsetFetchRequest::require_stable)>::kInfo, offsetof(OffsetFetchRequest, require_stable)},
};
constinit const TypeInfo OffsetFetchRequest::kType{TypeKind::structure, sizeof(OffsetFetchRequest), kOffsetFetchRequestFields, offsetof(OffsetFetchRequest, unknown_tags)};

constexpr FieldInfo kOffsetFetchResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0, 7}}, TypeOf<decltype(OffsetFetchResponse::Topic::Partition::partition_index)>::kInfo, offsetof(OffsetFetchResponse::Topic::Partition, partition_index)},
    {{"CommittedOffset", {0, 7}}, TypeOf<decltype(OffsetFetchResponse::Topic::Partition::committed_offset)>::kInfo, offsetof(OffsetFetchResponse::Topic::Partition, committed_offset)},
    {{"CommittedLeaderEpoch", {5, 7}}, TypeOf<decltype(OffsetFetchResponse::Topic::Partition::committed_leader_epoch)>::kInfo, offsetof(OffsetFetchResponse::Topic::Partition, committed_leader_epoch)},
    {{"Metadata", {0, 7}, {0, 7}}, TypeOf<decltype(OffsetFetchResponse::Topic::Partition::metadata)>::kInfo, offsetof(OffsetFetchResponse::Topic::Partition, metadata)},
    {{"ErrorCode", {0, 7}}, TypeOf<decltype(OffsetFetchResponse::Topic::Partition::error_code)>::kInfo, offsetof(OffsetFetchResponse::Topic::Partition, error_code)},
};
constinit const TypeInfo OffsetFetchResponse::Topic::Partition::kType{TypeKind::structure, sizeof(OffsetFetchResponse::Topic::Partition), kOffsetFetchResponseTopicPartitionFields, offsetof(OffsetFetchResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kOffsetFetchResponseTopicFields[] = {
    {{"Name", {0, 7}}, TypeOf<decltype(OffsetFetchResponse::Topic::name)>::kInfo, offsetof(OffsetFetchResponse::Topic, name)},
    {{"Partitions", {0, 7}}, TypeOf<decltype(OffsetFetchResponse::Topic::partitions)>::kInfo, offsetof(OffsetFetchResponse::Topic, partitions)},
};
constinit const TypeInfo OffsetFetchResponse::Topic::kType{TypeKind::structure, sizeof(OffsetFetchResponse::Topic), kOffsetFetchResponseTopicFields, offsetof(OffsetFetchResponse::Topic, unknown_tags)};

constexpr FieldInfo kOffsetFetchResponseGroupTopicPartitionFields[] = {
    {{"PartitionIndex", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::Partition::partition_index)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic::Partition, partition_index)},
    {{"CommittedOffset", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::Partition::committed_offset)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic::Partition, committed_offset)},
    {{"CommittedLeaderEpoch", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::Partition::committed_leader_epoch)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic::Partition, committed_leader_epoch)},
    {{"Metadata", {8}, {8}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::Partition::metadata)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic::Partition, metadata)},
    {{"ErrorCode", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::Partition::error_code)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic::Partition, error_code)},
};
constinit const TypeInfo OffsetFetchResponse::Group::Topic::Partition::kType{TypeKind::structure, sizeof(OffsetFetchResponse::Group::Topic::Partition), kOffsetFetchResponseGroupTopicPartitionFields, offsetof(OffsetFetchResponse::Group::Topic::Partition, unknown_tags)};

constexpr FieldInfo kOffsetFetchResponseGroupTopicFields[] = {
    {{"Name", {8, 9}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::name)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic, name)},
    {{"TopicId", {10}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::topic_id)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic, topic_id)},
    {{"Partitions", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::Topic::partitions)>::kInfo, offsetof(OffsetFetchResponse::Group::Topic, partitions)},
};
constinit const TypeInfo OffsetFetchResponse::Group::Topic::kType{TypeKind::structure, sizeof(OffsetFetchResponse::Group::Topic), kOffsetFetchResponseGroupTopicFields, offsetof(OffsetFetchResponse::Group::Topic, unknown_tags)};

constexpr FieldInfo kOffsetFetchResponseGroupFields[] = {
    {{"GroupId", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::group_id)>::kInfo, offsetof(OffsetFetchResponse::Group, group_id)},
    {{"Topics", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::topics)>::kInfo, offsetof(OffsetFetchResponse::Group, topics)},
    {{"ErrorCode", {8}}, TypeOf<decltype(OffsetFetchResponse::Group::error_code)>::kInfo, offsetof(OffsetFetchResponse::Group, error_code)},
};
constinit const TypeInfo OffsetFetchResponse::Group::kType{TypeKind::structure, sizeof(OffsetFetchResponse::Group), kOffsetFetchResponseGroupFields, offsetof(OffsetFetchResponse::Group, unknown_tags)};

constexpr FieldInfo kOffsetFetchResponseFields[] = {
    {{"ThrottleTimeMs", {3}}, TypeOf<decltype(OffsetFetchResponse::throttle_time_ms)>::kInfo, offsetof(OffsetFetchResponse, throttle_time_ms)},
    {{"Topics", {0, 7}}, TypeOf<decltype(OffsetFetchResponse::topics)>::kInfo, offsetof(OffsetFetchResponse, topics)},
    {{"ErrorCode", {2, 7}}, TypeOf<decltype(OffsetFetchResponse::error_code)>::kInfo, offsetof(OffsetFetchResponse, error_code)},
    {{"Groups", {8}}, TypeOf<decltype(OffsetFetchResponse::groups)>::kInfo, offsetof(OffsetFetchResponse, groups)},
};
constinit const TypeInfo OffsetFetchResponse::kType{TypeKind::structure, sizeof(OffsetFetchResponse), kOffsetFetchResponseFields, offsetof(OffsetFetchResponse, unknown_tags)};

constexpr FieldInfo kOffsetDeleteRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(OffsetDeleteRequest::Topic::Partition::partition_index)>::kInfo, offsetof(OffsetDeleteRequest::Topic::Partition, partition_index)},
};
constinit const TypeInfo OffsetDeleteRequest::Topic::Partition::kType{TypeKind::structure, sizeof(OffsetDeleteRequest::Topic::Partition), kOffsetDeleteRequestTopicPartitionFields};

constexpr FieldInfo kOffsetDeleteRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(OffsetDeleteRequest::Topic::name)>::kInfo, offsetof(OffsetDeleteRequest::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(OffsetDeleteRequest::Topic::partitions)>::kInfo, offsetof(OffsetDeleteRequest::Topic, partitions)},
};
constinit const TypeInfo OffsetDeleteRequest::Topic::kType{TypeKind::structure, sizeof(OffsetDeleteRequest::Topic), kOffsetDeleteRequestTopicFields};

constexpr FieldInfo kOffsetDeleteRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(OffsetDeleteRequest::group_id)>::kInfo, offsetof(OffsetDeleteRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(OffsetDeleteRequest::topics)>::kInfo, offsetof(OffsetDeleteRequest, topics)},
};
constinit const TypeInfo OffsetDeleteRequest::kType{TypeKind::structure, sizeof(OffsetDeleteRequest), kOffsetDeleteRequestFields};

constexpr FieldInfo kOffsetDeleteResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(OffsetDeleteResponse::Topic::Partition::partition_index)>::kInfo, offsetof(OffsetDeleteResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(OffsetDeleteResponse::Topic::Partition::error_code)>::kInfo, offsetof(OffsetDeleteResponse::Topic::Partition, error_code)},
};
constinit const TypeInfo OffsetDeleteResponse::Topic::Partition::kType{TypeKind::structure, sizeof(OffsetDeleteResponse::Topic::Partition), kOffsetDeleteResponseTopicPartitionFields};

constexpr FieldInfo kOffsetDeleteResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(OffsetDeleteResponse::Topic::name)>::kInfo, offsetof(OffsetDeleteResponse::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(OffsetDeleteResponse::Topic::partitions)>::kInfo, offsetof(OffsetDeleteResponse::Topic, partitions)},
};
constinit const TypeInfo OffsetDeleteResponse::Topic::kType{TypeKind::structure, sizeof(OffsetDeleteResponse::Topic), kOffsetDeleteResponseTopicFields};

constexpr FieldInfo kOffsetDeleteResponseFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(OffsetDeleteResponse::error_code)>::kInfo, offsetof(OffsetDeleteResponse, error_code)},
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(OffsetDeleteResponse::throttle_time_ms)>::kInfo, offsetof(OffsetDeleteResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(OffsetDeleteResponse::topics)>::kInfo, offsetof(OffsetDeleteResponse, topics)},
};
constinit const TypeInfo OffsetDeleteResponse::kType{TypeKind::structure, sizeof(OffsetDeleteResponse), kOffsetDeleteResponseFields};

}  // namespace hw::protocol
