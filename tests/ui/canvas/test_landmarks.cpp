// Every landmark of a partition is on the screen, for random logs and window sizes, in the matrix and in the records view.
// This includes the core before Qt, which defines `slots` as a macro.
#include "tests/ui/hand_window.h"

#include <QGuiApplication>
#include <QtTest>
#include <random>

#include "fake_snapshot.h"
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
using Look = RecordBox::Look;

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

bool looksRight(const RandomCluster& cluster, const api::ReplicaView& replica, Look look, std::int64_t offset) {
  if (offset < cluster.start) return look == Look::deleted;
  if (replica.divergent_from.v >= 0 && offset >= replica.divergent_from.v) return look == Look::divergent;
  return look == Look::alone || look == (offset < cluster.high_watermark ? Look::committed : Look::uncommitted);
}

/// Returns what is wrong with one replica's log, or nothing. The boxes must cover every offset once, each in its true state.
QString faultOf(const RandomCluster& cluster, const api::ReplicaView& replica, const LogLayout& log, double high_watermark_x) {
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
  if (log.gap.isEmpty() != (replica.leo.v >= cluster.end)) return QStringLiteral("a wrong gap");
  return {};
}

bool names(const std::vector<TextBox>& texts, const QString& start) {
  return std::any_of(texts.begin(), texts.end(), [&](const TextBox& text) { return text.text.startsWith(start); });
}

class TestLandmarks : public QObject {
  Q_OBJECT

  const Fonts fonts_{QGuiApplication::font()};
  const int seeds_ = tests::seeds(300, 20000);

 private slots:
  void everyLandmarkIsInTheMatrix() {
    // Here, the log end offset and a long high watermark compete for the only line of a cell.
    constexpr int kCrowdedLine = 1203;
    // Here, long offsets have the narrowest lane beside a role.
    constexpr int kNarrowLane = 5032;
    for (int run = -2; run < seeds_; ++run) {
      const int seed = run == -2 ? kCrowdedLine : run == -1 ? kNarrowLane : run;
      RandomCluster cluster(seed);
      cluster.view.details = seed % 2 == 1;
      const QString name = QStringLiteral("seed %1: ").arg(seed);
      const Scene scene = makeScene(cluster.snapshot, cluster.view, fonts_, {}, {});
      const api::PartitionView& partition = *cluster.partition;
      const int row = scene.layout.rowOf(partition.id);
      const std::optional<QRectF> uncommitted =
          recordRect(scene, fonts_, partition.id, partition.leader, Offset{cluster.high_watermark});
      QVERIFY2(uncommitted.has_value(), qPrintable(name));
      const double from_left = uncommitted->left() - scene.layout.cellRect(row, scene.layout.columnOf(partition.leader)).left();
      for (const api::ReplicaView& replica : partition.replicas) {
        const QRectF rect = scene.layout.cellRect(row, scene.layout.columnOf(replica.broker));
        const CellLayout cell = layoutCell(partition, replica, rect, scene.layout.level, shownScale(scene, row), fonts_, 0,
                                           cellNoteOf(*cluster.snapshot, cluster.view, partition, replica));
        QCOMPARE(name + faultOf(cluster, replica, cell.log, rect.left() + from_left), name);
        // Tiles lose their numbers only if they are too low, or had to shrink to make room for all landmarks.
        const double needed = numberedRecordWidth(scene.scaleOf(row)->landmarks.end, FontRole::tiny, fonts_);
        for (const RecordBox& box : cell.log.boxes)
          QVERIFY2(
              box.count > 1 || box.rect.height() < 13 || shownAxis(scene, row).record_width() < needed || !box.number.isEmpty(),
              qPrintable(name));
        if (!replica.leader) continue;
        QVERIFY2(std::abs(cell.hw_x - uncommitted->left()) <= 0.5, qPrintable(name));
        const bool has_line = cluster.view.details && cellFrame(rect, scene.layout.level, true, fonts_).is_stacked;
        QVERIFY2(names(cell.texts, QStringLiteral("HW")) == has_line, qPrintable(name));
        QCOMPARE(cell.groups.size(), cluster.view.details ? 1U : 0U);
        if (cell.groups.empty()) continue;
        const GroupMark mark = cell.groups.front();
        QVERIFY2(rect.left() < mark.group_offset && mark.group_offset <= mark.position && mark.position <= cell.hw_x,
                 qPrintable(name));
      }
    }
  }

