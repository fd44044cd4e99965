// Runs one cell of the grid, in slices. Runs of one plan may be on different threads.
#pragma once

#include <optional>

#include "core/history/course.h"
#include "core/scenario/compare/grid_plan.h"

namespace hw::scenario {

class CellRun {
 public:
  /// The plan outlives the run.
  CellRun(const GridPlan& plan, std::size_t row, std::size_t column);
  /// Runs for some milliseconds of CPU time. Returns the cell once the run has ended, and null before.
  std::shared_ptr<const api::GridCell> work();

 private:
  enum class Phase : std::uint8_t { setup, warm_up, heartbeat, failure, drain };

  /// Each of these begins the next phase, or says in `cell_` why the cell has no figures.
  void set_up();
  void begin_own_run(Cluster cluster);
  void await_heartbeat(history::Course& course);
  void begin_failure(Cluster cluster);
  /// Whether the run goes on, because records still wait or brokers still restart.
  bool drain(history::Course& course);
  void measure(const World& world);

  const GridPlan& plan_;
  const Combination& how_;
  api::GridColumn column_;
  Phase phase_ = Phase::setup;
  std::optional<history::Course> course_;
  api::Script script_;
  /// The broker whose next heartbeat begins the failure, and when its last one arrived.
  BrokerId awaited_ = kNoBroker;
  Time last_contact_;
  /// The leaders of the topic before the failure.
  std::vector<BrokerId> leaders_;
  Time drain_limit_;
  api::GridCell cell_;
};

}  // namespace hw::scenario
