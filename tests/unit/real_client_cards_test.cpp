// The cards of real clients say what the brokers know, and call the rest unknown. tests/clients/cards.py has real libraries.
#include <gtest/gtest.h>

#include "core/api/client_views.h"
#include "core/api/experience.h"
#include "core/cluster/world/views.h"
#include "core/picture/snapshot_builder.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/share_groups.h"
#include "core_by_hand.h"
#include "recorded_run.h"
#include "wire_group_classic.h"
#include "wire_run.h"

namespace hw::test::real_client_cards_test {

class RealClientCards : public testing::Test {
 protected:
  RealClientCards() {
    lab_.say("topic create t assignment=0:1:2,0:1:2");
    lab_.wait(secs(1));
  }

  std::shared_ptr<api::Snapshot> snapshot() {
    return api::SnapshotBuilder().build(lab_.world(), {}, {.listeners = {{}}, .fast_until = fast_until_});
  }
  api::ProducerView producer() { return snapshot()->producers.at(0); }
  void close(std::int32_t connection) { external::closed(lab_.world(), connection, {}); }

  /// A record whose timestamp is that old.
  ProduceRequest record(Duration age) {
    ProduceRequest request;
    request.acks = -1;
    request.timeout_ms = 30000;
    request.topic_data.emplace_back().name = "t";
    request.topic_data[0].partition_data.emplace_back().records =
        records_of({std::to_string(++records_)}, wall_ms(lab_.world()) - age.ms());
    return request;
  }
  void produce(std::int32_t connection, Duration age = {}) { lab_.call<ProduceResponse>(connection, 9, record(age)); }
  std::int32_t start_producer() {
    const std::int32_t connection = lab_.connect(BrokerId{0}, "app");
    produce(connection);
    return connection;
  }

  std::int32_t fetch(std::int64_t offset) {
    FetchRequest request;
    request.topics.emplace_back().topic = "t";
    request.topics[0].partitions.emplace_back().fetch_offset = offset;
    request.topics[0].partitions[0].partition_max_bytes = 1 << 20;
    const std::int32_t connection = lab_.connect(BrokerId{0}, "app");
    lab_.call<FetchResponse>(connection, 12, request);
    return connection;
  }
  /// Two members with one client id. Each has one partition.
  std::vector<Joined> join_two() {
    std::vector<Joined> members(2);
    for (Joined& each : members) {
      each.connection = connect_to_coordinator(lab_, "g", "app");
      lab_.wait(secs(1));
      each.member = lab_.call<JoinGroupResponse>(each.connection, 9, join_request("g")).member_id;
    }
    lab_.send(members[0].connection, 9, join_request("g", members[0].member));
    lab_.wait(millis(10));
    const auto joined = lab_.call<JoinGroupResponse>(members[1].connection, 9, join_request("g", members[1].member));
    lab_.wait(millis(10));
    SyncGroupRequest sync = sync_request("g", members[0].member, joined.generation_id);
    for (const std::int32_t partition : {0, 1})
      sync.assignments.push_back(
          {members[static_cast<std::size_t>(partition)].member, {consumer_protocol::encode_assignment({{"t", {partition}}})}, {}});
    EXPECT_EQ(lab_.call<SyncGroupResponse>(members[0].connection, 5, sync).error_code, 0);
    lab_.call<SyncGroupResponse>(members[1].connection, 5, sync_request("g", members[1].member, joined.generation_id));
    return members;
  }

