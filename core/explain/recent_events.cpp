#include "core/explain/recent_events.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/base/sort.h"

namespace hw::explain {
namespace {

// The commands of one click reach the cluster within this time.
constexpr Duration kOneAction = millis(250);
// A real cluster changes without actions, so its changes expire.
constexpr Duration kRecentOnRealCluster = secs(300);

bool is_user_action(const Event& event, const api::Snapshot& snapshot) {
  if (!event.outside) return false;
  switch (event.kind) {
    case EventKind::connection:
    case EventKind::group_member:
    case EventKind::group_rebalance:
    case EventKind::produce_error:
    case EventKind::warning:
      return false;
    default:
      break;
  }
  // A real client that has departed is no longer in the snapshot.
  if (event.title == "client.started_producing"_msg || event.title == "client.started_consuming"_msg) return false;
  const api::ProducerView* producer = api::producer_in(snapshot, event.client.producer);
  // One more record in the queue of a running producer must not displace the fault that it meets.
  if (event.reason == EventReason::records_requested && producer != nullptr && !producer->one_shot) return false;
  const api::ConsumerView* consumer = api::consumer_in(snapshot, event.client.consumer);
  return (producer == nullptr || !producer->real) && (consumer == nullptr || !consumer->real);
}

}  // namespace

std::size_t EventLog::position_of(EventSeq seq) const {
  std::size_t low = 0;
  for (std::size_t high = size; low < high;) {
    const std::size_t middle = low + (high - low) / 2;
    if (at(middle).seq < seq) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

const Event* EventLog::find(EventSeq seq) const {
  const std::size_t position = position_of(seq);
  return position < size && at(position).seq == seq ? &at(position) : nullptr;
}

const Event* RecentEvents::latest(const std::function<bool(const Event&)>& fits) const {
  const auto found = std::find_if(all.rbegin(), all.rend(), [&fits](const Event* event) { return fits(*event); });
  return found == all.rend() ? nullptr : *found;
}

RecentEvents recent_events_of(EventLog log, const api::Snapshot& snapshot) {
  RecentEvents recent{.log = std::move(log)};
  for (const auto& topic : snapshot.topics)
    if (topic->internal) recent.internal_topics.insert(topic->index);

  const bool expires = !api::has(snapshot, api::Capability::virtual_time);
  for (std::size_t position = recent.log.position_of(EventSeq{snapshot.events + 1}); position-- > 0;) {
    const Event& event = recent.log.at(position);
    if (recent.internal_topics.contains(event.partition.topic)) continue;
    // The commands at time 0 create the cluster.
    if (event.time == Time{} && (event.kind == EventKind::topic_created || event.kind == EventKind::client_started)) break;
    if (!recent.actions.empty() && recent.actions.front()->time - event.time > kOneAction) break;
    if (expires && snapshot.now - event.time > kRecentOnRealCluster) break;
    recent.all.push_back(&event);
    if (is_user_action(event, snapshot)) recent.actions.push_back(&event);
  }
  while (!recent.actions.empty() && recent.all.back() != recent.actions.back()) recent.all.pop_back();
  std::ranges::reverse(recent.actions);
  std::ranges::reverse(recent.all);
  return recent;
}

std::vector<OwnerChange> owner_changes_of(const RecentEvents& recent, const api::Snapshot& snapshot) {
  constexpr std::size_t kEventsSearched = 5000;
  std::set<std::string> groups;
  for (const Event* event : recent.all)
    if (const api::ConsumerView* member = api::consumer_in(snapshot, event->client.consumer);
        member && event->knows<fact::Assignment>())
      groups.insert(member->group);
  if (groups.empty() || recent.actions.empty()) return {};
  std::map<std::pair<std::string, TopicPartition>, ConsumerIndex> owners;
  for (const api::GroupView& group : snapshot.groups)
    for (const api::GroupPartitionView& row : group.partitions)
      if (row.owner.v >= 0 && groups.contains(group.id)) owners[{group.id, row.partition}] = row.owner;
  std::vector<OwnerChange> changes;
  const std::size_t end = recent.log.position_of(recent.actions.front()->seq);
  for (std::size_t back = 1; back <= std::min(end, kEventsSearched) && !owners.empty(); ++back) {
    const Event& event = recent.log.at(end - back);
    const auto* assignment = event.knows<fact::Assignment>();
    const api::ConsumerView* member = assignment != nullptr ? api::consumer_in(snapshot, event.client.consumer) : nullptr;
    if (member == nullptr) continue;
    for (const TopicPartition partition : assignment->partitions) {
      const auto now = owners.extract({member->group, partition});
      if (now && now.mapped() != member->index) changes.push_back({partition, member->index, now.mapped()});
    }
  }
  stable_sort(changes, [](const OwnerChange& a, const OwnerChange& b) {
    return std::pair(a.to, a.partition) < std::pair(b.to, b.partition);
  });
  return changes;
}

RecentChanges changes_of(const std::vector<const Event*>& events) {
  RecentChanges changes;
  for (const Event* event : events) {
    if (const auto* election = event->knows<fact::Election>()) {
      // A partition that was offline in between still shows where its leader was before that.
      LeaderChange& change = changes.leaders[event->partition];
      change = {election->from == kNoBroker ? change.from : election->from, election->to};
    } else if (const auto* isr = event->knows<fact::Isr>()) {
      const auto note = [&](const std::vector<BrokerId>& members, const std::vector<BrokerId>& others, IsrChange change) {
        for (const BrokerId broker : members)
          if (!is_among(others, broker)) changes.isr[{event->partition, broker}] = change;
      };
      note(isr->from, isr->to, IsrChange::left);
      note(isr->to, isr->from, IsrChange::joined);
    }
  }
  std::erase_if(changes.leaders, [](const auto& entry) { return entry.second.to == kNoBroker; });
  return changes;
}

}  // namespace hw::explain
