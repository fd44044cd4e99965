// Describes followers that lag and producers that wait. Neither has an event, so both are read from the snapshot. GUI thread.
#pragma once

#include <QStringList>

#include "core/api/snapshot.h"

namespace hw::ui {

struct Stall {
  /// It is empty if nothing is stalled.
  QString headline;
  /// The fault that holds it up. It is empty if none is known.
  QString cause;
  /// What it means for clients, with the most important sentence first.
  QStringList consequences;
  /// The broker that has the fault.
  BrokerId broker = kNoBroker;
};

/// The in-sync followers that hold up a high watermark, or else the producer that has waited longest.
Stall findStall(const api::Snapshot& snapshot);
/// Whether this follower is behind for longer than healthy replication takes.
bool isLagging(const api::ReplicaView& replica, const api::Snapshot& snapshot);
/// Counts the acknowledged records that exist on one broker, because its followers lag or are out of the ISR.
QString soleCopySentence(const api::Snapshot& snapshot);
/// Says what is slow or failing although every ISR is complete. "All replicas are in sync." if nothing is.
QString syncSentence(const api::Snapshot& snapshot);

}  // namespace hw::ui
