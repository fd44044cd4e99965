// Why and what if, on the real core: what a person clicks, and what the docks then say.
#include "tests/ui/hand_window.h"

#include <QClipboard>
#include <QDockWidget>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QTableView>
#include <QToolButton>

#include "tests/ui/window_program.h"
#include "ui/docks/events_panel.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/inspector/page.h"
#include "ui/docks/what_if_panel.h"
#include "ui/docks/why_panel.h"
#include "ui/theme/theme.h"

namespace test_why {

using namespace hw;
using namespace hw::ui;

namespace {

// A producer with acks=1, followers that hang, a leader that dies: 105 acknowledged records are gone by a clean election.
const std::vector<std::string> kLoss{"cluster ids=1,2,3", "topic create d1 assignment=1:2:3", "produce d1-0 count=24 acks=all",
                                     "producer start steady topic=d1 rate=50/s acks=1 count=138", "advance 635ms", "pause broker 2",
                                     "pause broker 3", "advance 3s", "kill broker 1", "resume all", "advance 11s"};

}  // namespace

class TestWhy : public QObject, private HandWindow {
  Q_OBJECT
  void open(const std::vector<std::string>& lines, bool what_if = false) { start(tests::session(lines), {.what_if = what_if}); }
  QTableView* table(const QString& name) {
    for (auto* t : window_->findChildren<QTableView*>())
      if (t->accessibleName() == name) return t;
    return nullptr;
  }
  void raise(const QString& dock) {
    action(qPrintable("panel." + dock))->trigger();
    settle();
  }
  QStringList said() {
    QStringList out;
    for (auto* label : window_->why().findChildren<QLabel*>()) out << label->text().remove(QChar(0x200B));
    return out;
  }
  /// For a person who wants to see it: HIGHWATER_PICTURES names a folder.
  void picture(const QString& name) {
    const QString folder = qEnvironmentVariable("HIGHWATER_PICTURES");
    if (folder.isEmpty()) return;
    for (const auto mode : {ThemeMode::light, ThemeMode::dark}) {
      Theme::instance().setMode(mode);
      settle();
      window_->grab().save(folder + QLatin1Char('/') + name + (mode == ThemeMode::dark ? "-dark.png" : "-light.png"));
    }
    Theme::instance().setMode(ThemeMode::light);
  }
  bool says(const QString& words) {
    const QStringList all = said();
    return std::any_of(all.begin(), all.end(), [&](const QString& s) { return s.contains(words); });
  }

 private slots:
  void cleanup() {
    closeAll();
  }

  void aLostRecordTellsWhoTookItAndWhatWouldHaveKeptIt() {
    open(kLoss);
    raise(QStringLiteral("ledger"));
    auto* lost = table(QStringLiteral("Lost records"));
    QVERIFY(lost != nullptr);
    QTRY_COMPARE(lost->model()->rowCount(), 1);
    QTest::mouseClick(lost->viewport(), Qt::LeftButton, {}, lost->visualRect(lost->model()->index(0, 1)).center());
    QTRY_VERIFY(says(QStringLiteral("Broker 1, leader of d1-0 in epoch 0, acknowledged 105 records from producer steady")));
    QVERIFY2(says(QStringLiteral("did not wait for the followers in ISR 1,2,3")), qPrintable(said().join('\n')));
    QVERIFY(says(QStringLiteral("Broker 2 paused")));
    QVERIFY(says(QStringLiteral("Broker 2 was elected as the first live replica in the replica list [1,2,3]")));
    QVERIFY(says(QStringLiteral("acks=all instead of acks=1")));
    picture(QStringLiteral("why-lost"));
  }

