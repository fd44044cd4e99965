// The window on a real cluster: Highwater's own brokers, over real sockets. What can only be done to a simulation is grey and says why.
#include "tests/ui/hand_window.h"

#include "core/attach/host.h"
#include "core/attach/tool.h"
#include "core/server/core_thread.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QInputDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTemporaryDir>

#include "tests/ui/canvas_probe.h"
#include "tests/ui/shape_search.h"
#include "tests/ui/window_program.h"
#include "ui/caption/narration.h"
#include "ui/dialogs/attach_dialog.h"
#include "ui/docks/console_panel.h"
#include "ui/export/export_dialog.h"
#include "ui/shell/files.h"
#include "ui/shell/source_bar.h"
#include "ui/shell/top_bar.h"

namespace test_attached {

using namespace hw;
using namespace hw::ui;

class TestAttached : public QObject {
  Q_OBJECT
  std::unique_ptr<server::CoreThread> cluster_;
  std::unique_ptr<attach::AttachedHost> host_;
  std::unique_ptr<MainWindow> window_;

  const api::Snapshot& now() { return *window_->bridge().current(); }
  QAction* action(const char* id) { return window_->findChild<QAction*>(QString::fromLatin1(id)); }
  /// What the next question is answered with, once it is there.
  template <class Dialog, class F>
  void whenAsked(F answer) {
    auto* look = new QTimer(window_.get());
    connect(look, &QTimer::timeout, this, [this, look, answer] {
      auto* dialog = window_->findChild<Dialog*>();
      if (dialog == nullptr || !dialog->isVisible()) return;
      look->deleteLater();
      answer(*dialog);
    });
    look->start(10);
  }
  void unlock() {
    window_->panels().console().run(QStringLiteral("unlock shop"));
    QTRY_VERIFY(now().source->unlocked);
  }
  /// Until `owner` is gone, clicks `button` in each confirmation as soon as it is enabled, and keeps what the confirmation showed.
  void answerConfirmations(QObject& owner, const QString& button, QStringList& shown) {
    auto* look = new QTimer(&owner);
    connect(look, &QTimer::timeout, &owner, [this, button, &shown] {
      auto* box = window_->findChild<QMessageBox*>();
      if (box == nullptr || !box->isVisible()) return;
      for (QAbstractButton* b : box->buttons()) {
        if (b->text() != button || !b->isEnabled()) continue;
        shown << box->informativeText() + QLatin1Char('\n') + box->detailedText();
        return b->click();
      }
    });
    look->start(10);
  }

 private slots:
  void init() {
    applyStyle(*qApp, {});
    cluster_ = std::make_unique<server::CoreThread>(
        tests::session({"cluster ids=1,2,3 racks=a,b,c", "topic create orders assignment=1:2:3,2:3:1 min.insync.replicas=2", "topic create zones assignment=1:2", "producer start p topic=orders rate=20/s", "advance 1s"}));
    server::ListenOptions how;
    how.port = 0;
    attach::ToolOptions options;
    options.bootstrap = QString::fromStdString(cluster_->listen(how).value()).section(QLatin1Char('='), -1).toStdString();
    options.name = "shop";
    options.keep = false;
    host_ = std::make_unique<attach::AttachedHost>(attach::host_options(options).value());
    window_ = std::make_unique<MainWindow>(*host_);
    window_->panels().showAll();
    window_->resize(1280, 800);
    window_->show();
    QVERIFY(QTest::qWaitForWindowExposed(window_.get()));
    QTRY_VERIFY(now().source && now().brokers.size() == 3 && now().source->answered);
    window_->showAll();
  }
  void cleanup() {
    window_.reset();
    host_.reset();
    cluster_.reset();
  }

  void itSaysWhichClusterItIsAndWhatCannotBeDone() {
    QVERIFY(window_->source().isVisible());
    QVERIFY2(window_->source().said().contains(QStringLiteral("shop")), qPrintable(window_->source().said()));
    QVERIFY(window_->source().said().contains(QStringLiteral("read-only")));
    for (const char* id : {"file.new_cluster", "cluster.start_producer", "cluster.heal", "accident.leader_dies", "time.undo", "broker.kill"})
      QVERIFY2(!action(id)->isEnabled(), id);
    for (const char* id : {"file.attach", "file.break_copy", "file.unlock", "time.step_back"}) QVERIFY2(action(id)->isEnabled(), id);
    QVERIFY2(!action("cluster.create_topic")->isEnabled(), "as long as it is locked");
    QVERIFY(!window_->topBar().speedSlider()->isVisible());
    QVERIFY(!window_->topBar().speedSlider()->isVisible());
  }

