// One accident, three producers: acks=0, 1 and all write to the same partition, the same happens to all, and a table remains that says what became
// of their records. Runs in the cluster that is shown. GUI thread.
#pragma once

#include <QObject>
#include <array>

#include "ui/bridge/scenario_runner.h"

namespace hw::ui {

class ClusterCanvas;
class OutcomeTable;

class Demonstration : public QObject {
  Q_OBJECT
 public:
  enum class Accident { slow_followers, leader_dies, below_min_isr };

  Demonstration(HostBridge& bridge, ClusterCanvas& canvas, OutcomeTable& table, QObject* parent);
  /// Begins; one that still runs is given up.
  void run(Accident accident, TopicPartition partition);
  bool running() const { return runner_.running(); }
  static QString title(Accident accident);

  /// The lines that are carried out, for producers of these names. Empty: nobody leads the partition, or it has no follower that runs.
  static QString script(const api::Snapshot& snapshot, Accident accident, TopicPartition partition, const std::array<QString, 3>& producers);

 signals:
  void messageRequested(const QString& text);
  void ran(const QString& line, quint64 id);

 private:
  HostBridge& bridge_;
  ClusterCanvas& canvas_;
  OutcomeTable& table_;
  ScenarioRunner runner_;
};

}  // namespace hw::ui
