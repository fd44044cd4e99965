// Between the core thread and the thread that works for it: the newest job, and what came of it. What came of an older one is dropped.
#pragma once

#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <utility>

#include "core/engine/background.h"

namespace hw::engine {

/// Call Background::wake() after handing over a job.
template <class Job, class Told>
class Desk : public Errand {
 public:
  /// `news`: called from the thread that works, when told() is another. It may be empty.
  explicit Desk(std::function<void()> news) : news_(std::move(news)) {}

  // Core thread.
  /// Takes the place of the job before. What was told is void, or stands until this one is answered.
  enum class Before : std::uint8_t { is_void, stands };
  void begin(Job job, Before told = Before::is_void) {
    const std::lock_guard lock(mutex_);
    ++asked_;
    job_ = std::move(job);
    if (told == Before::is_void) told_ = {};
  }
  /// Nobody waits for the job any more.
  void drop(Told instead = {}) {
    const std::lock_guard lock(mutex_);
    ++asked_;
    job_.reset();
    told_ = std::move(instead);
  }
  Told told() const {
    const std::lock_guard lock(mutex_);
    return told_;
  }
  /// The same, once.
  Told take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(told_, Told{});
  }

 protected:
  // The thread that works.
  bool is_current() const {
    const std::lock_guard lock(mutex_);
    return asked_ == mine_;
  }
  /// True: something else is asked for than last time, and `job` is that now.
  bool next(std::optional<Job>& job) {
    const std::lock_guard lock(mutex_);
    if (std::exchange(mine_, asked_) == asked_) return false;
    job = std::exchange(job_, std::nullopt);
    return true;
  }
  void tell(Told told) {
    {
      const std::lock_guard lock(mutex_);
      if (mine_ != asked_) return;
      told_ = std::move(told);
    }
    if (news_) news_();
  }

  mutable std::mutex mutex_;
  std::uint64_t asked_ = 0, mine_ = 0;  // the number of the newest job, and of the one that is worked on
  std::optional<Job> job_;
  Told told_{};

 private:
  std::function<void()> news_;
};

}  // namespace hw::engine
