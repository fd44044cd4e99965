// Made by core/protocol/schema/generate.py from data.schema. Change that, not this.
#include "core/protocol/generated/data.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kProduceRequestTopicPartitionFields[] = {
    {{"Index", {0}}, TypeOf<decltype(ProduceRequest::Topic::Partition::index)>::kInfo, offsetof(ProduceRequest::Topic::Partition, index)},
    {{"Records", {0}, {0}}, TypeOf<decltype(ProduceRequest::Topic::Partition::records)>::kInfo, offsetof(ProduceRequest::Topic::Partition, records)},
};
constinit const TypeInfo ProduceRequest::Topic::Partition::kType{TypeKind::structure, sizeof(ProduceRequest::Topic::Partition), kProduceRequestTopicPartitionFields, offsetof(ProduceRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kProduceRequestTopicFields[] = {
    {{"Name", {0, 12}}, TypeOf<decltype(ProduceRequest::Topic::name)>::kInfo, offsetof(ProduceRequest::Topic, name)},
    {{"TopicId", {13}}, TypeOf<decltype(ProduceRequest::Topic::topic_id)>::kInfo, offsetof(ProduceRequest::Topic, topic_id)},
    {{"PartitionData", {0}}, TypeOf<decltype(ProduceRequest::Topic::partition_data)>::kInfo, offsetof(ProduceRequest::Topic, partition_data)},
};
constinit const TypeInfo ProduceRequest::Topic::kType{TypeKind::structure, sizeof(ProduceRequest::Topic), kProduceRequestTopicFields, offsetof(ProduceRequest::Topic, unknown_tags)};

constexpr FieldInfo kProduceRequestFields[] = {
    {{"TransactionalId", {3}, {3}}, TypeOf<decltype(ProduceRequest::transactional_id)>::kInfo, offsetof(ProduceRequest, transactional_id)},
    {{"Acks", {0}}, TypeOf<decltype(ProduceRequest::acks)>::kInfo, offsetof(ProduceRequest, acks)},
    {{"TimeoutMs", {0}}, TypeOf<decltype(ProduceRequest::timeout_ms)>::kInfo, offsetof(ProduceRequest, timeout_ms)},
    {{"TopicData", {0}}, TypeOf<decltype(ProduceRequest::topic_data)>::kInfo, offsetof(ProduceRequest, topic_data)},
};
constinit const TypeInfo ProduceRequest::kType{TypeKind::structure, sizeof(ProduceRequest), kProduceRequestFields, offsetof(ProduceRequest, unknown_tags)};

constexpr FieldInfo kProduceResponseTopicPartitionRecordErrorFields[] = {
    {{"BatchIndex", {8}}, TypeOf<decltype(ProduceResponse::Topic::Partition::RecordError::batch_index)>::kInfo, offsetof(ProduceResponse::Topic::Partition::RecordError, batch_index)},
    {{"BatchIndexErrorMessage", {8}, {8}}, TypeOf<decltype(ProduceResponse::Topic::Partition::RecordError::batch_index_error_message)>::kInfo, offsetof(ProduceResponse::Topic::Partition::RecordError, batch_index_error_message)},
};
constinit const TypeInfo ProduceResponse::Topic::Partition::RecordError::kType{TypeKind::structure, sizeof(ProduceResponse::Topic::Partition::RecordError), kProduceResponseTopicPartitionRecordErrorFields, offsetof(ProduceResponse::Topic::Partition::RecordError, unknown_tags)};

constexpr FieldInfo kProduceResponseTopicPartitionLeaderFields[] = {
    {{"LeaderId", {10}}, TypeOf<decltype(ProduceResponse::Topic::Partition::Leader::leader_id)>::kInfo, offsetof(ProduceResponse::Topic::Partition::Leader, leader_id)},
    {{"LeaderEpoch", {10}}, TypeOf<decltype(ProduceResponse::Topic::Partition::Leader::leader_epoch)>::kInfo, offsetof(ProduceResponse::Topic::Partition::Leader, leader_epoch)},
};
constinit const TypeInfo ProduceResponse::Topic::Partition::Leader::kType{TypeKind::structure, sizeof(ProduceResponse::Topic::Partition::Leader), kProduceResponseTopicPartitionLeaderFields, offsetof(ProduceResponse::Topic::Partition::Leader, unknown_tags)};

constexpr FieldInfo kProduceResponseTopicPartitionFields[] = {
    {{"Index", {0}}, TypeOf<decltype(ProduceResponse::Topic::Partition::index)>::kInfo, offsetof(ProduceResponse::Topic::Partition, index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ProduceResponse::Topic::Partition::error_code)>::kInfo, offsetof(ProduceResponse::Topic::Partition, error_code)},
    {{"BaseOffset", {0}}, TypeOf<decltype(ProduceResponse::Topic::Partition::base_offset)>::kInfo, offsetof(ProduceResponse::Topic::Partition, base_offset)},
    {{"LogAppendTimeMs", {2}}, TypeOf<decltype(ProduceResponse::Topic::Partition::log_append_time_ms)>::kInfo, offsetof(ProduceResponse::Topic::Partition, log_append_time_ms)},
    {{"LogStartOffset", {5}}, TypeOf<decltype(ProduceResponse::Topic::Partition::log_start_offset)>::kInfo, offsetof(ProduceResponse::Topic::Partition, log_start_offset)},
    {{"RecordErrors", {8}}, TypeOf<decltype(ProduceResponse::Topic::Partition::record_errors)>::kInfo, offsetof(ProduceResponse::Topic::Partition, record_errors)},
    {{"ErrorMessage", {8}, {8}}, TypeOf<decltype(ProduceResponse::Topic::Partition::error_message)>::kInfo, offsetof(ProduceResponse::Topic::Partition, error_message)},
    {{"CurrentLeader", {10}, kNeverNull, 0}, TypeOf<decltype(ProduceResponse::Topic::Partition::current_leader)>::kInfo, offsetof(ProduceResponse::Topic::Partition, current_leader), [](const void* value) { return value_as<decltype(ProduceResponse::Topic::Partition::current_leader)>(value) == decltype(ProduceResponse::Topic::Partition::current_leader){}; }},
};
constinit const TypeInfo ProduceResponse::Topic::Partition::kType{TypeKind::structure, sizeof(ProduceResponse::Topic::Partition), kProduceResponseTopicPartitionFields, offsetof(ProduceResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kProduceResponseTopicFields[] = {
    {{"Name", {0, 12}}, TypeOf<decltype(ProduceResponse::Topic::name)>::kInfo, offsetof(ProduceResponse::Topic, name)},
    {{"TopicId", {13}}, TypeOf<decltype(ProduceResponse::Topic::topic_id)>::kInfo, offsetof(ProduceResponse::Topic, topic_id)},
    {{"PartitionResponses", {0}}, TypeOf<decltype(ProduceResponse::Topic::partition_responses)>::kInfo, offsetof(ProduceResponse::Topic, partition_responses)},
};
constinit const TypeInfo ProduceResponse::Topic::kType{TypeKind::structure, sizeof(ProduceResponse::Topic), kProduceResponseTopicFields, offsetof(ProduceResponse::Topic, unknown_tags)};

constexpr FieldInfo kProduceResponseNodeFields[] = {
    {{"NodeId", {10}}, TypeOf<decltype(ProduceResponse::Node::node_id)>::kInfo, offsetof(ProduceResponse::Node, node_id)},
    {{"Host", {10}}, TypeOf<decltype(ProduceResponse::Node::host)>::kInfo, offsetof(ProduceResponse::Node, host)},
    {{"Port", {10}}, TypeOf<decltype(ProduceResponse::Node::port)>::kInfo, offsetof(ProduceResponse::Node, port)},
    {{"Rack", {10}, {10}}, TypeOf<decltype(ProduceResponse::Node::rack)>::kInfo, offsetof(ProduceResponse::Node, rack)},
};
constinit const TypeInfo ProduceResponse::Node::kType{TypeKind::structure, sizeof(ProduceResponse::Node), kProduceResponseNodeFields, offsetof(ProduceResponse::Node, unknown_tags)};

constexpr FieldInfo kProduceResponseFields[] = {
    {{"Responses", {0}}, TypeOf<decltype(ProduceResponse::responses)>::kInfo, offsetof(ProduceResponse, responses)},
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(ProduceResponse::throttle_time_ms)>::kInfo, offsetof(ProduceResponse, throttle_time_ms)},
    {{"NodeEndpoints", {10}, kNeverNull, 0}, TypeOf<decltype(ProduceResponse::node_endpoints)>::kInfo, offsetof(ProduceResponse, node_endpoints), [](const void* value) { return value_as<decltype(ProduceResponse::node_endpoints)>(value).empty(); }},
};
constinit const TypeInfo ProduceResponse::kType{TypeKind::structure, sizeof(ProduceResponse), kProduceResponseFields, offsetof(ProduceResponse, unknown_tags)};

constexpr FieldInfo kFetchRequestReplicaFields[] = {
    {{"ReplicaId", {15}}, TypeOf<decltype(FetchRequest::Replica::replica_id)>::kInfo, offsetof(FetchRequest::Replica, replica_id)},
    {{"ReplicaEpoch", {15}}, TypeOf<decltype(FetchRequest::Replica::replica_epoch)>::kInfo, offsetof(FetchRequest::Replica, replica_epoch)},
};
constinit const TypeInfo FetchRequest::Replica::kType{TypeKind::structure, sizeof(FetchRequest::Replica), kFetchRequestReplicaFields, offsetof(FetchRequest::Replica, unknown_tags)};

constexpr FieldInfo kFetchRequestFetchTopicFetchPartitionFields[] = {
    {{"Partition", {0}}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::partition)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, partition)},
    {{"CurrentLeaderEpoch", {9}}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::current_leader_epoch)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, current_leader_epoch)},
    {{"FetchOffset", {0}}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::fetch_offset)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, fetch_offset)},
    {{"LastFetchedEpoch", {12}}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::last_fetched_epoch)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, last_fetched_epoch)},
    {{"LogStartOffset", {5}}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::log_start_offset)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, log_start_offset)},
    {{"PartitionMaxBytes", {0}}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::partition_max_bytes)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, partition_max_bytes)},
    {{"ReplicaDirectoryId", {17}, kNeverNull, 0}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::replica_directory_id)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, replica_directory_id), [](const void* value) { return value_as<decltype(FetchRequest::FetchTopic::FetchPartition::replica_directory_id)>(value) == decltype(FetchRequest::FetchTopic::FetchPartition::replica_directory_id){}; }},
    {{"HighWatermark", {18}, kNeverNull, 1}, TypeOf<decltype(FetchRequest::FetchTopic::FetchPartition::high_watermark)>::kInfo, offsetof(FetchRequest::FetchTopic::FetchPartition, high_watermark), [](const void* value) { return value_as<decltype(FetchRequest::FetchTopic::FetchPartition::high_watermark)>(value) == decltype(FetchRequest::FetchTopic::FetchPartition::high_watermark){9223372036854775807}; }},
};
constinit const TypeInfo FetchRequest::FetchTopic::FetchPartition::kType{TypeKind::structure, sizeof(FetchRequest::FetchTopic::FetchPartition), kFetchRequestFetchTopicFetchPartitionFields, offsetof(FetchRequest::FetchTopic::FetchPartition, unknown_tags)};

