// Lets the close-up's axis glide to its next form, so that an eye can follow the records.
#pragma once

#include "core/base/types.h"
#include "ui/canvas/layout/offset_axis.h"

namespace hw::ui::canvas {

class OffsetMotion {
 public:
  /// Returns the axis to draw now, on its way to `target`.
  const OffsetAxis& shown(TopicPartition partition, const OffsetAxis& target);
  /// Advances by `ms` of real time. Returns whether the axis has moved.
  bool advance(double ms);
  bool isGliding() const { return progress_ < 1; }
  /// The axis jumps to its target.
  void finish() { *this = {}; }

 private:
  TopicPartition partition_;
  OffsetAxis from_;
  OffsetAxis target_;
  OffsetAxis shown_;
  /// It rises from 0 to 1.
  double progress_ = 1;
};

}  // namespace hw::ui::canvas
