// The words of the caption. tests/sim/claims_test.cpp checks the claims that they are made of.
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <random>

#include "tests/seeds.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/caption/claim_words.h"
#include "ui/caption/word_limit.h"
#include "ui/docks/why_panel.h"
#include "ui/language/language.h"
#include "ui/models/event_model.h"
#include "ui/shared/coming.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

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
  explain::Situation situation() const { return explain::situation_of(*now_, explain::recent_events_of(model_.log(), *now_)); }
  CaptionText caption() const { return narrate(*now_, explain::recent_events_of(model_.log(), *now_)); }
  QString headline() const { return caption().headline.value(0); }
  QString line() const { return caption().explanation.value(0); }
  QString countdown() const {
    const std::optional<explain::Countdown> next = situation().countdown;
    return next ? countdownWords(next->until, next->at - now_->now) : QString();
  }

 private:
  tests::CoreByHand core_;
  EventModel model_;
  std::vector<Event> events_;
  std::shared_ptr<const api::Snapshot> now_;
};

const char* const kOnePartition =
    "cluster brokers=3; topic create orders assignment=0:1:2 min.insync.replicas=2; producer start checkout topic=orders rate=1/s "
    "key=sequence; producer start logs topic=orders acks=1 rate=2/s key=sequence; consumer start billing group=billing "
    "topic=orders; "
    "advance 20s; ";
const char* const kThreePartitions =
    "cluster brokers=3; topic create orders assignment=2:0:1,0:1:2,1:2:0 min.insync.replicas=2; producer start checkout "
    "topic=orders "
    "rate=5/s key=sequence; advance 3s; ";
const char* const kSixPartitions =
    "cluster brokers=3; topic create test_repli partitions=6 replication=3; producer start orders topic=test_repli key=sequence "
    "rate=10/s; consumer start c1 group=g1 topic=test_repli; ";
const char* const kAllKilled =
    "set topic test_repli min.insync.replicas=2; advance 4438ms; kill broker 0; advance 2633ms; kill broker 1; advance 13246ms; "
    "kill "
    "broker 2; advance 10483ms; start broker 0; advance 5825ms; start broker 2; advance 5721ms";
const char* const kRackWithoutReplicas = "cluster brokers=4 racks=a,b,c,d; topic create t assignment=0:1:2 min.insync.replicas=2; ";
const char* const kFrozenFollowers =
    "cluster brokers=3; topic create orders assignment=0:1:2; advance 1s; producer start logs topic=orders rate=5/s acks=1; "
    "advance 4s; "
    "freeze replica orders-0 1; freeze replica orders-0 2; advance 1s; kill broker 0; thaw replica orders-0 1; thaw replica "
    "orders-0 2; "
    "advance 10s";

QStringList linesOf(const QString& script) { return script.split("; ", Qt::SkipEmptyParts); }

QString randomAction(std::mt19937& random) {
  const auto pick = [&random](const QStringList& choices) {
    return choices.at(static_cast<qsizetype>(random() % static_cast<unsigned>(choices.size())));
  };
  const QString broker = pick({"0", "1", "2", "3"});
  const QString other = pick({broker == "0" ? "3" : "0", broker == "1" ? "3" : "1", "controller", "checkout", "billing"});
  const QString number = pick({"1", "2", "3"});
  return pick({"stop broker " + broker,
               "kill broker " + broker,
               "kill broker " + broker,
               "start broker " + broker,
               "start all",
               "pause broker " + broker,
               "resume all",
               "lag broker " + broker + " " + pick({"800ms", "5s", "60s", "0"}),
               "freeze replica orders-" + number + " " + broker,
               "cut " + broker + "<->" + other,
               "jitter " + broker + "->" + other + " 2s",
               "isolate rack " + pick({"a", "b"}),
               "slow-disk broker " + broker + " 300ms",
               "fail-disk broker " + broker,
               "set topic orders min.insync.replicas=" + number,
               "producer set checkout acks=" + pick({"0", "1", "all"}),
               "consumer kill audit",
               "elect preferred all",
               "elect unclean orders",
               "bring-back",
               "bring-back",
               "rolling-restart",
               "topic alter orders replication=" + number,
               "topic create extra" + number + " partitions=1 replication=2"});
}

