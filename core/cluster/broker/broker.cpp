// A broker's life and its session with the controller.
#include "core/cluster/broker/broker.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/broker/broker_parts.h"
#include "core/cluster/broker/broker_requests.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/replica/cleaner.h"
#include "core/cluster/replica/delete_records.h"
#include "core/cluster/replica/fetcher.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/txn/transactions.h"
#include "core/cluster/world/bandwidth.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/ports.h"
#include "core/cluster/world/producer_requests.h"

namespace hw {

namespace broker {
namespace {

/// Of the process that runs now.
void plan(World& world, const Broker& b, Duration after, timer::Task task) {
  schedule(world, after, timer::of_process(world.place_of(b.id), b.generation, task));
}

TextId title_of(EventReason change) {
  switch (change) {
    case EventReason::starting: return "broker.starting"_msg;
    case EventReason::running: return "broker.up"_msg;
    case EventReason::paused: return "broker.paused"_msg;
    case EventReason::resumed: return "broker.resumed"_msg;
    case EventReason::shutting_down: return "broker.shutting_down"_msg;
    case EventReason::stopped: return "broker.stopped"_msg;
    case EventReason::halted: return "broker.halted"_msg;
    default: return "broker.killed"_msg;
  }
}

void set_state(World& world, Broker& b, ProcessState state, EventTone tone, EventReason change, TextId because,
               std::vector<std::string> more = {}) {
  b.state = state;
  b.state_since = world.now();
  Texts args{std::to_string(b.id.v)};
  args.insert(args.end(), more.begin(), more.end());
  b.state_event = report(world, EventKind::broker_state, tone, {b.id}, title_of(change), {because, change}, std::move(args));
  causes::note_state(world, b);
  for (const Replica& r : b.replicas)
    if (r.hosted) touch(world, r.tp);
}

void register_now(World& world, Broker& b) {
  b.heartbeat_sent = world.now();
  b.heartbeat_corr = ask(world, node(b.id), kControllerNode, msg::RegisterBroker{b.generation, b.clean_shutdown});
}

// A power loss takes what was not yet on the disk.
void lose_unflushed(World& world, Broker& b) {
  if (b.lose_on_start == 0) return;
  ++world.disk_losses;
  for (Replica& r : b.replicas)
    if (r.hosted && r.log.end() > r.log.start())
      replica::truncate(world, b, r, bookkeeping::end_after_power_loss(world, b, r), "log.truncated.power_loss"_msg,
                        {std::to_string(b.id.v)}, b.power_loss);
  b.lose_on_start = 0;
}

/// What a process that has just begun is told of all partitions.
void apply_all(World& world, Broker& b) {
  broker_settings::apply(world, b);
  for (std::size_t i = 0; i < world.meta.partitions().size(); ++i) replica::apply_state(world, b, Slot{static_cast<std::int32_t>(i)});
}

bool follows_before_registration(const World& world) {
  return world.preset.has(Rule::kraft) && !world.preset.has(FormerRule::no_fetch_before_registration);
}

void on_registered(World& world, Broker& b, const msg::RegisterAnswer& a) {
  b.heartbeat_corr = 0;
  // A process reads the metadata log and follows its leaders before it has registered. While its previous session is unfenced, it
  // can even rejoin an ISR (recorded-sequences/*/restart-after-kill.1.jsonl).
  if (a.error == ErrorCode::DUPLICATE_BROKER_REGISTRATION && !b.registered && follows_before_registration(world)) {
    b.applied = std::max(b.applied, a.metadata);
    apply_all(world, b);
  }
  if (a.error != ErrorCode::NONE) return;  // the heartbeat timer tries again
  idle::wake_all(world, b);                // its fetches tell of the new epoch
  const bool first = !b.registered;
  b.registered = true;
  b.fenced = true;
  b.epoch = a.epoch;
  if (first) {
    b.applied = std::max(b.applied, a.metadata);
    if (!world.zookeeper.exists) apply_all(world, b);
    cleaner::plan(world, b);
    plan(world, b, replica::isr_check_interval(world, b), timer::Task::isr_check);
    plan(world, b, b.config.hw_checkpoint, timer::Task::hw_checkpoint);
    plan(world, b, b.config.initial_task_delay, timer::Task::retention);
    plan(world, b, b.config.producer_expiration_check, timer::Task::producer_expiry);
  } else {
    apply_metadata(world, b, a.metadata);
  }
  heartbeat_now(world, b);
}

void is_up(World& world, Broker& b, TextId because) {
  CauseScope scope(world, b.state_event);
  b.clean_shutdown = false;  // from now on a kill leaves unflushed work behind
  set_state(world, b, ProcessState::running, EventTone::good, EventReason::running, because);
  fetcher::kick_all(world, b);
}

TextId stop_reason(const World& world, const Broker& b, bool led_nothing) {
  if (led_nothing) return "broker.stopped.led_nothing"_msg;
  // The response that says so is lost if the broker is cut off from the controller.
  if (const Event* begun = world.event(b.state_event); begun != nullptr && begun->because == "broker.shutting_down.no_leaders"_msg)
    return "broker.stopped.confirmed"_msg;
  const bool left_offline = any_of(world.meta.partitions(), [&b](const Partition& p) {
    return !p.deleted && p.last_leader == b.id && p.now().leader == kNoBroker;
  });
  return left_offline ? "broker.stopped.left_offline"_msg : "broker.stopped.leadership_moved"_msg;
}

void on_heartbeat_answer(World& world, Broker& b, const msg::HeartbeatAnswer& a) {
  b.heartbeat_corr = 0;
  if (a.error == ErrorCode::STALE_BROKER_EPOCH) {
    b.fenced = true;
    register_now(world, b);
    return;
  }
  b.disks.unreported_since.reset();  // A failure sends a heartbeat at once, so this one was sent after it.
  if (world.zookeeper.exists) return;
  b.fenced = a.fenced;
  apply_metadata(world, b, a.metadata);
  if (b.state == ProcessState::shutting_down && a.should_shutdown) {
    finish_stop(world, b, ProcessState::stopped, true, EventReason::stopped, stop_reason(world, b, a.led_nothing));
    return;
  }
  if (!a.fenced && b.state == ProcessState::starting) is_up(world, b, "broker.up.unfenced"_msg);
}

void on_controlled_shutdown_answer(World& world, Broker& b, const msg::ControlledShutdownAnswer& a) {
  if (b.state == ProcessState::shutting_down && a.error == ErrorCode::NONE && a.remaining == 0)
    finish_stop(world, b, ProcessState::stopped, true, EventReason::stopped, stop_reason(world, b, a.led_nothing));
}

/// The controller, a broker itself, tells what it has decided.
void on_decided(World& world, Broker& b, const msg::Message& m, const msg::Decided& d) {
  // Meant for its earlier life: that connection is gone, and since KIP-380 the request names the session that it is for.
  if ((b.state == ProcessState::starting && m.sent < b.state_since) || world.meta.broker(b.id)->epoch != b.epoch) return answer(world, m, msg::Disconnected{});
  // The same, for a request that a lossy link delayed until the broker had a new session: it predates that registration.
  const auto& registrations = world.meta.broker(b.id)->alive_versions;
  if (b.state == ProcessState::starting && !registrations.empty() && registrations.back().second && d.upto < registrations.back().first &&
      !world.preset.has(FormerRule::request_of_old_session))
    return answer(world, m, msg::Disconnected{});
  if (d.epoch < b.controller_epoch) {
    report(world, EventKind::controller, EventTone::notice, {b.id}, "broker.stale_controller_rejected"_msg, "broker.stale_controller_rejected.old_epoch"_msg,
           {std::to_string(b.id.v), std::to_string(d.controller), std::to_string(d.epoch), std::to_string(b.controller_epoch)}, world.zookeeper.event);
    return answer(world, m, msg::DecidedAnswer{ErrorCode::STALE_CONTROLLER_EPOCH});
  }
  b.fenced = false;
  if (b.state == ProcessState::starting) {
    b.applied = std::max(b.applied, d.upto);
    apply_all(world, b);
    is_up(world, b, "broker.up.partitions_received"_msg);
  } else {
    apply_metadata(world, b, d.upto);
  }
  controllers::learn(world, b, d.epoch, d.controller);
  answer(world, m, msg::DecidedAnswer{});
}

// The connections of a process that ends break: whoever waits for an answer of it is told.
void disconnect_all(World& world, Broker& b) {
  auto tell = [&](NodeId to, std::int64_t corr) { answer(world, node(b.id), to, corr, msg::Disconnected{}); };
  for (const auto& [id, wait] : b.waiting_fetches)
    if (wait.from.kind == NodeKind::broker) tell(wait.from, wait.corr);
  producer_requests::on_process_end(world, b.id);
  for (const auto& [to, corr] : client::outstanding(world.producers, b.id)) tell(to, corr);
  for (const auto& [to, corr] : client::outstanding(world.consumers, b.id)) tell(to, corr);
  for (const auto& [to, corr] : external::outstanding(world.external, b.id)) tell(to, corr);
  for (const auto& [to, corr] : txn::outstanding(world, b.id)) tell(to, corr);
  for (const auto& [to, corr] : share::outstanding(world, b.id)) tell(to, corr);
}

void refuse(World& world, const msg::Message& request) {
  bookkeeping::dropped(world, request);
  answer(world, request, msg::Disconnected{});
}

}  // namespace

void heartbeat_now(World& world, Broker& b) {
  // In ZooKeeper a session goes on, and nothing else; the controller is asked.
  if (b.state == ProcessState::shutting_down && world.zookeeper.exists) ask(world, node(b.id), kControllerNode, msg::ControlledShutdown{b.epoch});
  b.heartbeat_sent = world.now();
  b.heartbeat_corr = ask(world, node(b.id), kControllerNode, msg::Heartbeat{b.epoch, b.applied, b.state == ProcessState::shutting_down, log_dirs::offline_replicas(b)});
}

void on_heartbeat_timer(World& world, Broker& b) {
  if (b.disks.unreported_since && halts_for_log_dirs(world, b)) return;
  const bool waits = b.heartbeat_corr != 0 && world.now() - b.heartbeat_sent < b.config.session_timeout / 2;
  if (waits) return;
  if (b.registered)
    heartbeat_now(world, b);
  else
    register_now(world, b);
}

void on_started(World& world, Broker& b) {
  CauseScope scope(world, b.state_event);
  lose_unflushed(world, b);
  log_dirs::load(world, b);
  if (halts_for_log_dirs(world, b)) return;
  register_now(world, b);
  plan(world, b, b.config.heartbeat_interval, timer::Task::heartbeat);
}

void finish_stop(World& world, Broker& b, ProcessState state, bool clean, EventReason change, TextId because, std::vector<std::string> more) {
  idle::wake_all(world, b);
  bandwidth::on_process_end(world, b);
  disconnect_all(world, b);
  replica::process_ended(world, b, clean);
  for (const MessagePlace at : b.inbox) {
    // Taken out first: sending may move the table of messages.
    const msg::Message m = release_message(world, at);
    if (!m.is_answer) refuse(world, m);
  }
  b.inbox.clear();
  for (const msg::Message& m : std::exchange(b.blocked_produces, {})) bookkeeping::dropped(world, m);
  b.deferred.clear();
  if (clean && b.registered && world.zookeeper.exists) send(world, node(b.id), kZookeeperNode, 0, false, msg::EndSession{b.epoch});
  // The mark of a clean shutdown names the broker epoch (KIP-966): who never got one cannot wipe out the kill before.
  b.clean_shutdown = clean && (b.registered || b.clean_shutdown);
  ++b.generation;
  b.registered = false;
  b.fenced = true;
  b.heartbeat_corr = 0;
  b.purgatory_watched = false;
  b.forwards.clear();
  controllers::forget(b);
  b.sessions = FetchSessions{};
  b.deletes.clear();
  b.logger_levels.clear();
  b.disks.unreported_since.reset();
  set_state(world, b, state, clean ? EventTone::notice : EventTone::loss, change, because, std::move(more));
  if (!std::exchange(b.start_again, false) || !clean) return;
  CauseScope scope(world, b.state_event);
  start(world, b);
}

namespace {

Error nothing(const Broker& b, TextId text) { return {ErrorCode::INVALID_REQUEST, Text::of(text, b.id.v)}; }

Status stop(World& world, Broker& b) {
  if (!b.process_alive()) return nothing(b, "broker.error.not_running"_msg);
  if (b.state == ProcessState::paused) return nothing(b, "broker.error.stop_while_paused"_msg);
  if (b.state == ProcessState::shutting_down) return nothing(b, "broker.error.already_shutting_down"_msg);
  if (!b.registered || !b.config.controlled_shutdown || b.state == ProcessState::starting) {
    finish_stop(world, b, ProcessState::stopped, true, EventReason::stopped, "broker.stopped.no_controlled_shutdown"_msg);
    return Done{};
  }
  const bool has_leaders = controller::leads_something(world, b.id) || world.preset.has(FormerRule::shutdown_without_leaders);
  set_state(world, b, ProcessState::shutting_down, EventTone::notice, EventReason::shutting_down,
            has_leaders ? "broker.shutting_down.controlled"_msg : "broker.shutting_down.no_leaders"_msg);
  heartbeat_now(world, b);
  // A broker whose controller cannot be reached does not wait for ever.
  const bool waits_long = world.preset.has(Rule::kraft) && !world.preset.has(FormerRule::short_shutdown_limit);
  plan(world, b, waits_long ? secs(300) : secs(30), timer::Task::shutdown_limit);
  return Done{};
}

Status kill(World& world, Broker& b, std::int64_t lose) {
  if (!b.process_alive()) return nothing(b, "broker.error.not_running"_msg);
  b.lose_on_start = std::max(b.lose_on_start, lose);  // it may not have come so far since the last one
  if (lose == 0) {
    finish_stop(world, b, ProcessState::killed, false, EventReason::killed, "broker.killed.sigkill"_msg);
    return Done{};
  }
  std::int64_t gone = 0, doubtful = 0;
  std::string where;
  for (const bookkeeping::Doubt& doubt : bookkeeping::in_doubt(world, b)) {
    gone += doubt.gone;
    doubtful += doubt.doubtful;
    where += fmt::format("{}{} ({})", where.empty() ? "" : ", ", world.meta.name_of(doubt.tp), doubt.gone + doubt.doubtful);
  }
  TextId because = "broker.killed.power_loss"_msg;
  if (gone > 0) because = "broker.killed.power_loss_records_lost"_msg;
  if (doubtful > 0) because = "broker.killed.power_loss_records_at_risk"_msg;
  if (doubtful > 0 && gone > 0) because = "broker.killed.power_loss_records_lost_and_at_risk"_msg;
  finish_stop(world, b, ProcessState::killed, false, EventReason::power_loss, because, {std::to_string(gone), std::to_string(doubtful), std::move(where)});
  b.power_loss = b.state_event;
  return Done{};
}

Status pause(World& world, Broker& b) {
  if (!b.process_alive()) return nothing(b, "broker.error.not_running"_msg);
  if (b.state == ProcessState::paused) return nothing(b, "broker.error.already_paused"_msg);
  idle::wake_all(world, b);
  b.paused_from = b.state;
  set_state(world, b, ProcessState::paused, EventTone::trouble, EventReason::paused, "broker.paused.sigstop"_msg);
  return Done{};
}

Status resume(World& world, Broker& b) {
  if (b.state != ProcessState::paused) return nothing(b, "broker.error.not_paused"_msg);
  set_state(world, b, b.paused_from, EventTone::good, EventReason::resumed, "broker.resumed.sigcont"_msg);
  // It must fetch the metadata log again, and serves its clients meanwhile. Kafka 4.4.0 took 120 to 230 ms (tests/data/recorded-clients).
  if (!world.zookeeper.exists && !world.preset.has(FormerRule::metadata_at_resume)) b.hears_controller_at = world.now() + millis(120);
  for (const Timer& timer : std::exchange(b.deferred, {})) schedule(world, Duration{}, timer);
  for (const MessagePlace at : std::exchange(b.inbox, {})) schedule(world, Duration{}, timer::late_delivery(at, world.place_of(b.id)));
  return Done{};
}

}  // namespace

void start(World& world, Broker& b) {
  ++b.generation;
  b.is_container_removed = false;
  b.registered = false;
  b.fenced = true;
  b.disk_free = world.now();
  const bool replaced = std::exchange(b.disks.replaced, false);
  CauseScope scope(world, replaced ? causes::log_dirs(b) : world.cause);
  b.state = ProcessState::starting;
  const bool waits = world.meta.broker(b.id)->fenced && controller::previous_session_end(world, b).value_or(Time{}) > world.now() + b.config.startup;
  set_state(world, b, ProcessState::starting, EventTone::notice, EventReason::starting,
            replaced ? "broker.starting.empty_disk"_msg : b.has_offline_dir() ? "broker.starting.offline_log_dir"_msg :
            b.generation == 1 ? "broker.starting.new"_msg : !b.clean_shutdown ? "broker.starting.unclean_shutdown"_msg :
            waits && !world.zookeeper.exists ? "broker.starting.previous_session"_msg : "broker.starting.log_intact"_msg);
  plan(world, b, b.config.startup, timer::Task::start);
}

Status act(World& world, Broker& b, cmd::BrokerVerb verb, std::int64_t lose) {
  switch (verb) {
    case cmd::BrokerVerb::stop:
      return stop(world, b);
    case cmd::BrokerVerb::kill:
      return kill(world, b, lose);
    case cmd::BrokerVerb::pause:
      return pause(world, b);
    case cmd::BrokerVerb::resume:
      return resume(world, b);
    case cmd::BrokerVerb::start:
      if (b.state == ProcessState::shutting_down) {  // as a service manager restarts it
        b.start_again = true;
        return Done{};
      }
      if (b.process_alive()) return nothing(b, b.state == ProcessState::paused ? "broker.error.start_while_paused"_msg : "broker.error.already_running"_msg);
      start(world, b);
      return Done{};
  }
  return Done{};
}

void apply_metadata(World& world, Broker& b, MetadataOffset upto) {
  if (upto <= b.applied) return;
  const std::shared_ptr<const MetadataChanges> changes = world.meta.changes(b.applied, upto);
  b.applied = upto;
  const auto own = std::equal_range(changes->replicas.begin(), changes->replicas.end(), std::pair(b.id, Slot{}), [](const auto& x, const auto& y) { return x.first < y.first; });
  // A replica is large, so growing the list step by step for a large new topic would move each one several times.
  if (const auto count = static_cast<std::size_t>(own.second - own.first); count > 2 * b.replicas.size()) b.replicas.reserve(b.replicas.size() + count);
  for (auto it = own.first; it != own.second; ++it) {
    // With ZooKeeper a broker that stops is told to leave the replicas that it follows with alone (StopReplica), not to follow anew.
    Replica* r = world.zookeeper.exists && b.state == ProcessState::shutting_down ? b.replica(it->second) : nullptr;
    if (r == nullptr || r->role != Replica::Role::follower) replica::apply_state(world, b, it->second);
    else if (!world.preset.has(FormerRule::fetches_while_stopping)) fetcher::follow(world, b, r->slot, r->leader, kNoBroker);
  }
  const std::set<std::int32_t>& configured = changes->configured;
  if (!configured.empty()) {
    broker_settings::apply(world, b);
    for (const Replica& r : b.replicas)
      if (r.role == Replica::Role::leader && (configured.contains(-1) || configured.contains(r.tp.topic.v))) replica::min_isr_changed(world, r.slot);
  }
  for (TopicIndex topic : changes->gone) coordinator::on_topic_deleted(world, b, topic);
  if (!b.deletes.empty()) replica::check_deletes(world, b);
  if (own.first != own.second || !configured.empty()) cleaner::plan(world, b);
}

namespace {

void dispatch(World& world, Broker& b, const msg::Message& m) {
  if (holds_alternative<msg::Disconnected>(m.body)) {
    fetcher::on_disconnected(world, b, m);
    txn::on_message(world, b, m);
    share::on_message(world, b, m);
    return;
  }
  if (const auto* a = get_if<msg::FetchAnswer>(&m.body)) return fetcher::on_answer(world, b, m, *a);
  if (const auto* f = get_if<msg::Fetch>(&m.body)) return replica::on_fetch(world, b, m, *f);
  if (const auto* p = get_if<msg::Produce>(&m.body)) return replica::on_produce(world, b, m, *p);
  if (const auto* u = get_if<msg::MetadataUpdate>(&m.body)) {
    if (b.registered) apply_metadata(world, b, std::max(u->upto, controller::told_at(world, m.sent)));
    controllers::learn(world, b, u->epoch, u->controller);
    return;
  }
  if (const auto* a = get_if<msg::RegisterAnswer>(&m.body)) {
    if (m.corr == b.heartbeat_corr) on_registered(world, b, *a);
    return;
  }
  if (const auto* a = get_if<msg::HeartbeatAnswer>(&m.body)) {
    if (m.corr == b.heartbeat_corr) on_heartbeat_answer(world, b, *a);
    return;
  }
  if (const auto* d = get_if<msg::Decided>(&m.body)) return on_decided(world, b, m, *d);
  if (const auto* a = get_if<msg::ControlledShutdownAnswer>(&m.body)) return on_controlled_shutdown_answer(world, b, *a);
  if (const auto* a = get_if<msg::AlterPartitionAnswer>(&m.body)) return replica::on_alter_answer(world, b, m, *a);
  if (const auto* q = get_if<msg::EpochQuery>(&m.body)) return replica::on_epoch_query(world, b, m, *q);
  if (const auto* a = get_if<msg::EpochAnswer>(&m.body)) return fetcher::on_epoch_answer(world, b, m, *a);
  if (holds_alternative<msg::WireRequest>(m.body)) return ports::on_request(world, b, m);
  if (holds_alternative<msg::WireAnswer>(m.body)) return ports::on_forwarded(world, b, m);
  if (holds_alternative<msg::WriteMarkers>(m.body) || holds_alternative<msg::MarkersAnswer>(m.body) ||
      holds_alternative<msg::AddToTransaction>(m.body) || holds_alternative<msg::AddedToTransaction>(m.body))
    return txn::on_message(world, b, m);
  if (holds_alternative<msg::ShareFetch>(m.body) || holds_alternative<share::Ask>(m.body) || holds_alternative<share::Told>(m.body) ||
      holds_alternative<msg::ProduceAnswer>(m.body))
    return share::on_message(world, b, m);
  requests::on_client_request(world, b, m);
}

bool waits_for_disk(const World& world, Broker& b, msg::Message& m) {
  if (b.faults.disk_delay.us == 0 || m.disk_waited) return false;
  const auto* real = get_if<msg::WireRequest>(&m.body);
  const bool produces = holds_alternative<msg::Produce>(m.body) || (real != nullptr && real->request->api == protocol::ApiKey::produce);
  const auto* fetched = get_if<msg::FetchAnswer>(&m.body);
  const bool replicates = fetched != nullptr && any_of(fetched->parts, [](const msg::FetchedPart& part) { return !part.entries.empty(); });
  if (!produces && !replicates) return false;
  m.disk_waited = true;
  b.disk_free = std::max(b.disk_free, world.now()) + b.faults.disk_delay;
  return true;
}

}  // namespace

bool on_message(World& world, Broker& b, msg::Message& m, MessagePlace at) {
  if (b.state == ProcessState::paused) {
    b.inbox.push_back(at);
    return false;
  }
  const bool from_controller = m.from.kind == NodeKind::controller || m.from == kZookeeperNode;
  if (from_controller && world.now() < b.hears_controller_at) {
    deliver_at(world, m, at, b.hears_controller_at);
    return false;
  }
  const bool decided = holds_alternative<msg::Decided>(m.body);
  const bool fetched = m.is_answer && m.corr < 0 && follows_before_registration(world);
  if (!b.process_alive() || (!b.registered && !fetched && (!from_controller || decided))) {
    // Connection refused. Answers to a process that is gone vanish.
    if (!m.is_answer && (!from_controller || decided)) refuse(world, m);
    return true;
  }
  if (m.is_answer && m.from.kind == NodeKind::controller && controllers::may_change(world) && controllers::asks_another(world, b, m)) return true;
  if (producer_requests::must_wait(world, m, at)) return false;
  if (waits_for_disk(world, b, m)) {
    deliver_at(world, m, at, b.disk_free);
    return false;
  }
  if (!world.injections.rules.empty())
    if (const RequestFate fate = ports::inject(world, b, m, at); fate != RequestFate::handle) return fate == RequestFate::answered;
  const EventSeq asked = causes::request(world, m);
  CauseScope scope(world, asked.v > 0 || b.state == ProcessState::running ? asked : b.state_event);
  dispatch(world, b, m);
  if (!b.blocked_produces.empty()) replica::retry_blocked_produces(world, b);
  return true;
}

}  // namespace broker
}  // namespace hw
