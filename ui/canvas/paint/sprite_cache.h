// Caches shapes that are painted again and again: packets, icons, and the frames of cells and records. Copying an image costs far
// less than stroking an antialiased outline.
#pragma once

#include <QRectF>
#include <functional>

#include "ui/canvas/paint/piece_cache.h"

class QPainter;

namespace hw::ui::canvas {

/// Paints a shape into the given rectangle. It may extend 2 pixels beyond it.
using PaintSprite = std::function<void(QPainter&, const QRectF&)>;

/// Draws the shape at `rect`, to a quarter of a device pixel. `look` covers everything that `paint` depends on, except the size.
/// A painter that scales, or that does not paint pixels, gets the shape itself.
void drawSprite(QPainter& painter, const QRectF& rect, const PieceLook& look, const PaintSprite& paint);

}  // namespace hw::ui::canvas
