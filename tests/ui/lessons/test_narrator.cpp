// A lesson or a demo is the only narrator, waits for the learner's click, and has buttons that keep their meaning.
#include "tests/ui/lessons/lesson_window.h"
// The header above must come before Qt's, whose keywords are ordinary names in the core.
#include <QStatusBar>

#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/caption/caption_strip.h"
#include "ui/demos/demos.h"
#include "ui/lessons/step_setup.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/timebar/time_bar.h"

namespace test_narrator {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::lesson_test;

class TestNarrator : public LessonWindow {
  Q_OBJECT

  /// The bridge owns it.
  tests::CoreByHand* sandbox_ = nullptr;

  static QString firstStep() {
    return words("@step", "First") + "@speed 0.02\ncluster brokers=3 highwater.link.delay.us=10000\n" +
           "topic create t assignment=0:1:2\nproducer start p topic=t rate=0 linger.ms=0\nadvance 1s\n";
  }
  static QString question() { return words("@ask", "Who?") + words("@choice", "Nobody") + words("@choice right", "One"); }

  void open(const QString& steps) {
    window_->files().openLesson(write("narrator.hw", words("@lesson", "Lesson") + words("@take", "Remember") + steps));
    QVERIFY(rests());
  }
  bool rests() {
    return until([this] { return !player().running() || player().pause() != nullptr; });
  }
  static void click(QWidget* button) { QTest::mouseClick(button, Qt::LeftButton); }
  void clickControl(const char* id) {
    const QRectF rect = window_->canvas().controlRect(id);
    QVERIFY2(!rect.isEmpty(), id);
    QTest::mouseClick(&window_->canvas(), Qt::LeftButton, {}, rect.center().toPoint());
  }
  canvas::Emphasis emphasis() { return canvas::emphasisOf(CanvasProbe::scene(window_->canvas())); }
  static QStringList idsOf(const std::vector<const canvas::Control*>& controls) {
    QStringList ids;
    for (const canvas::Control* control : controls) ids << control->id;
    return ids;
  }
  QList<QLabel*> texts() {
    QList<QLabel*> all{page().words(), page().turn(), page().pauseText(), page().reveal(), page().take()};
    all.removeIf([](const QLabel* label) { return !label->isVisible(); });
    return all;
  }
  /// Plays until the lesson rests, and returns how many steps of a followed record were shown.
  int stepsFollowed() {
    std::set<int> steps;
    const bool ended = until([&] {
      if (now()->caption && now()->caption->steps > 0) steps.insert(now()->caption->step);
      return player().phase() != Phase::turn && (!player().running() || player().pause() != nullptr);
    });
    return ended ? static_cast<int>(steps.size()) : -1;
  }
  bool demoPlays() {
    for (int frame = 0; frame < 2000 && window_->demos().state() == Demos::State::playing; ++frame) {
      sandbox_->pass(std::chrono::milliseconds{100});
      window_->bridge().poll();
    }
    settle();
    return window_->demos().state() != Demos::State::playing;
  }
  void startDemo() {
    window_->demos().setSandboxFactory([this] {
      auto host = std::make_unique<tests::CoreByHand>(scenario::Session{}, tests::CoreByHand::Options{.paused = true});
      sandbox_ = host.get();
      return host;
    });
    window_->demos().start(Demo::leader_failover);
    QVERIFY(demoPlays());
    QCOMPARE(window_->demos().state(), Demos::State::paused);
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    applyStyle(*qApp, {});
    with_panels_ = false;
    start(scenario::Session::article(), {.foresight = true}, {1366, 768});
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
  }
  void cleanup() { closeAll(); }

