// LessonPlayer: a step with goals, which the learner solves on the running cluster.

#include "core/base/search.h"
#include "ui/lessons/lesson_player.h"

namespace hw::ui {

void LessonPlayer::beginExercise() {
  exercise_start_ = here_;
  // The learner decides when to act, so time neither pauses before an event nor skips a wait.
  bridge_.ownHost().tell(&api::Forecasts::set_pacing, api::Pacing::scripted);
  if (!frames_for_) handOver();
  followExercise();
  emit changed();
}

void LessonPlayer::followExercise() {
  updateHiddenAnswer();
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

void LessonPlayer::updateHiddenAnswer() {
  const api::Moment& shown = bridge_.current()->time.moment;
  const bool has_acted = exercise_start_ && shown.cluster == exercise_start_->cluster && shown.inputs > exercise_start_->inputs;
  const bool hides = lesson_ && (phase_ == Phase::entering || phase_ == Phase::exercise) && !current().goals.empty() &&
                     !shows_hints_ && !has_acted && exercise_.outcome == explain::ExerciseState::Outcome::undecided;
  if (std::exchange(hides_answer_, hides) != hides) emit answerHiddenChanged();
}

bool LessonPlayer::offersHints() const {
  return phase_ == Phase::exercise && !shows_hints_ && !solved() &&
         any_of(current().goals, [](const api::LessonGoal& goal) { return goal.hint.has_value(); });
}

void LessonPlayer::showHints(bool shown) {
  if (std::exchange(shows_hints_, shown) != shown) emit changed();
}

void LessonPlayer::endExercise() {
  shows_hints_ = false;
  exercise_start_.reset();
  exercise_ = {};
}

}  // namespace hw::ui
