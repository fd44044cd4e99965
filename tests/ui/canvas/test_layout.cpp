// Nothing that is read or clicked may lie on another such thing, at any usual size.
#include <QGuiApplication>
#include <QtTest>

#include "fake_snapshot.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/records_layout.h"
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

void add(std::vector<Box>& out, const QString& owner, const std::vector<TextBox>& texts) {
  for (const TextBox& t : texts) out.push_back({owner + QStringLiteral(" '") + t.text + QLatin1Char('\''), t.rect});
}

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

QString outsideOf(const QRectF& owner, const std::vector<TextBox>& texts) {
  for (const TextBox& t : texts)
    if (!owner.adjusted(-1, -1, 1, 1).contains(t.rect)) return QStringLiteral("'%1' leaves its box").arg(t.text);
  return {};
}

std::vector<Box> headerBoxes(const HeaderLayout& h, int column) {
  std::vector<Box> out;
  const QString name = QStringLiteral("header %1").arg(column);
  add(out, name, h.texts);
  for (const QRectF& r : {h.buttons.power, h.buttons.kill, h.lag, h.state_glyph})
    if (!r.isEmpty()) out.push_back({name + QStringLiteral(" control"), r});
  return out;
}

std::vector<Box> sideBoxes(const SideLayout& s) {
  std::vector<Box> out;
  add(out, QStringLiteral("title"), s.titles);
  out.push_back({QStringLiteral("add producer"), s.add_producer});
  out.push_back({QStringLiteral("add consumer"), s.add_consumer});
  for (const ProducerCard& c : s.producers) {
    add(out, QStringLiteral("producer %1").arg(c.index), c.texts);
    for (const QRectF& r : c.acks) out.push_back({QStringLiteral("acks"), r});
  }
  for (const ConsumerCard& c : s.consumers) add(out, QStringLiteral("consumer %1").arg(c.index), c.texts);
  for (const GroupHeading& g : s.groups) add(out, g.id, g.texts);
  return out;
}

