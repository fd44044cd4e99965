// Settings of topics, brokers and groups while the cluster runs (ConfigurationControlManager, DynamicBrokerConfig of Kafka 4.1).
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/api/settings.h"
#include "core/base/iso_duration.h"
#include "core/base/pattern.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/controller/controller_parts.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/views.h"

namespace hw::controller {

namespace {

cmd::Settings with_changes(cmd::Settings settings, const SettingChanges& changes) {
  for (const auto& [key, value] : changes) {
    if (value)
      settings[key] = *value;
    else
      settings.erase(key);
  }
  return settings;
}

// A record of the metadata log holds no longer ones.
Status check_lengths(const SettingChanges& changes) {
  for (const auto& [key, value] : changes)
    if (value && value->size() > 32767)
      return Error{ErrorCode::INVALID_CONFIG,
                   "The configuration value cannot be added because it exceeds the maximum value size of 32767 bytes."};
  return Done{};
}

void tell_elr_cleared(World& world, Slot slot, EventSeq cause) {
  const Partition& p = world.meta.partition(slot);
  report(world, EventKind::elr_changed, EventTone::notice, {kNoBroker, p.tp}, "elr.changed"_msg,
         "elr.cleared.min_isr_changed"_msg, {"", "", "", world.meta.name_of(p.tp), join(p.now().elr), "broker.list.none"_msg}, cause);
}

// A changed min ISR clears the ELR and the last known leader, whether or not somebody leads (KIP-966, CLEAR_ELR_RECORD; recorded in
// min-isr-changed-without-a-leader.txt).
void min_isr_changed(World& world, Slot slot, EventSeq cause) {
  const PartitionState& s = world.meta.partition(slot).now();
  if (world.preset.has(Rule::elr) && (!s.elr.empty() || !s.last_known_elr.empty())) {
    PartitionState next = s;
    next.elr.clear();
    next.last_known_elr.clear();
    next.partition_epoch = PartitionEpoch{s.partition_epoch.v + 1};
    if (!s.elr.empty()) tell_elr_cleared(world, slot, cause);
    world.meta.change_partition(slot, std::move(next), MetadataOffset{0});
  }
  replica::min_isr_changed(world, slot);
}

/// Whether a ZooKeeper controller reacts to the setting. KRaft waits for its periodic check (recorded-rules/unclean-enabled-while-offline.txt).
constexpr Since<bool> kElectsWhenEnabled[] = {{true, {2, 8}}};

void elect_if_enabled(World& world, Slot slot, EventSeq setting) {
  if (world.preset.has(Rule::kraft) || !at_age(kElectsWhenEnabled, world.preset) || world.preset.has(FormerRule::unclean_setting_waits)) return;
  const Partition& p = world.meta.partition(slot);
  if (p.now().leader == kNoBroker && allowed_election(world, p.tp) == Election::unclean)
    change(world, slot, {.election = Election::unclean, .acceptable = may_lead(world)}, "election.cause.unclean_enabled"_msg, {}, causes::newest(p.leader_event, setting));
}

EventSeq tell_changes(World& world, Event e, const SettingChanges& changes, const Text& who) {
  EventSeq last{0};
  e.kind = EventKind::config_changed;
  for (const auto& [key, value] : changes) {
    e.title = value ? "{0}: {1} = {2}"_msg : "config.reset_to_default"_msg;
    e.args = {who, key, value && is_secret_key(key) ? std::string(kHiddenValue) : value.value_or("")};
    e.reason = key == "min.insync.replicas" ? EventReason::min_isr_changed : EventReason::unspecified;
    last = report(world, e);
  }
  return last;
}

/// An owner without settings has no entry.
template <class Owner>
void store_settings(std::map<Owner, cmd::Settings>& all, const Owner& owner, cmd::Settings settings) {
  if (settings.empty())
    all.erase(owner);
  else
    all[owner] = std::move(settings);
}

/// Changes the settings of a group or a subscription, if `check` accepts the result.
template <class Check>
Status alter_named(World& world, std::map<std::string, cmd::Settings>& all, const char* kind, const std::string& name,
                   const SettingChanges& changes, bool check_only, Check check) {
  cmd::Settings next = with_changes(settings_under(all, name), changes);
  Status fine = check(next);
  if (fine) fine = check_lengths(changes);
  if (!fine || check_only) return fine;
  store_settings(all, name, std::move(next));
  world.meta.append({MetadataRecord::Kind::config, -1});
  tell_changes(world, Event{}, changes, kind + name);
  return Done{};
}

/// Without a broker: the defaults of all.
const cmd::Settings& dynamic_settings(const World& world, std::optional<BrokerId> broker) {
  return broker ? settings_under(world.meta.dynamic_brokers, *broker) : world.meta.dynamic_defaults;
}

}  // namespace

void refresh_defaults(World& world) {
  BrokerConfig config = world.config;
  broker_settings::put_in_force(config, world.preset, world.meta.dynamic_defaults);
  world.min_isr_default = config.min_isr;
  world.unclean_default = config.unclean;
  for (Broker& b : world.brokers) {
    broker_settings::apply(world, b);
    if (b.disks.dirs.empty()) b.disks.dirs = configured_log_dirs(world, b.id);
  }
}

Status set_topic(World& world, const cmd::SetTopic& how) {
  const Topic* topic = world.meta.find(how.name);
  if (topic == nullptr) return no_such_topic(how.name);
  // The tool's own look before it asks (ConfigCommand).
  if (!how.value && !topic->config.overrides.contains(how.key))
    return Error{ErrorCode::INVALID_CONFIG, fmt::format("Invalid config(s): {}", how.key)};
  return alter_topic(world, how.name, {{how.key, how.value}}, false);
}

Status alter_topic(World& world, const std::string& name, const SettingChanges& changes, bool check_only) {
  if (name.empty()) return Error{ErrorCode::INVALID_REQUEST, "Default topic resources are not allowed."};
  Status fine = check_topic_name(name);
  if (fine) fine = check_lengths(changes);
  if (!fine) return fine;
  Topic* topic = world.meta.find(name);
  Result<TopicConfig> config = read_topic_config(with_changes(topic == nullptr ? cmd::Settings{} : topic->config.overrides, changes),
                                                  world.static_settings, &world.preset);
  if (!config) return config.error();
  if (topic == nullptr) return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("The topic '{}' does not exist.", name)};
  if (check_only) return Done{};
  const std::optional<std::int32_t> min_isr_before = topic->config.min_isr;
  broker_settings::keep_topic_config(world, *topic);
  topic->config = std::move(config.value());
  world.meta.append({MetadataRecord::Kind::config, topic->index.v});
  Event e;
  e.partition = TopicPartition{topic->index, PartitionIndex{-1}};
  e.facts = fact::FormerMinIsr{min_isr_before};
  topic->config_event = tell_changes(world, std::move(e), changes, Text::of("config.scope.topic"_msg, name));
  for (Slot slot : topic->slots) {
    touch(world, world.meta.partition(slot).tp);
    if (topic->config.min_isr != min_isr_before) min_isr_changed(world, slot, topic->config_event);
    elect_if_enabled(world, slot, topic->config_event);
  }
  return Done{};
}

