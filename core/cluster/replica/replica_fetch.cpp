// Fetch at the leader: what followers and consumers are given, and how long they wait (ReplicaManager.fetchMessages, DelayedFetch,
// Partition.readRecords and updateFollowerFetchState).
#include <algorithm>
#include <utility>

#include "core/cluster/replica/cleaning.h"
#include "core/cluster/replica/delete_records.h"
#include "core/cluster/replica/fetcher.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/replica/replica_leader.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/throttles.h"
#include "core/cluster/world/views.h"

namespace hw::replica {
namespace {

ErrorCode check_leader(const World& world, const Broker& broker, const Replica* r, const msg::FetchPart& part, bool any_replica) {
  if (seen(world, broker, part.tp) == nullptr) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  if (r == nullptr || r->role == Replica::Role::none) return broker.wrong_role_error(r);
  if (r->role != Replica::Role::leader && !any_replica) return ErrorCode::NOT_LEADER_OR_FOLLOWER;
  if (part.current_epoch.v < 0 || !world.preset.has(Rule::fetches_by_epoch)) return ErrorCode::NONE;
  if (part.current_epoch < r->epoch) return ErrorCode::FENCED_LEADER_EPOCH;
  if (part.current_epoch > r->epoch) return ErrorCode::UNKNOWN_LEADER_EPOCH;
  return ErrorCode::NONE;
}

void heard_from(World& world, Broker& broker, Replica& r, const msg::Fetch& request, const msg::FetchPart& part, Offset leader_end) {
  RemoteReplica* remote = leader::remote_of(r, request.replica);
  if (remote == nullptr) return;
  const Offset offset = part.offset;
  remote->log_start = part.log_start;
  if (offset >= leader_end)
    remote->caught_up = std::max(remote->caught_up, world.now());
  else if (remote->leader_end_at_last_fetch.v >= 0 && offset >= remote->leader_end_at_last_fetch)
    remote->caught_up = std::max(remote->caught_up, remote->last_fetch);
  const bool progressed = remote->end != offset;
  if (progressed) {
    remote->end_changed = world.now();
    touch(world, r.tp);
  }
  remote->end = offset;
  remote->last_fetch = world.now();
  remote->leader_end_at_last_fetch = leader_end;
  if (!contains(r.isr, remote->broker)) leader::maybe_expand_isr(world, broker, r, *remote, request.replica_epoch);
  if (progressed || world.preset.has(FormerRule::eager_high_watermark)) leader::advance(world, broker, r);
  if (!broker.deletes.empty()) check_deletes(world, broker);
}

struct Read {
  msg::FetchedPart out;
  bool speaks = false;   // there is something to say about the part
  bool urgent = false;   // answer at once, however few bytes there are
  std::int64_t bytes = 0;
};

// Of several partitions the first with records gives at least one batch, whatever its size; the others what still fits.
void read_entries(const Replica& r, const msg::Fetch& request, const msg::FetchPart& part, Offset limit, std::int64_t left, Read& read) {
  const std::int64_t each = part.max_bytes >= 0 ? part.max_bytes : request.max_bytes_each;
  const bool first = left == request.max_bytes;
  if (!first && left <= 0) return;
  r.log.read(part.offset, limit, std::min(each, std::max<std::int64_t>(left, 0)), read.out.entries);
  for (const LogEntry& e : read.out.entries) read.bytes += e.batch->size_bytes;
  if (first || read.bytes <= left) return;
  read.out.entries.clear();
  read.bytes = 0;
}

// RackAwareReplicaSelector (KIP-392): a consumer that names its rack is sent to the replica there that has most, unless the leader
// is there itself.
BrokerId preferred_replica(const World& world, const Broker& broker, const Replica& r, const msg::Fetch& request, Offset offset) {
  if (request.rack.empty() || !world.config.rack_aware_reads || request.rack == broker.rack) return kNoBroker;
  const RemoteReplica* best = nullptr;
  for (const RemoteReplica& remote : r.remotes) {
    const Broker* b = world.broker(remote.broker);
    if (b == nullptr || b->rack != request.rack || !world.meta.alive_seen(remote.broker, broker.applied)) continue;
    if (!contains(r.isr, remote.broker) || remote.end < offset) continue;
    if (best == nullptr || remote.end > best->end) best = &remote;
  }
  return best == nullptr ? kNoBroker : best->broker;
}

// What a consumer may read up to, and what it is told of transactions (UnifiedLog.read, LogOffsetsListener; KIP-98).
Offset consumer_limit(const PartitionLog& log, const msg::Fetch& request) {
  return request.read_committed ? log.last_stable_offset() : log.high_watermark();
}

void tell_transactions(const PartitionLog& log, const msg::Fetch& request, msg::FetchedPart& out) {
  out.last_stable = log.last_stable_offset();
  if (!request.read_committed || out.entries.empty()) return;
  for (const AbortedTransaction& a : log.aborted(out.entries.front().base, out.entries.back().end()))
    if (cleaner::has_marker(log, a)) out.aborted.emplace_back(a.producer_id, a.first);
}

// A consumer that says of which epoch its last record was may have read what a later leader never had (KIP-320, KIP-595).
bool has_left(const Replica& r, const msg::FetchPart& part, msg::FetchedPart& out) {
  const EpochEnd end = r.log.end_of_epoch(part.last_epoch);
  if (end.end.v < 0) {
    out.error = ErrorCode::OFFSET_OUT_OF_RANGE;
    return true;
  }
  if (end.epoch >= part.last_epoch && end.end >= part.offset) return false;
  out.diverging = end;
  out.high_watermark = r.log.high_watermark();
  out.last_stable = r.log.last_stable_offset();
  out.log_start = r.log.start();
  return true;
}

/// Whether the part gets an immediate response without records: an error, a divergence or another replica to read from. `r` may be null.
bool is_turned_away(const World& world, const Broker& broker, const Replica* r, const msg::Fetch& request, const msg::FetchPart& part,
                    msg::FetchedPart& out) {
  out.error = check_leader(world, broker, r, part, request.any_replica);
  if (out.error != ErrorCode::NONE) return true;
  const bool follower = request.replica.v >= 0;
  if (follower && world.preset.has(Rule::truncates_on_fetch) && part.last_epoch.v >= 0) {
    EpochEnd end = r->log.end_of_epoch(part.last_epoch);
    if (end.end.v >= 0 && (end.epoch < part.last_epoch || end.end < part.offset)) {
      out.diverging = end;
      return true;
    }
  }
  if (!follower && part.last_epoch.v >= 0 && has_left(*r, part, out)) return true;
  out.log_start = r->log.start();
  if (part.offset > r->log.end() || part.offset < r->log.start()) {
    out.error = ErrorCode::OFFSET_OUT_OF_RANGE;
    out.log_end = r->log.end();
    return true;
  }
  out.high_watermark = r->log.high_watermark();
  if (!follower && r->role == Replica::Role::leader) out.preferred_read_replica = preferred_replica(world, broker, *r, request, part.offset);
  return out.preferred_read_replica.v >= 0;
}

Read read_part(World& world, Broker& broker, const msg::Fetch& request, const msg::FetchPart& part, bool first_look, std::int64_t left) {
  Read read;
  read.out.tp = part.tp;
  read.out.current_epoch = part.current_epoch;
  Replica* r = broker.replica(world.meta.slot_of(part.tp));
  read.speaks = read.urgent = is_turned_away(world, broker, r, request, part, read.out);
  if (read.urgent) return read;
  const bool follower = request.replica.v >= 0;
  const Offset limit = follower ? r->log.end() : consumer_limit(r->log, request);
  const bool throttled = follower && throttles::may_apply(world, broker, throttles::Side::leader) && part.offset < limit &&
                         !contains(r->isr, request.replica) && throttles::holds_back(world, broker, throttles::Side::leader, part.tp, request.replica);
  const auto per_second = follower && throttles::may_apply(world, broker, throttles::Side::leader)
                              ? throttles::rate_per_second(world, broker, *r, request.replica) : std::nullopt;
  if (!throttled && !(per_second && throttles::bytes_this_second(world, broker) >= *per_second)) read_entries(*r, request, part, limit, left, read);
  if (per_second) throttles::bytes_this_second(world, broker) += read.bytes;
  if (!follower) tell_transactions(r->log, request, read.out);
  read.speaks = read.bytes > 0 || !follower || part.known_hw != read.out.high_watermark || part.log_start < read.out.log_start;
  if (follower && first_look) heard_from(world, broker, *r, request, part, r->log.end());
  return read;
}

void reply(World& world, Broker& broker, NodeId from, std::int64_t corr, const msg::Fetch& request, msg::FetchAnswer out) {
  Duration extra;
  if (request.replica.v >= 0)
    if (const Broker* follower = world.broker(request.replica)) extra = follower->faults.lag;
  if (request.replica.v >= 0 && throttles::may_apply(world, broker, throttles::Side::leader))
    throttles::record(world, broker, throttles::Side::leader, out, request.max_bytes_each);
  answer(world, node(broker.id), from, corr, std::move(out), extra);
}

struct ReadAll {
  msg::FetchAnswer out;
  bool ready = false;  // enough to answer with
};

// Up to so many partitions a long poll is looked at as a whole whenever one of them has news.
constexpr std::size_t kLookedAtAsOne = 100;

/// The leader's replica, if read_part would have nothing to say to this follower. That is so for most partitions of most fetches.
Replica* without_news(const World& world, Broker& broker, const msg::FetchPart& part) {
  const Slot slot = world.meta.slot_of(part.tp);
  Replica* r = broker.replica(slot);
  if (r == nullptr || r->role != Replica::Role::leader || part.current_epoch.v != r->epoch.v) return nullptr;
  const PartitionLog& log = r->log;
  const bool has_all = part.offset.v == log.end().v && part.known_hw.v == log.high_watermark().v && part.log_start.v >= log.start().v;
  const bool cannot_diverge = part.last_epoch.v < 0 || part.last_epoch.v == log.last_epoch().v;
  return has_all && cannot_diverge && !world.meta.partition(slot).deleted ? r : nullptr;
}

ReadAll read_all(World& world, Broker& broker, const msg::Fetch& request, bool first_look, std::vector<std::int64_t>* bytes_each = nullptr) {
  ReadAll all;
  std::int64_t bytes = 0;
  if (request.replica.v < 0) all.out.parts.reserve(request.parts.size());
  const bool may_skip = request.replica.v >= 0 && !throttles::may_apply(world, broker, throttles::Side::leader);
  for (const msg::FetchPart& part : request.parts) {
    if (Replica* r = may_skip ? without_news(world, broker, part) : nullptr) {
      if (first_look) heard_from(world, broker, *r, request, part, r->log.end());
      continue;
    }
    Read read = read_part(world, broker, request, part, first_look, request.max_bytes - bytes);
    bytes += read.bytes;
    if (bytes_each != nullptr) bytes_each->push_back(read.bytes);
    all.ready = all.ready || read.urgent;
    if (read.speaks) all.out.parts.push_back(std::move(read.out));
  }
  all.ready = all.ready || bytes >= std::max<std::int64_t>(request.min_bytes, 1);
  return all;
}

WaitingFetch take_waiting(World& world, Broker& broker, std::map<std::int64_t, WaitingFetch>::iterator it) {
  WaitingFetch waiting = std::move(it->second);
  const std::int64_t wait = it->first;
  broker.waiting_fetches.erase(it);
  if (waiting.request.replica.v >= 0) return waiting;
  for (const msg::FetchPart& part : waiting.request.parts)
    if (Replica* r = broker.replica(world.meta.slot_of(part.tp))) std::erase(r->readers, wait);
  return waiting;
}

// Whether news of one partition may be enough for a long poll that names many. Each of thousands may have news in one moment: looking at
// all of them each time would take the square of their number.
bool worth_a_look(World& world, Broker& broker, WaitingFetch& waiting, TopicPartition tp) {
  if (waiting.parts.empty()) return true;
  const auto part = waiting.parts.find(tp);
  if (part == waiting.parts.end()) return true;
  const msg::Fetch& request = waiting.request;
  // What the others had is not taken off: it may be too much, never too little.
  const Read read = read_part(world, broker, request, request.parts[part->second.place], false, request.max_bytes);
  waiting.bytes += read.bytes - std::exchange(part->second.bytes, read.bytes);
  return read.urgent || waiting.bytes >= std::max<std::int64_t>(request.min_bytes, 1);
}

}  // namespace

namespace leader {

void complete_fetch(World& world, Broker& broker, std::int64_t wait) {
  auto it = broker.waiting_fetches.find(wait);
  if (it == broker.waiting_fetches.end()) return;
  const WaitingFetch waiting = take_waiting(world, broker, it);
  reply(world, broker, waiting.from, waiting.corr, waiting.request, read_all(world, broker, waiting.request, false).out);
}

void wake_readers(World& world, Broker& broker, Replica& r) {
  // Ids, since answering changes the list.
  const std::vector<std::int64_t> readers = r.readers;
  for (std::int64_t wait : readers) {
    auto it = broker.waiting_fetches.find(wait);
    if (it == broker.waiting_fetches.end() || !worth_a_look(world, broker, it->second, r.tp)) continue;
    ReadAll all = read_all(world, broker, it->second.request, false);
    // Where many were counted together there was enough, though not all of it fits into the answer (DelayedFetch.tryComplete).
    if (!all.ready && it->second.parts.empty()) continue;
    const WaitingFetch waiting = take_waiting(world, broker, it);
    reply(world, broker, waiting.from, waiting.corr, waiting.request, std::move(all.out));
  }
}

}  // namespace leader

void on_fetch(World& world, Broker& broker, const msg::Message& m, const msg::Fetch& request) {
  // Simultaneous fetches arrive in the order of their senders, so each usually belongs at the end and needs no search.
  auto& waits = broker.waiting_fetches;
  // A fetch of a follower whose earlier one still waits: its connection was renewed; the old one is void.
  if (request.replica.v >= 0 && !waits.empty() && fetcher::wait_of(request.replica) <= waits.rbegin()->first)
    waits.erase(fetcher::wait_of(request.replica));
  const bool many = request.replica.v < 0 && request.parts.size() > kLookedAtAsOne;
  std::vector<std::int64_t> bytes_each;
  ReadAll all = read_all(world, broker, request, true, many ? &bytes_each : nullptr);
  if (all.ready || request.max_wait.us <= 0) {
    reply(world, broker, m.from, m.corr, request, std::move(all.out));
    return;
  }
  if (request.replica.v >= 0 && all.out.parts.empty() && idle::rest(world, broker, request, m.corr)) return;
  const std::int64_t wait = request.replica.v >= 0 ? fetcher::wait_of(request.replica) : broker.next_wait++;
  WaitingFetch waiting{m.from, m.corr, request, {}, 0, world.now() + request.max_wait};
  for (std::size_t i = 0; i < bytes_each.size(); ++i) {
    waiting.parts[request.parts[i].tp] = {i, bytes_each[i]};
    waiting.bytes += bytes_each[i];
  }
  if (request.replica.v < 0)
    for (const msg::FetchPart& part : request.parts) broker.replica(world.meta.slot_of(part.tp))->readers.push_back(wait);
  waits.emplace_hint(waits.end(), wait, std::move(waiting));
  schedule(world, request.max_wait, timer::fetch_wait(world.place_of(broker.id), wait));
}

void on_fetch_wait_over(World& world, Broker& broker, std::int64_t wait) {
  const auto it = broker.waiting_fetches.find(wait);
  // Of a follower's earlier poll, which was answered sooner?
  if (it == broker.waiting_fetches.end() || it->second.until > world.now()) return;
  leader::complete_fetch(world, broker, wait);
}

void forget_reader(World& world, Broker& broker, NodeId reader) {
  for (auto next = broker.waiting_fetches.begin(); next != broker.waiting_fetches.end();)
    if (const auto it = next++; it->second.from == reader) take_waiting(world, broker, it);
}

void on_epoch_query(World& world, Broker& broker, const msg::Message& m, const msg::EpochQuery& query) {
  msg::EpochAnswer out;
  out.tp = query.tp;
  Replica* r = broker.replica(world.meta.slot_of(query.tp));
  msg::FetchPart part;
  part.tp = query.tp;
  part.current_epoch = query.current_epoch;
  out.error = check_leader(world, broker, r, part, false);
  if (out.error == ErrorCode::NONE)
    out.end = world.preset.has(Rule::epoch_end_names_epoch) ? r->log.end_of_epoch(query.asked) : r->log.start_after_epoch(query.asked);
  answer(world, m, std::move(out));
}

}  // namespace hw::replica
