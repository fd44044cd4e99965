// What differs between two runs of one cluster at the same moment.
#include "core/explain/branch_differences.h"

#include <gtest/gtest.h>

#include "tests/unit/explained_run.h"

namespace hw::explain::branch_differences_test {

using tests::ExplainedRun;

Differences compare(const api::Snapshot& here, const api::Snapshot& beside) {
  return *Comparer().compare(std::make_shared<const api::Snapshot>(here), std::make_shared<const api::Snapshot>(beside));
}

ExplainedRun after(const std::vector<std::string>& lines) {
  ExplainedRun run({"cluster brokers=3", "topic create t assignment=0:1:2", "topic create u assignment=1:2", "advance 1s"});
  run.run(lines);
  return run;
}

TEST(BranchDifferences, EqualRunsHaveNone) {
  EXPECT_TRUE(compare(after({"produce t count=4"}).snapshot(), after({"produce t count=4"}).snapshot()).empty());
}

TEST(BranchDifferences, AFailoverShowsAtBothLeadersAndNowhereElse) {
  const ExplainedRun here = after({"kill broker 0", "advance 12s"});
  const Differences differences = compare(here.snapshot(), after({"advance 12s"}).snapshot());
  ASSERT_EQ(differences.partitions.size(), 1U);
  const PartitionDifference* partition = differences.of(Side::beside, here.first_partition());
  ASSERT_NE(partition, nullptr);
  EXPECT_EQ(partition->name, "t-0");
  EXPECT_EQ(partition->leader, (std::array{BrokerId{1}, BrokerId{0}}));
  ASSERT_EQ(partition->replicas.size(), 2U);
  EXPECT_EQ(partition->replica(BrokerId{0})->what, differs::leader | differs::isr);
  EXPECT_EQ(partition->replica(BrokerId{1})->what, differs::leader);
  EXPECT_EQ(partition->replica(BrokerId{2}), nullptr);
  EXPECT_NE(differences.of(BrokerId{0}), nullptr);
  EXPECT_EQ(differences.of(BrokerId{1}), nullptr);
}

TEST(BranchDifferences, MoreRecordsAloneAreQuiet) {
  const Differences differences =
      compare(after({"produce t-0 count=3", "advance 2s"}).snapshot(), after({"advance 2s"}).snapshot());
  ASSERT_EQ(differences.partitions.size(), 1U);
  EXPECT_EQ(differences.partitions[0]->what, differs::quiet);
  EXPECT_EQ(differences.partitions[0]->replica(BrokerId{2})->log_end, (std::array{Offset{3}, Offset{0}}));
}

TEST(BranchDifferences, ALossIsCountedOnItsOwnSide) {
  const ExplainedRun beside =
      after({"freeze replica t-0 1", "freeze replica t-0 2", "produce t-0 count=5 acks=1", "kill broker 0", "advance 12s"});
  const Differences differences = compare(after({"kill broker 0", "advance 12s"}).snapshot(), beside.snapshot());
  EXPECT_EQ(differences.lost, (std::array<std::int64_t, 2>{0, 5}));
  ASSERT_EQ(differences.partitions.size(), 1U);
  EXPECT_EQ(differences.partitions[0]->lost, differences.lost);
  EXPECT_TRUE(differences.partitions[0]->replica(BrokerId{1})->what & differs::lost);
}

TEST(BranchDifferences, TopicsAreMatchedByNameAndInternalOnesAreLeftOut) {
  const ExplainedRun here = after({"topic create a assignment=0", "topic create both assignment=1", "advance 2s"});
  const ExplainedRun beside =
      after({"topic create both assignment=1", "topic create b assignment=2", "consumer start c topic=t group=g", "advance 2s"});
  const Differences differences = compare(here.snapshot(), beside.snapshot());
  ASSERT_EQ(differences.partitions.size(), 2U);
  EXPECT_EQ(differences.partitions[0]->name, "a-0");
  EXPECT_EQ(differences.partitions[1]->name, "b-0");
  EXPECT_EQ(differences.partitions[1]->what, differs::one_side);
  EXPECT_EQ(differences.partitions[1]->replica(BrokerId{2})->log_end, (std::array{Offset{-1}, Offset{0}}));
}

TEST(BranchDifferences, ABrokerAndAReplicaCanExistOnOneSide) {
  const ExplainedRun beside = after({"broker add 3", "advance 2s", "reassign u-0 replicas=1,2,3", "advance 3s"});
  const Differences differences = compare(after({"advance 5s"}).snapshot(), beside.snapshot());
  ASSERT_NE(differences.of(BrokerId{3}), nullptr);
  EXPECT_EQ(differences.of(BrokerId{3})->view[at(Side::here)], nullptr);
  ASSERT_EQ(differences.partitions.size(), 1U);
  EXPECT_EQ(differences.partitions[0]->replica(BrokerId{3})->what, differs::one_side | differs::isr);
}

TEST(BranchDifferences, AComparerVisitsOnlyWhatChanged) {
  ExplainedRun here = after({"advance 1s"});
  const ExplainedRun beside = after({"advance 1s"});
  Comparer comparer;
  EXPECT_TRUE(comparer.compare(here.shared_snapshot(), beside.shared_snapshot())->empty());
  EXPECT_EQ(comparer.looked(), 2);
  here.run({"produce u-0 count=1"});
  EXPECT_EQ(comparer.compare(here.shared_snapshot(), beside.shared_snapshot())->partitions.size(), 1U);
  EXPECT_EQ(comparer.looked(), 1);
}

}  // namespace hw::explain::branch_differences_test
