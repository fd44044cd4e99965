// The balancing planner on random clusters, judged by counting.
#include <algorithm>
#include <random>
#include <set>

#include <gtest/gtest.h>

#include "core/planner/replica_planner.h"

namespace hw::replica_balance_test {
namespace {

using Counts = std::map<BrokerId, int>;

int spread_of(const Counts& counts) {
  const auto [least, most] = std::ranges::minmax_element(counts, {}, &Counts::value_type::second);
  return most->second - least->second;
}

/// Broker N is in rack N modulo `racks`, and partitions begin on the first `old_brokers`.
void check_growth(std::mt19937& random, int racks, int old_brokers, int brokers) {
  api::ReplicaPlanner planner;
  Counts before, replicas, leaders;
  for (int id = 0; id < brokers; ++id) {
    planner.add_broker(BrokerId{id}, racks > 1 ? std::to_string(id % racks) : "", true);
    before[BrokerId{id}] = replicas[BrokerId{id}] = leaders[BrokerId{id}] = 0;
  }
  std::vector<api::PlannedPartition> partitions(1 + random() % 60);
  for (api::PlannedPartition& partition : partitions) {
    const int first = static_cast<int>(random() % static_cast<unsigned>(old_brokers));
    for (int i = 0; i < 3; ++i) ++before[partition.before.emplace_back((first + i) % old_brokers)];
    partition.topic = random() % 3;
    partition.replicas = partition.before;
  }
  planner.balance(partitions);

  int moves = 0;
  for (const api::PlannedPartition& partition : partitions) {
    std::set<int> places;
    for (const BrokerId id : partition.replicas) {
      ++replicas[id];
      places.insert(racks > 1 ? id.v % racks : id.v);
      moves += static_cast<int>(std::ranges::count(partition.before, id) == 0);
    }
    ++leaders[partition.replicas.front()];
    EXPECT_EQ(places.size(), 3U);
  }
  EXPECT_LE(spread_of(replicas), 1);
  EXPECT_LE(spread_of(leaders), 1);
  if (racks > 1) return;
  // No even result can take fewer moves: the fullest brokers keep the remainder, and each gives away what it has beyond that.
  std::vector<int> loads;
  for (const auto& [id, count] : before) loads.push_back(count);
  std::ranges::sort(loads, std::greater());
  const int total = 3 * static_cast<int>(partitions.size());
  int fewest = 0;
  for (int i = 0; i < brokers; ++i)
    fewest += std::max(0, loads[static_cast<std::size_t>(i)] - total / brokers - static_cast<int>(i < total % brokers));
  EXPECT_EQ(moves, fewest);
}

TEST(ReplicaBalance, EvensOutReplicasAndLeadersWithTheFewestMoves) {
  for (unsigned seed = 0; seed < 300; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    const int old_brokers = 3 + static_cast<int>(seed % 5);
    check_growth(random, 1, old_brokers, old_brokers + static_cast<int>(seed % 4));
    check_growth(random, 3, 3 + 3 * static_cast<int>(seed % 2), 9);
  }
}

TEST(ReplicaBalance, ANewBrokerTakesReplicasOnlyFromItsOwnRack) {
  api::ReplicaPlanner planner;
  for (int id = 0; id < 4; ++id) planner.add_broker(BrokerId{id}, std::to_string(id % 3), true);
  const std::vector all{BrokerId{0}, BrokerId{1}, BrokerId{2}};
  std::vector partitions(12, api::PlannedPartition{.before = all, .replicas = all});
  planner.balance(partitions);
  Counts replicas;
  for (const api::PlannedPartition& partition : partitions)
    for (const BrokerId id : partition.replicas) ++replicas[id];
  EXPECT_EQ(replicas, (Counts{{BrokerId{0}, 6}, {BrokerId{1}, 12}, {BrokerId{2}, 12}, {BrokerId{3}, 6}}));
}

}  // namespace
}  // namespace hw::replica_balance_test
