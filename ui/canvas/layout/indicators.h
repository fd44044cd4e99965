// Gauges and chips on broker headers and client cards. Their texts are among the texts of the header or card. Values.
#pragma once

#include <QRectF>
#include <vector>

#include "core/base/types.h"
#include "ui/theme/theme.h"

namespace hw::ui::canvas {

struct Gauge {
  QRectF rect;
  /// The filled part, from 0 to 1.
  double fraction = 0;
  Tone tone = Tone::text_dim;
  /// It is drawn as a dashed line.
  bool broken = false;
};

/// A rounded frame around a short text.
struct Chip {
  QRectF rect;
  Tone tone = Tone::text_dim;
  bool dashed = false;
  /// The partition that it stands for, if any.
  TopicPartition partition;
};

struct Indicators {
  std::vector<Gauge> gauges;
  std::vector<Chip> chips;
};

}  // namespace hw::ui::canvas
