// Places the labels of a scatter chart so that they overlap nothing. Pure geometry.
#pragma once

#include <QLineF>
#include <QRectF>
#include <vector>

namespace hw::ui {

struct LabelledPoint {
  QPointF centre;
  double radius = 0;
  QSizeF label;
};

struct PointLabel {
  /// Empty if the label has no room.
  QRectF rect;
  /// From the point to a label that is not level with it. Null otherwise.
  QLineF leader;
};

/// Returns one label for each point. Labels stay inside `room`.
std::vector<PointLabel> placePointLabels(const std::vector<LabelledPoint>& points, const QRectF& room);

}  // namespace hw::ui
