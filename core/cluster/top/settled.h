// What `settle` waits for. Core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw {

/// As Cluster::settled. A partition that was still written to after `busy_after` may never rest: of that one only leader and ISR count.
bool is_settled(const World& world, Time busy_after);

}  // namespace hw
