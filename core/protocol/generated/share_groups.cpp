// Made by core/protocol/schema/generate.py from share_groups.schema. Change that, not this.
#include "core/protocol/generated/share_groups.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kShareGroupHeartbeatRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(ShareGroupHeartbeatRequest::group_id)>::kInfo, offsetof(ShareGroupHeartbeatRequest, group_id)},
    {{"MemberId", {0}}, TypeOf<decltype(ShareGroupHeartbeatRequest::member_id)>::kInfo, offsetof(ShareGroupHeartbeatRequest, member_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(ShareGroupHeartbeatRequest::member_epoch)>::kInfo, offsetof(ShareGroupHeartbeatRequest, member_epoch)},
    {{"RackId", {0}, {0}}, TypeOf<decltype(ShareGroupHeartbeatRequest::rack_id)>::kInfo, offsetof(ShareGroupHeartbeatRequest, rack_id)},
    {{"SubscribedTopicNames", {0}, {0}}, TypeOf<decltype(ShareGroupHeartbeatRequest::subscribed_topic_names)>::kInfo, offsetof(ShareGroupHeartbeatRequest, subscribed_topic_names)},
};
constinit const TypeInfo ShareGroupHeartbeatRequest::kType{TypeKind::structure, sizeof(ShareGroupHeartbeatRequest), kShareGroupHeartbeatRequestFields, offsetof(ShareGroupHeartbeatRequest, unknown_tags)};

constexpr FieldInfo kShareGroupHeartbeatResponseMemberAssignmentAssignedTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::MemberAssignment::AssignedTopic::topic_id)>::kInfo, offsetof(ShareGroupHeartbeatResponse::MemberAssignment::AssignedTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::MemberAssignment::AssignedTopic::partitions)>::kInfo, offsetof(ShareGroupHeartbeatResponse::MemberAssignment::AssignedTopic, partitions)},
};
constinit const TypeInfo ShareGroupHeartbeatResponse::MemberAssignment::AssignedTopic::kType{TypeKind::structure, sizeof(ShareGroupHeartbeatResponse::MemberAssignment::AssignedTopic), kShareGroupHeartbeatResponseMemberAssignmentAssignedTopicFields, offsetof(ShareGroupHeartbeatResponse::MemberAssignment::AssignedTopic, unknown_tags)};

constexpr FieldInfo kShareGroupHeartbeatResponseMemberAssignmentFields[] = {
    {{"TopicPartitions", {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::MemberAssignment::topic_partitions)>::kInfo, offsetof(ShareGroupHeartbeatResponse::MemberAssignment, topic_partitions)},
};
constinit const TypeInfo ShareGroupHeartbeatResponse::MemberAssignment::kType{TypeKind::structure, sizeof(ShareGroupHeartbeatResponse::MemberAssignment), kShareGroupHeartbeatResponseMemberAssignmentFields, offsetof(ShareGroupHeartbeatResponse::MemberAssignment, unknown_tags)};

constexpr FieldInfo kShareGroupHeartbeatResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::throttle_time_ms)>::kInfo, offsetof(ShareGroupHeartbeatResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::error_code)>::kInfo, offsetof(ShareGroupHeartbeatResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::error_message)>::kInfo, offsetof(ShareGroupHeartbeatResponse, error_message)},
    {{"MemberId", {0}, {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::member_id)>::kInfo, offsetof(ShareGroupHeartbeatResponse, member_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::member_epoch)>::kInfo, offsetof(ShareGroupHeartbeatResponse, member_epoch)},
    {{"HeartbeatIntervalMs", {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::heartbeat_interval_ms)>::kInfo, offsetof(ShareGroupHeartbeatResponse, heartbeat_interval_ms)},
    {{"Assignment", {0}, {0}}, TypeOf<decltype(ShareGroupHeartbeatResponse::assignment)>::kInfo, offsetof(ShareGroupHeartbeatResponse, assignment)},
};
constinit const TypeInfo ShareGroupHeartbeatResponse::kType{TypeKind::structure, sizeof(ShareGroupHeartbeatResponse), kShareGroupHeartbeatResponseFields, offsetof(ShareGroupHeartbeatResponse, unknown_tags)};

constexpr FieldInfo kShareGroupDescribeRequestFields[] = {
    {{"GroupIds", {0}}, TypeOf<decltype(ShareGroupDescribeRequest::group_ids)>::kInfo, offsetof(ShareGroupDescribeRequest, group_ids)},
    {{"IncludeAuthorizedOperations", {0}}, TypeOf<decltype(ShareGroupDescribeRequest::include_authorized_operations)>::kInfo, offsetof(ShareGroupDescribeRequest, include_authorized_operations)},
};
constinit const TypeInfo ShareGroupDescribeRequest::kType{TypeKind::structure, sizeof(ShareGroupDescribeRequest), kShareGroupDescribeRequestFields, offsetof(ShareGroupDescribeRequest, unknown_tags)};

constexpr FieldInfo kShareGroupDescribeResponseGroupMemberMemberAssignmentAssignedTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic::topic_id)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic, topic_id)},
    {{"TopicName", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic::topic_name)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic, topic_name)},
    {{"Partitions", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic::partitions)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic, partitions)},
};
constinit const TypeInfo ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic::kType{TypeKind::structure, sizeof(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic), kShareGroupDescribeResponseGroupMemberMemberAssignmentAssignedTopicFields, offsetof(ShareGroupDescribeResponse::Group::Member::MemberAssignment::AssignedTopic, unknown_tags)};

