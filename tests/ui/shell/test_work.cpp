// Nothing a person made is lost: what is asked before a run goes, what is kept without being asked, and how it is had again.
#include "tests/ui/hand_window.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QMimeData>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTableView>
#include <QToolButton>
#include <QTemporaryDir>

#include "core/scenario/saved/session_file.h"
#include "recorded_run.h"
#include "tests/ui/window_program.h"
#include "ui/export/export_dialog.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shell/files.h"
#include "ui/shell/session_keeper.h"
#include "ui/shell/sharing.h"
#include "ui/shell/work.h"
#include "where.h"

namespace test_work {

using namespace hw;
using namespace hw::ui;

class TestWork : public QObject, private HandWindow {
  Q_OBJECT
  std::unique_ptr<QTemporaryDir> folder_;
  std::unique_ptr<SessionKeeper> keeper_;

  void open() {
    folder_ = std::make_unique<QTemporaryDir>();
    start(scenario::Session::article(), {.paused = true});
    keeper_ = std::make_unique<SessionKeeper>(window_->bridge(), folder_->path());
    window_->work().setKeeper(keeper_.get());
  }
  Work& work() { return window_->work(); }
  bool killed(int broker) { return shown().brokers[static_cast<std::size_t>(broker)]->state == api::BrokerState::killed; }
  QMessageBox* question() {
    for (auto* box : window_->findChildren<QMessageBox*>(QStringLiteral("leave")))
      if (box->isVisible()) return box;
    return nullptr;
  }
  void answer(const char* words) {
    QVERIFY(question());
    for (QAbstractButton* button : question()->buttons())
      if (button->text().remove(QLatin1Char('&')) == QLatin1String(words)) {
        button->click();
        return settle();
      }
    QFAIL(words);
  }

  QMessageBox* box(const char* name) {
    for (auto* found : window_->findChildren<QMessageBox*>(QLatin1String(name)))
      if (found->isVisible()) return found;
    return nullptr;
  }
  static void click(QMessageBox* asking, const char* words) {
    QVERIFY(asking);
    for (QAbstractButton* button : asking->buttons())
      if (button->text() == QLatin1String(words)) return button->click();
    asking->reject();
    QFAIL(words);
  }
  /// Does something that may wait for the answer to a question, and returns whether it asked.
  bool asks(const char* name, const char* words, const std::function<void()>& action) {
    bool asked = false;
    QTimer looking;
    connect(&looking, &QTimer::timeout, this, [&] {
      if (box(name) == nullptr) return;
      asked = true;
      click(box(name), words);
    });
    looking.start(1);
    action();
    settle();
    return asked;
  }
  void connectClient() {
    core_->engine().outside(external::Opened{1, BrokerId{0}, "127.0.0.1:50000"});
    core_->engine().set_precise(true);
  }
  /// The client writes one record to the topic `t`.
  void write(std::string_view value) {
    core_->engine().outside(tests::RecordedRun::produce_request(1, value));
    core_->work();
    settle();
  }
  /// Nobody has acted in this run, but a real client has written to it.
  void openWithClient() {
    folder_ = std::make_unique<QTemporaryDir>();
    start(tests::session({"cluster brokers=1", "topic create t", "advance 1s"}), {.paused = true});
    keeper_ = std::make_unique<SessionKeeper>(window_->bridge(), folder_->path());
    work().setKeeper(keeper_.get());
    connectClient();
    write("secret");
  }
  /// The history then drops its beginning. All requests share their bytes.
  void exceedHistory() {
    const external::Received large = tests::RecordedRun::produce_request(1, std::string(8 << 20, 'x'));
    for (int i = 0; i < 41; ++i) core_->engine().outside(large);
    core_->work();
    settle();
  }
  void chooseFile(const QString& name, const std::function<void()>& action) {
    QTimer typist;
    connect(&typist, &QTimer::timeout, this, [&name] {
      auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
      if (dialog == nullptr) return;
      dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(name);
      static_cast<QDialog*>(dialog)->accept();
    });
    typist.start(1);
    action();
    settle();
  }
  void autosave() {
    keeper_->saveIfMoved();
    settle();
  }
  /// A sparse file among the recent runs. A higher day is newer.
  QString oldRun(int day, qint64 bytes) {
    QFile file(keeper_->runsFolder() + QStringLiteral("/2020010%1-120000-000_3b_1s.hwsession").arg(day));
    return file.open(QIODevice::WriteOnly) && file.resize(bytes) ? file.fileName() : QString();
  }
  static bool isPrivate(const QString& path) {
    const auto others = QFile::ReadGroup | QFile::ExeGroup | QFile::ReadOther | QFile::ExeOther;
    return QFile::exists(path) && !(QFile::permissions(path) & others);
  }

