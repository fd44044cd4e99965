// Made by core/protocol/schema/generate.py from streams_groups.schema. Change that, not this.
#include "core/protocol/generated/streams_groups.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kStreamsGroupHeartbeatRequestKeyValueFields[] = {
    {{"Key", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::KeyValue::key)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::KeyValue, key)},
    {{"Value", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::KeyValue::value)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::KeyValue, value)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::KeyValue::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::KeyValue), kStreamsGroupHeartbeatRequestKeyValueFields, offsetof(StreamsGroupHeartbeatRequest::KeyValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestTopicInfoFields[] = {
    {{"Name", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TopicInfo::name)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TopicInfo, name)},
    {{"Partitions", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TopicInfo::partitions)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TopicInfo, partitions)},
    {{"ReplicationFactor", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TopicInfo::replication_factor)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TopicInfo, replication_factor)},
    {{"TopicConfigs", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TopicInfo::topic_configs)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TopicInfo, topic_configs)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::TopicInfo::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::TopicInfo), kStreamsGroupHeartbeatRequestTopicInfoFields, offsetof(StreamsGroupHeartbeatRequest::TopicInfo, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestEndpointFields[] = {
    {{"Host", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Endpoint::host)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Endpoint, host)},
    {{"Port", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Endpoint::port)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Endpoint, port)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::Endpoint::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::Endpoint), kStreamsGroupHeartbeatRequestEndpointFields, offsetof(StreamsGroupHeartbeatRequest::Endpoint, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestTaskOffsetFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TaskOffset::subtopology_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TaskOffset, subtopology_id)},
    {{"Partition", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TaskOffset::partition)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TaskOffset, partition)},
    {{"Offset", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TaskOffset::offset)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TaskOffset, offset)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::TaskOffset::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::TaskOffset), kStreamsGroupHeartbeatRequestTaskOffsetFields, offsetof(StreamsGroupHeartbeatRequest::TaskOffset, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestTaskIdsFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TaskIds::subtopology_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TaskIds, subtopology_id)},
    {{"Partitions", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::TaskIds::partitions)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::TaskIds, partitions)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::TaskIds::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::TaskIds), kStreamsGroupHeartbeatRequestTaskIdsFields, offsetof(StreamsGroupHeartbeatRequest::TaskIds, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestTopologySubtopologyCopartitionGroupFields[] = {
    {{"SourceTopics", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup::source_topics)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup, source_topics)},
    {{"SourceTopicRegex", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup::source_topic_regex)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup, source_topic_regex)},
    {{"RepartitionSourceTopics", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup::repartition_source_topics)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup, repartition_source_topics)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup), kStreamsGroupHeartbeatRequestTopologySubtopologyCopartitionGroupFields, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology::CopartitionGroup, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestTopologySubtopologyFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::subtopology_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, subtopology_id)},
    {{"SourceTopics", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::source_topics)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, source_topics)},
    {{"SourceTopicRegex", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::source_topic_regex)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, source_topic_regex)},
    {{"StateChangelogTopics", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::state_changelog_topics)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, state_changelog_topics)},
    {{"RepartitionSinkTopics", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::repartition_sink_topics)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, repartition_sink_topics)},
    {{"RepartitionSourceTopics", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::repartition_source_topics)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, repartition_source_topics)},
    {{"CopartitionGroups", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::Subtopology::copartition_groups)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, copartition_groups)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::Topology::Subtopology::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::Topology::Subtopology), kStreamsGroupHeartbeatRequestTopologySubtopologyFields, offsetof(StreamsGroupHeartbeatRequest::Topology::Subtopology, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestTopologyFields[] = {
    {{"Epoch", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::epoch)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology, epoch)},
    {{"Subtopologies", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::Topology::subtopologies)>::kInfo, offsetof(StreamsGroupHeartbeatRequest::Topology, subtopologies)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::Topology::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest::Topology), kStreamsGroupHeartbeatRequestTopologyFields, offsetof(StreamsGroupHeartbeatRequest::Topology, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatRequestFields[] = {
    {{"GroupId", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::group_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, group_id)},
    {{"MemberId", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::member_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, member_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::member_epoch)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, member_epoch)},
    {{"EndpointInformationEpoch", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::endpoint_information_epoch)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, endpoint_information_epoch)},
    {{"InstanceId", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::instance_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, instance_id)},
    {{"RackId", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::rack_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, rack_id)},
    {{"RebalanceTimeoutMs", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::rebalance_timeout_ms)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, rebalance_timeout_ms)},
    {{"Topology", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::topology)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, topology)},
    {{"ActiveTasks", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::active_tasks)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, active_tasks)},
    {{"StandbyTasks", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::standby_tasks)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, standby_tasks)},
    {{"WarmupTasks", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::warmup_tasks)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, warmup_tasks)},
    {{"ProcessId", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::process_id)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, process_id)},
    {{"UserEndpoint", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::user_endpoint)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, user_endpoint)},
    {{"ClientTags", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::client_tags)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, client_tags)},
    {{"TaskOffsets", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::task_offsets)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, task_offsets)},
    {{"TaskEndOffsets", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::task_end_offsets)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, task_end_offsets)},
    {{"ShutdownApplication", {0}}, TypeOf<decltype(StreamsGroupHeartbeatRequest::shutdown_application)>::kInfo, offsetof(StreamsGroupHeartbeatRequest, shutdown_application)},
};
constinit const TypeInfo StreamsGroupHeartbeatRequest::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatRequest), kStreamsGroupHeartbeatRequestFields, offsetof(StreamsGroupHeartbeatRequest, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatResponseStatusFields[] = {
    {{"StatusCode", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::Status::status_code)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::Status, status_code)},
    {{"StatusDetail", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::Status::status_detail)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::Status, status_detail)},
};
constinit const TypeInfo StreamsGroupHeartbeatResponse::Status::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatResponse::Status), kStreamsGroupHeartbeatResponseStatusFields, offsetof(StreamsGroupHeartbeatResponse::Status, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatResponseTopicPartitionFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::TopicPartition::topic)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::TopicPartition, topic)},
    {{"Partitions", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::TopicPartition::partitions)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::TopicPartition, partitions)},
};
constinit const TypeInfo StreamsGroupHeartbeatResponse::TopicPartition::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatResponse::TopicPartition), kStreamsGroupHeartbeatResponseTopicPartitionFields, offsetof(StreamsGroupHeartbeatResponse::TopicPartition, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatResponseTaskIdsFields[] = {
    {{"SubtopologyId", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::TaskIds::subtopology_id)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::TaskIds, subtopology_id)},
    {{"Partitions", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::TaskIds::partitions)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::TaskIds, partitions)},
};
constinit const TypeInfo StreamsGroupHeartbeatResponse::TaskIds::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatResponse::TaskIds), kStreamsGroupHeartbeatResponseTaskIdsFields, offsetof(StreamsGroupHeartbeatResponse::TaskIds, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatResponseEndpointFields[] = {
    {{"Host", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::Endpoint::host)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::Endpoint, host)},
    {{"Port", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::Endpoint::port)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::Endpoint, port)},
};
constinit const TypeInfo StreamsGroupHeartbeatResponse::Endpoint::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatResponse::Endpoint), kStreamsGroupHeartbeatResponseEndpointFields, offsetof(StreamsGroupHeartbeatResponse::Endpoint, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatResponseEndpointToPartitionsFields[] = {
    {{"UserEndpoint", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::EndpointToPartitions::user_endpoint)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::EndpointToPartitions, user_endpoint)},
    {{"ActivePartitions", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::EndpointToPartitions::active_partitions)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::EndpointToPartitions, active_partitions)},
    {{"StandbyPartitions", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::EndpointToPartitions::standby_partitions)>::kInfo, offsetof(StreamsGroupHeartbeatResponse::EndpointToPartitions, standby_partitions)},
};
constinit const TypeInfo StreamsGroupHeartbeatResponse::EndpointToPartitions::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatResponse::EndpointToPartitions), kStreamsGroupHeartbeatResponseEndpointToPartitionsFields, offsetof(StreamsGroupHeartbeatResponse::EndpointToPartitions, unknown_tags)};

