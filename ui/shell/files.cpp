#include "ui/shell/files.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFileDialog>
#include <QFileOpenEvent>
#include <QMainWindow>
#include <QMessageBox>
#include <QProcess>
#include <QPushButton>
#include <QStandardPaths>
#include <QUrl>
#include <algorithm>

#include "core/scenario/play/link.h"
#include "core/system/private_files.h"
#include "core/system/system.h"
#include "ui/bridge/host_bridge.h"
#include "ui/bridge/scenario_runner.h"
#include "ui/dialogs/attach_dialog.h"
#include "ui/dialogs/import_dialog.h"
#include "ui/dialogs/saved_run_dialog.h"
#include "ui/docks/console_panel.h"
#include "ui/export/export_dialog.h"
#include "ui/language/core_text.h"
#include "ui/lessons/lesson_library.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shared/file_error.h"
#include "ui/shared/save_path.h"
#include "ui/shared/text.h"
#include "ui/shell/incident_files.h"
#include "ui/shell/panels.h"
#include "ui/shell/session_keeper.h"
#include "ui/shell/session_progress.h"
#include "ui/shell/sharing.h"
#include "ui/shell/work.h"

namespace hw::ui {

Files::Files(QMainWindow& window, HostBridge& bridge, Panels& panels, Work& work)
    : QObject(&window), bridge_(bridge), panels_(panels), window_(window), work_(work), runner_(new ScenarioRunner(bridge, this)),
      sharing_(new Sharing(*this, window, bridge)),
      incidents_(new IncidentFiles(*this, window, bridge)),
      starter_([](const QStringList& arguments) {
        os::keep_descriptors_from_children();
        // In the folder that brings its own libraries, the program that runs is their loader.
        return QProcess::startDetached(qEnvironmentVariable("HIGHWATER_LAUNCHER", QCoreApplication::applicationFilePath()), arguments);
      }) {
  connect(&bridge, &HostBridge::unanswered, this, [this](const api::CommandResult& result) {
    if (result.error.id() == "memory.paused"_msg) tellLowMemory(coreSaid(result.error));
  });
  connect(runner_, &ScenarioRunner::ran, &panels, &Panels::echo);
  connect(runner_, &ScenarioRunner::warned, this, [this](const QString& sentence) { panels_.console().note(sentence, Tone::notice); });
  connect(runner_, &ScenarioRunner::finished, this, [this](const QString& sentence, bool ok) {
    panels_.console().note(sentence, ok ? Tone::good : Tone::trouble);
    emit messageRequested(sentence);
  });
  connect(&panels.lessons(), &LessonsPanel::openFileRequested, this, &Files::askOpen);
}

void Files::open(const QString& what) {
  if (api::is_link(what.toStdString())) return sharing_->openText(what);
  const QString path = what.startsWith(QLatin1String("file:")) ? QUrl(what).toLocalFile() : what;
  if (path.endsWith(QLatin1String(".hwreplay"))) return incidents_->open({path});
  if (api::is_compose_path(path.toStdString())) return work_.leave([this, path] { openCompose(path); });
  if (QFile file(path); file.open(QIODevice::ReadOnly) && api::holds_session(file.peek(api::kSessionPeekBytes).toStdString())) return openSession(path);
  openScenario(path);
}

void Files::openCompose(const QString& path) {
  api::ImportWanted wanted;
  wanted.files = {path.toStdString()};
  wanted.open = true;
  bridge_.await(bridge_.request(&api::Sessions::import, std::move(wanted)), this, [this, path](const api::CommandResult& result) {
    panels_.goTo(panels_.console());
    panels_.console().note(QStringLiteral("# ") + QFileInfo(path).fileName());
    if (result.imported)
      for (const api::Imported::Remark& remark : result.imported->remarks)
        if (remark.kind != api::Imported::Remark::Kind::ignored) panels_.console().note(coreSaid(remark.text), Tone::notice);
    if (!result.ok) return reportUnreadable(coreSaid(result.error));
    bridge_.setPaused(false);
  });
}

void Files::openScenario(const QString& path) {
  if (LessonLibrary::isLesson(path)) {
    openLesson(path);
    return;
  }
  work_.leave([this, path] {
    QString error;
    panels_.raise(panels_.console());
    if (runner_->start(path, &error)) return emit scenarioStarted(path);
    reportUnreadable(error);
  });
}

void Files::openLesson(const QString& path) {
  if (QString error; !panels_.lessons().openFile(path, &error)) reportUnreadable(error);
}

void Files::reportUnreadable(const QString& error) {
  panels_.raise(panels_.console());
  panels_.console().note(error, Tone::trouble);
  emit messageRequested(error.section(QLatin1Char('\n'), 0, 0));
}

void Files::askOpen() {
  const QString path = QFileDialog::getOpenFileName(&window_, tr("Open"), {}, tr("Scenarios, lessons, sessions and replays (*.hw *.hwsession *.hwreplay);;All files (*)").replace(QLatin1String(";;"), QLatin1String(";;Docker Compose (*.yml *.yaml);;")));
  if (!path.isEmpty()) path.endsWith(QLatin1String(".hwsession")) ? openSession(path) : open(path);
}

void Files::askImport() {
  auto* dialog = new ImportDialog(bridge_, &window_);
  dialog->setGate([this](std::function<void()> go) { work_.leave(std::move(go)); });
  connect(dialog, &ImportDialog::opened, this, &Files::messageRequested);
  connect(dialog, &ImportDialog::placeWanted, this, &Files::select);
  dialog->open();
}

void Files::select(const api::Imported::Place& place, std::uint64_t cluster) {
  // The answer may be here before the picture is.
  auto* until = new QObject(this);
  const auto look = [this, until, place, cluster] {
    const api::Snapshot& now = *bridge_.current();
    if (now.cluster < cluster) return;
    disconnect(&bridge_, nullptr, until, nullptr);
    until->deleteLater();
    if (place.broker.v >= 0) return emit selectionRequested(Selection::ofBroker(place.broker));
    const auto topic = std::find_if(now.topics.begin(), now.topics.end(), [&](const auto& t) { return t->name == place.topic; });
    if (topic == now.topics.end()) return;
    const auto number = static_cast<std::size_t>(std::max(0, place.partition));
    const bool one = place.partition >= 0 && number < (*topic)->partitions.size();
    emit selectionRequested(one ? Selection::ofPartition((*topic)->partitions[number]->id) : Selection::ofTopic((*topic)->index));
  };
  connect(&bridge_, &HostBridge::snapshot, until, look);
  look();
}

void Files::openWindow(const QStringList& arguments) {
  if (!starter_(arguments)) emit messageRequested(tr("Could not open a new window."));
}

void Files::askAttach(QSettings* settings) {
  auto* dialog = new AttachDialog(settings, &window_);
  connect(dialog, &AttachDialog::chosen, this, &Files::openWindow);
  // Opened on a cluster whose brokers are not where they say, it has a guess.
  if (const auto& source = bridge_.current()->source; source && !source->other_addresses.empty())
    dialog->propose(text::qs(source->bootstrap), text::qs(source->other_addresses));
  dialog->open();
}

bool Files::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() != QEvent::FileOpen) return QObject::eventFilter(watched, event);
  const auto* request = static_cast<QFileOpenEvent*>(event);
  open(request->file().isEmpty() ? request->url().toString(QUrl::FullyEncoded) : request->file());
  return true;
}

