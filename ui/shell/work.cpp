#include "ui/shell/work.h"

#include <QFileInfo>
#include <QLabel>
#include <QLocale>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>
#include <QStatusBar>
#include <utility>

#include "ui/bridge/host_bridge.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shared/file_error.h"
#include "ui/shared/save_path.h"
#include "ui/shell/session_keeper.h"
#include "ui/shell/session_progress.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

Work::Work(QMainWindow& window, HostBridge& bridge, LessonsPanel& lessons) : QObject(&window), window_(window), bridge_(bridge), lessons_(lessons) {
  cluster_ = bridge.current()->cluster;
  connect(&lessons, &LessonsPanel::opened, this, [this] {
    if (keeper_) keeper_->setPassing(true);
  });
  connect(&lessons, &LessonsPanel::left, this, [this] {
    if (keeper_) keeper_->setPassing(false);
  });
  connect(&lessons, &LessonsPanel::broughtBack, this, [this](quint64 cluster) {
    carried_ = unsaved();
    cluster_ = cluster;
    acts_ = saved_acts_ = 0;
    apply(*bridge_.current());
  });
  inEveryLanguage(this, [this] { sayTitle(); });
}

void Work::sayTitle() {
  const QString program = tr("Highwater");
  window_.setWindowTitle(path_.isEmpty() ? QStringLiteral("[*]%1").arg(program) : QStringLiteral("%1[*] — %2").arg(QFileInfo(path_).fileName(), program));
  window_.setWindowModified(changed());
}

bool Work::changed() const { return !lessons_.away() && unsaved(); }

void Work::apply(const api::Snapshot& s) {
  // What a lesson does is not its reader's work; pictures of before a run was opened may still be on their way.
  if (!lessons_.away() && !bridge_.inSandbox() && s.cluster >= cluster_) {
    if (s.cluster > cluster_) {
      path_.clear();
      carried_ = false;
      saved_acts_ = 0;
      cluster_ = s.cluster;
    }
    acts_ = s.time.acts + s.time.client_writes;
  }
  if (std::exchange(shown_changed_, changed()) != changed() || std::exchange(shown_path_, path_) != path_) sayTitle();
}

void Work::opened(const QString& path, quint64 cluster) {
  path_ = path;
  cluster_ = cluster;
  acts_ = saved_acts_ = 0;
  carried_ = false;
  apply(*bridge_.current());
}

// --- autosave and recent runs ---------------------------------------------------------------------------------------------

void Work::setKeeper(SessionKeeper* keeper) {
  if (keeper_ != nullptr) disconnect(keeper_, nullptr, this, nullptr);
  keeper_ = keeper;
  if (keeper == nullptr) return;
  const auto clear_failure = [this] { delete std::exchange(autosave_failed_, nullptr); };
  connect(keeper, &SessionKeeper::autosaveFailed, this, &Work::tellAutosaveFailed);
  connect(keeper, &SessionKeeper::autosaved, this, clear_failure);
  connect(keeper, &SessionKeeper::runReplaced, this, clear_failure);
  connect(keeper, &SessionKeeper::runReplaced, this, &Work::askToDeleteOldRuns);
}

void Work::tellAutosaveFailed(const QString& reason) {
  if (autosave_failed_ == nullptr) {
    auto* label = new QLabel(&window_);
    label->setObjectName(QStringLiteral("autosave_failed"));
    setRole(label, "error");
    inEveryLanguage(label, [label] { label->setText(tr("Autosave failed")); });
    window_.statusBar()->insertPermanentWidget(0, label);
    autosave_failed_ = label;
    showFileError(window_, tr("Autosave failed, so a crash would lose your latest changes.") + QLatin1String("\n\n") + reason);
  }
  autosave_failed_->setToolTip(reason);
}

