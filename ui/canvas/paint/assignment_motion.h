// Moves a partition's chip from its old owner to its new one when a consumer group rebalances. GUI thread.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "ui/canvas/layout/scene.h"

class QPainter;

namespace hw::ui::canvas {

class AssignmentMotion {
 public:
  /// Starts a chip for each partition whose owner in `after` is not the one that `before` shows.
  void start(const Scene& before, const api::Snapshot& after, const Fonts& fonts, double now_ms);
  /// Drops the chips that have arrived. Returns whether the canvas must be painted again.
  bool advance(double now_ms);
  void clear() { travels_.clear(); }
  void paint(QPainter& painter, const Scene& scene, const Fonts& fonts) const;
  /// Where the chip is now. It is empty if the chip does not travel.
  QRectF chipRect(const Scene& scene, const std::string& group, TopicPartition partition, const Fonts& fonts) const;

 private:
  struct Travel {
    QPointF from;
    ConsumerIndex to;
    double began_ms = 0;
  };

  std::map<std::pair<std::string, TopicPartition>, Travel> travels_;
  double now_ms_ = 0;
};

}  // namespace hw::ui::canvas
