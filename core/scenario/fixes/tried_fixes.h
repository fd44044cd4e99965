// The whole answer of `why`, with its fixes tried on copies of the cluster.
#pragma once

#include "core/analysis/why.h"
#include "core/base/result.h"
#include "core/cluster/top/cluster.h"

namespace hw::scenario {

/// Fixes are tried for a simulated client that waits or is slow, for a broker that does not lead, and for an offline partition.
Result<history::WhySteps> tried_answer(const Cluster& cluster, const cmd::Why& question);

}  // namespace hw::scenario
