#include "core/explain/client_cost.h"

#include <algorithm>

#include "core/api/client_views.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"

namespace hw::explain {

api::LedgerView records_of_all_producers(const api::Snapshot& snapshot) {
  api::LedgerView records = snapshot.other_producers;
  for (const api::ProducerView& producer : snapshot.producers) records += producer.ledger;
  return records;
}

DeliveryTotals delivery_totals_of(const api::Snapshot& snapshot) {
  const api::LedgerView records = records_of_all_producers(snapshot);
  DeliveryTotals totals;
  totals.lost = records.acked_then_lost + records.unconfirmed_lost;
  totals.duplicated = records.duplicated;
  totals.reordered = records.out_of_order;
  totals.failed = records.failed;
  for (const api::ProducerView& producer : snapshot.producers) {
    totals.undelivered += producer.undelivered;
    totals.is_complete = totals.is_complete && producer.duplicates_known;
  }
  for (const api::GroupView& group : snapshot.groups) {
    if (!group.processing) continue;
    totals.processed_twice += group.processing->processed_twice;
    totals.skipped += group.processing->skipped;
  }
  return totals;
}

Duration time_overdue(const api::ProducerView& producer, Time now) {
  return now - producer.waits_since.value_or(now) - millis(producer.linger_ms);
}

std::set<TopicPartition> blocking_offsets_partitions(const api::Snapshot& snapshot) {
  std::set<TopicPartition> partitions;
  for (const api::ConsumerView& consumer : snapshot.consumers)
    if (consumer.wait && consumer.wait->is_stall && consumer.wait->obstacle.reason == api::StallReason::offsets_topic)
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
  // The producer's card counts the lost records, but only this one can tell of the skipped ones.
  if (group != snapshot.groups.end() && group->processing && group->processing->skipped > 0)
    return {Kind::skipped, group->processing->skipped};
  if (lost > 0) return {Kind::missed_lost, lost};
  // A wait is reported only after half a second.
  const auto holds_records_back = [&consumer](const api::ProducerView& producer) {
    return producer.pending && producer.pending->acked_uncommitted > 0 && is_among(consumer.topics, producer.topic);
  };
  if (any_of(snapshot.producers, holds_records_back)) return {};
  if (std::ranges::count(snapshot.consumers, consumer.group, &api::ConsumerView::group) > 1) return {Kind::complete_while_assigned};
  return {consumer.records_read == positions ? Kind::complete : Kind::complete_since_joining};
}

}  // namespace hw::explain
