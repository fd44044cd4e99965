#include "core/explain/claim_causes.h"

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

bool is_fault(const Event& event) { return event.kind == EventKind::network_fault || event.kind == EventKind::replica_fault; }

bool is_repair(const Event& event) {
  return event.tone == EventTone::good || event.reason == EventReason::starting || event.reason == EventReason::resumed ||
         event.reason == EventReason::running;
}

bool is_setting(const Event& event) { return event.kind == EventKind::config_changed || event.kind == EventKind::topic_created; }

// One failure has an event for each of thousands of partitions, and the caption is made several times per second.
constexpr std::size_t kEventsBehindCaption = 5000;

/// Whether both set the same fault or setting, so that only the later value applies.
bool replaces(const Event& later, const Event& earlier) {
  if (later.seq <= earlier.seq || later.title != earlier.title || later.broker != earlier.broker) return false;
  if (later.partition != earlier.partition) return false;
  if (later.reason == EventReason::min_isr_changed) return earlier.reason == later.reason;
  // The last argument is the value, unless the fault has none.
  const std::size_t subjects = later.broker == kNoBroker ? std::min<std::size_t>(2, later.args.size()) : 0;
  return is_fault(later) && earlier.args.size() >= subjects &&
         std::equal(later.args.begin(), later.args.begin() + static_cast<std::ptrdiff_t>(subjects), earlier.args.begin());
}

}  // namespace

bool is_harmful_action(const Event& event) {
  return event.outside && !is_repair(event) &&
         (is_fault(event) || event.kind == EventKind::broker_state || event.kind == EventKind::controller);
}

bool concerns(const Event& event, BrokerId broker) {
  const auto* link = event.knows<fact::Link>();
  return broker != kNoBroker &&
         (event.broker == broker || (link != nullptr && (link->from == node(broker) || link->to == node(broker))));
}

ClaimEvidence::ClaimEvidence(const api::Snapshot& shown, const RecentEvents& events)
    : snapshot(shown), recent(events), chain(most_serious_chain(events)) {
  const std::size_t end = recent.log.position_of(EventSeq{snapshot.events + 1});
  for (std::size_t at = end - std::min(end, kEventsBehindCaption); at < end; ++at)
    if (const Event& event = recent.log.at(at); event.outside && event.time > Time{}) actions_.push_back(&event);
  std::vector<EventSeq> present;
  const auto add = [&present](const std::vector<EventSeq>& causes) { present.insert(present.end(), causes.begin(), causes.end()); };
  const auto add_client = [&add](const auto& client) {
    if (!client.record) return;
    add(client.record->latency_causes);
    for (const api::WaitView& wait : client.record->waits) add(wait.obstacle.causes);
  };
  for (const api::Obstacle& obstacle : snapshot.obstacles) add(obstacle.causes);
  for (const api::ProducerView& producer : snapshot.producers) add_client(producer);
  for (const api::ConsumerView& consumer : snapshot.consumers) add_client(consumer);
  for (const api::LinkView& link : snapshot.links) present.push_back(link.event);
  sort_unique(present);
  std::vector<const Event*> roots;
  for (const EventSeq seq : present) {
    // An election or an ISR change outlasts its cause.
    if (const Event* event = find(seq); event != nullptr && !changes_partition(*event)) roots.push_back(&root_of(*event, recent));
  }
  for (const Event* root : roots)
    if (none_of(roots, [root](const Event* other) { return replaces(*other, *root); })) holding_.insert(root->seq);
}

const Event* ClaimEvidence::find(EventSeq seq) const {
  const Event* logged = recent.log.find(seq);
  return logged != nullptr || seq.v == 0 ? logged : recent.latest([seq](const Event& event) { return event.seq == seq; });
}

std::vector<EventSeq> ClaimEvidence::roots_of(std::vector<EventSeq> events) const {
  sort_unique(events);
  std::vector<EventSeq> roots;
  for (const EventSeq seq : events)
    if (const Event* event = find(seq)) roots.push_back(root_of(*event, recent).seq);
  sort_unique(roots);
  return roots;
}

std::vector<EventSeq> ClaimEvidence::faults_of(std::vector<EventSeq> events) const {
  // A replica that joins the ISR does not make it too small.
  std::erase_if(events, [this](EventSeq seq) { return find(seq) == nullptr || find(seq)->kind == EventKind::isr_expanded; });
  std::vector<EventSeq> roots = roots_of(std::move(events));
  const auto is_harmful = [this](EventSeq seq) { return !is_repair(*find(seq)) && !is_setting(*find(seq)); };
  const auto newest = std::find_if(roots.rbegin(), roots.rend(), is_harmful);
  if (newest == roots.rend()) return roots;
  std::erase_if(roots,
                [this, fault = *newest](EventSeq seq) { return is_setting(*find(seq)) ? seq < fault : is_repair(*find(seq)); });
  return roots;
}

