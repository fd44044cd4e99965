// Menu entries that act on more than one broker, or on the set of brokers. Pure.
#pragma once

#include "ui/canvas/layout/menu.h"

namespace hw::ui::canvas {

/// A submenu that stops, kills or starts every broker of a rack.
MenuEntry rackMenu(const api::Snapshot& snapshot, const std::string& rack);
/// Adds a broker with the lowest free id above the others, in the rack that has the fewest brokers.
Command newBroker(const api::Snapshot& snapshot);

}  // namespace hw::ui::canvas
