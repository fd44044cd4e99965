// The card that says what the failure of a broker would cost. Pure geometry.
#pragma once

#include "ui/canvas/layout/side_layout.h"

namespace hw::ui::canvas {

/// The card is at the bottom of `column`. It is about the selected broker, or else the worst one. Its rect is empty if it is
/// hidden.
DiedCard layoutDied(const api::Snapshot& snapshot, const Selection& selection, bool details, const QRectF& column,
                    const Fonts& fonts);

}  // namespace hw::ui::canvas
