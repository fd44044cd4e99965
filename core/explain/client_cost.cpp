#include "core/explain/client_cost.h"

#include <algorithm>

#include "core/api/client_views.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

NextFailure worst_effect_of(const history::IfDied& result) {
  if (result.acked_records_lost > 0) return NextFailure::loses_records;
  if (result.quorum_lost) return NextFailure::loses_quorum;
  if (result.partitions_offline > 0 || result.internal_offline > 0) return NextFailure::takes_offline;
  return result.partitions_under_min_isr > 0 ? NextFailure::stops_acks_all : NextFailure::survived;
}

NextFailure next_failure_of(const api::Snapshot& snapshot, Time changed) {
  NextFailure worst = NextFailure::unknown;
  if (!snapshot.what_if) return worst;
  for (const api::IfDiedRow& row : snapshot.what_if->rows) {
    if (row.broker == kNoBroker || !row.alive) continue;
    if (!row.known || row.as_of < changed || row.as_of > snapshot.now) return NextFailure::unknown;
    worst = std::max(worst, worst_effect_of(row.as_set));
  }
  return worst;
}

BrokerId awaited_follower(const api::StallPeriod* writes, const api::Snapshot& snapshot, const RecentEvents& recent) {
  const BrokerId id = recent.actions.back()->broker;
  const auto fences = [id](const Event& event) { return event.kind == EventKind::broker_fenced && event.broker == id; };
  const auto shrinks = [](const Event& event) {
    return event.kind == EventKind::isr_shrunk && event.reason == EventReason::broker_fenced;
  };
  if (writes == nullptr || writes->extent != api::StallPeriod::Extent::total || !recent.latest(fences) || !recent.latest(shrinks))
    return kNoBroker;
  const api::BrokerView* broker = api::broker_in(snapshot, id);
  return broker != nullptr && broker->state == api::BrokerState::killed ? broker->id : kNoBroker;
}

}  // namespace

DeliveryTotals delivery_totals_of(const api::Snapshot& snapshot) {
  DeliveryTotals totals;
  for (const api::ProducerView& producer : snapshot.producers) {
    totals.lost += producer.ledger.acked_then_lost + producer.ledger.unconfirmed_lost;
    totals.duplicated += producer.ledger.duplicated;
    totals.undelivered += producer.undelivered;
    totals.failed += producer.ledger.failed;
    totals.is_complete = totals.is_complete && producer.duplicates_known;
  }
  for (const api::GroupView& group : snapshot.groups) {
    if (!group.processing) continue;
    totals.processed_twice += group.processing->processed_twice;
    totals.skipped += group.processing->skipped;
  }
  return totals;
}

std::optional<Aftermath> aftermath_of(const api::Snapshot& snapshot, const RecentEvents& recent) {
  if (!snapshot.experience || recent.actions.empty()) return std::nullopt;
  const auto stall_since_action = [&recent](const api::RecordFlow& flow) {
    return !flow.stalls.empty() && flow.stalls.back().end + api::kUsualWait >= recent.actions.front()->time ? &flow.stalls.back()
                                                                                                            : nullptr;
  };
  // The brokers do not see how long a real producer waits.
  const std::optional<Time> seen = snapshot.experience->real_producer_seen;
  if (seen && *seen + api::kUsualWait >= recent.actions.front()->time) return std::nullopt;
  const auto is_measured = [](const api::ProducerView& producer) { return producer.running && !producer.real; };
  if (snapshot.experience->writes.is_stalled() || snapshot.experience->reads.is_stalled() ||
      none_of(snapshot.producers, is_measured))
    return std::nullopt;
  Aftermath aftermath{stall_since_action(snapshot.experience->writes), stall_since_action(snapshot.experience->reads),
                      delivery_totals_of(snapshot)};
  const Event* election = recent.latest([](const Event& event) { return row_of(event.kind).election; });
  const bool has_handed_over = election != nullptr && snapshot.now - election->time > api::kUsualWait * 2;
  if (aftermath.writes == nullptr && aftermath.reads == nullptr && !has_handed_over) return std::nullopt;
  const Event* change = recent.latest([](const Event& event) {
    return event.outside || row_of(event.kind).election || event.kind == EventKind::isr_shrunk ||
           event.kind == EventKind::isr_expanded;
  });
  aftermath.next_failure = next_failure_of(snapshot, change == nullptr ? Time{} : change->time);
  aftermath.awaited_follower = awaited_follower(aftermath.writes, snapshot, recent);
  return aftermath;
}

