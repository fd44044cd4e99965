#include "core/scenario/compare/compare.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/console/paste/command_input.h"
#include "core/base/json.h"
#include "core/base/search.h"
#include "core/base/secret_lines.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/ignored_settings.h"
#include "core/cluster/settings/setting_views.h"
#include "core/console/describe/describe.h"
#include "core/scenario/compare/compare_consumers.h"
#include "core/scenario/compare/other_settings.h"
#include "core/language/command_text.h"
#include "core/language/spelling.h"

namespace hw::scenario {
namespace {

/// The value that all of the scenario's consumers start with; nothing where they do not agree.
std::optional<std::string> consumers_value_now(const Scenario& scenario, const std::string& key) {
  const char* standard = find_config(consumer_configs(), key)->standard;
  std::set<std::string> values;
  for (const Command& command : all_commands(scenario))
    if (const auto* c = get_if<cmd::ConsumerStart>(&command))
      values.insert(c->settings.contains(key) ? c->settings.at(key) : standard == nullptr ? "none" : standard);
  return values.size() == 1 ? std::optional(*values.begin()) : std::nullopt;
}

/// Names the topics that keep fewer replicas than a row says.
Text assignment_warning_of(const Scenario& scenario, const std::vector<Vary>& settings) {
  std::size_t most = 0;
  for (const Vary& vary : settings)
    for (const std::string& value : vary.values)
      if (vary.name == kReplication) most = std::max<std::size_t>(most, std::stoul(value));
  const auto is_shorter = [most](const std::vector<BrokerId>& replicas) { return replicas.size() < most; };
  std::set<std::string> topics;
  for (const Command& command : all_commands(scenario))
    if (const auto* create = get_if<cmd::TopicCreate>(&command); create != nullptr && any_of(create->assignment, is_shorter))
      topics.insert(create->name);
  return topics.empty() ? Text() : Text::of("compare.warning.short_assignment"_msg, most, fmt::format("{}", fmt::join(topics, ", ")));
}

/// Replaces each terminal line by the commands and waits that it comes to, so that their settings can be varied.
Status expand_terminal_lines(Scenario& scenario, Texts* refused) {
  const auto is_terminal = [](const ScenarioStep& step) { return !step.commands.empty() && holds_alternative<cmd::Terminal>(step.commands.front()); };
  if (none_of(scenario.steps, is_terminal)) return Done{};
  Session session;
  for (ScenarioStep& step : scenario.steps) {
    Time clock = session.has_cluster() ? session.cluster().now() : Time{};
    const Answer answer = session.execute(step.commands);
    const std::vector<history::Entry> journal = session.take_journal();
    if (!is_terminal(step) || !session.has_cluster()) continue;
    if (!answer.ok && !step.expected) {
      Text why = Text::of("{0}:{1}: {2}"_msg, scenario.name, step.line, redact_echoes(answer.output, secret_tail(step.text)));
      if (refused == nullptr) return Error{answer.error.code, std::move(why)};
      refused->push_back(std::move(why));
    }
    step.commands.clear();
    // With other settings, a consumer may have ended before the line stops it.
    step.expected.emplace();
    for (const history::Entry& entry : journal)
      step.commands.insert(step.commands.end(), {cmd::Advance{entry.before.at - std::exchange(clock, entry.before.at)}, get<Command>(entry.input)});
    step.commands.emplace_back(cmd::Advance{session.cluster().now() - clock});
  }
  return Done{};
}

std::string number(double value) {
  const double rounded = std::round(value * 10) / 10;
  return rounded == std::floor(rounded) ? fmt::format("{:.0f}", rounded) : fmt::format("{:.1f}", rounded);
}

Status check_vary(const Vary& vary) {
  const auto refused = [&](const Text& why) { return Error{ErrorCode::INVALID_REQUEST, why}; };
  if (vary.values.empty()) return refused("no value is given");
  for (const std::string& value : vary.values) {
    if (const auto key = consumer_setting_of(vary.name)) {
      if (Status fine = check_consumer_value(*key, value); !fine) return fine;
    } else if (vary.name != kReplication) {
      if (Status fine = check_settings({{vary.name, value}}); !fine) return fine;
    } else if (value.empty() || value.size() > 3 || value.find_first_not_of("0123456789") != std::string::npos || std::stoul(value) == 0) {
      return refused(fmt::format("{} is not a valid replication factor", value));
    }
  }
  return Done{};
}

void add_to_row(Compared& row, const ComparedRun& run, std::int64_t seed, std::int64_t seeds) {
  const Fared fared = run.fared();
  if (row.refused.empty()) row.refused = run.refused();
  for (const api::FaredColumn& c : api::kFaredColumns) {
    row.mean.*c.field += fared.*c.field / static_cast<double>(seeds);
    double& worst = row.worst.*c.field;
    const double value = fared.*c.field;
    if (seed == 0 || (c.harm ? value > worst : value < worst)) worst = value;
  }
}

}  // namespace

std::optional<std::string> value_now(const Scenario& scenario, const std::string& name) {
  if (const auto key = consumer_setting_of(name)) return consumers_value_now(scenario, *key);
  std::set<std::string> values;
  std::string preset = cmd::kNewestPreset;
  const auto look = [&](const cmd::Settings& settings) {
    if (const auto it = settings.find(name); it != settings.end()) values.insert(it->second == "-1" && name == "acks" ? "all" : it->second);
  };
  for (const Command& command : all_commands(scenario)) {
    if (const auto* c = get_if<cmd::CreateCluster>(&command)) look(c->settings), preset = c->preset;
    if (const auto* c = get_if<cmd::ProducerStart>(&command)) look(c->settings);
    if (const auto* c = get_if<cmd::Produce>(&command)) look(c->settings);
    if (const auto* c = get_if<cmd::ToolStart>(&command)) look(c->settings);
    if (const auto* c = get_if<cmd::TopicCreate>(&command)) {
      look(c->settings);
      if (name == kReplication && !c->assignment.empty()) values.insert(std::to_string(c->assignment.front().size()));
      else if (name == kReplication) values.insert(std::to_string(c->replication.value_or(1)));
    }
  }
  if (values.size() > 1) return std::nullopt;
  if (!values.empty()) return *values.begin();
  for (const api::SettingOf whose : {api::SettingOf::producer, api::SettingOf::topic, api::SettingOf::broker})
    for (const api::SettingView& row : api::settings_of(whose, preset))
      if (row.name == name) return row.standard;
  return std::nullopt;
}

Text warning_of(const Scenario& scenario, const std::vector<Vary>& settings) {
  std::set<std::string> ignored;
  for (const Vary& vary : settings) {
    if (vary.name == kReplication) continue;
    const std::optional<std::string> consumer_key = consumer_setting_of(vary.name);
    const std::string key = consumer_key.value_or(vary.name.substr(vary.name.rfind(':') + 1));
    bool has_effect = false;
    Preset preset;
    for (Command& command : all_commands(scenario)) {
      if (const auto* create = get_if<cmd::CreateCluster>(&command)) preset = find_preset(create->preset).value_or(preset);
      if (consumer_key) vary_consumer(command, key, "1");
      else command = with_settings(command, {{vary.name, vary.values.front()}});
      has_effect = has_effect || setting_effects(command, preset)[key];
    }
    if (!has_effect) ignored.insert(vary.name);
  }
  const Text assignments = assignment_warning_of(scenario, settings);
  if (ignored.empty()) return assignments;
  const Text no_effect = Text::of("compare.warning.no_effect"_msg, fmt::format("{}", fmt::join(ignored, ", ")));
  return assignments.empty() ? no_effect : Text::of("{0}; {1}"_msg, no_effect, assignments);
}

Result<Vary> read_vary(const std::string& typed) {
  const std::string text = clean_option_value(typed);
  const auto refused = [&](const Text& why) { return Error{ErrorCode::INVALID_REQUEST, Text::of("{0}: {1}"_msg, text, why)}; };
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos || equals == 0) return refused("expected a setting and its values, such as acks=0,1,all");
  Vary out{canonical_key(text.substr(0, equals)), split_config_list(text.substr(equals + 1))};
  for (std::string& value : out.values) value = canonical_value(out.name, value);
  if (const Status fine = check_vary(out); !fine) return refused(fine.error().text);
  return out;
}

