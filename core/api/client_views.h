// The parts of a snapshot that say what a client waits for and which of its records are at risk. Only a simulation has them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/client_wait.h"
#include "core/api/snapshot.h"

namespace hw::api {

/// A healthy cluster responds to a write well within this time.
inline constexpr Duration kUsualWait = secs(1);
/// The limit of the producer setting `value`.
inline constexpr std::size_t kValueBytesMax = 1024;

/// Records of a producer that are not safe yet. The few milliseconds that healthy replication takes do not count.
struct PendingRecordsView {
  /// Acknowledged records at or above the high watermark. The three acked counts include records that were sent with acks=0.
  std::int64_t acked_uncommitted = 0;
  /// Acknowledged records that only one broker has, whether or not they are committed.
  std::int64_t acked_on_one_broker = 0;
  /// Records that are in either of the two counts above, or that a power loss has erased from every eligible replica.
  std::int64_t acked_at_risk = 0;
  /// Records that a leader has appended and not acknowledged.
  std::int64_t in_log = 0;
};

/// The record of a `produce` command with count=1.
struct SentRecordView {
  /// It is -1 until the producer has chosen a partition.
  PartitionIndex partition{-1};
  std::optional<std::string> key;
  /// It is set only if the user gave the value.
  std::optional<std::string> value;
};

/// A group member whose process has ended without leaving the group.
struct LingeringMemberView {
  /// The coordinator removes the member then. It is not set while a rebalance keeps the session alive.
  std::optional<Time> session_ends;
  Duration session_timeout;
  bool killed = false;
  /// The event that ended its process. A real client has none.
  EventSeq event;
  bool is_static = false;
  /// What the coordinator has assigned to it. Only `partition` and `name` are set.
  std::vector<AssignedPartition> partitions;
};

/// Partitions in which a consumer has read every committed record, while newer records wait above the high watermark.
struct StalledReadsView {
  std::vector<AssignedPartition> partitions;
  std::int64_t uncommitted = 0;
  /// The count omits partitions whose leader is down.
  bool is_lower_bound = false;
};

}  // namespace hw::api
