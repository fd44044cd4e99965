// The parts of the close-up below its head. records_layout.cpp divides the canvas among them.
#pragma once

#include "ui/canvas/layout/records_layout.h"

namespace hw::ui::canvas {

struct CloseUp {
  Scene& scene;
  const api::PartitionView& partition;
  /// It is null until the core has sent the partition's records.
  const api::RecordsView* records;
  RecordsLayout& out;
  /// The right edge of the cards of brokers and consumers.
  double cards_right = 0;
};

/// What the core has told of a replica's records, or null.
const api::CloseReplica* closeReplicaOf(const CloseUp& close, BrokerId broker);

/// Fills `room` with one row for each replica.
void addReplicaRows(const CloseUp& close, const QRectF& room);

/// The banner, and what the producers were told of each record. It needs the rows.
void addAcknowledgements(const CloseUp& close, const QRectF& room);

/// The members of share groups, which have no position, side by side at the top of `room`. It takes their room.
void addShareMembers(const CloseUp& close, QRectF& room);

/// One line for each group, and one for the rest if they do not fit.
void addReaders(const CloseUp& close, const QRectF& room, int lines);

/// Draws the gauge of a copy, or of the selected consumer's lag, at the bottom of `room`, and takes its room.
void addProgress(const CloseUp& close, QRectF& room);

}  // namespace hw::ui::canvas
