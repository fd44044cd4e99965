// Which brokers a simulated client uses.
#include "core/explain/client_targets.h"

#include <gtest/gtest.h>

#include "tests/unit/explained_run.h"

namespace hw::explain::client_targets_test {

class ClientTargets : public testing::Test {
 protected:
  /// The number of partitions by broker id.
  std::map<int, int> counts_of(ClientIndex client) const {
    std::map<int, int> counts;
    for (const auto& [broker, partitions] : targets_of(run_.snapshot(), client))
      counts[broker.v] = static_cast<int>(partitions.size());
    return counts;
  }
  const api::ProducerView& producer(std::size_t position) const { return run_.snapshot().producers.at(position); }

  tests::ExplainedRun run_{{"cluster brokers=3", "topic create other assignment=2", "topic create t assignment=0:1,1:2,1:0",
                            "producer start all topic=t rate=5/s key=sequence", "producer start one topic=t partition=0 rate=1/s",
                            "consumer start c topic=t group=g", "advance 10s"}};
};

TEST_F(ClientTargets, ClientsUseTheLeadersOfTheirPartitions) {
  EXPECT_EQ(counts_of(producer(0).index), (std::map<int, int>{{0, 1}, {1, 2}}));
  EXPECT_EQ(counts_of(producer(1).index), (std::map<int, int>{{0, 1}}));
  EXPECT_EQ(counts_of(run_.snapshot().consumers.at(0).index), (std::map<int, int>{{0, 1}, {1, 2}}));
  EXPECT_EQ(partitions_served_by(run_.snapshot(), BrokerId{1}), (std::vector{2, 0, 2}));
}

TEST_F(ClientTargets, AStoppedClientUsesNoBroker) {
  run_.run({"producer stop all", "consumer stop c", "advance 2s"});
  EXPECT_EQ(partitions_served_by(run_.snapshot(), BrokerId{0}), (std::vector{0, 1, 0}));
}

TEST_F(ClientTargets, AFixedKeyReachesOnePartition) {
  run_.run({"producer start keyed topic=t rate=1/s key=fixed:a", "advance 5s"});
  const std::map<int, int> counts = counts_of(producer(2).index);
  ASSERT_EQ(counts.size(), 1U);
  EXPECT_EQ(counts.begin()->second, 1);
}

}  // namespace hw::explain::client_targets_test
