// The way of records through one partition: what holds them at its gate, what each replica has, and who reads them.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "core/api/snapshot.h"
#include "core/explain/log_landmarks.h"

namespace hw::explain {

/// The step of the one record that is followed, or null.
const api::Caption* followed_record(const api::Snapshot& snapshot);

/// Whether the high watermark waits for a replica, for a leader, or for the ISR to reach min ISR.
bool commits_wait(const api::PartitionView& partition);

/// The acknowledged records of the partition that no leader has now.
std::int64_t lost_records(const api::Snapshot& snapshot, TopicPartition partition);

/// What is between a producer and a partition.
struct Gate {
  /// It can be known while the gate is open: min ISR does not stop a producer with acks=1.
  api::Obstacle obstacle;
  bool is_closed = false;
  /// The producer writes to this partition.
  bool is_used = false;
  /// Records without an outcome. The few milliseconds of a healthy write do not count.
  std::int64_t waiting = 0;
  /// The partition whose earlier request holds up the connection, if this one has no obstacle of its own.
  TopicPartition behind;
  /// The broker that a simulated producer takes for the leader, if another one leads.
  BrokerId wrong_leader = kNoBroker;
};

/// Without a producer, the gate is that of a write with acks=all.
Gate gate_of(const api::Snapshot& snapshot, const api::PartitionView& partition, const api::ProducerView* producer);

/// A replica's records by their state, and those that it lacks.
struct LogCounts {
  std::int64_t committed = 0;
  std::int64_t uncommitted = 0;
  /// The high watermark is not known.
  std::int64_t unknown = 0;
  std::int64_t missing = 0;
  /// The leader does not have them. `lost` were acknowledged or sent with acks=0, and `divergent` are the others.
  std::int64_t lost = 0;
  std::int64_t divergent = 0;
  /// Those of `uncommitted` that no other broker has, unless a follower is about to fetch them.
  std::int64_t alone = 0;
};

LogCounts log_counts_of(const api::Snapshot& snapshot, const api::PartitionView& partition, const api::ReplicaView& replica,
                        const api::LogLandmarks& landmarks);

/// The part of all user records that is in the partitions which this broker leads now. It is not set without records.
std::optional<double> share_of_writes(const api::Snapshot& snapshot, BrokerId broker);

/// Whether the topic's producers use so few keys that each can have a mark of its own.
bool has_few_keys(const api::Snapshot& snapshot, const api::TopicView& topic);

/// How a group reads a partition.
struct Reading {
  /// A killed member owns the partition until its session ends. It is -1 while nobody does.
  ConsumerIndex owner{-1};
  /// Committed records that the group has not processed. A healthy fetch under way does not count.
  std::int64_t unread = 0;
  /// The brokers do not see what a real client has processed, so `unread` counts from its committed offset.
  bool is_from_commit = false;
  /// The owner runs, and nothing stalls it on this partition.
  bool flows = false;
  /// The broker that the owner takes for the leader, if that stalls it.
  BrokerId wrong_leader = kNoBroker;

  /// A real member always has some records beyond its last commit, which it may well have read.
  std::int64_t piled_up() const { return is_from_commit && owner.v >= 0 ? 0 : unread; }
};

/// The members of a share group own no partition, so it has no readings.
std::map<TopicPartition, Reading> readings_of(const api::Snapshot& snapshot, const std::string& group);

/// Whether the group depends on its coordinator now: it rebalances, a member's session runs out, or that broker is not up.
bool needs_coordinator(const api::Snapshot& snapshot, const api::GroupView& group);

}  // namespace hw::explain
