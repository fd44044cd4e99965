// What a cell says beyond the state of its replica: recent changes, and lag that has not yet cost it its place in the ISR. Pure.
#pragma once

#include <QStringList>
#include <optional>

#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {

struct CellNote {
  /// Whether offsets and epochs are shown while nothing is wrong.
  bool details = true;
  /// Its status is api::ReplicaStatus::lagging.
  bool lagging = false;
  /// The high watermark waits for an ISR member that is offline or lagging, or for the ISR to reach min ISR.
  bool commits_wait = false;
  /// Its partition is offline.
  bool lacks_leader = false;
  /// Its broker waits for its previous session to end. It already replicates, so "Offline" would contradict the growing log.
  bool waits_to_register = false;
  /// Its broker is in a controlled shutdown.
  bool stops = false;
  /// The first of its records that no other broker has, unless a follower is about to fetch them. Otherwise it is -1.
  std::int64_t alone_from = -1;
  /// Set in the cells of both the new leader and the old one.
  std::optional<explain::LeaderChange> leader_change;
  std::optional<explain::IsrChange> isr_change;
};

CellNote cellNoteOf(const api::Snapshot& snapshot, const ViewState& view, const api::PartitionView& partition,
                    const api::ReplicaView& replica);
/// What a cell says without the details.
struct RoleWords {
  QString role;
  /// It is empty while all is well. A cell with room for one line shows it instead of the role.
  QString state;
};
RoleWords roleWordsOf(const api::ReplicaView& replica, const CellNote& note);
/// The state of the replica in words, longest form first. `with_lag` adds how far a follower is behind.
QStringList cellStateTexts(const api::ReplicaView& replica, const CellNote& note, bool with_lag = true);

}  // namespace hw::ui::canvas
