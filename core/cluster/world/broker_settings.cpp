#include "core/cluster/world/broker_settings.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/search.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/throttles.h"

namespace hw::broker_settings {
namespace {

template <class Settings>
using Replaced = std::vector<std::pair<MetadataOffset, Settings>>;

template <class Settings>
void keep(const World& world, Replaced<Settings>& replaced, Settings current) {
  if (world.preset.has(FormerRule::shared_settings)) return;
  std::erase_if(replaced, [&world](const auto& entry) {
    return none_of(world.brokers, [&entry](const Broker& b) { return b.process_alive() && b.settings_applied <= entry.first; });
  });
  replaced.emplace_back(world.meta.offset(), std::move(current));
}

/// Returns null if the broker has applied every change.
template <class Settings>
const Settings* still_in_use(const Replaced<Settings>& replaced, const Broker& broker) {
  for (const auto& [changed_at, settings] : replaced)
    if (changed_at >= broker.settings_applied) return &settings;
  return nullptr;
}

bool lacks_config_record(const World& world, const Broker& broker, TopicIndex topic) {
  for (MetadataOffset at = broker.applied; at < world.meta.offset(); ++at.v) {
    const MetadataRecord& record = world.meta.record(at);
    if (record.kind == MetadataRecord::Kind::config && (record.index < 0 || record.index == topic.v)) return true;
  }
  return false;
}

}  // namespace

void keep_topic_config(World& world, Topic& topic) { keep(world, topic.replaced_configs, topic.config); }

void keep_dynamic_settings(World& world) {
  keep(world, world.meta.replaced_broker_settings, {world.meta.dynamic_defaults, world.meta.dynamic_brokers});
}

void put_in_force(BrokerConfig& config, const Preset& preset, const cmd::Settings& settings) {
  for (const auto& [key, value] : settings) {
    if (!is_known_broker_config(key)) continue;
    Status fine = set_broker_config(config, preset, key, value);
    HW_CHECK(fine.ok(), "dynamic settings were checked when they were set");
  }
}

void apply(const World& world, Broker& broker) {
  broker.settings_applied = broker.applied;
  broker.config = world.config;
  put_in_force(broker.config, world.preset, cluster_defaults(world, broker));
  put_in_force(broker.config, world.preset, own(world, broker));
  throttles::configure(world, broker);
}

const cmd::Settings& cluster_defaults(const World& world, const Broker& broker) {
  const ReplacedBrokerSettings* old = still_in_use(world.meta.replaced_broker_settings, broker);
  return old != nullptr ? old->defaults : world.meta.dynamic_defaults;
}

const cmd::Settings& own(const World& world, const Broker& broker) {
  const ReplacedBrokerSettings* old = still_in_use(world.meta.replaced_broker_settings, broker);
  return settings_under(old != nullptr ? old->brokers : world.meta.dynamic_brokers, broker.id);
}

const TopicConfig& of_topic(const World& world, const Broker& broker, TopicIndex topic) {
  const TopicConfig* old = still_in_use(world.meta.topic(topic).replaced_configs, broker);
  return old != nullptr ? *old : world.meta.topic(topic).config;
}

LogConfig of_log(const World& world, const Broker& broker, TopicIndex topic) {
  return log_config(broker.config, of_topic(world, broker, topic));
}

std::int32_t min_isr(const World& world, const Broker& broker, const Replica& leader) {
  const auto replicas = static_cast<std::int32_t>(leader.remotes.size()) + 1;
  std::int32_t required = of_topic(world, broker, leader.tp.topic).min_isr.value_or(broker.config.min_isr);
  if (world.preset.has(FormerRule::shared_settings) && lacks_config_record(world, broker, leader.tp.topic))
    required = std::max(required, replicas);
  return world.preset.has(Rule::min_isr_within_replicas) ? std::min(required, replicas) : required;
}

}  // namespace hw::broker_settings
