// A lesson that is being edited, with its undo history and its file. GUI thread.
#pragma once

#include <QFileSystemWatcher>
#include <QObject>
#include <optional>
#include <string>
#include <vector>

#include "core/scenario/editor/lesson_draft.h"

namespace hw::ui {

class LessonDocument : public QObject {
  Q_OBJECT

 public:
  /// `on_disk` has the bytes of the file at `path`, and is empty for a new lesson.
  LessonDocument(api::LessonDraft draft, QString path, std::string on_disk);

  /// The path of a new lesson changes if another window takes it first.
  const QString& path() const { return path_; }
  const api::LessonDraft& draft() const { return draft_; }
  /// Begins an edit at that row of the editor's list. Consecutive edits with the same `field` are undone together.
  api::LessonDraft& edit(int row, const QObject* field = nullptr);
  /// Continues the last edit, or prepares a new lesson.
  api::LessonDraft& amend() { return draft_; }

  bool canUndo() const { return !undo_.empty(); }
  bool canRedo() const { return !redo_.empty(); }
  /// Each returns the row of the edit.
  int undo() { return restore(undo_, redo_); }
  int redo() { return restore(redo_, undo_); }

  bool isModified() const { return draft_.text() != saved_; }
  /// Whether another program has written the file since it was opened or saved. A deleted file has nothing to lose.
  bool hasChangedOnDisk() const;
  /// Why the draft is no valid lesson, or an empty string.
  QString problem() const;
  QString problemOnDisk() const;
  /// NAME.hw.bak, or NAME.hw.2.bak and so on. No file has this path.
  QString backupPath() const;
  /// Returns why the file stays as it was, or an empty string. Another program's version is kept at backupPath().
  QString save();
  /// The next save() makes a new file in the user's lesson folder, and leaves the present one alone.
  void leaveFile();
  /// The edits no longer count as unsaved.
  void discard() { saved_ = draft_.text(); }

 signals:
  void changedOnDisk();

 private:
  struct Version {
    api::LessonDraft draft;
    int row = 0;
  };

  int restore(std::vector<Version>& from, std::vector<Version>& to);
  void watch();
  QString saveAsNewFile(const QByteArray& bytes);
  QString replaceFile(const QByteArray& bytes) const;

  api::LessonDraft draft_;
  QString path_;
  std::string saved_;
  bool has_file_;
  std::vector<Version> undo_;
  std::vector<Version> redo_;
  const QObject* last_field_ = nullptr;
  QFileSystemWatcher watcher_;
};

}  // namespace hw::ui
