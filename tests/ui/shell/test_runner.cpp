// The window's scenario runner: one command after the other's answer, and waits that the cluster's own time ends.
#include "core_by_hand.h"

#include <QTemporaryDir>
#include <QtTest/QtTest>

#include "core/scenario/play/play.h"
#include "tests/ui/window_program.h"
#include "ui/bridge/host_bridge.h"
#include "ui/bridge/scenario_runner.h"
#include "where.h"

namespace test_runner {

using namespace hw;
using namespace hw::ui;

class TestRunner : public QObject {
  Q_OBJECT
  QTemporaryDir folder_;
  std::unique_ptr<tests::CoreByHand> core_;
  std::unique_ptr<HostBridge> bridge_;
  std::unique_ptr<ScenarioRunner> runner_;
  std::unique_ptr<QSignalSpy> finished_;

  QString write(const char* text) {
    QFile file(folder_.filePath(QStringLiteral("run.hw")));
    if (!file.open(QIODevice::WriteOnly) || file.write(text) < 0) qFatal("the scenario cannot be written");
    return file.fileName();
  }
  void start(const char* text) {
    QString error;
    QVERIFY2(runner_->start(write(text), &error), qPrintable(error));
    polls();
  }
  /// Each answer brings the next line.
  void polls() {
    for (int i = 0; i < 20; ++i) bridge_->poll();
  }
  void pass(int ms) {
    core_->pass(std::chrono::milliseconds{ms});
    polls();
  }
  QString said() const { return finished_->isEmpty() ? QString() : finished_->last()[0].toString(); }
  const api::Snapshot& shown() { return *bridge_->current(); }

 private slots:
  void init() {
    core_ = std::make_unique<tests::CoreByHand>(scenario::Session{}, tests::CoreByHand::Options{.paused = true});
    bridge_ = std::make_unique<HostBridge>(*core_);
    runner_ = std::make_unique<ScenarioRunner>(*bridge_);
    finished_ = std::make_unique<QSignalSpy>(runner_.get(), &ScenarioRunner::finished);
  }
  void cleanup() {
    finished_.reset();
    runner_.reset();
    bridge_.reset();
    core_.reset();
  }

  void theAnswersAreThoseOfPlay_data() {
    QTest::addColumn<QString>("file");
    for (const char* name : {"tests/scenarios/golden-b-broker-failure.hw", "tests/scenarios/golden-c-min-insync.hw",
                             "tests/scenarios/golden-d1-acks1-loss.hw", "tests/scenarios/golden-e-slow-follower.hw",
                             "tests/scenarios/golden-f-groups-range.hw", "resources/lessons/15-clean-election-loses.hw"})
      QTest::newRow(name) << QString::fromStdString(tests::folder() + "/../" + name);
  }
  void theAnswersAreThoseOfPlay() {
    QFETCH(QString, file);
    const scenario::Scenario plain = scenario::load_scenario(file.toStdString()).value();
    std::vector<std::string> given;
    connect(runner_.get(), &ScenarioRunner::answered, this, [&](int line, const api::CommandResult& result) {
      QCOMPARE(static_cast<std::size_t>(line), plain.steps[given.size()].line);
      given.push_back(result.output);
    });
    QString error;
    core_->set_speed(1000);
    QVERIFY2(runner_->start(file, &error), qPrintable(error));
    QVERIFY(core_->pass_until([&] {
      bridge_->poll();
      return !runner_->running();
    }));
    QVERIFY2(finished_->last()[1].toBool(), qPrintable(said()));
    QCOMPARE(given.size(), plain.steps.size());
    scenario::Session played;
    for (std::size_t i = 0; i < plain.steps.size(); ++i) {
      const std::string text = plain.steps[i].text;
      QCOMPARE(text + "\n" + given[i], text + "\n" + played.execute(plain.steps[i].commands).output);
      if (plain.steps[i].expected) QCOMPARE(text + "\n" + given[i], text + "\n" + *plain.steps[i].expected);
    }
    polls();
    QCOMPARE(shown().steps, played.cluster().world().steps);
    QVERIFY2(shown().paused, "time stands as it did before");
  }

  void aWaitIsWatchedAndTheRestComesAfterIt() {
    start("cluster brokers=3\ntopic create a assignment=0:1:2\nadvance 2s\nkill broker 1\nadvance 500ms\ndescribe a\n----\nanything\n");
    QCOMPARE(shown().topics.size(), std::size_t{1});
    QVERIFY2(!shown().paused, "who runs a scenario sees it run");
    pass(1900);
    QCOMPARE(shown().brokers[1]->state, api::BrokerState::running);
    pass(200);
    QCOMPARE(shown().brokers[1]->state, api::BrokerState::killed);
    QVERIFY(runner_->running());
    pass(600);
    QVERIFY(!runner_->running());
    QCOMPARE(finished_->count(), 1);
    QVERIFY2(said().startsWith("run.hw: 6 command"), qPrintable(said()));
    QCOMPARE(finished_->last()[1].toBool(), true);
  }

  void itEndsAtTheLineThatIsRefused() {
    start("cluster brokers=3\ntopic create a partitions=1\ntopic create a partitions=1\ntopic create never partitions=1\n");
    QVERIFY2(said().startsWith("run.hw:3: ") && said().contains("'a' already exists"), qPrintable(said()));
    QCOMPARE(finished_->last()[1].toBool(), false);
    QCOMPARE(shown().topics.size(), std::size_t{1});
    // A line that nobody can read is found before anything is run.
    QString error;
    QVERIFY(!runner_->start(write("cluster brokers=2\nkil broker 0\n"), &error));
    QVERIFY2(error.startsWith("run.hw:2: ") && error.contains("'kil'"), qPrintable(error));
    QCOMPARE(shown().brokers.size(), std::size_t{3});
  }

  void whoStopsItOrBeginsAnotherHearsNoMoreOfIt() {
    start("cluster brokers=3\nadvance 1s\nkill broker 0\n");
    runner_->stop();
    pass(3000);
    QCOMPARE(shown().brokers[0]->state, api::BrokerState::running);
    QCOMPARE(finished_->count(), 0);
    start("cluster brokers=3\nadvance 5s\nkill broker 0\n");
    start("cluster brokers=2\n");
    pass(10000);
    QCOMPARE(shown().brokers.size(), std::size_t{2});
    QCOMPARE(shown().brokers[0]->state, api::BrokerState::running);
    QCOMPARE(finished_->count(), 1);
  }

  void filesThatHoldNothingAreRefused() {
    QString error;
    QVERIFY(!runner_->start(folder_.filePath("none.hw"), &error));
    QVERIFY2(error.contains("Cannot read"), qPrintable(error));
    QVERIFY(!runner_->start(write("# only words\n"), &error));
    QVERIFY2(error.contains("contains no commands"), qPrintable(error));
  }
};

HW_WINDOW_SUITE("shell.runner", TestRunner)

}  // namespace test_runner

#include "test_runner.moc"
