// Made by core/protocol/schema/generate.py from groups.schema. Change that, not this.
#include "core/protocol/generated/groups.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kFindCoordinatorRequestFields[] = {
    {{"Key", {0, 3}}, TypeOf<decltype(FindCoordinatorRequest::key)>::kInfo, offsetof(FindCoordinatorRequest, key)},
    {{"KeyType", {1}}, TypeOf<decltype(FindCoordinatorRequest::key_type)>::kInfo, offsetof(FindCoordinatorRequest, key_type)},
    {{"CoordinatorKeys", {4}}, TypeOf<decltype(FindCoordinatorRequest::coordinator_keys)>::kInfo, offsetof(FindCoordinatorRequest, coordinator_keys)},
};
constinit const TypeInfo FindCoordinatorRequest::kType{TypeKind::structure, sizeof(FindCoordinatorRequest), kFindCoordinatorRequestFields, offsetof(FindCoordinatorRequest, unknown_tags)};

constexpr FieldInfo kFindCoordinatorResponseCoordinatorFields[] = {
    {{"Key", {4}}, TypeOf<decltype(FindCoordinatorResponse::Coordinator::key)>::kInfo, offsetof(FindCoordinatorResponse::Coordinator, key)},
    {{"NodeId", {4}}, TypeOf<decltype(FindCoordinatorResponse::Coordinator::node_id)>::kInfo, offsetof(FindCoordinatorResponse::Coordinator, node_id)},
    {{"Host", {4}}, TypeOf<decltype(FindCoordinatorResponse::Coordinator::host)>::kInfo, offsetof(FindCoordinatorResponse::Coordinator, host)},
    {{"Port", {4}}, TypeOf<decltype(FindCoordinatorResponse::Coordinator::port)>::kInfo, offsetof(FindCoordinatorResponse::Coordinator, port)},
    {{"ErrorCode", {4}}, TypeOf<decltype(FindCoordinatorResponse::Coordinator::error_code)>::kInfo, offsetof(FindCoordinatorResponse::Coordinator, error_code)},
    {{"ErrorMessage", {4}, {4}}, TypeOf<decltype(FindCoordinatorResponse::Coordinator::error_message)>::kInfo, offsetof(FindCoordinatorResponse::Coordinator, error_message)},
};
constinit const TypeInfo FindCoordinatorResponse::Coordinator::kType{TypeKind::structure, sizeof(FindCoordinatorResponse::Coordinator), kFindCoordinatorResponseCoordinatorFields, offsetof(FindCoordinatorResponse::Coordinator, unknown_tags)};

constexpr FieldInfo kFindCoordinatorResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(FindCoordinatorResponse::throttle_time_ms)>::kInfo, offsetof(FindCoordinatorResponse, throttle_time_ms)},
    {{"ErrorCode", {0, 3}}, TypeOf<decltype(FindCoordinatorResponse::error_code)>::kInfo, offsetof(FindCoordinatorResponse, error_code)},
    {{"ErrorMessage", {1, 3}, {1, 3}}, TypeOf<decltype(FindCoordinatorResponse::error_message)>::kInfo, offsetof(FindCoordinatorResponse, error_message)},
    {{"NodeId", {0, 3}}, TypeOf<decltype(FindCoordinatorResponse::node_id)>::kInfo, offsetof(FindCoordinatorResponse, node_id)},
    {{"Host", {0, 3}}, TypeOf<decltype(FindCoordinatorResponse::host)>::kInfo, offsetof(FindCoordinatorResponse, host)},
    {{"Port", {0, 3}}, TypeOf<decltype(FindCoordinatorResponse::port)>::kInfo, offsetof(FindCoordinatorResponse, port)},
    {{"Coordinators", {4}}, TypeOf<decltype(FindCoordinatorResponse::coordinators)>::kInfo, offsetof(FindCoordinatorResponse, coordinators)},
};
constinit const TypeInfo FindCoordinatorResponse::kType{TypeKind::structure, sizeof(FindCoordinatorResponse), kFindCoordinatorResponseFields, offsetof(FindCoordinatorResponse, unknown_tags)};

