// The frame around the place that the caption is about.
#include "ui/canvas/layout/caption_layout.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

void paintCaption(QPainter& p, const CaptionBox& box) {
  if (box.place.isEmpty()) return;
  const QColor color = toneColor(box.tone);
  p.setRenderHint(QPainter::Antialiasing);
  p.setBrush(Qt::NoBrush);
  p.setPen(QPen(withAlpha(color, 70), 9));
  p.drawRoundedRect(box.place, 9, 9);
  p.setPen(QPen(color, 3));
  p.drawRoundedRect(box.place, 9, 9);
}

}  // namespace hw::ui::canvas
