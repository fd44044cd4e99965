// Saves a changed run periodically, and again when another run replaces it. Only the user can read the files, and no recent run is
// deleted without a question. GUI thread.
#pragma once

#include <QDateTime>
#include <QLockFile>
#include <QObject>
#include <QStringList>
#include <QTimer>
#include <chrono>
#include <functional>
#include <memory>
#include <vector>

#include "ui/bridge/host_bridge.h"

namespace hw::ui {

class SessionKeeper : public QObject {
  Q_OBJECT
 public:
  /// `folder`: where the files are kept; made if it is not there.
  SessionKeeper(HostBridge& bridge, const QString& folder, QObject* parent = nullptr);
  /// An orderly end: nothing is left behind but the runs that were kept.
  ~SessionKeeper() override;

  /// The file of this program.
  QString path() const { return path_; }
  /// Files of programs that are gone, newest first.
  QStringList leftBehind() const;
  void forget(const QString& path);
  void saveNow();
  void saveIfMoved();
  /// The run has exceeded the limit of the history. Its part up to that limit is a recent run, and no session can hold more.
  bool isAtLimit() const { return is_at_limit_; }
  /// The time between two autosaves. It grows with the requests of real clients, because each save writes them all.
  static std::chrono::seconds interval(const api::TimeView& time);

  struct Run {
    QString path;
    QDateTime left;
    int brokers = 0;
    Duration length;
    qint64 bytes = 0;
  };
  static constexpr qint64 kRunBytesMax = 1'000'000'000;
  QString runsFolder() const { return folder_ + QStringLiteral("/runs"); }
  /// Runs that were left, newest first.
  std::vector<Run> runs() const;
  /// The oldest runs, without which the others fit in kRunBytesMax. The newest run is never among them.
  std::vector<Run> runsBeyondLimit() const;
  /// Keeps the run that is shown among them, and tells `then` whether all of it was saved.
  api::CommandId keep(std::function<void(bool)> then);
  /// What a program that is gone left behind is one of them, under the name that is given.
  QString adopt(const QString& path);
  /// Runs that begin from now on are none that a person would want again: a lesson's.
  void setPassing(bool passing) { passing_ = passing; }

 signals:
  void autosaved();
  void autosaveFailed(const QString& reason);
  /// Another run has taken the place of the previous one. No run is about to be opened, so old ones can be deleted now.
  void runReplaced();

 private:
  /// What tells two states of a run apart. Real clients go on writing while the past is shown.
  struct State {
    api::Moment moment;
    Time end;
    std::int64_t acts = 0;
    std::int64_t client_writes = 0;
    bool operator==(const State&) const = default;
  };
  static State stateOf(const api::TimeView& time) { return {time.moment, time.end, time.acts, time.client_writes}; }

  /// Creates the folders if they are missing. Returns why that failed, or an empty string.
  QString makeFoldersPrivate() const;
  /// If the run that goes on cannot be saved any more, its last autosave becomes a recent run.
  void keepLastAutosave();
  void follow(const api::Snapshot& snapshot);
  QString runPath(const QDateTime& left, std::size_t brokers, Duration length) const;
  void adoptLeft();

  HostBridge& bridge_;
  QString folder_, path_, left_path_;
  QString kept_path_;  // What keep() last saved of the run that goes on.
  std::unique_ptr<QLockFile> lock_;
  QTimer timer_;
  State saved_;
  api::CommandId last_save_ = 0;
  bool saving_ = false, passing_ = false;
  bool is_at_limit_ = false;
  bool passes_ = false;  // the run that goes on
  std::shared_ptr<const api::Snapshot> seen_;  // the newest of the run that goes on
};

}  // namespace hw::ui
