// What the controller does about replicas in a broker's offline log directories (KIP-112, KIP-858).
#include <algorithm>
#include <map>
#include <utility>

#include "core/cluster/controller/controller.h"
#include "core/cluster/controller/controller_parts.h"
#include "core/cluster/world/causes.h"

namespace hw::controller {
namespace {

void remove_offline_replica(World& world, const Broker& broker, Slot slot) {
  const Partition& partition = world.meta.partition(slot);
  if (partition.deleted || !contains(partition.now().isr, broker.id)) return;
  PartitionChange how{.isr = all_except(partition.now().isr, {broker.id}),
                      .election = allowed_election(world, partition.tp),
                      .acceptable = may_lead(world)};
  // A copy of the cluster for what-if has only some of the replicas.
  const Replica* replica = broker.replica(slot);
  const LogDir& dir = broker.disks.dirs[replica == nullptr ? 0 : replica->dir];
  change(world, slot, std::move(how), "election.cause.log_dir_offline"_msg, {std::to_string(broker.id.v), dir.path}, dir.event);
}

}  // namespace

bool knows_offline_replicas(const BrokerRegistration& registration, const std::vector<Slot>& slots) {
  return std::ranges::equal(registration.offline_replicas, slots, [](const auto& known, Slot slot) { return known.first == slot; });
}

void set_offline_replicas(World& world, BrokerRegistration& registration, const std::vector<Slot>& slots) {
  if (knows_offline_replicas(registration, slots)) return;
  std::map<Slot, MetadataOffset> before = std::exchange(registration.offline_replicas, {});
  const MetadataOffset at = world.meta.append({MetadataRecord::Kind::broker, registration.id.v});
  for (const Slot slot : slots) {
    const auto known = before.extract(slot);
    registration.offline_replicas.emplace(slot, known ? known.mapped() : at);
  }
  const Broker& broker = *world.broker(registration.id);
  for (const Slot slot : slots) remove_offline_replica(world, broker, slot);
  // The replicas that are left in `before` can be elected again.
  if (!before.empty() && registration.active()) elect_leaderless(world, causes::log_dirs(broker));
}

}  // namespace hw::controller
