// Edits a lesson while the window shows its whole run, so that the timeline chooses the places of its pauses. Each valid change is
// saved at once. GUI thread.
#pragma once

#include <QWidget>
#include <optional>
#include <set>
#include <vector>

#include "core/api/lesson_draft.h"
#include "ui/lessons/lesson_player.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QPlainTextEdit;
class QPushButton;

namespace hw::ui {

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
  bool isReady() const { return draft_ && captions_wanted_.empty(); }

 signals:
  void playRequested();
  void exportRequested();
  void closeRequested();
  /// The view of the selected step: that partition record by record, or the matrix for {-1,-1}.
  void recordsRequested(hw::TopicPartition partition);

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
  void takeCaption();
  api::LessonText& textOf(const Part& part);
  std::optional<Time> timeOf(const Part& part) const;
  std::optional<Part> selected() const;
  void listParts(const Part& select);
  QString rowText(const Part& part);
  void showPart();
  void listViews(const api::LessonStep& step);
  void chooseView();
  void beginQuestion();
  void addPause();
  void removePause();
  void save();

  HostBridge& bridge_;
  LessonPlayer& player_;
  QString path_;
  /// The file and its text, until its run is complete.
  std::optional<std::pair<api::LessonFile, QByteArray>> opening_;
  std::optional<api::LessonDraft> draft_;
  std::vector<Part> parts_;
  /// The last one is being looked at.
  std::vector<Part> captions_wanted_;
  std::set<std::string> captions_taken_;
  QWidget* form_ = nullptr;
  QLineEdit* title_ = nullptr;
  QListWidget* list_ = nullptr;
  QPlainTextEdit* text_ = nullptr;
  QComboBox* view_ = nullptr;
  QuestionForm* question_ = nullptr;
  QLabel* status_ = nullptr;
  QPushButton *add_ = nullptr, *remove_ = nullptr, *play_ = nullptr, *close_ = nullptr;
  QPushButton* export_ = nullptr;
  /// Where the lesson's run ends.
  api::Moment end_;
};

}  // namespace hw::ui
