#include "core/cluster/top/client_waits.h"

#include <algorithm>
#include <set>

#include "core/api/client_views.h"
#include "core/base/search.h"
#include "core/cluster/apis/shared/real_traffic.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/producer_requests.h"

namespace hw::client_waits {
namespace {

using api::Obstacle;
using api::StallReason;
using client_records::key_of;

// A healthy response can take as long as a follower's fetch waits (replica.fetch.wait.max.ms).
constexpr Duration kHealthyWait = millis(500);

/// When the broker last changed its state or was slowed.
Time last_fault_of(const World& world, BrokerId id) {
  const Broker* broker = world.broker(id);
  if (broker == nullptr) return {};
  const Event* fault = world.event(broker->fault_event);
  return std::max(broker->state_since, fault == nullptr ? Time{} : fault->time);
}

class WaitList {
 public:
  WaitList(const World& world, ClientIndex client) : world_(world), now_(world.now()), record_(client_records::of(world, client)) {}

  const ClientRecord& record() const { return record_; }
  bool is_overdue(Time since) const { return since <= now_ - kHealthyWait; }
  /// When a consumer's wait began. One that follows a stall at once, with no read in between, continues that stall.
  Time start_of_read_wait(TopicPartition key) const {
    if (record_.stalls.empty() || record_.gaps.contains(key)) return now_;
    const ClientStall& stall = record_.stalls.back();
    const Time last_read = record_.progress_of({});
    const bool continues = now_ - stall.end <= kBlockedLimit && last_read <= stall.end && record_.progress_of(key) < stall.end;
    // The stall of another partition says nothing about this one.
    const bool was_stalled = key == TopicPartition{} || record_.gaps.contains({}) || stall.partitions.empty() ||
                             (record_.gaps.empty() && is_among(stall.partitions, key));
    return continues && was_stalled ? std::max(stall.start, last_read) : now_;
  }
  std::vector<PartitionWait> take() { return std::move(waits_); }

  PartitionWait& add(TopicPartition key, TopicPartition partition, Time since, Obstacle obstacle) {
    const auto known = record_.gaps.find(key);
    ProgressGap gap = known == record_.gaps.end() ? ProgressGap{} : known->second;
    gap.start = std::min(gap.start, std::max(since, record_.progress_of(key)));
    gap.end = now_;
    gap.partition = partition;
    if (is_still_delay(gap, obstacle)) obstacle.blocks = false;
    if (obstacle.blocks && !gap.obstacle.blocks && now_ - gap.start > api::kUsualWait) gap.first_obstacle = gap.obstacle;
    // A check can fall into the moment in which __consumer_offsets is created, which does not explain the first join.
    if (obstacle.reason == StallReason::rebalance && now_ - gap.start <= api::kUsualWait) gap.obstacle = obstacle;
    // The last error of a stall outlasts its obstacle.
    if ((obstacle.blocks && obstacle.reason != StallReason::rejected) || (obstacle.is_known() && !gap.obstacle.blocks))
      gap.obstacle = obstacle;
    waits_.push_back({key, std::min(since, gap.start), std::move(gap), std::move(obstacle)});
    return waits_.back();
  }

 private:
  /// The fetch that a slow follower sent before its lag was raised still returns, and can end the wait.
  bool is_still_delay(const ProgressGap& gap, const Obstacle& obstacle) const {
    const auto has_just_changed = [this](BrokerId id) { return now_ - last_fault_of(world_, id) <= kBlockedLimit; };
    return obstacle.detail == StallReason::follower && gap.obstacle.detail == StallReason::follower && !gap.obstacle.blocks &&
           any_of(obstacle.brokers, has_just_changed);
  }

