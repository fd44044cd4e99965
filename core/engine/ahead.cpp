#include "core/engine/ahead.h"

#include <utility>

#include "core/base/check.h"
#include "core/system/memory_guard.h"

namespace hw::engine {

void Ahead::begin(ForecastJob job, Before known) {
  // The moment comes first, so that a new way never meets that of an older one.
  reached(job.way.to.at);
  Desk::begin(std::move(job), known);
}

bool Ahead::reached(Time now) {
  const std::lock_guard lock(mutex_);
  now_ = now;
  return now >= again_;
}

Time Ahead::take_job() {
  std::optional<ForecastJob> job;
  if (next(job)) foresight_.reset();
  Time now;
  {
    const std::lock_guard lock(mutex_);
    now = now_;
    again_ = kNever;
  }
  if (job) {
    os::require_room_for(history::bytes_to_copy(*job->way.from));
    Cluster start = *job->way.from;
    const history::Place there = history::follow(start, job->way, [this] { return !is_current(); });
    HW_CHECK(there == job->way.to || !is_current(), "a copy follows to the very state");
    if (there == job->way.to) foresight_.emplace(std::move(start), job->horizon);
  }
  if (foresight_) foresight_->reached(now);
  return now;
}

void Ahead::fail(const Text&) {
  foresight_.reset();
  tell(std::make_shared<const history::Future>(history::Future{{}, {}, "forecast.unavailable.failed"_msg}));
}

std::optional<Clock::time_point> Ahead::work() {
  const Time now = take_job();
  if (!is_current()) return Clock::time_point::min();
  if (!foresight_) return std::nullopt;
  const Time before = foresight_->until();
  if (foresight_->wants_more()) foresight_->work(kSlice);
  const bool has_ended = !foresight_->wants_more();
  const history::FutureRef last = told();
  const bool has_advanced = foresight_->until() > before;
  // A fresh copy may not be as far as the last one yet.
  const bool has_news = last ? has_advanced && foresight_->until() >= last->until : has_advanced || has_ended;
  Time complete_before = last ? last->complete_before : Time{};
  const bool confirms_last = last && has_ended && complete_before <= now;
  if (has_news || confirms_last) {
    auto known = std::make_shared<history::Future>(has_news ? foresight_->known() : *last);
    known->complete_before = complete_before = has_ended ? now + history::Foresight::kSlack : Time{};
    tell(std::move(known));
  }
  if (!has_ended) return Clock::time_point::min();
  const std::lock_guard lock(mutex_);
  again_ = complete_before;
  // Time may have passed that moment meanwhile, without a call to wake this thread.
  return now_ >= again_ ? std::optional(Clock::time_point::min()) : std::nullopt;
}

}  // namespace hw::engine
