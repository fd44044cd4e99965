// What the first screen says of the application: the chart, the cards and the summary.
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <QMessageBox>
#include <QPushButton>
#include <QStatusBar>

#include "core/api/client_views.h"
#include "core/explain/log_landmarks.h"
#include "core/explain/outlook.h"
#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/docks/why_panel.h"
#include "ui/language/language.h"
#include "ui/shared/cost_words.h"
#include "ui/timebar/side_by_side.h"
#include "ui/timebar/time_bar.h"

namespace test_application_view {

using namespace hw;
using namespace hw::ui;

#define HW_SHOWS(part) QVERIFY2(painted().contains(QRegularExpression(part)), qPrintable(painted()))

class TestApplicationView : public QObject, private HandWindow {
  Q_OBJECT

  ClientChart& chart() { return *window_->timeBar().chart(); }
  bool has(const QString& id) { return !window_->canvas().controlRect(id).isEmpty(); }

  QString painted() {
    QStringList all;
    for (const PaintedText& text : paintedTexts(*window_)) all << text.text;
    return all.join(' ').remove(QChar(0x200b));
  }

  void play(const QString& lines, bool what_if = false) {
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true, .what_if = what_if, .foresight = !what_if}, {1280, 720});
    window_->canvas().setShowDetails(true);
    for (const QString& line : ("advance 10s;" + lines).split(';')) run(line.toStdString());
  }

  void explainFirstMark() {
    QTest::mouseClick(&chart(), Qt::LeftButton, {}, chart().marks().at(0).rect.center().toPoint());
    QVERIFY(until([this] { return window_->why().shown() > 0; }, 2000));
    settle();
  }

  void loseRecords() {
    play(
        "producer set orders acks=1;lag broker 0 5s;lag broker 2 5s;advance 3s;kill broker 1;lag broker 0 0s;lag broker 2 "
        "0s;advance 15s");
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

  void oneScreenTellsWhatAKillCost() {
    play("set topic test_repli min.insync.replicas=2;advance 1s;kill broker 1;advance 15s");
    HW_SHOWS(R"(Writes resumed after 9 s\. Nothing was lost or duplicated\.)");
    QCOMPARE(painted().count(" s: broker 1 unavailable"), 2);
    QCOMPARE(painted().count(QRegularExpression(R"(P\d \d,\d,\d [02],[02] under-replicated)")), 6);
    HW_SHOWS("Has read every acked record since it joined");
    const api::RecordFlow& writes = shown().experience->writes;
    QCOMPARE(std::accumulate(writes.per_second.begin(), writes.per_second.end(), 0.0), 260.0);
    QCOMPARE(writes.per_second.at(15), 0.0);
  }

  void aStalledConsumerSaysWhy() {
    play("producer set orders acks=1;set topic test_repli min.insync.replicas=3;stop broker 1;advance 10s");
    HW_SHOWS(R"(Stalled for \d+ s: under min ISR \d+ records above the high watermark)");
    QVERIFY(!painted().contains("Has read every"));
  }

  void aClickOnAPastStallExplainsIt() {
    play("kill broker 1;advance 20s");
    explainFirstMark();
    HW_SHOWS("Broker 1 killed.*Producer orders has");
    QCOMPARE(chart().marks().size(), 2U);
  }

  void aClickOnALossNamesTheActionsAndTheAcks() {
    loseRecords();
    HW_SHOWS(QStringLiteral("%1 lost").arg(shown().producers.front().ledger.acked_then_lost));
    explainFirstMark();
    QStringList why;
    for (const QLabel* label : window_->why().findChildren<QLabel*>()) why << label->text().remove(QChar(0x200b));
    for (const char* part : {"acks=1", "5 s", "Broker 1 killed"}) QVERIFY2(why.join(' ').contains(part), qPrintable(why.join(' ')));
    QVERIFY(window_->why().mapTo(window_.get(), QPoint()).x() >= window_->canvas().width());
  }

  void twoRunsGetTheWholeCanvasAndAVerdict() {
    loseRecords();
    explainFirstMark();
    for (QPushButton* button : window_->why().findChildren<QPushButton*>())
      if (button->accessibleDescription().startsWith("Broker 1 killed")) button->click();
    QVERIFY(until([this] { return window_->sideBySide().bothShown(); }));
    pass(100);
    settle();
    HW_SHOWS(R"(The left run has 0 records lost and 0 s without writes, against [1-9]\d* records lost and stalls for)");
    HW_SHOWS("Without: Broker 1 killed");
    QVERIFY(has("cell/test_repli-5/2") && !window_->why().isVisible());
  }

  void aStallNamesTheLagBeforeAKill() {
    loseRecords();
    HW_SHOWS(R"(s: waiting for brokers 0.{1,5}2; broker 1 unavailable)");
  }

  void theCaptionNamesAMissingCoordinator() {
    play(
        "cluster brokers=3 offsets.topic.replication.factor=4;topic create t replication=3;producer start p topic=t;"
        "consumer start c group=g topic=t;advance 30s");
    HW_SHOWS("stalled: too few brokers for __consumer_offsets");
  }

  void aLossHasItsCauseAndTheCardsAgree() {
    play("producer set orders acks=1;lag broker 0 10s;advance 1s;lag broker 2 10s;advance 6s;kill broker 1;advance 14900ms");
    HW_SHOWS("Brokers 0, 2 lag. Broker 1 killed. 26 records lost without acks=all. c1 stalled on 4 partitions");
    HW_SHOWS(QStringLiteral(" %1 records above").arg(shown().producers.front().pending->acked_uncommitted));
    HW_SHOWS("4 of 6 partitions stalled for up to");
  }

  void aStallKeepsTheDelayWithWhichItBegan() {
    play("kill broker 1;advance 12s;lag broker 0 6s;advance 3s;kill broker 2;lag broker 0 0s;advance 15s");
    const QStringList labels = CostWords::stallLabels(shown().experience->writes.stalls.back());
    QVERIFY2(labels.front().contains("waiting for broker 0; broker 2 unavailable"), qPrintable(labels.front()));
  }

  void aRowNamesTheMinIsrInForce() {
    play("topic alter test_repli replication=1;advance 5s;set topic test_repli min.insync.replicas=2;advance 1s");
    QCOMPARE(painted().count("ISR has 1, needs 1"), 6);
  }

  void anImpossibleReplicationFactorIsRefusedWithoutAQuestion() {
    play("topic alter test_repli replication=1;advance 5s;set topic test_repli min.insync.replicas=2;kill broker 1;advance 12s");
    emit window_->canvas().commandRequested(cmd::TopicReplication{"test_repli", 3});
    QVERIFY(until([this] { return painted().contains("cannot have 3 replicas"); }, 2000));
    emit window_->canvas().commandRequested(cmd::TopicReplication{"test_repli", 2});
    QVERIFY(until([this] { return painted().contains("has no leader"); }, 2000));
  }

  void theCaptionOffersWhyDuringAStall() {
    play("kill broker 1;advance 4s");
    window_->findChild<CaptionStrip*>()->button(CaptionStrip::Button::why)->click();
    HW_SHOWS("Why\\?");
    QVERIFY(until([this] { return window_->why().shown() > 0; }, 2000));
  }

  void theCompareButtonStaysInPlace() {
    play("advance 1s");
    const QRectF button = window_->canvas().controlRect("reruns");
    for (const char* line : {"kill broker 1", "advance 15s"}) run(line);
    QCOMPARE(window_->canvas().controlRect("reruns"), button);
  }

  void aConsumerCountsTheUncommittedRecordsOfAllItsPartitions() {
    play("set topic test_repli min.insync.replicas=2;advance 3s;stop broker 2;advance 7s;kill broker 1;advance 14s");
    std::int64_t above = 0;
    for (const auto& partition : shown().topics.front()->partitions)
      for (const api::ReplicaView& replica : partition->replicas)
        if (replica.leader) above += replica.leo - replica.hw;
    HW_SHOWS(QStringLiteral(" %1 records? above").arg(above));
  }

  void aConsumerDoesNotCountFromTheCheckpointOfADeadLeader() {
    play("producer set orders acks=1;advance 3s;kill broker 1;advance 4900ms");
    HW_SHOWS(QStringLiteral("\u2265 %1 records above").arg(shown().producers.front().pending->acked_uncommitted));
    QCOMPARE(painted().count(QChar(0x2265)), 2);
  }

  void theChartCountsAStallUpToThePresent() {
    play("kill broker 1;advance 4200ms");
    QCOMPARE(shown().experience->writes.stalls.back().end, shown().now);
    HW_SHOWS("Consumers stalled for");
  }

  void aSecondKillDoesNotSeemToHealPartitions() {
    play("kill broker 1;advance 13s;kill broker 2;advance 2s");
    QVERIFY(!painted().contains("3 under-replicated"));
  }

  void aFailingProducerIsNotExpectedToFailLater() {
    play("kill all;advance 100s");
    HW_SHOWS("Records fail in 2. s");
    run("advance 21s");
    QVERIFY2(!painted().contains("Records fail in"), qPrintable(painted()));
  }

  void aShortLagOnlyDelays() {
    play("producer set orders acks=1;lag broker 1 950ms;advance 10500ms");
    HW_SHOWS("Consumer c1 is up to 1.. s behind the leader");
  }

  void aRestartedFollowerIsNotOffline() {
    play("kill broker 1;advance 2s;start broker 1;advance 4s");
    QCOMPARE(painted().count("Still in ISR"), 4);
    HW_SHOWS("Broker 1 Starting");
    QVERIFY2(!painted().contains("Offline"), qPrintable(painted()));
    HW_SHOWS("Broker 1 killed and restarted. 2 leaders unreachable.");
  }

  void undoClearsAnAnswerThatNamesTheUndoneAction() {
    play("kill broker 1;advance 20s");
    explainFirstMark();
    QVERIFY(window_->why().shown() > 0);
    core_->undo();
    QVERIFY(until([this] { return window_->why().shown() == 0; }, 2000));
  }

  void undoKeepsTheBranchesMadeSinceStartOver() {
    play("advance 1s");
    core_->start_over();
    for (const char* line : {"advance 5s", "kill broker 1", "advance 20s"}) run(line);
    explainFirstMark();
    for (QPushButton* button : window_->why().findChildren<QPushButton*>())
      if (button->accessibleDescription().startsWith("Broker 1 killed")) button->click();
    QVERIFY(until([this] { return window_->sideBySide().bothShown(); }, 2000));
    core_->undo();
    pass(100);
    QCOMPARE(shown().time.branches.size(), 2U);
  }

  void aProducerThatAvoidsOfflinePartitionsIsNotCalledStalled() {
    play(
        "topic alter test_repli replication=1;advance 5s;producer stop orders;kill broker 1;advance 12s;"
        "producer start late topic=test_repli rate=10/s;advance 5s");
    QVERIFY(shown().producers.back().ledger.acked > 40);
    HW_SHOWS("2 partitions offline. 2 clients stalled, 1 completely.");
  }

  void theHeadlineCountsAcksZeroRecordsThatReachedNoLog() {
    play(
        "producer set orders acks=0;lag broker 0 5s;lag broker 2 5s;advance 2s;pause broker 1;advance 1s;kill broker 1;advance "
        "11s");
    HW_SHOWS(QStringLiteral(R"(records lost \(%1 in total\))").arg(shown().producers.front().ledger.unconfirmed_lost));
  }

  void theHeadlineCountsWhatADeposedLeaderKeepsAccepting() {
    for (const QString acks : {"0", "1"}) {
      closeAll();
      play("cluster brokers=2 racks=east,west;topic create t assignment=1:0;producer start app topic=t client.rack=west acks=" +
           acks + ";advance 5s;isolate rack west;advance 20s");
      const auto& ledger = shown().producers.front().ledger;
      QVERIFY(ledger.acked_then_lost + ledger.unconfirmed_lost > 190);
      HW_SHOWS(QStringLiteral(R"(isolated\. %1 records lost\.)").arg(ledger.acked_then_lost + ledger.unconfirmed_lost));
    }
  }

  void aStallThatUndoReturnsToContinues() {
    play("kill broker 1;advance 4s;start broker 1;advance 20s");
    QVERIFY(!painted().contains("so far"));
    core_->undo();
    pass(100);
    settle();
    HW_SHOWS(R"(Waiting \d s for broker 1.*A stall of \d s so far)");
    QVERIFY2(chart().accessibleDescription().contains("to the present"), qPrintable(chart().accessibleDescription()));
  }

  void aRebalanceDoesNotRestartAConsumersStall() {
    play("producer set orders acks=1;set topic test_repli min.insync.replicas=3;stop broker 1;advance 10s");
    const Time start = shown().consumers.front().wait->stalled_since;
    run("consumer start c2 topic=test_repli group=" + shown().consumers.front().group);
    run("advance 10s");
    run("consumer kill c2");
    run("consumer start c3 topic=test_repli group=" + shown().consumers.front().group);
    run("advance 60s");
    QCOMPARE(shown().consumers.front().wait->stalled_since, start);
  }

  void aRebalanceIsNotTheCauseOfAnOutage() {
    play("set topic test_repli min.insync.replicas=3;stop broker 1;advance 10s");
    run("consumer start c2 topic=test_repli group=" + shown().consumers.front().group);
    run("advance 1s");
    HW_SHOWS("Broker 1 stopped. 6 partitions under min ISR");
    QVERIFY2(!painted().contains("Cause: "), qPrintable(painted()));
  }

  void aReassignmentThatCannotEndCanBeCancelled() {
    play(
        "set topic test_repli min.insync.replicas=2;lag broker 1 58s;advance 50s;stop broker 0;advance 8s;"
        "topic alter test_repli replication=2;lag broker 1 0s;advance 10s");
    HW_SHOWS("4 under-replicated");
    QCOMPARE(painted().count("1,2 at min ISR"), 2);
    QTimer::singleShot(0, this, [] {
      auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
      QVERIFY(box != nullptr);
      for (QAbstractButton* button : box->buttons())
        if (button->text() == "Cancel the reassignment") button->click();
    });
    emit window_->canvas().commandRequested(cmd::TopicReplication{"test_repli", 3});
    run("advance 1s");
    for (const auto& partition : shown().topics.front()->partitions) QVERIFY(partition->removing.empty());
  }

  void twoProducersAreCountedTogether() {
    play(
        "producer start fast topic=test_repli acks=1 rate=10/s;set topic test_repli min.insync.replicas=3;lag broker 1 58s;advance "
        "70s");
    QCOMPARE(shown().experience->writes.stalls.back().partitions, 0U);
  }

  void aWaitIsAsLongAsTheLatencyAndNotBlamedOnALaterLag() {
    play("lag broker 2 900ms;advance 12s;lag broker 1 58s;advance 14s");
    HW_SHOWS(R"(Latency > (\d+) s .*Waiting \1 s, now for broker)");
  }

  void theEndOfAStallIsNotForecastBeforeItBegins() {
    play("kill broker 1;advance 10ms");
    HW_SHOWS("Election in");
    QVERIFY(!painted().contains("no longer stalled"));
  }

  void expiredRecordsAreNotSaidToWaitInTheLog() {
    play("stop broker 0;advance 5050ms;set topic test_repli min.insync.replicas=3;advance 123s");
    QVERIFY(shown().producers.front().ledger.failed > 0);
    HW_SHOWS(QStringLiteral("Producer orders is stalled. %1 records failed").arg(shown().producers.front().ledger.failed));
  }

  void aStallThatBeganOnSomePartitionsSaysSo() {
    play("freeze replica test_repli-0 1;producer set orders acks=1;advance 15s;kill all;advance 4s");
    HW_SHOWS(R"(6 of 6 partitions stalled for up to 1\d s)");
  }

  void aRaisedLagDoesNotTurnAnEndingDelayIntoAStall() {
    play("lag broker 2 1s;advance 10900ms;lag broker 2 60s;advance 3s");
    QCOMPARE(shown().experience->reads.stalls.size(), 1U);
    QVERIFY2(!painted().contains("The ISR keeps broker 2"), qPrintable(painted()));
  }

  void lagOnInternalTopicsIsNotDenied() {
    play(
        "cluster brokers=3;topic create t assignment=0,1,2;consumer start a group=g topic=t;advance 10s;lag broker 0 60s;lag "
        "broker 1 60s;consumer start b group=g topic=t;advance 15s");
    HW_SHOWS("stalled: coordinator unavailable|2 consumers stalled");
    QVERIFY2(!painted().contains(QRegularExpression("No effect|All replicas are in sync")), qPrintable(painted()));
  }

  void aBrokerThatStopsOrStartsHasNoFailureForecast() {
    play("advance 1s", true);
    QTest::mouseMove(&window_->canvas(), window_->canvas().controlRect("broker/0/kill").center().toPoint());
    QTRY_VERIFY_WITH_TIMEOUT((pass(100), painted().contains("If broker 0 died")), tests::kPatienceMs);
    window_->bridge().submit(cmd::BrokerAction{cmd::BrokerVerb::stop, BrokerId{0}, 0});
    QVERIFY(until([this] { return painted().contains("Shutting down"); }, 2000));
    QVERIFY(!painted().contains("If broker 0 died"));
    run("advance 15s");
    window_->bridge().submit(cmd::BrokerAction{cmd::BrokerVerb::start, BrokerId{0}, 0});
    QVERIFY(until([this] { return painted().contains("Starting"); }, 2000));
    QVERIFY(!painted().contains("If broker 0 died"));
  }

  void overlappingStallsAreNotCalledOneLongStall() {
    play(
        "producer set orders acks=1;freeze replica test_repli-0 1;advance 8s;freeze replica test_repli-1 1;advance 4s;thaw replica "
        "test_repli-0 1;advance 3s");
    HW_SHOWS(R"(1 of 6 partitions stalled for up to \d s.* Lag: unknown)");
  }

  void aRejectedReplicationFactorNamesBothConditions() {
    play("topic create t assignment=0,1,2;advance 1s;kill broker 1;advance 15s");
    window_->bridge().submit(cmd::TopicReplication{.name = "t", .replication = 3});
    QVERIFY(until([this] { return window_->statusBar()->currentMessage().endsWith("also needs a leader."); }, 2000));
  }

  void anExpiryIsNotCalledARequestTimeout() {
    play("stop broker 0;advance 5050ms;set topic test_repli min.insync.replicas=3;advance 110s");
    HW_SHOWS("Records fail in");
    run("advance 13s");
    HW_SHOWS("Delivery timeout");
    HW_SHOWS(QStringLiteral("%1 records failed").arg(shown().producers.front().ledger.failed));
    QVERIFY2(!painted().contains("REQUEST_TIMED_OUT"), qPrintable(painted()));
  }

  void aFollowerOutsideTheIsrCanHoldBackCommits() {
    play(
        "producer start p2 topic=test_repli rate=10/s acks=1 key=sequence;lag broker 1 1s;advance 12s;lag broker 1 22s;advance "
        "41s");
    run("advance 10s");
    HW_SHOWS("Broker 1 lags by 22 s. Commits wait on 4 partitions");
    run("set topic test_repli min.insync.replicas=3");
    run("advance 8s");
    HW_SHOWS(R"(stalled for (up to )?\d+ s\. Now: under min ISR)");
  }

  void anUncommittedRecordIsNeverSaidToBeRead() {
    play("producer set orders acks=1;stop broker 1;advance 5050ms;set topic test_repli min.insync.replicas=3;advance 100ms");
    QVERIFY2(!painted().contains("Has read every"), qPrintable(painted()));
  }

  void twoKillsAreBothNamed() {
    play("kill broker 0;advance 5s;kill broker 1;advance 1s");
    HW_SHOWS("Brokers 0, 1 killed. 4 leaders unreachable");
  }

  void aHarmlessUncleanElectionIsExplained() {
    play("kill broker 0;kill broker 1;advance 15s;kill broker 2;advance 15s");
    HW_SHOWS("Kafka waits for broker 2");
    HW_SHOWS("In the ELR");
    run("start broker 2");
    run("advance 10s");
    HW_SHOWS("With no ISR or ELR, the last known leader is elected");
    HW_SHOWS("6 last known leaders elected");
  }

  void anEvictionNamesItsCoordinator() {
    play("consumer kill c1;advance 50s");
    HW_SHOWS(R"(c1 evicted by broker \d)");
  }

  void whyGivesTheSpanOfSeveralAcknowledgements() {
    loseRecords();
    explainFirstMark();
    QStringList links;
    for (const QPushButton* button : window_->why().findChildren<QPushButton*>()) links << button->text();
    QVERIFY2(links.join('\n').contains(QRegularExpression("00:1[01]\\S* \u2013 00:1[23].*client")), qPrintable(links.join('\n')));
  }

  void theFollowersOfAnIsolatedLeaderDoNotLag() {
    play("advance 50ms;isolate broker 1;advance 5s");
    for (const auto& partition : shown().topics.front()->partitions)
      for (const api::ReplicaView& replica : partition->replicas)
        QCOMPARE(replica.status() == api::ReplicaStatus::lagging, replica.broker == BrokerId{1} && !replica.leader);
    run("advance 10s");
    HW_SHOWS(R"(2 of 6 partitions stalled for up to 1\d s\. Now: leader change)");
  }

  void anOfflineInternalPartitionCountsAsAnOutage() {
    play(
        "cluster brokers=3 offsets.topic.replication.factor=1;topic create t replication=3;consumer start c group=g "
        "topic=t;advance 5s;kill broker 1;advance 15s");
    QVERIFY(explain::has_or_expects_outage(shown()));
  }

  void whyInTheCaptionSelectsNothing() {
    play("kill broker 1;advance 15s");
    window_->findChild<CaptionStrip*>()->button(CaptionStrip::Button::why)->click();
    QVERIFY(until([this] { return window_->why().shown() > 0; }, 2000));
    QCOMPARE(window_->canvas().selection().kind, Selection::Kind::none);
  }

  void theChartDoesNotCallOverlappingStallsOneStall() {
    play(
        "freeze replica test_repli-0 1;advance 8s;freeze replica test_repli-1 1;advance 4s;thaw replica test_repli-0 1;advance "
        "6s;thaw replica test_repli-1 1;advance 3s");
    QVERIFY2(chart().marks().at(0).tip.contains("4 of 6 partitions stalled for up to 12 s"), qPrintable(chart().marks().at(0).tip));
  }

  void theGatesSayWhyAKillStopsEveryPartition() {
    play("kill broker 1;advance 4s");
    HW_SHOWS("2 leaders unreachable.*are stalled.*acks=all waits for broker 1");
  }

  void theCaptionGivesTheWaitAndNotTheLag() {
    play("lag broker 1 2400ms;advance 15s");
    HW_SHOWS(R"(Requests queue up, so writes wait ([5-9]|1\d)(\.\d)? s)");
  }

  void theTimelineDoesNotKeepACountThatHasChanged() {
    play(
        "cluster brokers=3;topic create t assignment=0:1:2,0:1:2;advance 1s;freeze replica t-0 1;advance 1s;freeze replica t-1 "
        "1;advance 25s");
    HW_SHOWS("Broker 1: lagging on 2 partitions");
  }

  void committedRecordsAreNotSaidToWaitForAFollower() {
    play(
        "cluster brokers=3;topic create t assignment=0:1:2;producer start p topic=t rate=10/s acks=1;lag broker 2 1s;advance "
        "12s;lag broker 2 22s;advance 41s");
    const auto is_awaited = [this] { return shown().topics.front()->partitions.front()->replicas.back().awaited_outside_isr; };
    for (int second = 0; second < 60 && !is_awaited(); ++second) run("advance 1s");
    QVERIFY(is_awaited());
    HW_SHOWS("Broker 2 lags by 22 s. Commits wait on 1 partition");
  }

  void aConsumerDoesNotClaimTheRecordsOfAnotherMember() {
    play("consumer start c2 topic=test_repli group=g1;advance 20s;consumer kill c2;advance 60s");
    HW_SHOWS("Has read its share");
  }

  void anOutageComesBeforeOutdatedMetadata() {
    play(
        "set topic test_repli min.insync.replicas=2;kill broker 1;advance 18s;lag broker 0 6s;advance 3s;kill broker 2;lag broker "
        "0 0s;advance 20s");
    QCOMPARE(shown().producers.front().wait->obstacle.detail, api::StallReason::min_isr);
  }

  void aConsumerDoesNotInheritTheStallOfAKilledMember() {
    play("consumer start c2 topic=test_repli group=g1;advance 20s");
    window_->bridge().submit(cmd::ConsumerStop{.name = "c2", .kill = true});
    QVERIFY(until([this] { return painted().contains("At 00:30: Consumer c2 killed"); }, 2000));
    for (const char* line : {"advance 19s", "kill all", "advance 4s"}) run(line);
    const api::ClientWait& wait = *shown().consumers.front().wait;
    QVERIFY(wait.obstacle.detail != api::StallReason::unowned && shown().now - wait.stalled_since < secs(5));
  }

  void recordsAboveANewLeadersHighWatermarkAreNotCalledUncommitted() {
    play(
        "cluster brokers=2;topic create t assignment=0:1,0:1 min.insync.replicas=2;producer start p topic=t rate=10/s acks=1;lag "
        "broker 1 8s;advance 30s;kill broker 0;advance 15s");
    HW_SHOWS("committed above the HW");
    QVERIFY2(!painted().contains(QRegularExpression("(un|not )committed")), qPrintable(painted()));
    window_->canvas().showRecords(shown().topics.front()->partitions.front()->id);
    QVERIFY2(until([this] { return painted().contains("last known to the new leader"); }, 2000), qPrintable(painted()));
    HW_SHOWS("committed above the HW");
    QVERIFY2(!painted().contains(QRegularExpression("([Uu]n|not )committed")), qPrintable(painted()));
  }

  void startOverKeepsTheCoordinator() {
    play("advance 1s");
    const BrokerId coordinator = shown().groups.front().coordinator;
    core_->start_over();
    run("advance 5s");
    QVERIFY(shown().now < Time{} + secs(10));
    QCOMPARE(shown().groups.front().coordinator, coordinator);
  }

  void anOfflinePartitionHasItsHighWatermarkOnTheLastLeader() {
    play(
        "cluster brokers=2;topic create t assignment=0:1;producer start p topic=t count=3;advance 10s;kill broker 0;advance "
        "15s;kill broker "
        "1;advance 15s");
    QCOMPARE(api::landmarks_of(*shown().topics.front()->partitions.front()).reference, 1U);
  }

  void aStallNamesTheFirstRebalance() {
    play(
        "cluster brokers=3;topic create t partitions=6 replication=3;producer start p topic=t;consumer start a group=g "
        "topic=t;consumer start b "
        "group=g topic=t;advance 2s;kill broker 1;advance 25s");
    QVERIFY2(chart().accessibleDescription().contains("rebalance; "), qPrintable(chart().accessibleDescription()));
    window_->resize(1920, 1080);
    settle();
    HW_SHOWS("acked records since it joined");
  }

  void aPartitionWithoutAnEligibleReplicaNamesItsFix() {
    play("kill all;advance 15s;set topic test_repli min.insync.replicas=2;start all;advance 15s");
    HW_SHOWS("Only an unclean election helps");
    for (const char* line : {"elect unclean test_repli", "advance 5s"}) run(line);
    for (const auto& partition : shown().topics.front()->partitions) QVERIFY(partition->leader != kNoBroker);
  }

  void aProducerThatFailsOnSomePartitionsIsNotExpectedToFailLater() {
    play("topic alter test_repli replication=1;advance 5s;kill broker 1;advance 127s");
    QVERIFY(shown().producers.front().ledger.failed > 0);
    QVERIFY2(!painted().contains("records from producer orders fail"), qPrintable(painted()));
  }

  void aLongerLogDoesNotShowTheHighWatermarkOfTheLastLeader() {
    play(
        "cluster brokers=2;topic create t assignment=0:1;lag broker 1 10s;advance 1s;producer start p topic=t acks=1 "
        "count=20;advance 3s;"
        "kill broker 0;advance 15s;kill broker 1;advance 15s");
    const api::PartitionView& partition = *shown().topics.front()->partitions.front();
    QVERIFY(partition.replicas[0].leo > partition.replicas[1].leo);
    QCOMPARE(api::landmarks_of(partition).reference, 1U);
  }

  void aFormerCoordinatorsRebalanceIsNotForecast() {
    play("advance 1s");
    run("isolate broker " + std::to_string(shown().groups.front().coordinator.v));
    run("advance 38s");
    QVERIFY(until([this] { return shown().future != nullptr; }, 20000));
    for (const api::Coming* event : explain::expected_events(shown()))
      QVERIFY(event->kind != EventKind::group_rebalance || event->at > shown().now + secs(10));
  }

  void internalTopicsAreNotCalledInSync() {
    play(
        "cluster brokers=3;topic create t assignment=0:1,1:0;consumer start c group=g topic=t;advance 5s;stop broker 2;advance 5s");
    HW_SHOWS("Broker 2 stopped. 1 broker down");
    QVERIFY2(!painted().contains("are in sync"), qPrintable(painted()));
  }

  void recordsThatACutLinkHoldsAreNotCalledSafe() {
    play("producer set orders acks=0;advance 1s;isolate broker 1;advance 6s");
    QCOMPARE(shown().experience->writes.stalls.at(0).partitions, 2U);
    run("advance 54s");
    HW_SHOWS(R"(\d{3} sent but not delivered)");
    QVERIFY(CostWords::verdict(shown(), shown()).contains("sent but not delivered"));
  }

  void aSlowProducerIsNotExpectedToEndAStall() {
    play("lag broker 2 450ms;advance 10s");
    for (int second = 0; second < 20; ++second) {
      run("advance 1s");
      pass(100);
      QVERIFY2(std::ranges::none_of(explain::expected_events(shown()), &api::Coming::recovers), qPrintable(painted()));
    }
  }

  void aPastStallKeepsItsMissingCoordinator() {
    play(
        "set topic test_repli min.insync.replicas=3;stop broker 0;advance 12s;kill broker 2;advance 15s;stop broker 1;advance 24s;"
        "start broker 0;advance 16s;start broker 1,2;advance 15s");
    QVERIFY2(chart().accessibleDescription().contains("no leader; coordinator unavailable"),
             qPrintable(chart().accessibleDescription()));
  }

  void aLeaderRebalanceDoesNotInheritAnOldStall() {
    play("kill broker 0;advance 2s;start broker 0;advance 295s");
    HW_SHOWS("Automatic leader rebalance");
    QVERIFY2(!painted().contains("Writes resumed"), qPrintable(painted()));
  }

  void aNewStallDoesNotClaimItsExtent() {
    play("kill broker 1;advance 1550ms");
    HW_SHOWS("A stall of 1 s so far: broker 1 unavailable");
    QVERIFY2(!painted().contains(QRegularExpression("partitions? stalled for up to [\\d.]+ s so far")), qPrintable(painted()));
    run("advance 4s");
    HW_SHOWS("Stopped for 5 s so far");
  }

  void twelveBrokersKeepTheirLabels() {
    play("cluster brokers=12;topic create t partitions=12 replication=3;advance 1s;kill broker 3;advance 12s");
    for (int broker = 0; broker < 12; ++broker) {
      const QString id = QStringLiteral("broker/%1").arg(broker);
      const QRectF header = window_->canvas().controlRect(id).translated(window_->canvas().mapTo(window_.get(), QPoint()));
      const auto names_it = [&](const PaintedText& text) {
        return text.text == QString::number(broker) && header.contains(text.rect);
      };
      QVERIFY2(std::ranges::any_of(paintedTexts(*window_), names_it), qPrintable(id));
      QVERIFY2(has(id + "/power") && has(id + "/lag") == (broker != 3), qPrintable(id));
    }
    HW_SHOWS(" 3 Killed ");
    QCOMPARE(painted().count(QRegularExpression(R"(\d,\d under-replicated)")), 3);
  }

  void theInspectorShowsADeadMemberOfTheIsr() {
    play("topic create t assignment=0:1:2;advance 1s;kill broker 1;advance 1s");
    emit window_->canvas().activated(Selection::ofPartition(shown().topics.back()->partitions.front()->id));
    settle();
    HW_SHOWS("an ISR member is offline");
  }
};

HW_WINDOW_SUITE("ui.application_view", TestApplicationView)

}  // namespace test_application_view

#include "test_application_view.moc"
