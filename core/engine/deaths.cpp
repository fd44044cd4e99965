#include "core/engine/deaths.h"

#include <utility>

#include "core/base/check.h"
#include "core/system/memory_guard.h"

namespace hw::engine {
namespace {
constexpr std::int64_t kEventsBetweenLooks = 2000;  // at what is more urgent
}

// --- the core thread's side -----------------------------------------------------------------------------------------------

std::optional<history::Place> Deaths::withdraw() {
  const std::lock_guard lock(mutex_);
  job_.reset();
  return at_;
}

void Deaths::give(history::Way way) {
  const std::lock_guard lock(mutex_);
  job_ = std::move(way);
}

void Deaths::forget() {
  const std::lock_guard lock(mutex_);
  ++asked_;
  failed_ = false;
  at_.reset();
  job_.reset();
  told_ = std::make_shared<const history::WhatIfTable>();
}

void Deaths::look_first(BrokerId broker, std::string rack) {
  const std::lock_guard lock(mutex_);
  first_.emplace(broker, std::move(rack));
}

// --- the other thread's ---------------------------------------------------------------------------------------------------

std::optional<history::Way> Deaths::take_way() {
  const std::lock_guard lock(mutex_);
  if (mine_ != asked_) {
    mine_ = asked_;
    search_.forget();
    base_.reset();
    rested_ = {};
  }
  if (first_) search_.look_first(first_->first, first_->second);
  first_.reset();
  if (failed_ || !job_ || !search_.between_rows()) return std::nullopt;
  at_ = job_->to;
  return std::exchange(job_, std::nullopt);
}

void Deaths::bring_up(const history::Way& way) {
  if (way.from) {
    base_.reset();  // not two of them at once
    os::require_room_for(history::bytes_to_copy(*way.from));
    base_.emplace(history::unwatched(*way.from));
  }
  HW_CHECK(base_.has_value(), "the first way begins with a state");
  const history::Place there = history::follow(*base_, way, [this] { return !is_current(); });
  HW_CHECK(there == way.to || !is_current(), "a copy follows to the very state");
}

std::optional<Clock::time_point> Deaths::work() {
  const Clock::time_point begun = Clock::now();
  if (begun < rested_ && is_current()) return rested_;
  if (const std::optional<history::Way> way = take_way()) bring_up(*way);
  if (!base_ || search_.up_to_date(*base_)) return std::nullopt;
  // A row copies only the replicas that it needs, but the whole backlog, and up to three times.
  if (search_.between_rows()) os::require_room_for(3 * history::backlog_bytes(*base_));
  if (search_.work(*base_, kEventsBetweenLooks)) tell(search_.table());
  const Clock::time_point end = Clock::now();
  return rested_ = end + (end - begun) / kWorked;
}

void Deaths::fail(const Text&) {
  search_.forget();
  base_.reset();
  const std::lock_guard lock(mutex_);
  if (asked_ != mine_) return;
  failed_ = true;
  told_ = std::make_shared<const history::WhatIfTable>(history::WhatIfTable{{}, true});
}

}  // namespace hw::engine
