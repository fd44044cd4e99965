#include "core/explain/change_claims.h"

#include <map>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/ancestry.h"
#include "core/explain/incident.h"

namespace hw::explain {
namespace {

// For this long, an action or a truncation comes before a state that has another cause.
constexpr Duration kTimeToRead = secs(4);
// Logs are cleaned rarely, so time usually runs fast while someone waits for it.
constexpr Duration kTimeToReadCleanup = secs(60);

void add_event(Claim& claim, const Event& event) {
  claim.partitions.push_back(event.partition);
  claim.causes.push_back(event.seq);
}

void add_if_any(Claim claim, const ClaimEvidence& evidence, Claims& claims) {
  if (claim.partitions.empty()) return;
  sort_unique(claim.partitions);
  sort_unique(claim.brokers);
  claim.causes = evidence.roots_of(std::move(claim.causes));
  claims.push_back(std::move(claim));
}

/// The chain's elections whose winners still lead, by partition.
std::map<TopicPartition, const Event*> standing_elections(const ClaimEvidence& evidence) {
  std::map<TopicPartition, const Event*> elections;
  for (const Event* event : evidence.chain.effects)
    if (event->knows<fact::Election>() != nullptr) elections[event->partition] = event;
  std::erase_if(elections, [&evidence](const auto& entry) {
    const api::PartitionView* partition = api::partition_in(evidence.snapshot, entry.first);
    const BrokerId winner = entry.second->template knows<fact::Election>()->to;
    return partition == nullptr || winner == kNoBroker || partition->leader != winner;
  });
  return elections;
}

void add_elections(const ClaimEvidence& evidence, Claims& claims) {
  Claim all{ClaimKind::new_leaders};
  Claim unclean{ClaimKind::unclean_elections};
  Claim last_known{ClaimKind::last_known_leader};
  const auto add = [](Claim& claim, const Event& event) {
    if (claim.partitions.empty()) claim.event = event.seq;
    add_event(claim, event);
  };
  for (const auto& [id, event] : standing_elections(evidence)) {
    add(all, *event);
    if (event->kind == EventKind::leader_unclean && event->reason != EventReason::possibly_unclean) add(unclean, *event);
    if (event->knows<fact::Election>()->last_known_leader) add(last_known, *event);
  }
  for (Claim* claim : {&all, &unclean, &last_known}) add_if_any(std::move(*claim), evidence, claims);
}

void add_isr_change(const ClaimEvidence& evidence, Claims& claims) {
  const Event* left = evidence.chain.latest(EventKind::isr_shrunk);
  const Event* joined = evidence.chain.latest(EventKind::isr_expanded);
  const bool joins = joined != nullptr && (left == nullptr || joined->seq > left->seq);
  const Event* newest = joins ? joined : left;
  if (newest == nullptr) return;
  Claim claim{.kind = joins ? ClaimKind::joined_isr : ClaimKind::left_isr, .event = newest->seq};
  for (const auto& [id, change] : changes_of(evidence.chain.effects).isr) {
    const api::PartitionView* partition = api::partition_in(evidence.snapshot, id.first);
    // A replica that a reassignment has removed is not found, and has not failed.
    const api::ReplicaView* replica = partition == nullptr ? nullptr : api::replica_in(*partition, id.second);
    if (replica == nullptr || replica->in_isr != joins || (change == IsrChange::joined) != joins) continue;
    claim.partitions.push_back(id.first);
    claim.brokers.push_back(id.second);
    ++claim.count;
  }
  for (const Event* event : evidence.chain.effects)
    if (event->kind == newest->kind) claim.causes.push_back(event->seq);
  // One request reassigns many partitions, and the caption counts them all.
  if (!reassignments_of(evidence.chain, evidence.recent, evidence.snapshot).roots.empty()) claim.causes = evidence.chain_roots();
  add_if_any(std::move(claim), evidence, claims);
}

void add_loss(const ClaimEvidence& evidence, Claims& claims) {
  const LossCounts loss = loss_of(evidence.chain, evidence.snapshot);
  if (loss.lost <= 0) return;
  Claim claim{.kind = ClaimKind::lost, .event = evidence.chain.latest(EventKind::records_lost)->seq, .count = loss.lost};
  for (const Event* event : evidence.chain.effects) {
    if (event->kind != EventKind::records_lost) continue;
    add_event(claim, *event);
    // The new leader lacks the records because it lagged, so the loss belongs with what that lag still does.
    const api::PartitionView* partition = api::partition_in(evidence.snapshot, event->partition);
    if (partition == nullptr || partition->leader == kNoBroker) continue;
    for (const EventSeq fault : evidence.faults_of(partition->leader, evidence.chain.roots.front()->seq))
      claim.causes.push_back(fault);
  }
  // The cards also count earlier losses, and acks=0 records that reached no log.
  if (const std::int64_t all = delivery_totals_of(evidence.snapshot).lost; all > loss.lost) claim.total = all;
  add_if_any(claim, evidence, claims);
  claim.kind = ClaimKind::lost_without_acks_all;
  if (loss.is_due_to_acks) add_if_any(std::move(claim), evidence, claims);
}

void add_truncation(const ClaimEvidence& evidence, Claims& claims) {
  Claim claim{ClaimKind::truncated};
  std::map<BrokerId, std::int64_t> records;
  const Event* newest = nullptr;
  for (const Event* event : evidence.recent.all) {
    if (event->kind != EventKind::truncated || event->count == 0) continue;
    newest = event;
    add_event(claim, *event);
    claim.brokers.push_back(event->broker);
    claim.count = std::max(claim.count, records[event->broker] += event->count);
  }
  if (newest == nullptr) return;
  // In a failover, followers truncate a few records, and the election is the lasting news. So is a client that waits.
  const bool has_election = evidence.recent.latest([](const Event& event) { return row_of(event.kind).election; }) != nullptr;
  const bool hurts_client = any_of(claims, [](const Claim& each) { return !each.clients.empty(); });
  if ((has_election || hurts_client) && evidence.snapshot.now - newest->time > kTimeToRead) return;
  claim.event = newest->seq;
  add_if_any(std::move(claim), evidence, claims);
  if (const DeliveryTotals totals = delivery_totals_of(evidence.snapshot); totals.lost > 0)
    claims.push_back(Claim{.kind = ClaimKind::totals, .causes = claims.back().causes, .totals = totals});
}

void add_events(const ClaimEvidence& evidence, Claims& claims) {
  const auto add = [&](ClaimKind kind, const Event* event, std::int64_t count = 0) {
    if (event == nullptr) return;
    claims.push_back({.kind = kind, .causes = evidence.roots_of({event->seq}), .event = event->seq, .count = count});
  };
  const Incident incident = incident_of(evidence.snapshot, evidence.recent);
  if (incident.growing_lag != nullptr) claims.push_back({.kind = ClaimKind::growing_lag, .names = {incident.growing_lag->id}});
  if (incident.rebalance_storm > 0) add(ClaimKind::rebalance_storm, incident.event, incident.rebalance_storm);
  add(ClaimKind::incident, incident.event);
  const Event* elected = evidence.recent.latest([](const Event& event) { return event.reason == EventReason::controller_elected; });
  if (!evidence.recent.actions.empty() && evidence.snapshot.controller >= 0) add(ClaimKind::new_controller, elected);
  const Event* cleanup = evidence.recent.latest([](const Event& event) { return event.reason == EventReason::log_cleanup; });
  if (cleanup != nullptr && evidence.snapshot.now - cleanup->time < kTimeToReadCleanup) add(ClaimKind::log_cleanup, cleanup);
}

/// The event that took the partition of a claim's event offline before it, or 0.
EventSeq offline_before(const Claim& claim, const ClaimEvidence& evidence) {
  constexpr std::int64_t kEventsSearched = 2000;
  const TopicPartition partition = evidence.find(claim.event)->partition;
  for (EventSeq seq = claim.event; seq.v > 0 && claim.event.v - seq.v < kEventsSearched; --seq.v) {
    const Event* event = evidence.recent.log.find(seq);
    if (event == nullptr || event->partition != partition) continue;
    if (event->kind == EventKind::leader_none) return seq;
    if (event->kind == EventKind::leader_changed) break;
  }
  return EventSeq{0};
}

/// A loss or an unclean election often follows from the failures that still stall a client, and then belongs in its caption.
void add_causes_shared_with_stall(const ClaimEvidence& evidence, Claims& claims) {
  const auto stall = std::ranges::find(claims, ClaimKind::stalled, &Claim::kind);
  if (stall == claims.end()) return;
  for (Claim& claim : claims) {
    if (claim.kind != ClaimKind::lost && claim.kind != ClaimKind::unclean_elections) continue;
    std::vector<EventSeq> events{claim.event};
    // A requested election has no cause of its own.
    if (const EventSeq offline = offline_before(claim, evidence); offline.v > 0) events.push_back(offline);
    for (const Event* event : ancestry_of(events, [&evidence](EventSeq seq) { return evidence.find(seq); }).events)
      if (is_among(stall->causes, event->seq)) claim.causes.push_back(event->seq);
    sort_unique(claim.causes);
  }
}

void add_action(const ClaimEvidence& evidence, Claims& claims) {
  Claim claim;
  const CausalChain chain = chain_of_last_action(evidence.recent);
  if (chain.roots.empty()) return;
  for (const Event* root : chain.roots) claim.causes.push_back(root->seq);
  const Event& last = *chain.roots.back();
  // The progress of a balancing says more than its start.
  const bool shows_progress = last.kind == EventKind::operation && evidence.snapshot.balancing;
  claim.kind = evidence.snapshot.now - last.time < kTimeToRead && !shows_progress ? ClaimKind::new_action : ClaimKind::action;
  claims.push_back(std::move(claim));
}

}  // namespace

RecentChanges marked_changes(const ClaimEvidence& evidence) {
  RecentChanges changes{changes_of(evidence.chain.effects).leaders, changes_of(evidence.recent.all).isr};
  const std::map<TopicPartition, const Event*> elections = standing_elections(evidence);
  std::erase_if(changes.leaders, [&elections](const auto& entry) { return !elections.contains(entry.first); });
  return changes;
}

void add_change_claims(const ClaimEvidence& evidence, Claims& claims) {
  add_loss(evidence, claims);
  add_truncation(evidence, claims);
  add_elections(evidence, claims);
  add_causes_shared_with_stall(evidence, claims);
  add_isr_change(evidence, claims);
  add_events(evidence, claims);
  add_action(evidence, claims);
}

}  // namespace hw::explain
