// Selects the causes that the caption describes, and their effects, by following each event's recorded cause. GUI thread.
#pragma once

#include <vector>

#include "ui/caption/recent_events.h"

namespace hw::ui {

/// Both lists are in the order of the log. The pointers are valid until the event model changes.
struct CausalChain {
  /// The first causes. There are several if brokers failed together. An election that was requested is its own first cause.
  std::vector<const Event*> roots;
  /// The changes of brokers, leaders and ISRs, and the losses, that lead back to one of `roots`.
  std::vector<const Event*> effects;

  /// Returns null if no effect has that kind.
  const Event* latest(EventKind kind) const;
  /// Whether a leader or an ISR changed, or records were lost.
  bool changesPartitions() const;
  bool startsWith(const Event& root) const;
};

/// Whether the event is an election, an ISR change or a loss.
bool changesPartition(const Event& event);
/// The first cause of `event`, or the oldest one that is still in the log. It is `event` itself if that has no cause.
const Event& rootOf(const Event& event, const RecentEvents& recent);
/// Whether `event` is part of the last action, and nothing else has changed the state of its broker since.
bool isCurrentAction(const Event& event, const RecentEvents& recent);
/// The chain with the most serious effects since the last action. If nothing has changed since then, it is that action's chain.
CausalChain mostSeriousChain(const RecentEvents& recent);

}  // namespace hw::ui
