#include "core/cluster/settings/setting_views.h"

#include <algorithm>

#include "core/api/settings.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw::api {
namespace {

std::span<const ConfigDef> rows_of(SettingOf whose) {
  switch (whose) {
    case SettingOf::producer: return producer_configs();
    case SettingOf::consumer: return consumer_configs();
    case SettingOf::topic: return topic_configs();
    case SettingOf::broker: break;
  }
  return broker_configs();
}

}  // namespace

std::map<std::string, std::string> small_cluster_settings(std::int64_t brokers, const std::string& preset) {
  if (brokers >= 3) return {};
  // Kafka's own example files for one broker do the same.
  const std::string replicas = std::to_string(brokers);
  std::map<std::string, std::string> out{
      {"offsets.topic.replication.factor", replicas}, {"transaction.state.log.replication.factor", replicas}, {"transaction.state.log.min.isr", "1"}};
  if (find_preset(preset).value_or(Preset{}).has(Rule::share_groups))
    out.insert({{"share.coordinator.state.topic.replication.factor", replicas}, {"share.coordinator.state.topic.min.isr", "1"}});
  return out;
}

std::vector<SettingView> settings_of(SettingOf whose, const std::string& preset) {
  const Preset age = find_preset(preset).value_or(Preset{});
  std::vector<SettingView> out;
  const auto text = [](const char* value) { return std::string(value == nullptr ? "" : value); };
  for (const ConfigDef& def : rows_of(whose)) {
    if ((whose == SettingOf::broker && def.read == nullptr) || !exists_in(def, age)) continue;
    if (def.name == "replica.lag.max.messages" && !age.has(Rule::lag_by_messages)) continue;
    out.push_back({std::string(def.name), text(default_of(def, age)), text(def.about)});
  }
  // A level of the cluster rather than a setting of its brokers, but given with them.
  if (whose == SettingOf::broker && age.has(Rule::knows_elr)) {
    const auto at = std::find_if(out.begin(), out.end(), [](const SettingView& v) { return v.name > setting::kElrVersion; });
    out.insert(at, {setting::kElrVersion, age.has(Rule::elr) ? "1" : "0", wording_of("console.config.about.elr_version"_msg)});
  }
  if (whose == SettingOf::broker && age.has(Rule::voters_change)) {
    const auto at = std::find_if(out.begin(), out.end(), [](const SettingView& v) { return v.name > setting::kKraftVersion; });
    out.insert(at, {setting::kKraftVersion, "1", wording_of("console.config.about.kraft_version"_msg)});
  }
  return out;
}

}  // namespace hw::api
