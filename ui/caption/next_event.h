// Says what the next expected event means for the partitions that it changes. GUI thread.
#pragma once

#include <QStringList>

#include "core/api/snapshot.h"

namespace hw::ui {

/// The sentences that follow "Next, in 18 s: broker 2 leaves the ISR.", with the most important one first. There may be none.
QStringList consequencesOfNextEvent(const api::Snapshot& snapshot);

}  // namespace hw::ui
