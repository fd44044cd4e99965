// One partition, record by record: brokers are rows, a record stands under itself on every broker that has it. Pure geometry; what an
// election left out has a row of its own, at the offsets where it stood.
#pragma once

#include <QLineF>
#include <QStringList>
#include <vector>

#include "core/api/records.h"
#include "ui/canvas/layout/broker_buttons.h"
#include "ui/canvas/layout/icon_names.h"
#include "ui/canvas/layout/indicators.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/log_layout.h"
#include "ui/canvas/layout/records_shares.h"
#include "ui/canvas/layout/topic_controls.h"

namespace hw::ui::canvas {

struct Held;  // scene.h

/// The offset axis with its place, the same for all rows.
struct LogScale : OffsetScale {
  double left = 0, right = 0;
  double x(std::int64_t offset) const { return left + axis.x(offset); }
  QRectF lane(double top, double height) const { return {left, top, right - left, height}; }
};

struct RecordsRow {
  BrokerId broker;
  QRectF rect, glyph;
  BrokerButtons buttons;
  QRectF lag_slider;           // empty: no room, or the broker is down
  Duration lag;
  Icon icon = Icon::tick;
  Tone tone = Tone::in_sync;
  bool leader = false, new_leader = false, offline = false;
  std::vector<TextBox> texts;
  LogLayout log;
  std::vector<double> epochs;  // x where a leader epoch begins
  double own_hw_x = -1;        // Its own high watermark, where that is shown beside the leader's; else -1.
};

/// How far a group has read. An x of -1 is not known.
struct GroupTrack {
  ConsumerIndex consumer{-1};
  QString group;
  double group_offset_x = -1, position_x = -1;
  double unread_end_x = -1;    // The high watermark, if there are committed records after the position.
};

/// One group, or all that have no room for a row of their own.
struct RecordsGroupRow {
  QRectF rect;
  double track_y = 0;
  std::vector<GroupTrack> tracks;
  std::vector<TextBox> texts;
};

struct RecordsLayout {
  QRectF area, back, head;
  std::vector<QLineF> strikes;  // Through the brokers that have left the ISR.
  TopicControls settings;
  LogScale scale;
  QRectF committed, uncommitted;  // The bands above the logs.
  Tone uncommitted_tone = Tone::text_dim;
  QRectF hw_flag;
  QLineF hw_line;              // through all rows; null: the high watermark is unknown
  std::vector<TextBox> texts;  // of the head, the bands and the flag
  std::vector<SharesRow> shares;
  std::vector<RecordsRow> rows;
  std::vector<RecordsGroupRow> groups;
  Indicators progress;
  QRectF gone, gone_glyph;     // the row of what was left out
  bool loses = false;          // some of it is lost; else all of it is safe, or will be
  std::vector<TextBox> gone_texts;
  std::vector<RecordBox> gone_boxes;
  QRectF scroll_bar;           // for the whole log; empty while the window is at its end
  std::int64_t start = 0, end = 0;  // of all its logs, with what is gone
  api::RecordsWanted wanted;   // what the core is to tell

  const RecordsRow* row(BrokerId broker) const;
  /// The box there, of a row or of what is gone; null: none.
  const RecordBox* boxAt(QPointF at, BrokerId* broker = nullptr) const;
};

/// The partition that `view` shows record by record; null: the table is shown.
const api::PartitionView* closePartition(const api::Snapshot& s, const ViewState& view);

RecordsLayout layoutRecords(const api::Snapshot& s, const api::PartitionView& p, const ViewState& view, const QRectF& area, const Fonts& fonts,
                            const Held& held);

}  // namespace hw::ui::canvas
