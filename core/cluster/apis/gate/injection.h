// Faults on single requests: the rules of `inject`, and what they do to a request and its response. Core thread.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::injection {

/// Returns the line that the command prints.
Result<std::string> add(World& world, const cmd::Inject& command);
Status remove(World& world, const cmd::Uninject& command);

}  // namespace hw::injection
