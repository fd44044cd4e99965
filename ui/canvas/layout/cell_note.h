// What a cell says beyond the state of its replica: recent changes, and lag that has not yet cost it its place in the ISR. Pure.
#pragma once

#include <QStringList>
#include <optional>

#include "ui/canvas/layout/layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

struct CellNote {
  /// Without it, the cell avoids that term.
  bool names_elr = true;
  bool has_few_keys = false;
  /// Whether offsets and epochs are shown while nothing is wrong.
  bool details = true;
  /// Its status is api::ReplicaStatus::lagging.
  bool lagging = false;
  /// Its partition is offline.
  bool lacks_leader = false;
  /// Its broker waits for its previous session to end. It already replicates, so "Offline" would contradict the growing log.
  bool waits_to_register = false;
  /// Its broker is in a controlled shutdown.
  bool stops = false;
  /// Its broker is paused, so it is silent but not dead.
  bool is_paused = false;
  /// Its divergent records that were acknowledged.
  std::int64_t lost = 0;
  /// The time until the forecast elects it, and with the details until it leaves the ISR.
  std::optional<Duration> leads_in, leaves_in;
  /// Set in the cells of both the new leader and the old one.
  std::optional<explain::LeaderChange> leader_change;
  std::optional<explain::IsrChange> isr_change;
};

CellNote cellNoteOf(const api::Snapshot& snapshot, const ViewState& view, const api::PartitionView& partition,
                    const api::ReplicaView& replica);
/// What a replica is to its partition, in the few words that both views have, longest form first.
QStringList roleTexts(const api::ReplicaView& replica, const CellNote& note);

/// The state of the replica in words, longest form first. `with_lag` adds how far a follower is behind.
QStringList cellStateTexts(const api::ReplicaView& replica, const CellNote& note, bool with_lag = true);

}  // namespace hw::ui::canvas
