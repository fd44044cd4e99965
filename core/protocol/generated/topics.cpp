// Made by core/protocol/schema/generate.py from topics.schema. Change that, not this.
#include "core/protocol/generated/topics.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kCreateTopicsRequestTopicAssignmentFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::Assignment::partition_index)>::kInfo, offsetof(CreateTopicsRequest::Topic::Assignment, partition_index)},
    {{"BrokerIds", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::Assignment::broker_ids)>::kInfo, offsetof(CreateTopicsRequest::Topic::Assignment, broker_ids)},
};
constinit const TypeInfo CreateTopicsRequest::Topic::Assignment::kType{TypeKind::structure, sizeof(CreateTopicsRequest::Topic::Assignment), kCreateTopicsRequestTopicAssignmentFields, offsetof(CreateTopicsRequest::Topic::Assignment, unknown_tags)};

constexpr FieldInfo kCreateTopicsRequestTopicConfigFields[] = {
    {{"Name", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::Config::name)>::kInfo, offsetof(CreateTopicsRequest::Topic::Config, name)},
    {{"Value", {0}, {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::Config::value)>::kInfo, offsetof(CreateTopicsRequest::Topic::Config, value)},
};
constinit const TypeInfo CreateTopicsRequest::Topic::Config::kType{TypeKind::structure, sizeof(CreateTopicsRequest::Topic::Config), kCreateTopicsRequestTopicConfigFields, offsetof(CreateTopicsRequest::Topic::Config, unknown_tags)};

constexpr FieldInfo kCreateTopicsRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::name)>::kInfo, offsetof(CreateTopicsRequest::Topic, name)},
    {{"NumPartitions", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::num_partitions)>::kInfo, offsetof(CreateTopicsRequest::Topic, num_partitions)},
    {{"ReplicationFactor", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::replication_factor)>::kInfo, offsetof(CreateTopicsRequest::Topic, replication_factor)},
    {{"Assignments", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::assignments)>::kInfo, offsetof(CreateTopicsRequest::Topic, assignments)},
    {{"Configs", {0}}, TypeOf<decltype(CreateTopicsRequest::Topic::configs)>::kInfo, offsetof(CreateTopicsRequest::Topic, configs)},
};
constinit const TypeInfo CreateTopicsRequest::Topic::kType{TypeKind::structure, sizeof(CreateTopicsRequest::Topic), kCreateTopicsRequestTopicFields, offsetof(CreateTopicsRequest::Topic, unknown_tags)};

constexpr FieldInfo kCreateTopicsRequestFields[] = {
    {{"Topics", {0}}, TypeOf<decltype(CreateTopicsRequest::topics)>::kInfo, offsetof(CreateTopicsRequest, topics)},
    {{"timeoutMs", {0}}, TypeOf<decltype(CreateTopicsRequest::timeout_ms)>::kInfo, offsetof(CreateTopicsRequest, timeout_ms)},
    {{"validateOnly", {1}}, TypeOf<decltype(CreateTopicsRequest::validate_only)>::kInfo, offsetof(CreateTopicsRequest, validate_only)},
};
constinit const TypeInfo CreateTopicsRequest::kType{TypeKind::structure, sizeof(CreateTopicsRequest), kCreateTopicsRequestFields, offsetof(CreateTopicsRequest, unknown_tags)};

