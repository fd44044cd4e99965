// Counts each producer's acknowledged records that are not replicated yet.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/api/snapshot.h"
#include "core/cluster/world/world.h"

namespace hw::api {

/// The acknowledged records from an offset to the end of a log, by producer. It reads each batch once, because the range can be a
/// whole log and is wanted for every snapshot.
class AckedTail {
 public:
  /// `log` must be the same log as in the call before, or a longer one.
  void count_from(Offset from, const PartitionLog& log, const Ledger& ledger);
  /// Whether a count can change although the log does not, because a response is outstanding.
  bool awaits_responses() const { return !unanswered_.empty(); }
  const std::map<ProducerIndex, std::int64_t>& counts() const { return counts_; }
  /// The total without the records of acks=0, which no broker confirms.
  std::int64_t confirmed() const { return confirmed_; }

 private:
  struct Run {
    Offset end;
    ProducerIndex producer;
    bool confirmed = false;
  };
  struct Batch {
    Offset base;
    std::int64_t id = -1;
  };

  void drop_before(Offset from);
  /// Returns false if the producer has no response for the batch yet.
  bool add(const Batch& batch, const Ledger& ledger);

  Offset from_;
  Offset read_until_;
  /// Adjacent acknowledged records of one producer, by first offset.
  std::map<Offset, Run> runs_;
  std::vector<Batch> unanswered_;
  std::map<ProducerIndex, std::int64_t> counts_;
  std::int64_t confirmed_ = 0;
};

/// It belongs to one SnapshotBuilder, and holds only the partitions whose newest records are not replicated.
class PendingRecords {
 public:
  /// Call it for each partition whose logs or metadata have changed.
  void update(const World& world, Slot slot);
  /// Fills PartitionView::acked_on_leader_only after update(). Returns true if an outstanding response can still change it.
  bool show(const World& world, Slot slot, PartitionView& view);
  /// Fills ProducerView::pending.
  void show(const World& world, std::vector<ProducerView>& producers);
  /// Returns the partitions that need update() again.
  std::vector<Slot> forget();

 private:
  struct Range {
    Offset from;
    /// From then on, replication of the range is overdue. It is kNever for an empty range.
    Time overdue_at = kNever;
    bool changed = true;
    AckedTail acked;

    /// Null if the partition has no leader's log.
    const AckedTail* records(const World& world, Slot slot);
    /// Null while the range is empty or not overdue.
    const AckedTail* overdue_records(const World& world, Slot slot);
  };
  struct Exposed {
    LeaderEpoch epoch;
    Range uncommitted;
    Range on_one_broker;
    Range erased;
  };

  std::map<Slot, Exposed> partitions_;
};

}  // namespace hw::api
