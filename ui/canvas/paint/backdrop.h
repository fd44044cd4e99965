// An image of everything that lies under the packets. In most frames only packets move, and such a frame copies a few small
// rectangles from this image instead of painting the layers again. GUI thread.
#pragma once

#include <QImage>
#include <QRegion>
#include <functional>

class QPainter;

namespace hw::ui::canvas {

class Backdrop {
 public:
  /// Announces the next frame: `changed` must be painted again, and packets move within `packets`.
  void expect(const QRegion& changed, const QRegion& packets);

  /// Copies `region` of the backdrop to a widget of the given size. `paint` paints the layers, and is called for what has changed.
  /// A frame that covers more than was announced has an unknown cause, so it paints everything.
  void draw(QPainter& painter, const QRegion& region, QSize size, const std::function<void(QPainter&)>& paint);

 private:
  QImage image_;
  QRegion changed_;
  QRegion expected_;
};

}  // namespace hw::ui::canvas