bool lacks_coordinator(const api::ConsumerView& consumer) {
  if (!consumer.running || !consumer.wait || !consumer.wait->is_stall) return false;
  const api::StallReason reason = consumer.wait->obstacle.reason;
  return reason == api::StallReason::coordinator || reason == api::StallReason::offsets_topic;
}

const api::ConsumerView* consumer_without_coordinator(const api::Snapshot& snapshot) {
  return first_where(snapshot.consumers, lacks_coordinator);
}

std::set<TopicPartition> blocking_offsets_partitions(const api::Snapshot& snapshot) {
  std::set<TopicPartition> partitions;
  for (const api::ConsumerView& consumer : snapshot.consumers)
    if (lacks_coordinator(consumer) && consumer.wait->obstacle.reason == api::StallReason::offsets_topic)
      partitions.insert(consumer.wait->obstacle.partition);
  // A topic that cannot be created has no partition to draw.
  std::erase_if(partitions, [](TopicPartition partition) { return partition.topic.v < 0; });
  // While a user topic is offline too, its rows explain the stall, and they need the room.
  if (!partitions.empty()) {
    api::for_each_user_partition(snapshot, [&partitions](const api::TopicView&, const api::PartitionView& partition) {
      if (partition.leader == kNoBroker) partitions.clear();
    });
  }
  return partitions;
}

std::string stalled_client(const api::Snapshot& snapshot) {
  const auto is_stalled = [](const auto& client) { return client.wait && client.wait->is_stall; };
  if (const auto* producer = first_where(snapshot.producers, is_stalled)) return producer->name;
  const auto* consumer = first_where(snapshot.consumers, is_stalled);
  return consumer == nullptr ? std::string() : consumer->name;
}

ReadProgress read_progress_of(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  using Kind = ReadProgress::Kind;
  if (!consumer.running) return {};
  if (consumer.wait && consumer.wait->is_stall) return {Kind::stalled};
  if (consumer.wait && !consumer.assigned.empty()) return {Kind::delayed};
  if (consumer.real || consumer.share || consumer.assigned.empty() || !snapshot.experience) return {};
  const auto group = std::ranges::find(snapshot.groups, consumer.group, &api::GroupView::id);
  std::int64_t positions = 0;
  std::int64_t lost = 0;
  for (const api::AssignedPartition& partition : consumer.assigned) {
    if (partition.position.v < 0) return {};
    positions += partition.position.v;
    const auto loss = std::ranges::find(snapshot.lost, partition.partition, &api::LostCount::partition);
    if (loss != snapshot.lost.end()) lost += loss->records;
  }
  const auto lags = [&consumer](const api::GroupPartitionView& each) { return each.owner == consumer.index && each.lag > 0; };
  const bool has_lag = consumer.lag > 0 || (group != snapshot.groups.end() && any_of(group->partitions, lags));
  if (has_lag && consumer.poll_loop && consumer.poll_loop->work.us > 0) return {Kind::behind};
  if (lost > 0) return {Kind::missed_lost, lost};
  if (group != snapshot.groups.end() && group->processing && group->processing->skipped > 0)
    return {Kind::skipped, group->processing->skipped};
  // A wait is reported only after half a second.
  const auto holds_records_back = [&consumer](const api::ProducerView& producer) {
    return producer.pending && producer.pending->acked_uncommitted > 0 && is_among(consumer.topics, producer.topic);
  };
  if (any_of(snapshot.producers, holds_records_back)) return {};
  if (std::ranges::count(snapshot.consumers, consumer.group, &api::ConsumerView::group) > 1) return {Kind::complete_while_assigned};
  return {consumer.records_read == positions ? Kind::complete : Kind::complete_since_joining};
}

}  // namespace hw::explain
