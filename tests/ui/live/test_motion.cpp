// Every frame shows the simulation's own logs, wires, queues and messages, and Send one follows a record through them.
#include "core/cluster/clients/client_network.h"
#include "core/picture/snapshot_builder.h"
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <QPainter>
#include <QScreen>
#include <random>

#include "alike.h"
#include "tests/seeds.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/traffic_marks.h"
#include "ui/canvas/layout/verdict.h"
#include "ui/caption/caption_strip.h"

namespace test_motion {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;
using api::PacketKind;
using MarkKind = TrafficMark::Kind;

constexpr TopicPartition kPartition{TopicIndex{0}, PartitionIndex{0}};

/// Runs a cluster, and lays out what a canvas would draw in each frame.
struct Film {
  explicit Film(const std::vector<std::string>& lines) : session(tests::session(lines)) {
    session.cluster().draw_packets(true);
    view.size = {1366, 530};
  }

  std::shared_ptr<const api::Snapshot> next(int ms = 20) {
    session.cluster().advance_to(session.cluster().now() + millis(ms));
    now += ms;
    return builder.build(session.cluster().world(), {}, pace);
  }

  void frame(int ms = 20) {
    scene = makeScene(next(ms), view, fonts, {}, {});
    traffic.apply(*scene.snapshot, now, false);
    router = std::make_unique<Router>(scene);
    marks = layoutTraffic(scene, fonts, *router, traffic, false);
  }

  const Wire* wireOf(NodeKind client, int partition) const {
    return first_where(scene.wires, [&](const Wire& wire) {
      return wire.partition.partition.v == partition && (wire.from.kind == client || wire.to.kind == client);
    });
  }

  scenario::Session session;
  api::SnapshotBuilder builder;
  api::Pace pace;
  Fonts fonts{QGuiApplication::font()};
  ViewState view;
  Scene scene;
  Traffic traffic;
  std::unique_ptr<Router> router;
  std::vector<TrafficMark> marks;
  double now = 0;
};

/// Compares a frame with the state of the simulation, and not with the snapshot that it was made from.
class FrameCheck {
 public:
  explicit FrameCheck(Film& film) : film_(film), world_(film.session.cluster().world()) {
    for (int partition = 0; partition < 6; ++partition) {
      checkLogs({TopicIndex{0}, PartitionIndex{partition}});
      checkWires({TopicIndex{0}, PartitionIndex{partition}});
    }
    for (const TrafficMark& mark : film.marks)
      if (mark.track != nullptr) checkMessage(*mark.track);
  }

  /// The kinds of things that differ.
  std::set<QString> faults;
  /// The kinds of things that were compared while they showed something.
  std::set<QString> seen;

 private:
  void expect(const char* kind, bool holds) {
    seen.insert(kind);
    if (!holds) faults.insert(kind);
  }

  void checkLogs(TopicPartition id) {
    const Scene& scene = film_.scene;
    const Slot slot = world_.meta.slot_of(id);
    const BrokerId leader_id = world_.meta.partition(slot).now().leader;
    const Replica* leader = world_.replica(leader_id, slot);
    const bool leads = leader != nullptr && world_.broker(leader_id)->process_alive() && leader->role == Replica::Role::leader;
    const api::PartitionView& partition = *canvas::findPartition(*scene.snapshot, id);
    const int row = scene.layout.rowOf(id);
    for (const api::ReplicaView& view : partition.replicas) {
      const CellLayout cell = layoutCell(partition, view, scene.layout.cellRect(row, scene.layout.columnOf(view.broker)),
                                         scene.layout.level, shownScale(scene, row), film_.fonts);
      const std::int64_t end = world_.replica(view.broker, slot)->log.end().v;
      std::int64_t next = 0;
      for (const RecordBox& box : cell.log.boxes) {
        expect("tile", box.offset == next && (box.count > 1 || box.number.isEmpty() || box.number.toLongLong() == next));
        next += box.count;
        if (leads && view.broker == leader_id) checkCommit(box, cell.hw_x, committedEnd(id));
      }
      expect("tile", next == end);
      for (const RecordBox& empty : cell.log.empty_slots) {
        expect("slot", empty.offset == next);
        next += empty.count;
      }
      if (leads && next != end) expect("slot", next == leader->log.end().v);
      if (leads) expect("slot", next >= leader->log.end().v);
    }
  }

