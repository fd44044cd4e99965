// A trainer makes a lesson from a run, edits it, plays it and opens it again.
#include "tests/ui/lessons/lesson_window.h"
// The header above must come before Qt's, whose keywords are ordinary names in the core.
#include <QCheckBox>
#include <QComboBox>
#include <QGroupBox>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QSaveFile>
#include <QStandardPaths>

#include "tests/ui/window_program.h"
#include "tests/where.h"
#include "ui/lessons/lesson_editor.h"
#include "ui/lessons/own_lessons.h"

namespace test_lesson_editor {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::lesson_test;

class TestLessonEditor : public LessonWindow {
  Q_OBJECT

  std::unique_ptr<QTemporaryDir> data_;
  QString path_;

  template <class Widget>
  Widget* named(const QString& name) {
    for (Widget* widget : panel().findChildren<Widget*>()) {
      if (widget->accessibleName() == name && widget->isVisible()) return widget;
    }
    qFatal("Nothing visible is named %s", qPrintable(name));
  }
  void click(const QString& name) { QTest::mouseClick(named<QPushButton>(name), Qt::LeftButton); }
  void type(const QString& field, const QString& words) {
    named<QLineEdit>(field)->selectAll();
    QTest::keyClicks(named<QLineEdit>(field), words);
  }
  QListWidget& parts() { return *named<QListWidget>("Steps and pauses"); }
  QString status() { return named<QLabel>("Editor status")->text(); }
  bool isReady() {
    return until([&] { return panel().editor().isReady(); });
  }
  QString onDisk() {
    QFile file(path_);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
  }
  QString saved() {
    click("Save the lesson");
    return onDisk();
  }

  /// Runs the action, and clicks that button of its question. Returns the question, which is empty if there was none.
  static QString answer(const QString& button, const std::function<void()>& action) {
    QString question;
    QTimer timer;
    connect(&timer, &QTimer::timeout, [&] {
      const auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
      if (box == nullptr) return;
      question = box->text();
      for (QAbstractButton* each : box->buttons()) {
        if (each->text() == button) each->click();
      }
    });
    timer.start(5);
    action();
    return question;
  }

  void editCopy() {
    path_ = data_->filePath("editor.hw");
    QVERIFY(QFile::copy(QString::fromStdString(tests::folder() + "/data/lessons/editor.hw"), path_));
    QString error;
    window_->panels().showLessons();
    QVERIFY(panel().openFile(path_, &error) && idle());
    click("Edit this lesson");
    QVERIFY(isReady());
  }

  void editOutside(const QString& before, const QString& after) {
    const QByteArray bytes = onDisk().replace(before, after).toUtf8();
    QSaveFile file(path_);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.commit());
  }

  void makeFailover() {
    window_->bridge().setPaused(true);
    for (const char* line : {"advance 8s", "kill broker 2", "advance 15s", "start broker 2", "advance 2m"}) run(line);
    window_->panels().showLessons();
    click("Make a lesson from this run");
    QVERIFY(isReady());
    path_ = panel().editor().path();
  }

 private slots:
  void init() {
    data_ = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", QFile::encodeName(data_->path()));
    openArticle();
  }
  void cleanup() {
    answer("Do not save", [this] { panel().editor().mayClose(); });
    closeAll();
  }

  void aRunBecomesStepsWithPausesAndCaptions() {
    makeFailover();
    const scenario::Lesson lesson = api::read_lesson("made", saved().toStdString()).value().lesson;
    QCOMPARE(lesson.steps.size(), std::size_t{3});
    QCOMPARE(lesson.steps[1].text.of("en"), "Kill broker 2.");
    QCOMPARE(lesson.steps[1].pauses.size(), std::size_t{1});
    QVERIFY2(QString::fromStdString(lesson.steps[1].pauses[0].text.of("en")).contains("2 new leaders"), qPrintable(saved()));
    QVERIFY2(saved().trimmed().endsWith("advance 3s") && !saved().contains("zh_"), qPrintable(saved()));
  }

