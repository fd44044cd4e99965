// Why an action has not had its effect yet, although no fault prevents it.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "core/api/command.h"
#include "core/api/snapshot.h"

namespace hw::explain {

/// Partitions that could get a leader, or their preferred leader, and wait for the controller's periodic check.
struct PendingElection {
  cmd::ElectionKind kind = cmd::ElectionKind::preferred;
  /// It is not set if automatic rebalancing is off.
  std::optional<api::PeriodicCheck> check;
  /// These run the election now.
  std::vector<Command> commands;
};

/// Only a simulation knows these. The pointer is into the snapshot.
struct Waits {
  std::optional<PendingElection> election;
  /// The partitions with PartitionView::high_watermark_is_stale.
  int stale_high_watermarks = 0;
  /// Brokers whose lag exceeds replica.lag.time.max.ms, and the number of ISRs that keep them because they lack no record there.
  std::set<BrokerId> caught_up_despite_lag;
  int isrs_despite_lag = 0;
  /// A follower is outside the ISR, although its fetches are delayed by less than the lag limit. This is that delay.
  std::optional<Duration> delay_below_lag_limit;
  /// Brokers that are down or lag, and must join an ISR before a reassignment can complete.
  std::set<BrokerId> awaited_by_reassignment;
  /// A producer that still has requests in flight with its previous acks.
  const api::ProducerView* draining_producer = nullptr;
};

Waits waits_of(const api::Snapshot& snapshot);

/// The end of the first announced wait that is worth skipping. Real clients cannot skip time.
std::optional<Time> end_of_long_wait(const api::Snapshot& snapshot, const std::optional<PendingElection>& election);

}  // namespace hw::explain
