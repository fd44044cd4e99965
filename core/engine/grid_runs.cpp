#include "core/engine/grid_runs.h"

#include <algorithm>
#include <numeric>

#include "core/base/checks_throw.h"
#include "core/system/memory_guard.h"
#include "core/system/system.h"

namespace hw::engine {

GridRuns::GridRuns(scenario::GridPlan plan, Cores cores)
    : plan_(std::move(plan)), order_(plan_.grid.columns.size()), grid_(plan_.grid) {
  std::iota(order_.begin(), order_.end(), 0);
  // The user's run can be hours long, and the other columns should not wait for it.
  if (plan_.grid.columns.front() == api::GridColumn::own_run) std::ranges::rotate(order_, order_.begin() + 1);
  const std::size_t threads = std::min<std::size_t>(std::thread::hardware_concurrency(), order_.size() * grid_.rows.size());
  for (std::size_t i = 1; cores == Cores::all && i < threads; ++i) helpers_.emplace_back([this] { help(); });
}

GridRuns::~GridRuns() {
  stops_ = true;
  for (std::thread& helper : helpers_) helper.join();
}

void GridRuns::help() {
  const ChecksThrow throwing;
  os::let_others_go_first();
  Running running;
  while (work_on(running)) {
  }
}

void GridRuns::finish() {
  while (work()) {
  }
  for (std::thread& helper : std::exchange(helpers_, {})) helper.join();
}

bool GridRuns::work_on(Running& running) {
  if (stops_) return false;
  try {
    if (!running.run) {
      const std::size_t cell = next_cell_++;
      const std::size_t rows = plan_.grid.rows.size();
      if (cell >= rows * order_.size()) return false;
      running.row = cell % rows;
      running.column = order_[cell / rows];
      running.run.emplace(plan_, running.row, running.column);
    }
    os::require_memory();
    std::shared_ptr<const api::GridCell> cell = running.run->work();
    if (!cell) return true;
    running.run.reset();
    const std::scoped_lock lock(mutex_);
    grid_.rows[running.row].cells[running.column] = std::move(cell);
  } catch (const std::exception& fault) {
    running.run.reset();
    stops_ = true;
    const std::scoped_lock lock(mutex_);
    fault_ = os::fault_text(fault);
  }
  return true;
}

std::size_t GridRuns::finished_cells() const {
  const std::scoped_lock lock(mutex_);
  return grid_.finished_cells();
}

bool GridRuns::has_failed() const {
  const std::scoped_lock lock(mutex_);
  return !fault_.empty();
}

Result<api::CompareGrid> GridRuns::grid() const {
  const std::scoped_lock lock(mutex_);
  if (!fault_.empty()) return Error{ErrorCode::UNKNOWN_SERVER_ERROR, fault_};
  return grid_;
}

}  // namespace hw::engine
