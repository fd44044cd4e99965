#include "core/api/snapshot_lookup.h"

#include "core/base/search.h"

namespace hw::api {

const BrokerView* broker_in(const Snapshot& snapshot, BrokerId id) {
  for (const auto& broker : snapshot.brokers)
    if (broker->id == id) return broker.get();
  return nullptr;
}

const TopicView* topic_in(const Snapshot& snapshot, TopicIndex index) {
  for (const auto& topic : snapshot.topics)
    if (topic->index == index) return topic.get();
  return nullptr;
}

const PartitionView* partition_in(const Snapshot& snapshot, TopicPartition id) {
  const TopicView* topic = topic_in(snapshot, id.topic);
  if (topic == nullptr || id.partition.v < 0 || id.partition.v >= std::ssize(topic->partitions)) return nullptr;
  return topic->partitions[static_cast<std::size_t>(id.partition.v)].get();
}

const PartitionView* partition_named(const Snapshot& snapshot, std::string_view name) {
  for (const auto& topic : snapshot.topics) {
    if (!name.starts_with(topic->name)) continue;
    const auto found = std::ranges::find(topic->partitions, name, &PartitionView::name);
    if (found != topic->partitions.end()) return found->get();
  }
  return nullptr;
}

const ReplicaView* replica_in(const PartitionView& partition, BrokerId id) {
  return first_where(partition.replicas, [id](const ReplicaView& replica) { return replica.broker == id; });
}

const ProducerView* producer_in(const Snapshot& snapshot, ProducerIndex index) {
  return first_where(snapshot.producers, [index](const ProducerView& producer) { return producer.index == index; });
}

const ConsumerView* consumer_in(const Snapshot& snapshot, ConsumerIndex index) {
  return first_where(snapshot.consumers, [index](const ConsumerView& consumer) { return consumer.index == index; });
}

const BranchView* branch_in(const TimeView& time, BranchId id) {
  return first_where(time.branches, [id](const BranchView& branch) { return branch.id == id; });
}

const history::Heir* heir_in(const WhatIfTable* what_if, const PartitionView& partition) {
  if (what_if == nullptr || partition.leader == kNoBroker) return nullptr;
  const IfDiedRow* row = first_where(what_if->rows, [&](const IfDiedRow& each) { return each.broker == partition.leader; });
  if (row == nullptr) return nullptr;
  const history::Heir* heir = std::ranges::lower_bound(row->heirs, partition.id, {}, &history::Heir::partition);
  return heir != row->heirs.end() && heir->partition == partition.id && heir->epoch == partition.leader_epoch ? heir : nullptr;
}

}  // namespace hw::api
