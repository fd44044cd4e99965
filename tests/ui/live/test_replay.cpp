// The window on a replay: the summary, seeking, unknown states, and the ways to open, save and simulate one.
// The core comes before Qt, whose macro `slots` is a name in the core.
#include "core/api/replay.h"
#include "core/replay/host.h"
#include "core/replay/read_incident.h"
#include "core/server/core_thread.h"

#include <sys/socket.h>
#include <unistd.h>

#include <QAction>
#include <QComboBox>
#include <QDropEvent>
#include <QMimeData>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTextBrowser>
#include <thread>

#include "tests/ui/hand_window.h"
#include "tests/ui/shape_search.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/scene.h"
#include "ui/caption/caption_strip.h"
#include "ui/docks/incident_panel.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/shell/reruns.h"
#include "ui/shell/source_bar.h"
#include "where.h"

namespace test_replay {

using namespace hw;
using namespace hw::ui;

class TestReplay : public QObject {
  Q_OBJECT
  std::unique_ptr<api::Host> host_;
  std::unique_ptr<MainWindow> window_;
  QList<QStringList> started_;

  static std::string incident(const std::string& name) { return tests::folder() + "/data/incidents/" + name; }
  const api::Snapshot& now() { return *window_->bridge().current(); }
  QTextBrowser* summary() { return window_->findChild<IncidentPanel*>()->findChild<QTextBrowser*>(); }
  const api::PartitionView& partition(const std::string& name) {
    for (const auto& topic : now().topics)
      for (const auto& one : topic->partitions)
        if (one->name == name) return *one;
    qFatal("no such partition");
  }

  void show(std::unique_ptr<api::Host> host) {
    window_.reset();
    host_ = std::move(host);
    window_ = std::make_unique<MainWindow>(*host_);
    window_->files().setStarter([this](const QStringList& arguments) { return (started_ << arguments, true); });
    window_->resize(1280, 720);
    window_->show();
  }

  void replay(const std::string& name) {
    const std::string path = incident(name);
    show(replay::make_replay_host({name, {path}, [path](auto& progress) { return replay::read_incident({path}, progress); }}));
    QTRY_VERIFY(now().source->replay->has_history && summary()->toPlainText().contains("First failure"));
  }

