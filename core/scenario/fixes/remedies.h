// The fixes for the whole cluster, as the inspector offers them.
#pragma once

#include "core/api/future.h"
#include "core/scenario/fixes/fix_finder.h"

namespace hw::scenario {

/// Each copy runs for this long.
inline constexpr Duration kRemedyTime = secs(60);

FixFinder cluster_fix_finder(const Cluster& cluster);
/// It is null if nothing is wrong, and nothing will be within a minute. The finder must have finished its work.
history::RemediesRef remedies_of(const FixFinder& finder);

}  // namespace hw::scenario
