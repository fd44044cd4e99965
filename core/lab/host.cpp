#include "core/lab/host.h"

#include <chrono>
#include <functional>

#include <boost/asio.hpp>
#include <fmt/format.h>

#include "core/base/search.h"
#include "core/explain/below_min_isr.h"
#include "core/api/event.h"
#include "core/base/words.h"
#include "core/cluster/model/metadata.h"
#include "core/cluster/world/world.h"
#include "core/lab/allowed_settings.h"
#include "core/lab/consumers.h"
#include "core/lab/lab_racks.h"
#include "core/lab/producers.h"
#include "core/lab/shared.h"

namespace hw::lab {
namespace {

namespace asio = boost::asio;
using api::BrokerState;
using api::WhyNot;
using asio::awaitable;
using cmd::BrokerVerb;
using Said = Result<std::string>;

constexpr Duration kSoon = millis(50), kSettled = secs(2);
constexpr Duration kFaultMost = secs(3600);

/// The sentences of the simulation, for the same.
Text sentence_of(WhyNot why, BrokerId id, bool of_controller) {
  const auto told = [&](TextId broker, TextId controller) { return Text::of(of_controller ? controller : broker, id.v); };
  switch (why) {
    case WhyNot::already_running: return told("broker.error.already_running"_msg, "quorum.error.already_running"_msg);
    case WhyNot::already_stopped: return told("broker.error.not_running"_msg, "quorum.error.not_running"_msg);
    case WhyNot::already_paused: return told("broker.error.already_paused"_msg, "quorum.error.already_paused"_msg);
    case WhyNot::not_paused: return told("broker.error.not_paused"_msg, "quorum.error.not_paused"_msg);
    case WhyNot::paused_process:
      return told("broker.error.stop_while_paused"_msg,
                  "quorum.error.stop_while_paused"_msg);
    default: return told("broker.error.already_shutting_down"_msg, "quorum.error.not_running"_msg);
  }
}

class LabHands final : public attach::Hands {
 public:
  explicit LabHands(std::unique_ptr<LabCluster> cluster) : cluster_(std::move(cluster)), racks_(*cluster_) {}

  void add_to(api::Snapshot& picture) override {
    for (auto& known : picture.brokers) {
      const BrokerId id = known->id;
      if (!has(id)) continue;
      auto b = std::make_shared<api::BrokerView>(*known);
      b->state = cluster_->state(id);
      b->lag = cluster_->links().lag(id);
      b->can_stop = cluster_->can(BrokerVerb::stop, id);
      b->can_kill = cluster_->can(BrokerVerb::kill, id);
      b->can_pause = cluster_->can(BrokerVerb::pause, id);
      b->can_resume = cluster_->can(BrokerVerb::resume, id);
      b->can_start = cluster_->can(BrokerVerb::start, id);
      known = std::move(b);
    }
    const auto faults = cluster_->links().faults();
    for (const auto& [way, fault] : faults) picture.links.push_back({way.first, way.second, fault.delay, fault.jitter, fault.loss, fault.cut});
    now_ = picture.now;
    racks_.add_to(picture);
    if (producers_) producers_->add_to(picture);
    if (consumers_) consumers_->add_to(picture);
    const bool well = !racks_.has_link_fault() && controllers_run() && all_of(picture.brokers, [](const auto& b) { return b->lag.us == 0 && b->state == BrokerState::running; });
    picture.can_bring_back = well ? WhyNot::nothing_to_do : WhyNot::possible;
    std::map<TopicIndex, Controlled> before;
    before.swap(controlled_);
    for (auto& topic : picture.topics) {
      const auto known = before.find(topic->index);
      const Controlled now = known != before.end() && known->second.from == topic ? known->second : Controlled{topic, with_controls(*topic)};
      controlled_[topic->index] = now;
      topic = now.view;
    }
  }

