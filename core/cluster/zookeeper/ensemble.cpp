// Sessions, the node /controller, and the ISRs that leaders write.
#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/zookeeper/zookeeper.h"
#include "core/cluster/zookeeper/zookeeper_parts.h"

namespace hw::zookeeper {
namespace {

constexpr Duration kIsrNotice = millis(2500);  // ReplicaManager's isr-change-propagation
constexpr std::uint64_t kNoticedWithin = 3000;  // us: who is told first that there is no controller is chance

void notify(World& world, BrokerId who, msg::Watched::What what) {
  const Duration extra = what == msg::Watched::What::no_controller ? micros(static_cast<std::int64_t>(world.zookeeper.random.below(kNoticedWithin))) : Duration{};
  send(world, kZookeeperNode, controller_node(who.v), 0, false, msg::Watched{what}, extra);
}

void sessions_changed(World& world) {
  if (world.zookeeper.controller.v >= 0) return notify(world, world.zookeeper.controller, msg::Watched::What::brokers);
  for (std::size_t i = 0; i < world.zookeeper.sessions.size(); ++i)
    if (world.zookeeper.sessions[i].alive) notify(world, world.zookeeper.sessions[i].broker, msg::Watched::What::no_controller);
}

void end_session(World& world, ZookeeperSession& s, bool expired) {
  const Broker& process = *world.broker(s.broker);
  s.alive = false;
  s.ended = world.now();
  const bool controlled = world.zookeeper.controller == s.broker;
  s.event = !expired ? process.state_event
                     : report(world, EventKind::broker_fenced, EventTone::trouble, {s.broker}, controlled ? "zookeeper.session_expired_controller"_msg : "zookeeper.session_expired"_msg,
                              "zookeeper.session_expired.no_heartbeat"_msg,
                              {std::to_string(s.broker.v), shown(world.now() - world.meta.broker(s.broker)->last_contact)}, causes::silence(world, process));
  if (controlled) {
    world.zookeeper.controller = kNoBroker;
    world.zookeeper.event = s.event;
  }
  sessions_changed(world);
}

void on_register(World& world, const msg::Message& m, const msg::RegisterBroker& r) {
  ZookeeperSession& s = session_of(world, BrokerId{m.from.id});
  msg::RegisterAnswer reply;
  if (s.alive && s.incarnation != r.incarnation) {
    // The node of its earlier life is still there. Kafka's process ends then, and whoever watches over it starts it again.
    reply.error = ErrorCode::DUPLICATE_BROKER_REGISTRATION;
    return answer(world, m, reply);
  }
  const bool fresh = !s.alive;
  if (fresh) {
    TextId because = s.incarnation == r.incarnation ? "zookeeper.broker_registered.new_session"_msg : r.clean_start ? "broker.registered.started"_msg : "broker.registered.unclean_restart"_msg;
    s.event = report(world, EventKind::broker_registered, EventTone::quiet, {s.broker}, "broker.registered"_msg, because, {std::to_string(s.broker.v)},
                     causes::return_of(world, *world.broker(s.broker)));
    s.alive = true;
    s.incarnation = r.incarnation;
    s.epoch = BrokerEpoch{++world.zookeeper.writes};
  }
  world.meta.broker(s.broker)->last_contact = world.now();
  reply.epoch = s.epoch;
  answer(world, m, reply);
  if (fresh && world.zookeeper.controller.v >= 0) notify(world, world.zookeeper.controller, msg::Watched::What::brokers);
  if (fresh && world.zookeeper.controller.v < 0) notify(world, s.broker, msg::Watched::What::no_controller);
}

void on_ping(World& world, const msg::Message& m, const msg::Heartbeat& h) {
  const ZookeeperSession& s = session_of(world, BrokerId{m.from.id});
  msg::HeartbeatAnswer reply;
  if (s.alive && s.epoch == h.epoch)
    world.meta.broker(s.broker)->last_contact = world.now();
  else
    reply.error = ErrorCode::STALE_BROKER_EPOCH;
  answer(world, m, reply);
  // This stands for the znode /log_dir_event_notification and the controller's request that follows (KIP-112).
  BrokerRegistration& registration = *world.meta.broker(s.broker);
  if (reply.error == ErrorCode::NONE && !controller::knows_offline_replicas(registration, h.offline_replicas) && can_decide(world))
    controller::set_offline_replicas(world, registration, h.offline_replicas);
}

void on_claim(World& world, const msg::Message& m) {
  Zookeeper& z = world.zookeeper;
  const ZookeeperSession& s = session_of(world, broker_of(m.from));
  if (z.controller.v < 0 && s.alive) {
    ++z.epoch;
    z.controller = s.broker;
    z.event = report(world, EventKind::controller, EventTone::notice, {s.broker}, "zookeeper.controller_elected"_msg,
                     Because("zookeeper.controller_elected.created_znode"_msg, EventReason::controller_elected), {std::to_string(s.broker.v), std::to_string(z.epoch)}, std::max(z.event, s.event));
  }
  answer(world, m, msg::ClaimAnswer{z.controller.v, z.epoch});
}

/// Written on the condition that nobody has written since (the partition epoch is the node's version). The controller takes no part in it.
void on_isr(World& world, const msg::Message& m) {
  Zookeeper& z = world.zookeeper;
  const MetadataOffset before = world.meta.offset();
  const Slot slot = world.meta.slot_of(get<msg::AlterPartition>(m.body).tp);
  // The controller waits for the ISR of a partition that is reassigned, in every age.
  const bool awaited = slot.v >= 0 && world.meta.partition(slot).now().is_reassigning();
  controller::on_message(world, m);
  if (world.meta.offset() == before || awaited) return;
  if (world.controller.published >= before || z.unheard == before) z.unheard = world.meta.offset();
  const ZookeeperSession* host = controllers::hosting(world);
  if (host == nullptr || !world.preset.has(Rule::isr_writes_are_heard)) return;
  ZookeeperSession& s = session_of(world, host->broker);
  if (s.hosted.tell_isr == kNever) s.hosted.tell_isr = world.now() + kIsrNotice;
  wake_at(world, s, s.hosted.tell_isr);
}

bool on_zookeeper_message(World& world, const msg::Message& m, MessagePlace place) {
  if (!world.zookeeper.runs) {
    world.zookeeper.inbox.push_back(place);  // its clients go on trying until it is there again
    return false;
  }
  if (const auto* r = get_if<msg::RegisterBroker>(&m.body)) on_register(world, m, *r);
  else if (const auto* h = get_if<msg::Heartbeat>(&m.body)) on_ping(world, m, *h);
  else if (holds_alternative<msg::ClaimController>(m.body)) on_claim(world, m);
  else if (holds_alternative<msg::AlterPartition>(m.body)) on_isr(world, m);
  else if (const auto* e = get_if<msg::EndSession>(&m.body)) {
    ZookeeperSession& s = session_of(world, BrokerId{m.from.id});
    if (s.alive && s.epoch == e->epoch) end_session(world, s, false);
  }
  controller::schedule_fence_check(world);
  return true;
}

}  // namespace

ZookeeperSession& session_of(World& world, BrokerId broker) {
  for (ZookeeperSession& s : world.zookeeper.sessions)
    if (s.broker == broker) return s;
  world.zookeeper.sessions.emplace_back().broker = broker;
  return world.zookeeper.sessions.back();
}

bool reaches_zookeeper(const World& world, BrokerId broker) {
  return world.zookeeper.runs && are_linked(world, node(broker), kZookeeperNode);
}

void begin(World& world) {
  Zookeeper& z = world.zookeeper;
  z.exists = true;
  z.random = Random{world.seed * 0xd1342543de82ef95ULL + 0x7a6f6fULL};
  z.writes = world.meta.offset().v;
  for (const Broker& b : world.brokers) {
    ZookeeperSession& s = z.sessions.emplace_back();
    s.broker = b.id;
    s.alive = b.process_alive();
    s.incarnation = b.generation;
    s.epoch = world.meta.broker(b.id)->epoch;
    if (s.alive && z.controller.v < 0) z.controller = b.id;
  }
  if (z.controller.v < 0) return;
  z.epoch = 1;
  ZookeeperSession& host = session_of(world, z.controller);
  host.hosted.epoch = z.epoch;
  host.hosted.session = host.epoch;
  host.hosted.upto = world.meta.offset();
  host.hosted.rebalance = world.now() + world.config.imbalance_check;
  wake_at(world, host, host.hosted.rebalance);
  begin_telling(world, host);
  for (ToldBroker& t : host.hosted.brokers) t.told = world.meta.offset();
  for (Broker& b : world.brokers) {
    b.controller = z.controller.v;
    b.controller_epoch = z.epoch;
  }
}

bool on_message(World& world, msg::Message& m, MessagePlace place) {
  return m.to == kZookeeperNode ? on_zookeeper_message(world, m, place) : on_controller_message(world, m, place);
}

void expire_sessions(World& world) {
  if (!world.zookeeper.runs) return;
  for (std::size_t i = 0; i < world.zookeeper.sessions.size(); ++i) {
    ZookeeperSession& s = world.zookeeper.sessions[i];
    if (s.alive && world.now() - world.meta.broker(s.broker)->last_contact >= world.config.session_timeout) end_session(world, s, true);
  }
  controller::schedule_fence_check(world);
}

Status act(World& world, bool start, const std::string& member) {
  Zookeeper& z = world.zookeeper;
  const auto refused = [](Text text) { return Error{ErrorCode::INVALID_REQUEST, text}; };
  if (!z.exists) return refused("zookeeper.error.not_in_cluster"_msg);
  std::vector<std::string> members;
  for (const cmd::Service& service : world.made_by->services)
    if (service.kind == cmd::Service::Kind::zookeeper) members.push_back(service.name);
  if (!member.empty() && !is_among(members, member)) return refused(Text::of("zookeeper.error.unknown_member"_msg, member));
  std::vector<std::string> changed = member.empty() ? members : std::vector{member};
  std::erase_if(changed, [&](const std::string& name) { return is_among(z.stopped_members, name) != start; });
  if (changed.empty() && !member.empty())
    return refused(Text::of(start ? "zookeeper.error.member_running"_msg : "zookeeper.error.member_stopped"_msg, member));
  if (changed.empty() && z.runs == start)
    return refused(start ? "zookeeper.error.already_running"_msg : "zookeeper.error.not_running"_msg);
  for (const std::string& name : changed) {
    if (start) std::erase(z.stopped_members, name);
    else z.stopped_members.push_back(name);
  }
  const bool has_quorum = members.empty() ? start : 2 * z.stopped_members.size() < members.size();
  const Texts args{fmt::format("{}", fmt::join(changed, ", ")), std::to_string(members.size() - z.stopped_members.size()),
                   std::to_string(members.size())};
  if (has_quorum == z.runs) {
    report(world, EventKind::controller, start ? EventTone::good : EventTone::notice, {},
           start ? "zookeeper.member_started"_msg : "zookeeper.member_stopped"_msg, "zookeeper.members_running"_msg, args);
    return Done{};
  }
  z.runs = start;
  if (!start) {
    z.event = report(world, EventKind::controller, EventTone::loss, {}, "zookeeper.stopped"_msg,
                     member.empty() ? "zookeeper.stopped.by_command"_msg : "zookeeper.members_running"_msg,
                     member.empty() ? Texts{} : args);
    return Done{};
  }
  z.event = report(world, EventKind::controller, EventTone::good, {}, "zookeeper.restarted"_msg, "zookeeper.restarted.state_kept"_msg, {});
  for (const ZookeeperSession& s : z.sessions)
    if (s.alive) world.meta.broker(s.broker)->last_contact = world.now();
  for (const MessagePlace at : std::exchange(z.inbox, {})) {
    msg::Message& m = world.message(at);
    const Broker* asked = world.broker(broker_of(m.from));
    if (asked == nullptr || !asked->process_alive()) {
      release_message(world, at);
      continue;
    }
    m.arrives = world.now();
    deliver_at(world, m, at, world.now());
  }
  controller::schedule_fence_check(world);
  return Done{};
}

}  // namespace hw::zookeeper
