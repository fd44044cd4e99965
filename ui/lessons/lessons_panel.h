// The panel of lessons: a list by chapter, and the lesson that was chosen. GUI thread.
#pragma once

#include <QWidget>
#include <memory>
#include <optional>

#include "ui/lessons/lesson_library.h"
#include "ui/lessons/lesson_player.h"
#include "ui/lessons/lesson_progress.h"
#include "ui/shared/selection.h"
#include "ui/shared/temporary_folder.h"

class QLabel;
class QListWidget;
class QListWidgetItem;
class QPushButton;
class QStackedWidget;

namespace hw::ui {

class LessonEditor;
class LessonPage;

class LessonsPanel : public QWidget {
  Q_OBJECT
 public:
  /// `settings` keep which lessons were gone through; may be null.
  explicit LessonsPanel(HostBridge& bridge, QWidget* parent = nullptr, QSettings* settings = nullptr);
  /// Opens a file of a person. False, with the sentence in `error`.
  bool openFile(const QString& path, QString* error);
  /// By its place in the library.
  void start(int number);
  /// False if the user keeps editing another lesson, or keeps a cluster that could not be restored afterwards.
  bool open(api::LessonFile lesson);
  /// A, B, C... answer a question that is open. False: none is, or it has no such choice.
  bool takeLetter(int key);
  /// A lesson is shown, also while its reader explores.
  bool active() const { return player_->lesson() != nullptr; }
  /// The lesson's text is all there is to read. Not so in an exercise, in the editor, and while the learner explores.
  bool narrates() const;
  /// What was there before a lesson is not back yet.
  bool away() const { return away_; }
  /// The lesson that is played, or the one that is edited.
  std::optional<api::LessonFile> shownLesson() const;
  LessonPlayer& player() { return *player_; }
  LessonEditor& editor() { return *editor_; }
  LessonPage& page() { return *page_; }
  QListWidget* list() const { return list_; }
  QLabel* farewell() const { return farewell_; }
  QPushButton* forgetButton() const { return forget_; }
  QWidget* focusTarget();
  /// The size of the text is another.
  void restyle();

 public slots:
  void forward();
  void back();
  /// Opens the editor with a new lesson that repeats the run that is shown.
  void makeLesson();
  /// Ends the lesson, shows the list, and brings back the cluster of before the lesson.
  void leave();

 signals:
  /// Something is to be picked in the picture.
  void showRequested(hw::ui::Selection selection);
  /// These are to look picked, the one above among them.
  void markRequested(const std::vector<hw::ui::Selection>& things);
  /// That partition is to be shown record by record; {-1,-1}: none any more.
  void recordsRequested(hw::TopicPartition partition);
  void ran(const QString& line, quint64 id);
  /// A sentence for the person.
  /// Whether the step is about the lanes of the timeline.
  void lanesRequested(bool large);
  void complained(const QString& sentence);
  /// The user's cluster is still shown, and is about to be put aside.
  void aboutToOpen();
  void opened();
  /// The list, a lesson or the editor has come to the front.
  void pageChanged();
  void left();
  /// The run of before the lesson goes on, as that cluster.
  void broughtBack(quint64 cluster);
  /// away() has become false, whether or not the run could be restored.
  void returned();
  void openFileRequested();
  void exportRequested();

 protected:
  void showEvent(QShowEvent* event) override;

 private:
  bool edit(const QString& source, const QString& path);
  void addHeading(const QString& title);
  void keepBefore();
  bool putAside();
  void bringBack();
  void restoreTime(quint64 cluster);
  void bidFarewell(const QString& reason);
  void sayFarewell();
  void fill();
  void say(QListWidgetItem* item, int number);
  void sayAll();
  void seeEnd();
  void chosen(QListWidgetItem* item);
  void pick();
  void showRecords(TopicPartition partition);
  void retranslate();

  HostBridge& bridge_;
  LessonLibrary library_;
  LessonProgress progress_;
  LessonPlayer* player_;
  LessonPage* page_;
  LessonEditor* editor_;
  QStackedWidget* stack_;
  QListWidget* list_;
  QLabel *intro_, *farewell_, *faults_;
  QPushButton *file_, *forget_, *make_;
  TemporaryFolder kept_;          // the run of before the lesson, as a session file
  QString not_kept_;              // why it could not be written
  QString reason_;                // why it is not back; empty: it is
  /// What a session file does not keep of the user's cluster.
  struct Before {
    bool paused = false;
    double speed = 1;
    std::optional<api::Moment> past;  // Set if the history was shown.
    BranchId beside{-1};
  };
  Before before_;
  bool away_ = false;
  int number_ = -1;     // the lesson shown, of the library; -1: a person's file
  int to_show_ = -1;    // the step whose subjects are not all picked yet
  bool records_shown_ = false;  // of one partition, by a step
  std::size_t shown_ = 0;  // so many of them are,
  quint64 shown_cluster_ = 0;  // in this cluster
};

}  // namespace hw::ui
