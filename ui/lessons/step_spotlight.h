// What the canvas must know of the step that a lesson or a demo is at.
#pragma once

#include <memory>

#include "ui/canvas/layout/spotlight.h"

namespace hw::ui {

class LessonPlayer;

std::shared_ptr<const canvas::Spotlight> spotlightOf(const LessonPlayer& player);

}  // namespace hw::ui
