// Making a cluster and running its events.
#include "core/cluster/top/cluster.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/api/settings.h"
#include "core/base/overloaded.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/apis/gate/external.h"
#include "core/cluster/apis/gate/injection.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/clients/consumer.h"
#include "core/cluster/clients/producer.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/operations.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/members.h"
#include "core/cluster/zookeeper/zookeeper.h"
#include "core/protocol/wire_types.h"

namespace hw {
namespace {

// A window shows at most some hundred packets a frame; older traces are worthless to it.
constexpr std::size_t kTraceMax = 800;
constexpr std::int32_t kControllersMax = 9;

Error bad(Text text) { return {ErrorCode::INVALID_CONFIG, std::move(text)}; }

Status check_shape(const cmd::CreateCluster& how) {
  if (how.ids.empty()) return bad("cluster.error.no_brokers"_msg);
  if (how.ids.size() > kBrokersMax) return bad(Text::of("broker.error.too_many"_msg, kBrokersMax));
  for (BrokerId id : how.ids) {
    if (id.v < 0) return bad(Text::of("broker.error.negative_id"_msg, id.v));
    if (std::count(how.ids.begin(), how.ids.end(), id) > 1) return bad(Text::of("cluster.error.duplicate_broker_id"_msg, id.v));
  }
  for (BrokerId id : how.down)
    if (!contains(how.ids, id) && !contains(how.voters, id)) return bad(Text::of("cluster.error.down_unknown_broker"_msg, id.v));
  for (BrokerId id : how.voters)
    if (std::count(how.voters.begin(), how.voters.end(), id) > 1) return bad(Text::of("cluster.error.duplicate_voter_id"_msg, id.v));
  const auto voters_down = count_if(how.voters, [&](BrokerId id) { return contains(how.down, id); });
  if (voters_down > 0 && voters_down * 2 >= std::ssize(how.voters)) return bad("cluster.error.majority_of_voters_down"_msg);
  if (how.racks.size() > how.ids.size())
    return bad(Text::of("cluster.error.too_many_racks"_msg, how.racks.size(), how.ids.size()));
  return Done{};
}

std::vector<std::int32_t> controller_ids(const cmd::CreateCluster& how) {
  std::vector<std::int32_t> out;
  for (const BrokerId id : how.voters) out.push_back(id.v);
  for (std::int32_t id = kFirstControllerId; !how.combined && out.size() < static_cast<std::size_t>(how.controllers); ++id)
    if (!contains(how.ids, BrokerId{id})) out.push_back(id);
  for (std::size_t i = 0; how.combined && i < static_cast<std::size_t>(how.controllers); ++i) out.push_back(how.ids[i].v);
  return out;
}

// The cluster begins at time 0 as one that has run for a while: every broker registered, unfenced and caught up.
void begin(World& world, const std::vector<BrokerId>& down) {
  for (std::size_t i = 0; i < world.brokers.size(); ++i) {
    Broker& b = world.brokers[i];
    BrokerRegistration r;
    r.id = b.id;
    r.rack = b.rack;
    r.registered = true;
    r.fenced = contains(down, b.id);
    r.has_session = !r.fenced;
    r.incarnation = b.generation = 1;
    MetadataOffset at = world.meta.append({MetadataRecord::Kind::broker, b.id.v});
    r.epoch = BrokerEpoch{at.v};
    r.alive_versions.emplace_back(at, !r.fenced);
    world.meta.brokers.push_back(std::move(r));
  }
  const auto count = static_cast<std::int64_t>(world.brokers.size());
  for (std::size_t i = 0; i < world.brokers.size(); ++i) {
    Broker& b = world.brokers[i];
    if (contains(down, b.id)) continue;  // stopped in good order
    b.registered = true;
    b.fenced = false;
    b.clean_shutdown = false;
    b.epoch = world.meta.brokers[i].epoch;
    b.applied = world.meta.offset();
    world.meta.brokers[i].reported = b.applied;
    b.state = ProcessState::running;
    const auto place = static_cast<std::int32_t>(i);
    const auto plan = [&](Duration after, timer::Task task) { schedule(world, after, timer::of_process(place, b.generation, task)); };
    // Brokers do not beat in step.
    plan(b.config.heartbeat_interval * (place + 1) / (count + 1), timer::Task::heartbeat);
    plan(replica::isr_check_interval(world, b), timer::Task::isr_check);
    plan(b.config.hw_checkpoint, timer::Task::hw_checkpoint);
    // No check precedes the initial delay. Unless the delay is set, a longer interval decides, as in the released sessions.
    const bool is_set = world.static_settings.contains("log.initial.task.delay.ms");
    const Duration first_check = is_set ? b.config.initial_task_delay : std::max(b.config.initial_task_delay, b.config.retention_check);
    plan(world.preset.has(FormerRule::early_retention_check) ? b.config.retention_check : first_check, timer::Task::retention);
    plan(b.config.producer_expiration_check, timer::Task::producer_expiry);
  }
  world.controller.published = world.meta.offset();
  world.controller.next_fence_check = world.now() + world.config.session_timeout;
  schedule_at(world, world.controller.next_fence_check, timer::fence_check());
  schedule(world, world.config.imbalance_check, timer::rebalance());
  schedule(world, world.config.unclean_interval, timer::unclean_check());
}

// A random UUID on a real cluster; here one that a seed gives again.
std::string cluster_id_of(std::uint64_t seed) {
  Random random{seed ^ 0x436c7573746572ull};
  protocol::Uuid id;
  for (std::uint8_t& byte : id.bytes) byte = static_cast<std::uint8_t>(random.below(256));
  id.bytes[6] = static_cast<std::uint8_t>((id.bytes[6] & 0x0f) | 0x40);
  id.bytes[8] = static_cast<std::uint8_t>((id.bytes[8] & 0x3f) | 0x80);
  return id.text();
}

/// A quorum commits the task to its log first.
void run_controller_task(World& world, msg::Decision::What task) {
  if (!world.quorum.controllers.empty()) quorum::propose(world, task);
  else if (zookeeper::can_decide(world)) controller::run_task(world, task);
}

void on_fence_check(World& world) {
  if (world.now() < world.controller.next_fence_check) return;
  world.controller.next_fence_check = kNever;
  if (world.zookeeper.exists) zookeeper::expire_sessions(world);
  else run_controller_task(world, msg::Decision::What::end_sessions);
}

void on_rebalance(World& world) {
  if (world.zookeeper.exists) return;  // Each hosted controller has its own timer.
  if (world.config.auto_rebalance) run_controller_task(world, msg::Decision::What::rebalance);
  schedule(world, world.config.imbalance_check, timer::rebalance());
}

void on_unclean_check(World& world) {
  run_controller_task(world, msg::Decision::What::elect_unclean);
  schedule(world, world.config.unclean_interval, timer::unclean_check());
}

/// Gives the message to its receiver. False means that it waits there, and keeps its place.
bool hand_over(World& world, msg::Message& m, MessagePlace place) {
  if (external::is_void(world, m)) return true;
  if (m.to.kind == NodeKind::broker) return broker::on_message(world, *world.broker(BrokerId{m.to.id}), m, place);
  if (m.to == kControllerNode) {
    controller::on_message(world, m);
  } else if (m.to.kind == NodeKind::controller || m.to.kind == NodeKind::zookeeper) {
    return world.zookeeper.exists ? zookeeper::on_message(world, m, place) : quorum::on_message(world, m, place);
  } else if (world.clients_still) {
    if (m.to.kind == NodeKind::producer) producer::hear_of_loss(world, m);
  } else if (m.to.kind == NodeKind::producer) {
    producer::on_message(world, m);
  } else if (m.to.kind == NodeKind::consumer) {
    consumer::on_message(world, m);
  } else if (m.to.kind == NodeKind::external) {
    external::on_message(world, m);
  }
  return true;
}

}  // namespace

Cluster::Cluster() = default;
Cluster::Cluster(const Cluster&) = default;
Cluster::Cluster(Cluster&&) noexcept = default;
Cluster& Cluster::operator=(const Cluster&) = default;
Cluster& Cluster::operator=(Cluster&&) noexcept = default;
Cluster::~Cluster() = default;

Result<Cluster> Cluster::create(const cmd::CreateCluster& how) {
  Status fine = check_shape(how);
  if (!fine) return fine.error();
  std::optional<Preset> preset = find_preset(how.preset);
  if (!preset) return bad(Text::of("cluster.error.unknown_preset"_msg, how.preset, fmt::join(preset_names(), ", ")));
  if (!how.rules.empty() && !is_among(kReleases, how.rules))
    return bad(Text::of("cluster.error.unknown_rules"_msg, how.rules, fmt::join(kReleases, ", ")));
  if (has_former_rules(how.rules)) {
    preset->release = how.rules;
    for (const FormerRuleRow& row : kFormerRules)
      preset->former.push_back(has_former_rule(how.rules, row) && !is_among(how.corrected, row.name));
  }
  const bool has_quorum = how.controllers > 0 || !how.voters.empty();
  if (has_quorum && !preset->has(Rule::kraft)) return bad(Text::of("cluster.error.controllers_need_kraft"_msg, preset->name));
  if (how.controllers < 0 || how.controllers + std::ssize(how.voters) > kControllersMax) return bad(Text::of("quorum.error.too_many_controllers"_msg, kControllersMax));
  if (how.combined && static_cast<std::size_t>(how.controllers) > how.ids.size()) return bad("cluster.error.combined_exceeds_brokers"_msg);
  if (how.combined && !how.down.empty()) return bad("cluster.error.down_with_combined"_msg);
  Cluster cluster;
  World& world = cluster.world_;
  world.preset = *preset;
  world.seed = how.seed;
  world.preset.tools = how.tools;
  world.made_by = std::make_shared<const cmd::CreateCluster>(how);
  world.random = Random{how.seed};
  world.config = defaults_of(*preset);
  for (const auto& [key, value] : how.settings) {
    if (key == setting::kElrVersion) {
      if (value != "0" && value != "1") return bad(Text::of("cluster.error.invalid_elr_version"_msg, value));
      if (value == "1" && !preset->has(Rule::knows_elr)) return bad(Text::of("cluster.error.elr_unsupported"_msg, preset->name));
      world.preset.set(Rule::elr, value == "1");
      continue;
    }
    if (key == setting::kKraftVersion) {
      if (value != "0" && value != "1") return bad(Text::of("cluster.error.invalid_kraft_version"_msg, value));
      if (value == "1" && !preset->has(Rule::voters_change)) return bad(Text::of("cluster.error.dynamic_quorum_unsupported"_msg, preset->name));
      world.preset.set(Rule::voters_change, value == "1");
      continue;
    }
    Status set = set_broker_config(world.config, world.preset, key, value);
    if (!set) return set.error();
  }
  world.static_settings = how.settings;
  world.external.cluster_id = cluster_id_of(how.seed);
  // ZooKeeper's clients say that they are there when a third of the session has passed.
  if (!preset->has(Rule::kraft)) world.config.heartbeat_interval = world.config.session_timeout / 3;
  if (world.config.heartbeat_interval >= world.config.session_timeout)
    return bad("cluster.error.heartbeat_not_below_session_timeout"_msg);
  world.links = sim::Links{world.config.link_delay, how.seed, world.preset.has(FormerRule::total_loss_delivers)};
  // ELR needs one min ISR for the whole cluster, so Kafka writes it down as a dynamic default (golden a-create-topic).
  if (world.preset.has(Rule::elr)) world.meta.dynamic_defaults[setting::kMinIsr] = std::to_string(world.config.min_isr);
  for (std::size_t i = 0; i < how.ids.size(); ++i) {
    Broker b;
    b.id = how.ids[i];
    if (!how.racks.empty()) b.rack = how.racks[i % how.racks.size()];
    b.config = world.config;
    world.brokers.push_back(std::move(b));
  }
  controller::refresh_defaults(world);
  begin(world, how.down);
  if (!world.preset.has(Rule::kraft)) zookeeper::begin(world);
  if (has_quorum) quorum::begin(world, controller_ids(how), how.controller_racks, how.down);
  return cluster;
}

bool Cluster::step() {
  if (world_.timers.empty()) return false;
  if (world_.next_stall_check < world_.timers.next_time()) client_waits::check_before(world_, world_.timers.next_time());
  const Timer timer = world_.timers.pop();
  if (!timer::is_fetchers(timer)) ++world_.steps;
  world_.cause = EventSeq{0};
  run(timer);
  if (!world_.quorum.controllers.empty()) quorum::follow_brokers(world_);
  if (world_.zookeeper.exists) {
    zookeeper::follow_brokers(world_);
    zookeeper::publish(world_);
  } else {
    controller::publish(world_);
  }
  if (checking_) check_touched(timer::is_fetchers(timer));
  return true;
}

bool Cluster::next_moment() {
  if (world_.timers.empty()) return false;
  advance_to(world_.timers.next_time());
  return true;
}

void Cluster::advance_to(Time when) {
  while (world_.timers.next_time() <= when) step();
  if (world_.next_stall_check < when) client_waits::check_before(world_, when);
  world_.timers.advance_to(when);
}

void Cluster::run(const Timer& due) {
  visit(Overloaded{
            [&](const timer::Delivery& t) { deliver(t.message); },
            [&](const timer::OfBroker& t) { broker::on_timer(world_, world_.brokers[static_cast<std::size_t>(t.broker)], due); },
            [&](const timer::ProducerTurn& t) {
              if (!world_.clients_still) producer::on_timer(world_, t.client);
            },
            [&](const timer::ConsumerTurn& t) {
              if (!world_.clients_still) consumer::on_timer(world_, t.client);
            },
            [&](const timer::ControllerTurn& t) { world_.zookeeper.exists ? zookeeper::on_timer(world_, t) : quorum::on_timer(world_, t); },
            [&](const timer::FenceCheck&) { on_fence_check(world_); },
            [&](const timer::Rebalance&) { on_rebalance(world_); },
            [&](const timer::UncleanCheck&) { on_unclean_check(world_); },
            [&](const timer::OperationCheck&) { operations::on_timer(world_); },
        },
        due);
}

void Cluster::deliver(MessagePlace place) {
  // The message leaves its place first: handling it sends others, and the table may grow.
  // One that somebody holds back comes later.
  if (const msg::Message& held = world_.message(place); held.arrives > world_.now())
    return deliver_at(world_, held, place, held.arrives);
  msg::Message m = std::exchange(world_.message(place), msg::Message{});
  // Of a follower's fetches those count that brought something; whether the others were played or known is nobody's concern.
  if (const auto* fetched = get_if<msg::FetchAnswer>(&m.body); fetched != nullptr && m.to.kind == NodeKind::broker && !fetched->parts.empty()) world_.steps += 2;
  const bool may_be_injected = m.is_answer && !world_.injections.requests.empty();
  if ((may_be_injected && !injection::on_response(world_, m, place)) || !hand_over(world_, m, place)) {
    world_.message(place) = std::move(m);
    return;
  }
  if (may_be_injected) world_.cause = EventSeq{0};  // The cause is part of the state, and must not outlast the delivery.
  world_.free_places.push_back(place);
  if (world_.trace_packets) {
    world_.trace.push_back({world_.now(), std::make_shared<const msg::Message>(std::move(m))});
    if (world_.trace.size() > kTraceMax) world_.trace.erase(world_.trace.begin(), world_.trace.begin() + kTraceMax / 2);
  }
}

void Cluster::draw_packets(bool on) {
  world_.trace_packets = on;
  if (!idle::is_allowed(world_)) idle::wake_all(world_);
}

void Cluster::check_after_every_event(bool on) {
  if (on && !checking_ && world_.producers.empty()) audit_.emplace();
  if (!on) audit_.reset();
  checking_ = on;
  world_.keep_told = audit_.has_value();
}

void Cluster::check_touched(bool after_fetch) {
  if (audit_) audit_->look(world_);
  std::optional<std::string> bad_news = invariants::check_causes(world_, memory_);
  if (!bad_news && !after_fetch) bad_news = invariants::check_quorum(world_, memory_);
  for (const Slot slot : world_.touched.slots()) {
    if (bad_news) break;
    const TopicPartition tp = world_.meta.partition(slot).tp;
    bad_news = invariants::check_partition(world_, tp, memory_);
    if (!bad_news) bad_news = invariants::check_shares(world_, tp, memory_);
  }
  world_.touched.clear();
  if (!bad_news) return;
  if (!keep_) HW_CHECK(!bad_news, *bad_news);
  if (!violation_) violation_ = bad_news;
}

std::optional<std::string> Cluster::find_violation() const {
  for (const Partition& p : world_.meta.partitions()) {
    if (auto found = invariants::check_partition(world_, p.tp)) return found;
    if (auto found = invariants::check_idempotence(world_, p.tp)) return found;
  }
  if (audit_)
    if (auto found = audit_->compare(world_)) return found;
  return invariants::check_groups(world_);
}

}  // namespace hw
