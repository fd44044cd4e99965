// What the canvas promises about its room: legible texts, larger clusters on a small screen, and controls that stay put.
// This includes the core before Qt, which defines `slots` as a macro.
#include "tests/ui/hand_window.h"

#include <QtTest>
#include <algorithm>
#include <random>

#include "fake_snapshot.h"
#include "shapes.h"
#include "simulated.h"
#include "tests/seeds.h"
#include "tests/ui/canvas_probe.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/record_marks.h"

namespace test_fit {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;

/// The canvas of a window of 1366x768.
constexpr QSize kLaptop(1366, 530);

/// Qt tells a hidden widget its size only when it is shown.
void resizeHidden(ClusterCanvas& canvas, QSize size) {
  QResizeEvent event(size, canvas.size());
  canvas.resize(size);
  QCoreApplication::sendEvent(&canvas, &event);
}

void pointAt(ClusterCanvas& canvas, QPointF at) {
  QMouseEvent move(QEvent::MouseMove, at, canvas.mapToGlobal(at), Qt::NoButton, Qt::NoButton, {});
  QCoreApplication::sendEvent(&canvas, &move);
}

std::shared_ptr<const api::Snapshot> clusterOf(const std::string& cluster, int partitions, const std::string& last = "advance 1s") {
  return simulated::after({cluster, "topic create test_repli replication=3 partitions=" + std::to_string(partitions),
                           "producer start orders topic=test_repli rate=10/s key=sequence",
                           "consumer start c1 group=g1 topic=test_repli", "advance 5s", last});
}

/// A cluster and a window that change at random, one thing at a time.
class ChangingLayout {
 public:
  explicit ChangingLayout(int seed)
      : random_(static_cast<std::uint64_t>(seed)),
        has_racks_(below(2) == 0),
        partitions_(1 + below(12)),
        window_(1200 + below(800), 500 + below(400)),
        panels_(200 + below(320), 120 + below(140)) {}

  QString change() {
    const int step = below(2) == 0 ? 1 : -1;
    const auto count = [step](int& number, int least, int most, const char* noun) {
      number = std::clamp(number + step, least, most);
      return QStringLiteral("%1 %2").arg(number).arg(noun);
    };
    const auto toggle = [](bool& option, const char* name) {
      option = !option;
      return QStringLiteral("%1 %2").arg(name, option ? "on" : "off");
    };
    switch (below(11)) {
      case 0:
        return count(producers_, 0, 4, "producers");
      case 1:
        return count(topics_, 1, 3, "topics");
      case 2:
        return count(brokers_, 3, 12, "brokers");
      case 3:
        return toggle(has_delay_, "link delay");
      case 4:
        return toggle(details_, "details");
      case 5:
        return toggle(rebalances_, "rebalance");
      case 6:
        return toggle(has_bottom_panel_, "bottom panel");
      case 7:
      case 8:
        return toggle(has_side_panel_, "side panel");
      default:
        return count(consumers_, 0, 8, "consumers");
    }
  }

  void applyTo(ClusterCanvas& canvas) const {
    resizeHidden(canvas, window_ - QSize(has_side_panel_ ? panels_.width() : 0, has_bottom_panel_ ? panels_.height() : 0));
    canvas.setShowDetails(details_);
    canvas.apply(snapshot());
  }

 private:
  int below(int limit) { return static_cast<int>(random_() % static_cast<std::uint64_t>(limit)); }

  std::shared_ptr<api::Snapshot> snapshot() const {
    auto snapshot = fake::healthy(brokers_, partitions_);
    for (auto& broker : snapshot->brokers) {
      auto copy = std::make_shared<api::BrokerView>(*broker);
      if (!has_racks_) copy->rack.clear();
      broker = std::move(copy);
    }
    for (int i = 1; i < topics_; ++i) addTopic(*snapshot);
    snapshot->producers.resize(static_cast<std::size_t>(producers_), snapshot->producers.front());
    for (int i = 0; api::ProducerView & producer : snapshot->producers) {
      producer.index = ProducerIndex{i++};
      producer.name = "p" + std::to_string(i);
    }
    addGroup(*snapshot);
    if (has_delay_) snapshot->links.push_back({.from = node(BrokerId{0}), .to = node(BrokerId{1}), .delay = millis(200)});
    return snapshot;
  }

  static void addTopic(api::Snapshot& snapshot) {
    auto topic = std::make_shared<api::TopicView>(*snapshot.topics.front());
    topic->index = TopicIndex{static_cast<int>(snapshot.topics.size())};
    topic->name = "topic" + std::to_string(topic->index.v);
    for (auto& partition : topic->partitions) {
      auto copy = std::make_shared<api::PartitionView>(*partition);
      copy->id.topic = topic->index;
      copy->name = topic->name + '-' + std::to_string(copy->id.partition.v);
      partition = std::move(copy);
    }
    snapshot.topics.push_back(std::move(topic));
  }

