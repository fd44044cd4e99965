// What moves after an election or a reassignment: a crown to each new leader, an ISR that lets go, and a copy of the log.
// After a rebalance, each partition travels to its new owner.
// It is drawn over the present state, and never in the place of it.
#pragma once

#include <QRectF>
#include <functional>
#include <map>
#include <utility>

#include "core/api/snapshot.h"
#include "core/explain/recent_events.h"
#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

struct Scene;

class LeaderMotion {
 public:
  /// How long a crown travels, in milliseconds of the wall clock.
  static constexpr double kTravelMs = 900;
  static constexpr double kCopyMs = 1800;

  /// Starts a motion for each change that `before` did not have. `before` may be null.
  void start(const explain::RecentChanges* before, const explain::RecentChanges& after, double now_ms);
  /// Starts a copy for each replica that a reassignment has added, and that got its first records between the two snapshots.
  void startCopies(const api::Snapshot& before, const api::Snapshot& after, double now_ms);
  /// Drops the motions that have ended. Returns whether the picture has changed.
  bool advance(double now_ms);

  /// Returns the place of a replica, which is empty if the view does not show it.
  using Locate = std::function<QRectF(TopicPartition, BrokerId)>;
  /// A crown at rest is a little larger than `size`. It lands on the leader's mark if the picture has one.
  void addCrowns(Picture& picture, const Locate& locate, double size) const;
  void addReleasesAndCopies(Picture& picture, const api::Snapshot& snapshot, const Locate& locate) const;
  void addHandovers(Picture& picture, const Scene& scene) const;

 private:
  struct Travel {
    explain::LeaderChange change;
    double began_ms = 0;
  };
  using Replica = std::pair<TopicPartition, BrokerId>;
  double progressOf(const Travel& travel, double duration_ms) const;

  std::map<TopicPartition, Travel> travels_;
  std::map<Replica, Travel> releases_;
  std::map<Replica, Travel> copies_;
  std::vector<std::pair<explain::OwnerChange, Travel>> handovers_;
  double now_ms_ = 0;
};

}  // namespace hw::ui::canvas
