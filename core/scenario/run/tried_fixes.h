// Tries an answer of `why error` on copies of the cluster.
#pragma once

#include "core/analysis/why.h"
#include "core/cluster/top/cluster.h"

namespace hw::scenario {

/// If the answer is about a simulated client that waits, this corrects its outlook, and removes the fixes that do not end the wait.
/// If none is left, it adds commands that do.
void try_fixes(const Cluster& cluster, history::WhySteps& steps);

}  // namespace hw::scenario
