// The place on the canvas that Snapshot::caption is about. The caption strip has the words. Pure geometry.
#pragma once

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

struct CaptionBox {
  QRectF place;  // empty: nothing is framed
  Tone tone = Tone::accent;
};

CaptionBox layoutCaption(const Scene& scene);

}  // namespace hw::ui::canvas
