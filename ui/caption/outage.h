// Words for the partitions that are offline, unreachable, under min ISR or under-replicated. GUI thread.
#pragma once

#include <QStringList>

#include "core/explain/situation.h"

namespace hw::ui {

/// The worst status that blocks writes, with its count. It tells the partitions that the chain made unavailable apart from the
/// others.
QString outageHeadline(const explain::Outage& outage);
QStringList outageExplanation(const explain::Situation& now, const api::Snapshot& snapshot);
/// If the chain did not cause the under-replication, it says which brokers did.
QString underReplicationSentence(const explain::Situation& now, const api::Snapshot& snapshot);

}  // namespace hw::ui
