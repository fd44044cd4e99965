// The window as it opens, and how it shows leader changes, lag and failures.
#include "tests/ui/hand_window.h"

#include <QFileDialog>
#include <QFontDatabase>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QSettings>
#include <QSpinBox>
#include <QTableView>
#include <QToolButton>

#include "painted_texts.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/dialogs/dialogs.h"
#include "ui/docks/describe_panel.h"
#include "ui/docks/dock.h"
#include "ui/docks/events_panel.h"
#include "ui/docks/records_panel.h"
#include "ui/export/export_dialog.h"
#include "ui/language/language.h"
#include "ui/map/cluster_map.h"
#include "ui/map/map_picture.h"
#include "ui/shell/views.h"
#include "ui/timebar/time_bar.h"
#include "ui/timebar/track.h"

namespace test_first_screen {

using namespace hw;
using namespace hw::ui;

class TestFirstScreen : public QObject, private HandWindow {
  Q_OBJECT

  ClusterCanvas& canvas() { return window_->canvas(); }
  QString headline() { return window_->captionStrip().headline()->text(); }
  QString explanation() { return window_->captionStrip().explanation()->text(); }

  void open(QSize size = {1440, 900}, scenario::Session session = scenario::Session::article()) {
    with_panels_ = false;
    start(std::move(session), {.paused = true, .what_if = true, .foresight = true}, size);
    run("advance 3s");
  }

  void click(const QString& id) {
    const QRectF rect = canvas().controlRect(id);
    QVERIFY2(!rect.isEmpty(), qPrintable(id));
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, rect.center().toPoint());
    settle();
  }

  /// The texts that are painted inside a control of the canvas.
  QStringList textsIn(const QString& id) {
    const QRectF rect = canvas().controlRect(id).translated(canvas().mapTo(window_.get(), QPoint()));
    QStringList texts;
    for (const PaintedText& painted : paintedTexts(*window_))
      if (rect.contains(painted.rect.center())) texts << painted.text;
    return texts;
  }

  void expectText(const QString& id, const QString& part) {
    const QString all = textsIn(id).join(" | ");
    QVERIFY2(all.contains(part), qPrintable(id + ": " + all));
  }

  /// The number of records that the marks of this term stand for, in one cell or anywhere.
  std::int64_t recordsMarked(canvas::Term term, const QString& cell = {}) {
    const QRectF rect = cell.isEmpty() ? QRectF(canvas().rect()) : canvas().controlRect(cell);
    std::int64_t count = 0;
    for (const canvas::Shape& shape : CanvasProbe::scene(canvas()).picture.shapes)
      if (shape.subject.term == term && shape.kind == canvas::Shape::Kind::box && rect.contains(shape.rect.center()))
        count += shape.subject.count;
    return count;
  }

  bool isInsideIsr(const QString& cell) {
    const QPointF center = canvas().controlRect(cell).center();
    return std::ranges::any_of(CanvasProbe::scene(canvas()).picture.shapes, [center](const canvas::Shape& shape) {
      return shape.subject.term == canvas::Term::isr && shape.subject.count > 0 && shape.rect.contains(center);
    });
  }

  /// The broker from which the crown of a partition of the first topic came.
  int formerLeaderOf(std::size_t partition) {
    const auto& leaders = canvas().recentChanges()->leaders;
    const auto change = leaders.find(shown().topics[0]->partitions[partition]->id);
    return change == leaders.end() ? -2 : change->second.from.v;
  }

  static QAction* entryOf(QMenu& menu, const QString& text) {
    for (QAction* entry : menu.findChildren<QAction*>())
      if (entry->text().startsWith(text)) return entry;
    return nullptr;
  }

