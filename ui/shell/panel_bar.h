// The buttons in the status bar that open and close the panels and the details. GUI thread.
#pragma once

#include <QWidget>
#include <vector>

class QToolButton;

namespace hw::ui {

class Panels;

class PanelBar : public QWidget {
  Q_OBJECT

 public:
  PanelBar(Panels& panels, QWidget* parent);

  /// Opens the menu of all panels.
  QToolButton* moreButton() const { return more_; }
  QToolButton* detailsButton() const { return details_; }
  /// The details add the buttons of Events and the inspector.
  void setShowsDetails(bool on);

 private:
  QToolButton* addButton();

  QToolButton* more_;
  QToolButton* details_;
  std::vector<QToolButton*> with_details_;
};

}  // namespace hw::ui