constexpr FieldInfo kJoinGroupRequestProtocolFields[] = {
    {{"Name", {0}}, TypeOf<decltype(JoinGroupRequest::Protocol::name)>::kInfo, offsetof(JoinGroupRequest::Protocol, name)},
    {{"Metadata", {0}}, TypeOf<decltype(JoinGroupRequest::Protocol::metadata)>::kInfo, offsetof(JoinGroupRequest::Protocol, metadata)},
};
constinit const TypeInfo JoinGroupRequest::Protocol::kType{TypeKind::structure, sizeof(JoinGroupRequest::Protocol), kJoinGroupRequestProtocolFields, offsetof(JoinGroupRequest::Protocol, unknown_tags)};

constexpr FieldInfo kJoinGroupRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(JoinGroupRequest::group_id)>::kInfo, offsetof(JoinGroupRequest, group_id)},
    {{"SessionTimeoutMs", {0}}, TypeOf<decltype(JoinGroupRequest::session_timeout_ms)>::kInfo, offsetof(JoinGroupRequest, session_timeout_ms)},
    {{"RebalanceTimeoutMs", {1}}, TypeOf<decltype(JoinGroupRequest::rebalance_timeout_ms)>::kInfo, offsetof(JoinGroupRequest, rebalance_timeout_ms)},
    {{"MemberId", {0}}, TypeOf<decltype(JoinGroupRequest::member_id)>::kInfo, offsetof(JoinGroupRequest, member_id)},
    {{"GroupInstanceId", {5}, {5}}, TypeOf<decltype(JoinGroupRequest::group_instance_id)>::kInfo, offsetof(JoinGroupRequest, group_instance_id)},
    {{"ProtocolType", {0}}, TypeOf<decltype(JoinGroupRequest::protocol_type)>::kInfo, offsetof(JoinGroupRequest, protocol_type)},
    {{"Protocols", {0}}, TypeOf<decltype(JoinGroupRequest::protocols)>::kInfo, offsetof(JoinGroupRequest, protocols)},
    {{"Reason", {8}, {8}}, TypeOf<decltype(JoinGroupRequest::reason)>::kInfo, offsetof(JoinGroupRequest, reason)},
};
constinit const TypeInfo JoinGroupRequest::kType{TypeKind::structure, sizeof(JoinGroupRequest), kJoinGroupRequestFields, offsetof(JoinGroupRequest, unknown_tags)};

constexpr FieldInfo kJoinGroupResponseMemberFields[] = {
    {{"MemberId", {0}}, TypeOf<decltype(JoinGroupResponse::Member::member_id)>::kInfo, offsetof(JoinGroupResponse::Member, member_id)},
    {{"GroupInstanceId", {5}, {5}}, TypeOf<decltype(JoinGroupResponse::Member::group_instance_id)>::kInfo, offsetof(JoinGroupResponse::Member, group_instance_id)},
    {{"Metadata", {0}}, TypeOf<decltype(JoinGroupResponse::Member::metadata)>::kInfo, offsetof(JoinGroupResponse::Member, metadata)},
};
constinit const TypeInfo JoinGroupResponse::Member::kType{TypeKind::structure, sizeof(JoinGroupResponse::Member), kJoinGroupResponseMemberFields, offsetof(JoinGroupResponse::Member, unknown_tags)};

