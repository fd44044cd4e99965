// Edits a lesson while the window shows its whole run, so that the timeline chooses the places of its pauses. GUI thread.
#pragma once

#include <QWidget>
#include <memory>
#include <optional>
#include <vector>

#include "ui/lessons/lesson_document.h"
#include "ui/lessons/lesson_player.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QPlainTextEdit;
class QPushButton;

namespace hw::ui {

class GoalButton;
class QuestionForm;

class LessonEditor : public QWidget {
  Q_OBJECT

 public:
  LessonEditor(HostBridge& bridge, LessonPlayer& player, QWidget* parent);

  /// All commands of `file` in one step. The player must run it before the editing begins.
  static api::LessonFile wholeRun(api::LessonFile file);
  /// `source` is the text of the file at `path`. A scenario without steps gets its steps, pauses and texts from its run.
  void open(api::LessonFile file, const QString& path, QByteArray source);
  void shut();
  bool isOpen() const { return !path_.isEmpty(); }
  const QString& path() const { return path_; }
  /// The run is there, and every step and pause has a text.
  bool isReady() const { return document_ && captions_wanted_.empty(); }
  /// The lesson as it is shown, if it is valid.
  std::optional<api::LessonFile> lesson() const;
  /// Asks what to do with unsaved edits. Returns false if the editor must stay open.
  bool mayClose();

 signals:
  void playRequested();
  void exportRequested();
  void closeRequested();
  /// The file has other content now.
  void reloadRequested();
  /// The view of the selected step: that partition record by record, or the matrix for {-1,-1}.
  void recordsRequested(hw::TopicPartition partition);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  /// A row of the list: a step, or one of its pauses.
  struct Part {
    std::size_t step = 0;
    std::optional<std::size_t> pause;
  };

  void build();
  void retranslate();
  void follow();
  void beginDraft();
  void prepareNewLesson();
  void takeCaption();
  void finishCaptions(const Part& last);
  const api::LessonStep& stepOf(const Part& part) const { return document_->draft().file().lesson.steps.at(part.step); }
  const api::LessonText& textOf(const Part& part) const;
  static api::LessonText& textIn(api::LessonDraft& draft, const Part& part);
  api::LessonDraft& edit(const QObject* field = nullptr);
  std::optional<Time> timeOf(const Part& part) const;
  std::optional<Part> selected() const;
  void listParts(const Part& select);
  QString rowText(const Part& part) const;
  void showTitle();
  void showPart();
  /// A step has a question or goals, but not both.
  void showStepForms();
  void listViews(const api::LessonStep& step);
  void chooseView();
  void revealQuestion();
  void addPause();
  void removePart();
  // These are in lesson_editor_file.cpp.
  void restore(bool is_redo);
  void showStatus(const QString& notice = {});
  void enable(QWidget* widget, bool is_enabled);
  void noticeChangeOnDisk();
  bool save();

  HostBridge& bridge_;
  LessonPlayer& player_;
  QString path_;
  /// The file and its text, until its run is complete.
  std::optional<std::pair<api::LessonFile, QByteArray>> opening_;
  std::unique_ptr<LessonDocument> document_;
  std::vector<Part> parts_;
  /// The pauses without a text. The last one is being looked at.
  std::vector<Part> captions_wanted_;
  /// The lesson's first texts are being taken from its run.
  bool is_new_ = false;
  /// An emptied text falls back to another language, which the next key must not overwrite.
  std::size_t title_language_ = 0;
  std::size_t text_language_ = 0;
  QWidget* form_ = nullptr;
  QLineEdit* title_ = nullptr;
  QListWidget* list_ = nullptr;
  QPlainTextEdit* text_ = nullptr;
  QComboBox* view_ = nullptr;
  QuestionForm* question_ = nullptr;
  GoalButton* goals_ = nullptr;
  QLabel* status_ = nullptr;
  QPushButton *add_ = nullptr, *remove_ = nullptr, *play_ = nullptr, *close_ = nullptr;
  QPushButton *export_ = nullptr, *save_ = nullptr, *undo_ = nullptr, *redo_ = nullptr, *reload_ = nullptr;
  /// Where the lesson's run ends.
  api::Moment end_;
};

}  // namespace hw::ui
