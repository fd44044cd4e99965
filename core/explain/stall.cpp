#include "core/explain/stall.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/replica_status.h"

namespace hw::explain {
namespace {

using api::ReplicaFault;

constexpr Duration kErrorIsRecent = secs(2);

struct Follower {
  const api::PartitionView* partition = nullptr;
  const api::ReplicaView* replica = nullptr;
};

bool has_online_leader(const api::PartitionView& partition) {
  const api::ReplicaView* leader = api::replica_in(partition, partition.leader);
  return leader != nullptr && leader->online;
}

/// The followers for which `holds` is true, in partitions that have a reachable leader.
template <class Predicate>
std::vector<Follower> followers_where(const api::Snapshot& snapshot, Predicate holds) {
  std::vector<Follower> found;
  api::for_each_user_partition(snapshot, [&](const api::TopicView&, const api::PartitionView& partition) {
    for (const api::ReplicaView& replica : partition.replicas)
      if (!replica.leader && holds(replica) && has_online_leader(partition)) found.push_back({&partition, &replica});
  });
  return found;
}

bool writes_to(const api::ProducerView& producer, const api::TopicView& topic, const api::PartitionView& partition) {
  return topic.name == producer.topic && (producer.partition < 0 || producer.partition == partition.id.partition.v);
}

Fault link_fault(NodeId a, NodeId b, BrokerId broker, const api::Snapshot& snapshot) {
  Fault fault;
  for (const api::LinkView& link : snapshot.links) {
    if (std::minmax(link.from, link.to) != std::minmax(a, b) || fault.kind == ReplicaFault::link_cut || link.is_distance) continue;
    if (link.cut || fault.link == nullptr) fault = {link.cut ? ReplicaFault::link_cut : ReplicaFault::link_slow, broker, {}, &link};
  }
  return fault;
}

/// The fault that slows the broker as a whole, such as a slow disk.
Fault broker_fault(BrokerId id, const api::Snapshot& snapshot) {
  const api::BrokerView* broker = api::broker_in(snapshot, id);
  if (broker == nullptr || !is_slowed(*broker, Slows::leader_and_follower)) return {};
  Fault fault{ReplicaFault::slow_broker, id, broker->disk_delay};
  if (broker->bandwidth.v == 0 || fault.delay.us > 0) return fault;
  const auto copies = [](const api::ReplicaView& replica) {
    return replica.adding && replica.online && !replica.throttled && replica.behind > 0;
  };
  for (const Follower& copy : followers_where(snapshot, copies))
    if (fault.reassignment == nullptr && (copy.partition->leader == id || copy.replica->broker == id))
      fault.reassignment = copy.partition;
  return fault;
}

Fault fault_of(const Follower& follower, const api::Snapshot& snapshot) {
  const api::ReplicaView& replica = *follower.replica;
  switch (replica.replication.fault) {
    case ReplicaFault::none:
      return {};
    case ReplicaFault::link_cut:
    case ReplicaFault::link_slow:
      return link_fault(node(follower.partition->leader), node(replica.broker), replica.broker, snapshot);
    case ReplicaFault::slow_broker:
      return broker_fault(replica.broker, snapshot);
    case ReplicaFault::slow_leader:
      return broker_fault(follower.partition->leader, snapshot);
    default:
      return {replica.replication.fault, replica.broker, replica.replication.delay};
  }
}

void add_acks_all_wait(Stall& stall, const api::ProducerView& producer, Time now) {
  if (stall.only_delays && time_overdue(producer, now) > stall.replica->replication.delay * 2 + kLagLimit)
    stall.acks_all_queues = true;
  // A delayed follower keeps catching up, so its present lag is younger than the wait of the producer.
  const std::optional<Time> waits_since =
      stall.only_delays && producer.waits_since ? producer.waits_since : stall.replica->behind_since;
  if (producer.last_error == "REQUEST_TIMED_OUT" && producer.last_error_at > waits_since) stall.acks_all_timed_out = true;
}

void add_producers(Stall& stall, const std::set<TopicPartition>& stalled, const api::Snapshot& snapshot) {
  for (const api::ProducerView& producer : snapshot.producers) {
    if (!producer.running && !producer.waits_since) continue;
    bool affected = false;
    bool has_others = false;
    api::for_each_user_partition(snapshot, [&](const api::TopicView& topic, const api::PartitionView& partition) {
      if (writes_to(producer, topic, partition)) (stalled.contains(partition.id) ? affected : has_others) = true;
    });
    if (!affected) continue;
    if (producer.acks == api::Acks::leader && time_overdue(producer, snapshot.now) < kLagLimit) stall.acks_1_continues = true;
    if (producer.acks != api::Acks::all) continue;
    stall.acks_all_waits = true;
    stall.other_partitions_continue = stall.other_partitions_continue || has_others;
    add_acks_all_wait(stall, producer, snapshot.now);
  }
}

void add_consumers(Stall& stall, const std::set<TopicPartition>& stalled, const api::Snapshot& snapshot) {
  bool has_others = false;
  for (const api::ConsumerView& consumer : snapshot.consumers)
    for (const api::AssignedPartition& assigned : consumer.assigned)
      (stalled.contains(assigned.partition) ? stall.consumers_wait : has_others) = true;
  if (stall.consumers_wait && has_others) stall.other_partitions_continue = true;
}

Stall stall_of_followers(const api::Snapshot& snapshot) {
  const auto followers =
      followers_where(snapshot, [](const api::ReplicaView& replica) { return replica.behind_since && is_awaited(replica); });
  if (followers.empty()) return {};
  const Follower& worst = *std::ranges::max_element(followers, {}, [](const Follower& each) { return each.replica->behind; });
  Stall stall{.partition = worst.partition, .replica = worst.replica, .fault = fault_of(worst, snapshot), .only_delays = true};
  std::set<TopicPartition> stalled;
  for (const Follower& follower : followers) {
    stall.brokers.insert(follower.replica->broker);
    const Duration delay = follower.replica->replication.delay;
    const bool is_delayed = delay >= kLagLimit || follower.replica->replication.fault == ReplicaFault::fetch_delay;
    stall.only_delays = stall.only_delays && is_delayed && delay < snapshot.lag_time_max;
  }
  // The cells also show the lag where no record is missing at this moment.
  const auto lags_too = [&stall](const api::ReplicaView& replica) {
    return stall.brokers.contains(replica.broker) && is_awaited(replica);
  };
  for (const Follower& follower : followers_where(snapshot, lags_too)) {
    stalled.insert(follower.partition->id);
    ++stall.followers;
    stall.waits_outside_isr = stall.waits_outside_isr || follower.replica->awaited_outside_isr;
  }
  stall.partitions = static_cast<int>(stalled.size());
  add_producers(stall, stalled, snapshot);
  add_consumers(stall, stalled, snapshot);
  return stall;
}

/// The first fault between the producer and a replica of this partition that it waits for.
Fault fault_on_path(const api::ProducerView& producer, const api::PartitionView& partition, const api::Snapshot& snapshot) {
  Fault fault = link_fault(node(producer.index), node(partition.leader), partition.leader, snapshot);
  if (fault.kind == ReplicaFault::none) fault = broker_fault(partition.leader, snapshot);
  for (const api::ReplicaView& replica : partition.replicas)
    if (fault.kind == ReplicaFault::none && producer.acks == api::Acks::all && replica.in_isr && !replica.leader)
      fault = fault_of({&partition, &replica}, snapshot);
  // A request to a former leader waits at a cut link until it times out.
  for (const api::ReplicaView& replica : partition.replicas) {
    const Fault cut = link_fault(node(producer.index), node(replica.broker), replica.broker, snapshot);
    if (fault.kind == ReplicaFault::none && cut.kind == ReplicaFault::link_cut) fault = cut;
  }
  return fault;
}

}  // namespace

Stall stall_of_producer(const api::Snapshot& snapshot) {
  const auto overdue = [&snapshot](const api::ProducerView& producer) { return time_overdue(producer, snapshot.now); };
  const auto longest = std::ranges::max_element(snapshot.producers, {}, overdue);
  if (longest == snapshot.producers.end() || overdue(*longest) < kLagLimit) return {};
  Stall stall{.producer = &*longest};
  api::for_each_user_partition(snapshot, [&](const api::TopicView& topic, const api::PartitionView& partition) {
    if (stall.fault.kind == ReplicaFault::none && writes_to(*longest, topic, partition))
      stall.fault = fault_on_path(*longest, partition, snapshot);
  });
  stall.producer_is_slow = longest->wait && !longest->wait->is_stall && !longest->wait->obstacle.blocks;
  return stall;
}

bool Fault::was_set_by(const Event& event) const {
  const auto* about = event.knows<fact::Link>();
  if (link != nullptr && link->event == event.seq) return true;
  if (link != nullptr) return about != nullptr && std::minmax(about->from, about->to) == std::minmax(link->from, link->to);
  if (kind == ReplicaFault::none || about != nullptr || event.broker != broker) return false;
  if (kind == ReplicaFault::broker_down) return event.kind == EventKind::broker_state;
  if (kind == ReplicaFault::log_dir_offline) return event.kind == EventKind::log_dir;
  return event.kind == EventKind::network_fault || event.kind == EventKind::replica_fault;
}

Duration time_overdue(const api::ProducerView& producer, Time now) {
  return now - producer.waits_since.value_or(now) - millis(producer.linger_ms);
}

bool is_acknowledged_steadily(const api::ProducerView& producer, Time now) {
  const Duration wait = time_overdue(producer, now);
  if (producer.ack_latency.us == 0 || wait < kLagLimit) return producer.ack_latency.us > 0;
  return now - producer.acked_at.value_or(Time{}) < kLagLimit && wait < producer.ack_latency + kLagLimit;
}

Stall stall_of(const api::Snapshot& snapshot) {
  Stall stall = stall_of_followers(snapshot);
  return stall.exists() ? stall : stall_of_producer(snapshot);
}

const Event* event_of(const Fault& fault, const EventLog& log, const api::Snapshot& snapshot) {
  if (fault.kind == ReplicaFault::none) return nullptr;
  for (std::size_t position = log.position_of(EventSeq{snapshot.events + 1}); position-- > 0;)
    if (fault.was_set_by(log.at(position))) return &log.at(position);
  return nullptr;
}

SoleCopies sole_copies_of(const api::Snapshot& snapshot) {
  const auto fetches_soon = [](const api::ReplicaView& replica) {
    return replica.behind > 0 && replica.status() == api::ReplicaStatus::in_sync;
  };
  SoleCopies copies;
  api::for_each_user_partition(snapshot, [&](const api::TopicView& topic, const api::PartitionView& partition) {
    if (topic.replication_factor < 2 || partition.acked_on_leader_only == 0) return;
    const auto holder = std::ranges::find(partition.replicas, 0, &api::ReplicaView::behind);
    if (holder == partition.replicas.end()) return;
    if (has_online_leader(partition) && any_of(partition.replicas, fetches_soon)) return;
    copies.records += partition.acked_on_leader_only;
    copies.brokers.insert(holder->broker);
  });
  return copies;
}

bool has_recent_error(const api::ProducerView& producer, Time now) {
  return !producer.last_error.empty() && now - producer.last_error_at <= kErrorIsRecent;
}

Slowness slowness_of(const api::Snapshot& snapshot) {
  Slowness slowness;
  const auto copies = followers_where(snapshot, [](const api::ReplicaView& replica) { return replica.adding && !replica.in_isr; });
  slowness.new_replicas = static_cast<int>(copies.size());
  if (!copies.empty()) {
    slowness.new_partition = copies.front().partition;
    slowness.new_replica = copies.front().replica;
  }
  const auto is_slow = [](const api::ReplicaView& replica) {
    return holds_up_commits(replica.status()) || (replica.in_isr && replica.replication.delay.us > 0);
  };
  for (const Follower& follower : followers_where(snapshot, is_slow)) slowness.slow_members.insert(follower.replica->broker);
  for (const api::ProducerView& producer : snapshot.producers)
    if (slowness.failing_producer == nullptr && has_recent_error(producer, snapshot.now)) slowness.failing_producer = &producer;
  const auto lacks_replicas = [](const auto& partition) { return status_of(*partition) >= PartitionStatus::under_replicated; };
  slowness.internal_topic_lacks_replicas =
      any_of(snapshot.topics, [&](const auto& topic) { return topic->internal && any_of(topic->partitions, lacks_replicas); });
  return slowness;
}

}  // namespace hw::explain