constexpr FieldInfo kJoinGroupResponseFields[] = {
    {{"ThrottleTimeMs", {2}}, TypeOf<decltype(JoinGroupResponse::throttle_time_ms)>::kInfo, offsetof(JoinGroupResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(JoinGroupResponse::error_code)>::kInfo, offsetof(JoinGroupResponse, error_code)},
    {{"GenerationId", {0}}, TypeOf<decltype(JoinGroupResponse::generation_id)>::kInfo, offsetof(JoinGroupResponse, generation_id)},
    {{"ProtocolType", {7}, {7}}, TypeOf<decltype(JoinGroupResponse::protocol_type)>::kInfo, offsetof(JoinGroupResponse, protocol_type)},
    {{"ProtocolName", {0}, {7}}, TypeOf<decltype(JoinGroupResponse::protocol_name)>::kInfo, offsetof(JoinGroupResponse, protocol_name)},
    {{"Leader", {0}}, TypeOf<decltype(JoinGroupResponse::leader)>::kInfo, offsetof(JoinGroupResponse, leader)},
    {{"SkipAssignment", {9}}, TypeOf<decltype(JoinGroupResponse::skip_assignment)>::kInfo, offsetof(JoinGroupResponse, skip_assignment)},
    {{"MemberId", {0}}, TypeOf<decltype(JoinGroupResponse::member_id)>::kInfo, offsetof(JoinGroupResponse, member_id)},
    {{"Members", {0}}, TypeOf<decltype(JoinGroupResponse::members)>::kInfo, offsetof(JoinGroupResponse, members)},
};
constinit const TypeInfo JoinGroupResponse::kType{TypeKind::structure, sizeof(JoinGroupResponse), kJoinGroupResponseFields, offsetof(JoinGroupResponse, unknown_tags)};

constexpr FieldInfo kSyncGroupRequestMemberAssignmentFields[] = {
    {{"MemberId", {0}}, TypeOf<decltype(SyncGroupRequest::MemberAssignment::member_id)>::kInfo, offsetof(SyncGroupRequest::MemberAssignment, member_id)},
    {{"Assignment", {0}}, TypeOf<decltype(SyncGroupRequest::MemberAssignment::assignment)>::kInfo, offsetof(SyncGroupRequest::MemberAssignment, assignment)},
};
constinit const TypeInfo SyncGroupRequest::MemberAssignment::kType{TypeKind::structure, sizeof(SyncGroupRequest::MemberAssignment), kSyncGroupRequestMemberAssignmentFields, offsetof(SyncGroupRequest::MemberAssignment, unknown_tags)};

constexpr FieldInfo kSyncGroupRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(SyncGroupRequest::group_id)>::kInfo, offsetof(SyncGroupRequest, group_id)},
    {{"GenerationId", {0}}, TypeOf<decltype(SyncGroupRequest::generation_id)>::kInfo, offsetof(SyncGroupRequest, generation_id)},
    {{"MemberId", {0}}, TypeOf<decltype(SyncGroupRequest::member_id)>::kInfo, offsetof(SyncGroupRequest, member_id)},
    {{"GroupInstanceId", {3}, {3}}, TypeOf<decltype(SyncGroupRequest::group_instance_id)>::kInfo, offsetof(SyncGroupRequest, group_instance_id)},
    {{"ProtocolType", {5}, {5}}, TypeOf<decltype(SyncGroupRequest::protocol_type)>::kInfo, offsetof(SyncGroupRequest, protocol_type)},
    {{"ProtocolName", {5}, {5}}, TypeOf<decltype(SyncGroupRequest::protocol_name)>::kInfo, offsetof(SyncGroupRequest, protocol_name)},
    {{"Assignments", {0}}, TypeOf<decltype(SyncGroupRequest::assignments)>::kInfo, offsetof(SyncGroupRequest, assignments)},
};
constinit const TypeInfo SyncGroupRequest::kType{TypeKind::structure, sizeof(SyncGroupRequest), kSyncGroupRequestFields, offsetof(SyncGroupRequest, unknown_tags)};

constexpr FieldInfo kSyncGroupResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(SyncGroupResponse::throttle_time_ms)>::kInfo, offsetof(SyncGroupResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(SyncGroupResponse::error_code)>::kInfo, offsetof(SyncGroupResponse, error_code)},
    {{"ProtocolType", {5}, {5}}, TypeOf<decltype(SyncGroupResponse::protocol_type)>::kInfo, offsetof(SyncGroupResponse, protocol_type)},
    {{"ProtocolName", {5}, {5}}, TypeOf<decltype(SyncGroupResponse::protocol_name)>::kInfo, offsetof(SyncGroupResponse, protocol_name)},
    {{"Assignment", {0}}, TypeOf<decltype(SyncGroupResponse::assignment)>::kInfo, offsetof(SyncGroupResponse, assignment)},
};
constinit const TypeInfo SyncGroupResponse::kType{TypeKind::structure, sizeof(SyncGroupResponse), kSyncGroupResponseFields, offsetof(SyncGroupResponse, unknown_tags)};

