// Places the timeline's markers and their labels so that no two overlap. Pure geometry; GUI thread.
#pragma once

#include <QFont>
#include <QRectF>
#include <QString>
#include <vector>

#include "ui/timebar/story_rows.h"

namespace hw::ui {

/// Maps the visible stretch of time to x.
struct TimeAxis {
  Time first;
  Time last;
  double left = 0;
  double right = 1;

  double xOf(Time at) const;
  Time timeAt(double x) const;
  bool operator==(const TimeAxis&) const = default;
};

/// One or more notes at about the same x.
struct StoryMarker {
  double x = 0;
  /// The most important first.
  std::vector<const history::Note*> notes;
  bool is_forecast = false;
  /// It is empty if the label found no room.
  QRectF rect{};
  QString time{};
  QString words{};
};

/// The space between a label's sides and its text, and between its time and its words.
inline constexpr double kLabelPadding = 4;

/// Whether a side of the label is at its marker, so that a line joins them.
inline bool hasStem(double x, const QRectF& label) { return label.left() == x || label.right() == x; }
QFont labelFont(QFont font, const StoryMarker& marker);

/// Labels get `rows` rows in `area`. Failures and losses are placed first, and newer ones before older ones. The result is ordered
/// by x.
std::vector<StoryMarker> placeMarkers(const StoryRows& story, const TimeAxis& axis, const QRectF& area, int rows,
                                      const QFont& font);

}  // namespace hw::ui
