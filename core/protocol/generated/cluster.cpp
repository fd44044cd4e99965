// Made by core/protocol/schema/generate.py from cluster.schema. Change that, not this.
#include "core/protocol/generated/cluster.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kMetadataRequestTopicFields[] = {
    {{"TopicId", {10}}, TypeOf<decltype(MetadataRequest::Topic::topic_id)>::kInfo, offsetof(MetadataRequest::Topic, topic_id)},
    {{"Name", {0}, {10}}, TypeOf<decltype(MetadataRequest::Topic::name)>::kInfo, offsetof(MetadataRequest::Topic, name)},
};
constinit const TypeInfo MetadataRequest::Topic::kType{TypeKind::structure, sizeof(MetadataRequest::Topic), kMetadataRequestTopicFields, offsetof(MetadataRequest::Topic, unknown_tags)};

constexpr FieldInfo kMetadataRequestFields[] = {
    {{"Topics", {0}, {1}}, TypeOf<decltype(MetadataRequest::topics)>::kInfo, offsetof(MetadataRequest, topics)},
    {{"AllowAutoTopicCreation", {4}}, TypeOf<decltype(MetadataRequest::allow_auto_topic_creation)>::kInfo, offsetof(MetadataRequest, allow_auto_topic_creation)},
    {{"IncludeClusterAuthorizedOperations", {8, 10}}, TypeOf<decltype(MetadataRequest::include_cluster_authorized_operations)>::kInfo, offsetof(MetadataRequest, include_cluster_authorized_operations)},
    {{"IncludeTopicAuthorizedOperations", {8}}, TypeOf<decltype(MetadataRequest::include_topic_authorized_operations)>::kInfo, offsetof(MetadataRequest, include_topic_authorized_operations)},
};
constinit const TypeInfo MetadataRequest::kType{TypeKind::structure, sizeof(MetadataRequest), kMetadataRequestFields, offsetof(MetadataRequest, unknown_tags)};

constexpr FieldInfo kMetadataResponseBrokerFields[] = {
    {{"NodeId", {0}}, TypeOf<decltype(MetadataResponse::Broker::node_id)>::kInfo, offsetof(MetadataResponse::Broker, node_id)},
    {{"Host", {0}}, TypeOf<decltype(MetadataResponse::Broker::host)>::kInfo, offsetof(MetadataResponse::Broker, host)},
    {{"Port", {0}}, TypeOf<decltype(MetadataResponse::Broker::port)>::kInfo, offsetof(MetadataResponse::Broker, port)},
    {{"Rack", {1}, {1}}, TypeOf<decltype(MetadataResponse::Broker::rack)>::kInfo, offsetof(MetadataResponse::Broker, rack)},
};
constinit const TypeInfo MetadataResponse::Broker::kType{TypeKind::structure, sizeof(MetadataResponse::Broker), kMetadataResponseBrokerFields, offsetof(MetadataResponse::Broker, unknown_tags)};

