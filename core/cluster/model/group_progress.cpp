#include "core/cluster/model/group_progress.h"

#include <algorithm>

namespace hw {

std::int64_t OffsetRanges::add(OffsetRange range) {
  if (range.size() <= 0) return 0;
  if (range.first == end()) {
    ranges_.back().end = range.end;
    return range.size();
  }
  const auto first = std::partition_point(ranges_.begin(), ranges_.end(), [&](OffsetRange r) { return r.end < range.first; });
  auto last = first;
  std::int64_t known = 0;
  for (; last != ranges_.end() && last->first <= range.end; ++last) {
    known += last->size();
    range = {std::min(range.first, last->first), std::max(range.end, last->end)};
  }
  ranges_.insert(ranges_.erase(first, last), range);
  return range.size() - known;
}

void OffsetRanges::erase_from(Offset first) {
  std::erase_if(ranges_, [first](OffsetRange r) { return r.first >= first; });
  if (end() > first) ranges_.back().end = first;
}

std::vector<OffsetRange> OffsetRanges::within(OffsetRange range) const {
  std::vector<OffsetRange> out;
  if (range.size() <= 0) return out;
  auto it = std::partition_point(ranges_.begin(), ranges_.end(), [&](OffsetRange r) { return r.end <= range.first; });
  for (; it != ranges_.end() && it->first < range.end; ++it)
    out.push_back({std::max(it->first, range.first), std::min(it->end, range.end)});
  return out;
}

std::vector<OffsetRange> OffsetRanges::holes(OffsetRange range) const {
  std::vector<OffsetRange> out;
  Offset next = range.first;
  for (const OffsetRange present : within(range)) {
    if (next < present.first) out.push_back({next, present.first});
    next = present.end;
  }
  if (next < range.end) out.push_back({next, range.end});
  return out;
}

Offset PartitionProgress::truncated_from(const PartitionLog* leader) const {
  Offset from = visited.end();
  for (auto read = epochs.rbegin(); leader != nullptr && read != epochs.rend(); ++read) {
    const EpochEnd shared = leader->end_of_epoch(read->epoch);
    if (shared.epoch.v < 0) break;
    from = std::min(from, shared.end);
    if (shared.epoch == read->epoch) break;
    // The leader has no record of this epoch, and may differ in the one before it too.
    from = std::min(from, read->start);
  }
  return from;
}

void PartitionProgress::visit(const RecordRun& run, const PartitionLog* leader) {
  const OffsetRange range{run.first, run.end};
  if (run.epoch > (epochs.empty() ? kNoEpoch : epochs.back().epoch)) {
    // Epochs never fall within a log. If later offsets were read in an older epoch, the log was truncated and these records are
    // new. So are those between the truncation and this run, which the group has then skipped.
    const Offset replaced = std::min(run.first, truncated_from(leader));
    std::erase_if(epochs, [replaced](const EpochEntry& read) { return read.start >= replaced; });
    epochs.push_back({run.epoch, run.first});
    passed_after_truncation = {};
    if (run.first < visited.end()) frontier = run.first;
    if (replaced < visited.end()) start = std::min(start, replaced);
    visited.erase_from(replaced);
    revisited.erase_from(replaced);
  }
  if (run.first < visited.end()) {
    for (const OffsetRange again : visited.within(range)) {
      const std::int64_t repeated = revisited.add(again);
      if (run.has_records) processed_twice += repeated;
    }
  }
  const std::int64_t fresh = visited.add(range);
  if (run.has_records) processed += fresh;
  reach(run.end);
}

void PartitionProgress::reach(Offset position) {
  if (start.v < 0) start = position;
  frontier = std::max(frontier, position);
}

}  // namespace hw
