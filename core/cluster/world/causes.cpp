#include "core/cluster/world/causes.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/world/client_records.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/injected.h"
#include "core/cluster/world/topic_rules.h"

namespace hw::causes {
namespace {

// A follower of the age that counts messages falls behind because much is sent.
EventSeq senders(const World& world, const std::string& topic) {
  EventSeq out{0};
  for (const Producer& p : world.producers)
    if (p.topic == topic) out = newest(out, p.event);
  return out;
}

// A search for an earlier event gives up after this many, because one failure can emit an event for each of thousands of partitions.
constexpr std::int64_t kEventsSearched = 1000;

/// The partition's newest event up to `from` that fits, or 0.
template <class Fits>
EventSeq latest_of(const World& world, TopicPartition tp, EventSeq from, const Fits& fits) {
  for (std::int64_t seq = from.v; seq > from.v - kEventsSearched; --seq) {
    const Event* e = world.event(EventSeq{seq});
    if (e == nullptr) break;
    if (e->partition == tp && fits(*e)) return e->seq;
  }
  return EventSeq{0};
}

/// The faults of the table that have slowed the broker in at least those roles.
Causes slowdowns_since(const Broker& broker, Slows roles, Time since) {
  Causes out;
  for (std::size_t row = 0; const FaultState& fault : states_of(broker.faults)) {
    if (fault.slows >= roles) out.add(held_since(broker.fault_periods.at(row), since));
    ++row;
  }
  return out;
}

}  // namespace

Causes held_since(const FaultPeriods& periods, Time since) {
  Causes out;
  for (auto period = periods.recent.rbegin(); period != periods.recent.rend(); ++period)
    if (period->until >= since) out.add(period->event);
  return out;
}

/// One command cuts both directions, so a direction counts only if the other has no fault from the same moment.
Causes link_faults_since(const World& world, NodeId a, NodeId b, Time since) {
  Causes both;
  for (const sim::Links::Key& key : {sim::Links::Key{a, b}, sim::Links::Key{b, a}})
    if (const auto it = world.link_faults.find(key); it != world.link_faults.end()) both.add(held_since(it->second, since));
  Causes out;
  for (const EventSeq one : both.all()) {
    const Event *event = world.event(one), *next = world.event(EventSeq{one.v + 1});
    const bool paired = event != nullptr && next != nullptr && event->time == next->time && both.has(next->seq);
    if (!paired) out.add(one);
  }
  return out;
}

bool Causes::has(EventSeq cause) const { return is_among(all_, cause); }

void Causes::add(EventSeq cause) {
  if (cause.v > 0 && !has(cause)) all_.push_back(cause);
}

void Causes::add(const Causes& more) {
  for (const EventSeq cause : more.all_) add(cause);
}

void Causes::write_to(Event& event) const {
  event.cause = first();
  if (all_.size() > 1) event.other_causes.assign(all_.begin() + 1, all_.end());
}

void note_state(const World& world, Broker& broker) {
  if (broker.state == ProcessState::starting) broker.start_event = broker.state_event;
  else broker.outages.note(broker.state_event, !broker.working(), world.now());
}

void note_replica_fault(const World& world, Broker& broker, const Replica& replica) {
  broker.replica_faults[replica.slot].note(replica.fault_event, replica.frozen || replica.slow.us > 0, world.now());
}

void note_link(World& world, NodeId from, NodeId to) {
  const auto fault = world.links.faults().find({from, to});
  const bool holds = fault != world.links.faults().end() && !fault->second.healthy();
  world.link_faults[{from, to}].note(world.link_events.at({from, to}), holds, world.now());
}

void note_healed_links(World& world) {
  for (auto& [key, periods] : world.link_faults) periods.note(world.heal_event, false, world.now());
}

EventSeq link(const World& world, NodeId a, NodeId b) {
  EventSeq out{0};
  for (const sim::Links::Key& key : {sim::Links::Key{a, b}, sim::Links::Key{b, a}})
    if (auto it = world.link_events.find(key); it != world.link_events.end()) out = newest(out, it->second);
  return out.v == 0 ? out : newest(out, world.heal_event);
}

bool link_is_faulty(const World& world, NodeId a, NodeId b) {
  for (const sim::Links::Key& key : {sim::Links::Key{a, b}, sim::Links::Key{b, a}})
    if (auto it = world.link_faults.find(key); it != world.link_faults.end() && it->second.holds()) return true;
  return false;
}

bool has_link_fault(const World& world) {
  return any_of(world.link_faults, [](const auto& link) { return link.second.holds(); });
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

Causes controller_link_faults(const World& world, const Broker& broker, Time since) {
  Causes out;
  for (const NodeId controller : names_of_controller(world))
    if (controller != node(broker.id)) out.add(link_faults_since(world, node(broker.id), controller, since));
  return out;
}

}  // namespace

Causes silence(const World& world, const Broker& broker) {
  const Time since = world.meta.broker(broker.id)->last_contact + micros(1);
  Causes out = held_since(broker.outages, since);
  out.add(controller_link_faults(world, broker, since));
  if (out.first().v == 0) out = late_heartbeat(world, broker);
  // Heartbeats can still wait behind messages that were delayed before the link healed.
  return out.first().v > 0 ? out : Causes(controller_link_faults(world, broker, Time{}).first());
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
  // The controller may receive a request just after a new fault, which cannot have caused it.
  EventSeq out = broker.working() || broker.state == ProcessState::starting ? broker.state_event : broker.start_event;
  for (const NodeId controller : names_of_controller(world)) {
    if (controller == node(broker.id)) continue;
    const EventSeq way = link(world, node(broker.id), controller);
    const Causes holding = link_faults_since(world, node(broker.id), controller, kNever);
    if (!holding.has(way)) {
      out = newest(out, way);
      continue;
    }
    // A milder fault can follow at once the one that silenced the broker.
    const Causes recent = link_faults_since(world, node(broker.id), controller, world.now() - world.config.session_timeout);
    for (const EventSeq fault : recent.all())
      if (!holding.has(fault)) out = newest(out, newest(fault, world.heal_event));
  }
  // A broker that is paused again at once has still sent a heartbeat.
  for (auto outage = broker.outages.recent.rbegin(); out.v == 0 && outage != broker.outages.recent.rend(); ++outage)
    if (outage->until <= world.now()) out = outage->event;
  if (out.v == 0) out = late_heartbeat(world, broker);
  // Heartbeats get through a slow or lossy link now and then. The fault that fenced the broker is then also why it is unfenced.
  return out.v > 0 ? out : controller_link_faults(world, broker, kNever).first();
}

namespace {

Causes metadata_link_faults(const World& world, const Broker& broker, Time since) {
  Causes out = controller_link_faults(world, broker, since);
  out.add(link_faults_since(world, node(broker.id), kControllerNode, since));
  if (world.zookeeper.controller.v >= 0) out.add(link_faults_since(world, node(broker.id), node(world.zookeeper.controller), since));
  return out;
}

/// Without the controller, a replica does not learn of its partition or of a new leader epoch.
Causes missed_epoch(const World& world, Slot slot, const Broker& broker, Time since) {
  const Replica* replica = broker.replica(slot);
  if (replica != nullptr && replica->epoch >= world.meta.partition(slot).now().leader_epoch) return {};
  return metadata_link_faults(world, broker, since);
}

}  // namespace

Causes faults_of_follower(const World& world, Slot slot, BrokerId leader, const Broker& follower, Time since) {
  const Replica* r = follower.replica(slot);
  Causes out = held_since(follower.outages, since);
  if (r != nullptr && follower.is_offline(*r)) out.add(follower.disks.dirs[r->dir].event);
  out.add(link_faults_since(world, node(leader), node(follower.id), since));
  if (const auto it = follower.replica_faults.find(slot); it != follower.replica_faults.end()) out.add(held_since(it->second, since));
  out.add(slowdowns_since(follower, Slows::follower, since));
  if (const Broker* sender = world.broker(leader)) out.add(slowdowns_since(*sender, Slows::leader_and_follower, since));
  out.add(missed_epoch(world, slot, follower, since));
  return out;
}

namespace {

/// The newest event that can have let a follower catch up.
EventSeq catching_up(const World& world, const Partition& partition, Slot slot, BrokerId leader, BrokerId follower) {
  const Broker* b = world.broker(follower);
  if (b == nullptr) return EventSeq{0};
  EventSeq out = newest(newest(b->state_event, b->fault_event), link(world, node(leader), node(follower)));
  if (const Replica* r = b->replica(slot); r != nullptr && r->throttle_reported) return r->fault_event;
  if (const Replica* r = b->replica(slot)) out = newest(out, r->fault_event);
  if (contains(partition.now().adding, follower)) out = newest(out, partition.reassign_event);
  // A fenced broker cannot join, whatever it has fetched.
  for (const NodeId controller : names_of_controller(world))
    if (!link_is_faulty(world, node(follower), controller)) out = newest(out, link(world, node(follower), controller));
  // It may reach a new leader although it could not reach the old one.
  const bool elected = partition.leader_event != world.meta.topic(partition.tp.topic).event;
  return elected ? newest(out, partition.leader_event) : out;
}

/// The changes that gave min.insync.replicas its present value.
Causes min_isr_changes(const World& world, const Topic& topic) {
  const std::int64_t newest_change = newest(topic.config_event, world.controller.config_event).v;
  Causes out;
  for (std::int64_t seq = newest_change; seq > newest_change - kEventsSearched && world.event(EventSeq{seq}) != nullptr; --seq) {
    const Event& e = *world.event(EventSeq{seq});
    if (e.reason != EventReason::min_isr_changed || (e.partition.topic.v >= 0 && e.partition.topic != topic.index)) continue;
    if (out.first().v > 0 && e.args != world.event(out.first())->args) break;
    out.add(e.seq);
  }
  return out;
}

/// Why the ISR is too small: what keeps each missing replica out of it.
Causes small_isr(const World& world, const Partition& partition, Slot slot) {
  const PartitionState& s = partition.now();
  const Topic& topic = world.meta.topic(partition.tp.topic);
  Causes out = partition.isr_event;
  // The ISR may have grown while the error was on its way.
  const Event* last = world.event(partition.isr_event);
  const auto* change = last != nullptr && world.now() - last->time < secs(1) ? last->knows<fact::Isr>() : nullptr;
  for (const BrokerId id : s.replicas) {
    const Broker& broker = *world.broker(id);
    if (change != nullptr && contains(change->to, id) && !contains(change->from, id)) out.add(last_outage(broker));
    if (contains(s.isr, id)) continue;
    if (contains(s.adding, id)) out.add(partition.reassign_event);
    out.add(faults_of_follower(world, slot, s.leader, broker, world.now()));
    if (world.meta.broker(id)->fenced) out.add(silence(world, broker));
    // The fault that removed it may have ended, while another keeps it from catching up.
    if (broker.working()) out.add(removal_from_isr(world, partition, id));
  }
  out.add(min_isr_changes(world, topic));
  if (out.first().v == 0) out.add(settings(world, topic));
  return out;
}

}  // namespace

Causes lag(const World& world, const Partition& partition, Slot slot, BrokerId leader, BrokerId follower) {
  const Broker* b = world.broker(follower);
  if (b == nullptr) return {};
  if (Causes faults = faults_of_follower(world, slot, leader, *b, world.now() - world.config.lag_time_max); faults.first().v > 0) return faults;
  EventSeq changed = catching_up(world, partition, slot, leader, follower);
  // It can learn of its partition just before the leader removes it.
  if (changed.v == 0) changed = metadata_link_faults(world, *b, Time{}).first();
  return world.preset.has(Rule::lag_by_messages) ? newest(changed, senders(world, world.meta.topic(partition.tp.topic).name)) : changed;
}

Causes joining(const World& world, const Partition& partition, Slot slot, BrokerId leader, BrokerId follower) {
  Causes out = catching_up(world, partition, slot, leader, follower);
  const Broker* b = world.broker(follower);
  // A slow follower can catch up now and then. The fault that made it leave is then also why it joins.
  if (b != nullptr) out.add(slowdowns_since(*b, Slows::follower, kNever));
  if (const Broker* sender = world.broker(leader)) out.add(slowdowns_since(*sender, Slows::leader_and_follower, kNever));
  // A second `heal` would end the same faults a moment later.
  if (out.first() == world.heal_event) out.add(link_faults_since(world, node(leader), node(follower), world.now() - world.config.lag_time_max));
  // A leader that was paused removes healthy followers, which join again at once.
  if (out.first().v == 0) out = removal_from_isr(world, partition, follower);
  return out.first().v == 0 ? partition.isr_event : out;
}

EventSeq shutdown(const World& world, const Broker& broker) {
  const EventSeq began = latest_of(world, {}, broker.state_event, [&broker](const Event& e) { return e.broker == broker.id && e.reason == EventReason::shutting_down; });
  return began.v > 0 ? began : broker.state_event;
}

Causes last_outage(const Broker& broker) {
  return broker.outages.recent.empty() ? Causes() : held_since(broker.outages, broker.outages.recent.back().until);
}

namespace {

Causes quorum_faults_since(const World& world, Time since) {
  EventSeq latest{0};
  Causes faults;
  std::vector<NodeId> nodes{kControllerNode};
  for (const ControllerNode& c : world.quorum.controllers) {
    const Broker* host = c.combined ? world.broker(BrokerId{c.id}) : nullptr;
    latest = std::max({latest, c.state_event, c.fault_event, host == nullptr ? EventSeq{0} : host->state_event});
    faults.add(held_since(host == nullptr ? c.outages : host->outages, since));
    nodes.push_back(controller_node(c.id));
    if (host != nullptr) nodes.push_back(node(host->id));
  }
  for (std::size_t a = 0; a < nodes.size(); ++a) {
    for (std::size_t b = 0; b < a; ++b) {
      const Causes cuts = link_faults_since(world, nodes[a], nodes[b], since);
      if (cuts.first().v > 0) latest = newest(latest, link_is_faulty(world, nodes[a], nodes[b]) ? cuts.first() : link(world, nodes[a], nodes[b]));
      faults.add(cuts);
    }
  }
  Causes out = latest;
  out.add(faults);
  return out;
}

}  // namespace

Causes quorum_change(const World& world) {
  // An election usually comes within this time of the end of the fault that made it necessary. Split votes can take longer.
  constexpr Duration kElectionTime = secs(10);
  const Event* previous = world.event(world.quorum.event);
  Causes out = quorum_faults_since(world, world.now() - kElectionTime);
  if (out.all().size() < 2) out.add(quorum_faults_since(world, previous == nullptr ? Time{} : previous->time));
  return out.first().v > 0 ? out : world.quorum.event;
}

Causes new_leader(const World& world, const Partition& partition, BrokerId former) {
  Causes out = partition.leader_event;
  out.add(latest_of(world, partition.tp, partition.leader_event, [former](const Event& e) {
    return e.knows<fact::Election>() != nullptr && e.knows<fact::Election>()->from == former;
  }));
  return out;
}

Causes truncation(const World& world, const Partition& partition, const Broker& broker) {
  Causes out = new_leader(world, partition, broker.id);
  if (world.preset.has(Rule::truncates_by_epoch) && partition.leader_event > world.meta.topic(partition.tp.topic).event) return out;
  // In old versions, a follower also truncates when it starts or the controller changes the partition.
  const EventSeq change = std::max({partition.isr_event, partition.reassign_event, broker.start_event});
  if (change > partition.leader_event) out.add(change);
  return out;
}

EventSeq election_of(const World& world, const Partition& partition, LeaderEpoch epoch) {
  const EventSeq found = latest_of(world, partition.tp, partition.leader_event, [epoch](const Event& e) {
    return e.knows<fact::Election>() != nullptr && e.knows<fact::Election>()->epoch <= epoch;
  });
  return found.v > 0 ? found : partition.leader_event;
}

EventSeq removal_from_isr(const World& world, const Partition& partition, BrokerId broker) {
  return latest_of(world, partition.tp, partition.isr_event, [broker](const Event& e) {
    const auto* isr = e.knows<fact::Isr>();
    return isr != nullptr && contains(isr->from, broker) && !contains(isr->to, broker);
  });
}

Causes imbalance(const World& world, const Partition& partition) {
  Causes out = newest(partition.leader_event, partition.reassign_event);
  if (out.first() == partition.leader_event) out.add(new_leader(world, partition, partition.now().replicas.front()));
  // A later outage would have moved the leadership too.
  if (const Event* moved = world.event(out.first())) out.add(held_since(world.broker(partition.now().replicas.front())->outages, moved->time));
  return out;
}

Causes produce_error(const World& world, const Producer& p, TopicPartition tp, BrokerId broker, ErrorCode error) {
  if (injected::is_injection(world, world.cause)) return world.cause;
  const Broker* asked = world.broker(broker);
  Causes stalled = asked == nullptr ? Causes() : held_since(asked->outages, world.now());
  if (asked != nullptr) stalled.add(link_faults_since(world, p.net.self, node(broker), world.now()));
  const Slot slot = tp.topic.v < 0 ? Slot{-1} : world.meta.slot_of(tp);
  // The broker's state explains a closed connection. Any other error can have a cause in the partition.
  if (stalled.first().v > 0 && (slot.v < 0 || error == ErrorCode::NETWORK_EXCEPTION)) return stalled;
  if (slot.v < 0) return p.event;
  const Partition& partition = world.meta.partition(slot);
  const PartitionState& s = partition.now();
  const Replica* led = world.replica(broker, slot);
  if (led != nullptr && asked->is_offline(*led)) {
    stalled.add(asked->disks.dirs[led->dir].event);
    return stalled;
  }
  // A record can expire before it is sent, because the producer cannot connect.
  for (const ClientConnection& connection : p.net.connections)
    if (error == ErrorCode::REQUEST_TIMED_OUT && connection.state != ClientConnection::State::up && contains(s.replicas, connection.broker) &&
        (connection.failures > 0 || connection.broker == s.leader))
      stalled.add(link_faults_since(world, p.net.self, node(connection.broker), world.now()));
  const Topic& topic = world.meta.topic(tp.topic);
  const EventSeq changed = newest(partition.isr_event, partition.leader_event);
  if (error == ErrorCode::NOT_ENOUGH_REPLICAS || error == ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND) return small_isr(world, partition, slot);
  if (error == ErrorCode::NOT_LEADER_OR_FOLLOWER && partition.leader_event.v > 0) {
    Causes out = new_leader(world, partition, broker);
    out.add(stalled);
    if (asked != nullptr) out.add(missed_epoch(world, slot, *asked, world.now()));
    return out;
  }
  // An earlier batch may still wait at the former leader.
  if (error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER && partition.leader_event > topic.event) stalled.add(partition.leader_event);
  // A leader that is cut off from the controller waits for the ISR that it knows.
  const bool believes = led != nullptr && led->role == Replica::Role::leader;
  const BrokerId leader = believes ? broker : s.leader;
  if (believes && s.leader != broker) stalled.add(controller_link_faults(world, *asked, world.now()));
  for (BrokerId id : believes ? led->isr : s.isr)
    if (const Broker* b = world.broker(id); b != nullptr && id != leader) stalled.add(faults_of_follower(world, slot, leader, *b, world.now()));
  if (const Broker* b = world.broker(s.leader)) stalled.add(held_since(b->outages, world.now()));
  // Records also expire while they are rejected again and again.
  if (error == ErrorCode::REQUEST_TIMED_OUT && std::ssize(s.isr) < effective_min_isr(world, topic, s.replicas.size()))
    stalled.add(small_isr(world, partition, slot));
  if (error == ErrorCode::REQUEST_TIMED_OUT) {
    if (asked != nullptr) stalled.add(slowdowns_since(*asked, Slows::leader_and_follower, world.now()));
    const auto& gaps = client_records::of(world, p.index).gaps;
    if (const auto gap = gaps.find(client_records::key_of(tp.partition.v)); gap != gaps.end() && gap->second.obstacle.partition != tp)
      stalled.add(of_obstacle(world, p.net.self, gap->second.obstacle));
  }
  // The fault that made a request wait may have ended before the request timed out.
  if (stalled.first().v == 0 && error == ErrorCode::REQUEST_TIMED_OUT && p.settings != nullptr) {
    const Time sent = world.now() - p.settings->request_timeout;
    for (BrokerId id : s.replicas) {
      stalled.add(faults_of_follower(world, slot, leader, *world.broker(id), sent));
      stalled.add(controller_link_faults(world, *world.broker(id), sent));
    }
  }
  if (stalled.first().v > 0) return stalled;
  for (BrokerId id : s.isr)
    if (const Broker* b = world.broker(id); b != nullptr && b->sending.bytes + b->receiving.bytes > 0) return b->fault_event;
  return changed > topic.event ? changed : newest(p.event, settings(world, topic));
}

EventSeq failed_write(const World& world, const Partition& partition) {
  for (const BrokerId id : partition.now().isr)
    if (const Broker& member = *world.broker(id); !member.working()) return member.state_event;
  return std::max({partition.isr_event, partition.leader_event, min_isr_changes(world, world.meta.topic(partition.tp.topic)).first()});
}

Causes of_obstacle(const World& world, NodeId client, const api::Obstacle& obstacle) {
  using api::StallReason;
  const Slot slot = world.meta.slot_of(obstacle.partition);
  Causes out = obstacle.reason == StallReason::quorum ? quorum_faults_since(world, world.now()) : Causes();
  if (obstacle.reason == StallReason::quorum) out.add(world.zookeeper.event);
  if (slot.v < 0) return out;
  const Partition& partition = world.meta.partition(slot);
  if (obstacle.detail == StallReason::min_isr) out.add(small_isr(world, partition, slot));
  if (obstacle.detail == StallReason::no_leader || obstacle.detail == StallReason::stale_leader) out.add(partition.leader_event);
  if (obstacle.detail == StallReason::high_watermark) out.add(min_isr_changes(world, world.meta.topic(partition.tp.topic)));
  for (const Consumer& member : world.consumers)
    if (obstacle.detail == StallReason::unowned && !member.running && member.group == world.consumers[static_cast<std::size_t>(client.id)].group) out.add(member.event);
  for (const BrokerId id : obstacle.brokers) {
    const Broker& broker = *world.broker(id);
    if (obstacle.detail == StallReason::follower) out.add(faults_of_follower(world, slot, obstacle.leader, broker, world.now()));
    if (obstacle.detail == StallReason::dead_leader) out.add(held_since(broker.outages, world.now()));
    if (obstacle.detail == StallReason::link) out.add(link_faults_since(world, client, node(id), world.now()));
    if (obstacle.detail == StallReason::slow_leader) out.add(slowdowns_since(broker, Slows::leader_and_follower, world.now()));
  }
  return out;
}

EventSeq settings(const World& world, const Topic& topic) {
  return newest(newest(topic.event, topic.config_event), world.controller.config_event);
}

}  // namespace hw::causes

hw::EventSeq hw::report(World& world, EventKind kind, EventTone tone, EventSubject about, TextId title, Because because, Texts args,
                        const causes::Causes& cause) {
  Event e{.kind = kind, .tone = tone, .broker = about.broker, .partition = about.partition, .title = title, .args = std::move(args)};
  e.set_because(because);
  cause.write_to(e);
  return report(world, std::move(e));
}