  void aGoalIsAddedByMouseAndTheStepsActionsSolveIt() {
    makeFailover();
    const QList<QListWidgetItem*> last = parts().findItems("Step 3", Qt::MatchStartsWith);
    parts().setCurrentItem(last.front());
    for (QAction* goal : named<QPushButton>("Goals of the exercise")->menu()->actions())
      if (goal->text() == "All replicas are in sync") goal->trigger();
    QVERIFY2(saved().contains(QRegularExpression("@goal in-sync\\s+start broker 2")), qPrintable(saved()));
    click("Play the lesson");
    player().setWatchSeconds(0);
    player().goTo(2);
    QVERIFY(until([&] { return player().phase() == Phase::exercise; }));
    run("start broker 2");
    QVERIFY(until([&] { return player().solved(); }));
  }

  void aGeneratedStepNamesTheSendButton() {
    window_->bridge().setPaused(true);
    for (const char* line : {"advance 8s", "producer queue orders", "advance 2s"}) run(line);
    window_->panels().showLessons();
    click("Make a lesson from this run");
    QVERIFY(isReady());
    path_ = panel().editor().path();
    QVERIFY2(saved().contains("en: Click *Send one* on producer orders."), qPrintable(saved()));
  }

  void aPauseIsAddedOnTheTimelineAndRemovedAgain() {
    makeFailover();
    const QString before = saved();
    window_->bridge().host().seek(Time{} + secs(12));
    QVERIFY(until([&] { return now()->now == Time{} + secs(12); }));
    click("Add a pause");
    QVERIFY(isReady());
    QVERIFY2(parts().currentItem()->text().contains("Pause 00:12") && saved().contains("advance 4s\n\n@pause\n"),
             qPrintable(saved()));
    click("Add a pause");
    QVERIFY(status().contains("has a pause"));
    click("Remove the pause");
    QCOMPARE(saved(), before);
  }

  void aLessonWithAQuestionIsPlayedListedAndEditedAgain() {
    makeFailover();
    const QString path = panel().editor().path();
    type("Lesson title", "Failover <b>");
    parts().setCurrentItem(parts().findItems("Step 2", Qt::MatchStartsWith).at(0));
    named<QComboBox>("View of the step")->setFocus();
    QTest::keyClick(named<QComboBox>("View of the step"), Qt::Key_Down);
    QTest::keyClick(named<QGroupBox>("Ask a question"), Qt::Key_Space);
    doWhatIsPosted();
    QCOMPARE(parts().currentItem()->text(), "Step 2: Kill broker 2.");
    type("Question", "Who leads next?");
    QVERIFY2(status().contains("The question of step 2") && !saved().contains("@ask"), qPrintable(status()));
    type("Answer 1", "Nobody");
    type("Answer 2", "An in-sync follower");
    named<QCheckBox>("Answer 2 is right")->click();
    type("Explanation of the right answer", "The controller elects it.");
    QVERIFY2(saved().contains("@show records test_repli-0") && saved().contains("@choice right\n  en: An in-sync follower"),
             qPrintable(saved()));

    player().setWatchSeconds(0);
    click("Play the lesson");
    QVERIFY(idle());
    page().forward();
    QVERIFY(isAsked());
    QCOMPARE(page().choices().size(), std::size_t{2});
    QCOMPARE(now()->brokers.at(2)->state, api::BrokerState::running);

    click("Edit this lesson");
    QVERIFY(isReady());
    QCOMPARE(panel().editor().path(), path);
    QCOMPARE(named<QLineEdit>("Lesson title")->text(), "Failover <b>");
    click("Close the editor");
    QVERIFY(until([&] { return !panel().away() && now()->now == Time{} + secs(143); }));
    QCOMPARE(panel().list()->item(0)->text(), "My lessons");
    QCOMPARE(panel().list()->item(1)->text(), "Failover <b>");
  }

  void aLessonFromAnEmptyClusterBeginsWithItsTopic() {
    window_->bridge().setPaused(true);
    for (const char* line : {"cluster brokers=3", "advance 20s", "topic create t replication=3", "advance 9s",
                             "producer start p topic=t rate=5/s", "advance 4s", "stop broker 1", "advance 4s"})
      run(line);
    window_->panels().showLessons();
    click("Make a lesson from this run");
    QVERIFY(isReady());
    path_ = panel().editor().path();
    QVERIFY2(!saved().contains("no topics") && !saved().contains("advance 20s"), qPrintable(saved()));
  }

