// The requests that `verify` sends as a client of its own: the records of `--feed`, and the removal of a killed application's
// group members. They enter the cluster as real requests do, so a saved session has them. Core thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/engine/engine.h"
#include "core/verify/stored_records.h"

namespace hw::verify {

/// A connection without a socket. Its responses are discarded, and its users look at the cluster instead.
class OwnConnection {
 public:
  /// A new connection replaces one that is to another broker, or that still waits for a response.
  void send(engine::Engine& engine, BrokerId broker, wire::Request request);

 private:
  std::int32_t id_ = 0;
};

/// Writes each record exactly once, whatever fails.
class Feed {
 public:
  /// The topic exists. The records go to its partitions in turn.
  Feed(const World& world, const std::string& topic, std::vector<StoredRecord> records);

  /// Lets the first `count` records be written.
  void release(std::size_t count) { released_ = std::max(released_, std::min(count, records_.size())); }
  void step(engine::Engine& engine);

  /// A record has its offset once it is committed.
  const std::vector<StoredRecord>& records() const { return records_; }
  bool is_complete() const;
  bool has_written_released() const;
  /// How many of the topic's partitions the application has asked for.
  std::size_t partitions_fetched(const World& world) const;
  std::size_t partition_count() const { return lanes_.size(); }
  /// The records so far that the application has not fetched, and those that it has not committed.
  std::int64_t unfetched(const World& world) const;
  std::int64_t uncommitted(const World& world) const;

 private:
  /// The records of one partition.
  struct Lane {
    TopicPartition tp;
    std::vector<std::size_t> records;
    std::size_t committed = 0;
    /// The size of the batch that follows the committed records, or 0.
    std::size_t in_flight = 0;
    std::int64_t created_ms = 0;
    Time sent_at;
    Offset searched;
    OwnConnection connection;
  };

  void find_committed(const PartitionLog& log, Lane& lane);
  void send_batch(engine::Engine& engine, Lane& lane);
  std::int64_t records_from(const Lane& lane, Offset offset) const;

  std::string topic_;
  std::vector<StoredRecord> records_;
  std::vector<Lane> lanes_;
  std::size_t released_ = 0;
};

/// A killed process stays in its group until its session times out, by default for 45 s. This removes it at once.
class DeadMembers {
 public:
  /// The process of every member so far has ended.
  void mark_all() { dead_ = seen_; }
  /// Returns whether a group still has a dead member.
  bool step(engine::Engine& engine);

 private:
  /// A group and a member id.
  std::set<std::pair<std::string, std::string>> seen_, dead_;
  Time next_attempt_;
  OwnConnection connection_;
};

/// The highest offset that one of the application's groups has committed, or -1.
Offset committed_offset(const World& world, TopicPartition tp);

}  // namespace hw::verify
