// A tutorial's lines in the window's console.
#include "core/console/lines/host_words.h"
#include "tests/ui/hand_window.h"

#include <QCheckBox>
#include <QFileOpenEvent>
#include <QPushButton>
#include <QSpinBox>

#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/demos/demos.h"
#include "ui/dialogs/dialogs.h"
#include "ui/docks/console_panel.h"
#include "ui/language/language.h"
#include "ui/shell/files.h"

namespace test_console_lab {

using namespace hw;
using namespace hw::ui;

class TestConsoleLab : public QObject, private HandWindow {
  Q_OBJECT

  ConsolePanel& console() { return window_->panels().console(); }

  void enter(const QString& text) {
    console().edit()->insert(text);
    QTest::keyClick(console().edit(), Qt::Key_Return);
    show();
  }

  bool prints(const QString& part) {
    if (until([&] { return console().output().contains(part); })) return true;
    qWarning().noquote() << console().output();
    return false;
  }

  QString painted() {
    settle();
    QStringList all;
    for (const PaintedText& text : paintedTexts(*window_)) all << text.text;
    return all.join(' ').remove(QChar(0x200b));
  }

  void typeToAConsumer() {
    enter(
        "kafka-topics --create --topic t --replication-factor 3\nkafka-console-consumer --topic t\nkafka-console-producer --topic "
        "t");
    QVERIFY(until([this] { return console().edit()->placeholderText().contains("Ctrl+C"); }));
    enter("alpha");
    QVERIFY(prints(">alpha\nalpha"));
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    applyStyle(*qApp, {});
    with_panels_ = false;
    start(scenario::Session::article(), {.foresight = true});
    run("cluster ids=1,2,3");
    window_->panels().goTo(console());
  }
  void cleanup() {
    if (const QString folder = qEnvironmentVariable("HIGHWATER_PICTURES"); !folder.isEmpty())
      window_->grab().save(folder + '/' + QTest::currentTestFunction() + ".png");
    closeAll();
  }

  void aConsumerKeepsPrintingWhileTheUserTypes() {
    typeToAConsumer();
    enter("docker stop kafka-3\nbeta");
    QVERIFY(prints("stop broker 3\n>beta\nbeta"));
    pass(2000);
    window_->panels().console().hide();
    for (const char* part : {"console-producer", "console-consumer", "alpha"})
      QVERIFY2(painted().contains(part), qPrintable(painted()));
    console().show();
    for (int i = 0; i < 2; ++i) QTest::keyClick(console().edit(), Qt::Key_C, Qt::ControlModifier);
    QVERIFY(prints("Processed a total of 2 messages"));
  }

  void whatAToolPrintedIsRewoundAndSaved() {
    typeToAConsumer();
    const QString whole = console().output();
    core_->seek(shown().now - millis(500));
    QVERIFY(until([this] { return console().output().endsWith("\n>alpha"); }));
    core_->go_live();
    QVERIFY(until([&] { return console().output() == whole; }));
    const QTemporaryDir folder;
    core_->save_session(folder.filePath("lab.hwsession").toStdString());
    core_->undo();
    QVERIFY(until([this] { return console().output().endsWith("\n>alpha"); }));
    core_->open_session(folder.filePath("lab.hwsession").toStdString());
    QVERIFY(prints(whole));
  }

  void aTextOfSeveralLinesIsRewoundWhole() {
    enter("kafka-topics --create --topic t\nsleep 1");
    pass(2000);
    const Time before = shown().now;
    enter("kafka-producer-perf-test --topic t --num-records 9 --record-size 9 --throughput -1 --producer-props acks=1");
    QVERIFY(prints("simulated"));
    core_->seek(before - millis(1));
    QVERIFY(until([this] { return !console().output().contains("simulated"); }));
    QVERIFY2(!console().output().contains("records sent"), qPrintable(console().output()));
  }