  void pick(const char* words) {
    const auto& all = now().source->replay->summary;
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const auto& s) { return s.at && s.text.english().contains(words); });
    QVERIFY(found != all.end());
    const Time at = *found->at;
    emit summary()->anchorClicked(QUrl(QStringLiteral("#%1").arg(found - all.begin())));
    QTRY_VERIFY(now().now == at);
  }

 private slots:
  void init() {
    applyStyle(*qApp, {});
    started_.clear();
  }
  void cleanup() {
    window_.reset();
    host_.reset();
  }

  void aStatementLeadsToItsMomentAndItsLine() {
    replay("kraft-4.1.2/logs");
    QVERIFY(now().paused && partition("clicks-0").isr.size() == 2);
    pick("was offline");
    QCOMPARE(partition("clicks-0").leader, kNoBroker);
    QCOMPARE(window_->selection().partition, partition("clicks-0").id);
    QCOMPARE(canvas::brokerStateWord(*findBroker(now(), BrokerId{2})), QStringLiteral("Fenced"));
    QVERIFY(!summary()->toPlainText().contains("Truncating to offset 9"));
    pick("truncated offsets");
    QVERIFY(summary()->toPlainText().contains("Truncating to offset 9"));
    QCOMPARE(now().lost, (std::vector<api::LostCount>{{partition("clicks-0").id, 7}}));

    window_->bridge().setSpeed(1000);
    window_->bridge().setPaused(false);
    QTRY_VERIFY(now().paused && now().now == now().time.end);
    QCOMPARE(partition("clicks-0").isr.size(), 2U);
  }

  void oneOfSeveralIncidentsCanBeChosen() {
    std::string log;
    for (const char* line :
         {"04 09:00:00,000] INFO [KafkaServer id=0] started", "04 10:00:00,000] INFO [KafkaServer id=0] shutting down",
          "04 10:05:00,000] INFO [KafkaServer id=0] started", "06 18:00:00,000] INFO [KafkaServer id=0] shutting down"})
      log += std::string("[2024-03-") + line + '\n';
    show(replay::make_replay_host({"days", {}, [log](auto&) { return replay::read_incident({{"server.log", log}}); }}));
    QTRY_VERIFY(now().source->replay->has_history && summary()->toPlainText().contains("Incident 2"));
    auto* incidents = window_->findChild<IncidentPanel*>()->findChild<QComboBox*>();
    QVERIFY(incidents->isVisible());
    QCOMPARE(incidents->itemText(2), QStringLiteral("Incident 2: 2024-03-06 18:00"));
    QTest::keyClick(incidents, Qt::Key_End);
    QVERIFY(summary()->toPlainText().contains("This is incident 2 of 2."));
    QTRY_VERIFY(now().now == Time{} + secs(std::int64_t{57} * 3600));
  }

  void theCaptionSaysWhatOneLineShows_data() {
    QTest::addColumn<QString>("message");
    QTest::addColumn<QString>("headline");
    QTest::newRow("start") << "[KafkaServer id=1] started"
                           << "No topics are known at this time.";
    QTest::newRow("isr") << "[Partition a-0 broker=1] ISR updated to 1,2  and version updated to 9"
                         << "Every known replica is in the ISR.";
    QTest::newRow("min isr") << "[Partition a-0 broker=1] ISR updated to 1 (under-min-isr) and version updated to 9"
                             << "under min ISR";
  }

  void theCaptionSaysWhatOneLineShows() {
    QFETCH(QString, message);
    QFETCH(QString, headline);
    const std::string log = "[2024-03-04 09:00:00,000] INFO " + message.toStdString() + '\n';
    show(replay::make_replay_host({"line", {}, [log](auto&) { return replay::read_incident({{"server.log", log}}); }}));
    QTRY_VERIFY(now().source->replay->has_history);
    host_->seek(Time{} + secs(1));
    QTRY_VERIFY(now().now == Time{} + secs(1));
    const QString said = narrate(now(), {}).headline.join(' ');
    QVERIFY2(said.contains(headline), qPrintable(said));
  }

  void whatTheLogsLackIsUnknown() {
    replay("zookeeper-2.8.2/logs/node-2/state-change.log.gz");
    host_->seek(Time{} + secs(1));
    QTRY_VERIFY(now().now == Time{} + secs(1));
    const api::PartitionView& followed = partition("orders-0");
    QVERIFY(explain::status_of(followed) == explain::PartitionStatus::unknown && followed.min_isr < 0);
    QVERIFY(canvas::replicaState(followed.replicas.at(0)) == canvas::ReplicaState::unknown);
    QCOMPARE(canvas::brokerStateWord(*findBroker(now(), BrokerId{1})), QStringLiteral("Unknown"));
    QVERIFY(!narrate(now(), {}).headline.join(' ').contains(QRegularExpression("in sync|in the ISR")));
  }

  // Logs have no offsets and no clients, and only some have the ISR.
  void theCanvasDrawsOnlyWhatTheLogsSay() {
    using namespace canvas;
    const Fonts fonts(QGuiApplication::font());
    std::set<bool> isr_known;
    for (const char* name : {"zookeeper-2.8.2/logs/node-2/state-change.log.gz", "kraft-4.1.2/logs"}) {
      replay(name);
      for (const Time at : {Time{} + secs(1), Time{now().time.end.us / 2}, now().time.end}) {
        host_->seek(at);
        QTRY_VERIFY(now().now == at);
        for (const auto& topic : now().topics) {
          if (topic->internal) continue;
          const api::PartitionView& first = *topic->partitions.at(0);
          isr_known.insert(first.isr_known);
          for (const TopicPartition close : {TopicPartition{}, first.id}) {
            const Scene scene = makeScene(window_->bridge().current(), {.size = QSizeF(1366, 900), .records = close}, fonts);
            const std::vector<Shape>& drawn = scene.picture.shapes;
            std::int64_t members = 0;
            for (const Shape& outline : isrOutlines(drawn, first.id)) members += outline.subject.count;
            QCOMPARE(members, first.isr_known ? std::ssize(first.isr) : 0);
            QVERIFY(shapesAbout(drawn, Shape::Kind::polygon, {Term::gate, Term::consumer, Term::error}, first.id).empty());
            const auto claims = {Term::committed,      Term::uncommitted, Term::missing,
                                 Term::high_watermark, Term::waiting,     Term::unread};
            QVERIFY(shapesAbout(drawn, Shape::Kind::box, claims, first.id).empty());
          }
        }
      }
    }
    QCOMPARE(isr_known.size(), 2U);
  }

  void simulateFromHereOpensALabelledSimulation() {
    replay("kraft-4.1.2/logs");
    window_->source().copyButton()->click();
    QTRY_COMPARE(started_.size(), 1);
    show(std::make_unique<server::CoreThread>(tests::session({"cluster brokers=1"})));
    QVERIFY(!window_->source().isVisible());
    window_->files().open(started_[0][0]);
    QTRY_VERIFY(window_->source().isVisible() && now().producers.size() == 2);
    QVERIFY(window_->source().said().startsWith("Simulated"));
    QFile::remove(started_[0][0]);

    // The comparison covers the whole incident, although the window has played only its start.
    window_->source().compareButton()->click();
    const ComparisonView& view = window_->reruns().view();
    QTRY_VERIFY_WITH_TIMEOUT(view.isVisible() && view.copyButton()->isEnabled(), 60000);
    const auto loses = [&view](const char* name) {
      const auto& rows = view.table().sheet().rows;
      const auto row = std::ranges::find(rows, Text(name), explain::full_name);
      return rows.at(static_cast<std::size_t>(row - rows.begin())).cells.front().outcome == explain::GridOutcome::lost;
    };
    QVERIFY(loses("acks=all, min ISR 1, unclean election"));
    QVERIFY(!loses("acks=all, min ISR 1, no unclean election") && !loses("acks=all, min ISR 2, unclean election"));
  }

  void aNewWindowInheritsNoSocket() {
    QTemporaryDir folder;
    QFile launcher(folder.filePath("launcher"));
    QVERIFY(launcher.open(QIODevice::WriteOnly));
    launcher.write("#!/bin/sh\nls -l /proc/self/fd/ >\"$0.part\" </dev/null 2>&1 && mv \"$0.part\" \"$0.out\"\n");
    launcher.close();
    launcher.setPermissions(QFile::ReadOwner | QFile::ExeOwner);
    qputenv("HIGHWATER_LAUNCHER", launcher.fileName().toLocal8Bit());
    const int inheritable = ::socket(AF_INET, SOCK_STREAM, 0);
    QVERIFY(inheritable >= 0);
    server::CoreThread host(tests::session({"cluster brokers=1"}));
    MainWindow window(host);
    window.findChild<QAction*>("file.replay_example")->trigger();
    QFile descriptors(launcher.fileName() + ".out");
    QTRY_VERIFY(descriptors.exists());
    QVERIFY(descriptors.open(QIODevice::ReadOnly));
    const QByteArray listed = descriptors.readAll();
    QVERIFY2(listed.contains("/dev/null") && !listed.contains("socket:"), listed);
    ::close(inheritable);
    qunsetenv("HIGHWATER_LAUNCHER");
  }

  void savingNeverReplacesAnInput() {
    const QTemporaryDir folder;
    const QString input = folder.filePath("0.log");
    QVERIFY(QFile::copy(QString::fromStdString(incident("lab-4.1.2/00000000000000000000.log")), input));
    const std::vector<std::string> paths{folder.path().toStdString()};
    show(replay::make_replay_host({"copy", paths, [paths](auto& progress) { return replay::read_incident(paths, progress); }}));
    QList<bool> saved;
    for (const QString& path : {input, folder.filePath("a.hwreplay")})
      window_->bridge().await(window_->bridge().request(&api::IncidentFiles::save_replay, path.toStdString()), this,
                              [&saved](const api::CommandResult& result) { saved << result.ok; });
    QTRY_COMPARE(saved, (QList<bool>{false, true}));
  }

  void readingCanBeCancelled() {
    const auto until_cancelled = [](replay::ReadProgress& progress) {
      while (!progress.cancelled) std::this_thread::yield();
      return replay::read_incident({incident("kraft-4.1.2")}, progress);
    };
    show(replay::make_replay_host({"slow", {}, until_cancelled}));
    window_->findChild<IncidentPanel*>()->findChild<QPushButton*>("cancel")->click();
    QTRY_VERIFY(summary()->toPlainText().contains("Reading was cancelled."));
    QVERIFY(!now().source->replay->has_history && !window_->source().copyButton()->isEnabled());
  }

  void theMenuAndDroppedFilesOpenAReplay() {
    show(std::make_unique<server::CoreThread>(tests::session({"cluster brokers=1"})));
    window_->findChild<QAction*>("file.replay_example")->trigger();
    QMimeData files;
    files.setUrls({QUrl::fromLocalFile("/logs/a.log"), QUrl::fromLocalFile("/logs/b.log")});
    using Position = std::conditional_t<QT_VERSION >= QT_VERSION_CHECK(6, 12, 0), QPointF, QPoint>;
    QDragEnterEvent enter(Position(10, 10), Qt::CopyAction | Qt::MoveAction, &files, Qt::LeftButton, {});
    QDropEvent drop({10, 10}, Qt::CopyAction | Qt::MoveAction, &files, Qt::LeftButton, {});
    QApplication::sendEvent(window_.get(), &enter);
    QApplication::sendEvent(window_.get(), &drop);
    QTRY_COMPARE(started_, (QList<QStringList>{{"replay", "--example"}, {"replay", "--", "/logs/a.log", "/logs/b.log"}}));
    QCOMPARE(drop.dropAction(), Qt::CopyAction);
  }
};

HW_WINDOW_SUITE("ui.live.replay", TestReplay)

}  // namespace test_replay

#include "test_replay.moc"
