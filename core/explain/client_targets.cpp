#include "core/explain/client_targets.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"

namespace hw::explain {
namespace {

template <class Visit>
void for_each_target(const api::Snapshot& snapshot, const api::ProducerView& producer, const Visit& visit) {
  const auto topic = std::ranges::find(snapshot.topics, producer.topic, &api::TopicView::name);
  if (!producer.running || !producer.record || !producer.record->written || topic == snapshot.topics.end()) return;
  for (const PartitionIndex index : *producer.record->written) {
    const api::PartitionView* partition = api::partition_in(snapshot, {(*topic)->index, index});
    if (partition != nullptr && partition->leader.v >= 0) visit(partition->leader, partition->id);
  }
}

template <class Visit>
void for_each_target(const api::Snapshot& snapshot, const api::ConsumerView& consumer, const Visit& visit) {
  if (!consumer.running) return;
  for (const api::AssignedPartition& assigned : consumer.assigned) {
    const api::PartitionView* partition = api::partition_in(snapshot, assigned.partition);
    if (partition == nullptr) continue;
    const BrokerId broker = assigned.read_replica.v >= 0 ? assigned.read_replica : partition->leader;
    if (broker.v >= 0) visit(broker, partition->id);
  }
}

}  // namespace

std::map<BrokerId, std::vector<TopicPartition>> targets_of(const api::Snapshot& snapshot, ClientIndex client) {
  std::map<BrokerId, std::vector<TopicPartition>> targets;
  const auto add = [&targets](BrokerId broker, TopicPartition partition) { targets[broker].push_back(partition); };
  if (const auto* producer = api::producer_in(snapshot, client.producer)) for_each_target(snapshot, *producer, add);
  if (const auto* consumer = api::consumer_in(snapshot, client.consumer)) for_each_target(snapshot, *consumer, add);
  return targets;
}

std::vector<int> partitions_served_by(const api::Snapshot& snapshot, BrokerId broker) {
  const auto count = [&](const auto& client) {
    int served = 0;
    for_each_target(snapshot, client, [&](BrokerId target, TopicPartition) { served += target == broker ? 1 : 0; });
    return served;
  };
  std::vector<int> counts;
  counts.reserve(snapshot.producers.size() + snapshot.consumers.size());
  for (const api::ProducerView& producer : snapshot.producers) counts.push_back(count(producer));
  for (const api::ConsumerView& consumer : snapshot.consumers) counts.push_back(count(consumer));
  return counts;
}

}  // namespace hw::explain