constexpr FieldInfo kCreateTopicsResponseTopicConfigFields[] = {
    {{"Name", {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::Config::name)>::kInfo, offsetof(CreateTopicsResponse::Topic::Config, name)},
    {{"Value", {5}, {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::Config::value)>::kInfo, offsetof(CreateTopicsResponse::Topic::Config, value)},
    {{"ReadOnly", {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::Config::read_only)>::kInfo, offsetof(CreateTopicsResponse::Topic::Config, read_only)},
    {{"ConfigSource", {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::Config::config_source)>::kInfo, offsetof(CreateTopicsResponse::Topic::Config, config_source)},
    {{"IsSensitive", {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::Config::is_sensitive)>::kInfo, offsetof(CreateTopicsResponse::Topic::Config, is_sensitive)},
};
constinit const TypeInfo CreateTopicsResponse::Topic::Config::kType{TypeKind::structure, sizeof(CreateTopicsResponse::Topic::Config), kCreateTopicsResponseTopicConfigFields, offsetof(CreateTopicsResponse::Topic::Config, unknown_tags)};

constexpr FieldInfo kCreateTopicsResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(CreateTopicsResponse::Topic::name)>::kInfo, offsetof(CreateTopicsResponse::Topic, name)},
    {{"TopicId", {7}}, TypeOf<decltype(CreateTopicsResponse::Topic::topic_id)>::kInfo, offsetof(CreateTopicsResponse::Topic, topic_id)},
    {{"ErrorCode", {0}}, TypeOf<decltype(CreateTopicsResponse::Topic::error_code)>::kInfo, offsetof(CreateTopicsResponse::Topic, error_code)},
    {{"ErrorMessage", {1}, {0}}, TypeOf<decltype(CreateTopicsResponse::Topic::error_message)>::kInfo, offsetof(CreateTopicsResponse::Topic, error_message)},
    {{"TopicConfigErrorCode", {5}, kNeverNull, 0}, TypeOf<decltype(CreateTopicsResponse::Topic::topic_config_error_code)>::kInfo, offsetof(CreateTopicsResponse::Topic, topic_config_error_code), [](const void* value) { return value_as<decltype(CreateTopicsResponse::Topic::topic_config_error_code)>(value) == decltype(CreateTopicsResponse::Topic::topic_config_error_code){0}; }},
    {{"NumPartitions", {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::num_partitions)>::kInfo, offsetof(CreateTopicsResponse::Topic, num_partitions)},
    {{"ReplicationFactor", {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::replication_factor)>::kInfo, offsetof(CreateTopicsResponse::Topic, replication_factor)},
    {{"Configs", {5}, {5}}, TypeOf<decltype(CreateTopicsResponse::Topic::configs)>::kInfo, offsetof(CreateTopicsResponse::Topic, configs)},
};
constinit const TypeInfo CreateTopicsResponse::Topic::kType{TypeKind::structure, sizeof(CreateTopicsResponse::Topic), kCreateTopicsResponseTopicFields, offsetof(CreateTopicsResponse::Topic, unknown_tags)};

constexpr FieldInfo kCreateTopicsResponseFields[] = {
    {{"ThrottleTimeMs", {2}}, TypeOf<decltype(CreateTopicsResponse::throttle_time_ms)>::kInfo, offsetof(CreateTopicsResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(CreateTopicsResponse::topics)>::kInfo, offsetof(CreateTopicsResponse, topics)},
};
constinit const TypeInfo CreateTopicsResponse::kType{TypeKind::structure, sizeof(CreateTopicsResponse), kCreateTopicsResponseFields, offsetof(CreateTopicsResponse, unknown_tags)};

constexpr FieldInfo kDeleteTopicsRequestTopicFields[] = {
    {{"Name", {6}, {6}}, TypeOf<decltype(DeleteTopicsRequest::Topic::name)>::kInfo, offsetof(DeleteTopicsRequest::Topic, name)},
    {{"TopicId", {6}}, TypeOf<decltype(DeleteTopicsRequest::Topic::topic_id)>::kInfo, offsetof(DeleteTopicsRequest::Topic, topic_id)},
};
constinit const TypeInfo DeleteTopicsRequest::Topic::kType{TypeKind::structure, sizeof(DeleteTopicsRequest::Topic), kDeleteTopicsRequestTopicFields, offsetof(DeleteTopicsRequest::Topic, unknown_tags)};

constexpr FieldInfo kDeleteTopicsRequestFields[] = {
    {{"Topics", {6}}, TypeOf<decltype(DeleteTopicsRequest::topics)>::kInfo, offsetof(DeleteTopicsRequest, topics)},
    {{"TopicNames", {0, 5}}, TypeOf<decltype(DeleteTopicsRequest::topic_names)>::kInfo, offsetof(DeleteTopicsRequest, topic_names)},
    {{"TimeoutMs", {0}}, TypeOf<decltype(DeleteTopicsRequest::timeout_ms)>::kInfo, offsetof(DeleteTopicsRequest, timeout_ms)},
};
constinit const TypeInfo DeleteTopicsRequest::kType{TypeKind::structure, sizeof(DeleteTopicsRequest), kDeleteTopicsRequestFields, offsetof(DeleteTopicsRequest, unknown_tags)};

constexpr FieldInfo kDeleteTopicsResponseTopicFields[] = {
    {{"Name", {0}, {6}}, TypeOf<decltype(DeleteTopicsResponse::Topic::name)>::kInfo, offsetof(DeleteTopicsResponse::Topic, name)},
    {{"TopicId", {6}}, TypeOf<decltype(DeleteTopicsResponse::Topic::topic_id)>::kInfo, offsetof(DeleteTopicsResponse::Topic, topic_id)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteTopicsResponse::Topic::error_code)>::kInfo, offsetof(DeleteTopicsResponse::Topic, error_code)},
    {{"ErrorMessage", {5}, {5}}, TypeOf<decltype(DeleteTopicsResponse::Topic::error_message)>::kInfo, offsetof(DeleteTopicsResponse::Topic, error_message)},
};
constinit const TypeInfo DeleteTopicsResponse::Topic::kType{TypeKind::structure, sizeof(DeleteTopicsResponse::Topic), kDeleteTopicsResponseTopicFields, offsetof(DeleteTopicsResponse::Topic, unknown_tags)};

constexpr FieldInfo kDeleteTopicsResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(DeleteTopicsResponse::throttle_time_ms)>::kInfo, offsetof(DeleteTopicsResponse, throttle_time_ms)},
    {{"Responses", {0}}, TypeOf<decltype(DeleteTopicsResponse::responses)>::kInfo, offsetof(DeleteTopicsResponse, responses)},
};
constinit const TypeInfo DeleteTopicsResponse::kType{TypeKind::structure, sizeof(DeleteTopicsResponse), kDeleteTopicsResponseFields, offsetof(DeleteTopicsResponse, unknown_tags)};

constexpr FieldInfo kCreatePartitionsRequestTopicAssignmentFields[] = {
    {{"BrokerIds", {0}}, TypeOf<decltype(CreatePartitionsRequest::Topic::Assignment::broker_ids)>::kInfo, offsetof(CreatePartitionsRequest::Topic::Assignment, broker_ids)},
};
constinit const TypeInfo CreatePartitionsRequest::Topic::Assignment::kType{TypeKind::structure, sizeof(CreatePartitionsRequest::Topic::Assignment), kCreatePartitionsRequestTopicAssignmentFields, offsetof(CreatePartitionsRequest::Topic::Assignment, unknown_tags)};

constexpr FieldInfo kCreatePartitionsRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(CreatePartitionsRequest::Topic::name)>::kInfo, offsetof(CreatePartitionsRequest::Topic, name)},
    {{"Count", {0}}, TypeOf<decltype(CreatePartitionsRequest::Topic::count)>::kInfo, offsetof(CreatePartitionsRequest::Topic, count)},
    {{"Assignments", {0}, {0}}, TypeOf<decltype(CreatePartitionsRequest::Topic::assignments)>::kInfo, offsetof(CreatePartitionsRequest::Topic, assignments)},
};
constinit const TypeInfo CreatePartitionsRequest::Topic::kType{TypeKind::structure, sizeof(CreatePartitionsRequest::Topic), kCreatePartitionsRequestTopicFields, offsetof(CreatePartitionsRequest::Topic, unknown_tags)};

constexpr FieldInfo kCreatePartitionsRequestFields[] = {
    {{"Topics", {0}}, TypeOf<decltype(CreatePartitionsRequest::topics)>::kInfo, offsetof(CreatePartitionsRequest, topics)},
    {{"TimeoutMs", {0}}, TypeOf<decltype(CreatePartitionsRequest::timeout_ms)>::kInfo, offsetof(CreatePartitionsRequest, timeout_ms)},
    {{"ValidateOnly", {0}}, TypeOf<decltype(CreatePartitionsRequest::validate_only)>::kInfo, offsetof(CreatePartitionsRequest, validate_only)},
};
constinit const TypeInfo CreatePartitionsRequest::kType{TypeKind::structure, sizeof(CreatePartitionsRequest), kCreatePartitionsRequestFields, offsetof(CreatePartitionsRequest, unknown_tags)};

constexpr FieldInfo kCreatePartitionsResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(CreatePartitionsResponse::Topic::name)>::kInfo, offsetof(CreatePartitionsResponse::Topic, name)},
    {{"ErrorCode", {0}}, TypeOf<decltype(CreatePartitionsResponse::Topic::error_code)>::kInfo, offsetof(CreatePartitionsResponse::Topic, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(CreatePartitionsResponse::Topic::error_message)>::kInfo, offsetof(CreatePartitionsResponse::Topic, error_message)},
};
constinit const TypeInfo CreatePartitionsResponse::Topic::kType{TypeKind::structure, sizeof(CreatePartitionsResponse::Topic), kCreatePartitionsResponseTopicFields, offsetof(CreatePartitionsResponse::Topic, unknown_tags)};

