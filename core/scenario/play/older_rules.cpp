#include "core/scenario/play/older_rules.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "core/base/search.h"
#include "core/cluster/settings/former_rules.h"
#include "core/scenario/play/expected_output.h"

namespace hw::scenario {
namespace {

// The window waits for this check, so it ends after a few seconds of work.
constexpr std::int64_t kStepsChecked = 2000000;

/// How far a file is from what it expects under the rules of one release. Its wording may be outdated under all of them.
struct Misfit {
  bool rejects_command = false;
  /// An author may put a pause long after its event, so this can be true under all rules.
  bool misses_pause = false;
  std::size_t differing_blocks = 0;

  bool operator<(const Misfit& other) const {
    return std::tie(rejects_command, misses_pause, differing_blocks) <
           std::tie(other.rejects_command, other.misses_pause, other.differing_blocks);
  }
};

/// Returns false if the cluster reached the limit of steps first.
bool advance_within(Cluster& cluster, Duration span) {
  const Time end = cluster.now() + span;
  while (cluster.world().timers.next_time() <= end) {
    if (cluster.world().steps > kStepsChecked) return false;
    cluster.next_moment();
  }
  cluster.advance_to(end);
  return true;
}

bool has_just_happened(const World& world, EventKind kind) {
  return any_of(world.events, [&](const auto& event) { return event->kind == kind && world.now() - event->time <= secs(1); });
}

void apply_rules(Scenario& scenario, std::string_view release) {
  for_each_cluster(scenario, [release](cmd::CreateCluster& cluster) { cluster.rules = release; });
}

/// Returns nothing if the run is too long to check. It stops as soon as it fits no better than `best`.
std::optional<Misfit> try_rules(Scenario scenario, std::string_view release, const std::vector<LessonPause>& pauses,
                                const Misfit& best) {
  apply_rules(scenario, release);
  Session session;
  Misfit misfit;
  for (std::size_t i = 0; i < scenario.steps.size() && misfit < best; ++i) {
    const ScenarioStep& step = scenario.steps[i];
    const auto* advance = step.commands.empty() ? nullptr : get_if<cmd::Advance>(&step.commands.front());
    if (advance != nullptr && !step.expected && session.has_cluster()) {
      if (!advance_within(session.cluster(), advance->span)) return std::nullopt;
    } else if (const Answer answer = session.execute(step.commands); step.expected) {
      misfit.differing_blocks += output_matches(*step.expected, answer.output) ? 0 : 1;
    } else if (!answer.ok) {
      return Misfit{.rejects_command = true};
    }
    misfit.misses_pause = misfit.misses_pause || any_of(pauses, [&](const LessonPause& pause) {
                            return pause.after == i + 1 && pause.event && session.has_cluster() &&
                                   !has_just_happened(session.cluster().world(), *pause.event);
                          });
  }
  return misfit;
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

}  // namespace

Text fall_back_to_older_rules(Scenario& scenario) {
  const bool expects_output = any_of(scenario.steps, [](const ScenarioStep& step) { return step.expected.has_value(); });
  if (!leaves_rules_open(scenario) || (!expects_output && !scenario.lesson)) return {};
  const std::vector<LessonPause> pauses = pauses_of(scenario);
  std::string_view chosen = kReleases.back();
  Misfit best{.rejects_command = true};
  for (auto release = kReleases.rbegin(); release != kReleases.rend() && Misfit{} < best; ++release) {
    if (*release != kReleases.back() && !has_former_rules(*release)) continue;
    const std::optional<Misfit> misfit = try_rules(scenario, *release, pauses, best);
    if (!misfit) return "scenario.rules.not_checked"_msg;
    if (*misfit < best) std::tie(chosen, best) = std::pair(*release, *misfit);
  }
  if (chosen == kReleases.back()) return best.differing_blocks > 0 ? Text("scenario.rules.none_fit"_msg) : Text();
  apply_rules(scenario, chosen);
  return Text::of("scenario.rules.older"_msg, std::string(chosen));
}

}  // namespace hw::scenario
