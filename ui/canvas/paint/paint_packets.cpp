#include "ui/canvas/paint/paint_packets.h"

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/sprite_cache.h"

namespace hw::ui::canvas {
namespace {

using api::PacketKind;
using MarkKind = TrafficMark::Kind;

QColor trafficColor(const TrafficMark& mark) {
  if (mark.failed) return toneColor(Tone::packet_error);
  const QColor producer = toneColor(acksTone(mark.acks));
  if (mark.track == nullptr) return mark.kind == MarkKind::slot ? producer : toneColor(Tone::high_watermark);
  switch (mark.track->packet.kind) {
    case PacketKind::produce:
      return producer;
    case PacketKind::produce_answer:
      return toneColor(Tone::good);
    case PacketKind::fetch:
    case PacketKind::fetch_answer:
      return mark.kind == MarkKind::token ? producer : toneColor(Tone::packet_fetch);
    case PacketKind::consume:
    case PacketKind::consume_answer:
      return toneColor(Tone::packet_consume);
    default:
      return toneColor(Tone::packet_control);
  }
}

/// A circular arrow.
void paintRetrySign(QPainter& painter, const QRectF& box, const QColor& color) {
  const double unit = box.width() / 10;
  const QRectF ring = box.adjusted(unit, unit, -unit, -unit);
  painter.setPen(QPen(color, 1.4));
  painter.setBrush(Qt::NoBrush);
  painter.drawArc(ring, 80 * 16, 280 * 16);
  painter.setPen(Qt::NoPen);
  painter.setBrush(color);
  const QPointF top(ring.center().x(), ring.top());
  painter.drawPolygon(QPolygonF({top + QPointF(0, -2 * unit), top + QPointF(4 * unit, unit / 2), top + QPointF(0, 3 * unit)}));
}

void paintTrafficDot(QPainter& painter, const TrafficMark& mark, const QRectF& box, const QColor& color) {
  const api::PacketView& packet = mark.track->packet;
  const QColor ground = toneColor(Tone::panel);
  const auto disc = [&](const QPen& pen, const QColor& fill, double inset) {
    painter.setPen(pen);
    painter.setBrush(fill);
    painter.drawEllipse(box.adjusted(inset, inset, -inset, -inset));
  };
  if (isIdlePacket(packet)) return disc(Qt::NoPen, withAlpha(color, 90), 0);
  if (mark.failed || mark.track->retry) {
    disc(Qt::NoPen, ground, -1);
    return mark.failed ? drawIcon(painter, Icon::cross, box, color) : paintRetrySign(painter, box, color);
  }
  if (isControlPacket(packet)) return drawIcon(painter, Icon::diamond, box, color);
  switch (packet.kind) {
    case PacketKind::produce_answer:
      disc(Qt::NoPen, ground, 0);
      return drawIcon(painter, Icon::tick, box, color);
    case PacketKind::fetch_answer:
    case PacketKind::consume_answer:
      return disc(QPen(color, 1.5), ground, 0.8);
    default:
      return disc(QPen(ground, 1), color, 0);
  }
}

void paintTrafficLabel(QPainter& painter, const Fonts& fonts, const TrafficMark& mark, const QRectF& box, const QColor& color) {
  paintBox(painter, shrunk(box, 0.5), 4, QPen(color, mark.kind == MarkKind::token ? 1.5 : 1),
           mix(toneColor(Tone::panel), color, 0.14));
  if (mark.track != nullptr) {
    const QRectF icon(box.left() + 4, box.top() + 3, box.height() - 6, box.height() - 6);
    if (mark.failed)
      drawIcon(painter, Icon::cross, icon, color);
    else if (mark.track->retry)
      paintRetrySign(painter, icon, color);
    else if (mark.track->packet.kind == PacketKind::produce_answer)
      drawIcon(painter, Icon::tick, icon, color);
  }
  const double left = box.right() - 5 - fonts.width(FontRole::small, mark.text);
  paintText(painter, fonts, {QRectF(QPointF(left, box.top()), box.bottomRight()), mark.text, FontRole::small, Tone::text});
}

void paintCrossing(QPainter& painter, const TrafficMark& mark, const QColor& color) {
  QRectF passed = mark.rect;
  passed.setWidth(passed.width() * mark.crossed);
  painter.fillRect(passed.adjusted(0, 3, 0, -3), withAlpha(color, 70));
  painter.fillRect(QRectF(passed.right() - 1, passed.top(), 2, passed.height()), color);
}

bool isSelected(const TrafficMark& mark, const PacketLook& look) {
  return mark.track != nullptr && look.selected == mark.track->packet.id;
}

bool lightsItsRoute(const TrafficMark& mark, const PacketLook& look) { return look.reduced_motion && mark.kind == MarkKind::token; }

/// Paints the cut that holds a packet, or the arrow of a packet that stands still.
void paintDirection(QPainter& painter, const TrafficMark& mark, const PacketLook& look, const QColor& color) {
  const api::PacketView& packet = mark.track->packet;
  if (!packet.held && (!look.paused || isIdlePacket(packet))) return;
  const QPointF direction = mark.route->directionAt(look.reduced_motion ? 0.5 : mark.track->place);
  const QPointF edge = mark.rect.center() + QPointF(direction.x() * mark.rect.width(), direction.y() * mark.rect.height()) / 2;
  if (packet.held) return paintCut(painter, edge + direction * 4, direction);
  const QPointF across(-direction.y() * 3, direction.x() * 3);
  const QPointF base = edge + direction * 1.5;
  painter.setPen(Qt::NoPen);
  painter.setBrush(color);
  painter.drawPolygon(QPolygonF({edge + direction * 6, base + across, base - across}));
}

void paintTrafficShape(QPainter& painter, const Fonts& fonts, const TrafficMark& mark, const QColor& color) {
  const auto paint = [&](QPainter& target, const QRectF& box) {
    if (mark.kind == MarkKind::dot) return paintTrafficDot(target, mark, box, color);
    if (mark.kind != MarkKind::slot) return paintTrafficLabel(target, fonts, mark, box, color);
    paintBox(target, box, 3, QPen(color, 2));
  };
  PieceLook key(mark.kind, mark.text, mark.failed, color.rgba(), toneColor(Tone::panel).rgba());
  if (mark.track != nullptr) key.add(PieceLook(mark.track->packet.kind, mark.track->retry, isIdlePacket(mark.track->packet)).sum());
  drawSprite(painter, mark.rect, key, paint);
}

}  // namespace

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
    const QColor color = trafficColor(mark);
    if (mark.kind == MarkKind::crossing) {
      paintCrossing(painter, mark, color);
      continue;
    }
    if (lightsItsRoute(mark, look)) {
      painter.setPen(QPen(withAlpha(color, 190), 2));
      painter.drawPolyline(mark.route->points);
    }
    if (isSelected(mark, look))
      paintPill(painter, grown(mark.rect, 5), QPen(toneColor(Tone::selection), 2), toneColor(Tone::accent_soft));
    paintTrafficShape(painter, fonts, mark, color);
    if (mark.track != nullptr) paintDirection(painter, mark, look, color);
  }
}

QRectF paintedRect(const TrafficMark& mark, const PacketLook& look) {
  const bool decorated = mark.track != nullptr && (look.paused || mark.track->packet.held || isSelected(mark, look));
  const double margin = decorated ? 12 : 2.5;
  const QRectF own = mark.rect.adjusted(-margin, -margin, margin, margin);
  return lightsItsRoute(mark, look) ? own | mark.route->bounds().adjusted(-2, -2, 2, 2) : own;
}

}  // namespace hw::ui::canvas
