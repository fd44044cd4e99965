// Every text that the window paints is whole: not cut, not covered, not over another one. In its three languages, from small to large, for each
// state that a person comes to: the cluster at work and in trouble, each panel, each thing that can be picked, dialogs, lessons, the stage.
#include "tests/ui/hand_window.h"

#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTabWidget>

#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "tests/where.h"
#include "ui/dialogs/dialogs.h"
#include "ui/dialogs/import_dialog.h"
#include "ui/dialogs/import_plan.h"
#include "ui/docks/dock.h"
#include "ui/language/language.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/map/cluster_map.h"
#include "ui/shell/actions.h"
#include "ui/shell/locator.h"
#include "ui/shell/presenter.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/views.h"
#include "ui/timebar/plots.h"
#include "ui/timebar/side_by_side.h"

namespace test_texts {

using namespace hw;
using namespace hw::ui;

namespace {

// English is last, because each look ends in it and a change of language is slow.
const QStringList kLanguages{QStringLiteral("zh_TW"), QStringLiteral("zh_CN"), QStringLiteral("en")};
const std::vector<QSize> kSizes{{1024, 768}, {1280, 720}, {1440, 900}, {2560, 1440}};

/// The article's cluster, then one broker dead and one that fell behind, and a producer that is refused.
const std::vector<std::string> kCalm{"cluster brokers=3 racks=a,b,c", "topic create test_repli partitions=6 replication=3 min.insync.replicas=2",
                                     "producer start orders topic=test_repli rate=10/s key=sequence", "producer start logs topic=test_repli rate=10/s acks=0",
                                     "consumer start c1 group=g1 topic=test_repli", "advance 8s"};
std::vector<std::string> broken() {
  std::vector<std::string> all = kCalm;
  for (const char* line : {"freeze replica test_repli-0 1", "kill broker 0", "advance 12s", "cut 1->2", "lag broker 2 800ms", "advance 25s"}) all.push_back(line);
  return all;
}

}  // namespace

class TestTexts : public QObject, private HandWindow {
  Q_OBJECT
  int looked_ = 0;
  QStringList kept_;
  /// tests/ui/states has a picture of each state, for people who review a change. HIGHWATER_STATES=FOLDER writes them anew.
  void keep(const QString& what, QWidget& window) {
    const QString name = QString(what).replace(QLatin1Char(' '), QLatin1Char('_')) + QStringLiteral(".png");
    if (kept_.contains(name)) return;
    kept_ << name;
    if (const QString folder = qEnvironmentVariable("HIGHWATER_STATES"); !folder.isEmpty()) QVERIFY(window.grab().save(QDir(folder).filePath(name)));
    QVERIFY2(QFile::exists(QString::fromStdString(tests::folder() + "/ui/states/") + name), qPrintable(name + QStringLiteral(" is not in tests/ui/states: see its README")));
  }
  /// Paints the window as it is in each language and size, and says what is not whole.
  /// `part`: all that is new in this state, and all of it that is kept.
  void look(const QString& what, const std::vector<QSize>& sizes = kSizes, QWidget* part = nullptr) {
    QStringList faults;
    for (const QString& language : kLanguages)
      for (const QSize& size : sizes) {
        Language::instance().choose(language);
        window_->resize(size);
        settle();
        for (const QString& fault : textFaults(*window_)) faults << QStringLiteral("%1, %2, %3x%4: %5").arg(what, language).arg(size.width()).arg(size.height()).arg(fault);
        ++looked_;
      }
    window_->resize(1280, 720);
    settle();
    keep(what, part ? *part : *window_);
    for (const QString& fault : faults) qWarning().noquote() << fault;
    QVERIFY2(faults.isEmpty(), qPrintable(QStringLiteral("%1 text(s) of \"%2\" are not whole: see above").arg(faults.size()).arg(what)));
  }
  void open(const std::vector<std::string>& lines) {
    start(tests::session(lines), {.paused = true, .foresight = true});
    window_->canvas().setReducedMotion(true);
    // The map's crowns set off with the first snapshot, and fly over its texts.
    QTRY_VERIFY(!window_->map().picture().crownsTravel());
  }

 private slots:
  void initTestCase() { applyStyle(*qApp, {}); }
  // Every other test here passes when no fault is found, so this one shows that a fault can be found.
  void aCutTextIsFound() {
    QWidget window;
    window.resize(400, 100);
    auto* label = new QLabel(QStringLiteral("far too long for forty pixels"), &window);
    label->setGeometry(10, 10, 380, 30);
    window.show();
    QCOMPARE(textFaults(window), QStringList());
    label->resize(40, 30);
    QVERIFY(!textFaults(window).isEmpty());
  }
  void cleanup() {
    closeAll();
    Language::instance().choose(QStringLiteral("en"));
  }

  void ofAClusterThatIsWell() {
    open(kCalm);
    look(QStringLiteral("well"));
  }

