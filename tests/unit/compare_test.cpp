// One scenario under several settings. The accident: followers fall behind, then the leader dies with what only it has.
#include <gtest/gtest.h>

#include "core/scenario/compare/compare.h"

namespace hw::scenario {
namespace compare_test {

constexpr const char* kAccident =
    "cluster brokers=3\n"
    "topic create orders assignment=0:1:2\n"
    "advance 1s\n"
    "producer start p topic=orders rate=10/s key=sequence acks=1\n"
    "advance 4s\n"
    "freeze replica orders-0 1\n"
    "freeze replica orders-0 2\n"
    "advance 1s\n"
    "kill broker 0\n"
    "thaw replica orders-0 1\n"
    "thaw replica orders-0 2\n"
    "advance 30s\n";

CompareTable compared(const char* text, const std::vector<std::string>& vary, std::int64_t seeds = 1) {
  const Result<Scenario> scenario = parse_scenario("accident.hw", text);
  EXPECT_TRUE(scenario.ok());
  std::vector<Vary> settings;
  for (const std::string& one : vary) settings.push_back(read_vary(one).value());
  const Result<CompareTable> table = compare(scenario.value(), settings, seeds);
  EXPECT_TRUE(table.ok()) << (table.ok() ? "" : table.error().text.english());
  return table.ok() ? table.value() : CompareTable{};
}

TEST(Compare, AProducerThatCannotStartHasNoFigures) {
  const std::string shown = show_compared(compared(kAccident, {"acks=2"}));
  EXPECT_EQ(shown.find(" 0 "), std::string::npos) << shown;
  EXPECT_NE(shown.find("Invalid value 2"), std::string::npos) << shown;
}

TEST(Compare, AcksDecideWhatIsLost) {
  const CompareTable table = compared(kAccident, {"acks=0,1,all"});
  ASSERT_EQ(table.rows.size(), 3u);
  const Compared &none = table.rows[0], &one = table.rows[1], &all = table.rows[2];
  EXPECT_EQ(none.mean.acked, 0);
  EXPECT_GT(none.mean.lost_unconfirmed, 0);
  EXPECT_GT(one.mean.lost, 0);
  EXPECT_EQ(all.mean.lost, 0);
  EXPECT_GT(all.mean.acked, 0);
  EXPECT_FALSE(none.present);
  EXPECT_TRUE(one.present);
  // Nobody writes until the controller has missed the leader for its session timeout.
  EXPECT_GT(one.mean.no_writes_s, 5);
  EXPECT_LT(one.mean.no_writes_s, 12);
}

TEST(Compare, EachCombinationIsARow) {
  const CompareTable table = compared(kAccident, {"acks=1,all", "min.insync.replicas=1,2,3"});
  ASSERT_EQ(table.rows.size(), 6u);
  EXPECT_EQ(table.rows[0].values, (std::vector<std::string>{"1", "1"}));
  EXPECT_EQ(table.rows[5].values, (std::vector<std::string>{"all", "3"}));
  EXPECT_TRUE(table.rows[0].present);
  // Two are left of three: with all three required nothing is written after the accident, unless nobody asks for it.
  EXPECT_LT(table.rows[5].mean.acked, table.rows[4].mean.acked);
  EXPECT_EQ(table.rows[2].mean.acked, table.rows[0].mean.acked);
  const std::string text = show_compared(table);
  EXPECT_NE(text.find("<- current settings"), std::string::npos);
  EXPECT_EQ(text.find("out of order"), std::string::npos);
}

TEST(Compare, ReplicationIsThatOfTheTopics) {
  const CompareTable table = compared(kAccident, {"replication=1,3"});
  ASSERT_EQ(table.rows.size(), 2u);
  EXPECT_FALSE(table.rows[0].present);
  EXPECT_TRUE(table.rows[1].present);
  // With the only copy on the dead broker nothing is lost for good, and nothing can be written.
  EXPECT_GT(table.rows[0].mean.no_writes_s, 25);
}

TEST(Compare, SeedsGiveMeanAndWorst) {
  const CompareTable table = compared("cluster brokers=3\n"
                                      "topic create t partitions=3 replication=3\n"
                                      "jitter 0<->1 400ms\n"
                                      "producer start p topic=t rate=20/s\n"
                                      "advance 10s\n",
                                      {"acks=1,all"}, 4);
  for (const Compared& row : table.rows) {
    EXPECT_GT(row.mean.p99_ms, 0);
    EXPECT_GE(row.worst.p99_ms, row.mean.p99_ms);
  }
  ASSERT_EQ(table.rows.size(), 2u);
  EXPECT_GT(table.rows[1].worst.p99_ms, table.rows[1].mean.p99_ms) << "with jitter, the latency of acks=all depends on the seed";
}

TEST(Compare, TheWorstSeedHasTheFewestAcknowledgedRecords) {
  const CompareTable table = compared("cluster brokers=3\n"
                                      "topic create t partitions=3 replication=3\n"
                                      "jitter 0<->1 400ms\n"
                                      "producer start p topic=t rate=20/s\n"
                                      "advance 10s\n",
                                      {"acks=all"}, 4);
  ASSERT_EQ(table.rows.size(), 1u);
  EXPECT_GT(table.rows[0].worst.acked, 0);
  EXPECT_LT(table.rows[0].worst.acked, table.rows[0].mean.acked);
}

TEST(Compare, WhatCannotBeComparedIsSaid) {
  EXPECT_EQ(read_vary("acks").error().text, "acks: expected a setting and its values, such as acks=0,1,all");
  EXPECT_FALSE(read_vary("no.such=1").ok());
  EXPECT_FALSE(read_vary("min.insync.replicas=0").ok());
  EXPECT_FALSE(read_vary("replication=x").ok());
  const Scenario broken = parse_scenario("broken.hw", "cluster brokers=3\nkill broker 7\n").value();
  const Result<CompareTable> table = compare(broken, {read_vary("acks=1,all").value()}, 1);
  ASSERT_FALSE(table.ok());
  EXPECT_EQ(table.error().text.english().substr(0, 12), "broken.hw:2:");
  EXPECT_FALSE(compare(broken, {read_vary("acks=1,all").value()}, 1000000).ok());
}

}  // namespace compare_test
}  // namespace hw::scenario
