// Shows the result of preview-offsets in the confirmation of reset-offsets. GUI thread.
#pragma once

#include <QAbstractButton>
#include <QMessageBox>

#include "ui/bridge/host_bridge.h"

namespace hw::ui {

/// Call it before `box` is shown. `confirm` stays disabled until the preview has arrived, and also if the preview fails.
void addOffsetsPreview(QMessageBox& box, QAbstractButton& confirm, HostBridge& bridge, const cmd::ResetOffsets& reset);

}  // namespace hw::ui
