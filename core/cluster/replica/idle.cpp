#include "core/cluster/replica/idle.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/replica/fetcher.h"
#include "core/cluster/replica/replica_leader.h"

namespace hw::idle {
namespace {

/// Packets between more brokers than these are too many to be looked at; of fewer each is drawn, also those that bring nothing.
constexpr std::size_t kDrawnBrokersMax = 24;

/// Where a pair that rests would be now: its newest request came to the leader at `heard`, and since then the long poll may have ended, and the
/// answer may have come.
struct Round {
  std::int64_t number = 0;  // requests that came since the pair began to rest
  Time heard;
  bool over = false;
  bool answered = false;    // the follower has asked again
};

struct Pair {
  const World& world;
  const Broker& follower;
  const Fetcher& fetcher;

  Duration way() const { return world.links.base(); }
  Duration wait() const { return follower.config.fetch_wait_max; }
  Duration round() const { return way() * 2 + wait(); }

  Timer poll_over() const { return timer::fetch_wait(world.place_of(fetcher.leader), fetcher::wait_of(follower.id)); }
  Timer answer_comes() const { return timer::delivery({}, node(fetcher.leader), node(follower.id), timer::Lane::fetched, way()); }
  Timer request_comes() const { return timer::delivery({}, node(follower.id), node(fetcher.leader), timer::Lane::fetch, way()); }

