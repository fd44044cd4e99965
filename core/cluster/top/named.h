// What people name in commands, found in a world. Core thread.
#pragma once

#include <string>

#include "core/api/command.h"
#include "core/cluster/world/world.h"

namespace hw {

/// Errors: there is no such topic, or it has no such partition.
Result<Slot> find_partition(const World& world, const cmd::PartitionName& name);
/// A broker by its number, a client by its name: both are counted from 0.
Text node_name(const World& world, NodeId n);

}  // namespace hw
