#include "ui/shell/session_keeper.h"

#include <QCoreApplication>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <algorithm>
#include <utility>

#include "core/system/private_files.h"
#include "ui/language/core_text.h"

namespace hw::ui {

namespace {

const QString kEnding = QStringLiteral(".hwsession"), kLeftEnding = QStringLiteral(".left");
// What the list of runs says of one stands in the name of its file: nothing has to be opened for it.
const QString kWhen = QStringLiteral("yyyyMMdd-HHmmss-zzz");
const QRegularExpression& runName() {
  static const QRegularExpression name(QStringLiteral("^(\\d{8}-\\d{6}-\\d{3})_(\\d+)b_(\\d+)s$"));
  return name;
}

/// Null while another window holds the lock. It can be taken where the one who held it is gone.
std::unique_ptr<QLockFile> lockOf(const QString& path) {
  auto lock = std::make_unique<QLockFile>(path + QStringLiteral(".lock"));
  lock->setStaleLockTime(0);
  return lock->tryLock(0) ? std::move(lock) : nullptr;
}

/// The private folder hides the file until then, and a later save keeps the mode.
void restrictToOwner(const QString& path) { QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner); }

}  // namespace

SessionKeeper::SessionKeeper(HostBridge& bridge, const QString& folder, QObject* parent) : QObject(parent), bridge_(bridge), folder_(folder) {
  makeFoldersPrivate();  // The first autosave reports a failure.
  // Release 0.6.0 and earlier ones left their files readable by everybody.
  for (QDirIterator files(folder_, QDir::Files | QDir::NoSymLinks, QDirIterator::Subdirectories); files.hasNext();)
    restrictToOwner(files.next());
  const QString name = QString::number(QCoreApplication::applicationPid());
  // Another window of this process has its own.
  for (int i = 0; i < 1000; ++i) {
    path_ = QDir(folder_).filePath(i == 0 ? name + kEnding : name + QLatin1Char('-') + QString::number(i) + kEnding);
    if (QFile::exists(path_)) continue;
    lock_ = lockOf(path_);
    if (lock_) break;
  }
  left_path_ = path_ + kLeftEnding;
  adoptLeft();
  seen_ = bridge_.current();
  bridge_.host().tell(&api::Sessions::save_at_failure, path_.toStdString());
  bridge_.host().tell(&api::Sessions::save_when_left, left_path_.toStdString());
  connect(&bridge_, &HostBridge::snapshot, this, [this](const std::shared_ptr<const api::Snapshot>& s) {
    if (bridge_.inSandbox()) return;
    follow(*s);
    const bool has_dropped_history = s->cluster == seen_->cluster && s->time.begin > seen_->time.begin;
    seen_ = s;
    if (has_dropped_history) saveIfMoved();
  });
  connect(&timer_, &QTimer::timeout, this, [this] {
    timer_.setInterval(interval(seen_->time));
    saveIfMoved();
  });
  timer_.start(interval(seen_->time));
}

SessionKeeper::~SessionKeeper() {
  bridge_.ownHost().tell(&api::Sessions::save_when_left, std::string());
  // A save that ended after the removal below would look like the remains of a crash.
  if (saving_) bridge_.ownHost().tell(&api::Sessions::cancel_session, last_save_);
  // What the core saved when it failed is offered at the next start.
  if (!bridge_.ownHost().failure()) QFile::remove(path_);
}

QString SessionKeeper::makeFoldersPrivate() const {
  for (const QString& folder : {folder_, runsFolder()}) {
    if (const Status made = os::make_folder_private(folder.toStdString()); !made)
      return QStringLiteral("%1: %2").arg(folder, coreSaid(made.error().text));
  }
  return {};
}

QStringList SessionKeeper::leftBehind() const {
  QStringList out;
  const QFileInfoList files = QDir(folder_).entryInfoList({QLatin1Char('*') + kEnding}, QDir::Files, QDir::Time);
  for (const QFileInfo& file : files) {
    if (file.filePath() == path_) continue;
    if (lockOf(file.filePath())) out << file.filePath();
  }
  return out;
}

void SessionKeeper::forget(const QString& path) {
  QFile::remove(path);
  QFile::remove(path + QStringLiteral(".lock"));
}

// --- now and then ---------------------------------------------------------------------------------------------------------

std::chrono::seconds SessionKeeper::interval(const api::TimeView& time) {
  return std::chrono::seconds(20 + (time.client_bytes >> 20));
}

void SessionKeeper::saveIfMoved() {
  const api::TimeView& time = bridge_.current()->time;
  if (passes_ || is_at_limit_ || bridge_.inSandbox() || !time.recorded || bridge_.host().failure()) return;
  // A cluster that runs by itself is made again by its seed.
  const bool is_changed = time.acts > 0 || time.client_writes > 0 || !time.undo.empty() || time.branches.size() > 1;
  if (is_changed && stateOf(time) != saved_) saveNow();
}

