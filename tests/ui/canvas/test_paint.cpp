// Painting: a frame that is painted from its differences equals one that is painted whole, and the dead look different.
#include <QBuffer>
#include <QImage>
#include <QPainter>
#include <QScreen>
#include <QSvgGenerator>
#include <QtTest>
#include <random>

#include "alike.h"
#include "fake_snapshot.h"
#include "tests/seeds.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shared/style.h"
#include "ui/theme/theme.h"

namespace test_paint {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;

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

/// A canvas on the screen that knows how much of itself it has painted.
struct ShownCanvas : ClusterCanvas {
  explicit ShownCanvas(std::shared_ptr<const api::Snapshot> s) {
    setReducedMotion(true);
    resize(1280, 720);
    apply(std::move(s));
    show();
  }
  void paintEvent(QPaintEvent* event) override {
    parts += event->region() != rect();
    ClusterCanvas::paintEvent(event);
  }
  /// QWidget::grab() would paint everything again, so this reads what the frames have left on the screen.
  bool showsAWholePicture() {
    return alike(screen()->grabWindow(winId()).toImage().convertToFormat(QImage::Format_RGB32), picture(*this));
  }
  bool catchesUp() { return QTest::qWaitFor([this] { return showsAWholePicture(); }, tests::kPatienceMs); }
  int parts = 0;
};

std::shared_ptr<api::Snapshot> paused(std::shared_ptr<api::Snapshot> s) {
  s->paused = true;
  return s;
}

}  // namespace

class TestPaint : public QObject {
  Q_OBJECT
 private slots:
  // With library assertions, this fails if the painter reads the colour of an edge that the box does not have.
  void aBoxWithoutAnEdgePaintsNothingBesideItself() {
    const Fonts fonts{QFont()};
    Picture box(fonts);
    box.box(QRectF(10, 10, 10, 10), 0, Tone::lost);
    QImage image(30, 30, QImage::Format_RGB32);
    image.fill(Qt::white);
    QPainter painter(&image);
    paintShapes(painter, fonts, box.shapes, QRectF(20, 10, 10, 10));
    QCOMPARE(count(image, Qt::white), 900);
  }

