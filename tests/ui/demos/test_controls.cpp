// Each control of the first screen acts at once during a fault, or says what it waits for.
#include "tests/ui/hand_window.h"

#include <QClipboard>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>
#include <QStatusBar>
#include <QTemporaryDir>
#include <QToolTip>

#include "core/console/lines/parse_line.h"
#include "core/scenario/play/play.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/dialogs/dialogs.h"
#include "ui/language/language.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/models/event_model.h"
#include "ui/shell/top_bar.h"
#include "ui/timebar/time_bar.h"
#include "where.h"

namespace test_controls {

using namespace hw;
using namespace hw::ui;
using Button = CaptionStrip::Button;

class TestControls : public QObject, private HandWindow {
  Q_OBJECT

  QString caption() { return window_->captionStrip().headline()->text() + ' ' + window_->captionStrip().explanation()->text(); }
  QPushButton* button(Button which) { return window_->captionStrip().button(which); }
  const api::LedgerView& ledger() { return shown().producers.front().ledger; }
  const api::PartitionView& partition(int number) { return *shown().topics.front()->partitions.at(number); }
  bool runs(int broker) { return shown().brokers.at(broker)->state == api::BrokerState::running; }

  void open(scenario::Session session = scenario::Session::article()) {
    with_panels_ = false;
    start(std::move(session), {.paused = true, .foresight = true}, {1280, 720});
    run("advance 5s");
  }

  void press(QAbstractButton* control) {
    QVERIFY(until([&] { return control->isVisible() && control->isEnabled(); }, 2000));
    QTest::mouseClick(control, Qt::LeftButton);
    settle();
  }

  void click(const QString& id, const std::string& wait) {
    const QRectF rect = window_->canvas().controlRect(id);
    QVERIFY2(!rect.isEmpty(), qPrintable(id));
    QTest::mouseClick(&window_->canvas(), Qt::LeftButton, {}, rect.center().toPoint());
    run("advance " + wait);
  }

  void awaitUncleanElection() {
    open();
    for (const char* id : {"broker/0/power", "broker/1/power", "broker/2/kill", "broker/0/power"}) click(id, "12s");
    QVERIFY(!button(Button::elect)->isVisible());
    click("topic/test_repli/unclean", "7s");
  }

  static bool hasLabel(const QWidget& parent, const QString& text) {
    return std::ranges::any_of(parent.findChildren<QLabel*>(),
                               [&](const QLabel* label) { return label->isVisible() && label->text().contains(text); });
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    applyStyle(*qApp, {});
  }
  void cleanup() { closeAll(); }

  void acksOneWritesUnderMinIsr() {
    open();
    click("broker/1/kill", "12s");
    click("topic/test_repli/min_isr/3", "5s");
    QCOMPARE(ledger().acked, 170);
    click("producer/orders/acks/1", "1s");
    QCOMPARE(ledger().acked, 230);
    run("advance 1s");
    QVERIFY2(caption().endsWith("6 partitions under min ISR. Consumer c1 is stalled."), qPrintable(caption()));
  }

  void acksOneWaitsForNoFollower() {
    open();
    run("lag broker 1 10s");
    run("advance 14s");
    click("producer/orders/acks/1", "6050ms");
    QVERIFY(!shown().producers.front().waits_since);
    QVERIFY(shown().producers.front().draining > 0);
    QVERIFY2(!caption().contains("orders"), qPrintable(caption()));
  }

  void theCaptionKeepsTheStallAfterMinIsrIsLowered() {
    open();
    click("topic/test_repli/min_isr/3", "1s");
    click("broker/1/kill", "12s");
    click("topic/test_repli/min_isr/2", "1s");
    QVERIFY2(caption().contains("Producer orders and consumer c1 are stalled: the high watermark has stopped.") &&
                 !caption().contains("killed"),
             qPrintable(caption()));
    QCOMPARE(shown().producers.front().wait->obstacle.reason, api::StallReason::high_watermark);
    press(button(Button::skip));
    QVERIFY(until([&] { return ledger().acked > 300; }, 3000));
  }

