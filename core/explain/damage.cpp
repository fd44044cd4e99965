#include "core/explain/damage.h"

#include <algorithm>
#include <functional>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/partition_flow.h"

namespace hw::explain {
namespace {

using Kind = Damage::Kind;

EventSeq newest_event(const api::Snapshot& snapshot, const EventLog& log, const std::function<bool(const Event&)>& fits) {
  // One failure has an event for each of thousands of partitions.
  constexpr std::size_t kEventsSearched = 50'000;
  const std::size_t end = log.position_of(EventSeq{snapshot.events + 1});
  for (std::size_t back = 1; back <= std::min(end, kEventsSearched); ++back)
    if (fits(log.at(end - back))) return log.at(end - back).seq;
  return EventSeq{0};
}

void add_brokers(const api::Snapshot& snapshot, const EventLog& log, std::vector<Damage>& all) {
  using enum api::BrokerState;
  std::vector<BrokerId> down;
  for (const auto& broker : snapshot.brokers)
    if (broker->state == stopped || broker->state == killed || broker->state == paused) down.push_back(broker->id);
  const auto is_its_failure = [&down](const Event& event) {
    return event.kind == EventKind::broker_state && is_among(down, event.broker);
  };
  if (!down.empty()) all.push_back({Kind::brokers_down, std::ssize(down), {}, newest_event(snapshot, log, is_its_failure)});
}

void add_partitions(const api::Snapshot& snapshot, const EventLog& log, const Claims& claims, std::vector<Damage>& all) {
  for (const Claim& claim : claims) {
    if (claim.kind == ClaimKind::unreachable_leaders)
      all.push_back(
          {Kind::unreachable, std::ssize(claim.partitions), {}, claim.causes.empty() ? EventSeq{0} : claim.causes.back()});
    const bool is_offline = claim.kind == ClaimKind::offline;
    if (!is_offline && claim.kind != ClaimKind::under_min_isr && claim.kind != ClaimKind::under_replicated) continue;
    const EventSeq event = newest_event(snapshot, log, [&](const Event& each) {
      return each.kind == (is_offline ? EventKind::leader_none : EventKind::isr_shrunk) &&
             std::ranges::binary_search(claim.partitions, each.partition);
    });
    const Kind kind = is_offline                               ? Kind::offline
                      : claim.kind == ClaimKind::under_min_isr ? Kind::under_min_isr
                                                               : Kind::under_replicated;
    // An event has only the last of the failures that were needed. The answer about a producer has all, and the fixes.
    const api::ProducerView* rejected = first_where(snapshot.producers, [&](const api::ProducerView& producer) {
      return kind == Kind::under_min_isr && producer.wait && producer.wait->obstacle.detail == api::StallReason::min_isr;
    });
    all.push_back({kind, std::ssize(claim.partitions), rejected != nullptr ? rejected->index : ClientIndex(),
                   event.v > 0 || claim.causes.empty() ? event : claim.causes.back()});
  }
}

void add_records(const api::Snapshot& snapshot, const EventLog& log, std::vector<Damage>& all) {
  const auto add = [&](Kind kind, std::int64_t (*count)(const api::LedgerView&)) {
    const std::int64_t records = count(records_of_all_producers(snapshot));
    if (records == 0) return;
    const auto worst = std::ranges::max_element(snapshot.producers, {}, [count](const auto& each) { return count(each.ledger); });
    const EventSeq loss =
        kind != Kind::lost ? EventSeq{0}
                           : newest_event(snapshot, log, [](const Event& event) { return event.kind == EventKind::records_lost; });
    all.push_back({kind, records, loss.v > 0 || worst == snapshot.producers.end() ? ClientIndex() : worst->index, loss});
  };
  add(Kind::lost, [](const api::LedgerView& records) { return records.acked_then_lost + records.unconfirmed_lost; });
  add(Kind::failed, [](const api::LedgerView& records) { return records.failed; });
  add(Kind::duplicated, [](const api::LedgerView& records) { return records.duplicated; });
  add(Kind::reordered, [](const api::LedgerView& records) { return records.out_of_order; });
}

void add_processing(const api::Snapshot& snapshot, const EventLog& log, std::vector<Damage>& all) {
  const auto add = [&](Kind kind, std::int64_t records, std::int64_t api::ProcessingView::*count, EventTone tone) {
    if (records == 0) return;
    const auto is_affected = [&](const api::ConsumerView& member) {
      return any_of(snapshot.groups, [&](const api::GroupView& group) {
        return group.id == member.group && group.processing && *group.processing.*count > 0;
      });
    };
    const EventSeq event = newest_event(snapshot, log, [&](const Event& each) {
      if ((each.kind != EventKind::processing || each.tone != tone) && each.kind != EventKind::out_of_range) return false;
      const api::ConsumerView* member = api::consumer_in(snapshot, each.client.consumer);
      return member != nullptr && is_affected(*member);
    });
    const api::ConsumerView* member = event.v > 0 ? nullptr : first_where(snapshot.consumers, is_affected);
    all.push_back({kind, records, member != nullptr ? member->index : ClientIndex(), event});
  };
  const DeliveryTotals totals = delivery_totals_of(snapshot);
  add(Kind::skipped, totals.skipped, &api::ProcessingView::skipped, EventTone::loss);
  add(Kind::processed_twice, totals.processed_twice, &api::ProcessingView::processed_twice, EventTone::notice);
}

void add_unread(const api::Snapshot& snapshot, std::vector<Damage>& all) {
  Damage unread{Kind::unread};
  std::int64_t most = 0;
  for (const api::GroupView& group : snapshot.groups) {
    for (const auto& [partition, reading] : readings_of(snapshot, group.id)) {
      unread.count += reading.piled_up();
      if (reading.piled_up() <= most) continue;
      most = reading.piled_up();
      const auto member = std::ranges::find(snapshot.consumers, group.id, &api::ConsumerView::group);
      unread.client = reading.owner.v >= 0 || member == snapshot.consumers.end() ? reading.owner : member->index;
    }
  }
  if (unread.count > 0) all.push_back(unread);
}

}  // namespace

std::vector<Damage> damage_of(const api::Snapshot& snapshot, const EventLog& log, const Claims& claims) {
  std::vector<Damage> all;
  add_brokers(snapshot, log, all);
  add_partitions(snapshot, log, claims, all);
  add_records(snapshot, log, all);
  add_processing(snapshot, log, all);
  add_unread(snapshot, all);
  return all;
}

}  // namespace hw::explain
