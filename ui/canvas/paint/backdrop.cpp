#include "ui/canvas/paint/backdrop.h"

#include <QPainter>

namespace hw::ui::canvas {

void Backdrop::expect(const QRegion& changed, const QRegion& packets) {
  changed_ += changed;
  expected_ += changed + packets;
}

void Backdrop::draw(QPainter& painter, const QRegion& region, QSize size, const std::function<void(QPainter&)>& paint) {
  const double ratio = painter.device()->devicePixelRatioF();
  const bool resized = image_.size() != size * ratio || image_.devicePixelRatio() != ratio;
  if (resized) {
    image_ = QImage(size * ratio, QImage::Format_RGB32);
    image_.setDevicePixelRatio(ratio);
  }
  if (resized || !(region - expected_).isEmpty()) changed_ = QRect(QPoint(), size);

  // Qt has fast paths for a clip of one rectangle, and none for a region.
  for (const QRect& rect : changed_) {
    QPainter layers(&image_);
    layers.setClipRect(rect);
    paint(layers);
  }
  for (const QRect& rect : region) {
    // Setting a clip costs more than copying a packet's few pixels. Without one, Qt hands a tall copy to its thread pool, which
    // costs more still.
    if (rect.height() <= 32 && rect.width() <= 128 && ratio == 1) {
      painter.drawImage(rect.topLeft(), image_, rect);
      continue;
    }
    painter.setClipRect(rect);
    painter.drawImage(QPoint(), image_);
    painter.setClipping(false);
  }
  changed_ = expected_ = QRegion();
}

}  // namespace hw::ui::canvas
