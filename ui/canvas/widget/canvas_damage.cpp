// ClusterCanvas: which part of it a frame has to paint. In a steady cluster that is the packets, a few rows and the counters.
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"

namespace hw::ui {
namespace {

// Covers a packet with its direction arrow and its selection ring.
constexpr double kDecoratedPacketReach = 16;

/// A QRegion splits its rectangles at every top and bottom edge, and painting through it costs the square of their number.
/// Rectangles that share a few edges stay few.
QRect alignToBands(const QRect& rect) {
  constexpr int kBand = 16;
  return {QPoint(rect.left(), rect.top() & -kBand), QPoint(rect.right(), rect.bottom() | (kBand - 1))};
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
    return snapshot.future && std::any_of(snapshot.future->coming.begin(), snapshot.future->coming.end(), shown);
  };
  return before.cluster == after.cluster && before.events == after.events && before.now <= after.now &&
         before.paused == after.paused && before.time.branch == after.time.branch && before.caption == after.caption &&
         !counts_down(before) && !counts_down(after) && !after.source && after.controllers.empty() && !after.zookeeper &&
         before.topics.size() == after.topics.size() &&
         std::equal(before.brokers.begin(), before.brokers.end(), after.brokers.begin(), after.brokers.end(), same_broker);
}

template <class Card>
canvas::PieceLook lookOfCards(const std::vector<Card>& cards) {
  canvas::PieceLook look;
  for (const Card& card : cards) {
    look.add(card.rect);
    look.add(card.texts);
    look.add(card.indicators);
  }
  return look;
}

template <class Card>
QRectF areaOfCards(const std::vector<Card>& cards) {
  QRectF area;
  for (const Card& card : cards) area |= card.rect;
  return area;
}

}  // namespace

QRegion CanvasImpl::takeDamage(bool offsets_moved) {
  ensure();
  const canvas::Layout& layout = scene.layout;
  QRegion packets;
  for (const canvas::Track& track : traffic.tracks()) {
    const std::optional<QPointF> at = canvas::packetPlace(*router, track);
    const bool decorated = snapshot->paused || track.packet.held || selection.kind == Selection::Kind::packet;
    const double reach = decorated ? kDecoratedPacketReach : canvas::packetReach(track.packet) + 1;
    if (at) packets += alignToBands(QRectF(*at - QPointF(reach, reach), *at + QPointF(reach, reach)).toAlignedRect());
  }

  Painted next{
      snapshot,
      packets,
      canvas::linksKey(scene, links, selection),
      lookOfCards(scene.sides.producers).sum(),
      canvas::PieceLook(lookOfCards(scene.sides.consumers).sum(), lookOfCards(scene.sides.groups).sum(), scene.sides.died.texts)
          .sum(),
      layout.notes_h > 0 ? lookOfCards(scene.headers).sum() : 0,
      areaOfCards(scene.sides.producers),
      areaOfCards(scene.sides.consumers) | areaOfCards(scene.sides.groups) | scene.sides.died.rect,
      {}};
  const auto [first, end] = layout.visibleRows();
  const bool plain_view = !scene.records && !reduced_motion && !compared.all && layout.level != canvas::Level::far;
  for (int row = first; plain_view && row < end; ++row) {
    const api::PartitionView* partition = canvas::partitionOf(*snapshot, layout.rows[static_cast<std::size_t>(row)]);
    if (!partition) {
      next.rows.emplace_back();
      continue;
    }
    next.rows.emplace_back(partition->version, canvas::shownScale(scene, row).key());
  }
  const Painted last = std::exchange(painted, next);
  if (!plain_view || !last.snapshot || last.links != next.links || last.rows.size() != next.rows.size() ||
      !differOnlyInTraffic(*last.snapshot, *snapshot)) {
    backdrop.expect(q->rect(), {});
    return q->rect();
  }

  QRegion damage;
  for (std::size_t i = 0; i < next.rows.size() && (offsets_moved || last.snapshot != snapshot); ++i)
    if (last.rows[i] != next.rows[i]) damage += layout.rowRect(first + static_cast<int>(i)).toAlignedRect();
  if (last.log_dirs != next.log_dirs) damage += layout.headers.toAlignedRect();
  if (last.producers != next.producers)
    damage += (last.producers_area | next.producers_area).adjusted(-4, -4, 4, 4).toAlignedRect();
  if (last.consumers != next.consumers)
    damage += (last.consumers_area | next.consumers_area).adjusted(-4, -4, 4, 4).toAlignedRect();
  packets += last.packets;
  backdrop.expect(damage, packets);
  return damage + packets;
}

}  // namespace hw::ui
