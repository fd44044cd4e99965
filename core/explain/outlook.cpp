#include "core/explain/outlook.h"

#include <set>

#include "core/api/client_wait.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/replica_status.h"
#include "core/explain/replication_factor.h"

namespace hw::explain {
namespace {

// The leaders check their ISRs separately, and the controller takes their requests one after the other.
constexpr Duration kSameEvent = millis(100);

/// The forecast omits a failure that soon follows another, so the one that it lists need not be the next.
bool is_failing_already(const api::Coming& event, const api::Snapshot& snapshot) {
  if (event.kind != EventKind::produce_error) return false;
  const api::ProducerView* producer = api::producer_in(snapshot, event.client.producer);
  return producer != nullptr && producer->wait && producer->ledger.failed > 0 &&
         (producer->acked_at < producer->last_error_at || producer->wait->stalled_since <= producer->last_error_at);
}

/// The end of a stall that has not begun would read as a stall in the present.
bool ends_future_stall(const api::Coming& event, const api::Snapshot& snapshot) {
  const api::ProducerView* producer = event.recovers ? api::producer_in(snapshot, event.client.producer) : nullptr;
  return producer != nullptr && (!producer->wait || !(producer->wait->is_stall || producer->wait->obstacle.blocks));
}

}  // namespace

std::vector<const api::Coming*> expected_events(const api::Snapshot& snapshot) {
  std::vector<const api::Coming*> expected;
  if (!snapshot.future) return expected;
  for (const api::Coming& event : snapshot.future->coming)
    if (event.at > snapshot.now && !is_failing_already(event, snapshot) && !ends_future_stall(event, snapshot))
      expected.push_back(&event);
  return expected;
}

std::vector<const api::Coming*> next_events(const api::Snapshot& snapshot) {
  std::vector<const api::Coming*> events = expected_events(snapshot);
  if (events.empty()) return events;
  std::erase_if(events, [until = events.front()->at + kSameEvent](const api::Coming* event) { return event->at > until; });
  return events;
}

Outlook outlook_of(const api::Snapshot& snapshot) {
  const std::vector<const api::Coming*> expected = expected_events(snapshot);
  if (expected.empty()) return {};
  Outlook outlook{expected.front()};
  for (const api::Coming* event : expected) {
    if (outlook.loss == nullptr && event->kind == EventKind::records_lost) outlook.loss = event;
    if (outlook.recovery == nullptr && event->recovers) outlook.recovery = event;
  }
  return outlook;
}

bool has_or_expects_outage(const api::Snapshot& snapshot) {
  for (const auto& topic : snapshot.topics) {
    for (const auto& partition : topic->partitions)
      if (status_of(*partition) >= PartitionStatus::under_min_isr) return true;
  }
  for (const api::Coming* event : expected_events(snapshot)) {
    for (const auto& [id, size] : event->isr_sizes)
      if (const api::PartitionView* partition = api::partition_in(snapshot, id);
          partition != nullptr && size < min_isr_in_force(snapshot, *partition))
        return true;
  }
  return false;
}

std::vector<ComingLeader> coming_leaders(const api::Snapshot& snapshot) {
  constexpr Duration kNear = secs(30);
  std::vector<ComingLeader> leaders;
  std::set<TopicPartition> seen;
  for (const api::Coming* event : next_events(snapshot)) {
    for (const auto& [id, broker] : event->elected) {
      const api::PartitionView* partition = api::partition_in(snapshot, id);
      if (partition == nullptr || !seen.insert(id).second || partition->leader == broker) continue;
      // The cell of a broker that has yet to return shows that it is down.
      if (const api::ReplicaView* replica = api::replica_in(*partition, broker); replica == nullptr || !replica->online) continue;
      const Duration left = event->at - snapshot.now;
      if (left <= kNear || status_of(*partition) >= PartitionStatus::unreachable_leader) leaders.push_back({id, broker, left});
    }
  }
  return leaders;
}

void remove_forecasts(api::Snapshot& snapshot) {
  snapshot.future = nullptr;
  snapshot.what_if = nullptr;
  snapshot.remedies = nullptr;
  for (auto& broker : snapshot.brokers) {
    auto copy = std::make_shared<api::BrokerView>(*broker);
    copy->if_died = {};
    copy->if_died.settled = false;
    broker = std::move(copy);
  }
}

void limit_forecast(api::Snapshot& snapshot, Time until) {
  if (!snapshot.future || snapshot.future->until <= until) return;
  auto future = std::make_shared<api::Future>(*snapshot.future);
  future->until = until;
  std::erase_if(future->coming, [until](const api::Coming& event) { return event.at > until; });
  snapshot.future = std::move(future);
}

}  // namespace hw::explain
