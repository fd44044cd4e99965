// What a trainer relies on: the bar of presentation mode, menus that fit, and a cluster that lessons and presentations leave alone.
#include "tests/ui/lessons/lesson_window.h"

#include <QLayout>
#include <QMenu>
#include <QMessageBox>

#include "core/api/snapshot_lookup.h"
#include "tests/ui/window_program.h"
#include "tests/where.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/views.h"

namespace test_classroom {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::lesson_test;

class TestClassroom : public LessonWindow {
  Q_OBJECT

  void leaveLesson() {
    panel().leave();
    QVERIFY(until([&] { return !panel().away(); }));
    show();
  }
  /// Presentation mode fills the offscreen platform's small screen.
  void presentAt720() {
    action("view.stage")->trigger();
    window_->setWindowState(Qt::WindowNoState);
    window_->resize(1280, 720);
    settle();
  }
  static bool isWhole(const QWidget& widget) {
    return widget.isVisible() && widget.visibleRegion().boundingRect() == widget.rect();
  }

 private slots:
  void init() {
    Language::instance().choose(QStringLiteral("en"));
    applyStyle(*qApp, {});
    with_panels_ = false;
    start(scenario::Session::article(), {.foresight = true}, {1280, 720});
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
    player().setWatchSeconds(0);
  }
  void cleanup() { closeAll(); }

  void eachChapterHeadingAppearsOnce() {
    QStringList headings;
    const QListWidget& list = *panel().list();
    for (int row = 0; row < list.count(); ++row)
      if (!list.item(row)->text().front().isDigit()) headings << list.item(row)->text();
    QCOMPARE(headings, (QStringList{"Replication basics", "Guarantees and their limits", "Controllers", "Advanced topics",
                                    "Common incidents", "Exercises", "Stretched clusters", "Consumer groups"}));
    QCOMPARE(list.count() - headings.size(), static_cast<qsizetype>(LessonLibrary().lessons().size()));
  }

  void lessonsAreListedInTheOrderOfTheirNumbers() {
    const QListWidget& list = *panel().list();
    int expected = 0;
    for (int row = 0; row < list.count(); ++row) {
      const QString text = list.item(row)->text();
      if (text.front().isDigit()) QCOMPARE(std::stoi(text.toStdString()), ++expected);
    }
    QVERIFY(expected > 27);
  }

  void nothingPredictsTheAnswerToAnOpenQuestion() {
    start(scenario::Session::article(), {.what_if = true}, {1280, 720});
    openShort(0);
    QVERIFY(idle());
    QTRY_VERIFY((pass(20), api::heir_in(shown().what_if.get(), first(shown())) != nullptr));
    player().forward();
    QVERIFY(isAsked());
    settle();
    QVERIFY(!shown().what_if && !shown().brokers[0]->if_died.settled);
    player().answer(1);
    settle();
    QVERIFY(shown().what_if);
  }

  void theHintAndThePauseAreWhole() {
    window_->files().openLesson(QString::fromStdString(tests::folder()) + "/released/0.4.0/lessons/01-copies.hw");
    QVERIFY(idle());
    player().forward();
    QVERIFY(isAsked());
    player().answer(0);
    page().setNote(QStringLiteral(
        "Use the buttons above the brokers, right-click an item, or enter this command in the console: kill broker 0"));
    settle();
    QVERIFY(isWhole(*page().note()));
    QVERIFY(page().note()->height() >= page().note()->heightForWidth(page().note()->width()));
    QTRY_VERIFY(isWhole(*page().turn()));
    run("kill broker 0");
    QVERIFY(until([&] { return player().pause() != nullptr; }));
    settle();
    QVERIFY(isWhole(*page().pauseText()));
    QVERIFY(page().nextButton()->isEnabled());
    action("time.pause")->trigger();
    QVERIFY(until([&] { return player().phase() == Phase::done; }));
  }

  void presentationModeKeepsASlimBar() {
    const TopBar& bar = window_->topBar();
    presentAt720();
    for (const char* language : {"zh_TW", "en"}) {
      Language::instance().choose(QLatin1String(language));
      settle();
      std::vector<const QWidget*> controls{bar.playButton(), bar.speedSlider(), bar.clockLabel()};
      for (const Demo demo : kDemos) controls.push_back(bar.demoButton(demo));
      for (const QWidget* control : controls) QVERIFY2(isWhole(*control), qPrintable(control->accessibleName()));
      QVERIFY(bar.layout()->minimumSize().width() <= 1280 && bar.height() < 60);
    }
    QVERIFY(!window_->menu()->isVisible());
    window_->stage().leave();
    QVERIFY(window_->menu()->isVisible());
  }

