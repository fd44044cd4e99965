// The grid of `compare --grid`. The calling thread waits for it, and all cores work on it.
#pragma once

#include "core/scenario/compare/grid_plan.h"

namespace hw::server {

/// With `refused`, the error of a shell line goes there, and the scenario goes on.
Result<api::CompareGrid> whole_grid(const scenario::Scenario& scenario, const api::CompareWanted& wanted, Texts* refused = nullptr);

}  // namespace hw::server
