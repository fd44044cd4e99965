// The map of many brokers on the real core: its counts are the cluster's, what it says would help does help, and it is worked by mouse and keys.
#include "core/explain/recovery.h"
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>

#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/dialogs/dialogs.h"
#include "ui/docks/events_panel.h"
#include "ui/docks/table_panel.h"
#include "ui/docks/tables_view.h"
#include "ui/map/causes_panel.h"
#include "ui/map/cluster_map.h"
#include "ui/shared/text.h"
#include "ui/shell/views.h"

namespace test_map {

using namespace hw;
using namespace hw::ui;

namespace {

const std::vector<std::string> kBroken{"cluster brokers=12 racks=a,b,c", "topic create orders partitions=40 replication=3 min.insync.replicas=2",
                                       "topic create audit partitions=30 replication=2", "advance 3s", "kill broker 2", "kill broker 7", "pause broker 9", "advance 40s"};

bool works(const api::Snapshot& s, TopicPartition id, explain::PartitionStatus trouble) {
  const auto p = findPartition(s, id);
  return p && p->leader.v >= 0 && (trouble != explain::PartitionStatus::under_min_isr || !p->under_min_isr);
}

}  // namespace

class TestMap : public QObject, private HandWindow {
  Q_OBJECT
  std::shared_ptr<const api::Snapshot> after(std::vector<std::string> lines, const std::vector<std::string>& more) {
    lines.insert(lines.end(), more.begin(), more.end());
    start(tests::session(lines), {.paused = true});
    return window_->bridge().current();
  }
  static std::string back(BrokerId id) { return (id.v == 9 ? "resume broker " : "start broker ") + std::to_string(id.v); }
  MapPicture& picture() { return window_->map().picture(); }
  bool mapIsShown() { return window_->map().isVisible(); }

 private slots:
  void initTestCase() { applyStyle(*qApp, {}); }
  void cleanup() { closeAll(); }

  // Ids as people make them of addresses, in the order in which they were named.
  void anyIdsInAnyOrder() {
    const auto s = after({"cluster ids=2000000000,1,7", "topic create t assignment=2000000000:1", "advance 2s", "kill broker 2000000000", "kill broker 1", "advance 20s"}, {});
    window_->views().choose(Views::View::map);
    const std::vector<explain::Recovery> all = explain::recoveries_of(*s);
    QCOMPARE(all.size(), std::size_t{1});
    QCOMPARE(all[0].status, explain::PartitionStatus::offline);
    QCOMPARE(all[0].awaited.size(), std::size_t{1});
    QCOMPARE(map::census(*s).tiles.size(), std::size_t{3});
  }

  void aLaggingFollowerIsNotCalledInSync() {
    after({"cluster brokers=2", "topic create t assignment=0:1", "producer start p topic=t rate=20/s", "advance 2s", "lag broker 1 5s", "advance 4s"}, {});
    window_->views().choose(Views::View::map);
    QStringList texts;
    for (const PaintedText& painted : paintedTexts(window_->map())) texts << painted.text;
    QVERIFY2(texts.join('|').contains("Lagging") && !texts.contains("In sync") && !texts.contains("Follower"),
             qPrintable(texts.join('|')));
  }

  void aClusterWithALaggingFollowerIsNotCalledHealthy() {
    const auto is_called_healthy = [this](const std::vector<std::string>& fault) {
      after({"cluster brokers=2", "topic create t assignment=0:1", "producer start p topic=t rate=20/s", "advance 2s"}, fault);
      window_->views().choose(Views::View::map);
      return std::ranges::any_of(window_->map().findChildren<QLabel*>(),
                                 [](const QLabel* label) { return label->text() == "Healthy" && !label->isHidden(); });
    };
    QVERIFY(is_called_healthy({"advance 4s"}));
    QVERIFY(!is_called_healthy({"lag broker 1 5s", "advance 4s"}));
  }

