#include "ui/canvas/layout/leader_motion.h"

#include <QEasingCurve>
#include <algorithm>
#include <cmath>
#include <numbers>

#include "core/base/search.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/scene.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

void LeaderMotion::start(const explain::RecentChanges* before, const explain::RecentChanges& after, double now_ms) {
  now_ms_ = now_ms;
  for (auto [partition, change] : after.leaders) {
    if (before != nullptr && before->leaders.contains(partition)) {
      const explain::LeaderChange& earlier = before->leaders.at(partition);
      if (earlier == change) continue;
      change.from = earlier.to;
    }
    if (change.from != kNoBroker && change.from != change.to) travels_[partition] = {change, now_ms};
  }
  for (const explain::OwnerChange& change : after.owners)
    if (before == nullptr || !is_among(before->owners, change)) handovers_.emplace_back(change, Travel{{}, now_ms});
  for (const auto& [replica, change] : after.isr) {
    const bool is_known = before != nullptr && before->isr.contains(replica) && before->isr.at(replica) == change;
    if (change == explain::IsrChange::left && !is_known) releases_[replica] = {{}, now_ms};
  }
}

void LeaderMotion::startCopies(const api::Snapshot& before, const api::Snapshot& after, double now_ms) {
  if (before.cluster != after.cluster || before.time.branch != after.time.branch || after.now <= before.now) return;
  for (const auto& topic : after.topics) {
    const api::TopicView* earlier = findTopic(before, topic->index);
    if (earlier == nullptr || earlier == topic.get()) continue;
    for (std::size_t i = 0; i < std::min(earlier->partitions.size(), topic->partitions.size()); ++i) {
      const api::PartitionView& partition = *topic->partitions[i];
      if (earlier->partitions[i].get() == &partition) continue;
      for (const api::ReplicaView& replica : partition.replicas) {
        const api::ReplicaView* was = findReplica(*earlier->partitions[i], replica.broker);
        if (replica.leo.v <= 0 || (was != nullptr && (!was->adding || was->leo.v > 0))) continue;
        copies_[{partition.id, replica.broker}] = {{earlier->partitions[i]->leader, replica.broker}, now_ms};
        now_ms_ = now_ms;
      }
    }
  }
}

bool LeaderMotion::advance(double now_ms) {
  now_ms_ = now_ms;
  const bool any = !travels_.empty() || !releases_.empty() || !copies_.empty() || !handovers_.empty();
  const auto ended = [now_ms](double duration_ms) {
    return [=](const auto& entry) { return now_ms - entry.second.began_ms >= duration_ms; };
  };
  std::erase_if(copies_, ended(kCopyMs));
  std::erase_if(handovers_, ended(kCopyMs));
  std::erase_if(releases_, ended(kTravelMs));
  std::erase_if(travels_, ended(kTravelMs));
  return any;
}

double LeaderMotion::progressOf(const Travel& travel, double duration_ms) const {
  return QEasingCurve(QEasingCurve::InOutQuad).valueForProgress((now_ms_ - travel.began_ms) / duration_ms);
}

void LeaderMotion::addCrowns(Picture& picture, const Locate& locate, double size) const {
  for (const auto& [partition, travel] : travels_) {
    const QRectF from = locate(partition, travel.change.from);
    const QRectF to = locate(partition, travel.change.to);
    if (from.isEmpty() || to.isEmpty()) continue;
    const double progress = progressOf(travel, kTravelMs);
    QPointF target = to.center();
    for (Shape& shape : picture.shapes) {
      if (shape.subject != Subject{Term::new_leader, partition, travel.change.to} || shape.kind != Shape::Kind::icon) continue;
      target = shape.rect.center();
      shape.opacity = 0;
    }
    // The crown rises and grows on its way, so that the eye finds it.
    const double lift = std::sin(progress * std::numbers::pi);
    const double side = size * (1.3 + 1.2 * lift);
    const QRectF disc = centered(target + (from.center() - to.center()) * (1 - progress) - QPointF(0, size * lift), side, side);
    const Picture::Scope scope(picture, {Term::new_leader, partition});
    picture.pill(disc, Tone::healthy).edged(Tone::on_solid, std::min(2.0, size / 8));
    picture.icon(Icon::crown, shrunk(disc, side * 0.2), Tone::on_solid);
  }
}

