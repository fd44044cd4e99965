// A broker's log directories, replication quotas and network queues. Values; changed by core/cluster/replica and
// core/cluster/world.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/types.h"
#include "core/cluster/model/timer.h"

namespace hw {

/// An entry of log.dirs.
struct LogDir {
  std::string path;
  std::int32_t replicas = 0;
  /// An upper bound of the bytes in use, so that most writes need not add up the logs. It is kept only while there is a capacity.
  std::int64_t used_at_most = 0;
  bool offline = false;
  /// It is offline because it ran out of space.
  bool full = false;
  /// The newest event that took it offline, brought it back or replaced it.
  EventSeq event{0};
};

struct Disks {
  /// Never empty.
  std::vector<LogDir> dirs;
  /// The event that set the capacity.
  EventSeq capacity_event{0};
  /// The time of the oldest failure that the controller has not acknowledged.
  std::optional<Time> unreported_since;
  /// The disks were replaced since the process last ran.
  bool replaced = false;
};

/// The bytes of throttled replicas that a broker has sent or received (KIP-73).
struct ReplicationQuota {
  struct Sample {
    Time start, last;
    std::int64_t bytes = 0;
  };
  /// Oldest first.
  std::vector<Sample> samples;
  /// leader.replication.throttled.rate or follower.replication.throttled.rate, in bytes per second.
  std::optional<std::int64_t> rate;
};

struct ReplicationQuotas {
  ReplicationQuota leader, follower;
  /// Only for FormerRule::throttle_per_second.
  ReplicationQuota::Sample second;
  /// replication.quota.window.num and replication.quota.window.size.seconds.
  std::int64_t windows = 0;
  Duration window;
};

/// The messages that wait for one direction of a broker's limited bandwidth.
struct TransferQueue {
  struct Transfer {
    MessagePlace message;
    std::int64_t bytes = 0;
    /// When its first byte was available.
    Time ready;
    /// A delay that applies after the transfer.
    Duration extra;
  };
  /// The first one is being transferred.
  std::vector<Transfer> waiting;
  std::int64_t bytes = 0;
  /// When the previous transfer ended.
  Time free_since;
};

}  // namespace hw
