// The racks of a cluster, the links between them, and what a split between them means. All of it is read from the links between
// nodes, so it also holds for faults that were set one link at a time.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

/// The pointers in this file are into the snapshot.
struct Rack {
  std::string name;
  std::vector<const api::BrokerView*> brokers;
  /// Those inside its brokers too.
  std::vector<const api::ControllerView*> controllers;
  /// Every link to the other racks is cut, and not only because those are isolated.
  bool isolated = false;
  /// It is set if `isolate` did that.
  std::optional<Time> isolated_since;
  api::WhyNot can_stop{}, can_kill{}, can_start{};
};

/// What all links between the nodes of two racks have in common, in both directions.
struct RackLink {
  /// Positions in Racks::all. The first is the lower one.
  std::size_t first = 0, second = 0;
  api::LinkFaults faults;
};

struct Racks {
  /// In the order of their first brokers, and then those that have only controllers. It is empty unless there are several.
  std::vector<Rack> all;
  /// One for each pair of racks.
  std::vector<RackLink> links;
  std::set<BrokerId> isolated_brokers;
  /// The faults that neither a rack link nor an isolation stands for.
  std::vector<api::LinkView> other_links;

  const Rack* find(const std::string& name) const;
};

Racks racks_of(const api::Snapshot& snapshot);

/// A cluster with an isolated rack or broker, or with a cut between two racks.
struct Split {
  std::vector<std::string> isolated_racks;
  std::set<BrokerId> isolated_brokers;
  /// The cut links between racks that are not isolated.
  std::vector<std::pair<std::string, std::string>> cuts;
  /// The racks whose controllers reach a majority of the voters. It is empty if none does, or if the racks have no voters.
  std::vector<std::string> quorum_racks;
  bool quorum_lost = false;
  /// Every running controller reaches a majority, so the split does not decide who has the quorum.
  bool quorum_everywhere = false;

  int partitions = 0;
  /// The partitions that commit acks=all writes, and the racks of their leaders.
  int committing = 0;
  std::vector<std::string> committing_racks;
  /// The other partitions whose leader still accepts acks=1 writes.
  int only_acks_1 = 0;
  /// The partitions in which a fenced leader commits for the clients on its side, because its whole ISR is there.
  int stale_committing = 0;
  /// The replicas that still act as leaders, and the first of them.
  int stale_leaders = 0;
  const api::PartitionView* stale_partition = nullptr;
  BrokerId stale_leader = kNoBroker;
  /// The first running producer in an isolated rack.
  const api::ProducerView* isolated_producer = nullptr;

  bool exists() const { return !isolated_racks.empty() || !isolated_brokers.empty() || !cuts.empty(); }
};

Split split_of(const api::Snapshot& snapshot);

/// A running broker that has no replica, while another has several. It is kNoBroker if there is none.
BrokerId empty_broker_of(const api::Snapshot& snapshot);

}  // namespace hw::explain
