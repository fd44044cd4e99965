// When one kind of fault held for one broker, replica or link. Its effects can come after it has ended, or after a second command
// has repeated it, so the newest event alone does not explain them.
#pragma once

#include <algorithm>
#include <vector>

#include "core/api/event.h"

namespace hw {

struct FaultPeriod {
  EventSeq event{0};
  Time until = kNever;
};

struct FaultPeriods {
  /// A chain names only a few faults, and a scenario may restart a broker thousands of times.
  static constexpr std::size_t kKept = 8;
  /// Oldest first.
  std::vector<FaultPeriod> recent;

  bool holds() const { return !recent.empty() && recent.back().until == kNever; }

  /// `goes_on` says whether there is a fault after this event.
  void note(EventSeq event, bool goes_on, Time now) {
    if (!goes_on) {
      for (FaultPeriod& period : recent) period.until = std::min(period.until, now);
      return;
    }
    if (recent.size() == kKept) recent.erase(recent.begin());
    recent.push_back({event});
  }
};

}  // namespace hw
