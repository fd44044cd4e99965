// Roles of a replica, and the follower's truncation.
#include "core/cluster/replica/replica.h"

#include <algorithm>

#include "core/cluster/replica/fetcher.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/replica/replica_leader.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/ports.h"

namespace hw::replica {
namespace {

void take_role(Replica& r, Replica::Role role, const PartitionState& s) {
  r.role = role;
  r.leader = s.leader;
  r.epoch = s.leader_epoch;
  r.partition_epoch = s.partition_epoch;
  r.isr = s.isr;
}

void clear_role(Replica& r) {
  r.role = Replica::Role::none;
  r.leader = kNoBroker;
  r.epoch = kNoEpoch;
  r.partition_epoch = PartitionEpoch{-1};
}

/// Adds the followers that the leader does not know yet.
void add_remotes(const World& world, Replica& r, const PartitionState& s) {
  for (BrokerId id : s.replicas)
    if (id != s.leader && leader::remote_of(r, id) == nullptr) r.remotes.push_back({.broker = id, .end_changed = world.now()});
}

void become_leader(World& world, Broker& broker, Replica& r, const PartitionState& s) {
  fetcher::follow(world, broker, r.slot, r.leader, kNoBroker);
  std::vector<RemoteReplica> known;
  if (r.role == Replica::Role::leader && world.preset.has(Rule::reelected_knows_followers)) known = std::move(r.remotes);
  take_role(r, Replica::Role::leader, s);
  r.must_query_epoch = false;
  r.pending_isr.reset();
  r.recovering = s.recovering;
  r.log.begin_epoch(s.leader_epoch);
  r.epoch_start = r.log.end();
  r.remotes.clear();
  add_remotes(world, r, s);
  for (RemoteReplica& remote : r.remotes) {
    if (contains(s.isr, remote.broker)) remote.caught_up = world.now();
    if (const auto before = std::ranges::find(known, remote.broker, &RemoteReplica::broker); before != known.end()) {
      remote.end = before->end;
      remote.log_start = before->log_start;
      remote.leader_end_at_last_fetch = r.log.end();
      remote.last_fetch = remote.caught_up;
    }
  }
  bookkeeping::took_over(world, broker, r);
  ports::coordinate(world, broker, r.tp);
  leader::advance(world, broker, r);
}

// The same leader and epoch: ISR or replicas changed.
void update_leader(World& world, Broker& broker, Replica& r, const PartitionState& s) {
  if (s.partition_epoch < r.partition_epoch) return;
  // A later state settles what was proposed for the one before: granted it is in it, and later it is refused. The answer to an earlier proposal
  // may have told of this state already; then the controller has still to decide.
  if (s.partition_epoch > r.partition_epoch) r.pending_isr.reset();
  r.partition_epoch = s.partition_epoch;
  r.isr = s.isr;
  r.recovering = s.recovering;
  std::erase_if(r.remotes, [&](const RemoteReplica& x) { return !contains(s.replicas, x.broker); });
  add_remotes(world, r, s);
  leader::advance(world, broker, r);
}

void become_follower(World& world, Broker& broker, Replica& r, const PartitionState& s) {
  const bool new_epoch = s.leader_epoch != r.epoch || r.role != Replica::Role::follower;
  if (r.role == Replica::Role::leader) leader::resign(world, broker, r);
  const BrokerId before = r.leader;
  take_role(r, Replica::Role::follower, s);
  if (r.throttle_reported && contains(s.isr, broker.id)) r.throttle_reported = false;
  if (new_epoch && s.leader.v >= 0) {
    r.reached_leader_hw = false;
    r.not_before = world.now();
    if (!world.preset.has(Rule::truncates_by_epoch))
      truncate(world, broker, r, r.log.high_watermark(), "replica.truncated.to_high_watermark"_msg,
               {std::to_string(r.log.high_watermark().v)});
    r.must_query_epoch = world.preset.has(Rule::truncates_by_epoch) && !world.preset.has(Rule::truncates_on_fetch) &&
                         !r.log.epochs().empty();
  }
  // recorded-rules/fetching-in-controlled-shutdown.txt
  const bool stops_fetching = broker.state == ProcessState::shutting_down && !contains(s.isr, broker.id) && world.preset.has(Rule::kraft) &&
                              !world.preset.has(FormerRule::fetches_while_stopping);
  fetcher::follow(world, broker, r.slot, before, stops_fetching ? kNoBroker : s.leader);
}

void give_up_role(World& world, Broker& broker, Replica& r) {
  if (r.role == Replica::Role::leader) leader::resign(world, broker, r);
  fetcher::follow(world, broker, r.slot, r.leader, kNoBroker);
  clear_role(r);
}

void drop(World& world, Broker& broker, Replica& r) {
  give_up_role(world, broker, r);
  r.hosted = false;
  --broker.disks.dirs[r.dir].replicas;
  r.throttle_reported = false;
  r.log.reset_to(Offset{0});
  r.frozen = false;
  r.slow = Duration{};
}

Replica& host(World& world, Broker& broker, Slot slot) {
  Replica& r = expect(world, broker, slot);
  if (!r.hosted) log_dirs::place(world, broker, r);
  r.hosted = true;
  return r;
}

}  // namespace

Replica& expect(World& world, Broker& broker, Slot slot) {
  if (Replica* r = broker.replica(slot)) return *r;
  broker.replica_of_slot.set(slot, static_cast<std::int32_t>(broker.replicas.size()));
  Replica r;
  r.tp = world.meta.partition(slot).tp;
  r.slot = slot;
  r.hosted = false;
  broker.replicas.push_back(std::move(r));
  return broker.replicas.back();
}

void apply_state(World& world, Broker& broker, Slot slot) {
  if (const Replica* r = broker.replica(slot)) idle::wake_for(world, broker, *r);
  const PartitionState* s = world.meta.state_seen(slot, broker.applied);
  const Topic& topic = world.meta.topic(world.meta.partition(slot).tp.topic);
  if (s == nullptr || !world.meta.topic_seen(topic, broker.applied) || !contains(s->replicas, broker.id)) {
    if (Replica* r = broker.replica(slot); r != nullptr && r->hosted) {
      touch(world, r->tp);
      drop(world, broker, *r);
    }
    return;
  }
  Replica& r = host(world, broker, slot);
  touch(world, r.tp);
  if (broker.is_offline(r)) return;
  if (s->leader == broker.id && !broker.registered) {
    give_up_role(world, broker, r);  // It serves no requests yet.
  } else if (s->leader == broker.id) {
    if (r.role == Replica::Role::leader && r.epoch == s->leader_epoch)
      update_leader(world, broker, r, *s);
    else if (r.role != Replica::Role::leader || s->leader_epoch > r.epoch)
      become_leader(world, broker, r, *s);
  } else if (s->leader_epoch >= r.epoch) {
    become_follower(world, broker, r, *s);
  }
}

void stop_serving(World& world, Broker& broker, Replica& r) {
  give_up_role(world, broker, r);
  r.must_query_epoch = false;
  leader::wake_readers(world, broker, r);
  touch(world, r.tp);
}

void process_ended(World& world, Broker& broker, bool clean) {
  ports::coordinators_gone(world, broker);
  for (Replica& r : broker.replicas) {
    if (!r.hosted) continue;
    r.hw_at_exit = r.log.high_watermark();
    if (clean)
      r.hw_checkpoint = r.log.high_watermark();
    else
      r.log.set_high_watermark(std::min(r.hw_checkpoint, r.log.high_watermark()));
    clear_role(r);
    r.remotes.clear();
    r.isr.clear();
    r.pending_isr.reset();
    r.waiting.clear();
    r.readers.clear();
    r.must_query_epoch = false;
    r.not_before = Time{};
    touch(world, r.tp);
  }
  broker.compaction = kNever;
  broker.quotas.leader.samples.clear();
  broker.quotas.follower.samples.clear();
  broker.fetchers = {};
  broker.waiting_fetches.clear();
  broker.purgatory.clear();
  broker.topics_asked.clear();
}

void truncate(World& world, Broker& broker, Replica& r, Offset to, Because because, Texts args, EventSeq power_loss) {
  if (to >= r.log.end()) {
    r.log.truncate_to(to);
    return;
  }
  const Offset before = r.log.end();
  const std::int64_t removed = r.log.truncate_to(to);
  touch(world, r.tp);
  Event e;
  e.kind = EventKind::truncated;
  e.tone = EventTone::notice;
  e.broker = broker.id;
  e.partition = r.tp;
  e.count = removed;
  e.title = "replica.truncated"_msg;
  e.set_because(because);
  e.args = std::move(args);
  e.args.resize(3);
  for (const std::string& s : {std::to_string(broker.id.v), std::to_string(removed), world.meta.name_of(r.tp), std::to_string(before.v),
                               std::to_string(r.log.end().v)})
    e.args.push_back(s);
  e.facts = fact::Cut{before, r.log.end(), power_loss.v > 0};
  (power_loss.v > 0 ? power_loss : causes::truncation(world, world.meta.partition(r.slot), broker)).write_to(e);
  r.cut_event = report(world, std::move(e));
}

}  // namespace hw::replica