  /// The partitions are assigned by range, so members beyond their number are idle.
  void addGroup(api::Snapshot& snapshot) const {
    snapshot.groups.resize(1);
    if (rebalances_) snapshot.groups.front().standing = api::GroupState::preparing_rebalance;
    snapshot.consumers.assign(static_cast<std::size_t>(consumers_), snapshot.consumers.front());
    for (int i = 0; api::ConsumerView & consumer : snapshot.consumers) {
      consumer.index = ConsumerIndex{i};
      consumer.name = (i % 3 == 2 ? "a-long-name-" : "c") + std::to_string(i);
      consumer.assigned.clear();
      for (const auto& partition : snapshot.topics.front()->partitions)
        if (partition->id.partition.v * consumers_ / partitions_ == i)
          consumer.assigned.push_back({partition->id, partition->name, Offset{1234560}, Offset{1234560}});
      ++i;
    }
  }

  std::mt19937_64 random_;
  const bool has_racks_;
  const int partitions_;
  const QSize window_;
  /// The width of the panel at the side, and the height of the one at the bottom.
  const QSize panels_;
  int brokers_ = 3;
  int topics_ = 1;
  int producers_ = 1;
  int consumers_ = 2;
  bool has_delay_ = false;
  bool details_ = false;
  bool rebalances_ = false;
  bool has_side_panel_ = false;
  bool has_bottom_panel_ = false;
};

std::vector<Control> buttonsOf(const ClusterCanvas& canvas, std::initializer_list<ControlKind> kinds) {
  std::vector<Control> buttons;
  for (const Control& control : CanvasProbe::scene(canvas).controls)
    if (std::ranges::count(kinds, control.kind) > 0 && !control.seen.isEmpty()) buttons.push_back(control);
  return buttons;
}

class TestFit : public QObject {
  Q_OBJECT

 private slots:
  void killNeverTakesThePlaceOfStop_data() {
    QTest::addColumn<bool>("is_close");
    QTest::newRow("matrix") << false;
    QTest::newRow("close-up") << true;
  }

  void killNeverTakesThePlaceOfStop() {
    QFETCH(const bool, is_close);
    std::set<ControlKind> checked;
    for (int seed = 0; seed < tests::seeds(40, 400); ++seed) {
      ChangingLayout layout(seed);
      ClusterCanvas canvas;
      canvas.setReducedMotion(true);
      layout.applyTo(canvas);
      if (is_close) canvas.showRecords({TopicIndex{0}, PartitionIndex{0}});
      for (int step = 0; step < 30; ++step) {
        const std::vector<Control> stops = buttonsOf(canvas, {ControlKind::power, ControlKind::consumer_power});
        const QString change = layout.change();
        layout.applyTo(canvas);
        QCOMPARE(CanvasProbe::scene(canvas).records != nullptr, is_close);
        for (const Control& kill : buttonsOf(canvas, {ControlKind::kill, ControlKind::consumer_kill, ControlKind::rack_kill})) {
          const auto stop =
              std::ranges::find_if(stops, [&](const Control& each) { return kill.seen.contains(each.seen.center()); });
          if (stop != stops.end())
            QFAIL(qPrintable(
                QStringLiteral("seed %1, step %2, %3: %4 replaces %5").arg(seed).arg(step).arg(change, kill.id, stop->id)));
          checked.insert(kill.kind);
        }
        for (const Control& stop : stops) checked.insert(stop.kind);
      }
    }
    QCOMPARE(checked.size(), is_close ? 4U : 5U);
  }

  void noTextIsUnderThirteenPixels() {
    for (const auto& [state, snapshot] : simulated::statesOfTheDefaultCluster()) {
      ClusterCanvas canvas;
      resizeHidden(canvas, kLaptop);
      canvas.apply(snapshot);
      for (const int view : {0, 1, 2, 3}) {
        canvas.setShowDetails(view % 2 == 1);
        canvas.showRecords(view < 2 ? TopicPartition{} : simulated::kClosePartition);
        pointAt(canvas, canvas.controlRect("broker/0").center());
        int texts = 0;
        for (const Shape& shape : CanvasProbe::shapes(canvas)) {
          if (!isVisibleText(shape)) continue;
          ++texts;
          QVERIFY2(CanvasProbe::scene(canvas).fonts().font(shape.font).pixelSize() >= 13, qPrintable(state + ": " + shape.text));
        }
        QVERIFY2(texts > 30, qPrintable(state));
      }
    }
  }

  void largerClustersFitWithoutScrolling_data() {
    QTest::addColumn<QString>("cluster");
    QTest::addColumn<int>("partitions");
    QTest::newRow("6 brokers") << "cluster brokers=6" << 24;
    QTest::newRow("3 racks") << "cluster brokers=6 racks=a,b,c" << 24;
    QTest::newRow("3 racks with controllers") << "cluster brokers=6 racks=a,b,c controllers=3 controller-racks=a,b,c" << 24;
    QTest::newRow("12 brokers") << "cluster brokers=12" << 12;
  }

