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

}  // namespace

std::vector<LinkLine> linksOf(const Scene& s, const Selection& selection) {
  std::vector<LinkLine> out;
  if (s.layout.level == Level::overview) return out;
  const auto [a, b] = s.layout.visibleRows();
  if (b - a > 60) return out;
  const auto add = [&](NodeId from, const api::PartitionView& p, bool out_of_sync) {
    using Kind = Selection::Kind;
    const NodeId to = node(p.leader);
    const auto joins = [&](NodeId one, NodeId other) { return (one == from && other == to) || (one == to && other == from); };
    const bool selected = (selection.kind == Kind::link && joins(selection.from, selection.to)) || (selection.kind == Kind::partition && selection.partition == p.id) ||
                          (selection.kind == Kind::producer && from == node(selection.client.producer)) ||
                          (selection.kind == Kind::consumer && from == node(selection.client.consumer));
    const bool cut = any_of(s.layout.racks->other_links, [&](const api::LinkView& link) { return link.cut && joins(link.from, link.to); });
    if (selected || cut || s.layout.view.details) out.push_back({from, to, p.id, selected, cut, out_of_sync});
  };
  for (int row = a; row < b; ++row) {
    const Row& r = s.layout.rows[static_cast<std::size_t>(row)];
    const api::PartitionView* p = partitionOf(*s.snapshot, r);
    if (!p || p->leader.v < 0) continue;
    const std::string& topic = s.snapshot->topics[static_cast<std::size_t>(r.topic)]->name;
    for (const api::ReplicaView& v : p->replicas)
      if (!v.leader && v.online) add(node(v.broker), *p, !v.in_isr);
    for (const api::ProducerView& v : s.snapshot->producers)
      if (v.running && v.topic == topic && (v.partition < 0 || v.partition == p->id.partition.v)) add(node(v.index), *p, false);
    for (const api::ConsumerView& v : s.snapshot->consumers)
      for (const api::AssignedPartition& x : v.assigned)
        if (x.partition == p->id && v.running) add(node(v.index), *p, false);
  }
  return out;
}

std::uint64_t linksKey(const Scene& s, const std::vector<LinkLine>& links) {
  PieceLook look;
  for (const LinkLine& k : links)
    look.add(PieceLook(k.from.kind, k.from.id, k.to.id, k.partition.topic.v, k.partition.partition.v, k.selected, k.cut, k.out_of_sync).sum());
  for (const LegendEntry& e : s.legend) look.add(e.term);  // It is kept with the links.
  for (const api::ProducerView& producer : s.snapshot->producers) look.add(producer.acks);
  for (const ProducerCard& c : s.sides.producers) look.add(c.rect.top());
  for (const ConsumerCard& c : s.sides.consumers) look.add(PieceLook(c.rect.top(), c.rect.bottom()).sum());
  return look.sum();
}

void paintLinks(QPainter& p, const Scene& s, Router& router, const std::vector<LinkLine>& links) {
  p.setRenderHint(QPainter::Antialiasing);
  p.setBrush(Qt::NoBrush);
  const Layout& l = s.layout;
  const double left = l.left.right(), right = l.right.left(), bottom = l.rows_area.bottom();
  const auto clients = count_if(links, [](const LinkLine& k) { return k.from.kind != NodeKind::broker; });
  // A few links may be seen well; a hundred of them are only a hint.
  const int alpha = std::clamp(static_cast<int>(90 * 20 / std::max<std::ptrdiff_t>(1, clients)), 34, 100);
  NodeKind clipped = NodeKind::external;
  p.save();
  for (const LinkLine& k : links) {
    const Route* r = router.route(k.from, k.to, k.partition);
    if (!r || !r->visible) continue;
    if (k.from.kind != clipped) {
      clipped = k.from.kind;
      p.restore();
      p.save();
      p.setClipRect(clipped == NodeKind::broker     ? l.rows_area
                    : clipped == NodeKind::producer ? QRectF(left, 0, l.rows_area.right() - left, bottom)
                                                    : QRectF(l.rows_area.left(), 0, right - l.rows_area.left(), bottom),
                    Qt::IntersectClip);
    }
    const api::ProducerView* producer = k.from.kind == NodeKind::producer ? findProducer(*s.snapshot, ProducerIndex{k.from.id}) : nullptr;
    const Tone tone = producer ? acksTone(producer->acks) : k.from.kind == NodeKind::consumer ? Tone::packet_consume : k.out_of_sync ? Tone::out_of_sync : Tone::link;
    QPen pen(withAlpha(toneColor(tone), k.selected || k.out_of_sync ? 255 : k.from.kind == NodeKind::broker ? 150 : alpha), k.selected ? 2 : 1.1);
    if (k.from.kind == NodeKind::broker) pen.setDashPattern({3, 3});
    p.setPen(pen);
    p.drawPolyline(r->points);
    if (k.cut) paintCut(p, r->at(0.5), r->directionAt(0.5));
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