  void theCanvasDrawsOnlyWhatTheClusterReports() {
    using namespace canvas;
    using Kind = Shape::Kind;
    const TopicPartition id = now().topics[0]->partitions[0]->id;
    const auto shapes = [this] { return CanvasProbe::shapes(window_->canvas()); };
    QTRY_VERIFY(recordsMarked(shapes(), {Term::committed}, id, BrokerId{1}) > 0);
    QCOMPARE(isrOutlines(shapes(), id).at(0).subject.count, 3);
    // The producer writes, but no broker says so.
    for (const Kind kind : {Kind::box, Kind::polygon, Kind::text})
      QVERIFY(shapesAbout(shapes(), kind, {Term::gate, Term::waiting, Term::error}, id).empty());

    // A lab knows its clients, but not what they wait for. A broker can also fail to return its offsets.
    auto vague = std::make_shared<api::Snapshot>(now());
    auto source = std::make_shared<api::SourceView>(*vague->source);
    source->kind = api::EngineKind::lab;
    auto topic = std::make_shared<api::TopicView>(*vague->topics[0]);
    auto partition = std::make_shared<api::PartitionView>(*topic->partitions[0]);
    for (api::ReplicaView& replica : partition->replicas) replica.hw = Offset{-1};
    topic->partitions[0] = partition;
    vague->topics[0] = topic;
    vague->source = source;
    vague->producers = {{.index = ProducerIndex{0}, .name = "p", .topic = "orders"}};
    vague->consumers = {{.index = ConsumerIndex{0}, .name = "c", .group = "g", .assigned = {{.partition = id}}}};
    const Fonts fonts(window_->canvas().font());
    for (const TopicPartition close : {TopicPartition{}, id}) {
      const Scene scene = makeScene(vague, {.size = QSizeF(1366, 530), .records = close}, fonts);
      const std::vector<Shape>& drawn = scene.picture.shapes;
      QVERIFY(scene.producer != nullptr && scene.find("consumer/c") != nullptr);
      QVERIFY(recordsMarked(drawn, {Term::unknown}, id) > 0);
      QVERIFY(shapesAbout(drawn, Kind::polygon, {Term::gate, Term::consumer, Term::position}, id).empty());
      const auto claims = {Term::committed, Term::uncommitted, Term::high_watermark,
                           Term::gate, Term::waiting, Term::unread, Term::ack};
      QVERIFY(shapesAbout(drawn, Kind::box, claims, id).empty());
    }
  }

  void anExportOfTheWholeWindowAsksFirst() {
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("window.png"));
    ExportDialog dialog(window_->bridge(), {.canvas = &window_->canvas()}, {}, window_.get());
    dialog.setFormat(ExportOptions::Format::png);
    QStringList asked;
    answerConfirmations(dialog, QStringLiteral("Cancel"), asked);
    dialog.write(path);
    QVERIFY2(asked.isEmpty() && QFile::remove(path), "the canvas shows no records");
    for (QCheckBox* box : dialog.findChildren<QCheckBox*>())
      if (box->text().contains(QLatin1String("window"))) box->setChecked(true);
    dialog.write(path);
    QVERIFY(asked.size() == 1 && !QFile::exists(path));
  }

  void onlyTheUserCanReadASimulatedCopy() {
    QString copy;
    window_->files().setStarter([&copy](const QStringList& arguments) { return copy = arguments.front(), true; });
    window_->files().breakCopy();
    QTRY_VERIFY(!copy.isEmpty());
    const QFile::Permissions mode = QFile::permissions(copy);
    QVERIFY(QFileInfo(copy).size() > 0 && QFile::remove(copy));
    QVERIFY(!(mode & (QFile::ReadGroup | QFile::ReadOther)));
  }

  void aBrokersEndIsSeenAndCanBeLookedBackAt() {
    cluster_->submit_line("stop broker 1");
    QTRY_VERIFY(now().brokers[0]->state == api::BrokerState::gone && now().topics[0]->partitions[0]->leader == BrokerId{2});
    window_->bridge().host().step_back();
    QTRY_VERIFY(!now().time.live);
    window_->showAll();
    QVERIFY2(window_->source().said().contains(QStringLiteral("as of ")), qPrintable(window_->source().said()));
    window_->bridge().host().go_live();
    QTRY_VERIFY(now().time.live);
  }

