// What the matrix shows by default, what it keeps for the details, and its controls for topics.
#include "tests/ui/hand_window.h"

#include <QDialog>
#include <QMessageBox>
#include <QPushButton>

#include "painted_texts.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/shape_search.h"
#include "tests/ui/window_program.h"
#include "ui/language/language.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/views.h"
#include "ui/theme/theme.h"
#include "ui/timebar/time_bar.h"

namespace test_matrix {

using namespace hw;
using namespace hw::ui;
using canvas::Shape;
using canvas::Term;

constexpr TopicPartition kFirst{TopicIndex{0}, PartitionIndex{0}};

class TestMatrix : public QObject, private HandWindow {
  Q_OBJECT

  ClusterCanvas& canvas() { return window_->canvas(); }

  void open(const std::vector<std::string>& lines, QSize size = {1366, 768}) {
    with_panels_ = false;
    start(tests::session(lines), {.paused = true, .what_if = true, .foresight = true}, size);
    run("advance 1s");
  }
  void openOrders(const char* acks = "acks=1") {
    open({"cluster brokers=3", "topic create orders assignment=0:1:2,1:2:0,2:0:1,0:2:1,1:0:2,2:1:0 min.insync.replicas=2",
          std::string("producer start checkout topic=orders rate=12/s key=sequence ") + acks,
          "consumer start billing group=billing topic=orders", "advance 19s"});
  }

  void click(const QString& id) {
    QVERIFY2(!canvas().controlRect(id).isEmpty(), qPrintable(id));
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, canvas().controlRect(id).center().toPoint());
    settle();
  }
  void point(QPointF at) {
    QMouseEvent move(QEvent::MouseMove, at, canvas().mapToGlobal(at), Qt::NoButton, {}, {});
    QCoreApplication::sendEvent(&canvas(), &move);
  }
  void leave() {
    QEvent event(QEvent::Leave);
    QCoreApplication::sendEvent(&canvas(), &event);
  }

  QString textsIn(const QRectF& area) {
    QStringList texts;
    for (const PaintedText& painted : paintedTexts(*window_))
      if (area.translated(canvas().mapTo(window_.get(), QPoint())).contains(painted.rect.center())) texts << painted.text;
    return texts.join(" | ");
  }
  QString textsIn(const char* id) { return textsIn(canvas().controlRect(id)); }
  void expectText(const char* id, const char* part) { QVERIFY2(textsIn(id).contains(part), qPrintable(id + (": " + textsIn(id)))); }

  int pixelsIn(const char* id, Tone tone) {
    const QImage image = canvas().grab(canvas().controlRect(id).toRect()).toImage();
    int count = 0;
    for (int y = 0; y < image.height(); ++y)
      for (int x = 0; x < image.width(); ++x) count += image.pixelColor(x, y) == Theme::instance().color(tone);
    return count;
  }
  QString legend() { return textsIn(CanvasProbe::rectOf(canvas(), "legend")); }
  std::int64_t marked(Term term, int broker) {
    return canvas::recordsMarked(CanvasProbe::shapes(canvas()), {term}, kFirst, BrokerId{broker});
  }

  /// Clicks the control, and answers the question that it raises. Returns the question.
  QString clickAndAnswer(const char* id, QMessageBox::ButtonRole role) {
    QString question;
    QTimer answer;
    connect(&answer, &QTimer::timeout, this, [&] {
      auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
      if (box == nullptr) return;
      question = box->text();
      for (QAbstractButton* button : box->buttons())
        if (box->buttonRole(button) == role) button->click();
    });
    answer.start(0);
    click(id);
    pass(20);
    return question;
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }
  void cleanup() { closeAll(); }

  void theControllerWaitsForASilentBrokerAndTheHeirIsMarked() {
    openOrders();
    QVERIFY(textsIn(canvas().rect()).contains("Controller"));
    QVERIFY(canvas().controlRect("heartbeat/1").isEmpty());
    run("kill broker 1");
    run("advance 1s");
    QVERIFY(canvas().controlRect("broker/1").contains(canvas().controlRect("heartbeat/1")));
    const int early = pixelsIn("heartbeat/1", Tone::waiting);
    run("advance 4s");
    QVERIFY(pixelsIn("heartbeat/1", Tone::waiting) < early - 20);
    QVERIFY(QTest::qWaitFor([this] { return (show(), !CanvasProbe::rectOf(canvas(), "heir/orders-1/2").isEmpty()); },
                            tests::kPatienceMs));
    QCOMPARE(textsIn("heartbeat/1"), "3 s");
    expectText("broker/1", "Controller notices in");
    expectText("cell/orders-4/0", "Next");
    expectText("cell/orders-4/1", "Dead leader");
    canvas().setShowDetails(true);
    expectText("cell/orders-4/0", "in 3.0 s");
    QVERIFY(CanvasProbe::rectOf(canvas(), "heir/orders-1/0").isEmpty());
    expectText("producer/checkout", "Waiting");
    // A dead leader is louder than a healthy one: it has the only red, on the only dark ground.
    QVERIFY(pixelsIn("cell/orders-1/1", Tone::lost) > 1000 && pixelsIn("cell/orders-1/1", Tone::slab) > 1000);
    QCOMPARE(pixelsIn("cell/orders-0/0", Tone::lost) + pixelsIn("cell/orders-0/0", Tone::slab), 0);
    run("advance 4s");
    QVERIFY(canvas().controlRect("heartbeat/1").isEmpty());
    expectText("cell/orders-1/1", "Out of ISR");
    expectText("cell/orders-1/2", "New leader");
    QVERIFY(CanvasProbe::rectOf(canvas(), "heir/orders-1/2").isEmpty());
  }

