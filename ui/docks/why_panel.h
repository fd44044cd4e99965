// "Why": what led to an event, to the loss of records, to an error of a client. GUI thread.
#pragma once

#include <QWidget>
#include <vector>

#include "core/api/host.h"

class QLabel;
class QPushButton;
class QScrollArea;

namespace hw::ui {

class HostBridge;

/// A chain in sentences, oldest first, each step a place in time to click; behind it the rule that decided and what would have made
/// it come out otherwise.
class WhyPanel : public QWidget {
  Q_OBJECT
 public:
  explicit WhyPanel(QWidget* parent = nullptr);
  /// A chain of events that the window has itself, newest first.
  void showChain(const std::vector<Event>& chain);
  void showSteps(std::vector<api::WhyStep> steps);
  /// Asks the core; what it says takes the place of what is shown. `refused`: its sentence where there is nothing to say.
  void ask(HostBridge& bridge, const cmd::Why& question);
  /// Whether each action gets the button *Without this action*. It applies to the next answer.
  void offerBranches(bool offers) { offers_branches_ = offers; }
  /// Shows *Back to the original run* while the window shows another branch than the one that is explained.
  void offerReturn(bool offers);
  /// "rule" or "fix", for example. It is empty for an event.
  static QString roleOf(const api::WhyStep& step);
  static EventTone toneOf(const api::WhyStep& step);
  /// How many steps it shows.
  int shown() const { return static_cast<int>(steps_.size()); }

 signals:
  /// A step was clicked: its moment, and its event (0: none).
  void stepPicked(hw::Time at, hw::EventSeq event);
  void omissionRequested(hw::EventSeq action, const QString& title);
  /// An answer about this partition has arrived.
  void explained(hw::TopicPartition partition);
  void returnRequested();
  void refused(QString sentence);

 private:
  void build();
  QWidget* rowOf(const api::WhyStep& step, QWidget* body);
  QScrollArea* scroll_;
  QPushButton* return_;
  std::vector<api::WhyStep> steps_;
  quint64 asked_ = 0;
  bool offers_branches_ = false;
};

}  // namespace hw::ui
