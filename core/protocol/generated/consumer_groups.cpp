// Made by core/protocol/schema/generate.py from consumer_groups.schema. Change that, not this.
#include "core/protocol/generated/consumer_groups.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kConsumerGroupHeartbeatRequestOwnedTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::OwnedTopic::topic_id)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest::OwnedTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::OwnedTopic::partitions)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest::OwnedTopic, partitions)},
};
constinit const TypeInfo ConsumerGroupHeartbeatRequest::OwnedTopic::kType{TypeKind::structure, sizeof(ConsumerGroupHeartbeatRequest::OwnedTopic), kConsumerGroupHeartbeatRequestOwnedTopicFields, offsetof(ConsumerGroupHeartbeatRequest::OwnedTopic, unknown_tags)};

constexpr FieldInfo kConsumerGroupHeartbeatRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::group_id)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, group_id)},
    {{"MemberId", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::member_id)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, member_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::member_epoch)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, member_epoch)},
    {{"InstanceId", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::instance_id)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, instance_id)},
    {{"RackId", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::rack_id)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, rack_id)},
    {{"RebalanceTimeoutMs", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::rebalance_timeout_ms)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, rebalance_timeout_ms)},
    {{"SubscribedTopicNames", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::subscribed_topic_names)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, subscribed_topic_names)},
    {{"SubscribedTopicRegex", {1}, {1}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::subscribed_topic_regex)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, subscribed_topic_regex)},
    {{"ServerAssignor", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::server_assignor)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, server_assignor)},
    {{"TopicPartitions", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatRequest::topic_partitions)>::kInfo, offsetof(ConsumerGroupHeartbeatRequest, topic_partitions)},
};
constinit const TypeInfo ConsumerGroupHeartbeatRequest::kType{TypeKind::structure, sizeof(ConsumerGroupHeartbeatRequest), kConsumerGroupHeartbeatRequestFields, offsetof(ConsumerGroupHeartbeatRequest, unknown_tags)};

constexpr FieldInfo kConsumerGroupHeartbeatResponseMemberAssignmentAssignedTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::MemberAssignment::AssignedTopic::topic_id)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse::MemberAssignment::AssignedTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::MemberAssignment::AssignedTopic::partitions)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse::MemberAssignment::AssignedTopic, partitions)},
};
constinit const TypeInfo ConsumerGroupHeartbeatResponse::MemberAssignment::AssignedTopic::kType{TypeKind::structure, sizeof(ConsumerGroupHeartbeatResponse::MemberAssignment::AssignedTopic), kConsumerGroupHeartbeatResponseMemberAssignmentAssignedTopicFields, offsetof(ConsumerGroupHeartbeatResponse::MemberAssignment::AssignedTopic, unknown_tags)};

constexpr FieldInfo kConsumerGroupHeartbeatResponseMemberAssignmentFields[] = {
    {{"TopicPartitions", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::MemberAssignment::topic_partitions)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse::MemberAssignment, topic_partitions)},
};
constinit const TypeInfo ConsumerGroupHeartbeatResponse::MemberAssignment::kType{TypeKind::structure, sizeof(ConsumerGroupHeartbeatResponse::MemberAssignment), kConsumerGroupHeartbeatResponseMemberAssignmentFields, offsetof(ConsumerGroupHeartbeatResponse::MemberAssignment, unknown_tags)};

constexpr FieldInfo kConsumerGroupHeartbeatResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::throttle_time_ms)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::error_code)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::error_message)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse, error_message)},
    {{"MemberId", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::member_id)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse, member_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::member_epoch)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse, member_epoch)},
    {{"HeartbeatIntervalMs", {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::heartbeat_interval_ms)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse, heartbeat_interval_ms)},
    {{"Assignment", {0}, {0}}, TypeOf<decltype(ConsumerGroupHeartbeatResponse::assignment)>::kInfo, offsetof(ConsumerGroupHeartbeatResponse, assignment)},
};
constinit const TypeInfo ConsumerGroupHeartbeatResponse::kType{TypeKind::structure, sizeof(ConsumerGroupHeartbeatResponse), kConsumerGroupHeartbeatResponseFields, offsetof(ConsumerGroupHeartbeatResponse, unknown_tags)};

constexpr FieldInfo kConsumerGroupDescribeRequestFields[] = {
    {{"GroupIds", {0}}, TypeOf<decltype(ConsumerGroupDescribeRequest::group_ids)>::kInfo, offsetof(ConsumerGroupDescribeRequest, group_ids)},
    {{"IncludeAuthorizedOperations", {0}}, TypeOf<decltype(ConsumerGroupDescribeRequest::include_authorized_operations)>::kInfo, offsetof(ConsumerGroupDescribeRequest, include_authorized_operations)},
};
constinit const TypeInfo ConsumerGroupDescribeRequest::kType{TypeKind::structure, sizeof(ConsumerGroupDescribeRequest), kConsumerGroupDescribeRequestFields, offsetof(ConsumerGroupDescribeRequest, unknown_tags)};

