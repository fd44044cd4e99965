#include "core/explain/outage.h"

#include <algorithm>

#include "core/api/client_views.h"
#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/elections.h"

namespace hw::explain {
namespace {

using PartitionList = std::vector<const api::PartitionView*>;

template <class Predicate>
PartitionList user_partitions_where(const api::Snapshot& snapshot, Predicate holds) {
  PartitionList found;
  api::for_each_user_partition(snapshot, [&](const api::TopicView&, const api::PartitionView& partition) {
    if (holds(partition)) found.push_back(&partition);
  });
  return found;
}

bool is_running(BrokerId id, const api::Snapshot& snapshot) {
  const api::BrokerView* broker = api::broker_in(snapshot, id);
  return broker != nullptr && broker->state == api::BrokerState::running;
}

std::set<BrokerId> brokers_out_of_isr(const PartitionList& partitions) {
  std::set<BrokerId> ids;
  for (const api::PartitionView* partition : partitions)
    for (const api::ReplicaView& replica : partition->replicas)
      if (!replica.in_isr && !replica.adding && replica.role_known) ids.insert(replica.broker);
  return ids;
}

void describe_offline(Outage& outage, const PartitionList& partitions, const api::Snapshot& snapshot, const CausalChain& chain) {
  const std::set<TopicPartition> went_offline = chain.partitions_with(EventKind::leader_none);
  for (const api::PartitionView* partition : partitions) {
    outage.from_chain += went_offline.contains(partition->id) ? 1 : 0;
    const AwaitedBrokers awaited = awaited_brokers(*partition, snapshot);
    outage.brokers.insert(awaited.clean.begin(), awaited.clean.end());
    outage.unclean_brokers.insert(awaited.unclean.begin(), awaited.unclean.end());
    outage.unclean_only += awaited.unclean.empty() ? 0 : 1;
    outage.unclean_enabled = outage.unclean_enabled || api::topic_in(snapshot, partition->id.topic)->unclean_enabled;
    if (partition->isr.empty() && partition->elr.empty() && partition->last_known_elr.empty())
      outage.none_eligible = snapshot.elr && api::has(snapshot, api::Capability::internals);
    if (!partition->elr.empty() && !api::has(snapshot, api::Capability::internals)) outage.shutdowns_unknown = true;
  }
  outage.election_pending = api::has(snapshot, api::Capability::incident) &&
                            any_of(outage.brokers, [&snapshot](BrokerId id) { return is_running(id, snapshot); });
}

void describe_unreachable(Outage& outage, const PartitionList& partitions, const api::Snapshot& snapshot,
                          const CausalChain& chain) {
  std::set<BrokerId> failed;
  for (const auto* events : {&chain.roots, &chain.effects})
    for (const Event* event : *events)
      if (event->tone >= EventTone::trouble || event->reason == EventReason::stopped) failed.insert(event->broker);
  for (const api::PartitionView* partition : partitions) {
    outage.from_chain += failed.contains(partition->leader) ? 1 : 0;
    if (api::has(snapshot, api::Capability::internals) && !is_running(partition->leader, snapshot))
      outage.brokers.insert(partition->leader);
  }
}

bool waits_in_log(const api::ProducerView& producer, const api::PartitionView& partition, const api::Snapshot& snapshot) {
  const api::ReplicaView* leader = api::replica_in(partition, partition.leader);
  if (producer.acks != api::Acks::all || leader == nullptr || leader->hw >= leader->leo) return false;
  if (api::topic_in(snapshot, partition.id.topic)->name != producer.topic) return false;
  return producer.last_error == "REQUEST_TIMED_OUT" ||
         (producer.ledger.in_flight > 0 && !producer.last_error.starts_with("NOT_ENOUGH"));
}

bool holds_earlier_writes(const PartitionList& partitions, const api::Snapshot& snapshot, const RecentEvents& recent) {
  // Records that expire in the producer's buffer get the same error.
  const auto has_expired = [](const api::ProducerView& producer) { return !producer.real && producer.ledger.failed > 0; };
  const auto has_appended = [](const api::ProducerView& producer) {
    return producer.real || producer.ledger.kept_unacked > 0 || (producer.pending && producer.pending->in_log > 0);
  };
  if (any_of(snapshot.producers, has_expired) && none_of(snapshot.producers, has_appended)) return false;
  for (const api::PartitionView* partition : partitions)
    for (const api::ProducerView& producer : snapshot.producers)
      if (waits_in_log(producer, *partition, snapshot)) return true;
  const auto is_timeout = [](const Event& event) {
    const auto* refusal = event.knows<fact::Refusal>();
    return refusal != nullptr && refusal->error == ErrorCode::REQUEST_TIMED_OUT;
  };
  return recent.latest(is_timeout) != nullptr;
}

void describe_under_min_isr(Outage& outage, const PartitionList& partitions, const api::Snapshot& snapshot,
                            const CausalChain& chain, const RecentEvents& recent) {
  const std::set<TopicPartition> shrunk = chain.partitions_with(EventKind::isr_shrunk);
  for (const api::PartitionView* partition : partitions) {
    const auto sets_minimum = [partition](const Event* root) {
      const bool of_topic = root->partition.topic.v < 0 || root->partition.topic == partition->id.topic;
      return of_topic && (root->kind == EventKind::topic_created || root->reason == EventReason::min_isr_changed);
    };
    if (shrunk.contains(partition->id) || any_of(chain.roots, sets_minimum)) ++outage.from_chain;
    for (const api::ProducerView& producer : snapshot.producers) {
      if (producer.running && producer.acks != api::Acks::all &&
          api::topic_in(snapshot, partition->id.topic)->name == producer.topic)
        outage.accepts_other_acks = true;
    }
  }
  outage.holds_earlier_writes = holds_earlier_writes(partitions, snapshot, recent);
  outage.hides_accepted_writes = outage.accepts_other_acks && snapshot.min_isr_holds_high_watermark;
  outage.brokers = brokers_out_of_isr(partitions);
}

}  // namespace

bool lacks_controller(const api::Snapshot& snapshot) {
  return snapshot.zookeeper ? !snapshot.zookeeper->runs
                            : !snapshot.controllers.empty() && (snapshot.controller < 0 || snapshot.failures_tolerated < 0);
}

Outage outage_of(const api::Snapshot& snapshot, const CausalChain& chain, const RecentEvents& recent) {
  Outage outage;
  api::for_each_user_partition(snapshot, [&outage](const api::TopicView&, const api::PartitionView& partition) {
    outage.status = std::max(outage.status, status_of(partition));
  });
  if (outage.status < PartitionStatus::under_min_isr) return {};
  const PartitionList partitions = user_partitions_where(
      snapshot, [&outage](const api::PartitionView& partition) { return status_of(partition) == outage.status; });
  outage.partitions = static_cast<int>(partitions.size());
  if (outage.status == PartitionStatus::offline) describe_offline(outage, partitions, snapshot, chain);
  if (outage.status == PartitionStatus::unreachable_leader) describe_unreachable(outage, partitions, snapshot, chain);
  if (outage.status == PartitionStatus::under_min_isr) describe_under_min_isr(outage, partitions, snapshot, chain, recent);
  if (chain.roots.empty()) outage.from_chain = outage.partitions;
  outage.no_controller = lacks_controller(snapshot);
  return outage;
}

UnderReplication under_replication_of(const api::Snapshot& snapshot, const CausalChain& chain) {
  const PartitionList partitions =
      user_partitions_where(snapshot, [](const api::PartitionView& partition) { return partition.under_replicated; });
  const auto is_outage = [](const api::PartitionView* partition) {
    return status_of(*partition) >= PartitionStatus::under_min_isr;
  };
  if (all_of(partitions, is_outage)) return {};
  const std::set<TopicPartition> shrunk = chain.partitions_with(EventKind::isr_shrunk);
  return {static_cast<int>(partitions.size()), brokers_out_of_isr(partitions),
          all_of(partitions, [&](const api::PartitionView* partition) { return shrunk.contains(partition->id); })};
}

}  // namespace hw::explain