  awaitable<Said> carry_out(Command command, const remote::Seen& seen) override {
    if (!producers_) producers_ = std::make_unique<Producers>(seen, racks_);
    if (!consumers_) consumers_ = std::make_unique<Consumers>(seen);
    if (const auto* c = get_if<cmd::BrokerAction>(&command)) co_return co_await act(*c);
    if (const auto* c = get_if<cmd::ControllerAction>(&command)) co_return co_await act(*c, seen);
    if (const auto* c = get_if<cmd::RackAction>(&command)) co_return co_await act(*c);
    if (holds_alternative<cmd::BringBack>(command)) co_return co_await bring_back();
    if (const auto* c = get_if<cmd::Produce>(&command)) co_return co_await producers_->produce(*c);
    if (const auto* c = get_if<cmd::ProducerStart>(&command)) co_return co_await producers_->start(*c);
    if (const auto* c = get_if<cmd::ProducerSend>(&command)) co_return co_await producers_->send(*c);
    if (const auto* c = get_if<cmd::ConsumerStart>(&command)) co_return co_await consumers_->start(*c);
    if (const auto* c = get_if<cmd::Ledger>(&command)) co_return co_await producers_->ledger(c->producer);
    if (const auto* c = get_if<cmd::Settle>(&command)) co_return co_await settle(c->limit, seen);
    if (const auto* c = get_if<cmd::Advance>(&command)) {
      co_await pause(c->span);
      co_return std::string();
    }
    co_return at_once(command, seen);
  }

  /// A replica that is the only one of its broker is held back with all that its broker fetches. What Kafka keeps for itself does not count.
  std::vector<Command> instead_of(const Command& command, const remote::Seen& seen) const override {
    std::optional<std::pair<BrokerId, Duration>> late;
    if (const auto* c = get_if<cmd::ReplicaFreeze>(&command)) late = {c->broker, c->frozen ? kFaultMost : Duration{}};
    if (const auto* c = get_if<cmd::ReplicaSlow>(&command)) late = {c->broker, c->delay};
    if (!late) return {};
    std::int64_t replicas = 0;
    for (const auto& [name, t] : seen.topics)
      for (const remote::SeenPartition& p : t->partitions) replicas += !t->internal && contains(p.replicas, late->first);
    std::vector<Command> out;
    for (const BrokerId other : cluster_->brokers())
      if (replicas == 1 && other != late->first) out.push_back(cmd::LinkDelay{node(other), node(late->first), late->second});
    return out;
  }

  Text refusal(const Command& command) const override {
    if (holds_alternative<cmd::ReplicaFreeze>(command) || holds_alternative<cmd::ReplicaSlow>(command))
      return "lab.error.single_replica_fault"_msg;
    if (holds_alternative<cmd::SlowDisk>(command)) return "lab.error.slow_disk"_msg;
    if (holds_alternative<cmd::DropPacket>(command) || holds_alternative<cmd::HoldPacket>(command))
      return "lab.error.single_packet_fault"_msg;
    if (sort_of(command) == cmd::Sort::time) return "lab.error.real_time"_msg;
    if (holds_alternative<cmd::Listen>(command)) return "lab.error.already_listening"_msg;
    if (holds_alternative<cmd::CreateCluster>(command)) return "lab.error.cluster_from_file"_msg;
    return "lab.error.simulation_only"_msg;
  }

  Status allows(const Command& command) const override { return check_allowed_settings(command); }

 private:
  bool has(BrokerId id) const { return contains(cluster_->brokers(), id); }

  Status known(NodeId n) const {
    if (n == kControllerNode && !cluster_->combined()) return Done{};
    if (n.kind == NodeKind::controller && cluster_->combined()) return refuse("lab.error.combined_mode"_msg);
    if (n.kind == NodeKind::controller)
      return contains(cluster_->controllers(), BrokerId{controller_id_of(n)}) ? Status(Done{}) : refuse(Text::of("quorum.error.unknown_controller"_msg, controller_id_of(n)));
    if (n.kind != NodeKind::broker) return refuse("lab.error.link_not_proxied"_msg);
    if (has(BrokerId{n.id})) return Done{};
    return Error{ErrorCode::BROKER_ID_NOT_REGISTERED, Text::of("broker.error.not_found"_msg, n.id, join(cluster_->brokers()))};
  }

