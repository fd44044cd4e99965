#include "core/cluster/model/client_record.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/base/sole.h"

namespace hw {
namespace {

void add_partition(ClientStall& stall, TopicPartition partition) {
  if (partition.partition.v < 0 || partition.topic.v < 0) return;
  const auto at = std::ranges::lower_bound(stall.partitions, partition);
  if (at == stall.partitions.end() || *at != partition) stall.partitions.insert(at, partition);
}

void add_reason(ClientStall& stall, const api::Obstacle& obstacle) {
  constexpr std::size_t kReasonsKept = 6;
  const auto is_alike = [&obstacle](const api::Obstacle& other) {
    return other.reason == obstacle.reason && other.detail == obstacle.detail;
  };
  const auto is_same = [&](const api::Obstacle& other) { return is_alike(other) && other.brokers == obstacle.brokers; };
  // Many brokers with one reason must not crowd out another reason.
  const bool has_room = stall.reasons.size() < kReasonsKept || none_of(stall.reasons, is_alike);
  if (obstacle.is_known() && has_room && none_of(stall.reasons, is_same)) stall.reasons.push_back(obstacle);
}

}  // namespace

void DurationHistogram::add(Duration value, std::int64_t count) {
  longest_ = std::max(longest_, value);
  total_ += count;
  std::int64_t unit = 1;
  while (value.us / unit >= 1000) unit *= 10;
  const Duration rounded{(value.us + unit / 2) / unit * unit};
  auto at =
      std::partition_point(counts_.begin(), counts_.end(), [rounded](const auto& entry) { return entry.first.us < rounded.us; });
  if (at == counts_.end() || at->first != rounded) at = counts_.insert(at, {rounded, 0});
  at->second += count;
}

void DurationHistogram::add(const DurationHistogram& other) {
  const Duration longest = std::max(longest_, other.longest_);
  for (const auto& [value, count] : other.counts_) add(value, count);
  longest_ = longest;
}

std::optional<Duration> DurationHistogram::percentile(int parts, int whole) const {
  std::int64_t seen = 0;
  for (const auto& [value, count] : counts_) {
    seen += count;
    if (seen * whole >= total_ * parts) return std::min(value, longest_);
  }
  return std::nullopt;
}

Duration DurationHistogram::mean() const {
  Duration sum;
  for (const auto& [value, count] : counts_) sum = sum + value * count;
  return total_ > 0 ? std::min(sum / total_, longest_) : sum;
}

void RateSeries::add(Time at, std::int64_t records) {
  if (counts.empty()) start = Time{at.us / interval.us * interval.us};
  const auto index = [&] { return static_cast<std::size_t>((at - start).us / interval.us); };
  while (index() >= kIntervalsMax) {
    for (std::size_t i = 1; i < counts.size(); ++i) counts[i / 2] += std::exchange(counts[i], 0);
    counts.resize((counts.size() + 1) / 2);
    interval = interval * 2;
  }
  counts.resize(index() + 1);
  counts.back() += records;
  total += records;
}

void RecentLatency::add(Duration latency, Time now) {
  sum = sum + latency;
  ++records;
  if (mean.us == 0 || now - since >= secs(1)) *this = {sum / records, since, now, {}, 0};
}

Time ClientRecord::progress_of(TopicPartition key) const {
  if (key == TopicPartition{}) return progressed_at.value_or(Time{});
  const auto found = progress.find(key);
  return found == progress.end() ? Time{} : found->second;
}

void ClientRecord::note_active(Time from, Time until) {
  first_active = std::min(first_active, from);
  last_active = until;
}

void ClientRecord::note_progress(TopicPartition key, std::int64_t records, Time now) {
  delivered.add(now, records);
  progressed_at = now;
  if (progress.insert_or_assign(key, now).second && key.topic.v < 0) unshared(written).push_back(key.partition);
  note_active(now, now);
  if (gaps.empty()) return;
  for (const TopicPartition ended : {key, TopicPartition{}}) {
    const auto gap = gaps.find(ended);
    if (gap == gaps.end()) continue;
    // After a failure, nothing may have waited for a long time.
    if (now - gap->second.end <= kBlockedLimit) gap->second.end = now;
    note_gap(gap->second);
    gaps.erase(gap);
  }
}

void ClientRecord::note_gap(const ProgressGap& gap) {
  if (!gap.is_stall() || gap.end <= forgotten_until) return;
  const Time start = std::max(gap.start, forgotten_until);
  auto stall = std::ranges::lower_bound(stalls, start, {}, &ClientStall::end);
  if (stall == stalls.end() || stall->start > gap.end) stall = stalls.insert(stall, {start, start});
  stalled_time = stalled_time - (stall->end - stall->start);
  stall->start = std::min(stall->start, start);
  stall->end = std::max(stall->end, gap.end);
  for (auto next = stall + 1; next != stalls.end() && next->start <= stall->end; next = stalls.erase(next)) {
    stalled_time = stalled_time - (next->end - next->start);
    stall->end = std::max(stall->end, next->end);
    stall->longest_gap = std::max(stall->longest_gap, next->longest_gap);
    for (const TopicPartition partition : next->partitions) add_partition(*stall, partition);
    for (const api::Obstacle& reason : next->reasons) add_reason(*stall, reason);
  }
  stalled_time = stalled_time + (stall->end - stall->start);
  stall->longest_gap = std::max(stall->longest_gap, gap.end - start);
  add_partition(*stall, gap.partition);
  add_reason(*stall, gap.first_obstacle);
  add_reason(*stall, gap.obstacle);
  if (stalls.size() <= kStallsKept) return;
  ++forgotten_stalls;
  forgotten_until = stalls.front().end;
  stalls.erase(stalls.begin());
}

}  // namespace hw
