// The fault notes and the log directory gauges at the bottom of a broker's header. Pure geometry.
#pragma once

#include "ui/canvas/layout/header_layout.h"

namespace hw::ui::canvas {

/// How much taller the headers must be. It is 0 while no broker has a note or a gauge.
double brokerNotesHeight(const api::Snapshot& snapshot, HeaderMode mode, const Fonts& fonts);
/// Adds the broker's notes and gauges to the bottom `height` pixels of its header.
void layoutBrokerNotes(HeaderLayout& header, const api::BrokerView& broker, double height, const Fonts& fonts);

}  // namespace hw::ui::canvas
