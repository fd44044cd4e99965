#include "core/cluster/settings/rules.h"

#include <array>
#include <charconv>
#include <cstdint>

#include <fmt/format.h>
#include <re2/re2.h>

#include "core/base/check.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/tool_versions.h"

namespace hw {
namespace {

constexpr struct {
  const char* name;
  KafkaVersion version;
} kPresets[] = {{"0.8", {0, 8}}, {"0.11", {0, 11}}, {"2.8", {2, 8}}, {"3.9", {3, 9}}, {"4.1", {4, 1}}, {"4.4", {4, 4}}};

struct OptionVersions {
  std::string_view tools;
  const char* option;
  KafkaVersion since;
  KafkaVersion until;
  const char* preset;
  const char* instead;
};

constexpr KafkaVersion kRenamedOptions{4, 2};
constexpr KafkaVersion kFirstKraft{3, 3};
constexpr KafkaVersion kNotRemoved{INT32_MAX, 0};
constexpr auto kOptionVersions = std::to_array<OptionVersions>({
    {"topics configs reassign-partitions preferred-replica-election", "zookeeper", {}, {3, 0}, "2.8", "bootstrap-server"},
    {"console-consumer", "zookeeper", {}, {2, 0}, "0.11", "bootstrap-server"},
    {"console-producer get-offsets", "broker-list", {}, {4, 0}, "3.9", "bootstrap-server"},
    {"console-consumer", "whitelist", {}, {4, 0}, "3.9", "include"},
    {"console-producer", "command-property", kRenamedOptions, kNotRemoved, "4.4", "producer-property"},
    {"console-producer", "reader-property", kRenamedOptions, kNotRemoved, "4.4", "property"},
    {"console-consumer", "command-property", kRenamedOptions, kNotRemoved, "4.4", "consumer-property"},
    {"console-consumer", "formatter-property", kRenamedOptions, kNotRemoved, "4.4", "property"},
    {"producer-perf-test", "command-property", kRenamedOptions, kNotRemoved, "4.4", "producer-props"},
});

struct ToolVersions {
  std::string_view tool;
  KafkaVersion since;
  KafkaVersion until;
  const char* instead;
};

constexpr auto kToolVersions = std::to_array<ToolVersions>({
    {"preferred-replica-election", {}, {3, 0}, "kafka-leader-election"},
    {"leader-election", {2, 4}, kNotRemoved, "kafka-preferred-replica-election"},
    {"metadata-quorum", kFirstKraft, kNotRemoved, "quorum"},
});

KafkaVersion version_of_release(const std::string& release) {
  KafkaVersion version;
  RE2::PartialMatch(release, R"(^(\d+)\.(\d+))", &version.major, &version.minor);
  return version;
}

KafkaVersion version_of_tools(const Preset& preset) {
  return preset.tools.empty() ? preset.version : version_of_release(preset.tools);
}

/// Confluent Platform 3.0 to 3.3 have Kafka 0.10 and 0.11, 4 has Kafka 1, 5 and 6 have Kafka 2, 7 has Kafka 3, and 8 has Kafka 4.
KafkaVersion kafka_of_confluent(KafkaVersion platform) {
  if (platform.major <= 3) return {0, platform.minor < 3 ? 10 : 11};
  if (platform.major == 6) return {2, platform.minor + 6};
  return {platform.major - (platform.major <= 5 ? 3 : 4), platform.minor};
}

/// The client's own default is set only where Kafka would not drop it because of another setting (KAFKA-13673).
bool allows_idempotence(const cmd::Settings& settings) {
  const auto is = [&settings](const char* key, const char* values) {
    return settings.contains(key) && RE2::FullMatch(settings.at(key), values);
  };
  return !is("acks", "0|1") && !is("retries", "0") && !is("max.in.flight.requests.per.connection", R"([6-9]|\d\d+)");
}

bool have_same_default(const ConfigDef& def, const Preset& first, const Preset& second) {
  const char* one = default_of(def, first);
  const char* other = default_of(def, second);
  return one == nullptr || other == nullptr || std::string_view(one) == other;
}

}  // namespace

void Preset::set(Rule rule, bool on) {
  const std::uint64_t bit = std::uint64_t{1} << static_cast<unsigned>(rule);
  rules = on ? rules | bit : rules & ~bit;
}

Preset preset_of(KafkaVersion version) {
  Preset p{fmt::format("{}.{}", version.major, version.minor), version};
  for (const RuleRow& row : kRules) p.set(row.rule, row.since <= version && (!row.until || version < *row.until));
  return p;
}

std::optional<Preset> find_preset(const std::string& name) {
  for (const auto& p : kPresets)
    if (name == p.name) return preset_of(p.version);
  return std::nullopt;
}

std::string preset_beside(const std::string& release, const std::string& named) {
  if (named != cmd::kNewestPreset) return named;
  KafkaVersion version;
  const char* end = release.data() + release.size();
  const auto [dot, error] = std::from_chars(release.data(), end, version.major);
  if (error == std::errc() && dot != end) std::from_chars(dot + 1, end, version.minor);
  std::string out = kPresets[0].name;
  for (const auto& p : kPresets)
    if (p.version <= version) out = p.name;
  return out;
}

std::vector<std::string> preset_names() {
  std::vector<std::string> out;
  for (const auto& p : kPresets) out.emplace_back(p.name);
  return out;
}

// --- tool_versions.h ---
std::vector<VersionedOption> versioned_options(const Preset& preset, std::string_view tool) {
  const KafkaVersion version = version_of_tools(preset);
  std::vector<VersionedOption> options;
  for (const OptionVersions& row : kOptionVersions) {
    const bool exists = row.since <= version && version < row.until;
    if (row.tools.contains(tool))
      options.push_back({row.option, row.preset, row.instead, exists, exists && row.since == kRenamedOptions});
  }
  return options;
}

bool tools_have(const Preset& preset, ToolTrait trait) {
  const KafkaVersion version = version_of_tools(preset);
  switch (trait) {
    case ToolTrait::describe_asks_controller: return version >= KafkaVersion{2, 4};
    case ToolTrait::topic_id_in_heading: return version >= KafkaVersion{2, 8};
    case ToolTrait::parses_headers: return version >= KafkaVersion{3, 2};
    case ToolTrait::elr_columns:
    case ToolTrait::groups_tool_in_java: return version >= KafkaVersion{3, 8};
    case ToolTrait::quorum_directories: return version >= KafkaVersion{3, 9};
    case ToolTrait::fourth_generation: return version >= KafkaVersion{4, 0};
    case ToolTrait::rollback_names_log_dirs:
    case ToolTrait::offsets_resetter: return version >= KafkaVersion{4, 2};
  }
  return false;
}

Text why_tool_is_missing(const Preset& preset, std::string_view tool) {
  if (preset.tools.empty()) return {};
  const KafkaVersion version = version_of_tools(preset);
  for (const ToolVersions& row : kToolVersions) {
    if (row.tool == tool && (version < row.since || row.until <= version))
      return Text::of("console.tool.not_in_version"_msg, preset.tools, std::string(tool), row.instead);
  }
  return {};
}

void add_client_defaults(const Preset& preset, std::string_view tool, cmd::Settings& settings) {
  if (preset.tools.empty()) return;
  // The console producer kept a default of its own for some releases after KIP-679.
  if (tool == "console-producer" && RE2::FullMatch(preset.tools, R"(3\.0\.[01]|3\.1\.0)")) settings.emplace("acks", "1");
  const Preset release = preset_of(version_of_tools(preset));
  // KAFKA-13598 kept idempotence off in the first two releases that announced it.
  const bool may_be_idempotent = allows_idempotence(settings) && !RE2::FullMatch(preset.tools, R"(3\.[01]\.0)");
  for (const ConfigDef& def : tool == "console-consumer" ? consumer_configs() : producer_configs()) {
    if (have_same_default(def, release, preset) || (def.name == "enable.idempotence" && !may_be_idempotent)) continue;
    // The console producer sets these itself.
    if (tool == "console-producer" && RE2::FullMatch(std::string(def.name), "retries|request.timeout.ms|linger.ms")) continue;
    // Older producers choose acks and retries to suit an explicit enable.idempotence.
    if (settings.contains("enable.idempotence") && release.version < preset.version) continue;
    settings.emplace(def.name, default_of(def, release));
  }
}

std::string release_of_image(const std::string& image) {
  // The tags of wurstmeister begin with the version of Scala, and those of Strimzi with its own.
  static const RE2 kTag(R"([^@]*:(?:2\.1[0-3]-|.*kafka-)?(\d{1,2})(?:\.(\d{1,2})(\.\d{1,2})?)?(?:[-._@][^/]*)?)");
  static const RE2 kMaker("apache/|bitnami|confluentinc/|strimzi/|wurstmeister/");
  // That image's last release was 2.8.1.
  if (RE2::PartialMatch(image, "wurstmeister/kafka(?::latest)?$")) return "2.8.1";
  KafkaVersion version;
  std::string minor;
  std::string patch;
  if (!RE2::PartialMatch(image, kMaker) || !RE2::FullMatch(image, kTag, &version.major, &minor, &patch)) return {};
  // Bitnami's tags "2" and "3" stand for the last release of that line.
  if (minor.empty()) return image.contains("bitnami") && version.major < 4 ? (version.major == 3 ? "3.9" : "2.8") : "";
  version.minor = std::stoi(minor);
  if (image.contains("confluentinc/")) {
    version = kafka_of_confluent(version);
    patch.clear();
  }
  return fmt::format("{}.{}{}", version.major, version.minor, patch);
}

std::string preset_of_release(const std::string& release, bool has_zookeeper) {
  if (release.empty()) return has_zookeeper ? "2.8" : cmd::kNewestPreset;
  const KafkaVersion version = version_of_release(release);
  if (has_zookeeper) return version.major < 2 ? "0.11" : "2.8";
  return version.major < 4 ? "3.9" : version < KafkaVersion{4, 2} ? "4.1" : cmd::kNewestPreset;
}

std::vector<std::string> differences_from_release(const Preset& preset, const std::string& release) {
  const Preset real = preset_of(version_of_release(release));
  std::vector<std::string> differences;
  for (const RuleRow& row : kRules) {
    // The file decides the kind of controller, so the rules that came or went with KRaft are no difference.
    const bool is_moot =
        row.rule == Rule::kraft || row.until == kFirstKraft || (row.rule == Rule::voters_change && !preset.has(Rule::kraft));
    if (is_moot || real.has(row.rule) == preset.has(row.rule)) continue;
    std::string source;
    RE2::PartialMatch(std::string(row.source), R"(((?:KIP|KAFKA)-\d+))", &source);
    differences.push_back(std::string(row.name) + (source.empty() ? "" : " (" + source + ')'));
  }
  for (const ConfigDef& def : broker_configs()) {
    const bool is_moot = def.name == "broker.session.timeout.ms" && real.has(Rule::kraft) != preset.has(Rule::kraft);
    if (!is_moot && def.write != nullptr && !have_same_default(def, real, preset)) differences.emplace_back(def.name);
  }
  return differences;
}

}  // namespace hw
