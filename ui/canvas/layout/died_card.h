// The card that says what the failure of a broker would cost. Pure geometry.
#pragma once

#include "ui/canvas/layout/side_layout.h"

namespace hw::ui::canvas {

/// The card is at the bottom of `column`. It is about the broker under the pointer, or with the details about the selected
/// or the worst one. Its rect is empty if it is hidden.
DiedCard layoutDied(const api::Snapshot& snapshot, const ViewState& view, const Selection& selection, const QRectF& column,
                    const Fonts& fonts);

}  // namespace hw::ui::canvas
