// Every setting that this cluster takes, of brokers, topics, groups and clients: name, type, default now and in older versions, what is
// refused, a sentence about it, and where it is kept for the rules that read it. Most of a broker's do nothing here and are only kept.
// Constant data; any thread.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/cluster/settings/rules.h"

namespace hw {

struct BrokerConfig;
struct TopicConfig;
struct ProducerSettings;
struct ConsumerSettings;

/// As DescribeConfigs numbers them (DescribeConfigsResponse.ConfigType).
enum class ConfigType : std::int8_t { boolean = 1, text = 2, int32 = 3, int16 = 4, int64 = 5, real = 6, list = 7 };

/// A setting without a least or greatest value.
inline constexpr std::int64_t kNoMin = INT64_MIN, kNoMax = INT64_MAX;

/// The default before that version of Kafka.
struct DefaultBefore {
  const char* value = nullptr;
  KafkaVersion version{};
};

struct ConfigDef {
  std::string_view name;
  ConfigType type = ConfigType::text;
  const char* standard = nullptr;  // the default; null: none
  std::int64_t min = kNoMin, max = kNoMax;
  const char* choices = nullptr;   // of a text or list, "a, b"
  const char* about = nullptr;     // one sentence, in our words
  bool dynamic = false;            // brokers: may be changed while they run
  const char* of_broker = nullptr; // topics, groups: the broker's setting that stands in
  bool hidden = false;             // none of Kafka's public ones: DescribeConfigs tells it only where it was set
  DefaultBefore before[3] = {};    // in older versions of Kafka, rising; those without a version are no entries
  KafkaVersion since{};            // of those that came after 4.1 (recorded-rules/from-4.1-to-4.4.txt)
  KafkaVersion list_since{};       // of a text that Kafka calls a list from that version on

  // Where it is read into; all null: it does nothing, or another name tells it. Of brokers and topics a text comes as the place of its word
  // among the choices, a list as bits of them, a real number in millionths.
  using Write = void (*)(BrokerConfig&, std::int64_t);
  using Read = std::int64_t (*)(const BrokerConfig&);
  Write write = nullptr;
  Read read = nullptr;
  using WriteTopic = void (*)(TopicConfig&, std::int64_t);
  WriteTopic write_topic = nullptr;
  // Those of clients may be more than a number, and say themselves what they refuse.
  template <class S>
  using WriteClient = Status (*)(S&, const ConfigDef&, const std::string&);
  WriteClient<ProducerSettings> write_producer = nullptr;
  WriteClient<ConsumerSettings> write_consumer = nullptr;
};

constexpr ConfigDef came_with(KafkaVersion version, ConfigDef def) {
  def.since = version;
  return def;
}
constexpr ConfigDef list_from(KafkaVersion version, ConfigDef def) {
  def.list_since = version;
  return def;
}
inline ConfigType type_in(const ConfigDef& def, const Preset& preset) {
  return def.list_since != KafkaVersion{} && def.list_since <= preset.version ? ConfigType::list : def.type;
}
inline bool exists_in(const ConfigDef& def, const Preset& preset) { return def.since <= preset.version; }

/// Rising by name.
std::span<const ConfigDef> topic_configs();
std::span<const ConfigDef> broker_configs();
std::span<const ConfigDef> group_configs();
std::span<const ConfigDef> client_metrics_configs();
std::span<const ConfigDef> producer_configs();
std::span<const ConfigDef> consumer_configs();
/// Null if there is none of that name.
const ConfigDef* find_config(std::span<const ConfigDef> defs, std::string_view name);
/// What it is without being told, in the preset's version; null: nothing.
const char* default_of(const ConfigDef& def, const Preset& preset);

/// One sentence for DescribeConfigs, also for a setting without `about`.
const char* description_of_broker_config(const ConfigDef& def);

/// The number that these settings come to for one of them: for what is asked for too seldom to have a field.
std::int64_t config_number(std::span<const ConfigDef> defs, const cmd::Settings& given, std::string_view name);

/// INVALID_CONFIG in the words of Kafka's ConfigDef if the value is none of this setting.
Status check_config_value(const ConfigDef& def, std::string_view value);
Result<std::int64_t> read_config_number(std::string_view key, std::string_view value, ConfigType type);
Result<bool> read_config_bool(std::string_view key, std::string_view value);
/// "Invalid value X for configuration K: RULE"
Error invalid_config_value(std::string_view key, std::string_view value, std::string_view rule);
/// A checked value as the number that a row writes.
std::int64_t config_number_of(const ConfigDef& def, const std::string& value);
/// The words between the commas, trimmed, without empty ones.
std::vector<std::string> split_config_list(std::string_view value);
/// The value as Kafka shows it once it was read ("true" for "TRUE", "7" for "+7").
std::string shown_config_value(const ConfigDef& def, const std::string& value);

/// The broker's names of one setting, the one that counts first: log.retention.ms, .minutes, .hours.
std::vector<std::string> broker_config_synonyms(std::string_view name);

}  // namespace hw
