// Topics with cleanup.policy=compact keep of each key its newest record (LogCleaner, LogCleanerManager and Cleaner of Kafka 4.4). Each broker
// cleans its own logs; offsets stay. What is left of logs of coordinators is the business of compaction.h. Functions over World; core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::cleaner {

/// The broker looks at its logs when it is time (log.cleaner.backoff.ms), if there is one that might be cleaned.
void plan(World& world, Broker& broker);
/// The same after a write to a compacted topic.
void after_write(World& world, Broker& broker, const Replica& r);
/// It is time.
void on_timer(World& world, Broker& broker);

}  // namespace hw::cleaner
