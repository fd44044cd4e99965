// The lanes and labels of the timeline, on the real core.
#include "tests/ui/time/time_window.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QtTest/QtTest>

#include "tests/ui/window_program.h"
#include "ui/language/language.h"
#include "ui/timebar/story_text.h"

namespace test_lanes {

using namespace hw;
using namespace hw::ui;

class TestLanes : public QObject, private TimeWindow {
  Q_OBJECT

  static Time second(int n) { return Time{} + secs(n); }

  void openAt(QSize size, QSettings* settings = nullptr, const char* cluster = "cluster brokers=3") {
    with_panels_ = false;
    startCore(tests::session({cluster, "topic create orders assignment=0:1:2,1:2:0", "consumer start billing group=g topic=orders",
                              "producer start p topic=orders acks=1 rate=4/s key=sequence"}),
              {.paused = true, .foresight = true});
    openWindow(size, settings);
    window_->canvas().setShowDetails(true);
    settle();
  }
  void killAndLag() {
    for (const char* line : {"advance 10s", "kill broker 0", "advance 15s", "lag broker 2 60s", "advance 12s"}) run(line);
  }
  const StoryRows& rows() { return track().story().rows(); }
  /// Each row's name and what it says of that time.
  QStringList rowsAt(int at) {
    QStringList all;
    for (const StoryRow& row : rows().rows()) all << row.name + ": " + StoryText::rowAt(rows(), row, second(at)).value(0);
    return all;
  }
  const StoryMarker* markerWith(const char* words, bool is_forecast = false) {
    for (const StoryMarker& marker : track().story().markers())
      if (marker.is_forecast == is_forecast && marker.words.contains(QLatin1String(words))) return &marker;
    return nullptr;
  }
  void clickNames() { QTest::mouseClick(&track(), Qt::LeftButton, {}, QPoint(20, 8)); }

 private slots:
  void init() {
    Language::instance().choose("en");
    lightWindow();
  }
  void cleanup() { closeAll(); }

  void eachBrokerHasALaneWithItsForecast() {
    openAt({1440, 900});
    clickNames();
    killAndLag();
    QCOMPARE(rowsAt(12),
             QStringList({"Broker 0: killed, not yet fenced", "Broker 1: running, leads 1 partition", "Broker 2: running"}));
    QCOMPARE(rowsAt(30), QStringList({"Broker 0: killed, fenced", "Broker 1: running, leads 2 partitions",
                                      "Broker 2: lagging on 2 partitions"}));
    QCOMPARE(rowsAt(70).last(), "Broker 2: out of 2 ISRs");
    QVERIFY2(track().accessibleDescription().contains("Broker 2: lagging on 2 partitions"),
             qPrintable(track().accessibleDescription()));
    const QString tip = track().tipAt({track().xOf(second(12)), track().story().rowRect(0).center().y()});
    QVERIFY2(tip.startsWith("Broker 0: killed, not yet fenced\nFrom 00:10.000 to "), qPrintable(tip));
    QVERIFY(markerWith("Broker 0 fenced") != nullptr);
    QVERIFY(markerWith("2 ISRs shrink", true) != nullptr);
    const StoryMarker* kill = markerWith("Broker 0 killed");
    QVERIFY(kill != nullptr && kill->time.startsWith("00:10"));
    QTest::mouseClick(&track(), Qt::LeftButton, {}, kill->rect.center().toPoint());
    QVERIFY(becomes([](const api::Snapshot& s) { return s.now == second(10); }));
    // An action in the past replaces the rest of the story.
    run("start broker 0");
    run("advance 25s");
    QVERIFY(markerWith("Broker 0 killed") != nullptr && markerWith("Lag of") == nullptr);
    QVERIFY(rowsAt(30).last().startsWith("Broker 2: running"));
  }

  void theLanesFollowTheViewAndTheSelection() {
    openAt({1440, 900});
    clickNames();
    killAndLag();
    const int height = bar().height();
    window_->canvas().showRecords({TopicIndex{0}, PartitionIndex{0}});
    settle();
    QCOMPARE(rows().title(), "orders-0");
    QCOMPARE(rowsAt(12), QStringList({"Broker 0: killed, still the leader", "Broker 1: in sync", "Broker 2: in sync"}));
    QCOMPARE(rowsAt(30), QStringList({"Broker 0: killed, fenced", "Broker 1: leader", "Broker 2: lagging, still in the ISR"}));
    window_->select(Selection::ofGroup("g"));
    settle();
    QCOMPARE(rowsAt(9), QStringList{QString::fromUtf8("Partitions 0–1: billing")});
    QCOMPARE(bar().height(), height);
  }

