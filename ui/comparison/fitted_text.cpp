#include "ui/comparison/fitted_text.h"

#include "ui/shared/style.h"

namespace hw::ui {

void setPixelFont(QPainter& painter, int pixels, bool is_bold) {
  QFont font = painter.font();
  font.setPixelSize(pixels);
  font.setBold(is_bold);
  painter.setFont(font);
}

void drawFitted(QPainter& painter, const QRectF& rect, const QString& text, int pixels, bool is_bold, const QColor& color,
                Qt::Alignment side) {
  constexpr int kSmallest = 9;
  int size = scaled(pixels);
  setPixelFont(painter, size, is_bold);
  while (size > kSmallest && painter.fontMetrics().horizontalAdvance(text) > rect.width()) setPixelFont(painter, --size, is_bold);
  painter.setPen(color);
  painter.drawText(rect, static_cast<int>(side | Qt::AlignVCenter),
                   painter.fontMetrics().elidedText(text, Qt::ElideRight, static_cast<int>(rect.width()) + 1));
}

}  // namespace hw::ui
