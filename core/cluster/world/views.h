// What is read from the World in many places: what a broker knows of the metadata by now, and what virtual time is outside. Core thread.
#pragma once

#include <cstdint>
#include <string>

#include "core/cluster/world/world.h"
#include "core/protocol/wire_types.h"

namespace hw {

/// The broker's own view of a partition; null where it knows none.
const PartitionState* seen(const World& world, const Broker& broker, TopicPartition tp);
/// The partition of that name by the broker's view; {-1,-1} if it knows none.
TopicPartition find_partition(const World& world, const Broker& broker, const std::string& topic, std::int32_t partition);
TopicPartition find_partition(const World& world, const Broker& broker, const Topic& topic, std::int32_t partition);
/// The topic of that name or id by the broker's view; null if it knows none.
const Topic* find_topic(const World& world, const Broker& broker, const std::string& name);
const Topic* find_topic(const World& world, const Broker& broker, const protocol::Uuid& id);
/// What a broker goes by, for settings that are asked for too seldom to have a field in BrokerConfig: its own, that of all brokers, the one
/// that it was started with, or the default. `key` has a row with a default; one of a later Kafka than the cluster's always has that.
std::string broker_setting(const World& world, BrokerId broker, const std::string& key);
/// The log directories that the broker's settings name, at most 32 of them.
std::vector<LogDir> configured_log_dirs(const World& world, BrokerId broker);
/// The paths of its log directories, as in log.dirs.
std::string joined_log_dirs(const Broker& broker);
/// Whether the log directory is to get no new replicas (KIP-1066).
bool is_cordoned(const World& world, BrokerId broker, const std::string& path);
/// Whether all of the broker's log directories are cordoned.
bool is_cordoned(const World& world, BrokerId broker);
/// Milliseconds since 1970 that virtual time stands for now (records' timestamps, commit times).
std::int64_t wall_ms(const World& world);
/// The same for another moment.
std::int64_t wall_ms(const World& world, Time at);
/// And back: the moment that a record's timestamp names; kNoTime for -1.
Time virtual_time(const World& world, std::int64_t ms);

}  // namespace hw
