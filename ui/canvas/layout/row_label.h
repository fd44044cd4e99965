// The label left of a row of the matrix: the partition, its replica list, and what is wrong with it. Pure geometry.
#pragma once

#include <vector>

#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/replica_list.h"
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
  std::vector<ReplicaChip> replicas;
  std::vector<TextBox> texts;
};

RowLabel layoutRowLabel(const api::Snapshot& snapshot, const Layout& layout, int row, const Fonts& fonts);
/// Returns the width that the labels need for their names and replica lists.
double rowLabelWidth(const api::Snapshot& snapshot, const Fonts& fonts);

}  // namespace hw::ui::canvas