constexpr FieldInfo kHeartbeatRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(HeartbeatRequest::group_id)>::kInfo, offsetof(HeartbeatRequest, group_id)},
    {{"GenerationId", {0}}, TypeOf<decltype(HeartbeatRequest::generation_id)>::kInfo, offsetof(HeartbeatRequest, generation_id)},
    {{"MemberId", {0}}, TypeOf<decltype(HeartbeatRequest::member_id)>::kInfo, offsetof(HeartbeatRequest, member_id)},
    {{"GroupInstanceId", {3}, {3}}, TypeOf<decltype(HeartbeatRequest::group_instance_id)>::kInfo, offsetof(HeartbeatRequest, group_instance_id)},
};
constinit const TypeInfo HeartbeatRequest::kType{TypeKind::structure, sizeof(HeartbeatRequest), kHeartbeatRequestFields, offsetof(HeartbeatRequest, unknown_tags)};

constexpr FieldInfo kHeartbeatResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(HeartbeatResponse::throttle_time_ms)>::kInfo, offsetof(HeartbeatResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(HeartbeatResponse::error_code)>::kInfo, offsetof(HeartbeatResponse, error_code)},
};
constinit const TypeInfo HeartbeatResponse::kType{TypeKind::structure, sizeof(HeartbeatResponse), kHeartbeatResponseFields, offsetof(HeartbeatResponse, unknown_tags)};

constexpr FieldInfo kLeaveGroupRequestMemberFields[] = {
    {{"MemberId", {3}}, TypeOf<decltype(LeaveGroupRequest::Member::member_id)>::kInfo, offsetof(LeaveGroupRequest::Member, member_id)},
    {{"GroupInstanceId", {3}, {3}}, TypeOf<decltype(LeaveGroupRequest::Member::group_instance_id)>::kInfo, offsetof(LeaveGroupRequest::Member, group_instance_id)},
    {{"Reason", {5}, {5}}, TypeOf<decltype(LeaveGroupRequest::Member::reason)>::kInfo, offsetof(LeaveGroupRequest::Member, reason)},
};
constinit const TypeInfo LeaveGroupRequest::Member::kType{TypeKind::structure, sizeof(LeaveGroupRequest::Member), kLeaveGroupRequestMemberFields, offsetof(LeaveGroupRequest::Member, unknown_tags)};

constexpr FieldInfo kLeaveGroupRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(LeaveGroupRequest::group_id)>::kInfo, offsetof(LeaveGroupRequest, group_id)},
    {{"MemberId", {0, 2}}, TypeOf<decltype(LeaveGroupRequest::member_id)>::kInfo, offsetof(LeaveGroupRequest, member_id)},
    {{"Members", {3}}, TypeOf<decltype(LeaveGroupRequest::members)>::kInfo, offsetof(LeaveGroupRequest, members)},
};
constinit const TypeInfo LeaveGroupRequest::kType{TypeKind::structure, sizeof(LeaveGroupRequest), kLeaveGroupRequestFields, offsetof(LeaveGroupRequest, unknown_tags)};

constexpr FieldInfo kLeaveGroupResponseMemberFields[] = {
    {{"MemberId", {3}}, TypeOf<decltype(LeaveGroupResponse::Member::member_id)>::kInfo, offsetof(LeaveGroupResponse::Member, member_id)},
    {{"GroupInstanceId", {3}, {3}}, TypeOf<decltype(LeaveGroupResponse::Member::group_instance_id)>::kInfo, offsetof(LeaveGroupResponse::Member, group_instance_id)},
    {{"ErrorCode", {3}}, TypeOf<decltype(LeaveGroupResponse::Member::error_code)>::kInfo, offsetof(LeaveGroupResponse::Member, error_code)},
};
constinit const TypeInfo LeaveGroupResponse::Member::kType{TypeKind::structure, sizeof(LeaveGroupResponse::Member), kLeaveGroupResponseMemberFields, offsetof(LeaveGroupResponse::Member, unknown_tags)};

constexpr FieldInfo kLeaveGroupResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(LeaveGroupResponse::throttle_time_ms)>::kInfo, offsetof(LeaveGroupResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(LeaveGroupResponse::error_code)>::kInfo, offsetof(LeaveGroupResponse, error_code)},
    {{"Members", {3}}, TypeOf<decltype(LeaveGroupResponse::members)>::kInfo, offsetof(LeaveGroupResponse, members)},
};
constinit const TypeInfo LeaveGroupResponse::kType{TypeKind::structure, sizeof(LeaveGroupResponse), kLeaveGroupResponseFields, offsetof(LeaveGroupResponse, unknown_tags)};

