#include "ui/canvas/paint/paint_traffic.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint_packets.h"

namespace hw::ui::canvas {

namespace {

NodeId nodeOf(const api::ProducerView& p) { return node(p.index); }
NodeId nodeOf(const api::ConsumerView& c) { return node(c.index); }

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
    const bool clash = std::any_of(taken.begin(), taken.end(), [&](const QRectF& t) { return t.adjusted(-4, 0, 4, 0).intersects(chip); });
    if (!clash && chip.left() >= bus.left() && chip.right() <= bus.right()) return chip;
  }
  return std::nullopt;
}

}  // namespace

const api::LinkView* faultOf(const api::Snapshot& s, NodeId from, NodeId to) {
  for (const api::LinkView& l : s.links)
    if (l.from == from && l.to == to) return &l;
  return nullptr;
}

std::vector<LinkLine> linksOf(const Scene& s) {
  std::vector<LinkLine> out;
  if (s.layout.level == Level::far) return out;
  const auto [a, b] = s.layout.visibleRows();
  if (b - a > 60) return out;
  for (int row = a; row < b; ++row) {
    const Row& r = s.layout.rows[static_cast<std::size_t>(row)];
    const api::PartitionView* p = partitionOf(*s.snapshot, r);
    if (!p || p->leader.v < 0) continue;
    const std::string& topic = s.snapshot->topics[static_cast<std::size_t>(r.topic)]->name;
    for (const api::ReplicaView& v : p->replicas)
      if (!v.leader && v.online) out.push_back({node(v.broker), node(p->leader), p->id});
    for (const api::ProducerView& v : s.snapshot->producers)
      if (v.running && v.topic == topic && (v.partition < 0 || v.partition == p->id.partition.v))
        out.push_back({nodeOf(v), node(p->leader), p->id});
    for (const api::ConsumerView& v : s.snapshot->consumers)
      for (const api::AssignedPartition& x : v.assigned)
        if (x.partition == p->id && v.running) out.push_back({nodeOf(v), node(p->leader), p->id});
  }
  return out;
}

std::uint64_t linksKey(const Scene& s, const std::vector<LinkLine>& links, const Selection& selection) {
  std::uint64_t h = 1469598103934665603ULL;
  const auto mix = [&h](std::int64_t v) { h = (h ^ static_cast<std::uint64_t>(v)) * 1099511628211ULL + 0x9e3779b97f4a7c15ULL; };
  const auto mixNode = [&](NodeId n) { mix(static_cast<int>(n.kind) * 100003LL + n.id); };
  for (const LinkLine& k : links) {
    mixNode(k.from);
    mixNode(k.to);
    mix(k.partition.topic.v * 1000003LL + k.partition.partition.v);
    if (k.from.kind != NodeKind::broker) continue;
    const api::PartitionView* part = findPartition(*s.snapshot, k.partition);
    const api::ReplicaView* v = part ? findReplica(*part, BrokerId{k.from.id}) : nullptr;
    mix(v && v->in_isr);
  }
  for (const LegendEntry& e : s.legend) mix(static_cast<int>(e.term));  // It is kept with the links.
  for (const api::LinkView& k : s.snapshot->links) {
    mixNode(k.from);
    mixNode(k.to);
    mix(k.cut);
  }
  for (const ProducerCard& c : s.sides.producers) mix(std::llround(c.rect.top() * 4));
  for (const ConsumerCard& c : s.sides.consumers) mix(std::llround(c.rect.top() * 4));
  mix(static_cast<int>(selection.kind));
  mix(selection.client.producer.v);
  mix(selection.client.consumer.v);
  mix(selection.partition.topic.v * 1000003LL + selection.partition.partition.v);
  mixNode(selection.from);
  mixNode(selection.to);
  return h;
}

void paintLinks(QPainter& p, const Scene& s, Router& router, const std::vector<LinkLine>& links, const Selection& selection) {
  p.setRenderHint(QPainter::Antialiasing);
  p.setBrush(Qt::NoBrush);
  const Layout& l = s.layout;
  const double left = l.left.right(), right = l.right.left(), bottom = l.rows_area.bottom();
  const auto clients = std::count_if(links.begin(), links.end(), [](const LinkLine& k) { return k.from.kind != NodeKind::broker; });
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
    const Selection* sel = &selection;
    const bool chosen = ((sel->kind == Selection::Kind::link
        && ((sel->from == k.from && sel->to == k.to) || (sel->from == k.to && sel->to == k.from))) ||
                                (sel->kind == Selection::Kind::partition && sel->partition == k.partition) ||
                                (sel->kind == Selection::Kind::producer && k.from == node(sel->client.producer)) ||
                                (sel->kind == Selection::Kind::consumer && k.from == node(sel->client.consumer)));
    QColor color = toneColor(Tone::link);
    if (k.from.kind == NodeKind::producer) color = Theme::instance().clientColor(k.from.id);
    if (k.from.kind == NodeKind::consumer) color = toneColor(Tone::packet_consume);
    QPen pen(withAlpha(color, chosen ? 255 : k.from.kind == NodeKind::broker ? 150 : alpha), chosen ? 2 : 1.1);
    if (k.from.kind == NodeKind::broker) {
      pen.setDashPattern({3, 3});
      const api::PartitionView* part = findPartition(*s.snapshot, k.partition);
      const api::ReplicaView* v = part ? findReplica(*part, BrokerId{k.from.id}) : nullptr;
      if (v && !v->in_isr) pen.setColor(toneColor(Tone::out_of_sync));
    }
    p.setPen(pen);
    p.drawPolyline(r->points.data(), static_cast<int>(r->points.size()));
    const api::LinkView* there = faultOf(*s.snapshot, k.from, k.to);
    const api::LinkView* back = faultOf(*s.snapshot, k.to, k.from);
    if ((there && there->cut) || (back && back->cut)) paintCut(p, r->at(0.5), r->directionAt(0.5));
  }
  p.restore();
}

