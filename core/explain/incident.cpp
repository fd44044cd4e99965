#include "core/explain/incident.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/explain/causal_chain.h"

namespace hw::explain {
namespace {

// One member that leaves and joins again causes two rebalances.
constexpr int kRebalancesOfStorm = 3;
// A consumer that keeps up is often a few records behind.
constexpr std::int64_t kLagThatMatters = 50;

int rebalance_storm_in(const RecentEvents& recent) {
  const auto trouble = std::ranges::find_if(
      recent.all, [](const Event* event) { return event->kind == EventKind::processing && event->tone >= EventTone::notice; });
  const auto rebalances = std::count_if(trouble, recent.all.end(), [](const Event* event) {
    return event->kind == EventKind::group_rebalance && event->reason != EventReason::former_coordinator;
  });
  return rebalances >= kRebalancesOfStorm ? static_cast<int>(rebalances) : 0;
}

/// The estimates follow a measured rate, which stays high for a while after a producer has stopped or slowed down.
bool producers_outpace(double records_per_s, const std::set<std::string>& topics, const api::Snapshot& snapshot) {
  double produced_per_s = 0;
  for (const api::ProducerView& producer : snapshot.producers) {
    if (!producer.running || !topics.contains(producer.topic)) continue;
    if (producer.real) return true;
    produced_per_s += producer.rate_per_s;
  }
  return produced_per_s > records_per_s;
}

bool lag_grows(const api::GroupView& group, const api::Snapshot& snapshot) {
  std::int64_t lag = 0;
  std::map<ConsumerIndex, double> capacities;
  std::set<std::string> topics;
  for (const api::GroupPartitionView& partition : group.partitions) {
    lag += partition.lag;
    const api::ConsumerView* owner = api::consumer_in(snapshot, partition.owner);
    const api::TopicView* topic = api::topic_in(snapshot, partition.partition.topic);
    if (owner == nullptr || !owner->running || !owner->poll_loop || owner->poll_loop->work.us == 0) continue;
    if (partition.lag > 0) capacities[owner->index] = 1 / owner->poll_loop->work.seconds();
    if (topic != nullptr && partition.retention_overtakes_at) topics.insert(topic->name);
  }
  double capacity = 0;
  for (const auto& entry : capacities) capacity += entry.second;
  return lag > kLagThatMatters && producers_outpace(capacity, topics, snapshot);
}

const Event* latest_of_kind(EventKind kind, const RecentEvents& recent) {
  return recent.latest([kind](const Event& event) { return event.kind == kind; });
}

}  // namespace

Incident incident_of(const api::Snapshot& snapshot, const RecentEvents& recent) {
  if (const Event* log_dir = latest_of_kind(EventKind::log_dir, recent)) return {log_dir};
  // A broker that starts on a broken disk halts again, although no directory changes.
  if (const Event* halt = recent.latest([](const Event& event) { return event.reason == EventReason::halted; })) return {halt};
  if (const Event* processing = latest_of_kind(EventKind::processing, recent)) return {processing, rebalance_storm_in(recent)};
  for (const EventKind kind : {EventKind::offsets_expired, EventKind::injected})
    if (const Event* event = latest_of_kind(kind, recent)) return {event};
  for (const api::GroupView& group : snapshot.groups)
    if (lag_grows(group, snapshot)) return {.growing_lag = &group};
  return {};
}

}  // namespace hw::explain
