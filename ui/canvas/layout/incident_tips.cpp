#include "ui/canvas/layout/incident_tips.h"

#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

Html partitionLagsTip(const api::GroupView& group, ConsumerIndex owner, Time now) {
  constexpr int kListed = 12;
  Html tip;
  int count = 0;
  for (const api::GroupPartitionView& partition : group.partitions) {
    if (partition.owner != owner || (owner.v >= 0 && partition.lag == 0 && !partition.blocked_at)) continue;
    if (++count <= kListed)
      tip += lineBreak() + CanvasText::tr("%1: %2").arg(QString::fromStdString(partition.name), partitionLagText(partition, now));
  }
  if (count > kListed) tip += lineBreak() + CanvasText::tr("%n more partition(s)", nullptr, count - kListed);
  return tip;
}

}  // namespace

Html brokerFaultsTip(const api::BrokerView& broker) {
  Html tip;
  for (const auto& [label, value] : faultsThatAreSet(broker)) tip += lineBreak() + faultText(label, value);
  for (const api::LogDirView& dir : broker.log_dirs)
    tip += lineBreak() + CanvasText::tr("Log directory %1: %2").arg(QString::fromStdString(dir.path), logDirTexts(dir).front());
  return tip;
}

Html replicaStorageTip(const api::ReplicaView& replica) {
  if (replica.dir_offline)
    return lineBreak() + CanvasText::tr("The replica's log directory is offline, so its requests fail with KAFKA_STORAGE_ERROR.");
  if (replica.throttled) return lineBreak() + CanvasText::tr("A replication throttle limits how fast this replica catches up.");
  return {};
}

Html pollLoopTip(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  Html tip;
  if (const auto& loop = consumer.poll_loop) {
    if (loop->work.us > 0)
      tip += lineBreak() +
             CanvasText::tr("Each record takes %1. A poll returns at most %n record(s).", nullptr, loop->max_poll_records)
                 .arg(durationText(loop->work));
    if (loop->overran)
      tip += lineBreak() + CanvasText::tr("The consumer did not poll within %1 (max.poll.interval.ms), so it left the group.")
                               .arg(durationText(loop->max_poll_interval));
  }
  if (const api::GroupView* group = findGroup(snapshot, consumer.group))
    tip += partitionLagsTip(*group, consumer.index, snapshot.now);
  return tip;
}

Html groupProcessingTip(const api::Snapshot& snapshot, const std::string& id) {
  const api::GroupView* group = findGroup(snapshot, id);
  if (!group) return {};
  Html tip;
  if (const auto& counts = group->processing)
    tip +=
        lineBreak() + CanvasText::tr("processed once: %1, processed twice: %2, skipped: %3")
                          .arg(countText(counts->processed_once), countText(counts->processed_twice), countText(counts->skipped));
  return tip + partitionLagsTip(*group, ConsumerIndex{-1}, snapshot.now);
}

Html injectionsTip(const api::Snapshot& snapshot, const std::string& client) {
  Html tip;
  for (const api::InjectionView& rule : snapshot.injections)
    if (rule.active && rule.client == client) tip += lineBreak() + CanvasText::tr("Injected fault: %1").arg(injectionText(rule));
  return tip;
}

}  // namespace hw::ui::canvas
