// Made by core/protocol/schema/generate.py from share_records.schema. Change that, not this.
#include "core/protocol/generated/share_records.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kShareFetchRequestFetchTopicFetchPartitionAcknowledgementBatchFields[] = {
    {{"FirstOffset", {0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch::first_offset)>::kInfo, offsetof(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch, first_offset)},
    {{"LastOffset", {0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch::last_offset)>::kInfo, offsetof(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch, last_offset)},
    {{"AcknowledgeTypes", {0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch::acknowledge_types)>::kInfo, offsetof(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch, acknowledge_types)},
};
constinit const TypeInfo ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch::kType{TypeKind::structure, sizeof(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch), kShareFetchRequestFetchTopicFetchPartitionAcknowledgementBatchFields, offsetof(ShareFetchRequest::FetchTopic::FetchPartition::AcknowledgementBatch, unknown_tags)};

constexpr FieldInfo kShareFetchRequestFetchTopicFetchPartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::FetchPartition::partition_index)>::kInfo, offsetof(ShareFetchRequest::FetchTopic::FetchPartition, partition_index)},
    {{"PartitionMaxBytes", {0, 0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::FetchPartition::partition_max_bytes)>::kInfo, offsetof(ShareFetchRequest::FetchTopic::FetchPartition, partition_max_bytes)},
    {{"AcknowledgementBatches", {0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::FetchPartition::acknowledgement_batches)>::kInfo, offsetof(ShareFetchRequest::FetchTopic::FetchPartition, acknowledgement_batches)},
};
constinit const TypeInfo ShareFetchRequest::FetchTopic::FetchPartition::kType{TypeKind::structure, sizeof(ShareFetchRequest::FetchTopic::FetchPartition), kShareFetchRequestFetchTopicFetchPartitionFields, offsetof(ShareFetchRequest::FetchTopic::FetchPartition, unknown_tags)};

constexpr FieldInfo kShareFetchRequestFetchTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::topic_id)>::kInfo, offsetof(ShareFetchRequest::FetchTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ShareFetchRequest::FetchTopic::partitions)>::kInfo, offsetof(ShareFetchRequest::FetchTopic, partitions)},
};
constinit const TypeInfo ShareFetchRequest::FetchTopic::kType{TypeKind::structure, sizeof(ShareFetchRequest::FetchTopic), kShareFetchRequestFetchTopicFields, offsetof(ShareFetchRequest::FetchTopic, unknown_tags)};

constexpr FieldInfo kShareFetchRequestForgottenTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ShareFetchRequest::ForgottenTopic::topic_id)>::kInfo, offsetof(ShareFetchRequest::ForgottenTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ShareFetchRequest::ForgottenTopic::partitions)>::kInfo, offsetof(ShareFetchRequest::ForgottenTopic, partitions)},
};
constinit const TypeInfo ShareFetchRequest::ForgottenTopic::kType{TypeKind::structure, sizeof(ShareFetchRequest::ForgottenTopic), kShareFetchRequestForgottenTopicFields, offsetof(ShareFetchRequest::ForgottenTopic, unknown_tags)};

constexpr FieldInfo kShareFetchRequestFields[] = {
    {{"GroupId", {0}, {0}}, TypeOf<decltype(ShareFetchRequest::group_id)>::kInfo, offsetof(ShareFetchRequest, group_id)},
    {{"MemberId", {0}, {0}}, TypeOf<decltype(ShareFetchRequest::member_id)>::kInfo, offsetof(ShareFetchRequest, member_id)},
    {{"ShareSessionEpoch", {0}}, TypeOf<decltype(ShareFetchRequest::share_session_epoch)>::kInfo, offsetof(ShareFetchRequest, share_session_epoch)},
    {{"MaxWaitMs", {0}}, TypeOf<decltype(ShareFetchRequest::max_wait_ms)>::kInfo, offsetof(ShareFetchRequest, max_wait_ms)},
    {{"MinBytes", {0}}, TypeOf<decltype(ShareFetchRequest::min_bytes)>::kInfo, offsetof(ShareFetchRequest, min_bytes)},
    {{"MaxBytes", {0}}, TypeOf<decltype(ShareFetchRequest::max_bytes)>::kInfo, offsetof(ShareFetchRequest, max_bytes)},
    {{"MaxRecords", {1}}, TypeOf<decltype(ShareFetchRequest::max_records)>::kInfo, offsetof(ShareFetchRequest, max_records)},
    {{"BatchSize", {1}}, TypeOf<decltype(ShareFetchRequest::batch_size)>::kInfo, offsetof(ShareFetchRequest, batch_size)},
    {{"ShareAcquireMode", {2}}, TypeOf<decltype(ShareFetchRequest::share_acquire_mode)>::kInfo, offsetof(ShareFetchRequest, share_acquire_mode)},
    {{"IsRenewAck", {2}}, TypeOf<decltype(ShareFetchRequest::is_renew_ack)>::kInfo, offsetof(ShareFetchRequest, is_renew_ack)},
    {{"Topics", {0}}, TypeOf<decltype(ShareFetchRequest::topics)>::kInfo, offsetof(ShareFetchRequest, topics)},
    {{"ForgottenTopicsData", {0}}, TypeOf<decltype(ShareFetchRequest::forgotten_topics_data)>::kInfo, offsetof(ShareFetchRequest, forgotten_topics_data)},
};
constinit const TypeInfo ShareFetchRequest::kType{TypeKind::structure, sizeof(ShareFetchRequest), kShareFetchRequestFields, offsetof(ShareFetchRequest, unknown_tags)};

