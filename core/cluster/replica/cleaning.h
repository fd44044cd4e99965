// One log cleaned: which records stay, by their keys, and for how long tombstones, markers and what was aborted do (Cleaner, KIP-98, KIP-534).
// Depends on the log alone, so replicas come to the same. Core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::cleaner {

/// Records below where it was cleaned to.
struct Cleaned {
  std::int64_t before = 0, after = 0;
};

/// Whether compaction has left the marker that ends it. A reader who was told of one without would leave out what its producer wrote later.
bool has_marker(const PartitionLog& log, const AbortedTransaction& transaction);

/// Keys in [from, until) take the place of the same keys before them. `until` is where a segment begins.
Cleaned clean_log(const World& world, PartitionLog& log, Offset from, Offset until, const LogConfig& config);

}  // namespace hw::cleaner