 private slots:
  void aConnectedClientsWritesAreAutosaved() {
    openWithClient();
    QVERIFY(shown().time.real_clients && work().changed());
    autosave();
    QVERIFY(QFile::remove(keeper_->path()));
    autosave();
    QVERIFY2(!QFile::exists(keeper_->path()), "nothing has changed");
    write("another");
    autosave();
    const Result<scenario::OpenedSession> saved = scenario::open_session(keeper_->path().toStdString());
    QVERIFY(saved.ok() && saved.value().warning == nullptr);
    QCOMPARE(saved.value().timeline->client_writes(), std::int64_t{2});
  }

  void aLargerRunIsAutosavedLessOftenAndKeptWhenItIsReplaced() {
    openWithClient();
    QCOMPARE(SessionKeeper::interval(shown().time).count(), 20);
    write(std::string(40 << 20, 'x'));
    QCOMPARE(SessionKeeper::interval(shown().time).count(), 60);
    run("cluster brokers=2");
    QCOMPARE(keeper_->runs().size(), std::size_t{1});
  }

  void onlyTheUserCanReadAutosavesAndRecentRunsAlsoOfEarlierReleases() {
    open();
    const QString earlier = oldRun(1, 10);
    work().setKeeper(nullptr);
    keeper_.reset();
    const QStringList left{folder_->path(), folder_->filePath(QStringLiteral("runs")), earlier};
    for (const QString& path : left) QVERIFY(QFile::setPermissions(path, QFile::permissions(path) | QFile::ReadOther));
    keeper_ = std::make_unique<SessionKeeper>(window_->bridge(), folder_->path());
    work().setKeeper(keeper_.get());
    for (const QString& path : left) QVERIFY2(isPrivate(path), qPrintable(path));
    run("kill broker 1");
    autosave();
    QVERIFY(isPrivate(keeper_->path()));
    run("cluster brokers=2");
    run("kill broker 1");
    work().leave([] {});
    settle();
    QCOMPARE(keeper_->runs().size(), std::size_t{3});
    for (const SessionKeeper::Run& kept : keeper_->runs()) QVERIFY2(isPrivate(kept.path), qPrintable(kept.path));
  }

  void aFailedAutosaveIsShownUntilOneSucceeds() {
    open();
    const auto label = [&] { return window_->findChild<QLabel*>(QStringLiteral("autosave_failed")); };
    QVERIFY(QDir().mkdir(keeper_->path()));
    run("kill broker 1");
    autosave();
    QVERIFY(box("file_error") && box("file_error")->text().contains(keeper_->path()));
    box("file_error")->close();
    autosave();
    QVERIFY2(!box("file_error"), "the dialog opens once");
    QVERIFY(label() && label()->isVisible());
    QVERIFY(QDir().rmdir(keeper_->path()));
    autosave();
    QVERIFY(!label());
  }

  void theLastAutosaveIsKeptOfARunThatCannotBeSavedAnyMore() {
    open();
    run("kill broker 1");
    autosave();
    QVERIFY(QDir().mkpath(folder_->filePath(QStringLiteral("blocked"))));
    core_->save_when_left(folder_->filePath(QStringLiteral("blocked")).toStdString());
    run("cluster brokers=2");
    QCOMPARE(keeper_->runs().size(), std::size_t{1});
    window_->files().openRun(keeper_->runs().front().path);
    QVERIFY(until([&] { return shown().brokers.size() == 3 && killed(1); }));
  }

