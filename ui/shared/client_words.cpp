#include "ui/shared/client_words.h"

#include <algorithm>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/lag_text.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

constexpr std::size_t kPartitionsNamed = 8;

}  // namespace

Lag consumerLag(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  const api::GroupView* group = findGroup(snapshot, consumer.group);
  if (!group || group->partitions.empty()) return {consumer.lag, consumer.lag_known && !consumer.lingering};
  Lag lag{0, consumer.lingering ? group->lag_known : consumer.lag_known};
  for (const api::GroupPartitionView& partition : group->partitions)
    if (partition.owner == consumer.index || partition.absent_owner == consumer.index) lag.records += partition.lag;
  return lag;
}

Lag groupLag(const api::Snapshot& snapshot, const api::GroupView& group) {
  Lag lag{0, group.lag_known};
  for (const api::GroupPartitionView& partition : group.partitions) lag.records += partition.lag;
  if (!group.partitions.empty()) return lag;
  // An attached cluster reports only group offsets, so its members' lag is measured from them too.
  const bool knows_positions = !group.share && api::has(snapshot, api::Capability::processes);
  bool has_reader = false;
  for (const api::ConsumerView& member : snapshot.consumers) {
    if (member.group != group.id) continue;
    has_reader = has_reader || (member.running && !member.assigned.empty());
    lag.records += member.running ? member.lag : 0;
    lag.known = lag.known && member.lag_known && !member.lingering;
  }
  if (!knows_positions || !has_reader) return {group.lag, group.lag_known && !group.offsets_missing};
  lag.known = lag.known && group.standing == api::GroupState::stable;
  return lag;
}

QString lagRecordsText(Lag lag) {
  return lagText(CanvasText::tr("%1 record(s)", nullptr, pluralOf(lag.records)).arg(countText(lag.records)), lag.records,
                 lag.known);
}

QString partitionNumbersText(const std::vector<api::AssignedPartition>& partitions) {
  const bool several_topics = any_of(
      partitions, [&](const api::AssignedPartition& each) { return each.partition.topic != partitions.front().partition.topic; });
  QString text;
  TopicIndex topic{-1};
  for (const api::AssignedPartition& each : partitions) {
    if (several_topics && each.partition.topic != topic) {
      if (!text.isEmpty()) text += QStringLiteral(" · ");
      text += QString::fromStdString(each.name).section(QLatin1Char('-'), 0, -2) + QLatin1Char(' ');
      topic = each.partition.topic;
    } else if (!text.isEmpty()) {
      text += QStringLiteral(", ");
    }
    text += QString::number(each.partition.partition.v);
  }
  return text;
}

QString partitionsText(const std::vector<api::AssignedPartition>& partitions) {
  if (partitions.size() > kPartitionsNamed) return CanvasText::tr("%n partition(s)", nullptr, static_cast<int>(partitions.size()));
  return (partitions.size() == 1 ? CanvasText::tr("partition %1") : CanvasText::tr("partitions %1"))
      .arg(partitionNumbersText(partitions));
}

QString lingeringText(const api::ConsumerView& consumer) {
  if (!consumer.lingering) return {};
  const std::vector<api::AssignedPartition>& owned = consumer.lingering->partitions;
  // The members of a share group read the same partitions, so none of them is an owner.
  if (consumer.share || owned.empty()) return CanvasText::tr("Still a member of its group");
  return (consumer.running ? CanvasText::tr("Its previous process still owns %1") : CanvasText::tr("Still owns %1"))
      .arg(partitionsText(owned));
}

QString sessionEndText(const api::ConsumerView& consumer, Time now) {
  if (!consumer.lingering) return {};
  const std::optional<Time> ends = consumer.lingering->session_ends;
  if (!ends) return CanvasText::tr("Session lasts through the rebalance");
  return CanvasText::tr("Session ends in %1 s").arg(std::max<std::int64_t>(1, ((*ends - now).ms() + 500) / 1000));
}

QString stalledText(const api::ConsumerView& consumer) {
  if (!consumer.stalled) return {};
  return CanvasText::tr("Nothing new to read on %1: the high watermark is stalled")
      .arg(partitionsText(consumer.stalled->partitions));
}

bool isConnecting(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  if (!consumer.running || consumer.standing != api::ConsumerState::no_coordinator) return false;
  const api::GroupView* group = findGroup(snapshot, consumer.group);
  return group && (group->starting || (group->coordinator.v >= 0 && group->stuck.empty()));
}

}  // namespace hw::ui::canvas
