#include "ui/shell/client_faults.h"

#include "ui/bridge/host_bridge.h"
#include "ui/docks/console_panel.h"
#include "ui/shared/text.h"
#include "ui/shell/panels.h"

namespace hw::ui {

ClientFaults::ClientFaults(HostBridge& bridge, Panels& panels, QObject* parent)
    : QObject(parent), bridge_(bridge), panels_(panels) {
  constexpr int kFaultPollMs = 10;
  timer_.setInterval(kFaultPollMs);
  connect(&timer_, &QTimer::timeout, this, &ClientFaults::poll);
}

void ClientFaults::start(const QString& fault, const std::string& client) {
  panels_.raise(panels_.console());
  if (running_) return panels_.console().note(tr("Another fault is still running. Wait for its result."), Tone::notice);
  if (auto* faults = bridge_.ownHost().part<api::ClientFaults>()) running_ = faults->start(fault.toStdString(), client);
  if (!running_) return;
  panels_.console().note(tr("Running %1 on %2. The fault starts with the client's next request.").arg(fault, text::qs(client)));
  timer_.start();
}

void ClientFaults::poll() {
  const std::optional<std::string> result = running_();
  if (!result) return;
  timer_.stop();
  running_ = {};
  panels_.raise(panels_.console());
  panels_.console().note(QString::fromStdString(*result).trimmed(), result->starts_with("FAIL") ? Tone::loss : Tone::text);
}

}  // namespace hw::ui
