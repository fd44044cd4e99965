// Describes the partitions that are offline, unreachable, under min ISR or under-replicated. GUI thread.
#pragma once

#include <QStringList>

#include "ui/caption/causal_chain.h"

namespace hw::ui {

struct Outage {
  /// The worst state that blocks writes, with its count. It is empty if no partition is in such a state.
  QString headline;
  QStringList explanation;
  /// Whether the chain caused some of it.
  bool from_chain = false;
};

/// The headline tells the partitions that `chain` made unavailable apart from the others.
Outage describeOutage(const api::Snapshot& snapshot, const CausalChain& chain, const RecentEvents& recent);
/// Counts the under-replicated partitions that still accept writes. If `chain` did not cause that, it says which brokers did.
QString underReplicationSentence(const api::Snapshot& snapshot, const CausalChain& chain);

}  // namespace hw::ui