  /// Runs a menu entry that asks for a file, and types `name` into its dialog.
  void saveAs(const char* id, const QString& name) {
    QTimer typist;
    connect(&typist, &QTimer::timeout, this, [&name] {
      auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
      if (!dialog) return;
      dialog->findChild<QLineEdit*>("fileNameEdit")->setText(name);
      static_cast<QDialog*>(dialog)->accept();
    });
    typist.start(10);
    action(id)->trigger();
    if (auto* dialog = window_->findChild<ExportDialog*>()) {
      dialog->setFormat(name.endsWith(".svg") ? ExportOptions::Format::svg : ExportOptions::Format::png);
      QTest::keyClick(dialog, Qt::Key_Return);
    }
    settle();
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }
  void cleanup() { closeAll(); }

  void theClusterFillsTheWindow() {
    for (const QSize size : {QSize(1280, 720), QSize(1440, 900), QSize(1920, 1080)}) {
      open(size);
      const double share =
          1.0 * canvas().width() * (canvas().height() + window_->timeBar().chart()->height()) / size.width() / size.height();
      qInfo("%dx%d: the canvas and its chart have %.0f %% of the window", size.width(), size.height(), share * 100);
      QVERIFY(share >= 0.68);
    }
  }

  void thereAreAtMostFortyControls() {
    with_panels_ = false;
    start(scenario::Session::article(), {.foresight = true});
    pass(3000);
    QStringList controls;
    for (const QAction* menu : window_->menu()->actions()) controls << menu->text();
    for (const QWidget* widget : window_->findChildren<QWidget*>())
      if (!widget->visibleRegion().isEmpty() && (widget->inherits("QAbstractButton") || widget->inherits("QAbstractSlider") ||
                                                 widget->inherits("QTabBar") || qobject_cast<const TimeTrack*>(widget)))
        controls << widget->metaObject()->className() + widget->accessibleName();
    // A row of segments, such as acks 0 / 1 / all, is one control.
    controls << canvas().controlIds().filter(
        QRegularExpression("/(power|kill|pause|lag|send|acks/0|replication/1|min_isr/1|unclean)$|^add/|^reruns$"));
    qInfo("%d controls", static_cast<int>(controls.size()));
    // The button that copies the bootstrap servers is missing here, because this core has no ports.
    QVERIFY2(controls.size() + 1 <= 40, qPrintable(controls.join(", ")));
  }

  void cellsKeepTheirWordsInEveryFont_data() {
    QTest::addColumn<QString>("family");
    for (const char* family : {"DejaVu Sans", "Noto Sans", "Noto Sans CJK TC"}) QTest::newRow(family) << QString(family);
  }
  void cellsKeepTheirWordsInEveryFont() {
    QFETCH(QString, family);
    QVERIFY2(QFontDatabase::hasFamily(family), "./test installs this font");
    QFont font = QApplication::font();
    font.setFamilies({family});
    QApplication::setFont(font);
    // A title bar takes 30 pixels of the screen.
    for (const QSize size : {QSize(1280, 690), QSize(1440, 870), QSize(1920, 1050)}) {
      open(size);
      expectText("cell/test_repli-0/2", "Leader");
      expectText("cell/test_repli-5/2", "Follower");
      expectText("broker/2/power", "Stop");
      expectText("broker/2/kill", "Kill");
      click("broker/2/power");
      run("advance 100ms");
      QCOMPARE(textsIn("cell/test_repli-0/0").filter(QRegularExpression("^(Leader|New leader)$")).size(), 1);
      QCOMPARE(textFaults(*window_), QStringList());
    }
  }

  void theLayoutHoldsStill() {
    open();
    const auto places = [this] {
      QList<QRectF> rects{canvas().geometry(), QRect(canvas().mapTo(window_.get(), QPoint()), QSize(1, 1))};
      for (const char* id : {"broker/2/power", "broker/0/kill", "broker/0/lag", "cell/test_repli-5/2", "topic/test_repli/unclean"})
        rects << canvas().controlRect(id);
      return rects;
    };
    const QList<QRectF> before = places();
    for (const char* id :
         {"topic/test_repli/unclean", "topic/test_repli/min_isr/2", "broker/2/power", "broker/1/kill", "broker/2/power"}) {
      click(id);
      run("advance 11s");
      QCOMPARE(places(), before);
    }
    QVERIFY(shown().topics[0]->unclean_enabled);
    QCOMPARE(shown().topics[0]->partitions[0]->min_isr, 2);
  }