  void theyStartAsOneLaneAndTheChoiceIsKept() {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath("settings.ini"), QSettings::IniFormat);
    openAt({1280, 720}, &settings);
    killAndLag();
    QVERIFY(!track().isExpanded());
    QCOMPARE(rowsAt(5), QStringList{"3 brokers: all running"});
    QVERIFY2(rowsAt(30)[0].contains("Broker 2: lagging") && rowsAt(30)[0].contains("Broker 0: killed"), qPrintable(rowsAt(30)[0]));
    QVERIFY(markerWith("Broker 0 killed") != nullptr && markerWith("Lag of 60 s on broker 2") != nullptr);
    const int collapsed = bar().height();
    clickNames();
    settle();
    QVERIFY(rows().rows().size() == 3 && bar().height() > collapsed && action("time.lanes")->isChecked());
    openAt({1280, 720}, &settings);
    QVERIFY(track().isExpanded());
    action("time.lanes")->trigger();
    settle();
    QCOMPARE(bar().height(), collapsed);
    window_->resize(1440, 900);
    settle();
    QCOMPARE(rows().rows().size(), 1U);
  }

  void actionsOfOneMomentShareALabel() {
    openAt({1366, 768});
    for (const char* line : {"advance 20s", "kill broker 1", "kill broker 2", "advance 1s"}) run(line);
    QVERIFY(markerWith("Brokers 1, 2 killed") != nullptr);
  }

  void aSharedLabelNamesEachSubjectOnce() {
    openAt({1920, 1080});
    for (const char* line : {"advance 10s", "lag broker 1 5s", "lag broker 1 2s", "advance 20s", "kill broker 2", "start broker 2",
                             "kill broker 2", "kill broker 0", "advance 1s"})
      run(line);
    QVERIFY(markerWith("Lag of 2 s on broker 1") != nullptr);
    QVERIFY(markerWith("Brokers 2, 0 killed") != nullptr);
  }

  void aLossKeepsItsLabelAmongMinorActions() {
    openAt({1280, 720});
    for (const char* line : {"advance 10s", "lag broker 1 20s", "lag broker 2 20s", "advance 4s", "kill broker 0", "advance 10s"})
      run(line);
    for (int i = 0; i < 8; ++i) {
      run("set topic orders retention.ms=" + std::to_string(900000 + i));
      run("advance 1500ms");
    }
    QVERIFY(markerWith("records lost") != nullptr && markerWith("Broker 0 killed") != nullptr);
  }

  void thePlayheadCrossesNoText() {
    openAt({1366, 768});
    for (const char* line : {"advance 20s", "kill broker 1", "advance 2s"}) run(line);
    const QImage image = track().grab().toImage();
    const int x = qRound(track().xOf(shown().now));
    int passed = 0;
    for (const QRectF& text : track().story().laneTexts()) {
      if (x < text.left() || x > text.right()) continue;
      ++passed;
      QVERIFY(image.pixelColor(x, qRound(text.center().y())) != Theme::instance().color(Tone::accent));
    }
    QCOMPARE(passed, 1);
  }

  void aLargeClusterSaysHowManyBrokersAreLeftOut() {
    openAt({1440, 900}, nullptr, "cluster brokers=20");
    clickNames();
    run("advance 2s");
    run("kill broker 17");
    run("advance 1s");
    QCOMPARE(rowsAt(3), QStringList({"Broker 17: killed, not yet fenced", "19 more brokers: all running"}));
  }

  void labelsNeverOverlap() {
    openAt({1440, 900});
    for (int i = 0; i < 14; ++i) {
      run(QStringLiteral("%1 broker %2").arg(i % 2 == 0 ? "kill" : "start").arg(i / 2 % 3).toStdString());
      run(QStringLiteral("advance %1ms").arg(100 + i * i * 317 % 11000).toStdString());
    }
    for (const QSize size : {QSize(900, 600), QSize(1280, 720), QSize(1440, 900)}) {
      window_->resize(size);
      settle();
      std::vector<QRectF> labels;
      for (const StoryMarker& marker : track().story().markers()) {
        if (marker.rect.isEmpty()) continue;
        QVERIFY(QRectF(track().rect()).contains(marker.rect));
        QVERIFY(hasStem(marker.x, marker.rect) || !marker.time.isEmpty());
        for (const QRectF& other : labels) QVERIFY(!other.intersects(marker.rect));
        labels.push_back(marker.rect);
      }
      QVERIFY(labels.size() >= 2 && labels.size() < track().story().markers().size());
    }
  }

  void passingTimeRepaintsOnlyANarrowStrip() {
    struct Watcher : QObject {
      int widest = 0;
      bool eventFilter(QObject* /*object*/, QEvent* event) override {
        if (event->type() == QEvent::Paint) widest = std::max(widest, static_cast<QPaintEvent*>(event)->rect().width());
        return false;
      }
    } watcher;
    openAt({1440, 900});
    run("advance 16s");
    const int rendered = track().story().timesRendered();
    track().installEventFilter(&watcher);
    core_->resume();
    for (int frame = 0; frame < 24; ++frame) pass(500);
    QVERIFY(shown().now > second(27));
    QCOMPARE(track().story().timesRendered(), rendered);
    QVERIFY2(watcher.widest > 0 && watcher.widest < 40, qPrintable(QString::number(watcher.widest)));
  }
};

HW_WINDOW_SUITE("ui.lanes", TestLanes)

}  // namespace test_lanes

#include "test_lanes.moc"