  void runsBeyondTheSizeAreDeletedOnlyAfterOneQuestion() {
    for (const bool deletes : {false, true}) {
      open();
      const qint64 size = SessionKeeper::kRunBytesMax * 2 / 5;
      const QString second = oldRun(2, size), third = oldRun(3, size);
      run("cluster brokers=2");
      QVERIFY(!box("delete_old_runs"));
      const QString first = oldRun(1, size);
      run("cluster brokers=3");
      QVERIFY(QFile::exists(first));
      click(box("delete_old_runs"), deletes ? "Delete" : "Keep all");
      QVERIFY(QFile::exists(first) != deletes && QFile::exists(second) && QFile::exists(third));
      oldRun(4, size);
      run("cluster brokers=2");
      QVERIFY(!box("delete_old_runs"));
      work().setKeeper(nullptr);
      keeper_.reset();
      QVERIFY(QFile::exists(second));
      cleanup();
    }
  }

  void aRunBeyondTheLimitOfTheHistoryIsSavedUpToIt() {
    openWithClient();
    exceedHistory();
    const auto says_so = [&] {
      QMessageBox* told = box("file_error");
      return told != nullptr && told->text().contains(QLatin1String("holds only the first 1.0 s")) && told->close();
    };
    QVERIFY(says_so());
    QCOMPARE(keeper_->runs().size(), std::size_t{1});
    QVERIFY(isPrivate(keeper_->runs().front().path));
    run("kill broker 0");
    autosave();
    QVERIFY(!QFile::exists(keeper_->path()) && !box("file_error"));

    bool left = false;
    work().leave([&] { left = true; });
    const QString path = folder_->filePath(QStringLiteral("mine.hwsession"));
    chooseFile(path, [&] { answer("Save"); });
    QVERIFY(says_so() && !left && work().changed());
    QVERIFY(QFileInfo(path).size() > 0 && QFileInfo(path).size() == keeper_->runs().front().bytes);
    QCOMPARE(keeper_->runs().size(), std::size_t{1});
  }

  void olderRunsOpensARunThatTheMenuDoesNotList() {
    open();
    run("kill broker 1");
    run("cluster brokers=2");
    const QString oldest = keeper_->runs().front().path;
    for (int second = 10; second < 30; ++second) {
      QFile newer(keeper_->runsFolder() + QStringLiteral("/22000101-1200%1-000_1b_1s.hwsession").arg(second));
      QVERIFY(newer.open(QFile::WriteOnly));
    }
    const auto menus = window_->findChildren<QMenu*>();
    QMenu* menu = *std::ranges::find(menus, QStringLiteral("&Recent runs"), &QMenu::title);
    emit menu->aboutToShow();
    QCOMPARE(menu->actions().last()->text(), QStringLiteral("Older runs…"));
    chooseFile(QFileInfo(oldest).fileName(), [&] { menu->actions().last()->trigger(); });
    QVERIFY(until([&] { return shown().brokers.size() == 3 && killed(1); }));
    QVERIFY2(work().path().isEmpty(), "Save must not replace a recent run");
  }

  void theTemporaryCopyOfASharedRunIsInAPrivateFolder() {
    open();
    window_->files().sharing().copyScenario();
    settle();
    const QString copy = QGuiApplication::clipboard()->mimeData()->urls().value(0).toLocalFile();
    QVERIFY(QFile::exists(copy) && isPrivate(QFileInfo(copy).path()));
  }

  void aLessonAsksBeforeItDiscardsAClusterThatItCannotRestore() {
    openWithClient();
    window_->lessons().player().setWatchSeconds(0);
    work().setKeeper(nullptr);
    keeper_.reset();
    exceedHistory();
    const auto cluster = shown().cluster;
    QVERIFY(asks("discard_cluster", "Cancel", [&] { window_->lessons().start(0); }));
    QVERIFY(!window_->lessons().active() && !window_->lessons().away() && shown().cluster == cluster && work().changed());
    core_->engine().set_precise(false);
    QVERIFY(asks("discard_cluster", "Discard and start the lesson", [&] { window_->lessons().start(0); }));
    QVERIFY(until([&] { return window_->lessons().active() && shown().cluster != cluster; }));
  }

