#include "core/engine/ahead.h"

#include <utility>

#include "core/base/check.h"
#include "core/system/memory_guard.h"

namespace hw::engine {

void Ahead::begin(history::Way way, Before known) {
  // The moment comes first, so that a new way never meets that of an older one.
  reached(way.to.at);
  Desk::begin(std::move(way), known);
}

bool Ahead::reached(Time now) {
  const std::lock_guard lock(mutex_);
  now_ = now;
  return now >= again_;
}

void Ahead::take_job() {
  std::optional<history::Way> way;
  if (next(way)) foresight_.reset();
  Time now;
  {
    const std::lock_guard lock(mutex_);
    now = now_;
    again_ = kNever;
  }
  if (way) {
    os::require_room_for(history::bytes_to_copy(*way->from));
    Cluster start = *way->from;
    const history::Place there = history::follow(start, *way, [this] { return !is_current(); });
    HW_CHECK(there == way->to || !is_current(), "a copy follows to the very state");
    os::require_room_for(history::bytes_to_copy(start));
    if (there == way->to) foresight_.emplace(start);
  }
  if (foresight_) foresight_->reached(now);
}

std::optional<Clock::time_point> Ahead::work() {
  take_job();
  if (!is_current()) return Clock::time_point::min();
  if (!foresight_) return std::nullopt;
  if (!foresight_->wants_more()) {
    const std::lock_guard lock(mutex_);
    again_ = now_ + history::Foresight::kSlack;
    return std::nullopt;
  }
  const Time before = foresight_->until();
  foresight_->work(kSlice);
  if (foresight_->until() > before) {
    auto known = std::make_shared<const history::Future>(foresight_->known());
    // A fresh copy may not be as far as the last one yet.
    if (const history::FutureRef last = told(); !last || known->until >= last->until) tell(std::move(known));
  }
  return Clock::time_point::min();
}

}  // namespace hw::engine
