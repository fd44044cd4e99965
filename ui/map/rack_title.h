// A rack's name on the map, as a button that opens the rack's menu. GUI thread.
#pragma once

#include <QAbstractButton>
#include <string>

#include "ui/canvas/layout/fonts.h"

namespace hw::ui {

class RackTitle : public QAbstractButton {
  Q_OBJECT
 public:
  /// `fonts` outlives this.
  RackTitle(const canvas::Fonts& fonts, QWidget* parent);
  /// `head` is the row above the rack's tiles.
  void display(const std::string& rack, const QRectF& head);
  const std::string& rack() const { return rack_; }
  /// The width that the title of this rack takes.
  static double widthOf(const std::string& rack, const canvas::Fonts& fonts);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  const canvas::Fonts& fonts_;
  std::string rack_;
};

}  // namespace hw::ui
