// The Why panel's experiment, and its question about leaders.
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include "tests/ui/window_program.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/why_panel.h"
#include "ui/shell/focus.h"
#include "ui/timebar/side_by_side.h"
#include "ui/timebar/time_bar.h"

namespace test_without_action {

using namespace hw;
using namespace hw::ui;

class TestWithoutAction : public QObject, private HandWindow {
  Q_OBJECT

  void takeAPartitionOffline() {
    with_panels_ = false;
    start(scenario::Session{}, {.paused = true});
    for (const char* line : {"cluster brokers=2", "topic create t assignment=0:1", "advance 2s", "stop broker 1", "advance 5s",
                             "kill broker 0", "advance 12s"})
      run(line);
  }

  /// The buttons of the actions whose sentence contains `words`.
  QList<QPushButton*> omitButtons(const char* words) {
    QList<QPushButton*> found;
    for (QPushButton* button : window_->panels().why().findChildren<QPushButton*>())
      if (button->text() == "Without this action" && button->accessibleDescription().contains(words)) found << button;
    return found;
  }

  bool panelSays(const char* words) {
    doWhatIsPosted();
    const auto buttons = window_->panels().why().findChildren<QPushButton*>();
    return std::ranges::any_of(buttons, [words](const QPushButton* button) { return button->accessibleName().contains(words); });
  }

  const api::PartitionView& partition() { return *shown().topics.front()->partitions.front(); }

  void closeSideBySide() {
    for (QToolButton* button : window_->sideBySide().findChildren<QToolButton*>())
      if (button->accessibleName() == "Close the side-by-side view") button->click();
  }
  bool showsBranch(int branch, bool has_second) {
    return becomes([=](const api::Snapshot& s) { return s.time.branch.v == branch && (s.beside != nullptr) == has_second; });
  }

 private slots:
  void cleanup() { closeAll(); }

  void withoutThisActionOpensABranchForEachAction() {
    takeAPartitionOffline();
    window_->focus().askWhy({.about = cmd::Why::About::leader, .partition = {"t", 0}, .broker = BrokerId{1}});
    QVERIFY(until([this] { return panelSays("is in neither the ISR"); }));
    QCOMPARE(omitButtons("").size(), 2);
    const Time end = shown().now;

    omitButtons("Broker 0 killed").front()->click();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.time.branches.size() == 2 && s.beside; }));
    QVERIFY(becomes([](const api::Snapshot& s) { return s.time.branches.back().name.starts_with("Without: Broker 0 killed"); }));
    QCOMPARE(shown().now, end);
    QCOMPARE(partition().leader, BrokerId{0});
    QCOMPARE(shown().beside->topics.front()->partitions.front()->leader, kNoBroker);

    // The panel still explains the first branch, so the second experiment starts from there too.
    omitButtons("Broker 1").front()->click();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.time.branches.size() == 3 && s.time.branch.v == 2; }));
    QCOMPARE(partition().leader, BrokerId{1});

    QPushButton* back = window_->panels().why().findChild<QPushButton*>(QString(), Qt::FindDirectChildrenOnly);
    QVERIFY(!back->isHidden());
    back->click();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.time.branch.v == 0 && !s.beside; }));
    QVERIFY(back->isHidden());
  }

  void closingTheExperimentReturnsToTheUsersRun() {
    takeAPartitionOffline();
    window_->focus().askWhy({.about = cmd::Why::About::leader, .partition = {"t", 0}, .broker = BrokerId{0}});
    QVERIFY(until([this] { return panelSays("shut down uncleanly"); }));
    omitButtons("Broker 0 killed").front()->click();
    QVERIFY(showsBranch(1, true));
    closeSideBySide();
    QVERIFY(showsBranch(0, false));
    QCOMPARE(partition().leader, kNoBroker);

    omitButtons("Broker 0 killed").front()->click();
    QVERIFY(showsBranch(2, true));
    const std::unique_ptr<QMenu> menu(window_->timeBar().makeBranchMenu(BranchId{0}));
    for (QAction* entry : menu->actions())
      if (entry->text().startsWith("Close")) entry->trigger();
    QVERIFY(showsBranch(0, false));

    // A branch that the user has switched to is the user's run.
    core_->switch_branch(BranchId{2});
    core_->compare_with(BranchId{0});
    QVERIFY(showsBranch(2, true));
    closeSideBySide();
    QVERIFY(showsBranch(2, false));
  }

  void theConsoleSaysWhatWasUndoneAndRedone() {
    takeAPartitionOffline();
    action("time.undo")->trigger();
    QVERIFY(becomes([](const api::Snapshot& s) { return !s.time.redo.empty(); }));
    settle();
    action("time.redo")->trigger();
    const QString output = window_->panels().console().output();
    QVERIFY2(output.endsWith("Undone: kill broker 0\nRedone: kill broker 0"), qPrintable(output));
  }

  void aBranchWithoutLaterActionsIsSavedAndOpened() {
    takeAPartitionOffline();
    window_->focus().askWhy({.about = cmd::Why::About::leader, .partition = {"t", 0}, .broker = BrokerId{0}});
    QVERIFY(until([this] { return panelSays("shut down uncleanly"); }));
    omitButtons("Broker 0 killed").front()->click();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.time.branches.size() == 2; }));
    const QTemporaryDir folder;
    const std::uint64_t cluster = shown().cluster;
    core_->save_session(folder.filePath("a.hwsession").toStdString());
    core_->open_session(folder.filePath("a.hwsession").toStdString());
    QVERIFY(becomes([cluster](const api::Snapshot& s) { return s.cluster != cluster; }));
    QCOMPARE(shown().time.branches.size(), 2U);
    QCOMPARE(partition().leader, BrokerId{0});
  }
};

HW_WINDOW_SUITE("ui.why.without_action", TestWithoutAction)

}  // namespace test_without_action

#include "test_without_action.moc"
