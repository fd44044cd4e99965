// Made by core/protocol/schema/generate.py from transactions.schema. Change that, not this.
#include "core/protocol/generated/transactions.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kInitProducerIdRequestFields[] = {
    {{"TransactionalId", {0}, {0}}, TypeOf<decltype(InitProducerIdRequest::transactional_id)>::kInfo, offsetof(InitProducerIdRequest, transactional_id)},
    {{"TransactionTimeoutMs", {0}}, TypeOf<decltype(InitProducerIdRequest::transaction_timeout_ms)>::kInfo, offsetof(InitProducerIdRequest, transaction_timeout_ms)},
    {{"ProducerId", {3}}, TypeOf<decltype(InitProducerIdRequest::producer_id)>::kInfo, offsetof(InitProducerIdRequest, producer_id)},
    {{"ProducerEpoch", {3}}, TypeOf<decltype(InitProducerIdRequest::producer_epoch)>::kInfo, offsetof(InitProducerIdRequest, producer_epoch)},
};
constinit const TypeInfo InitProducerIdRequest::kType{TypeKind::structure, sizeof(InitProducerIdRequest), kInitProducerIdRequestFields, offsetof(InitProducerIdRequest, unknown_tags)};

constexpr FieldInfo kInitProducerIdResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(InitProducerIdResponse::throttle_time_ms)>::kInfo, offsetof(InitProducerIdResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(InitProducerIdResponse::error_code)>::kInfo, offsetof(InitProducerIdResponse, error_code)},
    {{"ProducerId", {0}}, TypeOf<decltype(InitProducerIdResponse::producer_id)>::kInfo, offsetof(InitProducerIdResponse, producer_id)},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(InitProducerIdResponse::producer_epoch)>::kInfo, offsetof(InitProducerIdResponse, producer_epoch)},
};
constinit const TypeInfo InitProducerIdResponse::kType{TypeKind::structure, sizeof(InitProducerIdResponse), kInitProducerIdResponseFields, offsetof(InitProducerIdResponse, unknown_tags)};

constexpr FieldInfo kAddPartitionsToTxnRequestTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(AddPartitionsToTxnRequest::Topic::name)>::kInfo, offsetof(AddPartitionsToTxnRequest::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(AddPartitionsToTxnRequest::Topic::partitions)>::kInfo, offsetof(AddPartitionsToTxnRequest::Topic, partitions)},
};
constinit const TypeInfo AddPartitionsToTxnRequest::Topic::kType{TypeKind::structure, sizeof(AddPartitionsToTxnRequest::Topic), kAddPartitionsToTxnRequestTopicFields, offsetof(AddPartitionsToTxnRequest::Topic, unknown_tags)};

constexpr FieldInfo kAddPartitionsToTxnRequestTransactionFields[] = {
    {{"TransactionalId", {4}}, TypeOf<decltype(AddPartitionsToTxnRequest::Transaction::transactional_id)>::kInfo, offsetof(AddPartitionsToTxnRequest::Transaction, transactional_id)},
    {{"ProducerId", {4}}, TypeOf<decltype(AddPartitionsToTxnRequest::Transaction::producer_id)>::kInfo, offsetof(AddPartitionsToTxnRequest::Transaction, producer_id)},
    {{"ProducerEpoch", {4}}, TypeOf<decltype(AddPartitionsToTxnRequest::Transaction::producer_epoch)>::kInfo, offsetof(AddPartitionsToTxnRequest::Transaction, producer_epoch)},
    {{"VerifyOnly", {4}}, TypeOf<decltype(AddPartitionsToTxnRequest::Transaction::verify_only)>::kInfo, offsetof(AddPartitionsToTxnRequest::Transaction, verify_only)},
    {{"Topics", {4}}, TypeOf<decltype(AddPartitionsToTxnRequest::Transaction::topics)>::kInfo, offsetof(AddPartitionsToTxnRequest::Transaction, topics)},
};
constinit const TypeInfo AddPartitionsToTxnRequest::Transaction::kType{TypeKind::structure, sizeof(AddPartitionsToTxnRequest::Transaction), kAddPartitionsToTxnRequestTransactionFields, offsetof(AddPartitionsToTxnRequest::Transaction, unknown_tags)};

