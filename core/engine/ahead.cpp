#include "core/engine/ahead.h"

#include <utility>

#include "core/base/check.h"

namespace hw::engine {

void Ahead::begin(history::Way way) {
  renew(std::move(way));
  const std::lock_guard lock(mutex_);
  known_ = nullptr;
}

void Ahead::renew(history::Way way) {
  const std::lock_guard lock(mutex_);
  ++asked_;
  now_ = way.to.at;
  again_ = kNever;
  way_ = std::move(way);
}

bool Ahead::reached(Time now) {
  const std::lock_guard lock(mutex_);
  now_ = now;
  return now >= again_;
}

void Ahead::forget(TextId why) {
  history::FutureRef known;
  if (!why.empty()) known = std::make_shared<const history::Future>(history::Future{{}, {}, why});
  const std::lock_guard lock(mutex_);
  ++asked_;
  again_ = kNever;
  way_.reset();
  known_ = std::move(known);
}

history::FutureRef Ahead::known() const {
  const std::lock_guard lock(mutex_);
  return known_;
}

bool Ahead::is_current() const {
  const std::lock_guard lock(mutex_);
  return asked_ == mine_;
}

/// Takes over what was asked.
void Ahead::take() {
  std::optional<history::Way> way;
  Time now;
  {
    const std::lock_guard lock(mutex_);
    if (mine_ != asked_) {
      mine_ = asked_;
      foresight_.reset();
      way = std::exchange(way_, std::nullopt);
    }
    now = now_;
    again_ = kNever;
  }
  if (way) {
    Cluster start = *way->from;
    const history::Place there = history::follow(start, *way, [this] { return !is_current(); });
    HW_CHECK(there == way->to || !is_current(), "a copy follows to the very state");
    if (there == way->to) foresight_.emplace(start);
  }
  if (foresight_) foresight_->reached(now);
}

std::optional<Clock::time_point> Ahead::work() {
  take();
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
    {
      const std::lock_guard lock(mutex_);
      if (asked_ != mine_) return Clock::time_point::min();
      if (known_ && known->until < known_->until) return Clock::time_point::min();  // a fresh copy is not there yet
      known_ = std::move(known);
    }
    news_();
  }
  return Clock::time_point::min();
}

void Ahead::fail(const std::string&) { foresight_.reset(); }

}  // namespace hw::engine
