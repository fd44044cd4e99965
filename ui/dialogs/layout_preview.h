// Shows the cluster that *New cluster* would create, and what it survives. GUI thread.
#pragma once

#include <QTimer>
#include <QWidget>
#include <vector>

#include "core/api/command.h"

class QLabel;

namespace hw::ui {

class LayoutPreview : public QWidget {
  Q_OBJECT

 public:
  explicit LayoutPreview(QWidget* parent);

  /// The first command creates the cluster. The preview follows once the user has paused. An empty list clears it.
  void preview(std::vector<Command> commands);

 private:
  void refresh();

  std::vector<Command> commands_;
  QTimer pause_;
  QLabel* picture_;
  QLabel* survival_;
};

}  // namespace hw::ui
