// Finds the times in which a KRaft cluster had no active controller. Nothing is recorded then, so the states look unchanged.
#include <algorithm>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

class GapFinder {
 public:
  GapFinder(Collected& collected, const MetadataCoverage& metadata)
      : collected_(collected), changes_(collected.incident.broker_changes), metadata_(metadata) {}

  void find() {
    for (const Period& silence : metadata_.silences_before_elections) take_silence(silence);
    if (!collected_.incident.has_uncertain_times())
      for (const LogMark& mark : collected_.marks) take(mark);
    if (first_doubt_ != nullptr) take_doubt(last_line_of(first_doubt_->writer, kLatestTime), nullptr);
    changes_.insert(changes_.end(), found_.begin(), found_.end());
    stable_sort(changes_, [](const BrokerChange& a, const BrokerChange& b) { return a.ms < b.ms; });
  }

 private:
  const BrokerChange* election_at(UnixMs ms, std::int64_t slack) const {
    const auto election = std::ranges::find_if(changes_, [=](const BrokerChange& change) {
      return change.happening == BrokerHappening::became_controller && Period{ms - slack, ms + slack}.has(change.ms);
    });
    return election == changes_.end() ? nullptr : &*election;
  }

  /// An active controller would have written a record every 500 ms.
  void take_silence(Period silence) {
    const BrokerChange* election = election_at(silence.to, 0);
    if (election == nullptr) return;
    found_.push_back({silence.from + 1, election->source, election->node, BrokerHappening::no_controller});
    recorded_.push_back(silence);
  }

  /// The marks are in order of time.
  void take(const LogMark& mark) {
    if (mark.writer < 0) return;
    // A node can hear of an epoch before it hears of its leader.
    if (mark.kind == LogMark::Kind::no_quorum_leader && controller_ >= 0 && (mark.quorum_epoch < 0 || mark.quorum_epoch > epoch_)) {
      if (first_doubt_ == nullptr && confirms(mark)) first_doubt_ = &mark;
      last_doubt_ms_ = mark.ms;
    }
    // A node that starts names the leader that it knew before its stop.
    if (mark.kind != LogMark::Kind::quorum_leader || mark.quorum_epoch <= epoch_) return;
    if (first_doubt_ != nullptr) take_doubt(mark.ms, &mark);
    controller_ = mark.node;
    epoch_ = mark.quorum_epoch;
  }

  /// A follower also loses its leader when it is cut off itself, so the controller must have given up or fallen silent.
  bool confirms(const LogMark& doubt) const {
    // Without INFO lines, a log has the controller's resignation, but neither the next election nor a way to compare its clock.
    if (doubt.writer == controller_)
      return any_of(collected_.spans,
                    [this](const LineSpan& span) { return span.writer == controller_ && span.log != LogKind::any_level; });
    const auto start = std::ranges::find_if(
        collected_.marks, [&](const LogMark& mark) { return mark.is_start() && mark.writer == controller_ && mark.ms > doubt.ms; });
    const UnixMs last_line = last_line_of(controller_, start == collected_.marks.end() ? kLatestTime : start->ms);
    return last_line > 0 && last_line < doubt.ms + kCoverageSlackMs;
  }

  UnixMs last_line_of(Writer node, UnixMs before) const {
    const auto span = std::find_if(collected_.spans.rbegin(), collected_.spans.rend(),
                                   [=](const LineSpan& each) { return each.writer == node && each.period.to < before; });
    return span == collected_.spans.rend() ? 0 : span->period.to;
  }

  void take_doubt(UnixMs end, const LogMark* election) {
    const LogMark& doubt = *std::exchange(first_doubt_, nullptr);
    // A follower without a leader says so every few seconds, and the log of the controller may merely have been cut.
    if (doubt.writer != controller_ && (last_doubt_ms_ - doubt.ms < kCoverageSlackMs || end - last_doubt_ms_ > kSilenceMs)) return;
    const Period inner{doubt.ms + kCoverageSlackMs, end - kCoverageSlackMs};
    const auto overlaps = [inner](const Period& period) { return period.overlaps(inner); };
    if (end - doubt.ms <= kElectionSilenceMs || any_of(recorded_, overlaps) || any_of(metadata_.periods, overlaps)) return;
    found_.push_back({doubt.ms, doubt.source, controller_, BrokerHappening::no_controller});
    if (election != nullptr && election_at(end, kCoverageSlackMs) == nullptr)
      found_.push_back({end, election->source, election->node, BrokerHappening::became_controller});
  }

  Collected& collected_;
  std::vector<BrokerChange>& changes_;
  const MetadataCoverage& metadata_;
  std::vector<BrokerChange> found_;
  std::vector<Period> recorded_;
  std::int32_t controller_ = -1;
  std::int32_t epoch_ = -1;
  UnixMs last_doubt_ms_ = 0;
  const LogMark* first_doubt_ = nullptr;
};

}  // namespace

void add_controller_gaps(Collected& collected, const MetadataCoverage& metadata) { GapFinder(collected, metadata).find(); }

}  // namespace hw::replay
