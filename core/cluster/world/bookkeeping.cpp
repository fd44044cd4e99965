#include "core/cluster/world/bookkeeping.h"
#include "core/base/search.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/client_records.h"

#include <algorithm>
#include <utility>

namespace hw::bookkeeping {
namespace {

// Who has a record that is lost: brokers with a log that still holds it, under the epoch it was written in, and who had it last.
std::vector<BrokerId> holders_of(const World& world, const Replica& r, const LostRun& run, BrokerId last) {
  std::vector<BrokerId> out;
  for (const Broker& b : world.brokers) {
    const Replica* copy = b.replica(r.slot);
    const bool has = copy != nullptr && copy->hosted && copy->log.start() <= run.first && run.first < copy->log.end() &&
        copy->log.epoch_at(run.first) == run.epoch;
    if (has || b.id == last) out.push_back(b.id);
  }
  return out;
}

// Offsets "3\u20139" of the runs of acks=0, or of the others; empty without any.
std::string span_of(const std::vector<LostRun>& runs, bool unconfirmed) {
  const LostRun *first = nullptr, *last = nullptr;
  for (const LostRun& run : runs) {
    if ((run.acks == 0) != unconfirmed) continue;
    if (first == nullptr) first = &run;
    last = &run;
  }
  return first == nullptr ? "" : std::to_string(first->first.v) + "\xE2\x80\x93" + std::to_string(last->first.v + last->count - 1);
}

/// Whose records were lost: what was sent with acks=0, or all else.
fact::Loss loss_of(const std::vector<LostRun>& runs, bool unconfirmed) {
  fact::Loss out{{}, !unconfirmed};
  for (const LostRun& run : runs)
    if ((run.acks == 0) == unconfirmed && !is_among(out.of, run.producer)) out.of.push_back(run.producer);
  return out;
}

void report_change(World& world, const Broker& leader, const Replica& r, const Ledger::Change& change, EventSeq why) {
  const auto tell = [&](EventKind kind, std::int64_t n, TextId title, TextId because, bool unconfirmed) {
    if (n == 0) return;
    Event e;
    e.kind = kind;
    e.tone = kind == EventKind::records_back ? EventTone::good : EventTone::loss;
    e.partition = r.tp;
    e.count = n;
    e.cause = why;
    e.title = title;
    e.because = because;
    e.args = {world.meta.name_of(r.tp), std::to_string(n), std::to_string(leader.id.v), {}};
    if (kind == EventKind::records_lost) {
      e.args.back() = span_of(change.runs, unconfirmed);
      fact::Loss loss = loss_of(change.runs, unconfirmed);
      e.client = loss.of.empty() ? change.runs.front().producer : loss.of.front();
      e.facts = std::move(loss);
    }
    report(world, std::move(e));
  };
  tell(EventKind::records_lost, change.lost, "records.lost.acknowledged"_msg,
       "records.lost.missing_on_leader"_msg, false);
  tell(EventKind::records_lost, change.lost_unconfirmed, "records.lost.acks_0"_msg,
       "records.lost.missing_on_leader"_msg, true);
  tell(EventKind::records_back, change.back, "records.recovered"_msg, "records.recovered.on_new_leader"_msg, false);
}

}  // namespace

void took_over(World& world, const Broker& broker, Replica& r) {
  Partition& p = world.meta.partition(r.slot);
  // A broker that hung may take over an epoch that is history already.
  if (r.epoch < p.last_leader_epoch) return;
  const BrokerId before = p.last_leader;
  const EventSeq cut = std::exchange(r.cut_event, EventSeq{0});
  p.last_leader = broker.id;
  p.last_leader_epoch = r.epoch;
  if (world.clients_still) return;  // the ledger is left out of that copy
  // Who leads again and lacks what it had lost it itself.
  const EventSeq why = before == broker.id && cut.v > 0 ? cut : causes::election_of(world, p, r.epoch);
  const Ledger::Change change = world.ledger.took_over(r.slot, r.tp, r.log, why);
  world.ledger.note_holders(change.runs.size(), [&](const LostRun& run) { return holders_of(world, r, run, before); });
  report_change(world, broker, r, change, why);
}

void appended(World& world, const Broker& broker, const Replica& r, const LogEntry& entry) {
  const Partition& p = world.meta.partition(r.slot);
  world.ledger.appended(r.slot, r.tp, entry, p.last_leader == broker.id && p.last_leader_epoch == r.epoch);
}

void dropped(World& world, const msg::Message& request) {
  const auto* produce = get_if<msg::Produce>(&request.body);
  if (produce == nullptr || produce->acks != 0) return;
  for (const msg::ProducePart& part : produce->parts) world.ledger.at_large(part.batch->id, false);
}

void acked(World& world, std::int64_t batch, const Acked& how, std::optional<std::int32_t> again) {
  LostRun* lost = world.ledger.acked(batch, how, again);
  if (!world.external.connections.empty()) client_records::acknowledged_real(world, batch);
  if (lost == nullptr || lost->first.v < 0 || how.by.v < 0) return;
  const Slot slot = world.meta.slot_of(lost->tp);
  const Partition& p = world.meta.partition(slot);
  lost->holders = {how.by};
  Event e;
  e.kind = EventKind::records_lost;
  e.tone = EventTone::loss;
  e.partition = lost->tp;
  e.client = lost->producer;
  e.broker = how.by;
  e.count = lost->count;
  causes::Causes elections = lost->election;
  elections.add(causes::new_leader(world, p, how.by));
  elections.write_to(e);
  e.title = "records.lost.acknowledged_by_old_leader"_msg;
  e.reason = EventReason::deposed_leader;
  e.because = "records.lost.missing_on_new_leader"_msg;
  e.args = {world.meta.name_of(lost->tp), std::to_string(how.by.v), std::to_string(lost->first.v), std::to_string(p.last_leader.v),
            std::to_string(p.last_leader_epoch.v)};
  report(world, std::move(e));
}

namespace {

// Records that count as written and that the replica lacks once its process starts anew.
std::int64_t missing_on_disk(const World& world, const Broker& broker, const Replica& r) {
  std::int64_t steps = INT64_MAX;
  const Offset all{INT64_MAX};
  if (broker.lose_on_start == 0) return world.ledger.missing_in(r.slot, r.log, all, steps);
  PartitionLog left = r.log;
  left.truncate_to(end_after_power_loss(world, broker, r));
  return world.ledger.missing_in(r.slot, left, all, steps);
}

}  // namespace

Offset end_after_power_loss(const World& world, const Broker& broker, const Replica& replica) {
  const Offset flushed = world.preset.has(FormerRule::no_flush) ? Offset{} : std::min(replica.flushed, replica.log.end());
  return std::max({replica.log.start(), flushed, replica.log.end() + -broker.lose_on_start});
}

std::vector<Doubt> in_doubt(const World& world, const Broker& broker) {
  std::vector<Doubt> out;
  if (broker.lose_on_start == 0) return out;
  for (const Replica& r : broker.replicas) {
    const std::int64_t taken = r.hosted ? missing_on_disk(world, broker, r) : 0;
    if (taken == 0) continue;
    const PartitionState& state = world.meta.partition(r.slot).now();
    std::int64_t anywhere = taken, eligible = taken;  // what the best of the other replicas lacks
    for (const Broker& other : world.brokers) {
      const Replica* copy = other.id == broker.id ? nullptr : other.replica(r.slot);
      if (copy == nullptr || !copy->hosted) continue;
      const std::int64_t lacks = missing_on_disk(world, other, *copy);
      anywhere = std::min(anywhere, lacks);
      if (contains(state.isr, other.id) || contains(state.elr, other.id)) eligible = std::min(eligible, lacks);
    }
    if (eligible > 0) out.push_back({r.tp, anywhere, eligible - anywhere});
  }
  return out;
}

}  // namespace hw::bookkeeping
