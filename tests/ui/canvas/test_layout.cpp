// Nothing that is read or clicked may lie on another such thing, at any usual size.
#include <QGuiApplication>
#include <QtTest>

#include "fake_snapshot.h"
#include "shapes.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/lag_scale.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_shares.h"
#include "ui/canvas/layout/routes.h"
#include "ui/canvas/layout/scene.h"
#include "ui/canvas/layout/traffic.h"
#include "ui/canvas/layout/verdict.h"
#include "ui/shared/incident_words.h"

namespace test_layout {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;

namespace {

struct Box {
  QString what;
  QRectF rect;
};

// The first two that overlap by more than rounding, as a sentence; empty when none do.
QString overlapIn(const std::vector<Box>& boxes) {
  for (std::size_t i = 0; i < boxes.size(); ++i)
    for (std::size_t j = i + 1; j < boxes.size(); ++j) {
      const QRectF both = boxes[i].rect.intersected(boxes[j].rect);
      if (both.width() > 0.6 && both.height() > 1.6)
        return QStringLiteral("%1 and %2 overlap by %3 x %4").arg(boxes[i].what,
            boxes[j].what).arg(both.width()).arg(both.height());
    }
  return {};
}

// The texts and the controls that are drawn. A control stands for its own text.
std::vector<Box> boxesOf(const Scene& s) {
  std::vector<Box> out;
  std::vector<Shape> shapes = s.picture.shapes;
  // The what-if card lies on top of the rest while a broker is pointed at.
  const Control* card = s.find("died");
  for (std::size_t i = 0; card && i < card->shapes.first; ++i)
    if (shapes[i].kind != Shape::Kind::text && shapes[i].rect.intersects(card->rect)) shapes[i].opacity = 0;
  for (const Control& c : s.controls) {
    if (!isControlDrawn(c)) continue;
    if (!card || !c.seen.intersects(card->rect)) out.push_back({c.id, c.seen});
    for (std::size_t i = c.shapes.first; i < c.shapes.second; ++i) shapes[i].opacity = 0;
  }
  for (const Shape& shape : shapes) {
    if (isVisibleText(shape)) out.push_back({QLatin1Char('\'') + shape.text + QLatin1Char('\''), lettersOf(shape)});
    if (shape.kind == Shape::Kind::icon && shape.opacity > 0) {
      const double side = std::min(shape.rect.width(), shape.rect.height());
      out.push_back({QStringLiteral("an icon"), centered(shape.rect.center(), side, side) & shape.bounds()});
    }
  }
  return out;
}

// The first text that leaves the cell, header, card or button that it is in, as a sentence.
QString outsideIn(const Scene& s) {
  for (const Shape& shape : s.picture.shapes) {
    if (!isVisibleText(shape)) continue;
    const auto owner = std::find_if(s.controls.rbegin(), s.controls.rend(), [&](const Control& c) {
      const bool is_hidden = (c.isButton() || c.kind == ControlKind::lag) && !isControlDrawn(c);
      return !is_hidden && c.seen.contains(lettersOf(shape).center());
    });
    if (owner != s.controls.rend() && !grown(owner->rect, 1).contains(lettersOf(shape)))
      return QStringLiteral("'%1' leaves %2").arg(shape.text, owner->id);
  }
  return {};
}

Scene closeUpOf(std::shared_ptr<const api::Snapshot> snapshot, int partition, const Fonts& fonts) {
  return makeScene(std::move(snapshot), {.records = {TopicIndex{0}, PartitionIndex{partition}}}, fonts);
}

}  // namespace

class TestLayout : public QObject {
  Q_OBJECT
 private slots:
  // What acks is about is said where it is set: who has the records, that nobody answers, a refusal while it is news.
  void aProducersCardSaysWhatItHears() {
    api::Snapshot s;
    s.now = Time{} + secs(100);
    api::ProducerView p;
    const auto said = [&] { return verdictOf(s, p).words.value(0); };
    QCOMPARE(said(), QStringLiteral("No ack yet"));
    p.ledger.acked = 10;
    QCOMPARE(said(), QStringLiteral("Acked by all in-sync replicas"));
    p.acks = api::Acks::leader;
    QCOMPARE(said(), QStringLiteral("Acked by the leader"));
    p.waits_since = s.now - millis(600);
    QCOMPARE(said(), QStringLiteral("Acked by the leader"));
    p.waits_since = s.now - millis(3400);
    QCOMPARE(said(), QStringLiteral("No ack for 3 s"));
    p.unanswered = 68;
    QCOMPARE(said(), QStringLiteral("68 waiting, oldest 3 s"));
    p.last_error = "NOT_ENOUGH_REPLICAS";
    p.last_error_at = s.now - secs(1);
    QCOMPARE(said(), QStringLiteral("not enough replicas"));
    QCOMPARE(verdictOf(s, p).tone, Tone::loss);
    p.last_error_at = s.now - secs(10);
    p.waits_since.reset();
    QCOMPARE(said(), QStringLiteral("Acked by the leader"));
    p.acks = api::Acks::none;
    QCOMPARE(said(), QStringLiteral("No acks requested"));
    p.running = false;
    QCOMPARE(said(), QStringLiteral("not enough replicas"));
    QVERIFY(!verdictOf(s, p).loud());
  }