  void crownsTravelOnTheMapUnlessMotionIsReduced() {
    for (const bool reduced : {false, true}) {
      open();
      canvas().setReducedMotion(reduced);
      window_->views().toggle();
      run("stop broker 2");
      run("advance 100ms");
      MapPicture& map = window_->map().picture();
      QCOMPARE(map.crownsTravel(), !reduced);
      const QImage on_the_way = map.grab().toImage();
      QTRY_VERIFY(!map.crownsTravel());
      QCOMPARE(map.grab().toImage() != on_the_way, !reduced);
    }
  }

  void aStopMarksTheNewLeadersUntilTheNextAction() {
    open();
    canvas().setShowDetails(true);
    click("broker/2/power");
    run("advance 100ms");
    QVERIFY(!CanvasProbe::rectOf(canvas(), "crown/test_repli-0").isEmpty());
    QVERIFY(CanvasProbe::rectOf(canvas(), "crown/test_repli-1").isEmpty());
    run("advance 60s");
    QCOMPARE(headline(), "Broker 2 stopped. 2 new leaders.");
    QCOMPARE(explanation(), "Writes did not stop. Nothing was lost or duplicated.");
    expectText("cell/test_repli-0/0", "New leader");
    expectText("cell/test_repli-4/1", "New leader");
    QCOMPARE(formerLeaderOf(0), 2);
    expectText("cell/test_repli-0/2", "Out of ISR");
    QVERIFY(!isInsideIsr("cell/test_repli-0/2"));
    expectText("broker/2/power", "Start");
    click("broker/2/power");
    run("advance 10s");
    QCOMPARE(textsIn("cell/test_repli-0/0").filter("eader"), QStringList{"Leader"});
    QVERIFY(isInsideIsr("cell/test_repli-0/2"));
  }

  void everyKindOfElectionIsMarkedAndExplained_data() {
    QTest::addColumn<QStringList>("lines");
    QTest::addColumn<QString>("cell");
    QTest::addColumn<int>("former");
    QTest::addColumn<QString>("reason");
    QTest::newRow("kill") << QStringList{"kill broker 2"} << "0" << 2 << "Broker 2 killed";
    QTest::newRow("preferred") << QStringList{"stop broker 2", "start broker 2", "elect preferred all"} << "2" << 0
                               << "Preferred election requested";
    // This loss needs all four actions, so the headline gives the effect, and the election is in the explanation.
    QTest::newRow("unclean") << QStringList{"stop broker 0,1", "kill broker 2", "start broker 1", "elect unclean test_repli"} << "1"
                             << kNoBroker.v << "120 records lost.";
    QTest::newRow("reassignment") << QStringList{"reassign test_repli-0 replicas=1,0"} << "1" << 2 << "reassignment";
  }
  void everyKindOfElectionIsMarkedAndExplained() {
    QFETCH(QStringList, lines);
    QFETCH(QString, cell);
    QFETCH(int, former);
    QFETCH(QString, reason);
    open();
    canvas().setShowDetails(true);
    canvas().setReducedMotion(true);
    for (const QString& line : lines) {
      run(line.toStdString());
      run("advance 12s");
    }
    expectText("cell/test_repli-0/" + cell, "New leader");
    QCOMPARE(formerLeaderOf(0), former);
    QVERIFY2(headline().contains(reason), qPrintable(headline() + " " + explanation()));
    QCOMPARE(explanation().contains("6 unclean elections."), former == kNoBroker.v);
    QVERIFY(CanvasProbe::rectOf(canvas(), "crown/test_repli-0").isEmpty());
  }

