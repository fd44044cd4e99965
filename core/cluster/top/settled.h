// What `settle` waits for. Core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw {

/// Nothing but idle traffic is left: every live replica has what its leader has, ISR and high watermarks have followed,
/// no broker is between two states, no one-shot producer is busy.
/// A partition that was still written to after `busy_after` may never rest: of that one only leader and ISR count.
bool is_settled(const World& world, Time busy_after);

}  // namespace hw
