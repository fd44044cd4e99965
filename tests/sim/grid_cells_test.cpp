// Each cell of a grid is played as an ordinary scenario. The oracle reads only what `ledger` and `latency` print.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <random>
#include <regex>

#include "core/explain/grid_sheet.h"
#include "core/server/whole_grid.h"

namespace hw::tests::grid_cells {
namespace {

struct SeededCluster {
  std::string scenario;
  api::CompareWanted wanted;
};

SeededCluster seeded_cluster(unsigned seed) {
  std::mt19937 random(seed);
  const auto pick = [&random](std::initializer_list<const char*> choices) { return std::data(choices)[random() % choices.size()]; };
  const char* nodes =
      pick({"brokers=3", "brokers=4 controllers=3", "brokers=6 racks=a,b,c,a,b,c", "brokers=3 preset=3.9", "brokers=3 preset=2.8"});
  const char* topic = pick({"partitions=1 replication=3", "partitions=6 replication=3", "partitions=4 replication=2"});
  const char* load = pick({"rate=10/s key=sequence", "rate=2/s", "rate=60/s key=random:5",
                           "rate=20/s key=sequence delivery.timeout.ms=6000 request.timeout.ms=2000"});
  const char* actions =
      pick({"kill broker 1\nadvance 2s", "stop broker 0\nadvance 5s\nstart broker 0", "isolate broker 2\nadvance 12s\nheal"});
  const char* vary =
      pick({"linger.ms=20", "replication=1,3", "unclean.leader.election.enable=true", "replica.lag.time.max.ms=2000"});
  return {
      fmt::format(
          "cluster {} seed={}\ntopic create t {}\nproducer start p topic=t {}\nconsumer start c group=g topic=t\nadvance 4s\n{}\n",
          nodes, seed, topic, load, actions),
      {.vary = {vary}}};
}

double sum_of(const std::string& text, const char* pattern) {
  double sum = 0;
  const std::regex number(pattern);
  for (std::sregex_iterator each(text.begin(), text.end(), number), end; each != end; ++each) sum += std::stod(each->str(1));
  return sum;
}

/// The longest time in `latency`, in milliseconds, and the most by which its wording can differ from the truth.
std::pair<double, double> longest_wait_in(const std::string& latency) {
  std::pair<double, double> longest{0, 1};
  const std::regex time(R"((?:max|longest wait, without an acknowledgement:) ([\d.]+) (ms|s|min))");
  for (std::sregex_iterator each(latency.begin(), latency.end(), time), end; each != end; ++each) {
    const std::map<std::string, double> units{{"ms", 1}, {"s", 1000}, {"min", 60000}};
    const double unit = units.at(each->str(2));
    longest = std::max(longest, {std::stod(each->str(1)) * unit, std::max(1.0, unit / 10)});
  }
  return longest;
}

void expect_same_when_played(const api::GridCell& cell, bool has_acks) {
  const std::string text = scenario::scenario_text(*cell.script);
  SCOPED_TRACE(text);
  scenario::Session session = scenario::run_scenario(scenario::parse_scenario("cell.hw", text).value()).value();
  const std::string ledger = session.execute(cmd::Ledger{}).output;
  const std::string latency = session.execute(cmd::Latency{.client = "p"}).output;
  EXPECT_EQ(sum_of(ledger, R"(: sent (\d+))"), cell.fared.sent) << ledger;
  EXPECT_EQ(sum_of(ledger, R"(, failed (\d+))"), cell.fared.refused) << ledger;
  EXPECT_EQ(sum_of(ledger, R"(acknowledged and then lost (\d+))"), cell.fared.lost) << ledger;
  EXPECT_EQ(sum_of(latency, R"(, lost (\d+))"), cell.fared.lost + cell.fared.lost_unconfirmed) << latency;
  EXPECT_EQ(sum_of(latency, R"(\((\d+) of them have reached no broker)"), cell.fared.undelivered) << latency;
  const auto [longest, rounding] = longest_wait_in(latency);
  // `latency` has no time for a record that needs no acknowledgement.
  if (has_acks) {
    EXPECT_NEAR(longest, cell.cost.longest_wait.time.seconds() * 1000, rounding) << latency;
  }
}

TEST(GridCells, GiveTheSameFiguresAsOrdinaryScenarios) {
  std::map<explain::GridOutcome, int> seen;
  for (unsigned seed = 1; seed <= 12; ++seed) {
    const SeededCluster cluster = seeded_cluster(seed);
    SCOPED_TRACE(cluster.scenario);
    const api::CompareGrid grid =
        server::whole_grid(scenario::parse_scenario("own.hw", cluster.scenario).value(), cluster.wanted).value();
    ASSERT_TRUE(grid.is_finished());
    for (const api::GridRow& row : grid.rows) {
      for (const auto& cell : row.cells) {
        ++seen[explain::outcome_of(cell.get(), explain::kDefaultLatencyBudget)];
        if (cell->script) {
          expect_same_when_played(*cell, row.acks != "0");
        } else {
          EXPECT_EQ(cell->not_run.id(), "grid.not_run.no_follower"_msg) << cell->not_run;
        }
      }
    }
  }
  using enum explain::GridOutcome;
  for (const explain::GridOutcome outcome : {fine, stalled, blocked, failed, lost})
    EXPECT_GT(seen[outcome], 0) << explain::look_of(outcome).name;
}

}  // namespace
}  // namespace hw::tests::grid_cells
