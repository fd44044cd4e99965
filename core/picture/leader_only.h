// Counts the acknowledged records of a partition that only its leader has. Core thread.
#pragma once

#include "core/api/snapshot.h"
#include "core/cluster/world/world.h"

namespace hw::api {

/// It remembers its count, because a leader that is alone for an hour has too many batches to visit for each snapshot.
class LeaderOnlyCount {
 public:
  /// Sets PartitionView::acked_on_leader_only from the view's replicas. Returns true if a batch may still be acknowledged.
  bool fill(const World& world, Slot slot, PartitionView& view);

 private:
  /// The log that was counted. The count starts again when any of this changes.
  struct CountedLog {
    BrokerId broker = kNoBroker;
    LeaderEpoch epoch;
    Offset start;
    std::int64_t compacted = 0;
    bool operator==(const CountedLog&) const = default;
  };

  CountedLog log_;
  /// Every batch from `from_` up to `decided_` has its response, and `acked_` of their records were acknowledged.
  Offset from_;
  Offset decided_;
  std::int64_t acked_ = 0;
};

}  // namespace hw::api
