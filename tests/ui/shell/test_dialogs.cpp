// The dialogs: the commands they build, errors of the answer inside the dialog, previews.
#include "core_by_hand.h"

#include <QClipboard>
#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPointer>
#include <QSpinBox>
#include <QTreeWidget>
#include <QtTest/QtTest>
#include <QRadioButton>

#include "runs.h"
#include "tests/ui/window_program.h"
#include "ui/dialogs/dialogs.h"
#include "ui/dialogs/import_dialog.h"
#include "ui/dialogs/import_plan.h"
#include "ui/shared/style.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/settings_edit.h"

namespace test_dialogs {

using namespace hw;
using namespace hw::ui;

namespace {

template <class W>
W* named(QWidget* in, const QString& name) {
  for (auto* w : in->findChildren<W*>())
    if (w->accessibleName() == name) return w;
  return nullptr;
}

}  // namespace

class TestDialogs : public QObject {
  Q_OBJECT
 private slots:
  void initTestCase() { applyStyle(*qApp, {}); }

  void createTopicShowsKafkasWordsAndStaysOpen() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    CreateTopicDialog dialog(bridge, nullptr);
    dialog.show();
    dialog.nameEdit()->setText("dup");
    dialog.replicationSpin()->setValue(4);
    dialog.send();
    const auto sent = core.all<cmd::TopicCreate>();
    QCOMPARE(sent.size(), std::size_t{1});
    QCOMPARE(sent[0].name, std::string("dup"));
    QCOMPARE(sent[0].replication, std::optional<std::int64_t>(4));
    bridge.poll();
    QVERIFY(dialog.isVisible());
    QCOMPARE(dialog.error().section('\n', 0, 0),
             "Each replica needs its own broker, so the replication factor (4) cannot exceed the number of brokers (3).");
    QVERIFY(dialog.error().section('\n', 1).contains("Unable to replicate"));
    dialog.replicationSpin()->setValue(3);
    QVERIFY(dialog.error().isEmpty());
    dialog.send();
    bridge.poll();
    QCOMPARE(bridge.current()->topics.back()->name, std::string("dup"));
    QVERIFY(!dialog.isVisible());
    QCOMPARE(dialog.result(), static_cast<int>(QDialog::Accepted));
  }

  void createTopicSaysWhetherAStoppedBrokerCounts() {
    for (const bool is_kraft : {true, false}) {
      tests::CoreByHand core(
          tests::session({is_kraft ? "cluster brokers=3" : "cluster brokers=3 preset=2.8", "stop broker 2", "advance 30s"}),
          {.paused = true});
      HostBridge bridge(core);
      CreateTopicDialog dialog(bridge, nullptr);
      dialog.show();
      const QLabel* note = named<QLabel>(&dialog, "Brokers that are down");
      QCOMPARE(note->isVisible(), is_kraft);
      dialog.replicationSpin()->setValue(is_kraft ? 4 : 3);
      QVERIFY(!note->isVisible());
      dialog.send();
      bridge.poll();
      QVERIFY2(dialog.error().contains(is_kraft ? "(3, including those that are down)" : "running brokers (2)"),
               qPrintable(dialog.error()));
    }
  }

