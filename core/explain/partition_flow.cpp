#include "core/explain/partition_flow.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/api/client_views.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/client_cost.h"
#include "core/explain/replica_status.h"

namespace hw::explain {
namespace {

/// In a healthy cluster a record waits for a few milliseconds, and its queue would only flicker.
constexpr Duration kGateClosesAfter = millis(250);
/// The limit of ProducerView::lost.
constexpr std::size_t kLostRunsListed = 20;

api::Obstacle obstacle_of_state(const api::PartitionView& partition) {
  using api::StallReason;
  const auto obstacle = [&partition](StallReason reason, std::vector<BrokerId> brokers) {
    return api::Obstacle{reason, reason, partition.id, partition.leader, std::move(brokers), true, {}};
  };
  const PartitionStatus status = status_of(partition);
  if (status == PartitionStatus::offline) return obstacle(StallReason::no_leader, {});
  if (status == PartitionStatus::unreachable_leader) return obstacle(StallReason::dead_leader, {partition.leader});
  return status == PartitionStatus::under_min_isr ? obstacle(StallReason::min_isr, {}) : api::Obstacle{};
}

const api::WaitView* lasting_wait(const api::ClientRecordView* record, TopicPartition partition, Time now) {
  if (record == nullptr) return nullptr;
  return first_where(record->waits, [&](const api::WaitView& wait) {
    return (wait.partition == partition || wait.partition.partition.v < 0) &&
           (wait.is_stall || now - wait.since >= kGateClosesAfter);
  });
}

/// The request ahead on the connection can wait for more followers than this partition does.
void keep_own_followers(api::Obstacle& obstacle, const api::PartitionView& partition) {
  if (obstacle.detail != api::StallReason::follower || obstacle.partition == partition.id) return;
  std::erase_if(obstacle.brokers, [&partition](BrokerId broker) {
    const api::ReplicaView* replica = api::replica_in(partition, broker);
    return replica == nullptr || !is_awaited(*replica);
  });
}

/// A real cluster reports no waits, so only the offsets can show that a member reads.
bool can_read(const api::PartitionView* partition, const api::ConsumerView& member, const api::AssignedPartition& assigned) {
  if (partition == nullptr) return false;
  if (status_of(*partition) >= PartitionStatus::unreachable_leader && assigned.read_replica.v < 0) return false;
  return member.record != nullptr || (assigned.high_watermark.v >= 0 && assigned.committed.v >= 0);
}

/// The partition's lost records can also be those of an earlier election, or records with acks=0 that reached no broker.
std::int64_t lost_in_log(const api::Snapshot& snapshot, TopicPartition partition, const api::ReplicaView& replica) {
  std::int64_t listed = 0;
  std::int64_t here = 0;
  // Only a simulation lists the runs of lost records, and only the newest of each producer.
  bool has_all_runs = snapshot.experience != nullptr;
  for (const api::ProducerView& producer : snapshot.producers) {
    has_all_runs = has_all_runs && producer.lost.size() < kLostRunsListed;
    for (const api::LostView& run : producer.lost) {
      if (run.partition != partition) continue;
      listed += run.count;
      const auto epoch = std::ranges::find(replica.epochs, run.epoch, &api::EpochStart::epoch);
      if (epoch == replica.epochs.end()) continue;
      const Offset end = std::min(run.first + run.count, epoch + 1 == replica.epochs.end() ? replica.leo : (epoch + 1)->start);
      here += std::max<std::int64_t>(0, end - std::max({run.first, epoch->start, replica.divergent_from}));
    }
  }
  return has_all_runs ? here : here + std::max<std::int64_t>(0, lost_records(snapshot, partition) - listed);
}

void add_readings_of(const api::Snapshot& snapshot, const api::ConsumerView& member, std::map<TopicPartition, Reading>& readings) {
  const bool is_from_commit = member.real || snapshot.source;
  if (member.lingering)
    for (const api::AssignedPartition& kept : member.lingering->partitions)
      readings.emplace(kept.partition, Reading{member.index, 0, is_from_commit});
  if (!member.running) return;
  for (const api::AssignedPartition& assigned : member.assigned) {
    const api::WaitView* wait = lasting_wait(member.record.get(), assigned.partition, snapshot.now);
    const api::PartitionView* partition = api::partition_in(snapshot, assigned.partition);
    // A leader that has not heard of its election is the same obstacle, but the member is right about it.
    const bool is_misled = wait != nullptr && wait->obstacle.reason == api::StallReason::stale_leader && partition != nullptr &&
                           wait->obstacle.leader != partition->leader;
    readings[assigned.partition] = {member.index, assigned.lag, is_from_commit,
                                    wait == nullptr && can_read(partition, member, assigned),
                                    is_misled ? wait->obstacle.leader : kNoBroker};
  }
}

void add_coordinators_readings(const api::GroupView& group, std::map<TopicPartition, Reading>& readings) {
  for (const api::GroupPartitionView& row : group.partitions) {
    Reading& reading = readings[row.partition];
    // A member that has missed a rebalance still takes the partition for its own.
    if (row.owner.v >= 0 && reading.owner.v >= 0 && !reading.is_from_commit) reading.owner = row.owner;
    if (reading.owner.v < 0) reading.owner = row.absent_owner;
    if (!reading.is_from_commit || !reading.flows) reading.unread = row.lag;
  }
}

}  // namespace

const api::Caption* followed_record(const api::Snapshot& snapshot) {
  return snapshot.caption && snapshot.caption->steps > 0 ? snapshot.caption.get() : nullptr;
}

bool commits_wait(const api::PartitionView& partition) {
  return status_of(partition) >= PartitionStatus::under_min_isr || any_of(partition.replicas, is_awaited);
}

std::int64_t lost_records(const api::Snapshot& snapshot, TopicPartition partition) {
  const auto found = std::ranges::lower_bound(snapshot.lost, partition, std::less<>(), &api::LostCount::partition);
  return found != snapshot.lost.end() && found->partition == partition ? found->records : 0;
}

Gate gate_of(const api::Snapshot& snapshot, const api::PartitionView& partition, const api::ProducerView* producer) {
  Gate gate;
  gate.obstacle = obstacle_of_state(partition);
  const api::ClientRecordView* record = producer != nullptr ? producer->record.get() : nullptr;
  const api::WireView* wire =
      record != nullptr ? first_where(record->wires, [&](const api::WireView& each) { return each.partition == partition.id; })
                        : nullptr;
  const bool has_no_wires = record == nullptr || record->wires.empty();
  gate.is_used = wire != nullptr ||
                 (producer != nullptr && has_no_wires && api::topic_in(snapshot, partition.id.topic)->name == producer->topic);
  const bool ignores_isr = gate.is_used && producer->acks != api::Acks::all;
  gate.is_closed = gate.obstacle.is_known() && (gate.obstacle.detail != api::StallReason::min_isr || !ignores_isr);
  if (!gate.is_used) return gate;
  if (const api::WaitView* wait = lasting_wait(record, partition.id, snapshot.now)) {
    if (!gate.is_closed && wait->obstacle.is_known()) gate.obstacle = wait->obstacle;
    const auto is_obstacle = [&gate](const api::ReplicaView& replica) {
      return is_awaited(replica) && is_among(gate.obstacle.brokers, replica.broker);
    };
    if (wire != nullptr && !gate.is_closed && none_of(partition.replicas, is_obstacle) && wire->behind != partition.id)
      gate.behind = wire->behind;
    if (any_of(partition.replicas, is_obstacle)) keep_own_followers(gate.obstacle, partition);
    gate.is_closed = true;
  }
  // A real cluster does not report a producer's waits, so nothing shows that its gate is open.
  gate.is_used = producer->running && !snapshot.source;
  if (wire == nullptr) return gate;
  if (snapshot.now - wire->since >= kGateClosesAfter || followed_record(snapshot) != nullptr) gate.waiting = wire->waiting;
  if (producer->running && !producer->real && partition.leader.v >= 0 && wire->broker != partition.leader)
    gate.wrong_leader = wire->broker;
  return gate;
}

LogCounts log_counts_of(const api::Snapshot& snapshot, const api::PartitionView& partition, const api::ReplicaView& replica,
                        const api::LogLandmarks& landmarks) {
  LogCounts counts;
  if (replica.leo.v < 0) return counts;
  const std::int64_t start = std::clamp<std::int64_t>(replica.log_start.v, 0, replica.leo.v);
  const std::int64_t shared =
      replica.divergent_from.v >= 0 ? std::clamp(replica.divergent_from.v, start, replica.leo.v) : replica.leo.v;
  if (shared < replica.leo.v) counts.lost = std::min(replica.leo.v - shared, lost_in_log(snapshot, partition.id, replica));
  counts.divergent = replica.leo.v - shared - counts.lost;
  if (shared == replica.leo.v) counts.missing = std::max<std::int64_t>(0, landmarks.leader_end - std::max(shared, landmarks.start));
  const std::int64_t high_watermark = std::max(landmarks.high_watermark, replica.hw.v);
  if (high_watermark < 0) {
    counts.unknown = shared - start;
    return counts;
  }
  counts.committed = std::clamp(high_watermark, start, shared) - start;
  counts.uncommitted = shared - start - counts.committed;
  if (const std::int64_t alone = counts.uncommitted > 0 ? first_offset_only_on(partition, replica) : -1; alone >= 0)
    counts.alone = std::clamp<std::int64_t>(shared - alone, 0, counts.uncommitted);
  return counts;
}

std::optional<double> share_of_writes(const api::Snapshot& snapshot, BrokerId broker) {
  std::int64_t all = 0;
  std::int64_t own = 0;
  api::for_each_user_partition(snapshot, [&](const api::TopicView&, const api::PartitionView& partition) {
    const api::ReplicaView* leader = api::replica_in(partition, partition.leader);
    const std::int64_t records = leader != nullptr ? std::max<std::int64_t>(0, leader->leo.v) : 0;
    all += records;
    if (partition.leader == broker) own += records;
  });
  return all > 0 ? std::optional(static_cast<double>(own) / static_cast<double>(all)) : std::nullopt;
}

bool has_few_keys(const api::Snapshot& snapshot, const api::TopicView& topic) {
  constexpr std::int64_t kFewKeys = 10;
  return any_of(snapshot.producers, [&topic](const api::ProducerView& producer) {
    const bool is_typed = producer.takes_input || (producer.single && producer.single->key);
    return producer.topic == topic.name && (is_typed || (producer.keys > 0 && producer.keys <= kFewKeys));
  });
}

std::map<TopicPartition, Reading> readings_of(const api::Snapshot& snapshot, const std::string& group) {
  std::map<TopicPartition, Reading> readings;
  std::set<ConsumerIndex> up_to_date;
  for (const api::ConsumerView& member : snapshot.consumers) {
    if (member.group != group || member.share) continue;
    add_readings_of(snapshot, member, readings);
    if (member.running && !member.real && read_progress_of(snapshot, member).is_up_to_date()) up_to_date.insert(member.index);
  }
  for (const api::GroupView& each : snapshot.groups)
    if (each.id == group && !each.share) add_coordinators_readings(each, readings);
  for (auto& [partition, reading] : readings)
    if (up_to_date.contains(reading.owner)) reading.unread = 0;
  return readings;
}

bool needs_coordinator(const api::Snapshot& snapshot, const api::GroupView& group) {
  const api::BrokerView* coordinator = api::broker_in(snapshot, group.coordinator);
  if (coordinator == nullptr) return false;
  const auto lingers = [&group](const api::ConsumerView& member) { return member.group == group.id && member.lingering; };
  const bool is_calm = group.standing == api::GroupState::stable || group.standing == api::GroupState::empty;
  return !is_calm || !api::is_up(*coordinator) || any_of(snapshot.consumers, lingers);
}

}  // namespace hw::explain
