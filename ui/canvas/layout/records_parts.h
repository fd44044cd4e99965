// The parts of the records view below its head. records_layout.cpp divides the height among them.
#pragma once

#include <cstdint>

#include "ui/canvas/layout/records_layout.h"

namespace hw::ui::canvas {

/// The space between a row's frame and its content.
inline constexpr double kRecordsInset = 10;
inline constexpr double kRecordsRowGap = 6;

struct RecordsInput {
  const api::Snapshot& snapshot;
  const api::PartitionView& partition;
  /// It is null until the core has sent the partition's records.
  const api::RecordsView* records;
  const ViewState& view;
  const Fonts& fonts;
  const Held& held;
};

/// Fills `room` with one row for each replica.
void layoutReplicaRows(const RecordsInput& input, const QRectF& room, RecordsLayout& out);

/// Places the gauge of min ISR, of a copy, or of the selected consumer's lag at the bottom of `room`. Returns where the rows above
/// it end.
double layoutProgress(const RecordsInput& input, const QRectF& room, RecordsLayout& out);

/// Returns the height that the groups take, which is at most `most`.
double groupRowsHeight(const RecordsInput& input, const RecordsLayout& layout, double most);
void layoutGroupRows(const RecordsInput& input, const QRectF& room, RecordsLayout& out);

/// Returns the height that the records that an election left out take, which is at most `most`.
double goneRowHeight(const RecordsInput& input, const RecordsLayout& layout, double most);
void layoutGoneRow(const RecordsInput& input, const QRectF& room, RecordsLayout& out);

}  // namespace hw::ui::canvas
