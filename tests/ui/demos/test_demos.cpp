// The six demos, on a core whose clock the test turns. HIGHWATER_PICTURES=FOLDER keeps a screenshot of each pause and each result.
#include "core/api/snapshot_lookup.h"
#include "core/explain/outlook.h"
#include "tests/ui/hand_window.h"

#include <QPushButton>
#include <random>

#include "core/scenario/saved/session_file.h"
#include "painted_texts.h"
#include "tests/seeds.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/caption/caption_strip.h"
#include "ui/demos/demos.h"
#include "ui/language/language.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/models/event_model.h"
#include "ui/shell/reruns.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/work.h"
#include "ui/timebar/time_bar.h"
#include "ui/timebar/track.h"

namespace test_demos {

using namespace hw;
using namespace hw::ui;
using Button = CaptionStrip::Button;
using DemoState = Demos::State;

namespace {

/// The result of each demo, and of its other setting.
QString expectedResult(Demo demo, bool variant) {
  switch (demo) {
    case Demo::leader_failover:
      return variant ? "2 leaders moved, and no partition stalled."
                     : "2 leaders moved, but all six partitions stalled for up to 8.5 s.";
    case Demo::follower_lag:
      return variant ? "acks=all waited 12 s, although min ISR was met." : "acks=all waited 37 s, although min ISR was met.";
    case Demo::acks:
      return variant ? "acks=all lost 0 records, but its writes had to wait." : "acks=1 lost 5 acknowledged records.";
    case Demo::min_isr:
      return variant ? "Min ISR 1 rejected 0 writes, and lost 5 acknowledged records."
                     : "Min ISR 2 rejected 5 writes, and lost 0 acknowledged records.";
    case Demo::rebalance:
      return variant ? "No record waited for a timeout, and 0 were processed twice."
                     : "173 records waited for the timeout, and 10 were processed twice.";
    case Demo::unclean_election:
      return variant ? "Result: writes waited over a minute for broker 0. Acked records lost: 0."
                     : "Result: broker 0 truncated its log, and 8 acknowledged records are lost.";
  }
  return {};
}

/// The text of the button that runs the demo with its other setting.
QString expectedOffer(Demo demo, bool variant) {
  switch (demo) {
    case Demo::leader_failover:
      return variant ? "Try a kill (SIGKILL)" : "Try a controlled shutdown";
    case Demo::follower_lag:
      return variant ? "Try replica.lag.time.max.ms=30000" : "Try replica.lag.time.max.ms=10000";
    case Demo::acks:
      return variant ? "Try acks=1" : "Try acks=all";
    case Demo::rebalance:
      return variant ? "Try a kill (SIGKILL)" : "Try a clean stop";
    case Demo::min_isr:
      return variant ? "Try min.insync.replicas=2" : "Try min.insync.replicas=1";
    case Demo::unclean_election:
      return variant ? "Try an unclean election" : "Try waiting for broker 0";
  }
  return {};
}

}  // namespace

class TestDemos : public QObject, private HandWindow {
  Q_OBJECT

  /// The bridge owns it.
  tests::CoreByHand* sandbox_ = nullptr;

  Demos& demos() { return window_->demos(); }

  CaptionStrip& strip() { return window_->captionStrip(); }
  QString headline() { return strip().text().headline.value(0); }

  /// After both variants, the result is beside the other one, and the caption has its lesson.
  QString result() { return demos().results().empty() ? headline() : demos().results().back().sentence; }

  /// Forecasts take most of a demo's time, so only the tests that need them have them.
  enum class Forecasts : std::uint8_t { on, off };

  void open(Forecasts forecasts = Forecasts::on) {
    with_panels_ = false;
    start(scenario::Session::article(), {}, {1280, 720});
    demos().setSandboxFactory([this, forecasts] {
      auto host = std::make_unique<tests::CoreByHand>(
          scenario::Session{}, tests::CoreByHand::Options{.paused = true, .foresight = forecasts == Forecasts::on});
      sandbox_ = host.get();
      return host;
    });
  }

