// Commands that act on all nodes of a rack, or on all of its links. Each reports one event, which causes the rest. Core thread.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::racks {

Status act(World& world, const cmd::RackAction& command);
/// The caller has checked an end that is a node. Returns the command's output.
Result<std::string> change_links(World& world, const cmd::RackLink& command);
/// Applies the rack links to nodes that are new or have another rack. Call this after each input.
void follow_members(World& world);
/// Puts the delays between racks back after all links were healed.
void restore_distances(World& world);

}  // namespace hw::racks
