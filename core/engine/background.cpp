#include "core/engine/background.h"

#include <algorithm>
#include <cstdio>
#include <exception>
#include <utility>

#include "core/base/checks_throw.h"
#include "core/system/memory_guard.h"
#include "core/system/system.h"

namespace hw::engine {

Background::Background(std::vector<Errand*> errands, On on) : errands_(std::move(errands)) {
  if (on == On::its_thread) thread_ = std::thread([this] { run(); });
}

Background::~Background() {
  {
    const std::lock_guard lock(mutex_);
    stop_ = true;
  }
  changed_.notify_all();
  if (thread_.joinable()) thread_.join();
}

void Background::wake() {
  {
    const std::lock_guard lock(mutex_);
    woken_ = true;
  }
  changed_.notify_all();
}

bool Background::work_here(const std::function<bool()>& in_time) {
  if (thread_.joinable()) return false;
  for (;;) {
    const std::optional<Clock::time_point> next = turn();
    if (next != Clock::time_point::min()) return false;
    if (!in_time()) return true;
  }
}

/// The most urgent one that has something to do works for a slice. When the next turn is due.
std::optional<Clock::time_point> Background::turn() {
  std::optional<Clock::time_point> next;
  for (Errand* errand : errands_) {
    std::optional<Clock::time_point> own;
    try {
      own = errand->work();
      // One that rests between its slices holds its copies too.
      if (own) os::require_memory();
    } catch (const std::exception& e) {
      if (!os::is_out_of_memory(e)) std::fprintf(stderr, "highwater: internal error in a background simulation: %s\n", e.what());
      errand->fail(os::fault_text(e));
    }
    if (own == Clock::time_point::min()) return own;
    if (own) next = next ? std::min(*next, *own) : own;
  }
  return next;
}

void Background::run() {
  const ChecksThrow throwing;
  os::let_others_go_first();  // the core's thread and the window's
  std::unique_lock lock(mutex_);
  while (!stop_) {
    woken_ = false;
    lock.unlock();
    const std::optional<Clock::time_point> next = turn();
    lock.lock();
    const auto called = [this] { return stop_ || woken_; };
    if (!next)
      changed_.wait(lock, called);
    else if (*next != Clock::time_point::min())
      changed_.wait_until(lock, *next, called);
  }
}

}  // namespace hw::engine
