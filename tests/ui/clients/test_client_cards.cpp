// The cards beside the brokers, laid out for simulated clusters, and the dialog that sends a typed record.
#include "core/analysis/what_if.h"
#include "core/picture/snapshot_builder.h"
#include "tests/ui/hand_window.h"

#include <QLabel>
#include <QLineEdit>
#include <QMenu>

#include "core/api/client_views.h"
#include "core/base/partitioner.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/scene.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/dialogs/send_record_dialog.h"
#include "ui/language/language.h"
#include "ui/models/cluster_models.h"
#include "ui/models/what_if_models.h"

namespace test_client_cards {

using namespace hw;
using namespace hw::ui;

#define HW_CARD_SAYS(words, part) QVERIFY2((words).contains(part), qPrintable(words))

std::shared_ptr<api::Snapshot> snapshotAfter(const QString& scenario, bool with_what_if = false) {
  scenario::Session session;
  for (const QString& line : ("cluster brokers=3 offsets.topic.num.partitions=3;" + scenario).split(';'))
    tests::run(session, line.toStdString());
  api::Pace pace;
  if (with_what_if) pace.what_if = std::make_shared<const api::WhatIfTable>(history::what_if(session.cluster(), {}).value());
  return api::SnapshotBuilder().build(session.cluster().world(), {}, pace);
}

/// The canvas of a window of 1280x720.
class Cards {
 public:
  explicit Cards(const std::shared_ptr<api::Snapshot>& snapshot, canvas::ViewState view = {.details = true})
      : fonts_(QGuiApplication::font()) {
    view.size = QSizeF(1280, 480);
    scene_ = canvas::makeScene(snapshot, view, fonts_);
  }

  /// The texts inside a control.
  std::vector<canvas::Shape> texts(const QString& id) const {
    const canvas::Control* control = scene_.find(id);
    std::vector<canvas::Shape> found;
    if (control == nullptr) QTest::qFail(qPrintable("There is no control " + id), __FILE__, __LINE__);
    for (const canvas::Shape& shape : scene_.picture.shapes)
      if (control && shape.kind == canvas::Shape::Kind::text && shape.opacity > 0 && control->rect.contains(shape.rect.center()))
        found.push_back(shape);
    return found;
  }

  QString words(const QString& id) const {
    QStringList all;
    for (const canvas::Shape& text : texts(id)) all << text.text;
    return all.join(' ');
  }

  /// Whether the producer's card has the solid banner of a wait or the outlined one of a risk.
  bool warns() const {
    return std::ranges::any_of(scene_.picture.shapes, [](const canvas::Shape& shape) {
      return shape.subject.term == canvas::Term::producer && shape.kind == canvas::Shape::Kind::box &&
             (shape.fill == Tone::waiting || shape.edge == Tone::lost);
    });
  }

 private:
  canvas::Fonts fonts_;
  canvas::Scene scene_;
};

constexpr const char* kOnlyTheLeaderRuns =
    "topic create t assignment=0:1:2 min.insync.replicas=2;stop broker 1,2;advance 5s;"
    "producer start p topic=t acks=1 rate=8/s;advance 1950ms";
constexpr const char* kFollowerLags =
    "topic create t assignment=0:1:2;producer start all topic=t rate=1/s;producer start one topic=t acks=1 rate=2/s;"
    "consumer start c group=g topic=t;advance 9900ms;lag broker 2 60s;advance 22300ms";
constexpr const char* kConsumerIsKilled =
    "topic create t partitions=2 replication=3;consumer start c group=g topic=t;advance 10s;consumer kill c;advance 5s";

class TestClientCards : public QObject, private HandWindow {
  Q_OBJECT