constexpr FieldInfo kMetadataResponseTopicPartitionFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(MetadataResponse::Topic::Partition::error_code)>::kInfo, offsetof(MetadataResponse::Topic::Partition, error_code)},
    {{"PartitionIndex", {0}}, TypeOf<decltype(MetadataResponse::Topic::Partition::partition_index)>::kInfo, offsetof(MetadataResponse::Topic::Partition, partition_index)},
    {{"LeaderId", {0}}, TypeOf<decltype(MetadataResponse::Topic::Partition::leader_id)>::kInfo, offsetof(MetadataResponse::Topic::Partition, leader_id)},
    {{"LeaderEpoch", {7}}, TypeOf<decltype(MetadataResponse::Topic::Partition::leader_epoch)>::kInfo, offsetof(MetadataResponse::Topic::Partition, leader_epoch)},
    {{"ReplicaNodes", {0}}, TypeOf<decltype(MetadataResponse::Topic::Partition::replica_nodes)>::kInfo, offsetof(MetadataResponse::Topic::Partition, replica_nodes)},
    {{"IsrNodes", {0}}, TypeOf<decltype(MetadataResponse::Topic::Partition::isr_nodes)>::kInfo, offsetof(MetadataResponse::Topic::Partition, isr_nodes)},
    {{"OfflineReplicas", {5}}, TypeOf<decltype(MetadataResponse::Topic::Partition::offline_replicas)>::kInfo, offsetof(MetadataResponse::Topic::Partition, offline_replicas)},
};
constinit const TypeInfo MetadataResponse::Topic::Partition::kType{TypeKind::structure, sizeof(MetadataResponse::Topic::Partition), kMetadataResponseTopicPartitionFields, offsetof(MetadataResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kMetadataResponseTopicFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(MetadataResponse::Topic::error_code)>::kInfo, offsetof(MetadataResponse::Topic, error_code)},
    {{"Name", {0}, {12}}, TypeOf<decltype(MetadataResponse::Topic::name)>::kInfo, offsetof(MetadataResponse::Topic, name)},
    {{"TopicId", {10}}, TypeOf<decltype(MetadataResponse::Topic::topic_id)>::kInfo, offsetof(MetadataResponse::Topic, topic_id)},
    {{"IsInternal", {1}}, TypeOf<decltype(MetadataResponse::Topic::is_internal)>::kInfo, offsetof(MetadataResponse::Topic, is_internal)},
    {{"Partitions", {0}}, TypeOf<decltype(MetadataResponse::Topic::partitions)>::kInfo, offsetof(MetadataResponse::Topic, partitions)},
    {{"TopicAuthorizedOperations", {8}}, TypeOf<decltype(MetadataResponse::Topic::topic_authorized_operations)>::kInfo, offsetof(MetadataResponse::Topic, topic_authorized_operations)},
};
constinit const TypeInfo MetadataResponse::Topic::kType{TypeKind::structure, sizeof(MetadataResponse::Topic), kMetadataResponseTopicFields, offsetof(MetadataResponse::Topic, unknown_tags)};

constexpr FieldInfo kMetadataResponseFields[] = {
    {{"ThrottleTimeMs", {3}}, TypeOf<decltype(MetadataResponse::throttle_time_ms)>::kInfo, offsetof(MetadataResponse, throttle_time_ms)},
    {{"Brokers", {0}}, TypeOf<decltype(MetadataResponse::brokers)>::kInfo, offsetof(MetadataResponse, brokers)},
    {{"ClusterId", {2}, {2}}, TypeOf<decltype(MetadataResponse::cluster_id)>::kInfo, offsetof(MetadataResponse, cluster_id)},
    {{"ControllerId", {1}}, TypeOf<decltype(MetadataResponse::controller_id)>::kInfo, offsetof(MetadataResponse, controller_id)},
    {{"Topics", {0}}, TypeOf<decltype(MetadataResponse::topics)>::kInfo, offsetof(MetadataResponse, topics)},
    {{"ClusterAuthorizedOperations", {8, 10}}, TypeOf<decltype(MetadataResponse::cluster_authorized_operations)>::kInfo, offsetof(MetadataResponse, cluster_authorized_operations)},
    {{"ErrorCode", {13}}, TypeOf<decltype(MetadataResponse::error_code)>::kInfo, offsetof(MetadataResponse, error_code)},
};
constinit const TypeInfo MetadataResponse::kType{TypeKind::structure, sizeof(MetadataResponse), kMetadataResponseFields, offsetof(MetadataResponse, unknown_tags)};

constexpr FieldInfo kApiVersionsRequestFields[] = {
    {{"ClientSoftwareName", {3}}, TypeOf<decltype(ApiVersionsRequest::client_software_name)>::kInfo, offsetof(ApiVersionsRequest, client_software_name)},
    {{"ClientSoftwareVersion", {3}}, TypeOf<decltype(ApiVersionsRequest::client_software_version)>::kInfo, offsetof(ApiVersionsRequest, client_software_version)},
    {{"ClusterId", {5}, {5}}, TypeOf<decltype(ApiVersionsRequest::cluster_id)>::kInfo, offsetof(ApiVersionsRequest, cluster_id)},
    {{"NodeId", {5}}, TypeOf<decltype(ApiVersionsRequest::node_id)>::kInfo, offsetof(ApiVersionsRequest, node_id)},
};
constinit const TypeInfo ApiVersionsRequest::kType{TypeKind::structure, sizeof(ApiVersionsRequest), kApiVersionsRequestFields, offsetof(ApiVersionsRequest, unknown_tags)};

