// The racks of a lab cluster, and the commands about their links. On one Asio loop.
#pragma once

#include <string>
#include <vector>

#include "core/api/rack_links.h"
#include "core/lab/cluster.h"

namespace hw::lab {

class LabRacks {
 public:
  explicit LabRacks(LabCluster& cluster);

  /// The node ids of the rack's brokers, and then those of its dedicated controllers.
  Result<std::vector<BrokerId>> nodes_in(const std::string& rack) const;
  /// The caller has checked an end that is a node.
  Status change_links(const cmd::RackLink& command, Time now);
  /// Heals every link, except for the delays between racks if `keeps_distances` is set.
  void heal_all(bool keeps_distances);
  bool has_link_fault() const;
  /// Where a producer of that rack connects to a broker. The links of the rack apply there.
  Result<remote::Address> address_for(ProducerIndex producer, const std::string& rack, BrokerId broker);
  /// Adds the dedicated controllers that have racks, and the isolations.
  void add_to(api::Snapshot& snapshot) const;

 private:
  void edit(const std::vector<api::RackLinks::Edit>& edits);
  api::RackLinks::CurrentFaults current() const;

  LabCluster& cluster_;
  api::RackLinks links_;
  std::map<Way, remote::Address> producer_ports_;
};

}  // namespace hw::lab
