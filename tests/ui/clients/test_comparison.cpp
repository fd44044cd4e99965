// Compare settings in the window. HIGHWATER_PICTURES=FOLDER keeps a screenshot of the end of each test.
#include "tests/ui/hand_window.h"

#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QDoubleSpinBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QStatusBar>
#include <QTemporaryDir>

#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/dialogs/dialogs.h"
#include "ui/docks/why_panel.h"
#include "ui/export/grid_export.h"
#include "ui/language/language.h"
#include "ui/shell/focus.h"
#include "ui/shell/reruns.h"

namespace test_comparison {

using namespace hw;
using namespace hw::ui;
using enum api::GridColumn;

#define HW_MATCHES(text, pattern) QVERIFY2((text).contains(QRegularExpression(pattern)), qPrintable(text))

constexpr const char* kLagAndKill = "lag broker 0 3s;lag broker 2 3s;advance 10s;kill broker 1;lag broker 0 0s;lag broker 2 0s;";

class TestComparison : public QObject, private HandWindow {
  Q_OBJECT

  ComparisonView& view() { return window_->reruns().view(); }
  GridTable& table() { return view().table(); }
  GridTable::Place place(std::size_t row, api::GridColumn column) {
    const std::vector<api::GridColumn>& columns = table().sheet().columns;
    return {row, static_cast<std::size_t>(std::ranges::find(columns, column) - columns.begin())};
  }
  QString figures(std::size_t row, api::GridColumn column) {
    return table().itemAt(table().rectOf(place(row, column)).center())->text();
  }
  QString caption() {
    const CaptionText& text = window_->captionStrip().text();
    return text.headline.value(0) + ' ' + text.explanation.value(0);
  }
  QString painted() {
    QStringList all;
    for (const PaintedText& text : paintedTexts(*window_)) all << text.text;
    return all.join('|');
  }
  bool hasRows() { return view().isVisible() && view().copyButton()->isEnabled(); }
  void clickAt(const QRect& rect) {
    QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, rect.center());
    pass(20);
    settle();
  }
  void watch(std::size_t row, api::GridColumn column) {
    clickAt(table().rectOf(place(row, column)));
    click(view().watchButton());
    QVERIFY(until([this] { return window_->canvas().isVisible(); }));
  }
  void chooseSetting(const QString& title) {
    QMenu* menu = view().addedSettings().menu();
    emit menu->aboutToShow();
    const QList<QAction*> actions = menu->actions();
    const auto found = std::ranges::find(actions, title, &QAction::text);
    QVERIFY(found != actions.end());
    (*found)->trigger();
  }

