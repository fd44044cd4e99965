#include "ui/canvas/layout/incident_tips.h"

#include "core/api/client_views.h"
#include "core/explain/log_landmarks.h"
#include "ui/canvas/layout/layout.h"
#include "ui/shared/client_words.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

/// The offsets from which the different measures of lag follow.
Html offsetsTip(const api::Snapshot& snapshot, const api::GroupPartitionView& read) {
  const api::PartitionView* partition = findPartition(snapshot, read.partition);
  const api::ReplicaView* leader = partition ? findReplica(*partition, partition->leader) : nullptr;
  if (!leader || read.next.v < 0) return {};
  const QString group_offset = read.group_offset.v < 0 ? CanvasText::tr("none yet") : offsetText(read.group_offset.v);
  return lineBreak() + element("i", CanvasText::tr("group offset %1, position %2, high watermark %3, log end %4")
                                        .arg(group_offset, offsetText(read.next.v),
                                             offsetText(api::landmarks_of(*partition).high_watermark), offsetText(leader->leo.v)));
}

Html partitionLagsTip(const api::Snapshot& snapshot, const api::GroupView& group, ConsumerIndex owner) {
  constexpr int kListed = 8;
  Html tip;
  int count = 0;
  for (const api::GroupPartitionView& partition : group.partitions) {
    const ConsumerIndex holder = partition.owner.v >= 0 ? partition.owner : partition.absent_owner;
    if (holder != owner || (partition.owner.v >= 0 && partition.lag == 0 && !partition.blocked_at)) continue;
    if (++count > kListed) continue;
    tip += lineBreak() +
           CanvasText::tr("%1: %2").arg(QString::fromStdString(partition.name), partitionLagText(partition, snapshot.now));
    tip += offsetsTip(snapshot, partition);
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

Html pendingRecordsTip(const api::ProducerView& producer) {
  if (!producer.pending) return {};
  Html tip;
  const auto add = [&tip](std::int64_t count, const QString& sentence) {
    if (count > 0) tip += lineBreak() + sentence.arg(countText(count));
  };
  add(producer.pending->acked_uncommitted, CanvasText::tr("Above the high watermark (HW): %1. Consumers cannot read them now."));
  add(producer.pending->acked_on_one_broker,
      CanvasText::tr("On one broker only: %1. They are lost if another replica becomes the leader."));
  add(producer.pending->in_log,
      CanvasText::tr("In the log, waiting: %1. The leader has written them, but the producer has no acknowledgment."));
  return tip;
}

Html pollLoopTip(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  Html tip;
  if (consumer.lingering) {
    tip += lineBreak() + lingeringText(consumer) + lineBreak() + sessionEndText(consumer, snapshot.now) + lineBreak() +
           (consumer.lingering->is_static
                ? CanvasText::tr("A static member that restarts within its session gets its partitions back without a rebalance.")
                : CanvasText::tr(
                      "The coordinator removes a member only when its heartbeats have been missing for the session timeout."));
  }
  if (consumer.stalled) {
    tip += lineBreak() + stalledText(consumer) + lineBreak() +
           CanvasText::tr("Records above the high watermark: %1").arg(countText(consumer.stalled->uncommitted));
  }
  if (const auto& loop = consumer.poll_loop) {
    if (loop->work.us > 0)
      tip += lineBreak() +
             CanvasText::tr("Each record takes %1. A poll returns at most %n record(s).", nullptr, loop->max_poll_records)
                 .arg(durationText(loop->work));
    if (loop->overran)
      tip += lineBreak() + CanvasText::tr("The consumer did not poll within %1 (max.poll.interval.ms), so it left the group.")
                               .arg(durationText(loop->max_poll_interval));
  }
  if (const api::GroupView* group = findGroup(snapshot, consumer.group)) tip += partitionLagsTip(snapshot, *group, consumer.index);
  if (consumer.poll_loop) {
    tip += lineBreak() + CanvasText::tr(
                             "Lag is the high watermark minus the position, which is the next record to process. "
                             "kafka-consumer-groups.sh measures from the group offset, which changes only with a commit.");
  }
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
  return tip + partitionLagsTip(snapshot, *group, ConsumerIndex{-1});
}

Html injectionsTip(const api::Snapshot& snapshot, const std::string& client) {
  Html tip;
  for (const api::InjectionView& rule : snapshot.injections)
    if (rule.active && rule.client == client) tip += lineBreak() + CanvasText::tr("Injected fault: %1").arg(injectionText(rule));
  return tip;
}

}  // namespace hw::ui::canvas