  /// What a partition's leader can meet.
  static std::shared_ptr<const api::TopicView> with_controls(const api::TopicView& topic) {
    auto out = std::make_shared<api::TopicView>(topic);
    for (auto& partition : out->partitions) {
      auto p = std::make_shared<api::PartitionView>(*partition);
      p->can_kill_leader = p->leader.v < 0 ? WhyNot::no_leader : WhyNot::possible;
      p->can_drop_below_min_isr = p->min_isr <= 1 ? WhyNot::min_isr_is_one : p->under_min_isr ? WhyNot::already_below : WhyNot::possible;
      partition = std::move(p);
    }
    return out;
  }

  /// `id` is a broker or a dedicated controller of this lab.
  Said do_to(BrokerVerb verb, BrokerId id) {
    if (const WhyNot why = cluster_->can(verb, id); why != WhyNot::possible) return refuse(sentence_of(why, id, !has(id)));
    const Status done = cluster_->act(verb, id);
    return done.ok() ? Said(std::string()) : Said(done.error());
  }

  /// One that is shutting down is started once it is gone, as a service manager does it.
  awaitable<Said> act(BrokerVerb verb, BrokerId id) {
    while (verb == BrokerVerb::start && cluster_->state(id) == BrokerState::shutting_down) co_await pause(kSoon);
    co_return do_to(verb, id);
  }

  awaitable<Said> act(cmd::BrokerAction c) {
    if (c.lose_records != 0) co_return refuse("lab.error.lose_unsupported"_msg);
    if (c.broker) {
      if (const Status there = known(node(*c.broker)); !there.ok()) co_return there.error();
      co_return co_await act(c.verb, *c.broker);
    }
    for (const BrokerId id : cluster_->brokers()) (void)co_await act(c.verb, id);
    co_return std::string();
  }

  awaitable<Said> act(cmd::ControllerAction c, const remote::Seen& seen) {
    const BrokerId id{c.controller.value_or(seen.controller)};
    if (id.v < 0) co_return refuse("quorum.error.no_active_controller_specify_id"_msg);
    const cmd::BrokerAction its_broker{c.verb, id, 0};
    if (cluster_->combined()) co_return co_await act(its_broker);
    if (!contains(cluster_->controllers(), id)) co_return refuse(Text::of("quorum.error.unknown_controller_with_ids"_msg, id.v, join(cluster_->controllers())));
    co_return co_await act(c.verb, id);
  }

  awaitable<Said> act(cmd::RackAction c) {
    const Result<std::vector<BrokerId>> nodes = racks_.nodes_in(c.rack);
    if (!nodes.ok()) co_return nodes.error();
    bool any = false;
    for (const BrokerId id : nodes.value()) {
      while (c.verb == BrokerVerb::start && cluster_->state(id) == BrokerState::shutting_down) co_await pause(kSoon);
      if (cluster_->can(c.verb, id) != WhyNot::possible) continue;
      if (const Status done = cluster_->act(c.verb, id); !done.ok()) co_return done.error();
      any = true;
    }
    if (any) co_return std::string();
    co_return refuse(Text::of(c.verb == BrokerVerb::start ? "rack.error.all_running"_msg : "rack.error.none_running"_msg, c.rack));
  }

  bool controllers_run() {
    return all_of(cluster_->controllers(), [&](BrokerId id) { return cluster_->state(id) == BrokerState::running; });
  }

  /// A fault may keep one that runs out of the cluster for ever.
  bool is_settled(BrokerId id, bool alive) {
    const BrokerState now = cluster_->state(id);
    if (now == BrokerState::running) return alive || racks_.has_link_fault();
    return now != BrokerState::starting && now != BrokerState::shutting_down && !alive;
  }