  /// A new leader can be paused before it learns what its predecessor has committed. A follower or the consumer then proves it.
  std::int64_t committedEnd(TopicPartition id) const {
    const Slot slot = world_.meta.slot_of(id);
    const PartitionState& state = world_.meta.state(id);
    const auto& log = world_.replica(state.leader, slot)->log;
    Offset end = log.high_watermark();
    if (world_.broker(state.leader)->state != ProcessState::paused) return end.v;
    for (const BrokerId broker : state.replicas) end = std::max(end, world_.replica(broker, slot)->log.high_watermark());
    for (const ConsumedPartition& read : world_.consumers.front().assigned)
      if (read.tp == id) end = std::max(end, read.position);
    return std::min(end, log.end()).v;
  }

  void checkCommit(const RecordBox& box, double line, std::int64_t high_watermark) {
    const bool is_committed = box.offset + box.count <= high_watermark;
    expect("high watermark", is_committed ? box.rect.right() <= line + 1 : box.rect.left() >= line - 1);
    expect("high watermark", box.look == (is_committed ? RecordBox::Look::committed : RecordBox::Look::uncommitted));
  }

  void checkWires(TopicPartition id) {
    const Producer& producer = world_.producers.front();
    const Wire* writes = film_.wireOf(NodeKind::producer, id.partition.v);
    const auto* known = client::part(producer.net, id);
    expect("wire", writes != nullptr && writes->to.id == known->leader.v);
    if (known->leader != world_.meta.state(id).leader) seen.insert("outdated wire");
    const Consumer& consumer = world_.consumers.front();
    const Wire* reads = film_.wireOf(NodeKind::consumer, id.partition.v);
    expect("wire", (reads != nullptr) == (std::ranges::count(consumer.assigned, id, &ConsumedPartition::tp) > 0));
    if (reads != nullptr) expect("wire", reads->from.id == client::part(consumer.net, id)->leader.v);

    std::int64_t waiting = 0;
    Time oldest = kNever;
    if (const auto queue = producer.partitions.find(id.partition.v); queue != producer.partitions.end()) {
      for (const auto* batches : {&queue->second.waiting, &queue->second.flying}) {
        for (const ProducerBatch& batch : *batches) {
          waiting += batch.sealed ? batch.sealed->count : std::ssize(batch.numbers);
          oldest = std::min(oldest, batch.created);
        }
      }
    }
    const QRectF row = film_.scene.layout.rowRect(film_.scene.layout.rowOf(id));
    const TrafficMark* queue = first_where(film_.marks, [&row](const TrafficMark& mark) {
      return mark.records > 0 && mark.rect.center().y() > row.top() && mark.rect.center().y() < row.bottom();
    });
    if (queue != nullptr || oldest < world_.now() - millis(300)) expect("queue", queue != nullptr && queue->records == waiting);
  }

  void checkMessage(const Track& track) {
    const auto message = std::ranges::find(world_.messages, track.packet.id, &msg::Message::id);
    expect("message", message != world_.messages.end() && (message->held || message->arrives >= world_.now()));
    if (message == world_.messages.end() || message->held) return;
    const double passed = (world_.now() - message->sent).seconds() / (message->arrives - message->sent).seconds();
    expect("message", std::abs(track.place - passed) < 1e-6);
  }

  Film& film_;
  const World& world_;
};

std::vector<std::string> cluster(const std::string& acks, int seed = 1) {
  return {"cluster brokers=3 seed=" + std::to_string(seed), "topic create t assignment=0:1:2,1:2:0,2:0:1,0:2:1,1:0:2,2:1:0",
          "producer start p topic=t rate=10/s key=sequence acks=" + acks, "consumer start c group=g topic=t", "advance 6s"};
}

std::string randomAction(std::mt19937& random) {
  const std::string broker = std::to_string(random() % 3);
  const std::vector<std::string> actions{"kill broker " + broker,
                                         "stop broker " + broker,
                                         "pause broker " + broker,
                                         "lag broker " + broker + " 2s",
                                         "lag broker " + broker + " 40s",
                                         "cut " + broker + "<->" + std::to_string((random() % 2 + 1 + std::stoul(broker)) % 3),
                                         "producer queue p",
                                         "bring-back"};
  return actions[random() % actions.size()];
}

class TestMotion : public QObject, private HandWindow {
  Q_OBJECT