Status set_broker(World& world, const cmd::SetBroker& how) {
  if (how.broker && world.meta.broker(*how.broker) == nullptr)
    return Error{ErrorCode::BROKER_ID_NOT_REGISTERED, fmt::format("There is no broker {}", how.broker->v)};
  if (!is_known_broker_config(how.key)) return Error{ErrorCode::INVALID_CONFIG, fmt::format("Unknown broker config name: {}", how.key)};
  if (!how.value && is_dynamic_broker_config(how.key) && !dynamic_settings(world, how.broker).contains(how.key))
    return Error{ErrorCode::INVALID_CONFIG, fmt::format("Invalid config(s): {}", how.key)};
  return alter_broker(world, how.broker, {{how.key, how.value}}, false);
}

namespace {

std::string java_set(const Preset& preset, const std::vector<std::string>& words) {
  return fmt::format(fmt::runtime(preset.has(Rule::lists_in_brackets) ? "[{}]" : "Set({})"), fmt::join(words, ", "));
}

// In Kafka's words; empty: nothing speaks against it (answers-4.4/cordoned.txt).
std::string wrong_cordons(const Broker& broker, const std::string& value) {
  std::vector<std::string> dirs = split_config_list(value);
  if (std::set(dirs.begin(), dirs.end()).size() < dirs.size()) return "Configuration 'cordoned.log.dirs' values must not be duplicated.";
  if (std::erase(dirs, "*") > 0) return dirs.empty() ? "" : "requirement failed: When cordoned.log.dirs is set to *, it must not contain other values";
  for (const LogDir& dir : broker.disks.dirs) std::erase(dirs, dir.path);
  if (dirs.empty()) return {};
  return fmt::format("requirement failed: All entries in cordoned.log.dirs must be present in log.dirs or log.dir. Missing entries : {}", fmt::join(dirs, ", "));
}

// DynamicBrokerConfig.validateConfigs. Kafka calls what is refused here an invalid request, not an invalid setting (KAFKA-13609).
Status check_broker_settings(const World& world, const cmd::Settings& settings, std::optional<BrokerId> broker) {
  auto refuse = [](Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; };
  std::vector<std::string> fixed;
  for (const auto& [key, value] : settings) {
    if (is_known_broker_config(key) && !is_dynamic_broker_config(key)) fixed.push_back(key);
  }
  if (!fixed.empty()) return refuse("Cannot update these configs dynamically: " + java_set(world.preset, fixed));
  BrokerConfig scratch = world.config;
  for (const auto& [key, value] : settings) {
    if (!is_known_broker_config(key)) continue;
    Status fine = set_broker_config(scratch, world.preset, key, value);
    if (!fine) return refuse(fine.error().text);
  }
  const bool cordons = settings.contains(setting::kCordoned) && exists_in(*find_config(broker_configs(), setting::kCordoned), world.preset);
  std::vector<std::string> of_one;
  if (cordons) of_one.emplace_back(setting::kCordoned);
  if (settings.contains("listeners")) of_one.emplace_back("listeners");
  if (!broker && !of_one.empty())
    return refuse("Cannot update these configs at default cluster level, broker id must be specified: " + java_set(world.preset, of_one));
  if (std::string wrong = cordons ? wrong_cordons(*world.broker(*broker), settings.at(setting::kCordoned)) : ""; !wrong.empty()) return refuse(std::move(wrong));
  return Done{};
}

Status check_min_isr_rules(const World& world, bool of_one, const SettingChanges& changes) {
  for (const auto& [key, value] : changes) {
    if (key != setting::kMinIsr) continue;
    if (of_one)
      return Error{ErrorCode::INVALID_CONFIG, world.preset.has(Rule::elr) ? "Broker-level min.insync.replicas cannot be altered while ELR is enabled."
                                                               : wording_of("console.config.error.min_isr_is_cluster_wide"_msg)};
    if (!value && world.preset.has(Rule::elr))
      return Error{ErrorCode::INVALID_CONFIG, "Cluster-level min.insync.replicas cannot be removed while ELR is enabled."};
  }
  return Done{};
}

}  // namespace

