// Made by core/protocol/schema/generate.py from streams_log.schema. Change that, not this.
#include "core/protocol/generated/streams_log.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kStreamsGroupMetadataValueLastAssignmentConfigFields[] = {
    {{"Key", {0, 0}}, TypeOf<decltype(StreamsGroupMetadataValue::LastAssignmentConfig::key)>::kInfo, offsetof(StreamsGroupMetadataValue::LastAssignmentConfig, key)},
    {{"Value", {0, 0}}, TypeOf<decltype(StreamsGroupMetadataValue::LastAssignmentConfig::value)>::kInfo, offsetof(StreamsGroupMetadataValue::LastAssignmentConfig, value)},
};
constinit const TypeInfo StreamsGroupMetadataValue::LastAssignmentConfig::kType{TypeKind::structure, sizeof(StreamsGroupMetadataValue::LastAssignmentConfig), kStreamsGroupMetadataValueLastAssignmentConfigFields, offsetof(StreamsGroupMetadataValue::LastAssignmentConfig, unknown_tags)};

constexpr FieldInfo kStreamsGroupMetadataValueFields[] = {
    {{"Epoch", {0, 0}}, TypeOf<decltype(StreamsGroupMetadataValue::epoch)>::kInfo, offsetof(StreamsGroupMetadataValue, epoch)},
    {{"MetadataHash", {0, 0}}, TypeOf<decltype(StreamsGroupMetadataValue::metadata_hash)>::kInfo, offsetof(StreamsGroupMetadataValue, metadata_hash)},
    {{"ValidatedTopologyEpoch", {0, 0}, kNeverNull, 0}, TypeOf<decltype(StreamsGroupMetadataValue::validated_topology_epoch)>::kInfo, offsetof(StreamsGroupMetadataValue, validated_topology_epoch), [](const void* value) { return value_as<decltype(StreamsGroupMetadataValue::validated_topology_epoch)>(value) == decltype(StreamsGroupMetadataValue::validated_topology_epoch){-1}; }},
    {{"LastAssignmentConfigs", {0, 0}, kNeverNull, 1}, TypeOf<decltype(StreamsGroupMetadataValue::last_assignment_configs)>::kInfo, offsetof(StreamsGroupMetadataValue, last_assignment_configs), [](const void* value) { return value_as<decltype(StreamsGroupMetadataValue::last_assignment_configs)>(value).empty(); }},
};
constinit const TypeInfo StreamsGroupMetadataValue::kType{TypeKind::structure, sizeof(StreamsGroupMetadataValue), kStreamsGroupMetadataValueFields, offsetof(StreamsGroupMetadataValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupMemberMetadataValueEndpointFields[] = {
    {{"Host", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::Endpoint::host)>::kInfo, offsetof(StreamsGroupMemberMetadataValue::Endpoint, host)},
    {{"Port", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::Endpoint::port)>::kInfo, offsetof(StreamsGroupMemberMetadataValue::Endpoint, port)},
};
constinit const TypeInfo StreamsGroupMemberMetadataValue::Endpoint::kType{TypeKind::structure, sizeof(StreamsGroupMemberMetadataValue::Endpoint), kStreamsGroupMemberMetadataValueEndpointFields, offsetof(StreamsGroupMemberMetadataValue::Endpoint, unknown_tags)};

constexpr FieldInfo kStreamsGroupMemberMetadataValueKeyValueFields[] = {
    {{"Key", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::KeyValue::key)>::kInfo, offsetof(StreamsGroupMemberMetadataValue::KeyValue, key)},
    {{"Value", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::KeyValue::value)>::kInfo, offsetof(StreamsGroupMemberMetadataValue::KeyValue, value)},
};
constinit const TypeInfo StreamsGroupMemberMetadataValue::KeyValue::kType{TypeKind::structure, sizeof(StreamsGroupMemberMetadataValue::KeyValue), kStreamsGroupMemberMetadataValueKeyValueFields, offsetof(StreamsGroupMemberMetadataValue::KeyValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupMemberMetadataValueFields[] = {
    {{"InstanceId", {0, 0}, {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::instance_id)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, instance_id)},
    {{"RackId", {0, 0}, {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::rack_id)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, rack_id)},
    {{"ClientId", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::client_id)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, client_id)},
    {{"ClientHost", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::client_host)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, client_host)},
    {{"RebalanceTimeoutMs", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::rebalance_timeout_ms)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, rebalance_timeout_ms)},
    {{"TopologyEpoch", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::topology_epoch)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, topology_epoch)},
    {{"ProcessId", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::process_id)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, process_id)},
    {{"UserEndpoint", {0, 0}, {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::user_endpoint)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, user_endpoint)},
    {{"ClientTags", {0, 0}}, TypeOf<decltype(StreamsGroupMemberMetadataValue::client_tags)>::kInfo, offsetof(StreamsGroupMemberMetadataValue, client_tags)},
};
constinit const TypeInfo StreamsGroupMemberMetadataValue::kType{TypeKind::structure, sizeof(StreamsGroupMemberMetadataValue), kStreamsGroupMemberMetadataValueFields, offsetof(StreamsGroupMemberMetadataValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupTargetAssignmentMetadataValueFields[] = {
    {{"AssignmentEpoch", {0, 0}}, TypeOf<decltype(StreamsGroupTargetAssignmentMetadataValue::assignment_epoch)>::kInfo, offsetof(StreamsGroupTargetAssignmentMetadataValue, assignment_epoch)},
    {{"AssignmentTimestamp", {0, 0}, kNeverNull, 0}, TypeOf<decltype(StreamsGroupTargetAssignmentMetadataValue::assignment_timestamp)>::kInfo, offsetof(StreamsGroupTargetAssignmentMetadataValue, assignment_timestamp), [](const void* value) { return value_as<decltype(StreamsGroupTargetAssignmentMetadataValue::assignment_timestamp)>(value) == decltype(StreamsGroupTargetAssignmentMetadataValue::assignment_timestamp){0}; }},
};
constinit const TypeInfo StreamsGroupTargetAssignmentMetadataValue::kType{TypeKind::structure, sizeof(StreamsGroupTargetAssignmentMetadataValue), kStreamsGroupTargetAssignmentMetadataValueFields, offsetof(StreamsGroupTargetAssignmentMetadataValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupTargetAssignmentMemberValueTaskIdsFields[] = {
    {{"SubtopologyId", {0, 0}}, TypeOf<decltype(StreamsGroupTargetAssignmentMemberValue::TaskIds::subtopology_id)>::kInfo, offsetof(StreamsGroupTargetAssignmentMemberValue::TaskIds, subtopology_id)},
    {{"Partitions", {0, 0}}, TypeOf<decltype(StreamsGroupTargetAssignmentMemberValue::TaskIds::partitions)>::kInfo, offsetof(StreamsGroupTargetAssignmentMemberValue::TaskIds, partitions)},
};
constinit const TypeInfo StreamsGroupTargetAssignmentMemberValue::TaskIds::kType{TypeKind::structure, sizeof(StreamsGroupTargetAssignmentMemberValue::TaskIds), kStreamsGroupTargetAssignmentMemberValueTaskIdsFields, offsetof(StreamsGroupTargetAssignmentMemberValue::TaskIds, unknown_tags)};

constexpr FieldInfo kStreamsGroupTargetAssignmentMemberValueFields[] = {
    {{"ActiveTasks", {0, 0}}, TypeOf<decltype(StreamsGroupTargetAssignmentMemberValue::active_tasks)>::kInfo, offsetof(StreamsGroupTargetAssignmentMemberValue, active_tasks)},
    {{"StandbyTasks", {0, 0}}, TypeOf<decltype(StreamsGroupTargetAssignmentMemberValue::standby_tasks)>::kInfo, offsetof(StreamsGroupTargetAssignmentMemberValue, standby_tasks)},
    {{"WarmupTasks", {0, 0}}, TypeOf<decltype(StreamsGroupTargetAssignmentMemberValue::warmup_tasks)>::kInfo, offsetof(StreamsGroupTargetAssignmentMemberValue, warmup_tasks)},
};
constinit const TypeInfo StreamsGroupTargetAssignmentMemberValue::kType{TypeKind::structure, sizeof(StreamsGroupTargetAssignmentMemberValue), kStreamsGroupTargetAssignmentMemberValueFields, offsetof(StreamsGroupTargetAssignmentMemberValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupCurrentMemberAssignmentValueTaskIdsFields[] = {
    {{"SubtopologyId", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::TaskIds::subtopology_id)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue::TaskIds, subtopology_id)},
    {{"Partitions", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::TaskIds::partitions)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue::TaskIds, partitions)},
    {{"AssignmentEpochs", {0, 0}, kNeverNull, 0}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::TaskIds::assignment_epochs)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue::TaskIds, assignment_epochs), [](const void* value) { return value_as<decltype(StreamsGroupCurrentMemberAssignmentValue::TaskIds::assignment_epochs)>(value).empty(); }},
};
constinit const TypeInfo StreamsGroupCurrentMemberAssignmentValue::TaskIds::kType{TypeKind::structure, sizeof(StreamsGroupCurrentMemberAssignmentValue::TaskIds), kStreamsGroupCurrentMemberAssignmentValueTaskIdsFields, offsetof(StreamsGroupCurrentMemberAssignmentValue::TaskIds, unknown_tags)};

constexpr FieldInfo kStreamsGroupCurrentMemberAssignmentValueFields[] = {
    {{"MemberEpoch", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::member_epoch)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, member_epoch)},
    {{"PreviousMemberEpoch", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::previous_member_epoch)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, previous_member_epoch)},
    {{"State", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::state)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, state)},
    {{"ActiveTasks", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::active_tasks)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, active_tasks)},
    {{"StandbyTasks", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::standby_tasks)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, standby_tasks)},
    {{"WarmupTasks", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::warmup_tasks)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, warmup_tasks)},
    {{"ActiveTasksPendingRevocation", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::active_tasks_pending_revocation)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, active_tasks_pending_revocation)},
    {{"StandbyTasksPendingRevocation", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::standby_tasks_pending_revocation)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, standby_tasks_pending_revocation)},
    {{"WarmupTasksPendingRevocation", {0, 0}}, TypeOf<decltype(StreamsGroupCurrentMemberAssignmentValue::warmup_tasks_pending_revocation)>::kInfo, offsetof(StreamsGroupCurrentMemberAssignmentValue, warmup_tasks_pending_revocation)},
};
constinit const TypeInfo StreamsGroupCurrentMemberAssignmentValue::kType{TypeKind::structure, sizeof(StreamsGroupCurrentMemberAssignmentValue), kStreamsGroupCurrentMemberAssignmentValueFields, offsetof(StreamsGroupCurrentMemberAssignmentValue, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyValueTopicInfoTopicConfigFields[] = {
    {{"Key", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::TopicInfo::TopicConfig::key)>::kInfo, offsetof(StreamsGroupTopologyValue::TopicInfo::TopicConfig, key)},
    {{"Value", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::TopicInfo::TopicConfig::value)>::kInfo, offsetof(StreamsGroupTopologyValue::TopicInfo::TopicConfig, value)},
};
constinit const TypeInfo StreamsGroupTopologyValue::TopicInfo::TopicConfig::kType{TypeKind::structure, sizeof(StreamsGroupTopologyValue::TopicInfo::TopicConfig), kStreamsGroupTopologyValueTopicInfoTopicConfigFields, offsetof(StreamsGroupTopologyValue::TopicInfo::TopicConfig, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyValueTopicInfoFields[] = {
    {{"Name", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::TopicInfo::name)>::kInfo, offsetof(StreamsGroupTopologyValue::TopicInfo, name)},
    {{"Partitions", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::TopicInfo::partitions)>::kInfo, offsetof(StreamsGroupTopologyValue::TopicInfo, partitions)},
    {{"ReplicationFactor", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::TopicInfo::replication_factor)>::kInfo, offsetof(StreamsGroupTopologyValue::TopicInfo, replication_factor)},
    {{"TopicConfigs", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::TopicInfo::topic_configs)>::kInfo, offsetof(StreamsGroupTopologyValue::TopicInfo, topic_configs)},
};
constinit const TypeInfo StreamsGroupTopologyValue::TopicInfo::kType{TypeKind::structure, sizeof(StreamsGroupTopologyValue::TopicInfo), kStreamsGroupTopologyValueTopicInfoFields, offsetof(StreamsGroupTopologyValue::TopicInfo, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyValueSubtopologyCopartitionGroupFields[] = {
    {{"SourceTopics", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::CopartitionGroup::source_topics)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology::CopartitionGroup, source_topics)},
    {{"SourceTopicRegex", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::CopartitionGroup::source_topic_regex)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology::CopartitionGroup, source_topic_regex)},
    {{"RepartitionSourceTopics", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::CopartitionGroup::repartition_source_topics)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology::CopartitionGroup, repartition_source_topics)},
};
constinit const TypeInfo StreamsGroupTopologyValue::Subtopology::CopartitionGroup::kType{TypeKind::structure, sizeof(StreamsGroupTopologyValue::Subtopology::CopartitionGroup), kStreamsGroupTopologyValueSubtopologyCopartitionGroupFields, offsetof(StreamsGroupTopologyValue::Subtopology::CopartitionGroup, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyValueSubtopologyFields[] = {
    {{"SubtopologyId", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::subtopology_id)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology, subtopology_id)},
    {{"SourceTopics", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::source_topics)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology, source_topics)},
    {{"SourceTopicRegex", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::source_topic_regex)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology, source_topic_regex)},
    {{"StateChangelogTopics", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::state_changelog_topics)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology, state_changelog_topics)},
    {{"RepartitionSinkTopics", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::repartition_sink_topics)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology, repartition_sink_topics)},
    {{"RepartitionSourceTopics", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::repartition_source_topics)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology, repartition_source_topics)},
    {{"CopartitionGroups", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::Subtopology::copartition_groups)>::kInfo, offsetof(StreamsGroupTopologyValue::Subtopology, copartition_groups)},
};
constinit const TypeInfo StreamsGroupTopologyValue::Subtopology::kType{TypeKind::structure, sizeof(StreamsGroupTopologyValue::Subtopology), kStreamsGroupTopologyValueSubtopologyFields, offsetof(StreamsGroupTopologyValue::Subtopology, unknown_tags)};

constexpr FieldInfo kStreamsGroupTopologyValueFields[] = {
    {{"Epoch", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::epoch)>::kInfo, offsetof(StreamsGroupTopologyValue, epoch)},
    {{"Subtopologies", {0, 0}}, TypeOf<decltype(StreamsGroupTopologyValue::subtopologies)>::kInfo, offsetof(StreamsGroupTopologyValue, subtopologies)},
};
constinit const TypeInfo StreamsGroupTopologyValue::kType{TypeKind::structure, sizeof(StreamsGroupTopologyValue), kStreamsGroupTopologyValueFields, offsetof(StreamsGroupTopologyValue, unknown_tags)};

}  // namespace hw::protocol
