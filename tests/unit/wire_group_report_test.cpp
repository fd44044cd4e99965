// `ledger GROUP` and the window show what the brokers see of a group with real members, and call the rest unknown.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/console/describe/describe.h"
#include "core/picture/client_picture.h"
#include "core/protocol/generated/data.h"
#include "wire_group_classic.h"

namespace hw::test::wire_group_report_test {

using testing::HasSubstr;

class GroupReport : public testing::Test {
 protected:
  GroupReport() {
    lab_.say("topic create t assignment=0:1:2,0:1:2");
    lab_.wait(secs(1));
    lab_.say("produce t-0 count=10");
    lab_.wait(secs(1));
  }

  Joined join(const std::string& group) {
    Joined member = join_alone(lab_, group, "app");
    OffsetFetchRequest request;
    request.groups.push_back({group, std::nullopt, -1, {{{"t", {}, {0, 1}, {}}}}, {}});
    lab_.call<OffsetFetchResponse>(member.connection, 9, request);
    return member;
  }
  void fetch(std::int64_t offset, const std::string& client = "app") {
    FetchRequest request;
    request.topics.emplace_back().topic = "t";
    auto& partition = request.topics.back().partitions.emplace_back();
    partition.fetch_offset = offset;
    partition.partition_max_bytes = 1 << 20;
    lab_.call<FetchResponse>(lab_.connect(BrokerId{0}, client), 11, request);
  }
  void commit(const Joined& member, std::int64_t offset) {
    lab_.call<OffsetCommitResponse>(member.connection, 8, commit_request("g", member, offset));
  }
  void leave(const Joined& member, const std::optional<std::string>& reason) {
    LeaveGroupRequest request;
    request.group_id = "g";
    request.members.push_back({member.member, std::nullopt, reason, {}});
    lab_.call<LeaveGroupResponse>(member.connection, 5, request);
  }
  std::string report(const std::string& name = "g") { return scenario::show_ledger(lab_.world(), {name}).value(); }

  WireLab lab_;
};

TEST_F(GroupReport, CountsOffsetsThatAreFetchedAgainOrSkipped) {
  const Joined member = join("g");
  fetch(0);
  fetch(6);
  fetch(0, "another-program");
  lab_.say("produce t-0 count=5");
  lab_.wait(secs(1));
  commit(member, 15);
  EXPECT_THAT(report(),
              HasSubstr("group g: fetched 10, fetched again 4, skipped without a fetch 5, commits 1, rejected commits 0"));
  EXPECT_THAT(report(), HasSubstr("processed unknown"));
  EXPECT_THAT(report(), HasSubstr("  fetched again t-0 offsets 6..9\n  skipped t-0 offsets 10..14"));
  EXPECT_EQ(report("app"), report());
}

TEST_F(GroupReport, ShowsRebalancesWithoutProgressAndWhyAMemberLeft) {
  Joined member = join("g");
  fetch(0);
  leave(member, "consumer poll timeout has expired.");
  commit(member, 10);
  member = join("g");
  fetch(0);
  commit(member, 10);
  leave(member, std::nullopt);
  EXPECT_THAT(report(), HasSubstr("commits 1, rejected commits 1, rebalances 4, rebalances without progress 1"));
  EXPECT_THAT(report(), HasSubstr("rejected commits with UNKNOWN_MEMBER_ID: 1"));
  EXPECT_THAT(report(), HasSubstr("app left the group: consumer poll timeout has expired."));
  EXPECT_THAT(report(), HasSubstr("app left the group and gave no reason"));
}

TEST_F(GroupReport, ShowsWhyAMemberWasEvicted) {
  join("g");
  lab_.wait(secs(11));
  EXPECT_THAT(report(), HasSubstr("app was evicted: no heartbeat for 10 s (session.timeout.ms)"));
}

TEST_F(GroupReport, FetchesOfAClientIdInTwoGroupsAreUnknown) {
  join("g");
  join("h");
  fetch(0);
  EXPECT_THAT(report(), HasSubstr("fetched unknown, fetched again unknown, skipped without a fetch unknown"));
}

TEST_F(GroupReport, AGroupThatNeverCommittedHasNoLagOfZero) {
  Joined member = join("g");
  EXPECT_TRUE(api::group_pictures(lab_.world()).at(0).offsets_missing);
  leave(member, std::nullopt);
  EXPECT_TRUE(api::group_pictures(lab_.world()).at(0).offsets_missing);
  EXPECT_FALSE(api::group_pictures(lab_.world()).at(0).lag_known);
  member = join("g");
  commit(member, 4);
  const api::GroupView group = api::group_pictures(lab_.world()).at(0);
  EXPECT_TRUE(group.lag_known && !group.offsets_missing);
  EXPECT_EQ(group.lag, 6);
}

}  // namespace hw::test::wire_group_report_test
