// An incident as the lanes and labels of the timeline.
#pragma once

#include "core/api/story.h"
#include "core/replay/timeline.h"

namespace hw::replay {

history::Story story_of(const Timeline& timeline);

}  // namespace hw::replay