  /// Two members with one client id send heartbeats until the coordinator has assigned both partitions.
  template <class Response, class Request>
  void expect_a_card_for_each_member(Request request) {
    request.group_id = "g";
    request.subscribed_topic_names = std::vector<std::string>{"t"};
    const std::vector connections{connect_to_coordinator(lab_, "g", "app"), connect_to_coordinator(lab_, "g", "app")};
    std::vector<Request> requests(2, request);
    for (std::size_t turn = 0; turn < 20; ++turn) {
      lab_.wait(secs(1));
      Request& own = requests[turn % 2];
      own.member_id = "m" + std::to_string(turn % 2);
      own.member_epoch = lab_.call<Response>(connections[turn % 2], 1, own).member_epoch;
    }
    const auto shown = snapshot();
    ASSERT_EQ(shown->consumers.size(), 2U);
    for (const api::ConsumerView& card : shown->consumers) {
      ASSERT_EQ(card.assigned.size(), 1U);
      EXPECT_TRUE(card.running && card.record->real.shares_client_id);
    }
    EXPECT_NE(shown->consumers[0].assigned[0].name, shown->consumers[1].assigned[0].name);
  }

  WireLab lab_;
  int records_ = 0;
  Time fast_until_ = api::Pace{}.fast_until;
};

TEST_F(RealClientCards, LagIsFromTheCommittedOffsetAndUnknownWithoutOne) {
  lab_.say("produce t-0 count=10");
  const Joined member = join_alone(lab_, "g", "app");
  fetch(0);
  fetch(10);
  EXPECT_FALSE(snapshot()->consumers.at(0).lag_known);
  lab_.call<OffsetCommitResponse>(member.connection, 9, commit_request("g", member, 3));
  const auto shown = snapshot();
  EXPECT_TRUE(shown->consumers.at(0).lag_known);
  EXPECT_EQ(shown->consumers.at(0).lag, 7);
  EXPECT_EQ(shown->groups.at(0).partitions.at(0).lag, 7);
}

TEST_F(RealClientCards, AConsumerWithoutAGroupHasNoKnownLag) {
  lab_.say("produce t-0 count=10");
  fetch(0);
  const api::ConsumerView card = snapshot()->consumers.at(0);
  EXPECT_EQ(card.assigned.size(), 1U);
  EXPECT_FALSE(card.lag_known);
}

TEST_F(RealClientCards, EachMemberHasACardWithTheAssignmentOfTheCoordinator) {
  const std::vector<Joined> members = join_two();
  fetch(0);
  auto shown = snapshot();
  ASSERT_EQ(shown->consumers.size(), 2U);
  for (std::size_t i = 0; i < 2; ++i) {
    ASSERT_EQ(shown->consumers[i].assigned.size(), 1U);
    EXPECT_EQ(shown->consumers[i].assigned[0].name, "t-" + std::to_string(i));
    EXPECT_EQ(shown->groups.at(0).partitions.at(i).owner, shown->consumers[i].index);
  }
  EXPECT_NE(shown->consumers[0].index, shown->consumers[1].index);

  close(members[1].connection);
  shown = snapshot();
  EXPECT_TRUE(shown->consumers.at(0).running);
  EXPECT_FALSE(shown->consumers.at(1).running);
  EXPECT_EQ(shown->consumers.at(1).lingering->partitions.at(0).name, "t-1");
  EXPECT_EQ(shown->groups.at(0).partitions.at(1).absent_owner, shown->consumers[1].index);
}

TEST_F(RealClientCards, AMemberThatGivesUpARequestStillRuns) {
  const std::vector<Joined> members = join_two();
  lab_.send(members[1].connection, 9, commit_request("g", members[1], 0, 1));
  close(members[1].connection);
  EXPECT_TRUE(snapshot()->consumers.at(1).running);
}

TEST_F(RealClientCards, AClientThatItsBrokerCutOffKeepsItsGroup) {
  const Joined member = join_alone(lab_, "g", "app");
  const std::int32_t writer = start_producer();
  lab_.say("kill broker 0,1,2");
  close(member.connection);
  close(writer);
  lab_.wait(secs(2));
  const auto shown = snapshot();
  EXPECT_EQ(shown->groups.at(0).id, shown->consumers.at(0).group);
  EXPECT_TRUE(shown->consumers.at(0).running && shown->consumers.at(0).record->real.is_cut_off);
  EXPECT_TRUE(shown->producers.at(0).running && shown->producers.at(0).record->real.blocker.blocks);
  EXPECT_EQ(shown->producers.at(0).ack_latency, Duration{});
  // The producer may have nothing to send.
  EXPECT_TRUE(shown->experience->writes.stalls.empty());
}

TEST_F(RealClientCards, ADepartedClientIsRemovedAndItsRecordsStillCount) {
  close(start_producer());
  close(fetch(0));
  lab_.wait(secs(59));
  EXPECT_FALSE(producer().running);
  EXPECT_FALSE(snapshot()->consumers.at(0).running);
  lab_.wait(secs(2));
  const auto shown = snapshot();
  EXPECT_TRUE(shown->producers.empty() && shown->consumers.empty());
  EXPECT_EQ(shown->other_producers.acked, 1);
  EXPECT_EQ(api::SnapshotBuilder().build(lab_.world(), {}, {})->producers.size(), 1U) << "a report names every producer";
}

TEST_F(RealClientCards, ARejectedAttemptIsNotAFailedRecord) {
  const std::int32_t connection = start_producer();
  lab_.say("set topic t min.insync.replicas=3");
  lab_.say("stop broker 2");
  lab_.wait(secs(3));
  produce(connection);
  EXPECT_EQ(lab_.world().ledger.sums(ProducerIndex{0}).failed, 1);
  EXPECT_EQ(producer().ledger.failed, 0);
  EXPECT_EQ(producer().record->real.unacknowledged, 1);
}

TEST_F(RealClientCards, RequestsThatQueueBehindSlowOnesAreAStall) {
  const std::int32_t connection = start_producer();
  lab_.say("lag broker 1 4900ms");
  lab_.wait(secs(1));
  const Time sent = lab_.world().now();
  for (int i = 0; i < 5; ++i) lab_.send(connection, 9, record({}));
  lab_.wait(secs(13));
  const auto shown = snapshot();
  EXPECT_NEAR((shown->now - shown->producers.at(0).waits_since.value()).seconds(), 13, 0.01);
  EXPECT_GT(shown->producers.at(0).ack_latency, secs(3));
  ASSERT_TRUE(shown->experience->writes.is_stalled());
  EXPECT_NEAR(shown->experience->writes.stalls.back().start.seconds(), sent.seconds(), 0.01);
}

TEST_F(RealClientCards, TimestampsTellHowLongARecordWaitedForADeadLeader) {
  const std::int32_t first = start_producer();
  lab_.say("kill broker 0");
  close(first);
  lab_.wait(secs(12));
  produce(lab_.connect(BrokerId{1}, "app"), secs(11));
  const auto shown = snapshot();
  EXPECT_NEAR(shown->producers.at(0).ack_latency.seconds(), 11, 0.1);
  // An unknown library may stamp each attempt.
  EXPECT_TRUE(shown->producers.at(0).record->real.latency_is_lower_bound);
  const api::StallPeriod stall = shown->experience->writes.stalls.at(0);
  EXPECT_NEAR((stall.end - stall.start).seconds(), 11, 0.1);
}

TEST_F(RealClientCards, TimestampsThatNothingExplainsGiveNoLatencyAndNoStall) {
  const std::int32_t connection = start_producer();
  for (const Duration age : {secs(3600), secs(-40), secs(25)}) {
    lab_.wait(secs(1));
    produce(connection, age);
    EXPECT_EQ(producer().ack_latency, Duration{});
  }
  // A clock that is off by a constant gives a lower bound.
  for (int i = 0; i < 6; ++i) {
    lab_.wait(secs(1));
    produce(connection, secs(25));
  }
  EXPECT_TRUE(producer().record->real.latency_is_lower_bound);
  EXPECT_GT(producer().ack_latency, Duration{});
  EXPECT_LT(producer().longest_ack_wait, millis(100));
  EXPECT_TRUE(snapshot()->experience->writes.stalls.empty());
}

TEST_F(RealClientCards, EachMemberOfAConsumerGroupHasACard) {
  protocol::ConsumerGroupHeartbeatRequest request;
  request.rebalance_timeout_ms = 30000;
  request.topic_partitions.emplace();
  expect_a_card_for_each_member<protocol::ConsumerGroupHeartbeatResponse>(request);
}

TEST_F(RealClientCards, EachMemberOfAShareGroupHasACard) {
  expect_a_card_for_each_member<protocol::ShareGroupHeartbeatResponse>(protocol::ShareGroupHeartbeatRequest{});
  EXPECT_TRUE(snapshot()->consumers.at(0).share);
}

TEST_F(RealClientCards, AClusterClockThatLeadsByLessThanASecondIsNoLatency) {
  const std::int32_t connection = start_producer();
  for (int i = 0; i < 10; ++i) {
    lab_.wait(millis(500));
    produce(connection, millis(700));
  }
  EXPECT_TRUE(producer().record->real.latency_is_lower_bound);
  EXPECT_GT(producer().ack_latency, Duration{});
  EXPECT_LT(producer().ack_latency, millis(100));
}

TEST_F(RealClientCards, AFasterSpeedDuringAFaultIsNoWait) {
  const std::int32_t first = start_producer();
  lab_.say("kill broker 0");
  close(first);
  // At ten times the speed, the producer waits for 1.2 s, and its clock stays 10.8 s behind.
  lab_.wait(secs(12));
  fast_until_ = lab_.world().now();
  const std::int32_t second = lab_.connect(BrokerId{1}, "app");
  produce(second, secs(12));
  for (int i = 0; i < 20; ++i) {
    EXPECT_LT(producer().ack_latency, millis(100));
    EXPECT_LT(producer().longest_ack_wait, millis(1400));
    lab_.wait(secs(1));
    produce(second, millis(10800));
  }
  EXPECT_GT(producer().ack_latency, Duration{});
  EXPECT_NEAR(producer().longest_ack_wait.seconds(), 1.2, 0.2);
}

TEST_F(RealClientCards, AnUnansweredRequestWaitsOnlyAtTheSpeedOfTheWallClock) {
  for (const double speed : {1, 10}) {
    tests::CoreByHand core(tests::session({"cluster brokers=1", "topic create t", "advance 1s"}), {.speed = speed});
    core.engine().outside(external::Opened{1, BrokerId{0}, "127.0.0.1:50000"});
    core.engine().outside(tests::RecordedRun::produce_request(1, "first"));
    core.pass(std::chrono::milliseconds(100));
    core.submit_line("pause broker 0");
    core.engine().outside(tests::RecordedRun::produce_request(1, "second"));
    core.pass(std::chrono::milliseconds(500));
    EXPECT_NEAR(core.latest()->producers.at(0).longest_ack_wait.seconds(), speed == 1 ? 0.5 : 0, 0.06);
  }
}

TEST_F(RealClientCards, ProducersWithOneClientIdShowTheWeakestAcks) {
  const std::int32_t weak = lab_.connect(BrokerId{0}, "app");
  ProduceRequest request = record({});
  request.acks = 1;
  lab_.call<ProduceResponse>(weak, 9, request);
  start_producer();
  EXPECT_EQ(producer().acks, api::Acks::leader);
  close(weak);
  EXPECT_EQ(producer().acks, api::Acks::all);
}

TEST_F(RealClientCards, TheLastCardSaysHowManyClientIdsItCounts) {
  for (int i = 0; i < 203; ++i) produce(lab_.connect(BrokerId{0}, "app" + std::to_string(i)));
  const auto shown = snapshot();
  ASSERT_EQ(shown->producers.size(), 200U);
  EXPECT_EQ(shown->producers[198].software, "");
  EXPECT_EQ(shown->producers[199].software, "4 client.id");
}

}  // namespace hw::test::real_client_cards_test
