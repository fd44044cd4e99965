// Brokers and racks are lost in a copy of a cluster, by the same rules as in the window. One thread at a time.
#pragma once

#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/cluster/top/cluster.h"

namespace hw::importer {

struct Moved {
  std::string partition;
  BrokerId from, to;
};

/// What a loss changes, each partition once, under the worst that befalls it.
struct Loss {
  std::vector<BrokerId> lost;
  std::string what;                      // "broker 3", "rack a"
  std::vector<std::string> offline;      // no leader, and had one
  std::vector<std::string> refuse;       // under min ISR: acks=all is refused, and was not
  std::vector<std::string> at_floor;     // one more loss refuses writes, and before it did not
  std::vector<Moved> moved;              // leaders
  struct Counts {
    std::int64_t leaders = 0, replicas = 0;
  };
  std::vector<std::pair<BrokerId, std::pair<Counts, Counts>>> brokers;  // before, after; by id
  bool settled = false;                  // false: it still changed after 90 virtual seconds
  /// Worse ones are greater.
  std::tuple<std::size_t, std::size_t, std::size_t> weight() const { return {offline.size(), refuse.size(), at_floor.size()}; }
};

/// They are killed at the same moment, in a copy of what they have to do with. `cluster` is as it was afterwards.
Loss lose(Cluster& cluster, std::vector<BrokerId> brokers, std::string what);
/// "broker=3", "rack=a", "3"; several by commas. Errors: a sentence that names what there is.
Result<std::vector<BrokerId>> read_victims(const World& world, const std::string& text);
/// Each broker that runs, worst first. At most `most`.
std::vector<Loss> lose_each(Cluster& cluster, std::size_t most);
/// Each pair of brokers that runs, worst first; pairs that share no partition are left out, as they are no worse together. At most `most`.
std::vector<Loss> lose_pairs(Cluster& cluster, std::size_t most);

}  // namespace hw::importer
