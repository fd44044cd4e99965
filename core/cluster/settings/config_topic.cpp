// A topic's settings, read (LogConfig.validate of Kafka 4.1).
#include <algorithm>

#include <fmt/format.h>

#include "core/cluster/settings/config.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw {
namespace {

Status check_together(const TopicConfig& config, const cmd::Settings& brokers) {
  auto number = [&](const char* key) {
    const ConfigDef& def = *find_config(topic_configs(), key);
    auto own = config.overrides.find(key), of_broker = brokers.find(def.of_broker);
    const std::string value = own != config.overrides.end() ? own->second : of_broker != brokers.end() ? of_broker->second : def.standard;
    return read_config_number(key, value, ConfigType::int64).value();
  };
  const std::int64_t least = number("min.compaction.lag.ms"), most = number("max.compaction.lag.ms");
  if (least > most)
    return Error{ErrorCode::INVALID_CONFIG,
                 fmt::format("conflict topic config setting min.compaction.lag.ms ({}) > max.compaction.lag.ms ({})", least, most)};
  auto remote = config.overrides.find("remote.storage.enable");
  if (remote != config.overrides.end() && read_config_bool(remote->first, remote->second).value())
    return Error{ErrorCode::INVALID_CONFIG,
                 "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage."};
  return Done{};
}

}  // namespace

Status check_topic_config(const std::string& key, const std::string& value, const Preset* preset) {
  const ConfigDef* def = find_config(topic_configs(), key);
  if (def == nullptr || (preset && !exists_in(*def, *preset))) return Error{ErrorCode::INVALID_CONFIG, fmt::format("Unknown topic config name: {}", key)};
  return check_config_value(*def, value);
}

Result<TopicConfig> read_topic_config(const cmd::Settings& overrides, const cmd::Settings& brokers, const Preset* preset) {
  TopicConfig config;
  for (const auto& [key, value] : overrides) {
    Status fine = check_topic_config(key, value, preset);
    if (!fine) return fine.error();
    const ConfigDef& def = *find_config(topic_configs(), key);
    if (def.write_topic != nullptr) def.write_topic(config, config_number_of(def, value));
  }
  config.overrides = overrides;
  Status fine = check_together(config, brokers);
  if (!fine) return fine.error();
  return config;
}

}  // namespace hw
