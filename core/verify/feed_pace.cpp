#include "core/verify/feed_pace.h"

#include <algorithm>

namespace hw::verify {
namespace {

/// The feed starts with a large batch, and then spreads most records over the time that a fault takes. The rest follows the fault.
constexpr double kFirstBatchShare = 0.3;
constexpr double kShareDuringFault = 0.9;
constexpr Duration kFeedPacedTime = secs(6);
/// Long enough for three commits at the default auto.commit.interval.ms.
constexpr Duration kTrickleTime = secs(16);
/// A timer's commit comes a little early or late, so the burst is spread over this time before it.
constexpr Duration kBurstLead = millis(400);

}  // namespace

double FeedPace::Ramp::at(Time now) const {
  return now - start >= length ? to : from + (to - from) * (now - start).seconds() / length.seconds();
}

void FeedPace::aim_at_commit(Time now) { trickle_ = Ramp{now, kTrickleTime, share_, kShareDuringFault - kBurstShare}; }

std::optional<FeedPace::Ramp> FeedPace::burst_due(Time now) const {
  Ramp burst{now, Duration{}, share_, std::max(share_, kShareDuringFault)};
  if (commits_.size() < 2) return trickle_ && now - trickle_->start >= kTrickleTime ? std::optional(burst) : std::nullopt;
  const Duration interval = commits_[1] - commits_[0];
  if (interval < kBurstLead * 2) return burst;
  burst.length = kBurstLead;
  return now >= commits_[1] + interval - kBurstLead ? std::optional(burst) : std::nullopt;
}

void FeedPace::update(Time now, bool has_new_commit) {
  if (!steady_) steady_ = Ramp{now, kFeedPacedTime, kFirstBatchShare, kShareDuringFault};
  if (has_new_commit) commits_.push_back(now);
  if (commits_.size() > 2) commits_.erase(commits_.begin());
  if (trickle_ && !burst_) burst_ = burst_due(now);
  share_ = std::max(share_, burst_.value_or(trickle_.value_or(*steady_)).at(now));
}

}  // namespace hw::verify
