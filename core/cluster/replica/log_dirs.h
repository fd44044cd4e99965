// A broker's log directories: their capacity, their failure, and which replicas they hold. Core thread.
// The expected behaviour is in tests/data/recorded-rules/log-directory-failure.txt.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::log_dirs {

Status fail(World& world, Broker& broker, const std::string& path);
/// Call this after `broker.faults` has changed.
void on_faults_changed(World& world, Broker& broker, const BrokerFaults& before);
/// `start broker N disk=empty`, before the process starts.
Status replace_disks(World& world, Broker& broker);

/// Chooses the directory of a new replica.
void place(const World& world, Broker& broker, Replica& replica);
/// Moves a replica to the directory at `path`, as AlterReplicaLogDirs does. The copy takes no time.
ErrorCode move(World& world, Broker& broker, Replica& replica, const std::string& path);
/// Null if the broker has no such directory.
const LogDir* find(const Broker& broker, const std::string& path);
/// The bytes in use, for each directory.
std::vector<std::int64_t> used_bytes(const Broker& broker);

/// Takes space in a directory that has a capacity. If the bytes do not fit, the directory fails and the result is false.
bool reserve(World& world, Broker& broker, std::size_t dir, std::int64_t bytes);
/// Call this before appending to the replica's log.
inline bool can_write(World& world, Broker& broker, const Replica& replica, std::int64_t bytes) {
  if (broker.disks.dirs[replica.dir].offline) return false;
  return broker.faults.disk_size.v == 0 || reserve(world, broker, replica.dir, bytes);
}

/// A starting process tries every directory again. Those with a broken disk stay offline.
void load(World& world, Broker& broker);
/// The slots of the replicas in offline directories, in ascending order.
std::vector<Slot> offline_replicas(const Broker& broker);

}  // namespace hw::log_dirs
