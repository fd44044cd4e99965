// The messages in flight, each on its path, and the paths that have just carried records.
#pragma once

#include <QRectF>
#include <vector>

#include "ui/canvas/layout/scene.h"
#include "ui/canvas/layout/traffic.h"

namespace hw::ui::canvas {

/// A message that can be clicked.
struct TrafficMark {
  QRectF rect;
  Track track;
};

/// With `reduced_motion`, a message stands in the middle of its path for as long as it travels, and no path flashes.
std::vector<TrafficMark> addTraffic(Picture& picture, const Scene& scene, const Traffic& traffic, bool reduced_motion);

}  // namespace hw::ui::canvas
