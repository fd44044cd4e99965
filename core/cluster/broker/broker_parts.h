// Shared by the files that implement core/cluster/broker/broker.h.
#pragma once

#include <string>
#include <vector>

#include "core/cluster/world/world.h"

namespace hw::broker {

// --- broker.cpp
void on_started(World& world, Broker& b);
void heartbeat_now(World& world, Broker& b);
void on_heartbeat_timer(World& world, Broker& b);
/// Ends the process. The broker's id is the first argument of `title` and `because`, and `more` has the others.
void finish_stop(World& world, Broker& b, ProcessState state, bool clean, EventReason change, TextId because,
                 std::vector<std::string> more = {});

// --- broker_log_dirs.cpp
/// Stops the replicas in offline log directories and notifies the controller, or halts the broker.
void on_log_dir_failure(World& world, Broker& b);
/// Halts the broker if it cannot run with its offline log directories. Returns whether it halted.
bool halts_for_log_dirs(World& world, Broker& b);

}  // namespace hw::broker
