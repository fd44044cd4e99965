// Made by core/protocol/schema/generate.py from inspect.schema. Change that, not this.
#include "core/protocol/generated/inspect.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kDescribeTopicPartitionsRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(DescribeTopicPartitionsRequest::Topic::name)>::kInfo, offsetof(DescribeTopicPartitionsRequest::Topic, name)},
};
constinit const TypeInfo DescribeTopicPartitionsRequest::Topic::kType{TypeKind::structure, sizeof(DescribeTopicPartitionsRequest::Topic), kDescribeTopicPartitionsRequestTopicFields, offsetof(DescribeTopicPartitionsRequest::Topic, unknown_tags)};

constexpr FieldInfo kDescribeTopicPartitionsRequestPageCursorFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DescribeTopicPartitionsRequest::PageCursor::topic_name)>::kInfo, offsetof(DescribeTopicPartitionsRequest::PageCursor, topic_name)},
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeTopicPartitionsRequest::PageCursor::partition_index)>::kInfo, offsetof(DescribeTopicPartitionsRequest::PageCursor, partition_index)},
};
constinit const TypeInfo DescribeTopicPartitionsRequest::PageCursor::kType{TypeKind::structure, sizeof(DescribeTopicPartitionsRequest::PageCursor), kDescribeTopicPartitionsRequestPageCursorFields, offsetof(DescribeTopicPartitionsRequest::PageCursor, unknown_tags)};

constexpr FieldInfo kDescribeTopicPartitionsRequestFields[] = {
    {{"Topics", {0}}, TypeOf<decltype(DescribeTopicPartitionsRequest::topics)>::kInfo, offsetof(DescribeTopicPartitionsRequest, topics)},
    {{"ResponsePartitionLimit", {0}}, TypeOf<decltype(DescribeTopicPartitionsRequest::response_partition_limit)>::kInfo, offsetof(DescribeTopicPartitionsRequest, response_partition_limit)},
    {{"Cursor", {0}, {0}}, TypeOf<decltype(DescribeTopicPartitionsRequest::cursor)>::kInfo, offsetof(DescribeTopicPartitionsRequest, cursor)},
};
constinit const TypeInfo DescribeTopicPartitionsRequest::kType{TypeKind::structure, sizeof(DescribeTopicPartitionsRequest), kDescribeTopicPartitionsRequestFields, offsetof(DescribeTopicPartitionsRequest, unknown_tags)};

constexpr FieldInfo kDescribeTopicPartitionsResponseTopicPartitionFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::error_code)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, error_code)},
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::partition_index)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, partition_index)},
    {{"LeaderId", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::leader_id)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, leader_id)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::leader_epoch)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, leader_epoch)},
    {{"ReplicaNodes", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::replica_nodes)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, replica_nodes)},
    {{"IsrNodes", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::isr_nodes)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, isr_nodes)},
    {{"EligibleLeaderReplicas", {0}, {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::eligible_leader_replicas)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, eligible_leader_replicas)},
    {{"LastKnownElr", {0}, {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::last_known_elr)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, last_known_elr)},
    {{"OfflineReplicas", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::Partition::offline_replicas)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, offline_replicas)},
};
constinit const TypeInfo DescribeTopicPartitionsResponse::Topic::Partition::kType{TypeKind::structure, sizeof(DescribeTopicPartitionsResponse::Topic::Partition), kDescribeTopicPartitionsResponseTopicPartitionFields, offsetof(DescribeTopicPartitionsResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDescribeTopicPartitionsResponseTopicFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::error_code)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic, error_code)},
    {{"Name", {0}, {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::name)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic, name)},
    {{"TopicId", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::topic_id)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic, topic_id)},
    {{"IsInternal", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::is_internal)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic, is_internal)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::partitions)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic, partitions)},
    {{"TopicAuthorizedOperations", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::Topic::topic_authorized_operations)>::kInfo, offsetof(DescribeTopicPartitionsResponse::Topic, topic_authorized_operations)},
};
constinit const TypeInfo DescribeTopicPartitionsResponse::Topic::kType{TypeKind::structure, sizeof(DescribeTopicPartitionsResponse::Topic), kDescribeTopicPartitionsResponseTopicFields, offsetof(DescribeTopicPartitionsResponse::Topic, unknown_tags)};

