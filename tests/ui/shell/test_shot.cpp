// Pictures of the whole window: right size, not empty, both themes; kept in HW_SHOT_DIR when that is set, to be looked at.
#include "tests/ui/hand_window.h"

#include <QApplication>
#include <QDir>
#include <QImage>
#include <QRegularExpression>
#include <QTemporaryDir>

#include "runs.h"
#include "tests/ui/window_program.h"
#include "ui/docks/events_panel.h"
#include "ui/export/shot.h"
#include "ui/models/event_model.h"

namespace test_shot {

using namespace hw;
using namespace hw::ui;

namespace {

/// How many different colours a coarse grid of points has: an empty or broken picture has next to none.
int coloursOf(const QImage& image) {
  QSet<QRgb> seen;
  for (int y = 0; y < image.height(); y += 7)
    for (int x = 0; x < image.width(); x += 7) seen.insert(image.pixel(x, y));
  return static_cast<int>(seen.size());
}

}  // namespace

class TestShot : public QObject, private HandWindow {
  Q_OBJECT
  QTemporaryDir dir_;
  QString folder() const {
    const QString wanted = qEnvironmentVariable("HW_SHOT_DIR");
    return wanted.isEmpty() ? dir_.path() : wanted;
  }
  void open(scenario::Session session, QSize size) {
    applyStyle(*qApp, {});
    start(std::move(session), {.paused = true}, size);
  }
  EventSeq newest(EventKind kind) {
    const auto& model = *qobject_cast<const EventModel*>(window_->events().proxy()->sourceModel());
    for (int i = model.rowCount(); i-- > 0;)
      if (model.event(i).kind == kind) return model.event(i).seq;
    return {};
  }

 private slots:
  void cleanup() { closeAll(); }

  void wholeWindow_data() {
    QTest::addColumn<QSize>("size");
    QTest::addColumn<bool>("dark");
    QTest::addColumn<QString>("look");
    for (const bool dark : {false, true})
      for (const QSize size : {QSize(1280, 720), QSize(1440, 900), QSize(2560, 1440)})
        for (const char* look : {"calm", "broker", "partition", "producer", "event"})
          QTest::addRow("%s-%s-%d", look, dark ? "dark" : "light", size.width()) << size << dark << QString::fromLatin1(look);
  }
  void wholeWindow() {
    QFETCH(QSize, size);
    QFETCH(bool, dark);
    QFETCH(QString, look);
    Theme::instance().setMode(dark ? ThemeMode::dark : ThemeMode::light);
    open(look == QLatin1String("calm") ? test::calm() : test::trouble(), size);
    MainWindow& window = *window_;
    if (look == QLatin1String("calm")) window.showFirstHint();
    if (look == QLatin1String("broker")) window.select(Selection::ofBroker(BrokerId{0}));
    if (look == QLatin1String("partition")) window.select(Selection::ofPartition({TopicIndex{0}, PartitionIndex{2}}));
    if (look == QLatin1String("producer")) window.select(Selection::ofProducer(shown().producers[0].index));
    if (look == QLatin1String("event")) emit window.events().eventPicked(newest(EventKind::records_lost));
    settle();
    const QString path = QDir(folder()).filePath(QString::fromLatin1(QTest::currentDataTag()) + QStringLiteral(".png"));
    QString error;
    QVERIFY2(saveShot(window, path, size, &error), qPrintable(error));
    const QImage image(path);
    QCOMPARE(image.size(), size);
    QVERIFY(coloursOf(image) > 20);
    const int lightness = image.pixelColor(image.width() / 2, 8).lightness();
    QVERIFY2(dark ? lightness < 100 : lightness > 200, "the theme is not the one asked for");
  }

  void vectorPicture() {
    Theme::instance().setMode(ThemeMode::light);
    open(test::trouble(), QSize(1280, 720));
    window_->events().reveal(newest(EventKind::broker_fenced));
    settle();
    const QString path = QDir(folder()).filePath(QStringLiteral("window.svg"));
    QString error;
    QVERIFY2(saveShot(*window_, path, QSize(1280, 720), &error), qPrintable(error));
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QString text = QString::fromUtf8(file.readAll());
    QVERIFY(text.contains(QLatin1String("<svg")));
    // Icons may be bitmaps. Anything as wide as half of the window would be the canvas.
    for (const QRegularExpressionMatch& image : QRegularExpression(QStringLiteral("<image [^>]*?width=\"(\\d+)")).globalMatch(text))
      QVERIFY2(image.captured(1).toInt() < 640, qPrintable(image.captured()));
    // Texts stay texts, of the bar and of the docks.
    for (const char* word : {"Highwater", "Events", "Failover", "Controller fenced broker 2", "Broker 0"})
      QVERIFY2(text.contains(QLatin1String(word)), word);
  }

  void refusesNonsense() {
    open(test::calm(), QSize(1280, 720));
    MainWindow& window = *window_;
    QString error;
    QVERIFY(!saveShot(window, dir_.filePath(QStringLiteral("a.bmp")), QSize(800, 600), &error));
    QVERIFY(error.contains(QLatin1String(".png")));
    QVERIFY(!saveShot(window, dir_.filePath(QStringLiteral("a.png")), QSize(10, 10), &error));
    QVERIFY(error.contains(QLatin1String("200x150")));
    QVERIFY(!saveShot(window, dir_.filePath(QStringLiteral("no/such/folder/a.png")), QSize(800, 600), &error));
    QVERIFY(error.contains(QLatin1String("cannot write the file")));
  }
};

HW_WINDOW_SUITE("shell.shot", TestShot)

}  // namespace test_shot

#include "test_shot.moc"
