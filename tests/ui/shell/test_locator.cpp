// Everything can be found by its name: what can be done (Ctrl+Shift+P), what there is (Ctrl+F), and keys of one's own.
#include "tests/ui/hand_window.h"

#include <QKeySequenceEdit>
#include <QLineEdit>
#include <QSettings>
#include <QTemporaryDir>
#include <QTreeWidget>

#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/dialogs/keys_dialog.h"
#include "ui/docks/console_panel.h"
#include "ui/shell/actions.h"
#include "ui/shell/frames.h"
#include "ui/shell/locator.h"
#include "ui/shell/presenter.h"

namespace test_locator {

using namespace hw;
using namespace hw::ui;

class TestLocator : public QObject, private HandWindow {
  Q_OBJECT
  std::unique_ptr<QTemporaryDir> folder_;
  std::unique_ptr<QSettings> settings_;

  Locator& locator() { return *window_->findChild<Locator*>(); }
  Actions& actions() { return *window_->findChild<Actions*>(); }
  void type(const char* words) {
    locator().edit()->setText(QString::fromLatin1(words));
    doWhatIsPosted();
  }
  void key(Qt::Key key) {
    QTest::keyClick(locator().edit(), key);
    settle();
  }

 private slots:
  void init() {
    folder_ = std::make_unique<QTemporaryDir>();
    settings_ = std::make_unique<QSettings>(folder_->filePath(QStringLiteral("s.ini")), QSettings::IniFormat);
    startCore(scenario::Session::article(), {.paused = true});
    openWindow(QSize(1440, 900), settings_.get());
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
  }
  void cleanup() { closeAll(); }

  void anActionIsFoundByItsName() {
    actions().run("help.actions");
    QVERIFY(locator().isVisible() && locator().edit()->hasFocus());
    type("reduced mo");
    QCOMPARE(locator().shown().value(0), QStringLiteral("Reduced motion"));
    QVERIFY(!window_->canvas().reducedMotion());
    key(Qt::Key_Return);
    QVERIFY(window_->canvas().reducedMotion());
    QVERIFY(!locator().isVisible());
    actions().run("help.actions");
    key(Qt::Key_Escape);
    QVERIFY(!locator().isVisible());
  }

  void aCommandOfTheLanguageBeginsALine() {
    actions().run("help.actions");
    type("drain");
    QCOMPARE(locator().shown().value(0), QStringLiteral("drain broker N"));
    key(Qt::Key_Return);
    QCOMPARE(window_->console().edit()->text(), QStringLiteral("drain broker "));
    QVERIFY(window_->console().edit()->hasFocus());
  }

  void whatCannotBeDoneSaysWhy() {
    actions().run("help.actions");
    type("resume");  // of a broker, and none is selected
    QVERIFY(locator().shown().contains(QStringLiteral("Resume")));
    const auto* list = locator().findChild<QTreeWidget*>();
    const int at = static_cast<int>(locator().shown().indexOf(QStringLiteral("Resume")));
    QVERIFY(list->topLevelItem(at)->text(1).contains(QStringLiteral("Select a broker first")));
  }

  void thingsAreGoneTo() {
    actions().run("view.find");
    type("repli-4");
    key(Qt::Key_Return);
    QCOMPARE(window_->selection().kind, Selection::Kind::partition);
    QCOMPARE(window_->selection().partition.partition.v, 4);
    actions().run("view.find");
    type("broker 2");
    key(Qt::Key_Return);
    QCOMPARE(window_->selection(), Selection::ofBroker(BrokerId{2}));
  }

  void recordsAreFoundByWhatStandsInThem() {
    core_->resume();
    run("produce test_repli-3 count=2 key=fixed:alice");
    actions().run("view.find");
    type("alice");
    QTRY_VERIFY((core_->work(), settle(), locator().shown().size() == 2));
    key(Qt::Key_Return);
    QCOMPARE(window_->selection().kind, Selection::Kind::record);
    QCOMPARE(window_->canvas().recordsShown().partition.v, 3);
    QCOMPARE(window_->selection().offset.v, 1);
  }

  void eventsToo() {
    run("kill broker 2");
    run("advance 10s");
    actions().run("view.find");
    type("fenced broker 2");
    QTRY_VERIFY((core_->work(), settle(), !locator().shown().isEmpty()));
    QVERIFY(locator().shown().first().contains(QStringLiteral("fenced broker 2")));
  }

  void keysOfOnesOwnAreKept() {
    QVERIFY(actions().changeKeys("cluster.create_topic", QKeySequence(Qt::CTRL | Qt::Key_Q)).contains(QStringLiteral("Quit")));
    QCOMPARE(actions().changeKeys("cluster.create_topic", QKeySequence(Qt::CTRL | Qt::Key_J)), QString());
    const auto keys = [&](const char* id) {
      for (const KeyRow& row : actions().keyRows())
        if (row.id == id) return row.keys;
      return QString();
    };
    QCOMPARE(keys("cluster.create_topic"), QStringLiteral("Ctrl+J"));
    settings_->sync();
    startCore(scenario::Session::article(), {.paused = true});
    openWindow(QSize(1440, 900), settings_.get());
    QCOMPARE(keys("cluster.create_topic"), QStringLiteral("Ctrl+J"));
    actions().run("help.own_keys");
    auto* dialog = window_->findChild<KeysDialog*>();
    QVERIFY(dialog && dialog->list()->topLevelItemCount() > 40);
    dialog->close();
    QCOMPARE(actions().changeKeys("cluster.create_topic", {}), QString());
    QCOMPARE(keys("cluster.create_topic"), QStringLiteral("Ctrl+T"));
  }

  void shortcutsOfMergedActionsMoveToTheirSuccessorOnce() {
    settings_->setValue("keys/file.save_picture", "Ctrl+Shift+1");
    settings_->setValue("keys/file.export_report", "Ctrl+;");
    for (int start = 0; start < 2; ++start) {
      startCore(scenario::Session::article(), {.paused = true});
      openWindow(QSize(1440, 900), settings_.get());
      QCOMPARE(window_->findChild<QAction*>("file.export")->shortcuts(),
               (QList{QKeySequence("Ctrl+E"), QKeySequence("Ctrl+Shift+1"), QKeySequence("Ctrl+;")}));
      QVERIFY(!settings_->contains("keys/file.save_picture") && !settings_->contains("keys/file.export_report"));
    }
    QVERIFY(actions().changeKeys("cluster.create_topic", QKeySequence("Ctrl+Shift+1")).contains("Export"));
    QCOMPARE(actions().changeKeys("file.export", {}), QString());
  }

  void theFirstHintIsInTheCaptionAndDoesNotComeBack() {
    const auto hints = [this] { return window_->captionStrip().explanation()->text().contains("Send one"); };
    for (const bool is_first_start : {true, false}) {
      startCore(scenario::Session::article(), {.paused = true});
      openWindow(QSize(1440, 900), settings_.get());
      window_->showFirstHint();
      settle();
      QCOMPARE(hints(), is_first_start);
      window_->canvas().activate("topic/test_repli/min_isr/2");
      settle();
      QVERIFY(!hints());
    }
  }

  void framesAreKept() {
    actions().run("frames.15");
    QCOMPARE(window_->frames().perSecond(), 15);
    startCore(scenario::Session::article(), {.paused = true});
    openWindow(QSize(1440, 900), settings_.get());
    QCOMPARE(window_->frames().perSecond(), 15);
  }
};

HW_WINDOW_SUITE("shell.locator", TestLocator)

}  // namespace test_locator

#include "test_locator.moc"