constexpr FieldInfo kDescribeTopicPartitionsResponsePageCursorFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::PageCursor::topic_name)>::kInfo, offsetof(DescribeTopicPartitionsResponse::PageCursor, topic_name)},
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::PageCursor::partition_index)>::kInfo, offsetof(DescribeTopicPartitionsResponse::PageCursor, partition_index)},
};
constinit const TypeInfo DescribeTopicPartitionsResponse::PageCursor::kType{TypeKind::structure, sizeof(DescribeTopicPartitionsResponse::PageCursor), kDescribeTopicPartitionsResponsePageCursorFields, offsetof(DescribeTopicPartitionsResponse::PageCursor, unknown_tags)};

constexpr FieldInfo kDescribeTopicPartitionsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::throttle_time_ms)>::kInfo, offsetof(DescribeTopicPartitionsResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::topics)>::kInfo, offsetof(DescribeTopicPartitionsResponse, topics)},
    {{"NextCursor", {0}, {0}}, TypeOf<decltype(DescribeTopicPartitionsResponse::next_cursor)>::kInfo, offsetof(DescribeTopicPartitionsResponse, next_cursor)},
};
constinit const TypeInfo DescribeTopicPartitionsResponse::kType{TypeKind::structure, sizeof(DescribeTopicPartitionsResponse), kDescribeTopicPartitionsResponseFields, offsetof(DescribeTopicPartitionsResponse, unknown_tags)};

constexpr FieldInfo kDescribeQuorumRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeQuorumRequest::Topic::Partition::partition_index)>::kInfo, offsetof(DescribeQuorumRequest::Topic::Partition, partition_index)},
};
constinit const TypeInfo DescribeQuorumRequest::Topic::Partition::kType{TypeKind::structure, sizeof(DescribeQuorumRequest::Topic::Partition), kDescribeQuorumRequestTopicPartitionFields, offsetof(DescribeQuorumRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDescribeQuorumRequestTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DescribeQuorumRequest::Topic::topic_name)>::kInfo, offsetof(DescribeQuorumRequest::Topic, topic_name)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeQuorumRequest::Topic::partitions)>::kInfo, offsetof(DescribeQuorumRequest::Topic, partitions)},
};
constinit const TypeInfo DescribeQuorumRequest::Topic::kType{TypeKind::structure, sizeof(DescribeQuorumRequest::Topic), kDescribeQuorumRequestTopicFields, offsetof(DescribeQuorumRequest::Topic, unknown_tags)};

constexpr FieldInfo kDescribeQuorumRequestFields[] = {
    {{"Topics", {0}}, TypeOf<decltype(DescribeQuorumRequest::topics)>::kInfo, offsetof(DescribeQuorumRequest, topics)},
};
constinit const TypeInfo DescribeQuorumRequest::kType{TypeKind::structure, sizeof(DescribeQuorumRequest), kDescribeQuorumRequestFields, offsetof(DescribeQuorumRequest, unknown_tags)};

constexpr FieldInfo kDescribeQuorumResponseReplicaStateFields[] = {
    {{"ReplicaId", {0}}, TypeOf<decltype(DescribeQuorumResponse::ReplicaState::replica_id)>::kInfo, offsetof(DescribeQuorumResponse::ReplicaState, replica_id)},
    {{"ReplicaDirectoryId", {2}}, TypeOf<decltype(DescribeQuorumResponse::ReplicaState::replica_directory_id)>::kInfo, offsetof(DescribeQuorumResponse::ReplicaState, replica_directory_id)},
    {{"LogEndOffset", {0}}, TypeOf<decltype(DescribeQuorumResponse::ReplicaState::log_end_offset)>::kInfo, offsetof(DescribeQuorumResponse::ReplicaState, log_end_offset)},
    {{"LastFetchTimestamp", {1}}, TypeOf<decltype(DescribeQuorumResponse::ReplicaState::last_fetch_timestamp)>::kInfo, offsetof(DescribeQuorumResponse::ReplicaState, last_fetch_timestamp)},
    {{"LastCaughtUpTimestamp", {1}}, TypeOf<decltype(DescribeQuorumResponse::ReplicaState::last_caught_up_timestamp)>::kInfo, offsetof(DescribeQuorumResponse::ReplicaState, last_caught_up_timestamp)},
};
constinit const TypeInfo DescribeQuorumResponse::ReplicaState::kType{TypeKind::structure, sizeof(DescribeQuorumResponse::ReplicaState), kDescribeQuorumResponseReplicaStateFields, offsetof(DescribeQuorumResponse::ReplicaState, unknown_tags)};

