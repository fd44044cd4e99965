// One picture, laid out: geometry of everything but cells, and the list of controls. Made anew when the snapshot or the view
// changes.
// GUI thread.
#pragma once

#include <QLineF>
#include <memory>
#include <optional>
#include <vector>

#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/canvas/layout/countdown.h"
#include "ui/canvas/layout/differences.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/log_layout.h"
#include "ui/canvas/layout/row_label.h"
#include "ui/canvas/layout/side_layout.h"
#include "ui/canvas/layout/topic_controls.h"
#include "ui/canvas/layout/wires.h"

namespace hw::ui::canvas {

/// A value the hand holds now and the cluster does not know yet.
struct Held {
  BrokerId broker{-1};
  Duration lag;
};

struct TopicHeading {
  int row = -1;
  QRectF rect;
  bool above_brokers = false;
  TopicControls settings;
  std::vector<TextBox> texts;
};

struct RecordsLayout;  // records_layout.h

struct Scene {
  std::shared_ptr<const api::Snapshot> snapshot;
  Layout layout;
  std::vector<HeaderLayout> headers;  // one a column
  QRectF add_broker, add_topic;       // empty: not shown
  std::vector<TextBox> corner;        // The texts above the row labels.
  ControllersLayout controllers;
  SideLayout sides;
  std::vector<TopicHeading> topics;   // those in sight
  std::vector<RowLabel> labels;       // those in sight
  std::vector<OffsetScale> scales;    // The scale at rest of each row in `labels`.
  std::vector<Countdown> countdowns;  // those in sight
  std::vector<Wire> wires;            // Those of the rows in sight.
  std::vector<Control> controls;      // in the order of Tab
  Compared compared;                  // what is marked as another on the other side
  std::vector<LegendEntry> legend;    // what the marks mean, at the foot
  std::shared_ptr<const RecordsLayout> records;  // of one partition, in the place of the table; then there are no headers, rows or columns

  /// The scale at rest of a row of the matrix. It is null if the row is out of sight, or shows no logs.
  const OffsetScale* scaleOf(int row) const;
  /// The card of a producer or a consumer. It is empty if there is none.
  QRectF cardOf(NodeId client) const;
  /// The replica at a point of the matrix, or else the partition of that row. It needs no control, so it also works in the overview.
  Selection placeAt(QPointF point) const;
  const Control* find(const QString& id) const;
  /// The topmost control there, or null.
  const Control* at(QPointF point) const;
  /// The part of a control's rect that can be seen.
  QRectF visibleRect(const Control& control) const;
};

Scene makeScene(std::shared_ptr<const api::Snapshot> snapshot, const ViewState& view, const Fonts& fonts,
    const Selection& selection,
                const Held& held);

/// What is marked as another on the other side, with the legend that says so.
void setCompared(Scene& scene, Compared compared, const Fonts& fonts);

/// Puts the records of `p` where the table was.
void showRecords(Scene& scene, const api::PartitionView& p, const Fonts& fonts, const Held& held);

/// The scale to draw a row of the matrix with now, while its axis glides. It is empty if the row shows no logs.
OffsetScale shownScale(const Scene& scene, int row);
/// The axis of that scale. The row must show logs.
const api::OffsetAxis& shownAxis(const Scene& scene, int row);
/// The place of an offset in a replica's log, in either view, even before the replica has that record.
std::optional<QRectF> recordRect(const Scene& scene, const Fonts& fonts, TopicPartition partition, BrokerId broker, Offset offset);

TopicHeading layoutTopicHeading(const api::Snapshot& s, const Layout& layout, int row, const Fonts& fonts);

}  // namespace hw::ui::canvas
