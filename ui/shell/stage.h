// The window on a stage: the picture alone in large type, the caption strip, a ring around the pointer, and time that stands
// still at what matters. Leaving it puts everything back. GUI thread.
#pragma once

#include <QObject>
#include <memory>
#include <optional>

#include "core/api/snapshot.h"

class QMainWindow;
class QWidget;

namespace hw::ui {

class ClusterCanvas;
class HostBridge;
class Presenter;

class Stage : public QObject {
  Q_OBJECT
 public:
  Stage(QMainWindow& window, HostBridge& bridge, ClusterCanvas& canvas, Presenter& presenter, QWidget& top_bar, QWidget& lessons);
  bool on() const { return before_.has_value(); }
  void toggle() { on() ? leave() : enter(); }
  void enter();
  void leave();

 signals:
  /// The panels are about to be hidden.
  void entered();
  /// All is as before.
  void left();

 private:
  struct Before {
    QByteArray layout;
    Qt::WindowStates state;
    bool large = false, stops = false, status = true;
  };
  QMainWindow& window_;
  HostBridge& bridge_;
  ClusterCanvas& canvas_;
  Presenter& presenter_;
  QWidget& top_bar_;
  QWidget& lessons_;
  std::optional<Before> before_;
};

}  // namespace hw::ui
