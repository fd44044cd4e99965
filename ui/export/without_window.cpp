#include "ui/export/without_window.h"
#include "core/api/saved_run.h"

#include <QByteArray>
#include <QDeadlineTimer>
#include <QTimer>
#include <algorithm>
#include <chrono>

#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/theme/theme.h"

namespace hw::ui {

void fallBackToOffscreen() {
#ifndef Q_OS_WIN  // Windows always has a display, and its offscreen platform has no fonts.
  // Qt tries the platforms of the list in order, and aborts if none starts.
  QByteArray platforms = qgetenv("QT_QPA_PLATFORM");
  platforms.append(platforms.isEmpty() ? "offscreen" : ";offscreen");
  qputenv("QT_QPA_PLATFORM", platforms);
#endif
}

std::unique_ptr<QApplication> startWithoutWindow(int& argc, char** argv, bool dark, const std::string& language) {
  fallBackToOffscreen();
  auto app = std::make_unique<QApplication>(argc, argv);
  Theme::instance().setMode(dark ? ThemeMode::dark : ThemeMode::light);
  Language::instance().choose(QString::fromStdString(language));
  applyStyle(*app, {});
  return app;
}

bool waitForCore(HostBridge& bridge, const std::function<bool()>& holds) {
  // The core wakes the loop when it has news. This timer wakes it for conditions that do not depend on the core.
  QTimer tick;
  tick.start(20);
  for (const QDeadlineTimer deadline(std::chrono::minutes(2)); !holds(); bridge.poll()) {
    if (deadline.hasExpired()) return false;
    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  }
  return true;
}

bool waitForNewSnapshot(HostBridge& bridge) {
  // An older snapshot may still be on its way. Pausing makes another.
  for (int snapshots = 0; snapshots < 2; ++snapshots) {
    const std::shared_ptr<const api::Snapshot> before = bridge.current();
    bridge.setPaused(true);
    if (!waitForCore(bridge, [&] { return bridge.current() != before; })) return false;
  }
  return true;
}

std::optional<api::CommandResult> resultOf(HostBridge& bridge, api::CommandId id) {
  std::optional<api::CommandResult> result;
  QObject context;
  bridge.await(id, &context, [&result](const api::CommandResult& given) { result = given; });
  waitForCore(bridge, [&result] { return result.has_value(); });
  return result;
}

std::optional<api::CommandResult> openSessionAndWait(HostBridge& bridge, const QString& path, bool rerun,
                                                     const std::function<bool()>& is_cancelled) {
  std::optional<api::CommandResult> opened;
  QObject context;
  const api::CommandId id =
      bridge.openSession(path, rerun, &context, [&opened](const api::CommandResult& result) { opened = result; });
  // The response can come before the first snapshot of the session's cluster.
  const auto is_shown = [&] {
    if (is_cancelled && is_cancelled()) bridge.host().tell(&api::Sessions::cancel_session, id);
    const api::Snapshot& shown = *bridge.current();
    return opened && (!opened->ok || (shown.cluster == opened->moment.cluster && !shown.time.seeking));
  };
  return waitForCore(bridge, is_shown) ? opened : std::nullopt;
}

bool seekAndWait(HostBridge& bridge, Time at) {
  bridge.host().seek(at);
  return waitForMoment(bridge, at);
}

bool waitForMoment(HostBridge& bridge, Time at) {
  return waitForCore(bridge, [&] {
    const api::Snapshot& shown = *bridge.current();
    return shown.now == std::clamp(at, shown.time.begin, std::max(shown.time.begin, shown.time.end)) && !shown.time.seeking;
  });
}

std::string showSession(HostBridge& bridge, const QString& path, std::optional<Time> at,
                        const std::function<bool()>& is_cancelled) {
  const std::optional<api::CommandResult> opened = openSessionAndWait(bridge, path, false, is_cancelled);
  if (!opened) return "the session could not be opened in time";
  // A picture has no place for the warning that it shows another run than the saved one.
  if (const auto& warning = opened->session_warning)
    return warning->text.english() + (warning->saved ? "\nUse `highwater report` for the run as it was saved." : "");
  if (!opened->ok) return opened->error.english();
  return !at || seekAndWait(bridge, *at) ? "" : "the moment could not be shown in time";
}

}  // namespace hw::ui
