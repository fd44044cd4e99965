#include "core/explain/waits.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/explain/outlook.h"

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

}  // namespace

bool lacks_controller(const api::Snapshot& snapshot) {
  return snapshot.zookeeper ? !snapshot.zookeeper->runs
                            : !snapshot.controllers.empty() && (snapshot.controller < 0 || snapshot.failures_tolerated < 0);
}

std::optional<PendingElection> pending_election_of(const api::Snapshot& snapshot) {
  if (!api::has(snapshot, api::Capability::internals) || lacks_controller(snapshot)) return std::nullopt;
  std::optional<PendingElection> unclean = pending_election(cmd::ElectionKind::unclean, snapshot);
  if (unclean || snapshot.rolling_restart || snapshot.balancing) return unclean;
  return pending_election(cmd::ElectionKind::preferred, snapshot);
}

std::optional<Time> end_of_load_test(const api::Snapshot& snapshot) {
  for (const api::ProducerView& producer : snapshot.producers) {
    const std::int64_t left = producer.load_test_records - producer.ledger.sent;
    if (left > 0 && producer.rate_per_s > 0 && !(producer.wait && producer.wait->is_stall))
      return snapshot.now + micros(static_cast<std::int64_t>(std::min(static_cast<double>(left) / producer.rate_per_s, 1e7) * 1e6));
  }
  return std::nullopt;
}

std::optional<Time> next_metadata_refresh(const api::Snapshot& snapshot) {
  for (const api::ProducerView& producer : snapshot.producers)
    if (producer.learns_partitions_at > snapshot.now) return producer.learns_partitions_at;
  return std::nullopt;
}

std::optional<Time> end_of_long_wait(const api::Snapshot& snapshot, const std::optional<PendingElection>& election) {
  if (snapshot.time.real_clients) return std::nullopt;
  std::optional<Time> end;
  const auto consider = [&](Time at) {
    if (at - snapshot.now > kLongWait) end = std::min(end.value_or(at), at);
  };
  if (election && election->check) consider(election->check->next);
  for (const std::optional<Time> at : {end_of_load_test(snapshot), next_metadata_refresh(snapshot)})
    if (at) consider(*at);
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
