#include "ui/canvas/layout/offset_motion.h"

#include <algorithm>
#include <cstddef>

namespace hw::ui::canvas {

const api::OffsetAxis& OffsetMotion::shown(TopicPartition partition, const api::OffsetAxis& target) {
  // Scrolling through a large cluster would otherwise keep an entry for every partition.
  constexpr std::size_t kGlidesMax = 512;
  if (glides_.size() > kGlidesMax) finish();
  Glide& glide = glides_[partition];
  if (glide.target == target) return glide.shown;
  const bool can_be_followed = glide.target.width() == target.width() && glide.target.shares_records_with(target);
  glide.target = target;
  glide.progress = can_be_followed ? 0 : 1;
  glide.from = glide.shown;
  glide.shown = api::OffsetAxis::between(glide.from, target, glide.progress);
  return glide.shown;
}

bool OffsetMotion::advance(double ms) {
  constexpr double kGlideMs = 150;
  bool moved = false;
  for (auto& [partition, glide] : glides_) {
    if (glide.progress >= 1) continue;
    // Time goes back when the clock of an export replaces the wall clock.
    glide.progress = std::clamp(glide.progress + ms / kGlideMs, glide.progress, 1.0);
    // It starts fast, so that an axis whose target changes in every frame still keeps up.
    const double rest = 1 - glide.progress;
    glide.shown = api::OffsetAxis::between(glide.from, glide.target, 1 - rest * rest * rest);
    moved = true;
  }
  return moved;
}

}  // namespace hw::ui::canvas
