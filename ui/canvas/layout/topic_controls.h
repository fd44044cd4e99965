// The controls in a topic's heading: the replication factor, min.insync.replicas and unclean leader election. Pure geometry.
#pragma once

#include <vector>

#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

struct TopicControls {
  /// One segment for each replication factor and each min ISR, then the switch. It is empty if there is no room.
  std::vector<Control> controls;
  /// The frame around the segments of each setting.
  std::vector<QRectF> segment_groups;
  std::vector<TextBox> labels;
  /// Where the space that is left for other texts ends.
  double left = 0;
};

/// Aligns the controls with the right end of `room`.
TopicControls layoutTopicControls(const api::Snapshot& snapshot, const api::TopicView& topic, const QRectF& room,
                                  const Fonts& fonts);

}  // namespace hw::ui::canvas
