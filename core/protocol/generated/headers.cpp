// Made by core/protocol/schema/generate.py from headers.schema. Change that, not this.
#include "core/protocol/generated/headers.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kRequestHeaderFields[] = {
    {{"RequestApiKey", {0}}, TypeOf<decltype(RequestHeader::request_api_key)>::kInfo, offsetof(RequestHeader, request_api_key)},
    {{"RequestApiVersion", {0}}, TypeOf<decltype(RequestHeader::request_api_version)>::kInfo, offsetof(RequestHeader, request_api_version)},
    {{"CorrelationId", {0}}, TypeOf<decltype(RequestHeader::correlation_id)>::kInfo, offsetof(RequestHeader, correlation_id)},
    {{"ClientId", {1}, {1}, -1, true}, TypeOf<decltype(RequestHeader::client_id)>::kInfo, offsetof(RequestHeader, client_id)},
};
constinit const TypeInfo RequestHeader::kType{TypeKind::structure, sizeof(RequestHeader), kRequestHeaderFields, offsetof(RequestHeader, unknown_tags)};

constexpr FieldInfo kResponseHeaderFields[] = {
    {{"CorrelationId", {0}}, TypeOf<decltype(ResponseHeader::correlation_id)>::kInfo, offsetof(ResponseHeader, correlation_id)},
};
constinit const TypeInfo ResponseHeader::kType{TypeKind::structure, sizeof(ResponseHeader), kResponseHeaderFields, offsetof(ResponseHeader, unknown_tags)};

constexpr FieldInfo kConsumerProtocolSubscriptionTopicPartitionsFields[] = {
    {{"Topic", {1}}, TypeOf<decltype(ConsumerProtocolSubscription::TopicPartitions::topic)>::kInfo, offsetof(ConsumerProtocolSubscription::TopicPartitions, topic)},
    {{"Partitions", {1}}, TypeOf<decltype(ConsumerProtocolSubscription::TopicPartitions::partitions)>::kInfo, offsetof(ConsumerProtocolSubscription::TopicPartitions, partitions)},
};
constinit const TypeInfo ConsumerProtocolSubscription::TopicPartitions::kType{TypeKind::structure, sizeof(ConsumerProtocolSubscription::TopicPartitions), kConsumerProtocolSubscriptionTopicPartitionsFields};

constexpr FieldInfo kConsumerProtocolSubscriptionFields[] = {
    {{"Topics", {0}}, TypeOf<decltype(ConsumerProtocolSubscription::topics)>::kInfo, offsetof(ConsumerProtocolSubscription, topics)},
    {{"UserData", {0}, {0}}, TypeOf<decltype(ConsumerProtocolSubscription::user_data)>::kInfo, offsetof(ConsumerProtocolSubscription, user_data)},
    {{"OwnedPartitions", {1}}, TypeOf<decltype(ConsumerProtocolSubscription::owned_partitions)>::kInfo, offsetof(ConsumerProtocolSubscription, owned_partitions)},
    {{"GenerationId", {2}}, TypeOf<decltype(ConsumerProtocolSubscription::generation_id)>::kInfo, offsetof(ConsumerProtocolSubscription, generation_id)},
    {{"RackId", {3}, {3}}, TypeOf<decltype(ConsumerProtocolSubscription::rack_id)>::kInfo, offsetof(ConsumerProtocolSubscription, rack_id)},
};
constinit const TypeInfo ConsumerProtocolSubscription::kType{TypeKind::structure, sizeof(ConsumerProtocolSubscription), kConsumerProtocolSubscriptionFields};

constexpr FieldInfo kConsumerProtocolAssignmentTopicPartitionsFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(ConsumerProtocolAssignment::TopicPartitions::topic)>::kInfo, offsetof(ConsumerProtocolAssignment::TopicPartitions, topic)},
    {{"Partitions", {0}}, TypeOf<decltype(ConsumerProtocolAssignment::TopicPartitions::partitions)>::kInfo, offsetof(ConsumerProtocolAssignment::TopicPartitions, partitions)},
};
constinit const TypeInfo ConsumerProtocolAssignment::TopicPartitions::kType{TypeKind::structure, sizeof(ConsumerProtocolAssignment::TopicPartitions), kConsumerProtocolAssignmentTopicPartitionsFields};

constexpr FieldInfo kConsumerProtocolAssignmentFields[] = {
    {{"AssignedPartitions", {0}}, TypeOf<decltype(ConsumerProtocolAssignment::assigned_partitions)>::kInfo, offsetof(ConsumerProtocolAssignment, assigned_partitions)},
    {{"UserData", {0}, {0}}, TypeOf<decltype(ConsumerProtocolAssignment::user_data)>::kInfo, offsetof(ConsumerProtocolAssignment, user_data)},
};
constinit const TypeInfo ConsumerProtocolAssignment::kType{TypeKind::structure, sizeof(ConsumerProtocolAssignment), kConsumerProtocolAssignmentFields};

constexpr FieldInfo kEndTxnMarkerFields[] = {
    {{"CoordinatorEpoch", {0}}, TypeOf<decltype(EndTxnMarker::coordinator_epoch)>::kInfo, offsetof(EndTxnMarker, coordinator_epoch)},
};
constinit const TypeInfo EndTxnMarker::kType{TypeKind::structure, sizeof(EndTxnMarker), kEndTxnMarkerFields};

}  // namespace hw::protocol