constexpr FieldInfo kCreatePartitionsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(CreatePartitionsResponse::throttle_time_ms)>::kInfo, offsetof(CreatePartitionsResponse, throttle_time_ms)},
    {{"Results", {0}}, TypeOf<decltype(CreatePartitionsResponse::results)>::kInfo, offsetof(CreatePartitionsResponse, results)},
};
constinit const TypeInfo CreatePartitionsResponse::kType{TypeKind::structure, sizeof(CreatePartitionsResponse), kCreatePartitionsResponseFields, offsetof(CreatePartitionsResponse, unknown_tags)};

constexpr FieldInfo kElectLeadersRequestElectTopicFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(ElectLeadersRequest::ElectTopic::topic)>::kInfo, offsetof(ElectLeadersRequest::ElectTopic, topic)},
    {{"Partitions", {0}}, TypeOf<decltype(ElectLeadersRequest::ElectTopic::partitions)>::kInfo, offsetof(ElectLeadersRequest::ElectTopic, partitions)},
};
constinit const TypeInfo ElectLeadersRequest::ElectTopic::kType{TypeKind::structure, sizeof(ElectLeadersRequest::ElectTopic), kElectLeadersRequestElectTopicFields, offsetof(ElectLeadersRequest::ElectTopic, unknown_tags)};