  void aLinkWithARealClientsRecordsIsCopiedOnlyAfterAQuestion() {
    openWithClient();
    QClipboard& clipboard = *QGuiApplication::clipboard();
    clipboard.clear();
    const auto copy = [&] { window_->files().sharing().copyLink(); };
    QVERIFY(asks("client_records", "Cancel", copy) && clipboard.text().isEmpty());
    QVERIFY(asks("client_records", "Copy link", copy) && !clipboard.text().isEmpty());
    cleanup();
    open();
    window_->files().sharing().paste();
    QVERIFY(until([&] { return shown().brokers.size() == 1; }));
    QVERIFY2(!work().changed(), "the writes came before it was opened");
    QVERIFY2(asks("client_records", "Cancel", copy), "the opened run still holds them");
    run("cluster brokers=2");
    QVERIFY(!asks("client_records", "Cancel", copy));
  }

  void everyExportOfARealClientsRecordsAsksFirst() {
    using Format = ExportOptions::Format;
    openWithClient();
    const QString path = folder_->filePath(QStringLiteral("export"));
    const auto make_host = [] { return std::make_unique<tests::CoreByHand>(scenario::Session{}); };
    ExportDialog dialog(window_->bridge(), {.canvas = &window_->canvas(), .to = shown().now}, make_host, window_.get());
    for (const Format format : {Format::report, Format::html, Format::gif, Format::svg, Format::png}) {
      dialog.setFormat(format);
      QVERIFY(asks("client_records", "Cancel", [&] { dialog.write(path); }) && !QFile::exists(path));
    }
    QVERIFY(asks("client_records", "Save", [&] { dialog.write(path); }) && QFile::exists(path));
  }

  void cleanup() {
    if (window_) window_->work().setKeeper(nullptr);
    keeper_.reset();
    closeAll();
  }

  void aRunIsChangedWhenAPersonActsInIt() {
    open();
    run("advance 2s");
    run("describe test_repli");
    QVERIFY2(!work().changed(), "it only looked");
    QVERIFY(!window_->isWindowModified());
    run("kill broker 1");
    QVERIFY(work().changed() && window_->isWindowModified());
    const QString path = folder_->filePath(QStringLiteral("mine.hwsession"));
    bool done = false;
    window_->bridge().saveSession(path, window_.get(), [&](const api::CommandResult& r) { done = r.ok; });
    QVERIFY(until([&] { return done; }));
    QVERIFY2(work().changed(), "a copy is not the person's file");
  }

  void aSessionOfOtherRulesIsShownAsItWasSavedAndRerunOnRequest() {
    open();
    window_->files().openSession(QString::fromStdString(tests::folder() + "/data/sessions/other-rules.hwsession"));
    QDialog* dialog = nullptr;
    QVERIFY(until([&] { return (dialog = window_->findChild<QDialog*>(QStringLiteral("saved_run"))) != nullptr; }));
    QVERIFY(dialog->findChild<QLabel*>()->text().contains(QLatin1String("first differs at 00:09.000")));
    QCOMPARE(shown().topics.front()->name, std::string("test_repli"));
    const QAbstractItemModel* history = qobject_cast<QTableView*>(dialog->findChild<QTabWidget*>()->widget(1))->model();
    QCOMPARE(history->index(0, 2).data().toString(), QStringLiteral("ISR"));
    emit dialog->findChild<QComboBox*>()->activated(0);
    QStringList election;
    for (int column = 0; column < history->columnCount(); ++column) election << history->index(0, column).data().toString();
    QCOMPARE(election.join(QLatin1Char(' ')), QStringLiteral("00:09.000 t-0 Leader 0 1 1"));
    dialog->accept();
    QVERIFY(until([&] { return shown().topics.front()->name == "t"; }));
    QVERIFY2(!window_->windowTitle().contains(QLatin1String("other-rules")), "Save must not replace the saved run");
  }