/// What is wrong with the words of the moment, in the present language.
QStringList wordingFaults(const NarratedRun& run, bool is_english) {
  const QString text = run.headline() + ' ' + run.line();
  QStringList faults;
  if (run.headline().isEmpty()) faults << "no headline";
  if (wordCount(text) + kCountdownWordsMax > kCaptionWordsMax) faults << "too long";
  if (text.contains(QRegularExpression("%[0-9n]|\u2026"))) faults << "not whole";
  if (text.contains(
          QRegularExpression("\\b(some|partly|mostly|overlapping|other causes)\\b", QRegularExpression::CaseInsensitiveOption)))
    faults << "vague";
  if ((run.headline() + run.line()).contains("。 ")) faults << "a blank after a Chinese full stop";
  QStringList stalled;
  for (const api::ProducerView& producer : run.now()->producers)
    if (producer.wait && producer.wait->is_stall) stalled << text::qs(producer.name);
  for (const api::ConsumerView& consumer : run.now()->consumers)
    if (consumer.wait && consumer.wait->is_stall) stalled << text::qs(consumer.name);
  const bool names_all = std::ranges::all_of(stalled, [&text](const QString& name) { return text.contains(name); });
  const bool counts_all =
      text.contains(QRegularExpression(QStringLiteral("\\b%1 (producers|consumers|clients) stalled\\b").arg(stalled.size())));
  if (is_english && !stalled.isEmpty() && !(text.contains("stalled") && (names_all || counts_all)))
    faults << "omits a stalled client";
  if (is_english && stalled.isEmpty() && text.contains(QRegularExpression("(is|are|s) stalled[.:]|is stalled on")))
    faults << "invents a stall";
  return faults;
}

class TestCaptions : public QObject, private HandWindow {
  Q_OBJECT

  static void row(const char* name, const QString& script, const char* headline, const char* line, const char* countdown = "") {
    QTest::newRow(name) << script << headline << line << countdown;
  }

