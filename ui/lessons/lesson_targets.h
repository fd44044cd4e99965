// Finds what a step's `@show` names in a snapshot.
#pragma once

#include "core/api/snapshot.h"
#include "core/scenario/play/lesson_file.h"
#include "ui/shared/selection.h"

namespace hw::ui {

struct ShownTargets {
  /// Those that the snapshot has, in the step's order.
  std::vector<Selection> things;
  /// The partition to show record by record, or {-1,-1}.
  TopicPartition records;
};

ShownTargets targetsOf(const api::LessonStep& step, const api::Snapshot& snapshot);

}  // namespace hw::ui
