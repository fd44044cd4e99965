// One button for each value of a topic's min.insync.replicas, in the bar of presentation mode. GUI thread.
#pragma once

#include <QWidget>
#include <array>
#include <string>

#include "core/api/command.h"
#include "core/api/snapshot.h"

class QLabel;
class QPushButton;

namespace hw::ui {

class MinIsrControl : public QWidget {
  Q_OBJECT
 public:
  explicit MinIsrControl(QWidget* parent = nullptr);
  /// Shows the setting of the topic to which `partition` belongs.
  void apply(const api::Snapshot& snapshot, TopicPartition partition);
  /// Whether the label is the setting's full name, or "min ISR".
  void setRoomy(bool roomy);
  QPushButton* button(int min_isr) const { return buttons_.at(static_cast<std::size_t>(min_isr - 1)); }

 signals:
  void commandRequested(const hw::Command& command);

 private:
  static constexpr int kMostButtons = 5;
  void choose(int min_isr);
  void showChosen() const;

  QLabel* label_;
  std::array<QPushButton*, kMostButtons> buttons_{};
  std::string topic_;
  int min_isr_ = 0;
};

}  // namespace hw::ui