  void theSetupEndsAtTheFirstActionOrPause_data() {
    QTest::addColumn<QString>("commands");
    QTest::addColumn<int>("setup");
    QTest::addColumn<bool>("needs_click");
    const QString cluster = "cluster brokers=3\ntopic create t\nadvance 1s\n";
    QTest::newRow("only a setup") << cluster + "describe t\nsettle\n" << 5 << false;
    QTest::newRow("an action") << cluster + "kill broker 0\nadvance 1s\n" << 3 << true;
    QTest::newRow("a pause") << cluster + words("@pause", "Look") + "advance 1s\n" << 3 << true;
    QTest::newRow("a question") << cluster + question() + words("@reveal", "So") + "advance 1s\n" << 3 << false;
    QTest::newRow("a later wait") << cluster + words("@step", "Next") + "advance 1s\n" << 0 << true;
    QTest::newRow("a later query") << cluster + words("@step", "Next") + "describe t\n" << 0 << false;
  }
  void theSetupEndsAtTheFirstActionOrPause() {
    QFETCH(const QString, commands);
    const QString source = words("@lesson", "Lesson") + words("@step", "First") + commands;
    const api::LessonFile file = api::read_lesson("l.hw", source.toStdString()).value();
    const StepSetup setup = setupOf(file, file.lesson.steps.back());
    QTEST(static_cast<int>(setup.end - file.lesson.steps.back().begin), "setup");
    QTEST(setup.needs_click, "needs_click");
  }

