// A fresh start keeps what the user built, and drops the faults and the records.
#include "core/scenario/session/fresh_start.h"

#include <gmock/gmock.h>

#include "lines.h"

namespace hw::scenario::fresh_start_test {

Session started_again(const Session& used) {
  return fresh_start(used.cluster().world(), history::Timeline(*used.start()), used.made_by()).value();
}

TEST(FreshStart, RunsLikeTheClusterThatNeverHadTheFaults) {
  Session untouched = tests::session({"cluster brokers=3 racks=a,a,b controllers=3", "topic create t partitions=4 replication=2",
                                      "set broker default min.insync.replicas=2", "producer start p topic=t rate=7/s key=sequence",
                                      "consumer start c group=g topic=t", "delay rack:a<->rack:b 40ms"});
  Session used = untouched;
  for (const char* line : {"advance 5s", "kill broker 0", "lag broker 1 5s", "isolate rack b", "advance 20s"})
    tests::run(used, line);
  Session fresh = started_again(used);
  for (const char* line : {"advance 10s", "describe", "ledger", "stop broker 2", "advance 5s", "ledger"})
    EXPECT_EQ(tests::run(fresh, line), tests::run(untouched, line)) << line;
}

TEST(FreshStart, CompletesAReassignmentToAnAddedBroker) {
  Session fresh = started_again(tests::session({"cluster brokers=2", "topic create t assignment=0:1,1:0", "broker add 7",
                                                "advance 3s", "pause broker 7", "reassign t-0 replicas=7", "advance 1s"}));
  EXPECT_THAT(tests::run(fresh, "describe"), testing::AllOf(testing::HasSubstr("Leader: 7\tReplicas: 7\tIsr: 7"),
                                                            testing::HasSubstr("Leader: 1\tReplicas: 1,0\tIsr: 1,0")));
}

}  // namespace hw::scenario::fresh_start_test
