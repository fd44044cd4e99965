// What a producer waits for that was told nothing, and what a power loss took before any leader shows it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "unit/clients_run.h"

namespace hw {
namespace history_why_waits_test {

using test::Lab;
using testing::HasSubstr;
using testing::Not;

TEST(HistoryWhyWaits, ForAFollowerOfTheIsrThatHangs) {
  Lab lab;
  lab.say("topic create t assignment=0:1:2");
  lab.say("producer start p topic=t rate=10/s acks=all request.timeout.ms=20000");
  lab.say("advance 2s");
  EXPECT_THAT(lab.refusal("why error p"), HasSubstr("producer p has not received an error"));
  lab.say("pause broker 2");
  lab.say("advance 3s");
  const std::string said = lab.say("why error p");
  EXPECT_THAT(said, HasSubstr("Broker 2 paused"));
  EXPECT_THAT(said, HasSubstr("Producer p has received no error, but has been waiting since this time for broker 0 to acknowledge"));
  EXPECT_THAT(said, HasSubstr("responds when the whole ISR [0,1,2] has them. It is waiting for broker 2"));
  EXPECT_THAT(said, HasSubstr("10.750s  rule       If nothing changes, this wait ends")) << "the follower is fenced before the request times out";
  EXPECT_THAT(said, Not(HasSubstr("REQUEST_TIMED_OUT")));
}

TEST(HistoryWhyWaits, ForWhomTheLeaderAskedToBeLetIntoTheIsr) {
  Lab lab("cluster ids=0,1 seed=1 replica.lag.time.max.ms=2000");
  for (const char* line : {"topic create t assignment=0:1", "freeze replica t-0 1", "produce t-0 count=1 acks=1", "advance 5s", "cut controller->0",
                           "thaw replica t-0 1", "advance 1s", "freeze replica t-0 1", "advance 1s", "producer start p topic=t rate=10/s acks=all",
                           "advance 3s"})
    lab.say(line);
  const std::string said = lab.say("why error p");
  EXPECT_THAT(said, HasSubstr("is also waiting for broker 1, because the controller has not responded to its request to expand the ISR"));
  EXPECT_THAT(said, HasSubstr("Run: heal"));
}

TEST(HistoryWhyWaits, ForAHighWatermarkBelowMinIsr) {
  Lab lab("cluster ids=0,1 seed=1 replica.lag.time.max.ms=2000");
  lab.say("topic create t assignment=0:1 min.insync.replicas=2");
  lab.say("producer start p topic=t rate=10/s acks=all retries=0 request.timeout.ms=25000 delivery.timeout.ms=60000");
  lab.say("advance 1s");
  lab.say("freeze replica t-0 1");
  lab.say("advance 5s");
  const std::string said = lab.say("why error p");
  EXPECT_THAT(said, HasSubstr("its high watermark cannot advance while the ISR [0] is smaller than min.insync.replicas = 2"));
  EXPECT_THAT(said, HasSubstr("Run: thaw replica t-0 1"));
}

TEST(HistoryWhyWaits, AnAttemptThatTimedOutIsNoExpiry) {
  const auto answer = [](const std::string& settings) {
    Lab lab;
    lab.say("topic create t assignment=0:1:2");
    lab.say("producer start p topic=t rate=10/s acks=all request.timeout.ms=5000 " + settings);
    for (const char* line : {"advance 2s", "cut 0<->2", "advance 8s", "heal", "advance 10s"}) lab.say(line);
    return std::pair(lab.say("ledger"), lab.say("why error p"));
  };
  const auto [ledger, retried] = answer("");
  EXPECT_THAT(ledger, HasSubstr("failed 0"));
  EXPECT_THAT(retried, HasSubstr("This alone fails no record"));
  EXPECT_THAT(retried, Not(HasSubstr("Set delivery.timeout.ms")));
  const std::string failed = answer("retries=0").second;
  EXPECT_THAT(failed, HasSubstr("retries"));
  EXPECT_THAT(failed, Not(HasSubstr("This alone fails no record")));
  EXPECT_THAT(failed, Not(HasSubstr("Set delivery.timeout.ms")));
}

TEST(HistoryWhyWaits, AChangeOfAcksReordersWithoutARetry) {
  Lab lab("cluster brokers=3");
  for (const char* line : {"topic create t assignment=0:1:2", "producer start p topic=t", "advance 5s", "kill broker 1",
                           "advance 2s", "producer set p acks=1", "advance 20s"})
    lab.say(line);
  ASSERT_THAT(lab.say("latency p"), HasSubstr("retried 0"));
  const std::string said = lab.say("why error p");
  EXPECT_THAT(said, HasSubstr("out of order"));
  EXPECT_THAT(said, HasSubstr("Producer p: acks=1"));
  EXPECT_THAT(said, Not(HasSubstr("one that is retried")));
}

TEST(HistoryWhyWaits, AnOldErrorGivesNoAllClearDuringANewWait) {
  Lab lab("cluster brokers=3");
  for (const char* line : {"topic create t assignment=2:0:1,0:1:2,1:2:0,0:2:1,2:1:0,1:0:2 min.insync.replicas=2",
                           "producer start p topic=t rate=10/s key=sequence", "consumer start c group=g1 topic=t", "advance 10s",
                           "kill broker 1", "advance 20s"})
    lab.say(line);
  EXPECT_THAT(lab.say("why error c"), HasSubstr("No action needed"));
  for (const char* line : {"set topic t min.insync.replicas=3", "advance 6s", "producer set p acks=1", "advance 600ms"})
    lab.say(line);
  const std::string said = lab.say("why error c");
  EXPECT_THAT(said, HasSubstr("the high watermark does not advance"));
  EXPECT_THAT(said, Not(HasSubstr("No action needed")));
}

TEST(HistoryWhyWaits, ForALeader) {
  Lab lab("cluster ids=0,1 seed=1");
  lab.say("topic create t assignment=1");
  lab.say("producer start p topic=t rate=10/s acks=all");
  lab.say("advance 1s");
  lab.say("pause broker 1");
  lab.say("advance 2s");
  EXPECT_THAT(lab.say("why error p"), HasSubstr("Broker 1 is not responding: it is paused"));
}

TEST(PowerLoss, SaysAtOnceWhatIsOnNoDiskAnyMore) {
  Lab lab("cluster ids=0 seed=1");
  lab.say("topic create t assignment=0");
  lab.say("produce t-0 count=5 acks=all linger.ms=0 batch.size=1");
  lab.say("kill broker 0 lose=2");
  EXPECT_EQ(lab.ledger("produce1").acked_then_lost, 0) << "a leader without them has to take over first";
  EXPECT_EQ(lab.events(EventKind::broker_state, "power loss, leaving 2 records reported as written but not on any disk: t-0 (2)"), 1);
  EXPECT_THAT(lab.say("ledger"), HasSubstr("in doubt t-0: the power loss of broker 0 took records that count as written; 2 are on no disk any more"));
  lab.say("start broker 0");
  lab.say("advance 10s");
  EXPECT_EQ(lab.ledger("produce1").acked_then_lost, 2);
  EXPECT_THAT(lab.say("ledger"), Not(HasSubstr("in doubt")));
}

TEST(PowerLoss, RecordsOfAnotherMemberOfTheIsrAreNotInDoubt) {
  Lab lab;
  lab.say("topic create t assignment=0:1:2");
  lab.say("produce t-0 count=5 acks=all linger.ms=0 batch.size=1");
  lab.say("kill broker 0 lose=2");
  EXPECT_EQ(lab.events(EventKind::broker_state, "power loss"), 1);
  EXPECT_THAT(lab.say("ledger"), Not(HasSubstr("in doubt")));
}

TEST(PowerLoss, SaysWhereOnlyAReplicaOutOfSyncHasThem) {
  // Without eligible leader replicas only the last of the ISR may lead, whatever its disk lost.
  Lab lab("cluster ids=0,1 seed=1 eligible.leader.replicas.version=0");
  lab.say("topic create t assignment=0:1");
  lab.say("produce t-0 count=5 acks=all linger.ms=0 batch.size=1");
  lab.say("stop broker 1");
  lab.say("advance 10s");
  lab.say("kill broker 0 lose=2");
  EXPECT_EQ(lab.events(EventKind::broker_state, "2 records reported as written but only on replicas that cannot be elected now: t-0 (2)"), 1);
  EXPECT_THAT(lab.say("ledger"), HasSubstr("2 are lost if it leads again, and no other broker that has them may"));
}

}  // namespace history_why_waits_test
}  // namespace hw
