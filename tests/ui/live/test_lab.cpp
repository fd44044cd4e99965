// The window on real brokers of Apache Kafka that it started: a lesson runs on them. HIGHWATER_KAFKA names the folder of a release or of its jars; without it
// this is skipped.
#include "tests/ui/hand_window.h"

#include "core/api/snapshot_lookup.h"
#include "core/attach/host.h"
#include "core/lab/tool.h"

#include <QLabel>
#include <QSignalSpy>

#include <sstream>

#include "tests/ui/window_program.h"
#include "ui/lessons/lesson_page.h"
#include "ui/lessons/lessons_panel.h"

namespace test_lab {

using namespace hw;
using namespace hw::ui;

class TestLab : public QObject {
  Q_OBJECT
  static constexpr int kPatienceMs = 180000;
  std::unique_ptr<attach::AttachedHost> host_;
  std::unique_ptr<MainWindow> window_;

  const api::Snapshot& now() { return *window_->bridge().current(); }
  LessonPlayer& player() { return window_->lessons().player(); }
  /// The lesson of that file.
  void begin(const char* name) {
    QString error;
    QVERIFY2(window_->lessons().openFile(QStringLiteral(":/lessons/") + QString::fromLatin1(name), &error), qPrintable(error));
  }

 private slots:
  void initTestCase() {
    if (!qEnvironmentVariableIsSet("HIGHWATER_KAFKA")) QSKIP("HIGHWATER_KAFKA names no folder with Apache Kafka");
    applyStyle(*qApp, {});
    lab::ToolOptions options;
    options.kafka = qEnvironmentVariable("HIGHWATER_KAFKA").toStdString();
    options.brokers = 1;
    options.port = 0;
    std::ostringstream said;
    Result<attach::HostOptions> started = lab::start(options, said);
    QVERIFY2(started.ok(), started.ok() ? "" : started.error().text.english().c_str());
    host_ = std::make_unique<attach::AttachedHost>(std::move(started.value()));
    window_ = std::make_unique<MainWindow>(*host_);
    window_->resize(1440, 900);
    window_->show();
    QTRY_VERIFY_WITH_TIMEOUT(now().brokers.size() == 1, kPatienceMs);
  }
  void cleanupTestCase() {
    window_.reset();
    host_.reset();
  }

  void aLessonRunsOnBrokersOfItsOwn() {
    const auto phase_after_clicks = [this] {
      if (player().awaitsClick() || player().phase() == LessonPlayer::Phase::done) player().forward();
      return player().phase();
    };
    begin("07-broker-2-stops.hw");
    QTRY_COMPARE_WITH_TIMEOUT(phase_after_clicks(), LessonPlayer::Phase::asking, kPatienceMs);
    QCOMPARE(now().brokers.size(), std::size_t{3});
    QCOMPARE(now().source->kind, api::EngineKind::lab);
    QCOMPARE(now().producers.size(), std::size_t{1});
    player().answer(1);
    QTRY_COMPARE_WITH_TIMEOUT(phase_after_clicks(), LessonPlayer::Phase::turn, kPatienceMs);
    QVERIFY(!api::is_up(*now().brokers[2]));
    // By whatever way a person does it.
    window_->bridge().submitLine(player().turnLine());
    QTRY_COMPARE_WITH_TIMEOUT(player().phase(), LessonPlayer::Phase::done, kPatienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(api::is_up(*now().brokers[2]), kPatienceMs);
    for (const char* line : {"topic create one partitions=1", "consumer start a group=g topic=one",
                             "consumer start b group=g topic=one"})
      window_->bridge().submitLine(line);
    // On a busy machine, the real group can still be rebalancing.
    QTRY_COMPARE_WITH_TIMEOUT(std::ranges::count(now().consumers, api::ConsumerState::idle, &api::ConsumerView::standing), 1, kPatienceMs);
    window_->lessons().leave();
    QTRY_VERIFY_WITH_TIMEOUT(!window_->lessons().away(), kPatienceMs);
  }

  void aLessonEndsIfTheLabRefusesItsClient() {
    const QSignalSpy reasons(&window_->lessons(), &LessonsPanel::complained);
    begin("12-around.hw");
    QTRY_VERIFY_WITH_TIMEOUT(!window_->lessons().active() && !window_->lessons().away(), kPatienceMs);
    QVERIFY(!reasons.isEmpty() && reasons.first().first().toString().contains("the lab's consumers do not support"));
  }

  void aLessonOfAnOlderKafkaIsRefusedWithItsReason() {
    const quint64 before = now().cluster;
    const QSignalSpy reasons(&window_->lessons(), &LessonsPanel::complained);
    begin("14-leader-epochs.hw");
    QTRY_VERIFY_WITH_TIMEOUT(!window_->lessons().active(), kPatienceMs);
    QVERIFY(!reasons.isEmpty() && !reasons.first().first().toString().isEmpty());
    QCOMPARE(now().cluster, before);
    QVERIFY(!now().brokers.empty());
  }
};

HW_WINDOW_SUITE("ui.live.lab", TestLab)

}  // namespace test_lab

#include "test_lab.moc"
