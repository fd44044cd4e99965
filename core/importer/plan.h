// Reassignments by what is wanted of them: as few copies as that takes. Any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/planner/replica_planner.h"
#include "core/base/result.h"
#include "core/api/imported.h"
#include "core/importer/layout.h"

namespace hw::importer {

struct Goal {
  std::vector<BrokerId> drain;            // hold nothing afterwards
  bool spread = false;                    // no two copies in one rack where another rack has none
  std::optional<std::int64_t> replicas;   // so many of each partition
  bool balance = false;                   // even numbers of replicas and of preferred leaders
};
/// Adds "balance", "drain=3,4", "racks" or "rf=3" to a goal. Errors: a sentence with what there is.
Result<Goal> read_goal(const std::string& text, Goal out = {});

struct Plan {
  std::vector<cmd::Reassign> moves;       // only partitions that change
  std::int64_t copies = 0;                // replicas that are copied to a broker
  struct Stuck {
    Place partition;
    hw::Text why;
  };
  std::vector<Stuck> impossible;          // partitions that cannot be brought there
};
/// Brokers that are down get nothing. The first replica, which leads, stays where it can. The same layout gives the same plan.
Plan plan_for(const Layout& layout, const Goal& goal);
/// The layout after it: who leads stays where it has a copy, and those that got one are in sync.
Layout after(Layout layout, const std::vector<cmd::Reassign>& moves);
/// Adds to the layout's plan what the goals take together, whatever their order. Says what is impossible. Errors: as read_goal.
Result<std::vector<Plan::Stuck>> add_goals(Layout& layout, const std::vector<std::string>& goals);
/// The layout's plan for people: its size, its files of at most `batch` partitions (0: one), and who has what before and after. `wanted` says how
/// the cluster is reached.
void tell_plan(const Layout& layout, const api::ImportWanted& wanted, api::Imported& out);
/// "plan.json", 2 -> "plan-2.json"
std::string numbered(const std::string& path, std::size_t n);

using api::reassignment_json;
/// As kcat -L -J writes it.
std::string metadata_json(const Layout& layout);

}  // namespace hw::importer
