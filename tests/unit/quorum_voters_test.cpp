// Voters that come and go, snapshots, slow disks and settings of several controllers. Key: tests/data/recorded-quorum.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "core/cluster/world/controllers.h"
#include "lines.h"

namespace hw {
namespace quorum_voters_test {

using testing::HasSubstr;
using testing::Not;
using tests::attempt;
using tests::run;

scenario::Session begun(const std::string& how) {
  scenario::Session out = tests::session({"cluster ids=1,2,3 " + how, "topic create t assignment=1:2:3,2:3:1", "producer start p topic=t rate=20/s acks=all", "advance 2s"});
  out.cluster().check_after_every_event(true);
  return out;
}
const World& world(scenario::Session& session) { return session.cluster().world(); }
std::string voters(scenario::Session& session) {
  std::string out;
  for (const std::int32_t id : controllers::newest_log(world(session)).voters) out += (out.empty() ? "" : ",") + std::to_string(id);
  return out;
}
template <class So>
double until(scenario::Session& session, So so) {
  const Time from = world(session).now();
  while (!so(world(session)) && (world(session).now() - from) < secs(120)) session.cluster().next_moment();
  return (world(session).now() - from).seconds();
}
bool decides(const World& w) { return w.quorum.active >= 0; }

TEST(Voters, ANewControllerCatchesUpAndThenVotes) {
  scenario::Session session = begun("controllers=3");
  run(session, "controller add 104");
  EXPECT_EQ(voters(session), "101,102,103") << "it starts first";
  run(session, "advance 12s");
  EXPECT_EQ(voters(session), "101,102,103,104");
  EXPECT_THAT(run(session, "events kind=controller"), HasSubstr("Controller 104 is now a voter; the quorum has 4 voters, so a majority is 3"));
  EXPECT_THAT(attempt(session, "controller add 104").error.text.english(), HasSubstr("The voter id for ReplicaKey(id=104, directoryId="));
  run(session, "kill controller 104");
  run(session, "kill controller 103");
  run(session, "advance 10s");
  EXPECT_FALSE(decides(world(session))) << "two of four are no majority";
}

TEST(Voters, AnObserverFollowsAndDecidesNothing) {
  scenario::Session session = begun("controllers=3");
  run(session, "controller add 104 as=observer");
  run(session, "advance 10s");
  EXPECT_EQ(voters(session), "101,102,103");
  EXPECT_THAT(run(session, "quorum"), HasSubstr("104   running  observer"));
  EXPECT_LE(world(session).quorum.controllers[0].log.end - world(session).quorum.controllers[3].log.end, 1);
  run(session, "kill controller 101");
  run(session, "kill controller 102");
  run(session, "advance 10s");
  EXPECT_FALSE(decides(world(session))) << "it does not count";
  run(session, "bring-back");
  run(session, "advance 12s");
  run(session, "controller add 104");
  run(session, "advance 12s");
  EXPECT_EQ(voters(session), "101,102,103,104");
}

TEST(Voters, OneThatIsRemovedRunsOnAndTheLeaderAmongThemResigns) {
  scenario::Session session = begun("controllers=3");
  EXPECT_THAT(run(session, "controller remove 103"), HasSubstr("Removed  KRaft controller 103 with directory id "));
  EXPECT_EQ(voters(session), "101,102");
  EXPECT_EQ(world(session).quorum.active, 101);
  run(session, "controller add 103");
  run(session, "advance 12s");
  run(session, "controller remove 101");
  EXPECT_LE(until(session, decides), 2.0);
  EXPECT_NE(world(session).quorum.active, 101);
  run(session, "advance 5s");
  EXPECT_THAT(run(session, "quorum"), HasSubstr("101   running  observer"));
  EXPECT_EQ(world(session).ledger.sums(ProducerIndex{0}).failed, 0);
  EXPECT_THAT(attempt(session, "controller remove 101").error.text.english(), HasSubstr("Cannot remove voter ReplicaKey(id=101"));
  run(session, "stop controller 101");
  run(session, "controller remove 101");
  EXPECT_THAT(run(session, "quorum"), Not(HasSubstr("101 "))) << "it has left for good";
}

TEST(Voters, OfTwoTheOneThatIsLeftMustActWhileItStillLeads) {
  for (const int wait : {1, 5}) {
    scenario::Session session = begun("controllers=2");
    run(session, "kill controller 102");
    run(session, fmt::format("advance {}s", wait));
    const scenario::Answer removed = attempt(session, "controller remove 102");
    EXPECT_EQ(removed.ok, wait == 1) << removed.error.text;
    run(session, "advance 10s");
    EXPECT_EQ(decides(world(session)), wait == 1) << "two voters of which one is dead have no majority";
    if (wait == 1) {
      EXPECT_THAT(attempt(session, "controller remove 101").error.text.english(), HasSubstr("Cannot remove voter")) << "nobody would be left";
    }
  }
}

TEST(Voters, AreFixedWithoutTheirRecordInTheLog) {
  scenario::Session session = begun("controllers=3 kraft.version=0");
  EXPECT_EQ(attempt(session, "controller add 104").error.text, "Cluster doesn't support adding voter because the kraft.version feature is 0");
  EXPECT_EQ(attempt(session, "controller remove 103").error.text, "Cluster doesn't support removing voter because the kraft.version feature is 0");
  EXPECT_EQ(attempt(session, "controller remove 103").error.code, ErrorCode::UNSUPPORTED_VERSION);
}

TEST(Voters, JoinByThemselvesWhereTheyMay) {
  scenario::Session session = begun("controllers=1 controller.quorum.auto.join.enable=true");
  run(session, "controller add 102 as=observer");
  const double took = until(session, [&](const World&) { return voters(session) == "101,102"; });
  EXPECT_GE(took, 2.5) << "a second to start, and one period of two seconds";
  EXPECT_LE(took, 5.5);
}

TEST(Snapshots, AreLoadedByWhoIsTooFarBehind) {
  scenario::Session session = begun("controllers=3 metadata.log.max.record.bytes.between.snapshots=720 metadata.max.retention.bytes=1440");
  run(session, "kill controller 103");
  run(session, "advance 60s");
  EXPECT_GT(world(session).quorum.controllers[0].start, world(session).quorum.controllers[2].log.end) << "what it misses is in the log no more";
  run(session, "start controller 103");
  run(session, "controller add 104");
  run(session, "advance 5s");
  const std::string told = run(session, "events kind=controller");
  EXPECT_THAT(told, HasSubstr("Controller 103 is loading a metadata snapshot"));
  EXPECT_THAT(told, HasSubstr("Controller 104 is loading a metadata snapshot"));
  EXPECT_EQ(voters(session), "101,102,103,104");
  EXPECT_LE(world(session).quorum.controllers[0].log.end - world(session).quorum.controllers[2].log.end, 1);
}

TEST(Snapshots, ByDefaultTheLogIsKeptWhole) {
  scenario::Session session = begun("controllers=3");
  run(session, "advance 5400s");
  EXPECT_EQ(world(session).quorum.controllers[0].snapshots.size(), 1u) << "one an hour";
  EXPECT_EQ(world(session).quorum.controllers[0].start, 0);
}

TEST(SlowDiskOfControllers, DecisionsWaitForTheMajoritysDisks) {
  const auto stops_after = [](const std::vector<int>& slow) {
    scenario::Session session = begun("controllers=3");
    for (const int id : slow) run(session, fmt::format("slow-disk controller {} 600ms", id));
    run(session, "advance 2s");
    run(session, "stop broker 3");
    return until(session, [](const World& w) { return !w.broker(BrokerId{3})->process_alive(); });
  };
  const double none = stops_after({}), one_follower = stops_after({103}), both = stops_after({102, 103}), leader = stops_after({101});
  EXPECT_NEAR(one_follower, none, 0.2) << "the other one is enough";
  EXPECT_GE(both, none + 0.5);
  EXPECT_GE(leader, none + 0.5);
}

TEST(SlowDiskOfControllers, OneThatIsTooSlowLeadsNoMore) {
  scenario::Session session = begun("controllers=3");
  run(session, "slow-disk controller 101 5s");
  run(session, "advance 10s");
  EXPECT_NE(world(session).quorum.active, 101) << "the others hear nothing for longer than their fetch timeout";
  run(session, "bring-back");
  run(session, "advance 12s");
  EXPECT_EQ(world(session).quorum.controllers[0].disk_delay.us, 0);
}

TEST(SettingsOfControllers, AreWhatTheyGoBy) {
  const auto without = [](const std::string& settings) {
    scenario::Session session = begun("controllers=3 " + settings);
    run(session, "kill controller");
    return until(session, decides);
  };
  EXPECT_GE(without("controller.quorum.fetch.timeout.ms=6000"), 5.9);
  EXPECT_LE(without("controller.quorum.fetch.timeout.ms=600 controller.quorum.election.timeout.ms=200"), 1.5);
  EXPECT_EQ(attempt(*std::make_unique<scenario::Session>(begun("controllers=3")), "set broker default controller.quorum.fetch.timeout.ms=1000").error.text,
            "Cannot update these configs dynamically: [controller.quorum.fetch.timeout.ms]");
}

TEST(SettingsOfControllers, WithNothingToDecideTheLogMayStandStill) {
  scenario::Session session = begun("controllers=3 metadata.max.idle.interval.ms=0");
  const std::int64_t end = world(session).quorum.controllers[0].log.end;
  run(session, "advance 30s");
  EXPECT_LE(world(session).quorum.controllers[0].log.end - end, 6) << "sessions are looked at now and then, and nothing else is written";
  EXPECT_EQ(world(session).quorum.active, 101) << "the others are answered all the same";
}

TEST(BeforeThePreVote, AControllerBeginsAnEpochWithEachTry) {
  for (const std::string preset : {"3.9", "4.4"}) {
    scenario::Session session = begun("controllers=3 preset=" + preset);
    run(session, "kill controller 102");
    run(session, "kill controller 103");
    run(session, "advance 30s");
    EXPECT_EQ(world(session).quorum.controllers[0].epoch > 5, preset == "3.9") << preset;
    run(session, "bring-back");
    run(session, "advance 12s");
    EXPECT_TRUE(decides(world(session)));
  }
}

TEST(IfAControllerDied, WithZookeeperTheQuestionIsRejected) {
  scenario::Session session;
  run(session, "cluster brokers=3 preset=2.8");
  EXPECT_THAT(session.execute(cmd::WhatIf{.controller = 0}).output, HasSubstr("Use what-if broker N"));
}

TEST(IfAControllerDied, TheLastMajorityIsNamed) {
  scenario::Session session = begun("controllers=3");
  EXPECT_THAT(run(session, "what-if controller 102"), HasSubstr("the active controller would not change"));
  EXPECT_THAT(run(session, "what-if controller 101"), HasSubstr(" s, with no effect on clients"));
  run(session, "kill controller 103");
  run(session, "advance 2s");
  EXPECT_THAT(run(session, "what-if controller 102"), HasSubstr("1 of 3 voters would remain, but a majority needs 2, so metadata changes would stop"));
  EXPECT_THAT(run(session, "what-if"), HasSubstr("controller 103: not running"));
  EXPECT_THAT(attempt(session, "what-if controller 9").error.text.english(), HasSubstr("there is no controller 9"));
}

}  // namespace quorum_voters_test
}  // namespace hw
