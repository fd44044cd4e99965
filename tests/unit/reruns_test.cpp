// Which reruns Compare settings asks for, and how their results become rows.
#include "core/explain/reruns.h"

#include <gmock/gmock.h>

#include "core/scenario/compare/compare.h"
#include "tests/unit/explained_run.h"

namespace hw::explain::reruns_test {

using testing::ElementsAre;

scenario::Comparison comparison_of(const std::string& lines) {
  const std::string setup =
      "cluster brokers=3\ntopic create t partitions=6 replication=3\nproducer start p topic=t rate=10/s key=sequence\n"
      "consumer start c group=g topic=t\nadvance 10s\n";
  const std::vector settings{scenario::read_vary("acks=0,1,all").value(), scenario::read_vary("min.insync.replicas=1,3").value()};
  return std::move(scenario::Comparison::begin(scenario::parse_scenario("run.hw", setup + lines).value(), settings, 1).value());
}

const RerunSettings kDefaults{"all", 1, 3};

std::vector<RerunRow> rows_after(const std::string& lines, int min_isr = 1) {
  scenario::Comparison comparison = comparison_of(lines);
  while (comparison.step().value()) {
  }
  return rerun_rows_of(comparison.table(), kDefaults, min_isr);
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

TEST(Reruns, OnlyARunThatDiffersFromItsRerunHasItsOwnRow) {
  const std::vector<RerunRow> same = rows_after("advance 1s");
  ASSERT_EQ(same.size(), 3U);
  EXPECT_TRUE(same.back().is_own_run);
  const std::vector<RerunRow> changed = rows_after("producer set p acks=1\nadvance 30s");
  ASSERT_EQ(changed.size(), 4U);
  EXPECT_EQ(std::ranges::count(changed, true, &RerunRow::is_own_run), 1);
  EXPECT_TRUE(changed.back().is_own_run);
}

TEST(Reruns, AKillDelaysTheConsumerWithEveryAcksValue) {
  for (const RerunRow& row : rows_after("kill broker 1\nadvance 20s")) {
    const api::Waited delay = row.cost.read_delay.value_or(api::Waited{});
    EXPECT_FALSE(delay.is_lower_bound) << row.acks;
    // The session of the broker ends 9 s after its last heartbeat, which is at most 2 s before the kill.
    EXPECT_THAT(delay.time.ms(), testing::AllOf(testing::Gt(7000), testing::Lt(10000))) << row.acks;
  }
}

TEST(Reruns, TheConsumersDelayIsTheAgeOfItsOldestRecordAndNotItsStalls) {
  const char* run = R"(
cluster brokers=3 rules=0.5 preset=4.4
topic create test_repli partitions=6 replication=3 min.insync.replicas=2 unclean.leader.election.enable=false
producer start orders topic=test_repli acks=0 key=sequence rate=10/s
consumer start c1 group=g1 topic=test_repli
producer set orders acks=all
set topic test_repli min.insync.replicas=1
advance 4614745us
stop broker 1
advance 4712337us
stop broker 2
advance 5007581us
start broker 1
start broker 2
advance 6242287us
elect preferred test_repli
advance 2631170us
elect preferred test_repli
producer set orders acks=1
lag broker 1 4400ms
lag broker 2 4600ms
advance 6446063us
stop broker 0
advance 5763852us
topic alter test_repli replication=1
advance 4567427us
)";
  const api::CompareTable table =
      scenario::compare(scenario::parse_scenario("run.hw", run).value(), {scenario::read_vary("acks=0,1,all").value()}, 1).value();
  std::vector<double> delays;
  delays.reserve(table.rows.size());
  for (const api::Compared& row : table.rows) delays.push_back(row.cost.read_delay.value_or(api::Waited{}).time.seconds());
  EXPECT_THAT(delays, testing::Pointwise(testing::DoubleNear(0.06), {9.0, 9.2, 11.9}));
}

TEST(Reruns, RecordsThatStillWaitGiveLowerBounds) {
  const std::vector<RerunRow> rows = rows_after("lag broker 1 60s\nlag broker 2 60s\nadvance 25s");
  const api::RunCost& all = rows.at(2).cost;
  const api::Waited latency = all.usual_latency.value_or(api::Waited{});
  // Of 350 records, 100 were acknowledged at once, so the median is the 75th newest of the others.
  EXPECT_TRUE(latency.is_lower_bound && all.longest_wait.is_lower_bound);
  EXPECT_NEAR(latency.time.seconds(), 7.5, 0.5);
  EXPECT_NEAR(all.longest_wait.time.seconds(), 25, 0.5);
  EXPECT_FALSE(rows.at(1).cost.longest_wait.is_lower_bound);
  EXPECT_FALSE(rows.at(0).cost.usual_latency);
}

TEST(Reruns, TheTradeNamesTheLargestGainOfAcks1) {
  using enum Trade::Gain;
  const auto trade_after = [](const std::string& lines, int min_isr) {
    return trade_of(rows_after(lines, min_isr), kDefaults).value_or(Trade{});
  };
  const Trade healthy = trade_after("advance 1s", 1);
  EXPECT_TRUE(healthy.gain == latency && healthy.was_lucky && healthy.with_one.time < healthy.with_all.time);
  const Trade rejected = trade_after("stop broker 1\nadvance 10s", 3);
  EXPECT_TRUE(rejected.gain == kept_writing && rejected.reads_wait_for_min_isr && !rejected.was_lucky);
  const Trade lossy =
      trade_after("lag broker 0 9s\nlag broker 2 9s\nadvance 5s\nkill broker 1\nlag broker 0 0s\nlag broker 2 0s\nadvance 20s", 1);
  EXPECT_TRUE(lossy.gain == shorter_wait && !lossy.was_lucky && !lossy.reads_wait_for_min_isr);
  EXPECT_GT(lossy.lost_with_one, 0);
  EXPECT_EQ(lossy.lost_with_all, 0);
}

TEST(Reruns, NoTradeIsClaimedIfAnActionFailed) {
  std::vector<RerunRow> rows = rows_after("advance 1s");
  rows.at(2).refused = Text("rejected");
  EXPECT_FALSE(trade_of(rows, kDefaults));
}

TEST(Reruns, ALongRunReportsProgressInShortSlices) {
  scenario::Comparison comparison = comparison_of("advance 2h\nkill broker 0\nadvance 20s");
  double progress = -1;
  for (int slice = 0; slice < 5; ++slice) {
    ASSERT_TRUE(comparison.step().value());
    EXPECT_GT(comparison.table().progress, progress);
    progress = comparison.table().progress;
  }
  // There are seven runs, so these slices cover less than three virtual minutes.
  EXPECT_LT(progress, 180.0 / 7220 / 7);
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
