// What a trainer shows: one record step by step, a rebalance, keys, and the presentation mode. HIGHWATER_PICTURES=FOLDER keeps
// screenshots.
#include "core/explain/partition_flow.h"
#include "tests/ui/hand_window.h"

#include <QContextMenuEvent>
#include <QMenu>
#include <QPushButton>

#include "tests/ui/canvas_probe.h"
#include "tests/ui/shape_search.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/caption/caption_strip.h"
#include "ui/caption/word_limit.h"
#include "ui/docks/console_panel.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_page.h"
#include "ui/lessons/lesson_words.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shared/style.h"
#include "ui/timebar/next_line.h"
#include "ui/timebar/time_bar.h"

namespace test_teaching {

using namespace hw;
using namespace hw::ui;
using canvas::Shape;
using canvas::Term;
using Button = CaptionStrip::Button;

constexpr TopicPartition kFirst{TopicIndex{0}, PartitionIndex{0}};

class TestTeaching : public QObject, private HandWindow {
  Q_OBJECT

  void open(scenario::Session session = scenario::Session::article(), QSize size = {1280, 720}) {
    with_panels_ = false;
    start(std::move(session), {.foresight = true}, size);
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
  }

  ClusterCanvas& canvas() { return window_->canvas(); }
  QPushButton* button(Button which) { return window_->captionStrip().button(which); }
  QString caption() {
    const CaptionText& text = window_->captionStrip().text();
    return text.headline.value(0) + " " + text.explanation.value(0);
  }
  std::vector<Shape> shapes() { return CanvasProbe::shapes(canvas()); }
  QString canvasText() { return canvas::textsAmong(shapes()).join("|"); }
  int step() { return shown().caption ? shown().caption->step : 0; }
  bool restsAt(int number) {
    return until([&] { return step() == number && shown().paused; });
  }
  void press(Qt::Key key) { QTest::keyClick(&canvas(), key); }
  bool says(const char* words) {
    return until([&] { return caption().contains(words); });
  }

  std::ptrdiff_t stars() {
    settle();
    return std::ranges::count_if(shapes(), [](const Shape& shape) {
      return shape.kind == Shape::Kind::polygon && shape.subject.term == Term::followed && shape.subject.partition.topic.v >= 0;
    });
  }

  void keep(const QString& name) {
    const QString folder = qEnvironmentVariable("HIGHWATER_PICTURES");
    if (folder.isEmpty()) return;
    QTRY_VERIFY(!CanvasProbe::isOpening(canvas()));
    settle();
    QVERIFY(window_->grab().save(folder + "/" + name + ".png"));
  }

  /// Everything that the learner reads of the lesson.
  static int wordsToRead(const scenario::Lesson& lesson) {
    int words = wordCount(plainWords(lesson.take));
    for (const api::LessonStep& each : lesson.steps) {
      words += wordCount(plainWords(each.text)) + (each.turn ? wordCount(plainWords(each.turn->text)) : 0);
      for (const api::LessonPause& pause : each.pauses) words += wordCount(plainWords(pause.text));
      if (!each.question) continue;
      words += wordCount(plainWords(each.question->text)) + wordCount(plainWords(each.question->reveal));
      for (const api::LessonChoice& choice : each.question->choices) words += wordCount(plainWords(choice.text));
    }
    return words;
  }

  void checkLessonMoment(const LessonPlayer& player) {
    const QString text = canvasText();
    QVERIFY2(!text.contains("ELR") && !text.contains("epoch"), qPrintable(text));
    const auto& topics = shown().topics;
    if (std::ranges::count(topics, false, &api::TopicView::internal) == 1 && topics.front()->partitions.size() == 1)
      QCOMPARE(canvas().recordsShown(), kFirst);
    const QStringList actions = canvas().controlIds().filter(QRegularExpression("/(power|kill|send)$|^add/"));
    QVERIFY2(actions.size() <= (player.phase() == LessonPlayer::Phase::turn ? 1 : 0), qPrintable(actions.join(", ")));
  }

