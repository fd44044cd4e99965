// tests/program/ignored_settings_test.py compares these lists with the settings that the code reads.

#include "core/base/search.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/ignored_settings.h"

namespace hw {
namespace {

bool is_named(std::string_view name, std::initializer_list<std::string_view> names) { return is_among(names, name); }

/// The code looks these up by name, so their rows have no field.
bool is_looked_up(const std::string& name) {
  const auto has = [&name](const char* part) { return name.contains(part); };
  const bool is_group_bound =
      name.starts_with("group.") && (has(".min.") || has(".max.")) && !has(".coordinator.") && !has(".sessions");
  return is_group_bound || has("errors.deadletterqueue.") || has(".replication.throttled.") ||
         name.starts_with("replication.quota.") || name.starts_with("highwater.auto.create.") ||
         is_named(name, {"connections.max.idle.ms", "cordoned.log.dirs", "highwater.ephemeral.brokers", "log.dir",
                         "log.dir.failure.timeout.ms", "log.dirs", "max.request.partition.size.limit", "metadata.log.dir",
                         "replica.selector.class"});
}

bool acts_on_brokers(std::span<const ConfigDef> rows, const std::string& name) {
  const ConfigDef* row = find_config(rows, name);
  // Feature levels have no row.
  return row == nullptr || row->write != nullptr || row->write_topic != nullptr || is_looked_up(name);
}

bool acts_on_client(const std::string& name, const cmd::Settings& all, const Preset& preset) {
  if (name == "retry.backoff.max.ms") return preset.has(Rule::backoff_grows);
  if (is_named(name, {"commit.every.ms", "transaction.timeout.ms"})) return all.contains("transactional.id");
  const auto share = all.find("share");
  return share == all.end() || share->second != "true" ||
         !is_named(name, {"auto.commit.interval.ms", "max.partition.fetch.bytes", "max.poll.interval.ms"});
}

}  // namespace

std::map<std::string, bool> setting_effects(const Command& command, const Preset& preset) {
  std::map<std::string, bool> effects;
  const auto of_brokers = [&effects](std::span<const ConfigDef> rows, const cmd::Settings& settings) {
    for (const auto& [name, value] : settings) effects[name] = acts_on_brokers(rows, name);
  };
  const auto of_client = [&](const cmd::Settings& settings) {
    for (const auto& [name, value] : settings) effects[name] = acts_on_client(name, settings, preset);
  };
  if (const auto* c = get_if<cmd::CreateCluster>(&command)) of_brokers(broker_configs(), c->settings);
  if (const auto* c = get_if<cmd::TopicCreate>(&command)) of_brokers(topic_configs(), c->settings);
  if (const auto* c = get_if<cmd::SetBroker>(&command); c != nullptr && c->value) of_brokers(broker_configs(), {{c->key, ""}});
  if (const auto* c = get_if<cmd::SetTopic>(&command); c != nullptr && c->value) of_brokers(topic_configs(), {{c->key, ""}});
  if (const auto* c = get_if<cmd::SetGroup>(&command); c != nullptr && c->value)
    effects[c->key] =
        !is_named(c->key, {"share.renew.acknowledge.enable", "streams.assignor.name", "streams.rack.aware.assignment.tags"});
  if (const auto* c = get_if<cmd::ProducerStart>(&command)) of_client(c->settings);
  if (const auto* c = get_if<cmd::Produce>(&command)) of_client(c->settings);
  if (const auto* c = get_if<cmd::ToolStart>(&command)) of_client(c->settings);
  if (const auto* c = get_if<cmd::ConsumerStart>(&command)) of_client(c->settings);
  // `producer set` refuses the other settings that would have no effect.
  if (const auto* c = get_if<cmd::ProducerSet>(&command); c != nullptr && c->settings.contains("retry.backoff.max.ms"))
    of_client({{"retry.backoff.max.ms", ""}});
  return effects;
}

Text ignored_settings_warning(const Command& command, const Preset& preset) {
  std::string names;
  for (const auto& [name, has_effect] : setting_effects(command, preset))
    if (!has_effect) names += (names.empty() ? "" : ", ") + name;
  Text ignored = names.empty() ? Text() : Text::of("config.warning.no_effect"_msg, names);
  const auto* cluster = get_if<cmd::CreateCluster>(&command);
  if (cluster == nullptr || cluster->controller_racks.empty() || cluster->controllers > 0 || !cluster->voters.empty())
    return ignored;
  const Text racks = "cluster.warning.racks_without_controllers"_msg;
  return ignored.empty() ? racks : Text::of("{0}; {1}"_msg, racks, ignored);
}

}  // namespace hw
