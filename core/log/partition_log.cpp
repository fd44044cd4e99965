#include "core/log/partition_log.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/check.h"

namespace hw {

void PartitionLog::begin_epoch(LeaderEpoch epoch) {
  if (!epochs_.empty() && epochs_.back().epoch == epoch) return;
  // An epoch that got no record leaves no trace: the next one starts at the same offset (LeaderEpochFileCache.assign).
  while (!epochs_.empty() && epochs_.back().start >= end_) epochs_.pop_back();
  epochs_.push_back(EpochEntry{epoch, end_});
}

std::int64_t PartitionLog::size_bytes() const {
  std::int64_t bytes = 0;
  for (const LogSegment& s : segments_) bytes += s.bytes;
  return bytes;
}

void PartitionLog::append(const LogEntry& entry, const RollRules& roll) {
  HW_CHECK(entry.base == end_, "a log has no gaps");
  // With records, epochs fall only where KIP-279 is not known; the fetcher checks that.
  begin_epoch(entry.epoch);
  grow_segment(entry, roll);
  push(entry);
  producers_.remember(entry);
  compacted_ += entry.batch->count - entry.batch->records();
}

namespace {

// Records without a time are as old as their append: Kafka goes by the file's own time then.
Time time_of(const LogEntry& entry) {
  const Time newest = entry.batch->newest_record();
  return newest == kNoTime ? entry.appended : newest;
}

}  // namespace

// LogSegment.shouldRoll.
void PartitionLog::grow_segment(const LogEntry& entry, const RollRules& roll) {
  const Time newest = time_of(entry);
  const std::int64_t bytes = entry.batch->stored_bytes();
  if (segments_.empty() || segments_.back().bytes + bytes > roll.bytes || (newest - segments_.back().first).ms() > roll.ms)
    segments_.push_back({entry.base, 0, newest, newest});
  LogSegment& last = segments_.back();
  last.bytes += bytes;
  last.newest = std::max(last.newest, newest);
}

// The entry at the log's end goes.
void PartitionLog::shrink_segment(const LogEntry& entry) {
  while (segments_.back().base > entry.base) segments_.pop_back();
  segments_.back().bytes -= entry.batch->stored_bytes();
}

void PartitionLog::settle_last_segment() {
  while (!segments_.empty() && segments_.back().base >= end_) segments_.pop_back();
  if (segments_.empty()) return;
  LogSegment& last = segments_.back();
  last.newest = last.first;
  for_each_from(last.base, [&last](const LogEntry& entry) { last.newest = std::max(last.newest, time_of(entry)); });
}

void PartitionLog::push(LogEntry entry) {
  end_ = entry.end();
  entries_.push_back(std::move(entry));
}

std::int64_t PartitionLog::truncate_to(Offset to) {
  if (to >= end_) {
    // An epoch that began here and got no record may conflict with the leader's (UnifiedLog.truncateTo).
    while (!epochs_.empty() && epochs_.back().start >= to) epochs_.pop_back();
    return 0;
  }
  const Offset before = end_;
  if (to <= start_) {
    std::int64_t removed = before - start_;
    reset_to(to);
    return removed;
  }
  while (!empty() && entries_.last_item(entries_.pieces() - 1).end() > to) {
    std::vector<LogEntry>& last = entries_.edit(entries_.pieces() - 1);
    for (; !last.empty() && last.back().end() > to; last.pop_back()) {
      shrink_segment(last.back());
      end_ = last.back().base;
    }
    if (last.empty()) entries_.erase_pieces(entries_.pieces() - 1);
  }
  // A batch that straddles the log's start goes whole as well.
  if (empty() || end_ < start_) end_ = start_;
  settle_last_segment();
  while (!epochs_.empty() && epochs_.back().start >= end_) epochs_.pop_back();
  if (hw_ > end_) hw_ = end_;
  cleaned_ = std::min(cleaned_, end_);
  if (compacted_ > 0) count_compacted();
  rebuild_producers();
  return before - end_;
}

void PartitionLog::reset_to(Offset at) {
  entries_.clear();
  epochs_.clear();
  producers_.clear();
  segments_.clear();
  start_ = end_ = at;
  hw_ = cleaned_ = at;
  compacted_ = 0;
}

void PartitionLog::rebuild_producers() {
  if (producers_.empty()) return;
  const ProducerStates before = std::exchange(producers_, ProducerStates{});
  for_each_from(start_, [this](const LogEntry& entry) { producers_.remember(entry); });
  producers_.keep_from(before, end_);
  producers_.committed(hw_);
}

void PartitionLog::set_high_watermark(Offset hw) {
  const bool fell = hw < hw_;
  hw_ = std::clamp(hw, start_, end_);
  if (!producers_.transactional()) return;
  // After a crash less is known to be committed than was: transactions may be undecided again.
  if (fell)
    rebuild_producers();
  else
    producers_.committed(hw_);
}

Offset PartitionLog::last_stable_offset() const {
  const std::optional<Offset> unstable = producers_.first_unstable();
  return unstable ? std::clamp(*unstable, start_, hw_) : hw_;
}

void PartitionLog::set_start(Offset start) {
  if (start <= start_) return;
  start_ = start;
  if (end_ < start_) return reset_to(start);
  if (hw_ < start_) hw_ = start_;
  producers_.committed(hw_);
  producers_.start_moved(start_);
  std::size_t gone = 0;
  while (gone < entries_.pieces() && entries_.last_item(gone).end() <= start) ++gone;
  entries_.erase_pieces(0, gone);
  if (compacted_ > 0) count_compacted();
  // The epoch that covers the new start begins there now.
  auto after = std::upper_bound(epochs_.begin(), epochs_.end(), start, [](Offset o, const EpochEntry& x) { return o < x.start; });
  if (after == epochs_.begin()) return;
  std::prev(after)->start = start;
  epochs_.erase(epochs_.begin(), std::prev(after));
}

void PartitionLog::delete_segments(std::size_t count) {
  if (count == 0) return;
  const Offset next = count < segments_.size() ? segments_[count].base : end_;
  segments_.erase(segments_.begin(), segments_.begin() + static_cast<std::ptrdiff_t>(count));
  set_start(next);
}

namespace {

constexpr std::int32_t kHollowBytes = 61;  // a batch v2 without records

LogEntry hollow(const LogEntry& like, Offset base, std::int64_t count) {
  auto batch = std::make_shared<RecordBatch>();
  batch->count = static_cast<std::int32_t>(count);
  batch->size_bytes = kHollowBytes;
  batch->hollow = true;
  batch->created = time_of(like);
  return {base, like.epoch, like.appended, std::move(batch)};
}

}  // namespace

void PartitionLog::clean(Offset until, const std::function<BatchRef(const LogEntry&)>& left) {
  std::vector<LogEntry> kept;
  std::optional<LogEntry> gap;  // the first of entries without a batch that follow each other
  Offset gap_end;
  std::size_t segment = 0;
  const auto close = [&] {
    if (gap) kept.push_back(hollow(*gap, gap->base, gap_end - gap->base));
    gap.reset();
  };
  // The oldest entries seldom change again. They stay in their pieces, which checkpoints share, unless some lie below the start.
  bool is_unchanged = !empty() && entries_.item(0, 0).end() > start_;
  std::size_t unchanged = 0;
  std::int64_t compacted = 0;
  for_each_from(start_, [&](const LogEntry& entry) {
    BatchRef now = left(entry);
    if (entry.end() > until) now = entry.batch;
    compacted += entry.batch->count - (now == nullptr ? 0 : now->records());
    is_unchanged = is_unchanged && now == entry.batch;
    if (is_unchanged) return void(++unchanged);
    while (segment + 1 < segments_.size() && segments_[segment + 1].base <= entry.base) {
      close();
      ++segment;
    }
    segments_[segment].bytes += (now == nullptr ? 0 : now->stored_bytes()) - entry.batch->stored_bytes();
    if (gap && (now != nullptr || gap->epoch != entry.epoch || entry.end() - gap->base > INT32_MAX)) close();
    if (now != nullptr) return kept.push_back({entry.base, entry.epoch, entry.appended, std::move(now)});
    if (!gap) gap = entry;
    gap_end = entry.end();
  });
  close();
  const std::size_t pieces = (unchanged + PackedEntries::kItems - 1) / PackedEntries::kItems;
  entries_.erase_pieces(pieces, entries_.pieces() - pieces);
  if (const std::size_t rest = unchanged % PackedEntries::kItems; rest > 0) entries_.edit(pieces - 1).resize(rest);
  for (LogEntry& entry : kept) push(std::move(entry));
  compacted_ = compacted;
}

void PartitionLog::merge_segments(Offset until, std::int64_t bytes_max) {
  std::vector<LogSegment> merged;
  for (std::size_t i = 0; i < segments_.size(); ++i) {
    const LogSegment& next = segments_[i];
    const bool closed = i + 1 < segments_.size() && segments_[i + 1].base <= until;
    if (!closed || merged.empty() || merged.back().bytes + next.bytes > bytes_max) {
      merged.push_back(next);
      continue;
    }
    merged.back().bytes += next.bytes;
    merged.back().newest = std::max(merged.back().newest, next.newest);
  }
  segments_ = std::move(merged);
}

void PartitionLog::count_compacted() {
  compacted_ = 0;
  for_each_from(start_, [this](const LogEntry& entry) { compacted_ += entry.batch->count - entry.batch->records(); });
}

EpochEnd PartitionLog::end_of_epoch(LeaderEpoch epoch) const {
  if (epochs_.empty() || epoch.v < 0) return {};
  auto after = std::upper_bound(epochs_.begin(), epochs_.end(), epoch, [](LeaderEpoch e, const EpochEntry& x) { return e < x.epoch; });
  if (after == epochs_.begin()) return EpochEnd{epoch, epochs_.front().start};
  if (after != epochs_.end()) return EpochEnd{std::prev(after)->epoch, after->start};
  // An epoch newer than any of ours is unknown to this log.
  return epochs_.back().epoch == epoch ? EpochEnd{epoch, end_} : EpochEnd{};
}

EpochEnd PartitionLog::start_after_epoch(LeaderEpoch epoch) const {
  if (epochs_.empty() || epoch < epochs_.front().epoch) return {};
  if (epoch == newest_epoch()) return EpochEnd{epoch, end_};
  for (const EpochEntry& e : epochs_)
    if (e.epoch > epoch) return EpochEnd{epoch, e.start};
  return {};
}

LeaderEpoch PartitionLog::newest_epoch() const {
  LeaderEpoch newest = kNoEpoch;
  for (const EpochEntry& e : epochs_) newest = std::max(newest, e.epoch);
  return newest;
}

LeaderEpoch PartitionLog::epoch_at(Offset offset) const {
  if (offset >= end_ || offset < start_) return kNoEpoch;
  auto after = std::upper_bound(epochs_.begin(), epochs_.end(), offset, [](Offset o, const EpochEntry& x) { return o < x.start; });
  return after == epochs_.begin() ? kNoEpoch : std::prev(after)->epoch;
}

void PartitionLog::read(Offset from, Offset limit, std::int64_t bytes_max, std::vector<LogEntry>& out) const {
  if (from >= limit) return;  // most partitions of most fetches
  std::int64_t bytes = 0;
  visit_from(from, [&](const LogEntry& entry) {
    if (entry.end() > limit || (!out.empty() && bytes + entry.batch->size_bytes > bytes_max)) return false;
    bytes += entry.batch->size_bytes;
    // Logs were cleaned at other moments: who has the first part of a gap is to get just the rest.
    out.push_back(entry.batch->hollow && entry.base < from ? hollow(entry, from, entry.end() - from) : entry);
    return true;
  });
}

std::optional<LogEntry> PartitionLog::find(Offset offset) const {
  if (offset < start_ || offset >= end_ || empty()) return std::nullopt;
  const std::size_t piece = entries_.piece_of(offset.v);
  LogEntry entry = entries_.item(piece, entries_.place_in(piece, offset.v));
  if (offset < entry.base || offset >= entry.end()) return std::nullopt;
  return entry;
}

Offset PartitionLog::unchanged_since(const PartitionLog& copy) const {
  const std::size_t shared = start_ < copy.start_ ? 0 : entries_.pieces_shared_with(copy.entries_);
  return shared == 0 ? start_ : std::max(start_, entries_.last_item(shared - 1).end());
}

std::size_t PartitionLog::entry_count() const {
  std::size_t n = 0;
  for (std::size_t piece = 0; piece < entries_.pieces(); ++piece) n += entries_.size_of(piece);
  return n;
}

namespace {

// The epochs of the records from there on; the first one as if it began there.
std::vector<EpochEntry> epochs_from(const std::vector<EpochEntry>& epochs, Offset from) {
  std::vector<EpochEntry> out;
  for (const EpochEntry& e : epochs) {
    if (e.start <= from) out.clear();
    out.push_back({e.epoch, std::max(e.start, from)});
  }
  return out;
}

}  // namespace

Offset diverges_at(const PartitionLog& log, const PartitionLog& leader) {
  const Offset from = std::max(log.start(), leader.start());
  return epochs_agree_until(log.epochs(), leader.epochs(), from, std::min(log.end(), leader.end()));
}

Offset epochs_agree_until(const std::vector<EpochEntry>& ours, const std::vector<EpochEntry>& theirs, Offset from, Offset limit) {
  Offset common = limit;
  const std::vector<EpochEntry> a = epochs_from(ours, from), b = epochs_from(theirs, from);
  for (std::size_t i = 0; i < std::max(a.size(), b.size()); ++i) {
    if (i < a.size() && i < b.size() && a[i] == b[i]) continue;
    // Here the two part, or one of them goes on under an epoch that the other has not.
    if (i < a.size()) common = std::min(common, a[i].start);
    if (i < b.size()) common = std::min(common, b[i].start);
    break;
  }
  return common;
}

}  // namespace hw
