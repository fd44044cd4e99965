// Paints the marks of moving records and other messages. GUI thread.
#pragma once

#include <optional>
#include <vector>

#include "ui/canvas/layout/traffic_marks.h"

class QPainter;

namespace hw::ui::canvas {

struct PacketLook {
  /// While time stands still, an arrow shows each packet's direction.
  bool paused = false;
  /// The packet with a selection ring, if any.
  std::optional<MessageId> selected;
};

void paintPackets(QPainter& painter, const Fonts& fonts, const std::vector<TrafficMark>& marks, const PacketLook& look);
/// Returns rectangles that contain everything that is painted for the mark.
std::vector<QRectF> paintedRects(const TrafficMark& mark, const PacketLook& look);
/// Paints the head of an arrow whose tip is at `tip`.
void paintArrowHead(QPainter& painter, QPointF tip, QPointF direction, const QColor& color);
/// Paints the bar across a cut link.
void paintCut(QPainter& painter, QPointF at, QPointF direction);

}  // namespace hw::ui::canvas
