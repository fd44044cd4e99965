#include "ui/caption/causal_chain.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace hw::ui {
namespace {

// Brokers that fail together are fenced up to one session timeout apart.
constexpr Duration kFailedTogether = secs(10);

enum class Severity : std::uint8_t { none, recovery, disruption, loss };

Severity severityOf(const Event& event) {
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

const Event* findInLog(EventSeq seq, const RecentEvents& recent) {
  if (recent.log) return recent.log->find(seq);
  const auto found = std::ranges::find_if(recent.all, [seq](const Event* event) { return event->seq == seq; });
  return found == recent.all.end() ? nullptr : *found;
}

/// The controller's timer starts these elections, minutes after the failure that moved the leader, so they get their own headline.
bool isStartedByTimer(const Event& event) {
  return event.because == "election.cause.auto_preferred"_msg || event.because == "election.cause.stale_controller"_msg;
}

/// Whether one headline can name both causes, as in "Broker 1 killed. Broker 2 paused."
bool areAlikeCauses(const Event& a, const Event& b) {
  if (changesPartition(a) || changesPartition(b)) return changesPartition(a) && changesPartition(b) && a.because == b.because;
  return a.kind == b.kind;
}

std::vector<const Event*> eventsOfInstant(const Event& one, const RecentEvents& recent) {
  std::vector<const Event*> events;
  if (!recent.log) {
    std::ranges::copy_if(recent.all, std::back_inserter(events), [&](const Event* event) { return event->time == one.time; });
    return events;
  }
  int row = recent.log->rowOf(one.seq);
  while (row > 0 && recent.log->event(row - 1).time == one.time) --row;
  for (; row < recent.log->rowCount() && recent.log->event(row).time == one.time; ++row)
    if (recent.log->event(row).seq <= recent.all.back()->seq) events.push_back(&recent.log->event(row));
  return events;
}

std::vector<const Event*> rootsOfWorstEffects(const RecentEvents& recent) {
  const Event* worst = nullptr;
  for (const Event* event : recent.all)
    if (changesPartition(*event) && (!worst || severityOf(*event) >= severityOf(*worst))) worst = event;
  if (!worst) return {};
  const Event& main_root = rootOf(*worst, recent);
  const Severity least = std::min(severityOf(*worst), Severity::disruption);
  std::map<EventSeq, const Event*> found;
  const auto add_root_of = [&](const Event& event) {
    if (const Event& root = rootOf(event, recent); areAlikeCauses(root, main_root)) found[root.seq] = &root;
  };
  for (const Event* event : recent.all)
    if (severityOf(*event) >= least && std::max(worst->time - event->time, event->time - worst->time) <= kFailedTogether)
      add_root_of(*event);
  // Elections of one instant belong together, even if only one of them lost records, and that much later.
  if (changesPartition(main_root))
    for (const Event* event : eventsOfInstant(main_root, recent)) add_root_of(*event);
  std::vector<const Event*> roots;
  roots.reserve(found.size());
  for (const auto& [seq, root] : found) roots.push_back(root);
  return roots;
}

/// The actions on brokers that still hold, and the very last action.
std::vector<const Event*> rootsOfLastAction(const RecentEvents& recent) {
  std::vector<const Event*> roots;
  for (const Event* action : recent.actions)
    if (action == recent.actions.back() || (action->kind == EventKind::broker_state && isCurrentAction(*action, recent)))
      roots.push_back(action);
  return roots;
}

}  // namespace

const Event* CausalChain::latest(EventKind kind) const {
  const auto found = std::find_if(effects.rbegin(), effects.rend(), [kind](const Event* event) { return event->kind == kind; });
  return found == effects.rend() ? nullptr : *found;
}

bool CausalChain::changesPartitions() const {
  return std::ranges::any_of(effects, [](const Event* event) { return changesPartition(*event); });
}

bool CausalChain::startsWith(const Event& root) const {
  return std::ranges::binary_search(roots, root.seq, {}, [](const Event* event) { return event->seq; });
}

bool changesPartition(const Event& event) { return severityOf(event) != Severity::none; }

const Event& rootOf(const Event& event, const RecentEvents& recent) {
  const Event* root = &event;
  while (root->cause.v > 0 && root->cause < root->seq && !isStartedByTimer(*root)) {
    const Event* cause = findInLog(root->cause, recent);
    if (!cause) break;
    root = cause;
  }
  return *root;
}

bool isCurrentAction(const Event& event, const RecentEvents& recent) {
  if (std::ranges::find(recent.actions, &event) == recent.actions.end()) return false;
  return event.kind != EventKind::broker_state || std::ranges::none_of(recent.all, [&](const Event* later) {
           return later->kind == event.kind && later->broker == event.broker && later->seq > event.seq &&
                  &rootOf(*later, recent) != &event;
         });
}

CausalChain mostSeriousChain(const RecentEvents& recent) {
  CausalChain chain{rootsOfWorstEffects(recent), {}};
  if (chain.roots.empty()) chain.roots = rootsOfLastAction(recent);
  if (chain.roots.empty() || recent.all.empty()) return chain;

  const auto add_if_effect = [&](const Event& event) {
    const bool told = changesPartition(event) || event.kind == EventKind::broker_state || event.kind == EventKind::broker_fenced ||
                      event.kind == EventKind::controller;
    if (told && !recent.internal_topics.contains(event.partition.topic) && chain.startsWith(rootOf(event, recent)))
      chain.effects.push_back(&event);
  };
  // A cause that is older than the last action may have had effects before that action too.
  if (recent.log) {
    const int end = recent.log->rowOf(recent.all.front()->seq);
    for (int row = recent.log->rowOf(chain.roots.front()->seq); row < end; ++row) add_if_effect(recent.log->event(row));
  }
  for (const Event* event : recent.all) add_if_effect(*event);
  return chain;
}

}  // namespace hw::ui