constexpr FieldInfo kAddPartitionsToTxnRequestFields[] = {
    {{"Transactions", {4}}, TypeOf<decltype(AddPartitionsToTxnRequest::transactions)>::kInfo, offsetof(AddPartitionsToTxnRequest, transactions)},
    {{"V3AndBelowTransactionalId", {0, 3}}, TypeOf<decltype(AddPartitionsToTxnRequest::v3_and_below_transactional_id)>::kInfo, offsetof(AddPartitionsToTxnRequest, v3_and_below_transactional_id)},
    {{"V3AndBelowProducerId", {0, 3}}, TypeOf<decltype(AddPartitionsToTxnRequest::v3_and_below_producer_id)>::kInfo, offsetof(AddPartitionsToTxnRequest, v3_and_below_producer_id)},
    {{"V3AndBelowProducerEpoch", {0, 3}}, TypeOf<decltype(AddPartitionsToTxnRequest::v3_and_below_producer_epoch)>::kInfo, offsetof(AddPartitionsToTxnRequest, v3_and_below_producer_epoch)},
    {{"V3AndBelowTopics", {0, 3}}, TypeOf<decltype(AddPartitionsToTxnRequest::v3_and_below_topics)>::kInfo, offsetof(AddPartitionsToTxnRequest, v3_and_below_topics)},
};
constinit const TypeInfo AddPartitionsToTxnRequest::kType{TypeKind::structure, sizeof(AddPartitionsToTxnRequest), kAddPartitionsToTxnRequestFields, offsetof(AddPartitionsToTxnRequest, unknown_tags)};

constexpr FieldInfo kAddPartitionsToTxnResponseTopicResultPartitionResultFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(AddPartitionsToTxnResponse::TopicResult::PartitionResult::partition_index)>::kInfo, offsetof(AddPartitionsToTxnResponse::TopicResult::PartitionResult, partition_index)},
    {{"PartitionErrorCode", {0}}, TypeOf<decltype(AddPartitionsToTxnResponse::TopicResult::PartitionResult::partition_error_code)>::kInfo, offsetof(AddPartitionsToTxnResponse::TopicResult::PartitionResult, partition_error_code)},
};
constinit const TypeInfo AddPartitionsToTxnResponse::TopicResult::PartitionResult::kType{TypeKind::structure, sizeof(AddPartitionsToTxnResponse::TopicResult::PartitionResult), kAddPartitionsToTxnResponseTopicResultPartitionResultFields, offsetof(AddPartitionsToTxnResponse::TopicResult::PartitionResult, unknown_tags)};

constexpr FieldInfo kAddPartitionsToTxnResponseTopicResultFields[] = {
    {{"Name", {0}}, TypeOf<decltype(AddPartitionsToTxnResponse::TopicResult::name)>::kInfo, offsetof(AddPartitionsToTxnResponse::TopicResult, name)},
    {{"ResultsByPartition", {0}}, TypeOf<decltype(AddPartitionsToTxnResponse::TopicResult::results_by_partition)>::kInfo, offsetof(AddPartitionsToTxnResponse::TopicResult, results_by_partition)},
};
constinit const TypeInfo AddPartitionsToTxnResponse::TopicResult::kType{TypeKind::structure, sizeof(AddPartitionsToTxnResponse::TopicResult), kAddPartitionsToTxnResponseTopicResultFields, offsetof(AddPartitionsToTxnResponse::TopicResult, unknown_tags)};

constexpr FieldInfo kAddPartitionsToTxnResponseTransactionResultFields[] = {
    {{"TransactionalId", {4}}, TypeOf<decltype(AddPartitionsToTxnResponse::TransactionResult::transactional_id)>::kInfo, offsetof(AddPartitionsToTxnResponse::TransactionResult, transactional_id)},
    {{"TopicResults", {4}}, TypeOf<decltype(AddPartitionsToTxnResponse::TransactionResult::topic_results)>::kInfo, offsetof(AddPartitionsToTxnResponse::TransactionResult, topic_results)},
};
constinit const TypeInfo AddPartitionsToTxnResponse::TransactionResult::kType{TypeKind::structure, sizeof(AddPartitionsToTxnResponse::TransactionResult), kAddPartitionsToTxnResponseTransactionResultFields, offsetof(AddPartitionsToTxnResponse::TransactionResult, unknown_tags)};

