// Turns commands about the links of racks into faults of the links between nodes. The simulation and the lab both use it.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/api/command_racks.h"
#include "core/base/result.h"

namespace hw::api {

struct LinkFaults {
  Duration delay, jitter;
  double loss = 0;
  bool cut = false;

  /// A short delay is how far two racks are apart. It explains no failure, and `bring-back` keeps it.
  bool is_only_distance() const { return !cut && loss == 0 && delay + jitter <= millis(250); }
  bool operator==(const LinkFaults&) const = default;
};

/// Each node with its rack, which is empty if it has none. A controller inside a broker has no entry of its own.
using RackMembers = std::map<NodeId, std::string>;

/// What the commands so far have set for one direction between two ends.
struct RackRule {
  cmd::LinkEnd from, to;
  LinkFaults faults;
  Time since;
  EventSeq event{0};
};

/// A rack or a broker that `isolate` has cut off.
struct Isolation {
  cmd::LinkEnd end;
  Time since;
};

struct RackLinks {
  /// The new faults of one link, with the event that led to them.
  struct Edit {
    NodeId from, to;
    LinkFaults faults;
    EventSeq event;
  };
  using CurrentFaults = std::function<LinkFaults(NodeId from, NodeId to)>;

  /// Oldest first. A newer rule overrides an older one.
  std::vector<RackRule> rules;
  /// The nodes that the rules have been applied to.
  RackMembers members;

  /// Applies the rules to the nodes that are new or have another rack.
  std::vector<Edit> set_members(RackMembers now, const CurrentFaults& current);
  /// The members must be up to date.
  std::vector<Edit> apply(const cmd::RackLink& command, Time now, EventSeq event, const CurrentFaults& current);
  /// Drops every rule but the distances, and returns what these give links that have no other fault.
  std::vector<Edit> keep_distances();
  std::vector<Isolation> isolations() const;
  bool isolates(NodeId id, const std::string& rack) const;
};

/// The error lists the racks.
Status check_rack(const std::string& rack, const RackMembers& members);
/// Checks the racks and the value. The caller checks an end that is a node.
Status check_link(const cmd::RackLink& command, const RackMembers& members);

}  // namespace hw::api
