// One partition, record by record, on the real core: where things stand, what is said of them, and how one gets there and back.
#include "tests/ui/hand_window.h"

#include <QAccessible>
#include <QImage>

#include <algorithm>
#include <map>

#include "tests/ui/shape_search.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/routes.h"
#include "ui/canvas/layout/scene.h"
#include "ui/language/language.h"
#include "ui/shell/views.h"

namespace test_records {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;

namespace {

/// acks 0, 1 and all write; both followers stop fetching; the leader dies with what only it has.
std::vector<std::string> accident(int brokers = 3) {
  std::string assignment = "0";
  for (int i = 1; i < brokers; ++i) assignment += ":" + std::to_string(i);
  std::vector<std::string> out{"cluster brokers=" + std::to_string(brokers), "topic create orders assignment=" + assignment + " min.insync.replicas=1",
                               "advance 1s", "producer start a0 topic=orders rate=5/s acks=0 key=sequence",
                               "producer start a1 topic=orders rate=5/s acks=1 key=sequence", "producer start all topic=orders rate=5/s acks=all key=sequence",
                               "consumer start c1 group=g topic=orders", "advance 4s"};
  for (int i = 1; i < brokers; ++i) out.push_back("freeze replica orders-0 " + std::to_string(i));
  out.push_back("advance 1s");
  return out;
}
std::vector<std::string> death(int brokers = 3) {
  std::vector<std::string> out{"kill broker 0"};
  for (int i = 1; i < brokers; ++i) out.push_back("thaw replica orders-0 " + std::to_string(i));
  return out;
}

/// A text's rectangle has the font's leading, which neighbouring lines may share.
QRectF recordLettersOf(const Shape& text) { return text.rect.adjusted(0, 2, 0, -2); }

QString overlapIn(const std::vector<Shape>& texts) {
  for (std::size_t i = 0; i < texts.size(); ++i)
    for (std::size_t j = i + 1; j < texts.size(); ++j) {
      const QRectF both = recordLettersOf(texts[i]).intersected(recordLettersOf(texts[j]));
      if (both.width() > 0.6 && both.height() > 1.6) return QStringLiteral("'%1' lies on '%2'").arg(texts[i].text, texts[j].text);
    }
  return {};
}

}  // namespace

class TestRecords : public QObject, private HandWindow {
  Q_OBJECT

  ClusterCanvas& canvas() { return window_->canvas(); }
  void open(std::vector<std::string> lines, const std::vector<std::string>& more = {}, QSize size = {1440, 900}) {
    lines.insert(lines.end(), more.begin(), more.end());
    start(tests::session(lines), {.paused = true}, size);
  }
  void openRecords(const std::vector<std::string>& lines, const std::vector<std::string>& more = {}) {
    open(lines, more);
    canvas().showRecords(partition().id);
    settle();
  }
  const api::PartitionView& partition() { return *shown().topics.front()->partitions.front(); }
  QPoint at(const QString& id) { return canvas().controlRect(id).center().toPoint(); }
  QString closeUpWords() {
    ViewState view;
    view.size = {1400, 700};
    view.records = partition().id;
    const Fonts fonts(QGuiApplication::font(), 1);
    QString words;
    for (const Shape& shape : makeScene(window_->bridge().current(), view, fonts).picture.shapes)
      if (shape.kind == Shape::Kind::text) words += shape.text + QLatin1Char('\n');
    return words;
  }

 private slots:
  void cleanup() {
    closeAll();
    Language::instance().choose(QStringLiteral("en"));
  }