constexpr FieldInfo kElectLeadersRequestFields[] = {
    {{"ElectionType", {1}}, TypeOf<decltype(ElectLeadersRequest::election_type)>::kInfo, offsetof(ElectLeadersRequest, election_type)},
    {{"TopicPartitions", {0}, {0}}, TypeOf<decltype(ElectLeadersRequest::topic_partitions)>::kInfo, offsetof(ElectLeadersRequest, topic_partitions)},
    {{"TimeoutMs", {0}}, TypeOf<decltype(ElectLeadersRequest::timeout_ms)>::kInfo, offsetof(ElectLeadersRequest, timeout_ms)},
};
constinit const TypeInfo ElectLeadersRequest::kType{TypeKind::structure, sizeof(ElectLeadersRequest), kElectLeadersRequestFields, offsetof(ElectLeadersRequest, unknown_tags)};

constexpr FieldInfo kElectLeadersResponseElectTopicPartitionFields[] = {
    {{"PartitionId", {0}}, TypeOf<decltype(ElectLeadersResponse::ElectTopic::Partition::partition_id)>::kInfo, offsetof(ElectLeadersResponse::ElectTopic::Partition, partition_id)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ElectLeadersResponse::ElectTopic::Partition::error_code)>::kInfo, offsetof(ElectLeadersResponse::ElectTopic::Partition, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ElectLeadersResponse::ElectTopic::Partition::error_message)>::kInfo, offsetof(ElectLeadersResponse::ElectTopic::Partition, error_message)},
};
constinit const TypeInfo ElectLeadersResponse::ElectTopic::Partition::kType{TypeKind::structure, sizeof(ElectLeadersResponse::ElectTopic::Partition), kElectLeadersResponseElectTopicPartitionFields, offsetof(ElectLeadersResponse::ElectTopic::Partition, unknown_tags)};

constexpr FieldInfo kElectLeadersResponseElectTopicFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(ElectLeadersResponse::ElectTopic::topic)>::kInfo, offsetof(ElectLeadersResponse::ElectTopic, topic)},
    {{"PartitionResult", {0}}, TypeOf<decltype(ElectLeadersResponse::ElectTopic::partition_result)>::kInfo, offsetof(ElectLeadersResponse::ElectTopic, partition_result)},
};
constinit const TypeInfo ElectLeadersResponse::ElectTopic::kType{TypeKind::structure, sizeof(ElectLeadersResponse::ElectTopic), kElectLeadersResponseElectTopicFields, offsetof(ElectLeadersResponse::ElectTopic, unknown_tags)};

constexpr FieldInfo kElectLeadersResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ElectLeadersResponse::throttle_time_ms)>::kInfo, offsetof(ElectLeadersResponse, throttle_time_ms)},
    {{"ErrorCode", {1}}, TypeOf<decltype(ElectLeadersResponse::error_code)>::kInfo, offsetof(ElectLeadersResponse, error_code)},
    {{"ReplicaElectionResults", {0}}, TypeOf<decltype(ElectLeadersResponse::replica_election_results)>::kInfo, offsetof(ElectLeadersResponse, replica_election_results)},
};
constinit const TypeInfo ElectLeadersResponse::kType{TypeKind::structure, sizeof(ElectLeadersResponse), kElectLeadersResponseFields, offsetof(ElectLeadersResponse, unknown_tags)};

