// Made by core/protocol/schema/generate.py from streams_inspect.schema. Change that, not this.
#include "core/protocol/generated/streams_inspect.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kStreamsGroupDescribeRequestFields[] = {
    {{"GroupIds", {0}}, TypeOf<decltype(StreamsGroupDescribeRequest::group_ids)>::kInfo, offsetof(StreamsGroupDescribeRequest, group_ids)},
    {{"IncludeAuthorizedOperations", {0}}, TypeOf<decltype(StreamsGroupDescribeRequest::include_authorized_operations)>::kInfo, offsetof(StreamsGroupDescribeRequest, include_authorized_operations)},
    {{"IncludeTopologyDescription", {1}}, TypeOf<decltype(StreamsGroupDescribeRequest::include_topology_description)>::kInfo, offsetof(StreamsGroupDescribeRequest, include_topology_description)},
};
constinit const TypeInfo StreamsGroupDescribeRequest::kType{TypeKind::structure, sizeof(StreamsGroupDescribeRequest), kStreamsGroupDescribeRequestFields, offsetof(StreamsGroupDescribeRequest, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseEndpointFields[] = {
    {{"Host", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Endpoint::host)>::kInfo, offsetof(StreamsGroupDescribeResponse::Endpoint, host)},
    {{"Port", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Endpoint::port)>::kInfo, offsetof(StreamsGroupDescribeResponse::Endpoint, port)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Endpoint::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Endpoint), kStreamsGroupDescribeResponseEndpointFields, offsetof(StreamsGroupDescribeResponse::Endpoint, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseTaskOffsetFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TaskOffset::subtopology_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::TaskOffset, subtopology_id)},
    {{"Partition", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TaskOffset::partition)>::kInfo, offsetof(StreamsGroupDescribeResponse::TaskOffset, partition)},
    {{"Offset", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TaskOffset::offset)>::kInfo, offsetof(StreamsGroupDescribeResponse::TaskOffset, offset)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::TaskOffset::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::TaskOffset), kStreamsGroupDescribeResponseTaskOffsetFields, offsetof(StreamsGroupDescribeResponse::TaskOffset, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseTaskIdsFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TaskIds::subtopology_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::TaskIds, subtopology_id)},
    {{"Partitions", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TaskIds::partitions)>::kInfo, offsetof(StreamsGroupDescribeResponse::TaskIds, partitions)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::TaskIds::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::TaskIds), kStreamsGroupDescribeResponseTaskIdsFields, offsetof(StreamsGroupDescribeResponse::TaskIds, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseAssignmentFields[] = {
    {{"ActiveTasks", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Assignment::active_tasks)>::kInfo, offsetof(StreamsGroupDescribeResponse::Assignment, active_tasks)},
    {{"StandbyTasks", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Assignment::standby_tasks)>::kInfo, offsetof(StreamsGroupDescribeResponse::Assignment, standby_tasks)},
    {{"WarmupTasks", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Assignment::warmup_tasks)>::kInfo, offsetof(StreamsGroupDescribeResponse::Assignment, warmup_tasks)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Assignment::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Assignment), kStreamsGroupDescribeResponseAssignmentFields, offsetof(StreamsGroupDescribeResponse::Assignment, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseKeyValueFields[] = {
    {{"Key", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::KeyValue::key)>::kInfo, offsetof(StreamsGroupDescribeResponse::KeyValue, key)},
    {{"Value", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::KeyValue::value)>::kInfo, offsetof(StreamsGroupDescribeResponse::KeyValue, value)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::KeyValue::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::KeyValue), kStreamsGroupDescribeResponseKeyValueFields, offsetof(StreamsGroupDescribeResponse::KeyValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseTopicInfoFields[] = {
    {{"Name", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopicInfo::name)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopicInfo, name)},
    {{"Partitions", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopicInfo::partitions)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopicInfo, partitions)},
    {{"ReplicationFactor", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopicInfo::replication_factor)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopicInfo, replication_factor)},
    {{"TopicConfigs", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopicInfo::topic_configs)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopicInfo, topic_configs)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::TopicInfo::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::TopicInfo), kStreamsGroupDescribeResponseTopicInfoFields, offsetof(StreamsGroupDescribeResponse::TopicInfo, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseTopologyDescriptionNodeFields[] = {
    {{"Name", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopologyDescriptionNode::name)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopologyDescriptionNode, name)},
    {{"NodeType", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopologyDescriptionNode::node_type)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopologyDescriptionNode, node_type)},
    {{"SourceTopics", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopologyDescriptionNode::source_topics)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopologyDescriptionNode, source_topics)},
    {{"SinkTopic", {1}, {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopologyDescriptionNode::sink_topic)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopologyDescriptionNode, sink_topic)},
    {{"Stores", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopologyDescriptionNode::stores)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopologyDescriptionNode, stores)},
    {{"Successors", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::TopologyDescriptionNode::successors)>::kInfo, offsetof(StreamsGroupDescribeResponse::TopologyDescriptionNode, successors)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::TopologyDescriptionNode::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::TopologyDescriptionNode), kStreamsGroupDescribeResponseTopologyDescriptionNodeFields, offsetof(StreamsGroupDescribeResponse::TopologyDescriptionNode, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseGroupTopologySubtopologyFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Topology::Subtopology::subtopology_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Topology::Subtopology, subtopology_id)},
    {{"SourceTopics", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Topology::Subtopology::source_topics)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Topology::Subtopology, source_topics)},
    {{"RepartitionSinkTopics", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Topology::Subtopology::repartition_sink_topics)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Topology::Subtopology, repartition_sink_topics)},
    {{"StateChangelogTopics", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Topology::Subtopology::state_changelog_topics)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Topology::Subtopology, state_changelog_topics)},
    {{"RepartitionSourceTopics", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Topology::Subtopology::repartition_source_topics)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Topology::Subtopology, repartition_source_topics)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Group::Topology::Subtopology::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Group::Topology::Subtopology), kStreamsGroupDescribeResponseGroupTopologySubtopologyFields, offsetof(StreamsGroupDescribeResponse::Group::Topology::Subtopology, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseGroupTopologyFields[] = {
    {{"Epoch", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Topology::epoch)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Topology, epoch)},
    {{"Subtopologies", {0}, {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Topology::subtopologies)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Topology, subtopologies)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Group::Topology::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Group::Topology), kStreamsGroupDescribeResponseGroupTopologyFields, offsetof(StreamsGroupDescribeResponse::Group::Topology, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseGroupMemberFields[] = {
    {{"MemberId", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::member_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, member_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::member_epoch)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, member_epoch)},
    {{"InstanceId", {0}, {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::instance_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, instance_id)},
    {{"RackId", {0}, {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::rack_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, rack_id)},
    {{"ClientId", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::client_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, client_id)},
    {{"ClientHost", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::client_host)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, client_host)},
    {{"TopologyEpoch", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::topology_epoch)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, topology_epoch)},
    {{"ProcessId", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::process_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, process_id)},
    {{"UserEndpoint", {0}, {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::user_endpoint)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, user_endpoint)},
    {{"ClientTags", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::client_tags)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, client_tags)},
    {{"TaskOffsets", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::task_offsets)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, task_offsets)},
    {{"TaskEndOffsets", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::task_end_offsets)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, task_end_offsets)},
    {{"Assignment", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::assignment)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, assignment)},
    {{"TargetAssignment", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::target_assignment)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, target_assignment)},
    {{"IsClassic", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::Member::is_classic)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::Member, is_classic)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Group::Member::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Group::Member), kStreamsGroupDescribeResponseGroupMemberFields, offsetof(StreamsGroupDescribeResponse::Group::Member, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseGroupTopologyDescriptionDescribedSubtopologyFields[] = {
    {{"SubtopologyId", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::TopologyDescription::DescribedSubtopology::subtopology_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription::DescribedSubtopology, subtopology_id)},
    {{"Nodes", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::TopologyDescription::DescribedSubtopology::nodes)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription::DescribedSubtopology, nodes)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Group::TopologyDescription::DescribedSubtopology::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Group::TopologyDescription::DescribedSubtopology), kStreamsGroupDescribeResponseGroupTopologyDescriptionDescribedSubtopologyFields, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription::DescribedSubtopology, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseGroupTopologyDescriptionGlobalStoreFields[] = {
    {{"Source", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::TopologyDescription::GlobalStore::source)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription::GlobalStore, source)},
    {{"Processor", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::TopologyDescription::GlobalStore::processor)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription::GlobalStore, processor)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Group::TopologyDescription::GlobalStore::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Group::TopologyDescription::GlobalStore), kStreamsGroupDescribeResponseGroupTopologyDescriptionGlobalStoreFields, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription::GlobalStore, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseGroupTopologyDescriptionFields[] = {
    {{"Subtopologies", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::TopologyDescription::subtopologies)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription, subtopologies)},
    {{"GlobalStores", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::TopologyDescription::global_stores)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription, global_stores)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Group::TopologyDescription::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Group::TopologyDescription), kStreamsGroupDescribeResponseGroupTopologyDescriptionFields, offsetof(StreamsGroupDescribeResponse::Group::TopologyDescription, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseGroupFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::error_code)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::error_message)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, error_message)},
    {{"GroupId", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::group_id)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, group_id)},
    {{"GroupState", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::group_state)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, group_state)},
    {{"GroupEpoch", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::group_epoch)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, group_epoch)},
    {{"AssignmentEpoch", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::assignment_epoch)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, assignment_epoch)},
    {{"Topology", {0}, {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::topology)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, topology)},
    {{"Members", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::members)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, members)},
    {{"AuthorizedOperations", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::authorized_operations)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, authorized_operations)},
    {{"TopologyDescription", {1}, {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::topology_description)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, topology_description)},
    {{"TopologyDescriptionStatus", {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::topology_description_status)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, topology_description_status)},
    {{"AssignorName", {1}, {1}}, TypeOf<decltype(StreamsGroupDescribeResponse::Group::assignor_name)>::kInfo, offsetof(StreamsGroupDescribeResponse::Group, assignor_name)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::Group::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse::Group), kStreamsGroupDescribeResponseGroupFields, offsetof(StreamsGroupDescribeResponse::Group, unknown_tags)};