  static void addRowsOfSeveralFaults() {
    const QString six = kSixPartitions;
    row("a producer that is cut off does not still write",
        "cluster brokers=3; topic create t assignment=0:1:2 min.insync.replicas=3; producer start p topic=t acks=1; advance 5s; "
        "stop broker 2; advance 15s; cut p<->0; advance 12s",
        "Link 0 ↔ p is cut.", "Producer p is stalled.", "Records fail in 108 s");
    row("commits wait beside an isolated rack",
        QString(kRackWithoutReplicas) +
            "producer start p topic=t acks=1; advance 5s; isolate rack d; advance 15s; lag broker 1 60s; advance 12s",
        "Broker 1 lags by 60 s. Commits wait on 1 partition.", "", "ISR shrinks in 28 s");
    row("a rack without replicas is not blamed",
        QString(kRackWithoutReplicas) +
            "producer start p topic=t; advance 5s; isolate rack d; advance 15s; lag broker 1 60s; advance 12s",
        "Broker 1 lags by 60 s. Commits wait on 1 partition.", "Producer p is stalled.", "ISR shrinks in 28 s");
    row("an in-sync follower can lack records",
        "cluster brokers=3; topic create test_repli partitions=6 replication=3 min.insync.replicas=2; producer start orders "
        "topic=test_repli acks=1 key=sequence rate=10/s; advance 5s; lag broker 1 950ms; lag broker 2 8500ms; advance 13s",
        "Broker 2 lags by 8500 ms. Commits wait on 4 partitions.", "3 acknowledged records exist only on broker 0.");
    row("an idle topic is not blamed for failures",
        six +
            "set topic test_repli min.insync.replicas=2; topic create idle partitions=3 replication=1; advance 5s; stop broker 0; "
            "advance 5s; stop broker 1; advance 130s",
        "Brokers 0, 1 stopped. 6 partitions under min ISR.", "Producer orders is stalled. 870 records failed.");
    row("acks=0 waits for nothing",
        six +
            "set topic test_repli min.insync.replicas=2; advance 5782ms; lag broker 2 22s; advance 39219ms; producer set orders "
            "acks=0; lag broker 1 60s; kill broker 0; advance 36112ms",
        "Brokers 1, 2 lag. Broker 0 killed. 1 partition under min ISR.", "Consumer c1 is stalled.", "ISR shrinks in 8.9 s");
    row("both kills are named", six + "advance 10s; kill broker 0; advance 3s; kill broker 1; advance 2s",
        "Brokers 0, 1 killed. 4 leaders unreachable.", "Producer orders and consumer c1 are stalled.", "Election in 2.5 s");
    row("an offline partition waits for its ELR", six + kAllKilled,
        "Broker 1 killed. Brokers 0, 2 killed and restarted. 6 partitions offline.", "2 clients stalled. Kafka waits for broker 1.",
        "Records fail in 82 s");
    row("the last known leader is elected", six + kAllKilled + "; start broker 1; advance 8s", "6 unclean elections.",
        "With no ISR or ELR, the last known leader is elected.", "Preferred election in 250 s");
    row("min ISR rejects acks=all",
        six + "advance 10s; kill broker 1; advance 15s; set topic test_repli min.insync.replicas=3; advance 5s",
        "Broker 1 killed. Min ISR set to 3. Now 6 partitions under min ISR.", "Producer orders is stalled: NOT_ENOUGH_REPLICAS.",
        "Records fail in 115 s");
    row("acks=1 writes what nobody can read",
        six +
            "advance 10s; kill broker 1; advance 15s; set topic test_repli min.insync.replicas=3; advance 5s; producer set orders "
            "acks=1; advance 5s",
        "Broker 1 killed. Min ISR set to 3. Now 6 partitions under min ISR.", "Consumer c1 is stalled.");
    row("a later start is not blamed for an earlier kill",
        QString(kThreePartitions) + "stop broker 2; advance 14s; kill broker 0; advance 1s; start broker 2; advance 21s",
        "Broker 0 killed. 2 new leaders.", "Writes resumed after 8.5 s. Nothing was lost or duplicated.",
        "Preferred election in 261 s");
    row("a stall of unsure cause is not replaced by good news",
        "cluster brokers=3; topic create t partitions=6 replication=3; producer start orders topic=t rate=10/s acks=all keys=60; "
        "consumer start c1 group=g1 topic=t; advance 6s; kill broker 1; advance 15s; start broker 1; advance 20s; pause broker 0; "
        "advance 45s",
        "Broker 0 paused. 3 new leaders.", "", "Preferred election in 214 s");
    row("causes that do not fit are all left out", kFrozenFollowers, "5 records lost.", "The lost writes did not use acks=all.");
    row("a truncation is a headline", QString(kFrozenFollowers) + "; start broker 0; advance 10s", "Broker 0 truncated 5 records.",
        "Records so far: 5 lost.", "Preferred election in 274 s");
    row("each broker has its own failure",
        "cluster brokers=6; topic create orders assignment=0:3,1:4,2:5,0:1,3:4; advance 5s; kill broker 0; kill broker 1; pause "
        "broker 2; advance 15s",
        "Brokers 0, 1 killed. 1 partition offline.", "Kafka waits for broker 1.");
    row("the cut that blocks a commit",
        "cluster brokers=4; topic create orders assignment=0:1; producer start p topic=orders rate=5/s acks=1; advance 5s; cut "
        "0<->1; cut 2<->3; advance 5s",
        "Link 0 ↔ 1 is cut. Commits wait on 1 partition.", "25 acknowledged records exist only on broker 0.",
        "ISR shrinks in 35 s");
    row("a slow disk on a dead broker is no cause",
        QString(kThreePartitions) + "slow-disk broker 1 20ms; advance 2s; kill broker 1; advance 4s",
        "Broker 1 killed. 1 leader unreachable.", "Producer checkout is stalled.", "Election in 5.0 s");
    row("a lag that has ended is not called present",
        QString(kThreePartitions) + "lag broker 1 60s; advance 20s; lag broker 1 2s; advance 20s",
        "Broker 1 lags by 2 s. Commits wait on 2 partitions.", "Requests queue up, so writes wait 11 s.");
    row("an old truncation does not hide a client that waits",
        "cluster brokers=3; topic create orders assignment=0:1:2; topic create logs assignment=2:1; producer start app "
        "topic=orders "
        "rate=20/s acks=1; producer start logger topic=logs rate=20/s acks=all; advance 10s; lag broker 1 5s; advance 20s; isolate "
        "broker 0; advance 45s; heal broker 0; advance 20s",
        "Broker 1 lags by 5 s. Commits wait on 1 partition.", "Requests queue up, so writes wait 29 s.");
    row("a power loss of all brokers is counted together",
        six +
            "set topic test_repli min.insync.replicas=2; advance 10s; kill broker 0,1,2 lose=3; advance 12s; start all; advance "
            "10s",
        "3 brokers lost power and restarted. 18 records lost.", "With no ISR or ELR, the last known leader is elected.",
        "Preferred election in 268 s");
    row("a leader that is cut off still acts as one",
        six + "producer set orders acks=1; advance 10s; cut 1<->0; cut 1<->2; cut 1<->controller; advance 20s",
        "Broker 1 is cut off. 73 records lost.", "c1 stalled on 2 partitions. Broker 1 still acts as a leader.",
        "Record loss in 500 ms");
    row("the count is that of the gates",
        "cluster brokers=3; topic create orders partitions=6 replication=3; producer start p topic=orders rate=20/s key=sequence; "
        "advance 15s; lag broker 2 4s; advance 12s",
        "Broker 2 lags by 4 s.", "Producer p is stalled or delayed on 4 of 6 partitions.");
    row("reads trail by the age of the oldest uncommitted record",
        "cluster brokers=3; topic create orders assignment=0:1:2 min.insync.replicas=2; producer start app topic=orders rate=10/s "
        "acks=1; consumer start reader group=g topic=orders; advance 5s; lag broker 1 3s; lag broker 2 3s; advance 4s; kill broker "
        "0; advance 15s; start broker 0; advance 5100ms",
        "Broker 2 lags by 3 s. Commits wait on 1 partition.", "Reads trail the leader by 4 s.");
    const QString lowered =
        "cluster brokers=3; topic create t partitions=6 replication=3; producer start orders topic=t rate=10/s acks=all keys=60; "
        "consumer start c1 group=g1 topic=t; advance 6s; kill broker 1; advance 6s; set topic t min.insync.replicas=3; advance 8s; "
        "set topic t min.insync.replicas=2; ";
    row("a stopped high watermark is not blamed on the old leader", lowered + "advance 5s",
        "Producer orders and consumer c1 are stalled: the high watermark has stopped.", "");
    row("a lowered min ISR does not hide the stall", lowered + "advance 20s", "Writes resumed after 30.4 s.",
        "Nothing was lost or duplicated.");
    row("a consumer has stopped", six + "advance 10s; consumer stop c1; advance 30s", "Consumer c1 stopped.", "");
    row("old news expires", six + "advance 10s; kill broker 1; advance 140s", "Broker 1 killed.", "6 partitions under-replicated.");
    row("a lost quorum",
        "cluster ids=1,2 combined=2; topic create orders assignment=1:2,2:1; producer start shop topic=orders rate=5/s keys=10; "
        "advance 10s; kill broker 1; advance 30s",
        "Broker 1 killed. No controller is active.", "Producer shop is stalled. Commits wait for broker 1.",
        "Records fail in 90 s");
  }