constexpr FieldInfo kDescribeQuorumResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::partition_index)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::error_code)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, error_code)},
    {{"ErrorMessage", {2}, {2}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::error_message)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, error_message)},
    {{"LeaderId", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::leader_id)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, leader_id)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::leader_epoch)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, leader_epoch)},
    {{"HighWatermark", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::high_watermark)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, high_watermark)},
    {{"CurrentVoters", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::current_voters)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, current_voters)},
    {{"Observers", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::Partition::observers)>::kInfo, offsetof(DescribeQuorumResponse::Topic::Partition, observers)},
};
constinit const TypeInfo DescribeQuorumResponse::Topic::Partition::kType{TypeKind::structure, sizeof(DescribeQuorumResponse::Topic::Partition), kDescribeQuorumResponseTopicPartitionFields, offsetof(DescribeQuorumResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDescribeQuorumResponseTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::topic_name)>::kInfo, offsetof(DescribeQuorumResponse::Topic, topic_name)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeQuorumResponse::Topic::partitions)>::kInfo, offsetof(DescribeQuorumResponse::Topic, partitions)},
};
constinit const TypeInfo DescribeQuorumResponse::Topic::kType{TypeKind::structure, sizeof(DescribeQuorumResponse::Topic), kDescribeQuorumResponseTopicFields, offsetof(DescribeQuorumResponse::Topic, unknown_tags)};

constexpr FieldInfo kDescribeQuorumResponseNodeListenerFields[] = {
    {{"Name", {2}}, TypeOf<decltype(DescribeQuorumResponse::Node::Listener::name)>::kInfo, offsetof(DescribeQuorumResponse::Node::Listener, name)},
    {{"Host", {2}}, TypeOf<decltype(DescribeQuorumResponse::Node::Listener::host)>::kInfo, offsetof(DescribeQuorumResponse::Node::Listener, host)},
    {{"Port", {2}}, TypeOf<decltype(DescribeQuorumResponse::Node::Listener::port)>::kInfo, offsetof(DescribeQuorumResponse::Node::Listener, port)},
};
constinit const TypeInfo DescribeQuorumResponse::Node::Listener::kType{TypeKind::structure, sizeof(DescribeQuorumResponse::Node::Listener), kDescribeQuorumResponseNodeListenerFields, offsetof(DescribeQuorumResponse::Node::Listener, unknown_tags)};

constexpr FieldInfo kDescribeQuorumResponseNodeFields[] = {
    {{"NodeId", {2}}, TypeOf<decltype(DescribeQuorumResponse::Node::node_id)>::kInfo, offsetof(DescribeQuorumResponse::Node, node_id)},
    {{"Listeners", {2}}, TypeOf<decltype(DescribeQuorumResponse::Node::listeners)>::kInfo, offsetof(DescribeQuorumResponse::Node, listeners)},
};
constinit const TypeInfo DescribeQuorumResponse::Node::kType{TypeKind::structure, sizeof(DescribeQuorumResponse::Node), kDescribeQuorumResponseNodeFields, offsetof(DescribeQuorumResponse::Node, unknown_tags)};

constexpr FieldInfo kDescribeQuorumResponseFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeQuorumResponse::error_code)>::kInfo, offsetof(DescribeQuorumResponse, error_code)},
    {{"ErrorMessage", {2}, {2}}, TypeOf<decltype(DescribeQuorumResponse::error_message)>::kInfo, offsetof(DescribeQuorumResponse, error_message)},
    {{"Topics", {0}}, TypeOf<decltype(DescribeQuorumResponse::topics)>::kInfo, offsetof(DescribeQuorumResponse, topics)},
    {{"Nodes", {2}}, TypeOf<decltype(DescribeQuorumResponse::nodes)>::kInfo, offsetof(DescribeQuorumResponse, nodes)},
};
constinit const TypeInfo DescribeQuorumResponse::kType{TypeKind::structure, sizeof(DescribeQuorumResponse), kDescribeQuorumResponseFields, offsetof(DescribeQuorumResponse, unknown_tags)};

