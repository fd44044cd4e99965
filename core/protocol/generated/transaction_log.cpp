// Made by core/protocol/schema/generate.py from transaction_log.schema. Change that, not this.
#include "core/protocol/generated/transaction_log.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kTransactionLogKeyFields[] = {
    {{"TransactionalId", {0, 0}}, TypeOf<decltype(TransactionLogKey::transactional_id)>::kInfo, offsetof(TransactionLogKey, transactional_id)},
};
constinit const TypeInfo TransactionLogKey::kType{TypeKind::structure, sizeof(TransactionLogKey), kTransactionLogKeyFields};

constexpr FieldInfo kTransactionLogValuePartitionsSchemaFields[] = {
    {{"Topic", {0}}, TypeOf<decltype(TransactionLogValue::PartitionsSchema::topic)>::kInfo, offsetof(TransactionLogValue::PartitionsSchema, topic)},
    {{"PartitionIds", {0}}, TypeOf<decltype(TransactionLogValue::PartitionsSchema::partition_ids)>::kInfo, offsetof(TransactionLogValue::PartitionsSchema, partition_ids)},
};
constinit const TypeInfo TransactionLogValue::PartitionsSchema::kType{TypeKind::structure, sizeof(TransactionLogValue::PartitionsSchema), kTransactionLogValuePartitionsSchemaFields, offsetof(TransactionLogValue::PartitionsSchema, unknown_tags)};

constexpr FieldInfo kTransactionLogValueFields[] = {
    {{"ProducerId", {0}}, TypeOf<decltype(TransactionLogValue::producer_id)>::kInfo, offsetof(TransactionLogValue, producer_id)},
    {{"PreviousProducerId", {1}, kNeverNull, 0}, TypeOf<decltype(TransactionLogValue::previous_producer_id)>::kInfo, offsetof(TransactionLogValue, previous_producer_id), [](const void* value) { return value_as<decltype(TransactionLogValue::previous_producer_id)>(value) == decltype(TransactionLogValue::previous_producer_id){-1}; }},
    {{"NextProducerId", {1}, kNeverNull, 1}, TypeOf<decltype(TransactionLogValue::next_producer_id)>::kInfo, offsetof(TransactionLogValue, next_producer_id), [](const void* value) { return value_as<decltype(TransactionLogValue::next_producer_id)>(value) == decltype(TransactionLogValue::next_producer_id){-1}; }},
    {{"ProducerEpoch", {0}}, TypeOf<decltype(TransactionLogValue::producer_epoch)>::kInfo, offsetof(TransactionLogValue, producer_epoch)},
    {{"NextProducerEpoch", {1}, kNeverNull, 3}, TypeOf<decltype(TransactionLogValue::next_producer_epoch)>::kInfo, offsetof(TransactionLogValue, next_producer_epoch), [](const void* value) { return value_as<decltype(TransactionLogValue::next_producer_epoch)>(value) == decltype(TransactionLogValue::next_producer_epoch){-1}; }},
    {{"TransactionTimeoutMs", {0}}, TypeOf<decltype(TransactionLogValue::transaction_timeout_ms)>::kInfo, offsetof(TransactionLogValue, transaction_timeout_ms)},
    {{"TransactionStatus", {0}}, TypeOf<decltype(TransactionLogValue::transaction_status)>::kInfo, offsetof(TransactionLogValue, transaction_status)},
    {{"TransactionPartitions", {0}, {0}}, TypeOf<decltype(TransactionLogValue::transaction_partitions)>::kInfo, offsetof(TransactionLogValue, transaction_partitions)},
    {{"TransactionLastUpdateTimestampMs", {0}}, TypeOf<decltype(TransactionLogValue::transaction_last_update_timestamp_ms)>::kInfo, offsetof(TransactionLogValue, transaction_last_update_timestamp_ms)},
    {{"TransactionStartTimestampMs", {0}}, TypeOf<decltype(TransactionLogValue::transaction_start_timestamp_ms)>::kInfo, offsetof(TransactionLogValue, transaction_start_timestamp_ms)},
    {{"ClientTransactionVersion", {1}, kNeverNull, 2}, TypeOf<decltype(TransactionLogValue::client_transaction_version)>::kInfo, offsetof(TransactionLogValue, client_transaction_version), [](const void* value) { return value_as<decltype(TransactionLogValue::client_transaction_version)>(value) == decltype(TransactionLogValue::client_transaction_version){0}; }},
};
constinit const TypeInfo TransactionLogValue::kType{TypeKind::structure, sizeof(TransactionLogValue), kTransactionLogValueFields, offsetof(TransactionLogValue, unknown_tags)};

}  // namespace hw::protocol