  void everyTileWithAnOfflinePartitionHasItsSign() {
    const auto s = after({"cluster brokers=100", "topic create t partitions=10000 replication=3"},
                         {"advance 1s", "kill broker 0"});
    const QImage image = picture().grab().toImage();
    const map::Census census = map::census(*s);
    int signs = 0;
    for (std::size_t i = 1; i < census.tiles.size(); ++i) {
      const map::Mark& worst = census.tiles[i].front();
      if (worst.trouble != explain::PartitionStatus::unreachable_leader) continue;
      const QPoint corner = picture().markOf(worst.partition->id, s->brokers[i]->id).topLeft().toPoint();
      // The sign reaches below the row of marks in which the offline replicas are.
      bool has_red = false;
      for (int x = 0; x < 11; ++x)
        for (int y = 7; y < 11; ++y) has_red = has_red || qGreen(image.pixel(corner + QPoint(x, y))) < 120;
      QVERIFY2(has_red, qPrintable(QStringLiteral("broker %1").arg(s->brokers[i]->id.v)));
      ++signs;
    }
    QVERIFY(signs > 50);
  }

  void anUnreachableLeaderIsNotCountedAsOffline() {
    after({"cluster brokers=13", "topic create t assignment=0,1,1", "advance 1s", "kill broker 0", "advance 12s"},
          {"kill broker 1"});
    QStringList counts;
    for (const auto* button : window_->map().findChildren<QPushButton*>())
      if (button->isVisible()) counts << button->text();
    QVERIFY2(counts.contains("1 offline, 2 unreachable"), qPrintable(counts.join('|')));
  }

  void aResultFromBeforeAFaultDoesNotReassure() {
    api::Snapshot s = *after({"cluster brokers=4", "topic create t partitions=4 replication=3"},
                             {"advance 8s", "kill broker 3", "advance 1s"});
    const auto words = [&s](Time as_of, int offline) {
      api::WhatIfTable table;
      for (const int id : {0, 1, 2}) table.rows.push_back({.broker = BrokerId{id}, .known = true, .as_of = as_of});
      table.rows[1].as_set.partitions_offline = offline;
      s.what_if = std::make_shared<const api::WhatIfTable>(table);
      CausesPanel panel;
      panel.apply(s);
      // This suite loads no translation, which has the plural forms.
      return panel.findChildren<QLabel*>().last()->text().replace("(s)", "s");
    };
    QCOMPARE(words(Time{} + secs(9), 0), "No single broker takes more partitions offline or under min ISR.");
    QCOMPARE(words(Time{} + secs(7), 0), "3 failures not simulated yet.");
    QCOMPARE(words(Time{} + secs(7), 2), "If broker 1 fails: 2 more partitions offline. 3 failures not simulated yet.");
  }

  void racksAreDealtInTurn() {
    const auto s = after({"cluster brokers=5 racks=a,b"}, {});
    QStringList racks;
    for (const auto& b : s->brokers) racks << QString::fromStdString(b->rack);
    QCOMPARE(racks.join(QString()), QStringLiteral("ababa"));
  }

  void eachPartitionCountsOnceUnderItsWorst() {
    const auto s = after(kBroken, {});
    const map::Census c = map::census(*s);
    int all = 0, replicas = 0;
    for (const int n : c.partitions) all += n;
    for (const auto& tile : c.tiles) {
      replicas += static_cast<int>(tile.size());
      QVERIFY(std::is_sorted(tile.begin(), tile.end(), [](const map::Mark& a, const map::Mark& b) { return std::pair(a.trouble, a.leads) > std::pair(b.trouble, b.leads); }));
    }
    QCOMPARE(all, 70);
    QCOMPARE(replicas, 40 * 3 + 30 * 2);
    QCOMPARE(c.of(map::BrokerTrouble::killed), 2);
    QCOMPARE(c.of(map::BrokerTrouble::paused), 1);
    QCOMPARE(c.racks.size(), std::size_t{3});
    QVERIFY(c.of(explain::PartitionStatus::under_min_isr) > 0 && c.of(explain::PartitionStatus::under_replicated) > 0);
  }

