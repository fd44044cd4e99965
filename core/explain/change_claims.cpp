#include "core/explain/change_claims.h"

#include <map>
#include <set>
#include <span>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"

#include "core/explain/flapping.h"
#include "core/explain/incident.h"
#include "core/explain/partition_flow.h"

namespace hw::explain {
namespace {

// For this long, an action or a truncation comes before a state that has another cause.
constexpr Duration kTimeToRead = secs(4);
// The partitions of one failure are alike, so a few stand for all.
constexpr std::size_t kPartitionsTraced = 16;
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
    claim.facts = claim::Replicas{std::ssize(claim.brokers)};
  }
  for (const Event* event : evidence.chain.effects)
    if (event->kind == newest->kind) claim.causes.push_back(event->seq);
  // One request reassigns many partitions, and the caption counts them all.
  if (!reassignments_of(evidence.chain, evidence.recent, evidence.snapshot).roots.empty()) claim.causes = evidence.chain_roots();
  add_if_any(std::move(claim), evidence, claims);
}

/// The new leader lacks the records because it lagged, was away or lost power, so the loss needed that too.
void add_causes_of_loss(const Event& loss, const ClaimEvidence& evidence, std::vector<EventSeq>& causes) {
  const Event* election = evidence.find(loss.cause);
  const auto* facts = election != nullptr ? election->knows<fact::Election>() : nullptr;
  if (facts == nullptr || election->kind == EventKind::leader_unclean)
    for (const EventSeq cause : evidence.needed_for(loss)) causes.push_back(cause);
  if (facts == nullptr) return;
  const EventSeq failure = evidence.roots_of({election->seq}).front();
  // The cuts of one moment together have cut the leader off.
  for (const Event* action : evidence.actions())
    if (action->knows<fact::Link>() != nullptr && action->time == evidence.find(failure)->time && concerns(*action, facts->from))
      causes.push_back(action->seq);
  for (const Event* fault : evidence.other_faults({failure})) {
    // A leader that is cut off takes records that nobody fetches.
    const bool cuts_off_leader = concerns(*fault, facts->from) && concerns(*fault, facts->to);
    if (concerns(*fault, facts->to) && fault->seq < (cuts_off_leader ? election->seq : failure) &&
        fault->kind != EventKind::broker_state)
      causes.push_back(fault->seq);
  }
}

void add_loss(const ClaimEvidence& evidence, Claims& claims) {
  const LossCounts loss = loss_of(evidence.chain, evidence.snapshot);
  if (loss.lost <= 0) return;
  // The cards also count earlier losses, and acks=0 records that reached no log.
  const std::int64_t all = delivery_totals_of(evidence.snapshot).lost;
  Claim claim{.kind = ClaimKind::lost,
              .facts = claim::Records{loss.lost, all > loss.lost ? std::optional(all) : std::nullopt},
              .event = evidence.chain.latest(EventKind::records_lost)->seq};
  for (const Event* event : evidence.chain.effects) {
    if (event->kind != EventKind::records_lost) continue;
    add_event(claim, *event);
    if (claim.partitions.size() <= kPartitionsTraced) add_causes_of_loss(*event, evidence, claim.causes);
  }
  add_if_any(claim, evidence, claims);
  claim.kind = ClaimKind::lost_without_acks_all;
  claim.facts = {};
  if (loss.is_due_to_acks) add_if_any(std::move(claim), evidence, claims);
}

void add_truncation(const ClaimEvidence& evidence, Claims& claims) {
  Claim claim{ClaimKind::truncated};
  std::map<BrokerId, std::int64_t> records;
  std::int64_t most = 0;
  const Event* newest = nullptr;
  for (const Event* event : evidence.recent.all) {
    if (event->kind != EventKind::truncated || event->count == 0) continue;
    newest = event;
    add_event(claim, *event);
    claim.brokers.push_back(event->broker);
    most = std::max(most, records[event->broker] += event->count);
  }
  if (newest == nullptr) return;
  // In a failover, followers truncate a few records, and the election is the lasting news. So is a client that waits.
  const bool has_election = evidence.recent.latest([](const Event& event) { return row_of(event.kind).election; }) != nullptr;
  const bool hurts_client = any_of(claims, [](const Claim& each) { return !each.clients.empty(); });
  if ((has_election || hurts_client) && evidence.snapshot.now - newest->time > kTimeToRead) return;
  claim.event = newest->seq;
  claim.facts = claim::Truncation{most};
  add_if_any(std::move(claim), evidence, claims);
  if (const DeliveryTotals totals = delivery_totals_of(evidence.snapshot); totals.lost > 0)
    claims.push_back(Claim{.kind = ClaimKind::totals, .facts = totals, .causes = claims.back().causes});
}

ConsumerIndex only_slow_member(const api::GroupView& group, const api::Snapshot& snapshot) {
  std::set<ConsumerIndex> slow;
  for (const auto& [partition, reading] : readings_of(snapshot, group.id))
    if (reading.unread > 0) slow.insert(reading.owner);
  const api::ConsumerView* member = slow.size() == 1 ? api::consumer_in(snapshot, *slow.begin()) : nullptr;
  return member != nullptr && member->running ? member->index : ConsumerIndex{-1};
}

void add_flapping(const ClaimEvidence& evidence, Claims& claims) {
  const api::Snapshot& snapshot = evidence.snapshot;
  const auto leader_of = [&snapshot](TopicPartition id) {
    return api::partition_in(snapshot, id) == nullptr ? kNoBroker : api::partition_in(snapshot, id)->leader;
  };
  const std::optional<Flapping> found = flapping_in(evidence.recent.all, snapshot.now, snapshot.lag_time_max, leader_of);
  if (!found) return;
  Claim claim{.kind = ClaimKind::flapping,
              .facts = claim::Flapping{static_cast<int>(found->shrinks.size())},
              .event = found->shrinks.back()->seq};
  for (const Event* shrink : found->shrinks) add_event(claim, *shrink);
  if (found->common != kNoBroker) claim.brokers = {found->common};
  add_if_any(std::move(claim), evidence, claims);
}

