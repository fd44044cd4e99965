// Which commands of a lesson's step run before the learner's first click.
#pragma once

#include <cstddef>

#include "core/scenario/play/lesson_file.h"

namespace hw::ui {

struct StepSetup {
  /// The commands from LessonStep::begin to this one only build the picture, so they run at once and without animation.
  std::size_t end = 0;
  /// An action, a wait or a pause follows before the step's question, its turn or its end.
  bool needs_click = false;
};

StepSetup setupOf(const api::LessonFile& file, const api::LessonStep& step);

}  // namespace hw::ui