std::vector<EventSeq> ClaimEvidence::faults_of(api::StallReason reason, const std::vector<TopicPartition>& partitions) const {
  std::vector<EventSeq> events;
  for (const api::Obstacle& obstacle : snapshot.obstacles) {
    if (obstacle.reason == reason && (partitions.empty() || std::ranges::binary_search(partitions, obstacle.partition)))
      events.insert(events.end(), obstacle.causes.begin(), obstacle.causes.end());
  }
  if (api::has(snapshot, api::Capability::internals)) return faults_of(std::move(events));
  const EventKind kind = reason == api::StallReason::no_leader ? EventKind::leader_none : EventKind::isr_shrunk;
  for (const Event* event : chain.effects)
    if (event->kind == kind && std::ranges::binary_search(partitions, event->partition)) events.push_back(event->seq);
  return roots_of(std::move(events));
}

std::vector<EventSeq> ClaimEvidence::faults_of(BrokerId broker, EventSeq before) const {
  std::vector<EventSeq> faults;
  for (const EventSeq seq : holding_)
    if (const Event* event = find(seq); event != nullptr && seq < before && is_fault(*event) && event->broker == broker)
      faults.push_back(seq);
  return faults;
}

std::vector<EventSeq> ClaimEvidence::chain_roots() const {
  std::vector<EventSeq> roots;
  roots.reserve(chain.roots.size());
  for (const Event* root : chain.roots) roots.push_back(root->seq);
  return roots;
}

std::vector<EventSeq> ClaimEvidence::needed_for(const Event& change) const {
  std::vector<EventSeq> events;
  std::set<BrokerId> seen;
  const std::size_t end = recent.log.position_of(change.seq);
  for (std::size_t back = 1; back <= std::min(end, kEventsBehindCaption); ++back) {
    const Event& event = recent.log.at(end - back);
    if (event.partition != change.partition) continue;
    const auto* cut = event.knows<fact::Cut>();
    if (event.kind == EventKind::leader_none || (cut != nullptr && cut->power_loss && change.kind == EventKind::records_lost))
      events.push_back(event.seq);
    const auto* isr = event.knows<fact::Isr>();
    if (isr == nullptr) continue;
    for (const BrokerId id : isr->from)
      if (!is_among(isr->to, id) && seen.insert(id).second) events.push_back(event.seq);
    // What happened before the ISR was last whole has no part in it.
    const api::PartitionView* partition = api::partition_in(snapshot, change.partition);
    if (partition == nullptr || isr->from.size() >= partition->replicas.size()) break;
    for (const BrokerId id : isr->to)
      if (!is_among(isr->from, id)) seen.insert(id);
  }
  return roots_of(std::move(events));
}

std::vector<const Event*> ClaimEvidence::other_faults(const std::vector<EventSeq>& causes) const {
  // Leaders stay where a fault has moved them until the controller's next check.
  constexpr Duration kAfterEffects = secs(310);
  std::vector<const Event*> others;
  for (const Event* action : actions_) {
    const auto is_same_click = [&](EventSeq cause) {
      return find(cause) != nullptr && find(cause)->time == action->time && find(cause)->title == action->title;
    };
    const auto ended_it = [&](const Event* later) {
      return later->seq > action->seq && snapshot.now - later->time > kAfterEffects && is_repair(*later) &&
             later->kind == action->kind && (later->broker == action->broker || later->broker == kNoBroker);
    };
    if (is_harmful_action(*action) && none_of(causes, is_same_click) && none_of(actions_, ended_it)) others.push_back(action);
  }
  return others;
}

EventSeq ClaimEvidence::needed_min_isr() const {
  EventSeq needed{0};
  api::for_each_user_partition(snapshot, [&](const api::TopicView&, const api::PartitionView& partition) {
    if (!partition.under_min_isr || partition.leader == kNoBroker) return;
    const auto is_change = [&partition](const Event* action) {
      return action->reason == EventReason::min_isr_changed &&
             (action->partition.topic.v < 0 || action->partition.topic == partition.id.topic);
    };
    const auto first = std::ranges::find_if(actions_, is_change);
    const auto* former = first == actions_.end() ? nullptr : (*first)->knows<fact::FormerMinIsr>();
    if (former != nullptr && std::ssize(partition.isr) >= former->value.value_or(1))
      needed = (*std::find_if(actions_.rbegin(), actions_.rend(), is_change))->seq;
  });
  return needed;
}

std::vector<NamedCause> ClaimEvidence::named(const std::vector<EventSeq>& causes) const {
  std::vector<const Event*> events;
  for (const EventSeq seq : causes)
    if (const Event* event = find(seq)) events.push_back(event);
  std::vector<NamedCause> named;
  for (const Event* event : events) {
    const auto makes_redundant = [event](const Event* other) {
      const bool of_same_broker =
          event->kind == EventKind::broker_state && other->kind == event->kind && other->broker == event->broker;
      return replaces(*other, *event) || (of_same_broker && is_repair(*event) && !is_repair(*other));
    };
    if (any_of(events, makes_redundant)) continue;
    named.push_back({event, holding_.contains(event->seq) || is_current_action(*event, recent)});
  }
  return named;
}

}  // namespace hw::explain
