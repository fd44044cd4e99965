#include "core/explain/client_targets.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/replica_status.h"

namespace hw::explain {
namespace {

template <class Visit>
void for_each_target(const api::Snapshot& snapshot, const api::ProducerView& producer, const Visit& visit) {
  if (!producer.running) return;
  for (const auto& topic : snapshot.topics) {
    if (topic->name != producer.topic) continue;
    for (const auto& partition : topic->partitions)
      if (partition->leader.v >= 0 && (producer.partition < 0 || producer.partition == partition->id.partition.v))
        visit(partition->leader, partition->id);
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
  // A topic can have thousands of partitions, so it is scanned once for all its producers.
  std::map<std::pair<std::string, std::int32_t>, int> by_destination;
  for (const api::ProducerView& producer : snapshot.producers) {
    if (!producer.running) {
      counts.push_back(0);
      continue;
    }
    const auto [known, added] = by_destination.try_emplace({producer.topic, producer.partition}, 0);
    if (added) known->second = count(producer);
    counts.push_back(known->second);
  }
  for (const api::ConsumerView& consumer : snapshot.consumers) counts.push_back(count(consumer));
  return counts;
}

int unavailable_partitions(const api::Snapshot& snapshot, const api::ProducerView& producer) {
  const auto topic = std::ranges::find(snapshot.topics, producer.topic, &api::TopicView::name);
  if (topic == snapshot.topics.end()) return 0;
  return static_cast<int>(count_if((*topic)->partitions, [&producer](const auto& partition) {
    return (producer.partition < 0 || producer.partition == partition->id.partition.v) &&
           status_of(*partition) >= PartitionStatus::unreachable_leader;
  }));
}

bool targets_are_exact(const api::ProducerView& producer) {
  return !producer.real &&
         (producer.partition >= 0 || producer.key_mode.empty() || producer.key_mode == "none" || producer.key_mode == "sequence");
}

}  // namespace hw::explain