void Files::breakCopy() {
  const QString folder = QStandardPaths::writableLocation(QStandardPaths::TempLocation);
  const QString path = QStringLiteral("%1/highwater-copy-%2.hw").arg(folder, QDateTime::currentDateTime().toString(QStringLiteral("yyyyMMdd-HHmmss-zzz")));
  // Other users share that folder, and the file describes a real cluster.
  if (const Status made = os::make_file_private(path.toStdString()); !made)
    return emit messageRequested(QStringLiteral("%1: %2").arg(path, coreSaid(made.error().text)));
  bridge_.saveScenario(path, this, [this, path](const api::CommandResult& r) {
    if (!r.ok) QFile::remove(path);
    if (!r.ok) emit messageRequested(coreSaid(r.error));
    else emit messageRequested(starter_({path}) ? tr("The simulation opens in a new window.") : tr("Could not open a new window."));
  });
}

void Files::toggleLock() {
  const auto& source = bridge_.current()->source;
  if (!source) return;
  const auto tell = [this](const api::CommandResult& r) {
    if (!r.ok) emit messageRequested(coreSaid(r.error));
  };
  if (source->unlocked) {
    bridge_.ask(cmd::Lock{}, this, tell);
    return;
  }
  askForName(text::qs(source->name), &window_, [this, tell](const QString& typed) { bridge_.ask(cmd::Unlock{typed.toStdString()}, this, tell); });
}

void Files::openSession(const QString& path) {
  work_.leave([this, path] { loadSession(path, Loading::own_file); });
}

void Files::openRun(const QString& path) {
  // A copy that is kept for a while is no file of a person: what goes on from it has none yet.
  work_.leave([this, path] { loadSession(path, Loading::copy); });
}

void Files::askOlderRun() {
  const QString folder = work_.keeper()->runsFolder();
  const QString path = QFileDialog::getOpenFileName(&window_, tr("Open"), folder, Work::tr("Sessions (*.hwsession)"));
  if (!path.isEmpty()) openRun(path);
}

