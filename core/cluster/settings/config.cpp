#include "core/cluster/settings/config.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "core/base/check.h"
#include "core/base/parse_double.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw {
namespace {

constexpr double kMillion = 1e6;

std::int64_t place_of_words(const ConfigDef& def, std::string_view value) {
  const std::vector<std::string> choices = split_config_list(def.choices);
  std::int64_t n = 0;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    if (def.type == ConfigType::text && choices[i] == value) return static_cast<std::int64_t>(i);
    if (def.type == ConfigType::list)
      for (const std::string& word : split_config_list(value))
        if (word == choices[i]) n |= std::int64_t{1} << i;
  }
  return n;
}

std::string words_of(const ConfigDef& def, std::int64_t n) {
  const std::vector<std::string> choices = split_config_list(def.choices);
  if (def.type == ConfigType::text) return choices[static_cast<std::size_t>(n)];
  std::string out;
  for (std::size_t i = 0; i < choices.size(); ++i)
    if ((n >> i & 1) != 0) out += (out.empty() ? "" : ",") + choices[i];
  return out;
}

}  // namespace

std::int64_t config_number_of(const ConfigDef& def, const std::string& value) {
  if (def.type == ConfigType::text || def.type == ConfigType::list) return place_of_words(def, value);
  if (def.type == ConfigType::boolean) return read_config_bool(def.name, value).value() ? 1 : 0;
  if (def.type == ConfigType::real) return std::llround(parse_double(value).value_or(0) * kMillion);
  return read_config_number(def.name, value, def.type).value();
}

BrokerConfig defaults_of(const Preset& preset) {
  BrokerConfig c;
  for (const ConfigDef& def : broker_configs()) {
    // What is hidden and cannot be read back is the older name of another setting.
    if (def.write == nullptr || (def.hidden && def.read == nullptr)) continue;
    if (const char* value = default_of(def, preset)) def.write(c, config_number_of(def, value));
  }
  return c;
}

namespace {
// The one selector that Kafka has beside reading from the leader (KIP-392); the only setting that names a class.
constexpr const char* kSelectorKey = "replica.selector.class";
constexpr const char* kRackAwareSelector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

Status set_selector(BrokerConfig& config, const std::string& value) {
  if (!value.empty() && value != kRackAwareSelector)
    return invalid_config_value(kSelectorKey, value, fmt::format("Class {} could not be found.", value));
  config.rack_aware_reads = !value.empty();
  return Done{};
}
}  // namespace

std::string log_dir_of(BrokerId broker) { return fmt::format("/highwater/broker-{}", broker.v); }

bool is_known_broker_config(const std::string& key) { return find_config(broker_configs(), key) != nullptr; }

bool is_dynamic_broker_config(const std::string& key) {
  const ConfigDef* def = find_config(broker_configs(), key);
  return def != nullptr && def->dynamic;
}

Status set_broker_config(BrokerConfig& config, const Preset& preset, const std::string& key, const std::string& value) {
  if (key == kSelectorKey) return set_selector(config, value);
  const ConfigDef* def = find_config(broker_configs(), key);
  if (def == nullptr) return Error{ErrorCode::INVALID_CONFIG, fmt::format("Unknown broker config name: {}", key)};
  if (key == "replica.lag.max.messages" && !preset.has(Rule::lag_by_messages))
    return Error{ErrorCode::INVALID_CONFIG,
                 fmt::format("replica.lag.max.messages was removed in Kafka 0.9 (KAFKA-1546); preset {} counts only "
                             "replica.lag.time.max.ms",
                             preset.name)};
  Status fine = check_config_value(*def, value);
  // A broker keeps a setting of a later Kafka, and does not know what it means.
  if (fine && def->write != nullptr && exists_in(*def, preset)) def->write(config, config_number_of(*def, value));
  return fine;
}

std::vector<std::pair<std::string, std::string>> broker_config_values(const BrokerConfig& config, const Preset& preset) {
  std::vector<std::pair<std::string, std::string>> out;
  for (const ConfigDef& def : broker_configs()) {
    if (def.read == nullptr || !exists_in(def, preset) || (def.name == "replica.lag.max.messages" && !preset.has(Rule::lag_by_messages))) continue;
    const std::int64_t n = def.read(config);
    if (def.type == ConfigType::text || def.type == ConfigType::list)
      out.emplace_back(def.name, words_of(def, n));
    else if (def.type == ConfigType::real)
      out.emplace_back(def.name, fmt::format("{}", static_cast<double>(n) / kMillion));
    else
      out.emplace_back(def.name, def.type == ConfigType::boolean ? (n != 0 ? "true" : "false") : std::to_string(n));
  }
  return out;
}

LogConfig log_config(const BrokerConfig& broker, const TopicConfig& topic) {
  LogConfig c;
  c.compact = topic.compact.value_or((broker.cleanup_policy & kCompact) != 0);
  c.deletes = topic.deletes.value_or((broker.cleanup_policy & kDelete) != 0);
  c.retention_ms = topic.retention_ms.value_or(broker.retention_ms);
  c.retention_bytes = topic.retention_bytes.value_or(broker.retention_bytes);
  c.segment_bytes = topic.segment_bytes.value_or(broker.segment_bytes);
  c.segment_ms = topic.segment_ms.value_or(broker.segment_ms);
  c.max_message_bytes = topic.max_message_bytes.value_or(broker.message_max_bytes);
  c.unpacked_record_max_bytes = topic.unpacked_record_max_bytes.value_or(broker.unpacked_record_max_bytes);
  c.log_append = topic.log_append.value_or(broker.log_append);
  c.before_max_ms = topic.before_max_ms.value_or(broker.before_max_ms);
  c.after_max_ms = topic.after_max_ms.value_or(broker.after_max_ms);
  c.dirty_ratio = topic.dirty_ratio.value_or(broker.dirty_ratio);
  c.compaction_lag_min_ms = topic.compaction_lag_min_ms.value_or(broker.compaction_lag_min_ms);
  c.compaction_lag_max_ms = topic.compaction_lag_max_ms.value_or(broker.compaction_lag_max_ms);
  c.delete_retention_ms = topic.delete_retention_ms.value_or(broker.delete_retention_ms);
  c.flush_messages = topic.flush_messages.value_or(broker.flush_messages);
  // So that what is due for compaction does not wait in the active segment (LogConfig.maxSegmentMs).
  if (c.compact) c.segment_ms = std::min(c.segment_ms, c.compaction_lag_max_ms);
  return c;
}

Status check_topic_name(const std::string& name) {
  auto bad = [](std::string text) { return Error{ErrorCode::INVALID_TOPIC_EXCEPTION, std::move(text)}; };
  if (name.empty()) return bad("The given topic name '' cannot be represented in a request.");
  if (name == "." || name == "..") return bad(fmt::format("Topic name is invalid: '{}' is not allowed", name));
  if (name.size() > 249)
    return bad(fmt::format("Topic name is invalid: the length of '{}' is longer than the max allowed length 249", name));
  for (char c : name) {
    bool fine = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    if (!fine)
      return bad(fmt::format(
          "Topic name is invalid: '{}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'", name));
  }
  return Done{};
}

}  // namespace hw
