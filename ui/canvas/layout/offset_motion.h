// Lets each partition's offset axis glide to its next form, so that an eye can follow the records.
#pragma once

#include <map>

#include "core/base/types.h"
#include "core/explain/offset_axis.h"

namespace hw::ui::canvas {

class OffsetMotion {
 public:
  /// Returns the axis to draw now, on its way to `target`.
  const api::OffsetAxis& shown(TopicPartition partition, const api::OffsetAxis& target);
  /// Advances by `ms` of real time. Returns whether an axis has moved.
  bool advance(double ms);
  /// Every axis jumps to its target.
  void finish() { glides_.clear(); }

 private:
  struct Glide {
    api::OffsetAxis from;
    api::OffsetAxis target;
    api::OffsetAxis shown;
    /// It rises from 0 to 1.
    double progress = 1;
  };
  std::map<TopicPartition, Glide> glides_;
};

}  // namespace hw::ui::canvas