void Files::rerunWithTodaysRules() {
  work_.leave([this] {
    const auto folder = std::make_shared<TemporaryFolder>();
    if (!folder->isValid()) return showFileError(window_, folder->errorString());
    const QString path = folder->filePath(QStringLiteral("rerun.hwsession"));
    bridge_.saveSession(path, this, [this, folder, path](const api::CommandResult& r) {
      if (r.ok && r.warning.empty()) loadSession(path, Loading::rerun, folder);
      else showFileError(window_, coreSaid(r.ok ? r.warning : r.error));
    });
  });
}

void Files::loadSession(const QString& path, Loading how, std::shared_ptr<TemporaryFolder> folder) {
  const api::CommandId id = bridge_.openSession(path, how == Loading::rerun, this, [this, path, how, folder](const api::CommandResult& r) {
    const auto& warning = r.session_warning;
    const QString opened = how == Loading::own_file ? tr("Opened %1").arg(path) : how == Loading::copy ? tr("Run restored") : tr("The run is the same with today's rules.");
    emit messageRequested(!r.ok ? coreSaid(r.error) : warning ? coreSaid(warning->text) : opened);
    // A replay that differs does not adopt the file, because Save would then replace the run as it was saved.
    if (r.ok && !warning && how == Loading::own_file) work_.opened(path, r.moment.cluster);
    if (!r.ok && !warning && !isCancelled(r)) return showFileError(window_, coreSaid(r.error));
    if (!warning) return;
    if (how == Loading::rerun) {
      // The status bar has no room for where a rerun with today's rules departs.
      if (folder) showFileError(window_, coreSaid(warning->text));
      return;
    }
    if (warning->saved) {
      auto* dialog = new SavedRunDialog(warning, &window_);
      connect(dialog, &QDialog::accepted, this, [this, path] { loadSession(path, Loading::rerun); });
      return dialog->open();
    }
    showFileError(window_, coreSaid(warning->text));
  });
  showSessionProgress(bridge_, id, tr("Opening the session…"), window_);
}

void Files::offerSession(const QString& path, SessionKeeper& keeper) {
  auto* box = new QMessageBox(QMessageBox::Question, tr("Highwater"),
                              tr("Highwater exited without saving the last session. Restore it?"), QMessageBox::NoButton, &window_);
  box->setInformativeText(tr("The session remains available under File > Recent runs."));
  box->setAttribute(Qt::WA_DeleteOnClose);
  auto* yes = box->addButton(tr("Open"), QMessageBox::AcceptRole);
  box->addButton(tr("Not now"), QMessageBox::RejectRole);
  const QString kept = keeper.adopt(path);
  connect(box, &QMessageBox::buttonClicked, this, [this, yes, kept](QAbstractButton* pressed) {
    if (pressed == yes) openRun(kept);
  });
  box->open();
}

void Files::tellFailure(const api::Failure& failure) {
  QString saved = failure.saved_to.empty() ? tr("Could not save the session: %1").arg(coreSaid(failure.not_saved))
                                           : tr("The session up to the error was saved as %1").arg(text::qs(failure.saved_to));
  if (failure.saved_to.empty() && failure.not_saved.empty()) saved.clear();
  auto* box = new QMessageBox(QMessageBox::Critical, tr("Highwater"),
                              tr("An internal error in Highwater stopped the cluster. The window shows the last state before the error."),
                              QMessageBox::Close, &window_);
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->setInformativeText(saved);
  box->setDetailedText(text::qs(failure.what));
  box->open();
}

// The status bar's message would be gone before anybody returns to a window that was left running.
void Files::tellLowMemory(const QString& sentence) {
  const QString name = QStringLiteral("lowMemory");
  if (window_.findChild<QMessageBox*>(name) != nullptr) return;
  auto* box = new QMessageBox(QMessageBox::Warning, tr("Highwater"), sentence, QMessageBox::Save | QMessageBox::Close, &window_);
  box->setObjectName(name);
  box->setAttribute(Qt::WA_DeleteOnClose);
  connect(box, &QMessageBox::finished, this, [this, box] {
    if (box->standardButton(box->clickedButton()) == QMessageBox::Save) work_.save();
  });
  box->open();
}

void Files::saveAsScenario() {
  const QString path = askSavePath(&window_, tr("Save as scenario"), QStringLiteral("highwater.hw"), tr("Scenarios (*.hw)"));
  if (!path.isEmpty()) reportSaving(bridge_.host().save_scenario(path.toStdString()), path);
}

void Files::reportSaving(api::CommandId id, const QString& path) {
  bridge_.await(id, this, [this, path](const api::CommandResult& r) {
    if (r.ok) emit messageRequested(tr("Saved %1").arg(path));
    else showFileError(window_, coreSaid(r.error));
  });
}

void Files::askExport(ExportSource source) {
  auto* dialog = new ExportDialog(bridge_, std::move(source), make_export_host_, &window_);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  connect(dialog, &ExportDialog::saved, this, &Files::messageRequested);
  dialog->open();
}

}  // namespace hw::ui
