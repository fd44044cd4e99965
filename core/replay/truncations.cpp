// Works out which offsets a replica truncated, and whether they had been committed.
#include <algorithm>
#include <cstdlib>
#include <tuple>

#include "core/base/search.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

using OffsetLineKind = Observation::Kind;

// The lines of one truncation are written together.
constexpr std::int64_t kOneTruncationMs = 2000;

/// What a broker last logged about its own log.
struct ReplicaOffsets {
  UnixMs ms = 0;
  std::int32_t leader_epoch = -1;
  std::int64_t log_end = -1;
  std::int64_t high_watermark = -1;
  Source source;
};

/// The highest logged high watermark that each replica is known to have reached. Unlike its checkpoint, it outlasts a restart.
class CommittedOffsets {
 public:
  struct Mark {
    std::int64_t offset = -1;
    Source source;
    /// It says nothing about a truncation before this time.
    UnixMs from_ms = 0;
  };

  explicit CommittedOffsets(const Incident& incident) : incident_(incident) {}

  void take(const Observation& line) {
    if (line.writer < 0) return;
    const bool is_start = line.kind == OffsetLineKind::leader_start || line.kind == OffsetLineKind::follower_start;
    const bool is_shrink = line.kind == OffsetLineKind::isr_shrink_proposal || line.kind == OffsetLineKind::settled_proposal;
    // Its log has become shorter in a way that no line shows, so later records at those offsets are other ones.
    if (is_start && line.log_end < marks_[line.writer].offset) marks_.erase(line.writer);
    if (is_start || is_shrink) raise(line.writer, {line.high_watermark, line.state.source, line.state.ms});
    if (!is_shrink || incident_.has_uncertain_times()) return;
    // Each member of the ISR has the records below the leader's high watermark. Its clock may differ a little.
    for (const BrokerId member : incident_.lists[line.state.replicas])
      raise(member.v, {line.high_watermark, line.state.source, line.state.ms + kCoverageSlackMs});
  }

  /// Returns the mark that the broker had before the truncation.
  Mark truncate(const Truncation& truncation) {
    Mark& mark = marks_[truncation.broker];
    const Mark before = mark.from_ms <= truncation.ms ? mark : Mark();
    mark.offset = std::min(mark.offset, truncation.first);
    return before;
  }

 private:
  void raise(std::int32_t broker, const Mark& mark) {
    if (mark.offset > marks_[broker].offset) marks_[broker] = mark;
  }

  const Incident& incident_;
  std::map<std::int32_t, Mark> marks_;
};

/// The lines that were written with the one at `at`, by the same broker.
std::vector<const Observation*> lines_around(const std::vector<Observation>& lines, const Observation& at) {
  std::vector<const Observation*> nearby;
  auto line = std::ranges::partition_point(lines, [&](const auto& each) { return each.state.ms < at.state.ms - kOneTruncationMs; });
  for (; line != lines.end() && line->state.ms <= at.state.ms + kOneTruncationMs; ++line)
    if (line->writer == at.writer || line->writer < 0) nearby.push_back(&*line);
  return nearby;
}

/// The warning about the high watermark is the only line of a truncation in a log without INFO lines.
bool is_truncation(const std::vector<Observation>& lines, const Observation& line) {
  if (line.kind != OffsetLineKind::below_high_watermark) return line.kind == OffsetLineKind::truncation && line.log_end >= 0;
  return line.log_end >= 0 && none_of(lines_around(lines, line), [&line](const Observation* nearby) {
           return nearby->kind == OffsetLineKind::truncation && nearby->log_end == line.log_end;
         });
}

class TruncationJudge {
 public:
  TruncationJudge(std::int32_t topic, std::int32_t partition, const Coverage& coverage, const Incident& incident)
      : topic_(incident.topics[static_cast<std::size_t>(topic)]), coverage_(coverage), incident_(incident) {
    for (const PartitionState& state : topic_.partitions[static_cast<std::size_t>(partition)])
      if (!state.inferred) states_.push_back(&state);
  }

  /// Whether the broker may have logged a newer log end in a line that the inputs lack.
  bool is_outdated(const ReplicaOffsets& offsets, const Truncation& truncation) const {
    const auto is_newer = [&](const PartitionState* state) {
      return state->leader_epoch > offsets.leader_epoch && state->ms < truncation.ms - kOneTruncationMs;
    };
    const auto is_start = [](const BrokerChange& change) { return change.status == BrokerStatus::starting; };
    return any_of(states_, is_newer) ||
           any_of(coverage_.changes(truncation.broker, {offsets.ms + kOneTruncationMs, truncation.ms}), is_start);
  }

  /// A killed broker has only an old checkpoint of its high watermark, so the history has to decide about the other offsets.
  void judge(Truncation& truncation, std::int32_t leader_epoch) const {
    const auto newest = std::find_if(states_.rbegin(), states_.rend(), [&](const PartitionState* s) {
      return s->leader_epoch >= 0 && s->leader_epoch <= leader_epoch && s->ms <= truncation.ms + kOneTruncationMs;
    });
    const auto in_sync = std::find_if(newest, states_.rend(), [&](const PartitionState* s) {
      return s->leader_epoch < leader_epoch && s->leader >= 0 && incident_.lists.has(s->isr, truncation.broker);
    });
    if (in_sync == states_.rend()) return;
    const PartitionState& then = **in_sync;
    const bool is_whole = std::all_of(newest, in_sync, [](const PartitionState* s) {
      return !s->after_gap && s->leader != kUnknownLeader && (s->isr != kUnknownList || s->leader == kNoLeader);
    });
    const bool has_gap = std::any_of(newest, in_sync, [](const PartitionState* s) { return s->after_gap; });
    if (!has_gap && incident_.lists[then.isr].size() == 1 && incident_.setting_at(topic_, Setting::min_isr, then.ms) == 1) {
      truncation.evidence = CommitEvidence::sole_isr_member;
      truncation.evidence_source = then.source;
      truncation.committed_end = truncation.end;
    } else if (is_whole && truncation.committed_end == truncation.first &&
               std::none_of(newest, in_sync, [](const PartitionState* s) { return s->unclean; })) {
      judge_clean_elections(truncation, {in_sync.base() - 1, newest.base()});
    }
  }

