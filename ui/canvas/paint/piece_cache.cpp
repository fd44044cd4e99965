#include "ui/canvas/paint/piece_cache.h"

#include <QPainter>

namespace hw::ui::canvas {

void PieceCache::draw(QPainter& p, Piece kind, int index, const QRectF& rect, const PieceLook& look, const Paint& paint) {
  if (rect.isEmpty()) return;
  const double dpr = p.device()->devicePixelRatioF();
  // On whole pixels of the device, so that it is copied and not scaled.
  const QRect pixels = QRectF(rect.topLeft() * dpr, rect.size() * dpr).toAlignedRect();
  Kept& kept = pieces_[{kind, index}];
  kept.needed = true;
  if (p.hasClipping() && !p.clipBoundingRect().intersects(rect)) return;
  const PieceLook whole(look.sum(), pixels.x(), pixels.y(), dpr);
  if (kept.look != whole.sum() || kept.image.size() != pixels.size()) {
    if (kept.image.size() != pixels.size()) kept.image = QImage(pixels.size(), QImage::Format_ARGB32_Premultiplied);
    kept.image.setDevicePixelRatio(dpr);
    kept.image.fill(Qt::transparent);
    kept.at = QPointF(pixels.topLeft()) / dpr;
    kept.look = whole.sum();
    QPainter painter(&kept.image);
    painter.setRenderHint(QPainter::TextAntialiasing);
    painter.translate(-kept.at);
    paint(painter);
  }
  p.drawImage(kept.at, kept.image);
}

void PieceCache::endFrame() {
  std::erase_if(pieces_, [](const auto& piece) { return !piece.second.needed; });
  for (auto& [of, kept] : pieces_) kept.needed = false;
}

}  // namespace hw::ui::canvas
