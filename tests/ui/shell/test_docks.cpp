// The docks: console, describe, events, why, ledger, inspector.
#include "core/console/lines/next_words.h"
#include "tests/ui/hand_window.h"

#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSpinBox>
#include <QTableView>
#include <QTextBlock>
#include <QToolButton>

#include "pictures.h"
#include "runs.h"
#include "tests/ui/window_program.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/describe_panel.h"
#include "ui/docks/events_panel.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/inspector/page.h"
#include "ui/docks/table_panel.h"
#include "ui/docks/why_panel.h"
#include "ui/shared/style.h"
#include "ui/widgets/producer_form.h"

namespace test_docks {

using namespace hw;
using namespace hw::ui;

namespace {

ReasonButton* buttonNamed(QWidget* in, const QString& start) {
  for (auto* b : in->findChildren<ReasonButton*>())
    if (b->button()->accessibleName().startsWith(start)) return b;
  return nullptr;
}

/// A message on its way; time is stepped to one.
MessageId inFlight(tests::CoreByHand& core) {
  for (int i = 0; i < 1000; ++i) {
    for (const api::PacketView& p : core.latest()->packets)
      if (!p.delivered) return p.id;
    core.submit(cmd::Step{1});
  }
  return {};
}

}  // namespace

class TestDocks : public QObject {
  Q_OBJECT
 private slots:
  void initTestCase() { applyStyle(*qApp, {}); }

  void consoleHistory() {
    ConsoleEdit edit;
    QSignalSpy entered(&edit, &ConsoleEdit::entered);
    for (const char* line : {"describe", "ledger", "ledger"}) {
      QTest::keyClicks(&edit, line);
      QTest::keyClick(&edit, Qt::Key_Return);
    }
    QCOMPARE(entered.count(), 3);
    QCOMPARE(edit.history(), (QStringList{"describe", "ledger"}));
    QTest::keyClicks(&edit, "half");
    QTest::keyClick(&edit, Qt::Key_Up);
    QCOMPARE(edit.text(), QString("ledger"));
    QTest::keyClick(&edit, Qt::Key_Up);
    QCOMPARE(edit.text(), QString("describe"));
    QTest::keyClick(&edit, Qt::Key_Up);
    QCOMPARE(edit.text(), QString("describe"));
    QTest::keyClick(&edit, Qt::Key_Down);
    QTest::keyClick(&edit, Qt::Key_Down);
    QCOMPARE(edit.text(), QString("half"));  // what was begun is not lost
    edit.clear();
    QTest::keyClick(&edit, Qt::Key_Return);
    QCOMPARE(entered.count(), 3);  // nothing is not a line
  }

  void consoleJoinsPastedLinesAndNeverRunsHalfACommand() {
    ConsoleEdit edit;
    QSignalSpy entered(&edit, &ConsoleEdit::entered);
    edit.insert(QStringLiteral("$ kafka-topics.sh \\\r\n--describe \\\r\n"));
    QTest::keyClick(&edit, Qt::Key_Return);
    QCOMPARE(entered.size(), 0);
    edit.insert(QStringLiteral("--topic t\nbrokers"));
    QTest::keyClick(&edit, Qt::Key_Return);
    QCOMPARE(entered.size(), 1);
    QCOMPARE(entered[0][0].toStringList(), (QStringList{"kafka-topics.sh --describe --topic t", "brokers"}));
    edit.insert(QStringLiteral("set broker 1 ssl.key.password\uff1dhunter2\nswordfish"));
    QTest::keyClick(&edit, Qt::Key_Return);
    QCOMPARE(edit.history().last(), QStringLiteral("set broker 1 ssl.key.password=[hidden]"));
  }

  void consoleCompletion() {
    ConsoleEdit edit;
    edit.setLanguage([](const QString& line) {
      QStringList words;
      for (const std::string& word : scenario::next_words(line.toStdString())) words << QString::fromStdString(word);
      return words;
    });
    edit.setWords({"test_repli", "test_repli-0", "orders"});
    for (const char* word : {"why", "what-if", "listen", "kafka-topics.sh"}) QVERIFY2(edit.candidates("").contains(word), word);
    QTest::keyClicks(&edit, "descr");
    QTest::keyClick(&edit, Qt::Key_Tab);
    QCOMPARE(edit.text(), QString("describe "));
    QTest::keyClicks(&edit, "te");
    QTest::keyClick(&edit, Qt::Key_Tab);
    QCOMPARE(edit.text(), QString("describe test_repli"));
    QSignalSpy choices(&edit, &ConsoleEdit::choices);
    edit.setText("kill ");
    QTest::keyClick(&edit, Qt::Key_Tab);
    QCOMPARE(edit.text(), QString("kill "));
    QCOMPARE(choices.count(), 1);
    QVERIFY(choices[0][0].toStringList().contains("leader"));
    QVERIFY(edit.candidates("producer start p acks").contains("acks="));
    QVERIFY(edit.candidates("producer start p topic=or").contains("topic=orders"));
  }

