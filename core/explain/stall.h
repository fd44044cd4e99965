// Followers that lag and producers that wait. Neither has an event, so both are read from the snapshot.
#pragma once

#include <set>

#include "core/explain/recent_events.h"

namespace hw::explain {

/// A fault that holds up a follower or a producer. The pointers are into the snapshot.
struct Fault {
  api::ReplicaFault kind = api::ReplicaFault::none;
  /// The broker that has the fault. For a link, it is the follower, or the leader that the producer cannot reach.
  BrokerId broker = kNoBroker;
  Duration delay;
  const api::LinkView* link = nullptr;
  /// A partition whose reassignment competes for the broker's limited bandwidth.
  const api::PartitionView* reassignment = nullptr;

  /// Whether this event set the fault.
  bool was_set_by(const Event& event) const;
};

/// The followers that hold up a high watermark, or else the producer that has waited longest.
struct Stall {
  std::set<BrokerId> brokers;
  int followers = 0;
  int partitions = 0;
  /// The follower that lacks the most records.
  const api::PartitionView* partition = nullptr;
  const api::ReplicaView* replica = nullptr;
  const api::ProducerView* producer = nullptr;
  Fault fault;

  /// The follower fetches often enough to stay in the ISR, so records are committed late rather than not at all.
  bool only_delays = false;
  /// One of the followers is not in the ISR.
  bool waits_outside_isr = false;
  /// The producer is only delayed, so its record has no stall.
  bool producer_is_slow = false;
  bool acks_all_waits = false;
  /// A write waits for longer than the two fetches that commit it, because earlier requests are ahead of it.
  bool acks_all_queues = false;
  bool acks_all_timed_out = false;
  bool acks_1_continues = false;
  bool consumers_wait = false;
  /// Those clients also use partitions that are not stalled.
  bool other_partitions_continue = false;

  bool exists() const { return replica != nullptr || producer != nullptr; }
};

/// Whether the producer's ack latency describes the present.
bool is_acknowledged_steadily(const api::ProducerView& producer, Time now);

Stall stall_of(const api::Snapshot& snapshot);
/// The producer that has waited longest, also where a follower is the cause.
Stall stall_of_producer(const api::Snapshot& snapshot);
/// Returns null if the log does not have the event that set the fault.
const Event* event_of(const Fault& fault, const EventLog& log, const api::Snapshot& snapshot);

/// Acknowledged records that exist on one broker, because its followers lag or are out of the ISR.
struct SoleCopies {
  std::int64_t records = 0;
  std::set<BrokerId> brokers;
};

SoleCopies sole_copies_of(const api::Snapshot& snapshot);

/// What is slow or failing although no ISR lacks a member. If nothing is set, all replicas are in sync.
struct Slowness {
  int new_replicas = 0;
  /// The first of the replicas that a reassignment is copying.
  const api::PartitionView* new_partition = nullptr;
  const api::ReplicaView* new_replica = nullptr;
  /// ISR members that are offline or that a fault delays, even if they have every record at this moment.
  std::set<BrokerId> slow_members;
  const api::ProducerView* failing_producer = nullptr;
  bool internal_topic_lacks_replicas = false;
};

Slowness slowness_of(const api::Snapshot& snapshot);
bool has_recent_error(const api::ProducerView& producer, Time now);

/// How long the producer's oldest record has waited, beyond linger.ms.
Duration time_overdue(const api::ProducerView& producer, Time now);

}  // namespace hw::explain