  void nothingChangesBeforeItsNameIsTypedAndTheCommandWasShown() {
    whenAsked<QInputDialog>([](QInputDialog& dialog) {
      dialog.setTextValue(QStringLiteral("another"));
      dialog.accept();
    });
    window_->source().lockButton()->click();
    QTRY_VERIFY(window_->findChild<QInputDialog*>() == nullptr);
    QVERIFY(!now().source->unlocked);
    whenAsked<QInputDialog>([](QInputDialog& dialog) {
      dialog.setTextValue(QStringLiteral("shop"));
      dialog.accept();
    });
    window_->source().lockButton()->click();
    QTRY_VERIFY(now().source->unlocked);
    window_->showAll();
    QVERIFY(action("cluster.create_topic")->isEnabled());

    QString shown;
    const auto answerWith = [&](const QString& name) {
      whenAsked<QMessageBox>([&shown, name](QMessageBox& box) {
        shown = box.informativeText();
        for (QAbstractButton* b : box.buttons())
          if (b->text() == name) return b->click();
        QFAIL("no such button");
      });
    };
    std::optional<api::CommandResult> answer;
    const auto submit = [&] {
      answer.reset();
      window_->bridge().submit(cmd::TopicDelete{"zones"}, window_.get(), [&](const api::CommandResult& r) { answer = r; });
    };
    answerWith(QStringLiteral("Cancel"));
    submit();
    QVERIFY2(shown.contains(QStringLiteral("kafka-topics.sh")) && shown.contains(QStringLiteral("--delete --topic zones")), qPrintable(shown));
    QTRY_VERIFY(answer.has_value());
    QVERIFY(!answer->ok);
    QCOMPARE(now().topics.size(), std::size_t{2});
    answerWith(QStringLiteral("Change"));
    submit();
    QTRY_VERIFY(answer.has_value());
    QVERIFY2(answer->ok, answer->error.english().c_str());
    QTRY_VERIFY(now().topics.size() == 1);
  }

  void everyRouteToAChangeAsksOnce() {
    unlock();
    QStringList shown, errors;
    QObject owner;
    answerConfirmations(owner, QStringLiteral("Cancel"), shown);
    const auto keep = [&](const api::CommandResult& r) { errors << QString::fromStdString(r.error.english()); };
    HostBridge& bridge = window_->bridge();
    const Command change = cmd::TopicDelete{"zones"};
    bridge.submit(change, &owner, keep);
    bridge.ask(change, &owner, keep);
    bridge.run({change}, false, &owner, keep);
    bridge.submitLine(QStringLiteral("kafka-topics.sh --delete --topic zones"), &owner, keep);
    QTRY_COMPARE(errors, QStringList(4, QStringLiteral("nothing was changed")));
    QCOMPARE(shown.filter(QStringLiteral("--delete --topic zones")).size(), 4);

    ConsolePanel& console = window_->panels().console();
    console.run(QStringLiteral("set topic zones retention.ms=1000 segment.ms=2000"));
    QCOMPARE(shown.size(), 5);
    QVERIFY2(shown.last().contains(QStringLiteral("--add-config retention.ms=1000,segment.ms=2000")), qPrintable(shown.last()));
    QTRY_VERIFY(console.output().contains(QStringLiteral("nothing was changed")));
    console.run(QStringLiteral("kafka-topics.sh --bootstrap-server other.invalid:9092 --delete --topic zones"));
    console.run(QStringLiteral("describe zones"));
    QTRY_VERIFY(console.output().contains(QStringLiteral("Topic: zones")));
    QTRY_VERIFY(console.output().contains(QStringLiteral("is not an address of the cluster shop")));
    QCOMPARE(shown.size(), 5);
  }

  void aChangeRightAfterUnlockDoesNotSkipTheConfirmation() {
    std::optional<api::CommandResult> answer;
    window_->bridge().submitLine(QStringLiteral("unlock shop"));
    window_->bridge().submitLine(QStringLiteral("topic delete zones"), window_.get(), [&](const api::CommandResult& r) { answer = r; });
    QTRY_VERIFY(answer.has_value());
    QVERIFY(!answer->ok);
  }

  void theConfirmationOfAResetShowsTheNewOffsets() {
    cluster_->submit_line("consumer start c group=g topic=orders auto.offset.reset=earliest");
    QTRY_VERIFY(!now().groups.empty() && now().groups[0].state == "Stable");
    cluster_->submit_line("consumer stop c");
    QTRY_VERIFY(!now().groups.empty() && now().groups[0].state == "Empty");
    unlock();
    QStringList shown;
    QObject owner;
    answerConfirmations(owner, QStringLiteral("Change"), shown);
    ConsolePanel& console = window_->panels().console();
    console.run(QStringLiteral("reset-offsets g topic=orders to=0"));
    QCOMPARE(shown.size(), 1);
    QVERIFY2(shown[0].simplified().contains(QStringLiteral("--to-offset 0 --execute GROUP TOPIC PARTITION NEW-OFFSET g orders 0 0 g orders 1 0")), qPrintable(shown[0]));
    QTRY_VERIFY(console.output().contains(QStringLiteral("NEW-OFFSET")));
  }

