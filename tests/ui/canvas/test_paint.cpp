// Pictures: each level paints; the cache shows what a fresh picture shows; leaders and the dead look different.
#include <QBuffer>
#include <QImage>
#include <QPainter>
#include <QSvgGenerator>
#include <QtTest>

#include "alike.h"
#include "fake_snapshot.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/paint/assignment_motion.h"
#include "ui/canvas/paint/leader_motion.h"
#include "ui/canvas/paint/row_cache.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shared/style.h"
#include "ui/theme/theme.h"

namespace test_paint {

using namespace hw;
using namespace hw::ui;

namespace {

QImage picture(ClusterCanvas& c) {
  QImage image(c.size(), QImage::Format_RGB32);
  QPainter p(&image);
  c.paintScene(p, QRectF(QPointF(), c.size()));
  return image;
}

int colours(const QImage& image, const QRect& r) {
  QSet<QRgb> seen;
  for (int y = r.top(); y <= r.bottom(); y += 2)
    for (int x = r.left(); x <= r.right(); x += 2) seen.insert(image.pixel(x, y));
  return static_cast<int>(seen.size());
}

int count(const QImage& image, const QColor& c) {
  int n = 0;
  for (int y = 0; y < image.height(); ++y)
    for (int x = 0; x < image.width(); ++x) n += image.pixel(x, y) == c.rgb();
  return n;
}

}  // namespace

class TestPaint : public QObject {
  Q_OBJECT
 private slots:
  void initTestCase() { applyStyle(*qApp, {}); }  // of scroll bars too
  void init() { Theme::instance().setMode(ThemeMode::light); }
  void farLevelPaintsAMarkForEachReplica() {
    ClusterCanvas c;
    c.resize(1440, 900);
    c.apply(fake::big(100, 10000));
    const QImage image = picture(c);
    QVERIFY(count(image, Theme::instance().color(Tone::leader)) > 1500);
    QVERIFY(count(image, Theme::instance().color(Tone::out_of_sync)) > 5);
    QVERIFY(c.controlRect("cell/clicks-0/0").isEmpty());  // no control for each of 30,000 marks
  }
  void stoppedBrokerLooksStopped() {
    ClusterCanvas c;
    c.resize(1280, 720);
    c.apply(fake::article());
    const QRect header = c.controlRect("broker/2").toRect();
    const QImage calm = picture(c);
    c.apply(fake::broken());
    const QImage broken = picture(c);
    QVERIFY(calm.copy(header) != broken.copy(header));
    QVERIFY(colours(broken, header) > 3);
  }
  void cacheShowsWhatAFreshPictureShows() {
    auto s = fake::article();
    s->packets.clear();
    ClusterCanvas c;
    c.setReducedMotion(true);
    c.resize(1280, 720);
    c.apply(s);
    c.show();
    c.grab();
    for (int i = 0; i < 12; ++i) {
      s = fake::withOneMoreRecord(*s, 0, i % 6);
      c.apply(s);
      const QImage cached = c.grab().toImage().convertToFormat(QImage::Format_RGB32);
      QVERIFY(alike(cached, picture(c)));
    }
  }
  // Headers, cards and labels are kept too: whatever their look depends on must bring a new one.
  void keptPartsChangeWithWhatTheyShow() {
    ClusterCanvas c;
    c.setReducedMotion(true);
    c.resize(1280, 720);
    c.show();
    const auto still = [](std::shared_ptr<api::Snapshot> s) {
      s->packets.clear();
      return s;
    };
    const auto same = [&] { return alike(c.grab().toImage().convertToFormat(QImage::Format_RGB32), picture(c)); };
    for (const auto& s : {still(fake::article()), still(fake::broken()), still(fake::article())}) {
      c.apply(s);
      QVERIFY(same());
      for (const char* id : {"broker/1/power", "producer/orders/acks/1", "broker/0/lag"}) {
        QTest::mouseMove(&c, c.controlRect(QString::fromLatin1(id)).center().toPoint());
        QVERIFY2(same(), id);
      }
      c.select(Selection::ofBroker(BrokerId{1}));
      QVERIFY(same());
      c.select(Selection::ofPartition({TopicIndex{0}, PartitionIndex{1}}));
      QVERIFY(same());
      Theme::instance().setMode(ThemeMode::dark);
      QVERIFY(same());
      Theme::instance().setMode(ThemeMode::light);
      c.showRecords({TopicIndex{0}, PartitionIndex{1}});
      QVERIFY(same());
      c.select(Selection::ofReplica({TopicIndex{0}, PartitionIndex{1}}, BrokerId{0}));
      QVERIFY(same());
      c.showRecords({});
    }
  }
  // A directory fills without an event, so the frame must find out by itself that the header has changed.
  void aGaugeIsRepaintedAsItsDirectoryFills() {
    struct Recorder : ClusterCanvas {
      QRegion painted;
      void paintEvent(QPaintEvent* event) override {
        painted += event->region();
        ClusterCanvas::paintEvent(event);
      }
    } c;
    auto s = fake::incidents();
    s->packets.clear();
    c.resize(1280, 720);
    c.show();
    QVERIFY(QTest::qWaitForWindowExposed(&c));
    for (const std::int64_t used : {100 << 10, 500 << 10, 900 << 10, 1900 << 10}) {
      s = std::make_shared<api::Snapshot>(*s);
      const auto broker = std::make_shared<api::BrokerView>(*s->brokers[0]);
      broker->log_dirs[0].used_bytes = used;
      s->brokers[0] = broker;
      c.painted = {};
      c.apply(s);
      QTRY_VERIFY(c.painted.contains(c.controlRect("broker/0").center().toPoint()));
    }
    QVERIFY(alike(c.grab().toImage().convertToFormat(QImage::Format_RGB32), picture(c)));
  }
  void aChipTravelsToItsNewOwner() {
    using namespace hw::ui::canvas;
    const Fonts f(QGuiApplication::font());
    const Scene before = makeScene(fake::withOwners({2, 2, 2, 3, 3, 3}), {}, f, {}, {});
    const Scene after = makeScene(fake::withOwners({2, 2, 3, 3, 3, -1}), {}, f, {}, {});
    AssignmentMotion motion;
    const auto chip = [&](int partition) { return motion.chipRect(after, "g1", {TopicIndex{0}, PartitionIndex{partition}}, f); };
    motion.start(before, *after.snapshot, f, 0);
    QVERIFY(chip(0).isEmpty());
    QVERIFY(before.sides.consumers[0].rect.contains(chip(2).center()));
    QVERIFY(motion.advance(LeaderMotion::kTravelMs - 1));
    QVERIFY(after.sides.consumers[1].rect.contains(chip(2).center()));
    QVERIFY(after.sides.groups[0].indicators.chips.at(0).rect.contains(chip(5).center()));
    QVERIFY(motion.advance(LeaderMotion::kTravelMs) && !motion.advance(LeaderMotion::kTravelMs + 1));

    api::Snapshot rewound = *after.snapshot;
    rewound.now = Time{};
    motion.start(before, rewound, f, 0);
    QVERIFY(chip(2).isEmpty());
  }
  void chipsDoNotTravelWithReducedMotion() {
    for (const bool reduced : {false, true}) {
      ClusterCanvas c;
      c.setReducedMotion(reduced);
      c.resize(1280, 720);
      for (const auto& s : {fake::withOwners({2, 2, 2, 3, 3, 3}), fake::withOwners({2, 2, 3, 3, 3, 3})}) {
        s->packets.clear();
        c.apply(s);
      }
      // An exported picture has no chips in it.
      QCOMPARE(alike(c.grab().toImage().convertToFormat(QImage::Format_RGB32), picture(c)), reduced);
    }
  }
  void onlyChangedRowsArePaintedAgain() {
    using namespace hw::ui::canvas;
    auto s = fake::article();
    const Fonts f(QGuiApplication::font());
    ViewState view;
    view.size = QSizeF(1280, 720);
    RowCache cache;
    cache.update(f, makeScene(s, view, f, {}, {}), {}, 1);
    QVERIFY(cache.painted() >= 6);
    cache.update(f, makeScene(s, view, f, {}, {}), {}, 1);
    QCOMPARE(cache.painted(), 0);
    cache.update(f, makeScene(fake::withOneMoreRecord(*s, 0, 3), view, f, {}, {}), {}, 1);
    QCOMPARE(cache.painted(), 1);
  }
  void themesDiffer() {
    ClusterCanvas c;
    c.resize(1280, 720);
    c.apply(fake::broken());
    const QImage light = picture(c);
    Theme::instance().setMode(ThemeMode::dark);
    const QImage dark = picture(c);
    QVERIFY(qGray(light.pixel(2, 2)) > 200);
    QVERIFY(qGray(dark.pixel(2, 2)) < 60);
  }
  void svgHoldsTheTexts() {
    ClusterCanvas c;
    c.resize(1280, 720);
    c.apply(fake::everything());
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator svg;
    svg.setOutputDevice(&buffer);
    svg.setSize(c.size());
    svg.setViewBox(QRect(QPoint(), c.size()));
    {
      QPainter p(&svg);
      c.paintScene(p, QRectF(QPointF(), c.size()));
    }
    QVERIFY(bytes.contains("Broker 0"));
    QVERIFY(bytes.contains("divergent"));
    QVERIFY(bytes.contains("Leader"));
  }
  void emptyAndAbsurdPicturesPaint() {
    ClusterCanvas c;
    c.resize(1280, 720);
    picture(c);  // nothing applied yet
    c.apply(std::make_shared<api::Snapshot>());
    picture(c);
    auto s = fake::article();
    s->topics.clear();
    s->producers.clear();
    s->groups.clear();
    c.apply(s);
    picture(c);
    c.resize(200, 120);
    picture(c);
    for (double z : {0.5, 8.0}) {
      c.setZoom(z);
      c.apply(fake::everything());
      picture(c);
    }
    c.apply(fake::big(1, 3000));
    picture(c);
  }
};

HW_WINDOW_SUITE("ui.canvas.paint", TestPaint)

}  // namespace test_paint

#include "test_paint.moc"
