// Two branches side by side, many branches, other settings and the way back, on the real core and in the real window.
#include "tests/ui/time/time_window.h"

#include <QDialogButtonBox>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QtTest/QtTest>

#include "tests/ui/window_program.h"
#include "ui/export/shot.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shell/main_window.h"
#include "ui/shell/top_bar.h"
#include "ui/timebar/difference_model.h"
#include "ui/timebar/side_by_side.h"
#include "ui/timebar/time_bar.h"
#include "tests/scripts.h"

namespace test_beside {

using namespace hw;
using namespace hw::ui;
using api::Snapshot;

class TestBeside : public QObject, private TimeWindow {
  Q_OBJECT
  SideBySide& sides() { return window_->sideBySide(); }
  ClusterCanvas& here() { return window_->canvas(); }
  ClusterCanvas& beside() { return *sides().other(); }
  void seek(Time when) {
    core_->seek(when);
    QVERIFY(becomes([when](const Snapshot& s) { return s.now == when && !s.time.seeking; }));
  }
  /// Broker 1 is killed here; on the other side it lives.
  void openTwo() {
    open();
    run("advance 4s");
    seek(Time{2000000});
    run("kill broker 1");
    run("advance 15s");
    core_->compare_with(BranchId{0});
    QVERIFY(becomes([](const Snapshot& s) { return s.beside && s.beside->now == s.now; }));
    settle();
    QVERIFY(sides().other() && beside().isVisible());
  }
  int rowOf(const std::string& key) {
    for (int i = 0; i < sides().differenceModel()->rowCount(); ++i)
      if (sides().differenceModel()->row(i).key == key) return i;
    return -1;
  }

 private slots:
  void init() { lightWindow(); }
  void cleanup() { closeAll(); }

  void aDrawingHoldsBothSidesAsLines() {
    openTwo();
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("two.svg"));
    QString error;
    QVERIFY2(saveShot(*window_, path, window_->size(), &error), qPrintable(error));
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QString text = QString::fromUtf8(file.readAll());
    for (const ClusterCanvas* canvas : {&here(), &beside()})
      QVERIFY(!text.contains(QStringLiteral("<image x=\"0\" y=\"0\" width=\"%1\"").arg(canvas->width())));
  }

  void aSideWithoutRoomPaintsWithoutWarnings() {
    QTest::failOnWarning(QRegularExpression("QPainter"));
    openTwo();
    action("view.plots")->trigger();
    window_->resize(1280, 560);
    action("panel.topics")->trigger();
    settle();
    QVERIFY(!window_->grab().isNull());
    // A button without room asks for its icon at this size.
    QVERIFY(signIcon(Sign::app, Tone::accent).pixmap(16, 0).isNull());
  }

