// Finds a failed log directory, a consumer in trouble, or an injected fault since the user's last action.
#pragma once

#include "core/explain/recent_events.h"

namespace hw::explain {

struct Incident {
  /// It is null for a growing lag, which has no event.
  const Event* event = nullptr;
  /// The number of rebalances that a consumer's fault has caused, if they matter more than the fault itself.
  int rebalance_storm = 0;
  const api::GroupView* growing_lag = nullptr;

  bool exists() const { return event != nullptr || growing_lag != nullptr; }
};

/// Returns the most serious of the recent incidents.
Incident incident_of(const api::Snapshot& snapshot, const RecentEvents& recent);

}  // namespace hw::explain