constexpr FieldInfo kStreamsGroupHeartbeatResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::throttle_time_ms)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::error_code)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::error_message)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, error_message)},
    {{"MemberId", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::member_id)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, member_id)},
    {{"MemberEpoch", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::member_epoch)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, member_epoch)},
    {{"HeartbeatIntervalMs", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::heartbeat_interval_ms)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, heartbeat_interval_ms)},
    {{"AcceptableRecoveryLagLegacy", {0, 0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::acceptable_recovery_lag_legacy)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, acceptable_recovery_lag_legacy)},
    {{"TaskOffsetIntervalMs", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::task_offset_interval_ms)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, task_offset_interval_ms)},
    {{"AcceptableRecoveryLag", {1}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::acceptable_recovery_lag)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, acceptable_recovery_lag)},
    {{"Status", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::status)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, status)},
    {{"ActiveTasks", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::active_tasks)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, active_tasks)},
    {{"StandbyTasks", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::standby_tasks)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, standby_tasks)},
    {{"WarmupTasks", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::warmup_tasks)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, warmup_tasks)},
    {{"TopologyDescriptionRequired", {1}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::topology_description_required)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, topology_description_required)},
    {{"EndpointInformationEpoch", {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::endpoint_information_epoch)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, endpoint_information_epoch)},
    {{"PartitionsByUserEndpoint", {0}, {0}}, TypeOf<decltype(StreamsGroupHeartbeatResponse::partitions_by_user_endpoint)>::kInfo, offsetof(StreamsGroupHeartbeatResponse, partitions_by_user_endpoint)},
};
constinit const TypeInfo StreamsGroupHeartbeatResponse::kType{TypeKind::structure, sizeof(StreamsGroupHeartbeatResponse), kStreamsGroupHeartbeatResponseFields, offsetof(StreamsGroupHeartbeatResponse, unknown_tags)};

}  // namespace hw::protocol
