// One picture, laid out: geometry of everything but cells, and the list of controls. Made anew when the snapshot or the view
// changes.
// GUI thread.
#pragma once

#include <memory>
#include <vector>

#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/canvas/layout/countdown.h"
#include "ui/canvas/layout/differences.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/side_layout.h"
#include "ui/canvas/layout/topic_controls.h"

namespace hw::ui::canvas {

/// A value the hand holds now and the cluster does not know yet.
struct Held {
  BrokerId broker{-1};
  Duration lag;
};

struct TopicHeading {
  int row = -1;
  QRectF rect;
  TopicControls settings;
  std::vector<TextBox> texts;
};

struct RowLabel {
  int row = -1;
  QRectF rect, glyph;
  RowTrouble trouble = RowTrouble::none;
  std::vector<TextBox> texts;
};

struct RecordsLayout;  // records_layout.h

struct Scene {
  std::shared_ptr<const api::Snapshot> snapshot;
  Layout layout;
  std::vector<HeaderLayout> headers;  // one a column
  QRectF add_broker;                  // empty: not shown
  ControllersLayout controllers;
  SideLayout sides;
  std::vector<TopicHeading> topics;   // those in sight
  std::vector<RowLabel> labels;       // those in sight
  std::vector<Countdown> countdowns;  // those in sight
  std::vector<Control> controls;      // in the order of Tab
  Compared compared;                  // what is marked as another on the other side
  std::vector<LegendEntry> legend;    // what the marks mean, at the foot
  std::shared_ptr<const RecordsLayout> records;  // of one partition, in the place of the table; then there are no headers, rows or columns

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
void showRecords(Scene& scene, const api::PartitionView& p, const Fonts& fonts);

RowLabel layoutRowLabel(const api::Snapshot& s, const Layout& layout, int row, const Fonts& fonts);
TopicHeading layoutTopicHeading(const api::Snapshot& s, const Layout& layout, int row, const Fonts& fonts);

}  // namespace hw::ui::canvas
