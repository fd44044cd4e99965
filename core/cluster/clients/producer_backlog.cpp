// Sets aside the partitions that wait for a broker. It saves time during an outage, and changes no result.
#include <algorithm>

#include "core/cluster/clients/producer_parts.h"

namespace hw::producer {

Time expiry_of(const ProducerPartition& q) {
  Time first = q.waiting.empty() ? kNever : expiry_of(q.waiting.front());
  for (const ProducerBatch& batch : q.flying) first = std::min(first, expiry_of(batch));
  return first;
}

void activate(Producer& p, std::int32_t partition) {
  if (p.active.insert(partition).second) {
    p.unparked.insert(std::ranges::lower_bound(p.unparked, partition), partition);
  } else if (const std::optional<BrokerId> leader = p.partitions.at(partition).parked_at) {
    unpark(p, *leader);
  }
}

void park(Producer& p, std::int32_t partition, BrokerId leader) {
  ProducerPartition& queue = p.partitions.at(partition);
  queue.parked_at = leader;
  ParkedPartitions& parked = p.parked[leader];
  parked.partitions.push_back(partition);
  parked.expiry = std::min(parked.expiry, expiry_of(queue));
  parked.has_waiting = parked.has_waiting || !queue.waiting.empty();
}

void unpark(Producer& p, BrokerId leader) {
  const auto parked = p.parked.find(leader);
  if (parked == p.parked.end()) return;
  for (const std::int32_t partition : parked->second.partitions) {
    p.partitions.at(partition).parked_at.reset();
    p.unparked.insert(std::ranges::lower_bound(p.unparked, partition), partition);
  }
  p.parked.erase(parked);
}

void unpark_all(Producer& p) {
  while (!p.parked.empty()) unpark(p, p.parked.begin()->first);
}

void unpark_due(const World& world, Producer& p) {
  for (auto next = p.parked.begin(); next != p.parked.end();) {
    const auto& [leader, parked] = *next++;
    if (parked.expiry <= world.now() || client::must_reconnect(world, p.net, leader)) unpark(p, leader);
  }
}

}  // namespace hw::producer
