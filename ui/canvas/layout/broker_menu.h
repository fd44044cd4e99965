// Menu entries for a broker's faults, for racks, and for the set of brokers. Pure.
#pragma once

#include "ui/canvas/layout/menu.h"

namespace hw::ui::canvas {

/// One submenu for each row of the fault table, with the broker's current value checked.
std::vector<MenuEntry> brokerFaultMenus(const api::BrokerView& broker);
/// Fails the broker's log directory. It is a submenu if the broker has several.
MenuEntry failDiskMenu(const api::BrokerView& broker);
/// Adds a broker with the lowest free id above the others, in the rack that has the fewest brokers.
Command newBroker(const api::Snapshot& snapshot);

}  // namespace hw::ui::canvas