 private:
  /// The last member of an ISR is elected cleanly even if a crash has cost it the end of its log (KIP-966).
  void judge_clean_elections(Truncation& truncation, std::span<const PartitionState* const> states) const {
    for (std::size_t i = 1; i < states.size(); ++i) {
      const PartitionState& state = *states[i];
      if (state.leader < 0) continue;
      bool stopped_cleanly = false;
      const Period since{states.front()->ms, i + 1 < states.size() ? states[i + 1]->ms : truncation.ms};
      for (const BrokerChange& change : coverage_.changes(state.leader, since)) {
        const bool may_have_lost = change.happening == BrokerHappening::unclean_restart || !stopped_cleanly;
        if (change.status == BrokerStatus::starting && may_have_lost) {
          truncation.evidence = CommitEvidence::leader_restarted;
          truncation.evidence_source = change.source;
          return;
        }
        if (is_down(change.status) && change.status != BrokerStatus::starting)
          stopped_cleanly = change.status == BrokerStatus::stopped && change.happening == BrokerHappening::status_change;
      }
      // It may have restarted unseen while the partition was offline.
      const bool is_seen = stopped_cleanly || (coverage_.is_watched(states[i - 1]->ms) && coverage_.is_watched(state.ms));
      if (states[i - 1]->leader == kNoLeader && !is_seen) return;
    }
    truncation.evidence = CommitEvidence::clean_elections;
    truncation.evidence_source = states.front()->source;
  }

  const TopicHistory& topic_;
  const Coverage& coverage_;
  const Incident& incident_;
  /// Only those that an input has.
  std::vector<const PartitionState*> states_;
};

/// Replicas that truncate to the same offset drop the same leader's records, so what is known of one holds for the other.
void share_evidence(std::span<Truncation> truncations) {
  constexpr std::int64_t kSameElectionMs = 600000;
  for (Truncation& own : truncations) {
    if (own.end >= 0 || own.committed_end > own.first) continue;
    const auto other = std::ranges::find_if(truncations, [&own](const Truncation& each) {
      return each.evidence == CommitEvidence::clean_elections && each.first == own.first &&
             std::abs(each.ms - own.ms) < kSameElectionMs;
    });
    if (other != truncations.end())
      std::tie(own.evidence, own.evidence_source) = std::pair(other->evidence, other->evidence_source);
  }
}

}  // namespace

void add_truncations(const std::vector<Observation>& lines, std::int32_t topic, std::int32_t partition, const Coverage& coverage,
                     Incident& incident) {
  const TruncationJudge judge(topic, partition, coverage, incident);
  const std::size_t first = incident.truncations.size();
  std::map<std::int32_t, ReplicaOffsets> replicas;
  CommittedOffsets committed(incident);
  for (const Observation& line : lines) {
    committed.take(line);
    ReplicaOffsets& offsets = replicas[line.writer];
    // "Truncating to offset" does not say how much goes. The follower logged its log end when it began to follow.
    // Older versions log only the high watermark with which a broker starts.
    const bool has_only_checkpoint = line.kind == OffsetLineKind::log_loaded && line.state.ms - offsets.ms > kOneTruncationMs;
    if (line.kind == OffsetLineKind::follower_start || has_only_checkpoint)
      offsets = {line.state.ms, line.state.leader_epoch, line.log_end, line.high_watermark, line.state.source};
    if (line.kind == OffsetLineKind::leader_start) offsets = {};
    if (!is_truncation(lines, line)) continue;

    Truncation truncation{line.state.ms, line.state.source, {}, topic, partition, line.writer, line.log_end};
    if (offsets.log_end > truncation.first && !judge.is_outdated(offsets, truncation)) truncation.end = offsets.log_end;
    // "Truncating below high watermark" comes just before the truncation, and "Non-monotonic update" just after it.
    for (const Observation* nearby : lines_around(lines, line)) {
      const bool has_high_watermark =
          nearby->kind == OffsetLineKind::below_high_watermark || nearby->kind == OffsetLineKind::high_watermark_drop;
      if (!has_high_watermark || nearby->high_watermark < offsets.high_watermark || nearby->log_end != line.log_end) continue;
      offsets.high_watermark = nearby->high_watermark;
      offsets.source = nearby->state.source;
    }
    if (const CommittedOffsets::Mark mark = committed.truncate(truncation);
        mark.offset > std::max(offsets.high_watermark, truncation.first))
      std::tie(offsets.high_watermark, offsets.source) = std::pair(mark.offset, mark.source);
    truncation.evidence_source = offsets.source;
    const std::int64_t high_watermark =
        truncation.end < 0 ? offsets.high_watermark : std::min(offsets.high_watermark, truncation.end);
    truncation.committed_end = std::max(truncation.first, high_watermark);
    if (truncation.committed_end < truncation.end) judge.judge(truncation, offsets.leader_epoch);
    incident.truncations.push_back(truncation);
    offsets.log_end = line.log_end;
    offsets.high_watermark = std::min(offsets.high_watermark, line.log_end);
  }
  share_evidence(std::span(incident.truncations).subspan(first));
}

}  // namespace hw::replay
