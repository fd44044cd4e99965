// Offsets that groups commit, and what becomes of them.
#include "wire_group_classic.h"

namespace hw {
namespace wire_offsets_test {

using namespace protocol;
using namespace test;

TEST(WireOffsets, CommitsOfAllVersionsAreFetched) {
  WireLab lab;
  lab.say("topic create t partitions=2 replication=3");
  const Joined j = join_alone(lab, "g", "a");
  for (std::int16_t version = 2; version <= 9; ++version) {
    const auto done = lab.call<OffsetCommitResponse>(j.connection, version, commit_request("g", j, 100 + version));
    EXPECT_EQ(done.topics.at(0).partitions.at(0).error_code, 0);
    const auto all = fetch_all(lab, j.connection, "g");
    ASSERT_EQ(all.topics.size(), 1u);
    const auto& p = all.topics.at(0).partitions.at(0);
    EXPECT_EQ(p.committed_offset, 100 + version);
    EXPECT_EQ(p.committed_leader_epoch, version < 6 ? -1 : 3);
    EXPECT_EQ(p.metadata, "note");
  }
  for (std::int16_t version = 1; version < 8; ++version) {
    OffsetFetchRequest r;
    r.group_id = "g";
    r.topics->push_back({"t", {0, 1}, {}});
    const auto got = lab.call<OffsetFetchResponse>(j.connection, version, r);
    ASSERT_EQ(got.topics.at(0).partitions.size(), 2u);
    EXPECT_EQ(got.topics.at(0).partitions.at(0).committed_offset, 109);
    EXPECT_EQ(got.topics.at(0).partitions.at(1).committed_offset, -1);
    EXPECT_EQ(got.error_code, 0);
  }
}

TEST(WireOffsets, AnInjectedErrorReportsNoSuccessForWhatWasNotCommitted) {
  WireLab lab;
  lab.say("topic create t partitions=2 replication=3");
  const Joined j = join_alone(lab, "g", "a");
  auto both = commit_request("g", j, 7);
  both.topics.at(0).partitions.push_back(commit_request("g", j, 7, 1).topics.at(0).partitions.at(0));
  for (const bool after : {false, true}) {
    lab.say(std::string("inject OffsetCommit error=OFFSET_METADATA_TOO_LARGE topic=t partition=0 count=1 when=") + (after ? "after" : "before"));
    const auto done = lab.call<OffsetCommitResponse>(j.connection, 8, both).topics.at(0).partitions;
    EXPECT_EQ(done.at(0).error_code, code(ErrorCode::OFFSET_METADATA_TOO_LARGE));
    EXPECT_EQ(done.at(1).error_code, after ? 0 : code(ErrorCode::OFFSET_METADATA_TOO_LARGE));
    EXPECT_EQ(fetch_all(lab, j.connection, "g").topics.size(), after ? 1u : 0u);
  }
}

TEST(WireOffsets, CommitsAreRefusedAsKafkaDoes) {
  WireLab lab;
  lab.say("topic create t partitions=2 replication=3");
  Joined j = join_alone(lab, "g", "a");
  const auto error = [&](std::int16_t version, OffsetCommitRequest r) {
    return lab.call<OffsetCommitResponse>(j.connection, version, std::move(r)).topics.at(0).partitions.at(0).error_code;
  };
  auto r = commit_request("g", j, 1);
  r.topics.at(0).name = "nowhere";
  EXPECT_EQ(error(8, r), code(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION));
  EXPECT_EQ(error(8, commit_request("g", j, 1, 9)), code(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION));
  r = commit_request("g", j, 1);
  r.topics.at(0).partitions.at(0).committed_metadata = std::string(4097, 'x');
  EXPECT_EQ(error(8, r), code(ErrorCode::OFFSET_METADATA_TOO_LARGE));
  // Its length is Java's: in units of UTF-16 (recorded-rules/answers/offsets_committed.txt).
  const auto times = [](int count, const std::string& text) {
    std::string out;
    for (int i = 0; i < count; ++i) out += text;
    return out;
  };
  for (const auto& [text, most] : {std::pair{"é", 4096}, {"€", 4096}, {"😀", 2048}}) {
    r.topics.at(0).partitions.at(0).committed_metadata = times(most, text);
    EXPECT_EQ(error(8, r), 0) << text;
    r.topics.at(0).partitions.at(0).committed_metadata = times(most + 1, text);
    EXPECT_EQ(error(8, r), code(ErrorCode::OFFSET_METADATA_TOO_LARGE)) << text;
  }
  r = commit_request("g", j, 1);
  r.generation_id_or_member_epoch = 7;
  EXPECT_EQ(error(8, r), code(ErrorCode::ILLEGAL_GENERATION));
  r = commit_request("g", j, 1);
  r.member_id = "stranger";
  EXPECT_EQ(error(8, r), code(ErrorCode::UNKNOWN_MEMBER_ID));
  r.member_id = "";
  r.generation_id_or_member_epoch = -1;
  EXPECT_EQ(error(8, r), code(ErrorCode::UNKNOWN_MEMBER_ID)) << "a client without group management, while there are members";
  std::string other = "h";
  while (lab.coordinator_of(other) != lab.coordinator_of("g")) other += "h";
  r = commit_request(other, j, 1);
  EXPECT_EQ(error(8, r), code(ErrorCode::ILLEGAL_GENERATION));
  EXPECT_EQ(error(9, r), code(ErrorCode::GROUP_ID_NOT_FOUND));
  r.member_id = "";
  r.generation_id_or_member_epoch = -1;
  EXPECT_EQ(error(9, r), 0) << "offsets alone make a group without members";
  ListGroupsRequest list;
  const auto listed = lab.call<ListGroupsResponse>(j.connection, 5, list);
  ASSERT_EQ(listed.groups.size(), 2u);
  EXPECT_EQ(listed.groups.at(0).group_state, "Stable");
  EXPECT_EQ(listed.groups.at(0).protocol_type, "consumer");
  EXPECT_EQ(listed.groups.at(0).group_type, "classic");
  EXPECT_EQ(listed.groups.at(1).group_state, "Empty");
  EXPECT_EQ(listed.groups.at(1).protocol_type, "");
  list.states_filter = {"EMPTY"};
  EXPECT_EQ(lab.call<ListGroupsResponse>(j.connection, 4, list).groups.size(), 1u);
  list.types_filter = {"consumer"};
  EXPECT_EQ(lab.call<ListGroupsResponse>(j.connection, 5, list).groups.size(), 0u);
}

TEST(WireOffsets, OffsetDeleteReadsEverySubscriptionAsVersion0) {
  WireLab lab;
  lab.say("topic create t partitions=1 replication=3");
  lab.say("topic create left partitions=1 replication=3");
  const std::int32_t connection = connect_to_coordinator(lab, "g", "a");
  JoinGroupRequest join = join_request("g");
  // It claims version 1, but ends after the topics and the user data.
  join.protocols.at(0).metadata = {std::string("\0\1\0\0\0\1\0\1t\xff\xff\xff\xff", 13)};
  join.member_id = lab.call<JoinGroupResponse>(connection, 9, join).member_id;
  const auto joined = lab.call<JoinGroupResponse>(connection, 9, join);
  ASSERT_EQ(lab.call<SyncGroupResponse>(connection, 5, sync_request("g", joined.member_id, joined.generation_id)).error_code, 0);
  OffsetDeleteRequest r;
  r.group_id = "g";
  r.topics.push_back({"t", {{0}}});
  r.topics.push_back({"left", {{0}}});
  const auto deleted = lab.call<OffsetDeleteResponse>(connection, 0, r);
  EXPECT_EQ(deleted.topics.at(0).partitions.at(0).error_code, code(ErrorCode::GROUP_SUBSCRIBED_TO_TOPIC));
  EXPECT_EQ(deleted.topics.at(1).partitions.at(0).error_code, 0);
}

TEST(WireOffsets, OffsetsAndGroupsAreDeleted) {
  WireLab lab;
  lab.say("topic create t partitions=2 replication=3");
  const Joined j = join_alone(lab, "g", "a");
  lab.call<OffsetCommitResponse>(j.connection, 8, commit_request("g", j, 5, 0));
  lab.call<OffsetCommitResponse>(j.connection, 8, commit_request("g", j, 6, 1));
  OffsetDeleteRequest r;
  r.group_id = "g";
  r.topics.push_back({"t", {{0}}});
  EXPECT_EQ(lab.call<OffsetDeleteResponse>(j.connection, 0, r).topics.at(0).partitions.at(0).error_code,
            code(ErrorCode::GROUP_SUBSCRIBED_TO_TOPIC));
  // What nobody subscribes to may go while the group is at work.
  lab.say("topic create left partitions=1 replication=3");
  lab.wait(secs(1));
  auto old = commit_request("g", j, 5, 0);
  old.topics.at(0).name = "left";
  lab.call<OffsetCommitResponse>(j.connection, 8, old);
  EXPECT_EQ(fetch_all(lab, j.connection, "g").topics.size(), 2u);
  OffsetDeleteRequest unused = r;
  unused.topics.at(0).name = "left";
  EXPECT_EQ(lab.call<OffsetDeleteResponse>(j.connection, 0, unused).topics.at(0).partitions.at(0).error_code, 0);
  EXPECT_EQ(fetch_all(lab, j.connection, "g").topics.size(), 1u);
  DeleteGroupsRequest del;
  del.groups_names = {"g"};
  EXPECT_EQ(lab.call<DeleteGroupsResponse>(j.connection, 2, del).results.at(0).error_code, code(ErrorCode::NON_EMPTY_GROUP));
  LeaveGroupRequest leave;
  leave.group_id = "g";
  leave.member_id = j.member;
  lab.call<LeaveGroupResponse>(j.connection, 0, leave);
  EXPECT_EQ(lab.call<OffsetDeleteResponse>(j.connection, 0, r).topics.at(0).partitions.at(0).error_code, 0);
  auto all = fetch_all(lab, j.connection, "g");
  ASSERT_EQ(all.topics.at(0).partitions.size(), 1u);
  EXPECT_EQ(all.topics.at(0).partitions.at(0).partition_index, 1);
  del.groups_names = {"g", "g"};
  const auto deleted = lab.call<DeleteGroupsResponse>(j.connection, 2, del);
  ASSERT_EQ(deleted.results.size(), 1u);
  EXPECT_EQ(deleted.results.at(0).error_code, 0);
  EXPECT_EQ(lab.call<DeleteGroupsResponse>(j.connection, 2, del).results.at(0).error_code, code(ErrorCode::GROUP_ID_NOT_FOUND));
  EXPECT_TRUE(fetch_all(lab, j.connection, "g").topics.empty());
  lab.say("stop broker " + std::to_string(lab.coordinator_of("g").v));
  lab.wait(secs(5));
  EXPECT_EQ(lab.group("g"), nullptr) << "its tombstones are read, too";
}

TEST(WireOffsets, OffsetsGoWithTheirTopic) {
  WireLab lab;
  lab.say("topic create t partitions=2 replication=3");
  const Joined j = join_alone(lab, "g", "a");
  lab.call<OffsetCommitResponse>(j.connection, 8, commit_request("g", j, 5, 0));
  EXPECT_EQ(lab.group("g")->offsets.size(), 1u);
  lab.say("topic delete t");
  lab.wait(secs(1));
  EXPECT_TRUE(lab.group("g")->offsets.empty());
  lab.say("topic create t partitions=2 replication=3");
  lab.say("kill broker " + std::to_string(lab.coordinator_of("g").v));
  lab.wait(secs(15));
  ASSERT_NE(lab.group("g"), nullptr);
  EXPECT_TRUE(lab.group("g")->offsets.empty()) << "they do not come back with a topic of the same name";
}

TEST(WireOffsets, OffsetsOfAnEmptyGroupExpire) {
  WireLab lab("cluster ids=0,1,2 seed=1 offsets.retention.minutes=60");
  lab.say("topic create t partitions=2 replication=3");
  const Joined j = join_alone(lab, "g", "a");
  lab.call<OffsetCommitResponse>(j.connection, 8, commit_request("g", j, 5, 0));
  for (int i = 0; i < 1000; ++i) {
    lab.wait(secs(8));
    ASSERT_EQ(beat(lab, j, "g"), 0);
  }
  EXPECT_EQ(lab.group("g")->offsets.size(), 1u) << "while the group uses the topic they stay";
  lab.wait(secs(3000));
  EXPECT_EQ(lab.group("g")->offsets.size(), 1u);
  lab.wait(secs(1800));
  EXPECT_EQ(lab.group("g"), nullptr);
}

}  // namespace wire_offsets_test
}  // namespace hw