  void typedTextIsSeenInTheCloseUp() {
    window_->resize(1280, 720);
    run("topic create other partitions=3 replication=3");
    typeToAConsumer();
    enter("second");
    QVERIFY(prints(">second\nsecond"));
    pass(3000);
    console().hide();
    QVERIFY(window_->canvas().activate("partition/t-0"));
    pass(100);
    QVERIFY2(painted().count("second") >= 3 && painted().contains("waits for input"), qPrintable(painted()));
  }

  void aRejectedRecordStaysOnTheCardAndCanBeUndone() {
    typeToAConsumer();
    for (const char* line : {"set topic t min.insync.replicas=3", "stop broker 3", "advance 2s"}) run(line);
    enter("beta");
    QVERIFY(prints("NotEnoughReplicasException"));
    pass(15000);
    QVERIFY2(!painted().contains("Acked by"), qPrintable(painted()));
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
    console().edit()->setFocus();
    QTest::keyClick(console().edit(), Qt::Key_Z, Qt::ControlModifier);
    QVERIFY(until([this] { return !console().output().contains("NotEnoughReplicasException"); }));
    QVERIFY2(console().output().contains(QRegularExpression(">beta\nUndone: [^\n]+$")), qPrintable(console().output()));
  }

  void aPastedLabRunsInOrderWhileTheClockIsPaused() {
    core_->pause();
    enter(
        "kafka-topics --create --topic t --replica-assignment 1:2\nseq 3 | kafka-console-producer --topic t\ndocker kill "
        "kafka1\nsleep 10\n"
        "kafka-topics --describe | grep -c 'Leader: 2'\nkafka-console-consumer --topic t --partition 0 --offset 1 2>/dev/null | wc "
        "-l");
    QVERIFY(prints("wc -l\n2") && prints("'Leader: 2'\n1") && shown().paused);
  }

