// What the cards and the caption say that a failure has cost the clients.
#include "core/explain/client_cost.h"

#include <gtest/gtest.h>

#include "tests/unit/explained_run.h"

namespace hw::explain::client_cost_test {

using Kind = ReadProgress::Kind;

class ClientCost : public testing::Test {
 protected:
  ReadProgress progress() const { return read_progress_of(run_.snapshot(), run_.snapshot().consumers.front()); }
  bool has_aftermath() { return aftermath_of(run_.snapshot(), run_.recent()).has_value(); }
  Aftermath aftermath() { return aftermath_of(run_.snapshot(), run_.recent()).value_or(Aftermath{}); }

  tests::ExplainedRun run_{{"cluster brokers=3", "topic create t assignment=0:1:2,1:2:0",
                            "producer start p topic=t acks=all key=sequence",
                            "consumer start c group=g topic=t auto.offset.reset=earliest", "advance 60s"}};
};

TEST_F(ClientCost, AKilledFollowerStallsWritesUntilItIsFenced) {
  EXPECT_EQ(stalled_client(run_.snapshot()), "");
  run_.run({"kill broker 2", "advance 5s"});
  EXPECT_EQ(stalled_client(run_.snapshot()), "p");
  EXPECT_FALSE(has_aftermath());
  run_.run({"advance 10s"});
  const Event* fencing = run_.recent().latest([](const Event& event) { return event.kind == EventKind::broker_fenced; });
  ASSERT_NE(fencing, nullptr);
  ASSERT_NE(aftermath().writes, nullptr);
  EXPECT_NEAR(aftermath().writes->end.seconds(), fencing->time.seconds(), 0.2);
  EXPECT_EQ(aftermath().awaited_follower, BrokerId{2});
  // This snapshot has no what-if results, so it must not promise that the next failure is survived.
  EXPECT_EQ(aftermath().next_failure, NextFailure::unknown);
}

TEST_F(ClientCost, AControlledShutdownMovesALeaderWithoutAStall) {
  run_.run({"stop broker 0", "advance 5s"});
  ASSERT_TRUE(has_aftermath());
  EXPECT_EQ(aftermath().writes, nullptr);
  EXPECT_EQ(aftermath().awaited_follower, kNoBroker);
}

TEST_F(ClientCost, OnlyALoneConsumerHasReadEverything) {
  EXPECT_EQ(progress().kind, Kind::complete);
  run_.run({"consumer start d group=g topic=t", "advance 15s"});
  EXPECT_EQ(progress().kind, Kind::complete_while_assigned);
}

TEST_F(ClientCost, AConsumerMissesTheRecordsThatAnElectionLost) {
  run_.run({"freeze replica t-0 1", "produce t-0 count=5 acks=1", "advance 3s"});
  EXPECT_FALSE(progress().is_up_to_date());
  run_.run({"kill broker 0", "advance 30s"});
  EXPECT_EQ(progress().kind, Kind::missed_lost);
  EXPECT_EQ(progress().records, 5);
}

}  // namespace hw::explain::client_cost_test
