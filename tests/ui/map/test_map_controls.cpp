// The map's broker controls, clients, rack menus and wording, and Undo of actions that send several commands.
#include "core/explain/client_targets.h"
#include "tests/ui/hand_window.h"

#include <QAccessible>
#include <QMenu>
#include <QPushButton>
#include <QSlider>
#include <QTemporaryDir>
#include <set>

#include "core/api/source.h"
#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/broker_menu.h"
#include "ui/canvas/layout/rack_menu.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/language/language.h"
#include "ui/map/broker_bar.h"
#include "ui/map/causes_panel.h"
#include "ui/map/client_list.h"
#include "ui/map/cluster_map.h"
#include "ui/map/link_overlay.h"
#include "ui/map/rack_title.h"
#include "ui/shared/text.h"
#include "ui/shared/why_not.h"
#include "ui/widgets/controls.h"

namespace test_map_controls {

using namespace hw;
using namespace hw::ui;

class TestMapControls : public QObject, private HandWindow {
  Q_OBJECT

  void open(const std::vector<std::string>& more = {}, const std::string& cluster = "cluster brokers=12 racks=a,b,c") {
    std::vector<std::string> lines{cluster,
                                   "topic create orders partitions=24 replication=3 min.insync.replicas=2",
                                   "topic create audit assignment=1:2,5:6",
                                   "producer start checkout topic=orders rate=20/s acks=all key=sequence",
                                   "producer start auditor topic=audit partition=1 rate=5/s acks=1",
                                   "consumer start archiver group=archive topic=audit",
                                   "advance 10s"};
    lines.insert(lines.end(), more.begin(), more.end());
    with_panels_ = false;
    start(tests::session(lines), {.paused = true}, {1280, 720});
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
  }

  MapPicture& picture() { return window_->map().picture(); }
  BrokerBar& bar() { return window_->map().brokerBar(); }
  ClientList& clients() { return window_->map().clients(); }

  static void movePointer(QWidget* widget, QPointF at, Qt::MouseButtons buttons = Qt::NoButton) {
    QMouseEvent move(QEvent::MouseMove, at, widget->mapToGlobal(at), Qt::NoButton, buttons, Qt::NoModifier);
    QApplication::sendEvent(widget, &move);
  }

  void hover(int broker) { movePointer(&picture(), picture().tileOf(BrokerId{broker}).center()); }

  std::set<int> linkedBrokers() {
    std::set<int> brokers;
    for (const LinkOverlay::Link& link : window_->map().links().picture().links) brokers.insert(link.broker.v);
    return brokers;
  }

  std::set<int> brokersThatAre(api::BrokerState state) {
    std::set<int> brokers;
    for (const auto& broker : shown().brokers)
      if (broker->state == state) brokers.insert(broker->id.v);
    return brokers;
  }

  void chooseFromRack(const std::string& rack, const QString& entry) {
    for (RackTitle* title : picture().findChildren<RackTitle*>())
      if (title->isVisible() && title->rack() == rack) QTest::mouseClick(title, Qt::LeftButton);
    auto* menu = window_->map().findChild<QMenu*>();
    QVERIFY(menu != nullptr);
    for (QAction* each : menu->actions())
      if (each->text() == entry) each->trigger();
    menu->close();
    settle();
  }

  void travel(const char* id) {
    action(id)->trigger();
    QVERIFY(becomes([](const api::Snapshot& snapshot) { return !snapshot.time.seeking; }));
    settle();
  }

  QStringList textsOfTheMap() {
    QStringList texts;
    for (const PaintedText& text : paintedTexts(window_->map())) texts << text.text;
    return texts;
  }

 private slots:
  void initTestCase() {
    Language::instance().choose("en");
    applyStyle(*qApp, {});
  }

  void cleanup() { closeAll(); }

