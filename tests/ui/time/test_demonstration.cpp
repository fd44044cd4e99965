// What a room is shown, by clicks: what acks and min ISR do, an election that loses records, a slow follower; and the window on a stage.
#include "tests/ui/time/time_window.h"

#include <QtTest/QtTest>

#include "ui/demos/demos.h"
#include "ui/export/shot.h"
#include "ui/shell/panels.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"

#include <QDockWidget>
#include <QHelpEvent>
#include <QToolTip>
#include <QMenu>
#include <QStatusBar>
#include <QPushButton>

#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/caption/caption_strip.h"

namespace test_demonstration {

using namespace hw;
using namespace hw::ui;
using api::Snapshot;

class TestDemonstration : public QObject, private TimeWindow {
  Q_OBJECT
  bool waits() { return shown().caption && shown().caption->waits; }
  QString said() { return window_->captionStrip().text().headline.value(0); }
  void clickCaption() {
    settle();
    QPushButton* button = window_->captionStrip().button(CaptionStrip::Button::proceed);
    QVERIFY(button->isVisible());
    QTest::mouseClick(button, Qt::LeftButton);
  }
  QString explained() { return window_->captionStrip().text().explanation.value(0); }
  /// Continues at each key moment.
  bool playsToTheEnd(const char* id) {
    action(id)->trigger();
    return until([&] {
      if (waits()) clickCaption();
      return window_->demos().state() == Demos::State::finished;
    });
  }

 private slots:
  void init() { lightWindow(); }
  void cleanup() { closeAll(); }

  void threeClicksToAResultThatDiffers() {
    open(true);
    core_->resume();
    show();
    action("accident.slow_followers")->trigger();
    QVERIFY(until([&] { return waits(); }));
    QVERIFY2(said().contains(QStringLiteral("is fenced")) && said().contains(QStringLiteral("lost")), qPrintable(said()));
    window_->resize(1280, 720);
    clickCaption();
    QVERIFY(until([&] { return !waits(); }));
    QVERIFY2(!said().contains("The leader, broker"), qPrintable(said()));
    QVERIFY(until([&] { return window_->demos().state() == Demos::State::finished; }));
    settle();
    QCOMPARE(said(), "Result: 10 records lost: 5 with acks=0, 5 with acks=1, 0 with acks=all.");
    QVERIFY2(explained().startsWith("acks=all: 25 acknowledged, 0 failed, 0 waiting."), qPrintable(explained()));
    // What is lost can still be pointed at.
    QVERIFY(!window_->canvas().controlRect(QStringLiteral("records/gone")).isEmpty());
    QVERIFY2(!shown().stops, "the switch is as it was");
    QVERIFY(!shown().paused && shown().speed == 1);
    run("cluster brokers=3");
    QVERIFY2(!said().startsWith("Result"), "it would speak of a cluster that is gone");
  }

  void eachFailureScenarioFitsTheClusterAndKeepsEarlierProducers() {
    open(true);
    run("cluster ids=4,5,6,7");
    run("topic create pay-ments assignment=7:4:5:6");
    for (const FailureScenario& scenario : failureScenarios()) {
      QVERIFY2(playsToTheEnd(scenario.id), scenario.id);
      settle();
      QVERIFY2(said().startsWith("Result: ") && !(said() + explained()).contains(u'…'), qPrintable(said() + explained()));
      QVERIFY2(shown().paused, "the cluster was paused before");
      run("bring-back");
      QCOMPARE(window_->demos().state(), Demos::State::off);
      run("advance 15s");
    }
    QCOMPARE(shown().producers.size(), std::size_t{9});
    QCOMPARE(shown().producers.back().name, "acks-all-3");
    QCOMPARE(shown().producers[1].ledger.acked_then_lost, 5);
    QCOMPARE(shown().topics[0]->partitions[0]->min_isr, 2);
  }

  void aFailureScenarioBeginsAtTheMomentShown() {
    open(true);
    run("advance 3s");
    run("kill broker 0");
    run("advance 12s");
    core_->seek(Time{2000000});
    QVERIFY(becomes([](const Snapshot& s) { return !s.time.live && !s.time.seeking; }));
    QVERIFY(playsToTheEnd("accident.slow_followers"));
    QCOMPARE(shown().now, Time{16500000});
    QCOMPARE(shown().time.branches.size(), std::size_t{2});
  }

  void aFailureScenarioLeavesANewClusterAlone() {
    open(true);
    action("accident.leader_dies")->trigger();
    QVERIFY(becomes([](const Snapshot& s) { return s.now > Time{500000}; }));
    run("cluster brokers=3");
    run("topic create test_repli assignment=0:1:2");
    QCOMPARE(window_->demos().state(), Demos::State::off);
    run("advance 5s");
    for (const auto& broker : shown().brokers) QCOMPARE(broker->state, api::BrokerState::running);
    QVERIFY(!shown().stops);
    run("stop broker 1");
    run("stop broker 2");
    run("advance 5s");
    action("accident.leader_dies")->trigger();
    QCOMPARE(window_->statusBar()->currentMessage(), "The partition needs a running leader and a running follower.");
  }

  void aRefusalIsSeenWithinTwoSecondsOfTheClick() {
    open(true);
    run("set topic test_repli min.insync.replicas=2");
    run("advance 3s");
    core_->resume();
    const Time clicked = shown().now;
    action("cluster.below_min_isr")->trigger();
    QVERIFY(until([&] { return said().contains(QStringLiteral("under min ISR")); }));
    QVERIFY2(shown().now - clicked < secs(2), qPrintable(QString::number((shown().now - clicked).us)));
    QVERIFY(!shown().paused);
  }

