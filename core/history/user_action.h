// The commands that one user action sent, such as the cut of a link in both directions. Undo and redo pass them together. Core
// thread.
#pragma once

#include <vector>

#include "core/history/timeline.h"

namespace hw::history {

/// Consecutive commands of one instant, oldest first. They point into the timeline.
using UserAction = std::vector<const Entry*>;

/// The newest action before `place`. It is empty if there is none, or if its beginning can no longer be shown.
UserAction action_before(const Timeline& timeline, BranchId branch, Place place);
/// The first action at or after `place`. It is empty if there is none.
UserAction action_from(const Timeline& timeline, BranchId branch, Place place);
/// Where the run stands once it has taken this input.
Place place_after(const Entry& entry);

}  // namespace hw::history