  // At any size, in any language, at each moment of the accident.
  void nothingOverlapsOrIsCut_data() {
    QTest::addColumn<int>("brokers");
    QTest::addColumn<QString>("language");
    for (int brokers : {1, 3, 7})
      for (const char* language : {"en", "zh_TW", "zh_CN"}) QTest::addRow("%d %s", brokers, language) << brokers << QString::fromLatin1(language);
  }
  void nothingOverlapsOrIsCut() {
    QFETCH(int, brokers);
    QFETCH(QString, language);
    Language::instance().choose(language);
    openRecords(accident(brokers));
    std::vector<std::string> acts = death(brokers);
    for (const char* next : {"advance 200ms", "advance 7400ms", "advance 3s", "start broker 0", "advance 10s"}) acts.push_back(next);
    for (const std::string& act : acts) {
      run(act);
      QVERIFY(shown().records);
      for (const QSizeF size : {QSizeF(1150, 530), QSizeF(985, 390), QSizeF(1900, 800)})
        for (const double zoom : {1.0, 0.4, 0.15}) {
          const double scale = size.width() > 1500 ? 1.3 : 1;
          const Fonts f(QGuiApplication::font(), scale);
          ViewState view;
          view.size = size;
          view.records = partition().id;
          view.records_zoom = zoom;
          view.details = zoom == 0.4;
          const Scene scene = makeScene(window_->bridge().current(), view, f);
          QVERIFY(scene.records);
          const RecordsLayout& l = *scene.records;
          std::vector<Shape> texts = scene.picture.shapes;
          std::erase_if(texts, [](const Shape& shape) { return shape.kind != Shape::Kind::text; });
          const QString where =
              QStringLiteral("%1, width %2, zoom %3: ").arg(QString::fromStdString(act)).arg(size.width()).arg(zoom);
          QCOMPARE(static_cast<int>(l.rows.size()), brokers);
          for (const RecordsRow& r : l.rows)
            for (const RecordBox& b : r.boxes) {
              QVERIFY2(grown(r.rect, 1).contains(b.rect),
                       qPrintable(where + QStringLiteral("record %1 leaves its row").arg(b.offset)));
              for (const Shape& t : texts) {
                const bool is_own = t.subject.broker == r.broker && t.subject.offset == b.offset;
                QVERIFY2(is_own || !recordLettersOf(t).adjusted(1, 0, -1, 0).intersects(b.rect), qPrintable(where + t.text));
              }
            }
          const QString bad = overlapIn(texts);
          QVERIFY2(bad.isEmpty(), qPrintable(where + bad));
          for (const Shape& t : texts) {
            QVERIFY2(QRectF({}, size).contains(recordLettersOf(t)), qPrintable(where + t.text + QStringLiteral(" leaves the picture")));
            QVERIFY2(!t.text.endsWith(QChar(0x2026)), qPrintable(where + t.text));
          }
        }
    }
  }

  void aPowerLossShowsWhatItErased() {
    openRecords({"cluster brokers=3", "topic create t assignment=0:1:2 min.insync.replicas=1", "produce t-0 count=8",
                 "stop broker 1", "stop broker 2", "advance 5s", "produce t-0 count=5", "kill broker 0 lose=10", "advance 15s"});
    const QString said = closeUpWords();
    QVERIFY2(said.contains(QStringLiteral("5 acknowledged, but on no disk")), qPrintable(said));
    QVERIFY2(said.contains(QStringLiteral("The power loss erased 10 record")), qPrintable(said));
    QVERIFY2(!said.contains(QStringLiteral("only on broker")), qPrintable(said));
  }

  void skippedRecordsAreNotShownAsRead() {
    openRecords({"cluster brokers=3", "topic create t assignment=0:1:2", "consumer start a group=g topic=t", "advance 5s",
                 "produce t-0 count=4", "advance 1s", "consumer kill a", "produce t-0 count=6",
                 "consumer start b group=g topic=t auto.offset.reset=latest", "advance 60s"});
    QVERIFY2(closeUpWords().count(QStringLiteral("6 skipped")) == 2, qPrintable(closeUpWords()));
  }

  void aConsumerStaysInSightWhileItRejoins() {
    openRecords({"cluster brokers=3", "topic create t assignment=0:1:2", "produce t-0 count=100",
                 "consumer start w group=g topic=t auto.offset.reset=earliest work.ms=200 max.poll.interval.ms=10000",
                 "advance 60s"});
    QVERIFY(shown().consumers.front().assigned.empty());
    QVERIFY2(closeUpWords().contains(QStringLiteral("\nw\n")), qPrintable(closeUpWords()));
  }