  static void addRowsOfOneFault() {
    const QString six = kSixPartitions;
    const QString three = kThreePartitions;
    row("healthy", six + "advance 10s", "All replicas are in sync.", "3 brokers · 6 partitions");
    row("a kill stalls both clients", six + "advance 10s; kill broker 1; advance 4s", "Broker 1 killed. 2 leaders unreachable.",
        "Producer orders and consumer c1 are stalled.", "Election in 4.0 s");
    row("a failover is summed up", six + "advance 10s; kill broker 1; advance 15s", "Broker 1 killed. 2 new leaders.",
        "Writes resumed after 8 s. Nothing was lost or duplicated.");
    row("a controlled shutdown", three + "stop broker 2; advance 1s", "Broker 2 shutting down. 1 new leader.",
        "3 partitions under-replicated.", "Shutdown ends in 1.5 s");
    row("a handover without a stall", three + "stop broker 2; advance 5s", "Broker 2 stopped. 1 new leader.",
        "Writes did not stop. Nothing was lost or duplicated.");
    row("a restart waits for the old session", three + "stop broker 2; advance 4s; start broker 2; advance 2s",
        "Broker 2 starting.", "The old session of broker 2 must end first.", "Broker returns in 7.0 s");
    row("a quick restart", three + "kill broker 0; advance 2s; start broker 0; advance 20s",
        "Broker 0 killed and restarted. 1 new leader.", "Writes resumed within 8.6 s. Nothing was lost.",
        "Preferred election in 275 s");
    row("a returning broker leads nothing", three + "stop broker 2; advance 12s; start broker 2; advance 10s",
        "Broker 2 started. It joined 3 ISRs.", "Preferred leaders await the controller's check.", "Preferred election in 275 s");
    row("a new topic is not credited with the rebalance",
        three + "stop broker 2; advance 5s; start broker 2; advance 5s; topic create tour replication=3; advance 300s",
        "Automatic leader rebalance. 1 new leader.", "Writes did not stop. Nothing was lost or duplicated.");
    row("a lagging follower", QString(kOnePartition) + "lag broker 2 60s; advance 22s",
        "Broker 2 lags by 60 s. Commits wait on 1 partition.", "Producer checkout and consumer billing are stalled.",
        "ISR shrinks in 18 s");
    row("a short lag queues the writes", six + "advance 10s; lag broker 1 950ms; advance 30s", "Broker 1 lags by 950 ms.",
        "Producer orders waits 4 s for acks, as requests queue up.");
    row("reads are late without a stall", six + "producer set orders acks=1; advance 5s; lag broker 2 4600ms; advance 60s",
        "Broker 2 lags by 4600 ms. Commits wait on 4 partitions.", "Reads trail the leader by 9 s.");
    row("an idle follower stays in the ISR",
        "cluster brokers=3; topic create t assignment=0:1:2; advance 2s; lag broker 1 40s; advance 50s", "Broker 1 lags by 40 s.",
        "The ISR keeps broker 1 where no record is missing.");
    row("a paused leader still gets requests",
        "cluster ids=1,2,3; topic create payments partitions=4 replication=3 min.insync.replicas=2; producer start till "
        "topic=payments rate=15/s key=sequence; consumer start books group=books topic=payments; advance 14s; pause broker 3; "
        "advance 30s",
        "Broker 3 paused. 1 new leader.", "Producer till is stalled on 1 of 4 partitions. It still uses broker 3.");
    row("a deposed leader loses what it acknowledged",
        "cluster brokers=3; topic create orders assignment=0:1:2; producer start web topic=orders rate=10/s acks=1; advance 3s; "
        "pause broker 0; advance 11s; resume broker 0; advance 1s",
        "Broker 0 paused earlier. 112 records lost.", "The lost writes did not use acks=all. Writes resumed after 11 s.",
        "Preferred election in 285 s");
    row("a killed member's partitions have no reader",
        six + "consumer start c2 group=g1 topic=test_repli; advance 14s; consumer kill c1; advance 10s", "Consumer c1 killed.",
        "No consumer is reading 3 of 6 partitions.", "Rebalance in 33 s");
    row("a group without a running member has no reader",
        six +
            "consumer start c2 group=g1 topic=test_repli; advance 14s; consumer kill c1; advance 5s; consumer stop c2; advance 5s",
        "At 00:14: Consumer c1 killed.", "No consumer is reading 6 of 6 partitions.", "Rebalance in 33 s");
    row("a new controller",
        "cluster ids=1,2,3 controllers=3; topic create orders assignment=1:2:3; advance 3s; kill controller 101; advance 5s",
        "Controller 101 killed. Controller 102 is the active controller, epoch 3.", "");
    row("a compaction",
        "cluster brokers=1; topic create users assignment=0 cleanup.policy=compact segment.ms=1000; advance 1s; producer start web "
        "topic=users rate=5/s key=fixed:a; advance 40s",
        "Partition users-0: compaction removed 78 of 79 records.", "");
    row("a finished command",
        "cluster brokers=3; topic create orders assignment=0:1; advance 1s; produce orders count=1; advance 40s",
        "Producer produce1 has finished.", "");
    row("a finished reassignment",
        "cluster brokers=3; topic create orders assignment=0:1; advance 1s; reassign orders-0 replicas=0,1,2; advance 40s",
        "Partition orders-0: reassignment complete, replicas 0,1,2. Broker 2 joined 1 ISR.", "");
  }

