// Runs Compare settings: asks for the reruns, shows them in the place of the canvas, and plays a row. GUI thread.
#pragma once

#include <QObject>
#include <QStackedWidget>
#include <optional>

#include "core/api/command.h"
#include "ui/comparison/comparison_view.h"

class QLabel;
class QPushButton;

namespace hw::ui {

class ClusterCanvas;
class Demos;
class HostBridge;

class Reruns : public QObject {
  Q_OBJECT
 public:
  /// The comparison takes the place of `usual`. The window places pages() and bar().
  Reruns(HostBridge& bridge, ClusterCanvas& canvas, QWidget& usual, QWidget* window);
  /// A demo closes the comparison when it starts.
  void follow(Demos& demos);
  /// A lesson or a demo plays its own branch, so `is_scripted` removes the button.
  void apply(const api::Snapshot& snapshot, bool is_scripted);
  /// Opens the comparison, or returns to it from a row that plays. It does nothing if the run cannot be repeated.
  void open();
  /// Closes the comparison, and returns to the user's run.
  void requestClose();

  QStackedWidget& pages() const { return *pages_; }
  ComparisonView& view() const { return *view_; }
  /// It is above the canvas while a row or the suggested failure plays.
  QWidget& bar() const { return *bar_; }
  QPushButton* barButton() const { return bar_button_; }
  bool showsView() const { return is_open_ && !rerun_ && !failure_; }
  /// The sentence for the caption strip while the view is shown.
  std::optional<CaptionText> caption() const;

 signals:
  /// showsView() or caption() may have changed.
  void changed();
  void messageRequested(const QString& text);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void compare();
  /// The rows stay until the new ones are complete.
  void recalculate();
  void cancel();
  void takeRows(const std::shared_ptr<const api::CompareTable>& compared);
  void choose(const explain::RerunRow& row);
  void returnToOwnRun();
  void followBranch(const api::Snapshot& snapshot);
  void startFailure();
  void delayFollowers();
  void continueFailure(const api::Snapshot& snapshot);
  void abandonFailure();
  void close();
  void show();
  QString barText() const;

  HostBridge& bridge_;
  ClusterCanvas& canvas_;
  QStackedWidget* pages_;
  ComparisonView* view_;
  QWidget* bar_;
  QLabel* bar_text_;
  QPushButton* bar_button_;
  bool is_offered_ = false;
  bool is_open_ = false;
  /// The canvas has returned, and has not been clicked since.
  bool has_just_uncovered_ = false;
  /// The settings of the run that is being compared.
  explain::RerunSettings settings_;
  /// The comparison under way, or 0.
  std::uint64_t request_ = 0;
  /// The newest complete result, or null.
  std::shared_ptr<const api::CompareTable> table_;
  ShownComparison shown_;
  std::optional<explain::Trade> trade_;
  /// When the comparison was opened, or last found a new action, stall or loss.
  Time changed_at_;
  /// The run that the newest request describes.
  std::shared_ptr<const api::Snapshot> compared_;
  /// The user's run, as it was when the comparison was made or a row began to play.
  std::shared_ptr<const api::Snapshot> own_;
  /// The acks value of the row that plays or is about to. Otherwise it is empty.
  QString playing_;
  /// The first snapshot of that row. It is null until that arrives.
  std::shared_ptr<const api::Snapshot> rerun_;
  /// The user closed the comparison while a row was about to play.
  bool is_closing_ = false;
  /// A rerun that was left. Snapshots can still show it for a moment.
  BranchId left_{-1};

  struct Failure {
    /// It ends the lag after the kill, and is empty once that was submitted.
    std::vector<Command> end_lag;
    Time next_step;
    Duration until_election;
    bool awaits_brokers = false;
    BrokerId leader = kNoBroker;
  };
  std::optional<Failure> failure_;
  bool failure_awaits_live_ = false;
};

}  // namespace hw::ui
