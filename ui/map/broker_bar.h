// The Stop, Kill and lag controls of one broker, floating at its tile. They are the matrix's controls as widgets, so Tab and screen
// readers reach them. GUI thread.
#pragma once

#include <QTimer>
#include <QWidget>
#include <memory>

#include "core/api/command.h"
#include "core/api/snapshot.h"
#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/fonts.h"

class QAbstractButton;
class QSlider;

namespace hw::ui {

class BrokerBar : public QWidget {
  Q_OBJECT
 public:
  /// Its controls follow `parent` in the tab order.
  explicit BrokerBar(QWidget* parent);
  /// `tile` is in the parent's coordinates. The bar hides if the broker does not exist or its tile is out of view.
  void display(std::shared_ptr<const api::Snapshot> snapshot, BrokerId broker, const QRectF& tile);
  BrokerId broker() const { return broker_; }
  /// Stop, Start or Resume.
  QAbstractButton* powerButton() const;
  QAbstractButton* killButton() const;
  /// Its value is in milliseconds.
  QSlider* lagSlider() const;

 signals:
  void commandRequested(const hw::Command& command);
  /// A click beside the controls.
  void selectRequested(hw::ui::Selection broker);

 protected:
  bool event(QEvent* event) override;
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;

 private:
  class Button;
  class Slider;
  void place(const api::BrokerView& broker, const QRectF& tile);
  void describe(QWidget* widget, const canvas::Control& control);
  void showLag();
  void sendLag();

  std::shared_ptr<const api::Snapshot> snapshot_;
  BrokerId broker_{-1};
  canvas::Fonts fonts_;
  Button* power_;
  Button* kill_;
  Slider* lag_;
  canvas::Control lag_control_;
  /// While it runs, the slider keeps the value that the user chose, because snapshots may not have it yet.
  QTimer lag_held_;
  canvas::TextBox caption_;
  QRectF lag_row_;
};

}  // namespace hw::ui