 private slots:
  void init() { Language::instance().choose("en"); }
  void cleanup() { closeAll(); }

  void says_data() {
    for (const char* column : {"script", "headline", "line", "countdown"}) QTest::addColumn<QString>(column);
    addRowsOfOneFault();
    addRowsOfSeveralFaults();
  }
  void says() {
    QFETCH(QString, script);
    QFETCH(QString, headline);
    QFETCH(QString, line);
    QFETCH(QString, countdown);
    const NarratedRun run(linesOf(script), true);
    QCOMPARE(run.headline() + " / " + run.line() + " / " + run.countdown(), headline + " / " + line + " / " + countdown);
  }

  void damageIsNotPushedOutByLaterNews() {
    using enum explain::Damage::Kind;
    const auto damage = [](const QString& script) {
      std::map<explain::Damage::Kind, std::int64_t> counts;
      for (const explain::Damage& each : NarratedRun(linesOf(kSixPartitions + script)).situation().damage)
        counts[each.kind] = each.count;
      return counts;
    };
    using Counts = std::map<explain::Damage::Kind, std::int64_t>;
    QVERIFY(damage("advance 10s").empty());
    QVERIFY(damage("advance 10s; kill broker 1; advance 12s; broker add 3; advance 10s") ==
            (Counts{{brokers_down, 1}, {under_replicated, 6}}));
    QVERIFY(damage("advance 10s; consumer stop c1; advance 30s") == (Counts{{unread, 300}}));
    QVERIFY(damage("advance 10s; kill broker 0,1,2 lose=3; advance 12s; start all; advance 200s").contains(lost));
    const QString crash =
        "consumer start w group=g2 topic=test_repli work.ms=50; advance 12s; consumer kill w; "
        "consumer start v group=g2 topic=test_repli work.ms=50; advance 60s";
    QVERIFY(damage(crash).contains(processed_twice));
    QVERIFY(damage("advance 5s; consumer start w group=g2 topic=test_repli poison=test_repli-0:20 on.poison=skip; advance 20s")
                .contains(skipped));
  }

  void theFigureUnderMinIsrExplainsAProducerThatItBlocks() {
    const NarratedRun run(
        linesOf(kSixPartitions + QString("set topic test_repli min.insync.replicas=2; advance 10s; kill broker 1; "
                                         "advance 15s; cut 0<->2; advance 50s")));
    const auto damage = run.situation().damage;
    const auto found = std::ranges::find(damage, explain::Damage::Kind::under_min_isr, &explain::Damage::kind);
    QVERIFY(found != damage.end());
    QCOMPARE(found->client.producer.v, 0);
  }

  void theDamageDoesNotShrinkWhenTheLastLeaderDies() {
    const NarratedRun run(linesOf(kSixPartitions + QString("set topic test_repli min.insync.replicas=2; advance 10s; "
                                                           "stop broker 1,2; advance 15s; kill broker 0; advance 3s")));
    const auto damage = run.situation().damage;
    const auto found = std::ranges::find(damage, explain::Damage::Kind::unreachable, &explain::Damage::kind);
    QVERIFY(found != damage.end());
    QCOMPARE(found->count, 6);
    QVERIFY(found->event.v > 0);
  }

