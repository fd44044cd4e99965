// Waits for the core in a program that has no event loop of its own. GUI thread.
#pragma once

#include <QApplication>
#include <functional>
#include <memory>
#include <optional>

#include "ui/bridge/host_bridge.h"

namespace hw::ui {

/// Makes Qt draw offscreen, unless QT_QPA_PLATFORM names a platform that starts. Call it before the application exists.
void fallBackToOffscreen();
/// The application of a command that needs no display. An empty language is the desktop's.
std::unique_ptr<QApplication> startWithoutWindow(int& argc, char** argv, bool dark, const std::string& language);

/// Returns false if it does not hold within two minutes.
bool waitForCore(HostBridge& bridge, const std::function<bool()>& holds);
/// Pauses a simulation, and waits for a snapshot that is made after this call.
bool waitForNewSnapshot(HostBridge& bridge);
/// Waits for a command that was just handed to the host. Nothing if the core does not respond in time.
std::optional<api::CommandResult> resultOf(HostBridge& bridge, api::CommandId id);
/// Nothing if the core does not respond in time.
std::optional<api::CommandResult> openSessionAndWait(HostBridge& bridge, const QString& path, bool rerun,
                                                     const std::function<bool()>& is_cancelled = {});
/// Shows that time of the recorded history, or the nearest one.
bool seekAndWait(HostBridge& bridge, Time at);
/// The same, after a call of Host::seek.
bool waitForMoment(HostBridge& bridge, Time at);
/// Opens the session at `at`, or where the window would. Returns why it cannot be shown, or an empty string.
std::string showSession(HostBridge& bridge, const QString& path, std::optional<Time> at,
                        const std::function<bool()>& is_cancelled = {});

}  // namespace hw::ui
