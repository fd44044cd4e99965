// Which brokers a producer writes to, and which brokers a consumer fetches from. Pure; any thread.
#pragma once

#include <map>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/shared/selection.h"

namespace hw::ui::map {

/// The partitions that a producer or consumer uses, by the broker that serves them. It is empty for a client that is not running.
std::map<BrokerId, std::vector<TopicPartition>> targetsOf(const api::Snapshot& snapshot, const Selection& client);

/// How many of each client's partitions this broker serves: first the producers, then the consumers, in the order of the snapshot.
std::vector<int> partitionsServedBy(const api::Snapshot& snapshot, BrokerId broker);

/// False if keys or a real partitioner decide which of the topic's partitions get records. Its targets are then an upper bound.
bool targetsAreExact(const api::ProducerView& producer);

}  // namespace hw::ui::map
