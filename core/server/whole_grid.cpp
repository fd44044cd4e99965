#include "core/server/whole_grid.h"

#include "core/engine/grid_runs.h"

namespace hw::server {

Result<api::CompareGrid> whole_grid(const scenario::Scenario& scenario, const api::CompareWanted& wanted, Texts* refused) {
  const Result<scenario::OwnRun> own = scenario::own_run_of(scenario, refused);
  if (!own) return own.error();
  Result<scenario::GridPlan> plan = scenario::plan_grid(own.value(), wanted);
  if (!plan) return plan.error();
  engine::GridRuns runs(std::move(plan.value()), engine::GridRuns::Cores::all);
  runs.finish();
  return runs.grid();
}

}  // namespace hw::server