  void whatDiffersIsListedAndAClickSelectsItOnBoth() {
    openTwo();
    QVERIFY2(sides().differenceLabel()->text().contains(QStringLiteral("leader of")), qPrintable(sides().differenceLabel()->text()));
    QVERIFY(sides().differenceList()->isVisible());
    QCOMPARE(sides().differenceModel()->row(0).key, std::string("broker/1"));
    // A partition that broker 1 led.
    int row = -1;
    for (int i = 0; i < sides().differenceModel()->rowCount() && row < 0; ++i)
      if (sides().differenceModel()->row(i).text.contains(QStringLiteral("leader: "))) row = i;
    QVERIFY(row > 0);
    const DifferenceRow wanted = sides().differenceModel()->row(row);
    QListView& list = *sides().differenceList();
    list.scrollTo(sides().differenceModel()->index(row, 0));
    QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, list.visualRect(sides().differenceModel()->index(row, 0)).center());
    QCOMPARE(here().selection(), wanted.here);
    QCOMPARE(beside().selection(), wanted.beside);
    QCOMPARE(window_->selection(), wanted.here);
    // By keyboard: the broker.
    list.setFocus();
    list.setCurrentIndex(sides().differenceModel()->index(0, 0));
    QTest::keyClick(&list, Qt::Key_Return);
    QCOMPARE(here().selection(), Selection::ofBroker(BrokerId{1}));
    QCOMPARE(beside().selection(), Selection::ofBroker(BrokerId{1}));
    // What the marks say is what the brokers are.
    QVERIFY2(here().controlName(QStringLiteral("broker/1")).contains(QStringLiteral("Broker 1: Killed in this run, Up in the other run")),
             qPrintable(here().controlName(QStringLiteral("broker/1"))));
    QVERIFY(beside().controlName(QStringLiteral("broker/1")).contains(QStringLiteral("Broker 1: Up in this run, Killed in the other run")));
  }

  void aCellSelectedOnOneSideIsSelectedOnTheOther() {
    openTwo();
    const auto click = [](ClusterCanvas& c, const QString& id) {
      const QRectF r = c.controlRect(id);
      QVERIFY2(!r.isEmpty(), qPrintable(id));
      QTest::mouseClick(&c, Qt::LeftButton, {}, r.center().toPoint());
    };
    click(here(), QStringLiteral("cell/test_repli-2/0"));
    QCOMPARE(here().selection().kind, Selection::Kind::replica);
    QCOMPARE(beside().selection(), here().selection());
    // The click opens the close-up on both sides.
    QCOMPARE(beside().recordsShown().partition.v, 2);
    click(here(), QStringLiteral("records/back"));
    click(beside(), QStringLiteral("cell/test_repli-1/2"));
    QCOMPARE(here().recordsShown().partition.v, 1);
    click(beside(), QStringLiteral("records/back"));
    QCOMPARE(beside().selection().partition.partition.v, 1);
    QCOMPARE(here().selection(), beside().selection());
    QCOMPARE(window_->selection(), beside().selection());
    // The other side is only looked at, and says so.
    QSignalSpy said(&sides(), &SideBySide::messageRequested);
    click(beside(), QStringLiteral("broker/2/power"));
    QCOMPARE(said.size(), 1);
    QCOMPARE(shown().brokers[2]->state, api::BrokerState::running);
    // Zoomed in step.
    here().setZoom(2);
    QCOMPARE(beside().zoom(), 2.0);
    beside().setZoom(1);
    QCOMPARE(here().zoom(), 1.0);
    core_->compare_with(BranchId{-1});
    QVERIFY(becomes([](const Snapshot& s) { return s.beside == nullptr; }));
    QTRY_VERIFY(!sides().differenceList()->isVisible());
    QVERIFY(!here().controlName(QStringLiteral("broker/1")).contains(QStringLiteral("other run")));
  }

  void oneActionShowsTheSameClicksWithAcksAll() {
    open();
    run("producer set orders acks=1");
    for (const char* line : {"advance 3s", "freeze replica test_repli-0 0", "freeze replica test_repli-0 1", "freeze replica test_repli-0 2", "advance 3s", "kill leader test_repli-0",
                             "advance 15s"})
      run(line);
    const auto with_all = tests::default_cluster_with("advance 3s\nkill leader test_repli-0\nadvance 18s");
    core_->play(with_all, "acks=all", with_all->end);
    QVERIFY(becomes([](const Snapshot& s) { return s.time.branches.size() == 2; }));
    core_->pause();
    core_->compare_with(BranchId{0});
    QVERIFY(becomes([](const Snapshot& s) { return s.beside != nullptr; }));
    QCOMPARE(shown().producers[0].acks, api::Acks::all);
    QCOMPARE(shown().beside->producers[0].acks, api::Acks::leader);
    QVERIFY(becomes([](const Snapshot& s) { return s.beside && s.beside->now == s.now; }));
    QTRY_VERIFY(sides().other() && beside().isVisible());
    const auto lost = [](const Snapshot& s) { return s.producers[0].ledger.acked_then_lost; };
    QCOMPARE(lost(shown()), std::int64_t{0});
    QVERIFY(lost(*shown().beside) > 0);
    QTRY_VERIFY2(sides().differenceLabel()->text().contains(QStringLiteral("lost records: 0 here")), qPrintable(sides().differenceLabel()->text()));
    const int row = rowOf("partition/test_repli-0");
    QVERIFY(row >= 0);
    QCOMPARE(sides().differenceModel()->row(row).tone, Tone::loss);
  }

  void twentyBranchesScrollAndTheShownOneStays() {
    open();
    run("advance 10s");
    const int usual = track().sizeHint().height();
    for (int i = 1; i < 20; ++i) {
      core_->switch_branch(BranchId{0});
      QVERIFY(becomes([](const Snapshot& s) { return s.time.branch == BranchId{0} && s.time.live; }));
      seek(Time{i * 400000});
      run("lag broker 1 5ms");
    }
    QVERIFY(becomes([](const Snapshot& s) { return s.time.branches.size() == 20 && s.time.branch == BranchId{19}; }));
    settle();
    QCOMPARE(static_cast<int>(track().lanes().shown().size()), Lanes::kUsual);
    QVERIFY(track().height() < usual + 6 * scaled(17) && track().height() >= usual);
    QVERIFY(track().laneY(BranchId{19}) > 0 && track().laneY(BranchId{0}) > 0);
    QCOMPARE(track().lanes().hidden(), 14);
    QVERIFY(track().laneY(BranchId{12}) == 0);
    // By keyboard to one that is out of sight, and on with it.
    track().setFocus();
    QCOMPARE(track().keyLane(), BranchId{19});
    for (int i = 0; i < 7; ++i) QTest::keyClick(&track(), Qt::Key_Up);
    QCOMPARE(track().keyLane(), BranchId{12});
    QVERIFY(track().laneY(BranchId{12}) > 0);
    QVERIFY(track().laneY(BranchId{19}) > 0 && track().laneY(BranchId{0}) > 0);
    QVERIFY2(track().accessibleDescription().contains(QStringLiteral("Broker 1's fetches are delayed")), qPrintable(track().accessibleDescription()));
    QSignalSpy menus(&track(), &TimeTrack::menuRequested);
    QContextMenuEvent menu(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(&track(), &menu);
    QCOMPARE(menus.size(), 1);
    QCOMPARE(menus[0][0].value<BranchId>(), BranchId{12});
    if (auto* popup = QApplication::activePopupWidget()) popup->close();
    QTest::keyClick(&track(), Qt::Key_Return);
    QVERIFY(becomes([](const Snapshot& s) { return s.time.branch == BranchId{12}; }));
    // By wheel, and by mouse on what came into sight.
    const QPointF at(track().width() / 2.0, track().laneY(BranchId{12}));
    const int before = track().lanes().first();
    for (int i = 0; i < 20; ++i) {
      QWheelEvent wheel(at, track().mapToGlobal(at), {}, {0, 120}, Qt::NoButton, Qt::ControlModifier, Qt::NoScrollPhase, false);
      QApplication::sendEvent(&track(), &wheel);
    }
    QVERIFY(track().lanes().first() < before);
    QCOMPARE(track().lanes().first(), 0);
    QVERIFY(track().laneY(BranchId{1}) > 0);
    // And by its bar, which goes along.
    auto* bar = track().findChild<QScrollBar*>();
    QVERIFY(bar->isVisible());
    QCOMPARE(bar->value(), 0);
    bar->setValue(bar->maximum());
    QCOMPARE(track().lanes().first(), 14);
    bar->setValue(0);
    QTest::mouseClick(&track(), Qt::LeftButton, {}, QPoint(static_cast<int>(track().xOf(Time{5000000})), static_cast<int>(track().laneY(BranchId{1}))));
    QVERIFY(becomes([](const Snapshot& s) { return s.time.branch == BranchId{1}; }));
  }

  // Each from the one before: the line back to the first branch does not scroll away while there is any room.
  void aLongLineOfBranches() {
    api::TimeView time;
    for (int i = 0; i < 20; ++i) {
      api::BranchView b;
      b.id = BranchId{i};
      b.parent = BranchId{i < 8 ? i - 1 : 0};
      time.branches.push_back(b);
    }
    time.branch = BranchId{7};
    Lanes lanes;
    lanes.apply(time);
    for (int i = 0; i < 8; ++i) QVERIFY(lanes.rowOf(BranchId{i}) >= 0);
    QCOMPARE(static_cast<int>(lanes.shown().size()), 8 + Lanes::kScrolling);
    lanes.scrollTo(1000);
    QVERIFY(lanes.rowOf(BranchId{19}) >= 0 && lanes.rowOf(BranchId{8}) < 0);
    for (int i = 0; i < 8; ++i) QVERIFY(lanes.rowOf(BranchId{i}) >= 0);
    for (int i = 0; i < 20; ++i) time.branches[static_cast<std::size_t>(i)].parent = BranchId{i - 1};
    time.branch = BranchId{19};
    lanes.apply(time);
    QCOMPARE(static_cast<int>(lanes.shown().size()), Lanes::kMost);
    QVERIFY(lanes.rowOf(BranchId{19}) >= 0 && lanes.rowOf(BranchId{10}) >= 0);
    lanes.reveal(BranchId{3});
    QVERIFY(lanes.rowOf(BranchId{3}) >= 0);
    // Few need no scrolling.
    time.branches.resize(6);
    time.branch = BranchId{5};
    lanes.apply(time);
    QCOMPARE(lanes.hidden(), 0);
    QCOMPARE(static_cast<int>(lanes.shown().size()), 6);
  }

  void backwardsAtAnySpeed_data() {
    QTest::addColumn<double>("speed");
    for (const double speed : {-0.1, -1.0, -10.0, -100.0, -1000.0}) QTest::addRow("%g", speed) << speed;
  }
  void backwardsAtAnySpeed() {
    QFETCH(double, speed);
    open();
    // Each frame replays a part of the recording, so it is only as long as the speed needs.
    const int seconds = speed < -10 ? 120 : 12;
    const Time end = Time{} + secs(seconds);
    run("advance " + std::to_string(seconds) + "s");
    QVERIFY(becomes([end](const Snapshot& s) { return s.now == end; }));
    // The slider's speed, then backwards; at last as far as the beginning.
    window_->topBar().speedSlider()->setValue(TopBar::speedToTick(-speed));
    QVERIFY(becomes([speed](const Snapshot& s) { return std::abs(s.speed + speed) < 1e-9; }));
    QTest::mouseClick(bar().reverseButton(), Qt::LeftButton);
    QVERIFY(becomes([speed](const Snapshot& s) { return std::abs(s.speed - speed) < 1e-9 || s.now == s.time.begin; }));
    QVERIFY(becomes([end](const Snapshot& s) { return s.now < end && !s.time.live; }));
    if (speed > -1000) {
      const Time from = shown().now;
      pass(400);
      const double moved = (from - shown().now).seconds() / 0.4;
      QVERIFY2(std::abs(moved / speed + 1) < 0.05, qPrintable(QString::number(moved)));
      // The slider changes the speed, not the way.
      window_->topBar().speedSlider()->setValue(TopBar::speedToTick(1000));
      QVERIFY(becomes([](const Snapshot& s) { return s.speed < -900 || s.now == s.time.begin; }));
    }
    QVERIFY(becomes([](const Snapshot& s) { return s.now == s.time.begin && s.paused && !s.time.seeking; }));
    QTRY_VERIFY2(bar().sentence()->text().contains(QStringLiteral("Start of the recording")), qPrintable(bar().sentence()->text()));
    QVERIFY(!bar().reverseButton()->isEnabled());
    // Play is forward.
    window_->bridge().togglePaused();
    QVERIFY(becomes([](const Snapshot& s) { return s.now > s.time.begin; }));
    QVERIFY(!bar().sentence()->text().contains(QStringLiteral("Start of the recording")));
  }
};

HW_WINDOW_SUITE("ui.beside", TestBeside)

}  // namespace test_beside

#include "test_beside.moc"