  void aSessionOfAnEarlierReleaseOpensWholeAndOffersTodaysRules() {
    open();
    auto* rerun = window_->findChild<QToolButton*>(QStringLiteral("rerun_with_todays_rules"));
    QVERIFY(rerun->isHidden());
    window_->files().openSession(QString::fromStdString(tests::folder() + "/released/0.2.0/rules/registration-within-session.hwsession"));
    QVERIFY(until([&] { return shown().rules == "0.2" && !rerun->isHidden(); }));
    QVERIFY(window_->findChild<QDialog*>(QStringLiteral("saved_run")) == nullptr);
    const auto labels = rerun->parentWidget()->findChildren<QLabel*>();
    QVERIFY(std::ranges::any_of(labels, [](const QLabel* label) { return label->text() == QLatin1String("Kafka 4.4, rules of Highwater 0.2"); }));
    QCOMPARE(shown().brokers.at(2)->state, api::BrokerState::running);
    rerun->click();
    QVERIFY(until([&] { return shown().rules.empty() && rerun->isHidden(); }));
    QVERIFY(until([&] { return window_->findChild<QMessageBox*>(QStringLiteral("file_error")) != nullptr; }));
    QVERIFY(window_->findChild<QMessageBox*>(QStringLiteral("file_error"))->text().contains(QLatin1String("Broker 2 registered")));
    QCOMPARE(shown().brokers.at(2)->state, api::BrokerState::starting);
    QVERIFY(shown().brokers.at(2)->previous_session_ends > shown().now);
    QVERIFY2(!window_->windowTitle().contains(QLatin1String("registration")), "Save must not replace the saved run");
  }

  void aTruncatedSessionSaysSo() {
    open();
    window_->files().openSession(QString::fromStdString(tests::folder() + "/data/inputs/session.cut.hwsession"));
    QMessageBox* box = nullptr;
    QVERIFY(until([&] { return (box = window_->findChild<QMessageBox*>(QStringLiteral("file_error"))) != nullptr; }));
    QVERIFY(box->text().contains(QLatin1String("the file is truncated")));
    QVERIFY(until([&] { return shown().now == Time{24203389}; }));
  }

  void aSessionThatCannotBeOpenedIsReportedInADialog() {
    open();
    window_->files().openSession(folder_->filePath(QStringLiteral("missing.hwsession")));
    QMessageBox* box = nullptr;
    QVERIFY(until([&] { return (box = window_->findChild<QMessageBox*>(QStringLiteral("file_error"))) != nullptr; }));
    QVERIFY(box->text().contains(QLatin1String("missing.hwsession")));
  }

  void aRunThatIsKeptIsReplacedWithoutAQuestion() {
    open();
    run("kill broker 1");
    bool left = false;
    work().leave([&] { left = true; });
    QVERIFY(until([&] { return left; }));
    QVERIFY(!question());
    QCOMPARE(keeper_->runs().size(), std::size_t{1});
    run("cluster brokers=2");
    settle();
    QVERIFY2(keeper_->runs().size() == 1, "the run is listed once");
    window_->files().openRun(keeper_->runs().front().path);
    QVERIFY(until([&] { return shown().brokers.size() == 3 && killed(1); }));
  }

  void aRunThatCannotBeKeptIsAskedAbout() {
    open();
    QVERIFY(QDir(folder_->filePath(QStringLiteral("runs"))).removeRecursively());
    QVERIFY(QFile(folder_->filePath(QStringLiteral("runs"))).open(QIODevice::WriteOnly));
    run("kill broker 1");
    QVERIFY(!window_->close());
    QVERIFY(until([&] { return question() != nullptr; }));
    answer("Cancel");
    QVERIFY(window_->isVisible() && killed(1));
  }

  void withoutAKeeperItIsAskedOnceBeforeAnotherRunTakesItsPlace() {
    open();
    work().setKeeper(nullptr);
    bool left = false;
    work().leave([&] { left = true; });
    QVERIFY2(left && !question(), "there was nothing to lose");
    run("kill broker 1");
    left = false;
    work().leave([&] { left = true; });
    answer("Cancel");
    QVERIFY(!left && killed(1));
    work().leave([&] { left = true; });
    answer("Do not save");
    QVERIFY(left);
  }

  // By whatever way it went: here by a line in the console, which asks nobody.
  void whatWasLeftCanBeHadAgain() {
    open();
    run("kill broker 1");
    run("advance 3s");
    run("cluster brokers=2");
    settle();
    QCOMPARE(shown().brokers.size(), std::size_t{2});
    QVERIFY(!work().changed());
    QCOMPARE(keeper_->runs().size(), std::size_t{1});
    QCOMPARE(keeper_->runs()[0].brokers, 3);
    QCOMPARE(keeper_->runs()[0].length.us, secs(3).us);
    QMenu* menu = nullptr;
    for (auto* found : window_->findChildren<QMenu*>())
      if (found->title() == QLatin1String("&Recent runs")) menu = found;
    QVERIFY(menu);
    emit menu->aboutToShow();
    QAction* entry = menu->actions().last();
    QVERIFY2(entry->text().contains(QStringLiteral("3 broker")), qPrintable(entry->text()));
    entry->trigger();
    QVERIFY(until([&] { return shown().brokers.size() == 3; }));
    QVERIFY(killed(1) && shown().now == Time{3000000});
  }