  void open() {
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true, .foresight = true}, {1280, 720});
    run("advance 1s");
  }
  SendRecordDialog* dialog() { return window_->findChild<SendRecordDialog*>(); }
  void type(const QString& key, const QString& value) {
    dialog()->findChild<QLineEdit*>("key")->setText(key);
    dialog()->findChild<QLineEdit*>("value")->setText(value);
  }
  QString destination() { return dialog()->findChild<QLabel*>("destination")->text(); }

 private slots:
  void init() { Language::instance().choose("en"); }
  void cleanup() { closeAll(); }

  void aRealProducersCardClaimsNoFailureAndNoHealthBehindABlockedPartition() {
    const auto snapshot = snapshotAfter("topic create t;producer start p topic=t;advance 3s");
    api::ProducerView& producer = snapshot->producers.at(0);
    auto record = std::make_shared<api::ClientRecordView>(*producer.record);
    record->real = {.is_cut_off = true, .unacknowledged = 36, .latency_is_lower_bound = true};
    record->real.blocker = {.reason = api::StallReason::min_isr, .detail = api::StallReason::min_isr, .blocks = true};
    producer.real = true;
    producer.record = record;
    const QString card = Cards(snapshot).words("producer/p");
    HW_CARD_SAYS(card, "connection lost");
    HW_CARD_SAYS(card, "Under min ISR");
    HW_CARD_SAYS(card, "Sent, not acked 36");
    HW_CARD_SAYS(card, QChar(0x2265));
    QVERIFY2(!card.contains("failed", Qt::CaseInsensitive), qPrintable(card));
  }

  void aWaitDoesNotHideRecordsAtRisk() {
    const auto snapshot = snapshotAfter(
        "topic create t assignment=0:1:2;producer start p topic=t rate=10/s acks=1;advance 5s;lag broker 1 5s;lag broker 2 5s;"
        "advance 2s;kill broker 0;advance 2s");
    const QString card = Cards(snapshot, {}).words("producer/p");
    QVERIFY(snapshot->producers[0].wait != nullptr);
    HW_CARD_SAYS(card, "acked records at risk");
  }

  void aPartitionWithADeadFollowerIsNotCalledInSync() {
    PartitionModel partitions;
    partitions.apply(*snapshotAfter("topic create t assignment=0:1,0:2;advance 1s;kill broker 1;advance 1s"));
    QCOMPARE(partitions.index(0, PartitionModel::state).data().toString(), "an ISR member is offline");
    QCOMPARE(partitions.index(1, PartitionModel::state).data().toString(), "in sync");
  }

  void theWhatIfCardCountsRecordsThatExistOnlyOnThatBroker() {
    const auto snapshot = snapshotAfter(kOnlyTheLeaderRuns, true);
    const QString card = Cards(snapshot, {.pointed = BrokerId{0}}).words("died");
    HW_CARD_SAYS(card, "16 acked records exist only on broker 0");
    QVERIFY2(!card.contains(QRegularExpression("\\b0 (ack|lost)")), qPrintable(card));

    WhatIfModel failures;
    failures.apply(*snapshot);
    QCOMPARE(failures.index(0, WhatIfModel::lost).data().toString(), "up to 16");
    BrokerModel brokers;
    brokers.apply(*snapshot);
    QCOMPARE(brokers.index(0, BrokerModel::lost_if).data().toString(), "up to 16");
    PartitionModel partitions;
    partitions.apply(*snapshot);
    QCOMPARE(partitions.index(0, PartitionModel::would_lose).data().toString(), "goes offline");
    const canvas::Control leader{
        {}, canvas::ControlKind::cell, {}, Selection::ofReplica(snapshot->topics[0]->partitions[0]->id, BrokerId{0})};
    QVERIFY(canvas::controlTip(*snapshot, leader).words().contains("16 records exist nowhere else"));
  }

  void aProducerIsNotGreenWhileItsRecordsAreOnOneBroker() {
    const Cards cards(snapshotAfter(kOnlyTheLeaderRuns));
    const QString card = cards.words("producer/p");
    QVERIFY(cards.warns());
    HW_CARD_SAYS(card, "16 acked records at risk");
    HW_CARD_SAYS(card, "On one broker only 16");
  }

  void theCardsSayWhatALaggingFollowerBlocks() {
    const auto snapshot = snapshotAfter(kFollowerLags);
    const Cards cards(snapshot);
    HW_CARD_SAYS(cards.words("producer/all"), "Waiting 22 s for broker 2");
    HW_CARD_SAYS(cards.words("producer/all"), "Waiting 23");
    HW_CARD_SAYS(cards.words("consumer/c"), "Stalled for 21 s: waiting for broker 2");
    const Cards second(snapshot, {.details = true, .producer = snapshot->producers.at(1).index});
    QVERIFY(second.warns());
    HW_CARD_SAYS(second.words("producer/one"), "Above the HW 45");
  }

  void aProducerAtItsCountOffersNothing() {
    const Cards cards(
        snapshotAfter("topic create t assignment=0:1;lag broker 1 60s;producer start p topic=t rate=2/s count=4;advance 5s"));
    HW_CARD_SAYS(cards.words("producer/p"), "Offers 0");
  }

  void noCountOfAFaultGivesWayToAHealthyOne() {
    const auto snapshot = snapshotAfter(kOnlyTheLeaderRuns);
    snapshot->producers.at(0).ledger.kept_unacked = 3;
    snapshot->producers.at(0).ledger.out_of_order = 4;
    snapshot->producers.at(0).longest_ack_wait = secs(5);
    const QString card = Cards(snapshot).words("producer/p");
    for (const char* part : {"Failed but written 3", "Out of order 4", "Slowest"}) HW_CARD_SAYS(card, part);
  }

  void aProducerThatLostRecordsIsStillSeenToBeStopped() {
    const auto snapshot = snapshotAfter("topic create t;producer start p topic=t;advance 3s;producer stop p;advance 1s");
    snapshot->producers.at(0).ledger.acked_then_lost = 5;
    HW_CARD_SAYS(Cards(snapshot, {}).words("producer/p"), QRegularExpression("5 .*lost.*stopped"));
  }

  void aWaitIsNotBlamedOnABrokerThatFailedDuringIt() {
    const QString run =
        "topic create t assignment=0:1:2;producer start p topic=t rate=10/s;advance 1s;lag broker 1 25s;advance 9s;kill broker 0;";
    HW_CARD_SAYS(Cards(snapshotAfter(run + "advance 6s")).words("producer/p"), "now for broker 0");
  }

  void anUncleanlyElectedPartitionCountsAsUnderReplicated() {
    const auto snapshot = snapshotAfter(
        "topic create t assignment=0:1;advance 1s;stop broker 1;advance 2s;kill broker 0;advance 12s;"
        "start broker 1;advance 12s;elect unclean t-0;advance 1s");
    HW_CARD_SAYS(Cards(snapshot).words("topic/t"), "1 under-replicated");
  }

  void aStallIsNotBlamedOnItsLatestReason() {
    const QString run =
        "topic create t assignment=0:1;producer start p topic=t rate=10/s acks=1;consumer start c group=g topic=t;advance 5s;"
        "lag broker 1 25s;advance 9s;kill broker 0;advance 6s";
    HW_CARD_SAYS(Cards(snapshotAfter(run)).words("consumer/c"), "s. Now: ");
  }

  void aCardCountsOnlyThePartitionsThatAreStalledNow() {
    const auto snapshot = snapshotAfter(
        "topic create t assignment=0:1,0:2;producer start p topic=t acks=1 key=sequence rate=20/s;consumer "
        "start c group=g topic=t;consumer start d group=h topic=t;advance 10s;"
        "lag broker 1 60s;advance 10s;lag broker 2 60s;advance 5s;lag broker 1 0s;advance 5800ms");
    const QString stall = "1 of 2 partitions stalled for up to 10 s. Now: waiting for broker 2";
    HW_CARD_SAYS(Cards(snapshot).words("consumer/c"), stall);
    HW_CARD_SAYS(Cards(snapshot, {.details = true, .group = "h"}).words("consumer/d"), stall);
  }

  void onlyAReadCommittedConsumerIsSaidToStopAtTheLso() {
    const auto snapshot = snapshotAfter(
        "topic create t partitions=6 replication=3;consumer start a group=g topic=t;consumer start b group=h topic=t "
        "isolation.level=read_committed;producer start p topic=t transactional.id=T keys=7;advance 20s");
    const QString uncommitted = Cards(snapshot).words("consumer/a");
    QVERIFY2(!uncommitted.contains("LSO"), qPrintable(uncommitted));
    HW_CARD_SAYS(Cards(snapshot, {.details = true, .group = "h"}).words("consumer/b"), "LSO");
  }

  void aKilledConsumerOwnsItsPartitionsWithACountdown() {
    const auto snapshot = snapshotAfter(kConsumerIsKilled);
    const std::int64_t left = ((*snapshot->consumers[0].lingering->session_ends - snapshot->now).ms() + 500) / 1000;
    HW_CARD_SAYS(Cards(snapshot).words("consumer/c"), QStringLiteral("c Killed Keeps its partitions for %1 s").arg(left));
    const QString evicted = Cards(snapshotAfter(QString(kConsumerIsKilled) + ";advance 45s")).words("consumer/c");
    QVERIFY2(evicted.contains("Killed") && !evicted.contains("partitions"), qPrintable(evicted));
  }

  void aRestartedConsumerIsNotSaidToKeepThePartitionsOfItsPreviousProcess() {
    const auto snapshot = snapshotAfter(QString(kConsumerIsKilled) + ";consumer start c group=g topic=t;advance 1s");
    const QString card = Cards(snapshot, {}).words("consumer/c");
    HW_CARD_SAYS(card, "Its previous process still owns partitions 0, 1");
    QVERIFY2(!card.contains("Keeps"), qPrintable(card));
  }

  void aSlowConsumerShowsOneLag() {
    const auto snapshot = snapshotAfter(
        "topic create t partitions=2 replication=3;consumer start c group=g topic=t auto.offset.reset=earliest work.ms=200;"
        "advance 4s;producer start p topic=t rate=20/s key=sequence;advance 45s");
    const api::GroupView& group = snapshot->groups.at(0);
    const std::int64_t lag = group.partitions.at(0).lag + group.partitions.at(1).lag;
    QVERIFY(group.lag > lag);
    const Cards cards(snapshot);
    HW_CARD_SAYS(cards.words("consumer/c"), QStringLiteral("Lag: %1 records").arg(lag));
    QVERIFY2(!cards.words("group/g").contains("lag", Qt::CaseInsensitive), qPrintable(cards.words("group/g")));
    const canvas::Control card{{}, canvas::ControlKind::consumer, {}, Selection::ofConsumer(snapshot->consumers[0].index)};
    QVERIFY(canvas::controlTip(*snapshot, card)
                .words()
                .contains(QStringLiteral("group offset %1, position %2,")
                              .arg(group.partitions[0].group_offset.v)
                              .arg(group.partitions[0].next.v)));
  }

  void aGroupsTotalIsTheSumOfItsMembersLags() {
    const auto snapshot = snapshotAfter(
        "topic create t partitions=2 replication=3;consumer start a group=g topic=t work.ms=200;consumer start b group=g topic=t "
        "work.ms=400;"
        "advance 8s;producer start p topic=t rate=20/s key=sequence;advance 20s");
    HW_CARD_SAYS(Cards(snapshot).words("group/g"),
                 QStringLiteral("Total lag: %1 records").arg(snapshot->consumers[0].lag + snapshot->consumers[1].lag));
  }

  void withoutTheDetailsACardHasOneStatus() {
    const Cards cards(snapshotAfter(kFollowerLags), {});
    HW_CARD_SAYS(cards.words("producer/all"), QRegularExpression(R"(^acks 0 1 all Send one all one 23 record(s|\(s\)) wait$)"));
    QCOMPARE(cards.words("consumer/c"), "Stop Kill c Waiting for broker 2");
    QCOMPARE(cards.words("group/g"), "Consumer group g");
  }

  void aNewGroupIsCalm() {
    const Cards cards(snapshotAfter("topic create t partitions=2 replication=3;consumer start c group=g topic=t"));
    HW_CARD_SAYS(cards.words("consumer/c"), "connecting");
    for (const char* id : {"group/g", "consumer/c"})
      for (const canvas::Shape& text : cards.texts(id))
        QVERIFY2(text.fill == Tone::text || text.fill == Tone::text_dim || text.fill == Tone::accent, qPrintable(text.text));
  }

  void noCardShortensItsWordsInAnyLanguage() {
    for (const char* scenario : {kOnlyTheLeaderRuns, kFollowerLags, kConsumerIsKilled}) {
      const auto snapshot = snapshotAfter(scenario, true);
      for (const QString& language : Language::all()) {
        Language::instance().choose(language);
        for (const bool details : {false, true}) {
          QStringList cards{Cards(snapshot, {.details = details, .pointed = BrokerId{0}}).words("died")};
          for (const api::ProducerView& each : snapshot->producers)
            cards << Cards(snapshot, {.details = details, .producer = each.index}).words(QString("producer/") + each.name.c_str());
          if (!snapshot->consumers.empty()) cards << Cards(snapshot, {.details = details}).words("consumer/c");
          QVERIFY2(!cards.join(' ').contains(QChar(0x2026)), qPrintable(cards.join(' ')));
        }
      }
    }
    Language::instance().choose("en");
  }

  void aTypedRecordIsSentWithTheProducersAcksAndCanBeUndone() {
    open();
    run("producer set orders acks=1");
    QVERIFY(window_->canvas().activate("producer/orders"));
    action("cluster.send_record")->trigger();
    QVERIFY(dialog());
    dialog()->send();
    QCOMPARE(dialog()->error(), "Type a key or a value.");
    type("alice", QString(400, QChar(0x5496)));
    dialog()->send();
    QCOMPARE(dialog()->error(), "The value has 1200 bytes. Shorten it to 1024 bytes.");

    type("alice", "two coffees");
    const std::int32_t partition = partition_for_key("alice", 6);
    QVERIFY2(destination().startsWith(QStringLiteral("This key goes to partition %1:").arg(partition)), qPrintable(destination()));
    dialog()->send();
    settle();
    QVERIFY(!dialog());
    QVERIFY(becomes([](const api::Snapshot& s) { return s.caption && s.caption->steps > 0; }));
    QVERIFY(becomes([](const api::Snapshot& s) { return s.producers.back().single && s.producers.back().ledger.acked == 1; }));
    QCOMPARE(shown().producers.back().single->partition.v, partition);
    QCOMPARE(QString::fromStdString(shown().time.undo), R"(produce test_repli count=1 acks=1 key=fixed:alice value="two coffees")");
    action("time.undo")->trigger();
    QVERIFY(becomes([](const api::Snapshot& s) { return s.producers.size() == 1; }));
  }

  void theRecordsViewSendsToItsPartition() {
    open();
    const TopicPartition other = shown().topics[0]->partitions[static_cast<std::size_t>(partition_for_key("alice", 6) + 1) % 6]->id;
    const std::unique_ptr<QMenu> menu(window_->canvas().makeMenu(Selection::ofPartition(other)));
    QVERIFY(std::ranges::any_of(menu->actions(), [](const QAction* entry) { return entry->text() == "Send a record…"; }));
    window_->canvas().showRecords(other);
    settle();
    QVERIFY(window_->canvas().controlIds().contains("producer/orders/send"));
    action("cluster.send_record")->trigger();
    type("alice", "tea");
    QVERIFY2(destination().startsWith(QStringLiteral("The record goes to partition %1. By its key").arg(other.partition.v)),
             qPrintable(destination()));
    const std::vector<Command> commands = dialog()->commands();
    QCOMPARE(get<cmd::Produce>(commands.at(0)).partition.value_or(-1), other.partition.v);
  }
};

#undef HW_CARD_SAYS

HW_WINDOW_SUITE("ui.client_cards", TestClientCards)

}  // namespace test_client_cards

#include "test_client_cards.moc"