constexpr FieldInfo kConsumerGroupDescribeResponseMemberAssignmentAssignedTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic::topic_id)>::kInfo, offsetof(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic, topic_id)},
    {{"TopicName", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic::topic_name)>::kInfo, offsetof(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic, topic_name)},
    {{"Partitions", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic::partitions)>::kInfo, offsetof(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic, partitions)},
};
constinit const TypeInfo ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic::kType{TypeKind::structure, sizeof(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic), kConsumerGroupDescribeResponseMemberAssignmentAssignedTopicFields, offsetof(ConsumerGroupDescribeResponse::MemberAssignment::AssignedTopic, unknown_tags)};

constexpr FieldInfo kConsumerGroupDescribeResponseMemberAssignmentFields[] = {
    {{"TopicPartitions", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::MemberAssignment::topic_partitions)>::kInfo, offsetof(ConsumerGroupDescribeResponse::MemberAssignment, topic_partitions)},
};
constinit const TypeInfo ConsumerGroupDescribeResponse::MemberAssignment::kType{TypeKind::structure, sizeof(ConsumerGroupDescribeResponse::MemberAssignment), kConsumerGroupDescribeResponseMemberAssignmentFields, offsetof(ConsumerGroupDescribeResponse::MemberAssignment, unknown_tags)};

constexpr FieldInfo kConsumerGroupDescribeResponseGroupMemberFields[] = {
    {{"MemberId", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::member_id)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, member_id)},
    {{"InstanceId", {0}, {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::instance_id)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, instance_id)},
    {{"RackId", {0}, {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::rack_id)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, rack_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::member_epoch)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, member_epoch)},
    {{"ClientId", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::client_id)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, client_id)},
    {{"ClientHost", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::client_host)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, client_host)},
    {{"SubscribedTopicNames", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::subscribed_topic_names)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, subscribed_topic_names)},
    {{"SubscribedTopicRegex", {0}, {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::subscribed_topic_regex)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, subscribed_topic_regex)},
    {{"Assignment", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::assignment)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, assignment)},
    {{"TargetAssignment", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::target_assignment)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, target_assignment)},
    {{"MemberType", {1}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::Member::member_type)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group::Member, member_type)},
};
constinit const TypeInfo ConsumerGroupDescribeResponse::Group::Member::kType{TypeKind::structure, sizeof(ConsumerGroupDescribeResponse::Group::Member), kConsumerGroupDescribeResponseGroupMemberFields, offsetof(ConsumerGroupDescribeResponse::Group::Member, unknown_tags)};

constexpr FieldInfo kConsumerGroupDescribeResponseGroupFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::error_code)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::error_message)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, error_message)},
    {{"GroupId", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::group_id)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, group_id)},
    {{"GroupState", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::group_state)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, group_state)},
    {{"GroupEpoch", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::group_epoch)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, group_epoch)},
    {{"AssignmentEpoch", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::assignment_epoch)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, assignment_epoch)},
    {{"AssignorName", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::assignor_name)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, assignor_name)},
    {{"Members", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::members)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, members)},
    {{"AuthorizedOperations", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::Group::authorized_operations)>::kInfo, offsetof(ConsumerGroupDescribeResponse::Group, authorized_operations)},
};
constinit const TypeInfo ConsumerGroupDescribeResponse::Group::kType{TypeKind::structure, sizeof(ConsumerGroupDescribeResponse::Group), kConsumerGroupDescribeResponseGroupFields, offsetof(ConsumerGroupDescribeResponse::Group, unknown_tags)};

constexpr FieldInfo kConsumerGroupDescribeResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::throttle_time_ms)>::kInfo, offsetof(ConsumerGroupDescribeResponse, throttle_time_ms)},
    {{"Groups", {0}}, TypeOf<decltype(ConsumerGroupDescribeResponse::groups)>::kInfo, offsetof(ConsumerGroupDescribeResponse, groups)},
};
constinit const TypeInfo ConsumerGroupDescribeResponse::kType{TypeKind::structure, sizeof(ConsumerGroupDescribeResponse), kConsumerGroupDescribeResponseFields, offsetof(ConsumerGroupDescribeResponse, unknown_tags)};

}  // namespace hw::protocol
