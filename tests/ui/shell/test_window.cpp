// The window as a whole: names for screen readers, nothing cut off, actions with reasons, selection in step everywhere.
#include "tests/ui/hand_window.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QDockWidget>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSettings>
#include <QSlider>
#include <QStatusBar>
#include <QTableView>
#include <QTemporaryDir>
#include <QTreeWidget>

#include "runs.h"
#include "tests/ui/window_program.h"
#include "ui/dialogs/import_dialog.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/events_panel.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/inspector/page.h"
#include "ui/docks/what_if_panel.h"
#include "ui/models/event_model.h"
#include "ui/shell/files.h"
#include "ui/shell/top_bar.h"

namespace test_window {

using namespace hw;
using namespace hw::ui;

namespace {

QString describe(const QWidget* w) {
  QString path;
  for (; w; w = w->parentWidget()) path += QString::fromLatin1(w->metaObject()->className()) + QStringLiteral(" ") + w->objectName() + QStringLiteral(" < ");
  return path;
}

}  // namespace

class TestWindow : public QObject, private HandWindow {
  Q_OBJECT
  void open(scenario::Session session, QSize size = QSize(1280, 720)) { start(std::move(session), {.paused = true}, size); }
  void openPorts() {
    std::vector<api::ListenerView> ports;
    for (int b = 0; b < 3; ++b) ports.push_back({BrokerId{b}, "127.0.0.1:" + std::to_string(9092 + b), true});
    core_->engine().set_listeners(ports);
    core_->work();
    settle();
  }
  int rows() { return window_->events().table()->model()->rowCount(); }
  /// The newest event of that kind.
  EventSeq newest(EventKind kind, const TopicPartition& of = {}) {
    const auto& model = *qobject_cast<const EventModel*>(window_->events().proxy()->sourceModel());
    for (int i = model.rowCount(); i-- > 0;)
      if (model.event(i).kind == kind && (of.topic.v < 0 || model.event(i).partition == of)) return model.event(i).seq;
    return {};
  }

 private slots:
  void init() {
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }
  void cleanup() {
    closeAll();
  }

  void everyControlHasAName() {
    open(test::trouble());
    openPorts();
    for (int i = 0; i < 100 && shown().packets.empty(); ++i) run("step");
    QVERIFY(!shown().packets.empty());
    const ProducerIndex producer = shown().producers[0].index;
    const ConsumerIndex consumer = shown().consumers[0].index;
    const QList<Selection> all{Selection{}, Selection::ofBroker(BrokerId{0}), Selection::ofTopic(TopicIndex{0}),
                               Selection::ofPartition({TopicIndex{0}, PartitionIndex{2}}),
                               Selection::ofReplica({TopicIndex{0}, PartitionIndex{0}}, BrokerId{1}), Selection::ofProducer(producer),
                               Selection::ofConsumer(consumer), Selection::ofGroup("g1"), Selection::ofLink(node(BrokerId{0}), node(BrokerId{1})),
                               Selection::ofPacket(shown().packets.front().id)};
    int checked = 0;
    for (const auto& s2 : all) {
      window_->select(s2);
      doWhatIsPosted();
      for (auto* w : window_->findChildren<QWidget*>()) {
        const bool matters = qobject_cast<QAbstractButton*>(w) || qobject_cast<QSlider*>(w) || qobject_cast<QLineEdit*>(w) ||
                             qobject_cast<QComboBox*>(w) || qobject_cast<QTableView*>(w);
        if (!matters) continue;
        // The field inside a spin box or combo box is read with its box; scroll buttons of a tab bar and the corner of a table are Qt's own.
        const auto* parent = w->parentWidget();
        if (qobject_cast<const QAbstractSpinBox*>(parent) || qobject_cast<const QTabBar*>(parent)) continue;
        if (qobject_cast<const QTableView*>(parent)) continue;
        ++checked;
        QVERIFY2(!w->accessibleName().isEmpty(), qPrintable(describe(w)));
      }
    }
    QVERIFY(checked > 300);
  }

