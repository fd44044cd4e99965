// Wires, the faults of links, and the controllers. GUI thread.
#pragma once

#include "ui/canvas/layout/routes.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/piece_cache.h"

namespace hw::ui::canvas {

void paintWires(QPainter& p, const Scene& s, Router& router);
/// Two scenes with the same value have the same wires in the same places.
std::uint64_t wiresKey(const Scene& s);
/// The faults of links, told by sign and text on the bus below the headers.
void paintFaults(QPainter& p, const Fonts& f, const Scene& s, Router& router);
void paintControllers(QPainter& p, const Fonts& f, const ControllersLayout& lane, const QRectF& strip, const Control* hovered, const Control* pressed);
PieceLook lookOfControllers(const ControllersLayout& lane);

}  // namespace hw::ui::canvas
