// ISR and high watermark (Partition.maybeIncrementLeaderHW, maybeExpandIsr, maybeShrinkIsr; KIP-497, KIP-966).
#include "core/cluster/replica/replica_leader.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/replica/fetcher.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/ports.h"

namespace hw::replica {

// A shrink may be refused, so until it is granted the old ISR counts.
const std::vector<BrokerId>& maximal_isr(const Replica& r) { return r.pending_isr && r.pending_isr->expand ? r.pending_isr->proposed : r.isr; }

namespace leader {
namespace {

bool under_min_isr(const World& world, const Broker& broker, const Replica& r) {
  return static_cast<std::int32_t>(r.isr.size()) < broker_settings::min_isr(world, broker, r);
}

bool caught_up(const World& world, const Broker& broker, const Replica& r, const RemoteReplica& remote) {
  return remote.end == r.log.end() || world.now() - remote.caught_up <= broker.config.lag_time_max;
}

bool may_join(const World& world, const Broker& broker, BrokerId id) { return world.meta.alive_seen(id, broker.applied); }

bool holds_high_watermark(const World& world, const Broker& broker, const Replica& r, const RemoteReplica& remote) {
  return contains(maximal_isr(r), remote.broker) ||
         (!world.preset.has(Rule::lag_by_messages) && caught_up(world, broker, r, remote) && may_join(world, broker, remote.broker));
}

Offset committable_end(const World& world, const Broker& broker, const Replica& r) {
  if (world.preset.has(Rule::holds_hw_below_min_isr) && under_min_isr(world, broker, r)) return r.log.high_watermark();
  Offset to = r.log.end();
  for (const RemoteReplica& remote : r.remotes)
    if (remote.end < to && holds_high_watermark(world, broker, r, remote)) to = remote.end;
  return to;
}

// PendingIsr::corr where no request is on its way.
constexpr std::int64_t kToAskAgain = 0, kAnswered = -1;
constexpr Duration kAskAgainAfter = millis(50);  // AlterPartitionManager
constexpr Duration kAnswerTimeout = secs(30);    // controller.socket.timeout.ms

// The leader waits for the answer as long as it takes: what it asked for may have been granted, and then the controller may elect who is new
// in the ISR. A connection without an answer is given up for another (recorded-rules/isr-answer-lost.txt).
void ask_controller(World& world, Broker& broker, Replica& r) {
  PendingIsr& pending = *r.pending_isr;
  msg::AlterPartition request;
  request.tp = r.tp;
  request.broker_epoch = broker.epoch;
  request.leader_epoch = r.epoch;
  request.partition_epoch = r.partition_epoch;
  request.new_isr = pending.proposed;
  request.joiner_epoch = pending.joiner_epoch;
  request.recovered = true;  // the leader has its log; its recovery ends with its first granted change (golden c: leaderRecoveryState 0)
  pending.sent = world.now();
  pending.corr = ask(world, node(broker.id), kControllerNode, std::move(request));
  // A write into ZooKeeper went on until its session was back.
  if (world.preset.has(Rule::isr_through_controller)) schedule(world, kAnswerTimeout, timer::alter_timeout(world.place_of(broker.id), r.slot));
}

// The proposal passes through a Scala hash set, whose table starts smaller for an expansion (recorded-rules/isr-order.txt).
void sort_by_hash(std::vector<BrokerId>& isr, bool expand) {
  std::size_t buckets = expand ? 8 : 16;
  while (isr.size() * 4 >= buckets * 3) buckets *= 2;
  const auto place = [buckets](BrokerId id) {
    const auto hash = static_cast<std::size_t>(id.v ^ (id.v >> 16));
    return std::pair(hash % buckets, hash);
  };
  stable_sort(isr, [&place](BrokerId a, BrokerId b) { return place(a) < place(b); });
}

void propose(World& world, Broker& broker, Replica& r, std::vector<BrokerId> isr, bool expand, BrokerEpoch joiner_epoch = BrokerEpoch{-1}) {
  if (world.preset.has(Rule::isr_in_hash_order) && !world.preset.has(FormerRule::isr_in_joining_order)) sort_by_hash(isr, expand);
  r.pending_isr = PendingIsr{expand, std::move(isr), kToAskAgain, world.now(), joiner_epoch};
  ask_controller(world, broker, r);
}

// What a refusal leaves of the proposal (Partition.handleAlterPartitionError).
enum class Refused : std::uint8_t { is_forgotten, is_asked_again, waits_for_metadata };

Refused after(const World& world, ErrorCode error) {
  // Once the leader wrote the ISR into ZooKeeper; where somebody else had, it went on with its own (Partition.updateIsr).
  if (!world.preset.has(Rule::isr_through_controller)) return Refused::is_forgotten;
  switch (error) {
    case ErrorCode::INELIGIBLE_REPLICA:
    case ErrorCode::OPERATION_NOT_ATTEMPTED:
      return Refused::is_forgotten;  // only these say that the ISR is still the one that the leader knows
    case ErrorCode::FENCED_LEADER_EPOCH:
    case ErrorCode::INVALID_REQUEST:
    case ErrorCode::INVALID_UPDATE_VERSION:
    case ErrorCode::NEW_LEADER_ELECTED:
    case ErrorCode::UNKNOWN_TOPIC_ID:
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION:
      return Refused::waits_for_metadata;
    default:
      return Refused::is_asked_again;
  }
}

void answer_waiting(World& world, Broker& broker, Replica& r) {
  std::size_t done = 0;
  while (done < r.waiting.size() && r.waiting[done].needs <= r.log.high_watermark()) ++done;
  if (done == 0) return;
  std::vector<WaitingAck> ready(r.waiting.begin(), r.waiting.begin() + static_cast<std::ptrdiff_t>(done));
  r.waiting.erase(r.waiting.begin(), r.waiting.begin() + static_cast<std::ptrdiff_t>(done));
  const bool enough = static_cast<std::int32_t>(maximal_isr(r).size()) >= broker_settings::min_isr(world, broker, r);
  for (const WaitingAck& w : ready)
    finish_part(world, broker, w, enough ? ErrorCode::NONE : ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND);
}

/// A follower's; its parts stand in order.
bool asks_for(const msg::Fetch& request, TopicPartition tp) {
  const auto part = std::lower_bound(request.parts.begin(), request.parts.end(), tp, [](const msg::FetchPart& x, TopicPartition t) { return x.tp < t; });
  return part != request.parts.end() && part->tp == tp;
}

}  // namespace

RemoteReplica* remote_of(Replica& r, BrokerId id) {
  return first_where(r.remotes, [id](const RemoteReplica& remote) { return remote.broker == id; });
}

void advance(World& world, Broker& broker, Replica& r) {
  const Offset to = committable_end(world, broker, r);
  if (to <= r.log.high_watermark()) return;
  r.log.set_high_watermark(to);
  touch(world, r.tp);
  idle::wake_for(world, broker, r);
  const TopicPartition tp = r.tp;
  answer_waiting(world, broker, r);
  wake_readers(world, broker, r);
  ports::readable(world, broker, tp);
}

void appended(World& world, Broker& broker, Replica& r) {
  touch(world, r.tp);
  idle::wake_for(world, broker, r);
  advance(world, broker, r);
  for (const RemoteReplica& remote : r.remotes) {
    const std::int64_t wait = fetcher::wait_of(remote.broker);
    const auto it = broker.waiting_fetches.find(wait);
    if (it != broker.waiting_fetches.end() && asks_for(it->second.request, r.tp)) complete_fetch(world, broker, wait);
  }
}

void resign(World& world, Broker& broker, Replica& r) {
  idle::wake_for(world, broker, r);
  std::vector<WaitingAck> waiting;
  waiting.swap(r.waiting);
  const TopicPartition tp = r.tp;
  r.role = Replica::Role::none;
  r.remotes.clear();
  r.pending_isr.reset();
  for (const WaitingAck& w : waiting) finish_part(world, broker, w, broker.wrong_role_error(&r));
  wake_readers(world, broker, r);
  ports::resign(world, broker, tp);
  // Followers that wait here for this partition are told at once, so that they go to the new leader.
  std::vector<std::int64_t> waits;
  for (const auto& [wait, waiting_fetch] : broker.waiting_fetches)
    if (waiting_fetch.request.replica.v >= 0 && asks_for(waiting_fetch.request, tp)) waits.push_back(wait);
  for (std::int64_t wait : waits) complete_fetch(world, broker, wait);
}

void maybe_expand_isr(World& world, Broker& broker, Replica& r, const RemoteReplica& remote, BrokerEpoch fetched_under) {
  if (r.pending_isr || contains(r.isr, remote.broker) || !may_join(world, broker, remote.broker)) return;
  if (remote.end < r.log.high_watermark()) return;
  if (!world.preset.has(Rule::lag_by_messages) && remote.end < r.epoch_start) return;
  std::vector<BrokerId> isr = r.isr;
  isr.push_back(remote.broker);
  propose(world, broker, r, std::move(isr), true, fetched_under);
}

}  // namespace leader

void check_isr(World& world, Broker& broker) {
  for (Replica& r : broker.replicas) {
    if (r.role != Replica::Role::leader || r.pending_isr || r.isr.size() <= 1) continue;
    std::vector<BrokerId> keep;
    for (BrokerId id : r.isr) {
      const RemoteReplica* remote = leader::remote_of(r, id);
      bool in = remote == nullptr || leader::caught_up(world, broker, r, *remote);
      if (remote != nullptr && world.preset.has(Rule::lag_by_messages)) {
        // 0.8: stuck (its log end has not moved for too long) or slow (too many messages behind), KAFKA-1546's old rule.
        const bool stuck = remote->end < r.log.end() && world.now() - remote->end_changed > broker.config.lag_time_max;
        const bool slow = remote->end.v >= 0 && r.log.end() - remote->end > broker.config.lag_messages_max;
        in = !stuck && !slow;
      }
      if (in) keep.push_back(id);
    }
    if (keep.size() != r.isr.size()) leader::propose(world, broker, r, std::move(keep), false);
  }
}

Duration isr_check_interval(const World& world, const Broker& broker) {
  return broker.config.lag_time_max / (world.preset.has(Rule::isr_checked_twice) ? 2 : 1);
}

void on_alter_answer(World& world, Broker& broker, const msg::Message& m, const msg::AlterPartitionAnswer& a) {
  Replica* r = broker.replica(world.meta.slot_of(a.tp));
  if (r == nullptr || r->role != Replica::Role::leader || !r->pending_isr || r->pending_isr->corr != m.corr) return;
  touch(world, r->tp);
  if (a.error == ErrorCode::NONE) {
    r->pending_isr->corr = leader::kAnswered;
    if (a.leader_epoch != r->epoch || a.partition_epoch < r->partition_epoch) return;  // the metadata on its way makes it a new leader
    idle::wake_for(world, broker, *r);
    r->pending_isr.reset();
    r->isr = a.isr;
    r->partition_epoch = a.partition_epoch;
    r->recovering = false;
    return leader::advance(world, broker, *r);
  }
  switch (leader::after(world, a.error)) {
    case leader::Refused::is_forgotten:
      r->pending_isr.reset();
      return leader::advance(world, broker, *r);
    case leader::Refused::is_asked_again:
      r->pending_isr->corr = leader::kToAskAgain;
      return schedule(world, leader::kAskAgainAfter, timer::alter_timeout(world.place_of(broker.id), r->slot));
    case leader::Refused::waits_for_metadata:
      r->pending_isr->corr = leader::kAnswered;
      return;
  }
}

void on_alter_timeout(World& world, Broker& broker, Slot slot) {
  Replica* r = broker.replica(slot);
  if (r == nullptr || r->role != Replica::Role::leader || !r->pending_isr || r->pending_isr->corr == leader::kAnswered) return;
  if (r->pending_isr->corr != leader::kToAskAgain && world.now() - r->pending_isr->sent < leader::kAnswerTimeout) return;
  leader::ask_controller(world, broker, *r);
}

bool awaits_outside_isr(const World& world, const Broker& broker, const Replica& r, BrokerId follower) {
  if (contains(maximal_isr(r), follower)) return false;
  for (const RemoteReplica& remote : r.remotes)
    if (remote.broker == follower) return remote.end < r.log.end() && leader::holds_high_watermark(world, broker, r, remote);
  return false;
}

bool high_watermark_is_stale(const World& world, const Broker& broker, const Replica& r) {
  return r.role == Replica::Role::leader && leader::committable_end(world, broker, r) > r.log.high_watermark();
}

void min_isr_changed(World& world, Slot slot) {
  touch(world, world.meta.partition(slot).tp);
  if (!world.preset.has(FormerRule::eager_high_watermark)) return;
  for (Broker& broker : world.brokers) {
    Replica* r = broker.replica(slot);
    if (r != nullptr && r->role == Replica::Role::leader && broker.working()) leader::advance(world, broker, *r);
  }
}

}  // namespace hw::replica
