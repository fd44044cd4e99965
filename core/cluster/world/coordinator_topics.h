// Finds the partitions in which coordinators keep their state. Their topics can be deleted under them, as any other.
#pragma once

#include <string>

#include "core/cluster/world/world.h"

namespace hw {

/// The partition of the newest topic of that name, also where it was deleted since; {-1}: there never was one.
inline Slot last_slot_of(const World& world, const std::string& topic, std::int32_t partition) {
  const auto& topics = world.meta.topics();
  for (auto it = topics.rbegin(); it != topics.rend(); ++it)
    if (it->name == topic) return world.meta.slot_of({it->index, PartitionIndex{partition}});
  return Slot{-1};
}

/// The number of the partition whose leader coordinates that group id or transactional id.
std::int32_t coordinator_partition(const World& world, const std::string& id, std::size_t partitions);
/// A group's partition of __consumer_offsets, or null without that topic.
const Partition* offsets_partition_of(const World& world, const std::string& group);
/// The coordinator of `id` is the leader of its partition of `topic`. Returns COORDINATOR_NOT_AVAILABLE if the topic is null, or if the broker
/// knows no live leader.
ErrorCode find_coordinator_in(const World& world, const Broker& broker, const Topic* topic, const std::string& id, BrokerId* coordinator);
/// Sends the request to the controller, at most once a second. `asked` is when it was last sent.
void request_topic(World& world, const Broker& broker, Time& asked, msg::CreateTopic request);
/// How long a new coordinator takes to read this log.
inline Duration load_time(const PartitionLog& log) { return millis(1) + micros(10) * static_cast<std::int64_t>(log.entry_count()); }

}  // namespace hw