  void aLaggingFollowerShowsItsLagAndACountdown() {
    open();
    canvas().setShowDetails(true);
    run("producer set orders acks=1");
    run("advance 1s");  // A last request with acks=all would block its connection.
    run("lag broker 1 60s");
    run("advance 10s");
    QTRY_VERIFY((settle(), shown().future && !shown().future->coming.empty()));
    const std::int64_t behind = api::replica_in(*shown().topics[0]->partitions[0], BrokerId{1})->behind;
    QVERIFY(behind > 0);
    QCOMPARE(recordsMarked(canvas::Term::missing, "cell/test_repli-0/1"), behind);
    expectText("cell/test_repli-0/1", "Leaves in");
    QVERIFY(isInsideIsr("cell/test_repli-0/1"));
    run("advance 40s");
    expectText("cell/test_repli-0/1", "Out of ISR");
    QVERIFY(!isInsideIsr("cell/test_repli-0/1"));
    QVERIFY2(headline().contains("It left 4 ISRs."), qPrintable(headline()));
  }

  void nothingReassuresWhileLeadersAreDown() {
    open();
    canvas().setShowDetails(true);
    run("producer set orders acks=1");
    run("advance 1s");
    run("kill broker 2");
    run("advance 900ms");
    expectText("producer/orders", "Broker 2 unavailable");
    run("advance 7200ms");
    expectText("producer/orders", "Waiting 8 s for broker 2");
  }

  void theWhatIfCardCountsOnTopOfAnOutage() {
    open();
    for (const char* line : {"stop broker 0,1", "advance 5s", "kill broker 2", "advance 12s", "start broker 0", "advance 5s"})
      run(line);
    QVERIFY2(headline().endsWith("Broker 2 killed. 6 partitions offline."), qPrintable(headline()));
    canvas().focusControl("broker/0");
    QTRY_VERIFY((settle(), textsIn("died").contains("0 more partitions offline")));
  }

  void aKilledConsumerShowsTheLagFromItsGroupOffsets() {
    open();
    run("advance 10s");
    run("consumer kill c1");
    run("advance 30s");
    QVERIFY(shown().groups.front().lag >= 299);
    QCOMPARE(recordsMarked(canvas::Term::unread), shown().groups.front().lag);
    canvas().setShowDetails(true);
    expectText("consumer/c1", QStringLiteral("Lag: %1 records").arg(shown().groups.front().lag));
  }

