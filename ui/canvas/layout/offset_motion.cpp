#include "ui/canvas/layout/offset_motion.h"

#include <algorithm>
#include <utility>

namespace hw::ui::canvas {

const OffsetAxis& OffsetMotion::shown(TopicPartition partition, const OffsetAxis& target) {
  const bool is_same_log = std::exchange(partition_, partition) == partition;
  if (target_ == target) return shown_;
  progress_ = is_same_log && target_.width() == target.width() && target_.shares_records_with(target) ? 0 : 1;
  target_ = target;
  from_ = shown_;
  shown_ = OffsetAxis::between(from_, target, progress_);
  return shown_;
}

bool OffsetMotion::advance(double ms) {
  constexpr double kGlideMs = 150;
  if (progress_ >= 1) return false;
  // Time goes back when the clock of an export replaces the wall clock.
  progress_ = std::clamp(progress_ + ms / kGlideMs, progress_, 1.0);
  // It starts fast, so that an axis whose target changes in every frame still keeps up.
  const double rest = 1 - progress_;
  shown_ = OffsetAxis::between(from_, target_, 1 - rest * rest * rest);
  return true;
}

}  // namespace hw::ui::canvas
