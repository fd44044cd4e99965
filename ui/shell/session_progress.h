// Shows the progress of saving or opening a session, and lets the user cancel it. GUI thread.
#pragma once

#include <QString>

#include "core/api/host.h"

class QWidget;

namespace hw::ui {

class HostBridge;

/// A dialog appears only if the command takes a noticeable time, and closes with its answer.
void showSessionProgress(HostBridge& bridge, api::CommandId id, const QString& label, QWidget& window);

/// Whether the user cancelled the command, or replaced the run while it was pending.
bool isCancelled(const api::CommandResult& result);

}  // namespace hw::ui