constexpr FieldInfo kFetchRequestFetchTopicFields[] = {
    {{"Topic", {0, 12}}, TypeOf<decltype(FetchRequest::FetchTopic::topic)>::kInfo, offsetof(FetchRequest::FetchTopic, topic)},
    {{"TopicId", {13}}, TypeOf<decltype(FetchRequest::FetchTopic::topic_id)>::kInfo, offsetof(FetchRequest::FetchTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(FetchRequest::FetchTopic::partitions)>::kInfo, offsetof(FetchRequest::FetchTopic, partitions)},
};
constinit const TypeInfo FetchRequest::FetchTopic::kType{TypeKind::structure, sizeof(FetchRequest::FetchTopic), kFetchRequestFetchTopicFields, offsetof(FetchRequest::FetchTopic, unknown_tags)};

constexpr FieldInfo kFetchRequestForgottenTopicFields[] = {
    {{"Topic", {7, 12}}, TypeOf<decltype(FetchRequest::ForgottenTopic::topic)>::kInfo, offsetof(FetchRequest::ForgottenTopic, topic)},
    {{"TopicId", {13}}, TypeOf<decltype(FetchRequest::ForgottenTopic::topic_id)>::kInfo, offsetof(FetchRequest::ForgottenTopic, topic_id)},
    {{"Partitions", {7}}, TypeOf<decltype(FetchRequest::ForgottenTopic::partitions)>::kInfo, offsetof(FetchRequest::ForgottenTopic, partitions)},
};
constinit const TypeInfo FetchRequest::ForgottenTopic::kType{TypeKind::structure, sizeof(FetchRequest::ForgottenTopic), kFetchRequestForgottenTopicFields, offsetof(FetchRequest::ForgottenTopic, unknown_tags)};

constexpr FieldInfo kFetchRequestFields[] = {
    {{"ClusterId", {12}, {12}, 0}, TypeOf<decltype(FetchRequest::cluster_id)>::kInfo, offsetof(FetchRequest, cluster_id), [](const void* value) { return value_as<decltype(FetchRequest::cluster_id)>(value) == std::nullopt; }},
    {{"ReplicaId", {0, 14}}, TypeOf<decltype(FetchRequest::replica_id)>::kInfo, offsetof(FetchRequest, replica_id)},
    {{"ReplicaState", {15}, kNeverNull, 1}, TypeOf<decltype(FetchRequest::replica_state)>::kInfo, offsetof(FetchRequest, replica_state), [](const void* value) { return value_as<decltype(FetchRequest::replica_state)>(value) == decltype(FetchRequest::replica_state){}; }},
    {{"MaxWaitMs", {0}}, TypeOf<decltype(FetchRequest::max_wait_ms)>::kInfo, offsetof(FetchRequest, max_wait_ms)},
    {{"MinBytes", {0}}, TypeOf<decltype(FetchRequest::min_bytes)>::kInfo, offsetof(FetchRequest, min_bytes)},
    {{"MaxBytes", {3}}, TypeOf<decltype(FetchRequest::max_bytes)>::kInfo, offsetof(FetchRequest, max_bytes)},
    {{"IsolationLevel", {4}}, TypeOf<decltype(FetchRequest::isolation_level)>::kInfo, offsetof(FetchRequest, isolation_level)},
    {{"SessionId", {7}}, TypeOf<decltype(FetchRequest::session_id)>::kInfo, offsetof(FetchRequest, session_id)},
    {{"SessionEpoch", {7}}, TypeOf<decltype(FetchRequest::session_epoch)>::kInfo, offsetof(FetchRequest, session_epoch)},
    {{"Topics", {0}}, TypeOf<decltype(FetchRequest::topics)>::kInfo, offsetof(FetchRequest, topics)},
    {{"ForgottenTopicsData", {7}}, TypeOf<decltype(FetchRequest::forgotten_topics_data)>::kInfo, offsetof(FetchRequest, forgotten_topics_data)},
    {{"RackId", {11}}, TypeOf<decltype(FetchRequest::rack_id)>::kInfo, offsetof(FetchRequest, rack_id)},
};
constinit const TypeInfo FetchRequest::kType{TypeKind::structure, sizeof(FetchRequest), kFetchRequestFields, offsetof(FetchRequest, unknown_tags)};

constexpr FieldInfo kFetchResponseFetchableTopicPartitionDataEpochEndFields[] = {
    {{"Epoch", {12}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::EpochEnd::epoch)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::EpochEnd, epoch)},
    {{"EndOffset", {12}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::EpochEnd::end_offset)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::EpochEnd, end_offset)},
};
constinit const TypeInfo FetchResponse::FetchableTopic::PartitionData::EpochEnd::kType{TypeKind::structure, sizeof(FetchResponse::FetchableTopic::PartitionData::EpochEnd), kFetchResponseFetchableTopicPartitionDataEpochEndFields, offsetof(FetchResponse::FetchableTopic::PartitionData::EpochEnd, unknown_tags)};

