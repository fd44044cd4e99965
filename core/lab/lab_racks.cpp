#include "core/lab/lab_racks.h"

#include "core/base/search.h"

namespace hw::lab {

LabRacks::LabRacks(LabCluster& cluster) : cluster_(cluster) {
  for (const BrokerId id : cluster.brokers()) links_.members[node(id)] = cluster.rack_of(id);
  for (const BrokerId id : cluster.controllers()) links_.members[controller_node(id.v)] = cluster.rack_of(id);
}

Result<std::vector<BrokerId>> LabRacks::nodes_in(const std::string& rack) const {
  if (const Status known = api::check_rack(rack, links_.members); !known) return known.error();
  std::vector<BrokerId> ids;
  for (const auto& [member, name] : links_.members) {
    if (name != rack || member.kind == NodeKind::producer) continue;
    ids.emplace_back(member.kind == NodeKind::controller ? controller_id_of(member) : member.id);
  }
  return ids;
}

api::RackLinks::CurrentFaults LabRacks::current() const {
  return [this](NodeId from, NodeId to) { return cluster_.links().fault({from, to}); };
}

void LabRacks::edit(const std::vector<api::RackLinks::Edit>& edits) {
  for (const api::RackLinks::Edit& one : edits) cluster_.links().set({one.from, one.to}, one.faults);
}

Status LabRacks::change_links(const cmd::RackLink& command, Time now) {
  Status fine = api::check_link(command, links_.members);
  if (fine) edit(links_.apply(command, now, EventSeq{0}, current()));
  return fine;
}

void LabRacks::heal_all(bool keeps_distances) {
  cluster_.links().heal();
  if (!keeps_distances) links_.rules.clear();
  edit(links_.keep_distances());
}

bool LabRacks::has_link_fault() const {
  return any_of(cluster_.links().faults(),
                [this](const auto& link) { return links_.rules.empty() || !link.second.is_only_distance(); });
}

Result<remote::Address> LabRacks::address_for(ProducerIndex producer, const std::string& rack, BrokerId broker) {
  api::RackMembers members = links_.members;
  members[node(producer)] = rack;
  edit(links_.set_members(std::move(members), current()));
  const Way way{node(producer), node(broker)};
  if (const auto known = producer_ports_.find(way); known != producer_ports_.end()) return known->second;
  remote::Address address = cluster_.address(broker);
  const Result<std::uint16_t> port = cluster_.links().open(way.first, way.second, static_cast<std::uint16_t>(address.port));
  if (!port) return port.error();
  address.port = port.value();
  return producer_ports_[way] = address;
}

void LabRacks::add_to(api::Snapshot& snapshot) const {
  snapshot.isolations = links_.isolations();
  for (const BrokerId id : cluster_.controllers()) {
    const std::string rack = cluster_.rack_of(id);
    if (rack.empty()) continue;
    const auto can = [&](cmd::BrokerVerb verb) { return cluster_.can(verb, id); };
    snapshot.controller_processes.push_back({.id = id.v,
                                             .state = cluster_.state(id),
                                             .rack = rack,
                                             .can_stop = can(cmd::BrokerVerb::stop),
                                             .can_kill = can(cmd::BrokerVerb::kill),
                                             .can_pause = can(cmd::BrokerVerb::pause),
                                             .can_resume = can(cmd::BrokerVerb::resume),
                                             .can_start = can(cmd::BrokerVerb::start),
                                             .can_join = api::WhyNot::simulation_only,
                                             .can_remove = api::WhyNot::simulation_only});
  }
}

}  // namespace hw::lab
