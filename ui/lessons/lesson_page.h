// One step of a lesson as a person sees it: words, question, choices, reveal, and the way on and back. GUI thread.
#pragma once

#include <QTimer>
#include <QWidget>
#include <optional>
#include <vector>

#include "ui/lessons/lesson_player.h"

class QLabel;
class QPlainTextEdit;
class QProgressBar;
class QPushButton;
class QScrollArea;

namespace hw::ui {

class ChoiceButton;
class GoalList;

class LessonPage : public QWidget {
  Q_OBJECT
 public:
  explicit LessonPage(LessonPlayer& player, QWidget* parent = nullptr);
  /// Says a sentence under the words; empty takes it away.
  void setNote(const QString& sentence);
  /// Only the user's own files can be edited.
  void setEditable(bool editable);
  void restyle();

  QPushButton* nextButton() const { return next_; }
  QPushButton* skipButton() const { return skip_; }
  QPushButton* showMeButton() const { return show_me_; }
  QPushButton* hintsButton() const { return hints_; }
  QPushButton* solutionButton() const { return solution_; }
  QWidget* focusTarget();
  QPushButton* exploreButton() const { return explore_; }
  QPushButton* leaveButton() const { return leave_; }
  const std::vector<ChoiceButton*>& choices() const { return choices_; }
  GoalList* goals() const { return goals_; }
  QLabel* words() const { return words_; }
  QLabel* turn() const { return turn_; }
  QLabel* reveal() const { return reveal_; }
  QLabel* pauseText() const { return pause_; }
  /// The step of a record that the lesson follows.
  QLabel* recordStep() const { return record_step_; }
  QLabel* note() const { return note_; }
  QLabel* take() const { return take_; }
  QLabel* results() const { return results_; }
  QPushButton* outputsToggle() const { return outputs_toggle_; }
  QPlainTextEdit* outputs() const { return outputs_; }
  QLabel* position() const { return position_; }

 public slots:
  /// Page Down: presses Next, or else the button that resolves the open question, turn or exercise. It does nothing while commands
  /// run.
  void forward();
  /// The step before, or this one anew if something of it was shown already and there is none before.
  void back();

 signals:
  void leaveRequested();
  void editRequested();
  void exportRequested();

 private:
  void build();
  QWidget* buildFoot();
  void refresh();
  void refreshChoices();
  void refreshOutputs();
  void refreshWait();
  void refreshTexts();
  void goOn();
  bool hasEndPage() const;
  void refreshEnd();
  void sayWithNumbers();
  void retranslate();
  void sayWays();
  void showSkip();
  void pinQuestion();
  void follow(QWidget* widget);
  void scrollToFollowed();
  bool eventFilter(QObject* watched, QEvent* event) override;

  LessonPlayer& player_;
  QLabel* pinned_question_ = nullptr;
  QScrollArea* area_ = nullptr;
  QWidget* followed_ = nullptr;  // Stays in view while the layout changes.
  QPushButton *leave_ = nullptr, *back_ = nullptr, *next_ = nullptr, *restart_ = nullptr, *explore_ = nullptr;
  QPushButton *skip_ = nullptr, *show_me_ = nullptr, *hints_ = nullptr, *solution_ = nullptr;
  QPushButton *outputs_toggle_ = nullptr, *edit_, *export_ = nullptr;
  QLabel *title_ = nullptr, *position_ = nullptr, *words_ = nullptr, *question_ = nullptr, *turn_ = nullptr, *reveal_ = nullptr,
         *note_ = nullptr;
  QLabel *take_ = nullptr, *results_ = nullptr;  // at the end: the sentence to take home, and what became of records
  bool opened_outputs_ = false;  // An error has opened the tool output, and not the learner.
  QLabel* pause_ = nullptr;
  QLabel* record_step_ = nullptr;
  QLabel* coming_ = nullptr;  // It marks a text whose commands have not run yet.
  QLabel* wait_label_ = nullptr;
  QProgressBar* wait_bar_ = nullptr;
  QPlainTextEdit* outputs_ = nullptr;
  GoalList* goals_ = nullptr;
  QWidget* choices_box_ = nullptr;
  std::vector<ChoiceButton*> choices_;
  int shown_step_ = -1, shown_lesson_ = 0;
  std::optional<api::LessonText> last_pause_;  // The latest pause of this step. Its text stays until another text replaces it.
  bool had_pause_ = false;
  bool at_end_page_ = false;
  QString words_text_, reveal_text_;  // numbers of the run are filled in as they are now
  bool shown_reveal_ = false, shown_question_ = false, shown_turn_ = false;
  QTimer hint_;  // how it can be done, after a while
};

}  // namespace hw::ui