void Work::askToDeleteOldRuns() {
  if (keeper_ == nullptr || asked_to_delete_) return;
  const std::vector<SessionKeeper::Run> old = keeper_->runsBeyondLimit();
  if (old.empty()) return;
  asked_to_delete_ = true;
  qint64 bytes = 0;
  for (const SessionKeeper::Run& run : old) bytes += run.bytes;
  const QLocale locale(Language::instance().name());
  const auto size = [&locale](qint64 count) { return locale.formattedDataSize(count, 1, QLocale::DataSizeSIFormat); };
  const QString question = tr("Recent runs take more than %1. Delete the oldest %n run(s)?", nullptr, static_cast<int>(old.size()));
  auto* box = new QMessageBox(QMessageBox::Question, tr("Highwater"), question.arg(size(SessionKeeper::kRunBytesMax)),
                              QMessageBox::NoButton, &window_);
  box->setObjectName(QStringLiteral("delete_old_runs"));
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->setInformativeText(tr("This frees %1, and deletes the runs up to %2.")
                              .arg(size(bytes), locale.toString(old.front().left, QLocale::ShortFormat)));
  auto* yes = box->addButton(tr("Delete"), QMessageBox::DestructiveRole);
  box->setDefaultButton(box->addButton(tr("Keep all"), QMessageBox::RejectRole));
  connect(yes, &QPushButton::clicked, this, [this, old] {
    for (const SessionKeeper::Run& run : old) {
      if (QFile file(run.path); !file.remove()) emit messageRequested(QStringLiteral("%1: %2").arg(run.path, file.errorString()));
    }
  });
  box->open();
}

// --- before it goes -------------------------------------------------------------------------------------------------------

void Work::leave(std::function<void()> then) {
  bridge_.leaveSandbox();
  if (!changed()) return then();
  if (keeper_ == nullptr || keeper_->isAtLimit() || bridge_.host().failure()) return askToSave(std::move(then));
  const api::CommandId id = keeper_->keep([this, then = std::move(then)](bool is_kept) { is_kept ? then() : askToSave(then); });
  showSessionProgress(bridge_, id, tr("Saving the session…"), window_);
}

void Work::askToSave(std::function<void()> then) {
  auto* box = new QMessageBox(QMessageBox::Question, tr("Highwater"), tr("Save your changes to this cluster?"), QMessageBox::NoButton, &window_);
  box->setObjectName(QStringLiteral("leave"));
  box->setAttribute(Qt::WA_DeleteOnClose);
  auto* yes = box->addButton(tr("Save"), QMessageBox::AcceptRole);
  auto* no = box->addButton(tr("Do not save"), QMessageBox::DestructiveRole);
  box->addButton(tr("Cancel"), QMessageBox::RejectRole);
  box->setDefaultButton(yes);
  connect(box, &QMessageBox::buttonClicked, this, [this, yes, no, then = std::move(then)](QAbstractButton* pressed) {
    if (pressed == yes) save(then);
    else if (pressed == no) then();
  });
  box->open();
}

bool Work::returnFromLesson(std::function<void()> then) {
  if (!lessons_.away() || !unsaved()) return false;
  connect(&lessons_, &LessonsPanel::returned, this, std::move(then), static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
  lessons_.leave();
  return true;
}

// --- files ----------------------------------------------------------------------------------------------------------------

void Work::save(std::function<void()> then) {
  bridge_.leaveSandbox();
  if (path_.isEmpty()) return saveAs(std::move(then));
  writeTo(path_, std::move(then));
}

void Work::saveAs(std::function<void()> then) {
  bridge_.leaveSandbox();
  const QString path = askSavePath(&window_, tr("Save session"), path_.isEmpty() ? QStringLiteral("highwater.hwsession") : path_,
                                                    tr("Sessions (*.hwsession)"));
  if (!path.isEmpty()) writeTo(path, std::move(then));
}

void Work::writeTo(const QString& path, std::function<void()> then) {
  const qint64 acts = acts_;
  const quint64 cluster = cluster_;
  const api::CommandId id = bridge_.saveSession(path, this, [this, path, acts, cluster, then = std::move(then)](const api::CommandResult& r) {
    emit messageRequested(r.ok ? tr("Saved %1").arg(path) : coreSaid(r.error));
    if (!r.ok && !isCancelled(r)) showFileError(window_, coreSaid(r.error));
    if (!r.ok) return;
    // The file lacks the end of the run, so the run stays open and changed.
    if (!r.warning.empty()) return showFileError(window_, tr("Saved %1").arg(path) + QLatin1String("\n\n") + coreSaid(r.warning));
    if (cluster == cluster_) {
      path_ = path;
      saved_acts_ = acts;
      carried_ = false;
      apply(*bridge_.current());
    }
    if (then) then();
  });
  showSessionProgress(bridge_, id, tr("Saving the session…"), window_);
}

}  // namespace hw::ui