  void consoleAnswersStandUnderTheirLines() {
    tests::CoreByHand core(test::calm());
    HostBridge bridge(core);
    ConsolePanel console(bridge);
    console.run("produce test_repli-0 count=10");
    console.run("bad");
    bridge.poll();
    QCOMPARE(console.output().split('\n').size(), 3);  // records take time
    core.pass(std::chrono::seconds{1});
    bridge.poll();
    const QStringList lines = console.output().split('\n');
    QCOMPARE(lines.front(), QString("› produce test_repli-0 count=10"));
    QVERIFY2(lines[1].contains("acknowledged 10"), qPrintable(console.output()));
    QCOMPARE(lines[lines.size() - 2], QString("› bad"));
    QVERIFY2(lines.back().contains("unknown command 'bad'"), qPrintable(lines.back()));
    // Errors are told by colour as well.
    auto* view = console.findChild<QPlainTextEdit*>();
    QTextCursor cursor(view->document()->lastBlock());
    cursor.movePosition(QTextCursor::EndOfBlock);
    QCOMPARE(cursor.charFormat().foreground().color(), Theme::instance().color(Tone::trouble));
  }

  void describeSaysUnknownForWhatAReplayLacks() {
    api::PartitionView partition;
    partition.id = {TopicIndex{0}, PartitionIndex{0}};
    partition.leader = partition.preferred = api::kUnknownBroker;
    partition.isr_known = false;
    partition.min_isr = -1;
    api::TopicView topic;
    topic.name = "t";
    topic.replication_factor = -1;
    topic.partitions = {std::make_shared<api::PartitionView>(partition)};
    std::vector<DescriptionLine> lines;
    appendDescription(topic, lines);
    QCOMPARE(lines.at(0).cells, (std::vector<std::string>{"Topic: t", "PartitionCount: 1", "ReplicationFactor: unknown"}));
    QCOMPARE(lines.at(1).cells, (std::vector<std::string>{"", "Partition: 0", "Leader: unknown", "Replicas: unknown", "Isr: unknown"}));
  }

  void describeShowsTheSnapshotAndCopiesTheToolsOutput() {
    tests::CoreByHand core(test::calm());
    HostBridge bridge(core);
    DescribePanel panel(bridge);
    const auto* view = panel.findChild<QPlainTextEdit*>();
    const auto shown = [&] {
      bridge.poll();
      panel.apply(bridge.current());
      panel.refreshNow();
      return view->toPlainText();
    };
    QVERIFY2(shown().endsWith("\tPartition: 5\tLeader: 2\tReplicas: 2,1,0\tIsr: 2,1,0"), qPrintable(shown()));
    QVERIFY(view->extraSelections().isEmpty());
    core.submit_line("stop broker 2");
    core.pass(std::chrono::seconds{5});
    const QString row = QStringLiteral("\tPartition: 5\tLeader: 1\tReplicas: 2,1,0\tIsr: 1,0");
    QVERIFY2(shown().endsWith(row), qPrintable(shown()));
    QCOMPARE(view->extraSelections().size(), 6);
    QVERIFY(core.all<cmd::Describe>().empty());
    for (auto* button : panel.findChildren<QToolButton*>())
      if (button->accessibleName() == "Copy output") button->click();
    bridge.poll();
    QVERIFY(QGuiApplication::clipboard()->text().contains("\tTopic: test_repli" + row + "\tElr: "));
    const auto lines = panel.findChildren<QLineEdit*>();
    QVERIFY(std::any_of(lines.begin(), lines.end(), [](auto* l) { return l->text().endsWith("--describe --topic test_repli"); }));
  }

