// Checks the state that a `wait` command names. Any thread that owns the world.
#pragma once

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::scenario {

struct WaitProgress {
  bool reached = false;
  /// The state now. It is the command's output, or the reason for its timeout.
  std::string state;
};

/// A topic or group that does not exist yet is waited for. An unknown injection rule is an error, because it cannot be hit.
Result<WaitProgress> progress_of(const World& world, const cmd::WaitFor& wait);

}  // namespace hw::scenario