constexpr FieldInfo kFetchResponseFetchableTopicPartitionDataLeaderFields[] = {
    {{"LeaderId", {12}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::Leader::leader_id)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::Leader, leader_id)},
    {{"LeaderEpoch", {12}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::Leader::leader_epoch)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::Leader, leader_epoch)},
};
constinit const TypeInfo FetchResponse::FetchableTopic::PartitionData::Leader::kType{TypeKind::structure, sizeof(FetchResponse::FetchableTopic::PartitionData::Leader), kFetchResponseFetchableTopicPartitionDataLeaderFields, offsetof(FetchResponse::FetchableTopic::PartitionData::Leader, unknown_tags)};

constexpr FieldInfo kFetchResponseFetchableTopicPartitionDataSnapshotFields[] = {
    {{"EndOffset", {0}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::Snapshot::end_offset)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::Snapshot, end_offset)},
    {{"Epoch", {0}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::Snapshot::epoch)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::Snapshot, epoch)},
};
constinit const TypeInfo FetchResponse::FetchableTopic::PartitionData::Snapshot::kType{TypeKind::structure, sizeof(FetchResponse::FetchableTopic::PartitionData::Snapshot), kFetchResponseFetchableTopicPartitionDataSnapshotFields, offsetof(FetchResponse::FetchableTopic::PartitionData::Snapshot, unknown_tags)};

