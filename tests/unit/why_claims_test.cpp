// Runs in which the usual sentence of `why lost` or `why error` would be false.
#include <gmock/gmock.h>

#include "lines.h"

namespace hw::history::why_claims_test {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

/// The output of the last line. The topic is led by broker 0 and followed by broker 1.
std::string answer_to(const std::vector<std::string>& lines, const std::string& preset = "4.4") {
  scenario::Session session = tests::session({"cluster brokers=2 preset=" + preset, "topic create t assignment=0:1", "advance 1s"});
  std::string output;
  for (const std::string& line : lines) output = tests::run(session, line);
  return output;
}

TEST(WhyClaims, ADeposedLeaderWasNotAloneInItsIsr) {
  EXPECT_THAT(answer_to({"cut 0<->1", "cut 0<->controller", "producer start b topic=t acks=1 rate=1/s",
                         "producer start d topic=t acks=1 rate=1/s", "advance 15s", "why lost t-0"}),
              HasSubstr("did not wait for the followers in ISR 0,1"));
}

TEST(WhyClaims, AReassignmentPassesOverTheFirstLiveReplica) {
  EXPECT_THAT(
      answer_to({"freeze replica t-0 1", "produce t-0 count=5 acks=1", "reassign t-0 replicas=1", "advance 5s", "why lost t-0"}),
      AllOf(HasSubstr("of the reassignment's target"), HasSubstr("Use acks=all"), Not(HasSubstr("alone"))));
}

TEST(WhyClaims, AnUncleanLeaderCanHaveOtherRecordsAtTheLostOffsets) {
  EXPECT_THAT(answer_to({"set topic t unclean.leader.election.enable=true", "stop broker 1", "advance 2s", "produce t-0 count=3",
                         "kill broker 0", "advance 12s", "start broker 1", "advance 5s", "produce t-0 count=1", "kill broker 1",
                         "start broker 0", "advance 15s", "why lost t-0"}),
              HasSubstr("different records from offset 0"));
}

TEST(WhyClaims, NoTruncationIsPredictedWithoutALeaderOrForARemovedReplica) {
  for (const auto& [action, sentence] : {std::pair("kill broker 1", "broker 0 still has 5 of the records"),
                                         std::pair("reassign t-0 replicas=1", "no longer hosts a replica")}) {
    EXPECT_THAT(answer_to({"freeze replica t-0 1", "produce t-0 count=5 acks=1", "kill broker 0", "advance 12s", action,
                           "advance 12s", "why lost t-0"}),
                AllOf(HasSubstr(sentence), Not(HasSubstr("will truncate"))));
  }
}

TEST(WhyClaims, ASecondReplicaDoesNotHelpIfBothLosePower) {
  EXPECT_THAT(answer_to({"set topic t min.insync.replicas=2", "produce t-0 count=5", "kill broker 0,1 lose=5", "advance 12s",
                         "start all", "advance 15s", "why lost t-0"}),
              HasSubstr("do not lose power together"));
}

TEST(WhyClaims, MoreReplicasAreAdvisedOnlyWhereMinIsrCanExceedThem) {
  const std::vector<std::string> lines{"set topic t min.insync.replicas=3", "stop broker 1", "advance 2s",
                                       "producer start c topic=t acks=all", "advance 1s",    "why error c"};
  EXPECT_THAT(answer_to(lines), AllOf(HasSubstr("Run: start broker 1"), Not(HasSubstr("Add replicas"))));
  EXPECT_THAT(answer_to(lines, "2.8"), HasSubstr("Add replicas to t-0: it has fewer than"));
}

TEST(WhyClaims, AProducerWithoutRetriesDoesNotRecoverItsBatch) {
  EXPECT_THAT(answer_to({"producer start c topic=t retries=0 enable.idempotence=false", "advance 1s", "reassign t-0 replicas=1",
                         "advance 5s", "why error c"}),
              AllOf(HasSubstr("Set retries above 0"), Not(HasSubstr("No action needed"))));
}

}  // namespace hw::history::why_claims_test