Status alter_broker(World& world, std::optional<BrokerId> broker, const SettingChanges& changes, bool check_only) {
  if (broker && world.meta.broker(*broker) == nullptr)
    return Error{ErrorCode::BROKER_ID_NOT_REGISTERED, fmt::format("No broker with id {} found.", broker->v)};
  cmd::Settings next = with_changes(dynamic_settings(world, broker), changes);
  Status fine = check_broker_settings(world, next, broker);
  if (fine) fine = check_min_isr_rules(world, broker.has_value(), changes);
  if (fine) fine = check_lengths(changes);
  if (!fine || check_only) return fine;
  const std::int32_t min_isr_before = world.min_isr_default;
  broker_settings::keep_dynamic_settings(world);
  if (broker)
    store_settings(world.meta.dynamic_brokers, *broker, std::move(next));
  else
    world.meta.dynamic_defaults = std::move(next);
  refresh_defaults(world);
  world.meta.append({MetadataRecord::Kind::config, -1});
  Event e;
  if (broker) e.broker = *broker;
  else e.facts = fact::FormerMinIsr{min_isr_before};
  bool min_isr = false, in_force = false;
  for (const auto& [key, value] : changes) {
    min_isr = min_isr || key == setting::kMinIsr;
    const ConfigDef* def = find_config(broker_configs(), key);
    in_force = in_force || (def != nullptr && def->write != nullptr);
    // The controller decides elections; it reads topics' settings and the cluster-wide default, not a single broker's.
    if (broker && key == setting::kUncleanElection)
      e.because = "config.unclean_election_ignored_on_broker"_msg;
  }
  const EventSeq seq = tell_changes(world, std::move(e), changes, broker ? Text::of("config.scope.broker"_msg, broker->v) : Text("config.scope.all_brokers"_msg));
  if (!broker) world.controller.config_event = seq;
  for (std::size_t i = 0; in_force && i < world.meta.partitions().size(); ++i) {
    if (world.meta.partitions()[i].deleted) continue;
    touch(world, world.meta.partitions()[i].tp);
    if (min_isr) min_isr_changed(world, Slot{static_cast<std::int32_t>(i)}, seq);
    elect_if_enabled(world, Slot{static_cast<std::int32_t>(i)}, seq);
  }
  return Done{};
}

