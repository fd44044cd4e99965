// The outcomes of a what-if that are not a number of offline partitions or lost records. Any thread.
#pragma once

#include <QStringList>

#include "core/api/snapshot.h"

namespace hw::ui {

/// One short phrase for each, worst first. A loss is harmless only if this list is empty too.
QStringList otherFailures(const api::IfDiedNow& died);

}  // namespace hw::ui