  void aStepDoesNotActWhileItIsRead() {
    open(firstStep() + "kill broker 0\nadvance 20ms\n");
    pass(10'000);
    QCOMPARE(now()->now, Time{} + secs(1));
    QCOMPARE(now()->brokers[0]->state, api::BrokerState::running);
    click(page().nextButton());
    QVERIFY(rests());
    QCOMPARE(now()->brokers[0]->state, api::BrokerState::killed);
  }

  void aLateClickOnSkipDoesNotSkipTheVerdict() {
    open(firstStep() + question() + words("@reveal", "So") + "advance 100ms\n" + words("@step", "Second"));
    QVERIFY(!page().nextButton()->isEnabled() && page().showMeButton()->isVisible());
    click(page().choices()[0]);
    QVERIFY(until([this] { return player().waiting().us > 0; }));
    settle();
    QVERIFY(!page().nextButton()->isEnabled() && page().skipButton()->isVisible());
    const QPoint skip = page().skipButton()->mapTo(&page(), page().skipButton()->rect().center());
    press(Qt::Key_PageDown);
    pass(200);
    QVERIFY2(player().waiting().us > 0, "Page Down never skips");
    QVERIFY(rests());
    settle();
    QVERIFY(qobject_cast<QAbstractButton*>(page().childAt(skip)) == nullptr);
    QVERIFY(page().reveal()->isVisible() && page().nextButton()->isEnabled());
  }

  void eachTextReplacesTheOneBeforeIt() {
    player().setWatchSeconds(0);
    open(firstStep() + question() + words("@turn", "Kill it") + words("@reveal", "So") + "kill broker 0\nadvance 9s\n" +
         words("@pause", "Look") + "advance 1s\n");
    for (QLabel* expected : {page().words(), page().turn(), page().pauseText(), page().reveal(), page().take()}) {
      QVERIFY(rests());
      // The sentence that sets up the question stays while it is answered.
      QCOMPARE(texts(), expected == page().turn() ? (QList{page().words(), expected}) : QList{expected});
      QCOMPARE(page().choices()[0]->isVisible(), expected != page().take());
      if (expected == page().words())
        click(page().choices()[0]);
      else
        press(Qt::Key_PageDown);
    }
    QVERIFY(!panel().active());
  }

  void theTextOfAPauseEndsWithItsMoment() {
    player().setWatchSeconds(0);
    open(firstStep() + "kill broker 0\nadvance 9s\n" + words("@pause", "Look") + "advance 1s\n");
    QVERIFY(rests());
    QCOMPARE(page().nextButton()->text(), "Play this step");
    for (QLabel* expected : {page().pauseText(), page().words()}) {
      click(page().nextButton());
      QVERIFY(rests());
      settle();
      QCOMPARE(texts(), QList{expected});
    }
  }

  void theResultsCountOnlyWhatEachStepAdded() {
    const QString table = resultsTable({{.step = 1, .acks = "all", .sent = 7, .refused = 5},
                                        {.step = 2, .acks = "1", .sent = 8, .refused = 5},
                                        {.step = 2, .acks = "1", .sent = 9, .refused = 5}});
    QCOMPARE(table.split(QRegularExpression("<[^>]*>|\\n"), Qt::SkipEmptyParts).mid(6).join(' '), "1 all 1 7 0 5 2 1 1 2 0 0");
  }

  void recordsBeforeAnAnswerCountForTheEarlierSetting() {
    player().setWatchSeconds(0);
    open(words("@step", "Write") + "cluster brokers=1\ntopic create t\nproducer start p topic=t acks=0 rate=10/s\nadvance 2s\n" +
         question() + words("@reveal", "So") + "producer set p acks=1\nadvance 1s\n");
    QVERIFY(rests());
    settle();
    click(page().choices()[0]);
    QVERIFY(rests());
    settle();
    const std::vector<LessonResult> results = player().results();
    QVERIFY(results.size() == 2 && results[0].acks == "0" && results[1].sent - results[0].sent == 10);
  }

  void aKeyMomentOfTheUsersClusterIsNotMarkedInALesson() {
    run("kill broker 0");
    QVERIFY(until([this] { return now()->caption != nullptr; }));
    open(words("@step", "Empty") + "cluster brokers=2\n");
    QVERIFY(rests());
    QVERIFY(now()->brokers.size() == 2 && now()->caption == nullptr);
  }

  void theOtherProseReturnsOnlyWhenTheLearnerExplores() {
    player().setWatchSeconds(0);
    window_->showMessage("Stale");
    open(firstStep() + "kill broker 2\nadvance 20s\n");
    QVERIFY(idle());
    const auto labels = [this] { return window_->timeBar().track()->showsLabels(); };
    const TopBar& bar = window_->topBar();
    window_->canvas().focusControl("broker/0");
    QVERIFY(window_->canvas().controlRect("died").isEmpty() && window_->statusBar()->currentMessage().isEmpty());
    QVERIFY(!window_->captionStrip().isVisible() && !bar.demoButton(Demo::acks)->isVisible() && !labels());
    click(page().exploreButton());
    QVERIFY(window_->captionStrip().isVisible() && bar.demoButton(Demo::acks)->isVisible() && labels());
    QVERIFY(emphasis().dimmed.empty());
    QVERIFY2(!bar.startOverButton()->isVisible(), "The lesson's Restart has the same name in Chinese");
    panel().leave();
    QVERIFY(bar.startOverButton()->isVisible());
  }

  void aStepThatChangesNoNumberAddsNoResult() {
    player().setWatchSeconds(0);
    open(firstStep() + "producer queue p\nadvance 1s\n" + words("@step", "Second"));
    QVERIFY(idle());
    click(page().nextButton());
    QVERIFY(idle() && player().over());
    QCOMPARE(player().results().size(), std::size_t{1});
  }

  void aWhatIfCardDoesNotOutliveItsCluster() {
    window_->canvas().focusControl("broker/0");
    QCOMPARE(CanvasProbe::scene(window_->canvas()).layout.view.pointed, BrokerId{0});
    open(firstStep());
    QCOMPARE(CanvasProbe::scene(window_->canvas()).layout.view.pointed, kNoBroker);
  }

  void aKeyMomentDoesNotPauseALesson() {
    open(firstStep() + words("@step", "Second") + "kill broker 0\nadvance 12s\n");
    click(page().nextButton());
    QVERIFY(rests());
    click(page().nextButton());
    QVERIFY(until([this] { return player().halted() || !player().running(); }));
    QCOMPARE(now()->now, Time{} + secs(13));
  }

  void presentationModeKeepsItsExit() {
    open(firstStep());
    window_->stage().enter();
    QPushButton* exit = window_->topBar().presentButton();
    QVERIFY(exit->isVisible() && exit->text() == "Exit presentation");
    click(exit);
    QVERIFY(!window_->stage().on());
  }

  void onlyTheControlOfATurnStandsOut_data() {
    QTest::addColumn<QString>("command");
    QTest::addColumn<QString>("control");
    const auto row = [](const char* name, const char* command, const char* control) { QTest::newRow(name) << command << control; };
    row("kill", "kill broker 1", "broker/1/kill");
    row("stop", "stop broker 2", "broker/2/power");
    row("acks", "producer set p acks=0", "producer/p/acks/0");
    row("min ISR", "set topic t min.insync.replicas=2", "topic/t/min_isr/2");
    row("unclean", "set topic t unclean.leader.election.enable=true", "topic/t/unclean");
    row("send one", "producer queue p", "producer/p/send");
  }
  void onlyTheControlOfATurnStandsOut() {
    QFETCH(const QString, command);
    QFETCH(const QString, control);
    open(firstStep() + words("@turn", "Click") + command + "\n");
    QCOMPARE(idsOf(emphasis().asked), QStringList{control});
    QVERIFY(!window_->canvas().controlIds().contains("broker/0/kill"));
    clickControl(qPrintable(control));
    QVERIFY(until([this] { return player().phase() == Phase::done; }));
    QVERIFY(emphasis().asked.empty());
  }

  void onlyASettingThatTheStepChangesIsShown() {
    open(firstStep() + "set topic t unclean.leader.election.enable=true\n");
    QCOMPARE(emphasis().settings, std::vector{window_->canvas().controlRect("topic/t/unclean")});
    QVERIFY(!window_->canvas().controlIds().contains("topic/t/min_isr/2"));
  }

  void sendOneShowsTheRecordAndKeepsTheLessonsTimes() {
    open(firstStep() + words("@turn", "Send") + "producer queue p\nadvance 15ms\n" + words("@pause", "Look") + "advance 85ms\n");
    for (int round = 0; round < 2; ++round) {
      clickControl("producer/p/send");
      QVERIFY(stepsFollowed() > 0);
      QCOMPARE(now()->now, Time{} + millis(1015));
      click(page().nextButton());
      QVERIFY(stepsFollowed() > 1);
      QCOMPARE(now()->now, Time{} + millis(1100));
      QCOMPARE(now()->producers[0].ledger.acked, 1);
      player().restart();
      QVERIFY(rests());
    }
  }

  void aQueuedRecordInTheConsoleAlsoTakesTheTurn() {
    open(firstStep() + words("@turn", "Send") + "producer queue p\nadvance 100ms\n");
    window_->bridge().submitLine("producer queue p");
    QVERIFY(until([this] { return player().phase() == Phase::done; }));
    QCOMPARE(now()->now, Time{} + millis(1100));
    QCOMPARE(now()->producers[0].ledger.acked, 1);
  }

  void skippingEndsTheFollowingOfARecord() {
    open(firstStep() + "producer queue p\nadvance 100ms\n");
    click(page().nextButton());
    QVERIFY(until([this] { return now()->caption && now()->caption->steps > 0; }));
    page().skipButton()->setFocus();
    click(page().skipButton());
    QVERIFY2(page().isAncestorOf(window_->focusWidget()), "Space would press a button of the title bar");
    QVERIFY(rests());
    QCOMPARE(now()->now, Time{} + millis(1100));
    QVERIFY(!now()->caption);
  }

  void nothingOfADemoAppearsWhereContinueWas() {
    startDemo();
    CaptionStrip& strip = window_->captionStrip();
    QPushButton* proceed = strip.button(CaptionStrip::Button::proceed);
    const QRect place = proceed->geometry();
    while (window_->demos().state() == Demos::State::paused) {
      click(proceed);
      QVERIFY(demoPlays());
    }
    QVERIFY(strip.button(CaptionStrip::Button::replay)->isVisible() && emphasis().dimmed.empty());
    for (const QPushButton* button : strip.findChildren<QPushButton*>(Qt::FindDirectChildrenOnly))
      QVERIFY2(!button->isVisible() || !button->geometry().intersects(place), qPrintable(button->text()));
  }

  void aDimmedControlTakesOverADemo() {
    startDemo();
    QVERIFY(idsOf(emphasis().dimmed).contains("broker/1/kill"));
    clickControl("broker/1/kill");
    sandbox_->pass(std::chrono::milliseconds{100});
    show();
    QCOMPARE(window_->demos().state(), Demos::State::taken_over);
    QVERIFY(emphasis().dimmed.empty());
  }
};

HW_WINDOW_SUITE("ui.narrator", TestNarrator)

}  // namespace test_narrator

#include "test_narrator.moc"
