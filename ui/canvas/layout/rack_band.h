// The racks above their brokers' columns, with their controllers and their buttons.
#pragma once

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// Whether the racks hold the controllers, which then have no strip of their own.
bool racksHoldControllers(const api::Snapshot& snapshot, const explain::Racks& racks);
void addRacks(Scene& scene);

QString rackControlName(const api::Snapshot& snapshot, const Control& control);
QString rackControlHelp(const Control& control);

}  // namespace hw::ui::canvas