std::vector<Box> cellBoxes(const Scene& s, const Fonts& f, QString* outside) {
  std::vector<Box> out;
  const Layout& l = s.layout;
  for (const TopicHeading& h : s.topics) {
    add(out, QStringLiteral("topic"), h.texts);
    if (outside->isEmpty()) *outside = outsideOf(h.rect, h.texts);
  }
  for (const RowLabel& r : s.labels) {
    add(out, QStringLiteral("label"), r.texts);
    if (!r.glyph.isEmpty()) out.push_back({QStringLiteral("label glyph"), r.glyph});
    if (outside->isEmpty()) *outside = outsideOf(r.rect.adjusted(-4, 0, 4, 0), r.texts);
  }
  const auto [a, b] = l.visibleRows();
  if (l.level == Level::overview) return out;
  for (int row = a; row < b; ++row) {
    const api::PartitionView* p = partitionOf(*s.snapshot, l.rows[static_cast<std::size_t>(row)]);
    if (!p) continue;
    for (const api::ReplicaView& r : p->replicas) {
      const QRectF rect = l.cellRect(row, l.columnOf(r.broker));
      const OffsetScale scale = offsetScale(*p, rect, l.level, f, {}, l.view.details);
      const CellLayout c = layoutCell(*p, r, rect, l.level, scale, f, 0, cellNoteOf(*s.snapshot, l.view, *p, r));
      const QString name = QStringLiteral("cell %1/%2").arg(QString::fromStdString(p->name)).arg(r.broker.v);
      add(out, name, c.texts);
      for (const Glyph& g : c.glyphs) out.push_back({name + QStringLiteral(" glyph"), g.rect});
      if (outside->isEmpty()) *outside = outsideOf(rect, c.texts);
    }
  }
  return out;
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
      const Scene s = makeScene(snapshot, view, f, {}, {});
      for (int c = 0; c < s.layout.columns(); ++c) {
        const HeaderLayout& h = s.headers[static_cast<std::size_t>(c)];
        const QString bad = overlapIn(headerBoxes(h, c));
        QVERIFY2(bad.isEmpty(), qPrintable(bad));
        const QString out = outsideOf(h.rect, h.texts);
        QVERIFY2(out.isEmpty(), qPrintable(out));
      }
      QString bad = overlapIn(sideBoxes(s.sides));
      QVERIFY2(bad.isEmpty(), qPrintable(bad));
      QString outside;
      bad = overlapIn(cellBoxes(s, f, &outside));
      QVERIFY2(bad.isEmpty(), qPrintable(bad));
      QVERIFY2(outside.isEmpty(), qPrintable(outside));
      for (const ProducerCard& c : s.sides.producers)
        QVERIFY2(outsideOf(c.rect, c.texts).isEmpty(), qPrintable(outsideOf(c.rect, c.texts)));
      for (const ConsumerCard& c : s.sides.consumers)
        QVERIFY2(outsideOf(c.rect, c.texts).isEmpty(), qPrintable(outsideOf(c.rect, c.texts)));
      QVERIFY2(outsideOf(s.sides.died.rect, s.sides.died.texts).isEmpty(), "died card");
    }
  }
  void incidentsAreShownWhereTheyHappen() {
    const Fonts f(QGuiApplication::font());
    const Scene s = makeScene(fake::incidents(), {.size = QSizeF(1920, 1080)}, f, {}, {});
    const auto says = [](const auto& part, const char* words) {
      return std::any_of(part.texts.begin(), part.texts.end(), [&](const TextBox& t) { return t.text.contains(words); });
    };
    QVERIFY(says(s.headers[0], "nearly full") && says(s.headers[0], "128 KB") && says(s.headers[1], "Slow disk"));
    QCOMPARE(s.headers[0].indicators.gauges.at(0).fraction, 1800.0 / 2048);
    QVERIFY(!s.headers[2].indicators.gauges.at(0).broken && s.headers[2].indicators.gauges.at(1).broken);
    const ConsumerCard &slow = s.sides.consumers[0], &blocked = s.sides.consumers[1];
    QVERIFY(says(slow, "clears in 12 s") && says(slow, "in 40 s") && says(blocked, "blocked") && says(blocked, "Poll interval"));
    QVERIFY(says(s.sides.groups[0], "stopped") && says(s.sides.groups[0], "120 processed twice"));
    QVERIFY(says(s.sides.producers[0], "injected") && !says(slow, "injected"));  // The consumer's rule is used up.
    const auto cell = [&](std::size_t partition) {
      return cellStateTexts(*findReplica(*s.snapshot->topics[0]->partitions[partition], BrokerId{2}), {}).front();
    };
    QCOMPARE(cell(0), QStringLiteral("Log directory offline"));
    QCOMPARE(cell(1), QStringLiteral("Throttled · 340 behind"));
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
    const Scene plain = makeScene(fake::article(), {}, f, {}, {});
    const Scene healthy = makeScene(fake::withOwners({2, 2, 2, 3, 3, 3}), {}, f, {}, {});
    QCOMPARE(healthy.layout.notes_h, 0.0);
    QCOMPARE(healthy.sides.consumers.back().rect, plain.sides.consumers.back().rect);
    // The default cluster starts with a group that waits for its first assignment.
    const auto joining = fake::withOwners({-1, -1, -1, -1, -1, -1});
    QCOMPARE(makeScene(joining, {}, f, {}, {}).sides.groups[0].indicators.chips.size(), std::size_t{6});
    joining->groups[0].processing = api::ProcessingView{};
    QCOMPARE(makeScene(joining, {}, f, {}, {}).sides.groups[0].rect, plain.sides.groups[0].rect);
  }
  void aLongAssignmentListsItsWorstPartitions() {
    const auto snapshot = fake::withOwners({});
    auto& partitions = snapshot->groups[0].partitions;
    for (int i = 0; i < 30; ++i) partitions.push_back({.partition = {TopicIndex{0}, PartitionIndex{i}}, .owner = ConsumerIndex{2}});
    partitions[20].lag = 5000;
    partitions[29].blocked_at = Offset{7};
    const ConsumerCard card = makeScene(snapshot, {}, Fonts(QGuiApplication::font()), {}, {}).sides.consumers[0];
    QCOMPARE(card.indicators.chips.size(), std::size_t{7});
    QVERIFY(card.indicators.chips[0].partition.partition.v == 29 && card.indicators.chips[1].partition.partition.v == 20);
    QVERIFY(card.texts.back().text.startsWith("23 more"));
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
    const auto scene = makeScene(snapshot, {}, Fonts(QGuiApplication::font()), {}, {});
    for (const auto& texts : {scene.sides.producers[0].texts, scene.sides.consumers[0].texts})
      QCOMPARE(std::ranges::count(texts, QStringLiteral("payments"), &TextBox::text), 1);
  }
  // Two missing brokers need more letters than one: the sign of trouble must not stand on them.
  void theSignStandsBesideSeveralMissingBrokers() {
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
      const Scene s = makeScene(snapshot, view, Fonts(font), {}, {});
      QVERIFY(!s.labels.empty());
      for (const RowLabel& r : s.labels) {
        QVERIFY(!r.glyph.isEmpty());
        for (const TextBox& t : r.texts) QVERIFY2(!t.rect.intersects(r.glyph), qPrintable(QStringLiteral("%1 at %2 points").arg(t.text).arg(points)));
      }
    }
  }
  // A link may cross a panel's edge, but neither a text nor a cell it does not belong to.
  void linksKeepClearOfTexts() {
    const Fonts f(QGuiApplication::font());
    ViewState view;
    view.size = QSizeF(1440, 900);
    const Scene s = makeScene(fake::article(), view, f, {}, {});
    QString outside;
    std::vector<Box> texts = cellBoxes(s, f, &outside);
    Router router(s);
    int routes = 0;
    for (const auto& part : s.snapshot->topics[0]->partitions) {
      std::vector<const Route*> all;
      for (const auto& r : part->replicas)
        if (!r.leader) all.push_back(router.route(node(r.broker), node(part->leader), part->id));
      all.push_back(router.route({NodeKind::producer, 0}, node(part->leader), part->id));
      all.push_back(router.route(node(part->leader), {NodeKind::consumer, 2}, part->id));
      for (const Route* r : all) {
        QVERIFY(r);
        ++routes;
        for (int i = 0; i <= 400; ++i)
          for (const Box& t : texts)
            QVERIFY2(!t.rect.contains(r->at(i / 400.0)), qPrintable(QStringLiteral("a link runs over ") + t.what));
      }
    }
    QCOMPARE(routes, 24);
  }
  void replicasOfAPartitionShareOneScale() {
    const auto s = fake::broken();
    const Fonts f(QGuiApplication::font());
    const api::PartitionView& p = *s->topics[0]->partitions[2];
    const QRectF cell(0, 0, 236, 60);
    const OffsetScale scale = offsetScale(p, cell, Level::middle, f);
    const CellLayout lead = layoutCell(p, p.replicas[1], cell, Level::middle, scale, f);
    const CellLayout late = layoutCell(p, p.replicas[2], cell, Level::middle, scale, f);
    QCOMPARE(lead.state, ReplicaState::leader);
    QCOMPARE(late.state, ReplicaState::out_of_sync);
    QCOMPARE(lead.hw_x, late.hw_x);  // the same high watermark stands at the same place
    QCOMPARE(late.log.gap.right(), lead.log.boxes.back().rect.right());
  }
  void aHighWatermarkFarBelowTheLogEndIsDrawnAndNamed() {
    const Fonts f(QGuiApplication::font());
    api::PartitionView p = *fake::broken()->topics[0]->partitions[2];
    p.replicas[1].hw = Offset{43};
    for (api::ReplicaView& r : p.replicas) r.leo = Offset{900};
    const CellLayout lead = layoutCell(p, p.replicas[1], QRectF(0, 0, 236, 60), Level::middle, offsetScale(p, QRectF(0, 0, 236, 60), Level::middle, f), f);
    QVERIFY(lead.hw_x > lead.log.lane.left() && lead.hw_x < lead.log.lane.right());
    QVERIFY(std::any_of(lead.texts.begin(), lead.texts.end(), [](const TextBox& t) { return t.text == QStringLiteral("HW 43"); }));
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
  void aQuickPacketOnlyLightsItsWire() {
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
    const LogScale scale{{{}, api::OffsetAxis({.end = 15, .width = 700, .record_width = 30, .fold_width = 60}), true}, 200, 900};
    const std::vector<SharesRow> rows = layoutShares(seen, Offset{15}, scale, QRectF(0, 0, 900, 600), 20, 100, Fonts(QGuiApplication::font()));
    QCOMPARE(rows.size(), std::size_t{1});
    QCOMPARE(rows[0].boxes.size(), std::size_t{5});
    QCOMPARE(rows[0].boxes[4].text.text, QStringLiteral("available"));
    QCOMPARE(rows[0].boxes[0].text.text, QStringLiteral("done"));
    QCOMPARE(rows[0].boxes[1].text.text, QStringLiteral("acquired by w1 ×2"));
    std::vector<Box> all;
    add(all, QStringLiteral("group"), rows[0].texts);
    for (const SharedBox& b : rows[0].boxes) {
      all.push_back({b.text.text, b.rect});
      QVERIFY(!b.text.text.isEmpty() || !b.sign.isEmpty());
    }
    QCOMPARE(overlapIn(all), QString());
    QCOMPARE(rows[0].start_x, 260.0);
    QCOMPARE(sharesSentence(seen.shares[0]), QStringLiteral("Share group work: start offset 2; 2 to 6 acquired by w1, delivery 2 of 5; 7 acknowledged; 8 archived: will not be redelivered"));
    QCOMPARE(sharedLine(seen.shares[0], Offset{1}), QStringLiteral("group work: done (below the start offset)"));
  }
};

HW_WINDOW_SUITE("ui.canvas.layout", TestLayout)

}  // namespace test_layout

#include "test_layout.moc"
