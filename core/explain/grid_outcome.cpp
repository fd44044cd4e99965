#include "core/explain/grid_outcome.h"

#include "core/base/search.h"

namespace hw::explain {

GridOutcome outcome_of(const api::GridCell* cell, Duration budget) {
  using enum GridOutcome;
  if (cell == nullptr) return unfinished;
  if (!cell->not_run.empty()) return not_run;
  if (cell->fared.lost + cell->fared.lost_unconfirmed > 0) return lost;
  if (cell->fared.refused > 0) return failed;
  const api::Waited& wait = cell->cost.longest_wait;
  if (cell->fared.undelivered > 0 || (wait.is_lower_bound && cell->fared.ends_stalled)) return blocked;
  if (wait.time <= budget && !wait.is_lower_bound) return fine;
  return cell->cost.writes.stalls.empty() ? slow : stalled;
}

Text rejection_of(const api::CompareGrid& grid, const api::GridRow& row) {
  const api::GridCell* healthy = grid.cell(row, api::GridColumn::no_failure);
  return healthy != nullptr && healthy->is_rejected ? healthy->not_run : Text();
}

bool loses_nothing(const api::GridRow& row) {
  const auto is_intact = [](const auto& cell) {
    return cell && !cell->is_rejected && cell->fared.lost + cell->fared.lost_unconfirmed + cell->fared.undelivered == 0;
  };
  // A row that never wrote a record has not shown that it keeps one.
  const auto has_written = [](const auto& cell) { return cell->not_run.empty() && cell->fared.records_per_s > 0; };
  return all_of(row.cells, is_intact) && any_of(row.cells, has_written);
}

const api::ProducerView* producer_to_rerun(const api::Snapshot& snapshot) {
  return first_where(snapshot.producers, [](const api::ProducerView& each) { return !each.real && !each.one_shot; });
}

}  // namespace hw::explain
