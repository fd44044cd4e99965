// What failures have cost the application, and whether a consumer has all that was written.
#pragma once

#include <optional>
#include <set>

#include "core/api/experience.h"
#include "core/explain/recent_events.h"

namespace hw::explain {

/// Sums over the producers and groups of the whole run.
struct DeliveryTotals {
  std::int64_t lost = 0;
  std::int64_t duplicated = 0;
  std::int64_t failed = 0;
  std::int64_t processed_twice = 0;
  std::int64_t skipped = 0;
  /// Sent with acks=0, and still held by the network.
  std::int64_t undelivered = 0;
  /// False if a real client's duplicates cannot all be recognized.
  bool is_complete = true;
};
DeliveryTotals delivery_totals_of(const api::Snapshot& snapshot);

/// Each partition counts as stalled only after its own next record has waited, so a new stall looks smaller than it is.
inline bool has_known_extent(const api::StallPeriod& stall) { return !stall.continues || stall.end - stall.start >= secs(4); }

/// The worst that the death of one more broker would do, in rising order.
enum class NextFailure : std::uint8_t { unknown, survived, stops_acks_all, loses_quorum, takes_offline, loses_records };

/// An incident that has ended. It points into the snapshot.
struct Aftermath {
  /// Each is null if there was no such stall since the last action.
  const api::StallPeriod* writes = nullptr;
  const api::StallPeriod* reads = nullptr;
  DeliveryTotals totals;
  NextFailure next_failure = NextFailure::unknown;
  /// A killed broker that stopped all writes, also where it only followed.
  BrokerId awaited_follower = kNoBroker;
};
/// Returns nothing while a client waits, or if the last action neither ended a stall nor moved a leader.
std::optional<Aftermath> aftermath_of(const api::Snapshot& snapshot, const RecentEvents& recent);

/// The first consumer that is stalled by its coordinator or __consumer_offsets, which no partition of its topic shows. It may be
/// null.
const api::ConsumerView* consumer_without_coordinator(const api::Snapshot& snapshot);
bool lacks_coordinator(const api::ConsumerView& consumer);
/// The partitions of __consumer_offsets whose state stalls a consumer.
std::set<TopicPartition> blocking_offsets_partitions(const api::Snapshot& snapshot);

/// The name of the first stalled producer, or else consumer. It is empty if none is stalled.
std::string stalled_client(const api::Snapshot& snapshot);

struct ReadProgress {
  enum class Kind : std::uint8_t {
    unknown,
    stalled,
    delayed,
    behind,
    missed_lost,
    skipped,
    complete_while_assigned,
    complete_since_joining,
    complete
  };
  Kind kind = Kind::unknown;
  /// The records that were lost or skipped.
  std::int64_t records = 0;

  bool is_up_to_date() const { return kind >= Kind::missed_lost; }
};
/// Whether a simulated consumer has read every acknowledged record of its partitions. A healthy fetch under way does not count.
ReadProgress read_progress_of(const api::Snapshot& snapshot, const api::ConsumerView& consumer);

}  // namespace hw::explain
