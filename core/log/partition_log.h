// One replica's log of one partition: entries, leader epochs, high watermark, producers' sequence state. A value; copies share
// the entries they have in common. Rules: UnifiedLog, LeaderEpochFileCache and ProducerStateManager of Kafka 4.1.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <vector>

#include "core/base/types.h"
#include "core/log/log_entry.h"
#include "core/log/packed_entries.h"
#include "core/log/packed_list.h"
#include "core/log/producer_states.h"

namespace hw {

struct EpochEntry {
  LeaderEpoch epoch;
  Offset start;
  bool operator==(const EpochEntry&) const = default;
};

/// One file of a log: old records go by whole ones (LogSegment).
struct LogSegment {
  Offset base;
  std::int64_t bytes = 0;
  Time first;   // newest record of its first batch: segment.ms counts from there
  Time newest;  // newest record of all
  bool operator==(const LogSegment&) const = default;
};

/// When a batch begins a new segment: segment.bytes, segment.ms.
struct RollRules {
  std::int64_t bytes = 1073741824, ms = 604800000;
};

/// Where an epoch ends in a log: the answer to "how far do we agree?" (KIP-101).
struct EpochEnd {
  LeaderEpoch epoch{-1};
  Offset end{-1};
};

class PartitionLog {
 public:
  Offset start() const { return start_; }
  Offset end() const { return end_; }
  Offset high_watermark() const { return hw_; }
  /// What its segments hold, also of records below the start (UnifiedLog.size).
  std::int64_t size_bytes() const;
  /// Oldest first; the last one grows. None in a log that was never written to, or of which all was deleted.
  const std::vector<LogSegment>& segments() const { return segments_; }
  bool empty() const { return entries_.empty(); }
  const std::vector<EpochEntry>& epochs() const { return epochs_; }
  LeaderEpoch last_epoch() const { return epochs_.empty() ? kNoEpoch : epochs_.back().epoch; }
  const ProducerStates& producers() const { return producers_; }
  /// Up to here every transaction is decided, and known to be: the high watermark without any (UnifiedLog.lastStableOffset).
  Offset last_stable_offset() const;
  /// Aborted transactions with records in [from, upto): what a read_committed consumer must leave out of what it reads there.
  std::vector<AbortedTransaction> aborted(Offset from, Offset upto) const { return producers_.aborted(from, upto); }

  /// Begins a new leader epoch at the log's end (the leader does so before its first append of that epoch).
  void begin_epoch(LeaderEpoch epoch);
  /// The entry must start at end().
  void append(const LogEntry& entry, const RollRules& roll = {});
  /// Cuts the log so that end() <= to; a batch that straddles `to` goes whole. Returns the records removed.
  std::int64_t truncate_to(Offset to);
  /// Throws everything away and starts at `at`.
  void reset_to(Offset at);
  void set_high_watermark(Offset hw);
  /// Records below `start` are gone; epochs that had only such ones too (LeaderEpochFileCache.truncateFromStart). Segments stay until
  /// delete_segments: a start may lie inside one.
  void set_start(Offset start);
  /// The oldest `count` segments are gone, and the log starts no earlier than what follows them.
  void delete_segments(std::size_t count);
  /// Compaction: each entry that ends at or before `until` holds what left(entry) says: its own batch, one with fewer records, or null where
  /// only the offsets are left. Asked once for each, in order.
  void clean(Offset until, const std::function<BatchRef(const LogEntry&)>& left);
  /// Closed segments that begin before `until` become as few as fit into so many bytes each (Cleaner.groupSegmentsBySize).
  void merge_segments(Offset until, std::int64_t bytes_max);
  /// The first offset that compaction has not looked at (cleaner-offset-checkpoint).
  Offset cleaned() const { return std::max(cleaned_, start_); }
  void set_cleaned(Offset to) { cleaned_ = to; }
  /// Offsets that compaction has left without a record.
  std::int64_t compacted() const { return compacted_; }
  /// Producers whose last record is `age_ms` old are forgotten, unless a transaction of theirs is open.
  void forget_producers(Time now, std::int64_t age_ms) { producers_.forget_idle(now, age_ms); }

  /// Where the largest epoch <= `epoch` ends (LeaderEpochFileCache.endOffsetFor).
  EpochEnd end_of_epoch(LeaderEpoch epoch) const;
  /// The same as Kafka 0.11 and 1.x answered it (KIP-101 without KIP-279): where the first larger epoch begins, also for one that this
  /// log never knew. Its logs may hold an older epoch after a newer one, which the cache of epochs there did not take.
  EpochEnd start_after_epoch(LeaderEpoch epoch) const;
  /// The largest epoch: the last one, but in such a log.
  LeaderEpoch newest_epoch() const;
  /// The epoch under which the record at `offset` was written; -1 outside the log.
  LeaderEpoch epoch_at(Offset offset) const;

  /// Entries from `from` (the one that holds it first), at most about `bytes_max` but at least one, none at or past `limit`.
  void read(Offset from, Offset limit, std::int64_t bytes_max, std::vector<LogEntry>& out) const;
  /// Calls visit(entry) from the entry that holds `from` to the end, in order. The entry and its batch may exist only during the
  /// call, so copy the entry to keep them. The log must not change meanwhile.
  template <class Visit>
  void for_each_from(Offset from, Visit visit) const {
    visit_from(from, [&visit](const LogEntry& entry) {
      visit(entry);
      return true;
    });
  }
  /// The same until visit(entry) says false. True if it went to the end.
  template <class Visit>
  bool visit_from(Offset from, Visit visit) const {
    if (empty()) return true;
    const std::size_t piece = entries_.piece_of(from.v);
    const auto unless_before = [&](const LogEntry& entry) { return entry.end() <= from || visit(entry); };
    return entries_.visit_from(piece, entries_.place_in(piece, from.v), unless_before);
  }
  /// The entry that holds `offset`, if any.
  std::optional<LogEntry> find(Offset offset) const;
  std::size_t entry_count() const;
  /// An earlier copy of this log has the same entries from start() to this offset. Later ones may be the same too. It reads none.
  Offset unchanged_since(const PartitionLog& copy) const;

  /// Whether the batch may be appended, or is there already.
  SequenceCheck check(const RecordBatch& batch, const AppendRules& rules) const { return producers_.check(batch, rules); }

 private:
  void push(LogEntry entry);
  void grow_segment(const LogEntry& entry, const RollRules& roll);
  void shrink_segment(const LogEntry& entry);
  void settle_last_segment();
  void rebuild_producers();
  void count_compacted();

  PackedList<PackedEntries> entries_;
  Offset start_, end_, hw_, cleaned_;
  std::int64_t compacted_ = 0;
  std::vector<LogSegment> segments_;
  std::vector<EpochEntry> epochs_;
  ProducerStates producers_;
};

/// The first offset from which `log` differs from `leader` by (offset, epoch); the smaller end where one is a part of the other. What
/// lies below either log's start was deleted in good order and is no difference.
Offset diverges_at(const PartitionLog& log, const PartitionLog& leader);
/// The first offset from `from` on at which two lists of epochs differ, but at most `limit`.
Offset epochs_agree_until(const std::vector<EpochEntry>& ours, const std::vector<EpochEntry>& theirs, Offset from, Offset limit);

}  // namespace hw
