// Chooses the brokers of a reassignment. `import --goal` and `topic alter NAME replication=N` both use it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/base/types.h"

namespace hw::api {

/// A new replica goes to the rack that its partition uses least, and there to the broker with the fewest replicas. The same calls
/// give the same result.
class ReplicaPlanner {
 public:
  using Replicas = std::vector<BrokerId>;

  /// `rack` is empty if the broker has none. Only an `eligible` broker gets new replicas.
  void add_broker(BrokerId id, std::string rack, bool eligible);
  /// Counts the replicas of an existing partition. Call it after all brokers are added.
  void add_partition(const Replicas& replicas);

  /// Moves the replica at `position` to another broker. Returns false if there is none.
  bool replace(Replicas& replicas, std::size_t position);
  /// Adds or removes replicas, those that are `out_of_sync` first. Returns false if there are too few brokers.
  bool resize(Replicas& replicas, std::size_t replication_factor, const std::function<bool(BrokerId)>& out_of_sync);
  /// Moves followers that share a rack to racks that the partition uses less.
  void spread_over_racks(Replicas& replicas);

 private:
  /// Counts the replicas, other than `except`, in the rack of `broker`.
  std::int64_t rack_mates(const Replicas& replicas, BrokerId broker, BrokerId except) const;
  BrokerId best_broker(const Replicas& replicas, BrokerId replaced) const;
  void release(BrokerId broker);

  std::map<BrokerId, std::string> racks_;
  /// The number of replicas on each eligible broker.
  std::map<BrokerId, std::int64_t> load_;
};

}  // namespace hw::api
