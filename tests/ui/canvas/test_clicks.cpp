// What a hand or a key does becomes the right Command or Selection.
#include <QAccessible>
#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QMenu>
#include <QSignalSpy>
#include <QToolTip>
#include <QtTest>

#include "core/api/source.h"
#include "fake_snapshot.h"
#include "shapes.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/menu.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/canvas/widget/scroll_bars.h"
#include "ui/language/core_text.h"
#include "ui/shared/why_not.h"

namespace test_clicks {

using namespace hw;
using namespace hw::ui;

struct Rig {
  explicit Rig(std::shared_ptr<api::Snapshot> s, QSize size = {1280, 720}) {
    canvas.resize(size);
    canvas.apply(std::move(s));
    canvas.show();
    QObject::connect(&canvas, &ClusterCanvas::commandRequested, [this](const Command& c) { commands.push_back(c); });
    QObject::connect(&canvas, &ClusterCanvas::selectionChanged, [this](const Selection& x) { selections.push_back(x); });
    QObject::connect(&canvas, &ClusterCanvas::messageRequested, [this](const QString& t) { messages.push_back(t); });
  }
  void click(const QString& id) {
    const QRectF r = CanvasProbe::rectOf(canvas, id);
    QVERIFY2(!r.isEmpty(), qPrintable(id));
    QTest::mouseClick(&canvas, Qt::LeftButton, {}, r.center().toPoint());
  }
  template <class T>
  const T* last() const {
    return commands.empty() ? nullptr : get_if<T>(&commands.back());
  }
  ClusterCanvas canvas;
  std::vector<Command> commands;
  std::vector<Selection> selections;
  QStringList messages;
};

/// Follows the texts through the submenus. Returns an entry without text if one of them is missing.
canvas::MenuEntry entryAt(const api::Snapshot& snapshot, const Selection& of, const QStringList& path) {
  canvas::MenuEntry entry{.children = canvas::menuFor(snapshot, of)};
  for (const QString& text : path) {
    const auto found = std::find_if(entry.children.begin(), entry.children.end(), [&](const auto& e) { return e.text.startsWith(text); });
    entry = found == entry.children.end() ? canvas::MenuEntry{} : canvas::MenuEntry(*found);
  }
  return entry;
}

/// The command of an enabled entry. The test fails if there is none.
template <class C>
C commandAt(const api::Snapshot& snapshot, const Selection& of, const QStringList& path) {
  const canvas::MenuEntry entry = entryAt(snapshot, of, path);
  const C* command = entry.command && entry.why_not.isEmpty() ? get_if<C>(&*entry.command) : nullptr;
  if (!command) QTest::qFail(qPrintable("no enabled entry: " + path.join(" > ")), __FILE__, __LINE__);
  return command ? *command : C{};
}

class TestClicks : public QObject {
  Q_OBJECT
 private slots:
  void powerStopsARunningBroker() {
    Rig rig(fake::article());
    rig.click("broker/2/power");
    const auto* a = rig.last<cmd::BrokerAction>();
    QVERIFY(a);
    QCOMPARE(a->verb, cmd::BrokerVerb::stop);
    QCOMPARE(a->broker->v, 2);
  }
  void powerStartsADeadBroker() {
    Rig rig(fake::broken());
    rig.click("broker/2/power");
    const auto* a = rig.last<cmd::BrokerAction>();
    QVERIFY(a);
    QCOMPARE(a->verb, cmd::BrokerVerb::start);
  }
  void killSendsKill() {
    Rig rig(fake::article());
    rig.click("broker/0/kill");
    QCOMPARE(rig.last<cmd::BrokerAction>()->verb, cmd::BrokerVerb::kill);
    QCOMPARE(rig.last<cmd::BrokerAction>()->broker->v, 0);
  }
  void pausedBrokerResumes() {
    auto s = fake::article();
    auto b = std::make_shared<api::BrokerView>(*s->brokers[1]);
    b->state = api::BrokerState::paused;
    b->can_resume = api::WhyNot::possible;
    b->can_pause = api::WhyNot::already_paused;
    b->can_stop = api::WhyNot::paused_process;
    s->brokers[1] = b;
    Rig rig(s);
    rig.click("broker/1/pause");
    QCOMPARE(rig.last<cmd::BrokerAction>()->verb, cmd::BrokerVerb::resume);
    QVERIFY(rig.canvas.controlRect("broker/1/power").isEmpty());
  }
  void aMarkInTheLegendSaysWhatItMeans() {
    Rig rig(fake::article());
    const auto entry = [&](canvas::Term term) {
      return shapesOf(CanvasProbe::shapes(rig.canvas), canvas::Shape::Kind::text, term).back().rect.center().toPoint();
    };
    for (const canvas::Term term : {canvas::Term::committed, canvas::Term::isr}) {
      QVERIFY(CanvasProbe::rectOf(rig.canvas, "legend").contains(entry(term)));
      QHelpEvent help(QEvent::ToolTip, entry(term), rig.canvas.mapToGlobal(entry(term)));
      QCoreApplication::sendEvent(&rig.canvas, &help);
      QVERIFY(QToolTip::text().contains(canvas::termMeaning(term).toHtmlEscaped()));
    }
    QSignalSpy asked(&rig.canvas, &ClusterCanvas::wordsRequested);
    QTest::mouseClick(&rig.canvas, Qt::LeftButton, {}, entry(canvas::Term::isr));
    QCOMPARE(asked.size(), 1);
    QVERIFY(rig.commands.empty() && rig.selections.empty());
  }
  void aGreyedControlSaysWhy() {
    auto s = fake::broken();
    s->producers[0].real = true;
    Rig rig(s);
    rig.click("producer/orders/acks/0");
    QVERIFY(rig.commands.empty());
    QCOMPARE(rig.messages, QStringList{whyNotText(api::WhyNot::real_client)});
    QVERIFY(rig.canvas.controlRect("broker/2/kill").isEmpty());  // It is dead already.
  }
  void acksSwitch() {
    Rig rig(fake::article());
    rig.click("producer/orders/acks/1");
    const auto* p = rig.last<cmd::ProducerSet>();
    QVERIFY(p);
    QCOMPARE(p->name, std::string("orders"));
    QCOMPARE(p->settings.at("acks"), std::string("1"));
    rig.click("producer/orders/acks/all");  // already set
    QCOMPARE(rig.commands.size(), std::size_t{1});
  }
  void lagSliderDragsAndSettles() {
    Rig rig(fake::article());
    const QRectF r = rig.canvas.controlRect("broker/1/lag");
    const QPoint from(static_cast<int>(r.left() + 8), static_cast<int>(r.center().y()));
    QTest::mousePress(&rig.canvas, Qt::LeftButton, {}, from);
    for (int i = 1; i <= 20; ++i) QTest::mouseMove(&rig.canvas, from + QPoint(static_cast<int>(i * (r.width() - 16) / 20), 0));
    QVERIFY2(rig.commands.size() <= 4, "a fast drag must not flood the cluster");
    QTest::mouseRelease(&rig.canvas, Qt::LeftButton, {}, QPoint(static_cast<int>(r.right() - 8), from.y()));
    const auto* lag = rig.last<cmd::LagBroker>();
    QVERIFY(lag);
    QCOMPARE(lag->broker.v, 1);
    QVERIFY(lag->lag > secs(50));
  }
  void cellsAndHeadersAreSelected() {
    Rig rig(fake::article());
    rig.click("cell/test_repli-3/2");
    QCOMPARE(rig.selections.back(), Selection::ofReplica({TopicIndex{0}, PartitionIndex{3}}, BrokerId{2}));
    rig.click("records/back");
    rig.click("partition/test_repli-1");
    QCOMPARE(rig.selections.back().kind, Selection::Kind::partition);
    rig.click("records/back");
    rig.click("consumer/c2");
    QCOMPARE(rig.selections.back(), Selection::ofConsumer(ConsumerIndex{3}));
    rig.click("topic/test_repli");
    QCOMPARE(rig.selections.back().kind, Selection::Kind::topic);
    QVERIFY(rig.commands.empty());
  }
  void aClickOnARowOpensTheCloseUpAndEscapeReturns() {
    auto s = fake::healthy(5, 6);
    s->packets.clear();
    Rig rig(s);
    QVERIFY(QTest::qWaitForWindowExposed(&rig.canvas));
    QSignalSpy activated(&rig.canvas, &ClusterCanvas::activated);
    for (int number = 0; number < 6; ++number) {
      const TopicPartition partition{TopicIndex{0}, PartitionIndex{number}};
      const QRect row =
          CanvasProbe::scene(rig.canvas).layout.rowRect(CanvasProbe::scene(rig.canvas).layout.rowOf(partition)).toRect();
      // These are the label, the gate, the replicas, and the brokers without one.
      for (int x = row.left() + 5; x < row.right(); x += 70) {
        const QPoint at(x, row.center().y());
        const Selection place = CanvasProbe::scene(rig.canvas).placeAt(at);
        rig.selections.clear();
        rig.canvas.select({});
        QTest::mouseClick(&rig.canvas, Qt::LeftButton, {}, at);
        QCOMPARE(rig.canvas.recordsShown(), partition);
        // The second click of a double click lands on a record, a slider or a button.
        QMouseEvent second(QEvent::MouseButtonDblClick, at, rig.canvas.mapToGlobal(at), Qt::LeftButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(&rig.canvas, &second);
        QTest::mouseRelease(&rig.canvas, Qt::LeftButton, {}, at);
        QCOMPARE(rig.canvas.recordsShown(), partition);
        QCOMPARE(rig.selections, std::vector{place});
        QVERIFY(rig.commands.empty() && activated.empty() && !QApplication::activePopupWidget());
        QTest::keyClick(&rig.canvas, Qt::Key_Escape);
        QCOMPARE(rig.canvas.recordsShown(), TopicPartition{});
      }
    }
  }
  void aPacketCanBeClicked() {
    auto s = fake::article();
    s->paused = true;
    Rig rig(s);
    QTRY_VERIFY(!CanvasProbe::rectOf(rig.canvas, "packet/101").isEmpty());
    const auto picked = [&] {  // it comes out from under its broker first
      rig.click("packet/101");
      return !rig.selections.empty() && rig.selections.back() == Selection::ofPacket(MessageId{101});
    };
    QTRY_VERIFY(picked());
    bool found = false;
    for (const auto& e : canvas::menuFor(*s, rig.selections.back()))
      if (e.command && holds_alternative<cmd::DropPacket>(*e.command)) {
        found = true;
        QCOMPARE(get<cmd::DropPacket>(*e.command).message.v, std::int64_t{101});
        QVERIFY(e.why_not.isEmpty());
      }
    QVERIFY(found);
  }
  void draggingACellReassigns() {
    Rig rig(fake::healthy(5, 5));
    const QPoint from = rig.canvas.controlRect("cell/test_repli-0/1").center().toPoint();
    const int to_x = rig.canvas.controlRect("broker/4").center().toPoint().x();
    QTest::mousePress(&rig.canvas, Qt::LeftButton, {}, from);
    QTest::mouseMove(&rig.canvas, from + QPoint(30, 0));
    QTest::mouseMove(&rig.canvas, QPoint(to_x, from.y()));
    rig.canvas.grab();  // the ghost is painted
    QTest::mouseRelease(&rig.canvas, Qt::LeftButton, {}, QPoint(to_x, from.y()));
    const auto* r = rig.last<cmd::Reassign>();
    QVERIFY(r);
    QCOMPARE(r->partition, (cmd::PartitionName{"test_repli", 0}));
    QCOMPARE(r->replicas, (std::vector<BrokerId>{BrokerId{0}, BrokerId{4}, BrokerId{2}}));
  }
  void draggingOntoAReplicaDoesNothingButSaySo() {
    Rig rig(fake::article());
    const QPoint from = rig.canvas.controlRect("cell/test_repli-0/0").center().toPoint();
    const int to_x = rig.canvas.controlRect("broker/1").center().toPoint().x();
    QTest::mousePress(&rig.canvas, Qt::LeftButton, {}, from);
    QTest::mouseMove(&rig.canvas, from + QPoint(30, 0));
    QTest::mouseMove(&rig.canvas, QPoint(to_x, from.y()));
    QTest::mouseRelease(&rig.canvas, Qt::LeftButton, {}, QPoint(to_x, from.y()));
    QVERIFY(rig.commands.empty());
    QCOMPARE(rig.messages.size(), 1);
  }
  void menusGreyOutWithAReason() {
    const auto s = fake::article();
    const auto menu = canvas::menuFor(*s, Selection::ofReplica({TopicIndex{0}, PartitionIndex{0}}, BrokerId{0}));
    int greyed = 0;
    bool kill = false;
    for (const auto& e : menu) {
      if (!e.why_not.isEmpty()) ++greyed;
      kill = kill || (e.command && holds_alternative<cmd::KillLeader>(*e.command) && e.why_not.isEmpty());
    }
    QVERIFY(kill);
    QVERIFY(greyed >= 4);  // freeze a leader, move with no free broker, drop below 1, elect preferred and unclean
    Rig rig(s);
    std::unique_ptr<QMenu> m(rig.canvas.makeMenu(Selection::ofTopic(TopicIndex{0})));
    for (QAction* a : m->actions())
      if (a->text() == QLatin1String("min.insync.replicas = 2")) a->trigger();
    const auto* set = rig.last<cmd::SetTopic>();
    QVERIFY(set);
    QCOMPARE(set->key, std::string("min.insync.replicas"));
    QCOMPARE(*set->value, std::string("2"));
  }
  void brokerMenuOffersTheFaultTableAndDisks() {
    const auto s = fake::incidents();
    const Selection first = Selection::ofBroker(BrokerId{0}), third = Selection::ofBroker(BrokerId{2});
    cmd::for_each_broker_fault([&]<class C>(const C&) {
      const auto choices = entryAt(*s, first, {coreSaid(C::fault.label)}).children;
      QCOMPARE(choices.size(), C::fault.choices.size() + 1);
      QVERIFY(holds_alternative<C>(*choices.back().command));
      QCOMPARE(std::count_if(choices.begin(), choices.end(), [](const auto& e) { return e.checked; }), 1);
    });
    QVERIFY(entryAt(*s, first, {"Bandwidth", "128 KB"}).checked);
    QCOMPARE(commandAt<cmd::DiskSize>(*s, first, {"Disk size", "256 KB"}).size, ByteCount{256 << 10});
    QCOMPARE(commandAt<cmd::FailDisk>(*s, first, {"Fail a disk"}).broker, BrokerId{0});
    QCOMPARE(commandAt<cmd::FailDisk>(*s, third, {"Fail a disk", "/data/a"}).dir, std::string("/data/a"));
    QVERIFY(entryAt(*s, third, {"Fail a disk", "/data/b"}).why_not.contains("already offline"));
    QVERIFY(entryAt(*s, third, {"Start with an empty disk"}).why_not.contains("already running"));
    QVERIFY(commandAt<cmd::BrokerAction>(*fake::broken(), third, {"Start with an empty disk"}).empty_disk);
    s->source = std::make_shared<api::SourceView>();
    QVERIFY(entryAt(*s, first, {"Fail a disk"}).why_not.contains("real cluster"));
    QVERIFY(entryAt(*s, first, {"Disk size", "256 KB"}).why_not.contains("real cluster"));
  }
  void consumerMenuSetsThePollLoopAndTheProtocol() {
    const auto s = fake::incidents();
    s->paused = true;
    const Selection c1 = Selection::ofConsumer(s->consumers[0].index);
    const auto sets = [&](const QStringList& path) { return commandAt<cmd::ConsumerSet>(*s, c1, path).settings; };
    QVERIFY(entryAt(*s, c1, {"Processing time", "50 ms"}).checked);
    QCOMPARE(sets({"Processing time", "1 s"}), (cmd::Settings{{"work.ms", "1000"}}));
    QCOMPARE(sets({"max.poll.records", "100"}), (cmd::Settings{{"max.poll.records", "100"}}));
    QCOMPARE(sets({"max.poll.interval.ms", "10 s"}), (cmd::Settings{{"max.poll.interval.ms", "10000"}}));
    QCOMPARE(sets({"Commit offsets", "Before"}), (cmd::Settings{{"commit", "before"}}));
    QCOMPARE(sets({"Poison record", "test_repli-1"}), (cmd::Settings{{"poison", "test_repli-1:1192"}}));
    QCOMPARE(sets({"Poison record", "None"}), (cmd::Settings{{"poison", "none"}}));
    s->paused = false;  // In 5 s, 50 records per second add 42 to each of the 6 partitions.
    QCOMPARE(sets({"Poison record", "test_repli-1"}), (cmd::Settings{{"poison", "test_repli-1:1234"}}));

    const auto starts = [&](const QStringList& path) { return commandAt<cmd::ConsumerStart>(*s, c1, path).settings; };
    QCOMPARE(starts({"Start another consumer with", "Consumer protocol"}), (cmd::Settings{{"group.protocol", "consumer"}}));
    QCOMPARE(starts({"Start another consumer with", "Eager rebalancing, static"}),
             (cmd::Settings{{"partition.assignment.strategy", "range"}, {"group.instance.id", "c3"}}));
    s->consumers[0].running = false;
    QCOMPARE(starts({"Restart"})["work.ms"], std::string("50"));
    QCOMPARE(starts({"Restart with", "Cooperative rebalancing, static"})["group.instance.id"], std::string("c1"));
  }
  void aRestartedOrAddedMemberKeepsTheSubscription() {
    const auto s = fake::incidents();
    const std::vector<std::string> topics{"clicks", "orders"};
    for (api::ConsumerView& member : s->consumers) {
      member.topics = topics;
      member.running = false;
      member.assigned.clear();
    }
    const Selection c1 = Selection::ofConsumer(s->consumers[0].index);
    QCOMPARE(commandAt<cmd::ConsumerStart>(*s, c1, {"Restart"}).topics, topics);
    QCOMPARE(commandAt<cmd::ConsumerStart>(*s, c1, {"Start another consumer in this group"}).topics, topics);
  }
  void clientMenusInjectFaults() {
    const auto s = fake::incidents();
    s->producers[0].real = true;
    const Selection orders = Selection::ofProducer(s->producers[0].index), c1 = Selection::ofConsumer(s->consumers[0].index);
    const auto after = commandAt<cmd::Inject>(*s, orders, {"Inject", "Fail after writing"});
    QVERIFY(after.api == "Produce" && after.after && after.error == ErrorCode::REQUEST_TIMED_OUT);
    QVERIFY(after.client == "orders" && after.count == 3);
    const auto heartbeat = commandAt<cmd::Inject>(*s, c1, {"Inject", "Heartbeat", "Disconnect"});
    QVERIFY(heartbeat.client == "c1" && heartbeat.effect == cmd::Inject::Effect::disconnect && !heartbeat.after);
    s->groups[0].type = "consumer";
    QCOMPARE(commandAt<cmd::Inject>(*s, c1, {"Inject", "ConsumerGroupHeartbeat", "Delay"}).delay, secs(2));

    const auto rules = entryAt(*s, orders, {"Remove an injected fault"}).children;
    QCOMPARE(rules.size(), std::size_t{1});
    QVERIFY(rules[0].text.contains("(2 hit") && get<cmd::Uninject>(*rules[0].command).rule == 1);
    QCOMPARE(entryAt(*s, c1, {"Delay the link to", "All brokers", "1 s"}).further.size(), std::size_t{2});
    const auto link = commandAt<cmd::ClientLink>(*s, c1, {"Delay the link to", "Broker 2", "200 ms"});
    QVERIFY(link.client == "c1" && link.broker == BrokerId{2} && link.span == millis(200));
  }
  void tooltipsExplainIncidents() {
    const Rig rig(fake::incidents());
    for (const auto& [id, words] : std::initializer_list<std::pair<const char*, const char*>>{
             {"broker/0", "/var/lib/kafka: 1.76 MB of 2 MB, nearly full"},
             {"broker/1", "Slow disk: 20 ms"},
             {"cell/test_repli-0/2", "KAFKA_STORAGE_ERROR"},
             {"cell/test_repli-1/2", "replication throttle"},
             {"consumer/c1", "test_repli-1: lag 1,204, retention overtakes it in 40 s"},
             {"consumer/c2", "max.poll.interval.ms"},
             {"group/g1", "processed twice: 120, skipped: 3"},
             {"producer/orders", "inject Produce disconnect"}})
      QVERIFY2(rig.canvas.controlTip(id).contains(words), qPrintable(rig.canvas.controlTip(id)));
  }
  void everyReasonHasASentence() {
    for (int i = 1; i <= static_cast<int>(api::WhyNot::nothing_to_do); ++i)
      QVERIFY2(whyNotText(static_cast<api::WhyNot>(i)).endsWith(QLatin1Char('.')), qPrintable(QString::number(i)));
    QVERIFY(whyNotText(api::WhyNot::possible).isEmpty());
  }
  void keyboardReachesAndActivates() {
    Rig rig(fake::article());
    rig.canvas.activateWindow();
    rig.canvas.setFocus();
    QStringList seen;
    for (int i = 0; i < 200 && CanvasProbe::focusedControl(rig.canvas) != QLatin1String("broker/2/power"); ++i) {
      QTest::keyClick(&rig.canvas, Qt::Key_Tab);
      seen << CanvasProbe::focusedControl(rig.canvas);
    }
    QCOMPARE(CanvasProbe::focusedControl(rig.canvas), QStringLiteral("broker/2/power"));
    QVERIFY(seen.contains(QStringLiteral("broker/0/lag")));
    QTest::keyClick(&rig.canvas, Qt::Key_Space);
    QVERIFY(rig.last<cmd::BrokerAction>());
    rig.canvas.focusControl("broker/1/lag");
    QTest::keyClick(&rig.canvas, Qt::Key_Right);
    QCOMPARE(rig.last<cmd::LagBroker>()->lag, millis(50));
    rig.canvas.focusControl("cell/test_repli-0/0");
    QTest::keyClick(&rig.canvas, Qt::Key_Right);
    QCOMPARE(CanvasProbe::focusedControl(rig.canvas), QStringLiteral("cell/test_repli-0/1"));
    QTest::keyClick(&rig.canvas, Qt::Key_Down);
    QCOMPARE(CanvasProbe::focusedControl(rig.canvas), QStringLiteral("cell/test_repli-1/1"));
    QTest::keyClick(&rig.canvas, Qt::Key_Return);
    QCOMPARE(rig.selections.back().broker.v, 1);
  }
  void aDoubleClickOnStartDoesNotStopTheBrokerAgain() {
    Rig rig(fake::article());
    const QPoint button = rig.canvas.controlRect("broker/2/power").center().toPoint();
    QTest::mouseClick(&rig.canvas, Qt::LeftButton, {}, button);
    QMouseEvent second(QEvent::MouseButtonDblClick, button, rig.canvas.mapToGlobal(button), Qt::LeftButton, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&rig.canvas, &second);
    QTest::mouseRelease(&rig.canvas, Qt::LeftButton, {}, button);
    QCOMPARE(rig.commands.size(), 1U);
  }
  void screenReadersSeeTheControls() {
    auto s = fake::broken();
    s->producers[0].real = true;
    Rig rig(s);
    QAccessibleInterface* root = QAccessible::queryAccessibleInterface(&rig.canvas);
    QVERIFY(root);
    QVERIFY(root->childCount() > 30);
    QAccessibleInterface* power = nullptr;
    QAccessibleInterface* acks = nullptr;
    for (int i = 0; i < root->childCount(); ++i) {
      QAccessibleInterface* c = root->child(i);
      QVERIFY(c);
      QVERIFY2(!c->text(QAccessible::Name).isEmpty(), qPrintable(rig.canvas.controlIds().at(i)));
      QCOMPARE(root->indexOfChild(c), i);
      if (c->text(QAccessible::Name) == QLatin1String("Stop broker 1 (controlled shutdown)")) power = c;
      if (c->text(QAccessible::Name) == QLatin1String("acks 0 for producer orders")) acks = c;
    }
    QVERIFY(power && acks);
    QVERIFY(!power->state().disabled);
    QVERIFY(acks->state().disabled);
    QCOMPARE(power->role(), QAccessible::Button);
    power->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
    QCOMPARE(rig.last<cmd::BrokerAction>()->broker->v, 1);
  }
  void screenReadersSeeATable() {
    Rig rig(fake::article());
    QAccessibleTableInterface* table = QAccessible::queryAccessibleInterface(&rig.canvas)->tableInterface();
    QVERIFY(table);
    QCOMPARE(table->rowCount(), 6);
    QCOMPARE(table->columnCount(), 3);
    QCOMPARE(table->rowDescription(1), QStringLiteral("test_repli-1"));
    for (int row = 0; row < 6; ++row)
      for (int column = 0; column < 3; ++column) {
        QAccessibleInterface* cell = table->cellAt(row, column);
        QVERIFY(cell && cell->tableCellInterface());
        QCOMPARE(cell->tableCellInterface()->rowIndex(), row);
        QCOMPARE(cell->tableCellInterface()->columnIndex(), column);
        QVERIFY2(cell->text(QAccessible::Name).startsWith(table->rowDescription(row)), qPrintable(cell->text(QAccessible::Name)));
      }
    // Also those that are out of sight.
    rig.canvas.setZoom(4);
    QVERIFY(rig.canvas.controlRect(QStringLiteral("cell/test_repli-5/2")).isEmpty());
    QVERIFY(table->cellAt(5, 2)->text(QAccessible::Name).startsWith(QLatin1String("test_repli-5, broker 2")));
  }
  void everythingHasATip() {
    Rig rig(fake::everything());
    for (const QString& id : rig.canvas.controlIds()) QVERIFY2(!rig.canvas.controlTip(id).isEmpty(), qPrintable(id));
  }
  void detailIsAskedForWhatIsSeen() {
    ClusterCanvas c;
    std::vector<TopicPartition> wanted;
    connect(&c, &ClusterCanvas::recordsWanted, [&](const api::RecordsWanted& each) { wanted.push_back(each.partition); });
    c.resize(1280, 720);
    c.apply(fake::article());
    QVERIFY(wanted.empty());
    const TopicPartition partition{TopicIndex{0}, PartitionIndex{4}};
    c.showRecords(partition);
    c.showRecords({});
    QCOMPARE(wanted, (std::vector{partition, TopicPartition{}}));
  }
  void scrollBarsShowTheRestAndItsTrouble() {
    Rig rig(fake::big(12, 300));
    rig.canvas.setZoom(3);
    QList<MarkedScrollBar*> seen;
    for (auto* bar : rig.canvas.findChildren<MarkedScrollBar*>())
      if (bar->isVisible()) seen << bar;
    QCOMPARE(seen.size(), 2);  // records have theirs only where they are looked at
    const auto inSight = [&] { return rig.canvas.controlIds().filter("cell/"); };
    for (auto* bar : seen) {
      QVERIFY(!bar->accessibleName().isEmpty());
      const QStringList before = inSight();
      QTest::mouseClick(bar, Qt::LeftButton, {}, bar->rect().bottomRight() - (bar->orientation() == Qt::Horizontal ? QPoint(30, 3) : QPoint(3, 30)));
      QVERIFY(bar->value() > 0);
      QVERIFY(inSight() != before);
      bar->setValue(bar->maximum());
      rig.canvas.apply(fake::big(12, 300));
      QCOMPARE(bar->value(), bar->maximum());
    }
    // By the wheel it goes along.
    auto* rows = seen[seen[0]->orientation() == Qt::Vertical ? 0 : 1];
    rig.canvas.zoomFit();
    rig.canvas.setZoom(3);
    const int value = rows->value();
    QWheelEvent wheel(QPointF(rig.canvas.rect().center()), rig.canvas.mapToGlobal(QPointF(rig.canvas.rect().center())), {}, {0, -240}, {}, {}, Qt::NoScrollPhase, false);
    QApplication::sendEvent(&rig.canvas, &wheel);
    QVERIFY(rows->value() > value);
    const auto s = fake::big(12, 300);
    canvas::ViewState view;
    view.size = {1280, 720};
    view.zoom = 3;
    const auto marks = troubleMarks(*s, canvas::makeLayout(*s, view, canvas::Fonts(rig.canvas.font())));
    QVERIFY(!marks.empty());
    QVERIFY(troubleMarks(*fake::healthy(12, 300), canvas::makeLayout(*fake::healthy(12, 300), view, canvas::Fonts(rig.canvas.font()))).empty());
  }
  void selectDoesNotEcho() {
    Rig rig(fake::article());
    rig.canvas.select(Selection::ofBroker(BrokerId{1}));
    QVERIFY(rig.selections.empty());
    QCOMPARE(rig.canvas.selection(), Selection::ofBroker(BrokerId{1}));
  }
};

HW_WINDOW_SUITE("ui.canvas.clicks", TestClicks)

}  // namespace test_clicks

#include "test_clicks.moc"
