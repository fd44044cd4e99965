// Builds a cluster again, without its faults and records. Any thread.
#pragma once

#include <set>
#include <string>

#include "core/scenario/session/session.h"

namespace hw::scenario {

/// A healthy cluster at time 0, with the nodes, distances, replica assignments, settings and simulated clients of `world`. That is
/// a moment of the timeline's current branch, and `made_by` created the timeline's first cluster. A cluster without a quorum gets
/// one of that many `controllers`.
Result<Session> fresh_start(const World& world, const history::Timeline& timeline, const cmd::CreateCluster& made_by,
                            std::int32_t controllers = 0);
/// The same without a timeline. `made_by` created this cluster, and commands of its run created the topics in `created`.
Result<Session> fresh_start(const World& world, const cmd::CreateCluster& made_by, const std::set<std::string>& created,
                            std::int32_t controllers = 0);

}  // namespace hw::scenario
