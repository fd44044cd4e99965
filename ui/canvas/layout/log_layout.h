// One replica's log as tiles on the close-up's axis.
#pragma once

#include <QRectF>
#include <QStringList>
#include <cstdint>
#include <vector>

#include "core/explain/log_landmarks.h"
#include "ui/canvas/layout/offset_axis.h"
#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

/// What all replicas of the partition are drawn against.
struct LogScale {
  api::LogLandmarks landmarks;
  OffsetAxis axis;
  double left = 0;
  double right = 0;

  double x(std::int64_t offset) const { return left + axis.x(offset); }
  QRectF lane(double top, double height) const { return {left, top, right - left, height}; }
  /// The place of the offsets from `first` up to `end`.
  QRectF rectOf(std::int64_t first, std::int64_t end, const QRectF& lane) const;
  /// The records from `first` up to `end`, each alone or many as one bar.
  std::vector<AxisSpan> spans(std::int64_t first, std::int64_t end) const;
};

/// One record, or a bar of several that are in the same state.
struct RecordBox {
  QRectF rect;
  std::int64_t offset = 0;
  std::int64_t count = 1;
  Term look = Term::committed;
  /// The position in RecordsView::records, or in LeftOutView::seen for a record that was left out. It is -1 if it is not there.
  int index = -1;
};

/// Returns a request with the replicas' landmarks and the groups' positions. The caller adds the widths.
AxisRequest axisRequestOf(const api::PartitionView& partition, const api::LogLandmarks& landmarks);

/// The width that a tile needs for the offsets up to `end`. Long offsets show only their last digits.
double numberedRecordWidth(std::int64_t end, FontRole font, const Fonts& fonts);

/// A tile has its offset, and those of `lines` that fit. If `is_typed`, the last line is what the user looks for, and comes first.
void addTile(Picture& picture, const RecordBox& box, const LogScale& scale, const QStringList& lines = {}, bool is_typed = false);

}  // namespace hw::ui::canvas
