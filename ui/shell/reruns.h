// Runs the comparison that the producer's card shows, and plays its rows. GUI thread.
#pragma once

#include <QObject>
#include <optional>

#include "core/api/command.h"
#include "ui/canvas/layout/rerun_table.h"

namespace hw::ui {

class ClusterCanvas;
class HostBridge;

class Reruns : public QObject {
  Q_OBJECT
 public:
  Reruns(HostBridge& bridge, ClusterCanvas& canvas, QObject* parent);
  /// A lesson or a demo plays its own branch, so `is_scripted` removes the button.
  void apply(const api::Snapshot& snapshot, bool is_scripted);

 signals:
  void messageRequested(const QString& text);

 private:
  void click(int value);
  void compare();
  /// The rows stay until the new ones are complete.
  void recalculate();
  void cancel();
  void takeRows(const api::CompareTable& compared, const api::Snapshot& snapshot);
  void play(int row);
  void returnToOwnRun();
  void followBranch(const api::Snapshot& snapshot);
  void startFailure();
  void delayFollowers();
  void continueFailure(const api::Snapshot& snapshot);
  void close();
  void show();

  HostBridge& bridge_;
  ClusterCanvas& canvas_;
  canvas::RerunTable table_;
  bool is_offered_ = false;
  explain::RerunSettings settings_;
  /// The comparison under way, or 0.
  std::uint64_t request_ = 0;
  std::size_t runs_done_ = 0;
  /// When the table was opened, or last found a new action, stall or loss.
  Time changed_at_;
  /// The run that the table describes.
  std::shared_ptr<const api::Snapshot> compared_;
  /// The user's run, as it was when the table was made or a row began to play.
  std::shared_ptr<const api::Snapshot> own_;
  /// The first snapshot of the row that plays. It is null until that arrives.
  std::shared_ptr<const api::Snapshot> rerun_;
  /// A rerun that was left. Snapshots can still show it for a moment.
  BranchId left_{-1};

  struct Failure {
    /// The kill and the end of the lag. It is empty once they were submitted.
    std::vector<Command> kill;
    Time next_step;
    Duration until_election;
    bool awaits_brokers = false;
  };
  std::optional<Failure> failure_;
  bool failure_awaits_live_ = false;
};

}  // namespace hw::ui
