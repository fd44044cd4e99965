// What a consumer depends on, and which change of it came before the consumer's error.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::history {

/// It is null if no running broker has the group.
const coordinator::Group* group_of(const World& world, const Consumer& c);
/// The group's partition of __consumer_offsets. It is -1 while there is none.
Slot home_of(const World& world, const Consumer& c);
/// The newest event before the error that concerns the coordinator, the group or an assigned partition.
EventSeq cause_of(const World& world, const Consumer& c);

}  // namespace hw::history
