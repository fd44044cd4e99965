// The controllers: a quorum or ZooKeeper above the brokers, and a quiet mark in the foot of the canvas.
#pragma once

#include <QRectF>
#include <QString>
#include <optional>
#include <vector>

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// The strip and the racks.
void addControllers(Scene& scene);
/// From the left end of `line`, whose room they take. They have as many words as fit.
void addControllerChips(Scene& scene, const std::vector<const api::ControllerView*>& controllers, QRectF& line);
/// At the right end of `line`, whose room it takes: the only controller, or the state of a quorum whose members are in racks.
void addControllerMark(Scene& scene, QRectF& line);

/// How a broker that is the controller is marked, and one that only believes so; nothing: neither.
std::optional<Tone> crownOf(const api::Snapshot& snapshot, const api::BrokerView& broker);
/// "controller, epoch 3"; empty for others.
QString controlsWord(const api::Snapshot& snapshot, const api::BrokerView& broker);
/// "ZooKeeper: 3 sessions".
QString zookeeperSentence(const api::ZookeeperView& zookeeper);
/// "Controller 101: leader, epoch 2".
QString controllerSentence(const api::ControllerView& controller);

}  // namespace hw::ui::canvas
