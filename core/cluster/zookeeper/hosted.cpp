// The part of a broker that is the controller: how it wins, reads the state, follows the sessions, and stops being it.
#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/zookeeper/zookeeper.h"
#include "core/cluster/zookeeper/zookeeper_parts.h"

namespace hw::zookeeper {
namespace {

// 100,000 partitions took 28 s, and 14 s with many requests at a time (the release notes of Kafka 1.1 and KAFKA-5642).
constexpr Duration kReadsAnyway = millis(200), kReadsPartition = micros(280), kReadsPartitionInParallel = micros(140);
constexpr Duration kRebalanceAfter = secs(5);  // KafkaController.onControllerFailover: auto-leader-rebalance-task

std::int64_t partitions_there(const World& world) {
  return count_if(world.meta.partitions(), [](const Partition& p) { return !p.deleted; });
}

Time next_due(const HostedController& h) { return std::min({h.ready, h.rebalance, h.tell_isr, h.retry}); }

/// What it does about brokers that came or went. `read`: it took over just now, and this is the event of that.
void follow_sessions(World& world, ZookeeperSession& host, EventSeq read) {
  std::vector<controller::Gone> gone;
  for (const ZookeeperSession& s : world.zookeeper.sessions) {
    const BrokerRegistration& r = *world.meta.broker(s.broker);
    if (!r.registered || r.fenced || (s.alive && s.epoch == r.epoch)) continue;
    controller::Gone one;
    one.broker = s.broker;
    one.because = "zookeeper.broker_down.no_session"_msg;
    one.args = {std::to_string(s.broker.v)};
    // If it has a new session already, the event of that session is not why the old one ended.
    one.cause = s.alive ? causes::last_outage(*world.broker(s.broker)) : s.event;
    if (one.cause.first().v == 0) one.cause = s.event;
    if (read.v > 0) {
      one.because = "zookeeper.broker_down.no_controller"_msg;
      one.args.push_back(shown(world.now() - (s.alive ? world.now() : s.ended)));
      one.cause = read;
    }
    gone.push_back(std::move(one));
  }
  controller::lose(world, gone);
  std::vector<ZookeeperSession> come;
  for (const ZookeeperSession& s : world.zookeeper.sessions) {
    const BrokerRegistration& r = *world.meta.broker(s.broker);
    if (s.alive && (!r.registered || r.fenced || r.epoch != s.epoch)) come.push_back(s);
  }
  controller::welcome(world, come);
  for (const ZookeeperSession& s : come) tell_from_the_beginning(world, host, s.broker);
}

void take_over(World& world, ZookeeperSession& host) {
  HostedController& h = host.hosted;
  h.ready = kNever;
  if (controllers::hosting(world) != &host) return;  // another has won since
  const EventSeq read = report(world, EventKind::controller, EventTone::good, {host.broker}, "zookeeper.controller_ready"_msg,
                               "zookeeper.controller_ready.pending_changes"_msg, {std::to_string(host.broker.v), std::to_string(partitions_there(world))}, world.zookeeper.event);
  world.zookeeper.event = read;
  world.zookeeper.unheard = MetadataOffset{-1};
  h.upto = MetadataOffset{0};
  begin_telling(world, host);
  controller::tell_what_was_unheard(world);
  CauseScope scope(world, read);
  follow_sessions(world, host, read);
  controller::elect_leaderless(world, read);
  h.rebalance = world.now() + kRebalanceAfter;
  wake_at(world, host, h.rebalance);
}

void on_won(World& world, ZookeeperSession& host, const msg::ClaimAnswer& a) {
  if (a.controller != host.broker.v || a.epoch <= host.hosted.epoch) return;
  const std::int64_t partitions = partitions_there(world);
  host.hosted = {};
  host.hosted.epoch = a.epoch;
  host.hosted.session = world.broker(host.broker)->epoch;
  host.hosted.ready = world.now() + kReadsAnyway + (world.preset.has(Rule::reads_state_in_parallel) ? kReadsPartitionInParallel : kReadsPartition) * partitions;
  wake_at(world, host, host.hosted.ready);
}

void resign(World& world, ZookeeperSession& host, TextId because) {
  report(world, EventKind::controller, EventTone::notice, {host.broker}, "zookeeper.controller_resigned"_msg, because,
         {std::to_string(host.broker.v), std::to_string(host.hosted.epoch)}, world.zookeeper.event);
  host.hosted = {};
}

/// One that has hung for long does so before it hears that it is the controller no more.
void look_for_preferred(World& world, const ZookeeperSession& host) {
  if (!world.config.auto_rebalance || !reaches_zookeeper(world, host.broker)) return;
  if (controllers::hosting(world) == &host) controller::rebalance(world);
  else if (!world.preset.has(Rule::old_controllers_are_fenced)) controller::rebalance_unheard(world, host.broker, host.hosted.upto);
}

/// False: it has to wait.
bool on_request(World& world, ZookeeperSession& host, msg::Message& m, MessagePlace place) {
  const Broker& b = *world.broker(host.broker);
  if (host.hosted.epoch < 0 || host.hosted.ready != kNever) {
    answer(world, m, msg::NotController{b.controller_epoch, b.controller == host.broker.v ? -1 : b.controller});
    return true;
  }
  if (!world.zookeeper.runs) {
    world.zookeeper.inbox.push_back(place);
    return false;
  }
  if (!reaches_zookeeper(world, host.broker)) {  // whatever it decides, it writes there first
    m.held = true;
    world.held.push_back(place);
    return false;
  }
  if (controllers::hosting(world) != &host) {
    resign(world, host, "zookeeper.controller_resigned.write_rejected"_msg);
    answer(world, m, msg::NotController{-1, -1});
    return true;
  }
  controller::on_message(world, m);
  return true;
}

}  // namespace

void wake_at(World& world, ZookeeperSession& host, Time when) {
  if (when == kNever || when >= host.hosted.wake) return;
  host.hosted.wake = std::max(when, world.now());
  schedule_at(world, when, timer::controller_turn(static_cast<std::int32_t>(&host - world.zookeeper.sessions.data())));
}

bool on_controller_message(World& world, msg::Message& m, MessagePlace place) {
  Broker* b = world.broker(broker_of(m.to));
  if (b == nullptr) return true;
  if (b->state == ProcessState::paused) {
    b->inbox.push_back(place);
    return false;
  }
  if (!b->process_alive() || !b->registered) {
    if (!m.is_answer && m.from != kZookeeperNode) answer(world, m, msg::Disconnected{});
    return true;
  }
  ZookeeperSession& host = session_of(world, b->id);
  if (const auto* w = get_if<msg::Watched>(&m.body)) {
    if (w->what == msg::Watched::What::no_controller) ask(world, m.to, kZookeeperNode, msg::ClaimController{});
    else if (controllers::hosting(world) == &host) follow_sessions(world, host, EventSeq{0});
  } else if (const auto* a = get_if<msg::ClaimAnswer>(&m.body)) {
    on_won(world, host, *a);
  } else if (m.is_answer) {
    on_decided_answer(world, host, m);
  } else {
    return on_request(world, host, m, place);
  }
  return true;
}

void on_timer(World& world, timer::ControllerTurn t) {
  ZookeeperSession& host = world.zookeeper.sessions[static_cast<std::size_t>(t.place)];
  HostedController& h = host.hosted;
  if (h.wake <= world.now()) h.wake = kNever;
  if (h.epoch < 0 || !acts(*world.broker(host.broker))) return;
  const auto is_due = [&](Time& when) { return when <= world.now() && (when = kNever, true); };
  if (h.ready <= world.now()) take_over(world, host);
  if (is_due(h.rebalance)) {
    look_for_preferred(world, host);
    h.rebalance = world.now() + world.config.imbalance_check;
  }
  if (is_due(h.tell_isr) && controllers::hosting(world) == &host) world.zookeeper.unheard = MetadataOffset{-1};
  if (is_due(h.retry))
    for (ToldBroker& told : h.brokers) tell_next(world, host, told);
  wake_at(world, host, next_due(h));
}

Status can_decide(const World& world) {
  if (!world.zookeeper.exists) return Done{};
  const auto refused = [](Text text) { return Error{ErrorCode::REQUEST_TIMED_OUT, text}; };
  if (!world.zookeeper.runs) return refused("zookeeper.error.stopped"_msg);
  const ZookeeperSession* host = controllers::hosting(world);
  if (host == nullptr || !acts(*world.broker(host->broker)) || !reaches_zookeeper(world, host->broker))
    return refused("zookeeper.error.no_controller_retry"_msg);
  return Done{};
}

bool can_elect(const World& world) {
  const auto& all = world.zookeeper.sessions;
  return world.zookeeper.exists && world.zookeeper.runs && any_of(all, [&](const ZookeeperSession& s) {
    const Broker& b = *world.broker(s.broker);
    return b.process_alive() ? b.state != ProcessState::paused && reaches_zookeeper(world, b.id) : s.alive;
  });
}

void follow_brokers(World& world) {
  for (ZookeeperSession& s : world.zookeeper.sessions) {
    if (s.hosted.epoch < 0) continue;
    const Broker& b = *world.broker(s.broker);
    if (!b.process_alive() || b.generation != s.incarnation) s.hosted = {};  // what it knew is gone with it
    else if (b.state != ProcessState::paused && b.epoch != s.hosted.session) resign(world, s, "zookeeper.controller_resigned.session_expired"_msg);
    else if (acts(b)) wake_at(world, s, next_due(s.hosted));
  }
}

}  // namespace hw::zookeeper
