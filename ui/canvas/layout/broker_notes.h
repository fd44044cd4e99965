// The fault notes and the log directory gauges at the bottom of a broker's header.
#pragma once

#include "core/api/snapshot.h"
#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

/// How much taller the headers must be. It is 0 while no broker has a note or a gauge.
double brokerNotesHeight(const api::Snapshot& snapshot, const Fonts& fonts);

void addBrokerNotes(Picture& picture, const api::BrokerView& broker, QRectF room);

}  // namespace hw::ui::canvas
