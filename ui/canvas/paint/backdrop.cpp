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
    painter.setClipRect(rect);
    painter.drawImage(QPoint(), image_);
  }
  painter.setClipping(false);
  changed_ = expected_ = QRegion();
}

}  // namespace hw::ui::canvas
