// Words for followers that lag, producers that wait, and records on one broker only. GUI thread.
#pragma once

#include <QStringList>

#include "core/explain/stall.h"

namespace hw::ui {

/// These three are empty if nothing is stalled.
QString stallHeadline(const explain::Stall& stall, const api::Snapshot& snapshot);
QString faultSentence(const explain::Fault& fault, const api::Snapshot& snapshot);
/// What the stall means for clients, with the most important sentence first.
QStringList stallConsequences(const explain::Stall& stall, const api::Snapshot& snapshot);

QString soleCopySentence(const api::Snapshot& snapshot);
/// Says what is slow or failing although every ISR is complete. "All replicas are in sync." if nothing is.
QString syncSentence(const api::Snapshot& snapshot);

}  // namespace hw::ui
