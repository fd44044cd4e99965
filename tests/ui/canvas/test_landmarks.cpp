// Every landmark of a partition is on the screen, for random logs and window sizes, in the matrix and in the close-up.
// This includes the core before Qt, which defines `slots` as a macro.
#include "tests/ui/hand_window.h"

#include <QGuiApplication>
#include <QtTest>
#include <random>

#include "fake_snapshot.h"
#include "shapes.h"
#include "tests/seeds.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/offset_motion.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/scene.h"

namespace test_landmarks {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;

/// A cluster of three brokers whose first partition has random logs and one reader.
struct RandomCluster {
  explicit RandomCluster(int seed) : random(static_cast<std::uint64_t>(seed)), snapshot(fake::healthy(3, 1 + seed % 6)) {
    auto topic = std::make_shared<api::TopicView>(*snapshot->topics.front());
    partition = std::make_shared<api::PartitionView>(*topic->partitions.front());
    topic->partitions.front() = partition;
    snapshot->topics.front() = topic;
    end = 1 + below(std::int64_t{2} << below(24));
    start = below(3) == 0 ? below(end) : 0;
    high_watermark = before(end);
    for (api::ReplicaView& replica : partition->replicas) randomize(replica);
    position = before(high_watermark);
    group_offset = before(position);
    snapshot->groups.clear();
    snapshot->consumers.resize(1);
    snapshot->consumers.front().assigned = {{partition->id, partition->name, Offset{position}, Offset{group_offset}}};
    view.size = QSizeF(static_cast<double>(1000 + below(1600)), static_cast<double>(420 + below(800)));
  }

  std::int64_t below(std::int64_t limit) { return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(limit)); }
  std::int64_t before(std::int64_t offset) { return std::max(start, offset - below(std::int64_t{1} << below(22))); }

  void randomize(api::ReplicaView& replica) {
    replica.tail.clear();
    replica.epochs.resize(1);
    replica.online = replica.leader || below(3) > 0;
    replica.in_isr = replica.leader;
    replica.log_start = Offset{start};
    replica.leo = Offset{replica.leader ? end : before(end + (replica.online ? 0 : below(100)))};
    replica.divergent_from = kNoOffset;
    if (const std::int64_t common = before(std::min(replica.leo.v, end));
        !replica.leader && common < replica.leo.v && (replica.leo.v > end || below(3) == 0))
      replica.divergent_from = Offset{common};
    const Offset common = replica.divergent_from.v >= 0 ? replica.divergent_from : replica.leo;
    replica.hw = std::min(Offset{high_watermark}, common);
    replica.behind = end - common.v;
  }

  std::mt19937_64 random;
  std::shared_ptr<api::Snapshot> snapshot;
  std::shared_ptr<api::PartitionView> partition;
  ViewState view;
  std::int64_t start = 0, end = 0, high_watermark = 0, position = 0, group_offset = 0;
};

bool looksRight(const RandomCluster& cluster, const api::ReplicaView& replica, Term look, std::int64_t offset) {
  if (offset < cluster.start) return look == Term::deleted;
  if (replica.divergent_from.v >= 0 && offset >= replica.divergent_from.v) return look == Term::divergent;
  return look == Term::alone || look == (offset < cluster.high_watermark ? Term::committed : Term::uncommitted);
}

/// Returns what is wrong with one replica's log, or nothing. The boxes must cover every offset once, each in its true state.
QString faultOf(const RandomCluster& cluster, const api::ReplicaView& replica, const RecordsRow& log, double high_watermark_x) {
  if (!QRectF(QPointF(), cluster.view.size).contains(log.lane)) return QStringLiteral("the log leaves the window");
  std::int64_t next = 0;
  for (const RecordBox& box : log.boxes) {
    const QString where = QStringLiteral(" at offset %1").arg(box.offset);
    if (box.offset != next) return QStringLiteral("a hole") + where;
    next += box.count;
    if (!log.lane.adjusted(-1, 0, 1.5, 0).contains(box.rect)) return QStringLiteral("a box outside the log") + where;
    if (!looksRight(cluster, replica, box.look, box.offset) || !looksRight(cluster, replica, box.look, next - 1))
      return QStringLiteral("a wrong state") + where;
    const bool committed = next <= cluster.high_watermark;
    if (committed ? box.rect.right() > high_watermark_x + 1.5 : box.rect.left() < high_watermark_x - 1.5)
      return QStringLiteral("a box on the wrong side of the high watermark") + where;
  }
  if (next != replica.leo.v) return QStringLiteral("the log ends at %1, not at %2").arg(next).arg(replica.leo.v);
  return {};
}

/// The number of records that a replica's marks of one term stand for. A mark outside `area` does not count.
std::int64_t marked(const Scene& scene, Term term, BrokerId broker, const QRectF& area) {
  std::int64_t records = 0;
  for (const Shape& mark : shapesOf(scene.picture.shapes, Shape::Kind::box, term, broker))
    if (grown(area, 1.5).contains(mark.rect)) records += mark.subject.count;
  return records;
}

bool names(const Scene& scene, const QRectF& area, const QString& text) {
  return textsIn(scene.picture.shapes, area).contains(text);
}

class TestLandmarks : public QObject {
  Q_OBJECT

  const Fonts fonts_{QGuiApplication::font()};
  const int seeds_ = tests::seeds(300, 20000);

