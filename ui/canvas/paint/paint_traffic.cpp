#include "ui/canvas/paint/paint_traffic.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

#include "core/base/search.h"
#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint_packets.h"
#include "ui/canvas/paint/paint_racks.h"

namespace hw::ui::canvas {

namespace {

QString faultText(const api::LinkView& f) {
  QStringList parts;
  if (f.cut) parts << CanvasText::tr("cut");
  if (f.delay.us > 0) parts << QStringLiteral("+") + durationText(f.delay);
  if (f.jitter.us > 0) parts << QStringLiteral("±") + durationText(f.jitter);
  if (f.loss > 0) parts << CanvasText::tr("%1 % loss").arg(std::lround(f.loss * 100));
  return parts.join(QStringLiteral(" "));
}

QString nodeShort(NodeId n) { return n.kind == NodeKind::broker ? QString::number(n.id) : n.kind == NodeKind::controller
    ? CanvasText::tr("controller") : n.kind == NodeKind::zookeeper ? QStringLiteral("ZooKeeper") : CanvasText::tr("client"); }

/// Where a fault's chip may lie: beside the middle of its line, where packets are held.
std::optional<QRectF> roomForChip(const QRectF& bus, double middle, QSizeF size, const std::vector<QRectF>& taken) {
  constexpr double kHeldRoom = 12;
  constexpr int kTries = 6;
  for (int i = 0; i < kTries; ++i) {
    const double away = kHeldRoom + i / 2 * (size.width() + 8);
    const QRectF chip(QPointF(i % 2 == 0 ? middle + away : middle - away - size.width(), bus.center().y() - size.height() / 2), size);
    const bool clash = any_of(taken, [&](const QRectF& t) { return t.adjusted(-4, 0, 4, 0).intersects(chip); });
    if (!clash && chip.left() >= bus.left() && chip.right() <= bus.right()) return chip;
  }
  return std::nullopt;
}

/// Joins a log whose request waits to the log whose earlier request holds up the connection.
void paintWaitBehind(QPainter& p, const Layout& l, const Wire& wire, const QColor& color) {
  const int row = l.rowOf(wire.behind), column = l.columnOf(BrokerId{wire.to.id});
  if (row < 0 || column < 0 || wire.behind == wire.partition) return;
  const QRectF own = l.cellRect(l.rowOf(wire.partition), column), earlier = l.cellRect(row, column);
  const double x = std::round(l.columnX(column) - l.column_gap / 2) + 0.5, y = std::round(earlier.center().y()) + 0.5;
  const QRectF sign(x - 6, own.center().y() - 6, 12, 12);
  p.setPen(dashedPen(color, 1.4, {1, 2}));
  p.drawPolyline(roundedRoute({{x, y < sign.top() ? sign.top() : sign.bottom()}, {x, y}, {earlier.left(), y}}, 5).points);
  paintArrowHead(p, {earlier.left(), y}, {1, 0}, color);
  drawIcon(p, Icon::hourglass, sign, color);
}

void paintWire(QPainter& p, const Scene& s, const Wire& wire, const Route& route) {
  const bool is_open = wire.state == Wire::State::open, is_broken = wire.state == Wire::State::broken;
  const bool is_write = wire.from.kind == NodeKind::producer;
  const QColor full = toneColor(is_open ? wireTone(*s.snapshot, wire.from, wire.to) : is_broken ? Tone::loss : Tone::trouble);
  // Wires share their trunks, so a pale one is mixed with the ground rather than translucent.
  const double strength = wire.selected ? 1 : is_open ? (is_write ? 0.42 : 0.28) : is_write ? 1 : 0.6;
  const QColor color = mix(toneColor(Tone::window), full, strength);
  const double width = wire.selected ? 2 : 1;
  p.setPen(is_broken ? dashedPen(color, width, {3, 3}) : QPen(color, width));
  p.setBrush(Qt::NoBrush);
  p.drawPolyline(route.points);
  paintWaitBehind(p, s.layout, wire, color);
  const QPointF direction = route.points.back() - route.points[route.points.size() - 2];
  const QPointF unit = direction / std::hypot(direction.x(), direction.y());
  if (!is_broken) return paintArrowHead(p, route.at(1), unit, mix(color, full, 0.5));
  // The cross is at the broker that fails a client, or at the follower that is cut off.
  const double away = 9 / route.total();
  const QPointF at = route.at(wire.to.kind == NodeKind::consumer ? away : 1 - away);
  drawIcon(p, Icon::cross, QRectF(at - QPointF(6, 6), QSizeF(12, 12)), full);
}

}  // namespace

std::uint64_t wiresKey(const Scene& s) {
  PieceLook look;
  for (const Wire& w : s.wires) {
    look.add(PieceLook(w.from.kind, w.from.id, w.to.kind, w.to.id, w.partition.topic.v, w.partition.partition.v).sum());
    look.add(PieceLook(w.state, w.selected, w.behind.partition.v).sum());
  }
  for (const LegendEntry& e : s.legend) look.add(e.term);  // It is kept with the wires.
  for (const api::ProducerView& producer : s.snapshot->producers) look.add(producer.acks);
  for (const ProducerCard& c : s.sides.producers) look.add(c.rect.top());
  for (const ConsumerCard& c : s.sides.consumers) look.add(c.rect.top());
  return look.sum();
}

void paintWires(QPainter& p, const Scene& s, Router& router) {
  p.save();
  p.setRenderHint(QPainter::Antialiasing);
  const Layout& l = s.layout;
  // On a shared trunk, a wire in trouble lies over the others.
  for (const Wire::State state : {Wire::State::open, Wire::State::broken, Wire::State::waiting}) {
    for (const Wire& wire : s.wires) {
      const Route* route = wire.state == state ? router.route(wire.from, wire.to, wire.partition) : nullptr;
      if (route == nullptr || !route->visible) continue;
      const double left = wire.from.kind == NodeKind::producer ? l.left.right() : l.rows_area.left();
      const double right = wire.to.kind == NodeKind::consumer ? l.right.left() : l.rows_area.right();
      p.save();
      p.setClipRect(QRectF(left, 0, right - left, l.rows_area.bottom()), Qt::IntersectClip);
      paintWire(p, s, wire, *route);
      p.restore();
    }
  }
  p.restore();
}

void paintFaults(QPainter& p, const Fonts& f, const Scene& s, Router& router) {
  if (s.layout.header_mode == HeaderMode::tiny) return;
  p.save();
  p.setClipRect(s.layout.strip.isEmpty() ? s.layout.bus.adjusted(0, -2, 0, 2) : s.layout.bus.united(s.layout.strip));
  p.setRenderHint(QPainter::Antialiasing);
  const auto eachFault = [&](auto paint) {
    for (const api::LinkView& k : s.layout.racks->other_links)
      if (const Route* r = router.route(k.from, k.to, {})) paint(k, *r, toneColor(k.cut ? Tone::loss : Tone::trouble));
  };
  eachFault([&](const api::LinkView& k, const Route& r, const QColor& color) {
    p.setPen(k.cut ? dashedPen(color, 1.6, {4, 3}) : QPen(color, 1.6));
    p.setBrush(Qt::NoBrush);
    p.drawPolyline(r.points);
  });
  // No line goes through a chip's words, and two chips never lie on each other: the later one goes beside, or is told by its line and
  // tooltip alone.
  const double line = f.height(FontRole::small), h = line + 2;
  std::vector<QRectF> taken;
  eachFault([&](const api::LinkView& k, const Route& r, const QColor& color) {
    const QString text = nodeShort(k.from) + QStringLiteral(" → ") + nodeShort(k.to) + QStringLiteral("  ") + faultText(k);
    const double w = f.width(FontRole::small_bold, text) + (k.cut ? line + 4 : 0) + 14;
    const std::optional<QRectF> chip = roomForChip(s.layout.bus, r.at(0.5).x(), QSizeF(w, h), taken);
    if (!chip) return;
    taken.push_back(*chip);
    paintPill(p, *chip, color, toneColor(k.cut ? Tone::loss_fill : Tone::panel));
    double x = chip->left() + 7;
    if (k.cut) {
      drawIcon(p, Icon::scissors, QRectF(x, chip->top() + 2, line - 2, line - 2), color);
      x += line + 2;
    }
    paintText(p, f, {QRectF(x, chip->top(), chip->right() - x, h), text, FontRole::small_bold, k.cut ? Tone::loss : Tone::trouble});
  });
  p.restore();
}

namespace {

void paintHeartbeat(QPainter& p, const HeartbeatMark& mark) {
  using State = explain::Heartbeat::State;
  const QColor color = toneColor(mark.state == State::arriving ? Tone::in_sync : mark.state == State::missing ? Tone::trouble : Tone::quiet);
  p.setPen(QPen(color, 1.6, mark.state == State::arriving ? Qt::SolidLine : Qt::DotLine));
  p.setBrush(color);
  if (mark.state != State::fenced) p.drawLine(mark.stem);
  if (mark.beats) p.drawEllipse(mark.stem.center(), 2.6, 2.6);
  if (mark.state != State::missing) return drawIcon(p, mark.state == State::arriving ? Icon::tick : mark.state == State::fenced ? Icon::broken : Icon::question, mark.glyph, color);
  const double width = mark.glyph.width() / 4.5;
  const QRectF ring = mark.glyph.adjusted(width / 2, width / 2, -width / 2, -width / 2);
  p.setBrush(Qt::NoBrush);
  p.setPen(QPen(withAlpha(color, 70), width));
  p.drawEllipse(ring);
  p.setPen(QPen(color, width, Qt::SolidLine, Qt::FlatCap));
  p.drawArc(ring, 90 * 16, -qRound(mark.silence * 360 * 16));
}

}  // namespace

PieceLook lookOfControllers(const ControllersLayout& lane) {
  PieceLook look(lane.texts, lookOfRackBand(lane.racks).sum());
  for (const ControllerBox& box : lane.boxes) look.add(PieceLook(box.rect, box.crown, box.alive, box.voter, box.text, box.log).sum());
  for (const HeartbeatMark& mark : lane.heartbeats) look.add(PieceLook(mark.glyph, mark.state, mark.silence, mark.beats).sum());
  return look;
}

void paintControllers(QPainter& p, const Fonts& f, const ControllersLayout& lane, const QRectF& strip, const Control* hovered, const Control* pressed) {
  if (lane.racks.boxes.empty()) paintBox(p, shrunk(strip, 0.6), 10, QPen(toneColor(Tone::panel_border), 1.2), toneColor(Tone::panel));
  paintRackBand(p, f, lane.racks, hovered, pressed);
  for (const ControllerBox& box : lane.boxes) {
    const bool leads = !box.crown.isEmpty();
    QPen pen(toneColor(leads ? Tone::leader : Tone::panel_border), leads ? 2 : 1.2);
    if (!box.alive) pen.setDashPattern({3, 3});
    paintBox(p, box.rect, 8, pen, toneColor(!box.alive ? Tone::offline_fill : box.voter ? Tone::window : Tone::panel));
    if (leads) drawIcon(p, Icon::crown, box.crown, toneColor(Tone::leader));
    paintTexts(p, f, {box.text, box.log});
  }
  for (const HeartbeatMark& mark : lane.heartbeats) paintHeartbeat(p, mark);
  paintTexts(p, f, lane.texts);
}

}  // namespace hw::ui::canvas
