// The racks of a cluster, the links between them, and which of them have the quorum. All of it is read from the links between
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

/// The racks whose controllers reach a majority of the voters. It is empty unless a running voter is cut off from that majority.
std::vector<std::string> quorum_side_of(const api::Snapshot& snapshot);

/// A running broker that has no replica, while another has several. It is kNoBroker if there is none.
BrokerId empty_broker_of(const api::Snapshot& snapshot);

}  // namespace hw::explain