  void theCaptionSaysWhyALaggingFollowerStaysInAnIsr() {
    open();
    run("producer stop orders");
    run("lag broker 1 40s");
    run("advance 50s");
    QVERIFY2(caption().contains("The ISR keeps broker 1 where no record is missing."), qPrintable(caption()));
  }

  void electNowEndsTheWaitForAnUncleanElection() {
    awaitUncleanElection();
    QVERIFY2(caption().contains("Elections await the controller's check."), qPrintable(caption()));
    QCOMPARE(window_->timeBar().nextLine()->text(), "Unclean election in 240 s");
    press(button(Button::elect));
    QCOMPARE(partition(0).leader, BrokerId{0});
    QVERIFY(!button(Button::elect)->isVisible());
  }

  void skipAheadReachesTheAnnouncedElection() {
    open();
    click("broker/1/kill", "1s");
    QVERIFY2(!button(Button::skip)->isVisible(), "the session times out within 10 s");
    run("advance 12s");
    click("broker/1/power", "12s");
    QCOMPARE(window_->timeBar().nextLine()->text(), "Preferred election in 270 s");
    QVERIFY(button(Button::elect)->isVisible());
    core_->engine().set_precise(true);
    run("advance 1ms");
    QVERIFY2(!button(Button::skip)->isVisible(), "real clients cannot skip time");
    core_->engine().set_precise(false);
    run("advance 1ms");
    press(button(Button::skip));
    QVERIFY(until([&] { return shown().brokers[1]->leads == 2; }, 3000));
    QCOMPARE(shown().now.us / 1000000, 300);
  }

  void oneSkipReachesAnUncleanElection() {
    awaitUncleanElection();
    press(button(Button::skip));
    QVERIFY(until([&] { return partition(0).leader == BrokerId{0}; }, 3000));
    QCOMPARE(shown().now.us / 1000000, 300);
  }

  void theCaptionNamesTheBrokerThatAReassignmentWaitsFor() {
    open();
    click("broker/1/kill", "12s");
    run("reassign test_repli-0 replicas=1");
    run("advance 5s");
    QVERIFY2(caption().contains("The reassignment waits for broker 1."), qPrintable(caption()));
    click("broker/1/power", "12s");
    QCOMPARE(partition(0).replicas.size(), std::size_t{1});
  }

  void theCaptionCountsEveryReassignedPartition() {
    for (const char* fault : {"kill broker 1", "lag broker 1 60s"}) {
      open();
      run(fault);
      run("advance 80s");
      click("topic/test_repli/replication/2", "3s");
      QVERIFY2(caption().contains("6 partitions reassigned."), qPrintable(caption()));
    }
  }

  void aRefusedButtonSaysWhyBesideIt() {
    open();
    run("stop broker 2");
    core_->engine().set_precise(true);
    run("advance 1ms");
    press(window_->topBar().startOverButton());
    QVERIFY2(QToolTip::text().contains("client"), qPrintable(QToolTip::text()));
  }

  void undoKeepsTheLinesOfAScript() {
    open();
    window_->canvas().setShowDetails(true);
    window_->bridge().run(scenario::parse_line("kill broker 2").value(), false, this, [](const api::CommandResult&) {});
    run("advance 1s");
    click("broker/1/kill", "1s");
    QVERIFY(hasLabel(*window_->statusBar(), "Broker 1 killed"));
    press(window_->timeBar().undoButton());
    QVERIFY(runs(1) && !runs(2) && shown().time.undo.empty());
    QVERIFY(!hasLabel(*window_->statusBar(), "Broker 1 killed"));
  }

  void aNewClusterClearsTheLastAction() {
    open();
    window_->canvas().setShowDetails(true);
    click("broker/1/kill", "1s");
    QVERIFY(hasLabel(*window_->statusBar(), "Broker 1 killed"));
    run("cluster brokers=2");
    QTRY_VERIFY(!hasLabel(*window_->statusBar(), "Broker 1 killed"));
  }

