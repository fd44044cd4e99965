// The segments and the switch in a topic's heading.
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

void paintTopicControls(QPainter& painter, const Fonts& fonts, const TopicControls& topic, const QString& hovered) {
  if (topic.controls.empty()) return;
  const auto pill = [&painter](const QRectF& rect) { painter.drawRoundedRect(rect, rect.height() / 2, rect.height() / 2); };
  const Control& toggle = topic.controls.back();
  const Tone chosen = toggle.enabled() ? Tone::text : Tone::quiet;
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(QPen(toneColor(Tone::panel_border), 1));
  painter.setBrush(toneColor(Tone::panel));
  for (const QRectF& group : topic.segment_groups) pill(group.adjusted(0.5, 0.5, -0.5, -0.5));
  for (const Control& segment : topic.controls) {
    if (segment.kind == ControlKind::unclean) continue;
    if (segment.on || (segment.id == hovered && segment.enabled())) {
      painter.setPen(Qt::NoPen);
      painter.setBrush(toneColor(segment.on ? chosen : Tone::accent_soft));
      pill(segment.rect.adjusted(1, 1, -1, -1));
    }
    paintText(painter, fonts,
              {segment.rect, QString::number(segment.value), segment.on ? FontRole::control_bold : FontRole::control,
               segment.on ? Tone::panel : Tone::text_dim, Qt::AlignCenter});
  }

  painter.setPen(QPen(toneColor(toggle.id == hovered && toggle.enabled() ? Tone::accent : Tone::quiet), 1));
  painter.setBrush(toneColor(toggle.on ? Tone::loss : Tone::panel));
  pill(toggle.rect.adjusted(0.5, 1.5, -0.5, -1.5));
  const double half = toggle.rect.height() / 2;
  painter.setPen(Qt::NoPen);
  painter.setBrush(toneColor(toggle.on ? Tone::panel : Tone::quiet));
  painter.drawEllipse(QPointF(toggle.on ? toggle.rect.right() - half : toggle.rect.left() + half, toggle.rect.center().y()),
                      half - 4, half - 4);
  paintTexts(painter, fonts, topic.labels);
}

}  // namespace hw::ui::canvas
