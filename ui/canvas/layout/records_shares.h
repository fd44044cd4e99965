// Share groups over the records of one partition: who holds what, and what is done. Pure geometry.
#pragma once

#include <vector>

#include "core/api/records.h"
#include "ui/canvas/layout/fonts.h"
#include "ui/canvas/layout/icon_names.h"

namespace hw::ui::canvas {

struct LogScale;

/// Neighbouring records of which the same is so.
struct SharedBox {
  QRectF rect;
  Icon icon = Icon::circle;
  Tone tone = Tone::text_dim;
  bool full = false;  // painted in its tone; else pale
  QRectF sign;        // of the icon; empty where there is no room
  TextBox text;       // no text where there is no room
};

/// One share group: a row of its own above the brokers.
struct SharesRow {
  int index = 0;      // in RecordsView::shares
  QRectF rect, lane;
  double start_x = -1;  // of its start offset; -1: out of sight
  std::vector<TextBox> texts;
  std::vector<SharedBox> boxes;
};

/// Below `y`. Where rows would take more than `room`, the last groups have none. `readable`: the high watermark.
std::vector<SharesRow> layoutShares(const api::RecordsView& seen, Offset readable, const LogScale& scale, const QRectF& area, double y, double room, const Fonts& fonts);

/// Its mark without words, for the legend.
SharedBox sharedSign(api::Shared state, const QRectF& rect);

/// "Share group work: start offset 4; 4 to 6 held by w1; 7 acknowledged": what a screen reader says of a row.
QString sharesSentence(const api::ShareGroupView& group);
/// What a share group says of one record: "group work: held by w1, delivery 2 of 5".
QString sharedLine(const api::ShareGroupView& group, Offset record);

}  // namespace hw::ui::canvas