  void aRefusedReplicationFactorNamesTheNextStep() {
    open();
    click("topic/test_repli/replication/1", "5s");
    click("broker/1/kill", "12s");
    click("topic/test_repli/replication/2", "1ms");
    QVERIFY(window_->statusBar()->currentMessage().endsWith("has no leader: bring it back online first"));
  }

  void undoRemovesTheActionAndRedoRestoresIt() {
    open();
    click("broker/1/kill", "20s");
    click("broker/2/kill", "2s");
    for (int i = 0; i < 2; ++i) press(window_->timeBar().undoButton());
    QVERIFY2(!window_->timeBar().undoButton()->isEnabled(), "the setup is no action");
    run("advance 10s");
    QVERIFY(runs(1) && runs(2) && shown().time.live);
    for (int i = 0; i < 2; ++i) press(window_->timeBar().redoButton());
    QCOMPARE(shown().brokers[1]->state_since, Time{} + secs(5));
    QCOMPARE(shown().brokers[2]->state_since, Time{} + secs(25));
    QCOMPARE(shown().time.branches.size(), std::size_t{1});
    press(window_->timeBar().undoButton());
    click("broker/0/kill", "1s");
    QVERIFY(shown().time.redo.empty());
  }

  void undoInThePastKeepsLaterActionsAsABranch() {
    open();
    click("broker/1/kill", "2s");
    click("broker/2/kill", "2s");
    core_->seek(Time{} + secs(6));
    press(window_->timeBar().undoButton());
    run("advance 5s");
    QVERIFY(runs(1) && runs(2));
    QCOMPARE(shown().time.branches.size(), std::size_t{2});
  }

  void startOverClearsALossAndCanBeUndone() {
    awaitUncleanElection();
    press(button(Button::elect));
    click("producer/orders/acks/1", "1s");
    click("topic/test_repli/min_isr/2", "1s");
    const api::LedgerView lossy = ledger();
    QVERIFY(lossy.acked_then_lost > 0);
    press(window_->topBar().startOverButton());
    run("advance 5s");
    QVERIFY(runs(1) && runs(2) && shown().topics.front()->unclean_enabled && shown().consumers.front().records_read > 0);
    QCOMPARE(partition(0).min_isr, 2);
    QCOMPARE(shown().producers.front().acks, api::Acks::leader);
    QCOMPARE(ledger().acked, 50);
    QCOMPARE(ledger().acked_then_lost, 0);
    press(window_->timeBar().undoButton());
    QCOMPARE(ledger().acked_then_lost, lossy.acked_then_lost);
    QCOMPARE(shown().time.undo, "set topic test_repli min.insync.replicas=2");
    press(window_->timeBar().redoButton());
    QCOMPARE(ledger().sent, 0);
  }

  void aRestoredRunKeepsEventsThatArriveBeforeItsSnapshot() {
    std::vector<Event> events(2);
    events[0].seq = EventSeq{1};
    events[1].seq = EventSeq{2};
    EventModel model;
    model.append({events[0]});
    model.setShownUpTo(1);
    model.append(events);
    model.setShownUpTo(1);
    model.beginCluster();
    QCOMPARE(model.rowCount(), 2);
  }

  void aFirstJoinIsNoCoordinatorOutage() {
    open();
    for (const char* line : {"consumer start c2 group=g1 topic=test_repli", "broker add 3", "advance 8s", "balance", "advance 20s"})
      run(line);
    press(window_->topBar().startOverButton());
    run("advance 12s");
    QVERIFY(shown().consumers.back().records_read > 0);
    QCOMPARE(shown().experience->reads.stalls.size(), std::size_t{0});
  }

