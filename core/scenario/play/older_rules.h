// Finds the rules that a stored scenario or lesson was written for, if it names none. Any thread.
#pragma once

#include "core/scenario/play/play.h"

namespace hw::scenario {

/// If the scenario names no rules, applies the newest ones under which its pauses hold and the fewest blocks of expected output
/// differ. Returns what to tell the user, which is empty if everything holds under today's rules.
Text fall_back_to_older_rules(Scenario& scenario);

}  // namespace hw::scenario
