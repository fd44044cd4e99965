#include "core/explain/elections.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"

namespace hw::explain {

AwaitedBrokers awaited_brokers(const LeaderlessPartition& partition) {
  AwaitedBrokers awaited;
  for (const auto* members : {&partition.isr, &partition.elr})
    for (const BrokerId id : *members) (is_among(partition.unclean_shutdowns, id) ? awaited.unclean : awaited.clean).insert(id);
  if (awaited.clean.empty() && partition.last_known_elr.size() == 1) {
    awaited.unclean.insert(partition.last_known_elr.front());
  } else {
    awaited.unclean.clear();
  }
  return awaited;
}

AwaitedBrokers awaited_brokers(const api::PartitionView& partition, const api::Snapshot& snapshot) {
  LeaderlessPartition leaderless{partition.isr, partition.elr, partition.last_known_elr, {}};
  for (const api::ReplicaView& replica : partition.replicas) {
    const api::BrokerView* broker = api::broker_in(snapshot, replica.broker);
    if (snapshot.elr && broker != nullptr && broker->unclean_shutdown) leaderless.unclean_shutdowns.push_back(replica.broker);
  }
  AwaitedBrokers awaited = awaited_brokers(leaderless);
  // The last known leader may be back already, and wait for the others.
  std::erase_if(awaited.unclean, [&partition](BrokerId id) {
    const api::ReplicaView* replica = api::replica_in(partition, id);
    return replica != nullptr && replica->online;
  });
  return awaited;
}

}  // namespace hw::explain
