// api::preview_of(): the picture of a cluster that does not exist yet, and the failure of each of its racks.
#include "core/analysis/failure_run.h"
#include "core/api/snapshot_lookup.h"
#include "core/engine/rack_layout.h"
#include "core/explain/racks.h"
#include "core/picture/snapshot_builder.h"
#include "core/planner/replica_planner.h"
#include "core/scenario/session/session.h"

namespace hw::api {
namespace {

RackOutcome outcome_of_failure(Cluster& cluster, const history::FailedNodes& nodes) {
  history::FailureRun run(cluster, nodes);
  run.finish();
  const World& world = run.world();
  RackOutcome outcome{.known = run.settled() && run.status().ok(), .quorum_lost = run.loses_quorum()};
  for (const Slot slot : run.slots()) {
    if (world.meta.topic(world.meta.partition(slot).tp.topic).internal) continue;
    const history::FailureEffect effect = run.effect_on(slot);
    if (effect.offline) {
      ++outcome.offline;
    } else if (effect.under_min_isr || effect.blocked) {
      ++outcome.without_writes;
    } else if (!nodes.isolated_rack.empty() && contains(nodes.brokers, effect.leader)) {
      ++outcome.only_inside;
    }
  }
  return outcome;
}

RackSurvival survival_of(Cluster& cluster, const explain::Rack& rack) {
  history::FailedNodes nodes;
  for (const BrokerView* broker : rack.brokers) nodes.brokers.push_back(broker->id);
  for (const ControllerView* controller : rack.controllers)
    if (controller->inside == kNoBroker) nodes.controllers.push_back(controller->id);
  RackSurvival survival{.rack = rack.name, .killed = outcome_of_failure(cluster, nodes)};
  nodes.isolated_rack = rack.name;
  survival.isolated = outcome_of_failure(cluster, nodes);
  return survival;
}

}  // namespace

ClusterPreview preview_of(const std::vector<Command>& commands) {
  scenario::Session session;
  for (const Command& command : commands)
    if (const scenario::Answer answer = session.execute(command); !answer.ok) return {.error = answer.error.text};
  // The brokers learn of the topic, and the clients connect.
  session.execute(Command{cmd::Advance{secs(2)}});
  Cluster& cluster = session.cluster();
  ClusterPreview preview{.snapshot = SnapshotBuilder().build(cluster.world(), {}, {})};
  const Snapshot& snapshot = *preview.snapshot;
  const explain::Racks racks = explain::racks_of(snapshot);
  for (const explain::Rack& rack : racks.all) preview.racks.push_back(survival_of(cluster, rack));
  for_each_user_partition(snapshot, [&](const TopicView&, const PartitionView& partition) {
    std::vector<std::string> of_replicas;
    of_replicas.reserve(partition.replicas.size());
    for (const ReplicaView& replica : partition.replicas) of_replicas.push_back(broker_in(snapshot, replica.broker)->rack);
    if (preview.rack_meeting_min_isr.empty()) preview.rack_meeting_min_isr = rack_meeting_min_isr(of_replicas, partition.min_isr);
  });
  return preview;
}

}  // namespace hw::api
