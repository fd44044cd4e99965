#include "ui/map/client_targets.h"

#include <string>
#include <utility>

#include "ui/canvas/layout/layout.h"

namespace hw::ui::map {
namespace {

template <class Visit>
void forEachTarget(const api::Snapshot& snapshot, const api::ProducerView& producer, const Visit& visit) {
  if (!producer.running) return;
  for (const auto& topic : snapshot.topics) {
    if (topic->name != producer.topic) continue;
    for (const auto& partition : topic->partitions)
      if (partition->leader.v >= 0 && (producer.partition < 0 || producer.partition == partition->id.partition.v))
        visit(partition->leader, partition->id);
  }
}

template <class Visit>
void forEachTarget(const api::Snapshot& snapshot, const api::ConsumerView& consumer, const Visit& visit) {
  if (!consumer.running) return;
  for (const api::AssignedPartition& assigned : consumer.assigned) {
    const api::PartitionView* partition = canvas::findPartition(snapshot, assigned.partition);
    if (partition == nullptr) continue;
    const BrokerId broker = assigned.read_replica.v >= 0 ? assigned.read_replica : partition->leader;
    if (broker.v >= 0) visit(broker, partition->id);
  }
}

}  // namespace

std::map<BrokerId, std::vector<TopicPartition>> targetsOf(const api::Snapshot& snapshot, const Selection& client) {
  std::map<BrokerId, std::vector<TopicPartition>> targets;
  const auto add = [&targets](BrokerId broker, TopicPartition partition) { targets[broker].push_back(partition); };
  if (client.kind == Selection::Kind::producer) {
    if (const auto* producer = canvas::findProducer(snapshot, client.client.producer)) forEachTarget(snapshot, *producer, add);
  } else if (client.kind == Selection::Kind::consumer) {
    if (const auto* consumer = canvas::findConsumer(snapshot, client.client.consumer)) forEachTarget(snapshot, *consumer, add);
  }
  return targets;
}

std::vector<int> partitionsServedBy(const api::Snapshot& snapshot, BrokerId broker) {
  const auto count = [&](const auto& client) {
    int served = 0;
    forEachTarget(snapshot, client, [&](BrokerId target, TopicPartition) { served += target == broker ? 1 : 0; });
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

bool targetsAreExact(const api::ProducerView& producer) {
  return !producer.real &&
         (producer.partition >= 0 || producer.key_mode.empty() || producer.key_mode == "none" || producer.key_mode == "sequence");
}

}  // namespace hw::ui::map