  /// Whether every replica that can be in the ISR is there. With a fault one may never be.
  bool is_in_step(const remote::Seen& seen) {
    if (racks_.has_link_fault()) return true;
    const auto runs = [&](BrokerId id) { return has(id) && cluster_->state(id) == BrokerState::running && cluster_->links().lag(id).us == 0; };
    return all_of(seen.topics, [&](const auto& topic) {
      return all_of(topic.second->partitions, [&](const remote::SeenPartition& p) {
        return p.leader.v < 0 || all_of(p.replicas, [&](BrokerId id) { return !runs(id) || contains(p.isr, id); });
      });
    });
  }

  /// Until each process that runs is in the cluster and has caught up, and nothing has changed for a while.
  awaitable<Said> settle(Duration limit, const remote::Seen& seen) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::microseconds(limit.us);
    remote::Seen before;
    for (Duration quiet; quiet < kSettled && std::chrono::steady_clock::now() < until; quiet = quiet + kSoon) {
      const bool same = seen.topics == before.topics && seen.brokers == before.brokers;
      // Of a broker that is down and has no replica the cluster tells nothing.
      const bool whole = all_of(cluster_->brokers(), [&](BrokerId id) { return is_settled(id, is_alive(seen, id)); });
      if (!same || !whole || !is_in_step(seen)) quiet = {};
      before = seen;
      co_await pause(kSoon);
    }
    co_return std::string();
  }

  awaitable<Said> bring_back() {
    racks_.heal_all(true);
    for (const BrokerId id : cluster_->controllers()) {
      (void)co_await act(BrokerVerb::resume, id);
      (void)co_await act(BrokerVerb::start, id);
    }
    for (const BrokerId id : cluster_->brokers()) {
      cluster_->links().set_lag(id, {});
      (void)do_to(BrokerVerb::resume, id);
    }
    for (const BrokerId id : cluster_->brokers()) (void)co_await act(BrokerVerb::start, id);
    co_return std::string();
  }

  Said link(NodeId from, NodeId to, const std::function<void(Fault&)>& change) {
    for (const NodeId n : {from, to})
      if (const Status there = known(n); !there.ok()) return there.error();
    if (from == to) return refuse("link.error.same_node"_msg);
    Fault fault = cluster_->links().fault({from, to});
    change(fault);
    cluster_->links().set({from, to}, fault);
    return std::string();
  }

  Said at_once(const Command& command, const remote::Seen& seen) {
    const auto in_range = [](Duration span) { return span.us >= 0 && span <= kFaultMost; };
    if (const auto* c = get_if<cmd::KillLeader>(&command)) return kill_leader(*c, seen);
    if (const auto* c = get_if<cmd::DropBelowMinIsr>(&command)) return drop(*c, seen);
    if (const auto* c = get_if<cmd::LagBroker>(&command)) {
      if (const Status there = known(node(c->broker)); !there.ok()) return there.error();
      if (!in_range(c->lag)) return refuse("fault.error.lag_range"_msg);
      cluster_->links().set_lag(c->broker, c->lag);
      return std::string();
    }
    if (const auto* c = get_if<cmd::LinkDelay>(&command))
      return in_range(c->delay) ? link(c->from, c->to, [&](Fault& f) { f.delay = c->delay; }) : Said(refuse("link.error.delay_range"_msg));
    if (const auto* c = get_if<cmd::LinkJitter>(&command))
      return in_range(c->jitter) ? link(c->from, c->to, [&](Fault& f) { f.jitter = c->jitter; }) : Said(refuse("link.error.jitter_range"_msg));
    if (const auto* c = get_if<cmd::LinkLoss>(&command))
      return c->fraction >= 0 && c->fraction <= 1 ? link(c->from, c->to, [&](Fault& f) { f.loss = c->fraction; }) : Said(refuse("link.error.loss_range"_msg));
    if (const auto* c = get_if<cmd::LinkCut>(&command)) return link(c->from, c->to, [](Fault& f) { f.cut = true; });
    if (const auto* c = get_if<cmd::Heal>(&command)) {
      if (c->link) return link(c->link->first, c->link->second, [](Fault& f) { f = {}; });
      racks_.heal_all(false);
      return std::string();
    }
    if (const auto* c = get_if<cmd::RackLink>(&command)) {
      for (const std::optional<NodeId>& end : {c->from.node, c->to.node})
        if (const Status there = end ? known(*end) : Done{}; !there.ok()) return there.error();
      const Status done = racks_.change_links(*c, now_);
      return done.ok() ? Said(std::string()) : Said(done.error());
    }
    if (const auto* c = get_if<cmd::ProducerStop>(&command)) return producers_->stop(c->name);
    if (const auto* c = get_if<cmd::ProducerSet>(&command)) return producers_->set(*c);
    if (const auto* c = get_if<cmd::ConsumerStop>(&command)) return consumers_->stop(*c);
    return refuse(refusal(command));
  }