std::vector<OtherSettings> combinations_of(const std::vector<Vary>& settings) {
  std::vector<OtherSettings> all(1);
  for (const Vary& vary : settings) {
    for (const OtherSettings& before : std::exchange(all, {}))
      for (const std::string& value : vary.values) all.emplace_back(before).emplace_back(vary.name, value);
  }
  return all;
}

Result<CompareTable> compare(const Scenario& given, const std::vector<Vary>& settings, std::int64_t seeds, Texts* refused) {
  std::int64_t runs = seeds;
  for (const Vary& v : settings)
    if ((runs *= static_cast<std::int64_t>(v.values.size())) > kComparedRunsMax)
      return Error{ErrorCode::INVALID_REQUEST, fmt::format("the comparison would need more than {} runs", kComparedRunsMax)};
  const auto scenario = std::make_shared<Scenario>(given);
  if (const Status expanded = expand_terminal_lines(*scenario, refused); !expanded) return expanded.error();
  ComparedRun unchanged(scenario, {}, 0);
  unchanged.run();
  if (!unchanged.refused().empty()) return Error{ErrorCode::INVALID_REQUEST, unchanged.refused()};
  if (!unchanged.has_cluster())
    return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: the scenario does not create a cluster", scenario->name)};
  CompareTable table{scenario->name, settings, seeds, {}, warning_of(*scenario, settings)};
  std::vector<std::optional<std::string>> now;
  for (const Vary& v : settings) now.push_back(value_now(*scenario, v.name));
  for (const OtherSettings& combination : combinations_of(settings)) {
    Compared& row = table.rows.emplace_back();
    for (const auto& setting : combination) row.values.push_back(setting.second);
    row.present = std::ranges::equal(now, row.values);
    for (std::int64_t seed = 0; seed < seeds; ++seed) {
      ComparedRun run(scenario, combination_of(combination), static_cast<std::uint64_t>(seed));
      run.run();
      add_to_row(row, run, seed, seeds);
    }
  }
  return table;
}