constexpr FieldInfo kAddPartitionsToTxnResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(AddPartitionsToTxnResponse::throttle_time_ms)>::kInfo, offsetof(AddPartitionsToTxnResponse, throttle_time_ms)},
    {{"ErrorCode", {4}}, TypeOf<decltype(AddPartitionsToTxnResponse::error_code)>::kInfo, offsetof(AddPartitionsToTxnResponse, error_code)},
    {{"ResultsByTransaction", {4}}, TypeOf<decltype(AddPartitionsToTxnResponse::results_by_transaction)>::kInfo, offsetof(AddPartitionsToTxnResponse, results_by_transaction)},
    {{"ResultsByTopicV3AndBelow", {0, 3}}, TypeOf<decltype(AddPartitionsToTxnResponse::results_by_topic_v3_and_below)>::kInfo, offsetof(AddPartitionsToTxnResponse, results_by_topic_v3_and_below)},
};
constinit const TypeInfo AddPartitionsToTxnResponse::kType{TypeKind::structure, sizeof(AddPartitionsToTxnResponse), kAddPartitionsToTxnResponseFields, offsetof(AddPartitionsToTxnResponse, unknown_tags)};

constexpr FieldInfo kAddOffsetsToTxnRequestFields[] = {
    {{"TransactionalId", {0}}, TypeOf<decltype(AddOffsetsToTxnRequest::transactional_id)>::kInfo, offsetof(AddOffsetsToTxnRequest, transactional_id)},
    {{"ProducerId", {0}}, TypeOf<decltype(AddOffsetsToTxnRequest::producer_id)>::kInfo, offsetof(AddOffsetsToTxnRequest, producer_id)},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(AddOffsetsToTxnRequest::producer_epoch)>::kInfo, offsetof(AddOffsetsToTxnRequest, producer_epoch)},
    {{"GroupId", {0}}, TypeOf<decltype(AddOffsetsToTxnRequest::group_id)>::kInfo, offsetof(AddOffsetsToTxnRequest, group_id)},
};
constinit const TypeInfo AddOffsetsToTxnRequest::kType{TypeKind::structure, sizeof(AddOffsetsToTxnRequest), kAddOffsetsToTxnRequestFields, offsetof(AddOffsetsToTxnRequest, unknown_tags)};

constexpr FieldInfo kAddOffsetsToTxnResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(AddOffsetsToTxnResponse::throttle_time_ms)>::kInfo, offsetof(AddOffsetsToTxnResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(AddOffsetsToTxnResponse::error_code)>::kInfo, offsetof(AddOffsetsToTxnResponse, error_code)},
};
constinit const TypeInfo AddOffsetsToTxnResponse::kType{TypeKind::structure, sizeof(AddOffsetsToTxnResponse), kAddOffsetsToTxnResponseFields, offsetof(AddOffsetsToTxnResponse, unknown_tags)};

constexpr FieldInfo kEndTxnRequestFields[] = {
    {{"TransactionalId", {0}}, TypeOf<decltype(EndTxnRequest::transactional_id)>::kInfo, offsetof(EndTxnRequest, transactional_id)},
    {{"ProducerId", {0}}, TypeOf<decltype(EndTxnRequest::producer_id)>::kInfo, offsetof(EndTxnRequest, producer_id)},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(EndTxnRequest::producer_epoch)>::kInfo, offsetof(EndTxnRequest, producer_epoch)},
    {{"Committed", {0}}, TypeOf<decltype(EndTxnRequest::committed)>::kInfo, offsetof(EndTxnRequest, committed)},
};
constinit const TypeInfo EndTxnRequest::kType{TypeKind::structure, sizeof(EndTxnRequest), kEndTxnRequestFields, offsetof(EndTxnRequest, unknown_tags)};

constexpr FieldInfo kEndTxnResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(EndTxnResponse::throttle_time_ms)>::kInfo, offsetof(EndTxnResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(EndTxnResponse::error_code)>::kInfo, offsetof(EndTxnResponse, error_code)},
    {{"ProducerId", {5}}, TypeOf<decltype(EndTxnResponse::producer_id)>::kInfo, offsetof(EndTxnResponse, producer_id)},
    {{"ProducerEpoch", {5}}, TypeOf<decltype(EndTxnResponse::producer_epoch)>::kInfo, offsetof(EndTxnResponse, producer_epoch)},
};
constinit const TypeInfo EndTxnResponse::kType{TypeKind::structure, sizeof(EndTxnResponse), kEndTxnResponseFields, offsetof(EndTxnResponse, unknown_tags)};