  Round now() const {
    Round out;
    out.number = (world.now() - fetcher.resting_since).us / round().us;
    out.heard = fetcher.resting_since + round() * out.number;
    if (out.number > 0 && !world.timers.has_run(out.heard, request_comes())) {
      --out.number;
      out.heard = out.heard - round();
    }
    out.over = world.timers.has_run(until(out), poll_over());
    out.answered = out.over && world.timers.has_run(until(out) + way(), answer_comes());
    return out;
  }
  Time until(const Round& r) const { return r.heard + wait(); }
  Time sent(const Round& r) const { return r.answered ? until(r) + way() : r.heard - way(); }
};

bool same(const Replica& mine, const msg::FetchPart& asked) {
  return mine.log.end() == asked.offset && mine.log.start() == asked.log_start && mine.log.high_watermark() == asked.known_hw &&
         mine.log.last_epoch() == asked.last_epoch && mine.epoch == asked.current_epoch && !mine.frozen;
}

/// Nothing is to be told about the partition, and nothing is under way that a fetch could bring to an end.
bool is_quiet(const World& world, const Broker& leader, const Broker& follower, const msg::FetchPart& asked) {
  const Slot slot = world.meta.slot_of(asked.tp);
  const Replica *led = leader.replica(slot), *mine = follower.replica(slot);
  if (led == nullptr || mine == nullptr || led->role != Replica::Role::leader || mine->leader != leader.id || !same(*mine, asked)) return false;
  if (led->pending_isr || !contains(led->isr, follower.id) || world.controller.throttles.contains(asked.tp)) return false;
  if (!fetcher::is_in_sync(follower, *mine)) return false;  // A throttle could leave it out of a later fetch.
  return led->log.end() == asked.offset && led->log.high_watermark() == asked.offset && asked.known_hw == asked.offset &&
         led->log.start() == asked.log_start && led->epoch == asked.current_epoch;
}

void set_heard(Broker& leader, const Broker& follower, const Fetcher& f, Time when) {
  for (const Slot slot : f.slots)
    if (Replica* led = leader.replica(slot))
      if (RemoteReplica* remote = replica::leader::remote_of(*led, follower.id)) {
        remote->last_fetch = when;
        remote->caught_up = std::max(remote->caught_up, when);
      }
}

void wake(World& world, Broker& follower, Fetcher& f) {
  if (f.resting_since == kNever) return;
  Broker& leader = *world.broker(f.leader);
  const Pair pair{world, follower, f};
  const Round round = pair.now();
  const NodeId asks = node(follower.id), answers = node(leader.id);
  set_heard(leader, follower, f, round.heard);
  f.sent = pair.sent(round);
  f.asked += round.number + (round.answered ? 1 : 0);
  f.corr = fetcher::corr_of(follower, f);
  f.resting_since = kNever;
  const Time until = pair.until(round);
  if (round.over && !round.answered)
    return put_on_way(world, {.from = answers, .to = asks, .sent = until, .arrives = until + pair.way(), .corr = f.corr, .is_answer = true, .body = msg::FetchAnswer{}});
  msg::Fetch request = fetcher::request_of(follower, f);
  if (round.answered)
    return put_on_way(world, {.from = asks, .to = answers, .sent = f.sent, .arrives = f.sent + pair.way(), .corr = f.corr, .body = std::move(request)});
  const std::int64_t wait = fetcher::wait_of(follower.id);
  leader.waiting_fetches.insert_or_assign(wait, WaitingFetch{asks, f.corr, std::move(request), {}, 0, until});
  schedule_at(world, until, timer::fetch_wait(world.place_of(leader.id), wait));
}

}  // namespace

bool is_allowed(const World& world) { return !world.trace_packets || world.brokers.size() > kDrawnBrokersMax; }

bool rest(World& world, const Broker& leader, const msg::Fetch& request, std::int64_t corr) {
  if (!is_allowed(world)) return false;
  Broker& follower = *world.broker(request.replica);
  Fetcher* f = follower.fetchers.find(leader.id);
  const Duration way = world.links.base();
  const NodeId asks = node(follower.id), answers = node(leader.id);
  const bool regular = f != nullptr && f->corr == corr && f->slots.size() == request.parts.size() && way.us > 0 && f->sent + way == world.now() &&
                       follower.config.request_timeout > request.max_wait + way * 2;
  // Where records come all the time, going to rest and waking up would cost more than it saves.
  if (!regular || world.now() - f->news < request.max_wait * 2) return false;
  if (!leader.working() || !follower.working() || follower.faults.lag.us != 0) return false;
  if (!world.links.is_plain(asks, answers, world.now()) || !world.links.is_plain(answers, asks, world.now())) return false;
  const auto& parts = request.parts;
  if (!all_of(parts, [&](const msg::FetchPart& part) { return is_quiet(world, leader, follower, part); })) return false;
  f->resting_since = world.now();
  return true;
}

void wake(World& world, Broker& follower, BrokerId leader) {
  if (Fetcher* f = follower.fetchers.find(leader)) wake(world, follower, *f);
}

void wake_for(World& world, Broker& broker, const Replica& r) {
  if (r.role == Replica::Role::follower) return wake(world, broker, r.leader);
  for (const RemoteReplica& remote : r.remotes)
    if (Broker* follower = world.broker(remote.broker)) wake(world, *follower, broker.id);
}

void wake_all(World& world, Broker& broker) {
  broker.fetchers.for_each([&](Fetcher& f) { wake(world, broker, f); });
  for (Broker& other : world.brokers) wake(world, other, broker.id);
}

void wake_all(World& world) {
  for (Broker& b : world.brokers) b.fetchers.for_each([&](Fetcher& f) { wake(world, b, f); });
}

void wake_sender(World& world, MessageId id) {
  if (const auto pair = fetch_of(world, id)) wake(world, world.brokers[pair->first], world.brokers[pair->second].id);
}

bool any_rests(const World& world) {
  return any_of(world.brokers, [](const Broker& b) {
    bool rests = false;
    b.fetchers.for_each([&rests](const Fetcher& f) { rests = rests || f.resting_since != kNever; });
    return rests;
  });
}

Time last_sent(const World& world, const Broker& follower, const Fetcher& f) {
  if (f.resting_since == kNever) return f.sent;
  const Pair pair{world, follower, f};
  return pair.sent(pair.now());
}

Time last_heard(const World& world, const Broker& follower, BrokerId leader) {
  const Fetcher* f = follower.fetchers.find(leader);
  if (f == nullptr || f->resting_since == kNever) return kNever;
  const Pair pair{world, follower, *f};
  return pair.now().heard;
}

}  // namespace hw::idle
