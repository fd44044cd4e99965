// Decides when the core thread wakes up. The engine asks for a turn every few milliseconds, and for a small cluster waking up
// costs more than the work.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

#include "core/engine/engine.h"
#include "core/system/system.h"

namespace hw::server {

class TurnTimer {
 public:
  explicit TurnTimer(std::function<void(bool)> set_fine_timers = os::set_fine_timers)
      : set_fine_timers_(std::move(set_fine_timers)) {}
  TurnTimer(const TurnTimer&) = delete;
  TurnTimer& operator=(const TurnTimer&) = delete;
  ~TurnTimer() { need_fine_timers(false); }

  /// Returns the time of the next turn, after one that `began` and has just ended. Without real clients, nobody sees the cluster
  /// between two snapshots, so one turn for each is enough as long as its work fits into a slice.
  engine::Clock::time_point next(engine::Clock::time_point asked, engine::Clock::time_point began, bool has_clients) {
    using engine::Engine;
    need_fine_timers(has_clients);
    // The extra millisecond makes sure that a snapshot is due at that turn.
    if (began >= next_frame_) next_frame_ = began + Engine::kFrame + std::chrono::milliseconds(1);
    const bool light = (engine::Clock::now() - began) * (Engine::kFrame / Engine::kTick + 2) < Engine::kSlice;
    const bool only_a_tick = asked >= began + Engine::kTick;
    return light && only_a_tick && !has_clients ? std::max(asked, next_frame_) : asked;
  }

 private:
  /// A client waits for each timer of its request. Fine timers cost power, so they are on only while there is a client.
  void need_fine_timers(bool on) {
    if (std::exchange(has_fine_timers_, on) != on) set_fine_timers_(on);
  }

  std::function<void(bool)> set_fine_timers_;
  bool has_fine_timers_ = false;
  engine::Clock::time_point next_frame_;
};

}  // namespace hw::server
