// The writes per second of one cell's run, with its actions, stalls and losses. GUI thread.
#pragma once

#include <QWidget>
#include <memory>
#include <vector>

#include "core/api/compare_grid.h"
#include "ui/timebar/story_labels.h"

namespace hw::ui {

class WritesChart : public QWidget {
  Q_OBJECT

 public:
  explicit WritesChart(QWidget* parent);
  /// Nothing is drawn for null, or for a cell without figures.
  void present(std::shared_ptr<const api::GridCell> cell);
  const TimeAxis& axis() const { return axis_; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void paintWrites(QPainter& painter, const QRectF& chart) const;
  void paintStallLabels(QPainter& painter, const QRectF& chart, const std::vector<QRectF>& taken) const;
  /// Returns the places of the labels.
  std::vector<QRectF> paintLosses(QPainter& painter, const QRectF& chart) const;
  void paintTimes(QPainter& painter, const QRectF& chart) const;
  void paintActions(QPainter& painter, const QRectF& chart) const;

  std::shared_ptr<const api::GridCell> cell_;
  TimeAxis axis_;
};

}  // namespace hw::ui
