// Notices when a producer that was waiting or failing writes again. No event reports that, so a forecast has to watch for it.
#pragma once

#include <map>
#include <vector>

#include "core/cluster/world/world.h"

namespace hw::history {

class StalledProducers {
 public:
  /// Call it after each step of one run. It returns the producers that have resumed in that step.
  std::vector<ProducerIndex> resumed(const World& world);

 private:
  /// The time of each producer's last acknowledgement, as far as it has been examined.
  std::map<ProducerIndex, std::optional<Time>> stalled_;
  Time next_search_;
};

}  // namespace hw::history