constexpr FieldInfo kAlterReplicaLogDirsRequestDirTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(AlterReplicaLogDirsRequest::Dir::Topic::name)>::kInfo, offsetof(AlterReplicaLogDirsRequest::Dir::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(AlterReplicaLogDirsRequest::Dir::Topic::partitions)>::kInfo, offsetof(AlterReplicaLogDirsRequest::Dir::Topic, partitions)},
};
constinit const TypeInfo AlterReplicaLogDirsRequest::Dir::Topic::kType{TypeKind::structure, sizeof(AlterReplicaLogDirsRequest::Dir::Topic), kAlterReplicaLogDirsRequestDirTopicFields, offsetof(AlterReplicaLogDirsRequest::Dir::Topic, unknown_tags)};

constexpr FieldInfo kAlterReplicaLogDirsRequestDirFields[] = {
    {{"Path", {0}}, TypeOf<decltype(AlterReplicaLogDirsRequest::Dir::path)>::kInfo, offsetof(AlterReplicaLogDirsRequest::Dir, path)},
    {{"Topics", {0}}, TypeOf<decltype(AlterReplicaLogDirsRequest::Dir::topics)>::kInfo, offsetof(AlterReplicaLogDirsRequest::Dir, topics)},
};
constinit const TypeInfo AlterReplicaLogDirsRequest::Dir::kType{TypeKind::structure, sizeof(AlterReplicaLogDirsRequest::Dir), kAlterReplicaLogDirsRequestDirFields, offsetof(AlterReplicaLogDirsRequest::Dir, unknown_tags)};

constexpr FieldInfo kAlterReplicaLogDirsRequestFields[] = {
    {{"Dirs", {0}}, TypeOf<decltype(AlterReplicaLogDirsRequest::dirs)>::kInfo, offsetof(AlterReplicaLogDirsRequest, dirs)},
};
constinit const TypeInfo AlterReplicaLogDirsRequest::kType{TypeKind::structure, sizeof(AlterReplicaLogDirsRequest), kAlterReplicaLogDirsRequestFields, offsetof(AlterReplicaLogDirsRequest, unknown_tags)};

constexpr FieldInfo kAlterReplicaLogDirsResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(AlterReplicaLogDirsResponse::Topic::Partition::partition_index)>::kInfo, offsetof(AlterReplicaLogDirsResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(AlterReplicaLogDirsResponse::Topic::Partition::error_code)>::kInfo, offsetof(AlterReplicaLogDirsResponse::Topic::Partition, error_code)},
};
constinit const TypeInfo AlterReplicaLogDirsResponse::Topic::Partition::kType{TypeKind::structure, sizeof(AlterReplicaLogDirsResponse::Topic::Partition), kAlterReplicaLogDirsResponseTopicPartitionFields, offsetof(AlterReplicaLogDirsResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kAlterReplicaLogDirsResponseTopicFields[] = {
    {{"TopicName", {0}}, TypeOf<decltype(AlterReplicaLogDirsResponse::Topic::topic_name)>::kInfo, offsetof(AlterReplicaLogDirsResponse::Topic, topic_name)},
    {{"Partitions", {0}}, TypeOf<decltype(AlterReplicaLogDirsResponse::Topic::partitions)>::kInfo, offsetof(AlterReplicaLogDirsResponse::Topic, partitions)},
};
constinit const TypeInfo AlterReplicaLogDirsResponse::Topic::kType{TypeKind::structure, sizeof(AlterReplicaLogDirsResponse::Topic), kAlterReplicaLogDirsResponseTopicFields, offsetof(AlterReplicaLogDirsResponse::Topic, unknown_tags)};

constexpr FieldInfo kAlterReplicaLogDirsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(AlterReplicaLogDirsResponse::throttle_time_ms)>::kInfo, offsetof(AlterReplicaLogDirsResponse, throttle_time_ms)},
    {{"Results", {0}}, TypeOf<decltype(AlterReplicaLogDirsResponse::results)>::kInfo, offsetof(AlterReplicaLogDirsResponse, results)},
};
constinit const TypeInfo AlterReplicaLogDirsResponse::kType{TypeKind::structure, sizeof(AlterReplicaLogDirsResponse), kAlterReplicaLogDirsResponseFields, offsetof(AlterReplicaLogDirsResponse, unknown_tags)};

