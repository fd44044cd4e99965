// The first screen has few words, defines each term, and holds still.
#include "tests/ui/hand_window.h"

#include <QLayout>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QTextDocumentFragment>
#include <QToolButton>

#include "painted_texts.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/legend.h"
#include "ui/caption/caption_strip.h"
#include "ui/docks/dock.h"
#include "ui/language/language.h"
#include "ui/shell/desktop.h"

namespace test_calm {

using namespace hw;
using namespace hw::ui;

/// This core has no ports, so the window lacks "Bootstrap servers: localhost:9092,...".
constexpr int kWordsOfListeners = 3;

class TestCalm : public QObject, private HandWindow {
  Q_OBJECT

  ClusterCanvas& canvas() { return window_->canvas(); }

  void open(QSettings* settings = nullptr) {
    with_panels_ = false;
    startCore(scenario::Session::article(), {.paused = true, .foresight = true});
    openWindow({1366, 768}, settings);
    run("advance 12s");
  }

  /// A word is what has a letter, between spaces.
  QStringList words() {
    QString all;
    QRectF last;
    for (const PaintedText& painted : paintedTexts(*window_)) {
      // A menu's underlined letter is painted apart from the rest of its word.
      const bool continues = painted.who.contains("QMenuBar") && std::abs(painted.rect.left() - last.right()) < 3;
      all += (continues ? "" : " ") + painted.text;
      last = painted.rect;
    }
    return all.split(QRegularExpression("[\\s\\x{a0}]")).filter(QRegularExpression("[A-Za-z]"));
  }

  static int entriesOf(const QList<QAction*>& actions) {
    int count = 0;
    for (const QAction* entry : actions)
      if (!entry->isSeparator()) count += 1 + (entry->menu() != nullptr ? entriesOf(entry->menu()->actions()) : 0);
    return count;
  }

  QRect placeOf(const QWidget& widget) { return {widget.mapTo(window_.get(), QPoint()), widget.size()}; }

 private slots:
  void init() {
    Language::instance().choose("en");
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }
  void cleanup() { closeAll(); }

  void theFirstScreenHasAtMost110Words() {
    open();
    window_->showFirstHint();
    settle();
    const QStringList all = words();
    qInfo("%d words", static_cast<int>(all.size()) + kWordsOfListeners);
    QVERIFY2(all.size() + kWordsOfListeners <= 110 && all.count("Follower") == 12, qPrintable(all.join(' ')));
  }

  void aFaultHasAtMost150Words_data() {
    QTest::addColumn<QString>("fault");
    for (const char* fault : {"kill broker 1", "stop broker 2", "pause broker 0", "lag broker 1 2s", "lag broker 1 50s",
                              "cut 0<->1", "isolate broker 1", "consumer kill c1"})
      QTest::newRow(fault) << fault;
  }
  void aFaultHasAtMost150Words() {
    QFETCH(QString, fault);
    open();
    run(fault.toStdString());
    QStringList most;
    for (const char* wait : {"100ms", "2s", "3s", "3s", "3s", "10s", "10s", "10s", "10s", "30s"}) {
      run(std::string("advance ") + wait);
      if (const QStringList all = words(); all.size() > most.size()) most = all;
    }
    qInfo("%d words", static_cast<int>(most.size()) + kWordsOfListeners);
    QVERIFY2(most.size() + kWordsOfListeners <= 150, qPrintable(most.join(' ')));
  }

  void theDetailsButtonAddsFiguresAndIsRemembered() {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath("settings.ini"), QSettings::IniFormat);
    open(&settings);
    auto* button = window_->findChild<QToolButton*>("details");
    const QRect place = placeOf(*button);
    const QStringList figures{"Latency", "HW", "LEO", "Reads", "Brokers", "epoch", "Events"};
    for (const QString& word : figures) QVERIFY2(!words().contains(word), qPrintable(word));
    QTest::mouseClick(button, Qt::LeftButton);
    settle();
    QCOMPARE(placeOf(*button), place);
    open(&settings);
    QVERIFY(window_->findChild<QToolButton*>("details")->isChecked());
    for (const QString& word : figures) QVERIFY2(words().contains(word), qPrintable(word));
    closeAll();
  }

  void everyTermHasATooltipThatStartsWithItsDefinition() {
    open();
    const std::map<QString, canvas::Term> terms{{"Leader", canvas::Term::leader},
                                                {"Follower", canvas::Term::follower},
                                                {"Replicas", canvas::Term::replicas},
                                                {"ISR", canvas::Term::isr},
                                                {"Broker 1", canvas::Term::broker},
                                                {"Controller", canvas::Term::controller},
                                                {"test_repli", canvas::Term::topic},
                                                {"P3", canvas::Term::partition},
                                                {"Replication factor", canvas::Term::replication_factor},
                                                {"min.insync.replicas", canvas::Term::min_isr},
                                                {"Unclean election", canvas::Term::unclean_election},
                                                {"Lag", canvas::Term::lag},
                                                {"acks", canvas::Term::acks},
                                                {"Producer", canvas::Term::producer},
                                                {"c1", canvas::Term::consumer},
                                                {"Consumer group", canvas::Term::group},
                                                {"committed", canvas::Term::committed},
                                                {"uncommitted", canvas::Term::uncommitted}};
    std::set<QString> found;
    for (const PaintedText& painted : paintedTexts(*window_)) {
      if (!painted.canvas || !terms.contains(painted.text)) continue;
      found.insert(painted.text);
      const QPointF at = canvas().mapFrom(window_.get(), painted.rect.center());
      const QString tip = QTextDocumentFragment::fromHtml(CanvasProbe::tipAt(canvas(), at)).toPlainText();
      const canvas::Term term = terms.at(painted.text);
      QVERIFY2(
          tip.indexOf(canvas::termMeaning(term)) - canvas::termText(term).size() <= 2 && tip.contains(canvas::termMeaning(term)),
          qPrintable(painted.text + ": " + tip));
    }
    QCOMPARE(found.size(), terms.size());
  }