constexpr FieldInfo kFetchResponseFetchableTopicPartitionDataAbortedTransactionFields[] = {
    {{"ProducerId", {4}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::AbortedTransaction::producer_id)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::AbortedTransaction, producer_id)},
    {{"FirstOffset", {4}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::AbortedTransaction::first_offset)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData::AbortedTransaction, first_offset)},
};
constinit const TypeInfo FetchResponse::FetchableTopic::PartitionData::AbortedTransaction::kType{TypeKind::structure, sizeof(FetchResponse::FetchableTopic::PartitionData::AbortedTransaction), kFetchResponseFetchableTopicPartitionDataAbortedTransactionFields, offsetof(FetchResponse::FetchableTopic::PartitionData::AbortedTransaction, unknown_tags)};

constexpr FieldInfo kFetchResponseFetchableTopicPartitionDataFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::partition_index)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::error_code)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, error_code)},
    {{"HighWatermark", {0}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::high_watermark)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, high_watermark)},
    {{"LastStableOffset", {4}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::last_stable_offset)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, last_stable_offset)},
    {{"LogStartOffset", {5}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::log_start_offset)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, log_start_offset)},
    {{"DivergingEpoch", {12}, kNeverNull, 0}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::diverging_epoch)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, diverging_epoch), [](const void* value) { return value_as<decltype(FetchResponse::FetchableTopic::PartitionData::diverging_epoch)>(value) == decltype(FetchResponse::FetchableTopic::PartitionData::diverging_epoch){}; }},
    {{"CurrentLeader", {12}, kNeverNull, 1}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::current_leader)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, current_leader), [](const void* value) { return value_as<decltype(FetchResponse::FetchableTopic::PartitionData::current_leader)>(value) == decltype(FetchResponse::FetchableTopic::PartitionData::current_leader){}; }},
    {{"SnapshotId", {12}, kNeverNull, 2}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::snapshot_id)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, snapshot_id), [](const void* value) { return value_as<decltype(FetchResponse::FetchableTopic::PartitionData::snapshot_id)>(value) == decltype(FetchResponse::FetchableTopic::PartitionData::snapshot_id){}; }},
    {{"AbortedTransactions", {4}, {4}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::aborted_transactions)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, aborted_transactions)},
    {{"PreferredReadReplica", {11}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::preferred_read_replica)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, preferred_read_replica)},
    {{"Records", {0}, {0}}, TypeOf<decltype(FetchResponse::FetchableTopic::PartitionData::records)>::kInfo, offsetof(FetchResponse::FetchableTopic::PartitionData, records)},
};
constinit const TypeInfo FetchResponse::FetchableTopic::PartitionData::kType{TypeKind::structure, sizeof(FetchResponse::FetchableTopic::PartitionData), kFetchResponseFetchableTopicPartitionDataFields, offsetof(FetchResponse::FetchableTopic::PartitionData, unknown_tags)};

