// What the console can ask about a moment of a replay. Any thread.
#pragma once

#include "core/replay/timeline.h"
#include "core/scenario/session/session.h"

namespace hw::replay {

/// Answers `events` and `why` from the timeline, and the questions about the state as for an attached cluster. Rejects the rest.
scenario::Answer answer_at(const Timeline& timeline, UnixMs ms, const Command& command);

}  // namespace hw::replay
