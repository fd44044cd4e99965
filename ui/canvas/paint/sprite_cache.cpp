#include "ui/canvas/paint/sprite_cache.h"

#include <QPaintEngine>
#include <QPainter>
#include <cmath>
#include <unordered_map>

namespace hw::ui::canvas {
namespace {

constexpr double kStepsPerPixel = 4;
constexpr qsizetype kMostBytes = qsizetype{12} << 20;

struct Sprites {
  std::unordered_map<std::size_t, QImage> images;
  qsizetype bytes = 0;
};

double snapped(double pixels) { return std::round(pixels * kStepsPerPixel) / kStepsPerPixel; }

}  // namespace

void drawSprite(QPainter& painter, const QRectF& rect, const PieceLook& look, const PaintSprite& paint) {
  const QTransform& world = painter.worldTransform();
  if (painter.paintEngine()->type() != QPaintEngine::Raster || world.type() > QTransform::TxTranslate) {
    painter.setRenderHint(QPainter::Antialiasing);
    return paint(painter, rect);
  }

  const double ratio = painter.device()->devicePixelRatioF();
  const QPointF shift(world.dx(), world.dy());
  const QPointF corner(snapped((rect.x() + shift.x()) * ratio), snapped((rect.y() + shift.y()) * ratio));
  const double margin = std::ceil(2 * ratio);
  const QPointF origin(std::floor(corner.x()) - margin, std::floor(corner.y()) - margin);
  const QRectF inside(corner - origin, QSizeF(snapped(rect.width() * ratio), snapped(rect.height() * ratio)));
  const std::size_t key = PieceLook(look.sum(), inside, ratio).sum();

  thread_local Sprites sprites;
  auto found = sprites.images.find(key);
  if (found == sprites.images.end()) {
    QImage image(qCeil(inside.right() + margin), qCeil(inside.bottom() + margin), QImage::Format_ARGB32_Premultiplied);
    if (image.isNull()) return;
    image.setDevicePixelRatio(ratio);
    image.fill(Qt::transparent);
    {
      QPainter own(&image);
      own.setRenderHint(QPainter::Antialiasing);
      paint(own, QRectF(inside.topLeft() / ratio, inside.size() / ratio));
    }
    if (sprites.bytes > kMostBytes) sprites = {};
    sprites.bytes += image.sizeInBytes();
    found = sprites.images.emplace(key, std::move(image)).first;
  }
  painter.drawImage(origin / ratio - shift, found->second);
}

}  // namespace hw::ui::canvas
