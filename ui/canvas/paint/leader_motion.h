// Marks new leaders, and moves a crown from each old leader to the new one, and a copy of the log to each new replica. GUI thread.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "ui/canvas/layout/scene.h"

class QPainter;

namespace hw::ui::canvas {

/// The ring that stays around a new leader until the next action.
void paintNewLeaderRing(QPainter& painter, const QRectF& cell);
void paintNewLeaderRings(QPainter& painter, const Scene& scene);

class LeaderMotion {
 public:
  /// How long a crown travels, in milliseconds of the wall clock.
  static constexpr double kTravelMs = 900;
  static constexpr double kCopyMs = 1800;

  /// Starts a crown for each change that `before` did not have. `before` may be null.
  void start(const explain::RecentChanges* before, const explain::RecentChanges& after, double now_ms);
  /// Starts a copy for each replica that a reassignment has added, and that got its first records between the two snapshots.
  void startCopies(const api::Snapshot& before, const api::Snapshot& after, double now_ms);
  /// Drops the crowns that have arrived. Returns whether the canvas must be painted again.
  bool advance(double now_ms);
  void paint(QPainter& painter, const Scene& scene, const Fonts& fonts) const;
  /// Returns the point at which a crown rests on a replica, or nothing if the view does not show that replica.
  using Locate = std::function<std::optional<QPointF>(TopicPartition, BrokerId)>;
  /// Paints the crowns on any view of the replicas. A crown at rest is a little larger than `size`.
  void paint(QPainter& painter, const Locate& locate, double size) const;
  /// Where the crown of this partition is. It is empty if none travels, or its row is out of view.
  QRectF crownRect(const Scene& scene, TopicPartition partition, const Fonts& fonts) const;
  /// Where the copy to this replica is. It is empty if none travels.
  QRectF copyRect(const Scene& scene, TopicPartition partition, BrokerId broker) const;

 private:
  struct Travel {
    explain::LeaderChange change;
    double began_ms = 0;
  };

  QRectF crownRect(const Locate& locate, TopicPartition partition, double size) const;

  std::map<TopicPartition, Travel> travels_;
  std::map<std::pair<TopicPartition, BrokerId>, Travel> copies_;
  double now_ms_ = 0;
};

}  // namespace hw::ui::canvas
