// LessonPlayer: a step with goals, which the learner solves on the running cluster.
#include "ui/lessons/lesson_player.h"

namespace hw::ui {

void LessonPlayer::beginExercise() {
  exercise_start_ = here_;
  // The learner decides when to act, so time neither pauses before an event nor skips a wait.
  bridge_.ownHost().tell(&api::Forecasts::set_pacing, api::Pacing::scripted);
  handOver();
  followExercise();
  emit changed();
}

void LessonPlayer::followExercise() {
  const api::Snapshot& shown = *bridge_.current();
  if (!exercise_start_ || !event_log_ || shown.cluster != exercise_start_->cluster || shown.time.seeking) return;
  std::vector<api::GoalCondition> conditions;
  for (const api::LessonGoal& goal : current().goals) conditions.push_back(goal.condition);
  explain::ExerciseState state = explain::exercise_state_of(conditions, shown, event_log_(), exercise_start_->at);
  if (state == exercise_) return;
  const bool is_decided = state.outcome != exercise_.outcome && state.outcome != explain::ExerciseState::Outcome::undecided;
  exercise_ = std::move(state);
  if (is_decided && phase_ == Phase::exercise && !real()) bridge_.setPaused(true);
  emit changed();
}

bool LessonPlayer::solved() const {
  return phase_ == Phase::exercise && exercise_.outcome == explain::ExerciseState::Outcome::solved;
}

void LessonPlayer::endExercise() {
  exercise_start_.reset();
  exercise_ = {};
}

}  // namespace hw::ui