  static void click(QAbstractButton* button) {
    QVERIFY(button->isVisible() && button->isEnabled());
    QTest::mouseClick(button, Qt::LeftButton);
  }

  /// Turns the clocks in steps of `frame_ms`. A long step stands for a machine under load.
  bool playsUntil(DemoState state, int frame_ms = 100) {
    for (int passed = 0; passed < 120'000 && demos().state() == DemoState::playing; passed += frame_ms) {
      window_->bridge().poll();
      core_->pass(std::chrono::milliseconds{frame_ms});
      sandbox_->pass(std::chrono::milliseconds{frame_ms});
    }
    return demos().state() == state;
  }

  void playToTheEnd(int frame_ms = 100) {
    QVERIFY(playsUntil(DemoState::paused, frame_ms));
    show();
    QVERIFY(std::ranges::none_of(window_->timeBar().track()->story().markers(), &StoryMarker::is_forecast));
    click(strip().button(Button::proceed));
    QVERIFY(playsUntil(DemoState::finished, frame_ms));
  }

  /// Checks that every text is whole in each language and at both sizes.
  void lookAt(const QString& name) {
    const QString folder = qEnvironmentVariable("HIGHWATER_PICTURES");
    for (const QString& language : Language::all()) {
      Language::instance().choose(language);
      for (const QSize size : {QSize(1920, 1080), QSize(1280, 720)}) {
        window_->resize(size);
        settle();
        const QString where = QStringLiteral("%1-%2-%3").arg(name, language).arg(size.width());
        const QStringList faults = textFaults(*window_);
        QVERIFY2(faults.isEmpty(), qPrintable(where + ": " + faults.join("; ")));
        if (folder.isEmpty()) continue;
        for (const ThemeMode mode : {ThemeMode::dark, ThemeMode::light}) {
          Theme::instance().setMode(mode);
          settle();
          QVERIFY(window_->grab().save(folder + "/" + where + (mode == ThemeMode::dark ? "-dark.png" : "-light.png")));
        }
      }
    }
    Language::instance().choose("en");
  }

  void actAtRandom(std::mt19937& random) {
    const QString broker = QString::number(random() % 3);
    const QStringList lines{"stop broker " + broker,
                            "kill broker " + broker,
                            "start broker " + broker,
                            "pause broker " + broker,
                            "lag broker " + broker + " 40s",
                            "cut " + broker + "<->controller",
                            "set topic test_repli min.insync.replicas=3",
                            "topic delete test_repli",
                            "producer set orders acks=0",
                            "cluster brokers=12 preset=2.8",
                            "cluster brokers=1"};
    const std::vector<const char*> actions{"time.pause", "time.undo",    "time.stops",   "time.step_back",      "time.backwards",
                                           "view.map",   "view.tables",  "view.records", "panel.records",       "help.lessons",
                                           "demo.acks",  "demo.min_isr", "demo.leave",   "accident.leader_dies"};
    switch (random() % 8) {
      case 0:
        window_->lessons().start(static_cast<int>(random() % 12));
        break;
      case 1:
      case 2:
      case 3:
        action(actions.at(random() % actions.size()))->trigger();
        break;
      default:
        window_->bridge().submitLine(lines.at(static_cast<qsizetype>(random() % static_cast<unsigned>(lines.size()))));
    }
    for (int frame = static_cast<int>(random() % 4); frame > 0; --frame) {
      core_->pass(std::chrono::milliseconds{300});
      if (window_->bridge().inSandbox()) sandbox_->pass(std::chrono::milliseconds{300});
      window_->bridge().poll();
    }
  }

  static void addDemoRows() {
    QTest::addColumn<int>("number");
    for (const Demo demo : kDemos) QTest::newRow(demoId(demo)) << static_cast<int>(demo);
  }

