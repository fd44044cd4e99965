#include "ui/canvas/paint/assignment_motion.h"

#include <QEasingCurve>
#include <algorithm>
#include <cmath>
#include <numbers>
#include <optional>

#include "ui/canvas/paint/leader_motion.h"
#include "ui/canvas/paint/paint.h"
#include "ui/shared/incident_words.h"

namespace hw::ui::canvas {
namespace {

std::optional<QPointF> chipCenter(const Indicators& indicators, TopicPartition partition) {
  for (const Chip& chip : indicators.chips)
    if (chip.partition == partition) return chip.rect.center();
  return std::nullopt;
}

/// Where the scene shows the partition with this owner. A stopped partition has a place only if its group's heading lists it.
std::optional<QPointF> restingPlace(const Scene& scene, const std::string& group, TopicPartition partition, ConsumerIndex owner) {
  if (owner.v < 0) {
    // A killed member's card lists its partitions until its session ends.
    for (const ConsumerCard& card : scene.sides.consumers) {
      const api::ConsumerView& member = scene.snapshot->consumers[static_cast<std::size_t>(card.index)];
      if (const auto center = chipCenter(card.indicators, partition); center && member.lingering && member.group == group)
        return center;
    }
    for (const GroupHeading& heading : scene.sides.groups)
      if (heading.id == QString::fromStdString(group)) return chipCenter(heading.indicators, partition);
    return std::nullopt;
  }
  for (const ConsumerCard& card : scene.sides.consumers) {
    if (scene.snapshot->consumers[static_cast<std::size_t>(card.index)].index != owner) continue;
    if (const auto center = chipCenter(card.indicators, partition)) return center;
    // The card lists its partitions in one line of text. Their chips spread along it, so that they do not hide each other.
    constexpr int kPlaces = 6;
    const double along = (partition.partition.v % kPlaces + 1.0) / (kPlaces + 1);
    return QPointF(card.rect.left() + along * card.rect.width(), card.dot.center().y() + 2 * card.dot.height());
  }
  return std::nullopt;
}

}  // namespace

void AssignmentMotion::start(const Scene& before, const api::Snapshot& after, const Fonts& fonts, double now_ms) {
  if (!before.snapshot) return;
  const api::Snapshot& earlier = *before.snapshot;
  // A jump to another moment or cluster is not a rebalance.
  if (earlier.cluster != after.cluster || earlier.time.branch != after.time.branch || after.now < earlier.now) return clear();
  now_ms_ = now_ms;
  for (const api::GroupView& group : after.groups) {
    const api::GroupView* old_group = findGroup(earlier, group.id);
    if (!old_group) continue;
    for (std::size_t i = 0; i < std::min(group.partitions.size(), old_group->partitions.size()); ++i) {
      const api::GroupPartitionView& was = old_group->partitions[i];
      const api::GroupPartitionView& is = group.partitions[i];
      if (was.owner == is.owner || was.partition != is.partition) continue;
      // A chip that is on its way turns towards the new owner.
      const QRectF moving = chipRect(before, group.id, is.partition, fonts);
      const auto from = moving.isEmpty() ? restingPlace(before, group.id, was.partition, was.owner) : moving.center();
      if (from) travels_[{group.id, is.partition}] = {*from, is.owner, now_ms};
    }
  }
}

bool AssignmentMotion::advance(double now_ms) {
  now_ms_ = now_ms;
  const bool any = !travels_.empty();
  std::erase_if(travels_, [now_ms](const auto& entry) { return now_ms - entry.second.began_ms >= LeaderMotion::kTravelMs; });
  return any;
}

QRectF AssignmentMotion::chipRect(const Scene& scene, const std::string& group, TopicPartition partition,
                                  const Fonts& fonts) const {
  const auto found = travels_.find({group, partition});
  if (found == travels_.end()) return {};
  const Travel& travel = found->second;
  const std::optional<QPointF> to = restingPlace(scene, group, partition, travel.to);
  if (!to) return {};
  const double elapsed = (now_ms_ - travel.began_ms) / LeaderMotion::kTravelMs;
  const double progress = QEasingCurve(QEasingCurve::InOutQuad).valueForProgress(elapsed);
  // The chip swings out of the column and grows on its way, so that the eye finds it.
  const double swing = std::sin(progress * std::numbers::pi);
  const double line = fonts.height(FontRole::small);
  const double width = std::max(line, fonts.width(FontRole::small_bold, QString::number(partition.partition.v)) + 6);
  QRectF chip(QPointF(), QSizeF(width + 2, line + 2) * (1 + 0.3 * swing));
  chip.moveCenter(travel.from + (*to - travel.from) * progress - QPointF(2 * line * swing, 0));
  return chip;
}

void AssignmentMotion::paint(QPainter& painter, const Scene& scene, const Fonts& fonts) const {
  for (const auto& [key, travel] : travels_) {
    const QRectF chip = chipRect(scene, key.first, key.second, fonts);
    const QRectF& visible = scene.sides.right_clip;
    if (chip.isEmpty() || chip.center().y() < visible.top() || chip.center().y() > visible.bottom()) continue;
    paintBox(painter, chip, 6, QPen(toneColor(Tone::panel), 1.5),
             toneColor(travel.to.v < 0 ? Tone::offline : Tone::packet_consume));
    paintText(painter, fonts, {chip, QString::number(key.second.partition.v), FontRole::small_bold, Tone::panel, Qt::AlignCenter});
  }
}

}  // namespace hw::ui::canvas
