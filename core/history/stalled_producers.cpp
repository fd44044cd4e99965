#include "core/history/stalled_producers.h"

#include <algorithm>

#include "core/cluster/world/topic_rules.h"
#include "core/explain/replica_status.h"
#include "core/history/follower_conditions.h"

namespace hw::history {
namespace {

constexpr Duration kSearchInterval = millis(250);
// A forecast that lists more producers is no longer read.
constexpr std::size_t kProducersWatched = 8;

bool has_overdue_record(const Producer& producer, Time now) {
  return std::ranges::any_of(producer.active, [&](std::int32_t number) {
    const auto queue = producer.partitions.find(number);
    if (queue == producer.partitions.end()) return false;
    const auto is_overdue = [&](const auto& batches) {
      const auto oldest = std::ranges::find(batches, false, &ProducerBatch::draining);
      return oldest != batches.end() && now - oldest->created - producer.settings->linger >= explain::kLagLimit;
    };
    return is_overdue(queue->second.flying) || is_overdue(queue->second.waiting);
  });
}

bool is_stalled(const Producer& producer, Time now) {
  const Time acked = producer.acked_at.value_or(Time{});
  const bool fails =
      producer.last_error_at > acked && now - acked >= explain::kLagLimit && now - producer.last_error_at < explain::kLagLimit;
  return fails || has_overdue_record(producer, now);
}

bool accepts_writes_at(const World& world, const Producer& producer, Slot slot, const Broker* leader,
                       const std::vector<BrokerId>& isr) {
  const Partition& partition = world.meta.partition(slot);
  if (leader == nullptr || !leader->working() || is_cut(world, producer.net.self, node(leader->id))) return false;
  if (producer.settings->acks != -1) return true;
  if (std::ssize(isr) < effective_min_isr(world, world.meta.topic(partition.tp.topic), partition.now().replicas.size()))
    return false;
  return std::ranges::none_of(isr, [&](BrokerId id) {
    const Broker& member = *world.broker(id);
    return id != leader->id && replication_in(world, member, member.replica(slot), leader, leader->replica(slot)).lagging;
  });
}

/// A leader that is cut off from the controller goes on with the ISR that it knows.
bool accepts_writes(const World& world, const Producer& producer, Slot slot) {
  const PartitionState& state = world.meta.partition(slot).now();
  const auto is_stale_leader = [&](BrokerId id) {
    const Broker* broker = world.broker(id);
    const Replica* replica = broker->replica(slot);
    return id != state.leader && replica != nullptr && replica->role == Replica::Role::leader &&
           accepts_writes_at(world, producer, slot, broker, replica->isr);
  };
  return accepts_writes_at(world, producer, slot, world.broker(state.leader), state.isr) ||
         std::ranges::any_of(state.replicas, is_stale_leader);
}

/// One acknowledgement proves little while a slow follower or another partition will stall the producer again.
bool has_recovered(const World& world, const Producer& producer) {
  const Topic* topic = world.meta.find(producer.topic);
  if (topic == nullptr || has_overdue_record(producer, world.now())) return false;
  return std::ranges::all_of(producer.partitions, [&](const auto& queue) {
    return queue.first >= std::ssize(topic->slots) ||
           accepts_writes(world, producer, topic->slots[static_cast<std::size_t>(queue.first)]);
  });
}

}  // namespace

std::vector<ProducerIndex> StalledProducers::resumed(const World& world) {
  std::vector<ProducerIndex> resumed;
  for (auto& [index, acked_at] : stalled_) {
    const Producer& producer = world.producers[static_cast<std::size_t>(index.v)];
    if (std::exchange(acked_at, producer.acked_at) != producer.acked_at && has_recovered(world, producer)) resumed.push_back(index);
  }
  for (const ProducerIndex index : resumed) stalled_.erase(index);
  if (world.now() < next_search_) return resumed;
  // With a fixed grid, the result does not depend on when the forecast began.
  next_search_ = Time{(world.now().us / kSearchInterval.us + 1) * kSearchInterval.us};
  for (const Producer& producer : world.producers) {
    if (stalled_.size() == kProducersWatched) break;
    if (!producer.real && producer.settings != nullptr && is_stalled(producer, world.now()))
      stalled_.try_emplace(producer.index, producer.acked_at);
  }
  return resumed;
}

}  // namespace hw::history
