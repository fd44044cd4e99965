// The caption names the real cause, and never reassures while something is stuck.
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <numeric>
#include <random>

#include "tests/seeds.h"
#include "tests/ui/captions/caption_check.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/language/language.h"
#include "ui/models/event_model.h"
#include "ui/shared/text.h"
#include "ui/timebar/next_line.h"

namespace test_captions {

using namespace hw;
using namespace hw::ui;

/// A core and its event log, without a window.
class NarratedRun {
 public:
  explicit NarratedRun(const QStringList& lines, bool foresight = false)
      : core_(scenario::Session{}, {.paused = true, .foresight = foresight}) {
    run(lines);
  }

  /// Returns false if the cluster rejects the line.
  bool attempt(const QString& line) {
    core_.run(tests::commands(line.toStdString()), false);
    std::vector<api::CommandResult> results;
    core_.pass_until([&] { return !(results = core_.take_results()).empty(); });
    now_ = core_.latest();
    std::int64_t dropped = 0;
    const std::vector<Event> news = core_.take_events(100'000, &dropped);
    model_.append(news);
    events_.insert(events_.end(), news.begin(), news.end());
    return results.at(0).ok;
  }

  void run(const QStringList& lines) {
    for (const QString& line : lines) QVERIFY2(attempt(line), qPrintable(line));
  }

  std::shared_ptr<const api::Snapshot> now() const { return now_; }
  const std::vector<Event>& events() const { return events_; }
  CaptionText caption() const { return narrate(*now_, explain::recent_events_of(model_.log(), *now_)); }
  QString headline() const { return caption().headline.value(0); }
  QString explanation() const { return caption().explanation.value(0); }
  QString nextLine() const {
    NextLine line;
    line.apply(now_);
    return line.words();
  }

 private:
  tests::CoreByHand core_;
  EventModel model_;
  std::vector<Event> events_;
  std::shared_ptr<const api::Snapshot> now_;
};

QStringList onePartition() {
  return {"cluster brokers=3",
          "topic create orders assignment=0:1:2 min.insync.replicas=2",
          "producer start checkout topic=orders acks=all rate=1/s key=sequence",
          "producer start logs topic=orders acks=1 rate=2/s key=sequence",
          "consumer start billing group=billing topic=orders",
          "advance 20s"};
}

QStringList threePartitions() {
  return {"cluster brokers=3", "topic create orders assignment=2:0:1,0:1:2,1:2:0 min.insync.replicas=2",
          "producer start checkout topic=orders acks=all rate=5/s key=sequence", "advance 3s"};
}

QString randomAction(std::mt19937& random) {
  const auto pick = [&random](const QStringList& choices) {
    return choices.at(static_cast<qsizetype>(random() % static_cast<unsigned>(choices.size())));
  };
  const QString broker = pick({"0", "1", "2", "3"});
  const QString partition = pick({"orders-0", "orders-1", "orders-2", "orders-3"});
  const QString lag = pick({"800ms", "5s", "60s"});
  const QString number = pick({"1", "2", "3"});
  return pick({"stop broker " + broker, "kill broker " + broker, "kill broker " + broker, "start broker " + broker,
               "start broker " + broker, "start broker " + broker, "pause broker " + broker, "resume broker " + broker,
               "lag broker " + broker + " " + lag, "lag broker " + broker + " 0", "freeze replica " + partition + " " + broker,
               "set topic orders min.insync.replicas=" + number, "elect preferred all", "elect unclean orders", "bring-back",
               "bring-back", "topic create extra" + number + " partitions=1 replication=2"});
}

class TestCaptions : public QObject, private HandWindow {
  Q_OBJECT

 private slots:
  void init() { Language::instance().choose("en"); }
  void cleanup() { closeAll(); }

  void aRestartedBrokerSaysWhatItWaitsFor() {
    NarratedRun run(threePartitions());
    run.run({"stop broker 2", "advance 4s", "start broker 2", "advance 2s"});
    QVERIFY2(run.explanation().startsWith("The old session of broker 2 must end before it can register again."),
             qPrintable(run.explanation()));
  }