  QStringList movingThings(TopicPartition followed) {
    QStringList names;
    for (const TrafficMark& mark : CanvasProbe::marks(window_->canvas())) {
      if (mark.kind != MarkKind::token || mark.track->place <= 0) continue;
      if (mark.track->packet.partition != followed) names << "another partition";
      for (const auto& [kind, name] : {std::pair(PacketKind::produce, "write"), std::pair(PacketKind::produce_answer, "ack"),
                                       std::pair(PacketKind::fetch_answer, "copy"), std::pair(PacketKind::consume_answer, "read")})
        if (mark.track->packet.kind == kind) names << name;
    }
    return names;
  }

  /// Clicks Send one, and returns what was seen, in the order in which each thing first appeared.
  QStringList sendOne() {
    ClusterCanvas& canvas = window_->canvas();
    QTest::mouseClick(&canvas, Qt::LeftButton, {}, canvas.controlRect("producer/p/send").center().toPoint());
    QStringList seen;
    const auto note = [&seen](const QString& what) {
      if (!seen.contains(what)) seen << what;
    };
    const auto is_over = [&] {
      const api::Caption* step = followedRecord(shown());
      if (step == nullptr) return !seen.isEmpty();
      note(window_->captionStrip().headline()->text().section(": ", 1));
      if (step->step == 1 && verdictOf(shown(), shown().producers.front()).tone == Tone::good) note("acked too early");
      for (const api::ReplicaView& replica : canvas::findPartition(shown(), step->what.partition)->replicas)
        if (!replica.leader && step->offset.v >= 0 && replica.leo > step->offset) note("in a follower");
      for (const QString& name : movingThings(step->what.partition)) note(name);
      return false;
    };
    if (!until(is_over, 30000)) seen << "no end";
    return seen;
  }

  static bool inOrder(const QStringList& seen, const QStringList& wanted) {
    qsizetype at = -1;
    return std::ranges::all_of(wanted,
                               [&](const QString& part) { return (at = seen.indexOf(QRegularExpression(part), at + 1)) >= 0; });
  }

  void open(const std::string& acks) {
    with_panels_ = false;
    start(tests::session(cluster(acks)), {.foresight = true}, {1366, 768});
  }

 private slots:
  void cleanup() { closeAll(); }

  void everyFrameEqualsTheSimulation() {
    std::set<QString> seen;
    int frames = 0;
    for (int seed = 0; seed < tests::seeds(24, 1000); ++seed) {
      std::mt19937 random(static_cast<unsigned>(seed));
      Film film(cluster(std::array{"all", "1", "0"}.at(static_cast<std::size_t>(seed % 3)), seed));
      film.pace.paused = seed % 2 == 0;
      for (int frame = 0; frame < 240; ++frame, ++frames) {
        // An action that does not apply is refused, which is fine.
        if (frame % 40 == 0) tests::attempt(film.session, randomAction(random));
        film.frame(1 + static_cast<int>(random() % (frame % 2 == 0 ? 600 : 9)));
        const FrameCheck check(film);
        if (!check.faults.empty())
          QFAIL(qPrintable(QStringLiteral("%1, seed %2, frame %3").arg(*check.faults.begin()).arg(seed).arg(frame)));
        seen.insert(check.seen.begin(), check.seen.end());
      }
    }
    qInfo("%d frames", frames);
    QCOMPARE(seen, (std::set<QString>{"high watermark", "message", "outdated wire", "queue", "slot", "tile", "wire"}));
  }

  void theCheckRejectsAFrameOfAnotherMoment() {
    Film film(cluster("all"));
    tests::run(film.session, "lag broker 1 3s");
    film.frame(2000);
    QVERIFY(FrameCheck(film).faults.empty());
    tests::run(film.session, "stop broker 2");
    film.next(20000);
    QCOMPARE(FrameCheck(film).faults, (std::set<QString>{"high watermark", "message", "queue", "slot", "tile", "wire"}));
  }

  void aWireMovesOnlyWhenTheProducerLearnsOfTheElection() {
    Film film(cluster("all"));
    tests::run(film.session, "pause broker 0");
    film.frame(12000);
    QCOMPARE(canvas::findPartition(*film.scene.snapshot, kPartition)->leader.v, 1);
    QCOMPARE(film.wireOf(NodeKind::producer, 0)->to.id, 0);
    QCOMPARE(film.wireOf(NodeKind::producer, 0)->state, Wire::State::broken);
    film.frame(30000);
    QCOMPARE(film.wireOf(NodeKind::producer, 0)->to.id, 1);
    QCOMPARE(film.wireOf(NodeKind::producer, 0)->state, Wire::State::open);
  }

