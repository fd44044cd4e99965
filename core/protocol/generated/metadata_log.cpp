// Made by core/protocol/schema/generate.py from metadata_log.schema. Change that, not this.
#include "core/protocol/generated/metadata_log.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kRegisterBrokerRecordBrokerEndpointFields[] = {
    {{"Name", {0}}, TypeOf<decltype(RegisterBrokerRecord::BrokerEndpoint::name)>::kInfo, offsetof(RegisterBrokerRecord::BrokerEndpoint, name)},
    {{"Host", {0}}, TypeOf<decltype(RegisterBrokerRecord::BrokerEndpoint::host)>::kInfo, offsetof(RegisterBrokerRecord::BrokerEndpoint, host)},
    {{"Port", {0}}, TypeOf<decltype(RegisterBrokerRecord::BrokerEndpoint::port)>::kInfo, offsetof(RegisterBrokerRecord::BrokerEndpoint, port)},
    {{"SecurityProtocol", {0}}, TypeOf<decltype(RegisterBrokerRecord::BrokerEndpoint::security_protocol)>::kInfo, offsetof(RegisterBrokerRecord::BrokerEndpoint, security_protocol)},
};
constinit const TypeInfo RegisterBrokerRecord::BrokerEndpoint::kType{TypeKind::structure, sizeof(RegisterBrokerRecord::BrokerEndpoint), kRegisterBrokerRecordBrokerEndpointFields, offsetof(RegisterBrokerRecord::BrokerEndpoint, unknown_tags)};

constexpr FieldInfo kRegisterBrokerRecordBrokerFeatureFields[] = {
    {{"Name", {0}}, TypeOf<decltype(RegisterBrokerRecord::BrokerFeature::name)>::kInfo, offsetof(RegisterBrokerRecord::BrokerFeature, name)},
    {{"MinSupportedVersion", {0}}, TypeOf<decltype(RegisterBrokerRecord::BrokerFeature::min_supported_version)>::kInfo, offsetof(RegisterBrokerRecord::BrokerFeature, min_supported_version)},
    {{"MaxSupportedVersion", {0}}, TypeOf<decltype(RegisterBrokerRecord::BrokerFeature::max_supported_version)>::kInfo, offsetof(RegisterBrokerRecord::BrokerFeature, max_supported_version)},
};
constinit const TypeInfo RegisterBrokerRecord::BrokerFeature::kType{TypeKind::structure, sizeof(RegisterBrokerRecord::BrokerFeature), kRegisterBrokerRecordBrokerFeatureFields, offsetof(RegisterBrokerRecord::BrokerFeature, unknown_tags)};

constexpr FieldInfo kRegisterBrokerRecordFields[] = {
    {{"BrokerId", {0}}, TypeOf<decltype(RegisterBrokerRecord::broker_id)>::kInfo, offsetof(RegisterBrokerRecord, broker_id)},
    {{"IsMigratingZkBroker", {2}}, TypeOf<decltype(RegisterBrokerRecord::is_migrating_zk_broker)>::kInfo, offsetof(RegisterBrokerRecord, is_migrating_zk_broker)},
    {{"IncarnationId", {0}}, TypeOf<decltype(RegisterBrokerRecord::incarnation_id)>::kInfo, offsetof(RegisterBrokerRecord, incarnation_id)},
    {{"BrokerEpoch", {0}}, TypeOf<decltype(RegisterBrokerRecord::broker_epoch)>::kInfo, offsetof(RegisterBrokerRecord, broker_epoch)},
    {{"EndPoints", {0}}, TypeOf<decltype(RegisterBrokerRecord::end_points)>::kInfo, offsetof(RegisterBrokerRecord, end_points)},
    {{"Features", {0}}, TypeOf<decltype(RegisterBrokerRecord::features)>::kInfo, offsetof(RegisterBrokerRecord, features)},
    {{"Rack", {0}, {0}}, TypeOf<decltype(RegisterBrokerRecord::rack)>::kInfo, offsetof(RegisterBrokerRecord, rack)},
    {{"Fenced", {0}}, TypeOf<decltype(RegisterBrokerRecord::fenced)>::kInfo, offsetof(RegisterBrokerRecord, fenced)},
    {{"InControlledShutdown", {1}}, TypeOf<decltype(RegisterBrokerRecord::in_controlled_shutdown)>::kInfo, offsetof(RegisterBrokerRecord, in_controlled_shutdown)},
    {{"LogDirs", {3}, kNeverNull, 0}, TypeOf<decltype(RegisterBrokerRecord::log_dirs)>::kInfo, offsetof(RegisterBrokerRecord, log_dirs), [](const void* value) { return value_as<decltype(RegisterBrokerRecord::log_dirs)>(value).empty(); }},
    {{"CordonedLogDirs", {4}, {4}, 1}, TypeOf<decltype(RegisterBrokerRecord::cordoned_log_dirs)>::kInfo, offsetof(RegisterBrokerRecord, cordoned_log_dirs), [](const void* value) { return value_as<decltype(RegisterBrokerRecord::cordoned_log_dirs)>(value) == std::nullopt; }},
};
constinit const TypeInfo RegisterBrokerRecord::kType{TypeKind::structure, sizeof(RegisterBrokerRecord), kRegisterBrokerRecordFields, offsetof(RegisterBrokerRecord, unknown_tags)};