  void nothingIsCutOff_data() {
    QTest::addColumn<QSize>("size");
    QTest::addColumn<bool>("dark");
    QTest::addColumn<bool>("large");
    QTest::newRow("small light") << QSize(1280, 720) << false << false;
    QTest::newRow("small dark") << QSize(1280, 720) << true << false;
    QTest::newRow("large light") << QSize(2560, 1440) << false << false;
    QTest::newRow("large dark") << QSize(2560, 1440) << true << false;
    QTest::newRow("stage") << QSize(1920, 1080) << false << true;
    QTest::newRow("stage small") << QSize(1280, 720) << true << true;
  }
  void nothingIsCutOff() {
    QFETCH(QSize, size);
    QFETCH(bool, dark);
    QFETCH(bool, large);
    Theme::instance().setMode(dark ? ThemeMode::dark : ThemeMode::light);
    applyStyle(*qApp, {});
    open(test::trouble(), size);
    openPorts();
    if (large) window_->presenter().setLargeText(true);
    window_->resize(size);
    settle();
    QCOMPARE(window_->size(), size);
    for (const auto& selection : {Selection{}, Selection::ofBroker(BrokerId{0}), Selection::ofPartition({TopicIndex{0}, PartitionIndex{2}}),
                                  Selection::ofProducer(shown().producers[0].index)}) {
      window_->select(selection);
      settle();
      QCOMPARE(window_->size(), size);
      for (auto* b : window_->findChildren<QAbstractButton*>()) {
        if (!b->isVisible() || b->text().isEmpty()) continue;
        QVERIFY2(b->width() >= b->minimumSizeHint().width() || b->property("role") == "link",
                 qPrintable(QStringLiteral("%1: %2 wide, wants %3; its row %4, wants %5; %6")
                                .arg(b->text()).arg(b->width()).arg(b->minimumSizeHint().width()).arg(b->parentWidget()->width())
                                .arg(b->parentWidget()->minimumSizeHint().width()).arg(describe(b))));
        QVERIFY2(b->height() >= b->fontMetrics().height(), qPrintable(b->text()));
        QVERIFY2(b->mapTo(window_.get(), QPoint(b->width(), 0)).x() <= size.width(), qPrintable(b->text()));
      }
    }
    // The cluster is the largest thing.
    const auto area = [](const QWidget* w) { return w->width() * w->height(); };
    for (auto* dock : window_->findChildren<QDockWidget*>())
      if (dock->isVisible()) QVERIFY2(area(&window_->canvas()) > area(dock), qPrintable(dock->objectName()));
  }

  void listenersAreHiddenWithoutAny() {
    open(test::calm());
    QVERIFY(!window_->topBar().listeners()->isVisible());
    openPorts();
    QVERIFY(window_->topBar().listeners()->isVisible());
    QCOMPARE(window_->topBar().listeners()->findChild<QLabel*>()->text(), QString("Bootstrap servers: 127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094"));
  }

  void clockSpeedAndPreset() {
    open(test::calm());
    QCOMPARE(window_->topBar().clockLabel()->text(), QString("00:38.000"));
    auto* slider = window_->topBar().speedSlider();
    slider->setValue(slider->maximum());
    show();
    QCOMPARE(shown().speed, 1000.0);
    slider->setValue(slider->minimum());
    show();
    QCOMPARE(shown().speed, 0.01);
    for (const double f : {0.01, 0.25, 1.0, 2.5, 100.0, 1000.0})
      QVERIFY(std::abs(TopBar::tickToSpeed(TopBar::speedToTick(f)) / f - 1) < 0.04);
    QCOMPARE(TopBar::tickToSpeed(TopBar::speedToTick(1)), 1.0);
  }

  void oneClickActions() {
    open(test::calm());
    // An action that would do nothing says why.
    action("cluster.bring_back")->trigger();
    QVERIFY(core_->all<cmd::BringBack>().empty());
    QVERIFY(!window_->statusBar()->currentMessage().isEmpty());
    action("cluster.kill_leader")->trigger();
    QCOMPARE(core_->all<cmd::KillLeader>().at(0).partition, (cmd::PartitionName{"test_repli", 0}));
    settle();
    QCOMPARE(shown().brokers[0]->state, api::BrokerState::killed);
    window_->select(Selection::ofReplica({TopicIndex{0}, PartitionIndex{4}}, BrokerId{0}));
    action("cluster.below_min_isr")->trigger();
    QCOMPARE(core_->all<cmd::DropBelowMinIsr>().at(0).partition, (cmd::PartitionName{"test_repli", 4}));
    settle();
    action("cluster.bring_back")->trigger();
    QCOMPARE(core_->all<cmd::BringBack>().size(), std::size_t{1});
    run("advance 10s");
    run("bring-back");  // what was still shutting down
    run("advance 12s");  // Its previous session must end first.
    QVERIFY(becomes([](const api::Snapshot& s) {
      return std::ranges::all_of(s.topics[0]->partitions, [](const auto& partition) { return partition->isr.size() == 3; });
    }));
  }