  void ofAClusterInTrouble() {
    open(broken());
    look(QStringLiteral("trouble"));
  }

  void inLargeType() {
    open(broken());
    window_->presenter().setLargeText(true);
    look(QStringLiteral("large type"), {{1280, 720}, {1920, 1080}});
  }

  void ofOnePartitionRecordByRecord() {
    open(broken());
    window_->canvas().showRecords(window_->focus().targetPartition());
    look(QStringLiteral("records"));
  }

  void ofEachPanel() {
    open(broken());
    for (const Panels::Entry& entry : window_->panels().entries()) {
      window_->panels().raise(*entry.panel);
      look(QStringLiteral("panel ") + entry.name, {{1280, 720}, {1920, 1080}}, entry.is_table ? window_->findChild<Dock*>("tables") : entry.panel->parentWidget());
      if (QTest::currentTestFailed()) qWarning() << entry.name;
    }
  }

  void ofWhateverIsPicked() {
    open(broken());
    const TopicPartition first = shown().topics.front()->partitions.front()->id;
    const NodeId a{NodeKind::broker, 1}, b{NodeKind::broker, 2};
    const std::vector<std::pair<const char*, Selection>> all{
        {"dead broker", Selection::ofBroker(BrokerId{0})}, {"broker", Selection::ofBroker(BrokerId{1})}, {"topic", Selection::ofTopic(first.topic)},
        {"partition", Selection::ofPartition(first)}, {"replica", Selection::ofReplica(first, BrokerId{1})}, {"producer", Selection::ofProducer(ProducerIndex{0})},
        {"consumer", Selection::ofConsumer(ConsumerIndex{0})}, {"group", Selection::ofGroup(QStringLiteral("g1"))}, {"link", Selection::ofLink(a, b)}};
    for (const auto& [name, thing] : all) {
      window_->select(thing);
      look(QStringLiteral("picked %1").arg(QLatin1String(name)), {{1280, 720}, {1920, 1080}}, window_->findChild<QWidget*>(QStringLiteral("inspector")));
    }
  }

  void beforeAnAudience() {
    open(broken());
    window_->stage().enter();
    settle();  // Going full screen would otherwise undo the first size.
    look(QStringLiteral("stage"), {{1280, 720}, {1920, 1080}});
    window_->stage().leave();
  }

  void ofTheLessons() {
    open(kCalm);
    window_->panels().showLessons();
    look(QStringLiteral("list of lessons"));
  }

  void ofTheMap() {
    const std::vector<std::string> accident{"topic create orders partitions=36 replication=3 min.insync.replicas=2", "advance 2s", "kill broker 2", "kill broker 5", "pause broker 7", "advance 20s"};
    const std::vector<std::string> every_trouble{"cluster brokers=40 racks=a,b", "topic create single partitions=30 replication=1", "topic create many partitions=400 replication=3 min.insync.replicas=2"};
    int n = 0;
    for (std::vector<std::string> lines : {std::vector<std::string>{"cluster brokers=12 racks=a,b,c"}, {"cluster brokers=60"}, every_trouble}) {
      lines.insert(lines.end(), accident.begin(), accident.end());
      open(lines);
      QVERIFY(window_->map().isVisible());
      look(QStringLiteral("map %1").arg(++n), {{1280, 720}, {1440, 900}, {2560, 1440}});
    }
  }

  void ofTheMapFromNear() {
    std::vector<std::string> lines = broken();
    open(lines);
    window_->views().choose(Views::View::map);
    settle();
    look(QStringLiteral("map of three brokers"), {{1280, 720}, {1920, 1080}});
    window_->map().picture().setZoom(3);
    settle();
    look(QStringLiteral("map from near"), {{1280, 720}, {1920, 1080}});
  }

  void ofTablesAndCurves() {
    open(broken());
    window_->views().choose(Views::View::tables);
    look(QStringLiteral("tables"));
    window_->views().choose(Views::View::matrix);
    window_->plots().setOn(true);
    look(QStringLiteral("curves"), {{1280, 720}, {1920, 1080}});
  }

  void ofWhatWouldBeDone() {
    open(kCalm);
    QAction* entry = action("cluster.below_min_isr");
    emit qobject_cast<QMenu*>(entry->parent())->hovered(entry);
    QVERIFY(!window_->canvas().marked().empty());
    look(QStringLiteral("drop below min ISR pointed at"), {{1280, 720}, {1920, 1080}});
  }

  void ofTheFirstHint() {
    open(kCalm);
    window_->showFirstHint();
    look(QStringLiteral("first hint"));
  }