  // However low the window is, and whatever is said of the moment: the brokers are not hidden.
  void inALowWindowTheBrokersComeFirst() {
    openRecords(accident(), death());
    run("advance 7600ms");
    QVERIFY(shown().records && shown().records->left_out);
    auto told = std::make_shared<api::Snapshot>(shown());
    api::Coming what;
    what.kind = EventKind::records_lost;
    what.partition = partition().id;
    what.phrases = {{"forecast.records_lost"_msg, {"10", "a0, a1"}}};
    what.because = {"no heartbeat for {0} s"_msg, {"9"}};
    told->caption = std::make_shared<const api::Caption>(api::Caption{what, true, 0, 0});
    const Fonts f(QGuiApplication::font());
    for (int height = 180; height <= 600; height += 20)
      for (const auto& snapshot : {window_->bridge().current(), std::shared_ptr<const api::Snapshot>(told)}) {
        ViewState view;
        view.size = QSizeF(1000, height);
        view.records = partition().id;
        const Scene scene = makeScene(snapshot, view, f);
        const Control* gone = scene.find("records/gone");
        QVERIFY(gone != nullptr && scene.records->rows.size() == 3);
        for (const RecordsRow& row : scene.records->rows) {
          const QString where = QStringLiteral("broker %1 at height %2").arg(row.broker.v).arg(height);
          QVERIFY2(!gone->rect.intersects(row.rect) && row.rect.bottom() <= height, qPrintable(where));
          QVERIFY2(row.rect.height() >= f.height(FontRole::control) && row.lane.height() >= 8, qPrintable(where));
        }
      }
  }

  void aRecordStandsUnderItself() {
    openRecords(accident(), death());
    run("advance 7600ms");
    const Fonts f(QGuiApplication::font());
    ViewState view;
    view.size = {1280, 500};
    view.records = partition().id;
    const Scene scene = makeScene(window_->bridge().current(), view, f);
    std::map<std::int64_t, double> x;
    int rows_with_it = 0;
    const auto same = [&](const RecordBox& b) { return x.emplace(b.offset, b.rect.left()).first->second == b.rect.left(); };
    for (const RecordsRow& r : scene.records->rows)
      for (const RecordBox& b : r.boxes) {
        QVERIFY(same(b));
        rows_with_it += b.offset == shown().records->left_out->first.v - 1;
      }
    for (const RecordBox& b : scene.records->gone_boxes) QVERIFY(same(b));
    QVERIFY(rows_with_it >= 1);
    QVERIFY(std::is_sorted(x.begin(), x.end(), [](const auto& a, const auto& b) { return a.second < b.second; }));
    QCOMPARE(static_cast<std::int64_t>(scene.records->gone_boxes.size()), shown().records->left_out->records);
    // What only the dead broker has is drawn so, and only that.
    for (const RecordBox& b : scene.records->row(BrokerId{0})->boxes) {
      const bool is_left_out = b.offset >= shown().records->left_out->first.v;
      QCOMPARE(b.look == Term::divergent || b.look == Term::lost, is_left_out);
      QCOMPARE(b.look == Term::committed, !is_left_out);  // though other records are, at the same offsets
    }
    QCOMPARE(recordsMarked(scene.picture.shapes, {Term::lost}, partition().id, BrokerId{0}), shown().lost.at(0).records);
  }

  // A record with acks=all is left out too, but its producer sends it again.
  void aRecordThatWasRetriedNoLongerWaits() {
    openRecords(accident(), death());
    run("advance 20s");
    const auto& seen = shown().records->left_out->seen;
    const auto retried = std::ranges::count_if(seen, [](const api::GoneRecord& each) { return each.held; });
    QVERIFY(retried > 0);
    const Fonts f(QGuiApplication::font());
    const Scene scene = makeScene(window_->bridge().current(), {.size = QSizeF(1280, 500), .records = partition().id}, f);
    const auto signs = shapesAbout(scene.picture.shapes, Shape::Kind::icon, {Term::divergent}, partition().id, kNoBroker);
    QCOMPARE(std::ranges::count(signs, Icon::tick, &Shape::icon), retried);
  }

