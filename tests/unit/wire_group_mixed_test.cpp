// Groups with members of the classic protocol and of KIP-848 at once. The steps and what they give are those that Apache Kafka 4.1.2
// answered: data/recorded-rules/answers/groups_upgraded.txt and groups_not_upgraded.txt.
#include "core/protocol/generated/consumer_groups.h"
#include "wire_group_classic.h"

namespace hw {
namespace wire_group_mixed_test {

using namespace protocol;
using namespace test;
using Beat = ConsumerGroupHeartbeatRequest;
using Told = ConsumerGroupHeartbeatResponse;

std::string numbers(const std::vector<std::int32_t>& list) {
  std::string out;
  for (const std::int32_t p : list) out += (out.empty() ? "" : ",") + std::to_string(p);
  return out;
}

/// A group with one classic member that has all four partitions; others come by one connection.
struct Mixed {
  explicit Mixed(const std::string& cluster = "cluster ids=0,1,2 seed=1") : lab(cluster) {
    lab.say("topic create t partitions=4 replication=3");
    old = join_alone(lab, "g", "old", std::nullopt, {0, 1, 2, 3});
  }

  Told beat(const std::string& member, std::int32_t epoch, std::optional<std::string> instance = std::nullopt) {
    Beat b;
    b.group_id = "g";
    b.member_id = member;
    b.member_epoch = epoch;
    b.instance_id = std::move(instance);
    if (epoch == 0) {
      b.rebalance_timeout_ms = 30000;
      b.subscribed_topic_names = {"t"};
      b.topic_partitions.emplace();
    }
    return lab.call<Told>(old.connection, 1, b);
  }
  JoinGroupResponse join(const std::string& member, std::vector<std::int32_t> owned = {}, std::int32_t generation = -1) {
    JoinGroupRequest r = join_request("g", member);
    consumer_protocol::Subscription has{{"t"}, {}, generation, {}};
    if (!owned.empty()) has.owned = {{"t", std::move(owned)}};
    r.protocols.front().metadata.data = consumer_protocol::encode_subscription(has);
    return lab.call<JoinGroupResponse>(old.connection, 9, r);
  }
  /// "0,1", or the error's name.
  std::string sync(const std::string& member, std::int32_t generation) {
    const auto told = lab.call<SyncGroupResponse>(old.connection, 5, sync_request("g", member, generation));
    if (told.error_code != 0) return std::string(error_name(static_cast<ErrorCode>(told.error_code)));
    const auto share = consumer_protocol::decode_assignment(told.assignment.data);
    return !share ? "?" : share->empty() ? "" : numbers(share->front().second);
  }
  std::string pulse(const std::string& member, std::int32_t generation) {
    return std::string(error_name(static_cast<ErrorCode>(test::beat(lab, {old.connection, member, generation}, "g"))));
  }
  ConsumerGroupDescribeResponse::Group describe() {
    ConsumerGroupDescribeRequest r;
    r.group_ids = {"g"};
    return lab.call<ConsumerGroupDescribeResponse>(old.connection, 1, r).groups.at(0);
  }
  std::string share(const Told& told) {
    if (!told.assignment) return "as before";
    return told.assignment->topic_partitions.empty() ? "" : numbers(told.assignment->topic_partitions.front().partitions);
  }