constexpr FieldInfo kAlterPartitionReassignmentsRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(AlterPartitionReassignmentsRequest::Topic::Partition::partition_index)>::kInfo, offsetof(AlterPartitionReassignmentsRequest::Topic::Partition, partition_index)},
    {{"Replicas", {0}, {0}}, TypeOf<decltype(AlterPartitionReassignmentsRequest::Topic::Partition::replicas)>::kInfo, offsetof(AlterPartitionReassignmentsRequest::Topic::Partition, replicas)},
};
constinit const TypeInfo AlterPartitionReassignmentsRequest::Topic::Partition::kType{TypeKind::structure, sizeof(AlterPartitionReassignmentsRequest::Topic::Partition), kAlterPartitionReassignmentsRequestTopicPartitionFields, offsetof(AlterPartitionReassignmentsRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kAlterPartitionReassignmentsRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(AlterPartitionReassignmentsRequest::Topic::name)>::kInfo, offsetof(AlterPartitionReassignmentsRequest::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(AlterPartitionReassignmentsRequest::Topic::partitions)>::kInfo, offsetof(AlterPartitionReassignmentsRequest::Topic, partitions)},
};
constinit const TypeInfo AlterPartitionReassignmentsRequest::Topic::kType{TypeKind::structure, sizeof(AlterPartitionReassignmentsRequest::Topic), kAlterPartitionReassignmentsRequestTopicFields, offsetof(AlterPartitionReassignmentsRequest::Topic, unknown_tags)};

constexpr FieldInfo kAlterPartitionReassignmentsRequestFields[] = {
    {{"TimeoutMs", {0}}, TypeOf<decltype(AlterPartitionReassignmentsRequest::timeout_ms)>::kInfo, offsetof(AlterPartitionReassignmentsRequest, timeout_ms)},
    {{"AllowReplicationFactorChange", {1}}, TypeOf<decltype(AlterPartitionReassignmentsRequest::allow_replication_factor_change)>::kInfo, offsetof(AlterPartitionReassignmentsRequest, allow_replication_factor_change)},
    {{"Topics", {0}}, TypeOf<decltype(AlterPartitionReassignmentsRequest::topics)>::kInfo, offsetof(AlterPartitionReassignmentsRequest, topics)},
};
constinit const TypeInfo AlterPartitionReassignmentsRequest::kType{TypeKind::structure, sizeof(AlterPartitionReassignmentsRequest), kAlterPartitionReassignmentsRequestFields, offsetof(AlterPartitionReassignmentsRequest, unknown_tags)};

constexpr FieldInfo kAlterPartitionReassignmentsResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::Topic::Partition::partition_index)>::kInfo, offsetof(AlterPartitionReassignmentsResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::Topic::Partition::error_code)>::kInfo, offsetof(AlterPartitionReassignmentsResponse::Topic::Partition, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::Topic::Partition::error_message)>::kInfo, offsetof(AlterPartitionReassignmentsResponse::Topic::Partition, error_message)},
};
constinit const TypeInfo AlterPartitionReassignmentsResponse::Topic::Partition::kType{TypeKind::structure, sizeof(AlterPartitionReassignmentsResponse::Topic::Partition), kAlterPartitionReassignmentsResponseTopicPartitionFields, offsetof(AlterPartitionReassignmentsResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kAlterPartitionReassignmentsResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::Topic::name)>::kInfo, offsetof(AlterPartitionReassignmentsResponse::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::Topic::partitions)>::kInfo, offsetof(AlterPartitionReassignmentsResponse::Topic, partitions)},
};
constinit const TypeInfo AlterPartitionReassignmentsResponse::Topic::kType{TypeKind::structure, sizeof(AlterPartitionReassignmentsResponse::Topic), kAlterPartitionReassignmentsResponseTopicFields, offsetof(AlterPartitionReassignmentsResponse::Topic, unknown_tags)};

constexpr FieldInfo kAlterPartitionReassignmentsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::throttle_time_ms)>::kInfo, offsetof(AlterPartitionReassignmentsResponse, throttle_time_ms)},
    {{"AllowReplicationFactorChange", {1}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::allow_replication_factor_change)>::kInfo, offsetof(AlterPartitionReassignmentsResponse, allow_replication_factor_change)},
    {{"ErrorCode", {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::error_code)>::kInfo, offsetof(AlterPartitionReassignmentsResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::error_message)>::kInfo, offsetof(AlterPartitionReassignmentsResponse, error_message)},
    {{"Responses", {0}}, TypeOf<decltype(AlterPartitionReassignmentsResponse::responses)>::kInfo, offsetof(AlterPartitionReassignmentsResponse, responses)},
};
constinit const TypeInfo AlterPartitionReassignmentsResponse::kType{TypeKind::structure, sizeof(AlterPartitionReassignmentsResponse), kAlterPartitionReassignmentsResponseFields, offsetof(AlterPartitionReassignmentsResponse, unknown_tags)};

