// Drawn signs: paths, so that none depends on a font. GUI thread.
#pragma once

#include <QColor>
#include <QPainterPath>
#include <QRectF>

#include "ui/canvas/layout/icon_names.h"

class QPainter;

namespace hw::ui::canvas {

/// Draws the sign in the middle of `box`, as large as it fits.
void drawIcon(QPainter& p, Icon icon, const QRectF& box, const QColor& color);

}  // namespace hw::ui::canvas
