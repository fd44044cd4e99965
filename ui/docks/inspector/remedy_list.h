// What would help now: acts that were tried on a copy of the cluster. A click does one. GUI thread.
#pragma once

#include <QWidget>
#include <vector>

#include "core/api/snapshot.h"

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace hw::ui {

class RemedyList : public QWidget {
  Q_OBJECT
 public:
  explicit RemedyList(QWidget* parent = nullptr);
  void apply(const api::Snapshot& snapshot);
  /// Those that are offered, the best first; for tests.
  std::vector<QPushButton*> buttons() const;

 signals:
  /// A line of the scenario language.
  void lineRequested(const QString& line);

 private:
  void rebuild();
  struct Row {
    QWidget* box;
    QPushButton* act;
    QLabel* tried;
  };
  QVBoxLayout* box_;
  QLabel* none_;
  std::vector<Row> rows_;
  std::vector<api::Remedy> shown_;
};

}  // namespace hw::ui
