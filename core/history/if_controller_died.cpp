#include "core/history/if_controller_died.h"

#include <algorithm>

#include "core/cluster/quorum/quorum.h"
#include "core/cluster/world/controllers.h"
#include "core/history/course.h"

namespace hw::history {
namespace {

// Longer than two elections in a row that nobody wins.
constexpr Duration kLookedAt = secs(15);

}  // namespace

Result<IfControllerDied> if_controller_died(const Cluster& cluster, std::int32_t controller) {
  Cluster copy = unwatched(cluster);
  World& world = copy.world();
  IfControllerDied out;
  out.controller = controller;
  for (const ControllerNode& c : world.quorum.controllers) {
    if (c.id != controller || c.left) continue;
    out.runs = c.state == ProcessState::running || c.state == ProcessState::paused;
    out.votes = controllers::votes(controllers::newest_log(world), c.id);
    out.led = world.quorum.active == c.id;
  }
  const Result<Outcome> killed = copy.execute(cmd::ControllerAction{cmd::BrokerVerb::kill, controller});
  if (!killed && out.runs) return killed.error();
  const Time end = world.now() + kLookedAt;
  while (world.now() < end) {
    const Time from = world.now();
    const bool decided = world.quorum.active >= 0;
    if (!copy.next_moment()) break;
    if (!decided) out.undecided = out.undecided + (world.now() - from);
  }
  out.decides = quorum::can_decide(world).ok();
  const msg::QuorumLog& log = controllers::newest_log(world);
  out.voters = std::ssize(log.voters);
  out.left = std::count_if(world.quorum.controllers.begin(), world.quorum.controllers.end(),
                           [&](const ControllerNode& c) { return c.state == ProcessState::running && controllers::votes(log, c.id); });
  return out;
}

}  // namespace hw::history
