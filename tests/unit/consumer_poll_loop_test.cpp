// The poll loop of simulated consumers, as far as scenario files cannot show it: the snapshot, `compare`, and errors in responses.
#include <nlohmann/json.hpp>

#include "clients_run.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/picture/client_picture.h"
#include "core/scenario/compare/compare.h"

namespace hw {
namespace consumer_poll_loop_test {

using test::Lab;
using testing::HasSubstr;
using testing::Not;

const std::string kOneBroker =
    "cluster brokers=1 offsets.topic.replication.factor=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0";

api::GroupPartitionView first_partition(Lab& lab) { return api::group_pictures(lab.world()).at(0).partitions.at(0); }

TEST(PollLoopSnapshot, LagClearsWhenTheEstimateSays) {
  Lab lab(kOneBroker);
  lab.say("topic create t partitions=1 replication=1");
  lab.say("producer start p topic=t rate=20/s");
  lab.say("consumer start c group=g topic=t auto.offset.reset=earliest work.ms=100 max.poll.records=10");
  lab.wait(secs(20));
  EXPECT_NEAR(static_cast<double>(first_partition(lab).lag), 200, 5);
  EXPECT_EQ(api::consumer_pictures(lab.world()).at(0).lag, first_partition(lab).lag);
  EXPECT_FALSE(first_partition(lab).lag_clears_at);

  lab.say("consumer set c work.ms=25");
  const std::optional<Time> clears = first_partition(lab).lag_clears_at;
  ASSERT_TRUE(clears);
  EXPECT_FALSE(first_partition(lab).retention_overtakes_at);
  lab.cluster().advance_to(*clears - secs(1));
  EXPECT_GT(first_partition(lab).lag, 10);
  lab.wait(secs(2));
  EXPECT_LE(first_partition(lab).lag, 2);
}

TEST(PollLoopSnapshot, RetentionOvertakesSoonAfterTheEstimate) {
  for (const std::string limit : {"retention.ms=30000", "retention.bytes=50000"}) {
    Lab lab(kOneBroker + " log.retention.check.interval.ms=500 log.initial.task.delay.ms=500");
    lab.say("topic create t partitions=1 replication=1 segment.ms=500 " + limit);
    lab.say("producer start p topic=t rate=10/s");
    lab.say("consumer start c group=g topic=t auto.offset.reset=earliest work.ms=200 max.poll.records=1");
    lab.wait(secs(20));
    const std::optional<Time> overtakes = first_partition(lab).retention_overtakes_at;
    ASSERT_TRUE(overtakes) << limit;
    const auto overtaken = [&] { return lab.leader_log("t", 0).start() > lab.consumer("c").assigned.at(0).position; };
    lab.cluster().advance_to(*overtakes - secs(2));
    EXPECT_FALSE(overtaken()) << limit;
    lab.wait(secs(6));
    EXPECT_TRUE(overtaken()) << limit;
  }
}

TEST(GroupProgress, RecordsAtReusedOffsetsCanBeSkipped) {
  for (const std::string settings : {"", " work.ms=1"}) {
    for (const int written : {8, 15}) {
      Lab lab(kOneBroker);
      lab.say("topic create t partitions=1 replication=1");
      lab.say("consumer start c group=g topic=t auto.offset.reset=latest" + settings);
      for (const char* line : {"advance 5s", "produce t-0 count=10", "advance 1s", "consumer stop c", "advance 1s",
                               "kill broker 0 lose=100", "start all", "advance 20s"})
        lab.say(line);
      lab.say("produce t-0 count=" + std::to_string(written));
      lab.say("consumer start d group=g topic=t auto.offset.reset=latest" + settings);
      lab.say("advance 60s");
      const std::string skipped = "processed twice 0, skipped " + std::to_string(written) + "\n";
      EXPECT_THAT(lab.say("ledger g"), HasSubstr("processed once 10, " + skipped)) << settings;
      EXPECT_THAT(lab.say("events"), Not(HasSubstr(" again;"))) << settings;
      lab.say("produce t-0 count=1");
      lab.say("advance 1s");
      EXPECT_THAT(lab.say("ledger g"), HasSubstr("processed once 11, " + skipped)) << settings;
    }
  }
}

TEST(GroupProgress, OneTruncationCanRemoveSeveralEpochs) {
  Lab lab("cluster brokers=3");
  const auto play = [&lab](std::initializer_list<const char*> lines) {
    for (const char* line : lines) lab.say(line);
  };
  play({"topic create t assignment=0:1 unclean.leader.election.enable=true", "consumer start a group=g topic=t", "advance 5s",
        "produce t-0 count=3", "stop broker 1", "advance 2s", "produce t-0 count=5", "advance 6s", "consumer stop a"});
  // The group never sees these seven records at offsets 3 to 9, because the other broker leads whenever it reads them.
  play({"stop broker 0", "start broker 1", "advance 20s", "produce t-0 count=7", "advance 1s"});
  play(
      {"stop broker 1", "start broker 0", "advance 20s", "produce t-0 count=4", "consumer start b group=g topic=t", "advance 60s"});
  play({"stop broker 0", "start broker 1", "advance 20s", "produce t-0 count=5", "advance 60s"});
  EXPECT_THAT(lab.say("ledger g"), HasSubstr("processed once 17, processed twice 0, skipped 7"));
}

TEST(GroupProgress, AMemberThatDetectsATruncationSkipsNothing) {
  Lab lab("cluster brokers=3");
  for (const char* line : {"topic create t assignment=0:1 unclean.leader.election.enable=true", "consumer start c group=g topic=t",
                           "advance 5s", "produce t-0 count=3", "stop broker 1", "advance 2s", "produce t-0 count=10", "advance 6s",
                           "stop broker 0", "start broker 1", "advance 20s", "produce t-0 count=15", "advance 60s"})
    lab.say(line);
  EXPECT_THAT(lab.say("ledger g"), HasSubstr("processed once 28, processed twice 0, skipped 0"));
}

TEST(PollLoopSnapshot, ShowsTheOverrunAndThePoisonRecord) {
  Lab lab(kOneBroker);
  lab.say("topic create t partitions=1 replication=1");
  lab.say("produce t-0 count=10");
  lab.say("consumer start c group=g topic=t auto.offset.reset=earliest work.ms=1000 max.poll.interval.ms=6000");
  const auto loop = [&] { return api::consumer_pictures(lab.world()).at(0).poll_loop.value(); };
  lab.wait(secs(3));
  EXPECT_EQ(first_partition(lab).owner, ConsumerIndex{0});
  EXPECT_EQ(first_partition(lab).lag, 8);
  const PollLoop& polling = lab.world().consumers.at(0).loop;
  ASSERT_EQ(polling.step, PollLoop::Step::processing);
  ASSERT_FALSE(loop().overran);
  lab.cluster().advance_to(polling.polled_at + secs(6));
  EXPECT_TRUE(loop().overran);
  EXPECT_EQ(first_partition(lab).owner, ConsumerIndex{-1});
  EXPECT_EQ(first_partition(lab).lag, 10);

  lab.say("consumer set c work.ms=0 poison=t-0:2");
  lab.wait(secs(2));
  EXPECT_FALSE(loop().overran);
  EXPECT_EQ(first_partition(lab).blocked_at, Offset{2});
  const api::ProcessingView processing = api::group_pictures(lab.world()).at(0).processing.value();
  EXPECT_EQ(processing.processed_once, 8);
  EXPECT_EQ(processing.processed_twice, 2);
}

scenario::CompareTable compare_restart(const std::string& vary) {
  const std::string text = kOneBroker +
                           "\ntopic create t partitions=2 replication=1\nproduce t-0 count=20\n"
                           "consumer start a group=g topic=t auto.offset.reset=earliest\n"
                           "consumer start b group=g topic=t auto.offset.reset=earliest\nadvance 10s\n"
                           "consumer stop b\nadvance 4s\nconsumer start b group=g topic=t\nadvance 10s\n";
  return scenario::compare(scenario::parse_scenario("restart.hw", text).value(), {scenario::read_vary(vary).value()}, 1).value();
}

TEST(CompareConsumers, StaticMembersTradeRebalancesForStoppedTime) {
  const scenario::CompareTable table = compare_restart("group.instance.id=none,pod");
  const nlohmann::json rows = nlohmann::json::parse(scenario::compared_json(table))["rows"];
  EXPECT_EQ(rows[0]["present"], true);
  EXPECT_EQ(rows[0]["mean"]["rebalances"].get<double>() - rows[1]["mean"]["rebalances"].get<double>(), 2);
  EXPECT_NEAR(rows[1]["mean"]["partitions_stopped_s"].get<double>(), 4, 0.2);
  EXPECT_LT(rows[0]["mean"]["partitions_stopped_s"].get<double>(), 3);
  EXPECT_THAT(scenario::show_compared(table), HasSubstr("partitions stopped, s"));
}

TEST(CompareConsumers, OtherComparisonsKeepTheirColumns) {
  const scenario::CompareTable table = compare_restart("acks=1,all");
  EXPECT_THAT(scenario::show_compared(table) + scenario::compared_json(table), Not(HasSubstr("rebalances")));
  EXPECT_FALSE(scenario::read_vary("commit=after,never").ok());
}

template <class Response>
void put_error_in(msg::Body& body, ErrorCode error) {
  if (auto* response = get_if<Response>(&body)) response->error = error;
}

template <class... Responses>
void put_error(msg::Body& body, ErrorCode error) {
  (put_error_in<Responses>(body, error), ...);
  if (auto* response = get_if<msg::MetadataAnswer>(&body))
    for (auto& topic : response->topics) topic.error = error;
  if (auto* response = get_if<msg::FetchAnswer>(&body))
    for (auto& part : response->parts) part.error = error;
  if (auto* response = get_if<msg::ListOffsetsAnswer>(&body))
    for (auto& part : response->parts) part.error = error;
}

/// For that long, about a third of the responses to consumers carry the error.
void spoil_responses(Lab& lab, ErrorCode error, Duration span) {
  Random random(static_cast<std::uint64_t>(error));
  std::int64_t seen = 0;
  for (const Time end = lab.world().now() + span; lab.world().now() < end && lab.cluster().step();) {
    for (msg::Message& m : lab.world().messages)
      if (m.id.v >= seen && m.to.kind == NodeKind::consumer && random.chance(0.3))
        put_error<msg::FindCoordinatorAnswer, msg::JoinAnswer, msg::SyncAnswer, msg::GroupHeartbeatAnswer,
                  msg::ConsumerHeartbeatAnswer, msg::OffsetCommitAnswer, msg::OffsetFetchAnswer>(m.body, error);
    seen = lab.world().next_message;
  }
}

TEST(ConsumerErrors, AfterAnyErrorAConsumerCatchesUpOrStopsWithIt) {
  for (std::int16_t code = -1; code < 135; ++code) {
    const auto error = static_cast<ErrorCode>(code);
    // A consumer rightly does not ask again about a topic whose name is invalid.
    if (error == ErrorCode::NONE || error == ErrorCode::INVALID_TOPIC_EXCEPTION) continue;
    Lab lab(kOneBroker);
    lab.say("topic create t partitions=1 replication=1");
    lab.say("producer start p topic=t rate=2/s count=20");
    const std::string common = " topic=t auto.offset.reset=earliest fetch.max.wait.ms=10000 ";
    lab.say("consumer start plain group=a" + common + "session.timeout.ms=6000");
    lab.say("consumer start sync group=b" + common + "session.timeout.ms=6000 work.ms=100 commit=after");
    lab.say("consumer start new group=c" + common + "group.protocol=consumer");
    spoil_responses(lab, error, secs(10));
    lab.wait(secs(70));
    for (const Consumer& c : lab.world().consumers) {
      SCOPED_TRACE(c.name + " after error " + std::to_string(code));
      if (!c.running) {
        EXPECT_TRUE(consumer::is_fatal(error));
        EXPECT_EQ(c.last_error, error);
        continue;
      }
      ASSERT_EQ(c.assigned.size(), 1U);
      EXPECT_EQ(c.assigned[0].position, Offset{20});
    }
  }
}

}  // namespace consumer_poll_loop_test
}  // namespace hw
