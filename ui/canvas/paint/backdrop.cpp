#include "ui/canvas/paint/backdrop.h"

#include <QPaintEngine>
#include <QPainter>
#include <cstring>

namespace hw::ui::canvas {
namespace {

/// Copies `region` of an opaque image straight into the image behind the painter. For the many small rectangles of the packets,
/// QPainter spends more time on its clip than on the pixels. Returns false if the two images are not alike.
bool copyPixels(QPainter& painter, const QImage& source, const QRegion& region) {
  auto* target = dynamic_cast<QImage*>(painter.paintEngine()->paintDevice());
  const QTransform transform = painter.deviceTransform();
  if (target == nullptr || source.devicePixelRatio() != 1 || transform.type() > QTransform::TxTranslate) return false;
  if (target->format() != QImage::Format_RGB32 && target->format() != QImage::Format_ARGB32_Premultiplied) return false;
  const QPoint shift = transform.map(QPoint());
  const QRect bounds = region.boundingRect();
  if (!source.rect().contains(bounds) || !target->rect().contains(bounds.translated(shift))) return false;
  uchar* const pixels = target->bits();
  const qsizetype stride = target->bytesPerLine();
  constexpr qsizetype kPixelBytes = 4;
  for (const QRect& rect : region)
    for (int y = rect.top(); y <= rect.bottom(); ++y)
      std::memcpy(pixels + (y + shift.y()) * stride + (rect.left() + shift.x()) * kPixelBytes,
                  source.constScanLine(y) + rect.left() * kPixelBytes, static_cast<std::size_t>(rect.width() * kPixelBytes));
  return true;
}

}  // namespace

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
  changed_ = expected_ = QRegion();
  if (copyPixels(painter, image_, region)) return;
  for (const QRect& rect : region) {
    // Without a clip, Qt hands a tall copy to its thread pool, which costs more than the copy.
    painter.setClipRect(rect);
    painter.drawImage(QPoint(), image_);
    painter.setClipping(false);
  }
}

}  // namespace hw::ui::canvas
