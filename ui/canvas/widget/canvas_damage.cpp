// ClusterCanvas: which part of it a frame has to paint. In a steady cluster that is the packets, a few rows and the counters.
#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"

namespace hw::ui {
namespace {

/// A QRegion splits its rectangles at every top and bottom edge, and adding one costs as much as all before it. So this
/// aligns them to a few bands, and builds the region in one step.
QRegion regionOf(const std::vector<QRect>& rects) {
  constexpr int kBand = 8;
  std::vector<QRect> pieces;
  for (const QRect& rect : rects)
    for (int top = rect.top() & -kBand; top <= rect.bottom(); top += kBand)
      pieces.emplace_back(rect.left(), top, rect.width(), kBand);
  std::sort(pieces.begin(), pieces.end(),
            [](const QRect& a, const QRect& b) { return std::pair(a.top(), a.left()) < std::pair(b.top(), b.left()); });
  std::vector<QRect> merged;
  for (const QRect& piece : pieces) {
    if (!merged.empty() && merged.back().top() == piece.top() && piece.left() <= merged.back().right() + 1)
      merged.back() |= piece;
    else
      merged.push_back(piece);
  }
  QRegion region;
  region.setRects(merged.data(), static_cast<int>(merged.size()));
  return region;
}

/// The records view has texts that change with time alone. They are repainted four times per virtual second.
std::size_t lookOfRecords(const canvas::Scene& scene) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const api::PartitionView* partition = canvas::findPartition(snapshot, scene.records->wanted.partition);
  const std::uint64_t moment =
      snapshot.paused || snapshot.tempo < 1 ? snapshot.number : static_cast<std::uint64_t>(snapshot.now.us / 250'000);
  const std::size_t known = snapshot.records ? snapshot.records->records.size() + 1 : 0;
  return canvas::PieceLook(partition ? partition->version : 0, scene.records->scale.key(), moment, known).sum();
}

/// Whether the two differ in nothing but packets, log contents and client counters.
bool differOnlyInTraffic(const api::Snapshot& before, const api::Snapshot& after) {
  const auto same_broker = [](const auto& a, const auto& b) {
    return a->id == b->id && a->state == b->state && a->leads == b->leads && a->log_dirs.size() == b->log_dirs.size() &&
           static_cast<const BrokerFaults&>(*a) == static_cast<const BrokerFaults&>(*b);
  };
  const auto counts_down = [](const api::Snapshot& snapshot) {
    // The canvas shows nothing about coming changes of a group, and the default cluster starts with one.
    const auto shown = [](const api::Coming& c) {
      return c.kind != EventKind::group_rebalance && c.kind != EventKind::group_member && c.kind != EventKind::processing &&
             c.kind != EventKind::offsets_expired;
    };
    return snapshot.future && any_of(snapshot.future->coming, shown);
  };
  return before.cluster == after.cluster && before.events == after.events && before.now <= after.now &&
         before.paused == after.paused && before.time.branch == after.time.branch && before.caption == after.caption &&
         !counts_down(before) && !counts_down(after) && api::has(after, api::Capability::virtual_time) &&
         after.controllers.empty() && !after.zookeeper && before.topics.size() == after.topics.size() &&
         std::equal(before.brokers.begin(), before.brokers.end(), after.brokers.begin(), after.brokers.end(), same_broker);
}

template <class Card>
canvas::PieceLook lookOfCards(const std::vector<Card>& cards) {
  canvas::PieceLook look;
  for (const Card& card : cards) {
    look.add(card.rect);
    if constexpr (std::is_same_v<Card, canvas::ProducerCard>)
      for (const canvas::TextBox& text : card.texts) look.add(canvas::isCounter(text) ? canvas::TextBox{} : text);
    else
      look.add(card.texts);
    look.add(card.indicators);
  }
  return look;
}

/// Both lists are of the same cards.
QRect changedCounters(const std::vector<canvas::TextBox>& before, const std::vector<canvas::TextBox>& after) {
  QRectF area;
  for (std::size_t i = 0; i < std::min(before.size(), after.size()); ++i)
    if (before[i].text != after[i].text || before[i].tone != after[i].tone)
      area |= (before[i].rect | after[i].rect).adjusted(-2, -2, 2, 2);
  return area.toAlignedRect();
}

template <class Card>
QRectF areaOfCards(const std::vector<Card>& cards) {
  QRectF area;
  for (const Card& card : cards) area |= card.rect;
  return area;
}

}  // namespace

bool CanvasImpl::bringsOnlyPackets() const {
  const api::Snapshot& before = *snapshot;
  const api::Snapshot& after = *newest;
  const auto same_wires = [](const auto& a, const auto& b) {
    return !a.record || !b.record || (a.record->wires == b.record->wires && a.record->waits.empty() && b.record->waits.empty());
  };
  const auto same_producer = [&](const api::ProducerView& a, const api::ProducerView& b) {
    return a.ledger.sent == b.ledger.sent && a.ledger.acked == b.ledger.acked && a.ledger.failed == b.ledger.failed &&
           same_wires(a, b);
  };
  const auto same_consumer = [&](const api::ConsumerView& a, const api::ConsumerView& b) {
    return a.records_read == b.records_read && a.lag == b.lag && a.standing == b.standing && same_wires(a, b);
  };
  const bool soon = before.now < after.now && after.now - before.now < millis(120) && !after.paused && after.tempo >= 1;
  return soon && !scene.records && !compared.all && held.broker.v < 0 && before.topics == after.topics &&
         before.what_if == after.what_if && differOnlyInTraffic(before, after) &&
         std::ranges::equal(before.producers, after.producers, same_producer) &&
         std::ranges::equal(before.consumers, after.consumers, same_consumer);
}

canvas::PacketLook CanvasImpl::packetLook() const {
  return {snapshot->paused, selection.kind == Selection::Kind::packet ? std::optional(selection.packet) : std::nullopt};
}

/// A wire crosses the whole canvas, so it is repainted only when its light goes on or off.
void CanvasImpl::noteChangedLights() {
  auto gone = std::exchange(placed.lights, {});
  const auto repaint = [this](const std::vector<QRectF>& rects) {
    for (const QRectF& rect : rects) placed.rects.push_back(rect.toAlignedRect());
  };
  for (const canvas::TrafficMark& mark : placed.marks) {
    if (mark.kind != canvas::TrafficMark::Kind::light) continue;
    canvas::PieceLook look(mark.tone);
    for (const QPointF point : mark.route->points) look.add(QRectF(point, point));
    if (auto lit = gone.extract(look.sum())) placed.lights.insert(std::move(lit));
    if (!placed.lights.contains(look.sum())) repaint(placed.lights[look.sum()] = canvas::paintedRects(mark, packetLook()));
  }
  for (const auto& [look, rects] : gone) repaint(rects);
}

const std::vector<canvas::TrafficMark>& CanvasImpl::trafficMarks() {
  ensure();
  if (placed.scene == made && placed.traffic == traffic.revision()) return placed.marks;
  placed.scene = made;
  placed.traffic = traffic.revision();
  placed.marks = canvas::layoutTraffic(scene, fonts, *router, traffic, reduced_motion);
  // Without frames, as in an export, nothing takes the rectangles. The next frame then paints everything.
  if (placed.rects.size() > 2000) {
    placed.rects.clear();
    painted = {};
  }
  noteChangedLights();
  const std::ptrdiff_t before = std::ssize(placed.rects);
  for (const canvas::TrafficMark& mark : placed.marks)
    if (mark.kind != canvas::TrafficMark::Kind::light)
      for (const QRectF& rect : canvas::paintedRects(mark, packetLook())) placed.rects.push_back(rect.toAlignedRect());
  placed.newest_rects = std::ssize(placed.rects) - before;
  placed.is_painted = false;
  return placed.marks;
}

bool CanvasImpl::keepsRoutes(const canvas::Layout& before) const {
  const canvas::Layout& now = scene.layout;
  return painted.snapshot && painted.records == 0 && !scene.records && before.rows_area == now.rows_area &&
         before.column_x0 == now.column_x0 && before.column_w == now.column_w && before.row_h == now.row_h &&
         before.view.scroll_y == now.view.scroll_y && painted.links == canvas::wiresKey(scene) &&
         painted.producers_area == areaOfCards(scene.sides.producers) && differOnlyInTraffic(*painted.snapshot, *snapshot);
}

CanvasImpl::Painted CanvasImpl::shownNow() const {
  Painted next{
      snapshot,
      canvas::wiresKey(scene),
      scene.records ? lookOfRecords(scene) : 0,
      lookOfCards(scene.sides.producers).sum(),
      canvas::PieceLook(lookOfCards(scene.sides.consumers).sum(), lookOfCards(scene.sides.groups).sum(), scene.sides.died.texts)
          .sum(),
      scene.layout.notes_h > 0 ? lookOfCards(scene.headers).sum() : 0,
      canvas::lookOfControllers(scene.controllers).sum(),
      areaOfCards(scene.sides.producers),
      areaOfCards(scene.sides.consumers) | areaOfCards(scene.sides.groups) | scene.sides.died.rect,
      {},
      {},
      made};
  const auto [first, end] = scene.layout.visibleRows();
  for (int row = first; !scene.records && scene.layout.level != canvas::Level::overview && row < end; ++row)
    next.rows.push_back(canvas::lookOfRow(scene, row));
  for (const canvas::ProducerCard& card : scene.sides.producers)
    std::copy_if(card.texts.begin(), card.texts.end(), std::back_inserter(next.counters), canvas::isCounter);
  return next;
}

QRegion CanvasImpl::takeDamage(bool offsets_moved) {
  trafficMarks();
  const canvas::Layout& layout = scene.layout;
  QRegion packets = std::exchange(placed.is_painted, true) ? QRegion() : regionOf(placed.rects);
  placed.rects.erase(placed.rects.begin(), placed.rects.end() - placed.newest_rects);

  const bool plain_view = !compared.all && (scene.records || layout.level != canvas::Level::overview);
  if (plain_view && !offsets_moved && painted.scene == made && differOnlyInTraffic(*snapshot, *snapshot)) {
    backdrop.expect({}, packets);
    return packets;
  }
  const Painted last = std::exchange(painted, shownNow());
  const Painted& next = painted;
  const int first = layout.visibleRows().first;
  if (!plain_view || !last.snapshot || last.links != next.links || last.rows.size() != next.rows.size() ||
      !differOnlyInTraffic(*last.snapshot, *snapshot)) {
    backdrop.expect(q->rect(), {});
    return q->rect();
  }

  QRegion damage;
  for (std::size_t i = 0; i < next.rows.size(); ++i) {
    if (last.rows[i] == next.rows[i]) continue;
    const int row = first + static_cast<int>(i);
    const bool only_scale = last.rows[i].states == next.rows[i].states;
    damage += (only_scale ? canvas::scaleRect(scene, fonts, row) : layout.rowRect(row)).toAlignedRect();
  }
  if (scene.records && last.records != next.records) damage += scene.records->area.adjusted(-4, -4, 4, 4).toAlignedRect();
  if (last.controllers != next.controllers) damage += controllersArea().adjusted(-2, -2, 2, 2).toAlignedRect();
  if (last.log_dirs != next.log_dirs) damage += layout.headers.toAlignedRect();
  if (last.producers != next.producers)
    damage += (last.producers_area | next.producers_area).adjusted(-4, -4, 4, 4).toAlignedRect();
  else
    damage += changedCounters(last.counters, next.counters);
  if (last.consumers != next.consumers)
    damage += (last.consumers_area | next.consumers_area).adjusted(-4, -4, 4, 4).toAlignedRect();
  backdrop.expect(damage, packets);
  return damage + packets;
}

}  // namespace hw::ui
