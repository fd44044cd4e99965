#include "core/cluster/clients/consumer_progress.h"

#include <algorithm>
#include <utility>

namespace hw::consumer {
namespace {

/// The records that running members have polled and not yet processed.
OffsetRanges being_processed(const World& world, const std::string& group, TopicPartition tp) {
  OffsetRanges out;
  for (const Consumer& c : world.consumers) {
    if (c.loop.batch.empty() || c.group != group) continue;
    for (const RecordRun& run : c.loop.batch)
      if (run.tp == tp) out.add({run.first, run.end});
  }
  return out;
}

/// The offsets that the group has moved past and never visited.
std::vector<OffsetRange> unvisited_ranges(const World& world, const std::string& group, TopicPartition tp,
                                          const PartitionProgress& progress) {
  std::vector<OffsetRange> out;
  const std::vector<OffsetRange> holes = progress.visited.holes({progress.start, progress.frontier});
  if (holes.empty()) return out;
  const OffsetRanges pending = being_processed(world, group, tp);
  for (const OffsetRange hole : holes)
    for (const OffsetRange skipped : pending.holes(hole)) out.push_back(skipped);
  return out;
}

enum class Resumption : std::uint8_t { repeats, skips, after_truncation };

void report_resumed(World& world, const Consumer& c, TopicPartition tp, OffsetRange range, Resumption how, EventSeq cause) {
  const bool skips = how == Resumption::skips;
  Event e;
  e.kind = EventKind::processing;
  e.tone = skips ? EventTone::loss : EventTone::notice;
  e.client = c.index;
  e.partition = tp;
  e.count = range.size();
  e.cause = cause;
  e.title = skips ? "consumer.skips"_msg : "consumer.repeats"_msg;
  e.because = skips ? "consumer.skips.resumes_after"_msg : "consumer.repeats.not_committed"_msg;
  if (how == Resumption::after_truncation) {
    e.title = "consumer.resumes_after_truncation"_msg;
    e.because = "consumer.resumes_after_truncation.records_gone"_msg;
  }
  e.args = {c.name, world.meta.name_of(tp), std::to_string(range.first.v), std::to_string(range.end.v - 1),
            std::to_string(range.end.v)};
  report(world, std::move(e));
}

}  // namespace

const GroupProgress* find_progress(const World& world, const std::string& group) {
  for (const Consumer& c : world.consumers)
    if (const auto found = c.kept_progress.find(group); found != c.kept_progress.end()) return &found->second;
  return nullptr;
}

std::vector<OffsetRange> skipped_ranges(const World& world, const std::string& group, TopicPartition tp,
                                        const PartitionProgress& progress) {
  OffsetRanges skipped;
  for (const OffsetRange range : unvisited_ranges(world, group, tp, progress)) skipped.add(range);
  skipped.add(progress.passed_after_truncation);
  return skipped.ranges();
}

api::ProcessingView processing_totals(const World& world, const std::string& group, const GroupProgress& progress) {
  api::ProcessingView out;
  for (const auto& [tp, partition] : progress.partitions) {
    out.processed_once += partition.processed - partition.processed_twice;
    out.processed_twice += partition.processed_twice;
    for (const OffsetRange range : skipped_ranges(world, group, tp, partition)) out.skipped += range.size();
  }
  return out;
}

std::map<TopicPartition, const Consumer*> partition_owners(const World& world, const std::string& group) {
  std::map<TopicPartition, const Consumer*> out;
  for (const Consumer& c : world.consumers) {
    if (!c.running || c.real || c.settings.share || c.group != group) continue;
    for (const ConsumedPartition& p : c.assigned) {
      const Consumer*& owner = out[p.tp];
      if (owner == nullptr || owner->generation < c.generation) owner = &c;
    }
  }
  return out;
}

Offset next_to_process(const Consumer& c, const ConsumedPartition& p) {
  const auto run = std::find_if(c.loop.batch.begin(), c.loop.batch.end(), [&](const RecordRun& r) { return r.tp == p.tp; });
  return run == c.loop.batch.end() ? p.position : run->first;
}

void join_progress(World& world, Consumer& c) {
  const auto keeper = std::find_if(world.consumers.begin(), world.consumers.end(),
                                   [&](const Consumer& other) { return other.kept_progress.contains(c.group); });
  c.progress_keeper = keeper == world.consumers.end() ? c.index : keeper->index;
  GroupProgress& progress = group_progress(world, c);
  progress.has_poll_loop = progress.has_poll_loop || c.loop.active;
}

GroupProgress& group_progress(World& world, const Consumer& c) {
  return world.consumers[static_cast<std::size_t>(c.progress_keeper.v)].kept_progress[c.group];
}

void note_resumed(World& world, const Consumer& c, const ConsumedPartition& p) {
  if (p.position.v < 0) return;
  PartitionProgress& progress = group_progress(world, c).partitions[p.tp];
  progress.reach(p.position);
  const PartitionLog* leader = world.leader_log(p.tp);
  const Offset truncated_from = progress.truncated_from(leader);
  const bool follows_truncation = truncated_from < progress.visited.end() && truncated_from <= p.position;
  // A position with an epoch is validated first, and one beyond the log is reset.
  if (follows_truncation && p.epoch.v < 0 && p.position <= leader->end())
    progress.passed_after_truncation = {truncated_from, p.position};
  const EventSeq interrupted_by = std::exchange(progress.interrupted_by, EventSeq{0});
  if (!c.loop.active) return;
  const EventSeq cause = interrupted_by.v > 0 ? interrupted_by : c.event;
  const Offset repeated_until = std::max(progress.visited.end(), being_processed(world, c.group, p.tp).end());
  if (p.position < repeated_until)
    return report_resumed(world, c, p.tp, {p.position, repeated_until},
                          follows_truncation ? Resumption::after_truncation : Resumption::repeats, cause);
  const std::vector<OffsetRange> skipped = unvisited_ranges(world, c.group, p.tp, progress);
  if (skipped.empty() || skipped.back().end != p.position || progress.skips_reported >= p.position) return;
  const Offset first = std::max(skipped.back().first, std::exchange(progress.skips_reported, p.position));
  report_resumed(world, c, p.tp, {first, p.position}, Resumption::skips, cause);
}

void note_interrupted(World& world, const Consumer& c, EventSeq event) {
  if (c.settings.share) return;
  for (const ConsumedPartition& p : c.assigned)
    if (p.position.v >= 0 && (p.position != p.committed || next_to_process(c, p) != p.committed))
      group_progress(world, c).partitions[p.tp].interrupted_by = event;
}

}  // namespace hw::consumer