  void aSecretIsNeitherShownNorRemembered() {
    unlock();
    QStringList shown;
    QObject owner;
    answerConfirmations(owner, QStringLiteral("Change"), shown);
    ConsolePanel& console = window_->panels().console();
    QStringList results;
    connect(&window_->bridge(), &HostBridge::result, &owner, [&](const api::CommandResult& r) {
      if (r.command.starts_with("set ")) results << QString::fromStdString(r.command + r.output + r.error.english());
    });
    for (const char* line : {"set broker 1 ssl.keystore.password=MARKER", "set broker 1 ssl.keystore.password=two MARKER"}) {
      console.edit()->setText(QString::fromLatin1(line));
      QTest::keyClick(console.edit(), Qt::Key_Return);
    }
    QTRY_COMPARE(results.size(), 2);
    QCOMPARE(shown.size(), 1);
    console.edit()->undo();
    QVERIFY(console.edit()->text().isEmpty());
    for (const QString& text : shown + results + console.edit()->history() + QStringList{console.output()})
      QVERIFY2(text.contains(QStringLiteral("[hidden]")) && !text.contains(QStringLiteral("MARKER")), qPrintable(text));
  }

  void aCopyOpensInAWindowOfItsOwn() {
    QStringList started;
    window_->files().setStarter([&](const QStringList& arguments) {
      started = arguments;
      return true;
    });
    window_->source().copyButton()->click();
    QTRY_VERIFY(started.size() == 1);
    QFile file(started.first());
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    QVERIFY2(text.contains("topic create orders"), text.constData());
    file.remove();
  }

  void anotherClusterIsChosenByItsAddress() {
    QStringList started;
    window_->files().setStarter([&](const QStringList& arguments) {
      started = arguments;
      return true;
    });
    whenAsked<AttachDialog>([](AttachDialog& dialog) {
      dialog.findChild<QComboBox*>()->setEditText(QStringLiteral(" gate:9092 "));
      dialog.findChild<QLineEdit*>(QStringLiteral("token_command"))->setText(QStringLiteral("signer --region x"));
      for (QPushButton* b : dialog.findChildren<QPushButton*>())
        if (b->text() == QStringLiteral("&Open")) return b->click();
    });
    action("file.attach")->trigger();
    QTRY_COMPARE(started, (QStringList{QStringLiteral("attach"), QStringLiteral("gate:9092"), QStringLiteral("--token-command"), QStringLiteral("signer --region x")}));
  }

  void brokersThatAreNotWhereTheySayAreAskedAbout() {
    QVERIFY(!window_->source().addressesButton()->isVisible());
    server::CoreThread behind_a_tunnel(tests::session({"cluster ids=1", "topic create t assignment=1", "advance 1s"}));
    server::ListenOptions how;
    how.port = 0;
    how.advertise = "inside.invalid";
    const QString told = QString::fromStdString(behind_a_tunnel.listen(how).value());
    attach::ToolOptions options;
    options.bootstrap = "127.0.0.1:" + told.section(QLatin1Char(':'), -1).toStdString();
    options.keep = false;
    attach::AttachedHost host(attach::host_options(options).value());
    MainWindow window(host);
    window.show();
    auto* button = window.source().addressesButton();
    QTRY_VERIFY(button->isVisible());
    button->click();
    auto* dialog = window.findChild<AttachDialog*>();
    QVERIFY(dialog != nullptr);
    const QString port = told.section(QLatin1Char(':'), -1);
    QCOMPARE(dialog->arguments(), (QStringList{"attach", "127.0.0.1:" + port, "--map", "inside.invalid:" + port + "=127.0.0.1:" + port}));
    dialog->reject();
  }

  void aClusterThatVanishesStaysInThePictureWithItsAge() {
    const auto has_leader_color = [this] {
      const QImage picture = window_->grab(QRect(window_->canvas().mapTo(window_.get(), QPoint()), window_->canvas().size())).toImage();
      const auto* pixels = reinterpret_cast<const QRgb*>(picture.constBits());
      return std::count(pixels, pixels + picture.width() * picture.height(), Theme::instance().color(Tone::healthy).rgb()) > 0;
    };
    QTRY_VERIFY(has_leader_color());
    cluster_.reset();
    QTRY_VERIFY(!now().source->trouble.empty());
    window_->showAll();
    QVERIFY(!has_leader_color());
    QVERIFY2(window_->source().said().contains(QStringLiteral("Unreachable: ")), qPrintable(window_->source().said()));
    QCOMPARE(narrate(now(), {}).headline.value(0), "The cluster is unreachable.");
    QCOMPARE(now().brokers.size(), std::size_t{3});
    QCOMPARE(now().topics.size(), std::size_t{2});
  }
};

HW_WINDOW_SUITE("ui.live.attached", TestAttached)

}  // namespace test_attached

#include "test_attached.moc"
