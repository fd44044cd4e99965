// The strip above the brokers: the controller, a quorum or ZooKeeper, the racks, and each broker's heartbeat. Pure geometry.
#pragma once

#include <QLineF>
#include <optional>
#include <vector>

#include "core/explain/heartbeats.h"
#include "ui/canvas/layout/rack_band.h"

namespace hw::ui::canvas {

struct ControllerBox {
  std::int32_t id = -1;
  QRectF rect, crown;  // crown: empty where it does not lead
  bool alive = true;
  bool voter = true;
  TextBox text, log;   // log: how far its copy of the metadata log goes
};

struct HeartbeatMark {
  BrokerId broker;
  explain::Heartbeat::State state = explain::Heartbeat::State::unknown;
  QRectF rect, glyph;
  QLineF stem;        // From the strip to the broker's header.
  double silence = 0; // The part of the session timeout that has passed, from 0 to 1.
  bool beats = false; // A heartbeat has just arrived.
};

struct ControllersLayout {
  RackBand racks;
  std::vector<ControllerBox> boxes;
  std::vector<HeartbeatMark> heartbeats;
  std::vector<TextBox> texts;

  /// Of kControllerNode the one that leads; null: nobody does.
  const ControllerBox* find(NodeId node, const api::Snapshot& snapshot) const;
};

ControllersLayout layoutControllers(const api::Snapshot& snapshot, const Layout& layout, const Fonts& fonts);

/// How a broker that is the controller is crowned, and one that only believes so; nothing: neither.
std::optional<Tone> crownOf(const api::Snapshot& snapshot, const api::BrokerView& broker);
/// "the controller, epoch 3"; empty for others.
QString controlsWord(const api::Snapshot& snapshot, const api::BrokerView& broker);
/// "ZooKeeper runs, 3 sessions".
QString zookeeperSentence(const api::ZookeeperView& zookeeper);
/// "Controller 101 leads, epoch 2".
QString controllerSentence(const api::ControllerView& controller);

}  // namespace hw::ui::canvas
