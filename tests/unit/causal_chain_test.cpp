// Which action the summary of recent events names, and what it counts as the effects.
#include "core/explain/causal_chain.h"

#include <gtest/gtest.h>

#include "tests/unit/explained_run.h"

namespace hw::explain::causal_chain_test {

using tests::ExplainedRun;

class RecentChain : public testing::Test {
 protected:
  static std::vector<int> brokers_of(const std::vector<const Event*>& events) {
    std::vector<int> brokers;
    brokers.reserve(events.size());
    for (const Event* event : events) brokers.push_back(event->broker.v);
    return brokers;
  }
  void freeze_followers() { run_.run({"freeze replica t-0 1", "freeze replica t-0 2"}); }
  LossCounts loss() { return loss_of(most_serious_chain(run_.recent()), run_.snapshot()); }

  ExplainedRun run_{{"cluster brokers=4", "topic create t assignment=0:1:2,1:2:3", "advance 2s"}};
};

TEST_F(RecentChain, CreatingTheClusterIsNoAction) {
  EXPECT_TRUE(run_.recent().actions.empty());
  EXPECT_TRUE(most_serious_chain(run_.recent()).roots.empty());
}

TEST_F(RecentChain, AKillHasNoEffectOnPartitionsUntilTheBrokerIsFenced) {
  run_.run({"kill broker 0", "advance 1s"});
  EXPECT_EQ(brokers_of(most_serious_chain(run_.recent()).roots), std::vector{0});
  EXPECT_EQ(changes_of(most_serious_chain(run_.recent()).effects), RecentChanges{});
  run_.run({"advance 11s"});
  const CausalChain chain = most_serious_chain(run_.recent());
  EXPECT_EQ(chain.latest(EventKind::records_lost), nullptr);
  const RecentChanges changes = changes_of(chain.effects);
  EXPECT_EQ(changes.leaders.size(), 1U);
  EXPECT_EQ(changes.leaders.at(run_.first_partition()), (LeaderChange{BrokerId{0}, BrokerId{1}}));
  EXPECT_EQ(changes.isr.at({run_.first_partition(), BrokerId{0}}), IsrChange::left);
}

TEST_F(RecentChain, ALaterHarmlessActionIsNotBlamedForAFailover) {
  run_.run({"kill broker 0", "advance 2s", "topic create u assignment=3", "advance 10s"});
  const CausalChain chain = most_serious_chain(run_.recent());
  ASSERT_EQ(chain.roots.size(), 1U);
  EXPECT_EQ(chain.roots[0]->reason, EventReason::killed);
  EXPECT_FALSE(is_current_action(*chain.roots[0], run_.recent()));
  EXPECT_EQ(chain_of_last_action(run_.recent()).roots.at(0)->kind, EventKind::topic_created);
}

TEST_F(RecentChain, BrokersThatFailTogetherAreBothCauses) {
  run_.run({"kill broker 0", "kill broker 3", "advance 1s"});
  EXPECT_EQ(brokers_of(chain_of_last_action(run_.recent()).roots), (std::vector{0, 3}));
  run_.run({"advance 11s"});
  EXPECT_EQ(brokers_of(most_serious_chain(run_.recent()).roots), (std::vector{0, 3}));
}

TEST_F(RecentChain, ARequestedElectionIsItsOwnCause) {
  run_.run({"stop broker 0", "advance 5s", "start broker 0", "advance 10s"});
  EXPECT_EQ(changes_of(run_.recent().all).isr.at({run_.first_partition(), BrokerId{0}}), IsrChange::joined);
  run_.run({"elect preferred all", "advance 1s"});
  for (const CausalChain& chain : {most_serious_chain(run_.recent()), chain_of_last_action(run_.recent())}) {
    ASSERT_EQ(chain.roots.size(), 1U);
    EXPECT_EQ(chain.roots[0]->kind, EventKind::leader_changed);
  }
}

TEST_F(RecentChain, ALossCountsEachKindOfRecordOnce) {
  freeze_followers();
  run_.run({"produce t-0 count=5 acks=1", "produce t-0 count=2 acks=0", "advance 1s", "kill broker 0", "advance 12s"});
  EXPECT_EQ(loss().lost, 7);
  EXPECT_TRUE(loss().is_due_to_acks);
}

TEST_F(RecentChain, ADeposedLeaderLosesWhatItAcknowledgesAfterTheElection) {
  run_.run({"producer start p topic=t partition=0 rate=10/s acks=1", "advance 1s", "pause broker 0", "advance 12s",
            "resume broker 0", "advance 2s"});
  const std::int64_t lost = run_.snapshot().producers.front().ledger.acked_then_lost;
  EXPECT_GT(lost, 0);
  EXPECT_EQ(loss().lost, lost);
}

TEST(RecentLoss, ARecoveryIncludesWhatTheDeposedLeaderAcceptedAfterTheElection) {
  ExplainedRun run({"cluster brokers=2 racks=east,west", "topic create t assignment=1:0",
                    "producer start p topic=t client.rack=west acks=1", "advance 5s", "isolate rack west", "advance 13s",
                    "producer stop p", "advance 1s"});
  const std::int64_t lost = run.snapshot().producers.front().ledger.acked_then_lost;
  run.run({"stop broker 0", "advance 1s", "heal", "advance 5s", "elect unclean t-0", "advance 1s"});
  ASSERT_EQ(run.snapshot().producers.front().ledger.acked_then_lost, 0);
  CausalChain chain;
  for (std::size_t position = 0; position < run.log().size; ++position) chain.effects.push_back(&run.log().at(position));
  ASSERT_NE(chain.latest(EventKind::records_lost), nullptr);
  ASSERT_LT(chain.latest(EventKind::records_lost)->count, lost);
  EXPECT_EQ(loss_of(chain, run.snapshot()).lost, 0);
}

TEST_F(RecentChain, ReassignmentsOfOneActionAreCountedTogether) {
  run_.run({"broker add 4", "advance 2s", "pause broker 4", "advance 1s", "reassign t-0 replicas=0,3,4",
            "reassign t-1 replicas=1,2,0", "advance 2s"});
  const Reassignments all = reassignments_of(most_serious_chain(run_.recent()), run_.recent(), run_.snapshot());
  EXPECT_EQ(all.running, 1);
  EXPECT_EQ(all.complete, 1);
}

TEST_F(RecentChain, SendingEndsWhenNoRecordIsOutstanding) {
  run_.run({"produce t count=3", "advance 5s"});
  EXPECT_TRUE(has_finished_sending(*run_.recent().actions.at(0), run_.snapshot()));
  run_.run({"kill broker 0", "advance 5s"});
  EXPECT_FALSE(has_finished_sending(*run_.recent().actions.at(0), run_.snapshot()));
}

}  // namespace hw::explain::causal_chain_test
