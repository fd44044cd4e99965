// What comes if nobody acts: on the time bar, in large letters, and as countdowns in the picture.
#include "tests/ui/time/time_window.h"

#include <QtTest/QtTest>

#include "tests/ui/window_program.h"
#include "tests/where.h"
#include "tests/ui/shape_search.h"
#include "ui/canvas/layout/cell_note.h"
#include "ui/canvas/layout/scene.h"
#include "ui/lessons/lesson_player.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/timebar/next_line.h"

namespace test_future {

using namespace hw;
using namespace hw::ui;
using api::Snapshot;

class TestFuture : public QObject, private TimeWindow {
  Q_OBJECT
  QPoint point(Time t) { return QPointF(track().xOf(t), track().laneY(shown().time.branch)).toPoint(); }
  Time firstComes() { return shown().future && !shown().future->coming.empty() ? shown().future->coming.front().at : Time{}; }
  Time election() {
    for (const api::Coming& event : shown().future->coming)
      if (!event.elected.empty()) return event.at;
    return {};
  }
  canvas::Scene scene() {
    static const canvas::Fonts fonts(QGuiApplication::font());
    return canvas::makeScene(window_->bridge().current(), {.size = QSizeF(1440, 640), .details = true}, fonts);
  }
  /// The first text about this broker that contains `part`.
  QString textOf(int broker, const QString& part) {
    const canvas::Scene now = scene();
    for (const canvas::Shape& shape : now.picture.shapes)
      if (shape.subject.broker.v == broker && shape.text.contains(part, Qt::CaseInsensitive)) return shape.text;
    return {};
  }

 private slots:
  void init() { lightWindow(); }
  void cleanup() { closeAll(); }

  void whatComesIsWrittenOutAndAClickGoesToJustBeforeIt() {
    open(true);
    run("advance 10s");
    QCOMPARE(bar().nextLine()->text(), QString());
    QVERIFY(!bar().nextLine()->isEnabled());
    const QRect before = track().geometry();
    const int height = bar().height();
    run("kill broker 2");
    const Time fenced = firstComes();
    QVERIFY(fenced > shown().now);
    QVERIFY2(bar().nextLine()->text().startsWith("Election in "), qPrintable(bar().nextLine()->text()));
    QCOMPARE(track().geometry(), before);
    QCOMPARE(bar().height(), height);
    QTest::mouseClick(&track(), Qt::LeftButton, {}, point(fenced));
    QVERIFY(becomes([&](const Snapshot& s) { return s.now == fenced - micros(1); }));
    QVERIFY(shown().paused);
    QCOMPARE(shown().brokers[2]->registration, api::Registration::unfenced);
    core_->resume();
    pass(20);
    QCOMPARE(shown().brokers[2]->registration, api::Registration::fenced);
    QVERIFY2(!bar().nextLine()->text().startsWith("Election in "), qPrintable(bar().nextLine()->text()));
  }

  void theLineItselfGoesThereToo() {
    open(true);
    run("kill broker 0");
    const Time fenced = election();
    QTest::mouseClick(bar().nextLine(), Qt::LeftButton, {}, QPoint(20, 8));
    QVERIFY(becomes([&](const Snapshot& s) { return s.paused && s.now == fenced - micros(1); }));
  }

  // From a moment of the past on: what was done later is not done again, and stays as a branch.
  void fromThePastOnNobodyActs() {
    open(true);
    run("kill broker 2");
    run("advance 1s");
    const api::Moment before_start = shown().time.moment;
    run("start broker 2");
    run("advance 20s");
    core_->seek_to(before_start);
    QVERIFY(becomes([](const Snapshot& s) { return !s.time.live && s.now == Time{1000000}; }));
    QVERIFY2(bar().nextLine()->text().startsWith("Election in "), qPrintable(bar().nextLine()->text()));
    const Time fenced = election();
    QTest::mouseClick(bar().nextLine(), Qt::LeftButton, {}, QPoint(20, 8));
    QVERIFY(becomes([&](const Snapshot& s) { return s.time.live && s.now == fenced - micros(1); }));
    QCOMPARE(shown().brokers[2]->state, api::BrokerState::killed);
    QCOMPARE(shown().time.branches.size(), std::size_t{2});
  }

  void aRestartedBrokerCountsDownItsOldSession() {
    open(true);
    run("stop broker 2");
    run("advance 5s");
    run("start broker 2");
    const QString first = textOf(2, "old session ends in");
    QVERIFY(!first.isEmpty());
    const api::PartitionView& partition = *shown().topics.at(0)->partitions.at(0);
    const api::ReplicaView& replica = *std::ranges::find(partition.replicas, BrokerId{2}, &api::ReplicaView::broker);
    QCOMPARE(canvas::cellStateTexts(replica, canvas::cellNoteOf(shown(), {}, partition, replica)).first(), QStringLiteral("Waiting to register"));
    run("advance 1s");
    QVERIFY(textOf(2, "old session ends in") != first);
    run("advance 10s");
    QVERIFY(textOf(2, "old session ends in").isEmpty());
    QCOMPARE(shown().brokers[2]->state, api::BrokerState::running);
  }

  void countdownsStandWhereItHappens() {
    open(true);
    run("advance 2s");
    QVERIFY(textOf(2, "Controller notices in").isEmpty());
    run("kill broker 2");
    QVERIFY(!textOf(2, "Controller notices in").isEmpty());
    const auto left = [this] { return textOf(2, " s").section(' ', 0, 0).toInt(); };
    const int first = left();
    QCOMPARE(first, ((election() - shown().now).ms() + 500) / 1000);
    run("advance 1s");
    QCOMPARE(left(), first - 1);
    run("advance 10s");
    QVERIFY(textOf(2, "Controller notices in").isEmpty());
    const auto countdowns = [this] { return canvas::textsAmong(scene().picture.shapes).filter("Leaves").size(); };
    QCOMPARE(countdowns(), 0);
    run("freeze replica test_repli-0 1");
    run("advance 5s");
    QCOMPARE(countdowns(), 1);
    QVERIFY(textOf(1, "Leaves").contains("in "));
  }

  // A lesson asks what will happen: the answer must not stand below it.
  void anOpenQuestionHidesTheAnswer() {
    open(true);
    auto* lessons = window_->findChild<LessonsPanel*>();
    QString error;
    QVERIFY(lessons->openFile(QString::fromStdString(tests::folder()) + "/released/0.4.0/lessons/01-copies.hw", &error));
    for (int i = 0; i < 8 && lessons->player().phase() != LessonPlayer::Phase::asking; ++i) {
      QVERIFY(until([&] { return !lessons->player().running(); }));
      if (lessons->player().phase() != LessonPlayer::Phase::asking) lessons->player().forward();
    }
    QCOMPARE(lessons->player().phase(), LessonPlayer::Phase::asking);
    settle();
    QVERIFY(shown().future == nullptr);
    QVERIFY(bar().nextLine()->text().isEmpty());
    lessons->player().answer(0);
    if (lessons->player().phase() == LessonPlayer::Phase::turn) lessons->player().forward();
    QVERIFY(until([&] { return lessons->player().pause() != nullptr; }));
    settle();
    QVERIFY(shown().future != nullptr);
  }

  void realClientsDecideForThemselves() {
    open(true);
    core_->engine().set_precise(true);
    pass(20);
    QVERIFY2(bar().nextLine()->toolTip().contains("real clients"), qPrintable(bar().nextLine()->text()));
    QVERIFY(!bar().nextLine()->isEnabled());
  }
};

HW_WINDOW_SUITE("ui.future", TestFuture)

}  // namespace test_future

#include "test_future.moc"