  void aLaterStartIsNotBlamedForAnEarlierKill() {
    NarratedRun run(threePartitions());
    run.run({"stop broker 2", "advance 14s", "kill broker 0", "advance 1s", "start broker 2", "advance 1200ms"});
    QCOMPARE(run.headline(), "Broker 2 running. Broker 2 joined the ISR of 1 partition. Still unreachable: 2 leaders.");
    QVERIFY2(
        run.explanation().startsWith("Broker 0 killed at 00:17. No leader is elected until the session of broker 0 times out."),
        qPrintable(run.explanation()));
    run.run({"advance 20s"});
    QCOMPARE(run.headline(), "Broker 0 killed at 00:17. 2 new leaders: orders-0 on broker 1, orders-1 on broker 1.");
    QCOMPARE(run.explanation(),
             "Writes stopped for 8.5 s (broker 0 unavailable). Nothing was lost or duplicated. "
             "Broker 0's session timed out 9 s after its last heartbeat. Broker 1 was the first remaining in-sync replica in "
             "the list 2, 0, 1 of "
             "orders-0. 3 partitions under-replicated. Preferred leaders wait for the controller's check, in 261 s (every 300 s).");
  }

  void aFollowerThatResumesFetchingIsNotBlamedForALoss() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1:2", "advance 1s",
                     "producer start logs topic=orders rate=5/s acks=1", "advance 4s", "freeze replica orders-0 1",
                     "freeze replica orders-0 2", "advance 1s", "kill broker 0", "thaw replica orders-0 1",
                     "thaw replica orders-0 2", "advance 10s"});
    QCOMPARE(run.headline(), "Broker 0 killed (SIGKILL). 5 records lost. 1 new leader: orders-0 on broker 1.");
    run.run({"producer stop logs", "advance 10s"});
    QVERIFY2(run.explanation().endsWith("In total, 5 records lost."), qPrintable(run.explanation()));
  }

  void aQuickRestartIsNotBlamedForTheSessionTimeout() {
    NarratedRun run(threePartitions());
    run.run({"kill broker 0", "advance 2s", "start broker 0", "advance 20s"});
    QCOMPARE(run.headline(), "Broker 0 killed at 00:03. 1 new leader: orders-1 on broker 1.");
  }

  void everyRecordThatADeposedLeaderAcknowledgedIsCounted() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1:2",
                     "producer start web topic=orders rate=10/s acks=1", "advance 3s", "pause broker 0", "advance 11s",
                     "resume broker 0", "advance 1s"});
    QCOMPARE(run.now()->producers.front().ledger.acked_then_lost, 112);
    QCOMPARE(run.headline(), "Broker 0 paused at 00:03. 112 records lost. 1 new leader: orders-0 on broker 1.");
  }

  void aNewControllerAndACompactionAreMentioned() {
    NarratedRun quorum({"cluster ids=1,2,3 controllers=3", "topic create orders assignment=1:2:3", "advance 3s",
                        "kill controller 101", "advance 5s"});
    QCOMPARE(quorum.headline(), "Controller 101 killed.");
    QVERIFY2(quorum.explanation().contains("is the active controller"), qPrintable(quorum.explanation()));
    NarratedRun log({"cluster brokers=1", "topic create users assignment=0 cleanup.policy=compact segment.ms=1000", "advance 1s",
                     "producer start web topic=users rate=5/s key=fixed:a", "advance 40s"});
    QVERIFY2(log.explanation().startsWith("Partition users-0: compaction removed"), qPrintable(log.explanation()));
  }

  void everyFailedBrokerIsNamedWithItsOwnFailure() {
    NarratedRun run({"cluster brokers=6", "topic create orders assignment=0:3,1:4,2:5,0:1,3:4", "advance 5s", "kill broker 0",
                     "kill broker 1", "pause broker 2", "advance 15s"});
    QVERIFY2(
        run.headline().startsWith("Brokers 0, 1 killed (SIGKILL). Broker 2 paused (SIGSTOP). 1 partition offline. 3 new leaders"),
        qPrintable(run.headline()));
    QVERIFY2(run.explanation().contains("The sessions of brokers 0, 1, 2 timed out 9 s after their last heartbeats."),
             qPrintable(run.explanation()));
  }

  void aKilledConsumerDoesNotStallTheOtherMembers() {
    NarratedRun run({"cluster brokers=3", "topic create orders partitions=2 replication=3",
                     "producer start p topic=orders rate=20/s key=sequence", "consumer start c1 group=g topic=orders",
                     "consumer start c2 group=g topic=orders", "advance 14s", "consumer kill c1", "advance 10s"});
    QVERIFY2(run.headline().startsWith("Consumer c1 killed."), qPrintable(run.headline()));
    QVERIFY(run.now()->experience->reads.is_stalled() && !run.now()->consumers.at(1).wait);
    run.run({"topic create other", "advance 45s"});
    QVERIFY2(run.explanation().contains("no running owner") && run.explanation().contains("processed twice"),
             qPrintable(run.explanation()));
  }

  void aFormerCoordinatorsEvictionIsNotForecast() {
    for (const char* broker : {"0", "1", "2"}) {
      NarratedRun run({"cluster brokers=3", "topic create t replication=3", "consumer start c group=g topic=t", "advance 8s",
                       QString("isolate broker ") + broker, "advance 38s"},
                      true);
      const bool is_forecast = run.nextLine().contains("removed from group");
      run.run({"advance 30s"});
      const auto is_real = [&](const Event& event) {
        return event.title == "group.member.evicted"_msg && QString::number(event.broker.v) != broker;
      };
      QVERIFY2(!is_forecast || std::ranges::any_of(run.events(), is_real), broker);
    }
  }

  void aLossBesideARecoveryHasBothCounts() {
    NarratedRun run({"cluster brokers=2", "topic create t assignment=0:1", "advance 2s", "freeze replica t-0 1",
                     "produce t count=3 acks=1", "kill broker 0", "advance 12s", "thaw replica t-0 1", "produce t count=5 acks=1",
                     "kill broker 1", "advance 12s", "start broker 0", "advance 12s", "elect unclean t-0", "advance 1s"});
    QVERIFY2(run.headline().contains("5 records lost, 3 others recovered."), qPrintable(run.headline()));
  }

  void aSlowShutdownIsDatedByItsBeginning() {
    NarratedRun run(threePartitions());
    run.run({"isolate broker 1", "advance 12s", "stop broker 1", "advance 12s", "bring-back", "advance 12s"});
    QVERIFY2(run.headline().startsWith("Broker 1 began to shut down at"), qPrintable(run.headline()));
  }

  void aForecastCountsFurtherPartitionsAsMore() {
    NarratedRun run({"cluster brokers=4", "topic create orders assignment=0:1,2:3 min.insync.replicas=2", "advance 2s",
                     "stop broker 1", "advance 5s", "kill broker 3", "advance 2s"},
                    true);
    QVERIFY2(run.nextLine().contains("Then 1 more partition will be under min ISR"), qPrintable(run.nextLine()));
  }

  void aNewTopicIsNotCreditedWithTheAutomaticRebalance() {
    NarratedRun run(threePartitions());
    run.run({"stop broker 2", "advance 5s", "start broker 2", "advance 5s", "topic create tour partitions=1 replication=3",
             "advance 300s"});
    QCOMPARE(run.headline(), "Automatic leader rebalance. 1 new leader: orders-0 on broker 2.");
    QCOMPARE(run.explanation(),
             "Broker 2 is the preferred leader of orders-0, because it is first in the list 2, 0, 1. Writes did not stop. Nothing "
             "was lost or duplicated. All replicas are in sync.");
  }

  void aBrokerIsNotStoppedUntilItStops() {
    NarratedRun run(threePartitions(), true);
    run.run({"stop broker 2", "advance 1s"});
    QCOMPARE(run.headline(), "Broker 2 shutting down. 1 new leader: orders-0 on broker 0.");
    QVERIFY2(run.nextLine().endsWith("broker 2 stops"), qPrintable(run.nextLine()));
    run.run({"advance 3s"});
    QCOMPARE(run.headline(), "Broker 2 stopped. 1 new leader: orders-0 on broker 0.");
  }

  void aLaggingFollowerHoldsUpTheHighWatermark() {
    NarratedRun run(onePartition(), true);
    run.run({"lag broker 2 60s", "advance 22s"});
    QCOMPARE(run.headline(), "Broker 2 is 45 records behind, so orders-0 cannot commit them.");
    QCOMPARE(run.explanation(),
             "Broker 2's fetches are delayed by 60 s. The high watermark waits for every ISR member. acks=all is blocked. acks=1 "
             "continues. Consumers see nothing new.");
    QCOMPARE(run.nextLine(),
             "Next, in 18.0 s: broker 2 leaves the ISR of orders-0. The ISR keeps 2 replicas, enough for min ISR 2, so commits "
             "resume. The 30 s lag limit is checked every 15 s. In 18.0 s: producer checkout is no longer stalled.");
    QCOMPARE(text::title(run.events().at(static_cast<std::size_t>(run.caption().subject.v - 1))),
             "Broker 2's fetches are delayed by 60 s");
  }

  void recordsOnOneBrokerAreCounted() {
    NarratedRun run(
        {"cluster brokers=3", "topic create orders assignment=0:1:2,1:2:0,2:0:1,0:2:1,1:0:2,2:1:0 min.insync.replicas=2",
         "producer start checkout topic=orders acks=1 rate=12/s key=sequence", "advance 30s", "kill broker 0", "advance 15s",
         "lag broker 2 60s", "advance 6s", "advance 6s"},
        true);
    QCOMPARE(run.headline(),
             "Broker 2 lags, so new records are not committed on 3 partitions. 86 acknowledged records exist only on broker 1.");
    QVERIFY2(run.explanation().contains("The ISRs of 6 partitions lack broker 0. Broker 0 killed at 00:30."),
             qPrintable(run.explanation()));
    QVERIFY2(run.nextLine().contains("3 partitions will be under min ISR"), qPrintable(run.nextLine()));
  }

  void theCountOfSoleCopiesFollowsASlowFollower() {
    NarratedRun run({"cluster brokers=2", "topic create orders assignment=0:1", "advance 1s", "lag broker 1 3s", "advance 1s",
                     "producer start logs topic=orders acks=1 rate=10/s", "advance 50ms"});
    for (int step = 0; step < 40; ++step) {
      run.run({"advance 300ms"});
      const api::PartitionView& partition = *firstUserTopic(*run.now())->partitions.front();
      QCOMPARE(partition.acked_on_leader_only, partition.replicas.at(1).behind);
    }
  }

  void aReassignmentThatSlowsAProducerIsNamed() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1", "topic create archive assignment=0",
                     "produce archive count=2000 record.size=10000 acks=all", "bandwidth broker 0 1MB",
                     "producer start web topic=orders rate=20/s record.size=5000 acks=all", "advance 3s",
                     "reassign archive-0 replicas=0,2"});
    QCOMPARE(run.headline(), "Partition archive-0: reassignment to brokers 0,2 started.");
    run.run({"advance 8s"});
    QVERIFY2(run.headline().startsWith("Producer web is slow: "), qPrintable(run.headline()));
    QCOMPARE(run.explanation(), "Broker 0 is limited to 1 MB per second, and the reassignment of archive-0 uses that bandwidth.");
    run.run({"reassign cancel archive-0", "advance 4s", "reassign archive-0 replicas=0,2 throttle=100000", "advance 18s"});
    QCOMPARE(run.explanation(), "The throttled new replica of archive-0 on broker 2 is 1792 records behind.");
  }

  void bothErrorsUnderMinIsrAreConnected() {
    NarratedRun run(onePartition());
    run.run({"lag broker 1 60s", "lag broker 2 60s", "advance 45s"});
    QVERIFY2(run.explanation().startsWith(
                 "New acks=all writes get NOT_ENOUGH_REPLICAS. Those already in the log wait until REQUEST_TIMED_OUT."),
             qPrintable(run.explanation()));
  }

  void theStripFollowsALagThatGrowsWithoutEvents() {
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true}, {1280, 720});
    run("advance 10s");
    run("lag broker 2 60s");
    const std::int64_t events = shown().events;
    QCOMPARE(window_->captionStrip().headline()->text(), "Broker 2's fetches are delayed by 60 s.");
    run("advance 3s");
    QCOMPARE(shown().events, events);
    const QString headline = window_->captionStrip().headline()->text();
    QVERIFY2(headline.contains("commit"), qPrintable(headline));
  }

  void theCheckRejectsFalseCaptions() {
    NarratedRun run(threePartitions());
    run.run({"stop broker 2", "advance 4s", "kill broker 0", "advance 1s", "start broker 2", "advance 20s"});
    const auto before = run.now();
    run.run({"advance 1s"});
    std::map<QString, int> uses;
    const auto wrong = [&](const char* headline, const char* explanation) {
      return tests::falseSentences(headline, explanation, {run.events(), *run.now(), *before}, uses).size();
    };
    QCOMPARE(wrong("Broker 0 killed at 00:07. 2 new leaders: orders-0 on broker 1, orders-1 on broker 1.", ""), 0);
    QCOMPARE(wrong("Broker 0 killed at 00:07. 3 new leaders: orders-0 on broker 1, orders-1 on broker 1.", ""), 1);
    QCOMPARE(wrong("Broker 2 running. 2 new leaders: orders-0 on broker 1, orders-1 on broker 1.", ""), 1);
    QCOMPARE(wrong("Broker 2 running.", "Broker 0's session timed out 9 s after its last heartbeat. All replicas are in sync."), 2);
  }

  void noCleanElectionIsPromisedAfterACrash() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1:2 min.insync.replicas=2", "advance 2s",
                     "kill broker 2", "advance 12s", "kill broker 1", "advance 12s", "kill broker 0", "advance 12s"});
    QVERIFY2(run.explanation().contains("Kafka waits for brokers 0, 1, and then elects the last known leader of"),
             qPrintable(run.explanation()));
    QVERIFY(!run.explanation().contains("A clean election"));
  }

  void theHeadlineNamesTheBrokerThatIsDown() {
    NarratedRun run(threePartitions());
    run.run({"kill broker 0", "advance 1s", "start broker 0", "advance 4s", "kill broker 2", "advance 6s"});
    QVERIFY2(run.headline().startsWith("Broker 2 killed (SIGKILL). 1 leader unreachable."), qPrintable(run.headline()));
  }

  void theCutThatBlocksACommitIsNamed() {
    NarratedRun run({"cluster brokers=4", "topic create orders assignment=0:1", "producer start p topic=orders rate=5/s acks=1",
                     "advance 5s", "cut 0<->1", "cut 2<->3", "advance 1s"});
    QVERIFY2(run.explanation().startsWith("The link from broker 0 to broker 1 is cut."), qPrintable(run.explanation()));
  }

  void aStalledProducerComesBeforeThePartitionsThatCanCommit() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1,0:2",
                     "producer start p topic=orders rate=9/s key=sequence", "advance 5s", "isolate broker 1", "advance 6s"});
    QVERIFY2(run.explanation().startsWith("Producer p is stalled"), qPrintable(run.explanation()));
    QVERIFY2(run.explanation().contains("can commit on 1 of 2 partitions"), qPrintable(run.explanation()));
  }

  void aStallOfSomePartitionsSaysSo() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1,0:2", "consumer start c group=g topic=orders",
                     "producer start p topic=orders rate=9/s acks=1 key=sequence", "advance 9s", "lag broker 1 60s", "advance 9s"});
    QVERIFY2(run.explanation().endsWith("Consumers see nothing new on the stalled partitions."), qPrintable(run.explanation()));
  }

  void oneLineReconcilesTheNumbersOfALoss() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1:2", "advance 1s", "freeze replica orders-0 1",
                     "freeze replica orders-0 2", "produce orders count=5 acks=0", "produce orders count=5 acks=1",
                     "producer start all topic=orders rate=100/s count=5 acks=all linger.ms=200", "advance 1s", "kill broker 0",
                     "thaw replica orders-0 1", "thaw replica orders-0 2", "advance 12s"},
                    true);
    QVERIFY2(run.headline().contains("10 records lost."), qPrintable(run.headline()));
    QVERIFY2(run.explanation().startsWith("Without acks=all, those writes did not wait for followers. Of 15 divergent records: 5 "
                                          "acknowledged and lost, 5 lost with acks=0, 5 that the old "
                                          "leader had not acknowledged."),
             qPrintable(run.explanation()));
  }

  void nextNamesAComingLossAndRecovery() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1:2", "advance 1s", "freeze replica orders-0 1",
                     "freeze replica orders-0 2", "producer start web topic=orders rate=5/s acks=1", "advance 1s", "kill broker 0",
                     "advance 2s"},
                    true);
    QVERIFY2(run.nextLine().contains("acknowledged records of web are lost."), qPrintable(run.nextLine()));
    QVERIFY2(run.nextLine().endsWith("producer web is no longer stalled."), qPrintable(run.nextLine()));
  }

  void aCaptionDoesNotOutliveItsAction() {
    NarratedRun run(
        {"cluster brokers=3", "topic create orders assignment=0:1", "advance 1s", "produce orders count=1", "advance 40s"});
    QCOMPARE(run.headline(), "Producer produce1 has finished.");
    run.run({"reassign orders-0 replicas=0,1,2", "advance 40s"});
    QVERIFY2(run.headline().startsWith("Partition orders-0: reassignment complete"), qPrintable(run.headline()));
  }

  void aLagThatFallsIsNotCalledGrowing() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1:2", "producer start p topic=orders rate=50/s",
                     "consumer start c group=g topic=orders work.ms=50", "advance 30s"});
    QCOMPARE(run.headline(), "The lag of group g is growing.");
    run.run({"producer set p rate=1/s", "advance 1s"});
    QVERIFY2(!run.headline().contains("growing"), qPrintable(run.headline()));
  }

  void everyClaimBelongsToItsCausalChain() {
    std::map<QString, int> uses;
    int failures = 0;
    std::vector<unsigned> seeds(tests::seeds(12U, 400U));
    std::iota(seeds.begin(), seeds.end(), 1U);
    // In these, records are lost long after the leader rebalance that caused it.
    seeds.insert(seeds.end(), {46, 250, 309});
    // In these, an election or a fault coincides with a broker's failure, or only some of the lost records are still divergent.
    seeds.insert(seeds.end(), {28, 48, 241, 294});
    for (const unsigned seed : seeds) {
      if (failures >= 20) break;
      std::mt19937 random(seed);
      QStringList script{seed % 3 == 0 ? "cluster brokers=4 preset=2.8" : "cluster brokers=4",
                         "topic create orders partitions=4 replication=3 min.insync.replicas=2",
                         "producer start checkout topic=orders acks=all rate=3/s key=sequence",
                         "producer start logs topic=orders acks=1 rate=3/s key=sequence",
                         seed % 2 == 0 ? "advance 200s" : "advance 3s"};
      NarratedRun run(script);
      QStringList wrong;
      for (int step = 0; step < 60 && wrong.isEmpty(); ++step) {
        for (auto actions = random() % 3; actions > 0; --actions)
          if (const QString action = randomAction(random); run.attempt(action)) script << action;
        const std::array waits{1, 300, 2000, 6000, 14000};
        script << QStringLiteral("advance %1ms").arg(waits.at(random() % waits.size()));
        run.run({script.back()});
        const auto before = run.now();
        script << "advance 1100ms";
        run.run({script.back()});
        wrong = tests::falseSentences(run.headline(), run.explanation(), {run.events(), *run.now(), *before}, uses);
      }
      if (wrong.isEmpty()) continue;
      ++failures;
      qInfo("seed %u: %s\n  in: %s / %s", seed, qPrintable(wrong.join(" | ")), qPrintable(run.headline()),
            qPrintable(run.explanation()));
      qInfo("script: %s", qPrintable(script.join("; ")));
    }
    QCOMPARE(failures, 0);
    for (const char* rule : {"broker action", "elections", "replica list", "preferred leader", "session", "ISR change", "outage",
                             "loss", "followers", "sole copies", "reassurance"})
      QVERIFY2(uses[rule] > 0, rule);
  }
};

HW_WINDOW_SUITE("ui.captions", TestCaptions)

}  // namespace test_captions

#include "test_captions.moc"