  // What is said of a broker's return is what happens when it returns, and no smaller set than the one named brings all back.
  void whatWouldHelpDoesHelp() {
    start(tests::session(kBroken), {.paused = true, .foresight = true});
    QVERIFY(until([this] { return shown().remedies != nullptr; }, 20000));
    const auto s = window_->bridge().current();
    int seen = 0;
    for (const explain::Recovery& cause : explain::recoveries_of(*s)) {
      if (cause.status == explain::PartitionStatus::under_replicated) continue;
      std::vector<TopicPartition> ill;
      for (const auto& t : s->topics)
        for (const auto& p : t->partitions)
          if (!t->internal && explain::status_of(*p) == cause.status) ill.push_back(p->id);
      QCOMPARE(static_cast<int>(ill.size()), cause.partitions);
      const auto healed = [&](const std::vector<BrokerId>& by) {
        std::vector<std::string> acts;
        for (const BrokerId id : by) acts.push_back(back(id));
        acts.push_back("advance 40s");
        const auto now = after(kBroken, acts);
        return static_cast<int>(std::count_if(ill.begin(), ill.end(), [&](TopicPartition id) { return works(*now, id, cause.status); }));
      };
      QCOMPARE(healed(cause.awaited), cause.partitions);
      QVERIFY(!cause.enough.empty());
      QCOMPARE(healed(cause.enough), cause.partitions);
      for (std::size_t left_out = 0; left_out < cause.enough.size(); ++left_out) {
        std::vector<BrokerId> fewer = cause.enough;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(left_out));
        // The brokers for the partitions under min ISR also bring back the offline ones.
        std::vector<std::string> acts;
        for (const BrokerId id : fewer) acts.push_back(back(id));
        acts.push_back("advance 40s");
        const bool leaves_offline = explain::recoveries_of(*after(kBroken, acts)).front().status == explain::PartitionStatus::offline;
        QVERIFY(healed(fewer) < cause.partitions || leaves_offline);
      }
      ++seen;
    }
    QVERIFY(seen > 0);
  }

  void theSizeOfTheClusterChoosesAndAPersonsChoiceStays() {
    after({"cluster brokers=3", "topic create t partitions=3 replication=3"}, {});
    QVERIFY(!mapIsShown());
    QTest::keyClick(&window_->canvas(), Qt::Key_M);
    QVERIFY(mapIsShown());
    run("advance 1s");
    QVERIFY(mapIsShown());
    after(kBroken, {});
    QVERIFY(mapIsShown());
    for (auto* button : window_->map().findChildren<QPushButton*>())
      if (button->text() == QLatin1String("Matrix")) QTest::mouseClick(button, Qt::LeftButton);
    QVERIFY(!mapIsShown() && window_->canvas().isVisible());
  }

  void theMapIsTheDefaultOnlyForWhatIsFarTooLarge() {
    const std::vector<std::tuple<int, int, bool>> cases{{6, 24, false}, {12, 12, false}, {3, 200, false},
                                                        {3, 201, true}, {6, 2000, true}, {13, 1, true}};
    for (const auto& [brokers, partitions, is_map] : cases) {
      after({"cluster brokers=" + std::to_string(brokers)},
            {"topic create t replication=3 partitions=" + std::to_string(partitions)});
      QVERIFY2(mapIsShown() == is_map, qPrintable(QStringLiteral("%1 brokers, %2 partitions").arg(brokers).arg(partitions)));
    }
  }

  void aHealthyBrokerIsFlatAndAFaultyOneHasTheGroundOfTheMatrix() {
    after({"cluster brokers=40", "topic create t partitions=3000 replication=3", "advance 2s"}, {});
    const auto colorsOf = [this](int broker) {
      window_->map().refreshNow();
      const map::TileBox& tile = *picture().places().tileAt(picture().tileOf(BrokerId{broker}).center());
      const QImage image = picture().grab(tile.body.toRect().adjusted(2, 2, -2, -2)).toImage();
      QSet<QRgb> colors;
      for (int i = 0; i < image.width() * image.height(); ++i) colors << image.pixel(i % image.width(), i / image.width());
      return colors;
    };
    const auto rgb = [](Tone tone) { return Theme::instance().color(tone).rgb(); };
    // The marks need not fill the tile.
    QCOMPARE(colorsOf(5) - QSet{rgb(Tone::panel)}, QSet{rgb(Tone::healthy_fill)});
    run("lag broker 6 100ms");
    QVERIFY(colorsOf(6).contains(rgb(Tone::slow)) && !colorsOf(6).contains(rgb(Tone::healthy_fill)));
    run("isolate broker 7");
    QVERIFY(colorsOf(7).contains(rgb(Tone::slow)) && !colorsOf(7).contains(rgb(Tone::healthy_fill)));
    run("kill broker 5");
    run("advance 15s");
    QVERIFY(colorsOf(5).contains(rgb(Tone::slab)) && !colorsOf(5).contains(rgb(Tone::healthy_fill)));
    QVERIFY(!colorsOf(20).contains(rgb(Tone::slab)));
  }

