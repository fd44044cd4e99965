// The parts of a snapshot that show slow consumers, log directories and injected faults. Plain data.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/text.h"
#include "core/base/types.h"

namespace hw::api {

struct LogDirView {
  std::string path;
  std::int64_t used_bytes = 0;
  /// Zero means unlimited.
  std::int64_t capacity_bytes = 0;
  std::int32_t replicas = 0;
  bool offline = false;
  /// It is offline because it ran out of space.
  bool full = false;
  bool operator==(const LogDirView&) const = default;
};

/// What a group's simulated members did with the records. Each field counts records.
struct ProcessingView {
  std::int64_t processed_once = 0;
  /// Processed two or more times.
  std::int64_t processed_twice = 0;
  /// The group moved past them without processing them.
  std::int64_t skipped = 0;
};

/// What the brokers see of a group's real members.
struct GroupTrafficView {
  /// False if fetches cannot be attributed to the group. The next three counts of offsets then mean nothing.
  bool fetches_known = false;
  std::int64_t fetched = 0;
  std::int64_t fetched_again = 0;
  std::int64_t skipped_unfetched = 0;
  std::int64_t commits = 0;
  std::int64_t rejected_commits = 0;
  std::int64_t rebalances = 0;
  std::int64_t rebalances_without_progress = 0;
  /// The member that left or was removed last, with the reason. It is empty if there was none.
  Text last_departure;
};

/// The poll loop of a simulated member of a consumer group.
struct PollLoopView {
  /// work.ms, the time that one record takes.
  Duration work;
  std::int32_t max_poll_records = 0;
  Duration max_poll_interval;
  /// The member exceeded its poll interval and has not rejoined yet.
  bool overran = false;
  /// "before" or "after", as the `commit` setting has it. It is empty for automatic commits.
  std::string commit;
};

/// A partition of a topic that a consumer group subscribes to.
struct GroupPartitionView {
  TopicPartition partition;
  std::string name;
  /// The consumer that has it now, or -1 while nobody reads it.
  ConsumerIndex owner{-1};
  /// The high watermark minus the offset of the next record that the group will process.
  std::int64_t lag = 0;
  /// Estimates from the recent rates. At most one is set.
  std::optional<Time> lag_clears_at, retention_overtakes_at;
  /// The offset of the poison record that blocks the partition.
  std::optional<Offset> blocked_at;
  /// The offset that the group committed, and the offset of the next record that it will process. -1 means unknown.
  Offset group_offset{-1}, next{-1};
  /// The stopped consumer that still owns the partition until its session ends, or -1.
  ConsumerIndex absent_owner{-1};
  /// The offsets that simulated members have moved past without processing them, as first and end.
  std::vector<std::pair<Offset, Offset>> skipped;
};

struct InjectionView {
  std::int64_t id = 0;
  /// The `inject` command that added the rule.
  std::string command;
  /// Its client filter, or empty.
  std::string client;
  std::int64_t hits = 0;
  /// False after its count is used up.
  bool active = true;
};

}  // namespace hw::api
