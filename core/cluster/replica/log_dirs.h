// A broker's log directories: their capacity, their failure, and which replicas they hold. Core thread.
#pragma once

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::log_dirs {

Status fail(World& world, Broker& broker, const std::string& path);
/// Call this after `broker.faults` has changed.
void on_faults_changed(World& world, Broker& broker, const BrokerFaults& before);
/// `start broker N disk=empty`, before the process starts.
Status replace_disks(World& world, Broker& broker);

}  // namespace hw::log_dirs
