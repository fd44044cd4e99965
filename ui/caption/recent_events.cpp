#include "ui/caption/recent_events.h"

#include <algorithm>

#include "ui/shared/text.h"

namespace hw::ui {
namespace {

// The commands of one click reach the cluster within this time.
constexpr Duration kOneAction = millis(250);
// A real cluster changes without actions, so its changes expire.
constexpr Duration kRecentOnRealCluster = secs(300);

bool isUserAction(const Event& event, const api::Snapshot& snapshot) {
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
  const api::ProducerView* producer = findProducer(snapshot, event.client.producer);
  const api::ConsumerView* consumer = findConsumer(snapshot, event.client.consumer);
  return !(producer && producer->real) && !(consumer && consumer->real);
}

}  // namespace

RecentEvents recentEventsOf(const EventModel& model, const api::Snapshot& snapshot) {
  RecentEvents recent;
  recent.log = &model;
  for (const auto& topic : snapshot.topics)
    if (topic->internal) recent.internal_topics.insert(topic->index);

  for (int row = model.rowCount() - 1; row >= 0; --row) {
    const Event& event = model.event(row);
    if (event.seq.v > snapshot.events || recent.internal_topics.contains(event.partition.topic)) continue;
    // The commands at time 0 create the cluster.
    if (event.time == Time{} && (event.kind == EventKind::topic_created || event.kind == EventKind::client_started)) break;
    if (!recent.actions.empty() && recent.actions.front()->time - event.time > kOneAction) break;
    if (snapshot.source && snapshot.now - event.time > kRecentOnRealCluster) break;
    recent.all.push_back(&event);
    if (isUserAction(event, snapshot)) recent.actions.push_back(&event);
  }
  while (!recent.actions.empty() && recent.all.back() != recent.actions.back()) recent.all.pop_back();
  std::reverse(recent.actions.begin(), recent.actions.end());
  std::reverse(recent.all.begin(), recent.all.end());
  return recent;
}

}  // namespace hw::ui