  void aPartitionWithNothingUncommittedWaitsBehindAnother() {
    Film film(cluster("all"));
    tests::run(film.session, "lag broker 1 50s");
    film.frame(8000);
    // Broker 0 leads both partitions, and handles one request of the connection at a time.
    const Wire& first = *film.wireOf(NodeKind::producer, 0);
    const Wire& second = *film.wireOf(NodeKind::producer, 3);
    QVERIFY((first.behind == second.partition) != (second.behind == first.partition));
    QVERIFY(first.queued > 0 && second.queued > 0 && film.wireOf(NodeKind::producer, 1)->queued == 0);
  }

  void sendOneFollowsARecordToTheConsumer() {
    open("all");
    const QStringList seen = sendOne();
    QVERIFY2(inOrder(seen, {".*queue for t-.*", "write", ".*appended.*", "copy", "in a follower", ".*high watermark.*", "ack"}) &&
                 inOrder(seen, {".*high watermark.*", "read", "consumer c read the record"}),
             qPrintable(seen.join(" | ")));
    QVERIFY(!seen.contains("another partition") && !seen.contains("acked too early") && !seen.contains("no end"));
    QCOMPARE(shown().producers.size(), 1U);
    QCOMPARE(window_->captionStrip().headline()->text(), "All replicas are in sync.");
    QVERIFY(!shown().paused);
  }

  void withAcksOneTheAcknowledgementLeavesFirst() {
    open("1");
    const QStringList seen = sendOne();
    QVERIFY2(inOrder(seen, {"write", ".*acknowledges it at once", "ack", "in a follower"}), qPrintable(seen.join(" | ")));
  }

  void withAcksZeroThereIsNoAcknowledgement() {
    open("0");
    const QStringList seen = sendOne();
    QVERIFY2(inOrder(seen, {"write", "copy", "read"}) && !seen.contains("ack"), qPrintable(seen.join(" | ")));
  }

  void duringAFaultTheRecordWaitsInTheProducersQueue() {
    open("all");
    run("kill broker 1");
    pass(2000);
    const Time sent = shown().now;
    const QStringList seen = sendOne();
    QVERIFY2(inOrder(seen, {".*queue for t-.*", ".*(left the ISR|elected leader) of t-.*", ".*acknowledgement"}),
             qPrintable(seen.join(" | ")));
    QVERIFY(window_->captionStrip().headline()->text().startsWith("Broker 1 killed."));
    QVERIFY(shown().now - sent > secs(5) && !seen.contains("no end"));
  }

  // Frames repaint only what moved, so a mark that is painted outside its rectangles would stay on the screen.
  void trafficLeavesNoTrail() {
    for (const bool records : {false, true}) {
      Film film(cluster("all"));
      tests::run(film.session, "lag broker 1 300ms");
      ClusterCanvas canvas;
      ClusterCanvas still;
      for (ClusterCanvas* each : {&canvas, &still}) {
        each->resize(760, 560);
        each->apply(film.next());
        if (records) each->showRecords(kPartition);
      }
      canvas.show();
      QVERIFY(QTest::qWaitForWindowExposed(&canvas));
      QSignalSpy frames(&canvas, &ClusterCanvas::frameStarted);
      for (int frame = 0; frame < 30; ++frame) {
        canvas.apply(film.next(40));
        QVERIFY(frames.wait(tests::kPatienceMs));
      }
      auto last = std::make_shared<api::Snapshot>(*film.next(200));
      last->packets.clear();
      canvas.apply(last);
      still.apply(last);
      QImage expected(still.size(), QImage::Format_RGB32);
      QPainter painter(&expected);
      still.paintScene(painter, QRectF(expected.rect()));
      const auto screen = [&] { return canvas.screen()->grabWindow(canvas.winId()).toImage().convertToFormat(expected.format()); };
      QVERIFY(!alike(screen(), expected));
      QVERIFY(QTest::qWaitFor([&] { return alike(screen(), expected); }, tests::kPatienceMs));
    }
  }
};

HW_WINDOW_SUITE("ui.motion", TestMotion)

}  // namespace test_motion

#include "test_motion.moc"
