// Joins what log lines say about settings with what the metadata log says. Each value holds from its line on.
#include <algorithm>

#include "core/base/sort.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

// Brokers create the logs of a new topic within this time.
constexpr std::int64_t kTopicCreationMs = 3000;

void add_setting(std::vector<SettingChange>& changes, const SettingChange& change) {
  const auto last = std::find_if(changes.rbegin(), changes.rend(), [&](const auto& c) { return c.setting == change.setting; });
  if (last == changes.rend() ? change.value >= 0 : last->value != change.value) changes.push_back(change);
}

/// Brokers decide with some settings and controllers with others. A setting on which those nodes disagree is unknown.
std::int32_t agreed_value(Setting setting, const std::map<std::int32_t, std::int32_t>& by_node, const Incident& incident) {
  std::set<std::int32_t> of_brokers;
  std::set<std::int32_t> of_controllers;
  for (const auto& [node, value] : by_node)
    (node < 0 || incident.brokers.contains(node) ? of_brokers : of_controllers).insert(value);
  const bool controller_decides = setting == Setting::session_timeout_ms || setting == Setting::unclean_election;
  const std::set<std::int32_t>& values = controller_decides && !of_controllers.empty() ? of_controllers : of_brokers;
  return values.size() == 1 ? *values.begin() : -1;
}

void join_static_settings(Collected& collected, const MetadataCoverage& metadata) {
  Incident& incident = collected.incident;
  const UnixMs caps_from = metadata.caps_min_isr_from.value_or(kLatestTime);
  std::map<Setting, std::map<std::int32_t, std::int32_t>> values;
  for (const SettingObservation& line : collected.setting_observations) {
    const SettingChange& change = line.change;
    if (line.scope != SettingObservation::Scope::node || (change.setting == Setting::caps_min_isr && change.ms >= caps_from))
      continue;
    values[change.setting][line.writer] = change.value;
    add_setting(incident.static_settings,
                {change.ms, change.setting, agreed_value(change.setting, values[change.setting], incident)});
  }
  if (metadata.caps_min_isr_from) add_setting(incident.static_settings, {caps_from, Setting::caps_min_isr, 1});
  stable_sort(incident.static_settings, [](const auto& a, const auto& b) { return a.ms < b.ms; });
}

}  // namespace

void join_setting_lines(Collected& collected, const MetadataCoverage& metadata) {
  Incident& incident = collected.incident;
  std::vector<SettingObservation>& lines = collected.setting_observations;
  stable_sort(lines, [](const auto& a, const auto& b) { return a.change.ms < b.change.ms; });
  join_static_settings(collected, metadata);
  // The metadata log has exact times, so lines count only where it has nothing.
  const bool has_cluster_settings = !incident.cluster_settings.empty();
  std::multimap<std::string, TopicHistory*> without_settings;
  for (TopicHistory& topic : incident.topics)
    if (!topic.settings_known_from) without_settings.emplace(topic.name, &topic);
  for (SettingObservation& line : lines) {
    if (line.scope == SettingObservation::Scope::cluster && !has_cluster_settings)
      add_setting(incident.cluster_settings, line.change);
    if (line.scope != SettingObservation::Scope::topic) continue;
    const auto [first, last] = without_settings.equal_range(collected.names[line.topic]);
    const auto found =
        std::find_if(first, last, [&](const auto& entry) { return entry.second->deleted.value_or(kLatestTime) > line.change.ms; });
    if (found == last) continue;
    TopicHistory& topic = *found->second;
    if (topic.created && line.change.ms - *topic.created < kTopicCreationMs) line.change.ms = *topic.created;
    if (!topic.settings_known_from) topic.settings_known_from = line.change.ms;
    add_setting(topic.settings, line.change);
  }
}

}  // namespace hw::replay
