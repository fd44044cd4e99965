#include "core/cluster/top/racks.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/cluster/broker/broker.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/top/named.h"
#include "core/cluster/top/packet_faults.h"
#include "core/cluster/world/injected.h"
#include "core/cluster/world/members.h"

namespace hw::racks {
namespace {

using LinkChange = cmd::RackLink::Change;

/// The single controller and ZooKeeper are outside every rack. A real client is known by its client id.
api::RackMembers members_of(const World& world) {
  api::RackMembers members;
  for (const Broker& broker : world.brokers) members[node(broker.id)] = broker.rack;
  for (const ControllerNode& controller : world.quorum.controllers)
    if (!controller.combined) members[controller_node(controller.id)] = controller.rack;
  if (world.quorum.controllers.empty()) members[world.zookeeper.exists ? kZookeeperNode : kControllerNode];
  for (const Producer& producer : world.producers)
    if (!producer.real) members[node(producer.index)] = producer.settings->rack;
  for (const Consumer& consumer : world.consumers)
    if (!consumer.real) members[node(consumer.index)] = consumer.settings.rack;
  // A client keeps its links between two of its connections.
  for (const auto& [id, rack] : world.rack_links.members)
    if (id.kind == NodeKind::external) members[id] = rack;
  return members;
}

void add_real_clients(World& world, api::RackMembers& members) {
  const bool has_isolation = !world.rack_links.isolations().empty();
  for (const auto& [id, connection] : world.external.connections) {
    if (connection.rack.empty() && !has_isolation) continue;
    std::string& rack = members[injected::node_of_client(world, connection.client_id)];
    if (!connection.rack.empty()) rack = connection.rack;
  }
}

api::RackLinks::CurrentFaults faults_in(const World& world) {
  return [&world](NodeId from, NodeId to) {
    const auto link = world.links.faults().find({from, to});
    if (link == world.links.faults().end()) return api::LinkFaults{};
    return api::LinkFaults{link->second.delay, link->second.jitter, link->second.loss, link->second.cut};
  };
}

void edit_links(World& world, const std::vector<api::RackLinks::Edit>& edits) {
  for (const auto& [from, to, faults, event] : edits) {
    wake_between(world, from, to);
    sim::LinkFault& link = world.links.fault(from, to);
    const bool only_moves_cut_link = link.cut && faults.cut && (link.delay != faults.delay || link.jitter != faults.jitter);
    link.delay = faults.delay;
    link.jitter = faults.jitter;
    link.loss = faults.loss;
    link.cut = faults.cut;
    if (only_moves_cut_link) continue;
    if (event.v > 0) world.link_events[{from, to}] = event;
    world.link_faults[{from, to}].note(event, !faults.is_only_distance(), world.now());
  }
  if (!edits.empty()) release_held(world);
}

void update_members(World& world) {
  api::RackMembers members = members_of(world);
  add_real_clients(world, members);
  edit_links(world, world.rack_links.set_members(std::move(members), faults_in(world)));
}

/// What the error about an unknown rack lists. It changes nothing, as a refused command must not.
api::RackMembers members_to_check(const World& world) {
  api::RackMembers members = members_of(world);
  for (const auto& [id, connection] : world.external.connections) members[{NodeKind::external, id}] = connection.rack;
  return members;
}

Text name_of_end(const World& world, const cmd::LinkEnd& end) {
  if (!end.node) return Text::of("node.rack"_msg, end.rack);
  return end.node->kind == NodeKind::broker ? Text::of("node.broker"_msg, end.node->id) : node_name(world, *end.node);
}

Event event_of_link(const World& world, const cmd::RackLink& command) {
  Event event{.kind = EventKind::network_fault, .tone = EventTone::notice};
  const bool cuts = command.change == LinkChange::cut;
  if (command.to.is_outside()) {
    const std::optional<NodeId> broker = command.from.node;
    if (broker) event.broker = BrokerId{broker->id};
    event.title =
        broker ? (cuts ? "broker.isolated"_msg : "broker.reconnected"_msg) : (cuts ? "rack.isolated"_msg : "rack.reconnected"_msg);
    event.args = {broker ? std::to_string(broker->id) : command.from.rack};
    return event;
  }
  // In the order of LinkChange.
  static constexpr TextId kOneDirection[] = {"link.delayed"_msg, "link.jitter_set"_msg, "link.packet_loss_set"_msg, "link.cut"_msg,
                                             "link.healed"_msg};
  static constexpr TextId kBothDirections[] = {"link.both.delayed"_msg, "link.both.jitter_set"_msg, "link.both.packet_loss_set"_msg,
                                               "link.both.cut"_msg, "link.both.healed"_msg};
  event.title = (command.both ? kBothDirections : kOneDirection)[static_cast<std::size_t>(command.change)];
  const bool loses_all = command.change == LinkChange::loss && world.links.is_total_loss(command.fraction);
  if (command.change < LinkChange::cut && !loses_all) event.reason = EventReason::slowdown;
  event.args = {name_of_end(world, command.from), name_of_end(world, command.to),
                command.change == LinkChange::loss ? fmt::format("{:.10g}%", command.fraction * 100) : shown(command.span)};
  return event;
}

bool applies_to(cmd::BrokerVerb verb, ProcessState state) {
  const bool is_down = state == ProcessState::stopped || state == ProcessState::killed;
  if (verb == cmd::BrokerVerb::start) return is_down || state == ProcessState::shutting_down;
  return verb == cmd::BrokerVerb::kill ? !is_down : state == ProcessState::running || state == ProcessState::starting;
}

}  // namespace

Status act(World& world, const cmd::RackAction& command) {
  if (Status known = api::check_rack(command.rack, members_to_check(world)); !known) return known;
  std::vector<Broker*> brokers;
  std::vector<std::int32_t> controllers;
  for (Broker& broker : world.brokers)
    if (broker.rack == command.rack && belongs(world, broker) && applies_to(command.verb, broker.state)) brokers.push_back(&broker);
  for (const ControllerNode& controller : world.quorum.controllers)
    if (controller.rack == command.rack && !controller.left && applies_to(command.verb, controller.state))
      controllers.push_back(controller.id);
  const bool starts = command.verb == cmd::BrokerVerb::start;
  const bool kills = command.verb == cmd::BrokerVerb::kill;
  if (brokers.empty() && controllers.empty())
    return Error{ErrorCode::INVALID_REQUEST,
                 Text::of(starts ? "rack.error.all_running"_msg : "rack.error.none_running"_msg, command.rack)};
  const TextId title = starts ? "rack.started"_msg : kills ? "rack.killed"_msg : "rack.stopped"_msg;
  const EventTone tone = kills ? EventTone::loss : EventTone::notice;
  const CauseScope scope(world,
                         report(world, {.kind = EventKind::rack_state, .tone = tone, .title = title, .args = {command.rack}}));
  for (Broker* broker : brokers) (void)broker::act(world, *broker, command.verb, 0);
  for (const std::int32_t id : controllers) (void)quorum::act(world, id, command.verb);
  return Done{};
}

Result<std::string> change_links(World& world, const cmd::RackLink& command) {
  if (const Status fine = api::check_link(command, members_to_check(world)); !fine) return fine.error();
  update_members(world);
  const EventSeq event = report(world, event_of_link(world, command));
  edit_links(world, world.rack_links.apply(command, world.now(), event, faults_in(world)));
  std::string output;
  if (command.change != LinkChange::heal) return output;
  for (const api::Isolation& isolation : world.rack_links.isolations())
    if (isolation.end == command.from || isolation.end == command.to)
      output = english("console.link.still_isolated"_msg, name_of_end(world, isolation.end).english());
  return output;
}

void follow_members(World& world) {
  if (!world.rack_links.rules.empty()) update_members(world);
}

void restore_distances(World& world) {
  std::vector<api::RackLinks::Edit> edits = world.rack_links.keep_distances();
  for (api::RackLinks::Edit& edit : edits) edit.event = world.heal_event;
  edit_links(world, edits);
}

}  // namespace hw::racks
