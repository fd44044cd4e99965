// Availability against loss: each combination of settings is a point, the best ones near the corner. GUI thread.
#pragma once

#include <QWidget>
#include <vector>

#include "ui/docks/point_labels.h"
#include "ui/models/compare_model.h"

namespace hw::ui {

class CompareChart : public QWidget {
  Q_OBJECT
 public:
  explicit CompareChart(QWidget* parent = nullptr);
  void show(const CompareModel& model);
  /// That row's point looks chosen; -1: none.
  void choose(int place);

  /// Combinations that came out the same are one point.
  struct Point {
    double no_writes_s = 0, lost = 0;
    std::vector<int> places;
    QString name;
    bool present = false;
    QString short_name;  // With the long names of settings abbreviated.
  };
  static std::vector<Point> pointsOf(const CompareModel& model);
  const std::vector<Point>& points() const { return points_; }
  struct Label {
    QString text;
    PointLabel place;
  };
  /// The label of each point. One without room has an empty rectangle, and the point's tooltip names it.
  std::vector<Label> labels() const;
  /// The titles and the numbers of the axes.
  std::vector<Label> axisLabels() const;
  QSize sizeHint() const override;

 signals:
  void chosen(int place);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  bool event(QEvent* event) override;

 private:
  QRectF plotArea() const;
  QPointF placeOf(const Point& point) const;
  const Point* at(QPointF where) const;

  std::vector<Point> points_;
  QSizeF ends_{1, 1};  // of the axes
  int chosen_ = -1;
};

}  // namespace hw::ui