  void aStepIsAPlaceInTime() {
    open(kLoss);
    raise(QStringLiteral("ledger"));
    auto* lost = table(QStringLiteral("Lost records"));
    QTRY_COMPARE(lost->model()->rowCount(), 1);
    QTest::mouseClick(lost->viewport(), Qt::LeftButton, {}, lost->visualRect(lost->model()->index(0, 1)).center());
    QTRY_VERIFY(says(QStringLiteral("acks=all instead of acks=1")));
    QPushButton* fenced = nullptr;
    for (auto* b : window_->why().findChildren<QPushButton*>())
      if (b->accessibleName().contains(QStringLiteral("Controller fenced broker 1"))) fenced = b;
    QVERIFY(fenced != nullptr);
    QTest::mouseClick(fenced, Qt::LeftButton);
    QTRY_VERIFY(!core_->latest()->time.live && core_->latest()->paused);
    QTRY_VERIFY(std::llabs((core_->latest()->now - Time{11500000}).us) < 20000);
  }

  void anEventTellsWhatLedToIt() {
    open({"cluster brokers=3", "topic create t assignment=0:1:2", "advance 1s", "kill broker 0", "advance 12s"});
    raise(QStringLiteral("events"));
    auto* events = window_->events().table();
    QTRY_VERIFY(events->model()->rowCount() > 3);
    int row = -1;
    for (int i = 0; i < events->model()->rowCount(); ++i)
      for (int c = 0; c < events->model()->columnCount(); ++c)
        if (events->model()->index(i, c).data().toString().contains(QStringLiteral("t-0: leader 0"))) row = i;
    QVERIFY(row >= 0);
    events->scrollTo(events->model()->index(row, 2));
    QTest::mouseClick(events->viewport(), Qt::LeftButton, {}, events->visualRect(events->model()->index(row, 2)).center());
    QTRY_COMPARE(window_->why().shown(), 3);
    QVERIFY(says(QStringLiteral("Broker 0 killed")));
  }

  void aProducersErrorTellsItsRule() {
    open({"cluster brokers=3", "topic create t assignment=0:1:2 min.insync.replicas=2", "kill broker 1", "kill broker 2", "advance 12s",
          "producer start p topic=t rate=5/s acks=all", "advance 1s"});
    QTRY_VERIFY(!core_->latest()->producers.empty() && !core_->latest()->producers.front().last_error.empty());
    window_->select(Selection::ofProducer(core_->latest()->producers.front().index));
    settle();
    QPushButton* why = nullptr;
    for (auto* b : window_->inspector().findChildren<QPushButton*>())
      if (b->accessibleName() == QStringLiteral("Explain last error")) why = b;
    QVERIFY(why != nullptr && why->isVisible());
    QTest::mouseClick(why, Qt::LeftButton);
    QTRY_VERIFY(says(QStringLiteral("has fewer replicas than min.insync.replicas = 2")));
    QVERIFY(says(QStringLiteral("Run: start broker 2")));
  }

  void whatIfNamesALostQuorumAndPossibleDataLoss() {
    open({"cluster brokers=3 racks=a,a,b combined=3", "topic create u assignment=2:1 state=2/2 unclean.leader.election.enable=true", "freeze replica u-0 1", "advance 2s"}, true);
    raise(QStringLiteral("what_if"));
    auto* model = window_->whatIf().model();
    const auto heading = [&](int row) {
      show();
      window_->whatIf().choose(row);
      QString out;
      for (const QLabel* label : window_->whatIf().findChildren<QLabel*>()) out += label->text();
      return out;
    };
    QTRY_COMPARE(model->rowCount(), 4);
    QTRY_VERIFY(heading(3).contains(QStringLiteral("controller quorum lost")));
    QTRY_VERIFY(heading(2).contains(QStringLiteral("possible data loss")));
    QCOMPARE(model->index(2, WhatIfModel::unclean_lost).data().toString(), QStringLiteral("possible"));
    picture(QStringLiteral("what-if-quorum"));
  }

