// Over the picture of a real cluster: which one it is, how old what is seen is, and whether it can be changed from here. GUI thread.
#pragma once

#include <QWidget>
#include <memory>

#include "core/api/source.h"

class QLabel;
class QPushButton;

namespace hw::ui {

class SearchStatus;

class SourceBar : public QWidget {
  Q_OBJECT
 public:
  explicit SourceBar(QWidget* parent = nullptr);
  /// Hidden where the picture is of a simulation.
  void apply(const api::Snapshot& snapshot);
  QPushButton* lockButton() const { return lock_; }
  QPushButton* copyButton() const { return copy_; }
  /// In sight where brokers cannot be reached by what they call themselves.
  QPushButton* addressesButton() const { return addresses_; }
  /// Visible while a `find` is running.
  QPushButton* cancelSearchButton() const;
  /// Visible in a replay.
  QPushButton* summaryButton() const { return summary_; }
  QPushButton* compareButton() const { return compare_; }
  /// That cluster simulates how an incident would go on, and the bar says so.
  void setSimulatedIncident(std::uint64_t cluster) { simulated_incident_ = cluster; }
  /// What it says, as one line.
  QString said() const;

 private:
  void say(const api::Snapshot& snapshot);
  void sayReplay(const api::Snapshot& snapshot);

  QLabel *name_, *state_;
  QPushButton *lock_, *copy_, *addresses_, *summary_, *compare_;
  SearchStatus* search_;
  std::uint64_t simulated_incident_ = 0;
};

}  // namespace hw::ui
