// Words for "Next": the next expected event, what it means, and a coming loss or recovery. GUI thread.
#pragma once

#include <QStringList>

#include "core/api/snapshot.h"

namespace hw::ui {

/// The same text in shorter and shorter forms. Each of them names a coming loss or recovery. It is empty if no event is expected.
QStringList nextEventForms(const api::Snapshot& snapshot);

}  // namespace hw::ui
