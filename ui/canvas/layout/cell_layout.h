// One replica in the matrix: its role, and its records as marks. The close-up shares the role, and the map the whole cell.
#pragma once

#include <QRectF>
#include <set>
#include <vector>

#include "core/explain/log_landmarks.h"
#include "ui/canvas/layout/cell_note.h"
#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

/// A leader is a solid mark with a crown, and a coming leader its outline. Any other replica has words, or a sign if they do not
/// fit.
void addRole(Picture& picture, const api::PartitionView& partition, const api::ReplicaView& replica, const CellNote& note,
             const QRectF& room);

/// Returns the marks that are more than the few milliseconds of a healthy write.
std::set<Term> addCell(Picture& picture, const api::Snapshot& snapshot, const api::PartitionView& partition,
                       const api::ReplicaView& replica, const CellNote& note, const api::LogLandmarks& landmarks, QRectF cell);

/// A row of this height has only a sign for each replica.
bool isLowRow(double height, const Fonts& fonts);

/// A broker's place along an ISR.
struct IsrSlot {
  QRectF rect;
  BrokerId broker;
  bool is_member = false;
  Ground ground = Ground::plain;
  /// The link between two members passes behind a replica that is not one of them, and behind a broker with a fault.
  bool hides_link = false;
};

/// The colour of the partition's ISR. It is healthy only while records can be committed.
Tone isrFill(const api::PartitionView& partition);
/// One shape around each run of neighbouring members. In a row of the matrix, a link joins the runs.
void addIsr(Picture& picture, const api::PartitionView& partition, const std::vector<IsrSlot>& places, Qt::Orientation along);

}  // namespace hw::ui::canvas
