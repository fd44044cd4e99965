#include "ui/canvas/paint/sprite_cache.h"

#include <QPainter>
#include <cmath>

namespace hw::ui::canvas {

void SpriteCache::draw(QPainter& painter, QPointF center, double reach, const PieceLook& look, const Paint& paint) {
  constexpr double kStepsPerPixel = 4;
  constexpr std::size_t kMaxSprites = 4096;
  const double ratio = painter.device()->devicePixelRatioF();
  const QPointF device = QPointF((center * ratio * kStepsPerPixel).toPoint()) / kStepsPerPixel;
  const QPointF pixel(std::floor(device.x()), std::floor(device.y()));
  const QPointF fraction = device - pixel;
  const int half = static_cast<int>(std::ceil(reach * ratio)) + 1;

  if (sprites_.size() > kMaxSprites) sprites_.clear();
  QImage& sprite = sprites_[PieceLook(look.sum(), fraction.x(), fraction.y(), ratio, half).sum()];
  if (sprite.isNull()) {
    sprite = QImage(2 * half, 2 * half, QImage::Format_ARGB32_Premultiplied);
    sprite.setDevicePixelRatio(ratio);
    sprite.fill(Qt::transparent);
    QPainter sprite_painter(&sprite);
    sprite_painter.setRenderHint(QPainter::Antialiasing);
    paint(sprite_painter, (QPointF(half, half) + fraction) / ratio);
  }
  painter.drawImage((pixel - QPointF(half, half)) / ratio, sprite);
}

}  // namespace hw::ui::canvas
