// Opens incidents, from dialogs or from files that are dropped on the window, and saves the replay that is shown. GUI thread.
#pragma once

#include <QCoreApplication>
#include <QObject>
#include <QStringList>

#include "core/api/host.h"

class QMainWindow;

namespace hw::ui {

class Files;
class HostBridge;

class IncidentFiles : public QObject {
  Q_DECLARE_TR_FUNCTIONS(IncidentFiles)
 public:
  IncidentFiles(Files& files, QMainWindow& window, HostBridge& bridge);

  /// A replay gets a window of its own, as an attached cluster does, so the user's cluster stays as it is.
  void open(const QStringList& paths);
  void openExample();
  void askFiles();
  void askFolder();

  void save();
  void exportReport();

 protected:
  bool eventFilter(QObject* object, QEvent* event) override;

 private:
  Files& files_;
  QMainWindow& window_;
  HostBridge& bridge_;
};

}  // namespace hw::ui