constexpr FieldInfo kShareGroupDescribeResponseGroupMemberMemberAssignmentFields[] = {
    {{"TopicPartitions", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::MemberAssignment::topic_partitions)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member::MemberAssignment, topic_partitions)},
};
constinit const TypeInfo ShareGroupDescribeResponse::Group::Member::MemberAssignment::kType{TypeKind::structure, sizeof(ShareGroupDescribeResponse::Group::Member::MemberAssignment), kShareGroupDescribeResponseGroupMemberMemberAssignmentFields, offsetof(ShareGroupDescribeResponse::Group::Member::MemberAssignment, unknown_tags)};

constexpr FieldInfo kShareGroupDescribeResponseGroupMemberFields[] = {
    {{"MemberId", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::member_id)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member, member_id)},
    {{"RackId", {0}, {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::rack_id)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member, rack_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::member_epoch)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member, member_epoch)},
    {{"ClientId", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::client_id)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member, client_id)},
    {{"ClientHost", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::client_host)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member, client_host)},
    {{"SubscribedTopicNames", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::subscribed_topic_names)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member, subscribed_topic_names)},
    {{"Assignment", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::Member::assignment)>::kInfo, offsetof(ShareGroupDescribeResponse::Group::Member, assignment)},
};
constinit const TypeInfo ShareGroupDescribeResponse::Group::Member::kType{TypeKind::structure, sizeof(ShareGroupDescribeResponse::Group::Member), kShareGroupDescribeResponseGroupMemberFields, offsetof(ShareGroupDescribeResponse::Group::Member, unknown_tags)};

constexpr FieldInfo kShareGroupDescribeResponseGroupFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::error_code)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::error_message)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, error_message)},
    {{"GroupId", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::group_id)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, group_id)},
    {{"GroupState", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::group_state)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, group_state)},
    {{"GroupEpoch", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::group_epoch)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, group_epoch)},
    {{"AssignmentEpoch", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::assignment_epoch)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, assignment_epoch)},
    {{"AssignorName", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::assignor_name)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, assignor_name)},
    {{"Members", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::members)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, members)},
    {{"AuthorizedOperations", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::Group::authorized_operations)>::kInfo, offsetof(ShareGroupDescribeResponse::Group, authorized_operations)},
};
constinit const TypeInfo ShareGroupDescribeResponse::Group::kType{TypeKind::structure, sizeof(ShareGroupDescribeResponse::Group), kShareGroupDescribeResponseGroupFields, offsetof(ShareGroupDescribeResponse::Group, unknown_tags)};

