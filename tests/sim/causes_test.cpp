// Tests explanations by experiment: without the actions that `why` names, the event must vanish or change. The oracle only reruns
// the simulation and compares event logs, so it shares no logic with the causes under test.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "core/history/why.h"
#include "core/scenario/run/session.h"
#include "core/scenario/words/command_text.h"
#include "tests/seeds.h"

namespace hw::history::causes_test {
namespace {

struct Action {
  std::string command;
  int seconds_after = 0;
};

struct Sequence {
  std::vector<std::string> setup;
  std::vector<Action> actions;
};

/// Positions in Sequence::actions.
using Actions = std::set<std::size_t>;

/// Two to six of the window's actions, with gaps both shorter and longer than the timeouts.
Sequence sequence_of(std::uint64_t seed) {
  std::mt19937_64 random(seed);
  const auto pick = [&]<class T>(const std::vector<T>& from) { return from[random() % from.size()]; };
  Sequence out;
  const std::string preset = pick(std::vector<std::string>{"4.4", "4.4", "3.9", "2.8"});
  out.setup = {
      fmt::format("cluster brokers=3 preset={} seed={} replica.lag.time.max.ms=10000 leader.imbalance.check.interval.seconds=60",
                  preset, seed),
      fmt::format("topic create t assignment=0:1:2,1:2:0 min.insync.replicas={}", 1 + random() % 2),
      "producer start p topic=t rate=2/s acks=all", "advance 5s"};
  const std::vector<std::string> commands{"kill broker {0}",
                                          "stop broker {0}",
                                          "start broker {0}",
                                          "start broker {0}",
                                          "pause broker {0}",
                                          "resume broker {0}",
                                          "lag broker {0} 20s",
                                          "lag broker {0} 0s",
                                          "cut {0}<->{1}",
                                          "cut {0}<->controller",
                                          "heal",
                                          "freeze replica t-0 {0}",
                                          "set topic t unclean.leader.election.enable=true",
                                          "set topic t min.insync.replicas={2}"};
  for (std::uint64_t left = 2 + random() % 5; left > 0; --left) {
    const std::uint64_t broker = random() % 3;
    const std::uint64_t other = (broker + 1 + random() % 2) % 3;
    out.actions.push_back({fmt::format(fmt::runtime(pick(commands)), broker, other, broker + 1), pick(std::vector{1, 3, 12, 25})});
  }
  return out;
}

struct Run {
  scenario::Session session;
  /// The action that emitted an event while it was executed.
  std::map<EventSeq, std::size_t> action_of;
  Actions rejected;
  Time first_action;

  const World& world() const { return session.cluster().world(); }
};

Run run_without(const Sequence& sequence, const Actions& left_out) {
  Run run;
  const auto execute = [&](const std::string& line) { return run.session.execute(scenario::parse_line(line).value()).ok; };
  for (const std::string& line : sequence.setup) EXPECT_TRUE(execute(line)) << line;
  run.first_action = run.world().now();
  for (std::size_t i = 0; i < sequence.actions.size(); ++i) {
    const std::size_t before = run.world().events.size();
    if (!left_out.contains(i) && !execute(sequence.actions[i].command)) run.rejected.insert(i);
    for (std::size_t at = before; at < run.world().events.size(); ++at) run.action_of[run.world().events[at]->seq] = i;
    execute(fmt::format("advance {}s", sequence.actions[i].seconds_after));
  }
  execute("advance 40s");
  return run;
}

bool has_same_event(const World& world, const Event& event) {
  return std::ranges::any_of(world.events, [&](const auto& other) {
    return other->kind == event.kind && other->because == event.because && std::abs((other->time - event.time).us) < secs(1).us &&
           render(other->title, other->args) == render(event.title, event.args);
  });
}

using Explain = WhySteps (*)(const World&, const Event&);

WhySteps explain_by_why(const World& world, const Event& event) { return why_event(world, event.seq).value(); }

struct Verdicts {
  int tried = 0;
  std::vector<std::string> failures;
};

void try_explanations(const Sequence& sequence, Explain explain, Verdicts& verdicts) {
  const Run run = run_without(sequence, {});
  std::map<Actions, Run> reruns;
  for (const auto& event : run.world().events) {
    if (event->time < run.first_action) continue;
    // A rejected action, such as the second of two kills, did not happen, so it must not take the place of one that is left out.
    Actions named = run.rejected;
    std::string said;
    for (const WhyStep& step : explain(run.world(), *event)) {
      if (run.action_of.contains(step.event)) named.insert(run.action_of.at(step.event));
      if (step.event.v > 0) said += fmt::format("\n  {:.3f} s: {}", step.at.seconds(), render(step.text, step.args));
    }
    if (!reruns.contains(named)) reruns.emplace(named, run_without(sequence, named));
    ++verdicts.tried;
    if (!has_same_event(reruns.at(named).world(), *event)) continue;
    std::string script = fmt::format("{}; {}", sequence.setup[0], sequence.setup[1]);
    for (const Action& action : sequence.actions) script += fmt::format("; {}; advance {}s", action.command, action.seconds_after);
    verdicts.failures.push_back(fmt::format("{}\nhas the last event also without the actions in:{}", script, said));
  }
}

Verdicts try_seeds(std::uint64_t seeds, Explain explain) {
  Verdicts verdicts;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) try_explanations(sequence_of(seed), explain, verdicts);
  return verdicts;
}

TEST(Causes, WithoutTheNamedActionsAnEventVanishesOrChanges) {
  const Verdicts verdicts = try_seeds(tests::seeds<std::uint64_t>(100, 5000), explain_by_why);
  RecordProperty("explanations", verdicts.tried);
  EXPECT_GT(verdicts.tried, 500);
  // The goal is none. docs/limits.md describes those that remain in the nightly run, and this number must only go down.
  const auto known = tests::seeds<std::size_t>(0, 83);
  EXPECT_LE(verdicts.failures.size(), known) << fmt::format("{}", fmt::join(verdicts.failures, "\n\n"));
}

TEST(Causes, TheExperimentRejectsBlamingTheLatestAction) {
  const auto blame_latest = [](const World& world, const Event& event) {
    WhySteps steps;
    for (const auto& other : world.events) {
      if (other->outside && other->seq <= event.seq) steps = {step_of(*other)};
    }
    return steps;
  };
  EXPECT_FALSE(try_seeds(10, blame_latest).failures.empty());
}

}  // namespace
}  // namespace hw::history::causes_test