  void aRunIsHandedOnByTheClipboard() {
    for (const auto copy : {&Sharing::copyLink, &Sharing::copyScenario}) {
      open();
      QClipboard& clipboard = *QGuiApplication::clipboard();
      clipboard.clear();
      run("advance 200ms");
      run("kill broker 1");
      (window_->files().sharing().*copy)();
      QVERIFY(until([&] { return !clipboard.text().isEmpty(); }));
      if (copy == &Sharing::copyLink) QVERIFY(clipboard.text().startsWith(QLatin1String("highwater:1/")) && !clipboard.text().contains(QLatin1Char('\n')));
      else QVERIFY(clipboard.text().contains(QLatin1String("kill broker 1")) && QFile::exists(clipboard.mimeData()->urls().value(0).toLocalFile()));
      cleanup();
      open();
      QVERIFY(!killed(1));
      window_->files().sharing().paste();
      QVERIFY(until([&] { return killed(1); }));
      cleanup();
    }
  }

  void whatIsNoRunLeavesThisOneAlone() {
    open();
    run("kill broker 1");
    QSignalSpy said(&window_->files(), &Files::messageRequested);
    for (const auto& [pasted, why] : std::map<std::string, const char*>{{"", "Nothing to paste"}, {"Dear all,", "Nothing to paste"}, {"highwater:1/H4sI", "link is damaged"}, {"highwater:2/x", "newer version of Highwater"}}) {
      QGuiApplication::clipboard()->setText(QString::fromStdString(pasted));
      window_->files().sharing().paste();
      QVERIFY2(said.size() == 1 && said.takeFirst().at(0).toString().contains(QLatin1String(why)), pasted.c_str());
      QVERIFY(!question() && killed(1));
    }
  }

  void aDesktopHandsOverASessionAsAUrl() {
    open();
    run("kill broker 1");
    const QString path = folder_->filePath(QStringLiteral("my run.hwsession"));
    window_->bridge().saveSession(path, window_.get(), [](const api::CommandResult&) {});
    run("cluster brokers=2");
    settle();
    window_->files().open(QUrl::fromLocalFile(path).toString(QUrl::FullyEncoded));
    QVERIFY(until([&] { return work().path() == path && shown().brokers.size() == 3 && killed(1); }));
  }

  void theEleventhRunDeletesNone() {
    open();
    for (int i = 0; i < 12; ++i) {
      run("topic create t" + std::to_string(i));
      run("cluster brokers=" + std::to_string(i + 1));
    }
    QCOMPARE(keeper_->runs().size(), std::size_t{12});
    QCOMPARE(keeper_->runs().front().brokers, 11);
    run("kill broker 0");
    window_->files().openRun(keeper_->runs().back().path);
    QVERIFY(until([&] { return shown().brokers.size() == 3; }));
  }

  void closingKeepsTheRunWithoutAQuestion() {
    open();
    run("kill broker 1");
    QVERIFY(!window_->close());
    QVERIFY(until([&] { return !window_->isVisible(); }));
    QCOMPARE(keeper_->runs().size(), std::size_t{1});
  }

  // A lesson gives back what was there before it, with all that was open about it.
  void aLessonIsNobodysWork() {
    open();
    run("kill broker 1");
    window_->lessons().player().setWatchSeconds(0);
    window_->lessons().start(0);
    QVERIFY(until([&] { return !window_->lessons().player().running(); }));
    QVERIFY(!work().changed());
    run("kill broker 2");
    QVERIFY2(!work().changed(), "tried in a lesson");
    window_->lessons().leave();
    QVERIFY(until([&] { return !window_->lessons().away() && killed(1); }));
    settle();
    QVERIFY(work().changed());
    const auto runs = keeper_->runs();
    QVERIFY2(runs.size() == 1, "the person's, not the lesson's");
  }
};

HW_WINDOW_SUITE("shell.work", TestWork)

}  // namespace test_work

#include "test_work.moc"
