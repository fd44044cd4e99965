// Caches small shapes that are painted many times per frame, such as packets. Copying an image costs far less than stroking an
// antialiased circle. GUI thread.
#pragma once

#include <QImage>
#include <functional>
#include <unordered_map>

#include "ui/canvas/paint/piece_cache.h"

class QPainter;

namespace hw::ui::canvas {

class SpriteCache {
 public:
  /// Paints a shape around the given center.
  using Paint = std::function<void(QPainter&, QPointF)>;

  /// Draws the shape at `center`, to a quarter of a device pixel. `look` covers everything that `paint` depends on, and the shape
  /// extends at most `reach` from its center.
  void draw(QPainter& painter, QPointF center, double reach, const PieceLook& look, const Paint& paint);

 private:
  std::unordered_map<std::size_t, QImage> sprites_;
};

}  // namespace hw::ui::canvas
