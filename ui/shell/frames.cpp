#include "ui/shell/frames.h"

#include <QEvent>
#include <QSettings>
#include <QWidget>
#include <algorithm>

#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shell/desktop.h"

namespace hw::ui {

namespace {
// What runs in the window (a lesson, a scenario) goes on by answers of the core: they are still taken.
constexpr int kUnseenMs = 250;
// The canvas moves packets between snapshots by itself, so more snapshots than this would cost time and show nothing more.
constexpr int kSnapshotMs = 33;
const QString kKey = QStringLiteral("window/frames");
const QString kMotionKey = QStringLiteral("window/motion");
}  // namespace

Frames::Frames(QWidget& window, HostBridge& bridge, QSettings* settings) : QObject(&window), window_(window), bridge_(bridge), settings_(settings) {
  bridge_.setBeats(true);
  if (settings_) {
    const int kept = settings_->value(kKey, per_second_).toInt();
    if (std::find(std::begin(kChoices), std::end(kChoices), kept) != std::end(kChoices)) per_second_ = kept;
    choose(static_cast<Motion>(std::clamp(settings_->value(kMotionKey).toInt(), 0, 2)));
  }
  window_.installEventFilter(this);
  follow();
}

void Frames::choose(int per_second) {
  per_second_ = per_second;
  if (settings_) settings_->setValue(kKey, per_second);
  follow();
}

void Frames::choose(Motion motion) {
  if (settings_ && (motion != Motion::as_desktop || settings_->contains(kMotionKey))) settings_->setValue(kMotionKey, static_cast<int>(motion));
  motion_ = motion;
  const bool reduced = motion == Motion::as_desktop ? desktopReducesMotion() : motion == Motion::reduced;
  for (auto* canvas : window_.findChildren<ClusterCanvas*>()) canvas->setReducedMotion(reduced);
  bridge_.setBeats(!reduced);
}

bool Frames::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Show || event->type() == QEvent::Hide || event->type() == QEvent::WindowStateChange) follow();
  return QObject::eventFilter(watched, event);
}

void Frames::follow() {
  const int ms = 1000 / per_second_;
  bridge_.setFrameMs(window_.isVisible() && !window_.isMinimized() ? std::max(ms, kSnapshotMs) : kUnseenMs);
  for (auto* canvas : window_.findChildren<ClusterCanvas*>()) canvas->setFrameMs(ms);
}

}  // namespace hw::ui
