// Turns menu entries into the actions of a QMenu. The canvas and the map share this. GUI thread.
#pragma once

#include <functional>
#include <vector>

#include "ui/canvas/layout/menu.h"

class QMenu;

namespace hw::ui::canvas {

/// `send` gets all commands of the chosen entry in one call, so that Undo can take them back together.
void fillMenu(QMenu* menu, const std::vector<MenuEntry>& entries, const std::function<void(const std::vector<Command>&)>& send);

}  // namespace hw::ui::canvas
