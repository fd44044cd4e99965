// The confirmation before a real cluster is changed. GUI thread.
#pragma once

#include <QWidget>

#include "ui/bridge/host_bridge.h"

namespace hw::ui {

/// Shows the equivalent command of Kafka's tools, and for reset-offsets a preview. Returns false if the user cancels.
bool confirmRealChange(QWidget& parent, HostBridge& bridge, const std::vector<Command>& line);

}  // namespace hw::ui
