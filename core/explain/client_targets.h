// Which brokers a producer writes to, and which brokers a consumer fetches from.
#pragma once

#include <map>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

/// The partitions that a producer or consumer uses, by the broker that serves them. It is empty for a client that is not running.
std::map<BrokerId, std::vector<TopicPartition>> targets_of(const api::Snapshot& snapshot, ClientIndex client);

/// How many of each client's partitions this broker serves: first the producers, then the consumers, in the order of the snapshot.
std::vector<int> partitions_served_by(const api::Snapshot& snapshot, BrokerId broker);

/// How many of the partitions that the producer may choose have no running leader. Records without a key avoid offline ones.
int unavailable_partitions(const api::Snapshot& snapshot, const api::ProducerView& producer);

/// False if keys or a real partitioner decide which of the topic's partitions get records. Its targets are then an upper bound.
bool targets_are_exact(const api::ProducerView& producer);

}  // namespace hw::explain