  void aHoveredBrokerHasStopKillAndLag() {
    open();
    QVERIFY(!bar().isVisible());
    hover(7);
    QVERIFY(bar().isVisible());
    QSlider* lag = bar().lagSlider();
    QTest::mousePress(lag, Qt::LeftButton, {}, QPoint(lag->width() / 4, 5));
    movePointer(lag, QPointF(lag->width() / 2.0, 5), Qt::LeftButton);
    QTest::mouseRelease(lag, Qt::LeftButton, {}, QPoint(lag->width() / 2, 5));
    settle();
    QCOMPARE(core_->all<cmd::LagBroker>().size(), std::size_t{1});
    QCOMPARE(shown().brokers[7]->lag, millis(7500));
    QTest::mouseClick(bar().killButton(), Qt::LeftButton);
    settle();
    QCOMPARE(brokersThatAre(api::BrokerState::killed), std::set{7});
    QCOMPARE(bar().powerButton()->accessibleName(), QStringLiteral("Start broker 7"));
    QVERIFY(!bar().killButton()->isEnabled());
    hover(3);
    QCOMPARE(lag->value(), 0);
    QTest::mouseClick(bar().powerButton(), Qt::LeftButton);
    settle();
    QCOMPARE(brokersThatAre(api::BrokerState::shutting_down), std::set{3});
    QEvent leave(QEvent::Leave);
    QApplication::sendEvent(&picture(), &leave);
    QVERIFY(!bar().isVisible());
  }

  void theControlsTouchTheirTileAndLeaveItsNameVisible() {
    for (const char* cluster : {"cluster brokers=12 racks=a,b,c", "cluster brokers=12", "cluster brokers=100 racks=a,b,c,d"}) {
      open({}, cluster);
      for (const map::TileBox& tile : picture().places().tiles) {
        hover(tile.broker);
        QCOMPARE(bar().broker().v, tile.broker);
        QVERIFY(picture().rect().contains(bar().geometry()));
        QVERIFY(tile.rect.intersects(bar().geometry()));
        QVERIFY(!bar().geometry().contains((tile.head.topLeft() + QPointF(50, 8)).toPoint()));
        if (std::string_view(cluster).ends_with("racks=a,b,c")) QVERIFY(bar().geometry().bottom() <= tile.body.top() + 2);
      }
    }
  }

  void keysAndScreenReadersReachTheControls() {
    open();
    picture().setFocus();
    QTest::keyClick(&picture(), Qt::Key_Right);
    QTest::keyClick(&picture(), Qt::Key_Right);
    QCOMPARE(bar().broker(), BrokerId{3});
    QVERIFY(picture().accessibleDescription().startsWith("Broker 3"));
    const auto tab = [] {
      QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
      return QAccessible::queryAccessibleInterface(QApplication::focusWidget());
    };
    QCOMPARE(tab()->text(QAccessible::Name), QStringLiteral("Stop broker 3 (controlled shutdown)"));
    QCOMPARE(tab()->text(QAccessible::Name), QStringLiteral("Kill broker 3"));
    QCOMPARE(tab()->role(), QAccessible::Slider);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
    settle();
    QCOMPARE(shown().brokers[3]->lag, millis(50));
    QCOMPARE(tab()->text(QAccessible::Name), QStringLiteral("Rack a"));
    bar().killButton()->setFocus();
    QTest::keyClick(bar().killButton(), Qt::Key_Return);
    settle();
    QCOMPARE(brokersThatAre(api::BrokerState::killed), std::set{3});
    // The pointer must not hand the focused button to another broker.
    bar().powerButton()->setFocus();
    hover(5);
    QVERIFY(picture().hasFocus());
  }

  void replaysAndAttachedClustersSayWhyTheControlsAreDisabled() {
    open();
    for (const api::EngineKind kind : {api::EngineKind::replay, api::EngineKind::attached}) {
      auto snapshot = std::make_shared<api::Snapshot>(shown());
      snapshot->source = std::make_shared<const api::SourceView>(api::SourceView{.kind = kind});
      window_->map().apply(snapshot);
      hover(4);
      const QString reason = whyNotText(api::WhyNot::simulation_only);
      for (const QWidget* control : std::vector<QWidget*>{bar().powerButton(), bar().killButton(), bar().lagSlider()}) {
        QVERIFY(!control->isEnabled());
        QVERIFY2(control->accessibleDescription().contains(reason), qPrintable(control->accessibleDescription()));
      }
      QVERIFY(textsOfTheMap().contains(kind == api::EngineKind::replay ? "Not available in a replay" : "Only in a simulation"));
      for (const canvas::MenuEntry& entry : canvas::rackMenu(*snapshot, "a").children) QCOMPARE(entry.why_not, reason);
    }
  }

