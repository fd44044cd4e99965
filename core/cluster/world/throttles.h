// Replication throttles (KIP-73): which replicas they apply to, and whether a broker is over its quota. Core thread.
// The expected behaviour is in tests/data/recorded-rules/replication-throttle.txt.
#pragma once

#include <cstdint>
#include <optional>

#include "core/cluster/world/world.h"

namespace hw::throttles {

enum class Side : std::uint8_t { leader, follower };

/// Reads the rates and the quota windows into the broker. Call this when its settings have changed.
void configure(const World& world, Broker& broker);

/// False if no throttle can apply to the broker on that side. This is the cheap test for every fetch.
inline bool may_apply(const World& world, const Broker& broker, Side side) {
  return (side == Side::leader ? broker.quotas.leader : broker.quotas.follower).rate || !world.controller.throttles.empty();
}

/// Whether the broker must leave the partition out of a fetch of `follower`, which is not in sync. The first time, it reports why.
bool holds_back(World& world, const Broker& broker, Side side, TopicPartition tp, BrokerId follower);

/// Counts the throttled partitions of a follower's fetch response toward the broker's quota.
void record(const World& world, Broker& broker, Side side, const msg::FetchAnswer& response, std::int64_t fetch_bytes);

/// Under FormerRule::throttle_per_second, these two replace the quota: the leader's limit for a follower, and what it has sent.
std::optional<std::int64_t> rate_per_second(const World& world, const Broker& leader, const Replica& replica, BrokerId follower);
std::int64_t& bytes_this_second(const World& world, Broker& leader);

/// Whether a throttle on either side applies to a follower that is not in the ISR.
bool applies(const World& world, TopicPartition tp, BrokerId follower);

}  // namespace hw::throttles
