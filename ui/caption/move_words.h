// Words what a rebalance has moved.
#pragma once

#include <QString>

#include "core/explain/claim.h"

namespace hw::ui {

/// The claim is of the kind `moved_partitions`. Many moves are only counted.
QString movesSentence(const explain::claim::Moves& moves, const api::Snapshot& snapshot);

}  // namespace hw::ui
