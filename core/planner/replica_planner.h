// Chooses the brokers of a reassignment, for `import --goal`, `balance`, `reassign plan` and `topic alter NAME replication=N`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/api/command.h"

namespace hw::api {

struct PlannedPartition {
  /// Topics are numbered from 0.
  std::size_t topic = 0;
  bool internal = false;
  /// The brokers that have a copy now. Moving a replica that is not among them costs nothing.
  std::vector<BrokerId> before;
  std::vector<BrokerId> replicas;
  bool movable = true;
};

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
  /// Evens out the replicas and the preferred leaders of the eligible brokers. It moves only from the fullest brokers to the
  /// emptiest, and never puts more replicas of a partition into one rack. Call it last.
  void balance(std::vector<PlannedPartition>& partitions) const;

 private:
  /// Counts the replicas, other than `except`, in the rack of `broker`.
  std::int64_t rack_mates(const Replicas& replicas, BrokerId broker, BrokerId except) const;
  BrokerId best_broker(const Replicas& replicas, BrokerId replaced) const;
  void release(BrokerId broker);

  std::map<BrokerId, std::string> racks_;
  /// The number of replicas on each eligible broker.
  std::map<BrokerId, std::int64_t> load_;
};

/// A rack whose replicas of one partition can acknowledge a record by themselves, although other racks have replicas too. It is
/// empty if there is none, and if min ISR is 1, which asks for no second copy anywhere.
std::string rack_meeting_min_isr(const std::vector<std::string>& racks_of_replicas, std::int64_t min_isr);

/// As kafka-reassign-partitions reads it, from the move `from` on, at most `most` of them. Without `log_dir`, every
/// directory is "any".
std::string reassignment_json(const std::vector<cmd::Reassign>& moves, std::size_t from = 0, std::size_t most = SIZE_MAX,
                              const std::function<std::string(const cmd::PartitionName&, BrokerId)>& log_dir = {});

}  // namespace hw::api
