// Words for what an action still waits for. Each is empty if it does not apply. GUI thread.
#pragma once

#include <QString>

#include "core/explain/waits.h"

namespace hw::ui {

QString pendingElectionSentence(const explain::Waits& waits, cmd::ElectionKind kind, Time now);
QString staleHighWatermarkSentence(const explain::Waits& waits);
QString isrDespiteLagSentence(const explain::Waits& waits);
QString twoFetchesSentence(const explain::Waits& waits, Duration lag_limit);
QString reassignmentWaitSentence(const explain::Waits& waits);
QString drainingSentence(const explain::Waits& waits);

}  // namespace hw::ui
