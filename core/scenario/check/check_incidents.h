// The random choices that `check` adds to a run for slow consumers, disks and injected faults. Any thread.
#pragma once

#include <initializer_list>

#include "core/api/command.h"
#include "core/base/random.h"
#include "core/cluster/world/world.h"

namespace hw::scenario {

template <class T>
T pick(Random& random, std::initializer_list<T> choices) {
  return *(choices.begin() + random.below(choices.size()));
}

/// Adds settings for the poll loop and the rebalance protocol.
void add_random_poll_settings(Random& random, const Preset& preset, cmd::ConsumerStart& consumer);
Command random_consumer_change(Random& random, const World& world);

/// Adds log directories.
void add_random_disk_settings(Random& random, cmd::CreateCluster& cluster);
/// A disk failure, a replaced disk or a throttle. The faults of core/api/broker_faults.h are chosen from their table instead.
Command random_disk_fault(Random& random, const World& world);

Command random_injection(Random& random, const World& world);

}  // namespace hw::scenario
