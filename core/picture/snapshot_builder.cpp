#include "core/picture/snapshot_builder.h"

#include <algorithm>

#include "core/cluster/controller/controller.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/top/client_experience.h"
#include "core/cluster/top/operations.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/members.h"
#include "core/picture/client_picture.h"
#include "core/picture/message_picture.h"
#include "core/picture/obstacle_picture.h"
#include "core/picture/real_client_picture.h"
#include "core/picture/records_picture.h"
#include "core/language/command_text.h"

namespace hw::api {
namespace {

template <class A, class B>
constexpr bool same(A a, B b) {
  return static_cast<int>(a) == static_cast<int>(b);
}
static_assert(same(BrokerState::starting, ProcessState::starting) && same(BrokerState::running, ProcessState::running) &&
              same(BrokerState::shutting_down, ProcessState::shutting_down) && same(BrokerState::stopped, ProcessState::stopped) &&
              same(BrokerState::killed, ProcessState::killed) && same(BrokerState::paused, ProcessState::paused));

std::size_t at(Slot slot) { return static_cast<std::size_t>(slot.v); }
std::size_t at(TopicIndex topic) { return static_cast<std::size_t>(topic.v); }

template <class View>
void fill_controls(View& view) {
  const BrokerState s = view.state;
  const bool gone = s == BrokerState::stopped || s == BrokerState::killed;
  const bool paused = s == BrokerState::paused;
  if (gone) view.can_stop = view.can_kill = view.can_pause = WhyNot::already_stopped;
  if (paused) {
    view.can_stop = WhyNot::paused_process;
    view.can_pause = WhyNot::already_paused;
  }
  if (s == BrokerState::shutting_down) view.can_stop = WhyNot::shutting_down;
  if (!paused) view.can_resume = WhyNot::not_paused;
  if (!gone && s != BrokerState::shutting_down) view.can_start = WhyNot::already_running;
}

std::vector<ControllerView> controller_pictures(const World& world) {
  std::vector<ControllerView> out;
  const ControllerNode* leads = controllers::deciding(world);
  const std::int64_t end = leads == nullptr ? 0 : leads->log.end;
  if (world.quorum.controllers.empty()) return out;
  const msg::QuorumLog& log = controllers::newest_log(world);
  const bool can_elect = quorum::can_elect(world), fixed = !world.preset.has(Rule::voters_change);
  for (const ControllerNode& c : world.quorum.controllers) {
    if (c.left) continue;
    ControllerView v;
    v.id = c.id;
    if (c.combined) v.inside = BrokerId{c.id};
    v.state = static_cast<BrokerState>(c.state);
    v.role = c.role == QuorumRole::leader ? ControllerRole::leader : c.role == QuorumRole::follower ? ControllerRole::follower : ControllerRole::undecided;
    v.epoch = c.epoch;
    v.log_end = c.log.end;
    v.high_watermark = c.high_watermark;
    v.behind = std::max<std::int64_t>(0, end - c.log.end);
    v.voter = controllers::votes(log, c.id);
    v.joins = c.joins;
    v.needed = v.voter && can_elect && !quorum::can_elect(world, {c.id});
    v.log_start = c.start;
    v.snapshot = c.snapshots.empty() ? 0 : c.snapshots.back().end;
    v.loading = c.loads > 0;
    v.disk_delay = c.disk_delay;
    v.rack = c.combined ? world.broker(v.inside)->rack : c.rack;
    v.reaches_majority = quorum::reaches_majority(world, c);
    if (!fixed) v.directory = controllers::directory_id(world, c.id).text();
    fill_controls(v);
    for (WhyNot* why : {&v.can_stop, &v.can_kill, &v.can_pause, &v.can_start}) {
      if (*why == WhyNot::already_running) *why = WhyNot::controller_runs;
      if (*why == WhyNot::already_stopped) *why = WhyNot::controller_down;
    }
    const WhyNot any = fixed ? WhyNot::fixed_voters : leads == nullptr ? WhyNot::nobody_decides : WhyNot::possible;
    const bool down = c.state == ProcessState::stopped || c.state == ProcessState::killed;
    v.can_join = any != WhyNot::possible ? any : v.voter ? WhyNot::is_voter : down ? WhyNot::controller_down : WhyNot::possible;
    v.can_remove = !v.voter ? (down && !c.combined ? WhyNot::possible : WhyNot::not_a_voter) : any != WhyNot::possible ? any : log.voters.size() == 1 ? WhyNot::last_voter : WhyNot::possible;
    out.push_back(v);
  }
  return out;
}

std::optional<ZookeeperView> zookeeper_picture(const World& world) {
  const Zookeeper& z = world.zookeeper;
  if (!z.exists) return std::nullopt;
  ZookeeperView v;
  v.runs = z.runs;
  v.controller = z.controller.v;
  v.epoch = z.epoch;
  for (const ZookeeperSession& s : z.sessions) {
    v.sessions += s.alive;
    if (s.broker == z.controller && s.hosted.ready != kNever) v.ready = s.hosted.ready;
  }
  (z.runs ? v.can_start : v.can_stop) = z.runs ? WhyNot::already_running : WhyNot::already_stopped;
  return v;
}

std::vector<LinkView> link_pictures(const World& world) {
  std::vector<LinkView> out;
  for (const auto& [key, fault] : world.links.faults()) {
    if (fault.healthy()) continue;
    const auto event = world.link_events.find(key);
    out.push_back({key.first, key.second, fault.delay, fault.jitter, fault.loss, fault.cut, event == world.link_events.end() ? EventSeq{0} : event->second});
    out.back().is_distance = !world.rack_links.rules.empty() && !causes::link_is_faulty(world, key.first, key.second);
    out.back().is_total_loss = world.links.is_total_loss(fault.loss);
  }
  return out;
}

void show_election_checks(const World& world, Snapshot& out) {
  // These timers run from the start of the cluster.
  const auto every = [&world](Duration interval) { return PeriodicCheck{interval, Time{} + interval * (world.now().us / interval.us + 1)}; };
  out.unclean_check = every(world.config.unclean_interval);
  if (!world.config.auto_rebalance) return;
  if (!world.zookeeper.exists) out.preferred_check = every(world.config.imbalance_check);
  for (const ZookeeperSession& host : world.zookeeper.sessions)
    if (host.broker == world.zookeeper.controller && host.hosted.rebalance != kNever) out.preferred_check = {world.config.imbalance_check, host.hosted.rebalance};
}

void show_operations(const World& world, Snapshot& out) {
  if (const auto& restart = world.operations.restart) {
    const auto begun = static_cast<std::int32_t>(restart->begun);
    out.rolling_restart = {std::max(0, begun - 1), static_cast<std::int32_t>(restart->order.size()),
                           begun > 0 ? restart->order[restart->begun - 1] : kNoBroker, restart->waits_for_isr, {}};
  }
  if (const auto& balance = world.operations.balance)
    out.balancing = {static_cast<std::int32_t>(operations::moved_partitions(world, *balance)), static_cast<std::int32_t>(balance->counted), kNoBroker, false, balance->throttle_bytes_per_s};
}

std::vector<LogDirView> log_dir_pictures(const Broker& broker) {
  std::vector<LogDirView> out;
  if (broker.disks.dirs.size() == 1 && broker.faults.disk_size.v == 0 && !broker.has_offline_dir()) return out;
  const std::vector<std::int64_t> used = log_dirs::used_bytes(broker);
  for (const LogDir& dir : broker.disks.dirs)
    out.push_back({dir.path, used[out.size()], broker.faults.disk_size.v, dir.replicas, dir.offline, dir.full});
  return out;
}

bool is_faulty(const ReplicaView& r) { return r.frozen || r.slow.us > 0; }

}  // namespace

void SnapshotBuilder::mark(Slot slot) {
  if (slot.v < 0) return;
  if (at(slot) >= partitions_.size()) partitions_.resize(at(slot) + 1);
  dirty_.insert(slot);
}

void SnapshotBuilder::mark_topic(TopicIndex topic) {
  if (topic.v < 0) return;
  if (at(topic) >= topics_.size()) topics_.resize(at(topic) + 1);
  dirty_topics_.insert(topic);
}

void SnapshotBuilder::mark_hosted(const World& world, BrokerId broker) {
  const auto& all = world.meta.partitions();
  for (std::size_t i = 0; i < all.size(); ++i)
    if (!all[i].deleted && contains(all[i].now().replicas, broker)) mark(Slot{static_cast<std::int32_t>(i)});
}

void SnapshotBuilder::read_metadata_log(const World& world) {
  for (; read_upto_ < world.meta.offset(); ++read_upto_.v) {
    const MetadataRecord& record = world.meta.record(read_upto_);
    const auto& topics = world.meta.topics();
    switch (record.kind) {
      case MetadataRecord::Kind::partition:
        mark(Slot{record.index});
        mark_topic(world.meta.partition(Slot{record.index}).tp.topic);
        break;
      case MetadataRecord::Kind::broker:
        break;  // its standing tells
      case MetadataRecord::Kind::topic:
      case MetadataRecord::Kind::config:
        // A setting of all brokers counts for every topic that has none of its own.
        for (std::size_t i = 0; i < topics.size(); ++i) {
          if (record.index >= 0 && static_cast<std::size_t>(record.index) != i) continue;
          mark_topic(TopicIndex{static_cast<std::int32_t>(i)});
          for (Slot slot : topics[i].slots) mark(slot);
        }
        break;
    }
  }
}

void SnapshotBuilder::read_standings(const World& world) {
  std::vector<Standing> now = standings_of(world);
  if (standings_.empty()) {
    standings_ = std::move(now);
    counts_.resize(standings_.size());
    return;
  }
  const std::vector<Standing> before = std::exchange(standings_, std::move(now));
  for (std::size_t i = 0; i < standings_.size(); ++i)
    if (i >= before.size() || standings_[i] != before[i]) mark_hosted(world, standings_[i].id);
  counts_.resize(standings_.size());
}

/// The fault of a link decides which followers lag.
void SnapshotBuilder::read_links(const World& world) {
  const std::vector<LinkView> before = std::exchange(links_, link_pictures(world));
  if (before == links_) return;
  std::set<BrokerId> ends;
  const auto add_missing = [&ends](const std::vector<LinkView>& links, const std::vector<LinkView>& others) {
    const auto ends_of = [](const LinkView& link) { return std::pair(link.from, link.to); };
    for (const LinkView& link : links) {
      const auto other = std::ranges::lower_bound(others, ends_of(link), {}, ends_of);
      if (link.from.kind == NodeKind::broker && (other == others.end() || *other != link)) ends.insert(BrokerId{link.from.id});
    }
  };
  add_missing(before, links_);
  add_missing(links_, before);
  for (const BrokerId id : ends) mark_hosted(world, id);
}

void SnapshotBuilder::read_detail(const World& world, const Detail& detail) {
  std::vector<TopicPartition> wanted = detail.partitions;
  std::sort(wanted.begin(), wanted.end());
  wanted.erase(std::unique(wanted.begin(), wanted.end()), wanted.end());
  if (wanted == detail_) return;
  const std::vector<TopicPartition> before = std::exchange(detail_, std::move(wanted));
  std::vector<TopicPartition> differing;
  std::set_symmetric_difference(before.begin(), before.end(), detail_.begin(), detail_.end(), std::back_inserter(differing));
  for (TopicPartition tp : differing) mark(world.meta.slot_of(tp));
}

void SnapshotBuilder::count(const World& world, const Kept& kept, std::int32_t sign) {
  const PartitionView& v = *kept.view;
  replicas_ += sign * static_cast<std::int32_t>(v.replicas.size());
  for (const ReplicaView& r : v.replicas)
    if (is_faulty(r)) faulty_replicas_ += sign;
  if (kept.internal) return;
  auto counts = [&](BrokerId id) -> Counts* {
    const std::int32_t place = world.place_of(id);
    return place < 0 ? nullptr : &counts_[static_cast<std::size_t>(place)];
  };
  if (Counts* c = counts(v.preferred)) c->preferred += sign;
  for (const ReplicaView& r : v.replicas) {
    Counts* c = counts(r.broker);
    if (c == nullptr) continue;
    c->replicas += sign;
    if (!r.in_isr) c->out_of_sync += sign;
  }
  Counts* leader = counts(v.leader);
  if (leader == nullptr) return;
  leader->leads += sign;
}

void SnapshotBuilder::refresh_partition(const World& world, Slot slot) {
  const Partition& p = world.meta.partition(slot);
  Kept& kept = partitions_[at(slot)];
  kept.refreshed_at = built_at_;
  pending_.update(world, slot);
  if (p.deleted) {
    if (kept.view != nullptr) count(world, kept, -1);
    kept = Kept{.refreshed_at = built_at_};
    return;
  }
  kept.internal = world.meta.topic(p.tp.topic).internal;
  kept.detail = all_detail_ || std::binary_search(detail_.begin(), detail_.end(), p.tp);
  PartitionPicture picture = picture_of(world, standings_, slot, kept.detail);
  if (pending_.show(world, slot, *picture.view) || picture.undecided) undecided_.push_back(slot);
  picture.view->version = kept.view == nullptr ? 0 : kept.view->version;
  if (kept.view != nullptr && *kept.view == *picture.view) return;
  picture.view->version = ++version_;
  if (kept.view != nullptr) count(world, kept, -1);
  kept.view = std::move(picture.view);
  kept.troubles = troubles_of(*kept.view);
  count(world, kept, +1);
  mark_topic(p.tp.topic);
}

void SnapshotBuilder::refresh_partitions(const World& world) {
  for (Slot slot : std::exchange(undecided_, {})) mark(slot);
  std::vector<Slot> work = dirty_.slots();
  dirty_.clear();
  std::sort(work.begin(), work.end());
  for (Slot slot : work) refresh_partition(world, slot);
  const bool small = replicas_ <= kAllDetailReplicas;
  if (small == all_detail_) return;
  // The cluster grew past the limit, or shrank below it: all that has records loses them, or the other way round.
  all_detail_ = small;
  for (std::size_t i = 0; i < partitions_.size(); ++i)
    if (partitions_[i].view != nullptr && partitions_[i].detail != small) mark(Slot{static_cast<std::int32_t>(i)});
  for (Slot slot : dirty_.slots()) refresh_partition(world, slot);
  dirty_.clear();
}

void SnapshotBuilder::refresh_topics(const World& world) {
  if (dirty_topics_.empty()) return;
  for (TopicIndex index : std::exchange(dirty_topics_, {})) {
    const Topic& topic = world.meta.topic(index);
    if (topic.deleted) {
      topics_[at(index)] = nullptr;
      continue;
    }
    auto view = std::make_shared<TopicView>();
    view->index = index;
    view->name = topic.name;
    view->topic_id = topic.id;
    view->internal = topic.internal;
    view->settings.assign(topic.config.overrides.begin(), topic.config.overrides.end());
    view->unclean_enabled = unclean_enabled(world, topic);
    view->partitions.reserve(topic.slots.size());
    for (Slot slot : topic.slots) view->partitions.push_back(partitions_[at(slot)].view);
    if (!view->partitions.empty()) {
      // The replicas that a running reassignment adds come on top of the factor.
      const PartitionView& first = *view->partitions.front();
      view->replication_factor = static_cast<std::int32_t>(first.replicas.size() - first.adding.size());
    }
    topics_[at(index)] = std::move(view);
  }
  topic_list_.clear();
  for (const auto& view : topics_)
    if (view != nullptr) topic_list_.push_back(view);
}

void SnapshotBuilder::refresh_brokers(const World& world, const WhatIfTable* what_if) {
  brokers_.resize(world.brokers.size());
  for (std::size_t i = 0; i < world.brokers.size(); ++i) {
    const Broker& b = world.brokers[i];
    BrokerView view;
    view.id = b.id;
    view.rack = b.rack;
    if (world.made_by)
      for (const auto& [name, id] : world.made_by->names)
        if (id == b.id && view.service.empty()) view.service = name;
    view.state = standings_[i].state;
    view.registration = standings_[i].registration;
    view.state_since = b.state_since;
    if (const BrokerRegistration* r = world.meta.broker(b.id)) view.last_heartbeat = r->last_contact;
    view.session_timeout = world.config.session_timeout;
    view.previous_session_ends = controller::previous_session_end(world, b);
    view.fetches_unregistered = view.previous_session_ends && std::ranges::count(b.replicas, Replica::Role::follower, &Replica::role) > 0;
    view.unclean_shutdown = b.had_unclean_shutdown();
    view.metadata_offset = b.applied.v;
    view.metadata_behind = b.working() ? world.meta.offset().v - b.applied.v : 0;
    for (const ZookeeperSession& s : world.zookeeper.sessions)
      if (s.broker == b.id) view.controls = s.hosted.epoch;
    static_cast<BrokerFaults&>(view) = b.faults;
    view.log_dirs = log_dir_pictures(b);
    const Counts& c = counts_[i];
    view.leads = c.leads;
    view.preferred = c.preferred;
    view.replicas = c.replicas;
    view.out_of_sync = c.out_of_sync;
    if (const auto failed = world.failed_produce.find(b.id); failed != world.failed_produce.end()) view.failed_produce = failed->second;
    view.if_died = died_of(what_if, b.id);
    fill_controls(view);
    if (auto own = world.meta.dynamic_brokers.find(b.id); own != world.meta.dynamic_brokers.end())
      view.settings.assign(own->second.begin(), own->second.end());
    if (brokers_[i] == nullptr || !(*brokers_[i] == view)) brokers_[i] = std::make_shared<const BrokerView>(std::move(view));
  }
}

WhyNot SnapshotBuilder::can_bring_back(const World& world) const {
  if (faulty_replicas_ > 0 || std::ranges::any_of(world.injections.rules, &InjectionRule::active)) return WhyNot::possible;
  for (const Broker& b : world.brokers) {
    if (!belongs(world, b)) continue;
    const bool down = !b.process_alive() || b.state == ProcessState::paused || b.state == ProcessState::shutting_down;
    if (down || b.faults.any() || b.has_offline_dir()) return WhyNot::possible;
  }
  for (const ControllerNode& c : world.quorum.controllers)
    if (!c.left && (c.state != ProcessState::running || c.disk_delay.us > 0)) return WhyNot::possible;
  if (world.zookeeper.exists && !world.zookeeper.runs) return WhyNot::possible;
  return causes::has_link_fault(world) ? WhyNot::possible : WhyNot::nothing_to_do;
}

std::size_t SnapshotBuilder::first_new_arrival(const World& world) {
  // The trace stays as it is, bounded: questions about a packet that just arrived are answered from it.
  std::size_t i = world.trace.size();
  while (i > 0 && world.trace[i - 1].message != last_arrival_) --i;
  if (!world.trace.empty()) last_arrival_ = world.trace.back().message;
  return i;
}

SnapshotBuilder SnapshotBuilder::exchange(SnapshotBuilder other) {
  other.number_ = number_;
  other.version_ = version_;
  return std::exchange(*this, std::move(other));
}

void SnapshotBuilder::forget() { exchange({}); }

void SnapshotBuilder::return_to(const World& earlier) {
  const history::Place place = history::place_of(earlier);
  const bool has_same_parts = partitions_.size() == earlier.meta.partitions().size() &&
                              topics_.size() == earlier.meta.topics().size() && standings_.size() == earlier.brokers.size();
  if (built_at_ <= place || !has_same_parts) return forget();
  // Every change since that place has led to a refresh, so the other views were already true then.
  for (std::size_t i = 0; i < partitions_.size(); ++i)
    if (partitions_[i].refreshed_at > place) mark(Slot{static_cast<std::int32_t>(i)});
  for (const Slot slot : pending_.forget()) mark(slot);
  for (const Topic& topic : earlier.meta.topics()) mark_topic(topic.index);
  read_upto_ = earlier.meta.offset();
  built_at_ = place;
  last_arrival_ = nullptr;
}

std::shared_ptr<Snapshot> SnapshotBuilder::build(World& world, const Detail& detail, const Pace& pace) {
  built_at_ = history::place_of(world);
  read_standings(world);
  read_links(world);
  read_metadata_log(world);
  for (const Slot slot : world.touched.slots()) mark(slot);
  world.touched.clear();
  read_detail(world, detail);
  refresh_partitions(world);
  refresh_topics(world);
  refresh_brokers(world, pace.what_if.get());

  auto out = std::make_shared<Snapshot>();
  out->number = ++number_;
  out->now = world.now();
  out->speed = out->tempo = pace.speed;
  out->achieved_speed = pace.achieved;
  out->paused = pace.paused;
  out->cluster = pace.cluster;
  out->listeners = pace.listeners;
  out->what_if = pace.what_if;
  out->preset = world.preset.name;
  out->rules = world.preset.release;
  out->seed = world.seed;
  out->elr = world.preset.has(Rule::elr);
  out->caps_min_isr = world.preset.has(Rule::min_isr_within_replicas);
  out->min_isr_holds_high_watermark = world.preset.has(Rule::holds_hw_below_min_isr);
  out->lag_time_max = world.config.lag_time_max;
  out->isr_check_interval = world.config.lag_time_max / (world.preset.has(Rule::isr_checked_twice) ? 2 : 1);
  out->lag_messages_max = world.preset.has(Rule::lag_by_messages) ? world.config.lag_messages_max : -1;
  for (std::size_t i = 0; i < brokers_.size(); ++i)
    if (belongs(world, world.brokers[i])) out->brokers.push_back(brokers_[i]);
  out->controllers = controller_pictures(world);
  out->controller = world.zookeeper.exists ? world.zookeeper.controller.v : world.quorum.active;
  out->failures_tolerated = quorum::failures_tolerated(world);
  out->zookeeper = zookeeper_picture(world);
  out->topics = topic_list_;
  // A run without ports is only looked back on, as in a report, which must name every producer.
  show_producers(world, pace.listeners.empty(), pace.fast_until, *out);
  pending_.show(world, out->producers);
  out->consumers = consumer_pictures(world);
  out->groups = group_pictures(world);
  out->tool_output = world.tool_output;
  out->experience = std::make_shared<const Experience>(client_experience::of(world));
  out->packets = packet_pictures(world, first_new_arrival(world), kPacketsMax, detail.records.partition);
  assign_packets_to_members(*out);
  out->links = links_;
  out->isolations = world.rack_links.isolations();
  show_operations(world, *out);
  show_election_checks(world, *out);
  for (const InjectionRule& rule : world.injections.rules)
    out->injections.push_back({rule.id, scenario::format_command(rule.command), rule.command.client.value_or(""), rule.hits, rule.active()});
  for (const auto& [tp, records] : world.ledger.lost_now()) out->lost.push_back({tp, records});
  ObstacleSample obstacles(world);
  for (const Kept& kept : partitions_)
    if (kept.troubles != 0 && !kept.internal) obstacles.add(*kept.view, kept.troubles);
  out->obstacles = obstacles.take(*out);
  out->election_losses = world.ledger.election_losses();
  out->records = records_picture(world, detail.records);
  out->can_bring_back = can_bring_back(world);
  out->events = world.first_event - 1 + static_cast<std::int64_t>(world.events.size());
  out->steps = world.steps;
  out->metadata_offset = world.meta.offset().v;
  return out;
}

}  // namespace hw::api
