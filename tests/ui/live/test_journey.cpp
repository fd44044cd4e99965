// A record's journey on the real core: the order of its legs, a rejection, a retry, and what is never drawn.
#include "core/picture/snapshot_builder.h"
#include "lines.h"

#include <QPainter>
#include <QScreen>
#include <QtTest>
#include <map>

#include "alike.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/traffic_marks.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shared/words.h"

namespace test_journey {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;
using api::PacketKind;

constexpr TopicPartition kPartition{TopicIndex{0}, PartitionIndex{0}};
constexpr int kFrameMs = 20;

/// The real times of the first and the last frame in which something was seen.
struct Seen {
  double first = -1;
  double last = -1;
  QPointF from;
  QPointF to;
  /// How often it appeared after a frame without it.
  int times = 0;
};

/// Runs a cluster at normal speed, and notes what a canvas would draw in each frame.
struct Film {
  explicit Film(const std::vector<std::string>& lines, bool records = false) : session(tests::session(lines)) {
    session.cluster().draw_packets(true);
    view.size = {1280, 600};
    if (records) view.records = kPartition;
  }

  std::shared_ptr<const api::Snapshot> next() {
    session.cluster().advance_to(session.cluster().now() + millis(kFrameMs));
    now += kFrameMs;
    return builder.build(session.cluster().world(), detail, pace);
  }

  void frame() {
    latest = next();
    traffic.apply(*latest, now, false);
    traffic.advance(now);
    scene = makeScene(withHeldLogs(latest, traffic.holds()), view, fonts, {}, {});
    Router router(scene);
    for (const TrafficMark& mark : layoutTraffic(scene, fonts, router, traffic, reduced_motion)) {
      if (mark.kind == TrafficMark::Kind::crossing) note("crossing", mark.rect.center());
      if (mark.kind == TrafficMark::Kind::dot) note("dot " + QString::number(static_cast<int>(mark.track->packet.kind)), {});
      if (mark.text.isEmpty()) continue;
      const bool copy = mark.track != nullptr && mark.track->packet.kind == PacketKind::fetch_answer;
      note(copy ? QStringLiteral("copy to %1").arg(mark.track->packet.to.id) : mark.text, mark.rect.center());
    }
    for (const api::ReplicaView& replica : canvas::findPartition(*scene.snapshot, kPartition)->replicas) {
      if (replica.leo.v > 0) note(QStringLiteral("in log %1").arg(replica.broker.v), {});
      if (replica.leader && replica.hw.v > 0) note("below the high watermark", {});
    }
  }

  void play(int ms) {
    for (int passed = 0; passed < ms; passed += kFrameMs) frame();
  }

  void note(const QString& what, QPointF at) {
    Seen& entry = seen[what];
    if (entry.first < 0) entry = {now, -kFrameMs * 2.0, at, at, 0};
    if (now - entry.last > kFrameMs) ++entry.times;
    entry.last = now;
    entry.to = at;
  }

  bool saw(const QString& what) const { return seen.contains(what); }
  bool sawDot(PacketKind kind) const { return saw("dot " + QString::number(static_cast<int>(kind))); }
  /// Whether both were seen, and the first was gone when the second appeared.
  bool inOrder(const QString& before, const QString& after) const {
    return saw(before) && saw(after) && seen.at(before).last < seen.at(after).first;
  }