  void aLongPasteRunsWholeOrNotAtAll() {
    for (const char* line : {"topic create t2", "topic create t2-old"}) run(line);
    const QString last = "\nkafka-topics --delete --topic t2";
    const auto paste = [&](qsizetype cut_at) { return '#' + QString(cut_at - 1 - last.size(), 'x') + last + "-old"; };
    enter(paste(200'001));
    QVERIFY(prints("at most 200000 characters") && console().edit()->text().isEmpty());
    enter(paste(32'767) + "\necho left $(topics)");
    QVERIFY(prints("\nleft t2"));
    QVERIFY(console().output().endsWith("\nleft t2"));
  }

  void aLineThatWasTypedBeyondTheLimitDoesNotRun() {
    const QString start = "topic create t2 #";
    console().edit()->setText(start + QString(200'000 - start.size(), 'x'));
    QTest::keyClick(console().edit(), Qt::Key_X);
    QTest::keyClick(console().edit(), Qt::Key_Return);
    QVERIFY(prints("at most 200000 characters"));
    QCOMPARE(console().edit()->text().size(), 200'000);
  }

  void incompleteInputSaysWhatIsAwaited() {
    enter("echo it's fine");
    QVERIFY(prints("the closing ' is missing"));
    QTest::keyClick(console().edit(), Qt::Key_C, Qt::ControlModifier);
    enter("# kafka-topics.sh --list\necho next");
    QVERIFY(prints("remove it.\n› echo next\nnext"));
  }

  void aKeyAndATabSendAnEmptyValue() {
    enter("kafka-topics --create --topic t\nkafka-console-producer --topic t --reader-property parse.key=true");
    QVERIFY(until([this] { return console().edit()->placeholderText().contains("Ctrl+C"); }));
    enter("k1\t");
    enter("sleep 3\nkafka-get-offsets --topic t");
    QVERIFY(prints("t:0:1") && console().edit()->placeholderText().contains("Ctrl+C"));
  }

  void controlCDropsTheRestOfAPaste() {
    enter("sleep 3; docker kill kafka1\ndocker kill kafka2");
    QTest::keyClick(console().edit(), Qt::Key_C, Qt::ControlModifier);
    enter("sleep 6; echo over");
    QVERIFY(prints("\nover"));
    QVERIFY(!console().output().contains("Simulated as"));
  }

  void theBlockingOffsetsPartitionIsDrawn() {
    for (const char* line : {"cluster brokers=3 offsets.topic.replication.factor=1", "topic create t partitions=3 replication=3",
                             "producer start p topic=t key=sequence", "consumer start c group=g topic=t", "advance 9s"})
      run(line);
    const api::GroupView group = shown().groups.front();
    const QString cell = QStringLiteral("cell/__consumer_offsets-%1/%2").arg(group.offsets_partition).arg(group.coordinator.v);
    QVERIFY(window_->canvas().controlRect(cell).isEmpty());
    run("kill broker " + std::to_string(group.coordinator.v));
    run("advance 20s");
    QVERIFY2(painted().contains("Consumer c is stalled on 1 of 3 partitions: coordinator unavailable."), qPrintable(painted()));
    QVERIFY(!window_->canvas().controlRect(cell).isEmpty());
  }

  void aComposeFileOpensAsARunningCluster() {
    const QTemporaryDir folder;
    QFile file(folder.filePath("compose.yml"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(
        "services:\n  east:\n    image: confluentinc/cp-kafka:6.2.0\n    environment: {KAFKA_BROKER_ID: 7, "
        "KAFKA_ZOOKEEPER_CONNECT: zk}\n");
    file.close();
    window_->files().open(file.fileName());
    QVERIFY(prints("__consumer_offsets cannot be created"));
    QVERIFY(becomes([](const api::Snapshot& now) { return now.preset == "2.8" && !now.paused; }));
    QVERIFY(painted().contains("Broker 7 \u00b7 east"));
  }

  void aFileThatMacOsSendsAsAnEventIsOpened() {
    const QTemporaryDir folder;
    QFile file(folder.filePath("a lab.hw"));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("cluster brokers=5\n") > 0);
    file.close();
    QObject application;
    application.installEventFilter(&window_->files());
    QFileOpenEvent event(file.fileName());
    QCoreApplication::sendEvent(&application, &event);
    QVERIFY(becomes([](const api::Snapshot& now) { return now.brokers.size() == 5; }));
  }

  void aNewClusterCanHaveCombinedNodesFromOne() {
    const NewClusterDialog dialog(window_->bridge(), window_.get());
    for (QCheckBox* box : dialog.findChildren<QCheckBox*>())
      if (box->text().startsWith("Combined")) box->click();
    for (QSpinBox* box : dialog.findChildren<QSpinBox*>())
      if (box->accessibleName() == "First broker id") box->setValue(1);
    QCOMPARE(scenario::command_text(*core_, dialog.commands().front()), "cluster ids=1,2,3 voters=1,2,3");
    for (QCheckBox* box : dialog.findChildren<QCheckBox*>())
      if (box->text().startsWith("Include")) box->click();
    QVERIFY(scenario::command_text(*core_, dialog.commands().front()).ends_with(" default.replication.factor=3"));
  }

  void aClusterThatReturnsDoesNotPrintAgain() {
    typeToAConsumer();
    tests::CoreByHand* sandbox = nullptr;
    window_->demos().setSandboxFactory([&sandbox] {
      auto host = std::make_unique<tests::CoreByHand>(scenario::Session{}, tests::CoreByHand::Options{.paused = true});
      sandbox = host.get();
      return host;
    });
    window_->demos().start(Demo::leader_failover, false);
    QVERIFY(until([&] {
      sandbox->pass(std::chrono::milliseconds{100});
      return shown().tool_output.texts.empty();
    }));
    window_->captionStrip().button(CaptionStrip::Button::back)->click();
    QVERIFY(until([this] { return !shown().tool_output.texts.empty(); }));
    settle();
    QCOMPARE(console().output().count("alpha"), 2);
  }
};

HW_WINDOW_SUITE("ui.console_lab", TestConsoleLab)

}  // namespace test_console_lab

#include "test_console_lab.moc"