Status set_group(World& world, const cmd::SetGroup& how) {
  if (!how.value && !settings_under(world.meta.dynamic_groups, how.name).contains(how.key))
    return Error{ErrorCode::INVALID_CONFIG, fmt::format("Invalid config(s): {}", how.key)};
  return alter_group(world, how.name, {{how.key, how.value}}, false);
}

namespace {

Error refuse_for_group(Text text) { return {ErrorCode::INVALID_CONFIG, std::move(text)}; }

// GroupConfig.validateValues (answers-4.4/group_bounds.txt).
Status check_group_bounds(const World& world, const cmd::Settings& own) {
  constexpr std::pair<const char*, const char*> kBounded[] = {
      {"consumer", "heartbeat.interval.ms"}, {"consumer", "session.timeout.ms"},      {"consumer", "assignment.interval.ms"},
      {"share", "heartbeat.interval.ms"},    {"share", "session.timeout.ms"},         {"share", "record.lock.duration.ms"},
      {"share", "delivery.count.limit"},     {"share", "partition.max.record.locks"}, {"share", "assignment.interval.ms"},
      {"streams", "heartbeat.interval.ms"},  {"streams", "session.timeout.ms"},       {"streams", "assignment.interval.ms"},
  };
  const auto of_group = [&](const std::string& key) { return config_number(group_configs(), own, key); };
  const auto of_brokers = [&](const std::string& key) { return config_number(broker_configs(), world.static_settings, key); };
  const bool numbers = world.preset.has(Rule::names_both_bounds);
  for (const auto& [type, what] : kBounded) {
    const std::string key = fmt::format("{}.{}", type, what);
    if (!own.contains(key)) continue;
    const std::string least = fmt::format("group.{}.min.{}", type, what), most = fmt::format("group.{}.max.{}", type, what);
    const std::int64_t n = of_group(key), from = of_brokers(least), to = of_brokers(most);
    if ((n < from || n > to) && numbers) return refuse_for_group(fmt::format("{} must be in the range {} to {} inclusive.", key, from, to));
    if (n < from) return refuse_for_group(fmt::format("{} must be greater than or equal to {}", key, least));
    if (n > to) return refuse_for_group(fmt::format("{} must be less than or equal to {}", key, most));
  }
  if (const std::string most = "group.streams.max.standby.replicas"; of_group("streams.num.standby.replicas") > of_brokers(most))
    return refuse_for_group("streams.num.standby.replicas must be less than or equal to " + (numbers ? std::to_string(of_brokers(most)) : most));
  for (const std::string type : {"consumer", "share", "streams"})
    if (of_group(type + ".session.timeout.ms") <= of_group(type + ".heartbeat.interval.ms"))
      return refuse_for_group(fmt::format("{0}.session.timeout.ms must be greater than {0}.heartbeat.interval.ms", type));
  return Done{};
}

// Those that are no numbers.
Status check_group_names(const World& world, const cmd::Settings& own) {
  // ShareGroupAutoOffsetResetStrategy
  if (const auto reset = own.find("share.auto.offset.reset"); reset != own.end() && reset->second != "earliest" && reset->second != "latest" &&
      (!reset->second.starts_with("by_duration:") || !read_iso_duration(std::string_view(reset->second).substr(12))))
    return invalid_config_value(reset->first, reset->second,
                                fmt::format("Invalid value `{}` for configuration share.auto.offset.reset. The value must be either 'earliest', "
                                            "'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'.", reset->second));
  if (const auto named = own.find("streams.assignor.name"); named != own.end()) {
    const std::vector<std::string> known = split_config_list(broker_setting(world, kNoBroker, "group.streams.assignors"));
    if (!is_among(known, named->second))
      return refuse_for_group(fmt::format("streams.assignor.name '{}' is not a registered task assignor. Registered assignors are: [{}].", named->second,
                                          fmt::join(known, ", ")));
  }
  if (const auto queue = own.find("errors.deadletterqueue.topic.name"); queue != own.end() && queue->second.starts_with("__"))
    return refuse_for_group("errors.deadletterqueue.topic.name: DLQ topic name must not start with '__'");
  return Done{};
}

}  // namespace

