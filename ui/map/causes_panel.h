// Beside the map: why partitions are not well, the worst cause first, each with the act that ends it; and what one death more would cost. GUI thread.
#pragma once

#include <QWidget>
#include <memory>
#include <vector>

#include "core/api/command.h"
#include "core/api/snapshot.h"
#include "core/explain/recovery.h"
#include "ui/shared/selection.h"

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace hw::ui {

class CausesPanel : public QWidget {
  Q_OBJECT
 public:
  explicit CausesPanel(QWidget* parent = nullptr);
  void apply(const api::Snapshot& snapshot, bool internal_topics = false);

 signals:
  /// The commands of one user action.
  void commandsRequested(const std::vector<hw::Command>& commands);
  void selectRequested(hw::ui::Selection selection);

 private:
  struct Card {
    QWidget* frame = nullptr;
    QPushButton* title = nullptr;  // goes to one of them
    QLabel* words = nullptr;
    QPushButton* act = nullptr;
    Selection first;
    std::vector<Command> does;
  };
  Card makeCard();
  Card& card(std::size_t index);
  void fill(Card& card, const api::Snapshot& snapshot, const explain::Recovery& cause);
  bool fillNext(Card& card, const api::Snapshot& snapshot);

  QVBoxLayout* box_;
  std::vector<Card> cards_;
};

}  // namespace hw::ui