void paintFaults(QPainter& p, const Fonts& f, const Scene& s, Router& router) {
  if (s.layout.header_mode == HeaderMode::tiny) return;
  p.save();
  p.setClipRect(s.layout.strip.isEmpty() ? s.layout.bus.adjusted(0, -2, 0, 2) : s.layout.bus.united(s.layout.strip));
  p.setRenderHint(QPainter::Antialiasing);
  const auto eachFault = [&](auto paint) {
    for (const api::LinkView& k : s.snapshot->links)
      if (const Route* r = router.route(k.from, k.to, {})) paint(k, *r, toneColor(k.cut ? Tone::loss : Tone::trouble));
  };
  eachFault([&](const api::LinkView& k, const Route& r, const QColor& color) {
    QPen pen(color, 1.6);
    if (k.cut) pen.setDashPattern({4, 3});
    p.setPen(pen);
    p.setBrush(Qt::NoBrush);
    p.drawPolyline(r.points.data(), static_cast<int>(r.points.size()));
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
    p.setPen(QPen(color, 1));
    p.setBrush(toneColor(k.cut ? Tone::loss_fill : Tone::panel));
    p.drawRoundedRect(*chip, h / 2, h / 2);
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

void paintControllers(QPainter& p, const Fonts& f, const ControllersLayout& lane) {
  for (const ControllerBox& box : lane.boxes) {
    const bool leads = !box.crown.isEmpty();
    QPen pen(toneColor(leads ? Tone::leader : Tone::panel_border), leads ? 2 : 1.2);
    if (!box.alive) pen.setDashPattern({3, 3});
    p.setPen(pen);
    p.setBrush(toneColor(Tone::panel));
    if (!box.voter) p.setBrush(Qt::NoBrush);  // an observer is drawn as an outline
    p.drawRoundedRect(box.rect, 10, 10);
    if (leads) drawIcon(p, Icon::crown, box.crown, toneColor(Tone::leader));
    paintText(p, f, box.text);
    paintText(p, f, box.log);
  }
  for (const TextBox* text : {&lane.title, &lane.verdict})
    if (!text->text.isEmpty()) paintText(p, f, *text);
}

}  // namespace

void paintController(QPainter& p, const Fonts& f, const Scene& s, Router& router, bool ways) {
  const QRectF strip = s.layout.strip;
  if (strip.isEmpty()) return;
  p.setRenderHint(QPainter::Antialiasing);
  if (!s.controllers.boxes.empty() && !ways) return paintControllers(p, f, s.controllers);
  for (const auto& b : s.snapshot->brokers) {
    const Route* r = router.route(node(b->id), s.snapshot->zookeeper ? kZookeeperNode : kControllerNode, {});
    if (!r) continue;
    QPen pen(toneColor(b->registration == api::Registration::fenced ? Tone::trouble : Tone::link), 1.2);
    if (b->registration == api::Registration::fenced || b->registration == api::Registration::none) pen.setDashPattern({3, 3});
    p.setPen(pen);
    p.setBrush(Qt::NoBrush);
    p.drawPolyline(r->points.data(), static_cast<int>(r->points.size()));
  }
  if (!s.controllers.boxes.empty()) return paintControllers(p, f, s.controllers);
  const QString text = CanvasText::tr("Controller");
  const double w = f.width(FontRole::body_bold, text) + 46;
  const QRectF box(strip.center().x() - w / 2, strip.top() + 2, w, strip.height() - 4);
  p.setPen(QPen(toneColor(Tone::panel_border), 1.2));
  p.setBrush(toneColor(Tone::panel));
  p.drawRoundedRect(box, box.height() / 2, box.height() / 2);
  drawIcon(p, Icon::diamond, QRectF(box.left() + 12, box.center().y() - 6, 12, 12), toneColor(Tone::packet_control));
  paintText(p, f, {box.adjusted(30, 0, -8, 0), text, FontRole::body_bold, Tone::text});
}

}  // namespace hw::ui::canvas