constexpr FieldInfo kShareGroupDescribeResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::throttle_time_ms)>::kInfo, offsetof(ShareGroupDescribeResponse, throttle_time_ms)},
    {{"Groups", {0}}, TypeOf<decltype(ShareGroupDescribeResponse::groups)>::kInfo, offsetof(ShareGroupDescribeResponse, groups)},
};
constinit const TypeInfo ShareGroupDescribeResponse::kType{TypeKind::structure, sizeof(ShareGroupDescribeResponse), kShareGroupDescribeResponseFields, offsetof(ShareGroupDescribeResponse, unknown_tags)};

constexpr FieldInfo kDescribeShareGroupOffsetsRequestGroupTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsRequest::Group::Topic::topic_name)>::kInfo, offsetof(DescribeShareGroupOffsetsRequest::Group::Topic, topic_name)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsRequest::Group::Topic::partitions)>::kInfo, offsetof(DescribeShareGroupOffsetsRequest::Group::Topic, partitions)},
};
constinit const TypeInfo DescribeShareGroupOffsetsRequest::Group::Topic::kType{TypeKind::structure, sizeof(DescribeShareGroupOffsetsRequest::Group::Topic), kDescribeShareGroupOffsetsRequestGroupTopicFields, offsetof(DescribeShareGroupOffsetsRequest::Group::Topic, unknown_tags)};

constexpr FieldInfo kDescribeShareGroupOffsetsRequestGroupFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsRequest::Group::group_id)>::kInfo, offsetof(DescribeShareGroupOffsetsRequest::Group, group_id)},
    {{"Topics", {0}, {0}}, TypeOf<decltype(DescribeShareGroupOffsetsRequest::Group::topics)>::kInfo, offsetof(DescribeShareGroupOffsetsRequest::Group, topics)},
};
constinit const TypeInfo DescribeShareGroupOffsetsRequest::Group::kType{TypeKind::structure, sizeof(DescribeShareGroupOffsetsRequest::Group), kDescribeShareGroupOffsetsRequestGroupFields, offsetof(DescribeShareGroupOffsetsRequest::Group, unknown_tags)};

constexpr FieldInfo kDescribeShareGroupOffsetsRequestFields[] = {
    {{"Groups", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsRequest::groups)>::kInfo, offsetof(DescribeShareGroupOffsetsRequest, groups)},
};
constinit const TypeInfo DescribeShareGroupOffsetsRequest::kType{TypeKind::structure, sizeof(DescribeShareGroupOffsetsRequest), kDescribeShareGroupOffsetsRequestFields, offsetof(DescribeShareGroupOffsetsRequest, unknown_tags)};

constexpr FieldInfo kDescribeShareGroupOffsetsResponseGroupTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::Partition::partition_index)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition, partition_index)},
    {{"StartOffset", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::Partition::start_offset)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition, start_offset)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::Partition::leader_epoch)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition, leader_epoch)},
    {{"Lag", {1}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::Partition::lag)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition, lag)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::Partition::error_code)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::Partition::error_message)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition, error_message)},
};
constinit const TypeInfo DescribeShareGroupOffsetsResponse::Group::Topic::Partition::kType{TypeKind::structure, sizeof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition), kDescribeShareGroupOffsetsResponseGroupTopicPartitionFields, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDescribeShareGroupOffsetsResponseGroupTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::topic_name)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic, topic_name)},
    {{"TopicId", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::topic_id)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::Topic::partitions)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic, partitions)},
};
constinit const TypeInfo DescribeShareGroupOffsetsResponse::Group::Topic::kType{TypeKind::structure, sizeof(DescribeShareGroupOffsetsResponse::Group::Topic), kDescribeShareGroupOffsetsResponseGroupTopicFields, offsetof(DescribeShareGroupOffsetsResponse::Group::Topic, unknown_tags)};

