#include "ui/canvas/paint/paint_packets.h"

#include <QtMath>
#include <algorithm>
#include <cmath>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/sprite_cache.h"

namespace hw::ui::canvas {
namespace {

using MarkKind = TrafficMark::Kind;

/// Beads that pile up from the end of the queue, with their number above them. They must not look like the tiles of a log.
void paintQueue(QPainter& painter, const Fonts& fonts, const TrafficMark& mark, const QRectF& box) {
  if (mark.records == 0) return paintText(painter, fonts, {box, mark.text, FontRole::small, mark.tone});
  const QColor color = toneColor(mark.tone);
  const double pitch = std::round(8 * fonts.scale());
  const double line = fonts.height(FontRole::small) - 3;
  const QString count = fonts.first(FontRole::small_bold, {mark.text, QStringLiteral("99+")}, box.width() + 4);
  const int columns = static_cast<int>(box.width() / pitch);
  const int layers = std::min(3, static_cast<int>((box.height() / 2 + pitch / 2) / pitch));
  if (box.height() / 2 < line + pitch / 2 || columns < 2) {
    const QRectF pill(box.left() - 2, box.center().y() - line / 2 - 1, box.width() + 4, line + 2);
    paintPill(painter, pill, QPen(color, 1), mix(toneColor(Tone::panel), color, 0.12));
    return paintText(painter, fonts, {pill, count, FontRole::small_bold, mark.tone, Qt::AlignCenter});
  }
  painter.setPen(QPen(toneColor(Tone::window), 1));
  painter.setBrush(mix(toneColor(Tone::window), color, 0.8));
  const QPointF head(box.right() - pitch / 2, box.top() + std::floor(box.height() / 2) + 0.5);
  for (int bead = 0; bead < std::min<std::int64_t>(mark.records, std::int64_t{columns} * layers); ++bead) {
    const int layer = bead / columns;
    painter.drawEllipse(head + QPointF(-(bead % columns) * pitch, layer * pitch), pitch / 2, pitch / 2);
  }
  const double width = fonts.width(FontRole::small_bold, count);
  paintText(
      painter, fonts,
      {QRectF(box.right() - width - 1, head.y() - pitch / 2 - line - 1, width, line), count, FontRole::small_bold, mark.tone});
}

void paintTrafficShape(QPainter& painter, const Fonts& fonts, const TrafficMark& mark, const QRectF& box) {
  const QColor color = toneColor(mark.tone);
  if (mark.kind == MarkKind::blank) return painter.fillRect(box.adjusted(-1, 1, 1, -1), color);
  if (mark.kind == MarkKind::queue) return paintQueue(painter, fonts, mark, box);
  if (mark.kind == MarkKind::outline) return paintBox(painter, box, 5, QPen(color, 2.2));
  if (mark.kind == MarkKind::note) {
    paintPill(painter, box, Qt::NoPen, toneColor(Tone::panel));
    return paintText(painter, fonts, {box, mark.text, FontRole::tiny, mark.tone, Qt::AlignCenter});
  }
  const api::PacketView& packet = mark.track->packet;
  if (mark.kind == MarkKind::dot && isControlPacket(packet)) return drawIcon(painter, Icon::diamond, box, color);
  // Only records are filled tiles.
  if (packet.records > 0)
    paintBox(painter, shrunk(box, 0.5), 4, QPen(toneColor(Tone::panel), 1), color);
  else
    paintPill(painter, shrunk(box, 0.8), QPen(color, 1.6), toneColor(Tone::panel));
  paintText(painter, fonts,
            {box, mark.text, FontRole::small_bold, packet.records > 0 ? Tone::text_on_accent : mark.tone, Qt::AlignCenter});
}

/// Filling the straight parts of a wire is much faster than stroking them.
void paintLight(QPainter& painter, const QPolygonF& points, const QColor& color) {
  QList<QLineF> bends;
  painter.setRenderHint(QPainter::Antialiasing, false);
  for (qsizetype i = 1; i < points.size(); ++i) {
    const QRectF part = QRectF(points[i - 1], points[i]).normalized();
    if (std::min(part.width(), part.height()) > 0.01)
      bends << QLineF(points[i - 1], points[i]);
    else
      painter.fillRect(QRect(QPoint(qFloor(part.left()), qFloor(part.top())), QPoint(qFloor(part.right()), qFloor(part.bottom()))),
                       color);
  }
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(QPen(color, 1));
  painter.drawLines(bends);
}

bool isSelected(const TrafficMark& mark, const PacketLook& look) {
  return mark.track != nullptr && look.selected == mark.track->packet.id;
}

/// Paints the cut that holds a packet, or the arrow of a packet that stands still.
void paintDirection(QPainter& painter, const TrafficMark& mark, const PacketLook& look) {
  if (!mark.track->packet.held && !look.paused) return;
  const QPointF direction = mark.route->directionAt(mark.track->place);
  const QPointF edge = mark.rect.center() + QPointF(direction.x() * mark.rect.width(), direction.y() * mark.rect.height()) / 2;
  if (mark.track->packet.held) return paintCut(painter, edge + direction * 4, direction);
  paintArrowHead(painter, edge + direction * 7, direction, toneColor(mark.tone));
}

}  // namespace

void paintArrowHead(QPainter& painter, QPointF tip, QPointF direction, const QColor& color) {
  const QPointF across(-direction.y() * 3.8, direction.x() * 3.8);
  const QPointF base = tip - direction * 5.5;
  painter.setPen(Qt::NoPen);
  painter.setBrush(color);
  painter.drawPolygon(QPolygonF({tip, base + across, base - across}));
}

void paintCut(QPainter& painter, QPointF at, QPointF direction) {
  const QPointF across(-direction.y() * 6, direction.x() * 6);
  painter.setPen(QPen(toneColor(Tone::panel), 5, Qt::SolidLine, Qt::RoundCap));
  painter.drawLine(QLineF(at + across, at - across));
  painter.setPen(QPen(toneColor(Tone::loss), 2.4, Qt::SolidLine, Qt::RoundCap));
  painter.drawLine(QLineF(at + across, at - across));
}

void paintPackets(QPainter& painter, const Fonts& fonts, const std::vector<TrafficMark>& marks, const PacketLook& look) {
  painter.setRenderHint(QPainter::Antialiasing);
  for (const TrafficMark& mark : marks) {
    if (mark.kind == MarkKind::light) {
      paintLight(painter, mark.route->points, toneColor(mark.tone));
      continue;
    }
    if (isSelected(mark, look))
      paintPill(painter, grown(mark.rect, 5), QPen(toneColor(Tone::selection), 2), toneColor(Tone::accent_soft));
    const bool has_records = mark.track != nullptr && mark.track->packet.records > 0;
    const PieceLook key(mark.kind, mark.text, has_records, toneColor(mark.tone).rgba(), toneColor(Tone::panel).rgba(),
                        fonts.scale());
    drawSprite(painter, mark.rect, key, [&](QPainter& target, const QRectF& box) { paintTrafficShape(target, fonts, mark, box); });
    if (mark.track != nullptr) paintDirection(painter, mark, look);
  }
}

std::vector<QRectF> paintedRects(const TrafficMark& mark, const PacketLook& look) {
  if (mark.kind == MarkKind::light) return rectsAlong(*mark.route, 2);
  const bool decorated = mark.track != nullptr && (look.paused || mark.track->packet.held || isSelected(mark, look));
  return {grown(mark.rect, decorated ? 12 : 2.5)};
}

}  // namespace hw::ui::canvas
