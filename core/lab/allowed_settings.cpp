#include "core/lab/allowed_settings.h"

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw::lab {
namespace {

/// A setting whose value is free text in Kafka, and that the lab accepts nevertheless.
struct AllowedText {
  std::string_view name;
  /// The accepted values, separated by commas. Null means that the value is only a label, which Kafka neither opens nor loads.
  const char* values = nullptr;
};

// Numbers, booleans and fixed choices are allowed by their type. Free text is refused unless it is listed here, so a setting that
// is added to the catalog later is refused by default. The assignor lists also accept class names in Kafka.
constexpr std::array kAllowedTexts = {
    AllowedText{"broker.rack"},
    AllowedText{setting::kCordoned, "*"},
    AllowedText{"errors.deadletterqueue.topic.name"},
    AllowedText{"errors.deadletterqueue.topic.name.prefix"},
    AllowedText{"follower.replication.throttled.replicas"},
    AllowedText{"group.consumer.assignors", "uniform, range"},
    AllowedText{"group.share.assignors", "simple"},
    AllowedText{"group.streams.assignors", "sticky"},
    AllowedText{"group.streams.rack.aware.assignment.tags"},
    AllowedText{"leader.replication.throttled.replicas"},
    AllowedText{"replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"},
    AllowedText{"share.auto.offset.reset"},
    AllowedText{"streams.assignor.name", "sticky"},
    AllowedText{"streams.rack.aware.assignment.tags"},
};

Error setting_refused(Text why) { return {ErrorCode::INVALID_CONFIG, std::move(why)}; }

/// In server.properties a line break starts another setting, and a backslash escapes a character or joins the next line. Kafka
/// passes ${...} to a config provider, which can read files and the environment.
Status check_literal_value(const std::string& name, std::string_view value) {
  const auto is_special = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f' || c == '\\'; };
  if (none_of(value, is_special) && !value.contains("${")) return Done{};
  return setting_refused(Text::of("lab.error.setting_value_not_literal"_msg, name));
}

/// An absent `value` deletes the setting. `unknown` is the error if `def` is null.
Status check_known_setting(const ConfigDef* def, const std::optional<std::string>& value, const Text& unknown) {
  if (def == nullptr) return setting_refused(unknown);
  const std::string name(def->name);
  const bool is_free_text = (def->type == ConfigType::text || def->type == ConfigType::list) && def->choices == nullptr;
  const AllowedText* const text = first_where(kAllowedTexts, [&](const AllowedText& t) { return t.name == name; });
  if (name == "node.id" || name == "broker.id") return setting_refused(Text::of("lab.error.setting_is_node_id"_msg, name));
  if (is_free_text && text == nullptr) return setting_refused(Text::of("lab.error.setting_reaches_outside"_msg, name));
  if (!value) return Done{};
  if (text != nullptr && text->values != nullptr) {
    const std::vector<std::string> allowed = split_config_list(text->values);
    for (const std::string& word : split_config_list(*value)) {
      if (is_among(allowed, word)) continue;
      return setting_refused(Text::of("lab.error.setting_value_not_listed"_msg, name, text->values));
    }
  }
  return check_literal_value(name, *value);
}

Status check_broker_setting(const std::string& name, const std::optional<std::string>& value) {
  return check_known_setting(find_config(broker_configs(), name), value, Text::of("lab.error.setting_unknown"_msg, name));
}

// An unknown topic or group setting gets Kafka's own error text, so that a scenario which expects that error still passes.
Status check_topic_setting(const std::string& name, const std::optional<std::string>& value) {
  return check_known_setting(find_config(topic_configs(), name), value, "Unknown topic config name: " + name);
}

Status check_group_setting(const std::string& name, const std::optional<std::string>& value) {
  return check_known_setting(find_config(group_configs(), name), value, "Unknown group config name: " + name);
}

Status check_cluster_settings(const cmd::CreateCluster& cluster) {
  for (const std::string& rack : cluster.racks) {
    if (Status checked = check_literal_value("racks", rack); !checked) return checked;
  }
  for (const auto& [name, value] : cluster.settings) {
    const bool is_feature_level = name == setting::kElrVersion || name == setting::kKraftVersion;
    if (Status checked = is_feature_level ? check_literal_value(name, value) : check_broker_setting(name, value); !checked) {
      return checked;
    }
  }
  return Done{};
}

}  // namespace

Status check_allowed_settings(const Command& command) {
  if (const auto* cluster = get_if<cmd::CreateCluster>(&command)) return check_cluster_settings(*cluster);
  if (const auto* broker = get_if<cmd::SetBroker>(&command)) return check_broker_setting(broker->key, broker->value);
  if (const auto* topic = get_if<cmd::SetTopic>(&command)) return check_topic_setting(topic->key, topic->value);
  if (const auto* group = get_if<cmd::SetGroup>(&command)) return check_group_setting(group->key, group->value);
  if (const auto* create = get_if<cmd::TopicCreate>(&command)) {
    for (const auto& [name, value] : create->settings) {
      if (Status checked = check_topic_setting(name, value); !checked) return checked;
    }
  }
  return Done{};
}

}  // namespace hw::lab
