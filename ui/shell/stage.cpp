#include "ui/shell/stage.h"

#include <QDockWidget>
#include <QMainWindow>
#include <QStatusBar>
#include <utility>

#include "ui/bridge/host_bridge.h"
#include "ui/bridge/key_moments.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shell/presenter.h"
#include "ui/shell/top_bar.h"

namespace hw::ui {

Stage::Stage(QMainWindow& window, HostBridge& bridge, ClusterCanvas& canvas, Presenter& presenter, TopBar& top_bar, LessonsPanel& lessons)
    : QObject(&window), window_(window), bridge_(bridge), canvas_(canvas), presenter_(presenter), top_bar_(top_bar), lessons_(lessons) {
  connect(&bridge_, &HostBridge::snapshot, this, [this](const std::shared_ptr<const api::Snapshot>& snapshot) { followActions(*snapshot); });
}

/// Only a wait that follows an action of the presenter is skipped. Otherwise the cluster would jump ahead as soon as the presentation
/// begins, or when it returns from a demo or a lesson.
void Stage::followActions(const api::Snapshot& snapshot) {
  if (!on()) return;
  const bool other_cluster = std::exchange(cluster_, snapshot.cluster) != snapshot.cluster;
  const bool acted = std::exchange(inputs_, snapshot.time.moment.inputs) != snapshot.time.moment.inputs;
  if (lessons_.active() || (!other_cluster && !acted)) return;
  bridge_.ownHost().tell(&api::Forecasts::set_pacing, other_cluster || bridge_.inSandbox() ? api::Pacing::steady : api::Pacing::automatic);
}

void Stage::enter() {
  if (on()) return;
  before_ = Before{window_.saveState(), window_.windowState(), !window_.statusBar()->isHidden()};
  emit presentingChanged(true);
  // A lesson cannot be followed without its text.
  for (auto* dock : window_.findChildren<QDockWidget*>())
    if (dock->widget() != &lessons_) dock->hide();
  top_bar_.setPresenting(true);
  window_.statusBar()->hide();
  canvas_.setPresenting(true);
  cluster_ = 0;
  followActions(*bridge_.current());
  KeyMoments::of(bridge_).hold(*this);
  window_.setWindowState(window_.windowState() | Qt::WindowFullScreen);
  canvas_.setFocus();
}

void Stage::leave() {
  if (!on()) return;
  const Before before = *std::exchange(before_, std::nullopt);
  window_.setWindowState(before.state);
  KeyMoments::of(bridge_).release(*this);
  if (!lessons_.active()) bridge_.ownHost().tell(&api::Forecasts::set_pacing, api::Pacing::automatic);
  canvas_.setPresenting(false);
  top_bar_.setPresenting(false);
  window_.statusBar()->setVisible(before.status);
  // The lessons may have been opened or closed during the presentation.
  QWidget* lessons_dock = lessons_.parentWidget();
  const bool lessons_hidden = lessons_dock->isHidden();
  window_.restoreState(before.layout);
  lessons_dock->setHidden(lessons_hidden);
  emit presentingChanged(false);
}

}  // namespace hw::ui
