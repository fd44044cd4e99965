// The Compare panel shows loss and outage without scrolling, and the labels of its chart overlap nothing.
#include "tests/ui/hand_window.h"

#include <QHeaderView>
#include <random>

#include "tests/ui/window_program.h"
#include "ui/docks/compare_panel.h"
#include "ui/language/language.h"

namespace test_compare_layout {

using namespace hw;
using namespace hw::ui;

class TestCompareLayout : public QObject, private HandWindow {
  Q_OBJECT

 private slots:
  void cleanup() { closeAll(); }

  void lossAndOutageAreInSightAndNoLabelsOverlap() {
    Language::instance().choose(QStringLiteral("en"));
    applyStyle(*qApp, {});
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true}, {1280, 720});
    ComparePanel& panel = window_->panels().compare();
    window_->panels().raise(panel);
    panel.accident()->setCurrentIndex(panel.accident()->findData(QStringLiteral(":/accidents/one-after-the-other.hw")));
    panel.run();
    QVERIFY(until([&] { return shown().compared && shown().compared->rows.size() == 9; }));
    const QTableView& table = *panel.table();
    for (const bool large : {false, true}) {
      window_->presenter().setLargeText(large);
      settle();
      settle();
      QStringList headings;
      for (int column = 0; column < CompareModel::kFirstDetail; ++column) {
        if (table.isColumnHidden(column)) continue;
        headings << table.model()->headerData(column, Qt::Horizontal).toString();
        QVERIFY2(table.columnViewportPosition(column) + table.columnWidth(column) <= table.viewport()->width(),
                 qPrintable(headings.last()));
      }
      QCOMPARE(headings.at(1), QStringLiteral("Acked but lost"));
      QCOMPARE(headings.last(), QStringLiteral("Outage (s)"));
      if (!large) QVERIFY(table.rowViewportPosition(8) + table.rowHeight(8) <= table.viewport()->height());

      std::vector<CompareChart::Label> labels = panel.chart()->labels();
      QVERIFY(labels.size() > 2);
      for (const CompareChart::Label& label : labels) QVERIFY2(large || !label.place.rect.isEmpty(), qPrintable(label.text));
      for (const CompareChart::Label& label : panel.chart()->axisLabels()) labels.push_back(label);
      for (const CompareChart::Label& one : labels) {
        QVERIFY2(one.place.rect.isEmpty() || QRectF(panel.chart()->rect()).contains(one.place.rect), qPrintable(one.text));
        for (const CompareChart::Label& other : labels)
          QVERIFY2(&one == &other || !one.place.rect.intersects(other.place.rect), qPrintable(one.text + " and " + other.text));
      }
    }
  }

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

HW_WINDOW_SUITE("ui.compare_layout", TestCompareLayout)

}  // namespace test_compare_layout

#include "test_compare_layout.moc"
