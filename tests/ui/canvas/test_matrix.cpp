// What the matrix shows by default, what it keeps for the details, and its controls for topics.
#include "tests/ui/hand_window.h"

#include <QDialog>
#include <QMessageBox>
#include <QPushButton>

#include "painted_texts.h"
#include "tests/ui/canvas_probe.h"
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
  int legendEntries() {
    int count = 0;
    while (!CanvasProbe::rectOf(canvas(), QStringLiteral("legend/%1").arg(count)).isEmpty()) ++count;
    return count;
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
    QCOMPARE(textsIn("heartbeat/1"), "");
    QVERIFY(canvas().controlRect("heartbeat/1").bottom() < canvas().controlRect("broker/1").top());
    run("kill broker 1");
    run("advance 1s");
    const int early = pixelsIn("heartbeat/1", Tone::trouble);
    run("advance 4s");
    QCOMPARE(textsIn("heartbeat/1"), "No heartbeat");
    QVERIFY(pixelsIn("heartbeat/1", Tone::trouble) > early + 20);
    QVERIFY(QTest::qWaitFor([this] { return (show(), !CanvasProbe::rectOf(canvas(), "heir/orders-1/2").isEmpty()); },
                            tests::kPatienceMs));
    expectText("cell/orders-4/0", "Next");
    expectText("cell/orders-4/1", "Leader | Unreachable");
    canvas().setShowDetails(true);
    expectText("heartbeat/1", "6 of 9 s since the last heartbeat");
    expectText("cell/orders-4/0", "Becomes leader in 3.0 s");
    QVERIFY(CanvasProbe::rectOf(canvas(), "heir/orders-1/0").isEmpty());
    expectText("producer/checkout", "losses");
    // A dead leader is louder than a healthy one.
    QVERIFY(pixelsIn("cell/orders-1/1", Tone::loss) > 1.5 * pixelsIn("cell/orders-0/0", Tone::leader));
    run("advance 4s");
    QCOMPARE(textsIn("heartbeat/1"), "fenced");
    expectText("cell/orders-1/2", "New leader");
    QVERIFY(CanvasProbe::rectOf(canvas(), "heir/orders-1/2").isEmpty());
  }

  void aQuorumUsesTheSamePlace() {
    open({"cluster brokers=3 controllers=3", "topic create t partitions=2", "advance 5s"});
    QVERIFY(canvas().controlRect("controller/101").bottom() <= canvas().controlRect("heartbeat/0").top());
    run("kill controller 101");
    run("kill controller 102");
    run("advance 10s");
    QCOMPARE(textsIn("heartbeat/0"), "not checked");
  }

  void epochsOffsetsAndFoldSizesAreDetails() {
    openOrders();
    run("lag broker 2 40s");
    run("advance 9s");
    QCOMPARE(textsIn("cell/orders-0/0"), "41 | +17 | 59 | Leader");
    expectText("cell/orders-0/2", "41 | \u201318 | Follower | Lagging");
    QCOMPARE(pixelsIn("cell/orders-0/0", Tone::packet_consume), 0);
    QVERIFY(legendEntries() >= 4 && legendEntries() <= 6);
    QTest::keyClick(&canvas(), Qt::Key_O);
    expectText("cell/orders-0/0", "HW 42");
    expectText("cell/orders-0/1", "+41");
    QVERIFY(pixelsIn("cell/orders-0/0", Tone::packet_consume) > 0);
    QCOMPARE(legendEntries(), 6);
    click("partition/orders-0/records");
    QCOMPARE(canvas().recordsShown().partition.v, 0);
    QVERIFY(legendEntries() >= 3 && legendEntries() <= 6);
  }

  void theWhatIfCardNeedsThePointerOrTheDetails() {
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
    canvas().setShowDetails(true);
    expectText("died", "under min ISR");
  }

  void aProducerThatLostRecordsIsNeverGreen() {
    openOrders();
    QVERIFY(pixelsIn("producer/checkout", Tone::good) > 0);
    for (const char* line :
         {"lag broker 1 20s", "lag broker 2 20s", "advance 5s", "kill broker 0", "advance 12s", "bring-back", "advance 60s"})
      run(line);
    QVERIFY(shown().producers[0].ledger.acked_then_lost > 0);
    expectText("producer/checkout", "after a loss");
    QCOMPARE(pixelsIn("producer/checkout", Tone::good), 0);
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

  void lowRowsKeepTheHighWatermark() {
    openOrders();
    run("topic create more partitions=4 replication=3");
    run("advance 1s");
    expectText("cell/orders-0/0", "45 | Leader");
    QVERIFY(pixelsIn("cell/orders-0/0", Tone::high_watermark) > 20);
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
    expectText("topic/t", "replication factor 1 to 2");
    expectText("topic/t", "min ISR capped at 1");
    click("add/topic");
    QVERIFY(qobject_cast<QDialog*>(QApplication::activeModalWidget()) != nullptr);
  }

  void theLagSliderExplainsItself() {
    open({"cluster brokers=3", "topic create t assignment=0:1,0:2"});
    canvas().setShowDetails(true);
    expectText("broker/1", "15+ s: may leave ISR");
    expectText("broker/1", "10 s");
    expectText("broker/0", "Lag delays only followers");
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

  void anEmptyConsumerColumnGoesToTheBrokers() {
    open({"cluster brokers=3", "topic create t partitions=2"});
    const double wide = canvas().controlRect("broker/0").width();
    click("add/consumer");
    run("advance 1s");
    QVERIFY(canvas().controlRect("broker/0").width() < wide - 30);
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
    QCOMPARE(legendEntries(), 0);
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
