#include "core/picture/partition_picture.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/model/group_record.h"
#include "core/cluster/model/share_record.h"
#include "core/cluster/model/streams_state.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/cluster/world/throttles.h"
#include "core/cluster/top/follower_conditions.h"

namespace hw::api {
namespace {

constexpr std::int64_t kTailRecords = 24;
constexpr std::size_t kEpochsShown = 8;

const Standing* standing(const World& world, const std::vector<Standing>& standings, BrokerId id) {
  std::int32_t place = world.place_of(id);
  return place < 0 ? nullptr : &standings[static_cast<std::size_t>(place)];
}

bool may_lead(const World& world, const std::vector<Standing>& standings, BrokerId id) {
  const Standing* s = standing(world, standings, id);
  return s != nullptr && s->may_lead;
}

// --- records ------------------------------------------------------------------------------------------------------------

std::size_t task_count(const coordinator::Tasks& tasks) { return tasks.active.size() + tasks.standby.size() + tasks.warmup.size(); }

void describe_group_record(const GroupRecord& record, RecordCell& cell) {
  using Kind = GroupRecord::Kind;
  cell.key = record.group;
  if (record.kind == Kind::offset) cell.key = fmt::format("{} {}-{}", record.group, record.topic, record.partition);
  if (record.consumer != nullptr) cell.key = fmt::format("{} {}", record.group, record.consumer->id);
  if (record.tombstone) {
    cell.value = "deleted";
    return;
  }
  switch (record.kind) {
    case Kind::offset: cell.value = fmt::format("offset {}", record.offset.v); break;
    case Kind::group: cell.value = fmt::format("generation {}", record.generation); break;
    case Kind::consumer_epoch:
    case Kind::streams_epoch: cell.value = fmt::format("epoch {}", record.generation); break;
    case Kind::consumer_member: cell.value = fmt::format("member, {}", counted(record.consumer->topics.size(), "topic")); break;
    case Kind::target_epoch:
    case Kind::streams_target_epoch: cell.value = english("console.records.group.target_epoch"_msg, record.generation); break;
    case Kind::target: cell.value = english("console.records.group.target_assignment"_msg, record.consumer->assigned.size()); break;
    case Kind::share_partitions: cell.value = english("console.records.group.share_partitions_initialized"_msg, counted(record.consumer->assigned.size(), "partition")); break;
    case Kind::current: cell.value = english("console.records.group.current_assignment"_msg, record.consumer->epoch, record.consumer->assigned.size()); break;
    case Kind::streams_member: cell.value = "member"; break;
    case Kind::streams_topology: cell.value = fmt::format("topology, {}", counted(record.streams_group->topology->parts.size(), "part")); break;
    case Kind::streams_target: cell.value = english("console.records.group.target_assignment"_msg, counted(task_count(record.streams_member->target), "task")); break;
    case Kind::streams_current:
      cell.value = english("console.records.group.current_assignment"_msg, record.consumer->epoch, counted(task_count(record.streams_member->assigned), "task"));
      break;
  }
}

void describe_share_record(const ShareRecord& record, RecordCell& cell) {
  cell.key = fmt::format("{} {}", record.key.first, record.key.second.partition.v);
  const std::string start = record.kept.start.v < 0 ? std::string(wording_of("console.records.share.no_start_offset"_msg)) : fmt::format("start offset {}", record.kept.start.v);
  cell.value = record.kind == ShareRecord::Kind::tombstone ? "deleted"
               : record.kept.batches.empty()               ? start
                                                           : fmt::format("{}, {}", start, counted(record.kept.batches.size(), "change"));
}

}  // namespace

void add_cells(const LogEntry& entry, Offset from, const std::optional<BatchFate>& fate, std::vector<RecordCell>& out) {
  const RecordBatch& batch = *entry.batch;
  const std::span<const GroupRecord> of_group = group_records(batch);
  const std::int32_t first = from > entry.base ? static_cast<std::int32_t>(from - entry.base) : 0;
  const auto real = of_group.empty() ? wire::shown_records(batch, first) : std::vector<std::pair<std::string, std::string>>();
  for (std::int32_t i = first; i < batch.count; ++i) {
    RecordCell cell;
    cell.offset = entry.base + i;
    cell.epoch = entry.epoch;
    cell.producer = batch.origin;
    cell.acked = fate && fate->told == BatchFate::Told::acked;
    const auto n = static_cast<std::size_t>(i);
    cell.compacted = !batch.has(i);
    if (batch.is_gap() && batch.numbers.empty()) {
      cell.value = "compacted";
    } else if (const ShareRecord* of_share = share_record(batch)) {
      describe_share_record(*of_share, cell);
    } else if (n < of_group.size()) {
      describe_group_record(of_group[n], cell);
    } else if (n < batch.numbers.size() && batch.recipe != nullptr) {
      cell.key = batch.recipe->key_shown(batch.numbers[n]);
      cell.value = cell.compacted ? "compacted" : batch.recipe->value_shown(batch.numbers[n]);
      cell.tombstone = batch.recipe->is_tombstone(batch.numbers[n]);
      cell.is_typed = !batch.recipe->typed.empty();
    } else if (n < real.size()) {
      cell.key = real[n].first;
      cell.value = cell.compacted ? "compacted" : real[n].second;
    }
    out.push_back(std::move(cell));
  }
}

namespace {

std::vector<RecordCell> tail_of(const World& world, const PartitionLog& log, bool& undecided) {
  const Offset from{std::max(log.start().v, log.end().v - kTailRecords)};
  std::vector<RecordCell> out;
  if (from >= log.end()) return out;
  out.reserve(static_cast<std::size_t>(log.end() - from));
  log.for_each_from(from, [&](const LogEntry& entry) {
    const std::optional<BatchFate> fate = world.ledger.find(entry.batch->id);
    if (fate && fate->told == BatchFate::Told::in_flight) undecided = true;
    add_cells(entry, from, fate, out);
  });
  return out;
}

}  // namespace

// --- state --------------------------------------------------------------------------------------------------------------

void fill_trouble(PartitionView& view, std::int32_t effective_min_isr) {
  const auto in_sync = static_cast<std::int32_t>(view.isr.size());
  const auto wanted = view.replicas.size() - view.adding.size();
  // As kafka-topics has it (PartitionDescription): replicas that a reassignment adds are not missed yet.
  view.under_replicated = static_cast<std::size_t>(in_sync) < wanted;
  view.at_min_isr = in_sync == effective_min_isr;
  view.under_min_isr = in_sync < effective_min_isr;
  if (view.leader.v < 0)
    view.trouble = PartitionTrouble::offline;
  else if (view.under_min_isr)
    view.trouble = PartitionTrouble::under_min_isr;
  else if (view.under_replicated)
    view.trouble = PartitionTrouble::under_replicated;
  else if (view.at_min_isr && effective_min_isr > 1)
    view.trouble = PartitionTrouble::at_min_isr;
}

namespace {

void fill_controls(const World& world, const std::vector<Standing>& standings, PartitionView& view,
                   std::int32_t effective_min_isr) {
  if (view.leader == view.preferred)
    view.can_elect_preferred = WhyNot::is_preferred;
  else if (!may_lead(world, standings, view.preferred))
    view.can_elect_preferred = WhyNot::preferred_offline;
  else if (!contains(view.isr, view.preferred))
    view.can_elect_preferred = WhyNot::preferred_not_in_isr;

  const bool live = any_of(view.replicas,
                                [&](const ReplicaView& r) { return !r.dir_offline && may_lead(world, standings, r.broker); });
  if (view.leader.v >= 0)
    view.can_elect_unclean = WhyNot::has_leader;
  else if (!live)
    view.can_elect_unclean = WhyNot::no_live_replica;

  const Standing* leader = standing(world, standings, view.leader);
  const bool leader_gone = leader != nullptr && (leader->state == BrokerState::stopped || leader->state == BrokerState::killed);
  if (leader == nullptr)
    view.can_kill_leader = WhyNot::no_leader;
  else if (leader_gone)
    view.can_kill_leader = WhyNot::already_stopped;

  // Dead members that are not fenced yet will be out by themselves.
  std::int32_t living = 0;
  for (BrokerId b : view.isr) {
    const Standing* s = standing(world, standings, b);
    if (s != nullptr && s->state != BrokerState::stopped && s->state != BrokerState::killed) ++living;
  }
  if (effective_min_isr <= 1)
    view.can_drop_below_min_isr = WhyNot::min_isr_is_one;
  else if (view.under_min_isr || living < effective_min_isr)
    view.can_drop_below_min_isr = WhyNot::already_below;
}

/// When the leader appended the oldest of its last `behind` records.
std::optional<Time> appended_at(const PartitionLog& leader, std::int64_t behind) {
  const std::optional<LogEntry> entry = behind > 0 ? leader.find(Offset{leader.end().v - behind}) : std::nullopt;
  return !entry ? std::nullopt : std::optional(entry->appended);
}

ReplicaView replica_picture(const World& world, const std::vector<Standing>& standings, const PartitionState& s, BrokerId id,
                            Slot slot, const Broker* leading, const Replica* leader, bool detail, bool& undecided) {
  ReplicaView r;
  r.broker = id;
  r.leader = id == s.leader;
  const Standing* st = standing(world, standings, id);
  r.online = st != nullptr && st->online;
  r.fenced = st != nullptr && st->state == BrokerState::running && st->registration == Registration::fenced;
  r.in_isr = contains(s.isr, id);
  r.in_elr = contains(s.elr, id);
  r.adding = contains(s.adding, id);
  r.removing = contains(s.removing, id);
  const Broker* broker = world.broker(id);
  const Replica* replica = broker == nullptr ? nullptr : broker->replica(slot);
  if (broker != nullptr && !r.leader) r.replication = replication_in(world, *broker, replica, leading, leader);
  // It may begin to lag although nothing else changes.
  if (!r.leader && !r.replication.lagging && leading != nullptr && leading->working() && leader != nullptr)
    undecided = undecided || oldest_lacked_record(id, replica, *leader);
  if (replica == nullptr) {  // not made yet: its broker has not heard of the partition
    if (leader != nullptr && !r.leader) r.behind = leader->log.end() - leader->log.start();
    return r;
  }
  const PartitionLog& log = replica->log;
  r.dir_offline = broker->is_offline(*replica);
  r.online = r.online && !r.dir_offline;
  r.fenced = r.fenced && !r.dir_offline;
  r.stale_leader = r.fenced && !r.leader && replica->role == Replica::Role::leader;
  r.throttled = r.online && !r.in_isr && throttles::applies(world, replica->tp, id);
  r.frozen = replica->frozen;
  r.slow = replica->slow;
  r.log_start = log.start();
  r.size_bytes = log.size_bytes();
  r.leo = log.end();
  r.hw = log.high_watermark();
  r.last_epoch = log.last_epoch();
  if (leader != nullptr && !r.leader) {
    const Offset common = diverges_at(log, leader->log);
    r.behind = leader->log.end() - std::max(common, leader->log.start());
    // Without a leader, records past the last leader's log end may be the ones that it lost in a crash.
    if (common < log.end() && (s.leader.v >= 0 || common < leader->log.end())) r.divergent_from = common;
  }
  const auto& epochs = log.epochs();
  for (std::size_t i = epochs.size() > kEpochsShown ? epochs.size() - kEpochsShown : 0; i < epochs.size(); ++i)
    r.epochs.push_back(EpochStart{epochs[i].epoch, epochs[i].start});
  if (detail) r.tail = tail_of(world, log, undecided);
  return r;
}

}  // namespace

IfDiedNow died_of(const WhatIfTable* table, BrokerId broker) {
  IfDiedNow unknown;
  unknown.settled = false;
  if (table == nullptr) return unknown;
  for (const IfDiedRow& row : table->rows)
    if (row.broker == broker && row.known) {
      IfDiedNow now = row.as_set;
      now.partitions = {};
      return now;
    }
  return unknown;
}

std::vector<Standing> standings_of(const World& world) {
  std::vector<Standing> out(world.brokers.size());
  for (std::size_t i = 0; i < out.size(); ++i) {
    const Broker& b = world.brokers[i];
    Standing& s = out[i];
    s.id = b.id;
    s.state = static_cast<BrokerState>(b.state);
    const BrokerRegistration* r =
        i < world.meta.brokers.size() && world.meta.brokers[i].id == b.id ? &world.meta.brokers[i] : world.meta.broker(b.id);
    const bool unfenced = r != nullptr && r->registered && !r->fenced;
    if (unfenced)
      s.registration = r->shutting_down ? Registration::in_controlled_shutdown : Registration::unfenced;
    else if (r != nullptr && r->registered)
      s.registration = Registration::fenced;
    s.faults = b.faults;
    s.online = b.working() && unfenced;
    s.may_lead = s.online && !r->shutting_down && b.state != ProcessState::shutting_down;
  }
  return out;
}

PartitionPicture picture_of(const World& world, const std::vector<Standing>& standings, Slot slot, bool detail) {
  const Partition& p = world.meta.partition(slot);
  const PartitionState& s = p.now();
  const Topic& topic = world.meta.topic(p.tp.topic);
  PartitionPicture out{std::make_shared<PartitionView>()};
  PartitionView& view = *out.view;
  view.id = p.tp;
  view.name = world.meta.name_of(p.tp);
  view.leader = s.leader;
  view.preferred = s.replicas.empty() ? kNoBroker : s.replicas.front();
  view.leader_epoch = s.leader_epoch;
  view.partition_epoch = s.partition_epoch;
  view.isr = s.isr;
  view.elr = s.elr;
  view.last_known_elr = s.last_known_elr;
  view.adding = s.adding;
  view.removing = s.removing;
  view.min_isr = min_isr_of(world, topic);
  if (const Replica* led = world.replica(s.leader, slot); led != nullptr && led->log.high_watermark() < led->log.end()) {
    view.high_watermark_is_stale = replica::high_watermark_is_stale(world, *world.broker(s.leader), *led);
    // A follower outside the ISR stops counting as time passes.
    out.undecided = led->isr.size() <= led->remotes.size();
  }
  const Broker* lead = world.broker(s.leader);
  if (const Replica* r = world.replica(s.leader, slot); r != nullptr && r->log.last_stable_offset() < r->log.high_watermark()) view.last_stable = r->log.last_stable_offset();
  view.recovering = s.recovering;
  // Where nobody leads, who led last has what the others lack.
  const BrokerId last_leader = s.leader.v < 0 ? p.last_leader : s.leader;
  const Replica* leader = world.replica(last_leader, slot);
  if (leader != nullptr && leader->role == Replica::Role::none) {
    view.last_leader = last_leader;
    view.last_high_watermark = leader->hw_at_exit;
  }
  if (leader != nullptr) view.compacted = leader->log.compacted();
  // Nobody can be behind on the records that a power loss has erased from the leader's disk.
  const std::int64_t erased =
      leader == nullptr ? 0 : leader->log.end() - bookkeeping::end_after_power_loss(world, *world.broker(last_leader), *leader);
  view.replicas.reserve(s.replicas.size());
  for (BrokerId id : s.replicas) {
    ReplicaView& r = view.replicas.emplace_back(replica_picture(world, standings, s, id, slot, lead, leader, detail, out.undecided));
    if (leader != nullptr && r.behind > erased) r.behind_since = appended_at(leader->log, r.behind);
    r.behind = std::max<std::int64_t>(0, r.behind - erased);
    r.awaited_outside_isr = !r.in_isr && r.online && r.replication.lagging && lead != nullptr && leader != nullptr &&
                            replica::awaits_outside_isr(world, *lead, *leader, id);
  }
  const std::int32_t effective = effective_min_isr(world, topic, s.replicas.size());
  fill_trouble(view, effective);
  fill_controls(world, standings, view, effective);
  return out;
}

}  // namespace hw::api
