// Runs the cells of a grid on several threads. One thread owns it, and takes part in the work.
#pragma once

#include <atomic>
#include <mutex>
#include <thread>
#include <vector>

#include "core/scenario/compare/cell_run.h"

namespace hw::engine {

class GridRuns {
 public:
  enum class Cores : std::uint8_t { one, all };
  GridRuns(scenario::GridPlan plan, Cores cores);
  /// The other threads stop within a slice.
  ~GridRuns();
  GridRuns(const GridRuns&) = delete;
  GridRuns& operator=(const GridRuns&) = delete;
  GridRuns(GridRuns&&) = delete;
  GridRuns& operator=(GridRuns&&) = delete;

  /// Works for some milliseconds. Returns false if the remaining cells are running on other threads.
  bool work() { return work_on(own_); }
  /// Works until all cells are finished, or a run has failed.
  void finish();
  std::size_t finished_cells() const;
  bool has_failed() const;
  /// The grid with the cells that are finished, or why a run could not go on.
  Result<api::CompareGrid> grid() const;

 private:
  struct Running {
    std::size_t row = 0;
    std::size_t column = 0;
    std::optional<scenario::CellRun> run;
  };
  bool work_on(Running& running);
  void help();

  const scenario::GridPlan plan_;
  /// The columns in the order in which they run.
  std::vector<std::size_t> order_;
  std::atomic<std::size_t> next_cell_ = 0;
  std::atomic<bool> stops_ = false;
  Running own_;
  mutable std::mutex mutex_;
  api::CompareGrid grid_;
  Text fault_;
  std::vector<std::thread> helpers_;
};

}  // namespace hw::engine
