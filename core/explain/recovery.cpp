#include "core/explain/recovery.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/explain/elections.h"

namespace hw::explain {
namespace {

void add_awaited(const api::TopicView& topic, const api::PartitionView& partition, const api::Snapshot& snapshot,
                 std::set<BrokerId>& brokers) {
  if (status_of(partition) != PartitionStatus::offline || topic.unclean_enabled) {
    for (const api::ReplicaView& replica : partition.replicas) brokers.insert(replica.broker);
    return;
  }
  const AwaitedBrokers awaited = awaited_brokers(partition, snapshot);
  for (const BrokerId id : awaited.clean.empty() ? awaited.unclean : awaited.clean) brokers.insert(id);
}

std::vector<BrokerId> not_running(const api::Snapshot& snapshot, const std::set<BrokerId>& brokers) {
  std::vector<BrokerId> down;
  for (const BrokerId id : brokers)
    if (const api::BrokerView* broker = api::broker_in(snapshot, id); broker != nullptr && !api::is_up(*broker)) down.push_back(id);
  return down;
}

std::vector<BrokerId> fewest_tried(const api::Snapshot& snapshot, PartitionStatus status) {
  std::vector<BrokerId> fewest;
  if (!snapshot.remedies || status == PartitionStatus::under_replicated) return fewest;
  for (const api::Remedy& fix : snapshot.remedies->found) {
    const bool recovers = fix.offline == 0 && (status == PartitionStatus::offline || fix.under_min_isr == 0);
    if (recovers && !fix.returning.empty() && (fewest.empty() || fix.returning.size() < fewest.size())) fewest = fix.returning;
  }
  return fewest;
}

}  // namespace

std::vector<Recovery> recoveries_of(const api::Snapshot& snapshot, bool internal_topics) {
  std::vector<Recovery> recoveries;
  for (const auto status : {PartitionStatus::offline, PartitionStatus::under_min_isr, PartitionStatus::under_replicated}) {
    Recovery recovery{status};
    std::set<BrokerId> brokers;
    bool has_internal = false;
    for (const auto& topic : snapshot.topics) {
      for (const auto& partition : topic->partitions) {
        if (status_of(*partition) != status || (topic->internal && !internal_topics)) continue;
        if (recovery.partitions++ == 0) recovery.first = partition->id;
        has_internal = has_internal || topic->internal;
        add_awaited(*topic, *partition, snapshot, brokers);
      }
    }
    recovery.awaited = not_running(snapshot, brokers);
    // The trials count only the user's partitions.
    if (!has_internal) recovery.enough = fewest_tried(snapshot, status);
    if (recovery.partitions > 0) recoveries.push_back(std::move(recovery));
  }
  return recoveries;
}

FailureRank rank_of(const api::IfDiedNow& outcome) {
  const auto others = {outcome.quorum_lost, !outcome.possible_loss.empty(), outcome.internal_offline > 0,
                       outcome.acked_at_risk > 0};
  return {outcome.acked_records_lost + outcome.acked_only_there, static_cast<int>(std::ranges::count(others, true)),
          outcome.partitions_offline, outcome.partitions_under_min_isr};
}

bool is_outdated(const api::IfDiedRow& row, const api::Snapshot& snapshot) {
  const api::BranchView* branch = api::branch_in(snapshot.time, snapshot.time.branch);
  if (branch == nullptr || !branch->marks) return false;
  // An action in a paused cluster has the time of the copy that was made before it.
  const Time first_unseen = row.inputs < snapshot.time.moment.inputs ? row.as_of : row.as_of + Duration{1};
  const auto next = std::ranges::lower_bound(*branch->marks, first_unseen, {}, &api::Mark::at);
  return next != branch->marks->end() && next->at <= snapshot.now;
}

BrokerId worst_broker_to_lose(const api::Snapshot& snapshot) {
  const api::BrokerView* worst = nullptr;
  for (const auto& broker : snapshot.brokers) {
    using State = api::BrokerState;
    const State state = broker->state;
    if (state == State::stopped || state == State::killed || state == State::gone || state == State::fenced) continue;
    if (worst == nullptr || rank_of(broker->if_died) > rank_of(worst->if_died)) worst = broker.get();
  }
  return worst == nullptr ? kNoBroker : worst->id;
}

}  // namespace hw::explain