  void keyMomentsAreRestoredInAnyOrder_data() {
    QTest::addColumn<QString>("order");
    // P and L start presentation mode and a lesson, p and l leave them, and S toggles the setting.
    for (const char* order : {"PLpl", "LPlp", "LlLl", "PSSp", "SPLSlp"}) QTest::newRow(order) << QString(order);
  }
  void keyMomentsAreRestoredInAnyOrder() {
    QFETCH(QString, order);
    for (const QChar step : order) {
      if (step == 'P' || step == 'p') window_->stage().toggle();
      if (step == 'L') openShort(0);
      if (step == 'l') panel().leave();
      if (step == 'S') action("time.stops")->trigger();
      // A second lesson begins before any snapshot has shown the end of the first.
      if (order != "LlLl") show();
      if (step == 'p' && panel().active()) QVERIFY(shown().stops && page().isVisible());
    }
    QVERIFY(until([&] { return !panel().away(); }));
    show();
    QCOMPARE(shown().stops, order.startsWith('S'));
    QVERIFY(!shown().paused);
    QCOMPARE(first(shown()).name, std::string("test_repli-0"));
  }

  void presentationModeSkipsOnlyTheWaitsThatThePresenterCauses() {
    run("freeze replica test_repli-0 1");
    window_->stage().enter();
    const auto passedIn = [&](int ms) {
      const Time before = shown().now;
      for (int passed = 0; passed < ms; passed += 100) pass(100);
      return shown().now - before;
    };
    QVERIFY(passedIn(2000) <= millis(2100));
    openShort(0);
    QVERIFY(idle());
    leaveLesson();
    QVERIFY(passedIn(2000) <= millis(2100));
    run("freeze replica test_repli-1 0");
    QVERIFY(passedIn(2000) > secs(20));
  }

  void aLessonRestoresTheMomentTheSpeedAndTheView() {
    run("advance 10s");
    core_->set_speed(4);
    core_->seek(Time{} + secs(3));
    QVERIFY(until([&] { return shown().now == Time{} + secs(3); }));
    const TopicPartition partition = first(shown()).id;
    window_->views().showRecords(partition);
    window_->select(Selection::ofBroker(BrokerId{2}));
    openShort(0);
    QVERIFY(idle());
    leaveLesson();
    QVERIFY(until([&] { return !shown().time.seeking; }));
    QCOMPARE(shown().now, Time{} + secs(3));
    QVERIFY(shown().paused && shown().time.end >= Time{} + secs(10));
    QCOMPARE(shown().speed, 4.0);
    QCOMPARE(window_->canvas().recordsShown(), partition);
    QCOMPARE(window_->selection(), Selection::ofBroker(BrokerId{2}));
    window_->views().choose(Views::View::map);
    openShort(0);
    QVERIFY(idle());
    leaveLesson();
    QCOMPARE(window_->views().shown(), Views::View::map);
  }

  void closingDuringALessonOffersToSaveTheUsersCluster() {
    run("kill broker 1");
    openShort(0);
    QVERIFY(idle());
    QVERIFY(!window_->close());
    QVERIFY(until([&] { return window_->findChild<QMessageBox*>(QStringLiteral("leave")) != nullptr; }));
    QCOMPARE(shown().brokers[1]->state, api::BrokerState::killed);
  }

  void menusFitTheScreen() {
    constexpr QSize kScreen(1280, 720);
    constexpr int kAboveMenus = 60;
    pass(4000);
    for (const auto& [language, scale] : {std::pair("zh_TW", 1.3), std::pair("en", 1.3), std::pair("en", 1.0)}) {
      Language::instance().choose(QLatin1String(language));
      settle();
      applyStyle(*qApp, {scale, kScreen.height()});
      for (const Selection& thing :
           {Selection{}, Selection::ofBroker(BrokerId{0}), Selection::ofPartition(first(shown()).id),
            Selection::ofReplica(first(shown()).id, BrokerId{1}), Selection::ofTopic(first(shown()).id.topic),
            Selection::ofProducer(shown().producers[0].index), Selection::ofConsumer(shown().consumers[0].index)})
        if (QMenu* menu = window_->canvas().makeMenu(thing)) menu->deleteLater();
      for (QMenu* menu : window_->findChildren<QMenu*>()) {
        // The filter of event kinds has a row for each kind. Qt wraps it into columns that fit the actual screen.
        if (menu->isEmpty() || menu->actions().size() > static_cast<qsizetype>(kEventKinds.size())) continue;
        menu->ensurePolished();
        const QSize size = menu->sizeHint();
        const QString what = QStringLiteral("%1, %2: %3x%4")
                                 .arg(menu->title(), menu->actions().first()->text())
                                 .arg(size.width())
                                 .arg(size.height());
        QVERIFY2(size.width() <= kScreen.width() && size.height() <= kScreen.height() - kAboveMenus, qPrintable(what));
      }
    }
  }
};

HW_WINDOW_SUITE("ui.classroom", TestClassroom)

}  // namespace test_classroom

#include "test_classroom.moc"