constexpr FieldInfo kUnregisterBrokerRecordFields[] = {
    {{"BrokerId", {0}}, TypeOf<decltype(UnregisterBrokerRecord::broker_id)>::kInfo, offsetof(UnregisterBrokerRecord, broker_id)},
    {{"BrokerEpoch", {0}}, TypeOf<decltype(UnregisterBrokerRecord::broker_epoch)>::kInfo, offsetof(UnregisterBrokerRecord, broker_epoch)},
};
constinit const TypeInfo UnregisterBrokerRecord::kType{TypeKind::structure, sizeof(UnregisterBrokerRecord), kUnregisterBrokerRecordFields, offsetof(UnregisterBrokerRecord, unknown_tags)};

constexpr FieldInfo kTopicRecordFields[] = {
    {{"Name", {0}}, TypeOf<decltype(TopicRecord::name)>::kInfo, offsetof(TopicRecord, name)},
    {{"TopicId", {0}}, TypeOf<decltype(TopicRecord::topic_id)>::kInfo, offsetof(TopicRecord, topic_id)},
};
constinit const TypeInfo TopicRecord::kType{TypeKind::structure, sizeof(TopicRecord), kTopicRecordFields, offsetof(TopicRecord, unknown_tags)};

constexpr FieldInfo kPartitionRecordFields[] = {
    {{"PartitionId", {0}}, TypeOf<decltype(PartitionRecord::partition_id)>::kInfo, offsetof(PartitionRecord, partition_id)},
    {{"TopicId", {0}}, TypeOf<decltype(PartitionRecord::topic_id)>::kInfo, offsetof(PartitionRecord, topic_id)},
    {{"Replicas", {0}}, TypeOf<decltype(PartitionRecord::replicas)>::kInfo, offsetof(PartitionRecord, replicas)},
    {{"Isr", {0}}, TypeOf<decltype(PartitionRecord::isr)>::kInfo, offsetof(PartitionRecord, isr)},
    {{"RemovingReplicas", {0}}, TypeOf<decltype(PartitionRecord::removing_replicas)>::kInfo, offsetof(PartitionRecord, removing_replicas)},
    {{"AddingReplicas", {0}}, TypeOf<decltype(PartitionRecord::adding_replicas)>::kInfo, offsetof(PartitionRecord, adding_replicas)},
    {{"Leader", {0}}, TypeOf<decltype(PartitionRecord::leader)>::kInfo, offsetof(PartitionRecord, leader)},
    {{"LeaderRecoveryState", {0}, kNeverNull, 0}, TypeOf<decltype(PartitionRecord::leader_recovery_state)>::kInfo, offsetof(PartitionRecord, leader_recovery_state), [](const void* value) { return value_as<decltype(PartitionRecord::leader_recovery_state)>(value) == decltype(PartitionRecord::leader_recovery_state){0}; }},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(PartitionRecord::leader_epoch)>::kInfo, offsetof(PartitionRecord, leader_epoch)},
    {{"PartitionEpoch", {0}}, TypeOf<decltype(PartitionRecord::partition_epoch)>::kInfo, offsetof(PartitionRecord, partition_epoch)},
    {{"Directories", {1}}, TypeOf<decltype(PartitionRecord::directories)>::kInfo, offsetof(PartitionRecord, directories)},
    {{"EligibleLeaderReplicas", {2}, {2}, 1}, TypeOf<decltype(PartitionRecord::eligible_leader_replicas)>::kInfo, offsetof(PartitionRecord, eligible_leader_replicas), [](const void* value) { return value_as<decltype(PartitionRecord::eligible_leader_replicas)>(value) == std::nullopt; }},
    {{"LastKnownElr", {2}, {2}, 2}, TypeOf<decltype(PartitionRecord::last_known_elr)>::kInfo, offsetof(PartitionRecord, last_known_elr), [](const void* value) { return value_as<decltype(PartitionRecord::last_known_elr)>(value) == std::nullopt; }},
};
constinit const TypeInfo PartitionRecord::kType{TypeKind::structure, sizeof(PartitionRecord), kPartitionRecordFields, offsetof(PartitionRecord, unknown_tags)};

