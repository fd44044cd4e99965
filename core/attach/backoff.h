// Exponential backoff between attempts to reach a broker. One thread.
#pragma once

#include <algorithm>
#include <chrono>

#include "core/base/types.h"

namespace hw::attach {

class Backoff {
 public:
  /// Records a failed attempt and returns the delay before the next one: 0.5 s, then twice as long each time, up to 10 s.
  Duration fail() {
    delay_ = std::clamp(delay_ * 2, kFirstDelay, kLongestDelay);
    retry_at_ = std::chrono::steady_clock::now() + delay_;
    return millis(delay_.count());
  }
  void reset() { *this = {}; }
  /// Whether the delay that fail() returned is still running.
  bool is_waiting() const { return std::chrono::steady_clock::now() < retry_at_; }

 private:
  static constexpr std::chrono::milliseconds kFirstDelay{500};
  static constexpr std::chrono::milliseconds kLongestDelay{10000};

  std::chrono::milliseconds delay_{0};
  std::chrono::steady_clock::time_point retry_at_;
};

}  // namespace hw::attach
