#include "core/api/saved_run.h"

#include <algorithm>

namespace hw::api {

std::vector<const SavedEvent*> SavedRun::events_of(std::size_t index) const {
  std::vector<const SavedEvent*> out;
  std::int32_t wanted = branches.at(index).id;
  std::int64_t before = INT64_MAX;
  for (std::size_t i = index + 1; i-- > 0;) {
    const SavedBranch& branch = branches[i];
    if (branch.id != wanted) continue;
    for (auto event = branch.events.rbegin(); event != branch.events.rend(); ++event) {
      if (event->number < before) out.push_back(&*event);
    }
    before = std::min(before, branch.first_event);
    wanted = branch.parent;
  }
  std::reverse(out.begin(), out.end());
  return out;
}

}  // namespace hw::api
