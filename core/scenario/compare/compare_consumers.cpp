#include "core/scenario/compare/compare_consumers.h"

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw::scenario {

std::optional<std::string> consumer_setting_of(const std::string& name) {
  constexpr std::string_view kScope = "consumers:";
  const bool scoped = name.starts_with(kScope);
  std::string key = scoped ? name.substr(kScope.size()) : name;
  if (find_config(consumer_configs(), key) == nullptr) return std::nullopt;
  for (const auto rows : {producer_configs(), topic_configs(), broker_configs()})
    if (!scoped && find_config(rows, key) != nullptr) return std::nullopt;
  return key;
}

Status check_consumer_value(const std::string& key, const std::string& value) {
  const ConfigDef& def = *find_config(consumer_configs(), key);
  ConsumerSettings unused;
  return def.write_consumer(unused, def, value);
}

void vary_consumer(Command& command, const std::string& key, const std::string& value) {
  if (auto* set = get_if<cmd::ConsumerSet>(&command); set != nullptr && set->settings.contains(key)) set->settings[key] = value;
  auto* start = get_if<cmd::ConsumerStart>(&command);
  if (start == nullptr) return;
  cmd::Settings& settings = start->settings;
  if (const auto share = settings.find("share"); share != settings.end() && share->second == "true") return;
  settings[key] = value;
  if (key == "group.instance.id") {
    // Members cannot share an instance id.
    settings[key] = fmt::format("{}-{}", value, start->name);
    if (value == "none") settings.erase(key);
  }
  // One scenario can then be run under both protocols.
  if (const auto protocol = settings.find("group.protocol"); protocol != settings.end() && protocol->second == "consumer")
    for (const char* classic_only : kClassicOnlySettings) settings.erase(classic_only);
}

std::int64_t stopped_partitions(const World& world) {
  std::int64_t stopped = 0;
  for (const Consumer& keeper : world.consumers) {
    for (const auto& [group, progress] : keeper.kept_progress) {
      const auto owners = consumer::partition_owners(world, group);
      for (const auto& [tp, partition] : progress.partitions) {
        if (world.meta.live_slot_of(tp).v >= 0 && !owners.contains(tp)) ++stopped;
      }
    }
  }
  return stopped;
}

bool uses_poll_loop(const World& world) {
  for (const Consumer& keeper : world.consumers)
    for (const auto& [group, progress] : keeper.kept_progress)
      if (progress.has_poll_loop) return true;
  return false;
}

void add_group_outcomes(const World& world, Duration stopped, api::Fared& out) {
  out.stopped_s = stopped.seconds();
  out.rebalances = static_cast<double>(count_if(world.events, [&](const auto& e) {
    return e->kind == EventKind::group_rebalance && e->reason != EventReason::former_coordinator && !e->args.empty() &&
           consumer::find_progress(world, e->args.front().english()) != nullptr;
  }));
  for (const Consumer& keeper : world.consumers) {
    for (const auto& [group, progress] : keeper.kept_progress) {
      const api::ProcessingView totals = consumer::processing_totals(world, group, progress);
      out.processed_twice += static_cast<double>(totals.processed_twice);
      out.skipped += static_cast<double>(totals.skipped);
    }
  }
}

}  // namespace hw::scenario
