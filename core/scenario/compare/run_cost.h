// Measures what a finished run has cost its simulated clients.
#pragma once

#include "core/api/compare.h"
#include "core/cluster/world/world.h"

namespace hw::scenario {

/// The figures of the command `compare`, except those of consumer groups.
api::Fared fared_in(const World& world);
api::RunCost cost_in(const World& world);

}  // namespace hw::scenario
