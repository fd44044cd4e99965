// Runs the grid of Compare settings, one at a time; its cells appear as they finish.
#pragma once

#include <memory>
#include <optional>

#include "core/engine/desk.h"
#include "core/engine/grid_runs.h"

namespace hw::engine {

using CompareGridRef = std::shared_ptr<const api::CompareGrid>;

struct ComparisonJob {
  /// It is empty if `wanted` has a scenario.
  std::optional<scenario::OwnRun> own;
  api::CompareWanted wanted;
  std::uint64_t request = 0;
  GridRuns::Cores cores = GridRuns::Cores::one;
};

struct ComparisonProgress {
  CompareGridRef grid;          // Null: none was asked for, or it has only just begun.
  std::optional<Status> ended;  // All is run; or not, for that reason. None: it is under way.
};

class Comparing final : public Desk<ComparisonJob, ComparisonProgress> {
 public:
  using Desk::Desk;

 private:
  std::optional<Clock::time_point> work() override;
  void fail(const Text& what) override;
  Status start(ComparisonJob asked);

  // Of the thread that works.
  std::optional<GridRuns> runs_;
  std::optional<std::size_t> told_cells_;
};

}  // namespace hw::engine
