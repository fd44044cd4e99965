// What a producer or consumer waits for. core/cluster/top/client_waits.h decides it.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/text.h"
#include "core/base/types.h"

namespace hw::api {

enum class StallReason : std::uint8_t {
  /// Nothing that the simulation can name is in the way.
  unknown,
  /// The client does not know its topic or partition.
  metadata,
  no_topic,
  no_leader,
  /// The leader is down, paused or has lost its log directory.
  dead_leader,
  /// The client still uses a former leader.
  stale_leader,
  slow_leader,
  link,
  follower,
  min_isr,
  high_watermark,
  /// A broker handles one request of a connection at a time.
  earlier_request,
  rejected,
  coordinator,
  offsets_topic,
  quorum,
  rebalance,
  /// No running member of the group has the partition.
  unowned,
  open_transaction,
  poison_record
};

struct Obstacle {
  StallReason reason = StallReason::unknown;
  /// What lies behind the reason, such as the follower behind a high watermark. Otherwise it equals the reason.
  StallReason detail = StallReason::unknown;
  /// The partition that `detail` is about. It can be another one than the client waits for.
  TopicPartition partition;
  /// The broker that the client takes for that partition's leader.
  BrokerId leader = kNoBroker;
  /// The brokers that `detail` names.
  std::vector<BrokerId> brokers;
  /// False if it only delays the client.
  bool blocks = false;

  bool is_known() const { return reason != StallReason::unknown; }
};

/// A client's longest present wait. A stall takes precedence over a delay.
struct ClientWait {
  TopicPartition partition;
  Time since;
  Obstacle obstacle;
  /// The brokers of all its waits with the same detail, sorted.
  std::vector<BrokerId> brokers;
  /// False while the client is only slow, or the wait is still short.
  bool is_stall = false;
  /// The start of the client's stall. It precedes `since` if the stall began on a partition that has recovered.
  Time stalled_since;
  /// An earlier part of that stall had another obstacle.
  bool had_other_reason = false;
  /// A consumer has read records during that stall, so it did not begin on all its partitions.
  bool is_partial = false;
};

/// A short clause, such as "the high watermark does not advance: follower 2 is behind".
Text obstacle_text(const Obstacle& obstacle);

}  // namespace hw::api