  void largerClustersFitWithoutScrolling() {
    QFETCH(const QString, cluster);
    QFETCH(const int, partitions);
    ClusterCanvas canvas;
    resizeHidden(canvas, kLaptop);
    canvas.apply(clusterOf(cluster.toStdString(), partitions));
    const Scene& scene = CanvasProbe::scene(canvas);
    QVERIFY(scene.layout.scroll_bar.isEmpty() && scene.layout.scroll_bar_x.isEmpty());
    const std::vector<Control> cells = buttonsOf(canvas, {ControlKind::cell});
    QCOMPARE(std::ssize(cells), 3 * partitions);
    for (const Control& cell : cells) QCOMPARE(cell.seen, cell.rect);
    for (const Control& row : buttonsOf(canvas, {ControlKind::partition})) {
      const QStringList texts = textsIn(scene.picture.shapes, row.seen);
      QCOMPARE(texts.value(0), partitionLabel(row.target.partition.partition));
      QVERIFY2(texts.value(1).count(',') == 2 && texts.value(2).count(',') == 2, qPrintable(texts.join(' ')));
    }
  }

  void moreRowsScroll() {
    ClusterCanvas canvas;
    resizeHidden(canvas, kLaptop);
    canvas.apply(clusterOf("cluster brokers=6", 60));
    QVERIFY(!CanvasProbe::scene(canvas).layout.scroll_bar.isEmpty());
    QVERIFY(canvas.controlRect("partition/test_repli-59").isEmpty());
    QTest::keyClick(&canvas, Qt::Key_End);
    QVERIFY(wordsOn(CanvasProbe::scene(canvas), "partition/test_repli-59").startsWith("P59"));
    QVERIFY(canvas.controlRect("partition/test_repli-0").isEmpty());
  }

  void theArrowKeysReachEveryRow() {
    ClusterCanvas canvas;
    resizeHidden(canvas, kLaptop);
    canvas.apply(fake::healthy(3, 60));
    canvas.focusControl("partition/test_repli-0");
    for (const auto& [key, last] : {std::pair(Qt::Key_Down, "partition/test_repli-59"), {Qt::Key_Up, "partition/test_repli-0"}}) {
      for (int i = 0; i < 130 && CanvasProbe::focusedControl(canvas) != last; ++i) QTest::keyClick(&canvas, key);
      QCOMPARE(CanvasProbe::focusedControl(canvas), last);
    }
  }

  void aNarrowBrokerDrawsItsControlsOnHoverAndFocus() {
    ClusterCanvas canvas;
    resizeHidden(canvas, kLaptop);
    canvas.apply(clusterOf("cluster brokers=6", 24));
    const auto drawn = [&canvas] {
      QStringList ids;
      for (const Control& control : buttonsOf(canvas, {ControlKind::power, ControlKind::kill, ControlKind::lag}))
        if (isControlDrawn(control)) ids << control.id;
      return ids;
    };
    QCOMPARE(drawn(), QStringList());
    pointAt(canvas, canvas.controlRect("broker/4").center());
    QCOMPARE(drawn(), (QStringList{"broker/4/power", "broker/4/kill", "broker/4/lag"}));
    pointAt(canvas, {1, 1});
    QCOMPARE(drawn(), QStringList());
    canvas.focusControl("broker/2/kill");
    QCOMPARE(drawn(), (QStringList{"broker/2/power", "broker/2/kill", "broker/2/lag"}));
    canvas.focusControl("add/topic");
    canvas.apply(clusterOf("cluster brokers=6", 24, "kill broker 1"));
    QCOMPARE(drawn(), QStringList{"broker/1/power"});
  }

  void aHealthyRackLinkIsNotDrawn() {
    ClusterCanvas canvas;
    resizeHidden(canvas, kLaptop);
    canvas.apply(clusterOf("cluster brokers=6 racks=a,b,c", 24));
    QVERIFY(canvas.controlIds().contains("rack/b"));
    QCOMPARE(canvas.controlIds().filter("link"), QStringList());
    QCOMPARE(textsIn(CanvasProbe::shapes(canvas), canvas.rect()).filter("delay"), QStringList());
    canvas.apply(clusterOf("cluster brokers=6 racks=a,b,c", 24, "delay rack:a<->rack:b 40ms"));
    QCOMPARE(canvas.controlIds().filter("link"), QStringList{"rack-link/a/b"});
    QVERIFY(wordsOn(CanvasProbe::scene(canvas), "rack-link/a/b").contains("40 ms"));
  }

  void aBarGrowsWithItsCount() {
    for (const double room : {60.0, 100.0, 200.0, 400.0}) {
      for (const double pitch : {7.0, 10.0, 15.0}) {
        QCOMPARE(amountLength(0, room, pitch), 0.0);
        for (std::int64_t count = 1; count < 100'000'000; count += 1 + count / 50) {
          QVERIFY(amountLength(count, room, pitch) > amountLength(count - 1, room, pitch));
          QVERIFY(amountLength(count, room, pitch) < room);
        }
        QVERIFY2(amountLength(101, room, pitch) >= 1.4 * amountLength(9, room, pitch),
                 qPrintable(QStringLiteral("room %1, pitch %2").arg(room).arg(pitch)));
      }
    }
  }
};

HW_WINDOW_SUITE("ui.canvas.fit", TestFit)

}  // namespace test_fit

#include "test_fit.moc"
