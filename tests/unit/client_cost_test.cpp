// What the cards and the caption say that a failure has cost the clients.
#include "core/explain/client_cost.h"

#include <gtest/gtest.h>

#include "core/explain/client_claims.h"
#include "core/explain/situation.h"
#include "tests/unit/explained_run.h"

namespace hw::explain::client_cost_test {

using Kind = ReadProgress::Kind;

class ClientCost : public testing::Test {
 protected:
  ReadProgress progress() const { return read_progress_of(run_.snapshot(), run_.snapshot().consumers.front()); }
  std::optional<Claim> claim(ClaimKind kind) {
    for (const Claim& each : situation_of(run_.snapshot(), run_.recent()).claims)
      if (each.kind == kind) return each;
    return std::nullopt;
  }

  tests::ExplainedRun run_{{"cluster brokers=3", "topic create t assignment=0:1:2,1:2:0",
                            "producer start p topic=t acks=all key=sequence",
                            "consumer start c group=g topic=t auto.offset.reset=earliest", "advance 60s"}};
};

TEST_F(ClientCost, AKilledFollowerStallsWritesUntilItIsFenced) {
  const ClientIndex producer = run_.snapshot().producers.front().index;
  EXPECT_FALSE(stall_of(run_.snapshot(), producer));
  run_.run({"kill broker 2", "advance 5s"});
  EXPECT_TRUE(stall_of(run_.snapshot(), producer));
  EXPECT_FALSE(claim(ClaimKind::writes_resumed));
  run_.run({"advance 10s"});
  const Event* fencing = run_.recent().latest([](const Event& event) { return event.kind == EventKind::broker_fenced; });
  ASSERT_NE(fencing, nullptr);
  ASSERT_TRUE(claim(ClaimKind::writes_resumed));
  EXPECT_NEAR(claim(ClaimKind::writes_resumed)->as<claim::Stall>().longest.seconds(), fencing->time.seconds() - 60, 0.2);
}

TEST_F(ClientCost, AControlledShutdownMovesALeaderWithoutAStall) {
  run_.run({"stop broker 0", "advance 5s"});
  EXPECT_TRUE(claim(ClaimKind::uninterrupted));
  EXPECT_FALSE(claim(ClaimKind::writes_resumed));
}

TEST_F(ClientCost, TheSlowestRecordOutlastsAChangeToAcksZero) {
  run_.run({"lag broker 2 22s", "advance 40s", "producer set p acks=0", "lag broker 1 60s", "kill broker 0"});
  Duration slowest;
  for (int second = 0; second < 40; ++second) {
    run_.run({"advance 1s"});
    EXPECT_GE(run_.snapshot().producers.front().longest_ack_wait, slowest);
    slowest = run_.snapshot().producers.front().longest_ack_wait;
  }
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