  void aNewActionGivesNoAllClearDuringAnOutage() {
    NarratedRun run(
        linesOf(kSixPartitions + QString("advance 10s; kill broker 1; advance 20s; set topic test_repli min.insync.replicas=3; "
                                         "advance 6s; producer set orders acks=1")));
    for (int step = 0; step < 20; ++step) {
      run.run({"advance 200ms"});
      QVERIFY(run.situation().mood == explain::Mood::alarm);
      QVERIFY2(!run.line().contains("Nothing was lost"), qPrintable(run.line()));
    }
  }

  void aLongWaitIsAnAlarm() {
    const auto mood = [](const char* script) { return NarratedRun(linesOf(kSixPartitions + QString(script))).situation().mood; };
    QVERIFY(mood("advance 10s; lag broker 2 300ms; advance 30s") == explain::Mood::notice);
    const NarratedRun run(linesOf(kSixPartitions + QString("advance 10s; lag broker 2 5s; advance 120s")));
    QVERIFY(run.situation().claims.front().kind == explain::ClaimKind::slow_writes);
    QVERIFY(run.situation().mood == explain::Mood::alarm);
  }

  void aStoppedBrokerIsNotSaidToLag() {
    const NarratedRun run(
        linesOf(kSixPartitions + QString("advance 10s; stop broker 2; advance 10s; lag broker 2 5s; advance 2s")));
    QCOMPARE(run.headline(), QString("Broker 2's lag set to 5 s."));
  }

  void recordsAreNotCalledRepeatedBeforeTheyAreProcessed() {
    const NarratedRun run(
        linesOf(kSixPartitions + QString("advance 10s; consumer set c1 work.ms=150; consumer start c2 group=g1 topic=test_repli "
                                         "work.ms=150; advance 30s; consumer kill c2; advance 48s")));
    QVERIFY2(run.headline().contains("Consumer c1 went back to offset "), qPrintable(run.headline()));
  }

  void severalClientsGetNoShareThatTheGatesContradict() {
    const NarratedRun run(
        linesOf(kSixPartitions + QString("advance 10s; isolate broker 1; advance 3s; lag broker 2 2s; advance 20s")));
    QVERIFY2(run.line().startsWith("2 clients stalled, "), qPrintable(run.line()));
  }

  void unreadRecordsOutlastTheCoordinator() {
    const auto unread = [](const QString& script) {
      const auto damage = NarratedRun(linesOf(kSixPartitions + script)).situation().damage;
      const auto found = std::ranges::find(damage, explain::Damage::Kind::unread, &explain::Damage::kind);
      return found == damage.end() ? 0 : found->count;
    };
    for (const char* broker : {"0", "1", "2"})
      QVERIFY(unread(QStringLiteral("advance 10s; consumer stop c1; advance 20s; kill broker %1; advance 3s").arg(broker)) > 100);
  }

  void aDeadGroupReadsNoneOfItsPartitions() {
    const NarratedRun run(linesOf(kSixPartitions + QString("advance 10s; consumer kill c1; advance 400ms")));
    const explain::Situation now = run.situation();
    const auto unowned = std::ranges::find(now.claims, explain::ClaimKind::unowned, &explain::Claim::kind);
    QVERIFY(unowned != now.claims.end());
    QCOMPARE(unowned->partitions.size(), 6U);
  }

  void minIsrIsNotBlamedForAnOfflinePartition() {
    const NarratedRun run(
        linesOf(kSixPartitions + QString("advance 5s; topic create pay assignment=0; producer start p2 topic=pay; stop broker 0; "
                                         "advance 10s; set topic test_repli min.insync.replicas=3; advance 5s")));
    QVERIFY2(run.headline().contains("offline") && !run.headline().contains("Min ISR"), qPrintable(run.headline()));
  }

  void everyCutLinkOfABrokerIsCounted() {
    const NarratedRun run(
        linesOf(kSixPartitions + QString("advance 5s; cut 0<->controller; advance 20s; cut 0<->1; cut 0<->2; advance 3s")));
    QVERIFY2(!run.headline().contains("2 cut links"), qPrintable(run.headline()));
  }

