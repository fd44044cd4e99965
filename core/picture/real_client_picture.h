// The cards of real clients. The cluster keeps one producer and one consumer for each client id, because its events name them. The
// cards are derived from that, from the coordinators and from the clients' requests.
#pragma once

#include <vector>

#include "core/api/snapshot.h"
#include "core/cluster/world/world.h"

namespace hw::api {

/// A member of a group that is a real client. The pointers are valid until the cluster changes.
struct RealMember {
  /// The first member of a client id has the index of `client`. The others have an index that no consumer of the cluster has.
  ConsumerIndex card;
  const Consumer* client = nullptr;
  const coordinator::Group* group = nullptr;
  const coordinator::Member* member = nullptr;
  /// False if it has closed its connection without leaving the group.
  bool running = true;
  /// What the coordinator has assigned to it, sorted. As in `kafka-consumer-groups.sh`, a classic rebalance leaves it empty.
  std::vector<TopicPartition> partitions;
};
std::vector<RealMember> real_members(const World& world);

/// A real client is running while it has a connection, or is expected back after a broker has ended the last one.
bool is_running(const World& world, const Consumer& consumer);
/// Adds a card for each member with this client id, or else one for the client unless it has departed. `view` has what they share.
void add_real_consumers(const World& world, const std::vector<RealMember>& members, const ConsumerView& view,
                        std::vector<ConsumerView>& out);
/// A fetch belongs to the member that has its partition.
void assign_packets_to_members(Snapshot& snapshot);

/// Completes the view of a real producer, which must have its ledger and its waits. See Pace for `fast_until`.
void show_real_producer(const World& world, const Producer& producer, Time fast_until, ProducerView& view);

}  // namespace hw::api
