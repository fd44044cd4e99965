// Finds what each client waits for, and turns long waits into the stalls of its record. It schedules nothing, so it cannot change
// a run.
#pragma once

#include <optional>
#include <vector>

#include "core/cluster/world/client_records.h"

namespace hw::client_waits {

inline constexpr Duration kCheckInterval = millis(250);

struct PartitionWait {
  /// Its key in ClientRecord::gaps.
  TopicPartition key;
  /// When the oldest waiting record was due. While the client is slow, that is before the gap began.
  Time since;
  /// The record's gap, extended to the present.
  ProgressGap gap;
  api::Obstacle obstacle;
};

/// Of a real producer, only the requests that are unanswered or rejected are known.
std::vector<PartitionWait> of(const World& world, ClientIndex client);
/// Returns nothing if no wait is longer than a healthy cluster can take.
std::optional<api::ClientWait> longest(const World& world, ClientIndex client, const std::vector<PartitionWait>& waits);
inline std::optional<api::ClientWait> present(const World& world, ClientIndex client) {
  return longest(world, client, of(world, client));
}
/// What the next record of a simulated producer for that partition would meet.
api::Obstacle obstacle_of(const World& world, const Producer& producer, std::int32_t partition);

/// Runs the checks that are due before that time, and moves the clock to each. No event may be due earlier.
void check_before(World& world, Time until);
/// The client's record, with the time since the last check.
ClientRecord record_now(const World& world, ClientIndex client);

/// The records that a simulated producer has been given, and that are neither acknowledged nor failed.
struct Backlog {
  std::int64_t records = 0;
  /// Those of them for which send() has not returned.
  std::int64_t blocked = 0;
  /// Those of them that are in flight with the producer's previous acks.
  std::int64_t draining = 0;
  /// When send() was called for the oldest of the others.
  std::optional<Time> since;
  /// The longest wait of any record so far, including these.
  Duration longest_wait;
};
Backlog backlog_of(const World& world, const Producer& producer);
/// Records that were sent with acks=0, have reached no broker, and do not count as lost yet. It is 0 until one is overdue.
std::int64_t stuck_in_sockets(const World& world, const Producer& producer);

}  // namespace hw::client_waits
