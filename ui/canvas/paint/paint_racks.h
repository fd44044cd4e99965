// Paints the racks above the brokers.
#pragma once

#include "ui/canvas/layout/rack_band.h"
#include "ui/canvas/paint/piece_cache.h"

namespace hw::ui::canvas {

PieceLook lookOfRackBand(const RackBand& band);
void paintRackBand(QPainter& painter, const Fonts& fonts, const RackBand& band, const Control* hovered, const Control* pressed);

}  // namespace hw::ui::canvas
