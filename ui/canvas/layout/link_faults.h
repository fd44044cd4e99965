// The links that have a fault or a delay, on one line below the brokers' headers. A healthy link is not drawn.
#pragma once

#include <QString>

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// "20 ms + jitter 5 ms", "Cut" or "no delay".
QString linkFaultText(const api::LinkFaults& faults);
bool hasLinkFaults(const explain::Racks& racks);
void addLinkFaults(Scene& scene);

}  // namespace hw::ui::canvas