constexpr FieldInfo kConfigRecordFields[] = {
    {{"ResourceType", {0}}, TypeOf<decltype(ConfigRecord::resource_type)>::kInfo, offsetof(ConfigRecord, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(ConfigRecord::resource_name)>::kInfo, offsetof(ConfigRecord, resource_name)},
    {{"Name", {0}}, TypeOf<decltype(ConfigRecord::name)>::kInfo, offsetof(ConfigRecord, name)},
    {{"Value", {0}, {0}}, TypeOf<decltype(ConfigRecord::value)>::kInfo, offsetof(ConfigRecord, value)},
};
constinit const TypeInfo ConfigRecord::kType{TypeKind::structure, sizeof(ConfigRecord), kConfigRecordFields, offsetof(ConfigRecord, unknown_tags)};

constexpr FieldInfo kPartitionChangeRecordFields[] = {
    {{"PartitionId", {0}}, TypeOf<decltype(PartitionChangeRecord::partition_id)>::kInfo, offsetof(PartitionChangeRecord, partition_id)},
    {{"TopicId", {0}}, TypeOf<decltype(PartitionChangeRecord::topic_id)>::kInfo, offsetof(PartitionChangeRecord, topic_id)},
    {{"Isr", {0}, {0}, 0}, TypeOf<decltype(PartitionChangeRecord::isr)>::kInfo, offsetof(PartitionChangeRecord, isr), [](const void* value) { return value_as<decltype(PartitionChangeRecord::isr)>(value) == std::nullopt; }},
    {{"Leader", {0}, kNeverNull, 1}, TypeOf<decltype(PartitionChangeRecord::leader)>::kInfo, offsetof(PartitionChangeRecord, leader), [](const void* value) { return value_as<decltype(PartitionChangeRecord::leader)>(value) == decltype(PartitionChangeRecord::leader){-2}; }},
    {{"Replicas", {0}, {0}, 2}, TypeOf<decltype(PartitionChangeRecord::replicas)>::kInfo, offsetof(PartitionChangeRecord, replicas), [](const void* value) { return value_as<decltype(PartitionChangeRecord::replicas)>(value) == std::nullopt; }},
    {{"RemovingReplicas", {0}, {0}, 3}, TypeOf<decltype(PartitionChangeRecord::removing_replicas)>::kInfo, offsetof(PartitionChangeRecord, removing_replicas), [](const void* value) { return value_as<decltype(PartitionChangeRecord::removing_replicas)>(value) == std::nullopt; }},
    {{"AddingReplicas", {0}, {0}, 4}, TypeOf<decltype(PartitionChangeRecord::adding_replicas)>::kInfo, offsetof(PartitionChangeRecord, adding_replicas), [](const void* value) { return value_as<decltype(PartitionChangeRecord::adding_replicas)>(value) == std::nullopt; }},
    {{"LeaderRecoveryState", {0}, kNeverNull, 5}, TypeOf<decltype(PartitionChangeRecord::leader_recovery_state)>::kInfo, offsetof(PartitionChangeRecord, leader_recovery_state), [](const void* value) { return value_as<decltype(PartitionChangeRecord::leader_recovery_state)>(value) == decltype(PartitionChangeRecord::leader_recovery_state){-1}; }},
    {{"Directories", {1}, {1}, 8}, TypeOf<decltype(PartitionChangeRecord::directories)>::kInfo, offsetof(PartitionChangeRecord, directories), [](const void* value) { return value_as<decltype(PartitionChangeRecord::directories)>(value) == std::nullopt; }},
    {{"EligibleLeaderReplicas", {2}, {2}, 6}, TypeOf<decltype(PartitionChangeRecord::eligible_leader_replicas)>::kInfo, offsetof(PartitionChangeRecord, eligible_leader_replicas), [](const void* value) { return value_as<decltype(PartitionChangeRecord::eligible_leader_replicas)>(value) == std::nullopt; }},
    {{"LastKnownElr", {2}, {2}, 7}, TypeOf<decltype(PartitionChangeRecord::last_known_elr)>::kInfo, offsetof(PartitionChangeRecord, last_known_elr), [](const void* value) { return value_as<decltype(PartitionChangeRecord::last_known_elr)>(value) == std::nullopt; }},
};
constinit const TypeInfo PartitionChangeRecord::kType{TypeKind::structure, sizeof(PartitionChangeRecord), kPartitionChangeRecordFields, offsetof(PartitionChangeRecord, unknown_tags)};

constexpr FieldInfo kFenceBrokerRecordFields[] = {
    {{"Id", {0}}, TypeOf<decltype(FenceBrokerRecord::id)>::kInfo, offsetof(FenceBrokerRecord, id)},
    {{"Epoch", {0}}, TypeOf<decltype(FenceBrokerRecord::epoch)>::kInfo, offsetof(FenceBrokerRecord, epoch)},
};
constinit const TypeInfo FenceBrokerRecord::kType{TypeKind::structure, sizeof(FenceBrokerRecord), kFenceBrokerRecordFields, offsetof(FenceBrokerRecord, unknown_tags)};

constexpr FieldInfo kUnfenceBrokerRecordFields[] = {
    {{"Id", {0}}, TypeOf<decltype(UnfenceBrokerRecord::id)>::kInfo, offsetof(UnfenceBrokerRecord, id)},
    {{"Epoch", {0}}, TypeOf<decltype(UnfenceBrokerRecord::epoch)>::kInfo, offsetof(UnfenceBrokerRecord, epoch)},
};
constinit const TypeInfo UnfenceBrokerRecord::kType{TypeKind::structure, sizeof(UnfenceBrokerRecord), kUnfenceBrokerRecordFields, offsetof(UnfenceBrokerRecord, unknown_tags)};

constexpr FieldInfo kRemoveTopicRecordFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(RemoveTopicRecord::topic_id)>::kInfo, offsetof(RemoveTopicRecord, topic_id)},
};
constinit const TypeInfo RemoveTopicRecord::kType{TypeKind::structure, sizeof(RemoveTopicRecord), kRemoveTopicRecordFields, offsetof(RemoveTopicRecord, unknown_tags)};

