// Old records go: by size, by age, or because a client asked (UnifiedLog.deleteOldSegments, maybeIncrementLogStartOffset; KIP-107).
// Every broker looks through its own logs; a follower's start also moves with its leader's. Functions over World; core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::retention {

/// The leader's log starts at `to` from now on; its segments stay until the next look for old ones. `because` as in Event, with its
/// arguments.
void move_start(World& world, Broker& broker, Replica& r, Offset to, TextId because, Texts args);
/// Reports that retention or compaction removed `count` records from the leader's log.
void report_cleanup(World& world, const Broker& broker, const Replica& r, std::int64_t count, TextId title, TextId because, Texts args);
/// Real clients wrote so many bytes. Their records are kept in memory: once they take more than highwater.log.max.bytes the oldest go, of
/// whatever topic.
void after_write(World& world, std::int64_t bytes);
/// Every log.retention.check.interval.ms.
void on_timer(World& world, Broker& broker);

}  // namespace hw::retention
