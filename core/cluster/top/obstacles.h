// What stands between a client and a partition. This is the one definition of a writable partition.
#pragma once

#include <optional>
#include <vector>

#include "core/api/client_wait.h"
#include "core/cluster/world/world.h"

namespace hw::obstacles {

/// A client, and the broker that it takes for a partition's leader.
struct Route {
  /// Without a client, no link counts.
  std::optional<NodeId> client;
  Slot slot;
  BrokerId leader = kNoBroker;
};

/// The route of a client with current metadata.
Route direct_route(const World& world, Slot slot, std::optional<NodeId> client = {});

api::Obstacle to_writes(const World& world, const Route& route, bool acks_all);
/// The members of the ISR that do not keep up. The leader must be running.
api::Obstacle lagging_followers(const World& world, const Route& route);
api::Obstacle to_reads(const World& world, const Consumer& consumer, const ConsumedPartition& partition);
/// What keeps the consumer from joining its group and from committing offsets.
api::Obstacle to_group(const World& world, const Consumer& consumer);

/// An obstacle that concerns no single partition, and that a controller may have to remove.
api::Obstacle of_cluster(const World& world, api::StallReason reason, bool blocks = true);
/// Puts a reason in front of an obstacle. A lost quorum stays in front, because nothing recovers without it.
api::Obstacle behind(api::StallReason reason, api::Obstacle obstacle);

/// The events behind an obstacle, without a fault that a worse one has made irrelevant. The client may be none.
std::vector<EventSeq> causes_of(const World& world, ClientIndex client, const api::Obstacle& obstacle);

}  // namespace hw::obstacles