std::string show_compared(const CompareTable& compared) {
  std::vector<const api::FaredColumn*> columns;
  for (const api::FaredColumn& c : api::kFaredColumns)
    if (c.always || any_of(compared.rows, [&](const Compared& r) { return r.worst.*c.field != 0; }))
      columns.push_back(&c);
  std::vector<std::vector<std::string>> rows(1);
  for (const Vary& v : compared.settings) rows[0].push_back(v.name);
  for (const api::FaredColumn* c : columns) rows[0].push_back(render(c->title));
  rows[0].emplace_back("");
  for (const Compared& r : compared.rows) {
    std::vector<std::string> line = r.values;
    for (const api::FaredColumn* c : columns) {
      const std::string mean = number(r.mean.*c->field), worst = number(r.worst.*c->field);
      line.push_back(!r.has_result() || !api::is_measured(*c, r.mean.*c->field) ? "-" : mean == worst ? mean : fmt::format("{} (worst {})", mean, worst));
    }
    line.push_back(!r.refused.empty() ? "refused: " + r.refused : r.present ? "<- current settings" : "");
    rows.push_back(std::move(line));
  }
  return table(rows);
}

std::string compared_json(const CompareTable& compared) {
  // The first assignment counts as a rebalance.
  const bool has_groups = any_of(compared.rows, [](const Compared& r) { return r.worst.rebalances > 0; });
  nlohmann::ordered_json out;
  out["seeds"] = compared.seeds;
  out["rows"] = nlohmann::ordered_json::array();
  for (const Compared& r : compared.rows) {
    nlohmann::ordered_json row;
    for (std::size_t i = 0; i < r.values.size(); ++i) row["settings"][compared.settings[i].name] = r.values[i];
    row["present"] = r.present;
    row["latency_known"] = r.mean.acked > 0;
    if (!r.refused.empty()) row["refused_line"] = r.refused;
    for (const api::FaredColumn& c : api::kFaredColumns)
      if (!c.of_groups || has_groups) row["mean"][c.name] = r.mean.*c.field, row["worst"][c.name] = r.worst.*c.field;
    out["rows"].push_back(std::move(row));
  }
  return json_text(out, 2);
}

}  // namespace hw::scenario
