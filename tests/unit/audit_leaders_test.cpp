// The audit reads only the leaders that the metadata names, and only what it has not compared. It must miss nothing by that.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/cluster/top/cluster.h"
#include "core/console/lines/parse_line.h"
#include "core/scenario/session/session.h"

namespace hw::audit_leaders_test {

TEST(AuditLeaders, ReportsALeaderThatTheMetadataDoesNotName) {
  scenario::Session session;
  const auto run = [&](const char* line) { ASSERT_TRUE(session.execute(scenario::parse_command(line).value()).ok); };
  run("cluster ids=1,2,3");
  session.cluster().check_after_every_event(true);
  run("topic create t assignment=1:2");
  run("advance 1s");
  EXPECT_EQ(session.cluster().find_violation(), std::nullopt);

  Replica& follower = session.cluster().world().broker(BrokerId{2})->replicas.front();
  follower.role = Replica::Role::leader;
  follower.epoch = LeaderEpoch{7};
  EXPECT_THAT(session.cluster().find_violation().value_or(""), testing::HasSubstr("broker 2 leads t-0 in epoch 7"));
}

TEST(AuditLeaders, FindsAnOldRecordMissingWhenABrokerLeadsAgain) {
  scenario::Session session;
  const auto run = [&](const char* line) { ASSERT_TRUE(session.execute(scenario::parse_command(line).value()).ok) << line; };
  run("cluster ids=1,2,3");
  session.cluster().check_after_every_event(true);
  run("topic create t assignment=1:2");
  run("producer start p topic=t rate=20/s");
  run("advance 20s");
  const auto let_broker_1_lead_again = [&](const auto& as_follower) {
    for (const char* line : {"stop broker 1", "advance 10s", "start broker 1", "advance 10s"}) run(line);
    as_follower(session.cluster().world().broker(BrokerId{1})->replicas.front().log);
    for (const char* line : {"elect preferred t", "advance 2s"}) run(line);
  };
  for (int round = 0; round < 2; ++round) let_broker_1_lead_again([](PartitionLog& /*log*/) {});
  ASSERT_EQ(session.cluster().find_violation(), std::nullopt);

  let_broker_1_lead_again([](PartitionLog& log) {
    log.clean(log.end(), [](const LogEntry& entry) { return entry.base == Offset{200} ? nullptr : entry.batch; });
  });
  EXPECT_THAT(session.cluster().find_violation().value_or(""), testing::HasSubstr("acknowledged and then lost 0"));
}

TEST(AuditLeaders, ComparesAnUnchangedLogAgainAfterAnotherLeaderLackedItsRecords) {
  scenario::Session session;
  const auto run = [&](const char* line) { ASSERT_TRUE(session.execute(scenario::parse_command(line).value()).ok) << line; };
  run("cluster ids=1,2,3");
  session.cluster().check_after_every_event(true);
  run("topic create t assignment=1:2");
  for (const char* line : {"producer start p topic=t rate=20/s", "advance 10s", "stop broker 2", "advance 20s"}) run(line);
  for (const char* line : {"producer stop p", "stop broker 1", "advance 10s", "start broker 1", "advance 10s"}) run(line);
  const auto lost = [&] { return session.cluster().world().ledger.sums(ProducerIndex{0}).acked_then_lost; };
  for (const char* line : {"stop broker 1", "advance 10s", "start broker 2", "advance 10s", "elect unclean t", "advance 2s"})
    run(line);
  ASSERT_GT(lost(), 300);
  for (const char* line : {"stop broker 2", "advance 10s", "start broker 1", "advance 10s", "elect unclean t", "advance 2s"})
    run(line);
  EXPECT_EQ(lost(), 0);
  EXPECT_EQ(session.cluster().find_violation(), std::nullopt);
}

}  // namespace hw::audit_leaders_test
