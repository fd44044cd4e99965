// Gauges and chips.
#include <algorithm>

#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

void paintIndicators(QPainter& painter, const Indicators& indicators) {
  painter.setRenderHint(QPainter::Antialiasing);
  for (const Gauge& gauge : indicators.gauges) {
    const QRectF& track = gauge.rect;
    if (gauge.broken) {
      QPen pen(toneColor(gauge.tone), track.height(), Qt::CustomDashLine, Qt::FlatCap);
      pen.setDashPattern({1.5, 1});
      painter.setPen(pen);
      painter.drawLine(QLineF(track.left(), track.center().y(), track.right(), track.center().y()));
      continue;
    }
    paintPill(painter, track, Qt::NoPen, toneColor(Tone::panel_border));
    const QSizeF filled(std::max(track.height(), track.width() * gauge.fraction), track.height());
    if (gauge.fraction > 0) paintPill(painter, QRectF(track.topLeft(), filled), Qt::NoPen, toneColor(gauge.tone));
  }
  for (const Chip& chip : indicators.chips) {
    const QColor fill = chip.dashed ? toneColor(Tone::offline_fill) : mix(toneColor(Tone::panel), toneColor(chip.tone), 0.1);
    paintBox(painter, shrunk(chip.rect, 0.5), 5, QPen(toneColor(chip.tone), 1, chip.dashed ? Qt::DashLine : Qt::SolidLine), fill);
  }
}

}  // namespace hw::ui::canvas
