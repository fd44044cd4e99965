#include "core/analysis/if_controller_died.h"

#include "core/base/search.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/world/controllers.h"
#include "core/analysis/failure_run.h"

namespace hw::history {
namespace {

void note_failed_partitions(const FailureRun& failure, IfControllerDied& out) {
  const Metadata& meta = failure.world().meta;
  for (const Slot slot : failure.slots()) {
    const FailureEffect effect = failure.effect_on(slot);
    if (!effect.offline && !effect.under_min_isr && !effect.blocked) continue;
    const TopicPartition partition = meta.partition(slot).tp;
    if (meta.topic(partition.topic).internal) ++out.internal_failed;
    else (effect.offline ? out.offline : effect.blocked ? out.blocked : out.under_min_isr).push_back(meta.name_of(partition));
  }
}

}  // namespace

Result<IfControllerDied> if_controller_died(const Cluster& cluster, std::int32_t controller) {
  if (cluster.world().zookeeper.exists) return Error{ErrorCode::INVALID_REQUEST, "console.whatif.controller.zookeeper"_msg};
  Cluster base = unwatched(cluster);
  IfControllerDied out;
  out.controller = controller;
  for (const ControllerNode& c : base.world().quorum.controllers) {
    if (c.id != controller || c.left) continue;
    out.runs = c.state == ProcessState::running || c.state == ProcessState::paused;
    out.votes = controllers::votes(controllers::newest_log(base.world()), c.id);
    out.is_broker = c.combined && base.world().broker(BrokerId{c.id})->process_alive();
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
  if (!out.is_broker) {
    note_failed_partitions(failure, out);
    return out;
  }
  // The copy for a controller lacks the partitions of its broker.
  FailureRun of_broker(base, {{BrokerId{controller}}, {}});
  of_broker.finish();
  note_failed_partitions(of_broker, out);
  return out;
}

}  // namespace hw::history
