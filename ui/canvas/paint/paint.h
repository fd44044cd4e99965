// Paints a picture, and the few things that the map paints in the canvas's style. GUI thread.
#pragma once

#include <QBrush>
#include <QPen>
#include <QRegion>
#include <vector>

#include "ui/canvas/layout/picture.h"
#include "ui/canvas/paint/icons.h"

class QPainter;

namespace hw::ui::canvas {

/// Paints the shapes that touch `area`, or all of them if it is null.
void paintShapes(QPainter& p, const Fonts& f, const std::vector<Shape>& shapes, const QRectF& area = {});
inline void paintPicture(QPainter& p, const Picture& picture) { paintShapes(p, picture.fonts(), picture.shapes); }
/// The part of `all` to repaint. Each rectangle is a pass over all shapes, so those that are near each other become one.
QRegion regionOf(const std::vector<QRectF>& changed, const QRect& all);

QColor toneColor(Tone tone);
QColor withAlpha(QColor color, int alpha);
QColor mix(const QColor& a, const QColor& b, double part_of_b);
/// An antialiased rounded rectangle. The painter keeps the pen, the brush and the antialiasing.
void paintBox(QPainter& p, const QRectF& rect, double radius, const QPen& pen, const QBrush& fill = Qt::NoBrush);
void paintText(QPainter& p, const Fonts& f, const TextBox& box);

}  // namespace hw::ui::canvas
