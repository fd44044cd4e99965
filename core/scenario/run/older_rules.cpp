#include "core/scenario/run/older_rules.h"

#include "core/base/catalog.h"
#include "core/base/search.h"
#include "core/cluster/settings/former_rules.h"
#include "core/scenario/run/former_output.h"

namespace hw::scenario {
namespace {

// The window waits for this check, so it ends after a few seconds of work.
constexpr std::int64_t kStepsChecked = 2000000;

enum class Trial : std::uint8_t { passes, fails, too_long };

/// Returns false if the cluster reached the limit of steps first.
bool advance_within(Cluster& cluster, Duration span, std::int64_t step_limit) {
  const Time end = cluster.now() + span;
  while (cluster.world().timers.next_time() <= end) {
    if (cluster.world().steps > step_limit) return false;
    cluster.next_moment();
  }
  cluster.advance_to(end);
  return true;
}

bool has_just_happened(const World& world, EventKind kind) {
  return any_of(world.events, [&](const auto& event) { return event->kind == kind && world.now() - event->time <= secs(1); });
}

Trial try_rules(Scenario scenario, std::string_view release, const std::vector<std::string>& corrected,
                const std::vector<LessonPause>& pauses, std::int64_t step_limit) {
  for_each_cluster(scenario, [&](cmd::CreateCluster& cluster) {
    cluster.rules = release;
    cluster.corrected = corrected;
  });
  Session session;
  FormerOutput former(scenario);
  for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
    const ScenarioStep& step = scenario.steps[i];
    const auto* advance = step.commands.empty() ? nullptr : get_if<cmd::Advance>(&step.commands.front());
    if (advance != nullptr && !step.expected && session.has_cluster() && step_limit != INT64_MAX) {
      if (!advance_within(session.cluster(), advance->span, step_limit)) return Trial::too_long;
    } else if (const Answer answer = session.execute(step.commands); step.expected ? !former.matches(i, answer) : !answer.ok) {
      return Trial::fails;
    }
    for (const LessonPause& pause : pauses) {
      if (pause.after == i + 1 && pause.event && session.has_cluster() &&
          !has_just_happened(session.cluster().world(), *pause.event))
        return Trial::fails;
    }
  }
  return Trial::passes;
}

bool passes_under(const Scenario& scenario, std::string_view release, const std::vector<std::string>& corrected = {}) {
  return try_rules(scenario, release, corrected, {}, INT64_MAX) == Trial::passes;
}

/// A scenario that continues the window's cluster, or waits for real clients, cannot be tried on its own.
bool leaves_rules_open(const Scenario& scenario) {
  bool creates_cluster = false;
  for (const Command& command : all_commands(scenario)) {
    const auto* cluster = get_if<cmd::CreateCluster>(&command);
    if (holds_alternative<cmd::Listen>(command) || (cluster != nullptr && !cluster->rules.empty())) return false;
    creates_cluster = creates_cluster || cluster != nullptr;
  }
  return creates_cluster;
}

std::vector<LessonPause> pauses_of(const Scenario& scenario) {
  std::vector<LessonPause> pauses;
  if (!scenario.lesson) return pauses;
  for (const LessonStep& step : scenario.lesson->steps) pauses.insert(pauses.end(), step.pauses.begin(), step.pauses.end());
  return pauses;
}

/// The name of that rule, or those of all the others.
std::vector<std::string> rule_names(const FormerRuleRow& row, bool others) {
  std::vector<std::string> names;
  for (const FormerRuleRow& each : kFormerRules)
    if ((each.rule != row.rule) == others) names.emplace_back(each.name);
  return names;
}

}  // namespace

std::vector<std::string> release_names() { return {kReleases.begin(), kReleases.end()}; }

Text fall_back_to_older_rules(Scenario& scenario) {
  const bool expects_output = any_of(scenario.steps, [](const ScenarioStep& step) { return step.expected.has_value(); });
  if (!leaves_rules_open(scenario) || (!expects_output && !scenario.lesson)) return {};
  // An author may put a pause long after its event, so the output alone decides if no rules fit the pauses.
  for (std::vector<LessonPause> pauses = pauses_of(scenario);; pauses.clear()) {
    for (std::size_t newer = kReleases.size(); newer > 0; --newer) {
      const std::string release(kReleases.at(newer - 1));
      if (release != kReleases.back() && !has_former_rules(release)) continue;
      const Trial trial = try_rules(scenario, release, {}, pauses, kStepsChecked);
      if (trial == Trial::too_long) return "scenario.rules.not_checked"_msg;
      if (trial == Trial::fails) continue;
      if (release == kReleases.back()) return {};
      for_each_cluster(scenario, [&release](cmd::CreateCluster& cluster) { cluster.rules = release; });
      return Text::of("scenario.rules.older"_msg, release);
    }
    if (pauses.empty()) return expects_output ? Text("scenario.rules.none_fit"_msg) : Text();
  }
}

std::string older_rules_hint(const Scenario& scenario, bool rejected) {
  const std::string repair =
      english(rejected ? "console.play.passes_under_older_rules.edit"_msg : "console.play.passes_under_older_rules.record"_msg);
  for (auto release = kReleases.rbegin() + 1; release != kReleases.rend(); ++release) {
    if (!has_former_rules(*release) || !passes_under(scenario, *release)) continue;
    std::string rules;
    // Where either of two rules gives the former result, neither is necessary, so the second round names those that suffice.
    for (const bool alone : {false, true}) {
      for (const FormerRuleRow& row : kFormerRules) {
        if (has_former_rule(*release, row) && passes_under(scenario, *release, rule_names(row, alone)) == alone)
          rules += english("console.play.former_rule"_msg, std::string(row.ended), std::string(row.says)) + '\n';
      }
      if (!rules.empty()) break;
    }
    return english("console.play.passes_under_older_rules"_msg, scenario.name, std::string(*release), repair)
        .append("\n")
        .append(rules);
  }
  return {};
}

}  // namespace hw::scenario
