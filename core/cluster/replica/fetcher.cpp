// The follower's side: one fetch at a time to each leader, for all partitions it leads (AbstractFetcherThread, ReplicaFetcherThread).
#include "core/cluster/replica/fetcher.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/overloaded.h"
#include "core/base/search.h"
#include "core/cluster/replica/cleaner.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/replica/replica_leader.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/throttles.h"

namespace hw::fetcher {
namespace {

void wake_at(World& world, Broker& broker, Fetcher& f, Time when) {
  if (f.wake <= when && f.wake > world.now()) return;
  f.wake = when;
  schedule_at(world, when, timer::fetcher_wake(world.place_of(broker.id), f.leader));
}

void query_epoch(World& world, Broker& broker, Replica& r) {
  ask(world, node(broker.id), node(r.leader), msg::EpochQuery{r.tp, r.epoch, r.log.newest_epoch()});
  r.not_before = world.now() + broker.config.fetch_backoff;  // asked again if no answer comes
}

// Where to cut, given where the leader's log ends for an epoch (KIP-101, KIP-279).
Offset common_end(const Replica& r, EpochEnd leader_end) {
  if (leader_end.end.v < 0) return r.log.high_watermark();
  EpochEnd mine = r.log.end_of_epoch(leader_end.epoch);
  if (mine.end.v < 0) return std::min(leader_end.end, r.log.end());
  return std::min(mine.end, leader_end.end);
}

void cut(World& world, Broker& broker, Replica& r, EpochEnd leader_end) {
  // Before KIP-279 the leader's word was taken as it came, though it may never have known the epoch.
  const bool as_told = leader_end.end.v >= 0 && !world.preset.has(Rule::epoch_end_names_epoch);
  replica::truncate(world, broker, r, as_told ? std::min(leader_end.end, r.log.end()) : common_end(r, leader_end), "replica.truncated.epoch_end_offset"_msg,
                    {std::to_string(r.leader.v), std::to_string(leader_end.epoch.v), std::to_string(leader_end.end.v)});
}

void out_of_range(World& world, Broker& broker, Replica& r, const msg::FetchedPart& part) {
  if (r.log.end() > part.log_end) {
    replica::truncate(world, broker, r, part.log_end, "replica.truncated.leader_log_end"_msg,
                      {std::to_string(r.leader.v), std::to_string(part.log_end.v)});
  } else {
    r.log.reset_to(part.log_start);
    touch(world, r.tp);
  }
}

void take(World& world, Broker& broker, Replica& r, const msg::FetchedPart& part) {
  if (part.error == ErrorCode::OFFSET_OUT_OF_RANGE) {
    out_of_range(world, broker, r, part);
    return;
  }
  if (part.error != ErrorCode::NONE) {
    r.not_before = world.now() + broker.config.fetch_backoff;
    return;
  }
  if (part.diverging.end.v >= 0) {
    cut(world, broker, r, part.diverging);
    return;
  }
  bool changed = false;
  const LogConfig config = broker_settings::of_log(world, broker, r.tp.topic);
  for (const LogEntry& entry : part.entries) {
    // A log that begins inside a batch begins with all of it (Partition.appendRecordsToFollowerOrFutureReplica); its start is set below.
    if (r.log.start() == r.log.end() && entry.base < r.log.end() && entry.end() > r.log.end()) r.log.reset_to(entry.base);
    if (entry.base != r.log.end()) continue;
    HW_CHECK(!world.preset.has(Rule::epoch_end_names_epoch) || entry.epoch >= r.log.last_epoch(),
             "leader epochs never fall inside a log: " + world.meta.name_of(r.tp));
    if (!log_dirs::can_write(world, broker, r, entry.batch->size_bytes)) break;
    r.append(entry, config);
    changed = true;
  }
  r.reached_leader_hw = r.log.end() >= part.high_watermark;
  Offset hw = std::min(part.high_watermark, r.log.end());
  if (hw != r.log.high_watermark() && hw.v >= 0) {
    r.log.set_high_watermark(hw);
    if (!r.readers.empty()) replica::leader::wake_readers(world, broker, r);
    changed = true;
  }
  if (part.log_start > r.log.start()) {
    r.log.set_start(part.log_start);
    changed = true;
  }
  if (changed) touch(world, r.tp);
  if (changed && config.compact) cleaner::after_write(world, broker, r);
  if (r.slow.us > 0) r.not_before = world.now() + r.slow;
}

msg::FetchPart part_of(const Replica& r) {
  msg::FetchPart part;
  part.tp = r.tp;
  part.offset = r.log.end();
  part.log_start = r.log.start();
  part.current_epoch = r.epoch;
  part.last_epoch = r.log.last_epoch();  // also of an epoch that got no record: the leader may not know it
  part.known_hw = r.log.high_watermark();
  return part;
}

msg::Fetch empty_request(const Broker& broker, const Fetcher& f) {
  msg::Fetch request;
  request.replica = broker.id;
  request.replica_epoch = broker.epoch;
  request.max_wait = broker.config.fetch_wait_max;
  request.max_bytes_each = broker.config.fetch_bytes;
  request.parts.reserve(f.slots.size());
  return request;
}

/// A fetch that fails as a whole delays all of its partitions (recorded-rules/long-lag.txt).
void back_off(const World& world, Broker& broker, const Fetcher& f) {
  for (Slot slot : f.slots) {
    Replica& r = *broker.replica(slot);
    r.not_before = std::max(r.not_before, world.now() + broker.config.fetch_backoff);
  }
}

}  // namespace

msg::Fetch request_of(const Broker& broker, const Fetcher& f) {
  msg::Fetch request = empty_request(broker, f);
  for (const Slot slot : f.slots) request.parts.push_back(part_of(*broker.replica(slot)));
  return request;
}

void follow(World& world, Broker& broker, Slot slot, BrokerId from, BrokerId leader) {
  const auto& meta = world.meta;
  auto before = [&meta](Slot a, Slot b) { return meta.partition(a).tp < meta.partition(b).tp; };
  if (Fetcher* old = from == leader ? nullptr : broker.fetchers.find(from)) {
    idle::wake(world, broker, from);
    auto at = std::lower_bound(old->slots.begin(), old->slots.end(), slot, before);
    if (at != old->slots.end() && *at == slot) old->slots.erase(at);
  }
  if (leader.v < 0 || leader == broker.id) return;
  Fetcher* f = broker.fetchers.find(leader);
  if (f == nullptr) {
    Fetcher fresh;
    fresh.leader = leader;
    f = &broker.fetchers.add(std::move(fresh));
  }
  idle::wake(world, broker, leader);
  auto at = std::lower_bound(f->slots.begin(), f->slots.end(), slot, before);
  if (at == f->slots.end() || *at != slot) f->slots.insert(at, slot);
  kick(world, broker, leader);
}

void kick_all(World& world, Broker& broker) {
  broker.fetchers.for_each([&](const Fetcher& f) { kick(world, broker, f.leader); });
}

void kick(World& world, Broker& broker, BrokerId leader) {
  Fetcher* f = broker.fetchers.find(leader);
  if (f == nullptr || f->corr != 0 || f->slots.empty() || !broker.process_alive() || broker.state == ProcessState::paused) return;
  msg::Fetch request = empty_request(broker, *f);
  Time soonest = kNever;
  const bool may_be_throttled = throttles::may_apply(world, broker, throttles::Side::follower);
  for (Slot slot : f->slots) {
    Replica& r = *broker.replica(slot);
    if (r.frozen) continue;
    if (r.not_before > world.now()) {
      soonest = std::min(soonest, r.not_before);
      continue;
    }
    if (r.must_query_epoch) {
      query_epoch(world, broker, r);
      soonest = std::min(soonest, r.not_before);
      continue;
    }
    if (may_be_throttled && !is_in_sync(broker, r) && throttles::holds_back(world, broker, throttles::Side::follower, r.tp, broker.id)) {
      soonest = std::min(soonest, world.now() + std::max(broker.config.fetch_backoff, millis(1)));
      continue;
    }
    request.parts.push_back(part_of(r));
  }
  if (soonest != kNever) wake_at(world, broker, *f, soonest);
  if (request.parts.empty()) return;
  f->sent = world.now();
  ++f->asked;
  f->corr = corr_of(broker, *f);
  send(world, node(broker.id), node(leader), f->corr, false, std::move(request));
  if (!f->watched) {
    f->watched = true;
    schedule(world, broker.config.request_timeout, timer::fetcher_timeout(world.place_of(broker.id), leader));
  }
}

void on_answer(World& world, Broker& broker, const msg::Message& m, const msg::FetchAnswer& answer) {
  Fetcher* f = broker.fetchers.find(BrokerId{m.from.id});
  if (f == nullptr || f->corr != m.corr) return;
  f->corr = 0;
  if (!answer.parts.empty()) f->news = world.now();
  if (throttles::may_apply(world, broker, throttles::Side::follower))
    throttles::record(world, broker, throttles::Side::follower, answer, broker.config.fetch_bytes);
  for (const msg::FetchedPart& part : answer.parts) {
    Replica* r = broker.replica(world.meta.slot_of(part.tp));
    // What was asked under an older role or epoch does not count any more.
    if (r == nullptr || r->role != Replica::Role::follower || r->leader != f->leader || r->epoch != part.current_epoch || r->frozen) continue;
    // A broker in controlled shutdown has removed the partition from its fetcher.
    if (broker.state == ProcessState::shutting_down && !is_among(f->slots, r->slot)) continue;
    take(world, broker, *r, part);
  }
  kick(world, broker, BrokerId{m.from.id});
}

void on_epoch_answer(World& world, Broker& broker, const msg::Message& m, const msg::EpochAnswer& answer) {
  Replica* r = broker.replica(world.meta.slot_of(answer.tp));
  if (r == nullptr || !r->must_query_epoch || r->leader != BrokerId{m.from.id} || answer.error != ErrorCode::NONE) return;
  EpochEnd mine = answer.end.end.v >= 0 ? r->log.end_of_epoch(answer.end.epoch) : EpochEnd{};
  cut(world, broker, *r, answer.end);
  r->not_before = world.now();
  // The leader does not know our epoch either: ask again with the one before it.
  r->must_query_epoch = world.preset.has(Rule::epoch_end_names_epoch) && answer.end.end.v >= 0 && mine.epoch != answer.end.epoch &&
                        mine.end.v >= 0 && !r->log.epochs().empty() && r->log.last_epoch() != answer.end.epoch;
  kick(world, broker, r->leader);
}

void on_disconnected(World& world, Broker& broker, const msg::Message& m) {
  Fetcher* f = broker.fetchers.find(BrokerId{m.from.id});
  if (f == nullptr || f->corr != m.corr) return;
  f->corr = 0;
  back_off(world, broker, *f);
  kick(world, broker, f->leader);
}

void on_lag_lowered(World& world, const Broker& broker, Duration by) {
  if (world.preset.has(FormerRule::lag_outlasts_fault)) return;
  world.timers.reschedule([&](const auto& entry) {
    Time at = entry.at;
    const auto hasten = [&](const timer::Delivery& delivery) {
      msg::Message& m = world.message(delivery.message);
      if (m.to != node(broker.id) || !holds_alternative<msg::FetchAnswer>(m.body) || m.arrives != at) return;
      at = m.arrives = std::min(at, std::max(at - by, world.now() + world.links.base()));
    };
    visit(Overloaded{hasten, [](const timer::OfCluster&) {}, [](const timer::OfBroker&) {}}, entry.item);
    return at;
  });
}

void on_wake(World& world, Broker& broker, BrokerId leader) {
  Fetcher* f = broker.fetchers.find(leader);
  if (f == nullptr) return;
  if (f->wake <= world.now()) f->wake = kNever;
  kick(world, broker, leader);
}

void on_timeout(World& world, Broker& broker, BrokerId leader) {
  Fetcher* f = broker.fetchers.find(leader);
  if (f == nullptr) return;
  f->watched = false;
  if (f->corr == 0) return;
  const Time over = idle::last_sent(world, broker, *f) + broker.config.request_timeout;
  if (over <= world.now()) {
    f->corr = 0;
    if (!world.preset.has(FormerRule::no_backoff_after_timeout)) back_off(world, broker, *f);
    kick(world, broker, leader);
  } else {
    f->watched = true;
    schedule_at(world, over, timer::fetcher_timeout(world.place_of(broker.id), leader));
  }
}

}  // namespace hw::fetcher