 private slots:
  void initTestCase() {
    Language::instance().choose("en");
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }
  void cleanup() {
    closeAll();
    Language::instance().choose("en");
  }

  void pausesAndEndsWithinThirtySeconds_data() { addDemoRows(); }
  void pausesAndEndsWithinThirtySeconds() {
    QFETCH(int, number);
    const auto demo = static_cast<Demo>(number);
    open();
    click(window_->topBar().demoButton(demo));
    for (const bool variant : {false, true}) {
      QVERIFY(strip().text().explanation.value(0).endsWith("Your cluster is kept."));
      QVERIFY(playsUntil(DemoState::paused, 20));
      QVERIFY(shown().paused);
      // The partition of the Unclean demo is offline already, and the pause offers the choice.
      const auto coming = explain::expected_events(shown());
      const auto decisive = std::ranges::find_if(
          coming, [](const api::Coming* each) { return each->decisive || each->kind == EventKind::group_rebalance; });
      // The Rebalance demo pauses just before the session ends, and the other members then need a round trip to rejoin.
      const Duration lead = millis(demo == Demo::rebalance ? 10 : 1);
      QVERIFY(demo == Demo::unclean_election || (decisive != coming.end() && (*decisive)->at - shown().now <= lead));
      if (!variant) lookAt(QString(demoId(demo)) + "-pause");
      click(strip().button(Button::proceed));
      QVERIFY(playsUntil(DemoState::finished, 20));
      QVERIFY2(sandbox_->turned() < std::chrono::seconds{30}, qPrintable(QString::number(sandbox_->turned().count())));
      QCOMPARE(result(), expectedResult(demo, variant));
      QCOMPARE(demos().results().size(), variant ? 2U : 0U);
      if (variant) QCOMPARE(demos().results().front().sentence, expectedResult(demo, false));
      QCOMPARE(strip().button(Button::other_setting)->text(), expectedOffer(demo, variant));
      lookAt(QString(demoId(demo)) + (variant ? "-both" : "-result"));
      click(strip().button(Button::other_setting));
    }
    playToTheEnd(1700);
    QCOMPARE(result(), expectedResult(demo, false));
    click(strip().button(Button::replay));
    playToTheEnd();
    QCOMPARE(result(), expectedResult(demo, false));
  }

  void onlyTheFailoverAndTheUsersClusterShowTheMatrix() {
    open();
    const auto shows_records = [this] { return window_->canvas().recordsShown().topic.v >= 0; };
    for (const Demo demo : {Demo::follower_lag, Demo::leader_failover, Demo::min_isr}) {
      click(window_->topBar().demoButton(demo));
      QVERIFY(playsUntil(DemoState::paused, 1000));
      settle();
      QCOMPARE(shows_records(), demo != Demo::leader_failover);
    }
    click(strip().button(Button::back));
    settle();
    QVERIFY(!shows_records());
  }

  void theDemosEndWithTheirConsequences() {
    open(Forecasts::off);
    click(window_->topBar().demoButton(Demo::unclean_election));
    QVERIFY(playsUntil(DemoState::paused, 1000));
    QVERIFY(!shown().topics.front()->unclean_enabled);
    playToTheEnd(1000);
    QVERIFY(shown().topics.front()->unclean_enabled);
    QCOMPARE(std::ranges::count(*shown().time.story->notes, EventKind::truncated, &history::Note::kind), 1);
    QCOMPARE(strip().property("mood").toString(), "alarm");
  }

  void theFailoverStallsEveryPartition() {
    open(Forecasts::off);
    for (const bool is_controlled : {false, true}) {
      demos().start(Demo::leader_failover, is_controlled);
      QVERIFY(playsUntil(DemoState::paused, 1000));
      settle();
      QCOMPARE(std::ranges::count(shown().producers.front().record->waits, true, &api::WaitView::is_stall), is_controlled ? 0 : 6);
      playToTheEnd(1000);
      QCOMPARE(shown().experience->writes.stalls.empty(), is_controlled);
    }
  }

