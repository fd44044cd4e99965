// The rows and columns of the grid for a cluster, and what their runs start from.
#pragma once

#include <set>
#include <vector>

#include "core/api/compare_grid.h"
#include "core/scenario/compare/compared_run.h"

namespace hw::scenario {

/// The user's run, and the cluster at its end.
struct OwnRun {
  api::Script script;
  Cluster cluster;
  bool has_real_clients = false;
};

/// The current branch, up to the moment of `shown`. `made_by` created the timeline's first cluster.
OwnRun own_run_of(const history::Timeline& timeline, const cmd::CreateCluster& made_by, const Cluster& shown);
/// Errors, and `refused`, are those of run_scenario.
Result<OwnRun> own_run_of(const Scenario& scenario, Texts* refused = nullptr);

struct GridPlan {
  /// It has no cell yet.
  api::CompareGrid grid;
  /// By row.
  std::vector<Combination> combinations;
  /// It creates the user's cluster again, healthy and with its clients.
  api::Script setup;
  api::Script own_run;
  /// A row changes the replication factor of these.
  std::set<std::string> written_topics;
};

/// Errors: a setting that nobody knows, too many rows, or no topic.
Result<GridPlan> plan_grid(const OwnRun& own, const api::CompareWanted& wanted);

std::vector<history::Entry> entries_of(const std::vector<api::Script::Line>& lines);
/// The script as a scenario file.
std::string scenario_text(const api::Script& script);

}  // namespace hw::scenario