  void initTestCase() { applyStyle(*qApp, {}); }  // of scroll bars too
  void init() { Theme::instance().setMode(ThemeMode::light); }
  void aHugeClusterPaintsWhatIsInSight() {
    ClusterCanvas c;
    c.resize(1440, 900);
    c.apply(fake::big(100, 10000));
    QVERIFY(count(picture(c), Theme::instance().color(Tone::healthy)) > 1500);
    QVERIFY(!c.controlRect("cell/clicks-0/0").isEmpty());
    QVERIFY(CanvasProbe::shapes(c).size() < 2000);  // not one for each of 30,000 replicas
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
  void aFrameFromItsDifferencesEqualsAWholeOne() {
    const std::vector states{paused(fake::article()), paused(fake::broken()), paused(fake::everything()), paused(fake::incidents()),
                             paused(fake::withOwners({2, 3, 2, 3, -1, 2}))};
    for (int seed = 0; seed < tests::seeds(2, 10); ++seed) {
      std::mt19937 random(static_cast<unsigned>(seed));
      const auto below = [&random](auto limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); };
      auto s = states.front();
      ShownCanvas c(s);
      for (int step = 0; step < 40; ++step) {
        const TopicPartition partition{TopicIndex{0}, PartitionIndex{below(6)}};
        const int change = below(12);
        if (change < 4)
          c.apply(s = fake::withOneMoreRecord(*s, 0, c.recordsShown().partition.v >= 0 ? c.recordsShown().partition.v : below(6)));
        else if (change < 6) c.apply(s = states[static_cast<std::size_t>(below(states.size()))]);
        else if (change == 6)
          c.select(below(2) == 0 ? Selection::ofBroker(BrokerId{below(3)}) : Selection::ofReplica(partition, BrokerId{0}));
        else if (change == 7) c.setShowDetails(!c.showDetails());
        else if (change == 8) c.showRecords(c.recordsShown() == TopicPartition{} ? partition : TopicPartition{});
        else if (change == 9) Theme::instance().setMode(Theme::instance().isDark() ? ThemeMode::light : ThemeMode::dark);
        else {
          const QPointF at = c.controlRect(c.controlIds().at(below(c.controlIds().size()))).center();
          QMouseEvent move(QEvent::MouseMove, at, c.mapToGlobal(at), Qt::NoButton, Qt::NoButton, {});
          QCoreApplication::sendEvent(&c, &move);
        }
        QVERIFY2(c.catchesUp(), qPrintable(QStringLiteral("seed %1, step %2, change %3").arg(seed).arg(step).arg(change)));
      }
      QVERIFY(c.parts > 5);
    }
  }
  // A directory fills without an event, so the frame must find out by itself that the header has changed.
  void aGaugeIsRepaintedAsItsDirectoryFills() {
    auto s = paused(fake::incidents());
    ShownCanvas c(s);
    QVERIFY(c.catchesUp());
    for (const std::int64_t used : {100 << 10, 500 << 10, 900 << 10, 1900 << 10}) {
      s = std::make_shared<api::Snapshot>(*s);
      const auto broker = std::make_shared<api::BrokerView>(*s->brokers[0]);
      broker->log_dirs[0].used_bytes = used;
      s->brokers[0] = broker;
      c.apply(s);
      QVERIFY(!c.showsAWholePicture());
      QVERIFY(c.catchesUp());
    }
    QVERIFY(c.parts >= 4);
  }
  void changedRectsMissesNoField() {
    const Shape first{.rect = QRectF(0, 0, 10, 10)}, middle{.rect = QRectF(100, 0, 10, 10)}, last{.rect = QRectF(200, 0, 10, 10)};
    const std::vector before{first, middle, last};
    QVERIFY(changedRects(before, before).empty());
    Shape changed = middle;
    // This line stops compiling when a shape gets another field.
    auto& [rect, kind, fill, edge, line, style, radius, fraction, opacity, font, icon, text, points, clip, subject] = changed;
    const auto isFound = [&](auto& field, const std::remove_reference_t<decltype(field)>& value) {
      changed = middle;
      field = value;
      return changedRects(before, {first, changed, last}) == std::vector{changed.bounds(), middle.bounds()};
    };
    QVERIFY(isFound(rect, QRectF(100, 1, 10, 10)) && isFound(kind, Shape::Kind::arc) && isFound(clip, QRectF(100, 0, 5, 5)));
    QVERIFY(isFound(fill, Tone::lost) && isFound(edge, Tone::lost) && isFound(line, 2) && isFound(style, Qt::DashLine));
    QVERIFY(isFound(radius, 3) && isFound(fraction, 0.5) && isFound(opacity, 0.5) && isFound(points, QPolygonF(middle.rect)));
    QVERIFY(isFound(font, FontRole::title) && isFound(icon, Icon::crown) && isFound(text, "a") && isFound(subject, {Term::lost}));
    QCOMPARE(changedRects(before, {first, last}), std::vector{middle.bounds()});
    QCOMPARE(changedRects({first, last}, before), std::vector{middle.bounds()});
    QCOMPARE(changedRects(before, {first, middle}), std::vector{last.bounds()});
    // Of two shapes that swap their order, another one is on top.
    QVERIFY(!changedRects(before, {middle, first, last}).empty());
  }
  void onlyChangedRowsArePaintedAgain() {
    const auto s = fake::article();
    const Fonts f(QGuiApplication::font());
    const ViewState view{.size = QSizeF(1280, 900), .details = true};
    const Scene before = makeScene(s, view, f);
    QVERIFY(changedRects(before.picture.shapes, makeScene(s, view, f).picture.shapes).empty());
    const std::vector<QRectF> changed =
        changedRects(before.picture.shapes, makeScene(fake::withOneMoreRecord(*s, 0, 3), view, f).picture.shapes);
    QVERIFY(!changed.empty());
    for (const QRectF& rect : changed) QCOMPARE(before.placeAt(rect.center()).partition.partition.v, 3);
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