  void canvasCommandsGoToTheHostAndAreShown() {
    open(test::calm());
    emit window_->canvas().commandRequested(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{2}, 0});
    settle();
    QCOMPARE(shown().brokers[2]->state, api::BrokerState::killed);
    QVERIFY(window_->console().output().contains("kill broker 2"));
    // The command that does it on a real cluster.
    bool seen = false;
    for (auto* line : window_->findChildren<QLineEdit*>()) seen = seen || line->text().startsWith(QLatin1String("kill -s KILL "));
    QVERIFY(seen);
    emit window_->canvas().commandRequested(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{2}, 0});
    settle();
    QVERIFY(window_->statusBar()->currentMessage().contains("broker 2 is not running"));
    QVERIFY(window_->console().output().contains("broker 2 is not running"));
  }

  void theConsoleShowsTheNewestAnswerAfterItWasHidden() {
    open(test::calm());
    ConsolePanel& console = window_->console();
    QScrollBar* bar = console.findChild<QPlainTextEdit*>()->verticalScrollBar();
    const auto trigger = [&](const char* id) {
      action(id)->trigger();
      settle();
    };
    const auto enter = [&](const char* line) {
      console.run(QLatin1String(line));
      settle();
    };
    const auto stop = [&](int broker) {
      emit window_->canvas().commandRequested(cmd::BrokerAction{cmd::BrokerVerb::stop, BrokerId{broker}, 0});
      settle();
    };
    trigger("panel.console");
    for (const char* line : {"describe", "describe", "describe"}) enter(line);
    QVERIFY(window_->findChild<Dock*>("console")->close());
    trigger("panel.why");
    QVERIFY(window_->findChild<Dock*>("why")->close());
    settle();
    QVERIFY(!console.isVisible());
    stop(2);
    trigger("panel.console");
    QVERIFY(console.isVisible() && bar->maximum() > 0);
    QCOMPARE(bar->value(), bar->maximum());
    enter("describe");
    QCOMPARE(bar->value(), bar->maximum());

    // A reader who scrolls up is not disturbed until the next command.
    bar->triggerAction(QScrollBar::SliderToMinimum);
    stop(1);
    QCOMPARE(bar->value(), 0);
    enter("describe");
    QCOMPARE(bar->value(), bar->maximum());
  }

  void anEventOfAConsumerDoesNotSelectTheProducerOfThatNumber() {
    open(test::trouble());
    const auto& model = *qobject_cast<const EventModel*>(window_->events().proxy()->sourceModel());
    EventSeq started;
    for (int i = 0; i < model.rowCount(); ++i)
      if (model.event(i).kind == EventKind::client_started && model.event(i).client == ClientIndex{ConsumerIndex{0}}) started = model.event(i).seq;
    QVERIFY(started.v > 0);
    emit window_->events().eventPicked(started);
    QVERIFY(window_->selection() == Selection::ofConsumer(ConsumerIndex{0}));
  }

  void anEventSelectsItsSubject() {
    open(test::trouble());
    const TopicPartition partition{TopicIndex{0}, PartitionIndex{2}};
    emit window_->events().eventPicked(newest(EventKind::leader_changed, partition));
    QVERIFY(window_->selection() == Selection::ofPartition(partition));
    QVERIFY(window_->canvas().selection() == window_->selection());
    settle();
    QCOMPARE(window_->inspector().page()->title(), QString("test_repli-2"));
    emit window_->events().eventPicked(newest(EventKind::produce_error));
    QVERIFY(window_->selection().kind == Selection::Kind::partition || window_->selection().kind == Selection::Kind::producer);
    emit window_->events().eventPicked(newest(EventKind::broker_state));
    QVERIFY(window_->selection() == Selection::ofBroker(BrokerId{2}));
  }

  void eventsOfInternalTopicsWaitUntilAskedFor() {
    open(test::trouble());
    const int before = rows();
    QVERIFY(before > 20);
    for (auto* a : window_->findChildren<QAction*>())
      if (a->text().remove('&') == "Internal topics") a->trigger();
    EventModel& model = window_->panels().eventModel();
    for (int row = 0; row < model.rowCount(); ++row)
      if (const EventSeq seq = model.event(row).seq; model.folds().has(seq)) model.toggle(seq);  // they are many of one cause
    QVERIFY2(rows() > before + 50, "broker 2 was in the ISR of each of the 50 partitions of __consumer_offsets");
  }

  // What-if is found out first of whom somebody looks at.
  void whoIsSelectedIsFoundOutFirst() {
    start(tests::session({"cluster brokers=3 racks=a,a,b", "topic create t assignment=1:0:2"}), {.paused = true, .what_if = true});
    using First = std::pair<BrokerId, std::string>;
    window_->select(Selection::ofBroker(BrokerId{2}));
    QCOMPARE(core_->looked_first.back(), (First{BrokerId{2}, ""}));
    window_->select(Selection::ofPartition({TopicIndex{0}, PartitionIndex{0}}));
    QCOMPARE(core_->looked_first.back(), (First{BrokerId{1}, ""}));
    const auto found = [&] {
      show();
      return shown().what_if && shown().what_if->rows.size() == 4;
    };
    QTRY_VERIFY(found());
    window_->whatIf().refreshNow();
    window_->whatIf().choose(3);
    QCOMPARE(core_->looked_first.back(), (First{BrokerId{-1}, "a"}));
  }

  void selectionOnTheCanvasReachesTheInspector() {
    open(test::calm());
    emit window_->canvas().selectionChanged(Selection::ofProducer(shown().producers[1].index));
    QCOMPARE(window_->inspector().page()->title(), QString("Producer payments"));
    std::vector<TopicPartition> wanted{{TopicIndex{0}, PartitionIndex{3}}};
    emit window_->canvas().selectionChanged(Selection::ofReplica(wanted.front(), BrokerId{0}));
    QCOMPARE(core_->detail, wanted);
  }

  void aNewClusterForgetsTheOld() {
    open(test::trouble());
    QVERIFY(rows() > 0);
    window_->select(Selection::ofBroker(BrokerId{2}));
    run("cluster brokers=3");
    QCOMPARE(rows(), 0);
    QVERIFY(window_->selection().kind == Selection::Kind::none);
  }

  void anEarlierMomentKeepsTheEvents() {
    open(test::trouble());
    run("advance 1s");  // what came before the window was there is not recorded
    const int all = rows();
    window_->select(Selection::ofBroker(BrokerId{2}));
    core_->seek(Time{49500000});
    settle();
    QCOMPARE(shown().now, Time{49500000});
    QVERIFY(!shown().time.live);
    QCOMPARE(rows(), all);
    QVERIFY(window_->selection().kind == Selection::Kind::broker);
  }

  void aRemarkOfAnImportIsSelectedInTheClusterThatItOpens() {
    open(test::calm());
    const std::pair<const char*, std::function<Selection()>> cases[] = {
        {"min.insync.replicas equals the replication factor", [this] { return Selection::ofPartition(shown().topics.back()->partitions.front()->id); }},
        {"1 of 2 partitions", [this] { return Selection::ofTopic(shown().topics.back()->index); }},
        {"is set twice", [] { return Selection::ofBroker(BrokerId{6}); }}};
    for (const auto& [words, expected] : cases) {
      window_->files().askImport();
      auto* dialog = window_->findChild<ImportDialog*>();
      dialog->findChild<QPlainTextEdit*>()->setPlainText(QStringLiteral("broker.id=6\nbackground.threads=1\nbackground.threads=2\n"
                                                                        "Topic: orders\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: min.insync.replicas=2\n"
                                                                        "\tTopic: orders\tPartition: 0\tLeader: 5\tReplicas: 5,6\tIsr: 5,6\n"));
      dialog->look();
      settle();
      for (auto* tree : dialog->findChildren<QTreeWidget*>())
        for (int i = 0; i < tree->topLevelItemCount(); ++i)
          if (tree->topLevelItem(i)->text(1).contains(QLatin1String(words))) {
            emit tree->itemActivated(tree->topLevelItem(i), 1);
            break;
          }
      settle();
      settle();
      QCOMPARE(shown().brokers.size(), std::size_t{2});
      QVERIFY2(window_->selection() == expected(), words);
      QTRY_VERIFY(window_->findChild<ImportDialog*>() == nullptr);
    }
  }

  void aBrokerThatJoinsIsDrawnAndOneThatLeavesIsNot() {
    open(test::calm());
    const std::size_t before = shown().brokers.size();
    const auto run = [this](const char* line) {
      window_->bridge().submitLine(QString::fromLatin1(line));
      core_->work();
      settle();
    };
    run("broker add 7");
    run("settle");
    QCOMPARE(shown().brokers.size(), before + 1);
    window_->select(Selection::ofBroker(BrokerId{7}));
    settle();
    QVERIFY(!window_->grab().isNull());
    run("stop broker 7");
    run("settle");
    run("broker remove 7");
    QCOMPARE(shown().brokers.size(), before);
    QVERIFY(!window_->grab().isNull());
  }

  void menusHoldEverything() {
    open(test::calm());
    QStringList words;
    std::function<void(QWidget*)> walk = [&](QWidget* menu) {
      for (auto* a : menu->actions()) {
        QString text = a->text();
        words << text.remove('&');
        if (a->menu()) walk(a->menu());
      }
    };
    walk(window_->menu());
    for (const char* word : {"New cluster…", "Open…", "Export…", "Quit", "Create topic…", "Start producer…", "Start consumer…",
                             "Preferences…", "Zoom in", "Controller traffic", "Internal topics",
                             "Fold identical partitions", "Keyboard shortcuts", "About Highwater", "Reset layout"})
      QVERIFY2(words.contains(QString::fromUtf8(word)), word);
    QSet<QString> keys;
    for (auto* a : window_->findChildren<QAction*>())
      if (!a->shortcut().isEmpty()) {
        QVERIFY2(!keys.contains(a->shortcut().toString()), qPrintable(a->shortcut().toString()));
        keys.insert(a->shortcut().toString());
      }
  }

  // What is clicked must still be under the pointer afterwards.
  void nothingMovesWhenSomethingIsSelected() {
    start(scenario::Session::article(), {.paused = true}, QSize(1440, 900));
    const QRect canvas = window_->canvas().geometry();
    const QRectF button = window_->canvas().controlRect(QStringLiteral("broker/2/power"));
    const TopicPartition partition{TopicIndex{0}, PartitionIndex{0}};
    for (const Selection& thing : {Selection::ofBroker(BrokerId{1}), Selection::ofTopic(TopicIndex{0}), Selection::ofPartition(partition),
                                   Selection::ofReplica(partition, BrokerId{0}), Selection::ofProducer(ProducerIndex{0}), Selection::ofConsumer(ConsumerIndex{0}),
                                   Selection::ofGroup(QStringLiteral("g1")), Selection::ofLink(node(BrokerId{0}), node(BrokerId{1})), Selection{}}) {
      window_->select(thing);
      settle();
      const QString where = QStringLiteral("kind %1: %2, was %3").arg(static_cast<int>(thing.kind)).arg(window_->canvas().width()).arg(canvas.width());
      QVERIFY2(window_->canvas().geometry() == canvas && window_->canvas().controlRect(QStringLiteral("broker/2/power")) == button, qPrintable(where));
    }
  }

  void layoutIsKeptAndCanBeReset() {
    QTemporaryDir dir;
    QSettings settings(dir.filePath("s.ini"), QSettings::IniFormat);
    startCore(test::calm(), {.paused = true});
    openWindow(QSize(1280, 720), &settings);
    auto* dock = window_->findChild<QDockWidget*>("inspector");
    QVERIFY(!dock->isVisible());
    window_->panels().raise(window_->panels().inspector());
    window_->close();
    startCore(test::calm(), {.paused = true});
    openWindow(QSize(1280, 720), &settings);
    dock = window_->findChild<QDockWidget*>("inspector");
    QVERIFY(dock->isVisible());
    window_->panels().resetLayout();
    settle();
    QVERIFY(!dock->isVisible());
  }
};

HW_WINDOW_SUITE("shell.window", TestWindow)

}  // namespace test_window

#include "test_window.moc"
