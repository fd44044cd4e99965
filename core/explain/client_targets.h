// Which brokers a producer writes to, and which brokers a consumer fetches from.
#pragma once

#include <map>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

/// The partitions that a producer has written to or a consumer owns, by the broker that serves them. It is empty for a client that
/// is not running.
std::map<BrokerId, std::vector<TopicPartition>> targets_of(const api::Snapshot& snapshot, ClientIndex client);

/// How many of each client's partitions this broker serves: first the producers, then the consumers, in the order of the snapshot.
std::vector<int> partitions_served_by(const api::Snapshot& snapshot, BrokerId broker);

}  // namespace hw::explain
