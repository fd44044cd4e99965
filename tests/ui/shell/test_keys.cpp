// Keys: the speaker's keys do what Help says, and none fires while text is typed.
#include "tests/ui/hand_window.h"

#include <QAction>
#include <QLineEdit>
#include <QStatusBar>
#include <QTableView>
#include <QToolButton>

#include <set>
#include <string>

#include "runs.h"
#include "tests/ui/window_program.h"
#include "ui/dialogs/dialogs.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/events_panel.h"
#include "ui/shell/actions.h"
#include "ui/shell/top_bar.h"
#include "ui/timebar/time_bar.h"

namespace test_keys {

using namespace hw;
using namespace hw::ui;

class TestKeys : public QObject, private HandWindow {
  Q_OBJECT
  std::int64_t steps() { return shown().steps; }

 private slots:
  void init() {
    applyStyle(*qApp, {});
    start(test::trouble(), {}, {1280, 720});
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
    window_->canvas().setFocus();
    settle();
  }
  void cleanup() { closeAll(); }
  void press(int key, Qt::KeyboardModifiers mods = {}) {
    QWidget* to = QApplication::focusWidget() ? QApplication::focusWidget() : window_.get();
    QTest::keyClick(to, static_cast<Qt::Key>(key), mods);
    doWhatIsPosted();
    show();
  }

  void spacePausesAndPlays() {
    press(Qt::Key_Space);
    QVERIFY(shown().paused);
    QCOMPARE(window_->topBar().playButton()->accessibleName(), QString("Play"));
    press(Qt::Key_Space);
    QVERIFY(!shown().paused);
  }

  void remoteControl() {
    const std::int64_t begin = steps();
    press(Qt::Key_PageDown);
    const std::int64_t one = steps();
    QVERIFY(one > begin && shown().paused);
    press(Qt::Key_Right);
    const std::int64_t two = steps();
    QVERIFY(two > one);
    press(Qt::Key_PageUp);
    const std::int64_t back = steps();
    QVERIFY(back < two && !shown().time.live);
    press(Qt::Key_Left);
    QVERIFY(steps() < back);
    press(Qt::Key_F5);
    QVERIFY(window_->isFullScreen());
    press(Qt::Key_Escape);
    QVERIFY(!window_->isFullScreen());
    press(Qt::Key_F11);
    QTRY_VERIFY(window_->isFullScreen());
    // In full screen the remote is the speaker's wherever the keyboard happens to be.
    window_->events().table()->setFocus();
    const std::int64_t before = steps();
    press(Qt::Key_PageDown);
    QVERIFY(steps() > before);
    press(Qt::Key_F11);
    QTRY_VERIFY(!window_->isFullScreen());
    const std::int64_t after = steps();
    press(Qt::Key_PageDown);
    QCOMPARE(steps(), after);  // now it scrolls the table
  }

  void blankScreen() {
    for (const int key : {Qt::Key_B, Qt::Key_Period}) {
      press(key);
      QVERIFY(window_->presenter().isBlank());
      press(key);
      QVERIFY(!window_->presenter().isBlank());
    }
    press(Qt::Key_B);
    press(Qt::Key_Space);
    QVERIFY(!window_->presenter().isBlank());
    QVERIFY(!shown().paused);  // the key that shows the window again does nothing else
  }

  void numbersSelectBrokers() {
    press(Qt::Key_2);
    QVERIFY(window_->selection() == Selection::ofBroker(BrokerId{2}));
    QVERIFY(window_->canvas().selection() == Selection::ofBroker(BrokerId{2}));
    press(Qt::Key_0);
    QVERIFY(window_->selection() == Selection::ofBroker(BrokerId{0}));
    press(Qt::Key_7);
    QVERIFY(window_->selection() == Selection::ofBroker(BrokerId{0}));
    QVERIFY(window_->statusBar()->currentMessage().contains("no broker 7"));
    press(Qt::Key_Escape);
    QVERIFY(window_->selection().kind == Selection::Kind::none);
  }

  void speedKeys() {
    press(Qt::Key_BracketRight);
    QVERIFY(shown().speed > 1.5);
    press(Qt::Key_Backslash);
    QCOMPARE(shown().speed, 1.0);
    press(Qt::Key_BracketLeft);
    QVERIFY(shown().speed < 0.7);
  }