  void anActionBeforeTheClockStartsIsNarrated() {
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true}, {1440, 900});
    run("kill broker 2");
    QVERIFY2(headline().startsWith("Broker 2 killed"), qPrintable(headline()));
  }

  void aTableGetsRoomAfterTheConsoleWasOpen() {
    open({1280, 720});
    for (int clicks = 0; clicks < 2; ++clicks) {
      QTest::mouseClick(window_->findChild<QToolButton*>("open.console"), Qt::LeftButton);
      settle();
    }
    action("panel.records")->trigger();
    settle();
    const QTableView& table = *window_->panels().records().table();
    QVERIFY(table.viewport()->height() >= 5 * table.verticalHeader()->defaultSectionSize());
  }

  void aPanelOpensOnDemandAndIsRemembered() {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath("settings.ini"), QSettings::IniFormat);
    startCore(scenario::Session::article(), {.paused = true});
    openWindow({1280, 720}, &settings);
    for (const Dock* dock : window_->panels().docks()) QVERIFY2(dock->isHidden(), qPrintable(dock->objectName()));
    action("panel.describe")->trigger();
    settle();
    const auto* text = window_->panels().describe().findChild<QPlainTextEdit*>();
    QTRY_VERIFY((settle(), text->toPlainText().contains("Partition: 5")));
    QCOMPARE(text->verticalScrollBar()->maximum(), 0);
    QVERIFY(window_->close());
    openWindow({1280, 720}, &settings);
    QVERIFY(window_->panels().describe().isVisible());
    canvas().setShowDetails(true);
    for (const bool shown : {true, false}) {
      QTest::mouseClick(window_->findChild<QToolButton*>("open.events"), Qt::LeftButton);
      settle();
      QCOMPARE(window_->events().isVisible(), shown);
      QVERIFY2(window_->events().table()->selectionModel()->selectedRows().isEmpty(), "opening the panel picks no event");
    }
    closeAll();
  }

  void brokersAndRacksChangeByMouse() {
    open({1920, 1080}, tests::session({"cluster brokers=4 racks=a,b", "topic create t partitions=4 replication=2"}));
    const auto choose = [this](int broker, const QString& text) {
      const std::unique_ptr<QMenu> menu(canvas().makeMenu(Selection::ofBroker(BrokerId{broker})));
      QAction* entry = entryOf(*menu, text);
      QVERIFY2(entry && entry->isEnabled(), qPrintable(text));
      entry->trigger();
      run("advance 12s");
    };
    click("add/broker");
    run("advance 3s");
    QCOMPARE(shown().brokers.size(), std::size_t{5});
    choose(4, "Stop (controlled");
    choose(4, "Remove this broker");
    QCOMPARE(shown().brokers.size(), std::size_t{4});
    choose(1, "Kill the rack");
    for (const auto& broker : shown().brokers) QCOMPARE(broker->state == api::BrokerState::killed, broker->rack == "b");
    QVERIFY2(headline().startsWith("Rack b killed"), qPrintable(headline()));
  }

  void theRecordsTableSortsFiltersAndPages() {
    open({1440, 900},
         tests::session({"cluster brokers=3", "topic create t partitions=1 replication=3", "advance 1s", "produce t-0 count=500"}));
    window_->views().choose(Views::View::matrix);
    action("panel.records")->trigger();
    RecordsPanel& panel = window_->panels().records();
    const QAbstractItemModel& rows = *panel.table()->model();
    QTRY_VERIFY((settle(), rows.rowCount() > 0));
    panel.table()->sortByColumn(0, Qt::DescendingOrder);
    QCOMPARE(rows.index(0, 0).data().toString(), "499");
    const QString value = rows.index(0, 3).data().toString();
    auto* filter = panel.findChild<QLineEdit*>();
    filter->setText("499 " + value);
    QCOMPARE(rows.rowCount(), 1);
    filter->clear();
    for (QPushButton* button : panel.findChildren<QPushButton*>())
      if (button->text() == "Older") QTest::mouseClick(button, Qt::LeftButton);
    QTRY_COMPARE((settle(), rows.index(rows.rowCount() - 1, 0).data().toString()), "0");
  }

  void aFileWithoutAnExtensionGetsOne() {
    open();
    const QTemporaryDir folder;
    saveAs("file.save_session_as", folder.filePath("my"));
    saveAs("file.save_scenario", folder.filePath("my"));
    saveAs("file.export", folder.filePath("my"));
    saveAs("file.export", folder.filePath("my.svg"));
    QCOMPARE(QDir(folder.path()).entryList(QDir::Files), (QStringList{"my.hw", "my.hwsession", "my.png", "my.svg"}));
    QCOMPARE(QImage(folder.filePath("my.png")).size(), QSize(1280, 720));
  }

  void partialRepaintsLeaveNothingStale() {
    open();
    core_->resume();
    for (int frame = 0; frame < 150; ++frame) {
      pass(20);
      QTest::qWait(2);  // by time: the canvas moves its packets by the wall clock
    }
    // Only when the packets have arrived do two paintings show the same thing.
    QTRY_VERIFY(window_->screen()
                    ->grabWindow(window_->winId())
                    .toImage()
                    .convertToFormat(QImage::Format_RGB32)
                    .copy(QRect(canvas().mapTo(window_.get(), QPoint()), canvas().size())) == paintedAgain());
  }

 private:
  QImage paintedAgain() { return canvas().grab().toImage().convertToFormat(QImage::Format_RGB32); }
};

HW_WINDOW_SUITE("ui.first_screen", TestFirstScreen)

}  // namespace test_first_screen

#include "test_first_screen.moc"