constexpr FieldInfo kListPartitionReassignmentsRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(ListPartitionReassignmentsRequest::Topic::name)>::kInfo, offsetof(ListPartitionReassignmentsRequest::Topic, name)},
    {{"PartitionIndexes", {0}}, TypeOf<decltype(ListPartitionReassignmentsRequest::Topic::partition_indexes)>::kInfo, offsetof(ListPartitionReassignmentsRequest::Topic, partition_indexes)},
};
constinit const TypeInfo ListPartitionReassignmentsRequest::Topic::kType{TypeKind::structure, sizeof(ListPartitionReassignmentsRequest::Topic), kListPartitionReassignmentsRequestTopicFields, offsetof(ListPartitionReassignmentsRequest::Topic, unknown_tags)};

constexpr FieldInfo kListPartitionReassignmentsRequestFields[] = {
    {{"TimeoutMs", {0}}, TypeOf<decltype(ListPartitionReassignmentsRequest::timeout_ms)>::kInfo, offsetof(ListPartitionReassignmentsRequest, timeout_ms)},
    {{"Topics", {0}, {0}}, TypeOf<decltype(ListPartitionReassignmentsRequest::topics)>::kInfo, offsetof(ListPartitionReassignmentsRequest, topics)},
};
constinit const TypeInfo ListPartitionReassignmentsRequest::kType{TypeKind::structure, sizeof(ListPartitionReassignmentsRequest), kListPartitionReassignmentsRequestFields, offsetof(ListPartitionReassignmentsRequest, unknown_tags)};

constexpr FieldInfo kListPartitionReassignmentsResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::Topic::Partition::partition_index)>::kInfo, offsetof(ListPartitionReassignmentsResponse::Topic::Partition, partition_index)},
    {{"Replicas", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::Topic::Partition::replicas)>::kInfo, offsetof(ListPartitionReassignmentsResponse::Topic::Partition, replicas)},
    {{"AddingReplicas", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::Topic::Partition::adding_replicas)>::kInfo, offsetof(ListPartitionReassignmentsResponse::Topic::Partition, adding_replicas)},
    {{"RemovingReplicas", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::Topic::Partition::removing_replicas)>::kInfo, offsetof(ListPartitionReassignmentsResponse::Topic::Partition, removing_replicas)},
};
constinit const TypeInfo ListPartitionReassignmentsResponse::Topic::Partition::kType{TypeKind::structure, sizeof(ListPartitionReassignmentsResponse::Topic::Partition), kListPartitionReassignmentsResponseTopicPartitionFields, offsetof(ListPartitionReassignmentsResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kListPartitionReassignmentsResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::Topic::name)>::kInfo, offsetof(ListPartitionReassignmentsResponse::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::Topic::partitions)>::kInfo, offsetof(ListPartitionReassignmentsResponse::Topic, partitions)},
};
constinit const TypeInfo ListPartitionReassignmentsResponse::Topic::kType{TypeKind::structure, sizeof(ListPartitionReassignmentsResponse::Topic), kListPartitionReassignmentsResponseTopicFields, offsetof(ListPartitionReassignmentsResponse::Topic, unknown_tags)};

constexpr FieldInfo kListPartitionReassignmentsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::throttle_time_ms)>::kInfo, offsetof(ListPartitionReassignmentsResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::error_code)>::kInfo, offsetof(ListPartitionReassignmentsResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::error_message)>::kInfo, offsetof(ListPartitionReassignmentsResponse, error_message)},
    {{"Topics", {0}}, TypeOf<decltype(ListPartitionReassignmentsResponse::topics)>::kInfo, offsetof(ListPartitionReassignmentsResponse, topics)},
};
constinit const TypeInfo ListPartitionReassignmentsResponse::kType{TypeKind::structure, sizeof(ListPartitionReassignmentsResponse), kListPartitionReassignmentsResponseFields, offsetof(ListPartitionReassignmentsResponse, unknown_tags)};

}  // namespace hw::protocol