 private slots:
  void everyLandmarkIsInTheMatrix() {
    for (int seed = 0; seed < seeds_; ++seed) {
      RandomCluster cluster(seed);
      cluster.view.details = seed % 2 == 1;
      const QString name = QStringLiteral("seed %1").arg(seed);
      const Scene scene = makeScene(cluster.snapshot, cluster.view, fonts_);
      for (const api::ReplicaView& replica : cluster.partition->replicas) {
        const QRectF cell = scene.replicaRect(cluster.partition->id, replica.broker);
        const auto records = [&](Term term) { return marked(scene, term, replica.broker, cell); };
        const bool diverges = replica.divergent_from.v >= 0;
        const std::int64_t common = diverges ? replica.divergent_from.v : replica.leo.v;
        QVERIFY2((records(Term::committed) > 0) == (replica.hw.v > cluster.start), qPrintable(name));
        QVERIFY2(records(Term::uncommitted) + records(Term::alone) == common - replica.hw.v, qPrintable(name));
        QVERIFY2(records(Term::divergent) == replica.leo.v - common, qPrintable(name));
        QVERIFY2(records(Term::missing) == (diverges ? 0 : cluster.end - common), qPrintable(name));
        const bool has_offset = !textsIn(scene.picture.shapes, cell).filter("LEO " + offsetText(replica.leo.v)).isEmpty();
        QVERIFY2(cluster.view.details ? has_offset || cell.height() < 46 : !has_offset, qPrintable(name));
      }
    }
  }

  void everyLandmarkIsInTheCloseUp() {
    for (int seed = 0; seed < seeds_; ++seed) {
      RandomCluster cluster(seed);
      const QString name = QStringLiteral("seed %1: ").arg(seed);
      cluster.view.records = cluster.partition->id;
      cluster.view.details = true;
      if (seed % 4 == 0) cluster.view.records_from = cluster.before(cluster.end);
      const Scene scene = makeScene(cluster.snapshot, cluster.view, fonts_);
      const auto first = [&scene](Shape::Kind kind, Term term) { return shapesOf(scene.picture.shapes, kind, term).at(0); };
      QVERIFY2(first(Shape::Kind::text, Term::high_watermark).text.contains(offsetText(cluster.high_watermark)), qPrintable(name));
      const double high_watermark = first(Shape::Kind::box, Term::high_watermark).rect.center().x();
      for (const api::ReplicaView& replica : cluster.partition->replicas) {
        const RecordsRow& row = *scene.records->row(replica.broker);
        QCOMPARE(name + faultOf(cluster, replica, row, high_watermark), name);
        QVERIFY2(marked(scene, Term::missing, replica.broker, row.lane) == std::max<std::int64_t>(0, cluster.end - replica.leo.v),
                 qPrintable(name));
        // A lower row has no line for labels.
        const QString end = offsetText(replica.leo.v);
        QVERIFY2(row.rect.height() < 58 || names(scene, row.rect, "log end " + end),
                 qPrintable(name + end + " is not among " + textsIn(scene.picture.shapes, row.rect).join('|')));
      }
      const QRectF position = first(Shape::Kind::polygon, Term::position).rect;
      const double group_offset = first(Shape::Kind::icon, Term::group_offset).rect.center().x();
      QVERIFY2(group_offset >= scene.records->scale.left && position.bottom() < cluster.view.size.height(), qPrintable(name));
      QCOMPARE(group_offset + 0.6 < position.right(), cluster.group_offset < cluster.position);
      QCOMPARE(position.right() + 0.6 < high_watermark, cluster.position < cluster.high_watermark);
      const QRectF card = scene.find("consumer/c1")->rect;
      const QRectF line(0, card.top(), cluster.view.size.width(), card.height());
      QVERIFY2(card.height() < 50 || (names(scene, line, "position " + offsetText(cluster.position)) &&
                                      names(scene, line, "group offset " + offsetText(cluster.group_offset))),
               qPrintable(name));
    }
  }

  void theCloseUpLabelsEveryTileAndBarAtEveryHeight() {
    const auto snapshot = fake::healthy(3, 6);
    const api::PartitionView& partition = *snapshot->topics.front()->partitions.front();
    int bars = 0;
    for (int height = 478; height <= 900; height += 4) {
      const Scene scene = makeScene(snapshot, {.size = QSizeF(1280, height), .records = partition.id}, fonts_);
      const std::vector<RecordBox>& boxes = scene.records->row(partition.leader)->boxes;
      for (const RecordBox& box : boxes) {
        bars += box.count > 1 ? 1 : 0;
        QVERIFY2(textsIn(scene.picture.shapes, box.rect).join(' ').contains(QRegularExpression("\\d")),
                 qPrintable(QStringLiteral("height %1, offset %2").arg(height).arg(box.offset)));
      }
      const std::int64_t newest = partition.replicas.front().leo.v - 1;
      QVERIFY(names(scene, boxes.back().rect, offsetEndText(newest)) || names(scene, boxes.back().rect, QString::number(newest)));
      QVERIFY(boxes.back().rect.height() < 2.5 * boxes.back().rect.width());
    }
    QVERIFY(bars > 100);
  }

  void theAxisGlidesToItsNextStepAndRests() {
    const auto axis_at = [](std::int64_t end) {
      return OffsetAxis({.end = end, .width = 200, .record_width = 10, .fold_width = 40});
    };
    OffsetMotion motion;
    const double before = motion.shown({}, axis_at(99)).x(98);
    QVERIFY(!motion.advance(16));
    const OffsetAxis next = axis_at(100);
    QCOMPARE(motion.shown({}, next).x(98), before);
    QVERIFY(motion.advance(16));
    const double between = motion.shown({}, next).x(98);
    QVERIFY(next.x(98) < between && between < before);
    QVERIFY(motion.advance(-1000));
    QCOMPARE(motion.shown({}, next).x(98), between);
    QVERIFY(motion.advance(1000));
    QVERIFY(motion.shown({}, next) == next && !motion.advance(16));
  }
};

HW_WINDOW_SUITE("ui.canvas.landmarks", TestLandmarks)

}  // namespace test_landmarks

#include "test_landmarks.moc"
