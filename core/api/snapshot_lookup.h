// Finds the parts of a snapshot. Each function returns null if the snapshot has no such part.
#pragma once

#include <algorithm>
#include <span>

#include "core/api/snapshot.h"

namespace hw::api {

const BrokerView* broker_in(const Snapshot& snapshot, BrokerId id);
const TopicView* topic_in(const Snapshot& snapshot, TopicIndex index);
const PartitionView* partition_in(const Snapshot& snapshot, TopicPartition id);
/// `name` is such as "orders-0".
const PartitionView* partition_named(const Snapshot& snapshot, std::string_view name);
const ReplicaView* replica_in(const PartitionView& partition, BrokerId id);
const ProducerView* producer_in(const Snapshot& snapshot, ProducerIndex index);
const ConsumerView* consumer_in(const Snapshot& snapshot, ConsumerIndex index);
const BranchView* branch_in(const TimeView& time, BranchId id);
/// Who would lead if the partition's leader died now. The table, which may be null, has none for an internal topic, before the
/// leader's row is known, or if that row is about an earlier leader epoch.
const history::Heir* heir_in(const WhatIfTable* what_if, const PartitionView& partition);

/// A broker is up if it runs and the controller has not fenced it.
inline bool is_up(const BrokerView& broker) {
  return broker.state == BrokerState::running && broker.registration == Registration::unfenced;
}

/// Calls visit(topic, partition) for each partition of the topics that are not internal.
template <class Visit>
void for_each_user_partition(const Snapshot& snapshot, const Visit& visit) {
  for (const auto& topic : snapshot.topics) {
    if (topic->internal) continue;
    for (const auto& partition : topic->partitions) visit(*topic, *partition);
  }
}

}  // namespace hw::api
