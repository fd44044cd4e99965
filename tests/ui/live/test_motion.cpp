// Every frame shows the simulation's own ISRs, logs, gates, consumers and messages, and Send one follows a record.
#include "core/explain/partition_flow.h"
#include "core/picture/snapshot_builder.h"
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <QPainter>
#include <QScreen>
#include <random>

#include "alike.h"
#include "tests/seeds.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/live/frame_check.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/verdict.h"
#include "ui/caption/caption_strip.h"

namespace test_motion {

using api::PacketKind;

constexpr TopicPartition kPartition{TopicIndex{0}, PartitionIndex{0}};

/// Runs a cluster, and lays out what a canvas would draw in each frame.
struct Film : Frame {
  explicit Film(const std::vector<std::string>& lines, TopicPartition close = kPartition) : session(tests::session(lines)) {
    session.cluster().draw_packets(true);
    view.size = {1366, 530};
    detail.records = {close, Offset{-1}, 20, {}};
  }

  const World& world() { return session.cluster().world(); }

  std::shared_ptr<const api::Snapshot> next(int ms = 20) {
    session.cluster().advance_to(session.cluster().now() + millis(ms));
    now += ms;
    return builder.build(session.cluster().world(), detail, pace);
  }

  void frame(int ms = 20) {
    matrix = makeScene(next(ms), view, fonts);
    ViewState close = view;
    close.records = detail.records.partition;
    close_up = makeScene(matrix.snapshot, close, fonts);
    detail.records = close_up.records->wanted;
    traffic.apply(*matrix.snapshot, now, false);
    Picture over(fonts);
    marks = addTraffic(over, matrix, traffic, false);
    for (const TopicPartition id : partitionsOf(world())) {
      const Truth truth(world(), id);
      const BrokerId asked = truth.owner != nullptr ? truth.leaderKnownTo(truth.owner->net) : kNoBroker;
      const std::tuple state(truth.next, truth.state.leader, asked, truth.leaderWorks(),
                             truth.owner != nullptr ? truth.owner->generation : -1);
      if (truth.next.v < 0 || truth.next.v >= truth.highWatermark())
        unread_since.erase(truth.id);
      else if (!unread_since.contains(truth.id) || unread_since.at(truth.id).first != state)
        unread_since[truth.id] = {state, world().now()};
    }
  }

  std::set<QString> faults() {
    std::set<QString> kinds;
    for (const auto& [kind, place] : FrameCheck(*this, world()).faults) kinds.insert(kind);
    return kinds;
  }

  std::vector<Shape> shapes(Shape::Kind kind, Term term, int partition) const {
    return shapesAbout(matrix.picture.shapes, kind, {term}, {kPartition.topic, PartitionIndex{partition}});
  }
  QString reason(int partition) const { return textsAmong(shapes(Shape::Kind::text, Term::gate, partition)).join(' '); }

  scenario::Session session;
  api::SnapshotBuilder builder;
  api::Detail detail;
  api::Pace pace;
  Fonts fonts{QGuiApplication::font()};
  ViewState view;
  Traffic traffic;
  double now = 0;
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
                                         "freeze replica t-" + std::to_string(random() % 6) + " " + broker,
                                         "producer queue p",
                                         "bring-back",
                                         "consumer kill c",
                                         "consumer stop d"};
  return actions[random() % actions.size()];
}

void vary(Film& film, int seed) {
  film.pace.paused = seed % 2 == 0;
  film.view.details = seed % 5 == 0;
  if (seed % 4 >= 2) tests::run(film.session, "set topic t min.insync.replicas=" + std::to_string(seed % 4));
  if (seed % 5 == 2) tests::run(film.session, "set topic t unclean.leader.election.enable=true");
  if (seed % 7 >= 3) tests::run(film.session, "consumer start d group=g topic=t");
}

/// An action that does not apply is refused, which is fine.
void act(Film& film, int seed, int frame, std::mt19937& random) {
  if (frame % 30 == 0) tests::attempt(film.session, randomAction(random));
  if (frame == 100 && seed % 8 == 7)
    for (const char* line : {"kill broker 0", "kill broker 1", "kill broker 2"}) tests::attempt(film.session, line);
}

QString listed(const std::set<QString>& kinds) { return QStringList(kinds.begin(), kinds.end()).join(", "); }

class TestMotion : public QObject, private HandWindow {
  Q_OBJECT

  QStringList movingThings(TopicPartition followed) {
    QStringList names;
    for (const TrafficMark& mark : CanvasProbe::marks(window_->canvas())) {
      if (mark.track.place <= 0) continue;
      if (mark.track.packet.partition != followed) names << "another partition";
      for (const auto& [kind, name] : {std::pair(PacketKind::produce, "write"), std::pair(PacketKind::produce_answer, "ack"),
                                       std::pair(PacketKind::fetch_answer, "copy"), std::pair(PacketKind::consume_answer, "read")})
        if (mark.track.packet.kind == kind) names << name;
    }
    return names;
  }

