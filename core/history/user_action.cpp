#include "core/history/user_action.h"

#include <algorithm>

namespace hw::history {

Place place_after(const Entry& entry) { return {entry.before.at, entry.before.steps, entry.before.inputs + 1}; }

UserAction action_before(const Timeline& timeline, BranchId branch, Place place) {
  UserAction action;
  for (const Entry* entry = timeline.command_before(branch, place); entry != nullptr;
       entry = timeline.command_before(branch, entry->before)) {
    if (entry->before < timeline.begin_of(branch)) break;
    action.push_back(entry);
    if (entry->continues) continue;
    std::reverse(action.begin(), action.end());
    return action;
  }
  return {};
}

UserAction action_from(const Timeline& timeline, BranchId branch, Place place) {
  UserAction action;
  const Entry* entry = timeline.command_from(branch, place);
  while (entry != nullptr && (action.empty() || entry->continues)) {
    action.push_back(entry);
    entry = timeline.command_from(branch, place_after(*entry));
  }
  return action;
}

}  // namespace hw::history