  void startOverKeepsAChangedLayout() {
    open(tests::session({"cluster brokers=4 racks=a,b controllers=3 controller-racks=a,b,c", "delay rack:a<->rack:b 40ms",
                         "topic create t assignment=0:1,2:3"}));
    const std::size_t distances = shown().links.size();
    for (const char* line : {"broker add 9 rack=c", "advance 5s", "reassign t-0 replicas=9,1,2",
                             "set broker 1 message.max.bytes=5000", "kill controller", "isolate rack b", "lag broker 0 1s"})
      run(line);
    press(window_->topBar().startOverButton());
    run("advance 5s");
    QCOMPARE(shown().brokers.back()->rack, "c");
    QCOMPARE(shown().controllers.back().rack, "c");
    QCOMPARE(partition(0).isr, (std::vector{BrokerId{9}, BrokerId{1}, BrokerId{2}}));
    QCOMPARE(shown().brokers[1]->settings.size(), std::size_t{1});
    QCOMPARE(shown().links.size(), distances);
    QCOMPARE(shown().can_bring_back, api::WhyNot::nothing_to_do);
  }

  void theBootstrapAddressNamesARunningBroker() {
    for (const int brokers : {3, 6}) {
      open(tests::session({"cluster brokers=" + std::to_string(brokers)}));
      std::vector<api::ListenerView> listeners(brokers);
      for (int id = 0; id < brokers; ++id)
        listeners[id] = {BrokerId{id}, "127.0.0.1:" + std::to_string(9092 + id), id == brokers - 1};
      const QString running = QString::fromStdString(listeners.back().address);
      core_->engine().set_listeners(listeners);
      run("advance 1s");
      QVERIFY(hasLabel(window_->topBar(), running));
      press(window_->topBar().listeners()->findChild<QToolButton*>());
      QVERIFY(QGuiApplication::clipboard()->text().split(',').contains(running));
    }
  }

  void aNewClusterOfOneOrTwoBrokersHasAConsumerThatReads() {
    for (const int brokers : {1, 2}) {
      open();
      NewClusterDialog dialog(window_->bridge(), nullptr);
      for (QSpinBox* box : dialog.findChildren<QSpinBox*>())
        if (box->accessibleName() == "Brokers in rack 1") box->setValue(brokers);
      const auto boxes = dialog.findChildren<QSpinBox*>();
      QCOMPARE((*std::ranges::find(boxes, QString("Replication factor"), &QSpinBox::accessibleName))->value(), brokers);
      window_->bridge().setPaused(false);
      QVERIFY(until([&] { return !shown().paused; }));
      dialog.send();
      QVERIFY(until([&] { return std::ssize(shown().brokers) == brokers && !shown().consumers.empty(); }));
      run("advance 10s");
      QVERIFY(shown().consumers.front().records_read > 0);
      QVERIFY2(shown().time.undo.empty() && !shown().paused, "the setup is no action");
    }
  }

  void aSavedScenarioNamesItsRelease() {
    open();
    const QTemporaryDir folder;
    const std::string path = folder.filePath("run.hw").toStdString();
    core_->save_scenario(path);
    const std::string rules = get<cmd::CreateCluster>(scenario::load_scenario(path).value().steps.front().commands.front()).rules;
    QVERIFY(std::string(HIGHWATER_VERSION).starts_with(rules + "."));
  }

  void anOlderLessonPlaysUnderItsRulesAndSaysSo() {
    open();
    QString error;
    QVERIFY(window_->panels().lessons().openFile(QString::fromStdString(tests::folder()) + "/data/lesson-for-0.3.hw", &error));
    QVERIFY(until(
        [&] { return window_->panels().lessons().player().pause() != nullptr || (window_->panels().lessons().forward(), false); }));
    QCOMPARE(shown().rules, "0.3");
    QCOMPARE(partition(0).leader, BrokerId{0});
    QVERIFY(hasLabel(window_->panels().lessons(), "rules of Highwater 0.3"));
  }
};

HW_WINDOW_SUITE("ui.controls", TestControls)

}  // namespace test_controls

#include "test_controls.moc"