  void nothingFiresWhileTyping() {
    press(Qt::Key_K, Qt::ControlModifier);
    auto* edit = window_->console().edit();
    const std::int64_t before = steps();
    QTRY_VERIFY(edit->hasFocus());
    QTest::keyClicks(edit, "b 2.[]+-f");
    for (const int key : {Qt::Key_Space, Qt::Key_Right, Qt::Key_Left, Qt::Key_PageDown, Qt::Key_PageUp}) press(key);
    QVERIFY(edit->text().startsWith("b 2.[]+-f"));
    QVERIFY(!window_->presenter().isBlank());
    QVERIFY(!window_->isFullScreen());
    QVERIFY(!shown().paused);
    QCOMPARE(steps(), before);
    QCOMPARE(shown().speed, 1.0);
    QVERIFY(window_->selection().kind == Selection::Kind::none);
  }

  void spaceOnAButtonPressesIt() {
    press(Qt::Key_Space);
    QTRY_VERIFY(window_->topBar().stepButton()->isVisible());
    window_->topBar().stepButton()->setFocus(Qt::TabFocusReason);
    const std::int64_t before = steps();
    press(Qt::Key_Space);
    QVERIFY(steps() > before);
  }

  void brokerKeysNeedABrokerAndAReason() {
    press(Qt::Key_K, Qt::ControlModifier | Qt::AltModifier);
    QCOMPARE(core_->all<cmd::BrokerAction>().size(), std::size_t{0});
    window_->select(Selection::ofBroker(BrokerId{1}));
    press(Qt::Key_K, Qt::ControlModifier | Qt::AltModifier);
    QCOMPARE(core_->all<cmd::BrokerAction>().size(), std::size_t{1});
    QCOMPARE(core_->all<cmd::BrokerAction>()[0].verb, cmd::BrokerVerb::kill);
    window_->select(Selection::ofBroker(BrokerId{2}));  // killed already
    press(Qt::Key_K, Qt::ControlModifier | Qt::AltModifier);
    QCOMPARE(core_->all<cmd::BrokerAction>().size(), std::size_t{1});
  }

  void oneClickActionsByKey() {
    press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(core_->all<cmd::KillLeader>().size(), std::size_t{1});
    QCOMPARE(core_->all<cmd::KillLeader>()[0].partition, (cmd::PartitionName{"test_repli", 0}));
    window_->select(Selection::ofPartition({TopicIndex{0}, PartitionIndex{2}}));
    press(Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);  // it is below already
    QCOMPARE(core_->all<cmd::DropBelowMinIsr>().size(), std::size_t{0});
    QVERIFY(window_->statusBar()->currentMessage().contains("min.insync.replicas"));
    press(Qt::Key_B, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(core_->all<cmd::BringBack>().size(), std::size_t{1});
  }

  // A menu's entry and the button for the same thing are greyed together.
  void undoIsGreyedEverywhere() {
    const auto* entry = window_->findChild<QAction*>(QStringLiteral("time.redo"));
    QVERIFY(entry && !entry->isEnabled() && !entry->toolTip().isEmpty());
    QVERIFY(!window_->timeBar().redoButton()->isEnabled());
    run("kill broker 1");
    auto* undo = window_->findChild<QAction*>(QStringLiteral("time.undo"));
    QVERIFY(undo->isEnabled());
    undo->trigger();
    settle();
    QVERIFY(entry->isEnabled());
    QVERIFY(window_->timeBar().redoButton()->isEnabled());
  }

  // Menus, keys and the list of keys are made of one table.
  void eachKeyStandsForOneAction() {
    const auto* actions = window_->findChild<Actions*>();
    std::set<std::string> ids;
    std::set<int> plain;
    for (const Action& row : actions->rows()) {
      QVERIFY2(ids.insert(row.id).second, row.id.c_str());
      for (const int key : row.plain) QVERIFY2(plain.insert(key).second, row.id.c_str());
      QVERIFY2(row.does || !row.help.isEmpty(), row.id.c_str());
    }
    QStringList told;
    for (const KeyLine& line : actions->keyLines()) {
      QVERIFY(!line.keys.isEmpty());
      told << line.keys;
    }
    for (const char* keys : {"Space", "F5", "Ctrl+K", "Ctrl+I", "Ctrl+Shift+M", "F10"}) QVERIFY2(told.contains(QLatin1String(keys)), keys);
  }

  void panelsByNumber() {
    press(Qt::Key_1, Qt::ControlModifier);
    QTRY_VERIFY(window_->events().table()->hasFocus());
  }
};

HW_WINDOW_SUITE("shell.keys", TestKeys)

}  // namespace test_keys

#include "test_keys.moc"
