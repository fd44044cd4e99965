#include "ui/canvas/paint/leader_motion.h"

#include <QEasingCurve>
#include <algorithm>
#include <cmath>
#include <numbers>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {
namespace {

constexpr double kBadgeInset = 6;

/// The place of the crown and the word "Leader" in a replica's cell. It is empty if the cell is out of view.
QRectF rolePlace(const Layout& layout, TopicPartition partition, BrokerId broker, const Fonts& fonts) {
  const int row = layout.rowOf(partition);
  const int column = layout.columnOf(broker);
  if (row < 0 || column < 0 || layout.level == Level::overview || !layout.rowRect(row).intersects(layout.rows_area)) return {};
  return cellFrame(layout.cellRect(row, column), layout.level, layout.view.details, fonts).role;
}

}  // namespace

void paintNewLeaderRing(QPainter& painter, const QRectF& cell) {
  const bool small = cell.height() < 14;
  paintBox(painter, grown(cell, small ? 1 : 2.5), small ? 2 : 9, QPen(toneColor(Tone::new_leader), small ? 1.5 : 3));
}

void paintNewLeaderRings(QPainter& painter, const Scene& scene) {
  const Layout& layout = scene.layout;
  if (!layout.view.changes || layout.view.changes->leaders.empty()) return;
  const auto [first, end] = layout.visibleRows();
  for (int row = first; row < end; ++row) {
    const api::PartitionView* partition = partitionOf(*scene.snapshot, layout.rows[static_cast<std::size_t>(row)]);
    if (!partition) continue;
    const auto change = layout.view.changes->leaders.find(partition->id);
    const int column = layout.columnOf(partition->leader);
    if (change != layout.view.changes->leaders.end() && change->second.to == partition->leader && column >= 0)
      paintNewLeaderRing(painter, layout.cellRect(row, column));
  }
}

void LeaderMotion::start(const explain::RecentChanges* before, const explain::RecentChanges& after, double now_ms) {
  now_ms_ = now_ms;
  for (auto [partition, change] : after.leaders) {
    if (before && before->leaders.contains(partition)) {
      const explain::LeaderChange& earlier = before->leaders.at(partition);
      if (earlier == change) continue;
      change.from = earlier.to;
    }
    if (change.from != kNoBroker && change.from != change.to) travels_[partition] = {change, now_ms};
  }
}

void LeaderMotion::startCopies(const api::Snapshot& before, const api::Snapshot& after, double now_ms) {
  if (before.cluster != after.cluster || before.time.branch != after.time.branch || after.now <= before.now) return;
  for (const auto& topic : after.topics) {
    const api::TopicView* earlier = findTopic(before, topic->index);
    for (std::size_t i = 0; earlier && earlier != topic.get() && i < std::min(earlier->partitions.size(), topic->partitions.size());
         ++i) {
      const api::PartitionView& partition = *topic->partitions[i];
      if (earlier->partitions[i].get() == &partition) continue;
      for (const api::ReplicaView& replica : partition.replicas) {
        const api::ReplicaView* was = findReplica(*earlier->partitions[i], replica.broker);
        if (replica.leo.v <= 0 || (was && (!was->adding || was->leo.v > 0))) continue;
        explain::LeaderChange route;
        route.from = earlier->partitions[i]->leader;
        route.to = replica.broker;
        copies_[{partition.id, replica.broker}] = {route, now_ms_ = now_ms};
      }
    }
  }
}

QRectF LeaderMotion::copyRect(const Scene& scene, TopicPartition partition, BrokerId broker) const {
  const Layout& layout = scene.layout;
  const auto copy = copies_.find({partition, broker});
  const int row = layout.rowOf(partition);
  if (copy == copies_.end() || !scene.scaleOf(row) || layout.columnOf(copy->second.change.from) < 0) return {};
  const QRectF from = layout.cellRect(row, layout.columnOf(copy->second.change.from));
  const double progress = QEasingCurve(QEasingCurve::InOutQuad).valueForProgress((now_ms_ - copy->second.began_ms) / kCopyMs);
  const double distance = layout.columnX(layout.columnOf(broker)) - layout.columnX(layout.columnOf(copy->second.change.from));
  return from.adjusted(from.width() * 0.3, from.height() * 0.42, -from.width() * 0.3, -3).translated(distance * progress, 0);
}

bool LeaderMotion::advance(double now_ms) {
  now_ms_ = now_ms;
  const bool any = !travels_.empty() || !copies_.empty();
  std::erase_if(copies_, [now_ms](const auto& entry) { return now_ms - entry.second.began_ms >= kCopyMs; });
  std::erase_if(travels_, [now_ms](const auto& entry) { return now_ms - entry.second.began_ms >= kTravelMs; });
  return any;
}