  // Consumers have read what only the dead broker has, and nobody leads: its mark has its name, its records count as committed.
  void whatWasCommittedStaysSoWithoutALeader() {
    openRecords({"cluster brokers=3", "topic create orders assignment=1:0:2", "advance 1s", "producer start p topic=orders rate=5/s acks=1", "advance 4s",
                 "kill broker 0", "kill broker 2", "advance 15s", "kill broker 1", "start broker 0", "advance 15s"});
    QCOMPARE(partition().leader, BrokerId{-1});
    const Fonts f(QGuiApplication::font());
    ViewState view;
    view.records = partition().id;
    const Scene scene = makeScene(window_->bridge().current(), view, f);
    const RecordsRow* last = scene.records->row(BrokerId{1});
    QVERIFY(!textsAmong(scene.picture.shapes).filter("Last known high watermark").isEmpty());
    const std::int64_t shared = partition().replicas[1].leo.v;
    QVERIFY(last->boxes.back().offset > shared);
    for (const RecordBox& b : last->boxes) QCOMPARE(b.look, Term::committed);
    QVERIFY(!textsAmong(scene.picture.shapes).filter("only on broker 1").isEmpty());
  }

  // On its disk a dead leader has only the high watermark of its last checkpoint; what a consumer has read was committed all the same.
  void whatWasReadWasCommitted() {
    openRecords({"cluster brokers=3", "topic create orders assignment=0:1:2", "advance 1s", "consumer start c group=g topic=orders",
                 "producer start p topic=orders rate=5/s acks=all", "advance 8s"},
                {"kill broker 0", "advance 200ms"});
    const Fonts f(QGuiApplication::font());
    ViewState view;
    view.records = partition().id;
    const Scene scene = makeScene(window_->bridge().current(), view, f);
    const Offset read = shown().consumers.front().assigned.front().position;
    QVERIFY(read > partition().replicas.front().hw);
    int seen = 0;
    for (const RecordsRow& r : scene.records->rows)
      for (const RecordBox& b : r.boxes) {
        QCOMPARE(b.look == Term::committed, b.offset < read.v);
        ++seen;
      }
    QVERIFY(seen > 0);
  }

  // The sum in words has the ledger's numbers, and stays until somebody acts.
  void whatIsLostIsSaidOnceAndStaysUntilTheNextAct() {
    openRecords(accident(), death());
    run("advance 7600ms");
    const auto& producers = shown().producers;
    const QString said = canvas().controlName("records/gone");
    QCOMPARE(producers[0].ledger.unconfirmed_lost, std::int64_t{5});
    QVERIFY2(said.contains(QStringLiteral("%1 with acks=0 lost").arg(producers[0].ledger.unconfirmed_lost)), qPrintable(said));
    QVERIFY2(said.contains(QStringLiteral("%1 with acks=1 acked but lost").arg(producers[1].ledger.acked_then_lost)), qPrintable(said));
    QVERIFY2(said.startsWith(QStringLiteral("%1 lost").arg(shown().lost.front().records)), qPrintable(said));
    run("advance 20s");
    QVERIFY(!canvas().controlRect("records/gone").isEmpty());
    run("producer stop a0");
    QVERIFY(canvas().controlRect("records/gone").isEmpty());
  }

  // What a broker is for the controller, where clients find it gone.
  void rowsSayWhy() {
    openRecords(accident());
    QVERIFY2(canvas().controlName("records/1").contains(QStringLiteral("limit 30 s, checked every 15 s")), qPrintable(canvas().controlName("records/1")));
    QVERIFY2(canvas().controlName("records/0").contains(QStringLiteral("records only on broker 0, 5 of them acknowledged")), qPrintable(canvas().controlName("records/0")));
    run("kill broker 0");
    QVERIFY(canvas().controlName("records/0").contains(QStringLiteral("unreachable leader, not yet fenced")));
    run("advance 9s");
    QVERIFY(canvas().controlName("records/1").contains(QStringLiteral("leader")));
    QVERIFY(canvas().controlName("records/0").contains(QStringLiteral("truncated when it returns")));
    QVERIFY(canvas().controlName("records/head").contains(QStringLiteral("Replicas: brokers 0, 1, 2. In the ISR: brokers 1, 2.")));
  }