constexpr FieldInfo kTxnOffsetCommitRequestTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::Topic::Partition::partition_index)>::kInfo, offsetof(TxnOffsetCommitRequest::Topic::Partition, partition_index)},
    {{"CommittedOffset", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::Topic::Partition::committed_offset)>::kInfo, offsetof(TxnOffsetCommitRequest::Topic::Partition, committed_offset)},
    {{"CommittedLeaderEpoch", {2}}, TypeOf<decltype(TxnOffsetCommitRequest::Topic::Partition::committed_leader_epoch)>::kInfo, offsetof(TxnOffsetCommitRequest::Topic::Partition, committed_leader_epoch)},
    {{"CommittedMetadata", {0}, {0}}, TypeOf<decltype(TxnOffsetCommitRequest::Topic::Partition::committed_metadata)>::kInfo, offsetof(TxnOffsetCommitRequest::Topic::Partition, committed_metadata)},
};
constinit const TypeInfo TxnOffsetCommitRequest::Topic::Partition::kType{TypeKind::structure, sizeof(TxnOffsetCommitRequest::Topic::Partition), kTxnOffsetCommitRequestTopicPartitionFields, offsetof(TxnOffsetCommitRequest::Topic::Partition, unknown_tags)};

constexpr FieldInfo kTxnOffsetCommitRequestTopicFields[] = {
    {{"Name", {0, 5}}, TypeOf<decltype(TxnOffsetCommitRequest::Topic::name)>::kInfo, offsetof(TxnOffsetCommitRequest::Topic, name)},
    {{"TopicId", {6}}, TypeOf<decltype(TxnOffsetCommitRequest::Topic::topic_id)>::kInfo, offsetof(TxnOffsetCommitRequest::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::Topic::partitions)>::kInfo, offsetof(TxnOffsetCommitRequest::Topic, partitions)},
};
constinit const TypeInfo TxnOffsetCommitRequest::Topic::kType{TypeKind::structure, sizeof(TxnOffsetCommitRequest::Topic), kTxnOffsetCommitRequestTopicFields, offsetof(TxnOffsetCommitRequest::Topic, unknown_tags)};

constexpr FieldInfo kTxnOffsetCommitRequestFields[] = {
    {{"TransactionalId", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::transactional_id)>::kInfo, offsetof(TxnOffsetCommitRequest, transactional_id)},
    {{"GroupId", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::group_id)>::kInfo, offsetof(TxnOffsetCommitRequest, group_id)},
    {{"ProducerId", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::producer_id)>::kInfo, offsetof(TxnOffsetCommitRequest, producer_id)},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::producer_epoch)>::kInfo, offsetof(TxnOffsetCommitRequest, producer_epoch)},
    {{"GenerationId", {3}}, TypeOf<decltype(TxnOffsetCommitRequest::generation_id)>::kInfo, offsetof(TxnOffsetCommitRequest, generation_id)},
    {{"MemberId", {3}}, TypeOf<decltype(TxnOffsetCommitRequest::member_id)>::kInfo, offsetof(TxnOffsetCommitRequest, member_id)},
    {{"GroupInstanceId", {3}, {3}}, TypeOf<decltype(TxnOffsetCommitRequest::group_instance_id)>::kInfo, offsetof(TxnOffsetCommitRequest, group_instance_id)},
    {{"Topics", {0}}, TypeOf<decltype(TxnOffsetCommitRequest::topics)>::kInfo, offsetof(TxnOffsetCommitRequest, topics)},
};
constinit const TypeInfo TxnOffsetCommitRequest::kType{TypeKind::structure, sizeof(TxnOffsetCommitRequest), kTxnOffsetCommitRequestFields, offsetof(TxnOffsetCommitRequest, unknown_tags)};

