// Every lesson can be finished by mouse alone, by Page Down alone, and in presentation mode, also after a wrong action and an undo.
#include "tests/ui/lessons/lesson_window.h"

#include <QScrollArea>
#include <QScrollBar>

#include "tests/seeds.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/shell/stage.h"
#include "where.h"

namespace test_lesson_routes {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::lesson_test;

class TestLessonRoutes : public LessonWindow {
  Q_OBJECT

  /// Clicks the one button that leads on.
  void pressOn() {
    for (QPushButton* button :
         {page().nextButton(), page().skipButton(), page().showMeButton(), page().hintsButton(), page().solutionButton()})
      if (button->isVisible() && button->isEnabled()) return QTest::mouseClick(button, Qt::LeftButton);
  }

  /// Lets a little time pass, as it does between two clicks.
  void breathe() {
    for (int frame = 0; frame < 3; ++frame) {
      core_->pass(std::chrono::milliseconds{100});
      window_->bridge().poll();
    }
  }

  void startLesson(const char* name) {
    const LessonLibrary library;
    for (std::size_t i = 0; i < library.lessons().size(); ++i)
      if (library.lessons()[i].name.contains(name)) panel().start(static_cast<int>(i));
    QVERIFY(panel().active());
  }

  /// It has a turn without a question, and a step whose `produce` commands end before its text is read.
  void startReleasedMinIsrLesson() {
    QString error;
    QVERIFY2(panel().openFile(QString::fromStdString(tests::folder() + "/released/0.3.0/lessons/10-min-insync.hw"), &error),
             qPrintable(error));
  }

  bool forwardUntil(const std::function<bool()>& holds) {
    for (int presses = 0; presses < 100 && !holds(); ++presses) {
      pressOn();
      breathe();
    }
    return holds();
  }

  /// It is also true while the step asks nothing.
  bool questionIsInSight() {
    doWhatIsPosted();
    bool asks = false;
    for (const QLabel* label : page().findChildren<QLabel*>()) {
      if (label->property("role") != "question" || !label->isVisible()) continue;
      if (label->visibleRegion().boundingRect().height() == label->height()) return true;
      asks = true;
    }
    return !asks;
  }

 private slots:
  void initTestCase() {
    Theme::instance().setMode(ThemeMode::light);
    Language::instance().choose("en");
    applyStyle(*qApp, {});
    with_panels_ = false;
  }
  void init() {
    // The routes run the same commands, and forecasts take most of their time. By default only the first route computes them.
    const QLatin1String route(QTest::currentDataTag());
    const bool foresight = route.isEmpty() || route == QLatin1String("mouse") || tests::seeds(false, true);
    start(scenario::Session::article(), {.foresight = foresight}, {1280, 720});
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
  }
  void cleanup() {
    panel().leave();
    breathe();
  }
  void cleanupTestCase() { closeAll(); }

  void everyLessonCanBeFinished_data() {
    QTest::addColumn<QString>("route");
    for (const char* route : {"mouse", "page down", "presentation"}) QTest::newRow(route) << QString(route);
  }
  void everyLessonCanBeFinished() {
    QFETCH(QString, route);
    const LessonLibrary library;
    for (std::size_t number = 0; number < library.lessons().size(); ++number) {
      const char* name = library.lessons()[number].name.c_str();
      panel().start(static_cast<int>(number));
      if (route == "presentation") window_->stage().enter();
      const QSignalSpy complaints(&player(), &LessonPlayer::complained);
      int erred_in_step = -1;
      for (int presses = 0; presses < 300 && !player().over(); ++presses) {
        QVERIFY2(page().isVisible(), name);
        if (player().phase() == Phase::turn && std::exchange(erred_in_step, player().step()) != player().step()) {
          window_->bridge().submitLine("topic create wrong partitions=1 replication=1");
          breathe();
          if (shown().time.undo.starts_with("topic create wrong")) action("time.undo")->trigger();
        } else if (route == "mouse") {
          pressOn();
        } else if (player().canSkip()) {
          // Page Down waits for an animation to end.
          player().skip();
        } else {
          press(Qt::Key_PageDown);
        }
        breathe();
        // A frame timer can bring the next question just before the check, and the page scrolls to it a moment later.
        if (route != "page down") QTRY_VERIFY2(questionIsInSight(), name);
      }
      QVERIFY2(player().over(), name);
      QVERIFY2(complaints.isEmpty(), name);
      for (const auto& topic : shown().topics) QVERIFY2(topic->name != "wrong", name);
      panel().leave();
      breathe();
    }
    window_->stage().leave();
  }

