// Finds out whether a scenario that fails was recorded under a rule that a later release corrected. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/scenario/run/play.h"

namespace hw::scenario {

/// The values of `play --rules`.
std::vector<std::string> release_names();

/// If the scenario passes under the rules of an earlier release, says so and names the rules that it depends on. Otherwise empty.
/// Real clients are left out. `rejected` says that a command failed, which recording the output again does not repair.
std::string older_rules_hint(const Scenario& scenario, bool rejected);

/// If the scenario names no rules, and its expected output or its pauses hold only under those of an earlier release, applies them.
/// Returns what to tell the user, which is empty if today's rules fit.
Text fall_back_to_older_rules(Scenario& scenario);

}  // namespace hw::scenario