constexpr FieldInfo kDescribeLogDirsRequestLogDirTopicFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(DescribeLogDirsRequest::LogDirTopic::topic)>::kInfo, offsetof(DescribeLogDirsRequest::LogDirTopic, topic)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeLogDirsRequest::LogDirTopic::partitions)>::kInfo, offsetof(DescribeLogDirsRequest::LogDirTopic, partitions)},
};
constinit const TypeInfo DescribeLogDirsRequest::LogDirTopic::kType{TypeKind::structure, sizeof(DescribeLogDirsRequest::LogDirTopic), kDescribeLogDirsRequestLogDirTopicFields, offsetof(DescribeLogDirsRequest::LogDirTopic, unknown_tags)};

constexpr FieldInfo kDescribeLogDirsRequestFields[] = {
    {{"Topics", {0}, {0}}, TypeOf<decltype(DescribeLogDirsRequest::topics)>::kInfo, offsetof(DescribeLogDirsRequest, topics)},
};
constinit const TypeInfo DescribeLogDirsRequest::kType{TypeKind::structure, sizeof(DescribeLogDirsRequest), kDescribeLogDirsRequestFields, offsetof(DescribeLogDirsRequest, unknown_tags)};

constexpr FieldInfo kDescribeLogDirsResponseResultTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::Topic::Partition::partition_index)>::kInfo, offsetof(DescribeLogDirsResponse::Result::Topic::Partition, partition_index)},
    {{"PartitionSize", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::Topic::Partition::partition_size)>::kInfo, offsetof(DescribeLogDirsResponse::Result::Topic::Partition, partition_size)},
    {{"OffsetLag", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::Topic::Partition::offset_lag)>::kInfo, offsetof(DescribeLogDirsResponse::Result::Topic::Partition, offset_lag)},
    {{"IsFutureKey", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::Topic::Partition::is_future_key)>::kInfo, offsetof(DescribeLogDirsResponse::Result::Topic::Partition, is_future_key)},
};
constinit const TypeInfo DescribeLogDirsResponse::Result::Topic::Partition::kType{TypeKind::structure, sizeof(DescribeLogDirsResponse::Result::Topic::Partition), kDescribeLogDirsResponseResultTopicPartitionFields, offsetof(DescribeLogDirsResponse::Result::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDescribeLogDirsResponseResultTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::Topic::name)>::kInfo, offsetof(DescribeLogDirsResponse::Result::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::Topic::partitions)>::kInfo, offsetof(DescribeLogDirsResponse::Result::Topic, partitions)},
};
constinit const TypeInfo DescribeLogDirsResponse::Result::Topic::kType{TypeKind::structure, sizeof(DescribeLogDirsResponse::Result::Topic), kDescribeLogDirsResponseResultTopicFields, offsetof(DescribeLogDirsResponse::Result::Topic, unknown_tags)};

constexpr FieldInfo kDescribeLogDirsResponseResultFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::error_code)>::kInfo, offsetof(DescribeLogDirsResponse::Result, error_code)},
    {{"LogDir", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::log_dir)>::kInfo, offsetof(DescribeLogDirsResponse::Result, log_dir)},
    {{"Topics", {0}}, TypeOf<decltype(DescribeLogDirsResponse::Result::topics)>::kInfo, offsetof(DescribeLogDirsResponse::Result, topics)},
    {{"TotalBytes", {4}}, TypeOf<decltype(DescribeLogDirsResponse::Result::total_bytes)>::kInfo, offsetof(DescribeLogDirsResponse::Result, total_bytes)},
    {{"UsableBytes", {4}}, TypeOf<decltype(DescribeLogDirsResponse::Result::usable_bytes)>::kInfo, offsetof(DescribeLogDirsResponse::Result, usable_bytes)},
    {{"IsCordoned", {5}}, TypeOf<decltype(DescribeLogDirsResponse::Result::is_cordoned)>::kInfo, offsetof(DescribeLogDirsResponse::Result, is_cordoned)},
};
constinit const TypeInfo DescribeLogDirsResponse::Result::kType{TypeKind::structure, sizeof(DescribeLogDirsResponse::Result), kDescribeLogDirsResponseResultFields, offsetof(DescribeLogDirsResponse::Result, unknown_tags)};

