// The outcome of a run in a session file: taking it from a cluster, its lines in the file, and comparing it with a replay. Any
// thread.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string_view>

#include "core/api/saved_run.h"
#include "core/history/timeline.h"

namespace hw::scenario {

/// `end` is the cluster at the end of `branch`.
api::SavedBranch outcome_of(const history::Timeline::Branch& branch, const Cluster& end);
/// Release 0.2.0 counted each attempt of a real producer on its own. If `saved` has those sums of this run, they are corrected.
void correct_deliveries(api::SavedBranch& saved, const World& replayed);

void write_outcome(const api::SavedBranch& outcome, const std::function<void(const nlohmann::json&)>& write_line);

/// Details are the lines of the outcome that a link may leave out.
bool is_outcome_detail(std::string_view type);

/// Adds a line of the outcome to `run`. Throws nlohmann::json::exception if a value is missing or has the wrong type. Returns
/// false if the line has another type or belongs to no branch.
bool read_outcome_line(const nlohmann::json& line, api::SavedRun& run);

/// Describes the first difference, or returns nothing if the replay has the saved outcome.
std::optional<Text> first_difference(const api::SavedBranch& saved, const api::SavedBranch& replayed, bool has_details);

}  // namespace hw::scenario
