// The failure of each column of the grid, and the rules that choose its targets.
#pragma once

#include <string>
#include <vector>

#include "core/api/compare_grid.h"
#include "core/cluster/world/world.h"

namespace hw::scenario {

struct GridFailure {
  std::vector<api::Script::Line> lines;
  /// By then, the failure has had its effects. The run goes on while records wait.
  Time end;
  TopicPartition partition;
  /// The failure is worst if it begins just after a heartbeat of this broker. It is kNoBroker if the moment does not matter.
  BrokerId times_out = kNoBroker;
  /// Why the cluster cannot have this failure. It is empty if it can.
  Text impossible;
};

/// The failure begins now. `topic` exists, and `column` is not the user's own run.
GridFailure failure_of(api::GridColumn column, const World& world, const std::string& topic);
/// The time after a fault within which the controller has reacted to it.
Duration reaction_time(const World& world);

}  // namespace hw::scenario
