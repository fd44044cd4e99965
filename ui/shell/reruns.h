// Runs Compare settings: asks for the grid, shows it in the place of the canvas, plays a cell and applies a row. GUI thread.
#pragma once

#include <QObject>
#include <QStackedWidget>
#include <optional>

#include "core/api/command.h"
#include "ui/caption/narration.h"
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
  /// A demo closes the comparison when it starts, and the acks demo opens it at its end.
  void follow(Demos& demos);
  /// A lesson or a demo plays its own branch, so `is_scripted` removes the button.
  void apply(const api::Snapshot& snapshot, bool is_scripted);
  /// Opens the comparison, or returns to it from a cell that plays. It does nothing if the run cannot be repeated.
  void open();
  bool isOffered() const { return is_offered_; }
  /// The scenario stands for the user's run while that cluster is shown, because the window may have played only its start.
  void setIncident(std::uint64_t cluster, std::string scenario);
  /// Closes the comparison, and returns to the user's run.
  void requestClose();

  QStackedWidget& pages() const { return *pages_; }
  ComparisonView& view() const { return *view_; }
  /// It is above the canvas while a cell plays.
  QWidget& bar() const { return *bar_; }
  QPushButton* barButton() const { return bar_button_; }
  bool showsView() const { return is_open_ && !rerun_; }
  /// The sentence for the caption strip while the view is shown.
  std::optional<CaptionText> caption() const;

 signals:
  /// showsView() or caption() may have changed.
  void changed();
  void messageRequested(const QString& text);
  void recordsRequested(hw::TopicPartition partition);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void compare();
  void cancel();
  void watch(GridTable::Place place);
  void applyRow(std::size_t row);
  void restartWith(const api::GridRow& row, const QString& name);
  void copy();
  void save();
  void returnToOwnRun();
  void followBranch(const api::Snapshot& snapshot);
  void close();
  void show();
  QString nameOf(std::size_t row) const;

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
  /// The settings that the user has added, and those of the last grid that the core accepted.
  std::vector<std::string> vary_;
  std::vector<std::string> accepted_vary_;
  std::uint64_t incident_cluster_ = 0;
  std::string incident_;
  /// The comparison under way, or 0.
  std::uint64_t request_ = 0;
  std::shared_ptr<const api::CompareGrid> grid_;
  /// The run that the newest request describes.
  std::shared_ptr<const api::Snapshot> compared_;
  /// The user's run, as it was when the comparison was made or a cell began to play.
  std::shared_ptr<const api::Snapshot> own_;
  /// The name of the cell that plays or is about to. Otherwise it is empty.
  QString playing_;
  /// The partition of that cell, and the one that the close-up showed before.
  TopicPartition watched_;
  TopicPartition shown_before_;
  /// The first snapshot of that cell. It is null until that arrives.
  std::shared_ptr<const api::Snapshot> rerun_;
  /// The user closed the comparison while a cell was about to play.
  bool is_closing_ = false;
  /// A rerun that was left. Snapshots can still show it for a moment.
  BranchId left_{-1};
};

}  // namespace hw::ui
