#include "core/server/exercise_check.h"

#include <algorithm>

#include "core/explain/goals.h"
#include "core/picture/snapshot_builder.h"

namespace hw::server {
namespace {

using ExerciseOutcome = explain::ExerciseState::Outcome;

explain::ExerciseState judge_exercise(const api::LessonStep& step, World& world, Time start) {
  std::vector<api::GoalCondition> conditions(step.goals.size());
  std::ranges::transform(step.goals, conditions.begin(), &api::LessonGoal::condition);
  const explain::EventLog log{world.events.size(), [&world](std::size_t at) -> const Event& { return *world.events[at]; }};
  return explain::exercise_state_of(conditions, *api::SnapshotBuilder().build(world, {}, {}), log, start);
}

/// It is empty if the solution meets the goal.
std::string fault_of_goal(const api::GoalCondition& goal, explain::GoalState::Status status, const World& world) {
  if (goal.kind == api::GoalKind::writing && std::ranges::count(world.producers, goal.name, &Producer::name) == 0)
    return english("console.play.goal.no_producer"_msg, goal.name);
  if (goal.kind == api::GoalKind::retired && world.broker(BrokerId{goal.number}) == nullptr)
    return english("console.play.goal.no_broker"_msg, goal.number);
  if (status == explain::GoalState::Status::broken) return english("console.play.goal.broken"_msg);
  return status == explain::GoalState::Status::open ? english("console.play.goal.missed"_msg) : "";
}

}  // namespace

std::vector<std::string> check_exercises(const scenario::Scenario& scenario) {
  std::vector<std::string> faults;
  if (!scenario.lesson) return faults;
  scenario::Session session;
  std::size_t next = 0;
  const auto play_until = [&](std::size_t end) {
    for (; next < end; ++next) session.execute(scenario.steps[next].commands);
  };
  const auto report = [&](const api::LessonGoal& goal, const std::string& fault) {
    if (!fault.empty()) faults.push_back(fmt::format("{}:{}: {}", scenario.name, goal.line, fault));
  };
  for (const api::LessonStep& step : scenario.lesson->steps) {
    if (step.goals.empty()) continue;
    play_until(step.reveal);
    if (!session.has_cluster()) {
      report(step.goals.front(), english("console.play.goal.no_cluster"_msg));
      continue;
    }
    const Time start = session.cluster().now();
    if (judge_exercise(step, session.cluster().world(), start).outcome == ExerciseOutcome::solved)
      report(step.goals.front(), english("console.play.goal.met_at_start"_msg));
    play_until(step.end);
    World& world = session.cluster().world();
    const explain::ExerciseState state = judge_exercise(step, world, start);
    for (std::size_t i = 0; i < step.goals.size(); ++i)
      report(step.goals[i], fault_of_goal(step.goals[i].condition, state.goals[i].status, world));
  }
  return faults;
}

}  // namespace hw::server
