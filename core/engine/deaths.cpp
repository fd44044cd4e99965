#include "core/engine/deaths.h"

#include <utility>

#include "core/base/check.h"

namespace hw::engine {
namespace {
constexpr std::int64_t kEventsBetweenLooks = 2000;  // at what is more urgent
}

// --- the core thread's side -----------------------------------------------------------------------------------------------

std::optional<history::Place> Deaths::withdraw() {
  const std::lock_guard lock(mutex_);
  way_.reset();
  return at_;
}

void Deaths::give(history::Way way) {
  const std::lock_guard lock(mutex_);
  way_ = std::move(way);
}

void Deaths::forget() {
  const std::lock_guard lock(mutex_);
  ++asked_;
  failed_ = false;
  at_.reset();
  way_.reset();
  table_ = std::make_shared<const history::WhatIfTable>();
}

void Deaths::look_first(BrokerId broker, std::string rack) {
  const std::lock_guard lock(mutex_);
  first_.emplace(broker, std::move(rack));
}

history::WhatIfTableRef Deaths::table() const {
  const std::lock_guard lock(mutex_);
  return table_;
}

// --- the other thread's ---------------------------------------------------------------------------------------------------

bool Deaths::is_current() const {
  const std::lock_guard lock(mutex_);
  return asked_ == mine_;
}

std::optional<history::Way> Deaths::take() {
  const std::lock_guard lock(mutex_);
  if (mine_ != asked_) {
    mine_ = asked_;
    search_.forget();
    base_.reset();
    rested_ = {};
  }
  if (first_) search_.look_first(first_->first, first_->second);
  first_.reset();
  if (failed_ || !way_ || !search_.between_rows()) return std::nullopt;
  at_ = way_->to;
  return std::exchange(way_, std::nullopt);
}

void Deaths::bring_up(const history::Way& way) {
  if (way.from) {
    base_.reset();  // not two of them at once
    base_.emplace(history::unwatched(*way.from));
  }
  HW_CHECK(base_.has_value(), "the first way begins with a state");
  const history::Place there = history::follow(*base_, way, [this] { return !is_current(); });
  HW_CHECK(there == way.to || !is_current(), "a copy follows to the very state");
}

void Deaths::show() {
  {
    const std::lock_guard lock(mutex_);
    if (asked_ != mine_) return;  // nobody wants to know any more
    table_ = search_.table();
  }
  news_();
}

std::optional<Clock::time_point> Deaths::work() {
  const Clock::time_point begun = Clock::now();
  if (begun < rested_ && is_current()) return rested_;
  if (const std::optional<history::Way> way = take()) bring_up(*way);
  if (!base_ || search_.up_to_date(*base_)) return std::nullopt;
  if (search_.work(*base_, kEventsBetweenLooks)) show();
  const Clock::time_point end = Clock::now();
  return rested_ = end + (end - begun) / kWorked;
}

void Deaths::fail(const std::string&) {
  search_.forget();
  base_.reset();
  const std::lock_guard lock(mutex_);
  if (asked_ != mine_) return;
  failed_ = true;
  table_ = std::make_shared<const history::WhatIfTable>(history::WhatIfTable{{}, true});
}

}  // namespace hw::engine
