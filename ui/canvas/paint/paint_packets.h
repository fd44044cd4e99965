// Paints the marks of moving records and other messages. GUI thread.
#pragma once

#include <optional>
#include <vector>

#include "ui/canvas/layout/traffic_marks.h"

class QPainter;

namespace hw::ui::canvas {

struct PacketLook {
  bool reduced_motion = false;
  /// While time stands still, an arrow shows each packet's direction.
  bool paused = false;
  /// The packet with a selection ring, if any.
  std::optional<MessageId> selected;
};

void paintPackets(QPainter& painter, const Fonts& fonts, const std::vector<TrafficMark>& marks, const PacketLook& look);
/// Returns a rectangle that contains everything that is painted for the mark.
QRectF paintedRect(const TrafficMark& mark, const PacketLook& look);
/// Paints the bar across a cut link.
void paintCut(QPainter& painter, QPointF at, QPointF direction);

}  // namespace hw::ui::canvas