  Result<remote::SeenPartition> find(const cmd::PartitionName& name, const remote::Seen& seen) const {
    if (const remote::SeenPartition* p = partition_in(seen, name.topic, name.partition)) return *p;
    const auto topic = seen.topics.find(name.topic);
    if (topic == seen.topics.end()) return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("Topic '{}' does not exist as expected", name.topic)};
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("topic.error.partition_out_of_range"_msg, name.topic, topic->second->partitions.size() - 1, name.partition)};
  }

  Said kill_leader(const cmd::KillLeader& c, const remote::Seen& seen) {
    const Result<remote::SeenPartition> p = find(c.partition, seen);
    if (!p.ok()) return p.error();
    if (p.value().leader.v < 0) return refuse(Text::of("partition.error.no_leader"_msg, c.partition.topic, c.partition.partition));
    if (const Status there = known(node(p.value().leader)); !there.ok()) return there.error();
    const Said killed = do_to(BrokerVerb::kill, p.value().leader);
    return killed.ok() ? Said(fmt::format("killed broker {}", p.value().leader.v)) : killed;
  }

  Said drop(const cmd::DropBelowMinIsr& c, const remote::Seen& seen) {
    const Result<remote::SeenPartition> p = find(c.partition, seen);
    if (!p.ok()) return p.error();
    const std::int32_t min_isr = min_isr_of(*seen.topics.at(c.partition.topic));
    if (min_isr <= 1) return refuse("isr.error.min_isr_is_one"_msg);
    const auto lives = [&](BrokerId id) { return has(id) && cluster_->can(BrokerVerb::kill, id) == WhyNot::possible; };
    const std::vector<BrokerId> victims = api::stopped_for_min_isr(p.value().isr, p.value().leader, min_isr, lives);
    if (victims.empty()) return refuse(Text::of("isr.error.already_under_min_isr"_msg, fmt::format("{}-{}", c.partition.topic, c.partition.partition), min_isr));
    for (const BrokerId id : victims)
      if (c.how == "kill" || !do_to(BrokerVerb::stop, id).ok()) (void)do_to(BrokerVerb::kill, id);
    return render("console.broker.action_done"_msg, {c.how == "kill" ? "killed" : "stopped", join(victims)});
  }

  struct Controlled {
    std::shared_ptr<const api::TopicView> from, view;
  };
  std::unique_ptr<LabCluster> cluster_;
  LabRacks racks_;
  Time now_;  // of the newest picture
  std::unique_ptr<Producers> producers_;
  std::unique_ptr<Consumers> consumers_;
  std::map<TopicIndex, Controlled> controlled_;
};

}  // namespace

attach::HostOptions host_options(std::unique_ptr<LabCluster> cluster) {
  attach::HostOptions out;
  out.watch.bootstrap = cluster->addresses();
  out.name = remote::shown(cluster->addresses().front());
  out.software = "Apache Kafka " + cluster->version();
  out.hands = std::make_shared<LabHands>(std::move(cluster));
  return out;
}

}  // namespace hw::lab
