// The dynamic settings as one broker knows them. It learns of a change with the other metadata, and uses the previous value until
// then. topic_rules.h has the controller's view. Core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::broker_settings {

/// Call these before the settings change and their record is appended, so that brokers can keep using the current ones.
void keep_topic_config(World& world, Topic& topic);
void keep_dynamic_settings(World& world);

/// Overrides `config` with those of the dynamic settings that Kafka knows.
void put_in_force(BrokerConfig& config, const Preset& preset, const cmd::Settings& settings);
/// Brings the broker's settings up to the metadata that it has applied.
void apply(const World& world, Broker& broker);

const cmd::Settings& cluster_defaults(const World& world, const Broker& broker);
const cmd::Settings& own(const World& world, const Broker& broker);
const TopicConfig& of_topic(const World& world, const Broker& broker, TopicIndex topic);
LogConfig of_log(const World& world, const Broker& broker, TopicIndex topic);
/// The min.insync.replicas that this leader enforces.
std::int32_t min_isr(const World& world, const Broker& broker, const Replica& leader);

}  // namespace hw::broker_settings
