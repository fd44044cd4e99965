// Which reruns Compare settings asks for, and how their results become rows.
#include "core/explain/reruns.h"

#include <gmock/gmock.h>

#include "tests/unit/explained_run.h"

namespace hw::explain::reruns_test {

using testing::ElementsAre;

api::CompareTable table_of_equal_results() {
  api::CompareTable table{.combinations = 4, .unchanged = {.acked = 10}};
  for (const char* acks : {"1", "all"})
    for (const char* min_isr : {"1", "2"}) table.rows.push_back({.values = {acks, min_isr}, .worst = table.unchanged});
  return table;
}

TEST(Reruns, TryEachMinIsrUpToTheReplicationFactor) {
  tests::ExplainedRun run({"cluster brokers=4", "topic create t replication=3 min.insync.replicas=2", "produce t count=1"});
  EXPECT_FALSE(rerun_settings_of(run.snapshot()));
  run.run({"producer start p topic=t acks=1", "producer start q topic=t acks=all"});
  const RerunSettings settings = rerun_settings_of(run.snapshot()).value_or(RerunSettings{});
  EXPECT_EQ(settings.acks, "1");
  EXPECT_EQ(settings.min_isr, 2);
  EXPECT_TRUE(settings.has_mixed_acks);
  EXPECT_THAT(reruns_wanted(settings).vary, ElementsAre("acks=0,1,all", "min.insync.replicas=1,2,3"));
}

TEST(Reruns, DoNotCountARealProducer) {
  tests::ExplainedRun run({"cluster brokers=3", "topic create t replication=3", "producer start p topic=t acks=1"});
  run.run({"producer start q topic=t acks=all"});
  api::Snapshot snapshot = run.snapshot();
  EXPECT_TRUE(rerun_settings_of(snapshot).value_or(RerunSettings{}).has_several_producers);
  snapshot.producers.front().real = true;
  const RerunSettings settings = rerun_settings_of(snapshot).value_or(RerunSettings{});
  EXPECT_EQ(settings.acks, "all");
  EXPECT_FALSE(settings.has_several_producers);
  EXPECT_FALSE(settings.has_mixed_acks);
}

TEST(Reruns, EqualResultsShareARowExceptWithAcksAll) {
  const RerunSettings current{"all", 2, 2};
  const std::vector<RerunRow> rows = rerun_rows_of(table_of_equal_results(), current);
  ASSERT_EQ(rows.size(), 3U);
  EXPECT_EQ(std::pair(rows[0].first_min_isr, rows[0].last_min_isr), std::pair(1, 2));
  EXPECT_FALSE(rows[1].is_own_run);
  EXPECT_TRUE(rows[2].is_own_run);
  EXPECT_TRUE(was_lucky(rows, current));
}

TEST(Reruns, ARunThatDiffersFromItsRerunHasItsOwnRow) {
  const RerunSettings current{"1", 1, 2};
  api::CompareTable table = table_of_equal_results();
  table.rows.front().worst.lost = 3;
  const std::vector<RerunRow> rows = rerun_rows_of(table, current);
  ASSERT_EQ(rows.size(), 5U);
  EXPECT_TRUE(rows.front().has_current_settings);
  EXPECT_TRUE(rows.back().is_own_run);
  EXPECT_FALSE(was_lucky(rows, current));
}

TEST(Reruns, TheSuggestedFailureLosesRecordsWithAcks1) {
  tests::ExplainedRun run(
      {"cluster brokers=4", "topic create t assignment=0:1,2:3", "producer start p topic=t partition=1 acks=1", "advance 2s"});
  const LosingFailure failure = losing_failure_of(run.snapshot()).value_or(LosingFailure{});
  for (const BrokerId follower : failure.followers) run.run({"lag broker " + std::to_string(follower.v) + " 10s"});
  run.run({"advance 2s", "kill broker " + std::to_string(failure.leader.v), "advance 12s"});
  EXPECT_GT(run.snapshot().producers.front().ledger.acked_then_lost, 0);
  EXPECT_FALSE(losing_failure_of(run.snapshot()));
}

}  // namespace hw::explain::reruns_test
