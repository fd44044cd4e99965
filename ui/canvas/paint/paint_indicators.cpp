// Gauges and chips.
#include <algorithm>

#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

void paintIndicators(QPainter& painter, const Indicators& indicators) {
  painter.setRenderHint(QPainter::Antialiasing);
  for (const Gauge& gauge : indicators.gauges) {
    const QRectF& track = gauge.rect;
    const double radius = track.height() / 2;
    if (gauge.broken) {
      QPen pen(toneColor(gauge.tone), track.height(), Qt::CustomDashLine, Qt::FlatCap);
      pen.setDashPattern({1.5, 1});
      painter.setPen(pen);
      painter.drawLine(QLineF(track.left(), track.center().y(), track.right(), track.center().y()));
      continue;
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(toneColor(Tone::panel_border));
    painter.drawRoundedRect(track, radius, radius);
    if (gauge.fraction <= 0) continue;
    painter.setBrush(toneColor(gauge.tone));
    const QSizeF filled(std::max(track.height(), track.width() * gauge.fraction), track.height());
    painter.drawRoundedRect(QRectF(track.topLeft(), filled), radius, radius);
  }
  for (const Chip& chip : indicators.chips) {
    painter.setPen(QPen(toneColor(chip.tone), 1, chip.dashed ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(chip.dashed ? toneColor(Tone::offline_fill) : mix(toneColor(Tone::panel), toneColor(chip.tone), 0.1));
    painter.drawRoundedRect(chip.rect.adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
  }
}

}  // namespace hw::ui::canvas
