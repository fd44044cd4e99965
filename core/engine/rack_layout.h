// The racks of a new cluster, and what such a cluster survives.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/snapshot.h"

namespace hw::api {

struct RackLayout {
  struct Rack {
    /// A layout of one rack leaves it empty.
    std::string name;
    int brokers = 0;
    int controllers = 0;
  };

  /// Without any controllers, the cluster has one that never fails.
  std::vector<Rack> racks;
  /// One way, by the positions of two racks, the lower one first.
  std::map<std::pair<std::size_t, std::size_t>, Duration> delays;
  /// What suits a topic in this layout.
  int replication_factor = 3;
  int min_isr = 1;
  /// A rack's controllers run in its first brokers. Without any controllers, the first three brokers vote.
  bool is_combined = false;
};

enum class LayoutPreset : std::uint8_t { one_rack, three_zones, two_sites, two_sites_with_witness, three_regions };

RackLayout layout_of(LayoutPreset preset);
/// Zones that are 1 ms apart, with one broker each and three controllers among them. One zone is LayoutPreset::one_rack.
RackLayout zone_layout(int zones);
/// Creates the cluster and sets its delays. `cluster` gives everything but the nodes.
std::vector<Command> commands_of(const RackLayout& layout, cmd::CreateCluster cluster, BrokerId first_broker);

/// The state of the user topics once the cluster has settled after one failure.
struct RackOutcome {
  /// False if the cluster had not settled. The rest then says nothing.
  bool known = false;
  bool quorum_lost = false;
  int offline = 0;
  /// Partitions that have a leader, and reject acks=all writes or let them time out.
  int without_writes = 0;
  /// Partitions that take acks=all writes only from clients inside the isolated rack.
  int only_inside = 0;
};

struct RackSurvival {
  std::string rack;
  RackOutcome killed, isolated;
};

struct ClusterPreview {
  /// It is null if a command failed.
  std::shared_ptr<const Snapshot> snapshot;
  Text error;
  std::vector<RackSurvival> racks;
  /// A rack that can hold the only copies of an acknowledged record. It is empty if there is none.
  std::string rack_meeting_min_isr;
};

/// Builds the cluster, and lets each rack fail in a copy. The first command creates the cluster.
ClusterPreview preview_of(const std::vector<Command>& commands);

}  // namespace hw::api