  void ofWhatIsLookedFor() {
    open(broken());
    auto* actions = window_->findChild<Actions*>();
    auto* locator = window_->findChild<Locator*>();
    for (const auto& [action, name] : {std::pair("help.actions", "everything that can be done"), std::pair("view.find", "find")}) {
      for (const QString& language : kLanguages) {
        Language::instance().choose(language);
        settle();
        actions->run(action);
        doWhatIsPosted();
        QStringList faults = textFaults(*locator);
        faults.removeAll(QStringLiteral("'…' (QTreeWidget) is not whole"));  // Chinese fonts paint it by itself
        for (const QString& found : locator->shown())  // what opens a dialog ends so by itself
          if (found.endsWith(QStringLiteral("…"))) faults.removeAll(QStringLiteral("'%1' (QTreeWidget) is not whole").arg(found));
        QVERIFY2(faults.isEmpty(), qPrintable(language + QLatin1Char(' ') + faults.join(QStringLiteral("; "))));
        if (language == QLatin1String("en")) keep(QString::fromLatin1(name), *window_);
        locator->hide();
      }
      Language::instance().choose(QStringLiteral("en"));
    }
  }

  void ofTwoBranchesSideBySide() {
    open(broken());
    core_->seek(Time{} + secs(7));
    QVERIFY(becomes([](const api::Snapshot& s) { return s.now == Time{} + secs(7) && !s.time.seeking; }));
    run("producer set orders acks=0");
    run("advance 20s");
    core_->compare_with(BranchId{0});
    QVERIFY(becomes([](const api::Snapshot& s) { return s.beside && s.beside->now == s.now; }));
    settle();
    look(QStringLiteral("side by side"), {{1440, 900}, {2560, 1440}});
  }

  void inHighContrast() {
    open(broken());
    Theme::instance().setHighContrast(true);
    look(QStringLiteral("high contrast"), {{1280, 720}, {1920, 1080}});
    Theme::instance().setHighContrast(false);
  }

  void inTheDark() {
    open(broken());
    Theme::instance().setMode(ThemeMode::dark);
    look(QStringLiteral("dark"), {{1280, 720}, {1920, 1080}});
    Theme::instance().setMode(ThemeMode::light);
  }

  void ofEachDialog() {
    open(kCalm);
    HostBridge& bridge = window_->bridge();
    const TopicPartition first = shown().topics.front()->partitions.front()->id;
    const std::vector<std::function<QDialog*()>> all{
        [&] { return new NewClusterDialog(bridge, nullptr); }, [&] { return new CreateTopicDialog(bridge, nullptr); },
        [&] { return new StartProducerDialog(bridge, nullptr); }, [&] { return new StartConsumerDialog(bridge, nullptr); },
        [&] { return new ReassignDialog(first, bridge, nullptr); },
        [&] {
          auto* dialog = new ImportDialog(bridge, nullptr);
          dialog->findChild<QPlainTextEdit*>()->setPlainText(QStringLiteral("Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\nafter broker 3 was stopped:\n"
                                                                            "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2\nbroker.id=1\nbroker.rack=a # first\n"));
          dialog->look();
          return dialog;
        },
        [&] {
          auto* dialog = new ImportDialog(bridge, nullptr);
          dialog->setWindowTitle(QStringLiteral("import plan"));
          dialog->findChild<QPlainTextEdit*>()->setPlainText(QStringLiteral("broker.id=1\nbroker.rack=a\nbroker.id=2\nbroker.rack=b\nbroker.id=3\nbroker.rack=b\n"
                                                                            "Topic: t PartitionCount: 3 Configs:\n"
                                                                            "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\nTopic: t Partition: 1 Leader: 3 Replicas: 3,1 Isr: 3,1\n"
                                                                            "Topic: t Partition: 2 Leader: 2 Replicas: 2,3,1 Isr: 2,3,1\n"));
          dialog->findChild<QTabWidget*>()->setCurrentIndex(1);
          dialog->findChild<ImportPlan*>()->findChild<QLineEdit*>()->setText(QStringLiteral("3"));
          dialog->look();
          bridge.poll();
          return dialog;
        }};
    for (const QString& language : kLanguages) {
      Language::instance().choose(language);
      for (const auto& make : all) {
        const std::unique_ptr<QDialog> dialog(make());
        dialog->show();
        doWhatIsPosted();
        const QStringList faults = textFaults(*dialog);
        if (language == QLatin1String("en")) keep(QStringLiteral("dialog ") + QString(dialog->windowTitle()).toLower(), *dialog);
        QVERIFY2(faults.isEmpty(), qPrintable(dialog->windowTitle() + QStringLiteral(": ") + faults.join(QStringLiteral("; "))));
        ++looked_;
      }
    }
  }

  void cleanupTestCase() {
    qInfo("%d pictures looked at", looked_);
    if (QCoreApplication::arguments().size() > 1) return;  // only some of them
    kept_.sort();
    QCOMPARE(QDir(QString::fromStdString(tests::folder() + "/ui/states")).entryList({QStringLiteral("*.png")}, QDir::Files, QDir::Name), kept_);
  }
};

HW_WINDOW_SUITE("ui.texts", TestTexts)

}  // namespace test_texts

#include "test_texts.moc"
