// Words a split between racks, and the progress of a rolling restart or a balancing. GUI thread.
#pragma once

#include <QStringList>

#include "core/explain/racks.h"

namespace hw::ui {

/// What is cut off.
QString splitSentence(const explain::Split& split);
/// Who has the controller quorum. It is empty if the split does not decide that.
QString quorumSentence(const explain::Split& split);
/// Which writes continue, and who still acts as a leader.
QStringList splitConsequences(const explain::Split& split);
/// It is empty if no operation is in progress.
QString operationSentence(const api::Snapshot& snapshot);

}  // namespace hw::ui
