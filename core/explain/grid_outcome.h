// The worst thing that happened in a cell of the grid, and what follows for its row.
#pragma once

#include <cstdint>

#include "core/api/compare_grid.h"
#include "core/api/snapshot.h"

namespace hw::explain {

inline constexpr Duration kDefaultLatencyBudget = secs(1);

/// From `fine` on, each is worse than the one before it.
enum class GridOutcome : std::uint8_t { unfinished, not_run, fine, slow, stalled, blocked, failed, lost };

/// A null cell is unfinished. The budget applies to the longest time for which a producer held a record.
GridOutcome outcome_of(const api::GridCell* cell, Duration budget);
/// Why Kafka rejects the row's settings. It is empty if they are accepted, or if that is not known yet.
Text rejection_of(const api::CompareGrid& grid, const api::GridRow& row);
/// Whether all runs of the row have ended without a loss. A record that acks=0 left on its way may still be lost.
bool loses_nothing(const api::GridRow& row);

/// The first simulated producer that keeps writing, or null.
const api::ProducerView* producer_to_rerun(const api::Snapshot& snapshot);

}  // namespace hw::explain
