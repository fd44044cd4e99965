// What rows of the table of ages do in a cluster: with the rule, and without it.
#include "core/cluster/controller/controller.h"
#include "core/cluster/model/consumer_protocol.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/world/topic_rules.h"
#include "core/protocol/batch.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/logs.h"
#include "wire_group_run.h"

namespace hw {
namespace rules_ages_test {

using test::Lab;
using test::WireLab;

const Replica& replica_of(Lab& lab, std::int32_t broker) { return *lab.world().broker(BrokerId{broker})->replica(Slot{0}); }

// "0-2 of epoch 0, 3-4 of epoch 1": as tests/clients/segments.py reads it from Kafka's files.
std::string runs(const PartitionLog& log) {
  std::string out;
  for (std::size_t i = 0; i < log.epochs().size(); ++i) {
    const Offset end = i + 1 < log.epochs().size() ? log.epochs()[i + 1].start : log.end();
    out += (i > 0 ? ", " : "") + std::to_string(log.epochs()[i].start.v) + "-" + std::to_string(end.v - 1) + " of epoch " +
           std::to_string(log.epochs()[i].epoch.v);
  }
  return out;
}

// recorded-rules/three-quick-leaders.txt, on Kafka 0.11.0.3 and 4.1.2.
std::string after_three_quick_leaders(const std::string& preset) {
  Lab lab("cluster ids=1,2 seed=1 preset=" + preset);
  for (const char* line : {"topic create t assignment=1:2 unclean.leader.election.enable=true", "produce t-0 count=3 acks=all batch.size=1",
                           "kill broker 2", "advance 12s", "produce t-0 count=3 acks=1 batch.size=1", "kill broker 1", "start broker 2",
                           "advance 12s", "produce t-0 count=2 acks=1 batch.size=1", "kill broker 2", "start broker 1", "advance 12s",
                           "produce t-0 count=4 acks=1 batch.size=1", "start broker 2", "advance 12s"})
    EXPECT_FALSE(lab.say(line).starts_with("error")) << line;
  EXPECT_EQ(lab.world().meta.partitions()[0].now().isr.size(), 2u);
  return runs(replica_of(lab, 2).log);
}

TEST(Ages, BeforeKip279LogsStayDifferentForGood) {
  // The epochs' numbers are the controller's: ours raises them also when a broker leaves the ISR, so only the places are compared.
  const std::string old = after_three_quick_leaders("0.11"), now = after_three_quick_leaders("4.1");
  EXPECT_THAT(old, testing::MatchesRegex("0-2 of epoch .*, 3-4 of epoch .*, 5-5 of epoch .*, 6-9 of epoch .*"));
  EXPECT_THAT(now, testing::MatchesRegex("0-5 of epoch ., 6-9 of epoch ."));
}

TEST(Ages, MinIsrAboveTheReplicas) {  // recorded-rules/min-isr-above-the-replicas.txt
  for (const std::string preset : {"0.11", "4.1"}) {
    Lab lab("cluster ids=1,2 seed=1 preset=" + preset);
    lab.say("topic create one assignment=1 min.insync.replicas=2");
    const std::string all = lab.say("produce one-0 count=2 acks=all retries=0");
    EXPECT_EQ(all.starts_with("acknowledged 2"), preset == "4.1") << preset << ": " << all;
    EXPECT_EQ(effective_min_isr(lab.world(), *lab.world().meta.find("one"), 1), preset == "4.1" ? 1 : 2) << "the views' count";
    EXPECT_TRUE(lab.say("produce one-0 count=1 acks=1").starts_with("acknowledged 1")) << preset;
  }
}

// Also where eligible leader replicas are switched off (recorded: get-offsets says 2 on 4.1.2 with both).
TEST(Ages, TheHighWatermarkWaitsForMinIsr) {
  for (const auto& [cluster, high_watermark] : std::map<std::string, std::int64_t>{
           {"preset=0.11", 5}, {"preset=4.1", 2}, {"preset=4.1 eligible.leader.replicas.version=0", 2}}) {
    Lab lab("cluster ids=1,2 seed=1 " + cluster);
    lab.say("topic create t assignment=1:2 min.insync.replicas=2");
    lab.say("produce t-0 count=2 acks=all");
    lab.say("kill broker 2");
    lab.wait(secs(15));
    lab.say("produce t-0 count=3 acks=1");
    EXPECT_EQ(replica_of(lab, 1).log.high_watermark().v, high_watermark) << cluster;
  }
}

// recorded-rules/isr-below-min-isr-while-a-record-waits.txt. Before the high watermark waited, a record that lost its second copy while it waited was answered as soon as the ISR was the leader alone.
TEST(Ages, WhatAWaitingProducerIsToldWhenTheIsrShrinks) {
  for (const auto& [cluster, error] : std::map<std::string, std::string>{
           {"preset=0.11", "NOT_ENOUGH_REPLICAS_AFTER_APPEND"}, {"preset=4.1 eligible.leader.replicas.version=0", "REQUEST_TIMED_OUT"}}) {
    Lab lab("cluster ids=1,2 seed=1 replica.lag.time.max.ms=4000 " + cluster);
    lab.say("topic create t assignment=1:2 min.insync.replicas=2");
    lab.say("produce t-0 count=1 acks=all");
    lab.say("freeze replica t-0 2");
    lab.say("producer start p topic=t acks=all retries=0 enable.idempotence=false count=1");
    lab.wait(secs(40));
    EXPECT_EQ(shown(lab.producer("p").last_error), error) << cluster;
  }
}

TEST(Ages, TheIsrIsLookedAtTwiceInReplicaLagTimeMaxMs) {
  for (const auto& [preset, interval] : std::map<std::string, Duration>{{"0.8", secs(10)}, {"0.11", secs(5)}, {"4.1", secs(15)}}) {
    Lab lab("cluster ids=1 preset=" + preset);
    EXPECT_EQ(replica::isr_check_interval(lab.world(), lab.world().brokers[0]), interval) << preset;
  }
}

TEST(Ages, TheOffsetsTopicIsMadeWithFewerReplicasBeforeKip115) {
  for (const std::string preset : {"0.8", "0.11", "4.1"}) {
    Lab lab("cluster ids=1 seed=1 preset=" + preset);
    lab.say("topic create t partitions=1 replication=1");
    lab.say("consumer start c group=g topic=t");
    lab.wait(secs(20));
    EXPECT_EQ(lab.world().meta.find(coordinator::kOffsetsTopic) != nullptr, preset == "0.8") << preset;
  }
}

// recorded-rules/first-sequence.txt
TEST(Ages, AnUnknownProducerStartsAtZeroBeforeKip360) {
  for (const auto& [version, error] : std::map<std::string, ErrorCode>{{"0.11", ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER}, {"4.1", ErrorCode::NONE}}) {
    WireLab lab("cluster ids=1 seed=1 preset=" + version);
    lab.say("topic create t assignment=1");
    lab.wait(secs(1));
    const std::int32_t c = lab.connect(BrokerId{1}, "c");
    const auto produce = [&](std::int32_t sequence) {
      protocol::NewBatch how;
      how.producer_id = 77;
      how.producer_epoch = 0;
      how.base_sequence = sequence;
      std::vector<protocol::NewRecord> records(1);
      records[0].value = "v";
      protocol::ProduceRequest ask;
      ask.acks = 1;
      ask.timeout_ms = 3000;
      ask.topic_data.push_back({"t", {}, {{0, protocol::Records{protocol::Slice::copy(protocol::build_batch(how, records))}, {}}}, {}});
      return static_cast<ErrorCode>(lab.call<protocol::ProduceResponse>(c, 3, ask).responses.at(0).partition_responses.at(0).error_code);
    };
    EXPECT_EQ(produce(5), error) << version;
    if (error != ErrorCode::NONE) {
      EXPECT_EQ(produce(0), ErrorCode::NONE) << version;
    }
  }
}

// A broker without a rule that still understands today's requests: those of its own age could not ask (WireAges).
WireLab without(std::initializer_list<Rule> rules, const std::string& cluster) {
  WireLab lab(cluster);
  for (const Rule rule : rules) lab.world().preset.set(rule, false);
  return lab;
}

TEST(Ages, AFetchUnderAnotherEpochIsRefusedSinceKip320) {
  for (const bool old : {true, false}) {
    WireLab lab = old ? without({Rule::fetches_by_epoch}, "cluster ids=0,1 seed=1") : WireLab("cluster ids=0,1 seed=1");
    lab.say("topic create t assignment=0:1");
    lab.wait(secs(1));
    protocol::OffsetForLeaderEpochRequest ask;
    ask.replica_id = -1;
    ask.topics.push_back({"t", {{0, 7, 0, {}}}, {}});
    const auto answer = lab.call<protocol::OffsetForLeaderEpochResponse>(lab.connect(BrokerId{0}, "c"), 4, ask);
    EXPECT_EQ(answer.topics.at(0).partitions.at(0).error_code,
              static_cast<std::int16_t>(old ? ErrorCode::NONE : ErrorCode::UNKNOWN_LEADER_EPOCH));
  }
}

TEST(Ages, MembersJoinAtOnceAndHaveNoInstanceBeforeKip394And345) {
  WireLab lab = without({Rule::member_id_required, Rule::static_members}, "cluster ids=0,1,2 seed=1");
  lab.say("topic create t partitions=2 replication=3");
  const std::int32_t any = lab.connect(BrokerId{0}, "app");
  protocol::FindCoordinatorRequest find;
  find.coordinator_keys = {"g"};
  lab.call<protocol::FindCoordinatorResponse>(any, 4, find);
  lab.wait(secs(3));
  const std::int32_t c = lab.connect(lab.coordinator_of("g"), "app");
  protocol::JoinGroupRequest join;
  join.group_id = "g";
  join.session_timeout_ms = 10000;
  join.rebalance_timeout_ms = 30000;
  join.protocol_type = "consumer";
  join.protocols.push_back({"range", {consumer_protocol::encode_subscription({{"t"}, {}, -1})}, {}});
  join.group_instance_id = "box-1";
  const auto joined = lab.call<protocol::JoinGroupResponse>(c, 9, join);
  EXPECT_EQ(joined.error_code, 0) << "4.1 answers MEMBER_ID_REQUIRED where there is no instance (wire_group_test.cpp)";
  EXPECT_TRUE(joined.member_id.starts_with("app-")) << joined.member_id;
  ASSERT_EQ(joined.members.size(), 1u);
  EXPECT_FALSE(joined.members[0].group_instance_id.has_value());
}

// recorded-rules/consumer-truncation.txt; the commands are those of a user's case.
std::string read_on_after_a_truncation(const std::string& preset, const std::string& reset) {
  Lab lab("cluster brokers=3 seed=1 preset=" + preset);
  for (const std::string& line : std::vector<std::string>{
           "topic create t assignment=0:1 unclean.leader.election.enable=true", "topic create o assignment=2", "settle",
           "consumer start c group=g topic=t auto.offset.reset=earliest", "advance 5s", "produce t-0 count=5 acks=all batch.size=1",
           "freeze replica t-0 1", "produce t-0 count=4 acks=1 batch.size=1", "advance 60s", "consumer stop c", "advance 1s", "kill broker 0",
           "advance 11s", "produce t-0 count=6 acks=1 batch.size=1", "consumer start c2 group=g topic=t auto.offset.reset=" + reset, "advance 10s"})
    EXPECT_FALSE(lab.say(line).starts_with("error")) << line;
  const Consumer& c = lab.consumer("c2");
  return std::to_string(c.records_read) + " read" + (c.running ? "" : ", " + c.last_error_text);
}

TEST(Ages, AConsumerThatWasCutOffGoesOnWhereTheLogsPart) {
  EXPECT_EQ(read_on_after_a_truncation("4.1", "earliest"), "6 read");
  EXPECT_EQ(read_on_after_a_truncation("4.1", "latest"), "6 read");
  EXPECT_EQ(read_on_after_a_truncation("4.1", "none"),
            "0 read, Truncated partitions detected with divergent offsets {t-0=OffsetAndMetadata{offset=5, leaderEpoch=0, metadata=''}}");
  EXPECT_EQ(read_on_after_a_truncation("0.11", "earliest"), "2 read") << "it compares offsets only, and misses four";
}

}  // namespace rules_ages_test
}  // namespace hw
