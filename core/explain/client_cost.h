// What failures have cost the application, and whether a consumer has all that was written.
#pragma once

#include <set>

#include "core/api/experience.h"
#include "core/api/snapshot.h"

namespace hw::explain {

/// Sums over the producers and groups of the whole run.
struct DeliveryTotals {
  std::int64_t lost = 0;
  std::int64_t duplicated = 0;
  std::int64_t reordered = 0;
  std::int64_t failed = 0;
  std::int64_t processed_twice = 0;
  std::int64_t skipped = 0;
  /// Sent with acks=0, and still held by the network.
  std::int64_t undelivered = 0;
  /// False if a real client's duplicates cannot all be recognized.
  bool is_complete = true;
  bool operator==(const DeliveryTotals&) const = default;
};
DeliveryTotals delivery_totals_of(const api::Snapshot& snapshot);
/// Includes the producers that the snapshot no longer lists.
api::LedgerView records_of_all_producers(const api::Snapshot& snapshot);

/// Each partition counts as stalled only after its own next record has waited, so a new stall looks smaller than it is.
inline bool has_known_extent(const api::StallPeriod& stall) { return !stall.continues || stall.end - stall.start >= secs(4); }

/// How long the producer's oldest record has waited, beyond linger.ms.
Duration time_overdue(const api::ProducerView& producer, Time now);

/// The partitions of __consumer_offsets whose state stalls a consumer.
std::set<TopicPartition> blocking_offsets_partitions(const api::Snapshot& snapshot);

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
