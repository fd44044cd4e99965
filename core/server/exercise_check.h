// Plays the solution of each exercise in a lesson, and judges it as the window does. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/scenario/play/play.h"

namespace hw::server {

/// Returns a `file:line: ...` sentence for each goal that names something unknown or that its solution misses.
std::vector<std::string> check_exercises(const scenario::Scenario& scenario);

}  // namespace hw::server