  void aClientIsLinkedToTheBrokersThatItUses() {
    open();
    QCOMPARE(clients().count(), 3);
    QVERIFY(clients().isVisible() && linkedBrokers().empty());
    const auto center = [this](int row) { return clients().visualItemRect(clients().item(row)).center(); };
    movePointer(clients().viewport(), center(1));
    QCOMPARE(linkedBrokers(), std::set{5});
    const std::vector<QRectF>& faded = window_->map().links().picture().faded;
    const auto is_faded = [&](const QRectF& rect) { return std::ranges::count(faded, rect.translated(picture().pos())) == 1; };
    QVERIFY(is_faded(picture().tileOf(BrokerId{1})) && !is_faded(picture().tileOf(BrokerId{5})));
    QTest::mouseClick(clients().viewport(), Qt::LeftButton, {}, center(2));
    QCOMPARE(window_->selection().kind, Selection::Kind::consumer);
    QCOMPARE(linkedBrokers(), (std::set{1, 5}));
    run("stop broker 5");
    run("advance 5s");
    QCOMPARE(linkedBrokers(), (std::set{1, 6}));
    run("consumer stop archiver");
    run("advance 1s");
    QVERIFY(linkedBrokers().empty());
  }

  void aBrokerShowsTheClientsThatItServes() {
    open();
    hover(1);
    const std::vector<ClientList::Row>& rows = clients().rows();
    QVERIFY(rows[0].linked && !rows[1].linked && rows[2].linked);
    QCOMPARE(clients().item(2)->text(), QStringLiteral("Consumer archiver, group archive, 1 partition on broker 1"));
    QVERIFY(textsOfTheMap().contains("2 clients use broker 1"));
    QCOMPARE(window_->map().links().picture().links.size(), std::size_t{2});
  }

  void aConsumerThatFetchesFromAFollowerIsLinkedToIt() {
    open();
    api::Snapshot snapshot = shown();
    for (api::AssignedPartition& assigned : snapshot.consumers[0].assigned)
      if (assigned.partition.partition.v == 0) assigned.read_replica = BrokerId{2};
    const auto targets = explain::targets_of(snapshot, Selection::ofConsumer(snapshot.consumers[0].index).client);
    QVERIFY(targets.contains(BrokerId{2}) && !targets.contains(BrokerId{1}));
  }

  void hoveringALargeClusterDoesNotLayItOutAgain() {
    open({"topic create large partitions=10000 replication=3", "producer start bulk topic=large rate=1000/s key=sequence",
          "advance 2s"},
         "cluster brokers=100 racks=a,b,c,d");
    const QSignalSpy layouts(&picture(), &MapPicture::placesChanged);
    for (int broker = 0; broker < 100; ++broker) {
      hover(broker);
      QCoreApplication::processEvents();
      QVERIFY(clients().rows()[2].linked);
    }
    movePointer(clients().viewport(), clients().visualItemRect(clients().item(2)).center());
    QCOMPARE(linkedBrokers().size(), std::size_t{100});
    QCOMPARE(layouts.size(), 0);
  }

  void undoAndRedoPassARackInOneStep() {
    const std::set rack_b{1, 4, 7, 10};
    open();
    // This is another action at the same instant, because the cluster is paused.
    run("kill broker 0");
    chooseFromRack("b", "Kill the rack");
    QCOMPARE(brokersThatAre(api::BrokerState::killed).size(), std::size_t{5});
    travel("time.undo");
    QCOMPARE(brokersThatAre(api::BrokerState::killed), std::set{0});
    travel("time.undo");
    QVERIFY(brokersThatAre(api::BrokerState::killed).empty());
    travel("time.redo");
    travel("time.redo");
    QCOMPARE(brokersThatAre(api::BrokerState::killed).size(), std::size_t{5});
    run("start broker 0");
    run("advance 15s");
    chooseFromRack("b", "Start the rack");
    run("advance 15s");
    QVERIFY(brokersThatAre(api::BrokerState::killed).empty());
    travel("time.undo");
    QCOMPARE(brokersThatAre(api::BrokerState::killed), rack_b);
  }

  void aRackIsOneStepAfterTheSessionIsReopened() {
    open();
    run("stop broker 0");
    chooseFromRack("b", "Stop the rack");
    run("advance 10s");
    const QTemporaryDir folder;
    const QString path = folder.filePath("rack.hwsession");
    int answers = 0;
    const auto count = [&answers](const api::CommandResult& result) { answers += result.ok ? 1 : 0; };
    window_->bridge().saveSession(path, this, count);
    window_->bridge().openSession(path, false, this, count);
    QVERIFY(until([&] { return answers == 2; }));
    settle();
    QCOMPARE(shown().time.undo, std::string("stop rack b"));
    travel("time.undo");
    QCOMPARE(shown().brokers[1]->state, api::BrokerState::running);
    QCOMPARE(shown().time.undo, std::string("stop broker 0"));
  }