QRectF LeaderMotion::crownRect(const Locate& locate, TopicPartition partition, double size) const {
  const auto travel = travels_.find(partition);
  if (travel == travels_.end()) return {};
  const std::optional<QPointF> from = locate(partition, travel->second.change.from);
  const std::optional<QPointF> to = locate(partition, travel->second.change.to);
  if (!from || !to) return {};
  const double progress = QEasingCurve(QEasingCurve::InOutQuad).valueForProgress((now_ms_ - travel->second.began_ms) / kTravelMs);
  // The crown rises and grows on its way, so that the eye finds it.
  const double lift = std::sin(progress * std::numbers::pi);
  const QPointF center = *from + (*to - *from) * progress - QPointF(0, size * lift);
  const double side = size * (1.3 + 1.2 * lift);
  return {center.x() - side / 2, center.y() - side / 2, side, side};
}

QRectF LeaderMotion::crownRect(const Scene& scene, TopicPartition partition, const Fonts& fonts) const {
  const auto travel = travels_.find(partition);
  if (travel == travels_.end()) return {};
  const QRectF from = rolePlace(scene.layout, partition, travel->second.change.from, fonts);
  const QRectF to = rolePlace(scene.layout, partition, travel->second.change.to, fonts);
  if (from.isEmpty() || to.isEmpty()) return {};
  const double progress = QEasingCurve(QEasingCurve::InOutQuad).valueForProgress((now_ms_ - travel->second.began_ms) / kTravelMs);
  const double line = fonts.height(FontRole::body) + 6;
  const double width = fonts.height(FontRole::small) + 2 + fonts.width(FontRole::body_bold, CanvasText::tr("Leader"));
  const double lift = std::sin(progress * std::numbers::pi) * line / 2;
  return {std::lerp(from.left(), to.left(), progress) - kBadgeInset, to.center().y() - line / 2 - lift, width + 2 * kBadgeInset,
          line};
}

void LeaderMotion::paint(QPainter& painter, const Scene& scene, const Fonts& fonts) const {
  for (const auto& [replica, travel] : copies_) {
    const QRectF log = copyRect(scene, replica.first, replica.second);
    if (log.isEmpty()) continue;
    painter.setPen(QPen(toneColor(Tone::adding), 2));
    painter.setBrush(toneColor(Tone::committed));
    painter.drawRoundedRect(log, 4, 4);
    paintText(painter, fonts,
              {log, fonts.fit(FontRole::small_bold, CanvasText::tr("copy"), log.width()), FontRole::small_bold, Tone::text,
               Qt::AlignCenter});
  }
  for (const auto& [partition, travel] : travels_) {
    const QRectF badge = crownRect(scene, partition, fonts);
    const api::PartitionView* shown = findPartition(*scene.snapshot, partition);
    if (badge.isEmpty() || shown == nullptr || shown->leader != travel.change.to) continue;
    // The new leader's own crown and word are hidden until these arrive.
    painter.fillRect(rolePlace(scene.layout, partition, travel.change.to, fonts).adjusted(0, 1, 0, 0),
                     groundColor(CellGround::leader));
    paintPill(painter, badge, QPen(toneColor(Tone::new_leader), 2), toneColor(Tone::leader));
    std::vector<TextBox> texts;
    std::vector<Glyph> glyphs;
    layoutRole({{CanvasText::tr("Leader")}, Tone::text_on_accent, Icon::crown}, badge.adjusted(kBadgeInset, 0, 0, 0), fonts, texts,
               glyphs);
    paintGlyphs(painter, glyphs);
    paintTexts(painter, fonts, texts);
  }
}

void LeaderMotion::paint(QPainter& painter, const Locate& locate, double size) const {
  painter.setRenderHint(QPainter::Antialiasing);
  for (const auto& [partition, travel] : travels_) {
    const QRectF disc = crownRect(locate, partition, size);
    if (disc.isEmpty()) continue;
    painter.setPen(QPen(toneColor(Tone::new_leader), std::min(3.0, size / 5)));
    painter.setBrush(toneColor(Tone::leader));
    painter.drawEllipse(disc);
    const double inset = disc.width() * 0.22;
    drawIcon(painter, Icon::crown, disc.adjusted(inset, inset, -inset, -inset), toneColor(Tone::text_on_accent));
  }
}

}  // namespace hw::ui::canvas
