#include "core/engine/rack_layout.h"

#include <algorithm>
#include <utility>

#include "core/cluster/settings/setting_views.h"

namespace hw::api {
namespace {

void combine_roles(const RackLayout& layout, cmd::CreateCluster& cluster) {
  if (cluster.ids.empty()) return;
  if (cluster.controllers == 0)
    cluster.voters.assign(cluster.ids.begin(), cluster.ids.begin() + std::min<std::ptrdiff_t>(3, std::ssize(cluster.ids)));
  cluster.controllers = 0;
  cluster.controller_racks.clear();
  std::int32_t first = cluster.ids.front().v;
  std::int32_t dedicated = cluster.ids.back().v;
  for (const RackLayout::Rack& rack : layout.racks) {
    for (int i = 0; i < rack.controllers; ++i) {
      cluster.voters.emplace_back(i < rack.brokers ? first + i : ++dedicated);
      if (i >= rack.brokers && !rack.name.empty()) cluster.controller_racks.push_back(rack.name);
    }
    first += rack.brokers;
  }
}

}  // namespace

RackLayout layout_of(LayoutPreset preset) {
  const auto three_delays = [](std::int64_t first_second, std::int64_t first_third, std::int64_t second_third) {
    return decltype(RackLayout::delays){
        {{0, 1}, millis(first_second)}, {{0, 2}, millis(first_third)}, {{1, 2}, millis(second_third)}};
  };
  switch (preset) {
    case LayoutPreset::three_zones:
      return zone_layout(3);
    case LayoutPreset::two_sites:
      return {{{"east", 2, 2}, {"west", 2, 1}}, {{{0, 1}, millis(40)}}, 4, 2};
    case LayoutPreset::two_sites_with_witness:
      return {{{"east", 2, 1}, {"west", 2, 1}, {"witness", 0, 1}}, three_delays(40, 15, 30), 4, 2};
    case LayoutPreset::three_regions:
      return {{{"us", 2, 1}, {"eu", 2, 1}, {"asia", 2, 1}}, three_delays(40, 80, 100), 3, 2};
    case LayoutPreset::one_rack:
      break;
  }
  return zone_layout(1);
}

RackLayout zone_layout(int zones) {
  if (zones <= 1) return {{{"", 3, 0}}, {}, 3, 1};
  RackLayout layout{.min_isr = 2};
  for (std::size_t zone = 0; std::cmp_less(zone, zones); ++zone) {
    layout.racks.push_back({std::string("zone-") + static_cast<char>('a' + zone), 1, 0});
    for (std::size_t other = 0; other < zone; ++other) layout.delays[{other, zone}] = millis(1);
  }
  for (std::size_t controller = 0; controller < 3; ++controller) ++layout.racks[controller % layout.racks.size()].controllers;
  return layout;
}

std::vector<Command> commands_of(const RackLayout& layout, cmd::CreateCluster cluster, BrokerId first_broker) {
  cluster.ids.clear();
  for (const RackLayout::Rack& rack : layout.racks) {
    for (int i = 0; i < rack.brokers; ++i) cluster.ids.emplace_back(first_broker.v + static_cast<std::int32_t>(cluster.ids.size()));
    cluster.controllers += rack.controllers;
    if (rack.name.empty()) continue;
    cluster.racks.insert(cluster.racks.end(), static_cast<std::size_t>(rack.brokers), rack.name);
    cluster.controller_racks.insert(cluster.controller_racks.end(), static_cast<std::size_t>(rack.controllers), rack.name);
  }
  if (layout.is_combined) combine_roles(layout, cluster);
  cluster.settings.merge(small_cluster_settings(std::ssize(cluster.ids), cluster.preset));
  std::vector<Command> commands{std::move(cluster)};
  const auto has_nodes = [&layout](std::size_t rack) { return layout.racks[rack].brokers + layout.racks[rack].controllers > 0; };
  for (const auto& [racks, delay] : layout.delays) {
    if (delay.us == 0 || !has_nodes(racks.first) || !has_nodes(racks.second)) continue;
    commands.emplace_back(cmd::RackLink{.change = cmd::RackLink::Change::delay,
                                        .from = {.rack = layout.racks[racks.first].name},
                                        .to = {.rack = layout.racks[racks.second].name},
                                        .span = delay});
  }
  return commands;
}

}  // namespace hw::api
