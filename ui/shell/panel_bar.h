// The buttons in the status bar that open and close the panels. GUI thread.
#pragma once

#include <QWidget>

class QToolButton;

namespace hw::ui {

class Panels;

class PanelBar : public QWidget {
  Q_OBJECT

 public:
  PanelBar(Panels& panels, QWidget* parent);

  /// Opens the menu of all panels.
  QToolButton* moreButton() const { return more_; }

 private:
  QToolButton* addButton();

  QToolButton* more_;
};

}  // namespace hw::ui
