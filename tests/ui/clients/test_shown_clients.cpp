// The canvas shows one producer and one group at a time. These tests check which ones, and what remains visible of the others.
#include "tests/ui/hand_window.h"

#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/language/language.h"

namespace test_shown_clients {

using namespace hw;
using namespace hw::ui;

class TestShownClients : public QObject, private HandWindow {
  Q_OBJECT

  ClusterCanvas& canvas() { return window_->canvas(); }
  const canvas::Scene& scene() { return CanvasProbe::scene(canvas()); }
  QString shownProducer() { return QString::fromStdString(scene().producer->name); }
  QString shownGroup() { return QString::fromStdString(scene().group.value()); }

  void play(const QString& lines) {
    for (const QString& line : lines.split(';')) run(line.toStdString());
  }

  void click(const QString& id) {
    const QRectF rect = canvas().controlRect(id);
    QVERIFY2(!rect.isEmpty(), qPrintable(id));
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, rect.center().toPoint());
    settle();
  }

  QString wordsIn(const QRectF& rect) {
    QStringList words;
    for (const canvas::Shape& shape : scene().picture.shapes)
      if (shape.kind == canvas::Shape::Kind::text && shape.opacity > 0 && rect.contains(shape.rect.center())) words << shape.text;
    return words.join(' ');
  }
  QString wordsOf(const QString& id) { return wordsIn(canvas().controlRect(id)); }

  QString fillOfTab(const QString& id) {
    const QRectF rect = canvas().controlRect(id);
    for (const canvas::Shape& shape : scene().picture.shapes) {
      if (shape.kind != canvas::Shape::Kind::box || !canvas::grown(rect, 1).contains(shape.rect)) continue;
      return shape.fill == Tone::loss_fill ? "lost" : shape.fill == Tone::waiting_fill ? "waiting" : "calm";
    }
    return "no tab";
  }

  /// Each row that a member owns has a card with its name beside it.
  void expectOwnersBesideTheirRows() {
    for (const api::ConsumerView& member : shown().consumers) {
      for (const api::AssignedPartition& owned : member.assigned) {
        const double y = canvas().controlRect("partition/" + QString::fromStdString(owned.name)).center().y();
        const canvas::Control* card = scene().at({scene().layout.consumers.left() + 4, y});
        QVERIFY2(card != nullptr && card->target == Selection::ofConsumer(member.index), owned.name.c_str());
        QVERIFY2(wordsIn(card->rect).contains(QString::fromStdString(member.name)), qPrintable(wordsIn(card->rect)));
      }
    }
  }

