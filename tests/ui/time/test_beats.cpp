// At normal speed a failover plays in beats, and in every other case the clock keeps its speed.
#include "core/api/snapshot_lookup.h"
#include "tests/ui/hand_window.h"

#include "tests/ui/window_program.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/layout/leader_motion.h"
#include "ui/shell/frames.h"

namespace test_beats {

using namespace hw;
using namespace hw::ui;
using namespace std::chrono_literals;

// Broker 0 leads it at first.
constexpr TopicPartition kPartition{TopicIndex{0}, PartitionIndex{0}};
constexpr std::chrono::milliseconds kStep{20};

scenario::Session cluster() {
  return tests::session({"cluster brokers=3", "topic create t assignment=0:1:2,1:2:0,2:0:1,0:2:1,1:0:2,2:1:0",
                         "producer start p topic=t rate=10/s key=sequence acks=all", "advance 6s"});
}

std::vector<Offset> logEnds(const api::Snapshot& snapshot) {
  std::vector<Offset> ends;
  for (const auto& partition : snapshot.topics.front()->partitions)
    for (const api::ReplicaView& replica : partition->replicas) ends.push_back(replica.leo);
  return ends;
}

BrokerId leaderOf(const api::Snapshot& snapshot) { return api::partition_in(snapshot, kPartition)->leader; }

api::WireView wireOf(const api::Snapshot& snapshot) {
  return *std::ranges::find(snapshot.producers.front().record->wires, kPartition, &api::WireView::partition);
}

bool isGateClosed(const api::Snapshot& snapshot) {
  return std::ranges::any_of(snapshot.producers.front().record->waits,
                             [](const api::WaitView& wait) { return wait.partition == kPartition && wait.obstacle.blocks; });
}

/// Turns the clock, and returns by how much virtual time fell behind it at speed 1.
Duration delayDuring(tests::CoreByHand& core, std::chrono::milliseconds span) {
  const Time from = core.latest()->now;
  core.pass(span);
  return millis(span.count()) - (core.latest()->now - from);
}

class TestBeats : public QObject, private HandWindow {
  Q_OBJECT

  void open() {
    with_panels_ = false;
    start(cluster(), {.foresight = true}, {1280, 720});
  }

  std::shared_ptr<const api::Snapshot> latest() { return core_->latest(); }

  /// Returns in the step in which the leader changes.
  void failOver() {
    core_->submit_line("kill broker 0");
    for (int step = 0; step < 1000 && leaderOf(*latest()).v == 0; ++step) core_->pass(kStep);
    QCOMPARE(leaderOf(*latest()).v, 1);
  }

  /// Broker 0 is killed, and the election passes at speed 1.
  void expectNoBeat() {
    core_->submit_line("kill broker 0");
    QVERIFY(delayDuring(*core_, 14s) < millis(1));
    QCOMPARE(leaderOf(*latest()).v, 1);
  }

 private slots:
  void cleanup() { closeAll(); }

  void crownsMoveThenGatesOpenThenQueuesDrain() {
    open();
    failOver();
    const auto elected = latest();
    const auto began = core_->turned();
    const std::vector<Event> events = core_->take_events(1000, nullptr);
    QCOMPARE(elected->now, std::ranges::find(events, EventKind::leader_changed, &Event::kind)->time);
    QVERIFY(!elected->paused && isGateClosed(*elected));
    const std::int64_t queued = wireOf(*elected).waiting;
    QVERIFY(queued > 5);

    const auto turn_until = [&](const std::function<bool(const api::Snapshot&)>& holds) {
      while (!holds(*latest()) && core_->turned() - began < 10s) core_->pass(kStep);
      return std::chrono::duration_cast<std::chrono::milliseconds>(core_->turned() - began).count();
    };
    const auto logs_advance = turn_until([&](const auto& snapshot) { return logEnds(snapshot) != logEnds(*elected); });
    const auto gate_opens = turn_until([](const auto& snapshot) { return !isGateClosed(snapshot); });
    QVERIFY(wireOf(*latest()).broker.v == 1 && wireOf(*latest()).waiting >= queued);
    const auto queue_drains = turn_until([](const auto& snapshot) { return wireOf(snapshot).waiting == 0; });
    QVERIFY(latest()->tempo < 1);
    const auto is_over = turn_until([](const auto& snapshot) { return snapshot.tempo == 1; });
    QVERIFY(logs_advance > canvas::LeaderMotion::kTravelMs);
    QVERIFY(queue_drains - gate_opens >= 300);
    QVERIFY(is_over < 3600);
    QVERIFY(delayDuring(*core_, 5s) < millis(1));
  }

  void theRunIsTheSameWithoutBeats() {
    open();
    failOver();
    core_->pass(5s);
    core_->pause();
    tests::CoreByHand plain(cluster(), {.paused = true});
    plain.submit_line("kill broker 0");
    plain.submit(cmd::Advance{latest()->now - plain.latest()->now});
    QCOMPARE(plain.latest()->now, latest()->now);
    QCOMPARE(plain.latest()->events, latest()->events);
    QVERIFY(logEnds(*plain.latest()) == logEnds(*latest()));
  }