  void aLayoutKeepsTheChosenNumberOfBrokers() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    NewClusterDialog dialog(bridge, nullptr);
    const auto racks = [&dialog] { return get<cmd::CreateCluster>(dialog.commands().front()).racks; };
    named<QSpinBox>(&dialog, "Brokers")->setValue(6);
    named<QRadioButton>(&dialog, "Three zones")->click();
    QVERIFY(racks() == (std::vector<std::string>{"zone-a", "zone-a", "zone-b", "zone-b", "zone-c", "zone-c"}));
    QCOMPARE(named<QSpinBox>(&dialog, "Zones")->value(), 3);
    named<QSpinBox>(&dialog, "Zones")->setValue(2);
    named<QSpinBox>(&dialog, "Brokers")->setValue(3);
    QVERIFY(racks() == (std::vector<std::string>{"zone-a", "zone-a", "zone-b"}));
  }

  void newClusterAsksSixThingsAndRejectsTooManyReplicas() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    NewClusterDialog dialog(bridge, nullptr);
    dialog.show();
    QStringList asked;
    for (const QWidget* field : dialog.findChildren<QWidget*>())
      if (field->isVisible() && (field->inherits("QSpinBox") || field->inherits("QComboBox") || field->inherits("QCheckBox")))
        asked << field->accessibleName();
    QCOMPARE(asked, (QStringList{"Brokers", "Zones", "Partitions", "Replication factor", "Records per second", "Kafka version",
                                 "More options"}));
    auto* replication = named<QSpinBox>(&dialog, "Replication factor");
    named<QSpinBox>(&dialog, "Brokers")->stepDown();
    named<QSpinBox>(&dialog, "Partitions")->setValue(3);
    QCOMPARE(replication->value(), 2);
    QVERIFY(!named<QLabel>(&dialog, "Equivalent command")->isVisible());
    replication->stepUp();
    dialog.send();
    QCOMPARE(dialog.error().section('\n', 0, 0),
             "Each replica needs its own broker, so the replication factor (3) cannot exceed the number of brokers (2).");
    QVERIFY(dialog.error().section('\n', 1).contains("only 2 broker(s) are registered"));
    QVERIFY2(dialog.height() >= dialog.heightForWidth(dialog.width()), "the error does not squeeze the fields");
    QVERIFY2(core.asked.empty(), "the user's cluster stays");
    replication->stepDown();
    dialog.send();
    for (int i = 0; i < 4; ++i) bridge.poll();
    QCOMPARE(bridge.current()->brokers.size(), std::size_t{2});
    QCOMPARE(bridge.current()->topics.front()->partitions.size(), std::size_t{3});
    QCOMPARE(bridge.current()->topics.front()->replication_factor, 2);
  }

  void settingsAreFoundByNameAndExplained() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    NewClusterDialog dialog(bridge, nullptr);
    auto* edit = dialog.findChild<SettingsEdit*>();
    QVERIFY(edit);
    edit->findChild<QLineEdit*>()->completer()->setCompletionPrefix(QStringLiteral("LAG.TIME"));
    QCOMPARE(edit->findChild<QLineEdit*>()->completer()->completionCount(), 1);
    edit->add(QStringLiteral("replica.lag.time.max.ms"));
    QCOMPARE(edit->lines()->toPlainText(), QStringLiteral("replica.lag.time.max.ms=30000"));
    QVERIFY(!edit->findChild<QLabel*>()->text().isEmpty());
    edit->lines()->insertPlainText(QStringLiteral("5000"));  // its value is selected, to be typed over
    edit->add(QStringLiteral("replica.lag.time.max.ms"));    // goes there, and adds none
    const auto commands = dialog.commands();
    QCOMPARE(get_if<cmd::CreateCluster>(&commands[0])->settings, (cmd::Settings{{"replica.lag.time.max.ms", "5000"}}));
    const auto* producer = get_if<cmd::ProducerStart>(&commands[2]);
    QCOMPARE(producer->settings.at("key"), std::string("sequence"));
  }

  void whatIsCopiedIsWhatItWas() {
    KeyValueForm form;
    form.set(QStringLiteral("setting"), QStringLiteral("min.insync.replicas"));
    form.show();
    for (auto* label : form.findChildren<QLabel*>()) {
      if (label->accessibleName() != QLatin1String("setting")) continue;
      label->setSelection(0, static_cast<int>(label->text().size()));
      QTest::keyClick(label, Qt::Key_C, Qt::ControlModifier);
    }
    QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("min.insync.replicas"));
  }

  void createTopicByAssignment() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    CreateTopicDialog dialog(bridge, nullptr);
    auto* assignment = named<QLineEdit>(&dialog, "Assignment");
    assignment->setText("1:2:0,2:0:1");
    const auto c = get<cmd::TopicCreate>(dialog.commands()[0]);
    QCOMPARE(c.assignment.size(), std::size_t{2});
    QCOMPARE(c.assignment[1][0], BrokerId{2});
    QVERIFY(!c.partitions && !c.replication);
    assignment->setText("1:x");
    dialog.show();
    dialog.send();
    QVERIFY(dialog.error().contains("1:x"));
    QCOMPARE(core.asked.size(), std::size_t{0});
  }

  void whatIsPastedBecomesACluster() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    auto* dialog = new ImportDialog(bridge, nullptr);
    const QPointer<ImportDialog> there(dialog);
    auto* open = dialog->findChild<QDialogButtonBox*>()->buttons().back();
    for (QAbstractButton* b : dialog->findChild<QDialogButtonBox*>()->buttons())
      if (dialog->findChild<QDialogButtonBox*>()->buttonRole(b) == QDialogButtonBox::AcceptRole) open = b;
    auto* remarks = named<QTreeWidget>(dialog, "Findings");
    auto* choice = dialog->findChild<QComboBox*>();
    const auto look = [&](const char* text) {
      dialog->findChild<QPlainTextEdit*>()->setPlainText(QString::fromLatin1(text));
      dialog->look();
      bridge.poll();
    };
    dialog->show();
    look("nothing about a cluster");
    QVERIFY(!open->isEnabled());
    QCOMPARE(remarks->topLevelItemCount(), 2);
    QVERIFY(remarks->topLevelItem(0)->text(1).startsWith(QLatin1String("the format is not recognized")));
    QCOMPARE(remarks->topLevelItem(1)->text(1), QStringLiteral("nothing about a cluster"));
    look("Topic: t Partition: 0 Leader: 7 Replicas: 7,8 Isr: 7,8\nTopic: t Partition: 0 Leader: 8 Replicas: 7,8 Isr: 8\n");
    QVERIFY(choice->isVisible() && !open->isEnabled());  // nothing is guessed
    choice->setCurrentIndex(2);
    dialog->look();
    bridge.poll();
    QVERIFY(open->isEnabled());
    bool asked = false;
    dialog->setGate([&](std::function<void()> go) { asked = true, go(); });
    open->click();
    bridge.poll();
    QVERIFY(asked);
    QCOMPARE(bridge.current()->brokers.size(), std::size_t{2});
    QCOMPARE(bridge.current()->topics.front()->partitions.front()->leader, BrokerId{8});
    QTRY_VERIFY(!there);
  }

  void anImportShowsExistingDamageAndItsAssumptions() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    const auto dialog = std::make_unique<ImportDialog>(bridge, nullptr);
    dialog->findChild<QPlainTextEdit*>()->setPlainText(QStringLiteral("Topic: t Partition: 3 Leader: 1 Replicas: 1,2 Isr: 1\n"));
    dialog->look();
    bridge.poll();
    const auto* remarks = named<QTreeWidget>(dialog.get(), "Findings");
    for (const char* words : {"under-replicated: t-3", "rest of the cluster is unknown", "assuming preset", "min.insync.replicas"})
      QVERIFY2(!remarks->findItems(QLatin1String(words), Qt::MatchContains, 1).isEmpty(), words);
  }

  void aReassignmentIsPlannedBeforeTheClusterIsOpened() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    auto* dialog = new ImportDialog(bridge, nullptr);
    const QPointer<ImportDialog> there(dialog);
    dialog->show();
    dialog->findChild<QPlainTextEdit*>()->setPlainText(
        QStringLiteral("Topic: t PartitionCount: 3 Configs:\nTopic: t Partition: 0 Leader: 3 Replicas: 3,1 Isr: 3,1\n"
                       "Topic: t Partition: 1 Leader: 1 Replicas: 1,3 Isr: 1,3\n"
                       "Topic: t Partition: 2 Leader: 2 Replicas: 2 Isr: 2\n"));
    const auto look = [&] {
      dialog->look();
      bridge.poll();
    };
    look();
    const auto button = [&](const char* text) {
      for (auto* b : dialog->findChildren<QPushButton*>())
        if (b->text().remove(QLatin1Char('&')) == QLatin1String(text)) return b;
      return static_cast<QPushButton*>(nullptr);
    };
    QVERIFY(!button("Simulate")->isEnabled());
    dialog->findChild<QTabWidget*>()->setCurrentIndex(1);
    auto* drain = dialog->findChild<ImportPlan*>()->findChild<QLineEdit*>();
    drain->setText(QStringLiteral("3"));
    look();
    auto* brokers = named<QTreeWidget>(dialog, "Brokers before and after");
    QCOMPARE(brokers->topLevelItemCount(), 3);
    QCOMPARE(brokers->topLevelItem(2)->text(3), QStringLiteral("2 \u2192 0"));
    button("Copy JSON")->click();
    const QString json = QGuiApplication::clipboard()->text();
    QVERIFY2(json.startsWith(QLatin1String("{\"version\":1")) && json.contains(QLatin1String("\"replicas\":[2,1]")), qPrintable(json));
    button("Copy commands")->click();
    QVERIFY(QGuiApplication::clipboard()->text().contains(QLatin1String("kafka-reassign-partitions.sh")));
    named<QSpinBox>(dialog, "Throttle")->setValue(20);
    look();
    button("Copy commands")->click();
    QVERIFY(QGuiApplication::clipboard()->text().contains(QLatin1String(" --execute --throttle 20000000\n")));
    drain->setText(QStringLiteral("9"));  // there is none
    look();
    QVERIFY(!button("Simulate")->isEnabled());
    drain->setText(QStringLiteral("3"));
    look();
    button("Simulate")->click();
    bridge.poll();
    QCOMPARE(bridge.current()->topics.front()->partitions.front()->adding, std::vector<BrokerId>{BrokerId{2}});
    QTRY_VERIFY(!there);
  }

  void aRemarkLeadsToItsPlace() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    auto* dialog = new ImportDialog(bridge, nullptr);
    const QPointer<ImportDialog> there(dialog);
    dialog->show();
    dialog->findChild<QPlainTextEdit*>()->setPlainText(QStringLiteral("some words\nTopic: t\tPartitionCount: 2\tReplicationFactor: 1\tConfigs: \n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"));
    dialog->look();
    bridge.poll();
    api::Imported::Place place;
    std::uint64_t cluster = 0;
    connect(dialog, &ImportDialog::placeWanted, this, [&](const api::Imported::Place& p, std::uint64_t c) { place = p, cluster = c; });
    auto* remarks = named<QTreeWidget>(dialog, "Findings");
    const auto activate = [&](const char* words) {
      for (int i = 0; i < remarks->topLevelItemCount(); ++i)
        if (remarks->topLevelItem(i)->text(1).contains(QLatin1String(words))) emit remarks->itemActivated(remarks->topLevelItem(i), 1);
      bridge.poll();
    };
    activate("some words");
    QVERIFY(there && cluster == 0);  // it speaks of nothing in the cluster
    activate("1 of 2 partitions");
    QCOMPARE(place.topic, std::string("t"));
    QCOMPARE(cluster, bridge.current()->cluster);
    QTRY_VERIFY(!there);
  }

  void newClusterIsBuiltStepByStep() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    NewClusterDialog dialog(bridge, nullptr);
    named<QSpinBox>(&dialog, "First broker id")->setValue(1);
    named<QSpinBox>(&dialog, "Brokers in rack 1")->setValue(1);
    for (int i = 0; i < 2; ++i) named<QPushButton>(&dialog, "Add a rack")->click();
    named<QLineEdit>(&dialog, "Name of rack 3")->setText("a");
    dialog.show();
    dialog.send();
    QVERIFY(dialog.error().contains("Two racks have the name a"));
    named<QLineEdit>(&dialog, "Name of rack 3")->setText("c");
    named<QPlainTextEdit>(&dialog, "Settings")->setPlainText("broken");
    dialog.send();
    QVERIFY(dialog.error().contains("line 1"));
    QCOMPARE(core.asked.size(), std::size_t{0});
    named<QPlainTextEdit>(&dialog, "Settings")->setPlainText("broker.session.timeout.ms=3000\n# note\n");
    dialog.send();
    const auto create = core.all<cmd::CreateCluster>();
    QCOMPARE(create.size(), std::size_t{1});
    QCOMPARE(create[0].ids[2], BrokerId{3});
    QCOMPARE(create[0].racks[1], std::string("b"));
    QCOMPARE(create[0].settings.at("broker.session.timeout.ms"), std::string("3000"));
    QCOMPARE(core.all<cmd::TopicCreate>().size(), std::size_t{0});  // only after the cluster is there
    for (int i = 0; i < 4; ++i) bridge.poll();
    QCOMPARE(bridge.current()->brokers.back()->id, BrokerId{3});
    QCOMPARE(core.all<cmd::TopicCreate>().size(), std::size_t{1});
    QCOMPARE(core.all<cmd::ProducerStart>().size(), std::size_t{1});
    QCOMPARE(bridge.current()->consumers.size(), std::size_t{1});
    QVERIFY(!dialog.isVisible());
  }

  void clientsGetFreeNames() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    StartConsumerDialog consumer(bridge, nullptr);
    const auto c = get<cmd::ConsumerStart>(consumer.commands()[0]);
    QCOMPARE(c.name, std::string("c3"));  // c1 and c2 are there
    QCOMPARE(c.group, std::string("g1"));
    QCOMPARE(c.topics.at(0), std::string("test_repli"));
    named<QComboBox>(&consumer, "Protocol")->setCurrentIndex(1);
    named<QCheckBox>(&consumer, "Static member")->setChecked(true);
    QCOMPARE(get<cmd::ConsumerStart>(consumer.commands()[0]).settings, (cmd::Settings{{"group.protocol", "consumer"}, {"group.instance.id", "c3"}}));
    StartProducerDialog producer(bridge, nullptr);
    named<QComboBox>(&producer, "acks")->setCurrentText("1");
    const auto p = get<cmd::ProducerStart>(producer.commands()[0]);
    QCOMPARE(p.name, std::string("p1"));
    QCOMPARE(p.settings.at("acks"), std::string("1"));
    QVERIFY(p.settings.contains("rate"));
    QVERIFY(!p.settings.contains("linger.ms"));
  }

  void reassignmentIsPreviewed() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    ReassignDialog dialog({TopicIndex{0}, PartitionIndex{0}}, bridge, nullptr);  // 0,1,2
    QVERIFY(dialog.previewText().contains("Nothing would change"));
    auto* replicas = named<QLineEdit>(&dialog, "Replicas");
    replicas->setText("2,0,1");
    QVERIFY(dialog.previewText().contains("broker 2 becomes the preferred leader"));
    replicas->setText("0,3");
    QVERIFY(dialog.previewText().contains("Adding replicas: broker 3"));
    QVERIFY(dialog.previewText().contains("brokers 1, 2"));
    QVERIFY(dialog.previewText().contains("from 3 to 2"));
    const auto r = get<cmd::Reassign>(dialog.commands()[0]);
    QCOMPARE(r.partition, (cmd::PartitionName{"test_repli", 0}));
    QCOMPARE(r.replicas.size(), std::size_t{2});
    replicas->setText("");
    dialog.show();
    dialog.send();
    QVERIFY(!dialog.error().isEmpty());
    QCOMPARE(core.asked.size(), std::size_t{0});
  }

  void settingsText() {
    cmd::Settings out;
    QVERIFY(parseSettings("a=1\n\n# x\n b = c=d ", &out).isEmpty());
    QCOMPARE(out, (cmd::Settings{{"a", "1"}, {"b", "c=d"}}));
    QVERIFY(parseSettings("a=1\nb", &out).contains("line 2"));
    std::vector<BrokerId> ids;
    QVERIFY(!parseIds("1,-2", &ids));
  }
};

HW_WINDOW_SUITE("shell.dialogs", TestDialogs)

}  // namespace test_dialogs

#include "test_dialogs.moc"