  QList<int> brokersMarkedAsCoordinator() {
    QList<int> brokers;
    for (const auto& broker : shown().brokers)
      if (wordsOf(QStringLiteral("broker/%1").arg(broker->id.v)).contains("Coordinator")) brokers << broker->id.v;
    return brokers;
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    applyStyle(*qApp, {});
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true}, {1366, 768});
    run("advance 10s");
  }
  void cleanup() {
    if (const QString folder = qEnvironmentVariable("HIGHWATER_PICTURES"); !folder.isEmpty())
      window_->grab().save(folder + '/' + QTest::currentTestFunction() + ".png");
    closeAll();
  }

  void aConsumerIsStoppedStartedAndKilledByMouse() {
    const auto consumer = [this]() -> const api::ConsumerView& { return shown().consumers.front(); };
    QCOMPARE(wordsOf("consumer/c1/power"), "Stop");
    click("consumer/c1/power");
    run("advance 1s");
    QVERIFY(!consumer().running && !consumer().lingering);
    QCOMPARE(wordsOf("consumer/c1"), "Start c1 Stopped");
    click("consumer/c1/power");
    run("advance 10s");
    QCOMPARE(shown().consumers.size(), 1U);
    QCOMPARE(consumer().assigned.size(), 6U);
    click("consumer/c1/kill");
    run("advance 1s");
    QVERIFY(!consumer().running && consumer().lingering && consumer().lingering->killed);
    QVERIFY2(wordsOf("consumer/c1").startsWith("Start c1 Killed"), qPrintable(wordsOf("consumer/c1")));
    click("consumer/c1/power");
    run("advance 60s");
    QVERIFY(consumer().running);
    QCOMPARE(consumer().assigned.size(), 6U);
  }

  void idleAndStoppedMembersAreVisible() {
    for (int member = 2; member <= 9; ++member) run("consumer start c" + std::to_string(member) + " group=g1 topic=test_repli");
    play("advance 20s;consumer stop c3;advance 20s");
    expectOwnersBesideTheirRows();
    int idle = 0;
    QRegion cards;
    for (const api::ConsumerView& member : shown().consumers) {
      const QString id = "consumer/" + QString::fromStdString(member.name);
      const QRect card = canvas().controlRect(id).toRect();
      QVERIFY2(!card.isEmpty() && canvas().rect().contains(card) && !cards.intersects(card), qPrintable(id));
      QVERIFY2(!canvas().controlRect(id + "/power").isEmpty(), qPrintable(id));
      cards += card;
      if (!member.assigned.empty()) continue;
      idle += member.running ? 1 : 0;
      QVERIFY2(wordsOf(id).contains(member.running ? "no partition" : "Stopped"), qPrintable(wordsOf(id)));
    }
    QCOMPARE(idle, 2);
  }

  void membersWithoutRoomAreCounted() {
    for (int member = 2; member <= 14; ++member) run("consumer start c" + std::to_string(member) + " group=g1 topic=test_repli");
    run("advance 20s");
    const auto cards = canvas().controlIds().filter(QRegularExpression("^consumer/c\\d+$")).size();
    QVERIFY2(wordsOf("group/g1").contains(QStringLiteral("%1 more consumer").arg(14 - cards)), qPrintable(wordsOf("group/g1")));
  }

  void aMemberIsBesideRowsThatAreNotNeighbours() {
    play(
        "cluster brokers=3;topic create t partitions=6 replication=3;"
        "consumer start alice group=g topic=t partition.assignment.strategy=roundrobin;"
        "consumer start bob group=g topic=t partition.assignment.strategy=roundrobin;advance 20s");
    const std::vector<api::AssignedPartition>& owned = shown().consumers.front().assigned;
    QCOMPARE(owned.size(), 3U);
    QCOMPARE(owned[1].partition.partition.v - owned[0].partition.partition.v, 2);
    expectOwnersBesideTheirRows();
    QCOMPARE(canvas().controlIds().filter(QRegularExpression("^consumer/.*/kill$")).size(), 2);
  }

  void aSecondProducerAndASecondGroupAreOneClickAway() {
    play("producer start fast topic=test_repli acks=1;consumer start d group=audit topic=test_repli;advance 10s");
    for (const auto& [producer, group, member] : {std::tuple("fast", "audit", "d"), std::tuple("orders", "g1", "c1")}) {
      QCOMPARE(wordsOf(QString("producer/") + producer), producer);
      QCOMPARE(wordsOf(QString("group/") + group), group);
      QVERIFY(canvas().controlRect(QString("consumer/") + member).isEmpty());
      click(QString("producer/") + producer);
      click(QString("group/") + group);
      QCOMPARE(shownProducer(), producer);
      QCOMPARE(shownGroup(), group);
      QVERIFY(!canvas().controlRect(QString("consumer/") + member).isEmpty());
    }
  }

  void harmToAHiddenProducerOrGroupIsOnItsTab() {
    play("producer start fast topic=test_repli acks=1 key=sequence;consumer start d group=audit topic=test_repli;advance 10s");
    const auto tabs = [this] { return fillOfTab("producer/fast") + ", " + fillOfTab("group/audit"); };
    QCOMPARE(tabs(), "calm, calm");
    play("lag broker 0 5s;lag broker 2 5s;advance 3s");
    QCOMPARE(tabs(), "waiting, waiting");
    play("kill broker 1;lag broker 0 0s;lag broker 2 0s;advance 60s");
    QCOMPARE(tabs(), "lost, lost");
    QCOMPARE(shownProducer() + ", " + shownGroup(), "orders, g1");
  }

  void recordsThatAHiddenGroupProcessedTwiceAreOnItsTab() {
    play("consumer start d group=audit topic=test_repli;advance 13s;consumer kill d;advance 1s");
    QCOMPARE(fillOfTab("group/audit"), "lost");
    play("consumer start d group=audit topic=test_repli;advance 70s");
    QCOMPARE(fillOfTab("group/audit"), "waiting");
    click("group/audit");
    QVERIFY2(wordsOf("group/audit").contains("processed twice"), qPrintable(wordsOf("group/audit")));
  }

  void aRealClientThatConnectsIsTheOneShown() {
    click("consumer/c1");
    QVERIFY(canvas().activate("producer/orders"));
    const auto before = std::make_shared<api::Snapshot>(shown());
    play("producer start app topic=test_repli;consumer start d group=billing topic=test_repli;advance 10s");
    QCOMPARE(shownProducer() + ", " + shownGroup(), "orders, g1");
    // This core has no ports. The end-to-end test connects a real producer.
    const auto after = std::make_shared<api::Snapshot>(shown());
    after->producers.back().real = after->consumers.back().real = true;
    canvas().apply(before);
    canvas().apply(after);
    QCOMPARE(shownProducer() + ", " + shownGroup(), "app, billing");
    QCOMPARE(canvas().controlIds().filter(QRegularExpression("^(producer/app|consumer/d)/(send|power|kill)")), QStringList());
    // The producer that it replaced is still selected.
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, canvas().controlRect("producer/orders").center().toPoint());
    canvas().apply(std::make_shared<api::Snapshot>(*after));
    QCOMPARE(shownProducer(), "orders");
  }

  void theCoordinatorIsMarkedOnlyWhileItMatters() {
    const QList<int> coordinator{shown().groups.front().coordinator.v};
    QCOMPARE(brokersMarkedAsCoordinator(), QList<int>());
    play("consumer start c2 group=g1 topic=test_repli;advance 300ms");
    QCOMPARE(brokersMarkedAsCoordinator(), coordinator);
    run("advance 20s");
    QCOMPARE(brokersMarkedAsCoordinator(), QList<int>());
    play("consumer kill c2;advance 20s");
    QCOMPARE(brokersMarkedAsCoordinator(), coordinator);
    run("advance 40s");
    QCOMPARE(brokersMarkedAsCoordinator(), QList<int>());
  }

  void compareStaysOnANarrowCard() {
    window_->resize(900, 700);
    settle();
    QCOMPARE(wordsOf("reruns"), "Compare");
    QVERIFY2(wordsOf("producer/orders").contains("orders"), qPrintable(wordsOf("producer/orders")));
  }
};

HW_WINDOW_SUITE("ui.shown_clients", TestShownClients)

}  // namespace test_shown_clients

#include "test_shown_clients.moc"