  void aSlowFollowerLeavesTheIsrAtTheMomentAnnounced() {
    open(true);
    run("advance 3s");
    run("freeze replica test_repli-1 1");
    settle();
    QVERIFY(shown().future && !shown().future->coming.empty());
    const auto& coming = shown().future->coming;
    const auto found = std::find_if(coming.begin(), coming.end(), [](const api::Coming& c) { return c.kind == EventKind::isr_shrunk; });
    QVERIFY(found != coming.end());
    const api::Coming out = *found;
    core_->set_stops(true);
    core_->resume();
    QVERIFY(until([&] { return waits(); }));
    QCOMPARE(shown().now + micros(1), out.at);
    const auto in_isr = [&] { return shown().topics[0]->partitions[1]->isr.size(); };
    QCOMPARE(in_isr(), std::size_t{3});
    clickCaption();
    QVERIFY(until([&] { return in_isr() == 2; }));
    QVERIFY(shown().now - out.at < millis(40));
    run("thaw replica test_repli-1 1");
    settle();
    const auto& then = shown().future->coming;
    const auto back = std::find_if(then.begin(), then.end(), [](const api::Coming& c) { return c.kind == EventKind::isr_expanded; });
    QVERIFY(back != then.end());
    const Time in = back->at;
    QVERIFY(until([&] { return waits(); }));
    QCOMPARE(shown().now + micros(1), in);
    clickCaption();
    QVERIFY(until([&] { return in_isr() == 3; }));
    QVERIFY(shown().now - in < millis(40));
  }

  void whatAnUncleanElectionLosesCanStillBePointedAt() {
    open(true);
    const auto partition = [&]() -> const api::PartitionView& { return *shown().topics[0]->partitions[0]; };
    const BrokerId leader = partition().leader;
    for (const char* line : {"set topic test_repli unclean.leader.election.enable=true min.insync.replicas=1", "producer set orders acks=1", "advance 3s"}) run(line);
    for (const int broker : {0, 1, 2})
      if (broker != leader.v) run("freeze replica test_repli-0 " + std::to_string(broker));
    run("advance 45s");
    QCOMPARE(partition().isr, std::vector{leader});
    core_->resume();
    settle();
    const QRectF kill = window_->canvas().controlRect(QStringLiteral("broker/%1/kill").arg(leader.v));
    QVERIFY(!kill.isEmpty());
    QTest::mouseClick(&window_->canvas(), Qt::LeftButton, {}, kill.center().toPoint());
    QVERIFY(until([&] { return partition().leader.v >= 0 && partition().leader != leader; }));
    settle();
    const QRectF row = window_->canvas().controlRect(QStringLiteral("partition/test_repli-0"));
    QTest::mouseClick(&window_->canvas(), Qt::LeftButton, {}, row.center().toPoint());
    QVERIFY(until([&] { return shown().records && shown().records->left_out; }));
    QVERIFY(shown().records->left_out->records > 10);
    settle();
    const QRectF gone = window_->canvas().controlRect(QStringLiteral("records/gone"));
    QVERIFY(!gone.isEmpty());
    // The lost records are the crosses below the banner.
    const double y = CanvasProbe::scene(window_->canvas()).records->acks.center().y();
    QString said;
    for (double x = gone.right() - 4; x > gone.left() && !said.contains(QStringLiteral("orders")); x -= 6) {
      const QPoint at = QPointF(x, y).toPoint();
      QHelpEvent help(QEvent::ToolTip, at, window_->canvas().mapToGlobal(at));
      QCoreApplication::sendEvent(&window_->canvas(), &help);
      said = QToolTip::text();
    }
    QVERIFY2(said.contains(QStringLiteral("orders")) && said.contains(QStringLiteral("acked but lost")), qPrintable(said));
  }

  void oneRecordIsFollowedStepByStep() {
    open(true);
    run("advance 3s");
    window_->run(cmd::ProducerSend{"orders", {}});
    QStringList steps;
    QVERIFY(until([&] {
      const QString now = said().startsWith(QLatin1String("Step ")) ? said() : QString();
      if (!now.isEmpty() && (steps.isEmpty() || steps.last() != now)) steps << now;
      return !steps.isEmpty() && now.isEmpty();
    }));
    QVERIFY2(steps.size() >= 5, qPrintable(steps.join(QLatin1Char('\n'))));
    QVERIFY(steps.first().startsWith(QStringLiteral("Step 1 of")));
    QVERIFY2(steps.last().contains(QStringLiteral("acks=all")), qPrintable(steps.join(QLatin1Char('\n'))));
    QVERIFY2(shown().paused, "time stood before");
  }

  void theStageLeavesNoTrace() {
    open(true);
    run("advance 3s");
    const auto docks = [&] {
      QStringList out;
      for (const auto* dock : window_->findChildren<QDockWidget*>())
        if (!dock->isHidden()) out << dock->objectName();
      out.sort();
      return out;
    };
    const QStringList before = docks();
    const bool large = window_->presenter().largeText();
    window_->stage().enter();
    settle();
    QVERIFY(window_->presenter().largeText() == large && shown().stops);
    QVERIFY(!window_->menu()->isVisible() && docks().isEmpty());
    run("kill broker 2");
    run("advance 12s");
    window_->stage().leave();
    settle();
    QCOMPARE(window_->presenter().largeText(), large);
    QVERIFY(window_->menu()->isVisible() && !shown().stops);
    QCOMPARE(docks(), before);
  }
};

HW_WINDOW_SUITE("ui.demonstration", TestDemonstration)

}  // namespace test_demonstration

#include "test_demonstration.moc"
