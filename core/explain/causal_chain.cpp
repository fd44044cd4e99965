#include "core/explain/causal_chain.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/api/client_views.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/ancestry.h"

namespace hw::explain {
namespace {

// Brokers that fail together are fenced up to one session timeout apart.
constexpr Duration kFailedTogether = secs(10);

enum class Severity : std::uint8_t { none, recovery, disruption, loss };

Severity severity_of(const Event& event) {
  switch (event.kind) {
    case EventKind::records_lost:
      return Severity::loss;
    case EventKind::leader_changed:
    case EventKind::leader_unclean:
    case EventKind::leader_none:
    case EventKind::isr_shrunk:
      return Severity::disruption;
    case EventKind::isr_expanded:
      return Severity::recovery;
    default:
      return Severity::none;
  }
}

/// Whether one headline can name both causes, as in "Broker 1 killed. Broker 2 paused."
bool are_alike_causes(const Event& a, const Event& b) {
  if (changes_partition(a) || changes_partition(b)) return changes_partition(a) && changes_partition(b) && a.because == b.because;
  return a.kind == b.kind;
}

std::vector<const Event*> events_of_instant(const Event& one, const RecentEvents& recent) {
  std::vector<const Event*> events;
  std::size_t position = recent.log.position_of(one.seq);
  while (position > 0 && recent.log.at(position - 1).time == one.time) --position;
  for (; position < recent.log.size && recent.log.at(position).time == one.time; ++position)
    if (recent.log.at(position).seq <= recent.all.back()->seq) events.push_back(&recent.log.at(position));
  return events;
}

std::vector<const Event*> roots_of_worst_effects(const RecentEvents& recent) {
  const Event* worst = nullptr;
  for (const Event* event : recent.all)
    if (changes_partition(*event) && (!worst || severity_of(*event) >= severity_of(*worst))) worst = event;
  if (!worst) return {};
  const Event& main_root = root_of(*worst, recent);
  const Severity least = std::min(severity_of(*worst), Severity::disruption);
  std::map<EventSeq, const Event*> found;
  const auto add_root_of = [&](const Event& event) {
    if (const Event& root = root_of(event, recent); are_alike_causes(root, main_root)) found[root.seq] = &root;
  };
  for (const Event* event : recent.all)
    if (severity_of(*event) >= least && std::max(worst->time - event->time, event->time - worst->time) <= kFailedTogether)
      add_root_of(*event);
  // Elections of one instant belong together, even if only one of them lost records, and that much later.
  if (changes_partition(main_root))
    for (const Event* event : events_of_instant(main_root, recent)) add_root_of(*event);
  std::vector<const Event*> roots;
  roots.reserve(found.size());
  for (const auto& [seq, root] : found) roots.push_back(root);
  return roots;
}

/// The actions on brokers that still hold, and the very last action.
std::vector<const Event*> roots_of_last_action(const RecentEvents& recent) {
  // A requested election has no sentence of its own, so beside a broker's failure it would read as the effect of that failure.
  if (!recent.actions.empty() && changes_partition(*recent.actions.back())) return {recent.actions.back()};
  std::vector<const Event*> roots;
  for (const Event* action : recent.actions)
    if (action == recent.actions.back() || (action->kind == EventKind::broker_state && is_current_action(*action, recent)))
      roots.push_back(action);
  return roots;
}

/// One request reassigns many partitions, and only some of them may change their ISR or leader.
std::vector<const Event*> with_whole_reassignment(std::vector<const Event*> roots, const RecentEvents& recent) {
  if (roots.empty() || roots.back()->kind != EventKind::reassignment) return roots;
  std::map<EventSeq, const Event*> found;
  for (const Event* event : events_of_instant(*roots.back(), recent))
    if (event->kind == EventKind::reassignment && event->tone == roots.back()->tone && root_of(*event, recent).seq == event->seq)
      found[event->seq] = event;
  for (const Event* root : roots) found[root->seq] = root;
  roots.clear();
  for (const auto& [seq, root] : found) roots.push_back(root);
  return roots;
}

/// `losses` are the chain's losses in one partition.
std::int64_t loss_in(const std::vector<const Event*>& losses, const api::Snapshot& snapshot) {
  std::int64_t lost = 0;
  std::set<EventSeq> elections;
  for (const Event* event : losses) {
    // The event has the count of its own moment, which a deposed leader or a later election changes.
    const auto current = snapshot.election_losses.find({event->partition, event->cause});
    if (current == snapshot.election_losses.end()) {
      lost += event->count;
    } else if (elections.insert(event->cause).second) {
      lost += current->second;
    }
  }
  return lost;
}

}  // namespace

const Event* CausalChain::latest(EventKind kind) const {
  const auto found = std::find_if(effects.rbegin(), effects.rend(), [kind](const Event* event) { return event->kind == kind; });
  return found == effects.rend() ? nullptr : *found;
}

bool CausalChain::starts_with(const Event& root) const {
  return std::ranges::binary_search(roots, root.seq, {}, [](const Event* event) { return event->seq; });
}

bool changes_partition(const Event& event) { return severity_of(event) != Severity::none; }

const Event& root_of(const Event& event, const RecentEvents& recent) {
  const auto find = [&](EventSeq seq) {
    if (seq == event.seq) return &event;
    const Event* logged = recent.log.find(seq);
    return logged != nullptr ? logged : recent.latest([seq](const Event& other) { return other.seq == seq; });
  };
  const Ancestry ancestry = ancestry_of({event.seq}, find, Follow::first_cause);
  return ancestry.events.empty() ? event : *ancestry.events.front();
}

bool is_current_action(const Event& event, const RecentEvents& recent) {
  if (!is_among(recent.actions, &event)) return false;
  return event.kind != EventKind::broker_state || none_of(recent.all, [&](const Event* later) {
           return later->kind == event.kind && later->broker == event.broker && later->seq > event.seq &&
                  &root_of(*later, recent) != &event;
         });
}

namespace {

CausalChain chain_from(std::vector<const Event*> roots, const RecentEvents& recent) {
  CausalChain chain{std::move(roots), {}};
  if (chain.roots.empty() || recent.all.empty()) return chain;

  const auto add_if_effect = [&](const Event& event) {
    const bool told = changes_partition(event) || event.kind == EventKind::broker_state || event.kind == EventKind::broker_fenced ||
                      event.kind == EventKind::controller;
    if (told && !recent.internal_topics.contains(event.partition.topic) && chain.starts_with(root_of(event, recent)))
      chain.effects.push_back(&event);
  };
  // A cause that is older than the last action may have had effects before that action too.
  const std::size_t end = recent.log.position_of(recent.all.front()->seq);
  for (std::size_t position = recent.log.position_of(chain.roots.front()->seq); position < end; ++position)
    add_if_effect(recent.log.at(position));
  for (const Event* event : recent.all) add_if_effect(*event);
  return chain;
}

}  // namespace

CausalChain chain_of_last_action(const RecentEvents& recent) {
  return chain_from(with_whole_reassignment(roots_of_last_action(recent), recent), recent);
}

CausalChain most_serious_chain(const RecentEvents& recent) {
  std::vector<const Event*> roots = with_whole_reassignment(roots_of_worst_effects(recent), recent);
  return roots.empty() ? chain_of_last_action(recent) : chain_from(std::move(roots), recent);
}

const Event& outcome_of(const Event& action, const RecentEvents& recent) {
  if (action.kind != EventKind::reassignment && action.kind != EventKind::operation) return action;
  const Event* latest = recent.latest([&](const Event& event) { return event.kind == action.kind && event.cause == action.seq; });
  return latest != nullptr ? *latest : action;
}

Reassignments reassignments_of(const CausalChain& chain, const RecentEvents& recent, const api::Snapshot& snapshot) {
  const auto reassigns = [](const Event* root) { return root->kind == EventKind::reassignment && !root->args.empty(); };
  if (count_if(chain.roots, reassigns) < 2) return {};
  std::set<std::string> running;
  api::for_each_user_partition(snapshot, [&](const api::TopicView&, const api::PartitionView& partition) {
    if (!partition.adding.empty() || !partition.removing.empty()) running.insert(partition.name);
  });
  Reassignments all;
  for (const Event* root : chain.roots) {
    if (!reassigns(root)) continue;
    // The event has only its topic, and names its partition in its text.
    const bool runs = running.contains(root->args.front().english());
    if (!runs && outcome_of(*root, recent).tone != EventTone::good) continue;
    all.roots.push_back(root);
    ++(runs ? all.running : all.complete);
  }
  return all;
}

bool has_finished_sending(const Event& action, const api::Snapshot& snapshot) {
  if (action.reason != EventReason::records_requested) return false;
  const api::ProducerView* producer = api::producer_in(snapshot, action.client.producer);
  return producer == nullptr || (producer->unanswered == 0 && snapshot.now - action.time >= api::kUsualWait);
}

LossCounts loss_of(const CausalChain& chain, const api::Snapshot& snapshot) {
  std::map<TopicPartition, std::vector<const Event*>> losses;
  for (const Event* event : chain.effects)
    if (event->kind == EventKind::records_lost) losses[event->partition].push_back(event);
  LossCounts total;
  for (const auto& entry : losses) total.lost += loss_in(entry.second, snapshot);
  std::int64_t unreplicated = 0;
  bool lost_acks_all = false;
  for (const api::ProducerView& producer : snapshot.producers) {
    for (const api::LostView& run : producer.lost) {
      if (!losses.contains(run.partition)) continue;
      lost_acks_all = lost_acks_all || !run.lacked_acks_all;
      unreplicated += run.count;
    }
  }
  total.is_due_to_acks = total.lost > 0 && unreplicated > 0 && !lost_acks_all &&
                         chain.latest(EventKind::leader_unclean) == nullptr && chain.latest(EventKind::leader_changed) != nullptr;
  return total;
}

}  // namespace hw::explain