constexpr FieldInfo kFetchResponseFetchableTopicFields[] = {
    {{"Topic", {0, 12}}, TypeOf<decltype(FetchResponse::FetchableTopic::topic)>::kInfo, offsetof(FetchResponse::FetchableTopic, topic)},
    {{"TopicId", {13}}, TypeOf<decltype(FetchResponse::FetchableTopic::topic_id)>::kInfo, offsetof(FetchResponse::FetchableTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(FetchResponse::FetchableTopic::partitions)>::kInfo, offsetof(FetchResponse::FetchableTopic, partitions)},
};
constinit const TypeInfo FetchResponse::FetchableTopic::kType{TypeKind::structure, sizeof(FetchResponse::FetchableTopic), kFetchResponseFetchableTopicFields, offsetof(FetchResponse::FetchableTopic, unknown_tags)};

constexpr FieldInfo kFetchResponseNodeFields[] = {
    {{"NodeId", {16}}, TypeOf<decltype(FetchResponse::Node::node_id)>::kInfo, offsetof(FetchResponse::Node, node_id)},
    {{"Host", {16}}, TypeOf<decltype(FetchResponse::Node::host)>::kInfo, offsetof(FetchResponse::Node, host)},
    {{"Port", {16}}, TypeOf<decltype(FetchResponse::Node::port)>::kInfo, offsetof(FetchResponse::Node, port)},
    {{"Rack", {16}, {16}}, TypeOf<decltype(FetchResponse::Node::rack)>::kInfo, offsetof(FetchResponse::Node, rack)},
};
constinit const TypeInfo FetchResponse::Node::kType{TypeKind::structure, sizeof(FetchResponse::Node), kFetchResponseNodeFields, offsetof(FetchResponse::Node, unknown_tags)};

constexpr FieldInfo kFetchResponseFields[] = {
    {{"ThrottleTimeMs", {1}}, TypeOf<decltype(FetchResponse::throttle_time_ms)>::kInfo, offsetof(FetchResponse, throttle_time_ms)},
    {{"ErrorCode", {7}}, TypeOf<decltype(FetchResponse::error_code)>::kInfo, offsetof(FetchResponse, error_code)},
    {{"SessionId", {7}}, TypeOf<decltype(FetchResponse::session_id)>::kInfo, offsetof(FetchResponse, session_id)},
    {{"Responses", {0}}, TypeOf<decltype(FetchResponse::responses)>::kInfo, offsetof(FetchResponse, responses)},
    {{"NodeEndpoints", {16}, kNeverNull, 0}, TypeOf<decltype(FetchResponse::node_endpoints)>::kInfo, offsetof(FetchResponse, node_endpoints), [](const void* value) { return value_as<decltype(FetchResponse::node_endpoints)>(value).empty(); }},
};
constinit const TypeInfo FetchResponse::kType{TypeKind::structure, sizeof(FetchResponse), kFetchResponseFields, offsetof(FetchResponse, unknown_tags)};

}  // namespace hw::protocol
