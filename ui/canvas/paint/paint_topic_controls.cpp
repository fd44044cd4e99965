// The segments and the switch in a topic's heading.
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

void paintTopicControls(QPainter& painter, const Fonts& fonts, const TopicControls& topic, const QString& hovered) {
  if (topic.controls.empty()) return;
  const Control& toggle = topic.controls.back();
  const Tone chosen = toggle.enabled() ? Tone::text : Tone::quiet;
  for (const QRectF& group : topic.segment_groups)
    paintPill(painter, shrunk(group, 0.5), toneColor(Tone::panel_border), toneColor(Tone::panel));
  for (const Control& segment : topic.controls) {
    if (segment.kind == ControlKind::unclean) continue;
    const bool hot = segment.id == hovered && segment.enabled();
    paintSegment(painter, fonts, segment.rect, QString::number(segment.value), chosen, segment.on, hot);
  }
  const QColor edge = toneColor(toggle.id == hovered && toggle.enabled() ? Tone::accent : Tone::quiet);
  paintPill(painter, toggle.rect.adjusted(0.5, 1.5, -0.5, -1.5), edge, toneColor(toggle.on ? Tone::loss : Tone::panel));
  const double half = toggle.rect.height() / 2;
  painter.setPen(Qt::NoPen);
  painter.setBrush(toneColor(toggle.on ? Tone::panel : Tone::quiet));
  painter.drawEllipse(QPointF(toggle.on ? toggle.rect.right() - half : toggle.rect.left() + half, toggle.rect.center().y()),
                      half - 4, half - 4);
  paintTexts(painter, fonts, topic.labels);
}

}  // namespace hw::ui::canvas