constexpr FieldInfo kListGroupsRequestFields[] = {
    {{"StatesFilter", {4}}, TypeOf<decltype(ListGroupsRequest::states_filter)>::kInfo, offsetof(ListGroupsRequest, states_filter)},
    {{"TypesFilter", {5}}, TypeOf<decltype(ListGroupsRequest::types_filter)>::kInfo, offsetof(ListGroupsRequest, types_filter)},
};
constinit const TypeInfo ListGroupsRequest::kType{TypeKind::structure, sizeof(ListGroupsRequest), kListGroupsRequestFields, offsetof(ListGroupsRequest, unknown_tags)};

constexpr FieldInfo kListGroupsResponseGroupFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(ListGroupsResponse::Group::group_id)>::kInfo, offsetof(ListGroupsResponse::Group, group_id)},
    {{"ProtocolType", {0}}, TypeOf<decltype(ListGroupsResponse::Group::protocol_type)>::kInfo, offsetof(ListGroupsResponse::Group, protocol_type)},
    {{"GroupState", {4}}, TypeOf<decltype(ListGroupsResponse::Group::group_state)>::kInfo, offsetof(ListGroupsResponse::Group, group_state)},
    {{"GroupType", {5}}, TypeOf<decltype(ListGroupsResponse::Group::group_type)>::kInfo, offsetof(ListGroupsResponse::Group, group_type)},
};
constinit const TypeInfo ListGroupsResponse::Group::kType{TypeKind::structure, sizeof(ListGroupsResponse::Group), kListGroupsResponseGroupFields, offsetof(ListGroupsResponse::Group, unknown_tags)};

constexpr FieldInfo kListGroupsResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(ListGroupsResponse::throttle_time_ms)>::kInfo, offsetof(ListGroupsResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ListGroupsResponse::error_code)>::kInfo, offsetof(ListGroupsResponse, error_code)},
    {{"Groups", {0}}, TypeOf<decltype(ListGroupsResponse::groups)>::kInfo, offsetof(ListGroupsResponse, groups)},
};
constinit const TypeInfo ListGroupsResponse::kType{TypeKind::structure, sizeof(ListGroupsResponse), kListGroupsResponseFields, offsetof(ListGroupsResponse, unknown_tags)};

constexpr FieldInfo kDescribeGroupsRequestFields[] = {
    {{"Groups", {0}}, TypeOf<decltype(DescribeGroupsRequest::groups)>::kInfo, offsetof(DescribeGroupsRequest, groups)},
    {{"IncludeAuthorizedOperations", {3}}, TypeOf<decltype(DescribeGroupsRequest::include_authorized_operations)>::kInfo, offsetof(DescribeGroupsRequest, include_authorized_operations)},
};
constinit const TypeInfo DescribeGroupsRequest::kType{TypeKind::structure, sizeof(DescribeGroupsRequest), kDescribeGroupsRequestFields, offsetof(DescribeGroupsRequest, unknown_tags)};

constexpr FieldInfo kDescribeGroupsResponseGroupMemberFields[] = {
    {{"MemberId", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::Member::member_id)>::kInfo, offsetof(DescribeGroupsResponse::Group::Member, member_id)},
    {{"GroupInstanceId", {4}, {4}}, TypeOf<decltype(DescribeGroupsResponse::Group::Member::group_instance_id)>::kInfo, offsetof(DescribeGroupsResponse::Group::Member, group_instance_id)},
    {{"ClientId", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::Member::client_id)>::kInfo, offsetof(DescribeGroupsResponse::Group::Member, client_id)},
    {{"ClientHost", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::Member::client_host)>::kInfo, offsetof(DescribeGroupsResponse::Group::Member, client_host)},
    {{"MemberMetadata", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::Member::member_metadata)>::kInfo, offsetof(DescribeGroupsResponse::Group::Member, member_metadata)},
    {{"MemberAssignment", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::Member::member_assignment)>::kInfo, offsetof(DescribeGroupsResponse::Group::Member, member_assignment)},
};
constinit const TypeInfo DescribeGroupsResponse::Group::Member::kType{TypeKind::structure, sizeof(DescribeGroupsResponse::Group::Member), kDescribeGroupsResponseGroupMemberFields, offsetof(DescribeGroupsResponse::Group::Member, unknown_tags)};