constexpr FieldInfo kTxnOffsetCommitResponseTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(TxnOffsetCommitResponse::Topic::Partition::partition_index)>::kInfo, offsetof(TxnOffsetCommitResponse::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(TxnOffsetCommitResponse::Topic::Partition::error_code)>::kInfo, offsetof(TxnOffsetCommitResponse::Topic::Partition, error_code)},
};
constinit const TypeInfo TxnOffsetCommitResponse::Topic::Partition::kType{TypeKind::structure, sizeof(TxnOffsetCommitResponse::Topic::Partition), kTxnOffsetCommitResponseTopicPartitionFields, offsetof(TxnOffsetCommitResponse::Topic::Partition, unknown_tags)};

constexpr FieldInfo kTxnOffsetCommitResponseTopicFields[] = {
    {{"Name", {0, 5}}, TypeOf<decltype(TxnOffsetCommitResponse::Topic::name)>::kInfo, offsetof(TxnOffsetCommitResponse::Topic, name)},
    {{"TopicId", {6}}, TypeOf<decltype(TxnOffsetCommitResponse::Topic::topic_id)>::kInfo, offsetof(TxnOffsetCommitResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(TxnOffsetCommitResponse::Topic::partitions)>::kInfo, offsetof(TxnOffsetCommitResponse::Topic, partitions)},
};
constinit const TypeInfo TxnOffsetCommitResponse::Topic::kType{TypeKind::structure, sizeof(TxnOffsetCommitResponse::Topic), kTxnOffsetCommitResponseTopicFields, offsetof(TxnOffsetCommitResponse::Topic, unknown_tags)};

constexpr FieldInfo kTxnOffsetCommitResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(TxnOffsetCommitResponse::throttle_time_ms)>::kInfo, offsetof(TxnOffsetCommitResponse, throttle_time_ms)},
    {{"Topics", {0}}, TypeOf<decltype(TxnOffsetCommitResponse::topics)>::kInfo, offsetof(TxnOffsetCommitResponse, topics)},
};
constinit const TypeInfo TxnOffsetCommitResponse::kType{TypeKind::structure, sizeof(TxnOffsetCommitResponse), kTxnOffsetCommitResponseFields, offsetof(TxnOffsetCommitResponse, unknown_tags)};

constexpr FieldInfo kWriteTxnMarkersRequestMarkerTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::Topic::name)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker::Topic, name)},
    {{"PartitionIndexes", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::Topic::partition_indexes)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker::Topic, partition_indexes)},
};
constinit const TypeInfo WriteTxnMarkersRequest::Marker::Topic::kType{TypeKind::structure, sizeof(WriteTxnMarkersRequest::Marker::Topic), kWriteTxnMarkersRequestMarkerTopicFields, offsetof(WriteTxnMarkersRequest::Marker::Topic, unknown_tags)};

constexpr FieldInfo kWriteTxnMarkersRequestMarkerFields[] = {
    {{"ProducerId", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::producer_id)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker, producer_id)},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::producer_epoch)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker, producer_epoch)},
    {{"TransactionResult", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::transaction_result)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker, transaction_result)},
    {{"Topics", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::topics)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker, topics)},
    {{"CoordinatorEpoch", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::coordinator_epoch)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker, coordinator_epoch)},
    {{"TransactionVersion", {2}}, TypeOf<decltype(WriteTxnMarkersRequest::Marker::transaction_version)>::kInfo, offsetof(WriteTxnMarkersRequest::Marker, transaction_version)},
};
constinit const TypeInfo WriteTxnMarkersRequest::Marker::kType{TypeKind::structure, sizeof(WriteTxnMarkersRequest::Marker), kWriteTxnMarkersRequestMarkerFields, offsetof(WriteTxnMarkersRequest::Marker, unknown_tags)};

constexpr FieldInfo kWriteTxnMarkersRequestFields[] = {
    {{"Markers", {0}}, TypeOf<decltype(WriteTxnMarkersRequest::markers)>::kInfo, offsetof(WriteTxnMarkersRequest, markers)},
};
constinit const TypeInfo WriteTxnMarkersRequest::kType{TypeKind::structure, sizeof(WriteTxnMarkersRequest), kWriteTxnMarkersRequestFields, offsetof(WriteTxnMarkersRequest, unknown_tags)};