constexpr FieldInfo kShareFetchResponseTopicPartitionDataLeaderFields[] = {
    {{"LeaderId", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::Leader::leader_id)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData::Leader, leader_id)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::Leader::leader_epoch)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData::Leader, leader_epoch)},
};
constinit const TypeInfo ShareFetchResponse::Topic::PartitionData::Leader::kType{TypeKind::structure, sizeof(ShareFetchResponse::Topic::PartitionData::Leader), kShareFetchResponseTopicPartitionDataLeaderFields, offsetof(ShareFetchResponse::Topic::PartitionData::Leader, unknown_tags)};

constexpr FieldInfo kShareFetchResponseTopicPartitionDataAcquiredFields[] = {
    {{"FirstOffset", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::Acquired::first_offset)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData::Acquired, first_offset)},
    {{"LastOffset", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::Acquired::last_offset)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData::Acquired, last_offset)},
    {{"DeliveryCount", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::Acquired::delivery_count)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData::Acquired, delivery_count)},
};
constinit const TypeInfo ShareFetchResponse::Topic::PartitionData::Acquired::kType{TypeKind::structure, sizeof(ShareFetchResponse::Topic::PartitionData::Acquired), kShareFetchResponseTopicPartitionDataAcquiredFields, offsetof(ShareFetchResponse::Topic::PartitionData::Acquired, unknown_tags)};

constexpr FieldInfo kShareFetchResponseTopicPartitionDataFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::partition_index)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::error_code)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::error_message)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, error_message)},
    {{"AcknowledgeErrorCode", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::acknowledge_error_code)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, acknowledge_error_code)},
    {{"AcknowledgeErrorMessage", {0}, {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::acknowledge_error_message)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, acknowledge_error_message)},
    {{"CurrentLeader", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::current_leader)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, current_leader)},
    {{"Records", {0}, {0, 0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::records)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, records)},
    {{"AcquiredRecords", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::PartitionData::acquired_records)>::kInfo, offsetof(ShareFetchResponse::Topic::PartitionData, acquired_records)},
};
constinit const TypeInfo ShareFetchResponse::Topic::PartitionData::kType{TypeKind::structure, sizeof(ShareFetchResponse::Topic::PartitionData), kShareFetchResponseTopicPartitionDataFields, offsetof(ShareFetchResponse::Topic::PartitionData, unknown_tags)};

constexpr FieldInfo kShareFetchResponseTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::topic_id)>::kInfo, offsetof(ShareFetchResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ShareFetchResponse::Topic::partitions)>::kInfo, offsetof(ShareFetchResponse::Topic, partitions)},
};
constinit const TypeInfo ShareFetchResponse::Topic::kType{TypeKind::structure, sizeof(ShareFetchResponse::Topic), kShareFetchResponseTopicFields, offsetof(ShareFetchResponse::Topic, unknown_tags)};