  void theButtonOfATurnIsDrawnAndEndsTheTurn_data() {
    QTest::addColumn<QByteArray>("lesson");
    QTest::addColumn<QStringList>("buttons");
    const auto row = [](const char* name, const char* lesson, const QStringList& buttons) {
      QTest::newRow(name) << QByteArray(lesson) << buttons;
    };
    row("narrow brokers", "19-rack-loss", {"broker/0/kill", "broker/1/kill"});
    row("a stopped consumer in the close-up", "20-old-records-go", {"consumer/bill/power"});
    row("a consumer that stopped a step earlier", "25-only-the-newest", {"consumer/shop/power"});
    row("a member of a share group in the close-up", "27-queue-and-log", {"consumer/w1/kill"});
    row("a consumer beside its row", "30-at-least-once", {"consumer/c1/kill"});
    row("a narrow rack", "38-two-sites", {"rack/east/kill"});
  }
  void theButtonOfATurnIsDrawnAndEndsTheTurn() {
    QFETCH(const QByteArray, lesson);
    QFETCH(const QStringList, buttons);
    startLesson(lesson.constData());
    QVERIFY(forwardUntil([this] { return player().phase() == Phase::asking; }));
    // Show me would answer the question and take the turn too.
    QVERIFY(forwardUntil([this] {
      if (player().phase() == Phase::asking) player().answer(0);
      breathe();
      return player().phase() == Phase::turn;
    }));
    for (const QString& id : buttons) {
      QCOMPARE(player().phase(), Phase::turn);
      show();
      const canvas::Scene& scene = CanvasProbe::scene(window_->canvas());
      const canvas::Control* button = scene.find(id);
      QVERIFY2(button != nullptr && button->shapes.first < button->shapes.second, qPrintable(id));
      QVERIFY2(canvas::isAsked(scene, *button), qPrintable(id));
      QTest::mouseClick(&window_->canvas(), Qt::LeftButton, {}, button->seen.center().toPoint());
      breathe();
    }
    QVERIFY(until([this] { return player().phase() != Phase::turn; }));
  }

  void aQuestionThatMovesOutOfSightIsPinned() {
    startLesson("17-pause-is-not-a-crash");
    QVERIFY(forwardUntil([this] { return player().revealed(); }));
    QTRY_VERIFY(questionIsInSight());
    QScrollBar* bar = page().findChild<QScrollArea*>()->verticalScrollBar();
    bar->triggerAction(QAbstractSlider::SliderToMinimum);
    bar->setValue(page().words()->geometry().bottom());
    QVERIFY(questionIsInSight());
    // The text above the question gets shorter, as when its numbers or the panel's width change. The page does not scroll.
    const int position = bar->value();
    page().words()->setFixedHeight(page().words()->height() - 30);
    doWhatIsPosted();
    QCOMPARE(bar->value(), position);
    QTRY_VERIFY(questionIsInSight());
  }

  void theForecastKeepsALaterAnswerToItself() {
    startLesson("28-consumer-lag");
    QVERIFY(forwardUntil([this] { return player().phase() == Phase::done; }));
    pass(1000);
    QVERIFY(shown().future && shown().future->coming.empty());
    QVERIFY(!core_->latest()->future->coming.empty());
  }

  void anUndoneActionIsNotReplayed() {
    startReleasedMinIsrLesson();
    QVERIFY(forwardUntil([this] { return player().phase() == Phase::turn; }));
    window_->bridge().submitLine("stop broker 2");
    breathe();
    action("time.undo")->trigger();
    breathe();
    window_->bridge().submitLine("kill broker 2");
    breathe();
    QVERIFY(forwardUntil([this] {
      if (shown().brokers[2]->state != api::BrokerState::killed) QTest::qFail("broker 2 is not killed", __FILE__, __LINE__);
      return player().phase() == Phase::done;
    }));
    QCOMPARE(player().step(), 1);
  }

  void theProducersOfAStepStayUntilItsResultIsRead() {
    startReleasedMinIsrLesson();
    QVERIFY(forwardUntil([this] { return player().step() == 2 && player().phase() == Phase::done; }));
    show();
    QVERIFY(!window_->canvas().controlRect("producer/produce1").isEmpty());
    QCOMPARE(shown().producers.size(), std::size_t{3});
    QCOMPARE(shown().producers[1].ledger.failed, 10);
    QCOMPARE(shown().producers[2].ledger.acked, 10);
  }
};

HW_WINDOW_SUITE("ui.lesson_routes", TestLessonRoutes)

}  // namespace test_lesson_routes

#include "test_lesson_routes.moc"