  void aClickerGivesEveryDemoWithBothVariants() {
    open(Forecasts::off);
    action("view.stage")->trigger();
    action(demoId(kDemos.front()))->trigger();
    const auto press = [this](Qt::Key key) {
      QTest::keyClick(window_->focusWidget() != nullptr ? window_->focusWidget() : window_.get(), key);
    };
    QVERIFY(playsUntil(DemoState::paused, 500));
    QCOMPARE(demos().player().step(), 0);
    press(Qt::Key_PageDown);
    QVERIFY(playsUntil(DemoState::paused, 500));
    QCOMPARE(demos().player().step(), 1);
    press(Qt::Key_PageUp);
    QVERIFY(playsUntil(DemoState::paused, 500));
    QCOMPARE(demos().player().step(), 0);
    QVERIFY(api::is_up(*shown().brokers.back()));
    for (const Demo demo : kDemos) {
      for (const bool variant : {false, true}) {
        QCOMPARE(demos().demo(), std::optional(demo));
        for (int clicks = 0; clicks < 12 && !playsUntil(DemoState::finished, 1000); ++clicks) press(Qt::Key_PageDown);
        QCOMPARE(result(), expectedResult(demo, variant));
        QCOMPARE(window_->reruns().showsView(), demo == Demo::acks && variant);
        press(Qt::Key_PageDown);
      }
    }
    // Page Up returns to the pause before a result, and from a first step to the run before it.
    press(Qt::Key_PageUp);
    QVERIFY(playsUntil(DemoState::paused, 500));
    QVERIFY2(headline().startsWith("Paused: the group is about to rebalance"), qPrintable(headline()));
    for (int step = demos().player().step(); step >= 0; --step) {
      press(Qt::Key_PageUp);
      QVERIFY(playsUntil(DemoState::paused, 1000));
    }
    QVERIFY2(headline().startsWith("Paused: the session of c2"), qPrintable(headline()));
    action("view.stage")->trigger();
  }

  void waitingForTheCompleteReplicaIsACleanElection() {
    open();
    for (const bool waits : {false, true}) {
      demos().start(Demo::unclean_election, waits);
      playToTheEnd(1000);
      QCOMPARE(std::ranges::count(*shown().time.story->notes, EventKind::leader_unclean, &history::Note::kind), waits ? 0 : 1);
    }
  }

  void aRejectedCommandEndsOnlyItsOwnDemo() {
    open(Forecasts::off);
    auto* player = demos().findChild<LessonPlayer*>();
    click(window_->topBar().demoButton(Demo::acks));
    emit player->complained("rejected");
    demos().start(Demo::leader_failover, false);
    QCoreApplication::processEvents();
    QCOMPARE(demos().state(), DemoState::playing);
    emit player->complained("rejected");
    QCoreApplication::processEvents();
    QCOMPARE(demos().state(), DemoState::taken_over);
  }

  void hasTheSameResultAfterRandomActions_data() {
    // Qt Test allows five minutes for one row, which is too short for all seeds.
    QTest::addColumn<unsigned>("first");
    for (unsigned first = 1; first <= tests::seeds(1U, 50U); first += 10) QTest::addRow("%u", first) << first;
  }
  void hasTheSameResultAfterRandomActions() {
    QFETCH(unsigned, first);
    open();
    for (unsigned seed = first; seed < first + tests::seeds(3U, 10U); ++seed) {
      std::mt19937 random(seed);
      for (const Demo demo : kDemos) {
        for (int i = 0; i < 6; ++i) actAtRandom(random);
        // A lesson hides the buttons of the demos.
        action(demoId(demo))->trigger();
        playToTheEnd(1000);
        QVERIFY2(headline() == expectedResult(demo, false), qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(headline())));
        click(strip().button(Button::back));
      }
      run("cluster brokers=3");
      run("topic create test_repli partitions=6 replication=3");
      run("producer start orders topic=test_repli rate=10/s");
    }
  }