  void theMenusHaveAtMost70Entries() {
    open();
    int entries = 0;
    for (const QAction* menu : window_->menu()->actions()) entries += entriesOf(menu->menu()->actions());
    qInfo("%d entries", entries);
    QVERIFY(entries <= 70);
  }

  void electNowNeverAppearsWhereAnotherButtonWas() {
    using Button = CaptionStrip::Button;
    open();
    CaptionStrip& strip = window_->captionStrip();
    QRegion harmless;
    QRegion harmful;
    for (const std::set<Button>& buttons : std::vector<std::set<Button>>{{Button::why},
                                                                         {Button::skip},
                                                                         {Button::skip, Button::why},
                                                                         {Button::elect},
                                                                         {Button::elect, Button::why},
                                                                         {Button::elect, Button::skip, Button::why},
                                                                         {Button::balance}}) {
      strip.present({{"Headline"}, {}}, true, buttons);
      strip.layout()->activate();
      for (const Button button : buttons) (button >= Button::skip ? harmless : harmful) += placeOf(*strip.button(button));
    }
    QVERIFY(!harmful.isEmpty() && !harmless.intersects(harmful));
  }

  void aBlockingOffsetsPartitionDoesNotMoveTheSettings() {
    open();
    for (const char* line :
         {"cluster brokers=3 offsets.topic.replication.factor=1", "topic create test_repli partitions=6 replication=3",
          "producer start p topic=test_repli", "consumer start c group=g topic=test_repli", "advance 9s"})
      run(line);
    const QRectF before = canvas().controlRect("topic/test_repli/min_isr/2");
    run("kill broker " + std::to_string(shown().groups.front().coordinator.v));
    run("advance 20s");
    QVERIFY(!canvas().controlIds().filter("partition/__consumer_offsets").isEmpty());
    QCOMPARE(canvas().controlRect("topic/test_repli/min_isr/2"), before);
  }

  void sixPartitionsStayVisibleBesideAPanel() {
    for (const char* panel : {"panel.console", "panel.describe"}) {
      open();
      action(panel)->trigger();
      settle();
      QVERIFY2(CanvasProbe::scene(canvas()).layout.max_scroll_y == 0, panel);
      QCOMPARE(words().count("Leader"), 6);
      QCOMPARE(textFaults(*window_), QStringList());
    }
  }

  void spacePressesOnlyAButtonThatWasReachedByKeyboard() {
    open();
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
    auto* button = window_->findChild<QToolButton*>("details");
    for (const Qt::FocusReason reason : {Qt::MouseFocusReason, Qt::TabFocusReason}) {
      canvas().setFocus();
      button->setFocus(reason);
      QTest::keyClick(button, Qt::Key_Space);
      settle();
      QVERIFY(!shown().paused);
      QCOMPARE(canvas().showDetails(), reason == Qt::TabFocusReason);
    }
  }

  void keysWorkOnFrenchGermanAndRussianLayouts() {
    open();
    const auto press = [this](int key, Qt::KeyboardModifiers modifiers) {
      QKeyEvent event(QEvent::KeyPress, key, modifiers);
      QCoreApplication::sendEvent(QApplication::focusWidget() != nullptr ? QApplication::focusWidget() : &canvas(), &event);
      settle();
    };
    press(Qt::Key_2, Qt::ShiftModifier);
    QCOMPARE(canvas().selection().broker.v, 2);
    press(Qt::Key_BracketRight, Qt::GroupSwitchModifier);
    QVERIFY(shown().speed > 1);
    press(QChar(u'Щ').unicode(), {});
    QVERIFY(canvas().showDetails());
  }

  void aFloatingPanelDocksAgainAndClosesWithTheWindow() {
    open();
    action("panel.console")->trigger();
    auto* dock = window_->findChild<Dock*>("console");
    const auto toggle = [&] {
      settle();
      QTest::mouseClick(dock->titleBarWidget()->findChild<QToolButton*>(), Qt::LeftButton);
      return dock->isFloating();
    };
    QVERIFY(toggle() && !toggle() && toggle());
    QVERIFY(window_->close());
    QVERIFY(!dock->isVisible());
  }

#ifdef Q_OS_LINUX
  void gnomesDarkStyleIsFollowed() {
    const QTemporaryDir folder;
    const QByteArray path = qgetenv("PATH");
    const auto restore = qScopeGuard([&path] {
      qputenv("PATH", path);
      qunsetenv("XDG_CURRENT_DESKTOP");
    });
    qputenv("XDG_CURRENT_DESKTOP", "GNOME");
    qputenv("PATH", folder.path().toUtf8());
    Theme::instance().setMode(ThemeMode::follow_desktop);
    for (const QByteArray scheme : {"prefer-dark", "default"}) {
      QFile gsettings(folder.filePath("gsettings"));
      QVERIFY(gsettings.open(QIODevice::WriteOnly));
      gsettings.write("#!/bin/sh\n[ $3 = color-scheme ] && echo \"'" + scheme + "'\"\n");
      gsettings.close();
      gsettings.setPermissions(gsettings.permissions() | QFile::ExeOwner);
      Theme::instance().setDesktopPrefersDark(desktopPrefersDark());
      QCOMPARE(Theme::instance().isDark(), scheme == "prefer-dark");
    }
  }
#endif
};

HW_WINDOW_SUITE("ui.calm", TestCalm)

}  // namespace test_calm

#include "test_calm.moc"