  void aQuorumIsAboveTheBrokers() {
    open({"cluster brokers=3 controllers=3", "topic create t partitions=2", "advance 5s"});
    QVERIFY(!canvas().controlRect("controller/101").isEmpty());
    QVERIFY(canvas().controlRect("controller/101").bottom() <= canvas().controlRect("broker/0").top());
    for (const char* line : {"kill controller 101", "kill controller 102", "advance 10s", "kill broker 0", "advance 3s"}) run(line);
    QVERIFY(textsIn(canvas().rect()).contains("quorum"));
    // Nobody checks the heartbeats, so no countdown runs.
    QVERIFY(canvas().controlRect("heartbeat/0").isEmpty());
  }

  void epochsAndOffsetsAreDetails() {
    openOrders();
    run("lag broker 2 40s");
    run("advance 9s");
    QCOMPARE(textsIn("cell/orders-0/0"), "Leader | 18");
    QCOMPARE(marked(Term::uncommitted, 0), 18);
    QCOMPARE(textsIn("cell/orders-0/2"), "Lagging, in ISR | \u201318");
    QCOMPARE(marked(Term::missing, 2), 18);
    QCOMPARE(legend(), "ISR (in-sync replicas) | committed | uncommitted | not fetched");
    QTest::keyClick(&canvas(), Qt::Key_O);
    expectText("cell/orders-0/0", "LEO 60 \u00b7 HW 42 \u00b7 epoch 0");
    expectText("cell/orders-0/2", "LEO 42");
    click("partition/orders-0");
    QCOMPARE(canvas().recordsShown(), kFirst);
    QVERIFY2(legend().contains("not fetched | consumer position | group offset"), qPrintable(legend()));
  }

  void theWhatIfCardNeedsThePointerOrTheFocus() {
    openOrders();
    run("stop broker 2");
    run("advance 5s");
    QVERIFY(
        QTest::qWaitFor([this] { return (show(), shown().brokers[0]->if_died.partitions_under_min_isr > 0); }, tests::kPatienceMs));
    QVERIFY(canvas().controlRect("died").isEmpty());
    point(canvas().controlRect("broker/1/kill").center());
    expectText("died", "If broker 1 died now");
    leave();
    QVERIFY(canvas().controlRect("died").isEmpty());
    canvas().focusControl("broker/0/kill");
    expectText("died", "under min ISR");
  }

  void aProducerThatLostRecordsIsNeverGreen() {
    openOrders();
    QVERIFY(pixelsIn("producer/checkout", Tone::leader) > 0);
    for (const char* line :
         {"lag broker 1 20s", "lag broker 2 20s", "advance 5s", "kill broker 0", "advance 12s", "bring-back", "advance 60s"})
      run(line);
    QVERIFY(shown().producers[0].ledger.acked_then_lost > 0);
    expectText("producer/checkout", "lost");
    QCOMPARE(pixelsIn("producer/checkout", Tone::leader), 0);
  }

  void aChangeOfSixPartitionsIsToldOnce() {
    openOrders();
    run("topic alter orders replication=1");
    run("advance 2s");
    QStringList texts;
    for (const PaintedText& painted : paintedTexts(*window_)) texts << painted.text;
    QVERIFY2(!texts.filter("6 partitions reassigned.").isEmpty(), qPrintable(texts.join(" | ")));
    QVERIFY(texts.filter("reassignment complete").isEmpty());
    QVERIFY(texts.filter(QRegularExpression("new leader.*new leader")).isEmpty());
  }

  void lowRowsKeepTheLeaderAndTheUncommittedRecords() {
    openOrders();
    run("topic create more partitions=4 replication=3");
    run("lag broker 2 40s");
    run("advance 2s");
    expectText("cell/orders-0/0", "Leader");
    QVERIFY(marked(Term::committed, 0) > 0 && marked(Term::uncommitted, 0) > 0);
  }

