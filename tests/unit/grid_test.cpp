// The rows, cells and summary of Compare settings.
#include <gmock/gmock.h>

#include "core/engine/grid_runs.h"
#include "core/explain/grid_document.h"
#include "core/scenario/compare/run_cost.h"
#include "core/server/whole_grid.h"

namespace hw::explain::grid_test {

using enum api::GridColumn;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kDefaultCluster =
    "cluster brokers=3\ntopic create t partitions=6 replication=3\nproducer start p topic=t rate=10/s key=sequence\n"
    "consumer start c group=g topic=t\n";

scenario::Scenario parsed(const std::string& text) { return scenario::parse_scenario("run.hw", text).value(); }

api::CompareGrid grid_of(const std::string& text, std::vector<std::string> vary = {}) {
  return server::whole_grid(parsed(text), {.vary = std::move(vary)}).value();
}

GridOutcome outcome_at(const api::CompareGrid& grid, std::size_t row, api::GridColumn column,
                       Duration budget = kDefaultLatencyBudget) {
  return outcome_of(grid.cell(grid.rows.at(row), column), budget);
}

std::string markdown_of(const api::CompareGrid& grid, Duration budget = kDefaultLatencyBudget) {
  return grid_markdown(sheet_of(grid, budget), &Text::english);
}

TEST(Grid, AgreesWithTheTextbookForTheDefaultCluster) {
  const api::CompareGrid grid = grid_of(kDefaultCluster);
  std::vector<std::string> safe;
  for (const SheetRow& row : sheet_of(grid, secs(1)).rows)
    if (row.loses_nothing) safe.push_back(row.name);
  EXPECT_THAT(safe, ElementsAre("acks=all, min ISR 2", "acks=all, min ISR 3"));
  EXPECT_TRUE(grid.rows.at(2).is_current);
  EXPECT_EQ(outcome_at(grid, 1, lagging_followers), GridOutcome::lost);
  EXPECT_EQ(outcome_at(grid, 2, last_replica), GridOutcome::lost);
  EXPECT_EQ(outcome_at(grid, 3, killed_leader), GridOutcome::stalled);
  EXPECT_EQ(outcome_at(grid, 3, killed_leader, secs(15)), GridOutcome::fine);
  EXPECT_THAT(markdown_of(grid), HasSubstr("only acks=all, min ISR 2 or 3 lost nothing. Most available: acks=all, min ISR 2,"));
  EXPECT_THAT(markdown_of(grid), HasSubstr("None meets the budget of 1 s: a killed leader costs 9"));
}

TEST(Grid, WithoutElrTheSummaryNamesTheOneFailureThatNoRowSurvives) {
  const api::CompareGrid grid = grid_of("cluster brokers=3 preset=3.9\ntopic create t partitions=6 replication=3");
  EXPECT_THAT(markdown_of(grid),
              HasSubstr("No row kept every record in these failures. 3 rows lost records only in “Last replica loses power”."));
}

TEST(Grid, TheStartOfAClusterIsNotPartOfAnyFailure) {
  EXPECT_EQ(outcome_at(grid_of(kDefaultCluster), 3, no_failure, millis(50)), GridOutcome::fine);
}

TEST(Grid, AStuckRunMeetsNoBudget) {
  const api::CompareGrid grid = grid_of(kDefaultCluster);
  EXPECT_EQ(outcome_at(grid, 3, two_brokers, secs(600)), GridOutcome::blocked);
  EXPECT_EQ(outcome_at(grid, 4, killed_leader, secs(600)), GridOutcome::blocked);
}

TEST(Grid, RejectedSettingsHaveNoFiguresAndNeverWin) {
  for (const char* vary : {"replication=4", "broker.session.timeout.ms=1000"}) {
    const api::CompareGrid grid = grid_of(kDefaultCluster, {vary});
    for (const SheetRow& row : sheet_of(grid, secs(1)).rows)
      EXPECT_TRUE(row.cells.empty() && !row.rejection.empty() && !row.loses_nothing) << vary;
    EXPECT_THAT(markdown_of(grid), HasSubstr("Kafka rejects the settings of every row."));
  }
  const api::CompareGrid grid = grid_of(kDefaultCluster, {"enable.idempotence=true"});
  EXPECT_THAT(rejection_of(grid, grid.rows.at(1)).english(), HasSubstr("acks"));
  EXPECT_TRUE(rejection_of(grid, grid.rows.at(2)).empty());
}

TEST(Grid, AShortSessionTimeoutTurnsAPauseIntoAFailover) {
  const api::CompareGrid grid =
      grid_of(kDefaultCluster, {"acks=all", "min.insync.replicas=2", "broker.session.timeout.ms=9000,3000"});
  EXPECT_FALSE(grid.cell(grid.rows.at(0), brief_pause)->has_failover);
  EXPECT_TRUE(grid.cell(grid.rows.at(1), brief_pause)->has_failover);
  EXPECT_LT(grid.cell(grid.rows.at(1), killed_leader)->cost.longest_wait.time, secs(5));
  EXPECT_FALSE(grid.rows.at(1).apply);
}

TEST(Grid, NoOtherMomentOfAKillIsWorseThanTheColumn) {
  const std::vector<std::string> vary{"acks=all", "min.insync.replicas=2", "broker.session.timeout.ms=3000"};
  for (int ms = 5000; ms < 7000; ms += 400) {
    const api::CompareGrid grid = grid_of(fmt::format("{}advance {}ms\nkill broker 0", kDefaultCluster, ms), vary);
    const auto wait = [&grid](api::GridColumn column) { return grid.cell(grid.rows.front(), column)->cost.longest_wait.time.ms(); };
    // A producer finds the new leader only at its next retry, up to a second later.
    EXPECT_LE(wait(own_run), wait(killed_leader) + 1000) << ms;
    EXPECT_GE(wait(killed_leader), 2700);
  }
}

TEST(Grid, TheRackThatIsLostIsTheOneThatHoldsAWholePartition) {
  const api::CompareGrid grid =
      grid_of("cluster brokers=6 racks=a,a,b,b,c,c\ntopic create t assignment=0:2,1:4,0:3,4:5", {"acks=1"});
  EXPECT_EQ(outcome_at(grid, 0, lost_rack), GridOutcome::blocked);
}

TEST(Grid, AnAppliedReplicationFactorCostsWhatItsRowSaid) {
  const std::string cluster =
      "cluster brokers=6 racks=a,a,b,b,c,c\ntopic create t partitions=24 replication=3\nproducer start p topic=t rate=200/s "
      "key=sequence\n";
  const auto traffic = [](const api::CompareGrid& grid) { return grid.cell(grid.rows.front(), no_failure)->rack_bytes_per_s; };
  const double applied = traffic(grid_of(cluster + "topic alter t replication=4\nadvance 5s", {"acks=1"}));
  EXPECT_NEAR(traffic(grid_of(cluster, {"acks=1", "replication=4"})), applied, applied / 50);
}

TEST(Grid, AFailureFindsThePartitionOfAProducerWithoutKeys) {
  for (int seed = 1; seed <= 6; ++seed) {
    const api::CompareGrid grid = grid_of(
        fmt::format("cluster brokers=6 seed={}\ntopic create t partitions=12 replication=3\nproducer start p topic=t rate=2/s",
                    seed),
        {"acks=1"});
    EXPECT_EQ(outcome_at(grid, 0, lagging_followers), GridOutcome::lost) << seed;
  }
}

TEST(Grid, RacksAddColumnsAndTraffic) {
  const api::CompareGrid grid =
      grid_of("cluster brokers=6 racks=a,b,c,a,b,c\ntopic create t partitions=6 replication=3", {"acks=1", "replication=1,2,3"});
  EXPECT_TRUE(grid.has_added_producer);
  EXPECT_EQ(grid.columns.front(), no_failure);
  EXPECT_EQ(grid.columns.back(), isolated_rack);
  const auto traffic = [&grid](std::size_t row) { return grid.cell(grid.rows.at(row), no_failure)->rack_bytes_per_s; };
  EXPECT_EQ(traffic(0), 0);
  EXPECT_GT(traffic(1), 0);
  EXPECT_NEAR(traffic(2), 2 * traffic(1), traffic(1) / 10);
}

TEST(Grid, MoreReplicasThanTheTopicHasArePlaced) {
  const api::CompareGrid grid =
      grid_of("cluster brokers=3\ntopic create t assignment=0,1,2\nproducer start p topic=t key=sequence", {"replication=3"});
  EXPECT_TRUE(loses_nothing(grid.rows.at(3)));
}

TEST(Grid, TheUsersRunGoesOnUntilItsLastActionHasHadItsEffects) {
  const api::CompareGrid grid =
      grid_of(std::string(kDefaultCluster) + "advance 5s\nlag broker 0 9s\nlag broker 2 9s\nadvance 3s\nkill broker 1");
  EXPECT_EQ(outcome_at(grid, 1, own_run), GridOutcome::lost);
}

TEST(Grid, AnUnfinishedGridClaimsNothing) {
  engine::GridRuns runs(scenario::plan_grid(scenario::own_run_of(parsed(kDefaultCluster)).value(), {}).value(),
                        engine::GridRuns::Cores::one);
  while (runs.finished_cells() < 7) runs.work();
  const std::string text = markdown_of(runs.grid().value());
  EXPECT_THAT(text, HasSubstr("7 of 45 cells done"));
  EXPECT_THAT(text, HasSubstr("… running"));
  EXPECT_THAT(text, Not(HasSubstr("✓ acks")));
}

TEST(Grid, RefusesWhatItCannotRun) {
  const auto error_of = [](const std::string& text, const api::CompareWanted& wanted) {
    return server::whole_grid(parsed(text), wanted).error().text.english();
  };
  EXPECT_THAT(error_of(kDefaultCluster, {.vary = {"brokers:min.insync.replicas=x"}}), HasSubstr("whole number"));
  EXPECT_THAT(error_of("cluster brokers=3", {}), HasSubstr("needs a topic"));
  EXPECT_THAT(error_of(kDefaultCluster, {.topic = "other"}), HasSubstr("no topic other"));
  EXPECT_THAT(error_of(kDefaultCluster, {.vary = {"linger.ms=1,2,3,4,5", "retries=1,2,3,4,5"}}), HasSubstr("more than 120 rows"));
}

api::RunCost cost_after(const std::string& lines) {
  return scenario::cost_in(scenario::run_scenario(parsed(kDefaultCluster + lines)).value().cluster().world());
}

TEST(Grid, AKillDelaysTheConsumer) {
  const api::Waited delay = cost_after("advance 10s\nkill broker 1\nadvance 20s").read_delay.value_or(api::Waited{});
  EXPECT_FALSE(delay.is_lower_bound);
  // The session of the broker ends 9 s after its last heartbeat, which is at most 2 s before the kill.
  EXPECT_THAT(delay.time.ms(), testing::AllOf(testing::Gt(7000), testing::Lt(10000)));
}

TEST(Grid, RecordsThatStillWaitGiveLowerBounds) {
  const api::RunCost cost = cost_after("advance 10s\nlag broker 1 60s\nlag broker 2 60s\nadvance 25s");
  const api::Waited latency = cost.usual_latency.value_or(api::Waited{});
  // Of 350 records, 100 were acknowledged at once, so the median is the 75th newest of the others.
  EXPECT_TRUE(latency.is_lower_bound && cost.longest_wait.is_lower_bound);
  EXPECT_NEAR(latency.time.seconds(), 7.5, 0.5);
  EXPECT_NEAR(cost.longest_wait.time.seconds(), 25, 0.5);
}

}  // namespace hw::explain::grid_test
