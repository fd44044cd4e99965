// Which brokers a cluster has. One that was taken out keeps its place in State::brokers, as timers and numbers name that.
#pragma once

#include <cstdint>

#include "core/base/search.h"
#include "core/cluster/world/world.h"

namespace hw {

constexpr std::size_t kBrokersMax = 1000;

/// Its process runs, or the controller has its registration.
inline bool belongs(const World& world, const Broker& b) {
  const BrokerRegistration* r = world.meta.broker(b.id);
  return b.process_alive() || (r != nullptr && r->registered);
}

inline std::int64_t member_count(const World& world) {
  return count_if(world.brokers, [&](const Broker& b) { return belongs(world, b); });
}

}  // namespace hw
