// Works out which offsets a replica truncated, and whether they had been committed.
#include <algorithm>
#include <cstdlib>

#include "core/replay/joining.h"

namespace hw::replay {
namespace {

// The lines of one truncation are written together.
constexpr std::int64_t kOneTruncationMs = 2000;

/// What a broker last logged about its own log.
struct ReplicaOffsets {
  std::int32_t leader_epoch = -1;
  std::int64_t log_end = -1;
  std::int64_t high_watermark = -1;
  Source source;
};

/// "Truncating below high watermark" comes just before the truncation, and "Non-monotonic update" just after it.
void take_nearby_high_watermark(const std::vector<Observation>& lines, std::size_t at, ReplicaOffsets& offsets) {
  const Observation& truncation = lines[at];
  const auto from = std::partition_point(lines.begin(), lines.end(),
                                         [&](const auto& line) { return line.state.ms < truncation.state.ms - kOneTruncationMs; });
  for (auto line = from; line != lines.end() && line->state.ms <= truncation.state.ms + kOneTruncationMs; ++line) {
    if (line->kind != Observation::Kind::high_watermark || line->writer != truncation.writer) continue;
    if (line->high_watermark < offsets.high_watermark) continue;
    offsets.high_watermark = line->high_watermark;
    offsets.source = line->state.source;
  }
}

/// A killed broker has only an old checkpoint of its high watermark, so the history has to decide about the other offsets.
void judge_by_history(Truncation& truncation, std::int32_t leader_epoch, const Incident& incident) {
  const TopicHistory& topic = incident.topics[static_cast<std::size_t>(truncation.topic)];
  const std::vector<PartitionState>& states = topic.partitions[static_cast<std::size_t>(truncation.partition)];
  auto state = std::find_if(states.rbegin(), states.rend(), [&](const PartitionState& s) {
    return s.leader_epoch >= 0 && s.leader_epoch <= leader_epoch && s.ms <= truncation.ms + kOneTruncationMs;
  });
  bool all_clean = true;
  for (; state != states.rend(); ++state) {
    const bool was_in_sync =
        state->leader_epoch < leader_epoch && state->leader >= 0 && incident.lists.has(state->isr, truncation.broker);
    if (was_in_sync) break;
    all_clean = all_clean && !state->unclean && !state->after_gap && state->leader != kUnknownLeader && state->isr != kUnknownList;
  }
  if (state == states.rend()) return;
  const bool was_alone = incident.lists[state->isr].size() == 1 && incident.setting_at(topic, Setting::min_isr, state->ms) == 1;
  if (was_alone) {
    truncation.evidence = CommitEvidence::sole_isr_member;
    truncation.evidence_source = state->source;
    truncation.committed_end = truncation.end;
  } else if (all_clean && truncation.committed_end == truncation.first) {
    truncation.evidence = CommitEvidence::clean_elections;
    truncation.evidence_source = state->source;
  }
}

}  // namespace

void add_truncations(const std::vector<Observation>& lines, std::int32_t topic, std::int32_t partition, Incident& incident) {
  std::map<std::int32_t, ReplicaOffsets> replicas;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const Observation& line = lines[i];
    ReplicaOffsets& offsets = replicas[line.writer];
    // "Truncating to offset" does not say how much goes. The follower logged its log end when it began to follow.
    if (line.kind == Observation::Kind::follower_start)
      offsets = {line.state.leader_epoch, line.log_end, line.high_watermark, line.state.source};
    if (line.kind == Observation::Kind::leader_start) offsets = {};
    if (line.kind != Observation::Kind::truncation || line.log_end < 0) continue;

    take_nearby_high_watermark(lines, i, offsets);
    Truncation truncation{line.state.ms, line.state.source, offsets.source, topic, partition, line.writer, line.log_end};
    if (offsets.log_end > truncation.first) truncation.end = offsets.log_end;
    const std::int64_t high_watermark =
        truncation.end < 0 ? offsets.high_watermark : std::min(offsets.high_watermark, truncation.end);
    truncation.committed_end = std::max(truncation.first, high_watermark);
    if (truncation.committed_end < truncation.end) judge_by_history(truncation, offsets.leader_epoch, incident);
    incident.truncations.push_back(truncation);
    offsets.log_end = line.log_end;
    offsets.high_watermark = std::min(offsets.high_watermark, line.log_end);
  }
}

}  // namespace hw::replay