constexpr FieldInfo kWriteTxnMarkersResponseMarkerTopicPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(WriteTxnMarkersResponse::Marker::Topic::Partition::partition_index)>::kInfo, offsetof(WriteTxnMarkersResponse::Marker::Topic::Partition, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(WriteTxnMarkersResponse::Marker::Topic::Partition::error_code)>::kInfo, offsetof(WriteTxnMarkersResponse::Marker::Topic::Partition, error_code)},
};
constinit const TypeInfo WriteTxnMarkersResponse::Marker::Topic::Partition::kType{TypeKind::structure, sizeof(WriteTxnMarkersResponse::Marker::Topic::Partition), kWriteTxnMarkersResponseMarkerTopicPartitionFields, offsetof(WriteTxnMarkersResponse::Marker::Topic::Partition, unknown_tags)};

constexpr FieldInfo kWriteTxnMarkersResponseMarkerTopicFields[] = {
    {{"Name", {0}}, TypeOf<decltype(WriteTxnMarkersResponse::Marker::Topic::name)>::kInfo, offsetof(WriteTxnMarkersResponse::Marker::Topic, name)},
    {{"Partitions", {0}}, TypeOf<decltype(WriteTxnMarkersResponse::Marker::Topic::partitions)>::kInfo, offsetof(WriteTxnMarkersResponse::Marker::Topic, partitions)},
};
constinit const TypeInfo WriteTxnMarkersResponse::Marker::Topic::kType{TypeKind::structure, sizeof(WriteTxnMarkersResponse::Marker::Topic), kWriteTxnMarkersResponseMarkerTopicFields, offsetof(WriteTxnMarkersResponse::Marker::Topic, unknown_tags)};

constexpr FieldInfo kWriteTxnMarkersResponseMarkerFields[] = {
    {{"ProducerId", {0}}, TypeOf<decltype(WriteTxnMarkersResponse::Marker::producer_id)>::kInfo, offsetof(WriteTxnMarkersResponse::Marker, producer_id)},
    {{"Topics", {0}}, TypeOf<decltype(WriteTxnMarkersResponse::Marker::topics)>::kInfo, offsetof(WriteTxnMarkersResponse::Marker, topics)},
};
constinit const TypeInfo WriteTxnMarkersResponse::Marker::kType{TypeKind::structure, sizeof(WriteTxnMarkersResponse::Marker), kWriteTxnMarkersResponseMarkerFields, offsetof(WriteTxnMarkersResponse::Marker, unknown_tags)};

constexpr FieldInfo kWriteTxnMarkersResponseFields[] = {
    {{"Markers", {0}}, TypeOf<decltype(WriteTxnMarkersResponse::markers)>::kInfo, offsetof(WriteTxnMarkersResponse, markers)},
};
constinit const TypeInfo WriteTxnMarkersResponse::kType{TypeKind::structure, sizeof(WriteTxnMarkersResponse), kWriteTxnMarkersResponseFields, offsetof(WriteTxnMarkersResponse, unknown_tags)};

constexpr FieldInfo kListTransactionsRequestFields[] = {
    {{"StateFilters", {0}}, TypeOf<decltype(ListTransactionsRequest::state_filters)>::kInfo, offsetof(ListTransactionsRequest, state_filters)},
    {{"ProducerIdFilters", {0}}, TypeOf<decltype(ListTransactionsRequest::producer_id_filters)>::kInfo, offsetof(ListTransactionsRequest, producer_id_filters)},
    {{"DurationFilter", {1}}, TypeOf<decltype(ListTransactionsRequest::duration_filter)>::kInfo, offsetof(ListTransactionsRequest, duration_filter)},
    {{"TransactionalIdPattern", {2}, {2}}, TypeOf<decltype(ListTransactionsRequest::transactional_id_pattern)>::kInfo, offsetof(ListTransactionsRequest, transactional_id_pattern)},
};
constinit const TypeInfo ListTransactionsRequest::kType{TypeKind::structure, sizeof(ListTransactionsRequest), kListTransactionsRequestFields, offsetof(ListTransactionsRequest, unknown_tags)};

