// The labels in the chart of `compare --html`.
#include <QTest>
#include <random>

#include "tests/ui/window_program.h"
#include "ui/export/point_labels.h"

namespace test_point_labels {

using namespace hw::ui;

class TestPointLabels : public QObject {
  Q_OBJECT

 private slots:
  void labelsOfRandomPointsOverlapNothing() {
    const QRectF room(0, 0, 400, 200);
    for (unsigned seed = 0; seed < 200; ++seed) {
      std::mt19937 random(seed);
      const auto upTo = [&](unsigned limit) { return static_cast<double>(random() % limit); };
      std::vector<LabelledPoint> points(1 + random() % 12);
      for (LabelledPoint& point : points) point = {{upTo(5) * 100, upTo(201)}, 5, {40 + upTo(200), 18}};
      const std::vector<PointLabel> labels = placePointLabels(points, room);
      QVERIFY(std::any_of(labels.begin(), labels.end(), [](const PointLabel& label) { return !label.rect.isEmpty(); }));
      for (const PointLabel& one : labels) {
        QVERIFY(one.rect.isEmpty() || room.contains(one.rect));
        for (const PointLabel& other : labels) QVERIFY(&one == &other || !one.rect.intersects(other.rect));
        for (const LabelledPoint& point : points) QVERIFY(!one.rect.contains(point.centre));
      }
    }
  }
};

HW_WINDOW_SUITE("ui.point_labels", TestPointLabels)

}  // namespace test_point_labels

#include "test_point_labels.moc"