constexpr FieldInfo kDescribeGroupsResponseGroupFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::error_code)>::kInfo, offsetof(DescribeGroupsResponse::Group, error_code)},
    {{"ErrorMessage", {6}, {6}}, TypeOf<decltype(DescribeGroupsResponse::Group::error_message)>::kInfo, offsetof(DescribeGroupsResponse::Group, error_message)},
    {{"GroupId", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::group_id)>::kInfo, offsetof(DescribeGroupsResponse::Group, group_id)},
    {{"GroupState", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::group_state)>::kInfo, offsetof(DescribeGroupsResponse::Group, group_state)},
    {{"ProtocolType", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::protocol_type)>::kInfo, offsetof(DescribeGroupsResponse::Group, protocol_type)},
    {{"ProtocolData", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::protocol_data)>::kInfo, offsetof(DescribeGroupsResponse::Group, protocol_data)},
    {{"Members", {0}}, TypeOf<decltype(DescribeGroupsResponse::Group::members)>::kInfo, offsetof(DescribeGroupsResponse::Group, members)},
    {{"AuthorizedOperations", {3}}, TypeOf<decltype(DescribeGroupsResponse::Group::authorized_operations)>::kInfo, offsetof(DescribeGroupsResponse::Group, authorized_operations)},
};
constinit const TypeInfo DescribeGroupsResponse::Group::kType{TypeKind::structure, sizeof(DescribeGroupsResponse::Group), kDescribeGroupsResponseGroupFields, offsetof(DescribeGroupsResponse::Group, unknown_tags)};

constexpr FieldInfo kDescribeGroupsResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(DescribeGroupsResponse::throttle_time_ms)>::kInfo, offsetof(DescribeGroupsResponse, throttle_time_ms)},
    {{"Groups", {0}}, TypeOf<decltype(DescribeGroupsResponse::groups)>::kInfo, offsetof(DescribeGroupsResponse, groups)},
};
constinit const TypeInfo DescribeGroupsResponse::kType{TypeKind::structure, sizeof(DescribeGroupsResponse), kDescribeGroupsResponseFields, offsetof(DescribeGroupsResponse, unknown_tags)};

constexpr FieldInfo kDeleteGroupsRequestFields[] = {
    {{"GroupsNames", {0}}, TypeOf<decltype(DeleteGroupsRequest::groups_names)>::kInfo, offsetof(DeleteGroupsRequest, groups_names)},
};
constinit const TypeInfo DeleteGroupsRequest::kType{TypeKind::structure, sizeof(DeleteGroupsRequest), kDeleteGroupsRequestFields, offsetof(DeleteGroupsRequest, unknown_tags)};

constexpr FieldInfo kDeleteGroupsResponseGroupFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(DeleteGroupsResponse::Group::group_id)>::kInfo, offsetof(DeleteGroupsResponse::Group, group_id)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteGroupsResponse::Group::error_code)>::kInfo, offsetof(DeleteGroupsResponse::Group, error_code)},
    {{"ErrorMessage", {3}, {3}}, TypeOf<decltype(DeleteGroupsResponse::Group::error_message)>::kInfo, offsetof(DeleteGroupsResponse::Group, error_message)},
};
constinit const TypeInfo DeleteGroupsResponse::Group::kType{TypeKind::structure, sizeof(DeleteGroupsResponse::Group), kDeleteGroupsResponseGroupFields, offsetof(DeleteGroupsResponse::Group, unknown_tags)};

constexpr FieldInfo kDeleteGroupsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DeleteGroupsResponse::throttle_time_ms)>::kInfo, offsetof(DeleteGroupsResponse, throttle_time_ms)},
    {{"Results", {0}}, TypeOf<decltype(DeleteGroupsResponse::results)>::kInfo, offsetof(DeleteGroupsResponse, results)},
};
constinit const TypeInfo DeleteGroupsResponse::kType{TypeKind::structure, sizeof(DeleteGroupsResponse), kDeleteGroupsResponseFields, offsetof(DeleteGroupsResponse, unknown_tags)};

}  // namespace hw::protocol
