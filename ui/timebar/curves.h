// What the plots over the time bar draw: which metrics there are, their values along the branch that is shown, and the same as a table. Pure; GUI thread.
#pragma once

#include <QCoreApplication>
#include <QPolygonF>
#include <QString>
#include <vector>

#include "core/api/metrics.h"
#include "core/api/snapshot.h"
#include "ui/theme/theme.h"

class QPainter;

namespace hw::ui {

/// One metric, under the name that Kafka gives it.
struct Curve {
  enum class Unit { number, per_second, duration };
  api::Metric metric;
  const char* name;
  Unit unit;
  Tone tone;
  bool at_first;  // shown until a person chooses others
  QString says;   // one sentence
};

class Curves {
  Q_DECLARE_TR_FUNCTIONS(Curves)
 public:
  /// In the order of Metric.
  static std::vector<Curve> all();
  /// In the curve's unit: partitions, records, times a second, milliseconds. Below 0: there is none.
  static double valueOf(const api::Sample& sample, const Curve& curve);
  static QString shown(double value, const Curve& curve);
};

/// The samples of the branch shown, from the run's beginning: those of the branches that it came from, and its own.
std::vector<api::Sample> samplesOf(const api::TimeView& time);
/// The newest at or before that moment; null: there is none.
const api::Sample* sampleAt(const std::vector<api::Sample>& samples, Time at);
/// Draws a curve in which each point holds until the next one, and fills it down to `base`.
void paintSteps(QPainter& painter, const QPolygonF& points, const QRectF& clip, double base, Tone tone);
/// A line for each, with a heading: seconds, then every metric by its name.
QString csvOf(const std::vector<api::Sample>& samples);

}  // namespace hw::ui
