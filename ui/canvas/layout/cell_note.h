// What a cell says beyond the state of its replica: recent changes, and lag that has not yet cost it its place in the ISR. Pure.
#pragma once

#include <QStringList>
#include <optional>

#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {

struct CellNote {
  /// Whether offsets and epochs are shown while nothing is wrong.
  bool details = true;
  /// The follower is in the ISR, but a fault slows its fetches.
  bool lagging = false;
  /// Set in the cells of both the new leader and the old one.
  std::optional<LeaderChange> leader_change;
  std::optional<IsrChange> isr_change;
};

CellNote cellNoteOf(const api::Snapshot& snapshot, const ViewState& view, const api::PartitionView& partition,
                    const api::ReplicaView& replica);
/// The state of the replica in words, longest form first.
QStringList cellStateTexts(const api::ReplicaView& replica, const CellNote& note);

}  // namespace hw::ui::canvas