  void thereAndBack() {
    open(accident());
    window_->views().choose(Views::View::matrix);
    const auto open_now = [&] { return canvas().recordsShown() == partition().id; };
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, at("partition/orders-0"));
    QVERIFY(open_now());
    QVERIFY(!QApplication::activePopupWidget());
    settle();
    QVERIFY2(shown().records, "the core tells of it");
    canvas().setFocus();
    QTest::keyClick(&canvas(), Qt::Key_Escape);
    QVERIFY(!open_now());
    settle();
    QVERIFY2(!shown().records, "and no longer than it is looked at");
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, at("cell/orders-0/1"));
    QVERIFY(open_now());
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, at("records/back"));
    QVERIFY(!open_now());
    for (const bool on : {true, false}) {
      QTest::keyClick(&canvas(), Qt::Key_R);
      QCOMPARE(open_now(), on);
    }
    QVERIFY(!canvas().controlRect("cell/orders-0/1").isEmpty());
  }

  void lagTopicSettingsAndConsumersAreHereToo() {
    openRecords(accident());
    const QRectF slider = canvas().controlRect("broker/2/lag");
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, QPointF(slider.right() - 1, slider.center().y()).toPoint());
    settle();
    QCOMPARE(shown().brokers[2]->lag, secs(60));
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, at("topic/orders/min_isr/3"));
    QVERIFY(becomes([&](const api::Snapshot&) { return partition().min_isr == 3; }));
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, canvas().controlRect("consumer/c1").topLeft().toPoint() + QPoint(12, 12));
    QCOMPARE(window_->selection(), Selection::ofConsumer(shown().consumers.front().index));
  }

  // The high watermark and the follower's log end are far below the leader's, and the records next to them are known all the same.
  void recordsAtEveryLandmarkHaveTheirProducer() {
    openRecords({"cluster brokers=3", "topic create orders assignment=0:1:2", "advance 1s", "producer start p topic=orders rate=50/s acks=1",
                 "advance 10s", "freeze replica orders-0 2", "advance 20s"});
    settle();
    ViewState view;
    view.size = canvas().size();
    view.records = partition().id;
    const Fonts f(canvas().font());
    const Scene scene = makeScene(window_->bridge().current(), view, f);
    const std::int64_t hw = partition().replicas[0].hw.v;
    QVERIFY(partition().replicas[0].leo.v - hw > 900);
    int beside_it = 0;
    for (const RecordBox& b : scene.records->row(BrokerId{0})->boxes) {
      if (b.count == 1)
        QCOMPARE(shown().records->records.at(static_cast<std::size_t>(b.index)).cell.producer, shown().producers.front().index);
      beside_it += b.count == 1 && (b.offset == hw - 1 || b.offset == hw);
    }
    QCOMPARE(beside_it, 2);
    QCOMPARE(recordsMarked(scene.picture.shapes, {Term::missing}, partition().id, BrokerId{2}), partition().replicas[0].leo.v - hw);
    QVERIFY(!textsAmong(scene.picture.shapes).filter(QRegularExpression("for broker 2$")).isEmpty());

    const RecordBox fold = scene.records->row(BrokerId{0})->boxes.front();
    QVERIFY(fold.count > 400);
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, fold.rect.center().toPoint());
    settle();
    QVERIFY2(shown().records->from.v > 100 && shown().records->from.v < 400, "a click opens the fold there");
  }

  void aKilledConsumerKeepsItsRowUntilItsSessionEnds() {
    openRecords(accident(), {"consumer kill c1", "advance 1s"});
    ViewState view;
    view.records = partition().id;
    const Fonts f(QGuiApplication::font());
    const Scene scene = makeScene(window_->bridge().current(), view, f);
    const Control* card = scene.find("consumer/c1");
    QVERIFY(card != nullptr && card->rect.top() > scene.records->rows.back().rect.bottom());
    const QString said =
        textsAmong(shapesAbout(scene.picture.shapes, Shape::Kind::text, {Term::consumer, Term::group}, {})).join(" | ");
    QVERIFY2(said.contains("c1 | Killed | Session ends in"), qPrintable(said));
  }

  void brokersAreKilledFromHereToo() {
    openRecords(accident());
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, at("broker/0/kill"));
    settle();
    QCOMPARE(shown().brokers[0]->state, api::BrokerState::killed);
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, at("producer/a1"));
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, at("producer/a1/acks/all"));
    settle();
    QCOMPARE(shown().producers[1].acks, api::Acks::all);
  }

  // Messages travel from record to record: a producer's end at the leader's row, a follower's fetch goes between two rows; others have no way here.
  void packetsHaveTheirWays() {
    openRecords({"cluster brokers=3", "topic create orders assignment=0:1:2", "topic create other assignment=1:2", "producer start p topic=orders rate=50/s",
                 "producer start q topic=other rate=50/s", "consumer start c group=g topic=orders", "advance 7s"});
    ViewState view;
    view.size = {1150, 530};
    view.records = partition().id;
    const Fonts f(QGuiApplication::font());
    const Scene scene = makeScene(window_->bridge().current(), view, f);
    const auto ends = [&](NodeId from, NodeId to, BrokerId row, bool at_end) {
      const QPolygonF route = routeOf(scene, from, to, partition().id);
      return !route.isEmpty() && grown(scene.records->row(row)->lane, 2).contains(at_end ? route.back() : route.front());
    };
    const NodeId p{NodeKind::producer, 0}, q{NodeKind::producer, 1}, c{NodeKind::consumer, 0};
    const BrokerId leader{0}, follower{2};
    QVERIFY(ends(p, node(leader), leader, true));
    QVERIFY(ends(node(leader), p, leader, false));
    QVERIFY(ends(node(follower), node(leader), leader, true) && ends(node(follower), node(leader), follower, false));
    QVERIFY(ends(node(leader), c, leader, false));
    QVERIFY2(routeOf(scene, q, node(leader), {}).isEmpty(), "it writes to another topic");
    QVERIFY2(routeOf(scene, node(BrokerId{1}), node(follower), {}).isEmpty(), "both follow");
    QVERIFY(routeOf(scene, q, node(BrokerId{1}), shown().topics[1]->partitions.front()->id).isEmpty());
    canvas().resize(view.size.toSize());
    QVERIFY(!canvas().grab().isNull());
  }

  void theWheelGoesBackInTheLogAndEndReturns() {
    openRecords(accident(), {"thaw replica orders-0 1", "thaw replica orders-0 2", "advance 20s"});
    const std::int64_t newest = shown().records->from.v;
    QVERIFY(newest > 100);
    QWheelEvent wheel(at("records/1"), canvas().mapToGlobal(at("records/1")), {}, QPoint(0, 240), Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
    QApplication::sendEvent(&canvas(), &wheel);
    settle();
    QVERIFY(!shown().records->follows);
    const std::int64_t once = shown().records->from.v;
    QApplication::sendEvent(&canvas(), &wheel);
    settle();
    QVERIFY(shown().records->from.v < std::min(once, newest));
    const std::int64_t still = shown().records->from.v;
    run("advance 5s");
    QCOMPARE(shown().records->from.v, still);
    canvas().setFocus();
    QTest::keyClick(&canvas(), Qt::Key_Home);
    settle();
    QCOMPARE(shown().records->from.v, std::int64_t{0});
    QTest::keyClick(&canvas(), Qt::Key_End);
    settle();
    QVERIFY2(shown().records->from.v > newest, "it goes on with the log");
    const int places = shown().records->places;
    canvas().zoomFit();
    settle();
    QVERIFY2(shown().records->places > 4 * places, "records are as narrow as they get");
  }

  void aRecordIsPickedByHandAndByKey() {
    openRecords(accident());
    const Fonts f(canvas().font());
    canvas().focusControl("records/1");
    canvas().setFocus();
    QTest::keyClick(&canvas(), Qt::Key_Left);
    const std::int64_t end = partition().replicas[1].leo.v;
    QCOMPARE(window_->selection(), Selection::ofRecord(partition().id, BrokerId{1}, Offset{end - 1}));
    QTest::keyClick(&canvas(), Qt::Key_Left);
    QCOMPARE(window_->selection().offset.v, end - 2);
  }
};

HW_WINDOW_SUITE("ui.live.records", TestRecords)

}  // namespace test_records

#include "test_records.moc"
