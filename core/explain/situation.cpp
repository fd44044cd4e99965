#include "core/explain/situation.h"

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

// For this long, an action or a change keeps the attention from a problem that has another cause.
constexpr Duration kTimeToRead = secs(5);

bool is_new(const CausalChain& chain, Time now) {
  const auto ends_recently = [now](const std::vector<const Event*>& events) {
    return !events.empty() && now - events.back()->time < kTimeToRead;
  };
  return ends_recently(chain.roots) || ends_recently(chain.effects);
}

/// An outage that the last action is causing now matters more than the late effects of an earlier one, unless those lost records.
void prefer_cause_of_outage(Situation& now, const api::Snapshot& snapshot, const RecentEvents& recent) {
  if (now.outage.partitions == 0 || now.outage.from_chain > 0 || now.chain.latest(EventKind::records_lost) != nullptr) return;
  CausalChain chain = chain_of_last_action(recent);
  // A fault that has had no effect yet would read as a second cause of the outage.
  std::erase_if(chain.roots, [&](const Event* root) {
    const bool is_fault = root->kind == EventKind::replica_fault || root->kind == EventKind::network_fault;
    return is_fault && none_of(chain.effects, [&](const Event* effect) { return &root_of(*effect, recent) == root; });
  });
  const Outage outage = outage_of(snapshot, chain, recent);
  if (chain.roots.empty() || outage.from_chain == 0) return;
  now.chain = std::move(chain);
  now.outage = outage;
}

void drop_unrelated_incident_or_chain(Situation& now, const api::Snapshot& snapshot, const RecentEvents& recent) {
  const Event* incident = now.incident.event;
  const CausalChain& chain = now.chain;
  if (!now.incident.exists() || chain.roots.empty()) return;
  if (incident != nullptr ? chain.starts_with(root_of(*incident, recent)) : chain.roots.back()->client.any()) return;
  const bool older_than_chain = incident == nullptr || incident->time <= chain.roots.back()->time;
  if ((is_new(chain, snapshot.now) && (older_than_chain || chain.changes_partitions())) || now.outage.from_chain > 0) {
    now.incident = {};
  } else {
    now.chain = {};
    now.outage = outage_of(snapshot, now.chain, recent);
  }
}

bool stall_comes_first(const Situation& now, const api::Snapshot& snapshot, const RecentEvents& recent) {
  if (!now.stall.exists() || now.outage.partitions > 0 || now.incident.exists() || now.loss.lost > 0) return false;
  const auto is_slowdown = [](const Event* event) {
    return event->kind == EventKind::network_fault || event->kind == EventKind::replica_fault;
  };
  // The stall names its fault anyway, and of several faults that were set together, that one matters.
  const bool is_its_fault = !now.chain.changes_partitions() && all_of(now.chain.roots, is_slowdown) &&
                            any_of(recent.actions, [&now](const Event* action) { return now.stall.fault.was_set_by(*action); });
  return is_its_fault || !is_new(now.chain, snapshot.now);
}

const Event* election_to_explain(const Situation& now) {
  const auto rank = [](const Event* event) { return std::pair(event->kind != EventKind::leader_unclean, event->partition); };
  const Event* found = nullptr;
  for (const Event* event : now.chain.effects) {
    const auto* election = event->knows<fact::Election>();
    const auto change = now.changes.leaders.find(event->partition);
    if (election == nullptr || change == now.changes.leaders.end() || change->second.to != election->to) continue;
    if (found == nullptr || rank(event) <= rank(found)) found = event;
  }
  return found;
}

bool joined_while_lagging(const CausalChain& chain, const api::Snapshot& snapshot) {
  const Event* expanded = chain.latest(EventKind::isr_expanded);
  const api::PartitionView* partition = expanded == nullptr ? nullptr : api::partition_in(snapshot, expanded->partition);
  return partition != nullptr && any_of(partition->replicas, [&snapshot](const api::ReplicaView& replica) {
           return replica.in_isr && replica.behind > 0 &&
                  replica.replication.delay >= least_delay_to_leave_isr(snapshot.lag_time_max);
         });
}

const Event* subject_of(const Situation& now, const api::Snapshot& snapshot, const RecentEvents& recent) {
  if (now.blocked_consumer != nullptr && !now.stall_comes_first && now.loss.lost == 0) return nullptr;
  if (now.stall_comes_first) return event_of(now.stall.fault, recent.log, snapshot);
  for (const EventKind kind : {EventKind::records_lost, EventKind::leader_none, EventKind::leader_unclean,
                               EventKind::leader_changed, EventKind::isr_shrunk, EventKind::isr_expanded})
    if (const Event* event = now.chain.latest(kind))
      return now.election != nullptr && now.election->kind == kind ? now.election : event;
  return now.incident.event;
}

/// Under the headline of a later event, such as a leader rebalance, a stall would read as its effect.
bool ended_before(const Aftermath& aftermath, const CausalChain& chain) {
  const api::StallPeriod* stall = aftermath.writes != nullptr ? aftermath.writes : aftermath.reads;
  return stall != nullptr && !chain.roots.empty() && stall->end + api::kUsualWait < chain.roots.front()->time;
}

}  // namespace

Situation situation_of(const api::Snapshot& snapshot, const RecentEvents& recent) {
  Situation now{.chain = most_serious_chain(recent),
                .incident = incident_of(snapshot, recent),
                .stall = stall_of(snapshot),
                .split = split_of(snapshot),
                .waits = waits_of(snapshot)};
  now.outage = outage_of(snapshot, now.chain, recent);
  prefer_cause_of_outage(now, snapshot, recent);
  drop_unrelated_incident_or_chain(now, snapshot, recent);
  now.changes = changes_of(now.chain.effects);
  std::erase_if(now.changes.leaders, [&snapshot](const auto& entry) {
    const api::PartitionView* partition = api::partition_in(snapshot, entry.first);
    return partition == nullptr || partition->leader != entry.second.to;
  });
  now.loss = loss_of(now.chain, recent, snapshot);
  now.stall_comes_first = stall_comes_first(now, snapshot, recent);
  // The balance of leaders matters only once writes work.
  const bool is_blocked = now.outage.partitions > 0 || now.stall.exists();
  if (now.waits.election && (now.split.exists() || (is_blocked && now.waits.election->kind == cmd::ElectionKind::preferred)))
    now.waits.election.reset();
  now.under_replication = under_replication_of(snapshot, now.stall_comes_first ? CausalChain{} : now.chain);
  if (!is_blocked && !now.incident.exists()) now.aftermath = aftermath_of(snapshot, recent);
  if (now.aftermath && ended_before(*now.aftermath, now.chain)) now.aftermath.reset();
  if (now.outage.partitions == 0 && !is_new(now.chain, snapshot.now)) now.blocked_consumer = consumer_without_coordinator(snapshot);
  // Electing the preferred leaders would not help that consumer.
  if (now.blocked_consumer != nullptr) now.waits.election.reset();
  now.joined_while_lagging = joined_while_lagging(now.chain, snapshot);
  now.election = election_to_explain(now);
  if (const Event* subject = subject_of(now, snapshot, recent)) now.subject = subject->seq;
  return now;
}

}  // namespace hw::explain
