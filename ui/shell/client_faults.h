// Runs a fault of `verify` on a connected client, one at a time, and shows its result in the console. GUI thread.
#pragma once

#include <QCoreApplication>
#include <QObject>
#include <QTimer>

#include "core/api/host_parts.h"

namespace hw::ui {

class HostBridge;
class Panels;

class ClientFaults : public QObject {
  Q_DECLARE_TR_FUNCTIONS(ClientFaults)
 public:
  ClientFaults(HostBridge& bridge, Panels& panels, QObject* parent);
  void start(const QString& fault, const std::string& client);

 private:
  void poll();

  HostBridge& bridge_;
  Panels& panels_;
  QTimer timer_;
  api::ClientFaults::Poll running_;
};

}  // namespace hw::ui