void SessionKeeper::saveNow() {
  if (saving_) return;
  if (const QString failure = makeFoldersPrivate(); !failure.isEmpty()) return emit autosaveFailed(failure);
  saving_ = true;
  const auto s = bridge_.current();
  last_save_ = bridge_.saveSession(path_, this, [this, s](const api::CommandResult& r) {
    saving_ = false;
    if (!r.ok) return emit autosaveFailed(coreSaid(r.error));
    restrictToOwner(path_);
    saved_ = stateOf(s->time);
    if (r.warning.empty()) return emit autosaved();
    if (s->cluster != seen_->cluster) return;
    keepLastAutosave();
    is_at_limit_ = saved_ == State{};
    emit autosaveFailed(coreSaid(r.warning));
  });
}

void SessionKeeper::keepLastAutosave() {
  if (saved_ == State{} || saved_.moment.cluster != seen_->time.moment.cluster) return;
  if (QFile::rename(path_, runPath(QDateTime::currentDateTime(), seen_->brokers.size(), saved_.end - Time{}))) saved_ = {};
}

// --- runs that were left --------------------------------------------------------------------------------------------------

QString SessionKeeper::runPath(const QDateTime& left, std::size_t brokers, Duration length) const {
  // No two in the same millisecond: the list is sorted by it.
  const QDir runs(runsFolder());
  QString when = left.toString(kWhen);
  for (QDateTime at = left; !runs.entryList({when + QLatin1Char('*')}, QDir::Files).isEmpty();) {
    at = at.addMSecs(1);
    when = at.toString(kWhen);
  }
  return runs.filePath(QStringLiteral("%1_%2b_%3s%4").arg(when).arg(brokers).arg(length.us / 1000000).arg(kEnding));
}

/// Another cluster has taken the place of the one before, which the core has saved if somebody had acted in it.
void SessionKeeper::follow(const api::Snapshot& s) {
  if (s.cluster == seen_->cluster) return;
  const bool passed = std::exchange(passes_, passing_);
  const QString kept = std::exchange(kept_path_, {});
  if (std::exchange(is_at_limit_, false) || passed) {
    QFile::remove(left_path_);
  } else if (QFile::rename(left_path_, runPath(QDateTime::currentDateTime(), seen_->brokers.size(), seen_->time.end - Time{}))) {
    if (!kept.isEmpty()) QFile::remove(kept);  // The core's copy of the same run is newer.
  } else if (kept.isEmpty() && seen_->time.acts + seen_->time.client_writes > 0) {
    keepLastAutosave();
  }
  emit runReplaced();
}

/// Of programs that ended before they had seen it.
void SessionKeeper::adoptLeft() {
  for (const QFileInfo& file : QDir(folder_).entryInfoList({QLatin1Char('*') + kEnding + kLeftEnding}, QDir::Files)) {
    if (const auto lock = lockOf(file.filePath().chopped(kLeftEnding.size()))) QFile::rename(file.filePath(), runPath(file.lastModified(), 0, {}));
  }
}

api::CommandId SessionKeeper::keep(std::function<void(bool)> then) {
  const api::Snapshot& s = *bridge_.current();
  makeFoldersPrivate();  // The save reports a missing folder.
  const QString path = runPath(QDateTime::currentDateTime(), s.brokers.size(), s.time.end - Time{});
  return bridge_.saveSession(path, this, [this, path, cluster = s.cluster, then = std::move(then)](const api::CommandResult& r) {
    if (r.ok) restrictToOwner(path);
    else keepLastAutosave();
    if (r.ok && cluster == seen_->cluster) kept_path_ = path;
    then(r.ok && r.warning.empty());
  });
}

QString SessionKeeper::adopt(const QString& path) {
  const QString kept = runPath(QFileInfo(path).lastModified(), 0, {});
  if (!QFile::rename(path, kept)) return path;
  forget(path);
  return kept;
}

std::vector<SessionKeeper::Run> SessionKeeper::runs() const {
  std::vector<Run> out;
  for (const QFileInfo& file : QDir(runsFolder()).entryInfoList({QLatin1Char('*') + kEnding}, QDir::Files)) {
    const QRegularExpressionMatch said = runName().match(file.completeBaseName());
    if (said.hasMatch())
      out.push_back({file.filePath(), QDateTime::fromString(said.captured(1), kWhen), said.captured(2).toInt(),
                     secs(said.captured(3).toLongLong()), file.size()});
  }
  std::sort(out.begin(), out.end(), [](const Run& a, const Run& b) { return a.left > b.left; });
  return out;
}

std::vector<SessionKeeper::Run> SessionKeeper::runsBeyondLimit() const {
  const std::vector<Run> all = runs();
  std::vector<Run> beyond;
  qint64 bytes = 0;
  for (const Run& run : all) {
    bytes += run.bytes;
    if (bytes > kRunBytesMax && &run != &all.front()) beyond.push_back(run);
  }
  return beyond;
}

}  // namespace hw::ui
