// Brokers come, go and stop: what that does to partitions. In the age of ZooKeeper the controller hears of sessions there, and is asked by a broker
// that stops (KafkaController: onBrokerFailure, onBrokerStartup, doControlledShutdown).
#include "core/base/search.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/controller/controller_parts.h"
#include "core/cluster/settings/former_rules.h"

namespace hw::controller {

void alive_changed(World& world, BrokerRegistration& b) {
  MetadataOffset at = world.meta.append({MetadataRecord::Kind::broker, b.id.v});
  b.alive_versions.emplace_back(at, b.active());
  if (b.alive_versions.size() > 64) b.alive_versions.erase(b.alive_versions.begin(), b.alive_versions.begin() + 32);
}

// Takes `gone` out of every ISR and leadership (generateLeaderAndIsrUpdates).
void move_away(World& world, BrokerId gone, Because because, const Texts& args, const causes::Causes& cause, bool led_only) {
  const std::vector<BrokerId> alive = may_lead(world, gone);
  for (const Partition& p : world.meta.partitions()) {
    if (p.deleted || (p.now().leader != gone && (led_only || !contains(p.now().isr, gone)))) continue;
    change(world, world.meta.slot_of(p.tp), {.isr = all_except(p.now().isr, {gone}), .election = allowed_election(world, p.tp), .acceptable = alive},
           because, args, cause);
  }
}

std::optional<Time> session_end(const World& world, const BrokerRegistration& b) {
  const Time end = b.last_contact + world.config.session_timeout;
  for (const ZookeeperSession& session : world.zookeeper.sessions)
    if (session.broker == b.id) return session.alive ? std::optional(end) : std::nullopt;
  const bool outlasts_fencing = world.preset.has(Rule::session_outlasts_shutdown) && !world.preset.has(FormerRule::registration_within_session);
  const bool lasts = !b.fenced || (outlasts_fencing && b.has_session && world.now() < end);
  return b.registered && lasts ? std::optional(end) : std::nullopt;
}

std::optional<Time> previous_session_end(const World& world, const Broker& broker) {
  const BrokerRegistration& b = *world.meta.broker(broker.id);
  std::int64_t incarnation = b.incarnation;
  for (const ZookeeperSession& session : world.zookeeper.sessions)
    if (session.broker == b.id) incarnation = session.incarnation;
  return broker.state == ProcessState::starting && incarnation != broker.generation ? session_end(world, b) : std::nullopt;
}

bool leads_something(const World& world, BrokerId id) {
  return any_of(world.meta.partitions(), [id](const Partition& p) { return !p.deleted && p.now().leader == id; });
}

void begin_shutdown(World& world, BrokerRegistration& b) {
  b.shutting_down = true;
  alive_changed(world, b);
  b.shutdown_offset = world.meta.offset();
  move_away(world, b.id, Because("election.cause.controlled_shutdown"_msg, EventReason::controlled_shutdown), {std::to_string(b.id.v)}, causes::shutdown(world, *world.broker(b.id)));
}

void lose(World& world, const std::vector<Gone>& brokers) {
  for (const Gone& gone : brokers) {
    BrokerRegistration& b = *world.meta.broker(gone.broker);
    b.fenced = true;
    b.shutting_down = false;
  }
  // Each partition changes for its own leader's sake first, where several are gone.
  for (const Gone& gone : brokers) move_away(world, gone.broker, gone.because, gone.args, gone.cause, true);
  for (const Gone& gone : brokers) {
    move_away(world, gone.broker, gone.because, gone.args, gone.cause);
    alive_changed(world, *world.meta.broker(gone.broker));
  }
}

void welcome(World& world, const std::vector<ZookeeperSession>& sessions) {
  EventSeq newest{0};
  for (const ZookeeperSession& session : sessions) {
    BrokerRegistration& b = *world.meta.broker(session.broker);
    b.registered = true;
    b.fenced = b.shutting_down = false;
    b.incarnation = session.incarnation;
    b.epoch = session.epoch;
    alive_changed(world, b);
    newest = report(world, EventKind::broker_unfenced, EventTone::good, {b.id}, "zookeeper.broker_discovered"_msg, "zookeeper.broker_discovered.has_session"_msg,
                    {std::to_string(b.id.v)}, session.event);
  }
  if (!sessions.empty()) elect_leaderless(world, newest);
}

void on_controlled_shutdown(World& world, const msg::Message& m) {
  BrokerRegistration& b = *world.meta.broker(BrokerId{m.from.id});
  msg::ControlledShutdownAnswer reply;
  if (!b.registered || b.fenced) {
    reply.error = ErrorCode::BROKER_NOT_AVAILABLE;
    return answer(world, m, reply);
  }
  reply.led_nothing = !b.shutting_down && !leads_something(world, b.id) && !world.preset.has(FormerRule::shutdown_without_leaders);
  if (b.shutting_down) move_away(world, b.id, Because("election.cause.controlled_shutdown"_msg, EventReason::controlled_shutdown), {std::to_string(b.id.v)}, causes::shutdown(world, *world.broker(b.id)));
  else begin_shutdown(world, b);
  // A partition without another replica stays with it, and is not waited for.
  for (const Partition& p : world.meta.partitions()) reply.remaining += !p.deleted && p.now().leader == b.id && p.now().replicas.size() > 1;
  answer(world, m, reply);
}

}  // namespace hw::controller