constexpr FieldInfo kApiVersionsResponseApiVersionFields[] = {
    {{"ApiKey", {0}}, TypeOf<decltype(ApiVersionsResponse::ApiVersion::api_key)>::kInfo, offsetof(ApiVersionsResponse::ApiVersion, api_key)},
    {{"MinVersion", {0}}, TypeOf<decltype(ApiVersionsResponse::ApiVersion::min_version)>::kInfo, offsetof(ApiVersionsResponse::ApiVersion, min_version)},
    {{"MaxVersion", {0}}, TypeOf<decltype(ApiVersionsResponse::ApiVersion::max_version)>::kInfo, offsetof(ApiVersionsResponse::ApiVersion, max_version)},
};
constinit const TypeInfo ApiVersionsResponse::ApiVersion::kType{TypeKind::structure, sizeof(ApiVersionsResponse::ApiVersion), kApiVersionsResponseApiVersionFields, offsetof(ApiVersionsResponse::ApiVersion, unknown_tags)};

constexpr FieldInfo kApiVersionsResponseSupportedFeatureFields[] = {
    {{"Name", {3}}, TypeOf<decltype(ApiVersionsResponse::SupportedFeature::name)>::kInfo, offsetof(ApiVersionsResponse::SupportedFeature, name)},
    {{"MinVersion", {3}}, TypeOf<decltype(ApiVersionsResponse::SupportedFeature::min_version)>::kInfo, offsetof(ApiVersionsResponse::SupportedFeature, min_version)},
    {{"MaxVersion", {3}}, TypeOf<decltype(ApiVersionsResponse::SupportedFeature::max_version)>::kInfo, offsetof(ApiVersionsResponse::SupportedFeature, max_version)},
};
constinit const TypeInfo ApiVersionsResponse::SupportedFeature::kType{TypeKind::structure, sizeof(ApiVersionsResponse::SupportedFeature), kApiVersionsResponseSupportedFeatureFields, offsetof(ApiVersionsResponse::SupportedFeature, unknown_tags)};

constexpr FieldInfo kApiVersionsResponseFinalizedFeatureFields[] = {
    {{"Name", {3}}, TypeOf<decltype(ApiVersionsResponse::FinalizedFeature::name)>::kInfo, offsetof(ApiVersionsResponse::FinalizedFeature, name)},
    {{"MaxVersionLevel", {3}}, TypeOf<decltype(ApiVersionsResponse::FinalizedFeature::max_version_level)>::kInfo, offsetof(ApiVersionsResponse::FinalizedFeature, max_version_level)},
    {{"MinVersionLevel", {3}}, TypeOf<decltype(ApiVersionsResponse::FinalizedFeature::min_version_level)>::kInfo, offsetof(ApiVersionsResponse::FinalizedFeature, min_version_level)},
};
constinit const TypeInfo ApiVersionsResponse::FinalizedFeature::kType{TypeKind::structure, sizeof(ApiVersionsResponse::FinalizedFeature), kApiVersionsResponseFinalizedFeatureFields, offsetof(ApiVersionsResponse::FinalizedFeature, unknown_tags)};

constexpr FieldInfo kApiVersionsResponseFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(ApiVersionsResponse::error_code)>::kInfo, offsetof(ApiVersionsResponse, error_code)},
    {{"ApiKeys", {0}}, TypeOf<decltype(ApiVersionsResponse::api_keys)>::kInfo, offsetof(ApiVersionsResponse, api_keys)},
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(ApiVersionsResponse::throttle_time_ms)>::kInfo, offsetof(ApiVersionsResponse, throttle_time_ms)},
    {{"SupportedFeatures", {3}, kNeverNull, 0}, TypeOf<decltype(ApiVersionsResponse::supported_features)>::kInfo, offsetof(ApiVersionsResponse, supported_features), [](const void* value) { return value_as<decltype(ApiVersionsResponse::supported_features)>(value).empty(); }},
    {{"FinalizedFeaturesEpoch", {3}, kNeverNull, 1}, TypeOf<decltype(ApiVersionsResponse::finalized_features_epoch)>::kInfo, offsetof(ApiVersionsResponse, finalized_features_epoch), [](const void* value) { return value_as<decltype(ApiVersionsResponse::finalized_features_epoch)>(value) == decltype(ApiVersionsResponse::finalized_features_epoch){-1}; }},
    {{"FinalizedFeatures", {3}, kNeverNull, 2}, TypeOf<decltype(ApiVersionsResponse::finalized_features)>::kInfo, offsetof(ApiVersionsResponse, finalized_features), [](const void* value) { return value_as<decltype(ApiVersionsResponse::finalized_features)>(value).empty(); }},
    {{"ZkMigrationReady", {3}, kNeverNull, 3}, TypeOf<decltype(ApiVersionsResponse::zk_migration_ready)>::kInfo, offsetof(ApiVersionsResponse, zk_migration_ready), [](const void* value) { return value_as<decltype(ApiVersionsResponse::zk_migration_ready)>(value) == decltype(ApiVersionsResponse::zk_migration_ready){false}; }},
};
constinit const TypeInfo ApiVersionsResponse::kType{TypeKind::structure, sizeof(ApiVersionsResponse), kApiVersionsResponseFields, offsetof(ApiVersionsResponse, unknown_tags)};

