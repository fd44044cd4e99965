// Controllers as tools ask for them and change them (kafka-metadata-quorum). Texts: tests/data/recorded-quorum/h-add-remove-controller.txt, h2-static-voters.txt.
#include <gmock/gmock.h>

#include "core/cluster/world/controllers.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/voters.h"
#include "wire_admin_run.h"

namespace hw::test {
namespace wire_quorum_test {

using namespace protocol;
using testing::HasSubstr;

DescribeQuorumResponse::Topic::Partition described(AdminLab& lab) {
  DescribeQuorumRequest r;
  r.topics = {{"__cluster_metadata", {{0, {}}}, {}}};
  return lab.ask<DescribeQuorumResponse>(1, r, 2).topics.at(0).partitions.at(0);
}
AddRaftVoterRequest add(AdminLab& lab, std::int32_t id) {
  AddRaftVoterRequest r;
  r.cluster_id = lab.world().external.cluster_id;
  r.timeout_ms = 30000;
  r.voter_id = id;
  r.voter_directory_id = controllers::directory_id(lab.world(), id);
  r.listeners = {{"CONTROLLER", "127.0.0.1", 29104, {}}};
  return r;
}
RemoveRaftVoterRequest remove(AdminLab& lab, std::int32_t id) {
  return {lab.world().external.cluster_id, id, controllers::directory_id(lab.world(), id), {}};
}

TEST(WireRaftVoters, AreAddedAndRemovedAndDescribed) {
  AdminLab lab("cluster ids=1,2,3 seed=1 controllers=3");
  auto out = lab.ask<AddRaftVoterResponse>(1, add(lab, 104), 0);
  EXPECT_EQ(error_of(out.error_code), ErrorCode::REQUEST_TIMED_OUT);
  EXPECT_EQ(out.error_message, "Aborted add voter operation for since API_VERSIONS returned an error BROKER_NOT_AVAILABLE");
  lab.say("controller add 104 as=observer");
  lab.wait(secs(5));
  EXPECT_EQ(described(lab).current_voters.size(), 3u);
  EXPECT_EQ(described(lab).observers.size(), 4u);
  out = lab.ask<AddRaftVoterResponse>(2, add(lab, 104), 0);
  EXPECT_EQ(error_of(out.error_code), ErrorCode::NONE) << out.error_message.value_or("");
  const auto p = described(lab);
  ASSERT_EQ(p.current_voters.size(), 4u);
  EXPECT_EQ(p.current_voters[0].replica_id, 101);
  EXPECT_EQ(p.current_voters[0].replica_directory_id, controllers::directory_id(lab.world(), 101));
  EXPECT_EQ(p.observers.size(), 3u);
  out = lab.ask<AddRaftVoterResponse>(1, add(lab, 104), 0);
  EXPECT_EQ(error_of(out.error_code), ErrorCode::DUPLICATE_VOTER);
  EXPECT_THAT(out.error_message.value_or(""), HasSubstr("is already part of the set of voters [ReplicaKey(id=104, directoryId="));

  RemoveRaftVoterRequest wrong = remove(lab, 104);
  wrong.voter_directory_id = controllers::directory_id(lab.world(), 1);
  EXPECT_EQ(error_of(lab.ask<RemoveRaftVoterResponse>(1, wrong, 0).error_code), ErrorCode::VOTER_NOT_FOUND);
  EXPECT_EQ(lab.ask<RemoveRaftVoterResponse>(1, remove(lab, 104), 0).error_code, 0);
  // The one that leads is answered for, and another leads soon after.
  EXPECT_EQ(lab.ask<RemoveRaftVoterResponse>(1, remove(lab, 101), 0).error_code, 0);
  lab.wait(secs(3));
  EXPECT_EQ(described(lab).current_voters.size(), 2u);
  EXPECT_NE(described(lab).leader_id, 101);
}

TEST(WireRaftVoters, WhatIsWrongIsSaidInKafkasWords) {
  AdminLab lab("cluster ids=1,2,3 seed=1 controllers=3");
  auto request = add(lab, 104);
  request.cluster_id = "other";
  const auto other = lab.ask<AddRaftVoterResponse>(1, request, 0);
  EXPECT_EQ(error_of(other.error_code), ErrorCode::INCONSISTENT_CLUSTER_ID);
  EXPECT_THAT(other.error_message.value_or(""), HasSubstr("The given id \"other\" doesn't match the cluster id"));
  request = add(lab, 104);
  request.voter_directory_id = {};
  EXPECT_EQ(lab.ask<AddRaftVoterResponse>(1, request, 0).error_message, "Add voter request didn't include a valid voter");
  request = add(lab, 104);
  request.listeners.clear();
  EXPECT_EQ(error_of(lab.ask<AddRaftVoterResponse>(1, request, 0).error_code), ErrorCode::INVALID_REQUEST);
}

TEST(WireRaftVoters, WhereTheyAreFixedTheyHaveNoDirectory) {
  AdminLab lab("cluster ids=1,2,3 seed=1 controllers=3 kraft.version=0");
  EXPECT_TRUE(described(lab).current_voters[0].replica_directory_id.is_zero());
  EXPECT_FALSE(described(lab).observers[0].replica_directory_id.is_zero());
  EXPECT_EQ(lab.ask<AddRaftVoterResponse>(1, add(lab, 104), 0).error_message, "Cluster doesn't support adding voter because the kraft.version feature is 0");
  EXPECT_EQ(lab.ask<RemoveRaftVoterResponse>(1, remove(lab, 103), 0).error_message, "Cluster doesn't support removing voter because the kraft.version feature is 0");
}

TEST(WireRaftVoters, TheOnlyControllerVotesAlone) {
  AdminLab lab;
  EXPECT_EQ(error_of(lab.ask<RemoveRaftVoterResponse>(1, remove(lab, 100), 0).error_code), ErrorCode::VOTER_NOT_FOUND);
  EXPECT_EQ(error_of(lab.ask<AddRaftVoterResponse>(1, add(lab, 100), 0).error_code), ErrorCode::DUPLICATE_VOTER);
  EXPECT_EQ(error_of(lab.ask<AddRaftVoterResponse>(1, add(lab, 104), 0).error_code), ErrorCode::REQUEST_TIMED_OUT);
}

}  // namespace wire_quorum_test
}  // namespace hw::test
