#include "core/explain/elections.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

bool is_preferred_election(const Event& event, const fact::Election& election, const api::PartitionView& partition,
                           bool knows_reason) {
  if (knows_reason)
    return event.reason == EventReason::automatic_rebalance || event.reason == EventReason::preferred_election_requested ||
           event.reason == EventReason::stale_controller;
  // A real cluster does not say why it elected. A healthy leader gives way only to the preferred one.
  const bool is_first = !election.replicas.empty() && election.replicas.front() == election.to;
  return event.cause.v == 0 && is_first && is_among(partition.isr, election.from);
}

}  // namespace

ElectionRule rule_of_election(const Event& event, const api::Snapshot& snapshot) {
  const auto* election = event.knows<fact::Election>();
  const api::PartitionView* partition = api::partition_in(snapshot, event.partition);
  if (election == nullptr || partition == nullptr) return ElectionRule::unknown;
  const bool knows_reason = api::has(snapshot, api::Capability::internals);
  if (event.reason == EventReason::possibly_unclean) return ElectionRule::possibly_unclean;
  if (election->last_known_leader) return ElectionRule::last_known_leader;
  if (event.kind == EventKind::leader_unclean) return knows_reason ? ElectionRule::unclean : ElectionRule::outside_isr;
  if (!is_among(election->isr, election->to))
    return is_among(election->elr, election->to) ? ElectionRule::eligible_replica : ElectionRule::unknown;
  if (election->from == kNoBroker) return ElectionRule::returned;
  if (api::replica_in(*partition, election->from) == nullptr) return ElectionRule::reassignment;
  if (is_preferred_election(event, *election, *partition, knows_reason)) return ElectionRule::preferred;
  const auto first =
      std::ranges::find_if(election->replicas, [&](BrokerId id) { return id != election->from && is_among(election->isr, id); });
  if (first != election->replicas.end() && *first == election->to) return ElectionRule::first_remaining_in_sync;
  return knows_reason ? ElectionRule::first_available_in_sync : ElectionRule::unknown;
}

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
