#include "core/picture/obstacle_picture.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/api/client_views.h"
#include "core/cluster/model/partition_change.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/causes.h"
#include "core/explain/replica_status.h"
#include "core/explain/waits.h"
#include "core/picture/member_picture.h"
#include "core/picture/wire_picture.h"

namespace hw::api {
namespace {

constexpr int kPartitionsSampled = 16;
// A healthy cluster acknowledges and delivers records well within this time.
constexpr Duration kUsualLatency = millis(100);

constexpr unsigned bit_of_reason(StallReason reason) { return 1U << static_cast<unsigned>(reason); }

/// The faults that hold now between a client and the leader of a partition, and optionally on its followers.
causes::Causes faults_on_path(const World& world, NodeId client, TopicPartition id, bool with_followers) {
  if (world.meta.live_slot_of(id).v < 0 || world.meta.state(id).leader.v < 0) return {};
  const PartitionState& state = world.meta.state(id);
  const auto behind = [&](StallReason reason, std::vector<BrokerId> brokers) {
    return causes::of_obstacle(world, client, {reason, reason, id, state.leader, std::move(brokers)});
  };
  causes::Causes faults = behind(StallReason::link, {state.leader});
  faults.add(behind(StallReason::slow_leader, {state.leader}));
  if (with_followers) faults.add(behind(StallReason::follower, all_except(state.isr, {state.leader})));
  return faults;
}

Duration recent_latency_of(const ClientRecord& record, bool is_producer, Time now) {
  const RecentLatency& recent = record.recent_latency;
  const Time from = is_producer ? recent.mean_from : record.peak_age_at - record.peak_age;
  if (!record.stalls.empty() && record.stalls.back().end >= from) return {};
  // A consumer that starts at an old offset is not late.
  if (!is_producer) return now - record.peak_age_at <= kDelayedLimit && from >= record.first_active ? record.peak_age : Duration{};
  return now - recent.since <= kUsualWait * 2 + recent.mean ? recent.mean : Duration{};
}

void add_latency(const World& world, ClientIndex client, const ClientRecord& record, ClientRecordView& view) {
  view.latency = recent_latency_of(record, client.producer.v >= 0, world.now());
  if (view.latency < kUsualLatency) return;
  const Producer* producer = client.producer.v < 0 ? nullptr : &world.producers[static_cast<std::size_t>(client.producer.v)];
  const Topic* topic = producer == nullptr ? nullptr : world.meta.find(producer->topic);
  if (producer != nullptr && topic == nullptr) return;
  causes::Causes faults;
  int left = kPartitionsSampled;
  for (auto used = record.progress.begin(); used != record.progress.end() && left-- > 0; ++used) {
    faults.add(producer == nullptr ? faults_on_path(world, node(client.consumer), used->first, true)
                                   : faults_on_path(world, node(client.producer), {topic->index, used->first.partition},
                                                    producer->settings->acks == -1));
  }
  view.latency_causes = faults.all();
  // A fault that began later has not delayed those records.
  const Time measured = producer == nullptr ? record.peak_age_at : record.recent_latency.since;
  std::erase_if(view.latency_causes,
                [&](EventSeq seq) { return world.event(seq) == nullptr || world.event(seq)->time >= measured; });
}

/// The causes that lie in a consumer's group or in its records, and not in the cluster.
EventSeq cause_in_group(const World& world, const Consumer& consumer, const client_waits::PartitionWait& wait) {
  for (const ConsumedPartition& partition : consumer.assigned)
    if (wait.obstacle.detail == StallReason::poison_record && partition.tp == wait.key) return partition.blocked_by;
  const Broker* coordinator = wait.obstacle.detail == StallReason::rebalance ? coordinator_of(world, consumer.group) : nullptr;
  if (coordinator == nullptr) return EventSeq{0};
  const auto group = coordinator->groups.groups.find(consumer.group);
  return group == coordinator->groups.groups.end() ? EventSeq{0} : group->second.event;
}

/// A consumer also waits while there is nothing to read, which makes no record late.
Time waits_for_record_since(const World& world, const Consumer& consumer, const client_waits::PartitionWait& wait) {
  const auto partition = std::ranges::lower_bound(consumer.assigned, wait.key, {}, &ConsumedPartition::tp);
  const Slot slot = world.meta.live_slot_of(wait.key);
  if (slot.v < 0 || partition == consumer.assigned.end() || partition->tp != wait.key || partition->position.v < 0)
    return world.now();
  const Replica* leader = world.replica(world.meta.partition(slot).now().leader, slot);
  const std::optional<LogEntry> next = leader == nullptr ? std::nullopt : leader->log.find(partition->position);
  if (!next) return world.now();
  // Each read begins a new wait, but an uncommitted record has been held back since its append.
  return partition->position >= leader->log.high_watermark() ? next->appended : std::max(wait.since, next->appended);
}

bool holds_up_commits(const ReplicaView& replica) { return !replica.leader && explain::is_awaited(replica); }

std::vector<BrokerId> brokers_behind(StallReason reason, const PartitionView& partition) {
  std::vector<BrokerId> brokers;
  for (const ReplicaView& replica : partition.replicas) {
    if ((reason == StallReason::dead_leader && replica.leader) || (reason == StallReason::follower && holds_up_commits(replica)))
      brokers.push_back(replica.broker);
  }
  return brokers;
}

}  // namespace

std::shared_ptr<const ClientRecordView> record_picture(const World& world, ClientIndex client,
                                                       const std::vector<client_waits::PartitionWait>& waits) {
  const ClientRecord& record = client_records::of(world, client);
  auto view = std::make_shared<ClientRecordView>();
  view->progressed_at = record.progressed_at;
  view->written = record.written;
  view->wires = wire_pictures(world, client);
  if (client.producer.v >= 0) view->error_event = world.producers[static_cast<std::size_t>(client.producer.v)].error_event;
  add_latency(world, client, record, *view);
  const Consumer* consumer = client.consumer.v < 0 ? nullptr : &world.consumers[static_cast<std::size_t>(client.consumer.v)];
  std::map<std::tuple<StallReason, bool, BrokerId>, int> alike;
  view->waits.reserve(waits.size());
  for (const client_waits::PartitionWait& wait : waits) {
    view->waits.push_back({wait.gap.partition, wait.since, wait.obstacle, wait.gap.is_stall(), wait.gap.failed});
    if (consumer != nullptr && !wait.gap.is_stall()) view->waits.back().since = waits_for_record_since(world, *consumer, wait);
    Obstacle& obstacle = view->waits.back().obstacle;
    const BrokerId broker = obstacle.brokers.empty() ? kNoBroker : obstacle.brokers.front();
    if (++alike[{obstacle.detail, wait.gap.is_stall(), broker}] > kPartitionsSampled) continue;
    obstacle.causes = obstacles::causes_of(world, client, obstacle);
    const EventSeq own = consumer == nullptr ? EventSeq{0} : cause_in_group(world, *consumer, wait);
    if (own.v > 0) obstacle.causes.push_back(own);
  }
  if (waits.empty() || record.stalls.empty() || world.now() - record.stalls.back().end > kBlockedLimit) return view;
  for (const Obstacle& reason : record.stalls.back().reasons)
    view->stall_causes.insert(view->stall_causes.end(), reason.causes.begin(), reason.causes.end());
  return view;
}

unsigned troubles_of(const PartitionView& partition) {
  if (partition.leader == kNoBroker) return bit_of_reason(StallReason::no_leader);
  unsigned troubles = partition.under_replicated || partition.under_min_isr ? bit_of_reason(StallReason::min_isr) : 0;
  for (const ReplicaView& replica : partition.replicas) {
    if (replica.leader && !replica.online) troubles |= bit_of_reason(StallReason::dead_leader);
    if (replica.stale_leader) troubles |= bit_of_reason(StallReason::stale_leader);
    if ((replica.replication.lagging || !replica.online) && holds_up_commits(replica))
      troubles |= bit_of_reason(StallReason::follower);
  }
  return troubles;
}

void ObstacleSample::add(const PartitionView& partition, unsigned troubles) {
  if ((troubles & ~complete_) == 0) return;
  using enum StallReason;
  for (const StallReason reason : {no_leader, dead_leader, stale_leader, follower, min_isr}) {
    if ((troubles & ~complete_ & bit_of_reason(reason)) == 0) continue;
    if (++counts_.at(static_cast<std::size_t>(reason)) == kPartitionsSampled) complete_ |= bit_of_reason(reason);
    Obstacle obstacle{reason, reason, partition.id, partition.leader, brokers_behind(reason, partition)};
    obstacle.causes = obstacles::causes_of(world_, {}, obstacle);
    obstacles_.push_back(std::move(obstacle));
  }
}

std::vector<Obstacle> ObstacleSample::take(const Snapshot& snapshot) {
  if (explain::lacks_controller(snapshot)) {
    Obstacle obstacle{StallReason::quorum, StallReason::quorum};
    obstacle.causes = obstacles::causes_of(world_, {}, obstacle);
    obstacles_.push_back(std::move(obstacle));
  }
  return std::move(obstacles_);
}

}  // namespace hw::api
