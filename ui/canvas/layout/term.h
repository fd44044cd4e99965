// The marks and words of the canvas. A shape names the one that it shows, so tooltips and the legend need no geometry of their own.
#pragma once

#include <cstdint>

namespace hw::ui::canvas {

enum class Term : std::uint8_t {
  none,
  isr,
  leader,
  new_leader,
  next_leader,
  in_sync,
  lagging,
  out_of_sync,
  offline,
  high_watermark,
  position,
  group_offset,
  request,
  ack,
  error,
  differs,
  gate,
  followed,
  duplicate,
  reordered,
  // These are records.
  waiting,
  unread,
  committed,
  uncommitted,
  above_high_watermark,
  alone,
  missing,
  lost,
  divergent,
  replacement,
  deleted,
  compacted,
  unknown,
  // These are records in a share group.
  shared_available,
  shared_held,
  shared_done,
  shared_archiving,
  shared_archived,
  // These are words without a mark.
  epoch,
  min_isr,
  elr,
  log_end,
  follower,
  replicas,
  broker,
  controller,
  coordinator,
  topic,
  partition,
  replication_factor,
  unclean_election,
  lag,
  lag_limit,
  key,
  producer,
  acks,
  consumer,
  group
};

}  // namespace hw::ui::canvas