constexpr FieldInfo kDescribeLogDirsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeLogDirsResponse::throttle_time_ms)>::kInfo, offsetof(DescribeLogDirsResponse, throttle_time_ms)},
    {{"ErrorCode", {3}}, TypeOf<decltype(DescribeLogDirsResponse::error_code)>::kInfo, offsetof(DescribeLogDirsResponse, error_code)},
    {{"Results", {0}}, TypeOf<decltype(DescribeLogDirsResponse::results)>::kInfo, offsetof(DescribeLogDirsResponse, results)},
};
constinit const TypeInfo DescribeLogDirsResponse::kType{TypeKind::structure, sizeof(DescribeLogDirsResponse), kDescribeLogDirsResponseFields, offsetof(DescribeLogDirsResponse, unknown_tags)};

constexpr FieldInfo kDescribeProducersRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(DescribeProducersRequest::Topic::name)>::kInfo, offsetof(DescribeProducersRequest::Topic, name)},
    {{"PartitionIndexes", {0}}, TypeOf<decltype(DescribeProducersRequest::Topic::partition_indexes)>::kInfo, offsetof(DescribeProducersRequest::Topic, partition_indexes)},
};
constinit const TypeInfo DescribeProducersRequest::Topic::kType{TypeKind::structure, sizeof(DescribeProducersRequest::Topic), kDescribeProducersRequestTopicFields, offsetof(DescribeProducersRequest::Topic, unknown_tags)};

constexpr FieldInfo kDescribeProducersRequestFields[] = {
    {{"Topics", {0}}, TypeOf<decltype(DescribeProducersRequest::topics)>::kInfo, offsetof(DescribeProducersRequest, topics)},
};
constinit const TypeInfo DescribeProducersRequest::kType{TypeKind::structure, sizeof(DescribeProducersRequest), kDescribeProducersRequestFields, offsetof(DescribeProducersRequest, unknown_tags)};

constexpr FieldInfo kDescribeProducersResponseTopicPartitionProducerFields[] = {
    {{"ProducerId", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::Producer::producer_id)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition::Producer, producer_id)},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::Producer::producer_epoch)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition::Producer, producer_epoch)},
    {{"LastSequence", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::Producer::last_sequence)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition::Producer, last_sequence)},
    {{"LastTimestamp", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::Producer::last_timestamp)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition::Producer, last_timestamp)},
    {{"CoordinatorEpoch", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::Producer::coordinator_epoch)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition::Producer, coordinator_epoch)},
    {{"CurrentTxnStartOffset", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::Producer::current_txn_start_offset)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition::Producer, current_txn_start_offset)},
};
constinit const TypeInfo DescribeProducersResponse::Topic::Partition::Producer::kType{TypeKind::structure, sizeof(DescribeProducersResponse::Topic::Partition::Producer), kDescribeProducersResponseTopicPartitionProducerFields, offsetof(DescribeProducersResponse::Topic::Partition::Producer, unknown_tags)};

constexpr FieldInfo kDescribeProducersResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::partition_index)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::error_code)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::error_message)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition, error_message)},
    {{"ActiveProducers", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::Partition::active_producers)>::kInfo, offsetof(DescribeProducersResponse::Topic::Partition, active_producers)},
};
constinit const TypeInfo DescribeProducersResponse::Topic::Partition::kType{TypeKind::structure, sizeof(DescribeProducersResponse::Topic::Partition), kDescribeProducersResponseTopicPartitionFields, offsetof(DescribeProducersResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kDescribeProducersResponseTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::name)>::kInfo, offsetof(DescribeProducersResponse::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeProducersResponse::Topic::partitions)>::kInfo, offsetof(DescribeProducersResponse::Topic, partitions)},
};
constinit const TypeInfo DescribeProducersResponse::Topic::kType{TypeKind::structure, sizeof(DescribeProducersResponse::Topic), kDescribeProducersResponseTopicFields, offsetof(DescribeProducersResponse::Topic, unknown_tags)};

constexpr FieldInfo kDescribeProducersResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeProducersResponse::throttle_time_ms)>::kInfo, offsetof(DescribeProducersResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(DescribeProducersResponse::topics)>::kInfo, offsetof(DescribeProducersResponse, topics)},
};
constinit const TypeInfo DescribeProducersResponse::kType{TypeKind::structure, sizeof(DescribeProducersResponse), kDescribeProducersResponseFields, offsetof(DescribeProducersResponse, unknown_tags)};

}  // namespace hw::protocol
