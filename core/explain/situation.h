// Chooses the few claims that matter most at one moment. The caption words them.
#pragma once

#include <optional>
#include <vector>

#include "core/explain/claim.h"
#include "core/explain/claim_causes.h"
#include "core/explain/countdown.h"
#include "core/explain/damage.h"
#include "core/explain/waits.h"

namespace hw::explain {

/// Its causes point into the events that it was made from.
struct Situation {
  /// Every claim that holds, in the order of priority.
  Claims claims;

  /// The first claim leads, and is always in `headline` or first in `line`, unless it has no words. Each of the others shares a
  /// cause with it, and a partition if both have partitions.
  std::vector<NamedCause> causes;
  std::optional<Claim> headline;
  /// At most two.
  Claims line;
  Mood mood = Mood::calm;
  /// **Why?** explains the client if there is one, and otherwise the event.
  ClientIndex client;
  EventSeq event{0};

  std::optional<Countdown> countdown;
  /// An election that the user can run now.
  std::optional<PendingElection> election;
  RecentChanges changes;
  std::vector<Damage> damage;
};

Situation situation_of(const api::Snapshot& snapshot, const RecentEvents& recent);

}  // namespace hw::explain