  void everyLandmarkIsInTheRecordsView() {
    for (int seed = 0; seed < seeds_; ++seed) {
      RandomCluster cluster(seed);
      const QString name = QStringLiteral("seed %1: ").arg(seed);
      cluster.view.records = cluster.partition->id;
      if (seed % 4 == 0) cluster.view.records_from = cluster.before(cluster.end);
      const Scene scene = makeScene(cluster.snapshot, cluster.view, fonts_, {}, {});
      const RecordsLayout& records = *scene.records;
      QVERIFY2(names(records.texts, QStringLiteral("High watermark ") + offsetText(cluster.high_watermark)), qPrintable(name));
      const double high_watermark = records.hw_line.x1();
      for (const api::ReplicaView& replica : cluster.partition->replicas) {
        const RecordsRow& row = *records.row(replica.broker);
        QCOMPARE(name + faultOf(cluster, replica, row.log, high_watermark), name);
        QVERIFY2(names(row.texts, QStringLiteral("log end ") + offsetText(replica.leo.v)), qPrintable(name));
      }
      QCOMPARE(records.groups.size(), std::size_t{1});
      const RecordsGroupRow& group = records.groups.front();
      const GroupTrack& track = group.tracks.front();
      QVERIFY2(track.group_offset_x >= records.scale.left, qPrintable(name));
      QCOMPARE(track.group_offset_x < track.position_x, cluster.group_offset < cluster.position);
      QCOMPARE(track.position_x < high_watermark, cluster.position < cluster.high_watermark);
      QVERIFY2(names(group.texts, QStringLiteral("position ")) && names(group.texts, QStringLiteral("group offset ")),
               qPrintable(name));
      QVERIFY2(group.rect.bottom() <= records.area.bottom() + 1, qPrintable(name));
    }
  }

  void aFoldOfTheDefaultClusterHasItsSizeAtEveryHeight() {
    const auto snapshot = fake::healthy(3, 6);
    // The default cluster has no racks, whose band would take some of the height.
    for (auto& broker : snapshot->brokers) {
      auto without_rack = std::make_shared<api::BrokerView>(*broker);
      without_rack->rack.clear();
      broker = std::move(without_rack);
    }
    int folds = 0;
    for (int height = 478; height <= 900; height += 4) {
      ViewState view;
      view.details = true;
      view.size = {1280, static_cast<double>(height)};
      const Scene scene = makeScene(snapshot, view, fonts_, {}, {});
      const api::PartitionView& partition = *snapshot->topics.front()->partitions.front();
      const int row = scene.layout.rowOf(partition.id);
      const CellLayout cell = layoutCell(partition, partition.replicas.front(), scene.layout.cellRect(row, 0), scene.layout.level,
                                         shownScale(scene, row), fonts_);
      for (const RecordBox& box : cell.log.boxes) {
        folds += box.count > 1 ? 1 : 0;
        QVERIFY2(box.count == 1 || !box.number.isEmpty(), qPrintable(QStringLiteral("height %1").arg(height)));
      }
    }
    QVERIFY(folds > 100);
  }

  void aTallCellShowsNumberedRecords() {
    ViewState view;
    view.size = {1280, 520};
    const auto snapshot = fake::healthy(3, 1);
    const Scene scene = makeScene(snapshot, view, fonts_, {}, {});
    const api::PartitionView& partition = *snapshot->topics.front()->partitions.front();
    const int row = scene.layout.rowOf(partition.id);
    const CellLayout cell = layoutCell(partition, partition.replicas.front(), scene.layout.cellRect(row, 0), scene.layout.level,
                                       shownScale(scene, row), fonts_);
    QVERIFY(cell.rect.height() > 200);
    const RecordBox& newest = cell.log.boxes.back();
    QCOMPARE(newest.number, offsetEndText(partition.replicas.front().leo.v - 1));
    QVERIFY(newest.rect.height() < 2.5 * newest.rect.width());
  }

  void theAxisGlidesToItsNextStepAndRests() {
    const auto axis_at = [](std::int64_t end) {
      return api::OffsetAxis({.end = end, .width = 200, .record_width = 10, .fold_width = 40});
    };
    OffsetMotion motion;
    const double before = motion.shown({}, axis_at(99)).x(98);
    QVERIFY(!motion.advance(16));
    const api::OffsetAxis next = axis_at(100);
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