constexpr FieldInfo kDescribeShareGroupOffsetsResponseGroupFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::group_id)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::topics)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group, topics)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::error_code)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::Group::error_message)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse::Group, error_message)},
};
constinit const TypeInfo DescribeShareGroupOffsetsResponse::Group::kType{TypeKind::structure, sizeof(DescribeShareGroupOffsetsResponse::Group), kDescribeShareGroupOffsetsResponseGroupFields, offsetof(DescribeShareGroupOffsetsResponse::Group, unknown_tags)};

constexpr FieldInfo kDescribeShareGroupOffsetsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::throttle_time_ms)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse, throttle_time_ms)},
    {{"Groups", {0}}, TypeOf<decltype(DescribeShareGroupOffsetsResponse::groups)>::kInfo, offsetof(DescribeShareGroupOffsetsResponse, groups)},
};
constinit const TypeInfo DescribeShareGroupOffsetsResponse::kType{TypeKind::structure, sizeof(DescribeShareGroupOffsetsResponse), kDescribeShareGroupOffsetsResponseFields, offsetof(DescribeShareGroupOffsetsResponse, unknown_tags)};

constexpr FieldInfo kAlterShareGroupOffsetsRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(AlterShareGroupOffsetsRequest::Topic::Partition::partition_index)>::kInfo, offsetof(AlterShareGroupOffsetsRequest::Topic::Partition, partition_index)},
    {{"StartOffset", {0}}, TypeOf<decltype(AlterShareGroupOffsetsRequest::Topic::Partition::start_offset)>::kInfo, offsetof(AlterShareGroupOffsetsRequest::Topic::Partition, start_offset)},
};
constinit const TypeInfo AlterShareGroupOffsetsRequest::Topic::Partition::kType{TypeKind::structure, sizeof(AlterShareGroupOffsetsRequest::Topic::Partition), kAlterShareGroupOffsetsRequestTopicPartitionFields, offsetof(AlterShareGroupOffsetsRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kAlterShareGroupOffsetsRequestTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(AlterShareGroupOffsetsRequest::Topic::topic_name)>::kInfo, offsetof(AlterShareGroupOffsetsRequest::Topic, topic_name)},
    {{"Partitions", {0}}, TypeOf<decltype(AlterShareGroupOffsetsRequest::Topic::partitions)>::kInfo, offsetof(AlterShareGroupOffsetsRequest::Topic, partitions)},
};
constinit const TypeInfo AlterShareGroupOffsetsRequest::Topic::kType{TypeKind::structure, sizeof(AlterShareGroupOffsetsRequest::Topic), kAlterShareGroupOffsetsRequestTopicFields, offsetof(AlterShareGroupOffsetsRequest::Topic, unknown_tags)};

constexpr FieldInfo kAlterShareGroupOffsetsRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(AlterShareGroupOffsetsRequest::group_id)>::kInfo, offsetof(AlterShareGroupOffsetsRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(AlterShareGroupOffsetsRequest::topics)>::kInfo, offsetof(AlterShareGroupOffsetsRequest, topics)},
};
constinit const TypeInfo AlterShareGroupOffsetsRequest::kType{TypeKind::structure, sizeof(AlterShareGroupOffsetsRequest), kAlterShareGroupOffsetsRequestFields, offsetof(AlterShareGroupOffsetsRequest, unknown_tags)};

