// Selects the causes that a summary of the recent events names, and their effects.
#pragma once

#include <vector>

#include "core/explain/recent_events.h"

namespace hw::explain {

/// Both lists are in the order of the log. The pointers are valid as long as the EventLog is.
struct CausalChain {
  /// The first causes. There are several if brokers failed together. An election that was requested is its own first cause.
  std::vector<const Event*> roots;
  /// The changes of brokers, leaders and ISRs, and the losses, that lead back to one of `roots`.
  std::vector<const Event*> effects;

  /// Returns null if no effect has that kind.
  const Event* latest(EventKind kind) const;
  bool starts_with(const Event& root) const;
};

/// Whether the event is an election, an ISR change or a loss.
bool changes_partition(const Event& event);
/// The first cause of `event`, or the oldest one that is still in the log. It is `event` itself if that has no cause.
const Event& root_of(const Event& event, const RecentEvents& recent);
/// Whether `event` is part of the last action, and nothing else has changed the state of its broker since.
bool is_current_action(const Event& event, const RecentEvents& recent);
CausalChain chain_of_last_action(const RecentEvents& recent);
/// The chain with the most serious effects since the last action. If nothing has changed since then, it is that action's chain.
CausalChain most_serious_chain(const RecentEvents& recent);

/// The event that completed or cancelled the reassignment that `action` began. For anything else it is `action` itself.
const Event& outcome_of(const Event& action, const RecentEvents& recent);
/// Whether `action` asked a producer for some records, and none of them is outstanding.
bool has_finished_sending(const Event& action, const api::Snapshot& snapshot);

/// The roots of a chain that reassign partitions, if there are several. The caption describes them as one action.
struct Reassignments {
  std::vector<const Event*> roots;
  int running = 0;
  int complete = 0;
};

Reassignments reassignments_of(const CausalChain& chain, const RecentEvents& recent, const api::Snapshot& snapshot);

struct LossCounts {
  /// Records that a producer took as written, and that the leader does not have. Those that an election has brought back do not
  /// count.
  std::int64_t lost = 0;
  /// They all had acks=0 or acks=1, and no election was unclean.
  bool is_due_to_acks = false;
};

LossCounts loss_of(const CausalChain& chain, const api::Snapshot& snapshot);

}  // namespace hw::explain
