#include "core/explain/waits.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/explain/outage.h"
#include "core/explain/outlook.h"
#include "core/explain/replica_status.h"

namespace hw::explain {
namespace {

constexpr Duration kLongWait = secs(10);

bool awaits_election(cmd::ElectionKind kind, const api::TopicView& topic, const api::PartitionView& partition) {
  // The controller would also elect a dead broker that it has not fenced yet.
  if (kind == cmd::ElectionKind::preferred)
    return partition.can_elect_preferred == api::WhyNot::possible && partition.replicas.front().online;
  return topic.unclean_enabled && partition.can_elect_unclean == api::WhyNot::possible &&
         std::ranges::any_of(partition.replicas, &api::ReplicaView::online);
}

std::optional<PendingElection> pending_election(cmd::ElectionKind kind, const api::Snapshot& snapshot) {
  PendingElection election{kind, kind == cmd::ElectionKind::unclean ? snapshot.unclean_check : snapshot.preferred_check};
  const api::TopicView* last = nullptr;
  api::for_each_user_partition(snapshot, [&](const api::TopicView& topic, const api::PartitionView& partition) {
    if (!awaits_election(kind, topic, partition)) return;
    if (last != &topic) election.commands.emplace_back(cmd::Elect{kind, topic.name});
    last = &topic;
  });
  return election.commands.empty() ? std::nullopt : std::optional(std::move(election));
}

bool delays_reassignment(const api::PartitionView& partition, const api::ReplicaView& replica) {
  if (replica.in_isr || replica.removing || (replica.online && replica.replication.delay.us == 0)) return false;
  // A reassignment that only removes replicas waits until those that remain are in sync.
  return replica.adding || (partition.adding.empty() && !partition.removing.empty());
}

bool needs_two_fetches(const api::ReplicaView& replica, Duration limit) {
  const Duration delay = replica.replication.delay;
  return !replica.in_isr && !replica.adding && replica.online && delay < limit && delay >= least_delay_to_leave_isr(limit);
}

void add_slow_members(Waits& waits, const api::Snapshot& snapshot) {
  std::set<TopicPartition> shrinking;
  for (const api::Coming* event : expected_events(snapshot)) shrinking.insert(event->out_of_isr.begin(), event->out_of_isr.end());
  api::for_each_user_partition(snapshot, [&](const api::TopicView&, const api::PartitionView& partition) {
    bool keeps_slow_member = false;
    for (const api::ReplicaView& replica : partition.replicas) {
      if (replica.leader || !replica.in_isr || !replica.online || replica.behind != 0) continue;
      if (replica.replication.delay <= snapshot.lag_time_max || shrinking.contains(partition.id)) continue;
      waits.caught_up_despite_lag.insert(replica.broker);
      keeps_slow_member = true;
    }
    if (keeps_slow_member) ++waits.isrs_despite_lag;
  });
}

}  // namespace

Waits waits_of(const api::Snapshot& snapshot) {
  Waits waits;
  if (!api::has(snapshot, api::Capability::internals)) return waits;
  if (!lacks_controller(snapshot)) {
    waits.election = pending_election(cmd::ElectionKind::unclean, snapshot);
    if (!waits.election && !snapshot.rolling_restart && !snapshot.balancing)
      waits.election = pending_election(cmd::ElectionKind::preferred, snapshot);
  }
  api::for_each_user_partition(snapshot, [&](const api::TopicView&, const api::PartitionView& partition) {
    if (partition.high_watermark_is_stale && !partition.under_min_isr) ++waits.stale_high_watermarks;
    for (const api::ReplicaView& replica : partition.replicas) {
      if (delays_reassignment(partition, replica)) waits.awaited_by_reassignment.insert(replica.broker);
      if (needs_two_fetches(replica, snapshot.lag_time_max)) waits.delay_below_lag_limit = replica.replication.delay;
    }
  });
  add_slow_members(waits, snapshot);
  for (const api::ProducerView& producer : snapshot.producers)
    if (producer.draining > 0) waits.draining_producer = &producer;
  return waits;
}

std::optional<Time> end_of_long_wait(const api::Snapshot& snapshot, const std::optional<PendingElection>& election) {
  if (snapshot.time.real_clients) return std::nullopt;
  std::optional<Time> end;
  const auto consider = [&](Time at) {
    if (at - snapshot.now > kLongWait) end = std::min(end.value_or(at), at);
  };
  if (election && election->check) consider(election->check->next);
  const Outlook outlook = outlook_of(snapshot);
  // The records that expire meanwhile would each be a stop on the way to the election.
  if (election && election->kind == cmd::ElectionKind::unclean) {
    if (outlook.recovery != nullptr) consider(outlook.recovery->at);
    return end;
  }
  for (const api::Coming* event : {outlook.next, outlook.loss, outlook.recovery})
    if (event != nullptr) consider(event->at);
  return end;
}

}  // namespace hw::explain
