// "Simulate from here": a scenario that begins at a moment of an incident and repeats its later failures. Any thread.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/replay/summary.h"

namespace hw::replay {

/// The moment just before the first failure, or the end if nothing failed.
UnixMs before_first_failure(const Replay& replay);

/// The scenario's comments list what it assumes. Fails if no topic is known well enough at that moment.
Result<std::string> scenario_from(const Timeline& timeline, UnixMs ms);

}  // namespace hw::replay
