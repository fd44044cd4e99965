#include "core/explain/client_claims.h"

#include <set>

#include "core/api/client_views.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/partition_flow.h"

namespace hw::explain {
namespace {

using api::StallReason;

constexpr Duration kErrorIsRecent = secs(2);
// A stall ends within this time of its repair, because clients back off.
constexpr Duration kTimeToResume = secs(3);

template <class T>
void append(std::vector<T>& to, const std::vector<T>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

bool is_own_stall(const api::WaitView& wait) { return wait.is_stall && wait.obstacle.reason != StallReason::unowned; }

void add_wait(Claim& claim, const api::WaitView& wait) {
  if (wait.partition.topic.v >= 0 && wait.partition.partition.v >= 0) claim.partitions.push_back(wait.partition);
  append(claim.causes, wait.obstacle.causes);
}

/// These partitions among all partitions of their topics.
claim::Share share_of(const std::vector<TopicPartition>& partitions, const api::Snapshot& snapshot) {
  std::set<TopicIndex> topics;
  for (const TopicPartition partition : partitions) topics.insert(partition.topic);
  claim::Share share{std::ssize(partitions)};
  for (const TopicIndex index : topics)
    if (const api::TopicView* topic = api::topic_in(snapshot, index)) share.whole += std::ssize(topic->partitions);
  return share;
}

template <class Client>
std::optional<Claim> stall_in_record(const api::Snapshot& snapshot, const Client& client) {
  if (!client.record || !client.wait || none_of(client.record->waits, is_own_stall)) return std::nullopt;
  Claim claim{.kind = ClaimKind::stalled, .clients = {client.index}};
  claim::Stall stall{.obstacle = client.wait->obstacle};
  bool as_a_whole = false;
  for (const api::WaitView& wait : client.record->waits) {
    if (!is_own_stall(wait)) continue;
    as_a_whole = as_a_whole || wait.partition.partition.v < 0;
    stall.longest = std::max(stall.longest, snapshot.now - wait.since);
    add_wait(claim, wait);
  }
  if (claim.causes.empty()) claim.causes = client.record->stall_causes;
  sort_unique(claim.partitions);
  const claim::Share share = as_a_whole ? claim::Share{} : share_of(claim.partitions, snapshot);
  if (share.whole > 0 && (share.part < share.whole || client.wait->is_partial)) stall.share = share;
  if (!stall.share && !client.wait->is_partial) stall.longest = snapshot.now - client.wait->stalled_since;
  // A client has no wait where it has no records, so only a record that got through shows that it still works.
  const bool still_works = client.wait->is_partial || client.record->progressed_at > client.wait->stalled_since;
  if (share.part < share.whole && still_works) stall.partial = claim.clients;
  claim.facts = std::move(stall);
  return claim;
}

/// Calls visit(client) for each producer and consumer that has a record.
template <class Visit>
void for_each_record(const api::Snapshot& snapshot, const Visit& visit) {
  for (const api::ProducerView& producer : snapshot.producers)
    if (producer.record) visit(producer);
  for (const api::ConsumerView& consumer : snapshot.consumers)
    if (consumer.record) visit(consumer);
}

void finish(Claim claim, const ClaimEvidence& evidence, Claims& claims) {
  sort_unique(claim.clients);
  sort_unique(claim.partitions);
  sort_unique(claim.brokers);
  claim.causes = evidence.faults_of(std::move(claim.causes));
  claims.push_back(std::move(claim));
}

void add_stalls(const ClaimEvidence& evidence, Claims& claims) {
  std::optional<Claim> all;
  const auto add = [&](ClientIndex client) {
    const std::optional<Claim> own = stall_of(evidence.snapshot, client);
    if (!own) return;
    if (!all) {
      all = own;
      return;
    }
    auto& stall = std::get<claim::Stall>(all->facts);
    const auto& more = own->as<claim::Stall>();
    if (own->partitions != all->partitions || !more.share) stall.share.reset();
    append(stall.partial, more.partial);
    stall.longest = std::max(stall.longest, more.longest);
    if (stall.obstacle.reason != more.obstacle.reason) stall.obstacle = {};
    append(all->clients, own->clients);
    append(all->partitions, own->partitions);
    append(all->causes, own->causes);
  };
  for (const api::ProducerView& producer : evidence.snapshot.producers) add(producer.index);
  for (const api::ConsumerView& consumer : evidence.snapshot.consumers) add(consumer.index);
  if (!all) return;
  const api::ProducerView* producer = api::producer_in(evidence.snapshot, all->clients.front().producer);
  if (auto& stall = std::get<claim::Stall>(all->facts); producer != nullptr && stall.share) {
    const auto is_closed = [&](const api::WireView& wire) {
      const api::PartitionView* partition = api::partition_in(evidence.snapshot, wire.partition);
      return partition != nullptr && gate_of(evidence.snapshot, *partition, producer).is_closed;
    };
    // The share of the stalled partitions would contradict the gates and the cards, which also count the delayed ones.
    const auto closed = count_if(producer->record->wires, is_closed);
    if (closed > stall.share->part && all->clients.size() == 1) stall.waiting = {closed, stall.share->whole};
    if (closed > stall.share->part && all->clients.size() > 1) stall.share.reset();
  }
  finish(std::move(*all), evidence, claims);
}

bool uses_old_leader(const api::WaitView& wait, const api::Snapshot& snapshot) {
  const api::Obstacle& obstacle = wait.obstacle;
  if (obstacle.reason != StallReason::stale_leader || obstacle.leader == kNoBroker) return false;
  const api::PartitionView* partition = api::partition_in(snapshot, obstacle.partition);
  return partition != nullptr && obstacle.partition == wait.partition && partition->leader != obstacle.leader;
}

/// A running member reports the partitions of a killed one as its wait. Without such a member, their unread records show it.
void add_partitions_of_dead_groups(Claim& unowned, const ClaimEvidence& evidence) {
  const api::Snapshot& snapshot = evidence.snapshot;
  for (const api::ConsumerView& dead : snapshot.consumers) {
    const auto runs = [&dead](const api::ConsumerView& each) { return each.group == dead.group && each.running; };
    if (dead.real || !dead.lingering || !dead.lingering->killed || any_of(snapshot.consumers, runs)) continue;
    const std::map<TopicPartition, Reading> readings = readings_of(snapshot, dead.group);
    if (none_of(readings, [](const auto& each) { return each.second.unread > 0; })) continue;
    for (const auto& [partition, reading] : readings) unowned.partitions.push_back(partition);
    unowned.causes.push_back(dead.lingering->event);
  }
}

void add_details_of_waits(const ClaimEvidence& evidence, Claims& claims) {
  Claim unowned{ClaimKind::unowned};
  Claim failed{ClaimKind::failed};
  Claim old_leader{ClaimKind::old_leader};
  std::int64_t failed_now = 0;
  std::int64_t failed_in_run = 0;
  for_each_record(evidence.snapshot, [&](const auto& client) {
    for (const api::WaitView& wait : client.record->waits) {
      if (!wait.is_stall) continue;
      if (wait.obstacle.reason == StallReason::unowned) add_wait(unowned, wait);
      if (wait.failed > 0) {
        add_wait(failed, wait);
        failed.clients.emplace_back(client.index);
        failed_now += wait.failed;
      }
      // The claim reads as the reason for the stall, so no other obstacle may be what holds the client up.
      const bool has_other_reason = client.wait && client.wait->obstacle.detail != StallReason::stale_leader;
      if (has_other_reason || !uses_old_leader(wait, evidence.snapshot)) continue;
      add_wait(old_leader, wait);
      old_leader.clients.emplace_back(client.index);
      old_leader.brokers.push_back(wait.obstacle.leader);
    }
  });
  // The cards count the failures of the whole run.
  for (const api::ProducerView& producer : evidence.snapshot.producers)
    if (is_among(failed.clients, ClientIndex(producer.index))) failed_in_run += producer.ledger.failed;
  failed.facts = claim::Records{failed_now, failed_in_run > failed_now ? std::optional(failed_in_run) : std::nullopt};
  add_partitions_of_dead_groups(unowned, evidence);
  sort_unique(unowned.partitions);
  unowned.facts = share_of(unowned.partitions, evidence.snapshot);
  if (!unowned.partitions.empty()) finish(std::move(unowned), evidence, claims);
  if (!failed.clients.empty()) finish(std::move(failed), evidence, claims);
  if (!old_leader.clients.empty()) finish(std::move(old_leader), evidence, claims);
}

void add_error(const ClaimEvidence& evidence, Claims& claims) {
  const api::ProducerView* producer = first_where(evidence.snapshot.producers, [&evidence](const api::ProducerView& each) {
    // A stall also begins with a closed connection, which is no news beside it.
    const bool is_answer = each.last_error != "NETWORK_EXCEPTION" && each.last_error != "REQUEST_TIMED_OUT";
    return !each.last_error.empty() && is_answer && evidence.snapshot.now - each.last_error_at <= kErrorIsRecent &&
           (each.acked_at <= each.last_error_at || (each.wait && each.wait->is_stall));
  });
  if (producer == nullptr) return;
  Claim claim{.kind = ClaimKind::error, .facts = claim::Error{producer->last_error}, .clients = {producer->index}};
  if (producer->record) claim.causes = {producer->record->error_event};
  finish(std::move(claim), evidence, claims);
}

bool is_queued(const api::ProducerView& producer, Duration latency, const api::Snapshot& snapshot) {
  Duration delay;
  for (const auto& broker : snapshot.brokers) delay = std::max(delay, broker->lag);
  return producer.acks == api::Acks::all && delay.us > 0 && latency > delay * 3 && snapshot.links.empty();
}

void add_slow_writes(const ClaimEvidence& evidence, Claims& claims) {
  Claim slowest;
  Duration longest;
  for (const api::ProducerView& producer : evidence.snapshot.producers) {
    if (!producer.record || any_of(producer.record->waits, is_own_stall)) continue;
    Claim claim{.clients = {producer.index}, .causes = producer.record->latency_causes};
    // Whole seconds keep a wait that grows from reading as a second countdown.
    const Duration waited = secs(time_overdue(producer, evidence.snapshot.now).ms() / 1000);
    // Without a present fault, a high mean comes from a few late retries, and the other records do not wait.
    const bool has_latency =
        producer.acks != api::Acks::none && !claim.causes.empty() && producer.record->latency > millis(producer.linger_ms * 2);
    const Duration duration = std::max(waited, has_latency ? producer.record->latency : Duration{});
    for (const api::WaitView& wait : producer.record->waits) append(claim.causes, wait.obstacle.causes);
    claim.kind = duration >= api::kUsualWait ? ClaimKind::slow_writes : ClaimKind::higher_latency;
    if (duration <= longest || (claim.kind == ClaimKind::higher_latency && producer.record->latency_causes.empty())) continue;
    claim.facts = claim::Latency{duration, is_queued(producer, duration, evidence.snapshot)};
    slowest = std::move(claim);
    longest = duration;
  }
  if (longest.us > 0) finish(std::move(slowest), evidence, claims);
}

void add_late_reads(const ClaimEvidence& evidence, Claims& claims) {
  Claim latest;
  Duration longest = api::kUsualWait;
  for (const api::ConsumerView& consumer : evidence.snapshot.consumers) {
    // The records of a consumer that is slow itself are late without any fault.
    const bool is_slow = consumer.poll_loop && consumer.poll_loop->work.us > 0;
    if (!consumer.record || !consumer.running || is_slow || any_of(consumer.record->waits, is_own_stall)) continue;
    std::vector<EventSeq> causes = consumer.record->latency_causes;
    Duration duration = causes.empty() ? Duration{} : consumer.record->latency;
    for (const api::WaitView& wait : consumer.record->waits) {
      // An open transaction holds records back on purpose.
      if (wait.obstacle.reason == StallReason::open_transaction || wait.obstacle.reason == StallReason::unowned) continue;
      duration = std::max(duration, secs((evidence.snapshot.now - wait.since).ms() / 1000));
      append(causes, wait.obstacle.causes);
    }
    if (duration < longest) continue;
    latest = {
        .kind = ClaimKind::late_reads, .facts = claim::Latency{duration}, .clients = {consumer.index}, .causes = std::move(causes)};
    longest = duration;
  }
  if (!latest.clients.empty()) finish(std::move(latest), evidence, claims);
}

/// The newest stall that the chain caused or ended, or null.
const api::StallPeriod* stall_of_chain(const api::RecordFlow& flow, const ClaimEvidence& evidence) {
  if (flow.stalls.empty() || flow.stalls.back().end < evidence.chain.roots.front()->time) return nullptr;
  const api::StallPeriod& stall = flow.stalls.back();
  const auto ends_it = [&stall](const Event* event) {
    return event->time > stall.start && event->time <= stall.end && stall.end - event->time <= kTimeToResume;
  };
  const bool belongs = overlap(evidence.roots_of(stall.causes), evidence.chain_roots()) || any_of(evidence.chain.roots, ends_it) ||
                       any_of(evidence.chain.effects, ends_it);
  return belongs ? &stall : nullptr;
}

bool writes_went_on(const ClaimEvidence& evidence) {
  const std::vector<api::StallPeriod>& stalls = evidence.snapshot.experience->writes.stalls;
  const Event* election = evidence.chain.latest(EventKind::leader_changed);
  if (election == nullptr || (!stalls.empty() && stalls.back().end >= evidence.chain.roots.front()->time)) return false;
  const auto has_written = [&](const api::ProducerView& producer) {
    const api::TopicView* topic = api::topic_in(evidence.snapshot, election->partition.topic);
    return topic != nullptr && topic->name == producer.topic && producer.acked_at > election->time + api::kUsualWait * 2;
  };
  return any_of(evidence.snapshot.producers, has_written);
}

/// What the chain has cost the clients, once none of them waits.
void add_aftermath(const ClaimEvidence& evidence, Claims& claims) {
  const api::Experience* experience = evidence.snapshot.experience.get();
  if (experience == nullptr || evidence.chain.roots.empty() || experience->writes.is_stalled() || experience->reads.is_stalled())
    return;
  // The brokers do not see how long a real producer waits.
  if (experience->real_producer_seen && *experience->real_producer_seen + api::kUsualWait >= evidence.chain.roots.front()->time)
    return;
  const api::StallPeriod* writes = stall_of_chain(experience->writes, evidence);
  const api::StallPeriod* stall = writes != nullptr ? writes : stall_of_chain(experience->reads, evidence);
  if (stall == nullptr && !writes_went_on(evidence)) return;
  const ClaimKind kind = writes != nullptr ? ClaimKind::writes_resumed : ClaimKind::reads_resumed;
  claims.push_back(stall != nullptr ? Claim{kind, extent_of(*stall)} : Claim{ClaimKind::uninterrupted});
  claims.back().causes = evidence.chain_roots();
  claims.push_back({.kind = ClaimKind::totals, .facts = delivery_totals_of(evidence.snapshot), .causes = evidence.chain_roots()});
}

}  // namespace

std::optional<Claim> stall_of(const api::Snapshot& snapshot, ClientIndex client) {
  if (const api::ConsumerView* consumer = api::consumer_in(snapshot, client.consumer)) return stall_in_record(snapshot, *consumer);
  const api::ProducerView* producer = api::producer_in(snapshot, client.producer);
  if (producer == nullptr) return std::nullopt;
  if (producer->record) return stall_in_record(snapshot, *producer);
  // A lab measures only the oldest record of its producers.
  const Duration waited = time_overdue(*producer, snapshot.now);
  if (waited <= api::kUsualWait) return std::nullopt;
  return Claim{.kind = ClaimKind::stalled, .facts = claim::Stall{waited}, .clients = {client}};
}

claim::Stall extent_of(const api::StallPeriod& stall) {
  using Of = claim::Share::Of;
  const Duration length = stall.end - stall.start;
  if (stall.extent == api::StallPeriod::Extent::total) return {length};
  if (stall.topic_partitions == 0 && stall.stalled_clients == stall.active_clients) return {length};
  const claim::Share share =
      stall.stalled_clients < stall.active_clients
          ? claim::Share{stall.stalled_clients, stall.active_clients, stall.client.consumer.v >= 0 ? Of::consumers : Of::producers}
          : claim::Share{stall.stalled_partitions, stall.topic_partitions};
  return {std::min(length, stall.longest_gap), share.whole > 0 ? std::optional(share) : std::nullopt};
}

void add_client_claims(const ClaimEvidence& evidence, Claims& claims) {
  const std::size_t before = claims.size();
  add_stalls(evidence, claims);
  add_details_of_waits(evidence, claims);
  add_error(evidence, claims);
  const bool is_blocked = claims.size() > before;
  add_slow_writes(evidence, claims);
  add_late_reads(evidence, claims);
  if (!is_blocked) add_aftermath(evidence, claims);
}

}  // namespace hw::explain