  void theUsersRunComesBackAsItWas() {
    open(Forecasts::off);
    pass(1000);
    run("stop broker 2");
    pass(3000);
    const auto before = window_->bridge().current();
    const QString caption = headline();
    const int events = window_->panels().eventModel().rowCount();
    click(window_->topBar().demoButton(Demo::acks));
    playToTheEnd();
    QVERIFY(window_->work().changed());
    click(strip().button(Button::back));
    QCOMPARE(demos().state(), DemoState::off);
    QCOMPARE(shown().cluster, before->cluster);
    QVERIFY(shown().now - before->now < millis(50));
    QVERIFY(!shown().paused);
    QCOMPARE(shown().time.undo, std::string("stop broker 2"));
    QCOMPARE(window_->panels().eventModel().rowCount(), events);
    QCOMPARE(headline(), caption);
    QVERIFY(window_->work().changed());
  }

  void aClusterWithRealClientsKeepsRunning() {
    open();
    core_->engine().set_precise(true);
    pass(100);
    QVERIFY(shown().time.real_clients);
    click(window_->topBar().demoButton(Demo::min_isr));
    playToTheEnd();
    QCOMPARE(headline(), expectedResult(Demo::min_isr, false));
    QVERIFY(core_->latest()->now > Time{} + secs(10));
    for (const auto& broker : core_->latest()->brokers) QCOMPARE(broker->state, api::BrokerState::running);
  }

  void anActionInTheDemoClusterEndsTheScript() {
    open();
    click(window_->topBar().demoButton(Demo::leader_failover));
    QVERIFY(playsUntil(DemoState::paused));
    window_->bridge().submitLine("kill broker 0");
    show();
    QCOMPARE(demos().state(), DemoState::taken_over);
    QVERIFY2(headline().contains("killed"), qPrintable(headline()));
    click(strip().button(Button::proceed));
    sandbox_->pass(std::chrono::milliseconds{100});
    show();
    QVERIFY(window_->bridge().inSandbox() && !shown().paused);
    QVERIFY(core_->asked.empty());
    click(strip().button(Button::replay));
    playToTheEnd();
    QCOMPARE(headline(), expectedResult(Demo::leader_failover, false));
  }

  void leavingADemoAtAnyMomentLeavesTheUsersClusterAlone() {
    open();
    const std::int64_t inputs = shown().time.moment.inputs;
    for (int polls = 0; polls < 24; ++polls) {
      click(window_->topBar().demoButton(Demo::unclean_election));
      for (int i = 0; i < polls; ++i) {
        sandbox_->pass(std::chrono::seconds{5});
        window_->bridge().poll();
      }
      window_->bridge().leaveSandbox();
      pass(50);
      QCOMPARE(shown().time.moment.inputs, inputs);
      QVERIFY(!shown().paused && shown().speed == 1);
    }
  }

  void savingDuringADemoSavesTheUsersRun() {
    open(Forecasts::off);
    run("stop broker 2");
    const QTemporaryDir folder;
    const QString path = folder.filePath("own.hwsession");
    window_->work().opened(path, shown().cluster);
    click(window_->topBar().demoButton(Demo::acks));
    QVERIFY(playsUntil(DemoState::paused));
    action("file.save_session")->trigger();
    show();
    Result<scenario::OpenedSession> opened = scenario::open_session(path.toStdString());
    QVERIFY(opened.ok() && opened.value().timeline);
    const history::Timeline& timeline = *opened.value().timeline;
    const history::Place end = history::place_of(opened.value().session.cluster().world());
    const std::string saved = scenario::scenario_of(timeline, opened.value().session.made_by(), timeline.current(), end);
    QVERIFY(saved.contains("stop broker 2"));
    QVERIFY(!saved.contains("checkout"));
  }
};

HW_WINDOW_SUITE("ui.demos", TestDemos)

}  // namespace test_demos

#include "test_demos.moc"
