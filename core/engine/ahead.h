// Finds out what comes if nobody acts.
#pragma once

#include <optional>

#include "core/engine/desk.h"
#include "core/analysis/foresight.h"

namespace hw::engine {

struct ForecastJob {
  history::Way way;
  Duration horizon;
};

/// told() is null until it is found out.
class Ahead final : public Desk<ForecastJob, history::FutureRef> {
 public:
  using Desk::Desk;

  // Core thread.
  /// Restarts the forecast at the end of its way. The last forecast can be kept when only the copy is replaced, because a copy that
  /// has run for long shares little memory with the cluster.
  void begin(ForecastJob job, Before known);
  /// Time has come there. True: it should be looked further.
  bool reached(Time now);

 private:
  static constexpr std::int64_t kSlice = 20000;  // events
  std::optional<Clock::time_point> work() override;
  void fail(const Text&) override;
  /// Returns the moment that is shown.
  Time take_job();

  Time now_, again_ = kNever;                    // behind the lock: the moment shown; from when on it is to be looked further
  std::optional<history::Foresight> foresight_;  // of the thread that works
};

}  // namespace hw::engine
