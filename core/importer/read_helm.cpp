// The values of Bitnami's Kafka chart, version 24 and later, which runs one StatefulSet of controllers and one of brokers.
#include <re2/re2.h>

#include <algorithm>
#include <array>

#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"

namespace hw::importer {
namespace {

constexpr std::int64_t kChartNodesMax = 10000;

/// The keys that add to server.properties. A later one wins, and a role's own wins over the chart's.
constexpr std::array<const char*, 3> kChartSettingKeys = {"extraConfig", "extraConfigYaml", "overrideConfiguration"};

bool is_chart_value_set(const YAML::Node& node) { return node.size() > 0 || !text_of(node).empty(); }

bool is_chart_flag(const YAML::Node& node, bool value) {
  return RE2::FullMatch(text_of(node), value ? "(?i)true|yes|on" : "(?i)false|no|off");
}

/// Many charts have `controller.replicaCount`, so the values must also show that they are about Kafka.
bool is_bitnami_chart(const YAML::Node& values, bool is_named_kafka) {
  const auto has = [&](std::initializer_list<const char*> keys) { return !child_of(values, keys).IsNull(); };
  // Before version 24, the chart had one StatefulSet and other defaults.
  if (has({"replicaCount"}) || is_chart_flag(child_of(values, {"enabled"}), false)) return false;
  const bool has_roles = child_of(values, {"controller"}).IsMap() || child_of(values, {"broker"}).IsMap();
  const bool has_image = RE2::PartialMatch(text_of(child_of(values, {"image", "repository"})), "bitnami.*/kafka$");
  const bool has_settings = any_of(kChartSettingKeys, [&](const char* key) {
    return names_decisive_setting(child_of(values, {key})) || names_decisive_setting(child_of(values, {"controller", key})) ||
           names_decisive_setting(child_of(values, {"broker", key}));
  });
  const bool has_own_keys = has({"kraft"}) || has({"provisioning", "topics"}) || has({"listeners", "client"}) ||
                            has({"listeners", "interbroker"}) || has({"controller", "controllerOnly"}) ||
                            (has({"controller", "replicaCount"}) && has({"broker", "replicaCount"}));
  return has_roles ? is_named_kafka || has_image || has_settings || has_own_keys : has_settings && (has_image || has_own_keys);
}

/// Maps are merged key by key, null removes a key, and any other value replaces the earlier one.
YAML::Node merged_values(const YAML::Node& earlier, const YAML::Node& later) {
  if (!later.IsMap()) return YAML::Clone(later);
  YAML::Node merged(YAML::NodeType::Map);
  cmd::Settings keys = entries_of(later);
  for (const auto& [key, text] : entries_of(earlier))
    if (!keys.contains(key)) merged[key] = merged_values({}, child_of(earlier, {key.c_str()}));
  for (const auto& [key, text] : keys)
    if (const YAML::Node value = child_of(later, {key.c_str()}); !value.IsNull())
      merged[key] = merged_values(child_of(earlier, {key.c_str()}), value);
  return merged;
}

/// A later file need not look like the chart's values by itself.
bool overrides_chart(const YAML::Node& values, const YAML::Node& earlier) {
  return any_of(entries_of(values), [&earlier](const auto& entry) {
    return !child_of(earlier, {entry.first.c_str()}).IsNull() ||
           RE2::FullMatch(entry.first, "controller|broker|kraft|provisioning|listeners|extraConfig(?:Yaml)?|overrideConfiguration");
  });
}

class ChartReader {
 public:
  ChartReader(const YAML::Node& values, Line line, Found& found) : values_(values), line_(std::move(line)), found_(found) {}

  void read() {
    account_.format = Format::helm_values;
    account_.line = line_;
    report_other_sources(values_, "");
    const bool uses_kraft = !is_chart_flag(child_of(values_, {"kraft", "enabled"}), false);
    account_.release = release_of_image("bitnami/kafka:" + text_of(child_of(values_, {"image", "tag"})));
    if (!uses_kraft || !account_.release.empty()) account_.preset = preset_of_release(account_.release, !uses_kraft);
    if (uses_kraft) add_role("controller", 3, 0);
    add_role("broker", 0, 100);
    const std::string voters = text_of(child_of(values_, {"kraft", "controllerQuorumVoters"}));
    if (uses_kraft && !voters.empty()) account_.defaults["controller.quorum.voters"] = voters;
    if (is_chart_flag(child_of(values_, {"provisioning", "enabled"}), true)) add_topics(child_of(values_, {"provisioning"}));
    found_.remarks.push_back({Remark::Kind::assumption, line_, "import.assumption.helm"_msg});
    found_.accounts.push_back(std::move(account_));
  }

 private:
  void refuse(const std::string& key) { add_unknown_settings(found_, line_, hw::Text::of("import.helm.not_read"_msg, key)); }

  /// Reports the keys that replace server.properties, or that change a decisive setting in a way that is not modelled.
  void report_other_sources(const YAML::Node& scope, const std::string& prefix) {
    for (const auto& [key, text] : entries_of(scope)) {
      const bool is_read =
          is_among(kChartSettingKeys, key) || (prefix.empty() && (key == "controller" || key == "broker" || key == "provisioning"));
      const bool hides_settings = RE2::FullMatch(key, "config|existingConfigmap|existingSecretConfig|extraEnvVars(?:CM|Secret)");
      const YAML::Node value = child_of(scope, {key.c_str()});
      if (!is_read && (hides_settings ? is_chart_value_set(value) : names_decisive_setting(value) || decides_verdict(key)))
        refuse(prefix + key);
    }
  }

