// Why a consumer group cannot go on, where it is not its members' doing. Reads a World. Core thread.
#pragma once

#include <string>

#include "core/base/text.h"
#include "core/cluster/world/world.h"

namespace hw::history {

/// A message about the group's coordinator and its partition of __consumer_offsets; empty: nothing there holds it up.
/// Rules: GroupCoordinator and the acks=all writes of its records.
Text why_stuck(const World& world, const std::string& group);

}  // namespace hw::history
