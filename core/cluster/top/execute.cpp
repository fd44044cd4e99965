// Executes the commands that change a cluster. What a command prints is what Kafka's tool prints, where there is one.
#include <algorithm>
#include <type_traits>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/explain/below_min_isr.h"
#include "core/api/event.h"
#include "core/base/duration_text.h"
#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/apis/gate/injection.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/broker/membership.h"
#include "core/cluster/clients/consumer.h"
#include "core/cluster/clients/producer.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/replica/fetcher.h"
#include "core/cluster/replica/delete_records.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/top/cluster.h"
#include "core/cluster/top/named.h"
#include "core/cluster/top/operations.h"
#include "core/cluster/top/packet_faults.h"
#include "core/cluster/top/racks.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/injected.h"
#include "core/cluster/world/members.h"
#include "core/cluster/zookeeper/zookeeper.h"

namespace hw {
namespace {

using Ok = Result<Outcome>;

Ok said(std::string output) { return Outcome{std::move(output), {}}; }
Ok said_by(const Result<std::string>& output) { return output ? said(output.value()) : Ok(output.error()); }
template <class T>
Ok from(const Result<T>& status, std::string output = {}) {
  if (!status) return status.error();
  return said(std::move(output));
}
Error refuse(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

template <class C, class... Any>
constexpr bool kIsOneOf = (std::is_same_v<C, Any> || ...);
/// What a controller decides.
bool is_decided(const Command& command) {
  return visit([]<class C>(const C&) {
    return kIsOneOf<C, cmd::TopicCreate, cmd::TopicDelete, cmd::TopicAlter, cmd::TopicReplication, cmd::SetTopic, cmd::SetBroker, cmd::SetGroup, cmd::BrokerRemove, cmd::Drain, cmd::Balance, cmd::Elect, cmd::Reassign>;
  }, command);
}

Status check_node(World& world, NodeId n) {
  if (n == kZookeeperNode) return world.zookeeper.exists ? Status(Done{}) : refuse("zookeeper.error.not_in_cluster"_msg);
  if (n.kind == NodeKind::controller && n != kControllerNode && world.zookeeper.exists) return check_node(world, node(BrokerId{controller_id_of(n)}));
  if (n.kind == NodeKind::controller && n != kControllerNode) {
    for (const ControllerNode& c : world.quorum.controllers)
      if (controller_node(c.id) == n) return Done{};
    return refuse(Text::of("quorum.error.unknown_controller"_msg, controller_id_of(n)));
  }
  if (n.kind != NodeKind::broker) return Done{};
  Result<Broker*> b = broker::find(world, BrokerId{n.id});
  if (!b) return b.error();
  return Done{};
}

EventSeq tell_fault(World& world, EventKind kind, TextId title, Texts args, BrokerId broker = kNoBroker, TopicPartition tp = {},
                    EventReason reason = EventReason::unspecified) {
  return report(world, kind, EventTone::notice, {broker, tp}, title, {{}, reason}, std::move(args));
}

constexpr Duration kFaultMax = secs(3600);

class Execute {
 public:
  explicit Execute(World& world) : world_(world) {}

  // --- topics ---
  Ok operator()(const cmd::TopicCreate& c) {
    const bool exists = c.if_not_exists && world_.meta.find(c.name) != nullptr;
    return from(controller::create_topic(world_, c), exists ? "" : fmt::format("Created topic {}.", c.name));
  }
  Ok operator()(const cmd::TopicDelete& c) { return from(controller::delete_topic(world_, c.name)); }
  Ok operator()(const cmd::TopicAlter& c) { return from(controller::add_partitions(world_, c.name, c.partitions)); }
  Ok operator()(const cmd::TopicReplication& c) {
    const Result<std::size_t> moved = controller::set_replication_factor(world_, c);
    if (!moved) return moved.error();
    return said(fmt::format("Started the reassignment of {} of topic {}.", counted(static_cast<std::uint64_t>(moved.value()), "partition"), c.name));
  }
  Ok operator()(const cmd::SetTopic& c) {
    return from(controller::set_topic(world_, c), fmt::format("Completed updating config for topic {}.", c.name));
  }
  Ok operator()(const cmd::SetBroker& c) {
    return from(controller::set_broker(world_, c), c.broker ? fmt::format("Completed updating config for broker {}.", c.broker->v)
                                                            : "Completed updating default config for brokers in the cluster.");
  }
  Ok operator()(const cmd::SetGroup& c) { return from(controller::set_group(world_, c), fmt::format("Completed updating config for group {}.", c.name)); }

  // --- brokers ---
  Ok operator()(const cmd::BrokerAction& c) {
    if (c.lose_records < 0) return refuse("broker.error.lose_negative"_msg);
    if (c.lose_records > 0 && c.verb != cmd::BrokerVerb::kill) return refuse("broker.error.lose_requires_kill"_msg);
    if (c.broker) {
      Result<Broker*> b = broker::find(world_, *c.broker);
      if (!b) return b.error();
      if (c.empty_disk)
        if (Status replaced = log_dirs::replace_disks(world_, *b.value()); !replaced) return replaced.error();
      return from(broker::act(world_, *b.value(), c.verb, c.lose_records));
    }
    for (Broker& b : world_.brokers)
      if (belongs(world_, b)) (void)broker::act(world_, b, c.verb, c.lose_records);
    return said("");
  }
  Ok operator()(const cmd::ContainerRemove& c) {
    Result<Broker*> b = broker::find(world_, c.broker);
    if (!b) return b.error();
    if (!c.disk.empty() && c.disk != "empty") return refuse(Text::of("console.error.container_disk"_msg, c.disk));
    if (b.value()->process_alive()) return refuse(Text::of("console.error.container_running"_msg, c.broker.v));
    b.value()->is_container_removed = true;
    return c.disk.empty() || b.value()->disks.replaced ? said("") : from(log_dirs::replace_disks(world_, *b.value()));
  }
  Ok operator()(const cmd::ControllerAction& c) {
    // Inside a broker it lives and dies with that one.
    if (world_.zookeeper.exists) {
      const BrokerId host = world_.zookeeper.controller;
      if (c.controller && (c.verb == cmd::BrokerVerb::start || c.verb == cmd::BrokerVerb::resume || BrokerId{*c.controller} == host)) return (*this)(cmd::BrokerAction{c.verb, BrokerId{*c.controller}, 0});
      if (c.controller) return refuse(Text::of("zookeeper.error.broker_not_controller"_msg, *c.controller));
      if (host.v < 0) return refuse("zookeeper.error.no_controller"_msg);
      return (*this)(cmd::BrokerAction{c.verb, host, 0});
    }
    const std::int32_t id = c.controller.value_or(world_.quorum.active);  // inside a broker it lives and dies with that one
    for (const ControllerNode& one : world_.quorum.controllers)
      if (one.combined && one.id == id) return (*this)(cmd::BrokerAction{c.verb, BrokerId{id}, 0});
    return from(quorum::act(world_, c.controller, c.verb));
  }
  Ok operator()(const cmd::RackAction& c) { return from(racks::act(world_, c)); }
  Ok operator()(const cmd::RollingRestart& c) { return from(operations::restart(world_, c)); }
  Ok operator()(const cmd::Balance& c) { return said_by(operations::balance(world_, c)); }
  Ok operator()(const cmd::ZookeeperStop& c) { return from(zookeeper::act(world_, false, c.member)); }
  Ok operator()(const cmd::ZookeeperStart& c) { return from(zookeeper::act(world_, true, c.member)); }
  Ok operator()(const cmd::ControllerAdd& c) { return from(quorum::add(world_, c.controller, c.as != "observer")); }
  Ok operator()(const cmd::ControllerRemove& c) { return said_by(quorum::remove(world_, c.controller)); }
  Ok operator()(const cmd::BrokerAdd& c) { return from(broker::join(world_, c.broker, c.rack)); }
  Ok operator()(const cmd::BrokerRemove& c) { return from(broker::leave(world_, c.broker), fmt::format("Broker {} is no longer registered.", c.broker.v)); }
  Ok operator()(const cmd::DeleteRecords& c) {
    Result<Slot> slot = find_partition(world_, c.partition);
    if (!slot) return slot.error();
    Broker* leader = world_.broker(world_.meta.partition(slot.value()).now().leader);
    if (leader == nullptr || !leader->working()) return refuse(Text::of("partition.error.no_leader"_msg, c.partition.topic, c.partition.partition));
    idle::wake_all(world_, *leader);
    const ErrorCode error = replica::delete_before(world_, *leader, c.partition.topic, c.partition.partition, c.before);
    if (error != ErrorCode::NONE) return Error{error, std::string(error_text(error))};
    return said("");
  }
  Ok operator()(const cmd::ResetOffsets&) {
    return refuse("group.error.reset_offsets_simulated"_msg);
  }
  Ok operator()(const cmd::KillLeader& c) {
    Result<Slot> slot = find_partition(world_, c.partition);
    if (!slot) return slot.error();
    BrokerId leader = world_.meta.partition(slot.value()).now().leader;
    Broker* b = world_.broker(leader);
    if (b == nullptr) return refuse(Text::of("partition.error.no_leader"_msg, c.partition.topic, c.partition.partition));
    return from(broker::act(world_, *b, cmd::BrokerVerb::kill, 0), fmt::format("killed broker {}", leader.v));
  }
  Ok operator()(const cmd::Drain& c) {
    if (Result<Broker*> b = broker::find(world_, c.broker); !b) return b.error();
    const Result<std::size_t> moved = controller::drain(world_, c.broker);
    if (!moved) return moved.error();
    return said(fmt::format("moved the leadership of {} away from broker {}", counted(static_cast<std::uint64_t>(moved.value()), "partition"), c.broker.v));
  }
  Ok operator()(const cmd::DropBelowMinIsr& c) {
    Result<Slot> slot = find_partition(world_, c.partition);
    if (!slot) return slot.error();
    const Partition& p = world_.meta.partition(slot.value());
    const PartitionState& s = p.now();
    const std::int32_t min_isr = effective_min_isr(world_, world_.meta.topic(p.tp.topic), s.replicas.size());
    if (min_isr <= 1) return refuse("isr.error.min_isr_is_one"_msg);
    const std::vector<BrokerId> victims = api::stopped_for_min_isr(s.isr, s.leader, min_isr, [&](BrokerId id) { return world_.broker(id)->process_alive(); });
    if (victims.empty()) return refuse(Text::of("isr.error.already_under_min_isr"_msg, world_.meta.name_of(p.tp), min_isr));
    const bool kill = c.how == "kill";
    for (BrokerId id : victims) {
      Broker& b = *world_.broker(id);
      // A hung process hears no signal that asks it to stop.
      if (kill || !broker::act(world_, b, cmd::BrokerVerb::stop, 0)) (void)broker::act(world_, b, cmd::BrokerVerb::kill, 0);
    }
    return said(render("console.broker.action_done"_msg, {kill ? "killed" : "stopped", join(victims)}));
  }
  Ok operator()(const cmd::BringBack&) {
    const EventSeq seq = world_.heal_event = tell_fault(world_, EventKind::network_fault, "fault.all_cleared"_msg, {});
    CauseScope scope(world_, seq);
    world_.links.heal_all();
    causes::note_healed_links(world_);
    racks::restore_distances(world_);
    (void)injection::remove(world_, {});
    for (Broker& b : world_.brokers) {
      if (!belongs(world_, b)) continue;
      if (is_slowed(b.faults, Slows::follower)) b.fault_event = seq;
      if (b.faults.lag.us > 0) fetcher::on_lag_lowered(world_, b, b.faults.lag);
      log_dirs::on_faults_changed(world_, b, std::exchange(b.faults, {}));
      for (FaultPeriods& periods : b.fault_periods) periods.note(seq, false, world_.now());
      for (auto& [slot, periods] : b.replica_faults) periods.note(seq, false, world_.now());
      for (Replica& r : b.replicas) {
        if (!r.frozen && r.slow.us == 0) continue;
        touch(world_, r.tp);
        r.fault_event = seq;
        r.frozen = false;
        r.slow = Duration{};
      }
      if (b.state == ProcessState::paused) (void)broker::act(world_, b, cmd::BrokerVerb::resume, 0);
      if (b.has_offline_dir()) (void)broker::act(world_, b, cmd::BrokerVerb::stop, 0);  // Only a restart brings a log directory online.
      if (!b.process_alive() || b.state == ProcessState::shutting_down) (void)broker::act(world_, b, cmd::BrokerVerb::start, 0);
      fetcher::kick_all(world_, b);
    }
    quorum::bring_back(world_);
    (void)zookeeper::act(world_, true);
    release_held(world_);
    return said("");
  }

  // --- faults ---
  template <class C>
    requires requires { C::fault; }
  Ok operator()(const C& c) {
    const auto& [id, value] = c;
    using Value = std::remove_cvref_t<decltype(value)>;
    Result<Broker*> found = broker::find(world_, id);
    if (!found) return found.error();
    if (value < Value{} || value > C::fault.max) return refuse(C::fault.out_of_range);
    Broker& b = *found.value();
    idle::wake_all(world_, b);
    const BrokerFaults before = b.faults;
    b.faults.*C::fault.field = value;
    const bool slows = value != Value{} && C::fault.slows != Slows::nothing;
    Text amount = shown(value);
    // As a message, the unit is translated.
    if constexpr (std::is_same_v<Value, Duration>) amount = duration_text(value, Precision::exact);
    const EventSeq event = tell_fault(world_, EventKind::network_fault, value != Value{} ? C::fault.set : C::fault.cleared,
                                      {std::to_string(id.v), amount}, id, {},
                                      slows ? EventReason::slowdown : EventReason::unspecified);
    if (C::fault.slows != Slows::nothing && b.faults != before) b.fault_event = event;
    for (std::size_t row = 0; const FaultState& state : states_of(b.faults)) {
      if (state.repair == C::fault.repair) b.fault_periods.at(row).note(event, state.holds, world_.now());
      ++row;
    }
    CauseScope scope(world_, event);
    log_dirs::on_faults_changed(world_, b, before);
    if (b.faults.lag < before.lag) fetcher::on_lag_lowered(world_, b, before.lag - b.faults.lag);
    return said("");
  }
  Ok operator()(const cmd::FailDisk& c) {
    Result<Broker*> b = broker::find(world_, c.broker);
    return b ? from(log_dirs::fail(world_, *b.value(), c.dir)) : b.error();
  }
  Ok operator()(const cmd::Inject& c) { return said_by(injection::add(world_, c)); }
  Ok operator()(const cmd::Uninject& c) { return from(injection::remove(world_, c)); }
  Ok operator()(const cmd::ClientLink& c);
  Ok operator()(const cmd::RackLink& c) {
    for (const std::optional<NodeId>& end : {c.from.node, c.to.node})
      if (Status fine = end ? check_node(world_, *end) : Done{}; !fine) return fine.error();
    return said_by(racks::change_links(world_, c));
  }
  Ok operator()(const cmd::SlowController& c) { return from(quorum::slow_disk(world_, c.controller, c.delay)); }
  Ok operator()(const cmd::LinkDelay& c) {
    if (c.delay.us < 0 || c.delay > kFaultMax) return refuse("link.error.delay_range"_msg);
    return link(c.from, c.to, "link.delayed"_msg, shown(c.delay), [&](sim::LinkFault& f) { f.delay = c.delay; });
  }
  Ok operator()(const cmd::LinkJitter& c) {
    if (c.jitter.us < 0 || c.jitter > kFaultMax) return refuse("link.error.jitter_range"_msg);
    return link(c.from, c.to, "link.jitter_set"_msg, shown(c.jitter), [&](sim::LinkFault& f) { f.jitter = c.jitter; });
  }
  Ok operator()(const cmd::LinkLoss& c) {
    if (!(c.fraction >= 0 && c.fraction <= 1)) return refuse("link.error.loss_range"_msg);
    return link(c.from, c.to, "link.packet_loss_set"_msg, fmt::format("{}%", c.fraction * 100),
                [&](sim::LinkFault& f) { f.loss = c.fraction; });
  }
  Ok operator()(const cmd::LinkCut& c) {
    return link(c.from, c.to, "link.cut"_msg, "", [](sim::LinkFault& f) { f.cut = true; });
  }
  Ok operator()(const cmd::Heal& c) {
    if (c.link) {
      for (NodeId n : {c.link->first, c.link->second})
        if (Status fine = check_node(world_, n); !fine) return fine.error();
      world_.links.heal(c.link->first, c.link->second);
      const auto [a, b] = *c.link;
      report_link_change(world_, a, b, "link.healed"_msg, {node_name(world_, a), node_name(world_, b)});
    } else {
      world_.links.heal_all();
      world_.rack_links.rules.clear();
      world_.heal_event = tell_fault(world_, EventKind::network_fault, "link.all_healed"_msg, {});
      causes::note_healed_links(world_);
    }
    release_held(world_);
    return said("");
  }
  Ok operator()(const cmd::ReplicaFreeze& c) {
    return with_replica(c.partition, c.broker, [&](Broker& b, Replica& r) {
      idle::wake_for(world_, b, r);
      r.frozen = c.frozen;
      r.fault_event = tell_fault(world_, EventKind::replica_fault, c.frozen ? "replica.frozen"_msg : "replica.thawed"_msg,
                 {world_.meta.name_of(r.tp), std::to_string(b.id.v)}, b.id, r.tp);
      causes::note_replica_fault(world_, b, r);
      fetcher::kick_all(world_, b);
    });
  }
  Ok operator()(const cmd::ReplicaSlow& c) {
    if (c.delay.us < 0 || c.delay > kFaultMax) return refuse("link.error.delay_range"_msg);
    return with_replica(c.partition, c.broker, [&](Broker& b, Replica& r) {
      r.slow = c.delay;
      r.fault_event = tell_fault(world_, EventKind::replica_fault, "replica.fetch_delayed"_msg,
                 {world_.meta.name_of(r.tp), std::to_string(b.id.v), shown(c.delay)}, b.id, r.tp, EventReason::slowdown);
      causes::note_replica_fault(world_, b, r);
    });
  }
  Ok operator()(const cmd::DropPacket& c) { return from(drop_packet(world_, c)); }
  Ok operator()(const cmd::HoldPacket& c) { return from(hold_packet(world_, c)); }

  // --- clients ---
  Ok operator()(const cmd::Produce& c) { return produced(producer::produce_once(world_, c)); }
  Ok operator()(const cmd::ProducerSend& c) { return produced(producer::send_as(world_, c)); }
  Ok produced(Result<ProducerIndex> client) {
    if (!client) return client.error();
    Outcome out;
    if (auto done = producer::once_output(world_, client.value()))
      out.output = *done;
    else
      out.waiting_for = client.value();
    return out;
  }
  Ok operator()(const cmd::ProducerStart& c) { return from(producer::start(world_, c)); }
  Ok operator()(const cmd::ProducerSet& c) { return from(producer::set(world_, c)); }
  Ok operator()(const cmd::ProducerQueue& c) { return from(producer::queue_record(world_, c.name)); }
  Ok operator()(const cmd::ProducerCommit& c) { return from(producer::end_transaction(world_, c.name, true)); }
  Ok operator()(const cmd::ProducerAbort& c) { return from(producer::end_transaction(world_, c.name, false)); }
  Ok operator()(const cmd::ProducerStop& c) { return from(producer::stop(world_, c.name)); }
  Ok operator()(const cmd::ConsumerStart& c) { return from(consumer::start(world_, c)); }
  Ok operator()(const cmd::ConsumerSet& c) { return from(consumer::set(world_, c)); }
  Ok operator()(const cmd::ConsumerStop& c) { return from(consumer::stop(world_, c)); }
  Ok operator()(const cmd::ToolStart& c) { return from(tools::start(world_, c)); }
  Ok operator()(const cmd::ToolInput& c) { return from(tools::input(world_, c.text)); }
  Ok operator()(const cmd::ToolClose&) { return from(tools::close(world_)); }
  Ok operator()(const cmd::ToolFindCoordinator& c) { return from(coordinator::look_up_for_tool(world_, c.group)); }
  Ok operator()(const cmd::ToolCommit& c) { return from(coordinator::commit_for_tool(world_, c.group, c.offsets)); }
  Ok operator()(const cmd::ToolDeleteGroup& c) { return from(coordinator::delete_for_tool(world_, c.group)); }

  // --- administration ---
  Ok operator()(const cmd::Elect& c) {
    const Result<std::vector<api::Elected>> done = controller::elect(world_, c);
    return done ? said(api::election_text(c.kind, done.value())) : done.error();
  }
  Ok operator()(const cmd::Reassign& c) {
    Status done = controller::reassign(world_, c);
    const std::string name = fmt::format("{}-{}", c.partition.topic, c.partition.partition);
    return from(done, c.replicas.empty() ? fmt::format("Successfully cancelled partition reassignment for: {}", name)
                                         : fmt::format("Successfully started partition reassignment for {}", name));
  }

  // An act without its function above does not compile.
  template <class Other>
    requires(Other::sort != cmd::Sort::act)
  Ok operator()(const Other&) {
    return refuse("command.error.needs_session"_msg);
  }

 private:
  template <class F>
  Ok link(NodeId a, NodeId b, TextId title, std::string value, F f) {
    // The broker that is the controller now: the next one has its own way to ZooKeeper.
    for (NodeId* end : {&a, &b})
      if (world_.zookeeper.exists && *end == kControllerNode && (a == kZookeeperNode || b == kZookeeperNode) && world_.zookeeper.controller.v >= 0)
        *end = node(world_.zookeeper.controller);
    for (NodeId n : {a, b})
      if (Status fine = check_node(world_, n); !fine) return fine.error();
    if (a == b) return refuse("link.error.same_node"_msg);
    wake_between(world_, a, b);
    const bool was_blocked = world_.links.is_cut(a, b);
    sim::LinkFault& fault = world_.links.fault(a, b);
    f(fault);
    // Only a cut has no value.
    const bool loses_all = title == "link.packet_loss_set"_msg && world_.links.is_total_loss(fault.loss);
    const EventReason reason = value.empty() || loses_all ? EventReason::unspecified : EventReason::slowdown;
    report_link_change(world_, a, b, title, {node_name(world_, a), node_name(world_, b), std::move(value)}, reason);
    if (was_blocked && !world_.links.is_cut(a, b)) release_held(world_);
    return said("");
  }

  template <class F>
  Ok with_replica(const cmd::PartitionName& name, BrokerId id, F f) {
    Result<Slot> slot = find_partition(world_, name);
    if (!slot) return slot.error();
    Result<Broker*> b = broker::find(world_, id);
    if (!b) return b.error();
    const std::vector<BrokerId>& replicas = world_.meta.partition(slot.value()).now().replicas;
    Replica* r = b.value()->replica(slot.value());
    // Given its replica a moment ago, the broker may not know of it yet: the fault waits for it there.
    if ((r == nullptr || !r->hosted) && contains(replicas, id)) r = &replica::expect(world_, *b.value(), slot.value());
    else if (r == nullptr || !r->hosted)
      return refuse(Text::of("replica.error.not_on_broker"_msg, id.v, name.topic, name.partition, join(replicas)));
    touch(world_, r->tp);
    f(*b.value(), *r);
    return said("");
  }

  World& world_;
};

Ok Execute::operator()(const cmd::ClientLink& c) {
  if (Result<Broker*> b = broker::find(world_, c.broker); !b) return b.error();
  if (c.span > kFaultMax) return refuse("link.error.delay_range"_msg);
  const Producer* producer = producer::find(world_, c.client);
  const Consumer* consumer = consumer::find(world_, c.client);
  // A simulated client has a node of its own, whose links the window draws. An id that is in use as a link end stays one.
  const bool by_id = is_among(world_.injections.linked_clients, c.client);
  const NodeId client = !by_id && producer != nullptr && !producer->real   ? node(producer->index)
                        : !by_id && consumer != nullptr && !consumer->real ? node(consumer->index)
                                                                           : injected::node_of_client(world_, c.client);
  const NodeId a = c.from_client ? client : node(c.broker), b = c.from_client ? node(c.broker) : client;
  using Change = cmd::ClientLink::Change;
  const Ok done = c.change == Change::delay    ? (*this)(cmd::LinkDelay{a, b, c.span})
                  : c.change == Change::jitter ? (*this)(cmd::LinkJitter{a, b, c.span})
                  : c.change == Change::loss   ? (*this)(cmd::LinkLoss{a, b, c.fraction})
                  : c.change == Change::cut    ? (*this)(cmd::LinkCut{a, b})
                                               : (*this)(cmd::Heal{std::pair{a, b}});
  return !done || by_id || injected::has_seen_client(world_, c.client) ? done : said(english("console.link.client_not_seen"_msg, printable(c.client)));
}

}  // namespace

Result<Outcome> Cluster::execute(const Command& command) {
  finish_moment();
  const bool is_of_controller = is_decided(command);
  if (is_of_controller)
    if (const Status fine = world_.zookeeper.exists ? zookeeper::can_decide(world_) : quorum::can_decide(world_); !fine) return fine.error();
  const Random chance = world_.random;
  Result<Outcome> out = [&] {
    OutsideScope outside(world_);
    Result<Outcome> done = visit(Execute(world_), command);
    if (done.ok()) racks::follow_members(world_);
    if (done.ok() && is_of_controller) quorum::decided(world_);
    if (done.ok()) quorum::follow_brokers(world_);
    zookeeper::follow_brokers(world_);
    controller::publish(world_);
    zookeeper::publish(world_);
    return done;
  }();
  // What is refused changes nothing, nor what chance brings next: a journal leaves it out.
  if (out.ok())
    ++world_.inputs;
  else
    world_.random = chance;
  if (checking_) check_touched();
  finish_moment();
  return out;
}

void Cluster::take(const external::Input& input) {
  finish_moment();
  world_.cause = EventSeq{0};
  external::apply(world_, input);
  racks::follow_members(world_);
  ++world_.inputs;
  if (checking_) check_touched();
  finish_moment();
}

std::optional<std::string> Cluster::produce_output(ProducerIndex client) const { return producer::once_output(world_, client); }

}  // namespace hw
