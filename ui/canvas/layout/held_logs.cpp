#include "ui/canvas/layout/held_logs.h"

#include <algorithm>

#include "core/base/search.h"

namespace hw::ui::canvas {
namespace {

void holdPartition(api::PartitionView& partition, const LogHold& hold) {
  const auto lacks = [&](BrokerId broker) { return is_among(hold.lacking, broker); };
  std::int64_t held_on_leader = 0;
  for (const api::ReplicaView& replica : partition.replicas)
    if (replica.leader && lacks(replica.broker)) held_on_leader = std::max<std::int64_t>(0, replica.leo.v - hold.first.v);

  std::uint64_t stage = 1;
  for (api::ReplicaView& replica : partition.replicas) {
    const std::int64_t held = lacks(replica.broker) ? std::max<std::int64_t>(0, replica.leo.v - hold.first.v) : 0;
    replica.leo.v -= held;
    if (replica.behind >= 0) replica.behind = std::max<std::int64_t>(0, replica.behind + held - held_on_leader);
    if (hold.uncommitted || held > 0) replica.hw = std::min(replica.hw, hold.first);
    if (held > 0) std::erase_if(replica.tail, [&](const api::RecordCell& record) { return record.offset >= hold.first; });
    stage = stage * 1000003 + static_cast<std::uint64_t>(replica.leo.v * 31 + replica.hw.v);
  }
  if (hold.uncommitted) partition.last_stable = std::min(partition.last_stable, hold.first);
  // Caches repaint a row when its version differs, so each stage needs its own.
  partition.version ^= (stage | 1) << 40;
}

void holdReaders(api::Snapshot& snapshot, const LogHold& hold) {
  const auto limit = [&](std::initializer_list<Offset*> offsets) {
    for (Offset* offset : offsets) *offset = std::min(*offset, hold.first);
  };
  for (api::ConsumerView& consumer : snapshot.consumers)
    for (api::AssignedPartition& part : consumer.assigned)
      if (part.partition == hold.partition) limit({&part.position, &part.committed, &part.high_watermark, &part.last_stable});
  for (api::GroupView& group : snapshot.groups)
    for (api::GroupPartitionView& part : group.partitions)
      if (part.partition == hold.partition) limit({&part.next, &part.group_offset});
}

}  // namespace

std::shared_ptr<const api::Snapshot> withHeldLogs(std::shared_ptr<const api::Snapshot> snapshot,
                                                  const std::vector<LogHold>& holds) {
  if (holds.empty()) return snapshot;
  auto out = std::make_shared<api::Snapshot>(*snapshot);
  for (const LogHold& hold : holds) {
    if (hold.uncommitted) holdReaders(*out, hold);
    for (std::shared_ptr<const api::TopicView>& topic : out->topics) {
      const auto index = static_cast<std::size_t>(hold.partition.partition.v);
      if (topic->index != hold.partition.topic || index >= topic->partitions.size()) continue;
      auto partition = std::make_shared<api::PartitionView>(*topic->partitions[index]);
      holdPartition(*partition, hold);
      auto changed = std::make_shared<api::TopicView>(*topic);
      changed->partitions[index] = std::move(partition);
      topic = std::move(changed);
    }
  }
  return out;
}

}  // namespace hw::ui::canvas
