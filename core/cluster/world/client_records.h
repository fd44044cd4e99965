// Enters what a client receives into its record. core/cluster/top/client_waits.h adds what it does not receive.
#pragma once

#include "core/cluster/model/client_record.h"
#include "core/cluster/world/world.h"

namespace hw::client_records {

/// The record is empty until something has happened to the client.
const ClientRecord& of(const World& world, ClientIndex client);
ClientRecord& edit(World& world, ClientIndex client);
ClientRecords& edit(World& world);

/// The key of a producer's partition. Partition -1 stands for records that have none yet.
inline TopicPartition key_of(std::int32_t partition) { return {TopicIndex{-1}, PartitionIndex{partition}}; }

void acknowledged(World& world, const Producer& producer, std::int32_t partition, const ProducerBatch& batch);
/// It does nothing for the batch of a simulated producer.
void acknowledged_real(World& world, std::int64_t batch);
/// A real client has sent the broker a produce or fetch request for the partition.
void requested(World& world, ClientIndex client, TopicPartition partition, BrokerId broker);
/// `offered` is the call of send() for the oldest of the records.
void failed(World& world, const Producer& producer, TopicPartition partition, Time offered, std::int64_t records);
void read(World& world, Consumer& consumer, TopicPartition partition, const LogEntry& entry, std::int64_t records);
/// The same for records that were fetched earlier. Their age is known while the leader still has them.
void read(World& world, Consumer& consumer, TopicPartition partition, OffsetRange offsets);

}  // namespace hw::client_records
