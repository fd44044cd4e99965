// Text that shrinks to its place. GUI thread.
#pragma once

#include <QPainter>

namespace hw::ui {

void setPixelFont(QPainter& painter, int pixels, bool is_bold);
/// Draws the text in the largest size up to `pixels`, at scale 1, at which it fits the width.
void drawFitted(QPainter& painter, const QRectF& rect, const QString& text, int pixels, bool is_bold, const QColor& color,
                Qt::Alignment side = Qt::AlignLeft);

}  // namespace hw::ui