  void aStepIsRemovedAndRestored() {
    makeFailover();
    const QString before = saved();
    parts().setCurrentItem(parts().findItems("Step 3", Qt::MatchStartsWith).at(0));
    click("Remove the step");
    QVERIFY2(!saved().contains("start broker 2"), qPrintable(saved()));
    click("Undo the last edit");
    QCOMPARE(saved(), before);
  }

  void aGeneratedTextTellsTheActionsOfARemovedStep() {
    makeFailover();
    parts().setCurrentItem(parts().findItems("Step 2", Qt::MatchStartsWith).at(0));
    click("Remove the step");
    QVERIFY2(parts().item(0)->text().endsWith("Kill broker 2."), qPrintable(saved()));
  }

  void spaceAfterSavingPlaysAndChangesNoText() {
    editCopy();
    QCOMPARE(QApplication::focusWidget(), &panel().editor());
    type("Lesson title", "Mine");
    const QString before = saved();
    QVERIFY(now()->paused);
    press(Qt::Key_Space);
    QCOMPARE(named<QLineEdit>("Lesson title")->text(), "Mine");
    QVERIFY(until([&] { return !now()->paused; }));
    QCOMPARE(onDisk(), before);
  }

  void anUndoneEditIsRedone() {
    editCopy();
    type("Lesson title", "Mine");
    click("Undo the last edit");
    QCOMPARE(named<QLineEdit>("Lesson title")->text(), "Give the orders a third copy");
    QCOMPARE(QApplication::focusWidget(), &panel().editor());
    click("Redo the edit");
    QCOMPARE(named<QLineEdit>("Lesson title")->text(), "Mine");
    QCOMPARE(QApplication::focusWidget(), &panel().editor());
  }

  void everyReplacedOutsideEditIsKept() {
    editCopy();
    const QString path = path_;
    for (const char* theirs : {"First", "Second"}) {
      type("Lesson title", QStringLiteral("Mine before the ") + theirs);
      editOutside("@reveal", QStringLiteral("@reveal  # ") + theirs);
      answer("Replace", [this] { click("Save the lesson"); });
    }
    path_ = path + ".bak";
    QVERIFY(onDisk().contains("# First"));
    path_ = path + ".2.bak";
    QVERIFY(onDisk().contains("# Second"));
  }

  void aConflictCanBeSavedAsANewLesson() {
    editCopy();
    type("Lesson title", "Mine");
    editOutside("a third copy", "another copy");
    answer("Save as a new lesson", [this] { click("Save the lesson"); });
    QVERIFY(onDisk().contains("another copy"));
    path_ = panel().editor().path();
    QVERIFY(path_.startsWith(ownLessonsFolder()) && onDisk().contains("en: Mine"));
  }

  void aNewLessonLeavesTheFileOfAnotherWindowAlone() {
    makeFailover();
    QVERIFY(QDir().mkpath(ownLessonsFolder()) && QFile::copy(write("b.hw", shortLesson()), path_));
    QCOMPARE(answer("Cancel", [this] { click("Save the lesson"); }), QString());
    QCOMPARE(onDisk(), shortLesson());
    path_ = panel().editor().path();
    QVERIFY2(path_.endsWith("lesson-02.hw") && onDisk().contains("kill broker 2") && status().contains("lesson-02"),
             qPrintable(status()));
  }

  void anEmptiedAnswerKeepsTheSavedQuestion() {
    editCopy();
    const QString before = onDisk();
    named<QLineEdit>("Answer 2")->selectAll();
    QTest::keyClick(named<QLineEdit>("Answer 2"), Qt::Key_Delete);
    QVERIFY2(status().contains("Cannot be saved yet"), qPrintable(status()));
    QVERIFY(!answer("Cancel", [this] { click("Close the editor"); }).isEmpty() && panel().editor().isOpen());
    QVERIFY(!answer("Do not save", [this] { click("Close the editor"); }).isEmpty() && !panel().editor().isOpen());
    QCOMPARE(onDisk(), before);
  }

