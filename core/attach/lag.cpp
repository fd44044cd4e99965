#include "core/attach/lag.h"

#include <algorithm>
#include <utility>

namespace hw::attach {
namespace {

struct PartitionLag {
  std::int64_t records = 0;
  bool known = false;
};

Offset committed_offset_of(const GroupTold& group, const std::string& topic, std::int32_t partition) {
  const auto of_topic = group.committed.find(topic);
  if (of_topic == group.committed.end()) return Offset{-1};
  const auto offset = of_topic->second.find(partition);
  return offset == of_topic->second.end() ? Offset{-1} : offset->second;
}

PartitionLag partition_lag(Offset committed, HighWatermark high_watermark) {
  if (high_watermark.offset.v < 0) return {};
  // The position of a consumer that has not committed is unknown, which matters only if there are records.
  if (committed.v < 0) return {0, high_watermark.current && high_watermark.offset.v == 0};
  return {std::max<std::int64_t>(0, high_watermark.offset - committed), high_watermark.current};
}

}  // namespace

void add_group_with_lag(const GroupTold& group, bool current, const HighWatermarkOf& high_watermark_of, const Course& course,
                        Numbers& numbers) {
  // Committed offsets that are out of date would overstate the lag, so they give no lower bound.
  const auto lag_of = [&](Offset committed, HighWatermark end) { return current ? partition_lag(committed, end) : PartitionLag{}; };
  api::GroupView view = group.view;
  view.lag = 0;
  view.lag_known = current && group.complete;
  for (const auto& [topic, partitions] : group.committed)
    for (const auto& [partition, committed] : partitions) {
      const PartitionLag lag = lag_of(committed, high_watermark_of(topic, partition));
      view.lag += lag.records;
      view.lag_known &= lag.known;
    }
  for (api::ConsumerView member : group.members) {
    member.index = ConsumerIndex{static_cast<std::int32_t>(numbers.consumers.size())};
    for (api::AssignedPartition& assigned : member.assigned) {
      const std::string topic = assigned.name.substr(0, assigned.name.rfind('-'));
      const HighWatermark end = high_watermark_of(topic, assigned.partition.partition.v);
      assigned.partition.topic = course.index_of(topic);
      assigned.committed = assigned.position = committed_offset_of(group, topic, assigned.partition.partition.v);
      const PartitionLag lag = lag_of(assigned.committed, end);
      assigned.lag = lag.records;
      if (current && end.current) assigned.high_watermark = std::max(end.offset, assigned.committed);
      member.lag += lag.records;
      member.lag_known &= lag.known;
    }
    view.lag_known &= member.lag_known;
    numbers.consumers.push_back(std::move(member));
  }
  numbers.groups.push_back(std::move(view));
  numbers.tables.push_back(group.table);
}

}  // namespace hw::attach
