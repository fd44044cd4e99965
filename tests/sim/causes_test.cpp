// A cause is real: without the actions that `why` names, the event must vanish or change. The oracle only reruns the simulation and
// compares event logs, so it shares no logic with the causes under test.
#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/analysis/why.h"
#include "tests/sim/table_actions.h"

namespace hw::tests::experiment::causes_test {
namespace {

using history::WhySteps;

Run run_to_end(const Sequence& sequence, const RunOptions& options = {}) {
  Run run = run_of(sequence, options);
  run.session.cluster().advance_to(run.world().now() + secs(40));
  return run;
}

/// A second event of the same kind may be close by, and must not stand in for one that has vanished.
std::ptrdiff_t count_of(const Event& event, const World& world) {
  return std::ranges::count_if(world.events, [&](const auto& other) {
    return other->kind == event.kind && other->broker == event.broker && other->because == event.because &&
           std::abs((other->time - event.time).us) < secs(1).us &&
           render(other->title, other->args) == render(event.title, event.args);
  });
}

/// A broker that is not killed can fill its disk instead, or be stopped by a rolling restart. Such an outage did not happen, so the
/// rerun cannot judge the cause.
bool has_other_outage(const World& rerun, const World& original, Time until) {
  return std::ranges::any_of(rerun.events, [&](const auto& event) {
    const bool goes_down = event->reason == EventReason::halted || event->reason == EventReason::stopped;
    return goes_down && !event->outside && event->time <= until && count_of(*event, original) == 0;
  });
}

/// A rolling restart can stop the same broker in the same second as the action that was left out.
bool is_done_anyway(const Actions& named, const Run& run, const World& rerun) {
  return std::ranges::any_of(run.action_of, [&](const auto& emitted) {
    const Event& event = *run.world().event(emitted.first);
    return named.contains(emitted.second) && event.reason == EventReason::shutting_down && count_of(event, rerun) > 0;
  });
}

using Explain = WhySteps (*)(const World&, const Event&);

WhySteps explain_by_why(const World& world, const Event& event) { return history::why_event(world, event.seq).value(); }

void try_explanations(const Sequence& sequence, Explain explain, Verdicts& verdicts) {
  const Run run = run_to_end(sequence);
  std::map<Actions, Run> reruns;
  for (const auto& event : run.world().events) {
    if (event->time < run.first_action) continue;
    Actions named;
    std::string said;
    for (const history::WhyStep& step : explain(run.world(), *event)) {
      if (run.action_of.contains(step.event)) named.insert(run.action_of.at(step.event));
      if (step.event.v > 0) said += fmt::format("  {:.3f} s: {}\n", step.at.seconds(), render(step.text, step.args));
    }
    const bool blames_harmless = std::ranges::any_of(named, [&](std::size_t i) { return is_harmless(sequence.actions[i]); });
    verdicts.check("no harmless cause", !blames_harmless || run.action_of.contains(event->seq), sequence, said);
    if (!reruns.contains(named)) reruns.emplace(named, run_to_end(sequence, {named, &run}));
    const World& rerun = reruns.at(named).world();
    const bool changes = count_of(*event, rerun) < count_of(*event, run.world());
    if (!changes && (is_done_anyway(named, run, rerun) || has_other_outage(rerun, run.world(), event->time))) {
      ++verdicts.undecided;
    } else {
      verdicts.check("cause", changes, sequence, said);
    }
  }
}

TEST(Causes, WithoutTheNamedActionsAnEventVanishesOrChanges) {
  try_seeds(seed_count(), [](const Sequence& sequence, Verdicts& verdicts) {
    try_explanations(sequence, explain_by_why, verdicts);
  }).expect_all_hold({"cause"});
}

TEST(Causes, TheSameHoldsForEveryCommandOfTheTables) {
  try_table_seeds(seed_count(), [](const Sequence& sequence, Verdicts& verdicts) {
    try_explanations(sequence, explain_by_why, verdicts);
  }).expect_all_hold({"cause", "no harmless cause"});
}

TEST(Causes, TheExperimentRejectsAnExtraCause) {
  const Explain add_latest = [](const World& world, const Event& event) {
    WhySteps steps = explain_by_why(world, event);
    const auto latest = std::find_if(world.events.rbegin(), world.events.rend(),
                                     [&](const auto& other) { return other->outside && other->seq <= event.seq; });
    steps.push_back(history::step_of(**latest));
    return steps;
  };
  const auto experiment = [&](const Sequence& sequence, Verdicts& verdicts) { try_explanations(sequence, add_latest, verdicts); };
  EXPECT_TRUE(try_table_seeds(20, experiment).has_failure_of("no harmless cause"));
}

TEST(Causes, TheExperimentRejectsBlamingTheLatestAction) {
  const Explain blame_latest = [](const World& world, const Event& event) {
    WhySteps steps;
    for (const auto& other : world.events) {
      if (other->outside && other->seq <= event.seq) steps = {history::step_of(*other)};
    }
    return steps;
  };
  const auto experiment = [&](const Sequence& sequence, Verdicts& verdicts) { try_explanations(sequence, blame_latest, verdicts); };
  EXPECT_TRUE(try_seeds(10, experiment).has_failure_of("cause"));
}

}  // namespace
}  // namespace hw::tests::experiment::causes_test