  void withRoomThereAreTheCellsOfTheMatrix() {
    const std::vector<std::string> lines{"cluster brokers=12", "topic create orders partitions=700 replication=3"};
    after(lines, {});
    const std::string first = picture().census().tiles.front().front().partition->name;
    after(lines, {"produce " + first + " count=5", "advance 1s"});
    QCOMPARE(picture().places().tiles.front().look, map::MarkLook::squares);
    while (picture().zoom() < 30 && picture().places().tiles.front().look != map::MarkLook::cells)
      picture().setZoom(picture().zoom() * 1.5, {0, 0});
    QCOMPARE(picture().places().tiles.front().look, map::MarkLook::cells);
    QStringList texts;
    for (const PaintedText& painted : paintedTexts(window_->map())) texts << painted.text;
    QVERIFY2(texts.contains(QString::fromStdString(first)) && texts.join('|').contains("LEO 5"), qPrintable(texts.join('|')));
  }

  void tablesTakeThePlaceOfThePicture() {
    after(kBroken, {});
    QTest::keyClick(&picture(), Qt::Key_D);
    settle();
    TablesView& tables = window_->views().tables();
    QVERIFY(tables.isVisible() && !mapIsShown());
    const int all = tables.partitions().model()->rowCount();
    QCOMPARE(all, 70);
    // Of a broker that is picked, wherever that is, only what it holds.
    window_->select(Selection::ofBroker(BrokerId{4}));
    settle();
    int held = 0;
    for (const auto& t : shown().topics)
      for (const auto& p : t->partitions) held += !t->internal && findReplica(*p, BrokerId{4});
    QVERIFY(held > 0 && held < all);
    QCOMPARE(tables.partitions().model()->rowCount(), held);
    QVERIFY(tables.allButton()->isVisible() && tables.allButton()->text().contains(QLatin1Char('4')));
    QTest::mouseClick(tables.allButton(), Qt::LeftButton);
    QCOMPARE(tables.partitions().model()->rowCount(), all);
    QVERIFY(!tables.allButton()->isVisible());
    QTest::keyClick(tables.partitions().focusTarget(), Qt::Key_D);
    QVERIFY(mapIsShown());
  }

  void aClickPicksAndADoubleClickOpensTheRecords() {
    const auto s = after(kBroken, {});
    const auto& p = *s->topics.front()->partitions[3];
    const QRectF mark = picture().markOf(p.id, p.replicas.back().broker);
    QVERIFY(!mark.isEmpty());
    QTest::mouseClick(&picture(), Qt::LeftButton, {}, mark.center().toPoint());
    QCOMPARE(window_->selection(), Selection::ofReplica(p.id, p.replicas.back().broker));
    QTest::mouseClick(&picture(), Qt::LeftButton, {}, (picture().tileOf(BrokerId{4}).topLeft() + QPointF(6, 4)).toPoint());
    QCOMPARE(window_->selection(), Selection::ofBroker(BrokerId{4}));
    QTest::keyClick(&picture(), Qt::Key_Down);
    QVERIFY(window_->selection().kind == Selection::Kind::broker && window_->selection().broker != BrokerId{4});
    QTest::mouseDClick(&picture(), Qt::LeftButton, {}, mark.center().toPoint());
    settle();
    QCOMPARE(window_->canvas().recordsShown(), p.id);
    QVERIFY(!mapIsShown());
    QTest::keyClick(&window_->canvas(), Qt::Key_Escape);
    settle();
    QVERIFY(mapIsShown());
  }

  void fromTroubleToTrouble() {
    const auto s = after(kBroken, {});
    const std::vector<TopicPartition> all = map::troubled(*s);
    QVERIFY(all.size() > 3);
    window_->views().setFocus();
    for (int i : {0, 1, 2}) {
      QTest::keyClick(&picture(), Qt::Key_N);
      QCOMPARE(window_->selection().kind, Selection::Kind::partition);
      QCOMPARE(window_->selection().partition, all[static_cast<std::size_t>(i)]);
    }
  }

