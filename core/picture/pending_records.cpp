#include "core/picture/pending_records.h"

#include <algorithm>
#include <utility>

#include "core/api/client_views.h"
#include "core/base/search.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/bookkeeping.h"

namespace hw::api {
namespace {

/// Healthy followers fetch a record much sooner than this.
constexpr Duration kUsualReplication = millis(250);
/// With this much injected lag, a record's age would keep crossing kUsualReplication, and the counts would flicker.
constexpr Duration kLagThatCounts = millis(100);

const Replica* hosted_replica(const World& world, BrokerId id, Slot slot) {
  const Replica* replica = world.replica(id, slot);
  return replica != nullptr && replica->hosted ? replica : nullptr;
}

/// An offline partition's records are those of its last leader.
BrokerId newest_leader(const Partition& partition) {
  return partition.now().leader.v >= 0 ? partition.now().leader : partition.last_leader;
}

/// No other replica has the records of the leader's log from this offset on.
Offset replicated_until(const World& world, Slot slot, const PartitionLog& log) {
  const Partition& partition = world.meta.partition(slot);
  Offset until = log.start();
  for (const BrokerId id : partition.now().replicas) {
    if (until == log.end()) break;
    const Replica* other = id == newest_leader(partition) ? nullptr : hosted_replica(world, id, slot);
    if (other != nullptr) until = std::max(until, diverges_at(other->log, log));
  }
  return until;
}

/// A power loss has erased the leader's records from this offset on, and no replica that a clean election can choose has them.
Offset kept_until(const World& world, Slot slot, const Replica& leader) {
  const Partition& partition = world.meta.partition(slot);
  Offset until = bookkeeping::end_after_power_loss(world, *world.broker(newest_leader(partition)), leader);
  for (const BrokerId id : partition.now().replicas) {
    if (until == leader.log.end()) break;
    const Replica* other = hosted_replica(world, id, slot);
    if (other == nullptr || !(contains(partition.now().isr, id) || contains(partition.now().elr, id))) continue;
    const Offset disk_end = bookkeeping::end_after_power_loss(world, *world.broker(id), *other);
    until = std::max(until, std::min(diverges_at(other->log, leader.log), disk_end));
  }
  return until;
}

/// A new leader's high watermark can be behind the records that its predecessor has committed and acknowledged.
Offset committed_until(const World& world, const PartitionLog& log) {
  Offset until = std::max(log.high_watermark(), log.start());
  while (const std::optional<LogEntry> entry = until < log.end() ? log.find(until) : std::nullopt) {
    const std::optional<BatchFate> fate = world.ledger.find(entry->batch->id);
    if (!fate || fate->told != BatchFate::Told::acked || fate->acks != -1 || entry->base + fate->count <= until) break;
    until = entry->base + fate->count;
  }
  return until;
}

bool expects_fast_replication(const World& world, Slot slot) {
  const PartitionState& state = world.meta.partition(slot).now();
  const auto lags = [&](BrokerId id) { return id != state.leader && world.broker(id)->faults.lag >= kLagThatCounts; };
  return state.isr.size() > 1 && none_of(state.isr, lags) &&
         !obstacles::to_writes(world, obstacles::direct_route(world, slot), true).is_known();
}

std::int64_t unacknowledged_in_log(const World& world, const Producer& producer) {
  std::int64_t records = 0;
  for (const std::int32_t number : producer.active) {
    const ProducerPartition& queue = producer.partitions.at(number);
    for (const auto* batches : {&queue.flying, &queue.waiting})
      for (auto batch = batches->begin(); batch != batches->end() && batch->was_sent(); ++batch)
        if (world.ledger.find(batch->id)->copies > 0) records += batch->records();
  }
  return records;
}

}  // namespace

void AckedTail::count_from(Offset from, const PartitionLog& log, const Ledger& ledger) {
  if (from < from_ || log.end() < read_until_) *this = AckedTail();
  drop_before(from);
  std::erase_if(unanswered_, [&](const Batch& batch) { return add(batch, ledger); });
  log.for_each_from(std::max(read_until_, from), [&](const LogEntry& entry) {
    const Batch batch{entry.base, entry.batch->id};
    if (!add(batch, ledger)) unanswered_.push_back(batch);
  });
  read_until_ = log.end();
}

void AckedTail::drop_before(Offset from) {
  from_ = from;
  while (!runs_.empty() && runs_.begin()->first < from) {
    const auto [first, run] = *runs_.begin();
    runs_.erase(runs_.begin());
    const std::int64_t dropped = std::min(run.end, from) - first;
    counts_[run.producer] -= dropped;
    if (run.confirmed) confirmed_ -= dropped;
    if (run.end > from) runs_.emplace(from, run);
  }
}

bool AckedTail::add(const Batch& batch, const Ledger& ledger) {
  const std::optional<BatchFate> fate = ledger.find(batch.id);
  // A retry can write a batch twice. Only its newest copy counts.
  if (!fate || fate->base != batch.base) return true;
  const Offset first = std::max(batch.base, from_);
  const Offset end = batch.base + fate->count;
  if (end <= first) return true;
  if (!fate->taken_as_written()) return fate->told != BatchFate::Told::in_flight;
  counts_[fate->producer] += end - first;
  const bool confirmed = fate->told == BatchFate::Told::acked;
  if (confirmed) confirmed_ += end - first;
  Run* last = runs_.empty() ? nullptr : &runs_.rbegin()->second;
  if (last != nullptr && last->end == first && last->producer == fate->producer && last->confirmed == confirmed)
    last->end = end;
  else
    runs_.emplace(first, Run{end, fate->producer, confirmed});
  return true;
}

const AckedTail* PendingRecords::Range::overdue_records(const World& world, Slot slot) {
  return world.now() < overdue_at ? nullptr : records(world, slot);
}

const AckedTail* PendingRecords::Range::records(const World& world, Slot slot) {
  if (changed || acked.awaits_responses()) {
    const Replica* leader = hosted_replica(world, newest_leader(world.meta.partition(slot)), slot);
    if (leader == nullptr) return nullptr;
    acked.count_from(from, leader->log, world.ledger);
    changed = false;
  }
  return &acked;
}

void PendingRecords::update(const World& world, Slot slot) {
  const Partition& partition = world.meta.partition(slot);
  const bool counts = !partition.deleted && !world.meta.topic(partition.tp.topic).internal;
  const Replica* leader = counts ? hosted_replica(world, newest_leader(partition), slot) : nullptr;
  if (leader == nullptr) return void(partitions_.erase(slot));
  const PartitionLog& log = leader->log;
  const Offset replicated = replicated_until(world, slot, log);
  // A replica that does not lead may have an old high watermark, which does not tell what is committed.
  const bool leads = leader->role == Replica::Role::leader && world.broker(newest_leader(partition))->process_alive();
  const Offset committed = leads ? committed_until(world, log) : log.end();
  const Offset kept = kept_until(world, slot, *leader);
  if (std::min({replicated, committed, kept}) == log.end()) return void(partitions_.erase(slot));

  Exposed& exposed = partitions_[slot];
  if (exposed.epoch != partition.now().leader_epoch) exposed = {.epoch = partition.now().leader_epoch};
  const Duration grace = expects_fast_replication(world, slot) ? kUsualReplication : Duration{};
  const auto begin_at = [&](Range& range, Offset from) {
    const std::optional<LogEntry> oldest = from < log.end() ? log.find(from) : std::nullopt;
    range.from = from;
    range.overdue_at = !oldest ? kNever : oldest->appended + grace;
    range.changed = true;
  };
  begin_at(exposed.uncommitted, committed);
  begin_at(exposed.on_one_broker, replicated);
  begin_at(exposed.erased, kept);
}

std::vector<Slot> PendingRecords::forget() {
  std::vector<Slot> slots;
  for (const auto& [slot, exposed] : std::exchange(partitions_, {})) slots.push_back(slot);
  return slots;
}

bool PendingRecords::show(const World& world, Slot slot, PartitionView& view) {
  const auto exposed = partitions_.find(slot);
  const AckedTail* tail = exposed == partitions_.end() ? nullptr : exposed->second.on_one_broker.records(world, slot);
  view.acked_on_leader_only = tail == nullptr ? 0 : tail->confirmed();
  return tail != nullptr && tail->awaits_responses();
}

void PendingRecords::show(const World& world, std::vector<ProducerView>& producers) {
  if (producers.empty()) return;
  std::map<ProducerIndex, PendingRecordsView> views;
  const auto add = [&views](const AckedTail* tail, std::int64_t PendingRecordsView::*field) {
    if (tail == nullptr) return;
    for (const auto& [producer, count] : tail->counts())
      if (count > 0) views[producer].*field += count;
  };
  for (auto& [slot, exposed] : partitions_) {
    const AckedTail* uncommitted = exposed.uncommitted.overdue_records(world, slot);
    const AckedTail* on_one_broker = exposed.on_one_broker.overdue_records(world, slot);
    add(uncommitted, &PendingRecordsView::acked_uncommitted);
    add(on_one_broker, &PendingRecordsView::acked_on_one_broker);
    // All ranges end at the log end, so the longest one contains the others.
    Range* longest = std::min({&exposed.uncommitted, &exposed.on_one_broker, &exposed.erased}, [&world](Range* a, Range* b) {
      return std::pair(world.now() < a->overdue_at, a->from) < std::pair(world.now() < b->overdue_at, b->from);
    });
    add(longest->overdue_records(world, slot), &PendingRecordsView::acked_at_risk);
  }
  for (ProducerView& producer : producers) {
    if (producer.draining > 0 || (producer.waits_since && world.now() - *producer.waits_since > kUsualWait))
      views[producer.index].in_log = unacknowledged_in_log(world, world.producers[static_cast<std::size_t>(producer.index.v)]);
    if (const auto view = views.find(producer.index); view != views.end())
      producer.pending = std::make_shared<const PendingRecordsView>(view->second);
  }
}

}  // namespace hw::api