void add_events(const ClaimEvidence& evidence, Claims& claims) {
  const auto add = [&](ClaimKind kind, const Event* event, claim::Facts facts = {}) {
    if (event == nullptr) return;
    claims.push_back({.kind = kind, .facts = std::move(facts), .causes = evidence.roots_of({event->seq}), .event = event->seq});
  };
  const Incident incident = incident_of(evidence.snapshot, evidence.recent);
  if (incident.growing_lag != nullptr)
    claims.push_back({ClaimKind::growing_lag,
                      claim::Group{incident.growing_lag->id, only_slow_member(*incident.growing_lag, evidence.snapshot)}});
  if (incident.rebalance_storm > 0) add(ClaimKind::rebalance_storm, incident.event, claim::Rebalances{incident.rebalance_storm});
  add(ClaimKind::incident, incident.event);
  const Event* elected = evidence.recent.latest([](const Event& event) { return event.reason == EventReason::controller_elected; });
  if (!evidence.recent.actions.empty() && evidence.snapshot.controller >= 0) add(ClaimKind::new_controller, elected);
  const Event* cleanup = evidence.recent.latest([](const Event& event) { return event.reason == EventReason::log_cleanup; });
  if (cleanup != nullptr && evidence.snapshot.now - cleanup->time < kTimeToReadCleanup) add(ClaimKind::log_cleanup, cleanup);
}

void add_rebalance(const ClaimEvidence& evidence, Claims& claims) {
  const RecentEvents& recent = evidence.recent;
  const Event* assigned = recent.latest([](const Event& event) { return event.knows<fact::Assignment>() != nullptr; });
  const Event* rebalance = recent.latest([](const Event& event) { return event.kind == EventKind::group_rebalance; });
  if (assigned == nullptr || rebalance == nullptr) return;
  Claim claim{.kind = ClaimKind::moved_partitions,
              .facts = claim::Moves{owner_changes_of(recent, evidence.snapshot)},
              .causes = evidence.roots_of({rebalance->seq}),
              .event = rebalance->seq};

  // A member that gets nothing is the news for the user who has just added it.
  const api::ConsumerView* added =
      recent.actions.empty() ? nullptr : api::consumer_in(evidence.snapshot, recent.actions.back()->client.consumer);
  if (added == nullptr || !added->running || added->share || added->standing != api::ConsumerState::idle) {
    if (!claim.as<claim::Moves>().changes.empty()) claims.push_back(std::move(claim));
    return;
  }
  const auto is_stable = [added](const api::GroupView& group) {
    return group.id == added->group && group.standing == api::GroupState::stable && !group.partitions.empty() &&
           all_of(group.partitions, [](const api::GroupPartitionView& row) { return row.owner.v >= 0; });
  };
  claim.facts = claim::Moves{{}, added->name};
  claim.causes = {recent.actions.back()->seq};
  if (any_of(evidence.snapshot.groups, is_stable)) claims.push_back(std::move(claim));
}

void add_moved_keys(const ClaimEvidence& evidence, Claims& claims) {
  const api::Snapshot& snapshot = evidence.snapshot;
  const Event* added = evidence.recent.latest([](const Event& event) { return event.title == "topic.partitions_added"_msg; });
  const api::TopicView* topic = added != nullptr ? api::topic_in(snapshot, added->partition.topic) : nullptr;
  if (topic == nullptr) return;
  const api::ProducerView* keyed = first_where(snapshot.producers, [topic](const api::ProducerView& each) {
    return each.running && each.topic == topic->name && each.keys > 0;
  });
  if (keyed != nullptr)
    claims.push_back({.kind = ClaimKind::moved_keys,
                      .facts = claim::Keys{!keyed->learns_partitions_at},
                      .causes = {added->seq},
                      .event = added->seq});
}

/// An offline partition and an unclean election need the failure of every replica, and not only the last.
void add_earlier_failures(const ClaimEvidence& evidence, Claims& claims) {
  for (Claim& claim : claims) {
    if (claim.kind != ClaimKind::offline && claim.kind != ClaimKind::unclean_elections) continue;
    const std::size_t traced = std::min(kPartitionsTraced, claim.partitions.size());
    for (const TopicPartition partition : std::span(claim.partitions).first(traced))
      for (const EventSeq cause : evidence.needed_for({.seq = EventSeq{evidence.snapshot.events + 1}, .partition = partition}))
        claim.causes.push_back(cause);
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
  RecentChanges changes{changes_of(evidence.chain.effects).leaders, changes_of(evidence.recent.all).isr,
                        owner_changes_of(evidence.recent, evidence.snapshot)};
  const std::map<TopicPartition, const Event*> elections = standing_elections(evidence);
  std::erase_if(changes.leaders, [&elections](const auto& entry) { return !elections.contains(entry.first); });
  return changes;
}

void add_change_claims(const ClaimEvidence& evidence, Claims& claims) {
  add_loss(evidence, claims);
  add_truncation(evidence, claims);
  add_elections(evidence, claims);
  add_earlier_failures(evidence, claims);
  add_isr_change(evidence, claims);
  add_flapping(evidence, claims);
  add_events(evidence, claims);
  add_rebalance(evidence, claims);
  add_moved_keys(evidence, claims);
  add_action(evidence, claims);
}

}  // namespace hw::explain
