// The audit follows only the leaders that the metadata names, so it must report any other.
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

}  // namespace hw::audit_leaders_test
