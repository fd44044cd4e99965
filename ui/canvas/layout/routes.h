// The path of a message. Nothing is routed: a path runs along its row, or straight between two logs of the close-up.
#pragma once

#include <QLineF>
#include <QPolygonF>

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// It is empty if an end is not drawn. A message without a partition runs along the line below the brokers' headers.
QPolygonF routeOf(const Scene& scene, NodeId from, NodeId to, TopicPartition partition);

/// The point at a share of the path's length, and the unit vector of its direction there.
QLineF placeOnRoute(const QPolygonF& route, double share);

void addPath(Picture& picture, const QPolygonF& route, Tone tone, Qt::PenStyle style = Qt::SolidLine);

}  // namespace hw::ui::canvas
