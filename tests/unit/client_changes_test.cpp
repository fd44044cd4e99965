// `producer set` and `consumer set` during a fault.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/history/state_hash.h"
#include "tests/lines.h"

namespace hw {
namespace client_changes_test {

using scenario::Session;
using testing::HasSubstr;

LedgerSums after(Session& session, const std::vector<std::string>& lines) {
  for (const std::string& line : lines) tests::run(session, line);
  return session.cluster().world().ledger.sums(ProducerIndex{0});
}

Session writing(const std::string& settings = {}) {
  Session session;
  session.check_after_every_event(true);
  after(session, {"cluster brokers=3", "topic create t assignment=0:1:2,0:2:1 min.insync.replicas=3",
                  "producer start p topic=t rate=10/s key=sequence " + settings, "advance 2050ms"});
  return session;
}

TEST(ProducerSet, NewAcksApplyToRejectedRecordsAtOnce) {
  for (const std::string acks : {"0", "1"}) {
    Session session = writing();
    EXPECT_EQ(after(session, {"stop broker 2", "advance 10s"}).acked, 21);
    const LedgerSums sums = after(session, {"producer set p acks=" + acks, "advance 40ms"});
    EXPECT_EQ(sums.acked + sums.unconfirmed, 121);
    EXPECT_EQ(sums.duplicated + sums.out_of_order + sums.failed, 0);
    EXPECT_EQ(session.cluster().find_violation(), std::nullopt);
  }
}

TEST(ProducerSet, RequestsInFlightFinishOnTheOldConnection) {
  Session session = writing();
  const LedgerSums before = after(session, {"lag broker 2 20s", "advance 5s"});
  ASSERT_EQ(before.in_flight, 5);
  LedgerSums sums = after(session, {"producer set p acks=1", "advance 1s"});
  EXPECT_EQ(sums.in_flight, 5);
  EXPECT_EQ(sums.acked, 76);
  sums = after(session, {"lag broker 2 0s", "advance 1s"});
  EXPECT_EQ(sums.acked, 91);
  EXPECT_EQ(sums.duplicated, 0);
  EXPECT_TRUE(session.cluster().world().producers[0].net.draining.empty());
}

TEST(ProducerSet, NoRecordDropsOutOfTheLedger) {
  for (const char* fault : {"kill broker 0", "kill broker 2", "pause broker 0", "lag broker 1 40s"}) {
    for (const std::string gap : {"1ms", "2s", "31s"}) {
      SCOPED_TRACE(fault + (" " + gap));
      Session session = writing("count=900");
      after(session, {fault, "advance 1s"});
      for (const std::string acks : {"1", "all", "0"}) after(session, {"producer set p acks=" + acks, "advance " + gap});
      const LedgerSums sums = after(session, {"bring-back", "advance 100s"});
      EXPECT_EQ(sums.sent, 900);
      EXPECT_EQ(sums.acked + sums.unconfirmed, 900);
      EXPECT_EQ(session.cluster().find_violation(), std::nullopt);
    }
  }
}

TEST(ProducerSet, LimitsApplyToQueuedRecords) {
  for (const std::string limit : {"retries=1", "request.timeout.ms=100 delivery.timeout.ms=1000"}) {
    Session session = writing();
    EXPECT_EQ(after(session, {"stop broker 2", "advance 10s"}).failed, 0);
    EXPECT_GE(after(session, {"producer set p " + limit, "advance 3s"}).failed, 100) << limit;
  }
}

TEST(ProducerSet, QueuedRecordsKeepTheirContent) {
  Session session = writing("value=before linger.ms=20000");
  after(session, {"producer set p value=later acks=1", "advance 1s"});
  EXPECT_THAT(tests::run(session, "record t-0 0"), HasSubstr("before"));
}

TEST(ProducerSet, ARestartWithOtherAcksTakesTheQueueOver) {
  Session session = writing();
  after(session, {"stop broker 2", "advance 10s", "producer stop p"});
  EXPECT_EQ(after(session, {"producer start p topic=t acks=1", "advance 40ms"}).acked, 122);
}

TEST(ClientSet, AChangeWithoutEffectIsRefused) {
  Session session = writing();
  after(session, {"producer start x topic=t transactional.id=x", "consumer start c group=g topic=t",
                  "consumer start s group=h topic=t share=true"});
  const std::uint64_t before = history::state_hash(session.cluster().world());
  for (const char* line :
       {"producer set x transaction.timeout.ms=1000", "producer set x acks=1", "producer set p commit.every.ms=77",
        "consumer set s max.poll.interval.ms=9", "consumer set c poison=other-0:1", "consumer set c fetch.min.bytes=9"})
    EXPECT_FALSE(tests::attempt(session, line).ok) << line;
  EXPECT_EQ(history::state_hash(session.cluster().world()), before);
  after(session, {"producer set x commit.every.ms=77", "consumer set c poison=t-0:1 max.poll.interval.ms=9000"});
}

}  // namespace client_changes_test
}  // namespace hw