  void tablesMarkWhatIsSelectedElsewhere() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    Selected selected;
    BrokersPanel brokers;
    PartitionsPanel partitions;
    for (LivePanel* panel : {static_cast<LivePanel*>(&brokers), static_cast<LivePanel*>(&partitions)}) {
      panel->share(selected);
      panel->apply(bridge.current());
      panel->show();
    }
    const auto marked = [](const LivePanel& panel) {
      const auto* table = panel.findChild<QTableView*>();
      return table->selectionModel()->hasSelection() ? table->currentIndex().data(SubjectRole) : QVariant();
    };
    const auto replica = Selection::ofReplica({TopicIndex{0}, PartitionIndex{2}}, BrokerId{1});
    brokers.findChild<QTableView*>()->setFocus();  // what is marked there was not picked there
    selected.choose(replica);
    QCOMPARE(selected.thing(), replica);
    QCOMPARE(marked(brokers), QVariant(1));
    QCOMPARE(marked(partitions), QVariant(partitionKey(replica.partition)));
    selected.choose(Selection::ofBroker(BrokerId{2}));
    QCOMPARE(marked(brokers), QVariant(2));
    QCOMPARE(marked(partitions), QVariant());
    // One that was hidden meanwhile marks it when it is seen again.
    partitions.hide();
    selected.choose(replica);
    partitions.show();
    QCOMPARE(marked(partitions), QVariant(partitionKey(replica.partition)));
    // And what is picked in a table is selected everywhere.
    auto* table = brokers.findChild<QTableView*>();
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(0, 0)).center());
    QCOMPARE(selected.thing(), Selection::ofBroker(BrokerId{0}));
    QCOMPARE(marked(partitions), QVariant());
  }

  void describeFollowsTheSelection() {
    scenario::Session session = test::calm();
    tests::run(session, "topic create other partitions=1 replication=1");
    tests::CoreByHand core(std::move(session), {.paused = true});
    HostBridge bridge(core);
    DescribePanel panel(bridge);
    Selected selected;
    panel.share(selected);
    panel.apply(bridge.current());
    panel.show();
    const auto* view = panel.findChild<QPlainTextEdit*>();
    QVERIFY2(view->toPlainText().startsWith("Topic: test_repli\t"), qPrintable(view->toPlainText()));
    selected.choose(Selection::ofTopic(bridge.current()->topics.back()->index));
    QVERIFY2(view->toPlainText().startsWith("Topic: other\t"), qPrintable(view->toPlainText()));
  }

  void eventsFollowTheNewestUntilOneLooksBack() {
    EventModel model;
    EventsPanel panel(&model);
    panel.resize(600, 200);
    panel.show();
    std::vector<Event> many(200);
    for (std::size_t i = 0; i < many.size(); ++i) {
      many[i].seq = EventSeq{static_cast<std::int64_t>(i + 1)};
      many[i].title = "something"_msg;
    }
    model.append(many);
    auto* bar = panel.table()->verticalScrollBar();
    QTRY_VERIFY(bar->value() == bar->maximum() && bar->maximum() > 0);
    QSignalSpy picked(&panel, &EventsPanel::eventPicked);
    panel.reveal(EventSeq{50});
    QCOMPARE(picked.count(), 0);  // to show one is not to pick it
    QCOMPARE(panel.table()->currentIndex().row(), 49);
    const int at = bar->value();
    for (auto& e : many) e.seq = EventSeq{e.seq.v + 200};
    model.append(many);
    doWhatIsPosted();
    QCOMPARE(bar->value(), at);
    QTest::mouseClick(panel.table()->viewport(), Qt::LeftButton, {}, panel.table()->visualRect(panel.table()->currentIndex()).center());
    QCOMPARE(picked.count(), 1);
    QCOMPARE(picked[0][0].value<EventSeq>().v, 50);
    // The events of a new cluster are followed again.
    model.clear();
    model.append(many);
    QTRY_VERIFY(bar->value() == bar->maximum() && bar->maximum() > 0);
  }

  void whyShowsTheChainAndItsLinksWork() {
    EventModel model;
    model.append(test::troubledEvents());
    WhyPanel why;
    why.show();
    connect(&why, &WhyPanel::stepPicked, &why, [&](Time, EventSeq seq) { why.showChain(model.chain(seq)); });
    why.showChain(model.chain(EventSeq{6}));
    QCOMPARE(why.shown(), 4);
    auto buttons = why.findChild<QScrollArea*>()->findChildren<QPushButton*>();
    QCOMPARE(buttons.size(), 4);
    QTest::mouseClick(buttons[1], Qt::LeftButton);  // the fencing, oldest first; the list is built anew under the click
    QCOMPARE(why.shown(), 2);
    doWhatIsPosted();
  }

  void ledgerShowsLostRunsAndTheirElection() {
    LedgerPanel panel;
    panel.resize(800, 300);
    panel.show();
    panel.apply(test::share(test::articleSnapshot()));
    const auto tables = panel.findChildren<QTableView*>();
    auto* lost = *std::find_if(tables.begin(), tables.end(), [](auto* t) { return t->accessibleName() == "Lost records"; });
    QVERIFY(!lost->isVisible());
    panel.apply(test::share(test::troubledSnapshot()));
    QTRY_VERIFY(lost->isVisible());
    QSignalSpy asked(&panel, &LedgerPanel::eventRequested);
    QTest::mouseClick(lost->viewport(), Qt::LeftButton, {}, lost->visualRect(lost->model()->index(0, 1)).center());
    QCOMPARE(asked.count(), 1);
    QCOMPARE(asked[0][0].value<EventSeq>().v, 4);
  }

  void hiddenPanelsDoNoWork() {
    BrokersPanel panel;
    panel.apply(test::share(test::articleSnapshot()));
    QCOMPARE(panel.model()->rowCount(), 0);
    panel.show();
    QCOMPARE(panel.model()->rowCount(), 3);
  }

  void greyedButtonsSayWhy() {
    tests::CoreByHand core(test::trouble(), {.paused = true});
    const MessageId packet = inFlight(core);
    HostBridge bridge(core);
    InspectorPanel inspector(bridge);
    Selected selected;
    inspector.share(selected);
    inspector.resize(260, 900);
    inspector.show();
    inspector.apply(bridge.current());
    const api::Snapshot& shown = *bridge.current();
    const Offset record = shown.topics[0]->partitions[0]->replicas[0].tail.back().offset;
    const QList<Selection> all{Selection{}, Selection::ofBroker(BrokerId{2}), Selection::ofBroker(BrokerId{0}),
                               Selection::ofTopic(TopicIndex{0}), Selection::ofPartition({TopicIndex{0}, PartitionIndex{2}}),
                               Selection::ofReplica({TopicIndex{0}, PartitionIndex{0}}, BrokerId{0}),
                               Selection::ofRecord({TopicIndex{0}, PartitionIndex{0}}, BrokerId{0}, record),
                               Selection::ofProducer(shown.producers[0].index), Selection::ofConsumer(shown.consumers[0].index), Selection::ofGroup("g1"),
                               Selection::ofLink(node(BrokerId{0}), node(BrokerId{1})), Selection::ofPacket(packet),
                               Selection::ofPacket(MessageId{999999999}), Selection::ofBroker(BrokerId{77})};
    int greyed = 0;
    for (const auto& s : all) {
      selected.choose(s);
      doWhatIsPosted();
      const auto buttons = inspector.page()->findChildren<ReasonButton*>();
      for (int i = 0; i < buttons.size(); ++i) {
        auto* b = buttons[i];
        QVERIFY(!b->button()->accessibleName().isEmpty());
        if (b->button()->isEnabled()) {
          QVERIFY(b->reason().isEmpty());
          continue;
        }
        ++greyed;
        QVERIFY2(!b->reason().isEmpty(), qPrintable(b->button()->text()));
        QCOMPARE(b->button()->accessibleDescription(), b->reason());
        // The reason stands under it, or under the neighbour that is off for the same one.
        const bool next = i + 1 < buttons.size() && buttons[i + 1]->reason() == b->reason();
        const auto labels = b->findChildren<QLabel*>();
        const bool here = std::any_of(labels.begin(), labels.end(), [b](auto* l) { return l->isVisible() && l->text() == b->reason(); });
        if (b->isVisible()) QVERIFY(here || next);
      }
      // Nothing is cut off at the side.
      QVERIFY2(inspector.page()->minimumSizeHint().width() <= inspector.width(), qPrintable(inspector.page()->title()));
    }
    QVERIFY(greyed > 8);
  }

  void aDeadLeaderThatNobodyNoticedIsNoPlainZero() {
    const auto offlineAfter = [](const char* line) {
      scenario::Session session = test::calm();
      tests::run(session, line);
      tests::CoreByHand core(std::move(session), {.paused = true});
      HostBridge bridge(core);
      InspectorPanel inspector(bridge);
      inspector.show();
      inspector.apply(bridge.current());
      return inspector.page()->findChild<KeyValueForm*>()->value(QStringLiteral("offline"));
    };
    QCOMPARE(offlineAfter("advance 1s"), QStringLiteral("0"));
    QCOMPARE(offlineAfter("kill broker 2"), QStringLiteral("0 known"));
  }

  void inspectorKeepsTheHighWatermarkOfAKilledLeader() {
    tests::CoreByHand core(tests::session({"cluster brokers=3", "topic create t assignment=1:0:2", "produce t-0 count=20", "kill broker 1"}),
                           {.paused = true});
    HostBridge bridge(core);
    const api::Snapshot& s = *bridge.current();
    std::unique_ptr<InspectorPage> page(makePage(Selection::ofPartition(s.topics[0]->partitions[0]->id), bridge, nullptr));
    page->refresh(s);
    QCOMPARE(page->findChild<KeyValueForm*>()->value(QStringLiteral("high watermark")), QStringLiteral("20"));
  }

  void inspectorDropsRowsThatNoLongerHold() {
    tests::CoreByHand before(tests::session({"cluster brokers=2", "topic create t assignment=1 retention.ms=9000", "produce t-0 count=20"}), {.paused = true});
    tests::CoreByHand after(tests::session({"cluster brokers=2", "topic create t assignment=1", "kill broker 1", "advance 15s"}), {.paused = true});
    HostBridge bridge(before), later(after);
    const TopicPartition id = bridge.current()->topics[0]->partitions[0]->id;
    for (const auto& [selection, key] : {std::pair{Selection::ofPartition(id), "log end offset"}, std::pair{Selection::ofTopic(id.topic), "retention.ms"}}) {
      std::unique_ptr<InspectorPage> page(makePage(selection, bridge, nullptr));
      page->refresh(*bridge.current());
      QVERIFY(!page->findChild<KeyValueForm*>()->value(key).isEmpty());
      page->refresh(*later.current());
      QCOMPARE(page->findChild<KeyValueForm*>()->value(key), QString());
    }
  }

  void inspectorSendsCommands() {
    tests::CoreByHand core(test::trouble(), {.paused = true});
    HostBridge bridge(core);
    InspectorPanel inspector(bridge);
    Selected selected;
    inspector.share(selected);
    connect(&inspector, &InspectorPanel::commandRequested, &bridge, [&](const Command& c) { bridge.submit(c); });
    inspector.show();
    inspector.apply(bridge.current());
    selected.choose(Selection::ofBroker(BrokerId{2}));
    QTest::mouseClick(buttonNamed(&inspector, "Start")->button(), Qt::LeftButton);
    QCOMPARE(core.all<cmd::BrokerAction>().size(), std::size_t{1});
    QCOMPARE(core.all<cmd::BrokerAction>()[0].verb, cmd::BrokerVerb::start);
    QCOMPARE(core.all<cmd::BrokerAction>()[0].broker, std::optional(BrokerId{2}));

    auto* lag = inspector.page()->findChildren<SpanSlider*>().first();
    lag->slider()->setValue(60);
    QTRY_COMPARE(core.all<cmd::LagBroker>().size(), std::size_t{1});
    QCOMPARE(core.all<cmd::LagBroker>()[0].lag, lag->span());
    QVERIFY(lag->span() > millis(100));

    const MessageId packet = inFlight(core);
    bridge.poll();
    inspector.apply(bridge.current());
    selected.choose(Selection::ofPacket(packet));
    QCOMPARE(core.all<cmd::Packet>().size(), std::size_t{1});
    bridge.poll();
    QVERIFY(inspector.page()->findChild<QPlainTextEdit*>()->toPlainText().startsWith("packet "));
    QTest::mouseClick(buttonNamed(&inspector, "Drop")->button(), Qt::LeftButton);
    QCOMPARE(core.all<cmd::DropPacket>().size(), std::size_t{1});

    selected.choose(Selection::ofLink(node(BrokerId{0}), node(BrokerId{1})));
    QTest::mouseClick(buttonNamed(&inspector, "Cut broker 1")->button(), Qt::LeftButton);
    const auto cuts = core.all<cmd::LinkCut>();
    QCOMPARE(cuts.size(), std::size_t{1});
    QCOMPARE(cuts[0].from, node(BrokerId{1}));
  }

  void inspectorSetsDiskSizeAndConsumerSpeed() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    api::Snapshot s = test::articleSnapshot();
    auto broker = std::make_shared<api::BrokerView>(*s.brokers[0]);
    broker->disk_size = ByteCount{2 << 20};
    broker->log_dirs = {{.path = "/data/a", .capacity_bytes = 2 << 20, .replicas = 6, .offline = true, .full = true}};
    s.brokers[0] = broker;
    s.consumers[0].poll_loop = api::PollLoopView{.work = millis(50)};
    std::vector<Command> sent;
    const auto open = [&](const Selection& thing) {
      std::unique_ptr<InspectorPage> page(makePage(thing, bridge, nullptr));
      connect(page.get(), &InspectorPage::commandRequested, this, [&sent](const Command& command) { sent.push_back(command); });
      page->refresh(s);
      return page;
    };
    auto page = open(Selection::ofBroker(broker->id));
    const auto forms = page->findChildren<KeyValueForm*>();
    QVERIFY(std::any_of(forms.begin(), forms.end(), [](auto* form) { return form->value("/data/a").contains("disk full"); }));
    const ReasonButton* size = buttonNamed(page.get(), "Disk size: 2 MB");
    QVERIFY(size);
    size->button()->menu()->actions().at(1)->trigger();
    QCOMPARE(get<cmd::DiskSize>(sent.at(0)).size, cmd::DiskSize::fault.choices[0]);

    page = open(Selection::ofConsumer(s.consumers[0].index));
    QSlider* speed = page->findChild<SpanSlider*>()->slider();
    QCOMPARE(speed->value(), SpanSlider::toTick(millis(50), secs(10)));
    speed->setValue(speed->maximum());
    QTRY_COMPARE(sent.size(), std::size_t{2});
    QCOMPARE(get<cmd::ConsumerSet>(sent[1]).settings, (cmd::Settings{{"work.ms", "10000"}}));
    QVERIFY(open(Selection::ofConsumer(s.consumers[1].index))->findChild<SpanSlider*>()->isHidden());
  }

  void ledgerShowsWhatGroupsProcessed() {
    LedgerPanel panel;
    panel.show();
    api::Snapshot s = test::articleSnapshot();
    panel.apply(test::share(s));
    const auto tables = panel.findChildren<QTableView*>();
    auto* table = *std::find_if(tables.begin(), tables.end(), [](auto* t) { return t->accessibleName().startsWith("Consumer"); });
    QVERIFY(!table->isVisible());
    s.groups[0].processing = api::ProcessingView{.processed_once = 90, .processed_twice = 7, .skipped = 2};
    panel.apply(test::share(s));
    QTRY_VERIFY(table->isVisible());
    QStringList row;
    for (int column = 0; column < table->model()->columnCount(); ++column) row << table->model()->index(0, column).data().toString();
    QCOMPARE(row, (QStringList{"g1", "90", "7", "2"}));
  }

  void producerFormSendsOnlyWhatWasChanged() {
    ProducerForm form;
    const auto s = test::articleSnapshot();
    form.display(s.producers[0]);
    QVERIFY(form.changes().empty());
    auto boxes = form.findChildren<QComboBox*>();
    auto* acks = *std::find_if(boxes.begin(), boxes.end(), [](auto* b) { return b->accessibleName() == "acks"; });
    acks->setCurrentText("all");
    QCOMPARE(form.changes(), (cmd::Settings{{"acks", "all"}}));
    form.display(s.producers[0]);  // a live snapshot does not undo what is being typed
    QCOMPARE(acks->currentText(), QString("all"));
    form.accept();
    QVERIFY(form.changes().empty());
  }

  void spansAreReadable() {
    QCOMPARE(SpanSlider::fromTick(0, secs(60)).us, 0);
    QCOMPARE(SpanSlider::fromTick(100, secs(60)), secs(60));
    QCOMPARE(SpanSlider::toTick({}, secs(60)), 0);
    for (int tick = 0; tick <= 100; tick += 5) {
      const auto span = SpanSlider::fromTick(tick, secs(60));
      QVERIFY(std::abs(SpanSlider::toTick(span, secs(60)) - tick) <= 4 || tick < 10);
    }
  }
};

HW_WINDOW_SUITE("shell.docks", TestDocks)

}  // namespace test_docks

#include "test_docks.moc"
