// Finds out what would help, where something is wrong or will be.
#pragma once

#include <optional>
#include <string>

#include "core/engine/desk.h"
#include "core/history/course.h"
#include "core/scenario/fixes/remedies.h"

namespace hw::engine {

/// told() is null where nothing is wrong, or it is not found out yet.
class Remedier final : public Desk<history::Way, history::RemediesRef> {
 public:
  using Desk::Desk;

 private:
  static constexpr std::int64_t kSlice = 20000;  // events
  std::optional<Clock::time_point> work() override;
  void fail(const Text&) override { search_.reset(); }

  std::optional<scenario::FixFinder> search_;  // of the thread that works
};

}  // namespace hw::engine
