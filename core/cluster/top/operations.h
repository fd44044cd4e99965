// Operations that an administrator's script would carry out step by step: a rolling restart, and a balancing. Core thread.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::operations {

Status restart(World& world, const cmd::RollingRestart& command);
/// Starts, throttles or cancels a balancing. Returns the command's output.
Result<std::string> balance(World& world, const cmd::Balance& command);
std::size_t moved_partitions(const World& world, const BalanceProgress& balance);
/// Takes the next step of each operation that is ready for it.
void on_timer(World& world);

/// The moves that even out the replicas and the preferred leaders. Replicas leave the brokers that `scope` does not list.
Result<std::vector<PartitionMove>> plan_balance(const World& world, const cmd::ReassignPlan& scope);
/// The output for an empty plan. A plan only chooses preferred leaders, so the present ones can still be uneven.
std::string nothing_to_move(const World& world, const cmd::ReassignPlan& scope);

}  // namespace hw::operations
