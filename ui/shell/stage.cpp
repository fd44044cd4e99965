#include "ui/shell/stage.h"

#include <QDockWidget>
#include <QMainWindow>
#include <QStatusBar>

#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shell/presenter.h"

namespace hw::ui {

Stage::Stage(QMainWindow& window, HostBridge& bridge, ClusterCanvas& canvas, Presenter& presenter, QWidget& top_bar, QWidget& lessons)
    : QObject(&window), window_(window), bridge_(bridge), canvas_(canvas), presenter_(presenter), top_bar_(top_bar), lessons_(lessons) {}

void Stage::enter() {
  if (on()) return;
  before_ = Before{window_.saveState(), window_.windowState(), presenter_.largeText(), bridge_.ownSnapshot().stops, !window_.statusBar()->isHidden()};
  emit entered();
  // A lesson cannot be followed without its text.
  for (auto* dock : window_.findChildren<QDockWidget*>())
    if (dock->widget() != &lessons_) dock->hide();
  top_bar_.hide();
  window_.statusBar()->hide();
  presenter_.dropHint();
  canvas_.setPointerRing(true);
  presenter_.setLargeText(true);
  bridge_.ownHost().set_stops(true);
  window_.setWindowState(window_.windowState() | Qt::WindowFullScreen);
  canvas_.setFocus();
}

void Stage::leave() {
  if (!on()) return;
  const Before before = *std::exchange(before_, std::nullopt);
  window_.setWindowState(before.state);
  bridge_.ownHost().set_stops(before.stops);
  presenter_.setLargeText(before.large);
  canvas_.setPointerRing(false);
  top_bar_.show();
  window_.statusBar()->setVisible(before.status);
  window_.restoreState(before.layout);
  emit left();
}

}  // namespace hw::ui
