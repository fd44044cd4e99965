#include "core/analysis/stalled_producers.h"

#include "core/base/search.h"
#include "core/cluster/top/client_waits.h"

namespace hw::history {
namespace {

// A forecast that lists more producers is no longer read.
constexpr std::size_t kProducersWatched = 8;

/// One acknowledgement proves little while a slow follower or another partition will stall the producer again.
bool has_recovered(const World& world, const Producer& producer) {
  const auto waits = [&world](const client_waits::PartitionWait& wait) { return world.now() - wait.since >= kBlockedLimit; };
  const auto will_wait = [&](const auto& queue) {
    if (queue.first < 0) return false;
    const api::Obstacle obstacle = client_waits::obstacle_of(world, producer, queue.first);
    return obstacle.detail == api::StallReason::follower || (obstacle.blocks && obstacle.reason != api::StallReason::rejected);
  };
  const auto has_stall = [](const auto& gap) { return gap.second.is_stall() && !gap.second.has_failures; };
  return none_of(client_records::of(world, producer.index).gaps, has_stall) && none_of(producer.partitions, will_wait) &&
         none_of(client_waits::of(world, producer.index), waits);
}

}  // namespace

std::vector<ProducerIndex> StalledProducers::resumed(const World& world) {
  std::vector<ProducerIndex> resumed;
  for (auto& [index, acked_at] : stalled_) {
    const Producer& producer = world.producers[static_cast<std::size_t>(index.v)];
    const std::optional<Time> newest = client_records::of(world, index).progressed_at;
    if (std::exchange(acked_at, newest) != newest && has_recovered(world, producer)) resumed.push_back(index);
  }
  for (const ProducerIndex index : resumed) stalled_.erase(index);
  // With the fixed times of the stall checks, the result does not depend on when the forecast began.
  if (std::exchange(next_search_, world.next_stall_check) == world.next_stall_check) return resumed;
  for (const Producer& producer : world.producers) {
    if (stalled_.size() == kProducersWatched) break;
    if (producer.real || stalled_.contains(producer.index)) continue;
    const std::optional<api::ClientWait> wait = client_waits::present(world, producer.index);
    // Requests that only queue behind a short delay are no stall.
    if (wait && (wait->is_stall || wait->obstacle.is_known()) && world.now() - wait->since >= kBlockedLimit)
      stalled_.emplace(producer.index, client_records::of(world, producer.index).progressed_at);
  }
  return resumed;
}

}  // namespace hw::history