  WireLab lab;
  Joined old;
};

const std::string kOk(error_name(ErrorCode::NONE));

TEST(WireMixedGroup, AClassicGroupAtWorkTakesAMemberOfTheNewerProtocol) {
  Mixed m;
  const Told first = m.beat("new", 0);
  ASSERT_EQ(first.error_code, 0) << first.error_message.value_or("");
  EXPECT_EQ(first.member_epoch, 2);
  EXPECT_EQ(m.share(first), "");
  const auto described = m.describe();
  EXPECT_EQ(described.group_state, "Reconciling");
  ASSERT_EQ(described.members.size(), 2u);
  EXPECT_EQ(described.members[0].member_type, 0);
  EXPECT_EQ(described.members[1].member_type, 1);
  // It gives back what it must, one rebalance after the other.
  EXPECT_EQ(m.pulse(m.old.member, 1), "REBALANCE_IN_PROGRESS");
  EXPECT_EQ(m.pulse(m.old.member, 2), "ILLEGAL_GENERATION");
  EXPECT_EQ(m.sync(m.old.member, 1), "REBALANCE_IN_PROGRESS");
  const JoinGroupResponse joined = m.join(m.old.member, {0, 1, 2, 3}, 1);
  EXPECT_EQ(joined.error_code, 0);
  EXPECT_EQ(joined.generation_id, 1);
  EXPECT_EQ(joined.leader, "");
  EXPECT_TRUE(joined.members.empty());
  EXPECT_EQ(m.sync(m.old.member, 1), "0,1");
  EXPECT_EQ(m.pulse(m.old.member, 1), "REBALANCE_IN_PROGRESS");
  EXPECT_EQ(m.share(m.beat("new", 2)), "as before");
  EXPECT_EQ(m.join(m.old.member, {0, 1}, 1).generation_id, 2);
  EXPECT_EQ(m.sync(m.old.member, 2), "0,1");
  EXPECT_EQ(m.pulse(m.old.member, 2), kOk);
  EXPECT_EQ(m.share(m.beat("new", 2)), "2,3");
  EXPECT_EQ(m.describe().group_state, "Stable");
}

TEST(WireMixedGroup, IsClassicAgainWhenTheLastOfTheNewerProtocolLeaves) {
  Mixed m;
  m.beat("new", 0);
  m.lab.wait(secs(1));  // consumer.assignment.interval.ms
  const std::string second = m.join("").member_id;
  EXPECT_EQ(second.size(), 22u) << "an id as Kafka's own";
  EXPECT_EQ(m.join(second).generation_id, 3);
  EXPECT_EQ(m.sync(second, 3), "");
  EXPECT_EQ(m.beat("new", -1).error_code, 0);
  EXPECT_EQ(m.describe().error_message, "Group g is not a consumer group.");
  EXPECT_EQ(m.pulse(m.old.member, 1), "ILLEGAL_GENERATION");
  EXPECT_EQ(m.pulse(second, 3), "REBALANCE_IN_PROGRESS");
  DescribeGroupsRequest describe;
  describe.groups = {"g"};
  const auto classic = m.lab.call<DescribeGroupsResponse>(m.old.connection, 6, describe).groups.at(0);
  EXPECT_EQ(classic.group_state, "PreparingRebalance");
  ASSERT_EQ(classic.members.size(), 2u);
  EXPECT_EQ(classic.members[0].member_metadata.data, "");
  EXPECT_NE(classic.members[0].member_assignment.data, "") << "what it has until the group has shared out anew";
}

TEST(WireMixedGroup, ItsMembersAreThereAfterTheCoordinatorWasKilled) {
  Mixed m;
  m.beat("new", 0);
  m.join(m.old.member, {0, 1, 2, 3}, 1);
  m.lab.say("kill broker " + std::to_string(m.lab.coordinator_of("g").v));
  m.lab.say("advance 12s");
  const coordinator::Group* group = m.lab.group("g");
  ASSERT_NE(group, nullptr);
  ASSERT_EQ(group->members.size(), 2u);
  EXPECT_TRUE(group->members[0].consumer.classic);
  EXPECT_EQ(group->members[0].protocols.front().name, "range");
  EXPECT_EQ(group->members[0].session_timeout, secs(10));
  EXPECT_FALSE(group->members[1].consumer.classic);
}

TEST(WireMixedGroup, AClassicMemberThatIsSilentIsOut) {
  Mixed m;
  std::int32_t epoch = m.beat("new", 0).member_epoch;
  for (int i = 0; i < 4; ++i) {
    m.lab.say("advance 5s");
    epoch = m.beat("new", epoch).member_epoch;
  }
  const coordinator::Group* group = m.lab.group("g");
  ASSERT_NE(group, nullptr);
  ASSERT_EQ(group->members.size(), 1u);
  EXPECT_EQ(group->members[0].id, "new");
}

TEST(WireMixedGroup, AStaticMemberMayChangeItsProtocolAndBack) {
  Mixed m;
  WireLab& lab = m.lab;
  const Joined mine = join_alone(lab, "s", "static", "i", {0, 1, 2, 3});
  Beat b;
  b.group_id = "s";
  b.member_id = "new";
  b.member_epoch = 0;
  b.instance_id = "i";
  b.rebalance_timeout_ms = 30000;
  b.subscribed_topic_names = {"t"};
  b.topic_partitions.emplace();
  const Told told = lab.call<Told>(mine.connection, 1, b);
  ASSERT_EQ(told.error_code, 0) << told.error_message.value_or("");
  EXPECT_EQ(told.member_epoch, 1) << "it takes over what it had, and the group shares out nothing anew";
  JoinGroupRequest back = join_request("s");
  back.group_instance_id = "i";
  const auto joined = lab.call<JoinGroupResponse>(mine.connection, 9, back);
  EXPECT_EQ(joined.error_code, 0);
  EXPECT_EQ(joined.generation_id, 1);
  EXPECT_EQ(lab.group("s")->type, coordinator::GroupType::classic);
  EXPECT_EQ(lab.group("s")->state, coordinator::GroupState::stable);
}

TEST(WireMixedGroup, WhatCannotBeUpgradedSaysWhy) {
  Mixed off("cluster ids=0,1,2 seed=1 group.consumer.migration.policy=downgrade");
  EXPECT_EQ(off.beat("new", 0).error_message, "Cannot upgrade classic group g to consumer group because online upgrade is disabled.");
  Mixed m;
  JoinGroupRequest other = join_request("c");
  other.protocol_type = "connect";
  other.protocols.front().metadata.data = "x";
  const std::int32_t connection = connect_to_coordinator(m.lab, "c", "connector");
  other.member_id = m.lab.call<JoinGroupResponse>(connection, 9, other).member_id;
  m.lab.call<JoinGroupResponse>(connection, 9, other);
  Beat b;
  b.group_id = "c";
  b.member_id = "new";
  b.rebalance_timeout_ms = 30000;
  b.subscribed_topic_names = {"t"};
  b.topic_partitions.emplace();
  EXPECT_EQ(m.lab.call<Told>(connection, 1, b).error_message,
            "Cannot upgrade classic group c to consumer group because the group does not use the consumer embedded protocol.");
}

// GroupMetadataManager.throwIfClassicMemberCannotJoinConsumerGroup is there since 4.4.
TEST(WireMixedGroup, WhereNothingMayChangeItsKindClassicMembersStayOut) {
  for (const auto& [preset, error] : {std::pair("4.1", ErrorCode::MEMBER_ID_REQUIRED), std::pair("4.4", ErrorCode::INCONSISTENT_GROUP_PROTOCOL)}) {
    WireLab lab(std::string("cluster ids=0,1,2 seed=1 group.consumer.migration.policy=disabled preset=") + preset);
    lab.say("topic create t partitions=4 replication=3");
    const std::int32_t connection = connect_to_coordinator(lab, "g", "c");
    Beat b;
    b.group_id = "g";
    b.member_id = "new";
    b.rebalance_timeout_ms = 30000;
    b.subscribed_topic_names = {"t"};
    b.topic_partitions.emplace();
    ASSERT_EQ(lab.call<Told>(connection, 1, b).error_code, 0);
    EXPECT_EQ(lab.call<JoinGroupResponse>(connection, 9, join_request("g")).error_code, static_cast<std::int16_t>(error)) << preset;
  }
}

TEST(WireMixedGroup, SimulatedConsumersShareAGroupWithARealOne) {
  WireLab lab;
  lab.say("topic create t partitions=4 replication=3");
  lab.say("consumer start c1 topic=t group=g");
  lab.say("advance 10s");
  ASSERT_EQ(lab.share("c1"), "0,1,2,3");
  const std::int32_t connection = connect_to_coordinator(lab, "g", "new");
  Beat b;
  b.group_id = "g";
  b.member_id = "new";
  b.rebalance_timeout_ms = 30000;
  b.subscribed_topic_names = {"t"};
  b.topic_partitions.emplace();
  ASSERT_EQ(lab.call<Told>(connection, 1, b).error_code, 0);
  for (int i = 0; i < 4; ++i) {
    lab.say("advance 4s");
    Beat again;
    again.group_id = "g";
    again.member_id = "new";
    again.member_epoch = 2;
    lab.call<Told>(connection, 1, again);
  }
  EXPECT_EQ(lab.share("c1"), "0,1");
}

}  // namespace wire_group_mixed_test
}  // namespace hw
