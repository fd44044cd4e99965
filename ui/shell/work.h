// What a person has made of the run that is shown: whether it is saved, in which file, and what is to be asked before it goes. GUI thread.
#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <memory>

#include "core/api/host.h"

class QLabel;
class QMainWindow;

namespace hw::ui {

class HostBridge;
class LessonsPanel;
class SessionKeeper;

class Work : public QObject {
  Q_OBJECT
 public:
  Work(QMainWindow& window, HostBridge& bridge, LessonsPanel& lessons);
  /// Without one no run is kept by itself.
  void setKeeper(SessionKeeper* keeper);
  SessionKeeper* keeper() const { return keeper_; }

  /// If the recent runs exceed their size, asks whether to delete the oldest. It asks at most once.
  void askToDeleteOldRuns();

  /// Something was done that no file has. A lesson's cluster is nobody's work.
  bool changed() const;
  /// The session file of this run; empty: none.
  const QString& path() const { return path_; }
  /// Before the window closes or another run takes the place of this one: keeps it among the recent runs, and asks only if that
  /// fails. `then` is called at once, when that is settled, or never.
  void leave(std::function<void()> then);
  /// If a lesson has put aside a cluster with unsaved changes, this ends the lesson, calls `then` when the cluster is back, and returns true.
  bool returnFromLesson(std::function<void()> then);

  void save(std::function<void()> then = {});
  void saveAs(std::function<void()> then = {});
  /// The run of that cluster is the file's.
  void opened(const QString& path, quint64 cluster);
  void apply(const api::Snapshot& snapshot);

 signals:
  void messageRequested(const QString& text);

 private:
  void askToSave(std::function<void()> then);
  void writeTo(const QString& path, std::function<void()> then);
  bool unsaved() const { return carried_ || acts_ != saved_acts_; }
  void sayTitle();
  void tellAutosaveFailed(const QString& reason);

  QMainWindow& window_;
  HostBridge& bridge_;
  LessonsPanel& lessons_;
  SessionKeeper* keeper_ = nullptr;
  QString path_;
  quint64 cluster_ = 0;
  qint64 acts_ = 0, saved_acts_ = 0;
  bool carried_ = false;   // from before a lesson, which has brought it back as a run without acts
  bool shown_changed_ = false;
  QString shown_path_;
  QLabel* autosave_failed_ = nullptr;  // In the status bar, from a failed autosave until one succeeds or the run is replaced.
  bool asked_to_delete_ = false;
};

}  // namespace hw::ui
