// Why a consumer's partitions are not being read: its process is gone, or the high watermark does not advance.
#pragma once

#include <memory>
#include <string>

#include "core/api/snapshot.h"
#include "core/cluster/world/world.h"

namespace hw::api {

/// The broker that coordinates the group according to the controller. Null if there is none, or its process is gone.
const Broker* coordinator_of(const World& world, const std::string& group);

/// The group as its coordinator has it in memory, or null.
const coordinator::Group* coordinated_group(const World& world, const std::string& group);

bool was_killed(const World& world, const Consumer& consumer);
/// A simulated consumer's earlier process if the coordinator still counts it as a member, or null.
const coordinator::Member* lingering_member(const coordinator::Group& group, const Consumer& consumer);
std::shared_ptr<const LingeringMemberView> lingering_picture(const World& world, const Consumer& consumer);
std::shared_ptr<LingeringMemberView> lingering_picture(const World& world, const coordinator::Member& member);
/// Fills ConsumerView::wait and ConsumerView::stalled. The view must have its partitions.
void show_waits(const World& world, ConsumerView& view);

}  // namespace hw::api
