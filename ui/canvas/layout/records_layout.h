// One partition, record by record: brokers are rows, a record stands under itself on every broker that has it. Pure geometry; what an
// election left out has a row of its own, at the offsets where it stood.
#pragma once

#include <QStringList>
#include <cmath>
#include <vector>

#include "core/api/records.h"
#include "ui/canvas/layout/broker_buttons.h"
#include "ui/canvas/layout/icon_names.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/records_shares.h"

namespace hw::ui::canvas {

/// The offsets in sight, the same for all rows.
struct LogScale {
  double left = 0, right = 0;  // x of the part where logs stand
  double from = 0, slot = 0;   // first offset, and how wide one is
  double whole = 0;            // how wide one is at zoom 1, with its number
  double x(double offset) const { return left + (offset - from) * slot; }
  double end() const { return slot > 0 ? from + (right - left) / slot : from; }
  std::int64_t at(double x) const { return static_cast<std::int64_t>(std::floor(from + (x - left) / slot)); }
};

struct RecordBox {
  enum class Look : std::uint8_t { committed, uncommitted, alone, lost, again, compacted };
  QRectF rect;
  std::int64_t offset = 0;
  int index = -1;              // in RecordsView::records; of a record that is gone in LeftOutView::seen
  ProducerIndex producer{-1};
  Look look = Look::committed;
  QString number;              // empty: no room
  bool committed = false;      // also where only one broker has it
  QString key = {};            // empty: it has none, or no room
};

/// Records too small to be told apart, of one leader epoch.
struct RecordsBar {
  QRectF rect;
  int epoch = 0;
  bool alone = false;
};

struct RecordsRow {
  BrokerId broker;
  QRectF rect, lane;           // lane: where its boxes stand
  QRectF glyph;
  BrokerButtons buttons;
  Icon icon = Icon::tick;
  Tone tone = Tone::in_sync;
  bool leader = false, offline = false;
  std::vector<TextBox> texts;
  std::vector<RecordBox> boxes;
  std::vector<RecordsBar> bars;
  std::vector<double> epochs;  // x where a leader epoch begins
  double hw_x = -1;            // of its high watermark; -1: out of sight
  QRectF brace;                // under what only it has; empty: nothing
};

/// Where a consumer reads on, or what it has committed.
struct ReadingMark {
  ConsumerIndex consumer;
  double x = 0;
  int beyond = 0;              // -1, 1: it stands left or right of what is in sight
  bool committed = false;
  TextBox text;                // empty where there is no room
};

struct RecordsLayout {
  QRectF area, back, head;
  QRectF isr, readers;         // behind the ISR's words; the line of the consumers' marks
  Tone isr_tone = Tone::good;
  LogScale scale;
  std::vector<TextBox> texts;  // of the head
  std::vector<ReadingMark> marks;
  std::vector<SharesRow> shares;
  std::vector<RecordsRow> rows;
  QRectF gone, gone_glyph;     // the row of what was left out
  bool loses = false;          // some of it is lost; else all of it is safe, or will be
  std::vector<TextBox> gone_texts;
  std::vector<RecordBox> gone_boxes;
  QRectF scroll_bar;           // for the whole log; empty where all of it is in sight
  double max_scroll_y = 0;
  std::int64_t start = 0, end = 0;  // of all its logs, with what is gone
  api::RecordsWanted wanted;   // what the core is to tell

  const RecordsRow* row(BrokerId broker) const;
  /// The box there, of a row or of what is gone; null: none.
  const RecordBox* boxAt(QPointF at, BrokerId* broker = nullptr) const;
};

/// The partition that `view` shows record by record; null: the table is shown.
const api::PartitionView* closePartition(const api::Snapshot& s, const ViewState& view);

RecordsLayout layoutRecords(const api::Snapshot& s, const api::PartitionView& p, const ViewState& view, const QRectF& area, const Fonts& fonts);

}  // namespace hw::ui::canvas
