#include "core/explain/racks.h"

#include <algorithm>
#include <map>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

/// The position of each node's rack. A broker or controller without a rack has the number of racks.
using RackOfNode = std::map<NodeId, std::size_t>;

template <class View>
void allow_actions(Rack& rack, const View& member) {
  if (member.can_stop == api::WhyNot::possible) rack.can_stop = api::WhyNot::possible;
  if (member.can_kill == api::WhyNot::possible) rack.can_kill = api::WhyNot::possible;
  if (member.can_start == api::WhyNot::possible) rack.can_start = api::WhyNot::possible;
}

const std::vector<api::ControllerView>& controllers_of(const api::Snapshot& snapshot) {
  return snapshot.controllers.empty() ? snapshot.controller_processes : snapshot.controllers;
}

std::vector<Rack> gather_racks(const api::Snapshot& snapshot) {
  std::vector<Rack> racks;
  const api::WhyNot refusal = api::can_do(snapshot.source.get(), cmd::RackAction{});
  const auto rack_named = [&](const std::string& name) -> Rack& {
    const auto known = std::ranges::find(racks, name, &Rack::name);
    if (known != racks.end()) return *known;
    const api::WhyNot down = refusal != api::WhyNot::possible ? refusal : api::WhyNot::rack_down;
    const api::WhyNot running = refusal != api::WhyNot::possible ? refusal : api::WhyNot::rack_runs;
    return racks.emplace_back(Rack{.name = name, .can_stop = down, .can_kill = down, .can_start = running});
  };
  for (const auto& broker : snapshot.brokers) {
    if (broker->rack.empty()) continue;
    Rack& rack = rack_named(broker->rack);
    rack.brokers.push_back(broker.get());
    allow_actions(rack, *broker);
  }
  for (const api::ControllerView& controller : controllers_of(snapshot)) {
    if (controller.rack.empty()) continue;
    Rack& rack = rack_named(controller.rack);
    rack.controllers.push_back(&controller);
    allow_actions(rack, controller);
  }
  if (racks.size() < 2) racks.clear();
  return racks;
}

std::size_t position_of_rack(const std::vector<Rack>& racks, const std::string& name) {
  return static_cast<std::size_t>(std::ranges::find(racks, name, &Rack::name) - racks.begin());
}

RackOfNode racks_of_servers(const api::Snapshot& snapshot, const std::vector<Rack>& racks) {
  RackOfNode positions;
  for (const auto& broker : snapshot.brokers) positions[node(broker->id)] = position_of_rack(racks, broker->rack);
  for (const api::ControllerView& controller : controllers_of(snapshot))
    if (controller.inside == kNoBroker) positions[controller_node(controller.id)] = position_of_rack(racks, controller.rack);
  return positions;
}

std::vector<RackLink> links_between(const api::Snapshot& snapshot, std::size_t racks, const RackOfNode& servers) {
  struct Tally {
    std::size_t links = 0;
    api::LinkFaults common;
  };
  std::vector<std::size_t> sizes(racks + 1);
  for (const auto& [id, rack] : servers) ++sizes[rack];
  std::map<std::pair<std::size_t, std::size_t>, Tally> tallies;
  for (const api::LinkView& link : snapshot.links) {
    const auto from = servers.find(link.from);
    const auto to = servers.find(link.to);
    if (from == servers.end() || to == servers.end()) continue;
    Tally& tally = tallies[std::minmax(from->second, to->second)];
    const api::LinkFaults before = tally.links++ == 0 ? link.faults() : tally.common;
    tally.common = {std::min(before.delay, link.delay), std::min(before.jitter, link.jitter), std::min(before.loss, link.loss),
                    before.cut && link.cut};
  }
  std::vector<RackLink> links;
  for (std::size_t first = 0; first < racks; ++first) {
    for (std::size_t second = first + 1; second < racks; ++second) {
      const Tally& tally = tallies[{first, second}];
      links.push_back({first, second, tally.links == 2 * sizes[first] * sizes[second] ? tally.common : api::LinkFaults{}});
    }
  }
  return links;
}

void find_isolated_racks(const api::Snapshot& snapshot, Racks& racks) {
  for (std::size_t i = 0; i < racks.all.size(); ++i) {
    Rack& rack = racks.all[i];
    rack.isolated =
        all_of(racks.links, [i](const RackLink& link) { return link.faults.cut || (link.first != i && link.second != i); });
    for (const api::Isolation& isolation : snapshot.isolations)
      if (rack.isolated && isolation.end.rack == rack.name) rack.isolated_since = isolation.since;
  }
  const auto by_command = count_if(racks.all, [](const Rack& rack) { return rack.isolated_since.has_value(); });
  if (by_command + 1 < std::ssize(racks.all)) return;
  for (Rack& rack : racks.all) rack.isolated = rack.isolated_since.has_value();
}

