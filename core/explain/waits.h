// The elections that wait for the controller, and the waits that a user can skip.
#pragma once

#include <optional>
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

bool lacks_controller(const api::Snapshot& snapshot);
/// An unclean election comes before a preferred one. Only a simulation knows them.
std::optional<PendingElection> pending_election_of(const api::Snapshot& snapshot);

/// When the first running load test will have sent its records, if it keeps its rate.
std::optional<Time> end_of_load_test(const api::Snapshot& snapshot);

/// When the first producer that lacks an added partition refreshes its metadata.
std::optional<Time> next_metadata_refresh(const api::Snapshot& snapshot);

/// The end of the first announced wait that is worth skipping. Real clients cannot skip time.
std::optional<Time> end_of_long_wait(const api::Snapshot& snapshot, const std::optional<PendingElection>& election);

}  // namespace hw::explain