constexpr FieldInfo kAlterShareGroupOffsetsResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::Topic::Partition::partition_index)>::kInfo, offsetof(AlterShareGroupOffsetsResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::Topic::Partition::error_code)>::kInfo, offsetof(AlterShareGroupOffsetsResponse::Topic::Partition, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::Topic::Partition::error_message)>::kInfo, offsetof(AlterShareGroupOffsetsResponse::Topic::Partition, error_message)},
};
constinit const TypeInfo AlterShareGroupOffsetsResponse::Topic::Partition::kType{TypeKind::structure, sizeof(AlterShareGroupOffsetsResponse::Topic::Partition), kAlterShareGroupOffsetsResponseTopicPartitionFields, offsetof(AlterShareGroupOffsetsResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kAlterShareGroupOffsetsResponseTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::Topic::topic_name)>::kInfo, offsetof(AlterShareGroupOffsetsResponse::Topic, topic_name)},
    {{"TopicId", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::Topic::topic_id)>::kInfo, offsetof(AlterShareGroupOffsetsResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::Topic::partitions)>::kInfo, offsetof(AlterShareGroupOffsetsResponse::Topic, partitions)},
};
constinit const TypeInfo AlterShareGroupOffsetsResponse::Topic::kType{TypeKind::structure, sizeof(AlterShareGroupOffsetsResponse::Topic), kAlterShareGroupOffsetsResponseTopicFields, offsetof(AlterShareGroupOffsetsResponse::Topic, unknown_tags)};

constexpr FieldInfo kAlterShareGroupOffsetsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::throttle_time_ms)>::kInfo, offsetof(AlterShareGroupOffsetsResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::error_code)>::kInfo, offsetof(AlterShareGroupOffsetsResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::error_message)>::kInfo, offsetof(AlterShareGroupOffsetsResponse, error_message)},
    {{"Responses", {0}}, TypeOf<decltype(AlterShareGroupOffsetsResponse::responses)>::kInfo, offsetof(AlterShareGroupOffsetsResponse, responses)},
};
constinit const TypeInfo AlterShareGroupOffsetsResponse::kType{TypeKind::structure, sizeof(AlterShareGroupOffsetsResponse), kAlterShareGroupOffsetsResponseFields, offsetof(AlterShareGroupOffsetsResponse, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupOffsetsRequestTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsRequest::Topic::topic_name)>::kInfo, offsetof(DeleteShareGroupOffsetsRequest::Topic, topic_name)},
};
constinit const TypeInfo DeleteShareGroupOffsetsRequest::Topic::kType{TypeKind::structure, sizeof(DeleteShareGroupOffsetsRequest::Topic), kDeleteShareGroupOffsetsRequestTopicFields, offsetof(DeleteShareGroupOffsetsRequest::Topic, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupOffsetsRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsRequest::group_id)>::kInfo, offsetof(DeleteShareGroupOffsetsRequest, group_id)},
    {{"Topics", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsRequest::topics)>::kInfo, offsetof(DeleteShareGroupOffsetsRequest, topics)},
};
constinit const TypeInfo DeleteShareGroupOffsetsRequest::kType{TypeKind::structure, sizeof(DeleteShareGroupOffsetsRequest), kDeleteShareGroupOffsetsRequestFields, offsetof(DeleteShareGroupOffsetsRequest, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupOffsetsResponseTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::Topic::topic_name)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse::Topic, topic_name)},
    {{"TopicId", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::Topic::topic_id)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse::Topic, topic_id)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::Topic::error_code)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse::Topic, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::Topic::error_message)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse::Topic, error_message)},
};
constinit const TypeInfo DeleteShareGroupOffsetsResponse::Topic::kType{TypeKind::structure, sizeof(DeleteShareGroupOffsetsResponse::Topic), kDeleteShareGroupOffsetsResponseTopicFields, offsetof(DeleteShareGroupOffsetsResponse::Topic, unknown_tags)};

constexpr FieldInfo kDeleteShareGroupOffsetsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::throttle_time_ms)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::error_code)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::error_message)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse, error_message)},
    {{"Responses", {0}}, TypeOf<decltype(DeleteShareGroupOffsetsResponse::responses)>::kInfo, offsetof(DeleteShareGroupOffsetsResponse, responses)},
};
constinit const TypeInfo DeleteShareGroupOffsetsResponse::kType{TypeKind::structure, sizeof(DeleteShareGroupOffsetsResponse), kDeleteShareGroupOffsetsResponseFields, offsetof(DeleteShareGroupOffsetsResponse, unknown_tags)};

}  // namespace hw::protocol
