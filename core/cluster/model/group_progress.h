// What the simulated members of a consumer group did with each partition's records: the consumers' half of the delivery report.
// Values. They only observe the run, and core/cluster/clients/consumer_progress.h keeps them.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/types.h"
#include "core/log/partition_log.h"

namespace hw {

/// The offsets from `first` up to, but not including, `end`.
struct OffsetRange {
  Offset first, end;
  std::int64_t size() const { return end - first; }
};

/// A set of offsets. Its size in memory depends on the number of holes, and not on the number of records.
class OffsetRanges {
 public:
  /// Returns how many of the offsets were new.
  std::int64_t add(OffsetRange range);
  void erase_from(Offset first);
  /// The parts of `range` that are in the set, and those that are not.
  std::vector<OffsetRange> within(OffsetRange range) const;
  std::vector<OffsetRange> holes(OffsetRange range) const;
  /// The offset after the highest one, or -1 if the set is empty.
  Offset end() const { return ranges_.empty() ? kNoOffset : ranges_.back().end; }
  const std::vector<OffsetRange>& ranges() const { return ranges_; }

 private:
  /// They are sorted, and no two of them touch.
  std::vector<OffsetRange> ranges_;
};

/// Consecutive offsets that a consumer fetched.
struct RecordRun {
  TopicPartition tp;
  Offset first, end;
  LeaderEpoch epoch{-1};
  /// False for offsets that the application never sees: transaction markers, aborted records and compacted records.
  bool has_records = true;
  bool operator==(const RecordRun&) const = default;
};

struct PartitionProgress {
  /// The group's first position, and the furthest one that it has processed, committed or resumed at.
  Offset start{-1}, frontier{-1};
  /// The offsets that members went through at least once, and at least twice. They include offsets without a record.
  OffsetRanges visited, revisited;
  /// The records among them.
  std::int64_t processed = 0, processed_twice = 0;
  /// Where the visits of each leader epoch began, oldest first. One truncation can remove several epochs.
  std::vector<EpochEntry> epochs;
  /// Visited offsets that hold other records since a truncation, and that a reset has passed. The next visit takes them out of
  /// `visited`.
  OffsetRange passed_after_truncation;
  /// An event has reported the skipped offsets below this one.
  Offset skips_reported{-1};
  /// The event that explains why the next member will not resume where the last one stopped, or 0.
  EventSeq interrupted_by{0};

  /// The first visited offset whose record the leader no longer has, or the end of `visited`. `leader` is null if there is none.
  Offset truncated_from(const PartitionLog* leader) const;
  void visit(const RecordRun& run, const PartitionLog* leader);
  void reach(Offset position);
};

struct GroupProgress {
  std::map<TopicPartition, PartitionProgress> partitions;
  /// A member has used a setting of the poll loop, so `ledger` lists the group without being asked for it.
  bool has_poll_loop = false;
};

}  // namespace hw
