#include "ui/shared/recent_changes.h"

#include <algorithm>

namespace hw::ui {

RecentChanges recentChangesOf(const std::vector<const Event*>& events) {
  RecentChanges changes;
  for (const Event* event : events) {
    if (const auto* election = event->knows<fact::Election>()) {
      // A partition that was offline in between still shows where its leader was at first.
      changes.leaders.try_emplace(event->partition, LeaderChange{election->from}).first->second.to = election->to;
    } else if (const auto* isr = event->knows<fact::Isr>()) {
      const auto note = [&](const std::vector<BrokerId>& members, const std::vector<BrokerId>& others, IsrChange change) {
        for (const BrokerId broker : members)
          if (std::find(others.begin(), others.end(), broker) == others.end()) changes.isr[{event->partition, broker}] = change;
      };
      note(isr->from, isr->to, IsrChange::left);
      note(isr->to, isr->from, IsrChange::joined);
    }
  }
  std::erase_if(changes.leaders, [](const auto& entry) { return entry.second.to == kNoBroker; });
  return changes;
}

}  // namespace hw::ui