  void theCardIsCurrentAndNamesTheWorst() {
    open({"cluster brokers=3 racks=a,a,b", "topic create test_repli partitions=6 replication=3 min.insync.replicas=2",
          "producer start orders topic=test_repli rate=10/s acks=1", "consumer start c1 group=g1 topic=test_repli", "advance 5s"}, true);
    raise(QStringLiteral("what_if"));
    auto* model = window_->whatIf().model();
    QTRY_COMPARE(model->rowCount(), 4);
    const auto known = [&] {
      for (int i = 0; i < model->rowCount(); ++i)
        if (!model->row(i).found.known) return false;
      return true;
    };
    QTRY_VERIFY(known());
    QCOMPARE(model->row(0).found.clean.partitions_under_min_isr, 0);
    QCOMPARE(model->row(3).found.clean.partitions_under_min_isr, 6);  // rack a
    QVERIFY(model->row(3).worst);
    QVERIFY(model->index(3, WhatIfModel::who).data().toString().startsWith(QStringLiteral("▲")));
    // It follows, four times a second of time that runs: how soon, bench_what_if measures.
    pass(2000);
    const auto current = [&] {
      show();
      const auto& rows = shown().what_if->rows;
      return std::all_of(rows.begin(), rows.end(), [&](const auto& row) { return shown().now - row.as_of <= millis(300); });
    };
    QTRY_VERIFY(current());
    settle();
    // A click tells which partitions.
    auto* rows = window_->whatIf().table();
    QTest::mouseClick(rows->viewport(), Qt::LeftButton, {}, rows->visualRect(rows->model()->index(3, 1)).center());
    QTRY_COMPARE(window_->whatIf().partitions()->rowCount(), 6);
    picture(QStringLiteral("what-if"));
    core_->submit(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{2}, 0});
    const auto killed = [&] {
      settle();
      return model->row(0).found.clean.partitions_under_min_isr == 6 && !model->row(2).found.alive;
    };
    QTRY_VERIFY(killed());
  }

  void linesToCopyNameTheRealPort() {
    open({"cluster brokers=3", "topic create t assignment=0:1:2", "advance 1s"});
    QVERIFY(window_->bridge().toolLine(cmd::TopicDelete{"t"}).contains(QStringLiteral("localhost:9092")));
    core_->engine().set_listeners({{BrokerId{0}, "127.0.0.1:7777", true}});
    core_->work();
    show();
    const QString address = QStringLiteral("127.0.0.1:7777");
    QVERIFY2(window_->bridge().toolLine(cmd::TopicDelete{"t"}).contains(address), qPrintable(address));
    QVERIFY(!window_->bridge().toolLine(cmd::TopicDelete{"t"}).contains(QStringLiteral("localhost:9092")));
    // The inspector's buttons and the canvas's menus give them away.
    window_->select(Selection::ofPartition(window_->bridge().current()->topics.front()->partitions.front()->id));
    settle();
    QToolButton* copy = nullptr;
    for (auto* b : window_->inspector().findChildren<QToolButton*>())
      if (b->accessibleName().contains(QStringLiteral("Elect preferred leader"))) copy = b;
    QVERIFY(copy != nullptr && copy->isVisible());
    QTest::mouseClick(copy, Qt::LeftButton);
    QVERIFY2(QGuiApplication::clipboard()->text().contains(address), qPrintable(QGuiApplication::clipboard()->text()));
    std::unique_ptr<QMenu> menu(window_->canvas().makeMenu(window_->selection()));
    QMenu* copies = nullptr;
    for (auto* sub : menu->findChildren<QMenu*>())
      if (sub->title() == QStringLiteral("Copy the equivalent Kafka command")) copies = sub;
    QVERIFY(copies != nullptr && copies->actions().size() > 3);
    picture(QStringLiteral("inspector"));
    for (QAction* a : copies->actions()) QVERIFY2(!a->toolTip().isEmpty() && a->toolTip() != a->text(), qPrintable(a->text()));
  }
};

HW_WINDOW_SUITE("ui.why", TestWhy)

}  // namespace test_why

#include "test_why.moc"
