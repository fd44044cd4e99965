// The suggested fixes that the window shows while a cluster runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

#include "core/scenario/fixes/remedies.h"
#include "core_by_hand.h"
#include "lines.h"

namespace hw::suggested_fixes_test {

TEST(SuggestedFixes, AreSoughtAgainOnceRecordsAreLost) {
  tests::CoreByHand core(
      tests::session({"cluster brokers=3", "topic create orders assignment=0:1:2",
                      "producer start checkout topic=orders rate=2/s acks=all", "advance 4200ms", "stop broker 2", "advance 2s",
                      "stop broker 1", "advance 4s", "stop broker 0", "start broker 1", "advance 8300ms"}),
      {.paused = true, .foresight = true});
  core.submit_line("elect unclean orders-0");
  core.pass(std::chrono::milliseconds(100));
  ASSERT_NE(core.latest()->remedies, nullptr);
  EXPECT_TRUE(core.latest()->remedies->found.empty()) << "nothing prevents the coming loss";

  core.resume();
  core.pass(std::chrono::seconds(2));
  ASSERT_NE(core.latest()->remedies, nullptr);
  ASSERT_FALSE(core.latest()->remedies->found.empty());
  EXPECT_EQ(core.latest()->remedies->found.front().commands.size(), 2U) << "both stopped brokers start";
}

using Lines = std::vector<std::string>;
using testing::HasSubstr;
using testing::Not;

/// Each fix is a line with its commands, what it saves and what it costs.
std::string remedies(Lines lines, const std::string& cluster = "cluster brokers=3") {
  lines.insert(lines.begin(), {cluster, "topic create t assignment=0:1:2 min.insync.replicas=2"});
  scenario::FixFinder finder = scenario::cluster_fix_finder(tests::session(lines).cluster());
  while (finder.work(100'000)) {
  }
  const history::RemediesRef all = scenario::remedies_of(finder);
  if (all == nullptr) return "nothing is wrong";
  std::string text;
  for (const history::Remedy& remedy : all->found) {
    for (const history::Remedy::Step& step : remedy.commands) text += "[" + step.line + "]";
    text += " " + render(remedy.saves.front().text, remedy.saves.front().args) + (remedy.costs.empty() ? "\n" : ", at a cost\n");
  }
  return text;
}

std::string answer(Lines lines) {
  const std::string question = lines.back();
  lines.pop_back();
  scenario::Session session = tests::session(lines);
  return tests::run(session, question);
}

TEST(SuggestedFixes, AHealthyClusterHasNone) { EXPECT_EQ(remedies({"advance 5s"}), "nothing is wrong"); }

TEST(SuggestedFixes, OnlyWhatWasSeenToHelpIsOffered) {
  const std::string found =
      remedies({"set topic t min.insync.replicas=1", "producer start p topic=t rate=20/s acks=1", "advance 3s", "stop broker 1,2",
                "advance 5s", "kill broker 0", "start broker 1", "advance 12s"});
  EXPECT_THAT(found, HasSubstr("\n[start broker 0] 1 partition is back online\n"));
  EXPECT_THAT(found, testing::EndsWith("[elect unclean t] 1 partition is back online, at a cost\n"));
  EXPECT_THAT(found, Not(HasSubstr("\n[start broker 2] "))) << "it lacks the records";
}

TEST(SuggestedFixes, WeakerDurabilityIsLastAndHasItsCostEvenIfNothingIsLostYet) {
  EXPECT_THAT(remedies({"stop broker 1,2", "advance 5s"}),
              testing::EndsWith("[set topic t min.insync.replicas=1] 1 partition accepts acks=all writes again, at a cost\n"));
  EXPECT_THAT(remedies({"stop broker 2", "advance 5s", "kill broker 0,1", "advance 12s", "start broker 2", "advance 5s"}),
              testing::ContainsRegex("\\[elect unclean t\\] [^\n]*, at a cost"));
}

TEST(SuggestedFixes, ABrokenDiskIsReplaced) {
  EXPECT_THAT(remedies({"fail-disk broker 1", "advance 15s"}), testing::StartsWith("[start broker 1 disk=empty] "));
}

TEST(SuggestedFixes, OneControllerRestoresTheQuorum) {
  EXPECT_THAT(remedies({"kill controller 102", "kill controller 103", "advance 10s"}, "cluster brokers=3 controllers=3"),
              HasSubstr("[start controller 102] a controller is active again"));
}

TEST(SuggestedFixes, ACopyThatFillsALinkIsNamedAndThrottled) {
  const std::string output =
      answer({"cluster ids=1,2,3 min.insync.replicas=2", "topic create archive assignment=2:3:1",
              "topic create alerts assignment=1:2:3", "produce archive count=20000 record.size=10000",
              "producer start gate topic=alerts rate=10/s request.timeout.ms=2000 delivery.timeout.ms=4000",
              "bandwidth broker 1 1MB", "advance 10s", "stop broker 1", "advance 10s", "start broker 1 disk=empty", "advance 20s",
              "elect preferred alerts", "advance 30s", "why error gate"});
  EXPECT_THAT(output, testing::AllOf(HasSubstr("that copy fills its link"), HasSubstr("follower.replication.throttled.rate"),
                                     Not(HasSubstr("bandwidth broker 1 0"))));
}

TEST(SuggestedFixes, TroubleThatHasEndedHasNoneAndARejectionIsNoCauseOfADuplicate) {
  const std::string output =
      answer({"cluster brokers=3", "topic create states partitions=6 replication=3 min.insync.replicas=3",
              "producer start app topic=states rate=200/s key=sequence enable.idempotence=false", "advance 5s", "stop broker 2",
              "advance 4s", "start broker 2", "advance 15s", "why error app"});
  EXPECT_THAT(output, testing::AllOf(HasSubstr("out of order"), HasSubstr("duplicate record"), Not(HasSubstr("un: ")),
                                     Not(HasSubstr("got NOT_ENOUGH_REPLICAS"))));
}

TEST(SuggestedFixes, ASpareBrokerIsPreferredToALowerMinIsr) {
  const std::string output = answer({"cluster brokers=3", "topic create t assignment=0:1 min.insync.replicas=2",
                                     "producer start p topic=t", "advance 2s", "stop broker 1", "advance 12s", "why error p"});
  EXPECT_LT(output.find("reassign t-0 replicas=0,1,2"), output.find("set topic t min.insync.replicas=1"));
  EXPECT_THAT(output, HasSubstr("set topic t min.insync.replicas=1"));
}

TEST(SuggestedFixes, AFixOfAWaitOutlastsAFaultThatHasNotShownYet) {
  // With broker 0 back, one write gets through, and then the cut takes broker 2 out of the ISR.
  const std::string output =
      answer({"cluster brokers=3", "topic create t assignment=1:2:0 min.insync.replicas=3", "producer start p topic=t rate=2/s",
              "advance 5s", "kill broker 0", "advance 15s", "cut 1<->2", "advance 1s", "why error p"});
  EXPECT_THAT(output, testing::ContainsRegex("Run: start broker 0\n +fix +Then run: heal\n"));
}

TEST(SuggestedFixes, OneAcknowledgementIsNotTheEndOfAQueue) {
  const std::string output =
      answer({"cluster brokers=3", "topic create t assignment=2:0:1,0:1:2,1:2:0,0:2:1,2:1:0,1:0:2 min.insync.replicas=2",
              "producer start p topic=t rate=10/s key=sequence", "advance 10s", "lag broker 2 5s", "advance 15s", "why error p"});
  EXPECT_THAT(output, HasSubstr("next makes progress"));
  EXPECT_THAT(output, Not(HasSubstr("this wait ends")));
}

TEST(SuggestedFixes, APartitionThatStopsIsNoFixOfADelay) {
  const std::string output =
      answer({"cluster brokers=3 racks=a,a,b preset=0.8 seed=4404 replica.lag.time.max.ms=10000 offsets.topic.num.partitions=1",
              "topic create t partitions=2 replication=3 min.insync.replicas=2",
              "producer start p topic=t acks=all rate=4/s key=sequence record.size=3000",
              "producer start q topic=t acks=1 rate=4/s key=sequence record.size=3000",
              "consumer start c group=g topic=t auto.offset.reset=earliest", "advance 37s", "bandwidth broker 2 16384",
              "advance 25s", "fail-disk broker 1", "advance 12s", "why error p"});
  EXPECT_THAT(output, HasSubstr("The delays add up in a queue"));
  EXPECT_THAT(output, Not(HasSubstr("start broker 1 disk=empty")));
}

TEST(SuggestedFixes, OnlyAnExpiryDuringAFailoverIsBlamedOnIt) {
  const std::string output =
      answer({"cluster brokers=3 racks=a,a,b preset=2.8 seed=4852 replica.lag.time.max.ms=10000",
              "topic create t assignment=0:1:2,1:2:0 min.insync.replicas=1",
              "producer start p topic=t rate=2/s key=sequence acks=all delivery.timeout.ms=8000 request.timeout.ms=4000",
              "advance 5s", "cut 1<->controller", "advance 25s", "cut 2<->controller", "advance 12s", "kill broker 0",
              "advance 50s", "heal", "advance 1s", "why error p"});
  EXPECT_THAT(output, HasSubstr("this outage can last longer than that"));
  EXPECT_THAT(
      answer({"cluster brokers=3 preset=2.8 seed=2916 replica.lag.time.max.ms=10000", "topic create t assignment=0:1:2,1:2:0",
              "producer start p topic=t rate=2/s key=sequence acks=all delivery.timeout.ms=8000 request.timeout.ms=4000",
              "advance 34s", "cut 1<->controller", "advance 3s", "kill broker 2", "advance 25s", "why error p"}),
      HasSubstr("this outage can last longer than that"));
}

TEST(WhyCovers, ADeadCoordinatorAFollowerOutsideTheIsrAndAFlappingIsr) {
  EXPECT_THAT(answer({"cluster brokers=3 offsets.topic.num.partitions=1", "topic create t assignment=1:2",
                      "consumer start c group=g topic=t", "advance 10s", "kill broker 0", "consumer start d group=g topic=t",
                      "advance 3s", "why error d"}),
              HasSubstr("Broker 0 is the coordinator of group g, and is down"));
  EXPECT_THAT(answer({"cluster ids=1,2,3", "topic create jobs assignment=2:3:1", "produce jobs count=15000",
                      "producer start gate topic=jobs", "bandwidth broker 1 16KB", "advance 5s", "stop broker 1", "advance 5s",
                      "start broker 1 disk=empty", "advance 15s", "why error gate"}),
              HasSubstr("broker 1 outside the ISR"));
  EXPECT_THAT(answer({"cluster ids=1,2,3 preset=2.8 replica.lag.time.max.ms=10000", "topic create t assignment=1:2:3,2:3:1",
                      "producer start app topic=t rate=30/s acks=all key=sequence", "advance 10s", "delay 1->2 7s", "delay 1->3 7s",
                      "advance 120s", "why error app"}),
              HasSubstr("Broker 1 was the leader or the follower each time"));
}

}  // namespace hw::suggested_fixes_test
