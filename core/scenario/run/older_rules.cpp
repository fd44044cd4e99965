#include "core/scenario/run/older_rules.h"

#include "core/base/catalog.h"
#include "core/cluster/settings/former_rules.h"
#include "core/scenario/run/former_output.h"

namespace hw::scenario {
namespace {

bool passes_under(Scenario scenario, std::string_view release, std::uint64_t corrected = 0) {
  for_each_cluster(scenario, [&](cmd::CreateCluster& cluster) {
    cluster.rules = release;
    cluster.corrected = corrected;
  });
  Session session;
  FormerOutput former(scenario);
  for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
    const ScenarioStep& step = scenario.steps[i];
    const Answer answer = session.execute(step.commands);
    if (step.expected ? !former.matches(i, answer.output) : !answer.ok) return false;
  }
  return true;
}

}  // namespace

std::vector<std::string> release_names() { return {kReleases.begin(), kReleases.end()}; }

std::string older_rules_hint(const Scenario& scenario, bool rejected) {
  const std::string repair =
      english(rejected ? "console.play.passes_under_older_rules.edit"_msg : "console.play.passes_under_older_rules.record"_msg);
  for (auto release = kReleases.rbegin() + 1; release != kReleases.rend(); ++release) {
    if (!passes_under(scenario, *release)) continue;
    std::string hint = english("console.play.passes_under_older_rules"_msg, scenario.name, std::string(*release), repair) + '\n';
    for (const FormerRuleRow& row : kFormerRules) {
      const bool applies = (former_rules_of(*release).value_or(0) & bit_of(row.rule)) != 0;
      if (applies && !passes_under(scenario, *release, bit_of(row.rule)))
        hint += english("console.play.former_rule"_msg, std::string(row.ended), std::string(row.says)) + '\n';
    }
    return hint;
  }
  return {};
}

}  // namespace hw::scenario