void LeaderMotion::addHandovers(Picture& picture, const Scene& scene) const {
  const Layout& layout = scene.layout;
  for (const auto& [change, travel] : handovers_) {
    const int row = layout.rowOf(change.partition);
    const api::ConsumerView* owner = findConsumer(*scene.snapshot, change.to);
    if (row < 0 || owner == nullptr || owner->group != scene.group || !layout.rowRect(row).intersects(layout.rows_area)) continue;
    const QRectF from = scene.rectOf(Selection::ofConsumer(change.from));
    const QRectF cell = layout.cellRect(row, 0);
    const QPointF end(layout.consumers.center().x(), cell.center().y());
    // Each chip starts on the side of its row, so that those of one member do not cover each other.
    const QPointF source = from.isEmpty() ? QPointF(end.x(), layout.group.center().y()) : from.center();
    const QPointF start = source + (end - source) * 0.3;
    const double progress = progressOf(travel, kCopyMs);
    const Picture::Scope scope(picture, {Term::consumer, change.partition});
    picture.box(QRectF(QPointF(layout.gutter.left() - 4, cell.top()), QPointF(layout.consumers.right(), cell.bottom())), 13)
        .edged(Tone::healthy, 3)
        .opacity = 1 - progress * progress * progress;
    // It swings out of the column of the cards, so that the eye finds it.
    const QPointF at =
        start + (end - start) * progress - QPointF(std::sin(progress * std::numbers::pi) * layout.consumers.width(), 0);
    const QString name = partitionLabel(change.partition.partition);
    const QRectF chip =
        centered(at, picture.fonts().width(FontRole::caption, name) + 24, picture.fonts().height(FontRole::caption) + 6);
    picture.pill(chip, Tone::healthy).edged(Tone::on_solid, 2);
    picture.text({chip, name, FontRole::caption, Tone::on_solid, Qt::AlignHCenter});
  }
}

void LeaderMotion::addReleasesAndCopies(Picture& picture, const api::Snapshot& snapshot, const Locate& locate) const {
  for (const auto& [replica, travel] : releases_) {
    QRectF place = locate(replica.first, replica.second);
    const api::PartitionView* partition = place.isEmpty() ? nullptr : findPartition(snapshot, replica.first);
    if (partition == nullptr || std::ranges::count(partition->isr, replica.second) > 0) continue;
    // The outline draws back toward the leader.
    const double progress = progressOf(travel, kTravelMs);
    const QPointF away = locate(replica.first, partition->leader).center() - place.center();
    const QSizeF gone = place.size() * progress;
    if (std::abs(away.y()) > std::abs(away.x()))
      place.adjust(0, away.y() > 0 ? gone.height() : 0, 0, away.y() > 0 ? 0 : -gone.height());
    else
      place.adjust(away.x() > 0 ? gone.width() : 0, 0, away.x() > 0 ? 0 : -gone.width(), 0);
    const Picture::Scope scope(picture, {Term::out_of_sync, replica.first, replica.second});
    picture.box(place, 13).edged(Tone::waiting, 3).opacity = 1 - progress * progress;
  }
  for (const auto& [replica, travel] : copies_) {
    const QRectF from = locate(replica.first, travel.change.from);
    const QRectF to = locate(replica.first, replica.second);
    if (from.isEmpty() || to.isEmpty()) continue;
    const QString word = CanvasText::tr("copy");
    const QRectF log = centered(from.center() + (to.center() - from.center()) * progressOf(travel, kCopyMs),
                                picture.fonts().width(FontRole::body_bold, word) + 20, std::min(from.height(), 28.0));
    const Picture::Scope scope(picture, {Term::replicas, replica.first, replica.second});
    picture.hideTextsUnder(log);
    picture.box(log, 6, Tone::healthy).edged(Tone::on_solid, 1.5);
    picture.words({word}, {FontRole::body_bold}, Tone::on_solid, log, Qt::AlignHCenter);
  }
}

}  // namespace hw::ui::canvas
