// What a producer or consumer waits for. core/cluster/top/client_waits.h decides it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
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
  /// The events behind it. They are known only in a snapshot and in the reasons of a stall.
  std::vector<EventSeq> causes;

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

/// A client's present wait for one partition. The partition is not set if the client waits as a whole.
struct WaitView {
  TopicPartition partition;
  Time since;
  /// Of many waits with a similar obstacle, only the first few have its causes.
  Obstacle obstacle;
  bool is_stall = false;
  /// The records that have failed during this wait.
  std::int64_t failed = 0;
};

inline constexpr std::size_t kWiresMax = 200;

/// Where a client sends its requests for one partition, and what waits there.
struct WireView {
  TopicPartition partition;
  /// The broker in a simulated client's metadata, or the one that got a real client's newest request. -1 if there is none.
  BrokerId broker = kNoBroker;
  /// A simulated producer's records that have no outcome yet, whether or not they were sent.
  std::int64_t waiting = 0;
  /// When the oldest of them was offered.
  Time since;
  /// A broker handles one request of a connection at a time. This is the partition whose earlier request holds up these records.
  TopicPartition behind;
  bool operator==(const WireView&) const = default;
};

/// What the brokers know of a real client, beyond the fields that it shares with a simulated one.
struct RealClientView {
  /// It has no connection because a broker ended it. Nobody knows whether its process still runs.
  bool is_cut_off = false;
  /// The id that the coordinator has for this member of a group.
  std::string member;
  /// Other members have the same client id. A fetch names no member, so the records that each has read are unknown.
  bool shares_client_id = false;
  /// Records whose newest attempt was rejected or got no response. The producer may still retry them.
  std::int64_t unacknowledged = 0;
  /// The producer's clock differs from the cluster's, so its latency omits the shortest time that a record spent in the client.
  bool latency_is_lower_bound = false;
  /// What would block its next write to a partition that it has used lately. Nobody knows whether it has one.
  Obstacle blocker;
};

/// What a client's record says about the present. Every claim about a client comes from this.
struct ClientRecordView {
  std::vector<WaitView> waits;
  /// They are sorted by partition. A client with more than kWiresMax partitions has none.
  std::vector<WireView> wires;
  /// The causes of its present stall so far. They may have ended.
  std::vector<EventSeq> stall_causes;
  /// The recent mean time to an acknowledgement, or the age of the oldest record that it has read lately. It is zero if there
  /// were no records, or if they had waited in a stall.
  Duration latency;
  /// The faults on the path of those records.
  std::vector<EventSeq> latency_causes;
  /// Its newest acknowledgement or read.
  std::optional<Time> progressed_at;
  EventSeq error_event{0};
  /// The partitions to which a producer has written, in the order of their first records. It may be null.
  std::shared_ptr<const std::vector<PartitionIndex>> written;
  RealClientView real;
};

/// A short clause, such as "the high watermark does not advance: follower 2 is behind".
Text obstacle_text(const Obstacle& obstacle);

}  // namespace hw::api