  void otherActionsOfSeveralCommandsAreOneStep() {
    open({"kill broker 1", "kill broker 2", "kill broker 5", "advance 20s"});
    const auto undoes = [this](const std::string& commands) {
      settle();
      QCOMPARE(QString::fromStdString(shown().time.undo), QString::fromStdString(commands));
    };
    QPushButton* fix = nullptr;
    for (auto* button : window_->map().causes().findChildren<QPushButton*>())
      if (button->isVisible() && button->text().startsWith("Bring back")) fix = button;
    QVERIFY(fix != nullptr);
    fix->click();
    undoes("start broker 1, start broker 2, start broker 5");
    run("pause broker 3,4");
    undoes("pause broker 3, pause broker 4");
    const std::unique_ptr<QMenu> menu(window_->canvas().makeMenu(Selection::ofBroker(BrokerId{0})));
    for (QAction* entry : menu->findChildren<QAction*>())
      if (entry->text() == "Kill the rack") entry->trigger();
    undoes("kill rack a");
    window_->panels().showAll();
    window_->select(Selection::ofLink(node(BrokerId{7}), node(BrokerId{8})));
    settle();
    for (auto* button : window_->panels().inspector().findChildren<QPushButton*>())
      if (button->text() == "&Cut both") button->click();
    settle();
    QCOMPARE(shown().links.size(), std::size_t{2});
    travel("time.undo");
    QVERIFY(shown().links.empty());
  }

  void aDragOfAnInspectorSliderIsOneCommand() {
    SpanSlider span("lag", secs(60));
    std::vector<Duration> chosen;
    connect(&span, &SpanSlider::chosen, this, [&chosen](Duration value) { chosen.push_back(value); });
    span.slider()->setSliderDown(true);
    span.slider()->setValue(20);
    // A second slider shows when the first one would have reported its value.
    SpanSlider clock("lag", secs(60));
    bool reported = false;
    connect(&clock, &SpanSlider::chosen, this, [&reported] { reported = true; });
    clock.slider()->setValue(20);
    QTRY_VERIFY(reported);
    span.slider()->setValue(60);
    span.slider()->setSliderDown(false);
    QTRY_VERIFY(!chosen.empty());
    QCOMPARE(chosen, std::vector{span.span()});
  }

  void noBrokerIdReadsAsACount() {
    open({"kill broker 1", "kill broker 2", "pause broker 5", "lag broker 7 2s", "advance 20s"});
    const QStringList texts = textsOfTheMap();
    for (const char* expected : {"2 brokers killed", "1 broker paused", "Partitions:", "lag 2 s"})
      QVERIFY2(texts.contains(expected), qPrintable(texts.join('|')));
    const QRegularExpression bare(R"(^[\d,]+$|^Bring back [\d, ]+$|recovers \d+[,.]|^\d+ (killed|paused|gone)|\d unavailable)");
    for (const QString& text : texts) QVERIFY2(!text.contains(bare), qPrintable(text));
    QCOMPARE(text::broker(BrokerId{1}), QStringLiteral("broker 1"));
    const std::unique_ptr<QMenu> menu(window_->canvas().makeMenu(Selection::ofBroker(BrokerId{0})));
    QStringList cuts;
    for (const QAction* entry : menu->findChildren<QAction*>()) cuts << entry->text();
    QVERIFY(cuts.contains("broker 0 → broker 1"));
    api::BrokerView missing;
    missing.state = api::BrokerState::gone;
    QCOMPARE(canvas::brokerStateWord(missing), QStringLiteral("Offline"));
  }

  void noTextIsCutOrCoveredWhileAClientIsSelected() {
    open({"stop broker 4", "lag broker 7 2s", "advance 3s"});
    window_->select(Selection::ofProducer(shown().producers[0].index));
    settle();
    QTRY_VERIFY(!picture().crownsTravel());
    QCOMPARE(textFaults(window_->map()).join('|'), QString());
    const QRectF stopped = picture().tileOf(BrokerId{4}).translated(picture().pos());
    QCOMPARE(std::ranges::count(window_->map().links().picture().faded, stopped), 0);
  }
};

HW_WINDOW_SUITE("ui.map.controls", TestMapControls)

}  // namespace test_map_controls

#include "test_map_controls.moc"
