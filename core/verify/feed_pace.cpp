#include "core/verify/feed_pace.h"

#include <algorithm>

namespace hw::verify {
namespace {

/// The feed starts with a large batch, and then spreads most records over the time that a fault takes. The rest follows the fault.
constexpr double kFirstBatchShare = 0.3;
constexpr double kShareDuringFault = 0.9;
constexpr double kShareBeforeBurst = 0.55;
constexpr Duration kFeedPacedTime = secs(6);
/// Long enough for three commits at the default auto.commit.interval.ms.
constexpr Duration kTrickleTime = secs(16);
/// A timer's commit comes a little early or late, so the burst is spread over this time before it.
constexpr Duration kBurstLead = millis(400);

}  // namespace

double FeedPace::Ramp::at(Time now) const {
  return now - start >= length ? to : from + (to - from) * (now - start).seconds() / length.seconds();
}

void FeedPace::aim_at_commit(Time now) { trickle_ = Ramp{now, kTrickleTime, share_, kShareBeforeBurst}; }

std::optional<FeedPace::Ramp> FeedPace::burst_due(Time now) const {
  // A consumer that fetches rarely has most of the feed already, and gets most of the rest.
  Ramp burst{now, Duration{}, share_, share_ + 0.8 * (1 - share_)};
  if (commits_.size() < 2) return trickle_ && now - trickle_->start >= kTrickleTime ? std::optional(burst) : std::nullopt;
  const Duration interval = commits_[1] - commits_[0];
  if (interval < kBurstLead * 2) return burst;
  burst.length = kBurstLead;
  return now >= commits_[1] + interval - kBurstLead ? std::optional(burst) : std::nullopt;
}

std::optional<double> FeedPace::share_before_commit() const {
  if (!burst_) return std::nullopt;
  // A consumer that commits as records come would do so before a queue has formed.
  return burst_->length.us == 0 ? (burst_->from + burst_->to) / 2 : burst_->from;
}

void FeedPace::update(Time now, bool has_new_commit) {
  if (!steady_) steady_ = Ramp{now, kFeedPacedTime, kFirstBatchShare, kShareDuringFault};
  if (has_new_commit) commits_.push_back(now);
  if (commits_.size() > 2) commits_.erase(commits_.begin());
  if (trickle_ && !burst_) burst_ = burst_due(now);
  share_ = std::max(share_, burst_.value_or(trickle_.value_or(*steady_)).at(now));
}

}  // namespace hw::verify