  /// Clicks Send one, and returns what was seen, in the order in which each thing first appeared.
  QStringList sendOne() {
    ClusterCanvas& canvas = window_->canvas();
    QTest::mouseClick(&canvas, Qt::LeftButton, {}, canvas.controlRect("producer/p/send").center().toPoint());
    QStringList seen;
    int rested_at = 0;
    const auto note = [&seen](const QString& what) {
      if (!seen.contains(what)) seen << what;
    };
    const auto is_over = [&] {
      const api::Caption* step = explain::followed_record(shown());
      if (step == nullptr) return !seen.isEmpty();
      note(window_->captionStrip().headline()->text().section(": ", 1));
      if (step->step == 1 && verdictOf(shown(), shown().producers.front()).tone == Tone::good) note("acked too early");
      for (const api::ReplicaView& replica : canvas::findPartition(shown(), step->what.partition)->replicas)
        if (!replica.leader && step->offset.v >= 0 && replica.leo > step->offset) note("in a follower");
      for (const QString& name : movingThings(step->what.partition)) note(name);
      if (shown().paused && std::exchange(rested_at, step->step) != step->step) QTest::keyClick(&canvas, Qt::Key_Right);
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
    std::map<QString, QString> faults;
    int frames = 0;
    // These have a request that waits behind another partition's, or a state that lasts for milliseconds.
    std::set<int> seeds{42, 378, 486, 684, 726, 936};
    for (int seed = 0; seed < tests::seeds(24, 1000); ++seed) seeds.insert(seed);
    for (const int seed : seeds) {
      std::mt19937 random(static_cast<unsigned>(seed));
      Film film(cluster(std::array{"all", "1", "0"}.at(static_cast<std::size_t>(seed % 3)), seed),
                {kPartition.topic, PartitionIndex{seed / 3 % 6}});
      vary(film, seed);
      for (int frame = 0; frame < 240; ++frame, ++frames) {
        act(film, seed, frame, random);
        film.frame(1 + static_cast<int>(random() % (frame % 2 == 0 ? 600 : 9)));
        const FrameCheck check(film, film.world());
        for (const auto& [kind, place] : check.faults)
          faults.emplace(kind, QStringLiteral("seed %1, frame %2, %3").arg(seed).arg(frame).arg(place));
        seen.insert(check.seen.begin(), check.seen.end());
      }
    }
    qInfo("%d frames", frames);
    for (const auto& [kind, place] : faults) qWarning("%s: %s", qPrintable(kind), qPrintable(place));
    QVERIFY(faults.empty());
    QStringList unseen;
    const auto require = [&](const QString& kind) {
      if (!seen.contains(kind)) unseen << kind;
    };
    for (const QString kind : {"ISR member", "outside the ISR", "troubled ISR", "leader", "dead leader", "committed", "alone",
                               "lost", "divergent", "missing", "own watermark", "closed gate", "queue", "reason: no leader",
                               "reason: dead leader", "reason: min ISR", "reason: follower", "owner", "unread"})
      for (const char* view : {"", "close-up "}) require(view + kind);
    for (const QString kind : {"uncommitted", "figure", "open gate", "lost at the gate", "reason: old leader", "reason: connection",
                               "producer's wrong leader", "consumer's wrong leader", "killed owner", "no owner", "reads", "message",
                               "close-up tile", "close-up offset", "close-up high watermark", "close-up position"})
      require(kind);
    QCOMPARE(unseen.join(", "), "");
  }

  void theCheckRejectsAFrameOfAnotherMoment() {
    Film film(cluster("all"));
    film.view.details = true;
    tests::run(film.session, "lag broker 1 3s");
    film.frame(2000);
    QCOMPARE(listed(film.faults()), "");
    for (const char* line : {"stop broker 0", "consumer start d group=g topic=t", "advance 20s", "pause broker 2"})
      tests::run(film.session, line);
    film.next(12000);
    const std::set<QString> faults = film.faults();
    for (const QString kind : {"ISR list", "outside the ISR", "leader", "own watermark", "uncommitted", "queue", "owner", "message",
                               "closed gate", "missing", "close-up queue", "close-up outside the ISR", "close-up leader",
                               "close-up tile", "close-up high watermark", "close-up position"})
      QVERIFY2(faults.contains(kind), qPrintable(kind + " is not among " + listed(faults)));
  }

  void theCheckMissesEachMarkThatIsLeftOut() {
    Film film(cluster("1"));
    for (const char* line : {"lag broker 1 20s", "lag broker 2 20s", "advance 5s", "pause broker 0"})
      tests::run(film.session, line);
    std::set<Term> left_out;
    for (int frame = 0; frame < 8; ++frame) {
      film.frame(2000);
      QCOMPARE(listed(film.faults()), "");
      for (const Term term : {Term::isr, Term::leader, Term::committed, Term::uncommitted, Term::lost, Term::missing, Term::gate,
                              Term::waiting, Term::error, Term::consumer}) {
        const std::vector<Shape> whole = film.matrix.picture.shapes;
        const auto is_of_term = [term](const Shape& shape) { return shape.subject.term == term; };
        const auto is_mark = [&](const Shape& shape) { return is_of_term(shape) && shape.subject.partition.partition.v >= 0; };
        if (std::ranges::none_of(whole, is_mark)) continue;
        std::erase_if(film.matrix.picture.shapes, is_of_term);
        if (!film.faults().empty()) left_out.insert(term);
        film.matrix.picture.shapes = whole;
      }
    }
    QCOMPARE(left_out.size(), 10U);
  }

  // The ledger counts the lost records of the whole partition.
  void anEarlierLossDoesNotMakeDivergentRecordsLost() {
    Film film({"cluster brokers=3",    "topic create t assignment=0:1:2",
               "advance 1s",           "producer start p topic=t rate=5/s acks=1",
               "advance 2s",           "freeze replica t-0 1",
               "freeze replica t-0 2", "advance 2s",
               "kill broker 0",        "thaw replica t-0 1",
               "thaw replica t-0 2",   "advance 15s",
               "start broker 0",       "producer set p acks=all",
               "advance 20s",          "freeze replica t-0 0",
               "freeze replica t-0 2", "advance 2s",
               "kill broker 1",        "thaw replica t-0 0",
               "thaw replica t-0 2"});
    film.frame(15000);
    QVERIFY(film.world().ledger.lost_now().contains(kPartition));
    QVERIFY(recordsMarked(film.matrix.picture.shapes, {Term::divergent}, kPartition, BrokerId{1}) > 0);
    QCOMPARE(listed(film.faults()), "");
  }

  void aGateNamesAHighWatermarkThatStoppedUnderTheFormerMinIsr() {
    Film film(cluster("all"));
    for (const char* line :
         {"kill broker 1", "advance 6s", "set topic t min.insync.replicas=3", "advance 8s", "set topic t min.insync.replicas=2"})
      tests::run(film.session, line);
    film.frame(5000);
    QStringList reasons;
    for (int partition = 0; partition < 6; ++partition) reasons << film.reason(partition);
    QVERIFY2(reasons.contains("High watermark stopped") && !reasons.contains("Waiting"), qPrintable(reasons.join('|')));
  }

  void aPathLeadsToTheOldLeaderUntilTheProducerLearnsOfTheElection() {
    Film film(cluster("all"));
    film.frame();
    QVERIFY(film.shapes(Shape::Kind::line, Term::error, 0).empty());
    tests::run(film.session, "pause broker 0");
    film.frame(12000);
    QCOMPARE(film.world().meta.state(kPartition).leader.v, 1);
    QCOMPARE(film.shapes(Shape::Kind::line, Term::error, 0).at(0).subject.broker.v, 0);
    QCOMPARE(film.reason(0), "Uses the old leader");
    film.frame(30000);
    QVERIFY(film.shapes(Shape::Kind::line, Term::error, 0).empty());
    QCOMPARE(film.shapes(Shape::Kind::polygon, Term::gate, 0).size(), 1U);
  }

  void aPartitionWithNothingUncommittedWaitsBehindAnother() {
    Film film(cluster("all"));
    tests::run(film.session, "freeze replica t-0 1");
    film.frame(8000);
    // Broker 0 leads both partitions, and handles one request of the connection at a time.
    QCOMPARE(film.reason(0), "acks=all waits for broker 1");
    QCOMPARE(film.reason(3), "Shares a connection with P0");
    QVERIFY(!film.shapes(Shape::Kind::box, Term::waiting, 0).empty() && !film.shapes(Shape::Kind::box, Term::waiting, 3).empty());
    QVERIFY(film.reason(1).isEmpty() && film.shapes(Shape::Kind::box, Term::waiting, 1).empty());
  }

  void anIsrLetsGoOfAMemberThatLeaves() {
    for (const bool is_close : {false, true}) {
      open("1");
      ClusterCanvas& canvas = window_->canvas();
      canvas.setFilmTime(0);
      if (is_close) canvas.showRecords(kPartition);
      const BrokerId follower{2};
      const auto place = [&] { return shrunk(CanvasProbe::scene(canvas).replicaRect(kPartition, follower), 1); };
      const auto is_held = [&] {
        return std::ranges::any_of(isrOutlines(CanvasProbe::shapes(canvas), kPartition),
                                   [&](const Shape& outline) { return outline.rect.intersects(place()); });
      };
      // The outline that draws back from the replica.
      const auto release = [&] {
        const auto found = shapesAbout(CanvasProbe::shapes(canvas), Shape::Kind::box, {Term::out_of_sync}, kPartition, follower);
        return found.empty() ? QRectF() : found.front().rect;
      };
      run("freeze replica t-0 2");
      QVERIFY(is_held() && release().isEmpty());
      QVERIFY(becomes([](const api::Snapshot& s) { return canvas::findPartition(s, kPartition)->isr.size() == 2; }));
      settle();
      QVERIFY(!is_held());
      QTRY_VERIFY(release().contains(place()));
      canvas.setFilmTime(LeaderMotion::kTravelMs / 2);
      QTRY_VERIFY(!release().contains(place()));
      // The leader is broker 0, which is to the left or above.
      QVERIFY(release().contains(place().topLeft()) && !release().contains(place().bottomRight()));
      canvas.setFilmTime(LeaderMotion::kTravelMs);
      QTRY_VERIFY(release().isEmpty());
    }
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