  void closingAsksAndSavesOnlyTheEditedLines() {
    editCopy();
    QString expected = onDisk();
    type("Lesson title", "3*2");
    named<QPlainTextEdit>("Text of the step or pause")->setPlainText(R"({"id": 1})");
    for (int i = 0; i < 2; ++i) QTest::keyClick(named<QGroupBox>("Ask a question"), Qt::Key_Space);
    QCOMPARE(onDisk(), expected);
    QVERIFY(answer("Cancel", [this] { window_->close(); }).contains("Save your changes") && window_->isVisible());
    answer("Save", [this] { click("Close the editor"); });
    expected.replace("Give the orders a third copy", "3*2").replace("The topic has two copies, and min ISR is 2.", R"({"id": 1})");
    QCOMPARE(onDisk(), expected);
  }

  void aFailedSaveKeepsTheEditorOpen() {
    editCopy();
    type("Lesson title", "New");
    QVERIFY(QFile::remove(path_) && QDir().mkdir(path_));
    answer("Save", [this] { click("Close the editor"); });
    QVERIFY2(panel().editor().isOpen() && status().contains("Could not save"), qPrintable(status()));
  }

  void anOutsideEditIsReloadedOrAskedAbout() {
    editCopy();
    editOutside("a third copy", "another copy");
    QVERIFY(until([&] { return panel().editor().isReady() && named<QLineEdit>("Lesson title")->text().contains("another"); }));
    type("Lesson title", "Mine");
    editOutside("@goal no-rejection", "@goal no-rejection\n@goal durable");
    QVERIFY(until([&] { return status().contains("Another program has changed"); }));
    QVERIFY(answer("Cancel", [this] { click("Save the lesson"); }).contains("Replace its changes"));
    QVERIFY(onDisk().contains("@goal durable"));
    click("Discard my edits and reload");
    QVERIFY(until([&] { return panel().editor().isReady() && status().startsWith("Saved"); }));
    type("Lesson title", "Mine");
    QVERIFY(saved().contains("@goal durable") && saved().contains("en: Mine"));
  }

  void aReplacedOutsideEditIsKept() {
    editCopy();
    type("Lesson title", "Mine");
    editOutside("@reveal", "@revael");
    QVERIFY(until([&] { return status().contains("@revael"); }));
    answer("Replace", [this] { click("Save the lesson"); });
    QVERIFY(onDisk().contains("en: Mine"));
    path_ += ".bak";
    QVERIFY(onDisk().contains("@revael"));
  }

  void aLineThatWouldChangeTheLanguageIsRefused() {
    editCopy();
    named<QPlainTextEdit>("Text of the step or pause")->setPlainText("One\nzh_TW: two");
    QVERIFY2(status().contains("language code") && !named<QPushButton>("Save the lesson")->isEnabled(), qPrintable(status()));
  }

  void aFolderIsACourse() {
    QVERIFY(QDir().mkpath(ownLessonsFolder() + "/Day 1"));
    QVERIFY(QFile::copy(write("b.hw", shortLesson()), ownLessonsFolder() + "/Day 1/b.hw"));
    QVERIFY(QFile::copy(write("c.hw", "@step\n"), ownLessonsFolder() + "/Day 1/c.hw"));
    window_->panels().showLessons();
    QVERIFY(until([&] { return panel().list()->item(0)->text() == "Day 1"; }));
    QVERIFY(std::ranges::any_of(panel().findChildren<QLabel*>(),
                                [](const QLabel* label) { return label->isVisible() && label->text().contains("c.hw:1"); }));
    emit panel().list()->itemActivated(panel().list()->item(1));
    QCOMPARE(player().lesson()->lesson.title.of("en"), "Short");
  }
};

HW_WINDOW_SUITE("ui.lesson_editor", TestLessonEditor)

}  // namespace test_lesson_editor

#include "test_lesson_editor.moc"
