// Each condition of an exercise, in a run that meets it and in one that does not.
#include "core/explain/goals.h"

#include <gtest/gtest.h>

#include "tests/unit/explained_run.h"

namespace hw::explain::goals_test {

using api::GoalKind;
using tests::ExplainedRun;
using Outcome = ExerciseState::Outcome;
using Status = GoalState::Status;

class Goals : public testing::Test {
 protected:
  ExerciseState state(const std::vector<api::GoalCondition>& conditions, Time start = Time{} + secs(1)) {
    return exercise_state_of(conditions, run_.snapshot(), run_.log(), start);
  }
  Status status(GoalKind kind, std::int32_t number = 0) { return state({{kind, number, "p"}}).goals.front().status; }

  ExplainedRun run_{{"cluster brokers=3", "topic create t assignment=0:1:2 min.insync.replicas=2", "advance 2s"}};
};

TEST_F(Goals, AKilledReplicaCountsAsMissingBeforeItIsFenced) {
  for (const GoalKind kind : {GoalKind::online, GoalKind::in_sync, GoalKind::spare_replica}) EXPECT_EQ(status(kind), Status::met);
  run_.run({"kill broker 0", "advance 1s"});
  for (const GoalKind kind : {GoalKind::online, GoalKind::in_sync, GoalKind::spare_replica}) EXPECT_EQ(status(kind), Status::open);
  run_.run({"advance 12s"});
  EXPECT_EQ(status(GoalKind::online), Status::met);
}

TEST_F(Goals, DeletingTheTopicSolvesNothing) {
  EXPECT_EQ(status(GoalKind::replicas, 3), Status::met);
  EXPECT_EQ(status(GoalKind::replicas, 4), Status::open);
  run_.run({"topic delete t", "advance 1s"});
  EXPECT_EQ(state({{GoalKind::online}}).outcome, Outcome::undecided);
}

TEST_F(Goals, DeletingTheTopicLosesItsRecords) {
  run_.run({"produce t count=5", "topic delete t", "advance 1s"});
  EXPECT_EQ(status(GoalKind::no_loss), Status::broken);
}

TEST_F(Goals, AnIsrMayShrinkToItsFloor) {
  run_.run({"stop broker 1", "advance 2s"});
  EXPECT_EQ(status(GoalKind::isr, 2), Status::kept);
  EXPECT_EQ(status(GoalKind::isr, 3), Status::broken);
}

TEST_F(Goals, EnablingUncleanElectionsCountsAsOne) {
  run_.run({"set topic t unclean.leader.election.enable=false"});
  EXPECT_EQ(status(GoalKind::no_unclean), Status::kept);
  run_.run({"set topic t unclean.leader.election.enable=true"});
  EXPECT_EQ(status(GoalKind::no_unclean), Status::broken);
}

TEST_F(Goals, DurableNeedsAcksAllOfEveryRunningProducer) {
  run_.run({"producer start p topic=t rate=10/s acks=1"});
  EXPECT_EQ(status(GoalKind::durable), Status::open);
  run_.run({"producer stop p", "advance 1s"});
  EXPECT_EQ(status(GoalKind::durable), Status::met);
}

TEST_F(Goals, AMovedLeaderIsNoRejectionButMinIsrIs) {
  run_.run({"producer start p topic=t rate=10/s acks=all", "advance 1s", "stop broker 0", "advance 5s"});
  EXPECT_EQ(state({{GoalKind::writing, 0, "p"}, {GoalKind::no_rejection}}).outcome, Outcome::solved);
  run_.run({"stop broker 1", "advance 5s"});
  EXPECT_EQ(status(GoalKind::writing), Status::open);
  EXPECT_EQ(status(GoalKind::no_rejection), Status::broken);
}

TEST_F(Goals, TheFirstForbiddenEventSinceTheStartFailsTheExercise) {
  run_.run({"freeze replica t-0 1", "freeze replica t-0 2", "produce t count=5 acks=1", "kill broker 0", "advance 12s"});
  EXPECT_EQ(status(GoalKind::no_offline), Status::kept);
  const Time after_loss = run_.snapshot().now;
  run_.run({"kill broker 1", "kill broker 2", "advance 12s"});
  const std::vector<api::GoalCondition> conditions{{GoalKind::no_offline}, {GoalKind::no_loss}};
  EXPECT_EQ(state(conditions).outcome, Outcome::failed);
  EXPECT_EQ(run_.log().find(state(conditions).failure)->kind, EventKind::records_lost);
  EXPECT_EQ(run_.log().find(state(conditions, after_loss).failure)->kind, EventKind::leader_none);
}

TEST_F(Goals, RestartedNeedsEveryBroker) {
  for (const std::string broker : {"0", "1", "2"}) {
    EXPECT_EQ(status(GoalKind::restarted), Status::open);
    run_.run({"stop broker " + broker, "advance 5s", "start broker " + broker, "advance 10s"});
  }
  EXPECT_EQ(status(GoalKind::restarted), Status::met);
}

TEST_F(Goals, ARetiredBrokerIsDownAndHasNoReplica) {
  run_.run({"stop broker 2", "advance 5s"});
  EXPECT_EQ(status(GoalKind::retired, 2), Status::open);
  run_.run({"reassign t-0 replicas=0,1", "advance 2s"});
  EXPECT_EQ(status(GoalKind::retired, 2), Status::met);
  run_.run({"start broker 2", "advance 5s"});
  EXPECT_EQ(status(GoalKind::retired, 2), Status::open);
}

TEST_F(Goals, NothingIsSolvedWhileEventsAreOnTheirWay) {
  EventLog log = run_.log();
  --log.size;
  EXPECT_EQ(exercise_state_of({{GoalKind::online}}, run_.snapshot(), log, Time{}).outcome, Outcome::undecided);
}

}  // namespace hw::explain::goals_test
