// What is opened and saved: scenarios, lessons, sessions, pictures, animations, reports. GUI thread.
#pragma once

#include <QObject>
#include <QString>
#include <QStringList>
#include <functional>

#include "core/api/host.h"
#include "ui/bridge/host_bridge.h"
#include "ui/export/run_export.h"
#include "ui/shared/selection.h"
#include "ui/shared/temporary_folder.h"

class QMainWindow;
class QSettings;

namespace hw::ui {

struct ExportSource;
class IncidentFiles;
class Panels;
class ScenarioRunner;
class SessionKeeper;
class Sharing;
class Work;

class Files : public QObject {
  Q_OBJECT
 public:
  Files(QMainWindow& window, HostBridge& bridge, Panels& panels, Work& work);

  /// Whatever a desktop hands to the program: a scenario, a lesson, a session or a link.
  void open(const QString& what);
  /// macOS sends a double-clicked file or a link to the running application as an event, instead of as an argument.
  bool eventFilter(QObject* watched, QEvent* event) override;
  Sharing& sharing() { return *sharing_; }
  IncidentFiles& incidents() { return *incidents_; }
  /// Runs a scenario file; a lesson opens in its panel.
  void openScenario(const QString& path);
  void openLesson(const QString& path);
  void openSession(const QString& path);
  /// One of SessionKeeper::runs().
  void openRun(const QString& path);
  /// Asks for one of them, because the menu lists only the newest.
  void askOlderRun();
  /// Replaces a run that follows the rules of an earlier release.
  void rerunWithTodaysRules();
  /// Asks whether to open what a program that crashed left behind.
  void offerSession(const QString& path, SessionKeeper& keeper);
  /// The core has failed: what that was, and where the session is.
  void tellFailure(const api::Failure& failure);

  // These ask for the file first.
  void askOpen();
  /// What Kafka's tools print of a real cluster becomes one here.
  void askImport();
  /// A real cluster, in a window of its own.
  void askAttach(QSettings* settings);
  /// The state of the real cluster that is shown, as a simulation in a window of its own.
  void breakCopy();
  void toggleLock();
  /// Starts this program once more, with these arguments; false: it does not start. For tests another one may take its place.
  using Starter = std::function<bool(const QStringList&)>;
  void setStarter(Starter starter) { starter_ = std::move(starter); }
  /// Starts the program once more, and reports a failure.
  void openWindow(const QStringList& arguments);
  void saveAsScenario();
  /// Waits for a command that writes `path`, and reports its result.
  void reportSaving(api::CommandId id, const QString& path);
  void askExport(ExportSource source);
  void setExportHostFactory(HostFactory factory) { make_export_host_ = std::move(factory); }

 signals:
  void messageRequested(const QString& text);
  void selectionRequested(const Selection& selection);
  /// A scenario file is about to replace the cluster.
  void scenarioStarted(const QString& path);

 private:
  void tellLowMemory(const QString& sentence);
  void openCompose(const QString& path);
  /// Once the cluster of that number is shown.
  void select(const api::Imported::Place& place, std::uint64_t cluster);
  /// Shows why a file cannot be run: all of it in the console, and its first line in the status bar.
  void reportUnreadable(const QString& error);
  enum class Loading : std::uint8_t { own_file, copy, rerun };
  /// `folder` holds a temporary file until it has been read.
  void loadSession(const QString& path, Loading how, std::shared_ptr<TemporaryFolder> folder = nullptr);

  HostBridge& bridge_;
  Panels& panels_;
  QMainWindow& window_;
  Work& work_;
  ScenarioRunner* runner_;
  Sharing* sharing_;
  IncidentFiles* incidents_;
  Starter starter_;
  HostFactory make_export_host_;
};

}  // namespace hw::ui
