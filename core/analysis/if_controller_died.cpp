#include "core/analysis/if_controller_died.h"

#include "core/base/search.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/world/controllers.h"
#include "core/analysis/failure_run.h"

namespace hw::history {
Result<IfControllerDied> if_controller_died(const Cluster& cluster, std::int32_t controller) {
  if (cluster.world().zookeeper.exists) return Error{ErrorCode::INVALID_REQUEST, "console.whatif.controller.zookeeper"_msg};
  Cluster base = unwatched(cluster);
  IfControllerDied out;
  out.controller = controller;
  for (const ControllerNode& c : base.world().quorum.controllers) {
    if (c.id != controller || c.left) continue;
    out.runs = c.state == ProcessState::running || c.state == ProcessState::paused;
    out.votes = controllers::votes(controllers::newest_log(base.world()), c.id);
    out.led = base.world().quorum.active == c.id;
  }
  FailureRun failure(base, {{}, {controller}});
  if (!failure.status() && out.runs) return failure.status().error();
  failure.finish();
  const World& world = failure.world();
  out.undecided = failure.time_without_controller();
  out.decides = quorum::can_decide(world).ok();
  const msg::QuorumLog& log = controllers::newest_log(world);
  out.voters = std::ssize(log.voters);
  out.left = count_if(world.quorum.controllers,
                           [&](const ControllerNode& c) { return c.state == ProcessState::running && controllers::votes(log, c.id); });
  return out;
}

}  // namespace hw::history
