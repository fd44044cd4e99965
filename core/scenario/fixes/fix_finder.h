// Finds the commands that reach a goal, by trying each on a copy of the cluster. Why, the inspector and the map ask it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <vector>

#include "core/history/course.h"
#include "core/scenario/fixes/acts.h"

namespace hw::scenario {

/// What became of one copy. Each figure is better if it is smaller.
struct TrialResult {
  /// Partitions at the end: without a leader, led but below min ISR, and with any replica missing.
  std::int64_t offline = 0;
  std::int64_t rejecting = 0;
  std::int64_t without_controller = 0;
  std::int64_t lost = 0;
  std::int64_t failed = 0;
  std::int64_t under_replicated = 0;
  /// How long the trouble lasted, or how long the client waited for each record. It is not set if the trouble did not end.
  std::optional<Duration> wait;
  /// The trouble ended, but another fault brought it back.
  bool relapses = false;
};

struct FixGoal {
  /// Makes the judge of one copy, which is asked a few times per second. It returns true once the result is final.
  std::function<std::function<bool(Cluster&, TrialResult&)>()> judge;
  std::function<bool(const TrialResult& one, const TrialResult& other)> is_better;
  Duration trial_time;
  /// Each repair is also tried alone, so that partial help is found.
  bool accepts_partial_help = false;
  /// The trouble that is left, in ever narrower terms. A long fix is also cut down to the acts that each of them needs.
  std::vector<std::int64_t (*)(const TrialResult&)> narrower = {};
};

struct Fix {
  Acts acts;
  TrialResult fared;
};

class FixFinder {
 public:
  /// `options` are tried one at a time, and together with the repairs if those are not enough.
  FixFinder(const Cluster& start, FixGoal goal, Acts repairs, std::vector<Acts> options);
  /// Runs copies for about so many events. It returns false once all was tried.
  bool work(std::int64_t events);
  /// What happens if nobody acts. It is not set until that was tried.
  const std::optional<TrialResult>& unaided() const { return unaided_; }
  /// No fix has an act that it can do without. Those that keep durability are first.
  std::vector<Fix> found() const;

 private:
  void begin_trial();
  bool look(Cluster& copy);
  void end_trial();
  bool is_as_good(const TrialResult& plan) const;
  /// Keeps the plan that has shrunk, and goes on with its next narrower goal if that is worth it.
  void end_shrinking();
  void add_plans();

  Cluster start_;
  FixGoal goal_;
  Acts repairs_;
  std::vector<Acts> options_;
  std::deque<Acts> plans_{Acts{}};
  std::optional<TrialResult> unaided_;
  std::vector<Fix> found_;
  /// The plan that has helped, and the first of its acts that it may not need.
  std::optional<Fix> shrinking_;
  std::size_t doubted_ = 0;
  /// How many of FixGoal::narrower that plan has been cut down to.
  std::size_t narrowed_ = 0;
  bool has_tried_repairs_ = false;

  std::optional<history::Course> course_;
  Acts tried_;
  std::vector<Command> pending_;
  std::function<bool(Cluster&, TrialResult&)> judge_;
  TrialResult fared_;
};

}  // namespace hw::scenario