  void play(const QString& lines, QSize size = {1366, 768}) {
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true, .foresight = true}, size);
    for (const QString& line : ("advance 10s;" + lines).split(';', Qt::SkipEmptyParts)) run(line.toStdString());
  }

  void click(QWidget* button) {
    QVERIFY(button != nullptr && button->isVisible());
    QTest::mouseClick(button, Qt::LeftButton);
    pass(20);
    settle();
  }

  void compare() {
    QTest::mouseClick(&window_->canvas(), Qt::LeftButton, {}, window_->canvas().controlRect("reruns").center().toPoint());
    QVERIFY(until([this] { return hasRows(); }));
    settle();
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    applyStyle(*qApp, {});
  }
  void cleanup() {
    if (const QString folder = qEnvironmentVariable("HIGHWATER_PICTURES"); !folder.isEmpty())
      window_->grab().save(folder + '/' + QTest::currentTestFunction() + ".png");
    closeAll();
  }

  void theGridAnswersWhichSettingsLoseNothing() {
    play("kill broker 1;advance 15s");
    compare();
    QVERIFY(!window_->canvas().isVisible());
    HW_MATCHES(caption(), "^In these failures, only acks=all, min ISR 2 or 3 lost nothing. Most available: acks=all, min ISR 2");
    HW_MATCHES(figures(3, own_run), R"(: [789]\.?\d? s stall$)");
    HW_MATCHES(figures(1, lagging_followers), R"(^acks=1, min ISR 1, Followers lag, leader dies: [1-9]\d* lost$)");
    clickAt(table().rectOf(place(1, lagging_followers)));
    for (const char* label : {"kill broker 0", R"(\d+ lost)", "10/s", "[sS]talled", "Watch", "Current"})
      HW_MATCHES(painted(), label);
  }

  void theBudgetDecidesWhatIsFine() {
    play("");
    compare();
    view().budgetBox()->setValue(20);
    HW_MATCHES(figures(3, killed_leader), "fine$");
    HW_MATCHES(figures(3, two_brokers), "\u2265.*blocked$");
    HW_MATCHES(caption(), "budget of 20 s");
  }

  void everyTextFitsInEachLanguageAndSize() {
    play(QString(kLagAndKill) + "advance 20s");
    compare();
    clickAt(table().rectOf(place(2, last_replica)));
    for (const QString& language : Language::all()) {
      Language::instance().choose(language);
      for (const QSize size : {QSize(1920, 1080), QSize(1280, 720)}) {
        window_->resize(size);
        settle();
        const QStringList faults = textFaults(*window_);
        QVERIFY2(faults.isEmpty(), qPrintable(language + ": " + faults.join("; ")));
        QCOMPARE(table().horizontalScrollBar()->maximum() + table().verticalScrollBar()->maximum(), 0);
      }
    }
  }

  void whyDoesNotExplainTheUsersRunBesideACell() {
    play("kill broker 1;advance 20s");
    window_->focus().askWhy({.about = cmd::Why::About::leader, .partition = {"test_repli", 2}, .broker = BrokerId{1}});
    QVERIFY(until([this] { return window_->why().isVisible() && window_->why().shown() > 0; }));
    compare();
    watch(1, lagging_followers);
    QVERIFY(!window_->why().isVisible());
  }

  void aCellPlaysItsRunAndTheBarReturns() {
    play("kill broker 1;advance 20s");
    const api::Moment own = shown().time.moment;
    compare();
    const QString promised = figures(1, lagging_followers);
    const std::uint64_t request = shown().compared->request;
    watch(1, lagging_followers);
    QVERIFY(!shown().paused && !shown().beside && shown().now < Time{} + secs(5));
    QVERIFY(window_->canvas().recordsShown().topic.v >= 0);
    HW_MATCHES(painted(), "acks=1, min ISR 1: Followers lag");
    core_->go_live();
    pass(20);
    HW_MATCHES(promised, QStringLiteral(": %1 lost").arg(shown().producers.front().ledger.acked_then_lost));
    click(window_->reruns().barButton());
    QVERIFY(hasRows() && shown().time.moment == own && shown().paused);
    QCOMPARE(shown().time.branches.size(), 1U);
    QCOMPARE(shown().compared->request, request);
    QTest::keyClick(&view(), Qt::Key_Escape);
    QVERIFY(window_->canvas().isVisible() && !window_->reruns().bar().isVisible());
    QVERIFY(window_->canvas().recordsShown().topic.v < 0);
  }

  void anActionInARerunKeepsTheWayBack() {
    play("kill broker 1;advance 20s");
    const api::Moment own = shown().time.moment;
    compare();
    watch(0, own_run);
    run("stop broker 2");
    core_->undo();
    pass(100);
    click(window_->reruns().barButton());
    QVERIFY(hasRows() && shown().time.moment == own);
  }

  void oneClickAppliesARowAndUndoTakesItBack() {
    play("producer set orders acks=1");
    compare();
    clickAt(table().applyRect(3));
    QVERIFY(until([this] { return window_->canvas().isVisible() && shown().producers.front().acks == api::Acks::all; }, 2000));
    QCOMPARE(shown().topics.front()->partitions.front()->min_isr, 2);
    core_->undo();
    QVERIFY(until([this] { return shown().producers.front().acks == api::Acks::leader; }, 2000));
    QCOMPARE(shown().topics.front()->partitions.front()->min_isr, 1);
  }

  void aBrokerSettingIsAppliedInANewBranch() {
    play("");
    compare();
    chooseSetting("Shorter session timeout");
    QVERIFY(until([this] { return hasRows() && table().rowCount() == 10; }));
    HW_MATCHES(figures(8, brief_pause), "failover$");
    table().scrollToBottom();
    clickAt(table().applyRect(8));
    QVERIFY(until([this] { return shown().brokers.front()->session_timeout == secs(3); }, 2000));
    QVERIFY(window_->canvas().isVisible() && shown().time.branches.size() == 2 && !shown().beside);
  }

  void aMistypedSettingKeepsTheGrid() {
    play("");
    compare();
    chooseSetting("Replication factor");
    QVERIFY(until([this] { return hasRows() && table().rowCount() == 9; }));
    chooseSetting("Other setting…");
    auto* dialog = view().findChild<QDialog*>();
    dialog->findChild<QComboBox*>()->setCurrentText("nosuch");
    dialog->findChild<QLineEdit*>(QString(), Qt::FindDirectChildrenOnly)->setText("1, 2");
    dialog->accept();
    QVERIFY(until([this] { return window_->statusBar()->currentMessage().contains("nosuch"); }, 2000));
    QVERIFY(until([this] { return hasRows() && table().rowCount() == 9; }));
  }

  void sixBrokersInThreeZonesAreComparedAndCopied() {
    play("");
    action("file.new_cluster")->trigger();
    auto* dialog = window_->findChild<NewClusterDialog*>();
    for (const auto& [name, value] : {std::pair("Brokers", 6), {"Zones", 3}, {"Partitions", 24}, {"Records per second", 2000}})
      for (QSpinBox* box : dialog->findChildren<QSpinBox*>())
        if (box->accessibleName() == name) box->setValue(value);
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(until([this] { return shown().brokers.size() == 6 && !shown().producers.empty(); }, 2000));
    action("cluster.compare")->trigger();
    QVERIFY(until([this] { return hasRows(); }));
    view().budgetBox()->setValue(2);
    click(view().copyButton());
    for (const char* part : {"6 brokers in 3 racks", "24 partitions", "2000 records per second", "budget of 2 s",
                             R"(\| Rack isolated)", "Between racks"})
      HW_MATCHES(QGuiApplication::clipboard()->text(), part);
    QCOMPARE(table().horizontalScrollBar()->maximum(), 0);
  }

  void theGridIsSavedAsAPageAndAsAPicture() {
    play("");
    compare();
    const QTemporaryDir folder;
    QCOMPARE(writeGrid(table().sheet(), folder.filePath("grid.html")), "");
    QFile page(folder.filePath("grid.html"));
    QVERIFY(page.open(QIODevice::ReadOnly));
    HW_MATCHES(QString(page.readAll()), "(?s)lost nothing.*<table.*Assumptions.*Leader killed: ");
    QCOMPARE(writeGrid(table().sheet(), folder.filePath("grid.png")), "");
    const QImage picture(folder.filePath("grid.png"));
    int red = 0;
    for (int y = 0; y < picture.height(); y += 10)
      for (int x = 0; x < picture.width(); x += 10)
        red += picture.pixelColor(x, y) == QColor(explain::look_of(explain::GridOutcome::lost).fill) ? 1 : 0;
    QVERIFY(red > 100);
    if (const QString kept = qEnvironmentVariable("HIGHWATER_PICTURES"); !kept.isEmpty()) picture.save(kept + "/saved-grid.png");
  }

  void aDoubleClickDoesNotReachTheCanvasBelow() {
    play("advance 1s");
    compare();
    click(view().closeButton());
    const QPointF kill = window_->canvas().controlRect("broker/1/kill").center();
    for (const QEvent::Type type : {QEvent::MouseButtonDblClick, QEvent::MouseButtonRelease}) {
      QMouseEvent second(type, kill, kill, Qt::LeftButton, Qt::LeftButton, {});
      QCoreApplication::sendEvent(&window_->canvas(), &second);
    }
    pass(20);
    QCOMPARE(shown().brokers.at(1)->state, api::BrokerState::running);
    QTest::mouseClick(&window_->canvas(), Qt::LeftButton, {}, kill.toPoint());
    QVERIFY(until([this] { return shown().brokers.at(1)->state != api::BrokerState::running; }, 1000));
  }

  void theGridFollowsAnActionAndAnUndo() {
    play("kill broker 1;advance 15s");
    compare();
    const auto is_current = [this](std::size_t row) { return hasRows() && table().sheet().rows.at(row).is_current; };
    QVERIFY(is_current(2));
    run("producer set orders acks=1");
    QVERIFY(until([&] { return is_current(1); }, 2000));
    core_->undo();
    QVERIFY(until([&] { return is_current(2); }, 2000));
  }

  void aLongQuietTimeIsLeftOutOfTheAxis() {
    play("advance 300s;kill broker 1;advance 120s");
    compare();
    clickAt(table().rectOf(place(2, own_run)));
    QVERIFY(view().chart().axis().first > Time{} + secs(290) && view().chart().axis().last < Time{} + secs(340));
  }

  void aRerunDropsTheLastActionFromTheStatusBar() {
    play("kill broker 1;advance 15s;producer set orders acks=1");
    window_->canvas().setShowDetails(true);
    window_->bridge().submit(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{2}, 0});
    QVERIFY(until([this] { return painted().contains("At 00:25: Broker 2 killed"); }, 2000));
    compare();
    watch(0, own_run);
    QVERIFY(until([this] { return shown().now < Time{} + secs(25); }, 2000));
    QVERIFY2(!painted().contains("At 00:25"), qPrintable(painted()));
  }

  void aComparisonCanBeCancelled() {
    play("advance 5s");
    window_->canvas().activate("reruns");
    QCOMPARE(view().closeButton()->text(), "Cancel");
    QVERIFY(!view().copyButton()->isEnabled());
    view().closeButton()->click();
    pass(100);
    QVERIFY(!shown().compared && window_->canvas().isVisible());
  }

  void aCellThatIsAboutToPlayCanBeCancelled() {
    play("kill broker 1;advance 15s");
    const api::Moment own = shown().time.moment;
    compare();
    clickAt(table().rectOf(place(1, own_run)));
    view().watchButton()->click();
    view().closeButton()->click();
    QVERIFY(until([this] { return window_->canvas().isVisible(); }, 2000));
    pass(500);
    QVERIFY(shown().time.moment == own && shown().time.branches.size() == 1 && !window_->reruns().bar().isVisible());
  }
};

HW_WINDOW_SUITE("ui.comparison", TestComparison)

}  // namespace test_comparison

#include "test_comparison.moc"
