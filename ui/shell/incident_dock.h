// Puts the summary of a replay beside the canvas, and labels a simulation that continues an incident. GUI thread.
#pragma once

#include <QCoreApplication>
#include <QObject>

#include "core/api/snapshot.h"

class QMainWindow;

namespace hw::ui {

class Dock;
class Files;
class HostBridge;
class IncidentPanel;
class Reruns;
class Selected;
class SourceBar;

class IncidentDock : public QObject {
  Q_DECLARE_TR_FUNCTIONS(IncidentDock)
 public:
  IncidentDock(QMainWindow& window, HostBridge& bridge, Files& files, Reruns& reruns, SourceBar& source, Selected& selected);
  /// The dock is created with the first snapshot of a replay, so other windows never have it.
  void apply(const api::Snapshot& snapshot);

 private:
  void create();

  QMainWindow& window_;
  HostBridge& bridge_;
  Files& files_;
  SourceBar& source_;
  Selected& selected_;
  IncidentPanel* panel_ = nullptr;
  Dock* dock_ = nullptr;
};

}  // namespace hw::ui