  void eachWayToLoseALeaderHasItsBeats_data() {
    QTest::addColumn<QStringList>("lines");
    QTest::newRow("controlled shutdown") << QStringList{"stop broker 0"};
    QTest::newRow("unclean election") << QStringList{"stop broker 1,2", "advance 5s",  "kill broker 0",
                                                     "start broker 1",  "advance 12s", "elect unclean t"};
    QTest::newRow("second action") << QStringList{"stop broker 2", "advance 1s", "stop broker 0"};
  }
  void eachWayToLoseALeaderHasItsBeats() {
    QFETCH(const QStringList, lines);
    open();
    for (const QString& line : lines) {
      core_->submit_line(line.toStdString());
      core_->pass(kStep);
    }
    QCOMPARE(leaderOf(*latest()).v, 1);
    QCOMPARE(delayDuring(*core_, 900ms), millis(900));
  }

  void theHistoryPlaysInBeatsToo() {
    open();
    failOver();
    const Time election = latest()->now;
    core_->pass(5s);
    core_->seek(election - millis(100));
    core_->resume();
    core_->pass(900ms);
    QVERIFY(!latest()->time.live);
    QCOMPARE(latest()->now, election);
  }

  void aSandboxPlaysInBeatsToo() {
    open();
    auto host = std::make_unique<tests::CoreByHand>(cluster(), tests::CoreByHand::Options{.foresight = true});
    tests::CoreByHand& sandbox = *host;
    window_->bridge().enterSandbox(std::move(host));
    sandbox.submit_line("stop broker 0");
    QVERIFY(delayDuring(sandbox, 900ms) > millis(890));
    QVERIFY(!sandbox.latest()->paused && leaderOf(*sandbox.latest()).v == 1);
  }

  void aKeyMomentWaitsForTheCrownsToo() {
    open();
    core_->set_stops(true);
    core_->submit_line("kill broker 0");
    QVERIFY(core_->pass_until([&] { return latest()->paused; }, 20s));
    const Time election = latest()->caption->what.at;
    core_->resume();
    core_->pass(900ms);
    QCOMPARE(latest()->now, election);
  }

  void aSeriesOfFailoversIsSlowedOnce_data() {
    QTest::addColumn<QStringList>("script");
    QTest::newRow("rolling restart") << QStringList{"rolling-restart"};
    QTest::newRow("flapping") << QStringList{"stop broker 0", "start broker 0", "stop broker 1", "start broker 1", "stop broker 2"};
  }
  void aSeriesOfFailoversIsSlowedOnce() {
    QFETCH(const QStringList, script);
    open();
    Duration delay;
    for (const QString& line : script) {
      core_->run(tests::commands(line.toStdString()), true);
      core_->resume();
      delay = delay + delayDuring(*core_, 40000ms / script.size());
    }
    std::set<BrokerId> replaced;
    for (const Event& event : core_->take_events(100000, nullptr))
      if (const auto* election = event.knows<fact::Election>()) replaced.insert(election->from);
    QCOMPARE(replaced.size(), 3U);
    QVERIFY2(delay > secs(1) && delay < millis(2600), qPrintable(QString::number(delay.us)));
  }

  void theUserEndsABeatAtOnce_data() {
    QTest::addColumn<QString>("how");
    for (const char* how : {"action", "advance", "pause", "step", "seek", "speed", "reduced motion", "real client"})
      QTest::newRow(how) << how;
  }
  void theUserEndsABeatAtOnce() {
    QFETCH(const QString, how);
    open();
    failOver();
    QCOMPARE(delayDuring(*core_, 100ms), millis(100));
    if (how == "action") core_->submit_line("start broker 0");
    if (how == "advance") core_->submit_line("advance 1ms");
    if (how == "pause") core_->pause();
    if (how == "step") core_->step();
    if (how == "seek") core_->seek(latest()->now - secs(5));
    if (how == "speed") core_->set_speed(1);
    if (how == "reduced motion") window_->frames().choose(Frames::Motion::reduced);
    if (how == "real client") core_->engine().set_precise(true);
    core_->resume();
    QVERIFY(delayDuring(*core_, 3s) < millis(1));
  }

  void aPreferredElectionIsNoFailover() {
    open();
    for (const char* line : {"stop broker 0", "advance 5s", "start broker 0", "advance 20s"}) core_->submit_line(line);
    QCOMPARE(leaderOf(*latest()).v, 1);
    core_->submit_line("elect preferred all");
    QVERIFY(delayDuring(*core_, 2s) < millis(1));
    QCOMPARE(leaderOf(*latest()).v, 0);
  }

  void realClientsAreNotSlowed() {
    open();
    core_->engine().set_precise(true);
    expectNoBeat();
  }

  void reducedMotionIsNotSlowed() {
    open();
    window_->frames().choose(Frames::Motion::reduced);
    expectNoBeat();
  }

  void aHostWithoutAWindowIsNotSlowed() {
    startCore(cluster(), {.foresight = true});
    expectNoBeat();
  }

  void otherSpeedsAreNotSlowed_data() {
    QTest::addColumn<double>("speed");
    QTest::newRow("slower") << 0.5;
    QTest::newRow("faster") << 2.0;
  }
  void otherSpeedsAreNotSlowed() {
    QFETCH(const double, speed);
    open();
    core_->set_speed(speed);
    failOver();
    const Time from = latest()->now;
    core_->pass(2s);
    QVERIFY(std::abs((latest()->now - from).seconds() - 2 * speed) < 0.001);
  }

  void playingBackwardsIsNotSlowed() {
    open();
    failOver();
    core_->submit_line("advance 50ms");
    const Time from = latest()->now;
    core_->set_speed(-1);
    core_->pass(120ms);
    QCOMPARE(leaderOf(*latest()).v, 0);
    QVERIFY(from - latest()->now > millis(110));
  }
};

HW_WINDOW_SUITE("ui.beats", TestBeats)

}  // namespace test_beats

#include "test_beats.moc"
