// The close-up: one partition's records as tiles on one axis, with the acknowledgements above, and the consumers below.
#pragma once

#include <QRectF>
#include <cstdint>
#include <map>
#include <vector>

#include "core/api/records.h"
#include "ui/canvas/layout/log_layout.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

struct RecordsRow {
  BrokerId broker;
  bool leader = false;
  /// The row right of the broker's card, and the part of it that holds the tiles.
  QRectF rect;
  QRectF lane;
  /// The middle of the place of its next record.
  double next_x = 0;
  std::vector<RecordBox> boxes;
};

/// What the widget needs to know of a close-up, beyond its picture.
struct RecordsLayout {
  LogScale scale;
  /// The lines of the acknowledgements.
  QRectF acks;
  std::vector<RecordsRow> rows;
  /// The marks of the records that an election left out.
  std::vector<RecordBox> gone_boxes;
  /// Where each consumer reads on.
  std::map<ConsumerIndex, QPointF> readers;
  /// It is empty while the window is at the end of the log.
  QRectF scroll_bar;
  /// Of all the logs, with what is gone.
  std::int64_t start = 0, end = 0;
  /// What the core is to tell.
  api::RecordsWanted wanted;

  const RecordsRow* row(BrokerId broker) const;
  /// The box there, of a row or of what is gone; null: none.
  const RecordBox* boxAt(QPointF at, BrokerId* broker = nullptr) const;
};

void addCloseUp(Scene& scene, const api::PartitionView& partition);

}  // namespace hw::ui::canvas
