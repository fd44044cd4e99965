// The label left of a row of the matrix: the partition, its replicas and ISR, and what is wrong with it. Pure geometry.
#pragma once

#include <QLineF>
#include <vector>

#include "ui/canvas/layout/layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

struct RowLabel {
  int row = -1;
  QRectF rect;
  /// The sign of the trouble. It is empty if there is none.
  QRectF glyph;
  /// The button that opens the records view. It is empty in a low row.
  QRectF open_records;
  explain::PartitionStatus trouble = explain::PartitionStatus::none;
  std::vector<TextBox> texts;
  /// The lines through the brokers that have left the ISR.
  std::vector<QLineF> strikes;
};

RowLabel layoutRowLabel(const api::Snapshot& snapshot, const Layout& layout, int row, const Fonts& fonts);
/// Returns the widths that the labels need. `is_tight` leaves more room to the brokers.
LabelColumns labelColumnsOf(const api::Snapshot& snapshot, bool is_tight, const Fonts& fonts);

}  // namespace hw::ui::canvas