  scenario::Session session;
  api::SnapshotBuilder builder;
  api::Detail detail;
  api::Pace pace;
  std::shared_ptr<const api::Snapshot> latest;
  Fonts fonts{QGuiApplication::font()};
  ViewState view;
  Scene scene;
  Traffic traffic;
  bool reduced_motion = false;
  double now = 0;
  std::map<QString, Seen> seen;
};

std::vector<std::string> cluster(std::initializer_list<std::string> more) {
  std::vector<std::string> lines{"cluster brokers=3", "topic create t assignment=0:1:2 min.insync.replicas=2", "advance 1s"};
  lines.insert(lines.end(), more);
  return lines;
}

std::shared_ptr<const api::Snapshot> withoutPackets(api::Snapshot snapshot) {
  snapshot.packets.clear();
  return std::make_shared<const api::Snapshot>(std::move(snapshot));
}

QString oneRecord() { return CanvasText::tr("%n record(s)", nullptr, 1); }

class TestJourney : public QObject {
  Q_OBJECT
 private slots:
  void theLegsFollowEachOther_data() {
    QTest::addColumn<bool>("records");
    QTest::addColumn<bool>("reduced");
    QTest::newRow("matrix") << false << false;
    QTest::newRow("records view") << true << false;
    QTest::newRow("reduced motion") << false << true;
  }
  void theLegsFollowEachOther() {
    QFETCH(bool, records);
    QFETCH(bool, reduced);
    Film film(cluster({"producer start p topic=t rate=10/s count=1 acks=all"}), records);
    film.reduced_motion = reduced;
    film.play(3000);
    for (const char* copy : {"copy to 1", "copy to 2"}) {
      QVERIFY2(film.inOrder(oneRecord(), copy), copy);
      QVERIFY2(film.inOrder(copy, "crossing"), copy);
    }
    QVERIFY(film.inOrder("crossing", "ack"));
    QVERIFY(film.saw("committed"));
    QVERIFY(film.traffic.tracks().empty() && film.traffic.journeys().empty());

    // The logs change when a leg lands.
    QVERIFY(film.inOrder(oneRecord(), "in log 0") && film.seen["in log 0"].first <= film.seen["copy to 1"].first);
    QVERIFY(film.inOrder("copy to 1", "in log 1") && film.seen["in log 1"].first <= film.seen["crossing"].first);
    QVERIFY(film.inOrder("crossing", "below the high watermark"));

    for (const auto& [what, seen] : film.seen)
      if (reduced && what != "crossing" && what != "committed") QVERIFY2(seen.from == seen.to, qPrintable(what));
    if (reduced) return;
    for (const auto& [what, broker] : {std::pair{oneRecord(), 0}, {"copy to 1", 1}, {"copy to 2", 2}}) {
      const QRectF slot = recordRect(film.scene, film.fonts, kPartition, BrokerId{broker}, Offset{0}).value();
      QVERIFY2(QLineF(film.seen[what].to, slot.center()).length() < 0.06 * film.view.size.width(), qPrintable(what));
    }
  }

  void acksOneDoesNotWaitForTheFollowers() {
    Film film(cluster({"producer start p topic=t rate=10/s count=1 acks=1"}));
    film.play(3000);
    QVERIFY(film.inOrder(oneRecord(), "ack"));
    QVERIFY(film.saw("crossing") && film.seen["ack"].first < film.seen["crossing"].first);
  }

  void acksZeroGetsNoAcknowledgement() {
    Film film(cluster({"producer start p topic=t rate=10/s count=1 acks=0"}));
    film.play(3000);
    QVERIFY(film.inOrder(oneRecord(), "copy to 1"));
    QVERIFY(!film.saw("ack") && !film.sawDot(PacketKind::produce_answer));
  }

  void aRecordWaitsForALaggingFollower() {
    Film film(cluster({"freeze replica t-0 2", "advance 1s", "producer start p topic=t rate=10/s count=1 acks=all"}));
    film.play(4000);
    QVERIFY(film.saw("copy to 1"));
    QVERIFY(!film.saw("copy to 2") && !film.saw("crossing") && !film.saw("ack"));
    tests::run(film.session, "thaw replica t-0 2");
    film.play(3000);
    QVERIFY(film.inOrder("copy to 2", "crossing") && film.inOrder("crossing", "ack"));
  }

  void noCopyLandsOnABrokerThatIsDown() {
    Film film(cluster({"producer start p topic=t rate=10/s count=1 acks=all"}));
    while (!film.saw(oneRecord()) && film.now < 2000) film.frame();
    film.play(100);
    tests::run(film.session, "kill broker 2");
    film.play(3000);
    QVERIFY(film.saw("copy to 1") && film.saw("in log 2") && !film.saw("copy to 2"));
  }

  void aRejectedWriteBouncesWithItsError() {
    for (const bool records : {false, true}) {
      Film film(cluster({"stop broker 1", "stop broker 2", "advance 10s",
                         "producer start p topic=t rate=10/s count=1 acks=all retries=0 enable.idempotence=false"}),
                records);
      film.play(3000);
      QVERIFY(film.inOrder(oneRecord(), "error") && film.inOrder(oneRecord(), "NOT_ENOUGH_REPLICAS"));
      QVERIFY(film.seen["error"].to.x() < film.seen["error"].from.x());
      QVERIFY(film.seen["NOT_ENOUGH_REPLICAS"].last - film.seen["NOT_ENOUGH_REPLICAS"].first > 1000);
      for (const char* never : {"retry", "crossing", "ack", "in log 0"}) QVERIFY2(!film.saw(never), never);
    }
  }