constexpr FieldInfo kStreamsGroupDescribeResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::throttle_time_ms)>::kInfo, offsetof(StreamsGroupDescribeResponse, throttle_time_ms)},
    {{"Groups", {0}}, TypeOf<decltype(StreamsGroupDescribeResponse::groups)>::kInfo, offsetof(StreamsGroupDescribeResponse, groups)},
};
constinit const TypeInfo StreamsGroupDescribeResponse::kType{TypeKind::structure, sizeof(StreamsGroupDescribeResponse), kStreamsGroupDescribeResponseFields, offsetof(StreamsGroupDescribeResponse, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeFields[] = {
    {{"Name", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode::name)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode, name)},
    {{"NodeType", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode::node_type)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode, node_type)},
    {{"SourceTopics", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode::source_topics)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode, source_topics)},
    {{"SinkTopic", {0}, {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode::sink_topic)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode, sink_topic)},
    {{"Stores", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode::stores)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode, stores)},
    {{"Successors", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode::successors)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode, successors)},
};
constinit const TypeInfo StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode::kType{TypeKind::structure, sizeof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode), kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeFields, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescriptionNode, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionDescribedSubtopologyFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::DescribedSubtopology::subtopology_id)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::DescribedSubtopology, subtopology_id)},
    {{"Nodes", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::DescribedSubtopology::nodes)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::DescribedSubtopology, nodes)},
};
constinit const TypeInfo StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::DescribedSubtopology::kType{TypeKind::structure, sizeof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::DescribedSubtopology), kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionDescribedSubtopologyFields, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::DescribedSubtopology, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreFields[] = {
    {{"Source", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::GlobalStore::source)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::GlobalStore, source)},
    {{"Processor", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::GlobalStore::processor)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::GlobalStore, processor)},
};
constinit const TypeInfo StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::GlobalStore::kType{TypeKind::structure, sizeof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::GlobalStore), kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreFields, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::GlobalStore, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionFields[] = {
    {{"Subtopologies", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::subtopologies)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription, subtopologies)},
    {{"GlobalStores", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::global_stores)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription, global_stores)},
};
constinit const TypeInfo StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription::kType{TypeKind::structure, sizeof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription), kStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionFields, offsetof(StreamsGroupTopologyDescriptionUpdateRequest::TopologyDescription, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyDescriptionUpdateRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::group_id)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest, group_id)},
    {{"MemberId", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::member_id)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest, member_id)},
    {{"TopologyEpoch", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::topology_epoch)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest, topology_epoch)},
    {{"TopologyDescription", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateRequest::topology_description)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateRequest, topology_description)},
};
constinit const TypeInfo StreamsGroupTopologyDescriptionUpdateRequest::kType{TypeKind::structure, sizeof(StreamsGroupTopologyDescriptionUpdateRequest), kStreamsGroupTopologyDescriptionUpdateRequestFields, offsetof(StreamsGroupTopologyDescriptionUpdateRequest, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyDescriptionUpdateResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateResponse::throttle_time_ms)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateResponse::error_code)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(StreamsGroupTopologyDescriptionUpdateResponse::error_message)>::kInfo, offsetof(StreamsGroupTopologyDescriptionUpdateResponse, error_message)},
};
constinit const TypeInfo StreamsGroupTopologyDescriptionUpdateResponse::kType{TypeKind::structure, sizeof(StreamsGroupTopologyDescriptionUpdateResponse), kStreamsGroupTopologyDescriptionUpdateResponseFields, offsetof(StreamsGroupTopologyDescriptionUpdateResponse, unknown_tags)};

}  // namespace hw::protocol