  const World& world_;
  Time now_;
  const ClientRecord& record_;
  std::vector<PartitionWait> waits_;
};

/// When the partition's oldest batch was ready to be sent.
Time oldest_due(const Producer& producer, std::int32_t partition, bool has_waited = true) {
  const auto queue = producer.partitions.find(partition);
  Time due = kNever;
  if (queue == producer.partitions.end()) return due;
  const auto add = [&](const ProducerBatch& batch) {
    // After a change of acks, an old request can time out while its partition takes writes. The wait then begins with the retry.
    const bool is_late_retry = !has_waited && producer.net.instance > 0 && batch.last_error == ErrorCode::REQUEST_TIMED_OUT;
    due = std::min(due, is_late_retry ? batch.not_before : batch.created + batch.settings->linger);
  };
  for (const ProducerBatch& batch : queue->second.flying)
    if (!batch.draining) add(batch);
  for (const ProducerBatch& batch : queue->second.waiting) {
    add(batch);
    // Only retries can be out of order.
    if (batch.attempts == 0) break;
  }
  return due;
}

obstacles::Route route_of(const World& world, const Producer& producer, std::int32_t partition) {
  obstacles::Route route{producer.net.self, world.meta.live_slot_of(producer::tp_of(producer, partition))};
  if (route.slot.v < 0) return route;
  route.leader = producer::known_leader(producer, partition);
  if (const auto queue = producer.partitions.find(partition); queue != producer.partitions.end()) {
    const auto sent = std::ranges::find(queue->second.flying, false, &ProducerBatch::draining);
    if (sent != queue->second.flying.end()) route.leader = sent->tried;
  }
  return route;
}

/// What holds up the request that the broker is handling for the producer.
Obstacle obstacle_of_connection(const World& world, const Producer& producer, BrokerId leader) {
  const ClientConnection* connection = client::connection(producer.net, leader);
  if (connection == nullptr) return {};
  Obstacle worst;
  for (const auto& [id, request] : world.broker(leader)->purgatory) {
    if (request.from != producer.net.self || request.corr != connection->requests.corr) continue;
    for (const PendingProduce::Part& part : request.parts)
      if (!part.done && !worst.blocks)
        worst = obstacles::to_writes(world, {request.from, world.meta.slot_of(part.answer.tp), leader}, true);
  }
  return worst;
}

Obstacle blocked_by(StallReason reason, TopicPartition partition, BrokerId leader = kNoBroker) {
  return {reason, reason, partition, leader, {}, true};
}

Obstacle lack_of_metadata(const World& world, const Producer& producer) {
  return obstacles::of_cluster(world, world.meta.find(producer.topic) == nullptr ? StallReason::no_topic : StallReason::metadata);
}

/// Why send() or commitTransaction() does not return.
Obstacle obstacle_of_call(const World& world, const Producer& producer) {
  const bool commits = producer.transaction.end != ProducerTransaction::End::none;
  return commits ? obstacles::of_cluster(world, StallReason::coordinator) : lack_of_metadata(world, producer);
}

void add_unread_requests(const World& world, const Producer& producer, WaitList& waits) {
  for (const ClientConnection& connection : producer.net.connections) {
    std::set<std::int32_t> seen;
    for (const SocketBuffer::Request& oldest : connection.socket.unread) {
      if (!waits.is_overdue(oldest.sent)) break;
      if (!seen.insert(oldest.partition).second) continue;
      const TopicPartition partition = producer::tp_of(producer, oldest.partition);
      const Slot slot = world.meta.live_slot_of(partition);
      const Obstacle obstacle =
          slot.v < 0 ? Obstacle{} : obstacles::to_writes(world, {producer.net.self, slot, connection.broker}, false);
      // A write to the socket ends the gap under the producer's usual key, so this one has the topic.
      if (obstacle.blocks) waits.add(partition, partition, oldest.sent, obstacle);
    }
  }
}

void add_simulated(const World& world, const Producer& producer, WaitList& waits) {
  for (const std::int32_t partition : producer.active) {
    const Time due = oldest_due(producer, partition, waits.record().gaps.contains(key_of(partition)));
    if (waits.is_overdue(due))
      waits.add(key_of(partition), producer::tp_of(producer, partition), due, obstacle_of(world, producer, partition));
  }
  if (const Time due = producer::next_record(producer); waits.is_overdue(due) && !producer::has_batches(producer))
    waits.add({}, {}, due, obstacle_of_call(world, producer));
  if (producer.net.uses_socket_buffers) add_unread_requests(world, producer, waits);
  for (const auto& [key, gap] : waits.record().gaps) {
    const std::int32_t partition = key.partition.v;
    const bool keeps_failing = producer.running && gap.has_failures && world.now() - gap.end <= kBlockedLimit;
    if (!keeps_failing || waits.is_overdue(partition < 0 ? producer::next_record(producer) : oldest_due(producer, partition)))
      continue;
    waits.add(key, producer::tp_of(producer, partition), gap.start, obstacle_of(world, producer, partition)).gap.end = gap.end;
  }
}

void add_real(const World& world, const Producer& producer, const Broker& broker, WaitList& waits) {
  for (const auto& [id, request] : broker.purgatory) {
    if (request.from.kind != NodeKind::external) continue;
    const auto connection = world.external.connections.find(request.from.id);
    if (connection == world.external.connections.end() || connection->second.producer != producer.index) continue;
    for (const PendingProduce::Part& part : request.parts) {
      const Slot slot = world.meta.slot_of(part.answer.tp);
      const Replica* leader = part.done ? nullptr : broker.replica(slot);
      const std::optional<LogEntry> entry = leader == nullptr ? std::nullopt : leader->log.find(part.needs + -1);
      if (!entry || !waits.is_overdue(entry->appended)) continue;
      waits.add(key_of(leader->tp.partition.v), leader->tp, entry->appended,
                obstacles::to_writes(world, {{}, slot, broker.id}, true));
    }
  }
}

Obstacle obstacle_of_batch(const World& world, const Producer& producer, const real_traffic::UnansweredBatch& batch) {
  return obstacles::to_writes(world, {{}, world.meta.slot_of(batch.partition), batch.broker}, producer.settings->acks == -1);
}

/// A real producer's batch is stalled by the time that its first record has waited, also in the client and behind other requests.
void add_stalled_batches(const World& world, const Producer& producer, WaitList& waits) {
  for (const real_traffic::UnansweredBatch& batch : real_traffic::unanswered(world, producer, world.now() - kHealthyWait)) {
    const Obstacle obstacle = obstacle_of_batch(world, producer, batch);
    // An acknowledgement ends the gap under the producer's usual key, so this one has the topic.
    if (world.now() - batch.since > (obstacle.blocks ? kBlockedLimit : kDelayedLimit))
      waits.add(batch.partition, batch.partition, batch.since, obstacle);
  }
}

/// Notes what holds up a real producer now, which later explains the age of its records.
void observe_real(World& world, const Producer& producer) {
  if (!producer.running && !real_traffic::is_cut_off(world, producer.index)) return;
  for (const real_traffic::UnansweredBatch& batch : real_traffic::unanswered(world, producer, world.now() - kHealthyWait)) {
    real_traffic::note_held(world, producer.index, batch.arrived);
    Obstacle delay = obstacle_of_batch(world, producer, batch);
    if (!delay.is_known() || delay.blocks) continue;
    real_traffic::edit(world, producer.index).delay = std::move(delay);
  }
  ProducerTraffic& traffic = real_traffic::edit(world, producer.index);
  const bool is_held = world.now() - traffic.held_until <= kBlockedLimit;
  if (is_held && traffic.delay.is_known() && traffic.delay.causes.empty())
    traffic.delay.causes = obstacles::causes_of(world, producer.index, traffic.delay);
  if (world.now() - traffic.held_until > kDelayedLimit) traffic.delay = {};
  const Time used_since = (is_held ? traffic.held_from : world.now()) - real_traffic::kAbsenceLimit;
  for (const auto& [partition, request] : client_records::of(world, producer.index).requested) {
    const Slot slot = world.meta.live_slot_of(partition);
    if (slot.v < 0 || request.second < used_since) continue;
    Obstacle blocker = obstacles::to_writes(world, obstacles::direct_route(world, slot), producer.settings->acks == -1);
    if (!blocker.blocks) continue;
    blocker.causes = obstacles::causes_of(world, producer.index, blocker);
    traffic.blocker = std::move(blocker);
    traffic.blocked_at = world.now();
    return real_traffic::note_held(world, producer.index, world.now());
  }
}

void add_rejections(const World& world, const Producer& producer, WaitList& waits) {
  for (const auto& [key, gap] : waits.record().gaps) {
    const Slot slot = world.meta.live_slot_of(gap.partition);
    if (!gap.has_failures || slot.v < 0 || world.now() - gap.end > kBlockedLimit) continue;
    const bool acks_all = producer.settings != nullptr && producer.settings->acks == -1;
    Obstacle obstacle = obstacles::to_writes(world, obstacles::direct_route(world, slot), acks_all);
    if (!obstacle.blocks) obstacle = blocked_by(StallReason::rejected, gap.partition);
    waits.add(key, gap.partition, gap.start, std::move(obstacle)).gap.end = gap.end;
  }
}

/// Whether the leader has long had a record for the consumer.
bool has_overdue_record(const World& world, const Consumer& consumer, const ConsumedPartition& partition) {
  const Slot slot = world.meta.live_slot_of(partition.tp);
  if (slot.v < 0 || consumer.real || consumer.settings.share) return false;
  const Replica* leader = world.replica(world.meta.partition(slot).now().leader, slot);
  if (leader == nullptr || partition.position >= leader->log.end()) return false;
  const std::optional<LogEntry> next = leader->log.find(std::max(partition.position, leader->log.start()));
  return next && world.now() - next->appended > consumer.settings.fetch_max_wait;
}

/// The partitions of a member that was killed wait for its session to end. The first running member reports that wait.
void add_unowned(const World& world, const Consumer& consumer, WaitList& waits) {
  bool lost_member = false;
  for (const Consumer& other : world.consumers) {
    if (other.group != consumer.group) continue;
    if (other.real || other.settings.share || (other.running && other.index < consumer.index)) return;
    lost_member = lost_member || !other.running;
  }
  if (!lost_member) return;
  const auto owners = consumer::partition_owners(world, consumer.group);
  for (const auto& [id, progress] : consumer::find_progress(world, consumer.group)->partitions) {
    if (owners.contains(id) || world.meta.live_slot_of(id).v < 0 || client::topic(consumer.net, id.topic) == nullptr) continue;
    waits.add(id, id, world.now(), blocked_by(StallReason::unowned, id));
  }
}

void add_consumer(const World& world, const Consumer& consumer, WaitList& waits) {
  if (!consumer.running) return;
  const bool is_busy = consumer.loop.step == PollLoop::Step::processing;
  const bool joins = consumer.assigned.empty() && consumer.phase != ConsumerPhase::stable;
  if (!consumer.real && !is_busy && (joins || !consumer.loop.in_poll())) {
    Obstacle obstacle = obstacles::to_group(world, consumer);
    // A new member expects to wait for its first assignment.
    if (joins && !obstacle.is_known())
      obstacle = {.reason = StallReason::rebalance, .detail = StallReason::rebalance, .blocks = consumer.records_read > 0};
    if (obstacle.is_known()) waits.add({}, {}, waits.start_of_read_wait({}), std::move(obstacle));
    return;
  }
  add_unowned(world, consumer, waits);
  for (const ConsumedPartition& partition : consumer.assigned) {
    if (!partition.fetched.empty()) continue;
    Obstacle obstacle = obstacles::to_reads(world, consumer, partition);
    if (is_busy ? obstacle.blocks : obstacle.is_known() || has_overdue_record(world, consumer, partition))
      waits.add(partition.tp, partition.tp, waits.start_of_read_wait(partition.tp), std::move(obstacle));
  }
}

bool continues_last_stall(const ClientRecord& record, const PartitionWait& wait) {
  if (record.stalls.empty() || record.stalls.back().end < wait.gap.start) return false;
  const ClientStall& stall = record.stalls.back();
  // A consumer also records the wait of a killed member's partitions, while it goes on reading its own.
  return std::ranges::count(stall.reasons, StallReason::unowned, &Obstacle::detail) == 0 ||
         record.progress_of({}) <= stall.start + kBlockedLimit;
}

bool is_at_work(const World& world, ClientIndex client) {
  if (client.producer.v < 0) return world.consumers[static_cast<std::size_t>(client.consumer.v)].running;
  const Producer& producer = world.producers[static_cast<std::size_t>(client.producer.v)];
  return producer.running || !producer.active.empty();
}

void update(const World& world, ClientIndex client, ClientRecord& record) {
  std::vector<PartitionWait> waits = of(world, client);
  const bool at_work = is_at_work(world, client);
  if (at_work) record.note_active(world.now(), world.now());
  for (PartitionWait& wait : waits) {
    record.note_gap(wait.gap);
    record.gaps[wait.key] = std::move(wait.gap);
  }
  // A fault can end before its stall does, so its event is noted while it holds.
  if (!record.stalls.empty() && world.now() - record.stalls.back().end <= kCheckInterval) {
    for (Obstacle& reason : record.stalls.back().reasons)
      if (reason.causes.empty()) reason.causes = obstacles::causes_of(world, client, reason);
  }
  std::erase_if(record.gaps,
                [&](const auto& gap) { return gap.second.end < world.now() && !(at_work && gap.second.has_failures); });
}

/// Returns false if there was nothing to check.
bool check(World& world, ClientIndex client) {
  if (!is_at_work(world, client) && client_records::of(world, client).gaps.empty()) return false;
  update(world, client, client_records::edit(world, client));
  return true;
}

}  // namespace

Obstacle obstacle_of(const World& world, const Producer& producer, std::int32_t partition) {
  const obstacles::Route route = route_of(world, producer, partition);
  Obstacle rejected = blocked_by(StallReason::rejected, producer::tp_of(producer, partition), route.leader);
  if (route.slot.v < 0) return partition < 0 && rejected.partition.topic.v >= 0 ? rejected : lack_of_metadata(world, producer);
  Obstacle own = obstacles::to_writes(world, route, producer.settings->acks == -1);
  if (own.blocks) return own;
  const Obstacle earlier = obstacle_of_connection(world, producer, route.leader);
  if (earlier.blocks || (earlier.is_known() && !own.is_known())) return obstacles::behind(StallReason::earlier_request, earlier);
  if (producer.settings->idempotence && producer.producer_id < 0 && !own.is_known())
    return obstacles::of_cluster(world, StallReason::coordinator);
  const auto queue = producer.partitions.find(partition);
  const bool has_error = queue != producer.partitions.end() && queue->second.reported != ErrorCode::NONE;
  return has_error && !own.is_known() ? rejected : own;
}

std::vector<PartitionWait> of(const World& world, ClientIndex client) {
  WaitList waits(world, client);
  if (client.producer.v < 0) {
    add_consumer(world, world.consumers[static_cast<std::size_t>(client.consumer.v)], waits);
  } else if (const Producer& producer = world.producers[static_cast<std::size_t>(client.producer.v)]; producer.real) {
    add_rejections(world, producer, waits);
    for (const Broker& broker : world.brokers) add_real(world, producer, broker, waits);
    add_stalled_batches(world, producer, waits);
  } else {
    add_simulated(world, producer, waits);
  }
  return waits.take();
}

std::optional<api::ClientWait> longest(const World& world, ClientIndex client, const std::vector<PartitionWait>& waits) {
  const auto rank = [&world](const PartitionWait& wait) {
    return std::tuple(world.now() - wait.since < kHealthyWait, !wait.gap.is_stall(), !wait.obstacle.blocks,
                      wait.obstacle.reason == StallReason::earlier_request, wait.obstacle.detail == StallReason::stale_leader,
                      wait.since);
  };
  const auto first = std::ranges::min_element(waits, {}, rank);
  if (first == waits.end() || world.now() - first->since < kHealthyWait) return std::nullopt;
  std::set<BrokerId> brokers;
  for (const PartitionWait& wait : waits)
    if (wait.obstacle.detail == first->obstacle.detail) brokers.insert(wait.obstacle.brokers.begin(), wait.obstacle.brokers.end());
  const std::vector<ClientStall>& stalls = client_records::of(world, client).stalls;
  const bool extends_stall = continues_last_stall(client_records::of(world, client), *first);
  const auto is_other = [&](const Obstacle& reason) {
    // One broker can be a dead leader and a dead follower at once, but a leader change comes after both.
    if (brokers.empty() || reason.brokers.empty() || first->obstacle.detail == StallReason::stale_leader)
      return reason.detail != first->obstacle.detail;
    return !std::ranges::includes(brokers, reason.brokers);
  };
  const Time stalled_since = extends_stall ? std::min(stalls.back().start, first->since) : first->since;
  const auto failed_later = [&](BrokerId id) { return last_fault_of(world, id) > stalled_since + api::kUsualWait; };
  return api::ClientWait{
      .partition = first->gap.partition,
      .since = first->since,
      .obstacle = first->obstacle,
      .brokers = {brokers.begin(), brokers.end()},
      .is_stall = first->gap.is_stall(),
      .stalled_since = stalled_since,
      .had_other_reason = any_of(brokers, failed_later) || (extends_stall && any_of(stalls.back().reasons, is_other)),
      .is_partial = client.consumer.v >= 0 && client_records::of(world, client).progress_of({}) > stalled_since + kBlockedLimit};
}

void check_before(World& world, Time until) {
  const auto next_after = [](Time time) { return Time{(time.us / kCheckInterval.us + 1) * kCheckInterval.us}; };
  if (world.clients_still || (world.producers.empty() && world.consumers.empty())) {
    world.next_stall_check = next_after(until - micros(1));
    return;
  }
  for (; world.next_stall_check < until; world.next_stall_check = next_after(world.now())) {
    world.timers.advance_to(std::max(world.next_stall_check, world.now()));
    ClientRecords& records = client_records::edit(world);
    while (records.producers_seen < world.producers.size())
      records.watched.push_back(world.producers[records.producers_seen++].index);
    std::erase_if(records.watched, [&world](ProducerIndex index) {
      const Producer& producer = world.producers[static_cast<std::size_t>(index.v)];
      if (producer.real) observe_real(world, producer);
      return !check(world, index) && producer.one_shot;
    });
    for (const Consumer& consumer : world.consumers) check(world, consumer.index);
  }
}

ClientRecord record_now(const World& world, ClientIndex client) {
  ClientRecord record = client_records::of(world, client);
  update(world, client, record);
  return record;
}

std::int64_t stuck_in_sockets(const World& world, const Producer& producer) {
  if (!producer.net.uses_socket_buffers) return 0;
  const auto sent_before = [&](Time time) {
    std::int64_t records = 0;
    for (const BatchRef& batch : producer_requests::unread_batches(world, producer.net.self, kNoBroker, time))
      if (world.ledger.find(batch->id)->at_large) records += batch->count;
    return records;
  };
  // Newer records are queued behind the overdue ones.
  return sent_before(world.now() - kHealthyWait) > 0 ? sent_before(kNever) : 0;
}

Backlog backlog_of(const World& world, const Producer& producer) {
  const ClientRecord& record = client_records::of(world, producer.index);
  Backlog backlog{.longest_wait = std::max(record.latency.longest(), record.longest_failed_wait)};
  const auto add = [&](std::int64_t records, Time offered, bool draining) {
    backlog.longest_wait = std::max(backlog.longest_wait, world.now() - offered);
    if (draining) {
      backlog.draining += records;
    } else {
      backlog.since = std::min(backlog.since.value_or(offered), offered);
    }
  };
  for (const std::int32_t partition : producer.active) {
    const ProducerPartition& queue = producer.partitions.at(partition);
    backlog.records += queue.records;
    queue.for_each_oldest([&add](const ProducerBatch& batch) { add(batch.records(), batch.first_send, batch.draining); });
  }
  if (producer.blocked_since != kNever) {
    backlog.blocked = !producer.is_paced() ? producer.settings->count.value_or(0) - producer.made : 1;
    backlog.records += backlog.blocked;
    add(backlog.blocked, producer.blocked_since, false);
  }
  return backlog;
}

}  // namespace hw::client_waits
