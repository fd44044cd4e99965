// Shows the progress of saving or opening a session, and lets the user cancel it. GUI thread.
#pragma once

#include <QString>

#include "core/api/host.h"

class QWidget;

namespace hw::ui {

class HostBridge;

/// A dialog appears only if the command takes a noticeable time, and closes with its answer.
void showSessionProgress(HostBridge& bridge, api::CommandId id, const QString& label, QWidget& window);

}  // namespace hw::ui