  void aClickOnTheDamageAsksWhy() {
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true}, {1280, 720});
    for (const char* line : {"advance 10s", "kill broker 1", "advance 12s", "broker add 3", "advance 10s"}) run(line);
    settle();
    DamageLine* line = window_->captionStrip().damage();
    QCOMPARE(line->figures(), (QStringList{"1 broker down", "6 under-replicated"}));
    QTest::mouseClick(line, Qt::LeftButton, {}, QPoint(12, line->height() / 2));
    QVERIFY(until([&] { return window_->panels().why().shown() > 0; }));
  }

  void chineseSentencesHaveChineseUnitsAndSeparators() {
    Language::instance().choose("zh_TW");
    NarratedRun run(linesOf(QString(kSixPartitions) + "producer set orders acks=1; advance 12s; lag broker 1 50s; advance 14s"));
    QCOMPARE(run.headline(), QString("Broker 1 的抓取延遲 50 秒。4 個分割區的訊息等待提交。"));
    QCOMPARE(canvas::spacedBrokerList({BrokerId{0}, BrokerId{2}}), QString("0、2"));
    QCOMPARE(withNumbersApart("請求仍送往 broker 1。2 個分割區離線。"), QString("請求仍送往 broker 1。目前 2 個分割區離線。"));
  }

  void aFinishedOperationIsNotDatedByItsStart() {
    const NarratedRun run(linesOf(QString(kThreePartitions) +
                                  "rolling-restart; advance 4s; lag broker 2 1s; advance 6s; lag broker 2 0s; advance 50s"));
    const auto completion = std::find_if(run.events().rbegin(), run.events().rend(),
                                         [](const Event& event) { return event.kind == EventKind::operation; });
    QVERIFY(completion != run.events().rend());
    const QString dated = QStringLiteral("At %1: Rolling restart complete.").arg(canvas::wholeSeconds(completion->time));
    QVERIFY2(run.headline().startsWith(dated), qPrintable(run.headline()));
  }

  void aCellNamesTheLeaderJustBeforeTheNewOne() {
    const NarratedRun run(linesOf(
        "cluster brokers=3; topic create t assignment=2:1:0; advance 6s; kill broker 1; advance 3s; stop broker 2; advance 8s"));
    QCOMPARE(run.situation().changes.leaders.size(), 1U);
    QCOMPARE(run.situation().changes.leaders.begin()->second, (explain::LeaderChange{BrokerId{1}, BrokerId{0}}));
  }

  void theChartCountsOnlyWhatIsStillStalled() {
    const NarratedRun run(
        linesOf("cluster brokers=3; topic create orders assignment=1:0,1:0; topic create logs assignment=0:2; producer start app "
                "topic=orders "
                "rate=20/s acks=1 keys=7; producer start logger topic=logs rate=20/s acks=1; consumer start bill group=billing "
                "topic=orders; "
                "consumer start tail group=tails topic=logs; advance 10s; lag broker 2 40s; kill broker 1; advance 25s"));
    QCOMPARE(run.line(), "Consumer tail is stalled.");
    QCOMPARE(CostWords::stallLabels(run.now()->experience->reads.stalls.back()).at(1),
             "1 of 2 consumers stalled for up to 24 s so far");
  }

  void aContinuingStallCountsThePartitionsThatResumed() {
    NarratedRun run(
        linesOf("cluster brokers=4; topic create t assignment=1:0,1:0,1:3,2:0; producer start app topic=t rate=40/s "
                "acks=1 keys=50; advance 10s; kill broker 3; kill broker 1; advance 5s"));
    const auto label = [&run] { return CostWords::stallLabels(run.now()->experience->writes.stalls.back()).front(); };
    QVERIFY2(label().startsWith("3 of 4 partitions") && !label().contains("resumed"), qPrintable(label()));
    run.run({"advance 15s"});
    QVERIFY2(label().startsWith("1 of 4 partitions") && label().endsWith("(2 more partitions resumed)"), qPrintable(label()));
  }

  void aSlowProducerKeepsItsNameAfterAStalledOne() {
    const NarratedRun run(linesOf(QString(kOnePartition) + "advance 1s"));
    const explain::Claim stalled{.kind = explain::ClaimKind::stalled, .clients = {run.now()->producers.at(0).index}};
    const explain::Claim slow{.kind = explain::ClaimKind::slow_writes,
                              .facts = explain::claim::Latency{secs(2)},
                              .clients = {run.now()->producers.at(1).index}};
    const explain::RecentEvents recent;
    QCOMPARE(ClaimWords(*run.now(), recent).forms(slow, &stalled), QStringList{"Producer logs waits 2 s for acks."});
  }

  void cellsMarkOnlyTheLeadersThatTheCaptionCounts() {
    const NarratedRun run(linesOf(QString(kSixPartitions) + kAllKilled + "; start broker 1; advance 261150ms"));
    QCOMPARE(run.headline(), "Automatic leader rebalance. 4 new leaders.");
    QCOMPARE(run.situation().changes.leaders.size(), 4U);
  }

  void theCaptionAndTheChartGiveOneShare() {
    NarratedRun run(linesOf(QString(kSixPartitions) + "producer set orders acks=1; advance 10s; kill broker 1; advance 15s"));
    const QString label = CostWords::stallLabels(run.now()->experience->writes.stalls.back()).at(1);
    QVERIFY2(label.startsWith("2 of 6 partitions stalled for up to "), qPrintable(label));
    QCOMPARE(run.line(), "Writes stalled up to " + label.section("up to ", 1) + " on 2 of 6 partitions. Nothing was lost.");
  }

  void whyAsksAboutTheClientThatIsHurt() {
    NarratedRun run(linesOf(QString(kSixPartitions) + "advance 10s; lag broker 1 950ms; advance 30s"));
    QCOMPARE(run.situation().client, ClientIndex(run.now()->producers.front().index));
    run.run({"lag broker 1 0s", "advance 10s", "stop broker 1", "advance 5s"});
    QVERIFY(!run.situation().client.any());
    QCOMPARE(run.events().at(static_cast<std::size_t>(run.situation().event.v - 1)).kind, EventKind::leader_changed);
  }

  void aRealClusterGetsARuleAndNoMeasurement() {
    const NarratedRun run(linesOf(QString(kThreePartitions) + "stop broker 1,2; advance 12s"));
    api::Snapshot attached = *run.now();
    attached.source = std::make_shared<api::SourceView>();
    attached.producers.clear();
    attached.experience = nullptr;
    const CaptionText text = narrate(attached, {});
    QCOMPARE(text.headline.value(0), "3 partitions under min ISR.");
    QCOMPARE(text.explanation.value(0), "acks=all would be rejected.");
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

  void aFormerCoordinatorsEvictionIsNotForecast() {
    for (const char* broker : {"0", "1", "2"}) {
      NarratedRun run({"cluster brokers=3", "topic create t replication=3", "consumer start c group=g topic=t", "advance 8s",
                       QString("isolate broker ") + broker, "advance 38s"},
                      true);
      const bool is_forecast = coming::all(*run.now()).contains("removed from group");
      run.run({"advance 30s"});
      const auto is_real = [&](const Event& event) {
        return event.title == "group.member.evicted"_msg && QString::number(event.broker.v) != broker;
      };
      QVERIFY2(!is_forecast || std::ranges::any_of(run.events(), is_real), broker);
    }
  }

  void theStripFollowsALagThatGrowsWithoutEvents() {
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true}, {1280, 720});
    run("advance 10s");
    run("lag broker 2 60s");
    const std::int64_t events = shown().events;
    QCOMPARE(window_->captionStrip().headline()->text(), "Broker 2 lags by 60 s.");
    run("advance 3s");
    QCOMPARE(shown().events, events);
    const QString headline = window_->captionStrip().headline()->text();
    QVERIFY2(headline.contains("Commits wait"), qPrintable(headline));
  }

  void aLagThatFallsIsNotCalledGrowing() {
    NarratedRun run({"cluster brokers=3", "topic create orders assignment=0:1:2", "producer start p topic=orders rate=50/s",
                     "consumer start c group=g topic=orders work.ms=50", "advance 30s"});
    QCOMPARE(run.headline(), "The lag of group g is growing.");
    run.run({"producer set p rate=1/s", "advance 1s"});
    QVERIFY2(!run.headline().contains("growing"), qPrintable(run.headline()));
  }

  void everyCountdownIsShortInEveryLanguage() {
    using Until = explain::Countdown::Until;
    for (const char* language : {"en", "zh_TW", "zh_CN"}) {
      Language::instance().choose(language);
      for (int until = 0; until <= static_cast<int>(Until::failure); ++until) {
        for (const Duration left : {millis(80), millis(6500), secs(270)}) {
          const QString words = countdownWords(static_cast<Until>(until), left);
          QVERIFY2(wordCount(words) > 2 && wordCount(words) <= kCountdownWordsMax, qPrintable(words));
        }
      }
    }
  }

  void everyCaptionIsShortAndMentionsEachStalledClient() {
    for (unsigned seed = 1; seed <= tests::seeds(18U, 600U); ++seed) {
      const char* language = std::array{"en", "en", "en", "en", "zh_TW", "zh_CN"}.at(seed % 6);
      Language::instance().choose(language);
      std::mt19937 random(seed);
      QStringList script{seed % 4 == 0 ? "cluster brokers=4 racks=a,b preset=2.8" : "cluster brokers=4 racks=a,b combined=3",
                         "topic create orders partitions=4 replication=3 min.insync.replicas=2",
                         "topic create idle partitions=2 replication=1",
                         "producer start checkout topic=orders acks=all rate=3/s key=sequence",
                         "producer start logs topic=orders acks=1 rate=1/s partition=1",
                         "consumer start billing group=g topic=orders",
                         "consumer start audit group=g topic=orders",
                         "advance 8s"};
      NarratedRun run(script);
      for (int step = 0; step < 60; ++step) {
        for (auto actions = random() % 3; actions > 0; --actions)
          if (const QString action = randomAction(random); run.attempt(action)) script << action;
        script << QStringLiteral("advance %1ms").arg(std::array{1, 300, 2000, 6000, 14000}.at(random() % 5));
        run.run({script.back()});
        const QStringList faults = wordingFaults(run, language == QLatin1String("en"));
        const QStringList report{faults.join(", "), run.headline(), run.line(), script.join("; ")};
        QVERIFY2(faults.isEmpty(), qPrintable(report.join(" | ")));
      }
    }
  }
};

HW_WINDOW_SUITE("ui.captions", TestCaptions)

}  // namespace test_captions

#include "test_captions.moc"
