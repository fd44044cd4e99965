#include "core/cluster/world/causes.h"

#include <algorithm>

#include "core/cluster/world/controllers.h"
#include "core/cluster/world/injected.h"

namespace hw::causes {
namespace {

const Consumer* consumer_named(const World& world, const std::string& name) {
  auto it = std::find_if(world.consumers.begin(), world.consumers.end(), [&](const Consumer& c) { return c.name == name; });
  return it == world.consumers.end() ? nullptr : &*it;
}

// A follower of the age that counts messages falls behind because much is sent.
EventSeq senders(const World& world, const std::string& topic) {
  EventSeq out{0};
  for (const Producer& p : world.producers)
    if (p.topic == topic) out = newest(out, p.event);
  return out;
}

EventSeq connection(const World& world, std::int32_t id) {
  auto it = world.external.connections.find(id);
  if (it != world.external.connections.end()) return it->second.event;
  auto gone = world.external.gone.find(id);
  return gone == world.external.gone.end() ? EventSeq{0} : gone->second;
}

}  // namespace

EventSeq link(const World& world, NodeId a, NodeId b) {
  EventSeq out{0};
  for (const sim::Links::Key& key : {sim::Links::Key{a, b}, sim::Links::Key{b, a}})
    if (auto it = world.link_events.find(key); it != world.link_events.end()) out = newest(out, it->second);
  return out.v == 0 ? out : newest(out, world.heal_event);
}

bool link_is_faulty(const World& world, NodeId a, NodeId b) {
  for (const sim::Links::Key& key : {sim::Links::Key{a, b}, sim::Links::Key{b, a}})
    if (auto it = world.links.faults().find(key); it != world.links.faults().end() && !it->second.healthy()) return true;
  return false;
}

namespace {

/// What the controller is called in faults of links.
std::vector<NodeId> names_of_controller(const World& world) {
  if (world.zookeeper.exists) return {kZookeeperNode};  // which listens to brokers there
  std::vector<NodeId> out{kControllerNode};
  if (const ControllerNode* c = controllers::deciding(world)) {
    out.push_back(controller_node(c->id));
    if (c->combined) out.push_back(node(BrokerId{c->id}));
  }
  return out;
}

/// The heartbeat went to a former controller, or it reported a failed log directory and so waited for a slow quorum.
EventSeq late_heartbeat(const World& world, const Broker& broker) {
  const EventSeq election = newest(world.quorum.event, world.zookeeper.event);
  return election.v > 0 ? election : log_dirs(broker);
}

}  // namespace

EventSeq silence(const World& world, const Broker& broker) {
  EventSeq way{0};
  for (const NodeId controller : names_of_controller(world)) {
    const EventSeq one = controller == node(broker.id) ? EventSeq{0} : link(world, node(broker.id), controller);
    if (one.v > 0 && broker.working() && link_is_faulty(world, node(broker.id), controller)) return one;
    way = newest(way, one);
  }
  if (broker.state_event.v > 0) return broker.state_event;
  return way.v > 0 ? way : late_heartbeat(world, broker);
}

EventSeq log_dirs(const Broker& broker) {
  EventSeq offline{0}, any{0};
  for (const LogDir& dir : broker.disks.dirs) {
    any = newest(any, dir.event);
    if (dir.offline) offline = newest(offline, dir.event);
  }
  return offline.v > 0 ? offline : any;
}

EventSeq return_of(const World& world, const Broker& broker) {
  EventSeq out = broker.state_event;
  for (const NodeId controller : names_of_controller(world))
    if (controller != node(broker.id)) out = newest(out, link(world, node(broker.id), controller));
  return out.v > 0 ? out : late_heartbeat(world, broker);
}

EventSeq lag(const World& world, const Partition& partition, Slot slot, BrokerId leader, BrokerId follower) {
  const Broker* b = world.broker(follower);
  if (b == nullptr) return EventSeq{0};
  if (!b->working()) return b->state_event;
  EventSeq fault{0};
  if (link_is_faulty(world, node(leader), node(follower))) fault = link(world, node(leader), node(follower));
  if (const Replica* r = b->replica(slot); r != nullptr && (r->frozen || r->slow.us > 0)) fault = newest(fault, r->fault_event);
  if (slows_replication(b->faults)) fault = newest(fault, b->fault_event);
  if (const Replica* r = b->replica(slot); r != nullptr && b->is_offline(*r)) return b->disks.dirs[r->dir].event;
  if (const Broker* sender = world.broker(leader); sender != nullptr && sender->faults.bandwidth.v > 0) fault = newest(fault, sender->fault_event);
  if (fault.v > 0) return fault;
  const EventSeq changed = catching_up(world, partition, slot, leader, follower);
  return world.preset.has(Rule::lag_by_messages) ? newest(changed, senders(world, world.meta.topic(partition.tp.topic).name)) : changed;
}

EventSeq catching_up(const World& world, const Partition& partition, Slot slot, BrokerId leader, BrokerId follower) {
  const Broker* b = world.broker(follower);
  if (b == nullptr) return EventSeq{0};
  EventSeq out = newest(newest(b->state_event, b->fault_event), link(world, node(leader), node(follower)));
  if (const Replica* r = b->replica(slot); r != nullptr && r->throttle_reported) return r->fault_event;
  if (const Replica* r = b->replica(slot)) out = newest(out, r->fault_event);
  if (contains(partition.now().adding, follower)) out = newest(out, partition.reassign_event);
  return out;
}

EventSeq client(const World& world, const std::string& name) {
  if (const Consumer* c = consumer_named(world, name)) return c->event;
  return EventSeq{0};
}

EventSeq silence_of_member(const World& world, const Broker& coordinator, const std::string& name) {
  const Consumer* c = consumer_named(world, name);
  if (c == nullptr) return coordinator.state_event;
  const NodeId self = node(c->index);
  if (c->running && link_is_faulty(world, self, node(coordinator.id)))
    if (const EventSeq way = link(world, self, node(coordinator.id)); way.v > 0) return way;
  return c->event;
}

EventSeq request(const World& world, const msg::Message& m) {
  if (const auto* wire = get_if<msg::WireRequest>(&m.body)) return connection(world, wire->request->connection);
  if (const auto* add = get_if<msg::AddToTransaction>(&m.body)) return add->cause;
  if (m.from.kind == NodeKind::external) return connection(world, m.from.id);
  const auto i = static_cast<std::size_t>(m.from.id);
  if (m.from.kind == NodeKind::producer && i < world.producers.size()) return world.producers[i].event;
  if (m.from.kind == NodeKind::consumer && i < world.consumers.size()) return world.consumers[i].event;
  return EventSeq{0};
}

EventSeq produce_error(const World& world, const Producer& p, TopicPartition tp, BrokerId broker) {
  if (injected::is_injection(world, world.cause)) return world.cause;
  if (const Broker* b = world.broker(broker); b != nullptr && !b->working() && b->state_event.v > 0) return b->state_event;
  if (broker.v >= 0 && link_is_faulty(world, p.net.self, node(broker)))
    if (const EventSeq way = link(world, p.net.self, node(broker)); way.v > 0) return way;
  const Slot slot = tp.topic.v < 0 ? Slot{-1} : world.meta.slot_of(tp);
  if (slot.v < 0) return p.event;
  const Partition& partition = world.meta.partition(slot);
  const PartitionState& s = partition.now();
  if (const Broker* b = world.broker(broker)) {
    if (const Replica* r = b->replica(slot); r != nullptr && b->is_offline(*r)) return b->disks.dirs[r->dir].event;
  }
  for (BrokerId id : s.isr) {
    const Broker* b = world.broker(id);
    const bool away = b != nullptr && (!b->working() || (id != s.leader && link_is_faulty(world, node(s.leader), node(id))));
    if (const EventSeq why = away ? lag(world, partition, slot, s.leader, id) : EventSeq{0}; why.v > 0) return why;
  }
  for (BrokerId id : s.isr)
    if (const Broker* b = world.broker(id); b != nullptr && b->sending.bytes + b->receiving.bytes > 0) return b->fault_event;
  const Topic& topic = world.meta.topic(tp.topic);
  const EventSeq changed = newest(partition.isr_event, partition.leader_event);
  return changed > topic.event ? changed : newest(p.event, settings(world, topic));
}

EventSeq settings(const World& world, const Topic& topic) {
  return newest(newest(topic.event, topic.config_event), world.controller.config_event);
}

}  // namespace hw::causes