  void aCountShowsJustThose() {
    after(kBroken, {});
    QPushButton* refusing = window_->map().count(ClusterMap::refusing);
    QVERIFY(refusing->isVisible());
    const QImage before = picture().grab().toImage();
    QTest::mouseClick(refusing, Qt::LeftButton);
    QVERIFY(picture().grab().toImage() != before);
    QTest::mouseClick(refusing, Qt::LeftButton);
    QCOMPARE(picture().grab().toImage(), before);
    QTest::mouseClick(window_->map().count(ClusterMap::paused), Qt::LeftButton);
    QCOMPARE(window_->selection(), Selection::ofBroker(BrokerId{9}));
  }

  void theActOfACauseEndsIt() {
    after(kBroken, {});
    QPushButton* act = nullptr;
    for (auto* button : window_->map().causes().findChildren<QPushButton*>())
      if (!act && button->isVisible() && button->text().startsWith(QLatin1String("Bring back"))) act = button;
    QVERIFY(act);
    const int before = map::census(shown()).of(explain::PartitionStatus::under_min_isr) + map::census(shown()).of(explain::PartitionStatus::offline);
    QTest::mouseClick(act, Qt::LeftButton);
    run("advance 40s");
    QVERIFY(map::census(shown()).of(explain::PartitionStatus::under_min_isr) + map::census(shown()).of(explain::PartitionStatus::offline) < before);
  }

  void aReplicaDraggedToABrokerProposesAReassignment() {
    const auto s = after(kBroken, {});
    const auto& p = *s->topics.front()->partitions[3];
    const BrokerId from = p.replicas.back().broker;
    BrokerId to{-1};
    for (const auto& b : s->brokers)
      if (std::none_of(p.replicas.begin(), p.replicas.end(), [&](const auto& r) { return r.broker == b->id; })) to = b->id;
    const QPoint begin = picture().markOf(p.id, from).center().toPoint(), end = picture().tileOf(to).center().toPoint();
    QTest::mousePress(&picture(), Qt::LeftButton, {}, begin);
    for (const QPoint at : {(begin + end) / 2, end}) {
      QMouseEvent move(QEvent::MouseMove, at, picture().mapToGlobal(at), Qt::NoButton, Qt::LeftButton, Qt::NoModifier);
      QApplication::sendEvent(&picture(), &move);
    }
    QTest::mouseRelease(&picture(), Qt::LeftButton, {}, end);
    auto* dialog = window_->findChild<ReassignDialog*>();
    QVERIFY(dialog && dialog->isVisible());
    const auto commands = dialog->commands();
    const auto& asked = get<cmd::Reassign>(commands[0]);
    QCOMPARE(asked.partition.partition, 3);
    QCOMPARE(asked.replicas.back(), to);
    QVERIFY(core_->all<cmd::Reassign>().empty());
    dialog->close();
  }

  void whatCameOfOneCauseIsOneLine() {
    after({"cluster brokers=12", "topic create t partitions=120 replication=3", "advance 3s", "kill broker 2", "advance 12s"}, {});
    QAbstractItemModel* events = window_->events().proxy();
    int fenced = -1;
    for (int row = 0; row < events->rowCount(); ++row)
      if (events->index(row, EventModel::because).data().toString().contains(QLatin1String(" moved, "))) fenced = row;
    QVERIFY2(fenced >= 0, "the line has their sum");
    const int closed = events->rowCount();
    QVERIFY2(closed < 20, qPrintable(QString::number(closed)));
    QTableView* table = window_->events().table();
    const auto twice = [&] {
      const QPoint at = table->visualRect(events->index(fenced, EventModel::title)).center();
      QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, at);
      QTest::mouseDClick(table->viewport(), Qt::LeftButton, {}, at);
    };
    table->scrollTo(events->index(fenced, 0));
    twice();
    QVERIFY(events->rowCount() >= closed + 20);
    table->scrollTo(events->index(fenced, 0));
    twice();
    QCOMPARE(events->rowCount(), closed);
  }

  void zoomKeepsWhatIsUnderThePointer() {
    const auto s = after(kBroken, {});
    const BrokerId broker = s->brokers[7]->id;
    const QPointF at = picture().tileOf(broker).center();
    for (const double zoom : {1.5, 2.5, 6.0, 3.0}) {
      picture().setZoom(zoom, at);
      QVERIFY2(picture().tileOf(broker).contains(at), qPrintable(QString::number(zoom)));
    }
  }
};

HW_WINDOW_SUITE("ui.map", TestMap)

}  // namespace test_map

#include "test_map.moc"
