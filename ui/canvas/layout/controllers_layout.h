// The lane of controllers over the brokers, where a cluster has several: which one leads, how far the others are, and what that means; or ZooKeeper,
// where it is, and which broker is the controller. Pure geometry.
#pragma once

#include <optional>
#include <vector>

#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {

struct ControllerBox {
  std::int32_t id = -1;
  QRectF rect, crown;  // crown: empty where it does not lead
  bool alive = true;
  bool voter = true;
  TextBox text, log;   // log: how far its copy of the metadata log goes
};

struct ControllersLayout {
  std::vector<ControllerBox> boxes;
  TextBox title;
  TextBox verdict;  // what of the cluster's life depends on them now

  /// Of kControllerNode the one that leads; null: nobody does.
  const ControllerBox* find(NodeId node, const api::Snapshot& snapshot) const;
};

ControllersLayout layoutControllers(const api::Snapshot& snapshot, const QRectF& lane, const Fonts& fonts);

/// How a broker that is the controller is crowned, and one that only believes so; nothing: neither.
std::optional<Tone> crownOf(const api::Snapshot& snapshot, const api::BrokerView& broker);
/// "the controller, epoch 3"; empty for others.
QString controlsWord(const api::Snapshot& snapshot, const api::BrokerView& broker);
/// "ZooKeeper runs, 3 sessions".
QString zookeeperSentence(const api::ZookeeperView& zookeeper);
/// "Controller 101 leads, epoch 2".
QString controllerSentence(const api::ControllerView& controller);

}  // namespace hw::ui::canvas