std::set<BrokerId> find_isolated_brokers(const api::Snapshot& snapshot, const RackOfNode& servers) {
  std::set<BrokerId> brokers;
  for (const api::Isolation& isolation : snapshot.isolations) {
    if (!isolation.end.node) continue;
    const NodeId self = *isolation.end.node;
    const auto cuts = count_if(snapshot.links, [&](const api::LinkView& link) {
      return link.cut && ((link.from == self && servers.contains(link.to)) || (link.to == self && servers.contains(link.from)));
    });
    if (cuts == 2 * (std::ssize(servers) - 1)) brokers.insert(BrokerId{self.id});
  }
  return brokers;
}

std::vector<api::LinkView> unexplained_links(const api::Snapshot& snapshot, const Racks& racks, RackOfNode nodes) {
  for (const api::ProducerView& producer : snapshot.producers)
    nodes[node(producer.index)] = position_of_rack(racks.all, producer.rack);
  for (const api::ConsumerView& consumer : snapshot.consumers)
    nodes[node(consumer.index)] = position_of_rack(racks.all, consumer.rack);
  const std::size_t none = racks.all.size();
  const auto rack_of = [&](NodeId id) { return nodes.contains(id) ? nodes.at(id) : none; };
  const auto is_isolated = [&](NodeId id, std::size_t rack, std::size_t other_rack) {
    const bool alone = id.kind == NodeKind::broker && racks.isolated_brokers.contains(BrokerId{id.id});
    return alone || (rack != none && rack != other_rack && racks.all[rack].isolated);
  };
  std::map<std::pair<std::size_t, std::size_t>, api::LinkFaults> common;
  for (const RackLink& link : racks.links) common[{link.first, link.second}] = link.faults;
  std::vector<api::LinkView> links;
  for (const api::LinkView& link : snapshot.links) {
    const std::size_t from = rack_of(link.from);
    const std::size_t to = rack_of(link.to);
    // A producer that has finished is not shown.
    const auto is_gone = [&](NodeId id) { return id.kind == NodeKind::producer && !nodes.contains(id); };
    if (is_gone(link.from) || is_gone(link.to)) continue;
    if (link.cut && (is_isolated(link.from, from, to) || is_isolated(link.to, to, from))) continue;
    const api::LinkFaults& shown = common[std::minmax(from, to)];
    if (!shown.cut && shown != link.faults()) links.push_back(link);
  }
  return links;
}

}  // namespace

const Rack* Racks::find(const std::string& name) const {
  return first_where(all, [&name](const Rack& rack) { return rack.name == name; });
}

Racks racks_of(const api::Snapshot& snapshot) {
  Racks racks{.all = gather_racks(snapshot)};
  if (racks.all.empty() && snapshot.isolations.empty()) return {.other_links = snapshot.links};
  RackOfNode servers = racks_of_servers(snapshot, racks.all);
  racks.links = links_between(snapshot, racks.all.size(), servers);
  find_isolated_racks(snapshot, racks);
  racks.isolated_brokers = find_isolated_brokers(snapshot, servers);
  racks.other_links = unexplained_links(snapshot, racks, std::move(servers));
  return racks;
}

std::vector<std::string> quorum_side_of(const api::Snapshot& snapshot) {
  std::vector<std::string> racks;
  bool is_split = false;
  for (const api::ControllerView& controller : snapshot.controllers) {
    if (!controller.voter || controller.state != api::BrokerState::running) continue;
    if (controller.rack.empty()) return {};
    if (controller.reaches_majority && !is_among(racks, controller.rack)) racks.push_back(controller.rack);
    is_split = is_split || !controller.reaches_majority;
  }
  return is_split ? racks : std::vector<std::string>();
}

BrokerId empty_broker_of(const api::Snapshot& snapshot) {
  BrokerId empty = kNoBroker;
  bool has_spare = false;
  for (const auto& broker : snapshot.brokers) {
    if (!api::is_up(*broker)) return kNoBroker;
    if (broker->replicas == 0) empty = broker->id;
    has_spare = has_spare || broker->replicas > 1;
  }
  return has_spare ? empty : kNoBroker;
}

}  // namespace hw::explain
