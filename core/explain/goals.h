// Decides whether a run meets the conditions of an exercise. It keeps no state, so Undo and the timeline need no care.
#pragma once

#include <cstdint>
#include <vector>

#include "core/explain/lesson_goal.h"
#include "core/explain/recent_events.h"

namespace hw::explain {

struct GoalState {
  /// A condition that forbids an event is `kept` until it is `broken`. Any other is `open` or `met`, and can change back.
  enum class Status : std::uint8_t { open, met, kept, broken };

  Status status = Status::open;
  /// The first event that broke it.
  EventSeq event{0};

  bool operator==(const GoalState&) const = default;
};

struct ExerciseState {
  enum class Outcome : std::uint8_t { undecided, solved, failed };

  Outcome outcome = Outcome::undecided;
  /// In the order of the conditions.
  std::vector<GoalState> goals;
  /// The first event that broke a condition.
  EventSeq failure{0};

  bool operator==(const ExerciseState&) const = default;
};

/// Events count from `start` on. The exercise is not solved while `log` lacks some of the snapshot's events.
ExerciseState exercise_state_of(const std::vector<api::GoalCondition>& conditions, const api::Snapshot& snapshot,
                                const EventLog& log, Time start);

}  // namespace hw::explain