  std::int64_t number_at(const YAML::Node& node, const std::string& name, std::int64_t fallback, std::int64_t most) {
    if (node.IsNull()) return fallback;
    const std::int64_t number = number_of(node).value_or(-1);
    if (number >= 0 && number <= most) return number;
    add_damage(found_, line_, hw::Text::of("import.invalid_value"_msg, name, text_of(node)));
    return fallback;
  }

  void add_settings(const YAML::Node& node, const std::string& name, cmd::Settings& settings) {
    // The chart merges this value as a map, and drops text without an error.
    if (name.ends_with("overrideConfiguration") && !text_of(node).empty())
      return found_.remarks.push_back({Remark::Kind::warning, line_, hw::Text::of("import.helm.text_ignored"_msg, name)});
    cmd::Settings given = entries_of(node);
    // A line without a separator is the rest of a wrapped value, or a template that may expand to any setting.
    bool is_understood = !node.IsSequence();
    for (const JavaProperty& property : parse_java_properties(text_of(node))) {
      given[property.key] = property.value;
      is_understood = is_understood && property.has_separator && !property.key.contains("{{");
    }
    for (const auto& [key, value] : given) {
      const bool names_node = key == "node.id" || key == "broker.id" || key == "process.roles";
      if (names_node || (decides_verdict(key) && value.contains("{{"))) {
        is_understood = false;
      } else {
        settings[key] = value;
      }
    }
    if (!is_understood) refuse(name);
  }

  void add_role(const std::string& role, std::int64_t default_count, std::int64_t default_first_id) {
    const YAML::Node scope = child_of(values_, {role.c_str()});
    NodePool pool{.name = role, .controllers = role == "controller", .line = line_};
    pool.brokers = !pool.controllers || !is_chart_flag(child_of(scope, {"controllerOnly"}), true);
    pool.replicas = number_at(child_of(scope, {"replicaCount"}), role + ".replicaCount", default_count, kChartNodesMax);
    if (is_chart_flag(child_of(scope, {"autoscaling", "hpa", "enabled"}), true)) refuse(role + ".autoscaling.hpa");
    if (pool.replicas == 0) return;
    pool.is_ephemeral = is_chart_flag(child_of(scope, {"persistence", "enabled"}), false);
    report_other_sources(scope, role + '.');
    cmd::Settings settings;
    for (const char* key : kChartSettingKeys) {
      add_settings(child_of(values_, {key}), key, settings);
      add_settings(child_of(scope, {key}), role + '.' + key, settings);
    }
    const auto is_used = [&](const char* key) {
      return is_chart_value_set(child_of(values_, {key})) || is_chart_value_set(child_of(scope, {key}));
    };
    // Version 32 replaced the other two keys, so no version reads both.
    if (is_used("overrideConfiguration") && (is_used("extraConfig") || is_used("extraConfigYaml")))
      add_unknown_settings(found_, line_, hw::Text::of("import.helm.two_versions"_msg, role));
    const std::int64_t first = number_at(child_of(scope, {"minId"}), role + ".minId", default_first_id, INT32_MAX - kChartNodesMax);
    for (std::int64_t id = first; id < first + pool.replicas; ++id) {
      BrokerAccount& node = account_.brokers.emplace_back();
      node.id = pool.ids.emplace_back(BrokerId{static_cast<std::int32_t>(id)});
      node.line = line_;
      for (const auto& [key, value] : settings) {
        if (decides_verdict(key)) set_broker_setting(node, key, value);
      }
    }
    for (const auto& [key, value] : settings) {
      if (pool.brokers && !decides_verdict(key) && !is_secret_key(key)) account_.defaults[key] = value;
    }
    account_.pools.push_back(std::move(pool));
  }

  void add_topics(const YAML::Node& provisioning) {
    const YAML::Node topics = child_of(provisioning, {"topics"});
    if (!topics.IsSequence() && is_chart_value_set(topics)) return refuse("provisioning.topics");
    const auto count = [&](const YAML::Node& entry, const char* key, const char* default_key) {
      const YAML::Node own = child_of(entry, {key});
      return number_at(own.IsNull() ? child_of(provisioning, {default_key}) : own, key, 1, INT32_MAX);
    };
    for (const YAML::Node& entry : topics) {
      const std::string name = text_of(child_of(entry, {"name"}));
      if (name.empty() || name.contains("{{")) return refuse("provisioning.topics");
      TopicAccount& topic = add_topic(account_, name, line_);
      topic.placement = "any";
      topic.partition_count = count(entry, "partitions", "numPartitions");
      topic.replication = count(entry, "replicationFactor", "replicationFactor");
      topic.settings = entries_of(child_of(entry, {"config"}));
    }
  }

  const YAML::Node values_;
  const Line line_;
  Found& found_;
  Account account_;
};

}  // namespace

bool read_helm_values(const YAML::Node& document, const Line& line, Found& found) {
  const YAML::Node subchart = child_of(document, {"kafka"});
  const YAML::Node values = subchart.IsMap() ? subchart : document;
  const auto account = std::ranges::find(found.accounts, Format::helm_values, &Account::format);
  const bool is_first = account == found.accounts.end();
  const YAML::Node earlier = YAML::Load(found.helm_values);
  const YAML::Node merged = merged_values(earlier, values);
  if (is_first ? !is_bitnami_chart(values, subchart.IsMap()) : !overrides_chart(values, earlier) || !is_bitnami_chart(merged, true))
    return false;
  const Line first = is_first ? line : account->line;
  if (!is_first) {
    found.accounts.erase(account);
    std::erase_if(found.remarks,
                  [&first](const Remark& each) { return each.line.file == first.file && each.line.number == first.number; });
    found.remarks.push_back({Remark::Kind::assumption, line, hw::Text::of("import.assumption.helm_override"_msg, shown(first))});
  }
  found.helm_values = YAML::Dump(merged);
  ChartReader(merged, first, found).read();
  return true;
}

}  // namespace hw::importer