  void nothingOverlaps_data() {
    QTest::addColumn<int>("brokers");
    QTest::addColumn<QSize>("size");
    QTest::addColumn<double>("zoom");
    for (int n : {3, 5, 9})
      for (const QSize& s : {QSize(900, 420), QSize(1280, 720), QSize(1440, 900), QSize(1920, 1080), QSize(2560, 1440)})
        for (double z : {0.7, 1.0, 1.6, 2.5, 4.0})
          QTest::addRow("%d brokers %dx%d zoom %.1f", n, s.width(), s.height(), z) << n << s << z;
  }
  void nothingOverlaps() {
    QFETCH(int, brokers);
    QFETCH(QSize, size);
    QFETCH(double, zoom);
    ViewState view;
    view.size = size;
    view.zoom = zoom;
    view.show_control = size.width() > 1300;
    const auto usual = brokers == 3 ? fake::everything() : fake::healthy(brokers, brokers * 2);
    std::vector<std::pair<double, std::shared_ptr<api::Snapshot>>> cases{{1.0, usual}, {1.3, usual}};
    if (brokers == 3) cases.insert(cases.end(), {{1.0, fake::incidents()}, {1.3, fake::incidents()}});
    for (std::size_t run = 0; run < 2 * cases.size(); ++run) {
      const auto& [scale, snapshot] = cases[run / 2];
      view.details = run % 2 == 1;
      const Fonts f(QGuiApplication::font(), scale);
      for (const BrokerId pointed : {kNoBroker, BrokerId{1}}) {
        view.pointed = pointed;
        const Scene s = makeScene(snapshot, view, f);
        QCOMPARE(overlapIn(boxesOf(s)), QString());
        QCOMPARE(outsideIn(s), QString());
      }
    }
    view.pointed = BrokerId{0};
    const Fonts f(QGuiApplication::font());
    const Scene s = makeScene(fake::broken(), view, f);
    QVERIFY(s.find("died"));
    QCOMPARE(outsideIn(s), QString());
  }
  void incidentsAreShownWhereTheyHappen() {
    const Fonts f(QGuiApplication::font());
    const auto snapshot = fake::incidents();
    Scene s = makeScene(snapshot, {.size = QSizeF(1920, 1080)}, f);
    for (const auto& [id, words] : std::initializer_list<std::pair<const char*, const char*>>{
             {"broker/0", "nearly full"}, {"broker/0", "128 KB"}, {"broker/1", "Slow disk"}, {"broker/2", "/data/b"},
             {"consumer/c1", "in 40 s"}, {"consumer/c2", "blocked"}, {"consumer/c2", "Poll interval"},
             {"group/g1", "120 processed twice"}, {"producer/orders", "injected"},
             {"cell/test_repli-0/2", "Disk offline"}, {"cell/test_repli-1/2", "Throttled"}})
      QVERIFY2(wordsOn(s, id).contains(words), qPrintable(QStringLiteral("%1: %2").arg(id, wordsOn(s, id))));
    QVERIFY(!wordsOn(s, "consumer/c1").contains("injected"));  // The consumer's rule is used up.
    // The last two boxes of a header are the track and the bar of its last gauge.
    const std::vector<Shape> filling = shapesOf(s.picture.shapes, Shape::Kind::box, Term::broker, BrokerId{0});
    QVERIFY(std::abs(filling.back().rect.width() - filling.end()[-2].rect.width() * 1800 / 2048) <= 1);
    const std::vector<Shape> failed = shapesOf(s.picture.shapes, Shape::Kind::box, Term::broker, BrokerId{2});
    QVERIFY(failed.back().fill == Tone::loss && failed.end()[-3].fill != Tone::loss);
    // Nobody owns partition 5, so its unread records have no card beside them.
    const Shape unread = shapesOf(s.picture.shapes, Shape::Kind::box, Term::unread).back();
    QCOMPARE(unread.subject, (Subject{Term::unread, {TopicIndex{0}, PartitionIndex{5}}, kNoBroker, 95}));
    QVERIFY(!s.at({s.layout.consumers.center().x(), unread.rect.center().y()}));
    const auto cell = [&](std::size_t partition) {
      return cellStateTexts(*findReplica(*s.snapshot->topics[0]->partitions[partition], BrokerId{2}), {}).front();
    };
    QCOMPARE(cell(0), QStringLiteral("Log directory offline"));
    QCOMPARE(cell(1), QStringLiteral("Throttled · 340 behind"));
    snapshot->groups[0].partitions[1] = {.partition = {TopicIndex{0}, PartitionIndex{1}}, .owner = ConsumerIndex{2}};
    s = makeScene(snapshot, {.size = QSizeF(1920, 1080)}, f);
    QVERIFY(wordsOn(s, "consumer/c1").contains("clears in 12 s"));
  }
  void distantRetentionIsNoAlarm() {
    api::GroupPartitionView partition{.owner = ConsumerIndex{2}, .lag = 500, .retention_overtakes_at = Time{} + secs(7 * 86400)};
    QCOMPARE(lagOutlookTexts(partition, {}), (QStringList{"retention overtakes it in 7 d", "growing"}));
    QCOMPARE(lagOutlookTone(partition, {}), Tone::notice);
    QCOMPARE(lagOutlookTone(partition, *partition.retention_overtakes_at - secs(40)), Tone::loss);
    partition.owner = ConsumerIndex{-1};
    QCOMPARE(lagOutlookTexts(partition, {}).back(), QStringLiteral("stopped"));
  }
  void aHealthyGroupDrawsNothingNew() {
    const Fonts f(QGuiApplication::font());
    const Scene plain = makeScene(fake::article(), {}, f);
    const Scene healthy = makeScene(fake::withOwners({2, 2, 2, 3, 3, 3}), {}, f);
    QCOMPARE(healthy.layout.notes_h, 0.0);
    QCOMPARE(healthy.find("consumer/c2")->rect, plain.find("consumer/c2")->rect);
    QCOMPARE(wordsOn(healthy, "group/g1"), wordsOn(plain, "group/g1"));
    // The default cluster starts with a group that waits for its first assignment.
    const Scene joining = makeScene(fake::withOwners({-1, -1, -1, -1, -1, -1}), {}, f);
    QCOMPARE(joining.layout.rows_area, plain.layout.rows_area);
    QCOMPARE(wordsOn(joining, "group/g1"), wordsOn(plain, "group/g1"));
    QVERIFY(wordsOn(joining, "consumer/c1").contains("no partition") && wordsOn(joining, "consumer/c2").contains("no partition"));
  }
  void aCardIsBesideTheRowsThatItOwns() {
    const Fonts f(QGuiApplication::font());
    for (const std::vector<int>& owners : {std::vector{2, 2, 2, 3, 3, 3}, {2, 2, 3, 3, 3, -1}, {2, 3, 2, 3, -1, 2}}) {
      const Scene s = makeScene(fake::withOwners(owners), {}, f);
      for (int partition = 0; const int owner : owners) {
        const QRectF row = s.layout.rowRect(s.layout.rowOf({TopicIndex{0}, PartitionIndex{partition++}}));
        const Control* card = s.at({s.layout.consumers.center().x(), row.center().y()});
        QCOMPARE(card ? card->target.client.consumer.v : -1, owner);
      }
    }
  }
  void aLongAssignmentShowsItsWorstPartition() {
    const auto snapshot = fake::withOwners({});
    auto& partitions = snapshot->groups[0].partitions;
    for (int i = 0; i < 30; ++i) partitions.push_back({.partition = {TopicIndex{0}, PartitionIndex{i}}, .owner = ConsumerIndex{2}});
    partitions[20].lag = 5000;
    partitions[20].lag_clears_at = snapshot->now + secs(12);
    const Fonts f(QGuiApplication::font());
    QVERIFY(wordsOn(makeScene(snapshot, {}, f), "consumer/c1").contains("clears in 12 s"));
    partitions[29].blocked_at = Offset{7};
    QVERIFY(wordsOn(makeScene(snapshot, {}, f), "consumer/c1").contains("blocked at 7"));
  }
  void aLongLibraryNameGivesWayToTheClientsName() {
    const auto snapshot = std::make_shared<api::Snapshot>(*fake::article());
    const auto makeReal = [](auto& client) {
      client.real = client.running = true;
      client.name = "payments";
      client.software = "confluent-kafka-python 2.8.0";
    };
    makeReal(snapshot->producers.at(0));
    makeReal(snapshot->consumers.at(0));
    const Fonts f(QGuiApplication::font());
    const Scene s = makeScene(snapshot, {}, f);
    for (const char* id : {"producer/payments", "consumer/payments"})
      QCOMPARE(textsIn(s.picture.shapes, s.find(id)->rect).count("payments"), 1);
  }
  void aShrunkenIsrIsListedInEveryFontSize() {
    auto snapshot = std::make_shared<api::Snapshot>(*fake::article());
    auto topic = std::make_shared<api::TopicView>(*snapshot->topics[0]);
    for (auto& p : topic->partitions) {
      auto alone = std::make_shared<api::PartitionView>(*p);
      alone->isr = {alone->leader};
      alone->under_replicated = true;
      alone->trouble = api::PartitionTrouble::under_replicated;
      p = alone;
    }
    snapshot->topics[0] = topic;
    ViewState view;
    view.size = QSizeF(1000, 620);
    view.details = true;
    for (int points = 8; points <= 14; ++points) {
      QFont font = QGuiApplication::font();
      font.setPointSize(points);
      const Fonts f(font);
      const Scene s = makeScene(snapshot, view, f);
      QCOMPARE(overlapIn(boxesOf(s)), QString());
      QCOMPARE(textsIn(s.picture.shapes, s.find("partition/test_repli-2")->rect).mid(0, 3), (QStringList{"P2", "2,0,1", "2"}));
    }
  }
  void pathsKeepClearOfTexts() {
    const Fonts f(QGuiApplication::font());
    const Scene s = makeScene(fake::article(), {.size = QSizeF(1440, 900)}, f);
    const std::vector<Box> texts = boxesOf(s);
    int routes = 0;
    for (const auto& part : s.snapshot->topics[0]->partitions) {
      std::vector<NodeId> ends{{NodeKind::producer, 0}, {NodeKind::consumer, 2}};
      for (const auto& r : part->replicas)
        if (!r.leader) ends.push_back(node(r.broker));
      for (const NodeId end : ends) {
        const QPolygonF route = routeOf(s, end, node(part->leader), part->id);
        QVERIFY(s.replicaRect(part->id, part->leader).contains(route.back()));
        ++routes;
        for (int i = 0; i <= 400; ++i)
          for (const Box& t : texts)
            if (t.rect.contains(placeOnRoute(route, i / 400.0).p1()))
              QFAIL(qPrintable(QStringLiteral("a path runs over ") + t.what));
      }
    }
    QCOMPARE(routes, 24);
  }
  void replicasOfAPartitionShareOneScale() {
    const Fonts f(QGuiApplication::font());
    const Scene s = closeUpOf(fake::broken(), 2, f);
    const std::vector<RecordBox>&lead = s.records->row(BrokerId{0})->boxes, &late = s.records->row(BrokerId{1})->boxes;
    QVERIFY(late.size() > 3 && late.size() < lead.size());
    for (std::size_t i = 0; i < late.size(); ++i)
      QVERIFY(late[i].offset == lead[i].offset && late[i].rect.left() == lead[i].rect.left());
    QCOMPARE(shapesOf(s.picture.shapes, Shape::Kind::box, Term::missing, BrokerId{1}).back().rect.right(),
             lead.back().rect.right());
  }
  void aHighWatermarkFarBelowTheLogEndIsDrawnAndNamed() {
    const Fonts f(QGuiApplication::font());
    const auto snapshot = fake::article();
    auto topic = std::make_shared<api::TopicView>(*snapshot->topics[0]);
    auto p = std::make_shared<api::PartitionView>(*topic->partitions[2]);
    for (api::ReplicaView& r : p->replicas) {
      r.hw = Offset{43};
      r.epochs.resize(1);
    }
    topic->partitions[2] = p;
    snapshot->topics[0] = topic;
    const Scene s = closeUpOf(snapshot, 2, f);
    const double x = shapesOf(s.picture.shapes, Shape::Kind::box, Term::high_watermark).at(0).rect.center().x();
    QVERIFY(x > s.records->scale.left && x < s.records->scale.right);
    QCOMPARE(shapesOf(s.picture.shapes, Shape::Kind::text, Term::high_watermark).at(0).text,
             QStringLiteral("High watermark: offset 43"));
    QVERIFY(wordsOn(makeScene(snapshot, {.size = QSizeF(1440, 900), .details = true}, f), "cell/test_repli-2/2").contains("HW 43"));
  }
  void lagSliderGoesThereAndBack() {
    const QRectF track(100, 0, 160, 20);
    QCOMPARE(lagFromX(track, lagX(track, millis(0))), millis(0));
    QCOMPARE(lagFromX(track, lagX(track, secs(60))), secs(60));
    for (std::int64_t ms : {50, 200, 800, 5000, 30000}) {
      const Duration back = lagFromX(track, lagX(track, millis(ms)));
      QVERIFY2(std::llabs(back.ms() - ms) <= std::max<std::int64_t>(50, ms / 50), qPrintable(QString::number(back.ms())));
    }
    QCOMPARE(lagStep(millis(800), 1), millis(1500));
    QCOMPARE(lagStep(millis(800), -1), millis(400));
    QCOMPARE(lagStep(millis(0), -1), millis(0));
  }
  void foldingCountsEachPartitionOnce() {
    const Fonts f(QGuiApplication::font());
    ViewState view;
    view.fold = true;
    const auto s = fake::healthy(9, 60);
    const Layout l = makeLayout(*s, view, f);
    int rows = 0, sum = 0;
    for (const Row& r : l.rows)
      if (r.partition >= 0) {
        ++rows;
        sum += r.count;
      }
    QCOMPARE(rows, 9);
    QCOMPARE(sum, 60);
  }
  void internalTopicsAreHiddenUntilAskedFor() {
    const Fonts f(QGuiApplication::font());
    ViewState view;
    QCOMPARE(static_cast<int>(makeLayout(*fake::article(), view, f).rows.size()), 7);
    view.show_internal = true;
    QCOMPARE(static_cast<int>(makeLayout(*fake::article(), view, f).rows.size()), 9);
  }
  void aQuickPacketOnlyLightsItsPath() {
    auto s = std::make_shared<api::Snapshot>(*fake::article());
    s->packets = {s->packets[0]};
    s->packets[0].delivered = true;
    s->packets[0].sent = s->now - millis(1);
    s->packets[0].arrives = s->now;
    s->paused = false;
    s->tempo = 1;
    s->packets[0].records = 1;
    s->speed = 1;
    Traffic t;
    // The first snapshot of a run lights nothing.
    t.apply(*s, 900, false);
    t.apply(*s, 1000, false);
    QVERIFY(t.advance(1000 + Traffic::kVisibleMs / 2) && t.tracks().empty());
    QCOMPARE(t.lights().size(), std::size_t{1});
    t.advance(1000 + Traffic::kVisibleMs);
    QVERIFY(t.lights().empty() && !t.advance(2000));
  }
  void aPacketThatIsNotThereYetIsNotDrawnThere() {
    auto s = std::make_shared<api::Snapshot>(*fake::article());
    s->paused = true;
    s->packets = {s->packets[0]};  // 55 % of its way
    Traffic t;
    t.apply(*s, 0, false);
    t.advance(5000);
    QCOMPARE(t.tracks().size(), std::size_t{1});
    QVERIFY(std::abs(t.tracks()[0].place - 0.55) < 0.01);
  }
  void sharedRecordsSayInWordsOrSignsWhatBecameOfThem() {
    api::RecordsView seen;
    seen.shares.push_back({"work", Offset{2}, Offset{9}, 5,
                           {{Offset{2}, Offset{6}, api::Shared::held, 2, "w1", kNever}, {Offset{7}, Offset{7}, api::Shared::acknowledged, 1, {}, kNever},
                            {Offset{8}, Offset{8}, api::Shared::archived, 5, {}, kNever}}});
    const LogScale scale{
        {.high_watermark = 15}, OffsetAxis({.end = 15, .width = 700, .record_width = 30, .fold_width = 60}), 200, 900};
    const Fonts f(QGuiApplication::font());
    Scene s;
    s.picture = Picture(f);
    QRectF room(0, 0, 900, 600);
    addShares(s, seen, scale, room);
    const std::vector<Shape>& shapes = s.picture.shapes;
    std::vector<Box> runs;
    for (std::size_t i = 0; i < shapes.size(); ++i) {
      if (shapes[i].kind != Shape::Kind::box) continue;
      const Shape& label = shapes.at(i + 1);
      QVERIFY(label.kind != Shape::Kind::box && shapes[i].rect.contains(label.rect.center()));
      runs.push_back({label.text, shapes[i].rect});
    }
    QCOMPARE(runs.size(), std::size_t{5});
    QCOMPARE(runs[0].what, QStringLiteral("done"));
    QCOMPARE(runs[1].what, QStringLiteral("acquired by w1 ×2"));
    QCOMPARE(runs[4].what, QStringLiteral("available"));
    QVERIFY(runs[0].rect.right() < 260 && runs[1].rect.left() > 260);
    QCOMPARE(overlapIn(runs), QString());
    QCOMPARE(overlapIn(boxesOf(s)), QString());
    QCOMPARE(sharesSentence(seen.shares[0]), QStringLiteral("Share group work: start offset 2; 2 to 6 acquired by w1, delivery 2 of 5; 7 acknowledged; 8 archived: will not be redelivered"));
    QCOMPARE(sharedLine(seen.shares[0], Offset{1}), QStringLiteral("group work: done (below the start offset)"));
  }
};

HW_WINDOW_SUITE("ui.canvas.layout", TestLayout)

}  // namespace test_layout

#include "test_layout.moc"
