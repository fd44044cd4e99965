// The card that says what the failure of the broker under the pointer would cost.
#pragma once

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// It covers the lower right corner of the rows.
void addDiedCard(Scene& scene);

}  // namespace hw::ui::canvas