constexpr FieldInfo kShareFetchResponseNodeFields[] = {
    {{"NodeId", {0}}, TypeOf<decltype(ShareFetchResponse::Node::node_id)>::kInfo, offsetof(ShareFetchResponse::Node, node_id)},
    {{"Host", {0}}, TypeOf<decltype(ShareFetchResponse::Node::host)>::kInfo, offsetof(ShareFetchResponse::Node, host)},
    {{"Port", {0}}, TypeOf<decltype(ShareFetchResponse::Node::port)>::kInfo, offsetof(ShareFetchResponse::Node, port)},
    {{"Rack", {0}, {0}}, TypeOf<decltype(ShareFetchResponse::Node::rack)>::kInfo, offsetof(ShareFetchResponse::Node, rack)},
};
constinit const TypeInfo ShareFetchResponse::Node::kType{TypeKind::structure, sizeof(ShareFetchResponse::Node), kShareFetchResponseNodeFields, offsetof(ShareFetchResponse::Node, unknown_tags)};

constexpr FieldInfo kShareFetchResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ShareFetchResponse::throttle_time_ms)>::kInfo, offsetof(ShareFetchResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ShareFetchResponse::error_code)>::kInfo, offsetof(ShareFetchResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ShareFetchResponse::error_message)>::kInfo, offsetof(ShareFetchResponse, error_message)},
    {{"AcquisitionLockTimeoutMs", {1}}, TypeOf<decltype(ShareFetchResponse::acquisition_lock_timeout_ms)>::kInfo, offsetof(ShareFetchResponse, acquisition_lock_timeout_ms)},
    {{"Responses", {0}}, TypeOf<decltype(ShareFetchResponse::responses)>::kInfo, offsetof(ShareFetchResponse, responses)},
    {{"NodeEndpoints", {0}}, TypeOf<decltype(ShareFetchResponse::node_endpoints)>::kInfo, offsetof(ShareFetchResponse, node_endpoints)},
};
constinit const TypeInfo ShareFetchResponse::kType{TypeKind::structure, sizeof(ShareFetchResponse), kShareFetchResponseFields, offsetof(ShareFetchResponse, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeRequestAcknowledgeTopicAcknowledgePartitionAcknowledgementBatchFields[] = {
    {{"FirstOffset", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch::first_offset)>::kInfo, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch, first_offset)},
    {{"LastOffset", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch::last_offset)>::kInfo, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch, last_offset)},
    {{"AcknowledgeTypes", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch::acknowledge_types)>::kInfo, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch, acknowledge_types)},
};
constinit const TypeInfo ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch::kType{TypeKind::structure, sizeof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch), kShareAcknowledgeRequestAcknowledgeTopicAcknowledgePartitionAcknowledgementBatchFields, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::AcknowledgementBatch, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeRequestAcknowledgeTopicAcknowledgePartitionFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::partition_index)>::kInfo, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition, partition_index)},
    {{"AcknowledgementBatches", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::acknowledgement_batches)>::kInfo, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition, acknowledgement_batches)},
};
constinit const TypeInfo ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition::kType{TypeKind::structure, sizeof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition), kShareAcknowledgeRequestAcknowledgeTopicAcknowledgePartitionFields, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic::AcknowledgePartition, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeRequestAcknowledgeTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::AcknowledgeTopic::topic_id)>::kInfo, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::AcknowledgeTopic::partitions)>::kInfo, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic, partitions)},
};
constinit const TypeInfo ShareAcknowledgeRequest::AcknowledgeTopic::kType{TypeKind::structure, sizeof(ShareAcknowledgeRequest::AcknowledgeTopic), kShareAcknowledgeRequestAcknowledgeTopicFields, offsetof(ShareAcknowledgeRequest::AcknowledgeTopic, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeRequestFields[] = {
    {{"GroupId", {0}, {0}}, TypeOf<decltype(ShareAcknowledgeRequest::group_id)>::kInfo, offsetof(ShareAcknowledgeRequest, group_id)},
    {{"MemberId", {0}, {0}}, TypeOf<decltype(ShareAcknowledgeRequest::member_id)>::kInfo, offsetof(ShareAcknowledgeRequest, member_id)},
    {{"ShareSessionEpoch", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::share_session_epoch)>::kInfo, offsetof(ShareAcknowledgeRequest, share_session_epoch)},
    {{"IsRenewAck", {2}}, TypeOf<decltype(ShareAcknowledgeRequest::is_renew_ack)>::kInfo, offsetof(ShareAcknowledgeRequest, is_renew_ack)},
    {{"Topics", {0}}, TypeOf<decltype(ShareAcknowledgeRequest::topics)>::kInfo, offsetof(ShareAcknowledgeRequest, topics)},
};
constinit const TypeInfo ShareAcknowledgeRequest::kType{TypeKind::structure, sizeof(ShareAcknowledgeRequest), kShareAcknowledgeRequestFields, offsetof(ShareAcknowledgeRequest, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeResponseTopicPartitionDataLeaderFields[] = {
    {{"LeaderId", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::PartitionData::Leader::leader_id)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic::PartitionData::Leader, leader_id)},
    {{"LeaderEpoch", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::PartitionData::Leader::leader_epoch)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic::PartitionData::Leader, leader_epoch)},
};
constinit const TypeInfo ShareAcknowledgeResponse::Topic::PartitionData::Leader::kType{TypeKind::structure, sizeof(ShareAcknowledgeResponse::Topic::PartitionData::Leader), kShareAcknowledgeResponseTopicPartitionDataLeaderFields, offsetof(ShareAcknowledgeResponse::Topic::PartitionData::Leader, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeResponseTopicPartitionDataFields[] = {
    {{"PartitionIndex", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::PartitionData::partition_index)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic::PartitionData, partition_index)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::PartitionData::error_code)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic::PartitionData, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::PartitionData::error_message)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic::PartitionData, error_message)},
    {{"CurrentLeader", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::PartitionData::current_leader)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic::PartitionData, current_leader)},
};
constinit const TypeInfo ShareAcknowledgeResponse::Topic::PartitionData::kType{TypeKind::structure, sizeof(ShareAcknowledgeResponse::Topic::PartitionData), kShareAcknowledgeResponseTopicPartitionDataFields, offsetof(ShareAcknowledgeResponse::Topic::PartitionData, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeResponseTopicFields[] = {
    {{"TopicId", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::topic_id)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic, topic_id)},
    {{"Partitions", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Topic::partitions)>::kInfo, offsetof(ShareAcknowledgeResponse::Topic, partitions)},
};
constinit const TypeInfo ShareAcknowledgeResponse::Topic::kType{TypeKind::structure, sizeof(ShareAcknowledgeResponse::Topic), kShareAcknowledgeResponseTopicFields, offsetof(ShareAcknowledgeResponse::Topic, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeResponseNodeFields[] = {
    {{"NodeId", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Node::node_id)>::kInfo, offsetof(ShareAcknowledgeResponse::Node, node_id)},
    {{"Host", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Node::host)>::kInfo, offsetof(ShareAcknowledgeResponse::Node, host)},
    {{"Port", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Node::port)>::kInfo, offsetof(ShareAcknowledgeResponse::Node, port)},
    {{"Rack", {0}, {0}}, TypeOf<decltype(ShareAcknowledgeResponse::Node::rack)>::kInfo, offsetof(ShareAcknowledgeResponse::Node, rack)},
};
constinit const TypeInfo ShareAcknowledgeResponse::Node::kType{TypeKind::structure, sizeof(ShareAcknowledgeResponse::Node), kShareAcknowledgeResponseNodeFields, offsetof(ShareAcknowledgeResponse::Node, unknown_tags)};

constexpr FieldInfo kShareAcknowledgeResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::throttle_time_ms)>::kInfo, offsetof(ShareAcknowledgeResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::error_code)>::kInfo, offsetof(ShareAcknowledgeResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(ShareAcknowledgeResponse::error_message)>::kInfo, offsetof(ShareAcknowledgeResponse, error_message)},
    {{"AcquisitionLockTimeoutMs", {2}}, TypeOf<decltype(ShareAcknowledgeResponse::acquisition_lock_timeout_ms)>::kInfo, offsetof(ShareAcknowledgeResponse, acquisition_lock_timeout_ms)},
    {{"Responses", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::responses)>::kInfo, offsetof(ShareAcknowledgeResponse, responses)},
    {{"NodeEndpoints", {0}}, TypeOf<decltype(ShareAcknowledgeResponse::node_endpoints)>::kInfo, offsetof(ShareAcknowledgeResponse, node_endpoints)},
};
constinit const TypeInfo ShareAcknowledgeResponse::kType{TypeKind::structure, sizeof(ShareAcknowledgeResponse), kShareAcknowledgeResponseFields, offsetof(ShareAcknowledgeResponse, unknown_tags)};

}  // namespace hw::protocol
