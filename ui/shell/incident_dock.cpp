#include "ui/shell/incident_dock.h"

#include <QFile>
#include <QMainWindow>
#include <QPushButton>

#include "core/api/replay.h"
#include "core/api/source.h"
#include "ui/bridge/host_bridge.h"
#include "ui/docks/dock.h"
#include "ui/docks/incident_panel.h"
#include "ui/language/language.h"
#include "ui/shared/selected.h"
#include "ui/shared/style.h"
#include "ui/shell/files.h"
#include "ui/shell/incident_files.h"
#include "ui/shell/reruns.h"
#include "ui/shell/source_bar.h"

namespace hw::ui {

IncidentDock::IncidentDock(QMainWindow& window, HostBridge& bridge, Files& files, Reruns& reruns, SourceBar& source,
                           Selected& selected)
    : QObject(&window), window_(window), bridge_(bridge), files_(files), source_(source), selected_(selected) {
  connect(&files, &Files::scenarioStarted, this, [this, &reruns](const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly) || !file.peek(64).startsWith(api::kSimulatedIncidentMark)) return;
    source_.setSimulatedIncident(bridge_.current()->cluster + 1);
    reruns.setIncident(bridge_.current()->cluster + 1, file.readAll().toStdString());
  });
  // A paused replay gets no new snapshot that would bring the other language.
  connect(&Language::instance(), &Language::changed, this, [this] { source_.apply(*bridge_.current()); });
  connect(source.compareButton(), &QPushButton::clicked, &reruns, &Reruns::open);
}

void IncidentDock::apply(const api::Snapshot& snapshot) {
  if (!api::has(snapshot, api::Capability::incident)) return;
  if (panel_ == nullptr) create();
  panel_->apply(snapshot.source->replay);
}

void IncidentDock::create() {
  dock_ = new Dock(
      QStringLiteral("incident"), [] { return tr("Summary"); }, [this](QWidget* dock) { return panel_ = new IncidentPanel(dock); },
      &window_);
  window_.addDockWidget(Qt::LeftDockWidgetArea, dock_);
  dock_->show();
  window_.resizeDocks({dock_}, {scaled(380)}, Qt::Horizontal);

  connect(source_.summaryButton(), &QPushButton::clicked, this, [this] { dock_->setVisible(dock_->isHidden()); });
  connect(panel_, &IncidentPanel::cancelRequested, this, [this] { bridge_.ownHost().tell(&api::IncidentFiles::cancel_reading); });
  connect(panel_, &IncidentPanel::saveRequested, this, [this] { files_.incidents().save(); });
  connect(panel_, &IncidentPanel::reportRequested, this, [this] { files_.incidents().exportReport(); });
  connect(panel_, &IncidentPanel::statementPicked, this, [this](const api::Statement& statement) {
    bridge_.leaveSandbox();
    if (statement.at) bridge_.host().seek(*statement.at);
    if (statement.partition.topic.v >= 0) {
      selected_.choose(Selection::ofPartition(statement.partition));
    } else if (statement.broker.v >= 0) {
      selected_.choose(Selection::ofBroker(statement.broker));
    }
  });
}

}  // namespace hw::ui