 private slots:
  void initTestCase() {
    Language::instance().choose("en");
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }

  void cleanup() { closeAll(); }

  void sendOneWaitsAtEachStepInTheCloseUp() {
    open();
    pass(6000);
    QVERIFY(canvas().activate("producer/orders/send"));
    QVERIFY(restsAt(1));
    QCOMPARE(canvas().recordsShown(), shown().caption->what.partition);
    const Time first = shown().now;
    pass(20'000);
    QCOMPARE(shown().now, first);
    const int steps = shown().caption->steps;
    std::vector<Time> times{first};
    for (int number = 2; number <= steps; ++number) {
      QVERIFY(stars() > 0);
      keep(QStringLiteral("send-%1").arg(number - 1));
      number % 2 == 0 ? button(Button::next_step)->click() : press(Qt::Key_PageDown);
      pass(450);
      keep(QStringLiteral("send-%1-on").arg(number - 1));
      QVERIFY(restsAt(number));
      times.push_back(shown().now);
    }
    QCOMPARE(stars(), 3);
    QVERIFY(!button(Button::next_step)->isVisible());
    for (int number = steps - 1; number >= 2; --number) {
      // A window with listeners tells the cluster its ports after each return to the past.
      core_->engine().outside(external::Ports{});
      press(Qt::Key_Left);
      QVERIFY(restsAt(number));
      QCOMPARE(shown().now, times.at(static_cast<std::size_t>(number - 1)));
    }
    QCOMPARE(stars(), 1);
    press(Qt::Key_Escape);
    QVERIFY(until([&] { return step() == 0 && !shown().paused; }));
    QVERIFY(canvas().recordsShown().topic.v < 0 && shown().time.live && shown().time.branches.size() == 1);
  }

  void aLongWaitIsNamedAndOnlySkippedOnRequest() {
    open();
    run("set topic test_repli min.insync.replicas=2");
    run("stop broker 1,2");
    pass(3000);
    const Time sent = shown().now;
    QVERIFY(canvas().activate("producer/orders/send"));
    for (int presses = 0; presses < 5 && !caption().contains("waits 11"); ++presses) {
      QVERIFY2(until([&] { return shown().paused || caption().contains("waits 11"); }), qPrintable(caption()));

      press(Qt::Key_Right);
      pass(100);
    }
    QVERIFY2(caption().startsWith("Step 4 of 5") && caption().contains("min.insync.replicas"), qPrintable(caption()));
    pass(5000);
    QVERIFY(shown().now - sent < secs(8));
    QCOMPARE(shown().producers.front().ledger.failed, 0);
    QVERIFY(button(Button::skip)->isVisible() && !button(Button::next_step)->isVisible());
    keep("send-wait");
    button(Button::skip)->click();
    QVERIFY(says("gives up"));
    QVERIFY(shown().now - sent >= secs(110));
  }

  void aRebalanceSaysAndShowsWhatMoved() {
    open();
    pass(6000);
    QVERIFY(canvas().activate("add/consumer"));
    QVERIFY2(says("P3, P4, P5 moved from c1 to c2."), qPrintable(caption()));
    QVERIFY(!caption().contains("generation"));
    const auto is_chip = [](const Shape& shape) { return shape.text == "P4" && shape.subject.term == Term::consumer; };
    QVERIFY(std::ranges::any_of(shapes(), is_chip));
    keep("rebalance-moving");
    QTRY_VERIFY(std::ranges::none_of(shapes(), is_chip));
    pass(1000);
    QCOMPARE(canvasText().count("from c1"), 3);
    keep("rebalance");
    QVERIFY(canvas().activate("consumer/c2/speed/1000"));
    pass(15'000);
    std::map<std::string, std::int64_t> unread;
    for (const auto& [partition, reading] : explain::readings_of(shown(), "g1"))
      unread[api::consumer_in(shown(), reading.owner)->name] += canvas::recordsMarked(shapes(), {Term::unread}, partition);
    QVERIFY(unread["c2"] > 30 && unread["c1"] == 0);
    keep("slow-member");
  }

  void aKeyStaysInOneRowUntilAPartitionIsAdded() {
    open();
    const auto rowsByKey = [this] {
      std::map<QString, std::set<int>> rows;
      for (const Shape& shape : shapes())
        if (shape.subject.term == Term::key) rows[shape.text].insert(shape.subject.partition.partition.v);
      std::erase_if(rows, [](const auto& entry) { return !QStringList{"k0", "k1", "k2", "k3"}.contains(entry.first); });
      return rows;
    };
    pass(6000);
    run("producer set orders keys=4");
    pass(3000);
    const auto before = rowsByKey();
    QCOMPARE(before.size(), 4U);
    for (const auto& [key, rows] : before) QCOMPARE(rows.size(), 1U);
    keep("keys");
    run("topic alter test_repli partitions=7");
    pass(2000);
    QVERIFY(window_->timeBar().nextLine()->text().startsWith("Metadata refresh in"));
    keep("keys-added");
    button(Button::skip)->click();
    QVERIFY(until([&] { return !shown().producers.front().learns_partitions_at; }));
    pass(3000);
    QVERIFY(std::ranges::any_of(rowsByKey(), [](const auto& entry) { return entry.second.size() == 2; }));
    QVERIFY2(says("Keys can now hash to other partitions"), qPrintable(caption()));
    keep("keys-moved");
  }

  void duplicatesAndReorderedRecordsAreMarked() {
    for (const auto& [fault, term] :
         {std::pair("REQUEST_TIMED_OUT when=after", Term::duplicate), {"NOT_ENOUGH_REPLICAS", Term::reordered}}) {
      open(tests::session({"cluster brokers=3", "topic create t assignment=0:1:2",
                           "producer start p topic=t rate=0 enable.idempotence=false linger.ms=0", "advance 2s", "producer queue p",
                           "advance 1s", std::string("inject Produce client=p count=1 error=") + fault, "producer queue p",
                           "advance 1ms", "producer queue p", "advance 2s"}));
      QVERIFY(until([&] { return shown().records != nullptr; }));
      const api::LedgerView& ledger = shown().producers.front().ledger;
      const std::int64_t counted = term == Term::duplicate ? ledger.duplicated : ledger.out_of_order;
      QVERIFY(counted > 0);
      std::set<std::int64_t> marked;
      for (const Shape& shape : canvas::shapesAbout(shapes(), Shape::Kind::box, {term}, kFirst, BrokerId{0}))
        marked.insert(shape.subject.offset);
      QCOMPARE(std::ssize(marked), counted);
      keep(term == Term::duplicate ? "duplicate" : "reordered");
    }
  }

  void presentingEnlargesThePictureAndHidesPredictions() {
    open();
    pass(6000);
    const auto sizes = [this] {
      settle();
      const double row = CanvasProbe::scene(canvas()).layout.row_h;
      const double text = CanvasProbe::scene(canvas()).fonts().unit();
      canvas().showRecords(kFirst);
      settle();
      const QSizeF tile = CanvasProbe::scene(canvas()).records->rows.front().boxes.back().rect.size();
      keep(action("view.stage")->isChecked() ? "present-close" : "normal-close");
      canvas().showRecords({});
      return std::array{row, text, tile.width(), tile.height()};
    };
    const auto before = sizes();
    action("view.stage")->trigger();
    settle();
    window_->setFixedSize(1280, 720);
    const auto after = sizes();
    for (std::size_t i = 0; i < before.size(); ++i)
      QVERIFY2(after.at(i) > before.at(i), qPrintable(QStringLiteral("%1: %2, then %3").arg(i).arg(before.at(i)).arg(after.at(i))));
    QVERIFY(canvas().activate("broker/1/kill"));
    QVERIFY(until([&] { return button(Button::why)->isVisible() && button(Button::forecast)->isVisible(); }));
    keep("present-kill");
    QVERIFY(!CanvasProbe::scene(canvas()).legend.isEmpty());
    QVERIFY(says("What happens next?"));
    QVERIFY(!canvasText().contains("Next"));
    keep("present-asks");
    button(Button::forecast)->click();
    QVERIFY(says("About to happen"));
    QVERIFY(canvasText().contains("Next"));
    const Time asked_at = shown().now;
    press(Qt::Key_PageDown);
    QVERIFY(until([&] { return shown().now - asked_at > secs(1); }));
    action("view.stage")->trigger();
  }

  void theControllerOffersAQuorum() {
    open();
    const std::vector<Shape> all = shapes();
    const QPoint at = std::ranges::find(all, "Controller", &Shape::text)->rect.center().toPoint();
    QContextMenuEvent event(QContextMenuEvent::Mouse, at, canvas().mapToGlobal(at));
    QCoreApplication::sendEvent(&canvas(), &event);
    QMenu* menu = canvas().findChildren<QMenu*>().last();
    menu->actions().last()->trigger();
    menu->close();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.controllers.size() == 3 && !s.producers.empty(); }));
    action("time.undo")->trigger();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.controllers.empty(); }));
    action("time.redo")->trigger();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.controllers.size() == 3; }));
  }

  void aPastedLoadTestShowsItsProgressAndCanBeSkipped() {
    open();
    window_->panels().showAll();
    ConsolePanel& console = window_->panels().console();
    emit console.edit()->entered(
        {"kafka-producer-perf-test.sh --producer-props bootstrap.servers=localhost:9092 --topic test_repli "
         "--num-records 6000 --record-size 100 --throughput 100",
         "stop broker 2"});
    pass(5000);
    settle();
    QStringList texts;
    for (const QLabel* label : console.findChildren<QLabel*>()) texts << label->text();
    QVERIFY2(texts.join("|").contains(QRegularExpression("Load test: 5\\d\\d of 6,000 records sent. 1 pasted line")),
             qPrintable(texts.join("|")));
    QVERIFY(window_->timeBar().nextLine()->text().startsWith("Load test: 55 s"));
    button(Button::skip)->click();
    QVERIFY(until([&] { return !api::is_up(*shown().brokers.back()); }, 4000));
  }

  void aBasicLessonIsShortAndShowsOnlyWhatItNeeds_data() {
    QTest::addColumn<int>("number");
    for (int number = 1; number <= 12; ++number) QTest::addRow("%d", number) << number;
  }

  void aBasicLessonIsShortAndShowsOnlyWhatItNeeds() {
    constexpr int kWordsPerSecond = 4;
    QFETCH(int, number);
    open(scenario::Session::article(), {1366, 768});
    action("help.lessons")->trigger();
    window_->lessons().start(number - 1);
    LessonPlayer& player = window_->lessons().player();
    LessonPage& page = window_->lessons().page();
    const auto began = core_->turned();
    bool told_a_step = false;
    for (int click = 1; !player.over(); ++click) {
      QVERIFY(until([&] {
        told_a_step = told_a_step || page.recordStep()->isVisible();
        return !player.running() || player.awaitsClick();
      }));
      settle();
      checkLessonMoment(player);
      keep(QStringLiteral("lesson-%1-%2").arg(number, 2, 10, QChar('0')).arg(click, 2, 10, QChar('0')));
      if (player.phase() == LessonPlayer::Phase::turn) QVERIFY(page.words()->isVisible());
      player.phase() == LessonPlayer::Phase::asking ? player.answer(0) : void(player.forward());
    }
    const auto sends = [](const api::LessonCommand& line) { return holds_alternative<cmd::ProducerQueue>(line.commands.front()); };
    QCOMPARE(told_a_step, std::ranges::any_of(player.lesson()->commands, sends));
    const double seconds = std::chrono::duration<double>(core_->turned() - began).count() +
                           static_cast<double>(wordsToRead(player.lesson()->lesson)) / kWordsPerSecond;
    qInfo("lesson %d: %.0f s", number, seconds);
    QVERIFY(seconds < 120);
  }
};

HW_WINDOW_SUITE("ui.teaching", TestTeaching)

}  // namespace test_teaching

#include "test_teaching.moc"
