// The event whose causes are told, and what the one-click actions are about. GUI thread.
#pragma once

#include <QObject>

#include "core/api/command.h"
#include "ui/shared/selected.h"

namespace hw::ui {

class ClusterCanvas;
class HostBridge;
class Panels;

class Focus : public QObject {
  Q_OBJECT
 public:
  Focus(HostBridge& bridge, ClusterCanvas& canvas, Selected& selected, Panels& panels, QObject* parent);

  /// The partition that the one-click actions are about: the selected one, or the first of the first user topic.
  TopicPartition targetPartition() const;
  cmd::PartitionName targetName() const;

  void askWhy(const cmd::Why& question);
  /// The event in the log, what led to it, and what it is about.
  void pickEvent(EventSeq seq);
  /// Leaves the selection alone, because a selected partition filters the timeline.
  void explainEvent(EventSeq seq);

 signals:
  void messageRequested(const QString& text);

 private:
  void replayWithout(EventSeq action, const QString& title);
  void askWhyLost(TopicPartition partition, Offset first);
  /// Shows that moment, and marks its event in the log.
  void showMoment(Time at, EventSeq event);

  HostBridge& bridge_;
  Selected& selected_;
  Panels& panels_;
  BranchId explained_branch_{0};  // The events in the Why panel belong to this branch.
};

}  // namespace hw::ui
