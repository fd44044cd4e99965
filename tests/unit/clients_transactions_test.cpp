// Simulated producers in transactions, and what consumers see of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "lines.h"

namespace hw {
namespace clients_transactions_test {

using testing::HasSubstr;
using tests::run;

scenario::Session with(const std::vector<std::string>& lines) {
  std::vector<std::string> all{"cluster ids=1,2,3 transaction.state.log.num.partitions=3", "topic create t partitions=2 replication=3 min.insync.replicas=2"};
  all.insert(all.end(), lines.begin(), lines.end());
  scenario::Session out = tests::session(all);
  out.cluster().check_after_every_event(true);
  return out;
}
const Producer& producer(scenario::Session& s, std::size_t i) { return s.cluster().world().producers.at(i); }
const Consumer& consumer(scenario::Session& s, std::size_t i) { return s.cluster().world().consumers.at(i); }

TEST(ProducerTransactions, AreCommittedAgainAndAgainAndReadThen) {
  scenario::Session s = with({"consumer start all group=a topic=t auto.offset.reset=earliest", "consumer start committed group=b topic=t auto.offset.reset=earliest isolation.level=read_committed",
                              "producer start p topic=t rate=50/s key=sequence transactional.id=pay", "advance 20s"});
  EXPECT_GE(producer(s, 0).transaction.commits, 15);
  EXPECT_EQ(producer(s, 0).transaction.aborts, 0);
  EXPECT_GT(consumer(s, 1).records_read, 800);
  EXPECT_LE(consumer(s, 1).records_read, consumer(s, 0).records_read);
  EXPECT_EQ(s.cluster().find_violation().value_or(""), "");
}

TEST(ProducerTransactions, WhatIsOpenHoldsReadersBackAndWhatIsAbortedTheyNeverSee) {
  scenario::Session s = with({"producer start p topic=t rate=50/s partition=0 transactional.id=pay commit.every.ms=0", "advance 5s",
                              "consumer start committed group=b topic=t auto.offset.reset=earliest isolation.level=read_committed", "advance 5s"});
  EXPECT_EQ(consumer(s, 0).records_read, 0);
  EXPECT_THAT(run(s, "log t-0"), HasSubstr("lso 0 (a transaction is open)"));
  run(s, "producer abort p");
  run(s, "advance 1s");
  EXPECT_EQ(producer(s, 0).transaction.aborts, 1);
  EXPECT_THAT(run(s, "events"), HasSubstr("Producer p aborted its transaction"));
  const std::int64_t acked = producer(s, 0).told_acked;
  run(s, "advance 2s");
  EXPECT_EQ(consumer(s, 0).records_read, 0);
  run(s, "producer commit p");
  run(s, "advance 2s");
  EXPECT_EQ(producer(s, 0).transaction.commits, 1);
  EXPECT_GT(consumer(s, 0).records_read, 50);
  EXPECT_LT(consumer(s, 0).records_read, producer(s, 0).told_acked - acked + 200);
}

TEST(ProducerTransactions, TheNewerOneOfAnIdFencesTheOlder) {
  scenario::Session s = with({"producer start old topic=t rate=50/s transactional.id=pay", "advance 5s", "producer start new topic=t rate=50/s transactional.id=pay", "advance 10s"});
  EXPECT_FALSE(producer(s, 0).running);
  EXPECT_TRUE(producer(s, 1).running);
  EXPECT_GT(producer(s, 1).transaction.commits, 5);
  EXPECT_THAT(run(s, "events"), HasSubstr("Producer old was fenced; another producer started with transactional.id=pay"));
}

TEST(ProducerTransactions, OutliveTheirCoordinatorAndAnyLeader) {
  for (int seed = 1; seed <= 12; ++seed) {
    scenario::Session s = with({"producer start p topic=t rate=100/s key=sequence transactional.id=pay", "consumer start c group=b topic=t auto.offset.reset=earliest isolation.level=read_committed", "advance 5s"});
    run(s, std::string(seed % 2 == 0 ? "kill" : "stop") + " broker " + std::to_string(1 + seed % 3));
    run(s, "advance " + std::to_string(seed * 300) + "ms");
    run(s, "start all");
    run(s, "advance 60s");
    const std::int64_t before = producer(s, 0).transaction.commits;
    run(s, "advance 5s");
    EXPECT_GT(producer(s, 0).transaction.commits, before) << "seed " << seed;
    run(s, "producer stop p");
    run(s, "advance 20s");
    EXPECT_TRUE(producer(s, 0).told_failed == 0 || producer(s, 0).transaction.aborts > 1) << "seed " << seed << ": where a record failed its transaction is given up";
    EXPECT_THAT(run(s, "transactions"), testing::Not(HasSubstr("Ongoing"))) << "seed " << seed;
    EXPECT_EQ(s.cluster().find_violation().value_or(""), "") << "seed " << seed;
  }
}

TEST(ProducerTransactions, WhatCannotBeIsRefused) {
  scenario::Session s = with({"producer start p topic=t", "advance 1s"});
  EXPECT_THAT(tests::attempt(s, "producer commit p").error.text.english(), HasSubstr("is not transactional"));
  EXPECT_THAT(tests::attempt(s, "producer start q topic=t transactional.id=a enable.idempotence=false").error.text.english(), HasSubstr("without also enabling idempotence"));
  EXPECT_THAT(tests::attempt(s, "producer set p transactional.id=a").error.text.english(), HasSubstr("start a new producer"));
}

}  // namespace clients_transactions_test
}  // namespace hw
