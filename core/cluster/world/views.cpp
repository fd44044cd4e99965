#include "core/cluster/world/views.h"

#include <algorithm>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw {

const PartitionState* seen(const World& world, const Broker& broker, TopicPartition tp) {
  Slot slot = world.meta.slot_of(tp);
  if (slot.v < 0 || !world.meta.topic_seen(world.meta.topic(tp.topic), broker.applied)) return nullptr;
  return world.meta.state_seen(slot, broker.applied);
}

const Topic* find_topic(const World& world, const Broker& broker, const std::string& name) {
  const Topic* topic = world.meta.find(name);
  return topic != nullptr && world.meta.topic_seen(*topic, broker.applied) ? topic : nullptr;
}

const Topic* find_topic(const World& world, const Broker& broker, const protocol::Uuid& id) {
  const Topic* topic = world.meta.find_id(id.text());
  return topic != nullptr && world.meta.topic_seen(*topic, broker.applied) ? topic : nullptr;
}

TopicPartition find_partition(const World& world, const Broker& broker, const std::string& name, std::int32_t partition) {
  const Topic* topic = find_topic(world, broker, name);
  return topic == nullptr ? TopicPartition{} : find_partition(world, broker, *topic, partition);
}

TopicPartition find_partition(const World& world, const Broker& broker, const Topic& topic, std::int32_t partition) {
  const TopicPartition tp{topic.index, PartitionIndex{partition}};
  return seen(world, broker, tp) == nullptr ? TopicPartition{} : tp;
}

std::string broker_setting(const World& world, BrokerId broker, const std::string& key) {
  const ConfigDef& def = *find_config(broker_configs(), key);
  for (const cmd::Settings* given : {&settings_under(world.meta.dynamic_brokers, broker), &world.meta.dynamic_defaults, &world.static_settings})
    if (given->contains(key) && exists_in(def, world.preset)) return shown_config_value(def, given->at(key));
  return default_of(def, world.preset);
}

std::vector<LogDir> configured_log_dirs(const World& world, BrokerId broker) {
  constexpr std::size_t kMost = 32;  // BrokerFaults::failed_disks has a bit for each.
  std::vector<LogDir> dirs;
  for (const char* key : {"log.dirs", "log.dir"}) {
    const auto given = world.static_settings.find(key);
    if (given == world.static_settings.end() || !dirs.empty()) continue;
    for (const std::string& path : split_config_list(given->second))
      if (dirs.size() < kMost && std::ranges::find(dirs, path, &LogDir::path) == dirs.end()) dirs.push_back({.path = path});
  }
  if (dirs.empty()) dirs.push_back({.path = log_dir_of(broker)});
  return dirs;
}

std::string joined_log_dirs(const Broker& broker) {
  std::string out;
  for (const LogDir& dir : broker.disks.dirs) out.append(out.empty() ? "" : ",").append(dir.path);
  return out;
}

bool is_cordoned(const World& world, BrokerId broker) {
  const Broker* b = world.broker(broker);
  return b != nullptr && all_of(b->disks.dirs, [&](const LogDir& dir) { return is_cordoned(world, broker, dir.path); });
}

bool is_cordoned(const World& world, BrokerId broker, const std::string& path) {
  // Asked for each replica of an import.
  static const std::string kKey = setting::kCordoned;
  if (!world.meta.dynamic_brokers.contains(broker) && !world.static_settings.contains(kKey)) return false;
  return any_of(split_config_list(broker_setting(world, broker, kKey)), [&](const std::string& dir) { return dir == "*" || dir == path; });
}

std::int64_t wall_ms(const World& world) { return wall_ms(world, world.now()); }
std::int64_t wall_ms(const World& world, Time at) { return world.external.epoch_ms + at.us / 1000; }

Time virtual_time(const World& world, std::int64_t ms) {
  if (ms < 0) return kNoTime;
  // Two such moments still have a distance.
  constexpr std::int64_t kMost = INT64_MAX / 4000;
  return Time{(std::min(ms, kMost) - world.external.epoch_ms) * 1000};
}

}  // namespace hw
