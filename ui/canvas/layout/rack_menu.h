// The menus of a rack and of the link between two racks. Pure.
#pragma once

#include "core/explain/racks.h"
#include "ui/canvas/layout/menu.h"

namespace hw::ui::canvas {

/// The entry has no children if the cluster does not have several racks.
MenuEntry rackMenu(const api::Snapshot& snapshot, const std::string& name);
std::vector<MenuEntry> rackLinkMenu(const api::Snapshot& snapshot, const explain::Racks& racks, const explain::RackLink& link);
/// Isolates the broker, or reconnects it.
MenuEntry isolationEntry(const api::Snapshot& snapshot, BrokerId broker);

}  // namespace hw::ui::canvas