  void theReplicationFactorWarnsAndItsCopyIsSeen() {
    open({"cluster brokers=3", "topic create t assignment=0,1 min.insync.replicas=2", "produce t count=40"});
    QVERIFY(clickAndAnswer("topic/t/replication/3", QMessageBox::RejectRole).contains("until the new replicas are in sync"));
    QCOMPARE(shown().topics[0]->partitions[0]->replicas.size(), 1U);
    clickAndAnswer("topic/t/replication/3", QMessageBox::AcceptRole);
    QCOMPARE(shown().time.undo, "topic alter t replication=3");
    expectText("topic/t", "2 being reassigned");
    run("advance 1s");
    QVERIFY(!CanvasProbe::rectOf(canvas(), "copy/t-0/2").isEmpty());
    QCOMPARE(shown().topics[0]->partitions[0]->isr.size(), 3U);
    QCOMPARE(clickAndAnswer("topic/t/replication/2", QMessageBox::RejectRole), "");
    run("advance 1s");
    run("reassign t-1 replicas=1");
    run("advance 1s");
    expectText("topic/t", "min ISR capped at 1");
    QVERIFY(!CanvasProbe::scene(canvas()).find("topic/t/replication/1")->on);
    QVERIFY(!CanvasProbe::scene(canvas()).find("topic/t/replication/2")->on);
    // The warning comes first, and the facts get the room that it leaves.
    window_->resize(1920, 1080);
    settle();
    expectText("topic/t", "replication factor 1 to 2");
    click("add/topic");
    QVERIFY(qobject_cast<QDialog*>(QApplication::activeModalWidget()) != nullptr);
  }

  void theLagSliderExplainsItself() {
    open({"cluster brokers=3", "topic create t assignment=0:1,0:2"});
    const QString tip = CanvasProbe::tipAt(canvas(), canvas().controlRect("broker/1/lag").center());
    QVERIFY2(tip.contains("followers") && tip.contains("ISR"), qPrintable(tip));
    run("lag broker 1 10s");
    expectText("broker/1", "+10 s");
    expectText("broker/1", "Fetches slowly");
  }

  void aSolePartitionOpensInTheRecordsView() {
    open({"cluster brokers=3", "topic create t partitions=1"});
    QCOMPARE(canvas().recordsShown().partition.v, 0);
    click("records/back");
    run("advance 1s");
    QCOMPARE(canvas().recordsShown().partition.v, -1);
    run("cluster brokers=3");
    run("topic create u partitions=1");
    QCOMPARE(canvas().recordsShown().partition.v, 0);
    run("topic alter u partitions=2");
    QCOMPARE(canvas().recordsShown().partition.v, -1);
  }

  void aFirstConsumerMovesNoBroker() {
    open({"cluster brokers=3", "topic create t partitions=2"});
    const QRectF before = canvas().controlRect("broker/2");
    click("add/consumer");
    run("advance 1s");
    QCOMPARE(shown().consumers.size(), 1U);
    QCOMPARE(canvas().controlRect("broker/2"), before);
  }

  void twelveBrokersFit() {
    for (const QSize size : {QSize(1920, 1080), QSize(1366, 768)}) {
      open({"cluster brokers=12", "topic create t partitions=12 replication=3", "producer start p topic=t rate=20/s",
            "consumer start c group=g topic=t", "advance 9s"},
           size);
      QCOMPARE(window_->views().shown(), Views::View::matrix);
      QCOMPARE(qRound(canvas().controlRect("broker/11").width()), qRound(canvas().controlRect("broker/0").width()));
      QVERIFY(!canvas().controlRect("broker/11/kill").isEmpty());
      QCOMPARE(textFaults(*window_), QStringList());
    }
  }

  void presentingEnlargesTheRecordsAndNotTheControls() {
    openOrders();
    const auto sizes = [this] {
      return QList<QSizeF>{canvas().controlRect("broker/0/kill").size(), window_->topBar().playButton()->size()};
    };
    const QList<QSizeF> before = sizes();
    const double cell = canvas().controlRect("cell/orders-0/0").height();
    window_->stage().enter();
    window_->showNormal();
    window_->resize(1366, 768);
    settle();
    QCOMPARE(sizes(), before);
    QVERIFY(canvas().controlRect("cell/orders-0/0").height() > cell);
    // The marks have no words, so the audience needs the legend.
    QVERIFY(legend().contains("committed"));
    QVERIFY(window_->timeBar().track()->story().rows().rows().empty());
    QCOMPARE(textFaults(*window_), QStringList());
    point({400, 300});
    QVERIFY(CanvasProbe::showsPointerHalo(canvas()));
    leave();
    QVERIFY(!CanvasProbe::showsPointerHalo(canvas()));
    point({410, 300});
    QTRY_VERIFY(!CanvasProbe::showsPointerHalo(canvas()));
  }
};

HW_WINDOW_SUITE("ui.matrix", TestMatrix)

}  // namespace test_matrix

#include "test_matrix.moc"