constexpr FieldInfo kFeatureLevelRecordFields[] = {
    {{"Name", {0}}, TypeOf<decltype(FeatureLevelRecord::name)>::kInfo, offsetof(FeatureLevelRecord, name)},
    {{"FeatureLevel", {0}}, TypeOf<decltype(FeatureLevelRecord::feature_level)>::kInfo, offsetof(FeatureLevelRecord, feature_level)},
};
constinit const TypeInfo FeatureLevelRecord::kType{TypeKind::structure, sizeof(FeatureLevelRecord), kFeatureLevelRecordFields, offsetof(FeatureLevelRecord, unknown_tags)};

constexpr FieldInfo kBrokerRegistrationChangeRecordFields[] = {
    {{"BrokerId", {0}}, TypeOf<decltype(BrokerRegistrationChangeRecord::broker_id)>::kInfo, offsetof(BrokerRegistrationChangeRecord, broker_id)},
    {{"BrokerEpoch", {0}}, TypeOf<decltype(BrokerRegistrationChangeRecord::broker_epoch)>::kInfo, offsetof(BrokerRegistrationChangeRecord, broker_epoch)},
    {{"Fenced", {0}, kNeverNull, 0}, TypeOf<decltype(BrokerRegistrationChangeRecord::fenced)>::kInfo, offsetof(BrokerRegistrationChangeRecord, fenced), [](const void* value) { return value_as<decltype(BrokerRegistrationChangeRecord::fenced)>(value) == decltype(BrokerRegistrationChangeRecord::fenced){0}; }},
    {{"InControlledShutdown", {1}, kNeverNull, 1}, TypeOf<decltype(BrokerRegistrationChangeRecord::in_controlled_shutdown)>::kInfo, offsetof(BrokerRegistrationChangeRecord, in_controlled_shutdown), [](const void* value) { return value_as<decltype(BrokerRegistrationChangeRecord::in_controlled_shutdown)>(value) == decltype(BrokerRegistrationChangeRecord::in_controlled_shutdown){0}; }},
    {{"LogDirs", {2}, kNeverNull, 2}, TypeOf<decltype(BrokerRegistrationChangeRecord::log_dirs)>::kInfo, offsetof(BrokerRegistrationChangeRecord, log_dirs), [](const void* value) { return value_as<decltype(BrokerRegistrationChangeRecord::log_dirs)>(value).empty(); }},
    {{"CordonedLogDirs", {3}, {3}, 3}, TypeOf<decltype(BrokerRegistrationChangeRecord::cordoned_log_dirs)>::kInfo, offsetof(BrokerRegistrationChangeRecord, cordoned_log_dirs), [](const void* value) { return value_as<decltype(BrokerRegistrationChangeRecord::cordoned_log_dirs)>(value) == std::nullopt; }},
};
constinit const TypeInfo BrokerRegistrationChangeRecord::kType{TypeKind::structure, sizeof(BrokerRegistrationChangeRecord), kBrokerRegistrationChangeRecordFields, offsetof(BrokerRegistrationChangeRecord, unknown_tags)};

constexpr FieldInfo kClearElrRecordFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(ClearElrRecord::topic_name)>::kInfo, offsetof(ClearElrRecord, topic_name)},
};
constinit const TypeInfo ClearElrRecord::kType{TypeKind::structure, sizeof(ClearElrRecord), kClearElrRecordFields, offsetof(ClearElrRecord, unknown_tags)};

}  // namespace hw::protocol