constexpr FieldInfo kDescribeClusterRequestFields[] = {
    {{"IncludeClusterAuthorizedOperations", {0}}, TypeOf<decltype(DescribeClusterRequest::include_cluster_authorized_operations)>::kInfo, offsetof(DescribeClusterRequest, include_cluster_authorized_operations)},
    {{"EndpointType", {1}}, TypeOf<decltype(DescribeClusterRequest::endpoint_type)>::kInfo, offsetof(DescribeClusterRequest, endpoint_type)},
    {{"IncludeFencedBrokers", {2}}, TypeOf<decltype(DescribeClusterRequest::include_fenced_brokers)>::kInfo, offsetof(DescribeClusterRequest, include_fenced_brokers)},
};
constinit const TypeInfo DescribeClusterRequest::kType{TypeKind::structure, sizeof(DescribeClusterRequest), kDescribeClusterRequestFields, offsetof(DescribeClusterRequest, unknown_tags)};

constexpr FieldInfo kDescribeClusterResponseBrokerFields[] = {
    {{"BrokerId", {0}}, TypeOf<decltype(DescribeClusterResponse::Broker::broker_id)>::kInfo, offsetof(DescribeClusterResponse::Broker, broker_id)},
    {{"Host", {0}}, TypeOf<decltype(DescribeClusterResponse::Broker::host)>::kInfo, offsetof(DescribeClusterResponse::Broker, host)},
    {{"Port", {0}}, TypeOf<decltype(DescribeClusterResponse::Broker::port)>::kInfo, offsetof(DescribeClusterResponse::Broker, port)},
    {{"Rack", {0}, {0}}, TypeOf<decltype(DescribeClusterResponse::Broker::rack)>::kInfo, offsetof(DescribeClusterResponse::Broker, rack)},
    {{"IsFenced", {2}}, TypeOf<decltype(DescribeClusterResponse::Broker::is_fenced)>::kInfo, offsetof(DescribeClusterResponse::Broker, is_fenced)},
};
constinit const TypeInfo DescribeClusterResponse::Broker::kType{TypeKind::structure, sizeof(DescribeClusterResponse::Broker), kDescribeClusterResponseBrokerFields, offsetof(DescribeClusterResponse::Broker, unknown_tags)};

constexpr FieldInfo kDescribeClusterResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeClusterResponse::throttle_time_ms)>::kInfo, offsetof(DescribeClusterResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeClusterResponse::error_code)>::kInfo, offsetof(DescribeClusterResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DescribeClusterResponse::error_message)>::kInfo, offsetof(DescribeClusterResponse, error_message)},
    {{"EndpointType", {1}}, TypeOf<decltype(DescribeClusterResponse::endpoint_type)>::kInfo, offsetof(DescribeClusterResponse, endpoint_type)},
    {{"ClusterId", {0}}, TypeOf<decltype(DescribeClusterResponse::cluster_id)>::kInfo, offsetof(DescribeClusterResponse, cluster_id)},
    {{"ControllerId", {0}}, TypeOf<decltype(DescribeClusterResponse::controller_id)>::kInfo, offsetof(DescribeClusterResponse, controller_id)},
    {{"Brokers", {0}}, TypeOf<decltype(DescribeClusterResponse::brokers)>::kInfo, offsetof(DescribeClusterResponse, brokers)},
    {{"ClusterAuthorizedOperations", {0}}, TypeOf<decltype(DescribeClusterResponse::cluster_authorized_operations)>::kInfo, offsetof(DescribeClusterResponse, cluster_authorized_operations)},
};
constinit const TypeInfo DescribeClusterResponse::kType{TypeKind::structure, sizeof(DescribeClusterResponse), kDescribeClusterResponseFields, offsetof(DescribeClusterResponse, unknown_tags)};

}  // namespace hw::protocol