Status alter_group(World& world, const std::string& group, const SettingChanges& changes, bool check_only) {
  if (group.empty()) return Error{ErrorCode::INVALID_REQUEST, "Default group resources are not allowed."};
  return alter_named(world, world.meta.dynamic_groups, "Group ", group, changes, check_only, [&](const cmd::Settings& next) -> Status {
    for (const auto& [key, value] : next) {
      const ConfigDef* def = find_config(group_configs(), key);
      if (def == nullptr || !exists_in(*def, world.preset)) return refuse_for_group(fmt::format("Unknown group config name: {}", key));
      if (Status fine = check_config_value(*def, value); !fine) return fine;
    }
    const Status fine = check_group_bounds(world, next);
    return fine ? check_group_names(world, next) : fine;
  });
}

namespace {

// "client_id=a.*,client_software_name=b" (ClientMetricsConfigs.parseMatchingPatterns).
Status check_client_match(const std::string& value) {
  static constexpr std::string_view kNames[] = {"client_instance_id",      "client_id",          "client_software_name",
                                                "client_software_version", "client_source_port", "client_source_address"};
  for (const std::string& word : split_config_list(value)) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos || word.find('=', equals + 1) != std::string::npos ||
        std::find(std::begin(kNames), std::end(kNames), word.substr(0, equals)) == std::end(kNames) || !Pattern::parse(word.substr(equals + 1)))
      return Error{ErrorCode::INVALID_CONFIG, "Illegal client matching pattern: " + word};
  }
  return Done{};
}

// ClientMetricsConfigs.validate; recorded in answers/client_metrics.txt.
Status check_client_metrics(const std::string& subscription, const cmd::Settings& settings) {
  auto refuse = [](Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; };
  if (subscription.empty()) return refuse("Subscription name can't be empty");
  for (const auto& [key, value] : settings) {
    const ConfigDef* def = find_config(client_metrics_configs(), key);
    if (def == nullptr) return refuse("Unknown client metrics configuration: " + key);
    if (key == "match")
      if (const Status fine = check_client_match(value); !fine) return fine;
    if (def->type != ConfigType::int32) continue;
    const Result<std::int64_t> n = read_config_number(key, value, def->type);
    if (!n) return n.error();
    if (n.value() < def->min || n.value() > def->max)
      return refuse(fmt::format("Invalid value {} for {}, interval must be between {} and {} (1 hour)", value, key, def->min, def->max));
  }
  return Done{};
}

}  // namespace

Status alter_client_metrics(World& world, const std::string& subscription, const SettingChanges& changes, bool check_only) {
  return alter_named(world, world.meta.client_metrics, "Client metrics ", subscription, changes, check_only,
                     [&](const cmd::Settings& next) { return check_client_metrics(subscription, next); });
}

}  // namespace hw::controller