constexpr FieldInfo kListTransactionsResponseTransactionFields[] = {
    {{"TransactionalId", {0}}, TypeOf<decltype(ListTransactionsResponse::Transaction::transactional_id)>::kInfo, offsetof(ListTransactionsResponse::Transaction, transactional_id)},
    {{"ProducerId", {0}}, TypeOf<decltype(ListTransactionsResponse::Transaction::producer_id)>::kInfo, offsetof(ListTransactionsResponse::Transaction, producer_id)},
    {{"TransactionState", {0}}, TypeOf<decltype(ListTransactionsResponse::Transaction::transaction_state)>::kInfo, offsetof(ListTransactionsResponse::Transaction, transaction_state)},
};
constinit const TypeInfo ListTransactionsResponse::Transaction::kType{TypeKind::structure, sizeof(ListTransactionsResponse::Transaction), kListTransactionsResponseTransactionFields, offsetof(ListTransactionsResponse::Transaction, unknown_tags)};

constexpr FieldInfo kListTransactionsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ListTransactionsResponse::throttle_time_ms)>::kInfo, offsetof(ListTransactionsResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ListTransactionsResponse::error_code)>::kInfo, offsetof(ListTransactionsResponse, error_code)},
    {{"UnknownStateFilters", {0}}, TypeOf<decltype(ListTransactionsResponse::unknown_state_filters)>::kInfo, offsetof(ListTransactionsResponse, unknown_state_filters)},
    {{"TransactionStates", {0}}, TypeOf<decltype(ListTransactionsResponse::transaction_states)>::kInfo, offsetof(ListTransactionsResponse, transaction_states)},
};
constinit const TypeInfo ListTransactionsResponse::kType{TypeKind::structure, sizeof(ListTransactionsResponse), kListTransactionsResponseFields, offsetof(ListTransactionsResponse, unknown_tags)};

constexpr FieldInfo kDescribeTransactionsRequestFields[] = {
    {{"TransactionalIds", {0}}, TypeOf<decltype(DescribeTransactionsRequest::transactional_ids)>::kInfo, offsetof(DescribeTransactionsRequest, transactional_ids)},
};
constinit const TypeInfo DescribeTransactionsRequest::kType{TypeKind::structure, sizeof(DescribeTransactionsRequest), kDescribeTransactionsRequestFields, offsetof(DescribeTransactionsRequest, unknown_tags)};

constexpr FieldInfo kDescribeTransactionsResponseTransactionTopicPartitionsFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::TopicPartitions::topic)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction::TopicPartitions, topic)},
    {{"Partitions", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::TopicPartitions::partitions)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction::TopicPartitions, partitions)},
};
constinit const TypeInfo DescribeTransactionsResponse::Transaction::TopicPartitions::kType{TypeKind::structure, sizeof(DescribeTransactionsResponse::Transaction::TopicPartitions), kDescribeTransactionsResponseTransactionTopicPartitionsFields, offsetof(DescribeTransactionsResponse::Transaction::TopicPartitions, unknown_tags)};

constexpr FieldInfo kDescribeTransactionsResponseTransactionFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::error_code)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, error_code)},
    {{"TransactionalId", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::transactional_id)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, transactional_id)},
    {{"TransactionState", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::transaction_state)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, transaction_state)},
    {{"TransactionTimeoutMs", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::transaction_timeout_ms)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, transaction_timeout_ms)},
    {{"TransactionStartTimeMs", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::transaction_start_time_ms)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, transaction_start_time_ms)},
    {{"ProducerId", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::producer_id)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, producer_id)},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::producer_epoch)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, producer_epoch)},
    {{"Topics", {0}}, TypeOf<decltype(DescribeTransactionsResponse::Transaction::topics)>::kInfo, offsetof(DescribeTransactionsResponse::Transaction, topics)},
};
constinit const TypeInfo DescribeTransactionsResponse::Transaction::kType{TypeKind::structure, sizeof(DescribeTransactionsResponse::Transaction), kDescribeTransactionsResponseTransactionFields, offsetof(DescribeTransactionsResponse::Transaction, unknown_tags)};

constexpr FieldInfo kDescribeTransactionsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeTransactionsResponse::throttle_time_ms)>::kInfo, offsetof(DescribeTransactionsResponse, throttle_time_ms)},
    {{"TransactionStates", {0}}, TypeOf<decltype(DescribeTransactionsResponse::transaction_states)>::kInfo, offsetof(DescribeTransactionsResponse, transaction_states)},
};
constinit const TypeInfo DescribeTransactionsResponse::kType{TypeKind::structure, sizeof(DescribeTransactionsResponse), kDescribeTransactionsResponseFields, offsetof(DescribeTransactionsResponse, unknown_tags)};

}  // namespace hw::protocol