  void aRetryRepeatsUntilItIsAcknowledged() {
    Film film(cluster({"stop broker 1", "stop broker 2", "advance 10s", "producer start p topic=t rate=10/s count=1 acks=all"}));
    film.play(5000);
    QCOMPARE(film.seen[oneRecord()].times, 1);
    QVERIFY(film.seen["retry"].times >= 3 && film.seen["error"].times >= 3);
    QVERIFY(film.seen["retry"].first >= film.seen["error"].first + Traffic::kGlideMs - kFrameMs);
    QVERIFY(!film.saw("ack"));
    tests::run(film.session, "start broker 1");
    film.play(12000);
    QVERIFY(film.inOrder("retry", "copy to 1") && film.inOrder("error", "copy to 1") && film.inOrder("crossing", "ack"));
    QCOMPARE(film.seen[oneRecord()].times, 1);
  }

  // Holding back each of many records would draw a healthy follower as lagging.
  void busyAndPausedLogsAreNeverHeldBack() {
    Film busy(cluster({"producer start p topic=t rate=10/s"}));
    busy.play(400);
    for (int frame = 0; frame < 150; ++frame) {
      busy.frame();
      QCOMPARE(busy.scene.snapshot, busy.latest);
      QVERIFY(std::ranges::count_if(busy.traffic.journeys(), [&](const Journey& j) { return j.end_ms > busy.now; }) <= 1);
    }
    QVERIFY(!busy.saw("ack") && !busy.saw(oneRecord()) && busy.sawDot(PacketKind::produce));

    Film calm(cluster({"producer start p topic=t rate=10/s count=1"}));
    calm.play(300);
    QVERIFY(calm.scene.snapshot != calm.latest);
    calm.pace.paused = true;
    calm.frame();
    QCOMPARE(calm.scene.snapshot, calm.latest);
  }

  void theRecordsViewFollowsOnlyItsOwnPartition() {
    Film film(cluster({"topic create other assignment=1:2", "producer start q topic=other rate=10/s", "advance 1s",
                       "producer start p topic=t rate=10/s count=1"}),
              true);
    film.detail.records.partition = kPartition;
    for (int frame = 0; frame < 50; ++frame) {
      film.frame();
      for (const Journey& journey : film.traffic.journeys()) QVERIFY(journey.part.partition == kPartition);
    }
    QVERIFY(film.inOrder(oneRecord(), "in log 0"));
  }

  void aWriteThatWaitsAtItsBrokerLeavesNoDot() {
    Film film(cluster({"producer start p topic=t rate=10/s", "advance 1s", "pause broker 0"}));
    film.play(4000);
    film.seen.clear();
    film.frame();
    QVERIFY(!film.sawDot(PacketKind::produce));
  }

  // Empty fetches and the replication of offset commits used to cross under the lag sliders.
  void anIdleClusterHasNoSpecks() {
    Film film(cluster({"producer start p topic=t count=1", "consumer start c group=g topic=t", "advance 4s"}));
    film.play(7000);
    std::erase_if(film.seen, [](const auto& entry) { return entry.first.startsWith("in log") || entry.first.startsWith("below"); });
    QVERIFY2(film.seen.empty(), film.seen.empty() ? "" : qPrintable(film.seen.begin()->first));
  }

  // Frames repaint only what moved, so a mark that is painted outside its rectangle would stay on the screen.
  void aJourneyLeavesNoTrail() {
    for (const bool records : {false, true}) {
      Film film(cluster({"producer start p topic=t rate=10/s count=3 acks=all"}));
      ClusterCanvas canvas;
      ClusterCanvas still;
      const auto first = withoutPackets(*film.next());
      for (ClusterCanvas* each : {&canvas, &still}) {
        each->resize(760, 560);
        each->apply(first);
        if (records) each->showRecords(kPartition);
      }
      canvas.show();
      QVERIFY(QTest::qWaitForWindowExposed(&canvas));
      for (int frame = 0; frame < 50; ++frame) canvas.apply(film.next());
      const auto last = withoutPackets(*film.next());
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

HW_WINDOW_SUITE("ui.journey", TestJourney)

}  // namespace test_journey

#include "test_journey.moc"
