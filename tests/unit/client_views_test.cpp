// What snapshots say about records at risk, blocked producers, killed consumers and typed records.
#include "core/api/client_views.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/analysis/what_if.h"
#include "core/base/catalog.h"
#include "core/base/partitioner.h"
#include "core/base/random.h"
#include "core/console/lines/parse_line.h"
#include "core/explain/log_landmarks.h"
#include "core/language/command_text.h"
#include "core/picture/snapshot_builder.h"
#include "unit/clients_run.h"

namespace hw::api {
namespace client_views_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

class ClientViews : public testing::Test {
 protected:
  // The checks would consume the list of changed partitions, which the builder needs.
  ClientViews() { lab_.cluster().check_after_every_event(false); }

  void play(std::initializer_list<const char*> lines) {
    for (const char* line : lines) lab_.say(line);
  }
  std::shared_ptr<Snapshot> snapshot() { return builder_.build(lab_.world(), {}, {}); }
  PendingRecordsView pending(std::size_t producer) {
    const auto view = snapshot()->producers.at(producer).pending;
    return view ? *view : PendingRecordsView{};
  }
  history::IfDied ifBrokerDied(int id) {
    return history::what_if(lab_.cluster(), {.broker = BrokerId{id}}).value().rows.at(0).as_set;
  }
  void stopBothFollowers() {
    play({"topic create t assignment=0:1:2 min.insync.replicas=2", "produce t-0 count=5 acks=all", "stop broker 2", "advance 5s",
          "produce t-0 count=7 acks=all", "stop broker 1", "advance 5s"});
  }

  test::Lab lab_{"cluster ids=0,1,2 seed=1 offsets.topic.num.partitions=3"};
  SnapshotBuilder builder_;
};

TEST_F(ClientViews, APowerLossPutsTheErasedRecordsAtRisk) {
  play({"topic create t assignment=0:1:2 min.insync.replicas=1", "producer start p topic=t count=13 rate=1/s", "advance 7500ms",
        "stop broker 1", "stop broker 2", "advance 10s"});
  const std::int64_t alone = pending(0).acked_on_one_broker;
  ASSERT_GT(alone, 0);
  ASSERT_LT(alone, 10);
  play({"kill broker 0 lose=10", "advance 1s"});
  const std::int64_t at_risk = pending(0).acked_at_risk;
  play({"start broker 0", "advance 30s"});
  EXPECT_EQ(at_risk, 10);
  EXPECT_EQ(snapshot()->producers.at(0).ledger.acked_then_lost, 10);
}

TEST_F(ClientViews, NobodyIsBehindOnErasedRecords) {
  play({"topic create t assignment=0:1:2 min.insync.replicas=1", "produce t-0 count=2", "stop broker 1", "advance 5s",
        "produce t-0 count=6", "stop broker 2", "advance 5s", "produce t-0 count=5", "kill broker 0 lose=7", "advance 15s"});
  const auto replicas = snapshot()->topics.at(0)->partitions.at(0)->replicas;
  EXPECT_EQ(replicas.at(1).behind, 4);
  EXPECT_EQ(replicas.at(2).behind, 0);
}

TEST_F(ClientViews, APowerLossRisksNothingThatTheIsrHas) {
  play({"topic create t assignment=0:1:2", "producer start p topic=t count=13", "advance 5s", "kill broker 0 lose=10",
        "advance 1s"});
  EXPECT_EQ(pending(0).acked_at_risk, 0);
  play({"kill broker 1 lose=4", "kill broker 2 lose=3", "advance 1s"});
  EXPECT_EQ(pending(0).acked_at_risk, 3);
}

TEST_F(ClientViews, ADivergentLogSharesOnlyItsBeginning) {
  play({"topic create t assignment=0:1", "produce t-0 count=4 acks=all", "freeze replica t-0 1", "produce t-0 count=9 acks=1",
        "kill broker 0", "advance 12s", "produce t-0 count=6 acks=1", "kill broker 1", "advance 12s"});
  const PartitionView partition = *snapshot()->topics.at(0)->partitions.at(0);
  EXPECT_EQ(first_on_leader_only(partition, landmarks_of(partition)), 4);
}

TEST_F(ClientViews, RecordsThatReachedNoBrokerAreWaiting) {
  play({"topic create t assignment=0:1:2", "producer start p topic=t rate=10/s acks=0", "advance 2s", "isolate broker 0",
        "advance 8s"});
  EXPECT_NEAR(static_cast<double>(snapshot()->producers.at(0).unanswered), 80, 6);
}

TEST_F(ClientViews, WhatIfCountsTheRecordsThatAKillAndARestartThenLose) {
  stopBothFollowers();
  play({"produce t-0 count=16 acks=1"});
  const history::IfDied died = ifBrokerDied(0);
  EXPECT_EQ(died.acked_records_lost, 0);
  EXPECT_EQ(died.acked_only_there, 16);
  EXPECT_EQ(died.acked_at_risk, 16 + 7);
  play({"kill broker 0", "advance 15s", "start broker 1", "advance 15s"});
  EXPECT_EQ(lab_.ledger("produce3").acked_then_lost, died.acked_only_there);
}

TEST_F(ClientViews, WhatIfFindsNothingAtRiskWhileEveryReplicaHasEveryRecord) {
  play({"topic create t assignment=0:1:2", "produce t-0 count=5 acks=all", "stop broker 1,2", "advance 5s"});
  EXPECT_EQ(ifBrokerDied(0).partitions_offline, 1);
  EXPECT_EQ(ifBrokerDied(0).acked_at_risk, 0);
  EXPECT_THAT(lab_.say("what-if broker 0"), Not(HasSubstr("at risk")));
}

TEST_F(ClientViews, WhatIfCountsEveryRecordOfAPartitionWithOneReplica) {
  play({"topic create t assignment=0", "produce t-0 count=9 acks=all"});
  EXPECT_EQ(ifBrokerDied(0).acked_only_there, 9);
}

TEST_F(ClientViews, TheWhatIfCommandAppendsTheRecordsAtRisk) {
  stopBothFollowers();
  play({"produce t-0 count=16 acks=1"});
  const std::string output = lab_.say("what-if broker 0");
  EXPECT_THAT(output, HasSubstr("broker 0: 23 records at risk, of which 16 exist nowhere else"));
}

TEST_F(ClientViews, TheLedgerNamesUndeliveredRecords) {
  play({"topic create t assignment=0:1:2", "producer start p topic=t acks=0", "advance 2s", "isolate broker 0", "advance 8s"});
  EXPECT_THAT(lab_.say("ledger"), HasSubstr("not delivered"));
}

TEST_F(ClientViews, AHealthyClusterNeverShowsPendingRecordsOrStalledReads) {
  play({"topic create t partitions=3 replication=3", "consumer start c group=g topic=t", "advance 5s",
        "producer start one topic=t rate=500/s acks=1 key=sequence", "producer start all topic=t rate=500/s key=sequence"});
  for (int step = 0; step < 1500; ++step) {
    lab_.wait(micros(1300));
    const auto shown = snapshot();
    ASSERT_FALSE(shown->producers.at(0).pending || shown->producers.at(1).pending || shown->consumers.at(0).stalled) << step;
  }
}

TEST_F(ClientViews, ARecordThatTheFormerLeaderCommittedStaysCommitted) {
  play({"topic create t assignment=0:1:2 min.insync.replicas=3", "advance 1s", "producer start all topic=t rate=1/s count=1"});
  while (lab_.ledger("all").acked == 0) lab_.wait(millis(1));
  play({"kill broker 0", "advance 14s"});
  ASSERT_LT(lab_.leader_log("t", 0).high_watermark(), lab_.leader_log("t", 0).end());
  EXPECT_FALSE(snapshot()->producers.at(0).pending);
}

TEST_F(ClientViews, ALaggingFollowerBlocksAcksAllAndStallsTheConsumer) {
  play({"topic create t assignment=0:1:2 min.insync.replicas=2", "producer start all topic=t rate=1/s",
        "producer start one topic=t rate=2/s acks=1", "consumer start c group=g topic=t", "advance 10s", "lag broker 2 60s",
        "advance 22s"});
  EXPECT_EQ(snapshot()->producers.at(0).wait->obstacle.reason, StallReason::follower);
  EXPECT_THAT(snapshot()->producers.at(0).wait->brokers, ElementsAre(BrokerId{2}));
  EXPECT_EQ(pending(0).in_log, 1) << "the broker has not read the other four requests";
  EXPECT_EQ(pending(0).acked_at_risk, 0);
  EXPECT_EQ(snapshot()->producers.at(0).unanswered, lab_.producer("all").made - lab_.ledger("all").acked);
  const PartitionLog& log = lab_.leader_log("t", 0);
  EXPECT_EQ(pending(1).acked_uncommitted + pending(0).in_log, log.end() - log.high_watermark());
  EXPECT_EQ(pending(1).acked_on_one_broker, 0) << "broker 1 has them too";
  ASSERT_TRUE(snapshot()->consumers.at(0).stalled);
  EXPECT_EQ(snapshot()->consumers.at(0).stalled->uncommitted, log.end() - log.high_watermark());

  play({"lag broker 2 0", "advance 70s"});
  EXPECT_FALSE(snapshot()->producers.at(0).pending || snapshot()->producers.at(1).pending || snapshot()->consumers.at(0).stalled);
}

TEST_F(ClientViews, AProducerWaitsForItsDeadLeaderAndThenForAnElection) {
  play({"topic create t assignment=1", "producer start p topic=t rate=5/s", "advance 2s", "kill broker 1", "advance 3s"});
  EXPECT_THAT(snapshot()->producers.at(0).wait->brokers, ElementsAre(BrokerId{1}));
  play({"advance 12s"});
  EXPECT_EQ(snapshot()->producers.at(0).wait->obstacle.reason, StallReason::no_leader);
}

TEST_F(ClientViews, NoBrokerIsBlamedForAProducerThatIsCutOff) {
  play({"topic create t assignment=0:1:2", "producer start p topic=t rate=5/s", "advance 2s", "inject Produce delay=20s client=p",
        "advance 5s"});
  ASSERT_TRUE(snapshot()->producers.at(0).pending);
  EXPECT_EQ(snapshot()->producers.at(0).wait->obstacle.reason, StallReason::unknown);
}

TEST_F(ClientViews, IncrementalCountsEqualThoseOfANewBuilder) {
  play({"topic create t assignment=0:1,1:2,2:0 unclean.leader.election.enable=true retention.ms=20000 segment.ms=2000",
        "producer start a topic=t rate=20/s acks=1 key=sequence", "producer start b topic=t rate=7/s key=sequence",
        "producer start c topic=t rate=5/s acks=0 key=sequence"});
  const std::vector<std::string> actions{"kill broker {}", "start broker {}", "start broker {}", "lag broker {} 3s",
                                         "lag broker {} 0"};
  Random random{7};
  std::int64_t seen = 0;
  for (int step = 0; step < 300; ++step) {
    if (step % 10 == 0) lab_.refusal(fmt::format(fmt::runtime(actions[random.below(actions.size())]), random.below(3)));
    lab_.wait(millis(450));
    const auto kept = snapshot();
    const auto fresh = SnapshotBuilder().build(lab_.world(), {}, {});
    for (std::size_t i = 0; i < kept->producers.size(); ++i) {
      const auto counts = [i](const Snapshot& of) {
        const PendingRecordsView view = of.producers[i].pending ? *of.producers[i].pending : PendingRecordsView{};
        return std::tuple(view.acked_uncommitted, view.acked_on_one_broker, view.acked_at_risk);
      };
      ASSERT_EQ(counts(*kept), counts(*fresh)) << "step " << step << ", producer " << i;
      seen += std::get<0>(counts(*kept));
    }
  }
  EXPECT_GT(seen, 0);
}

class KilledConsumer : public ClientViews, public testing::WithParamInterface<const char*> {};

TEST_P(KilledConsumer, OwnsItsPartitionsUntilItsSessionEnds) {
  play({"topic create t partitions=2 replication=3"});
  lab_.say(std::string("consumer start c group=g topic=t ") + GetParam());
  play({"advance 20s"});
  EXPECT_FALSE(snapshot()->consumers.at(0).lingering);
  play({"consumer kill c", "advance 2s"});
  const auto member = snapshot()->consumers.at(0).lingering;
  ASSERT_TRUE(member && member->session_ends);
  EXPECT_TRUE(member->killed);
  EXPECT_EQ(member->partitions.size(), 2U);
  EXPECT_EQ(member->is_static, lab_.consumer("c").settings.instance.has_value());
  lab_.wait(*member->session_ends - lab_.world().now() - millis(1));
  EXPECT_EQ(lab_.group("g")->members.size(), 1U);
  lab_.wait(millis(2));
  EXPECT_TRUE(lab_.group("g")->members.empty());
  EXPECT_FALSE(snapshot()->consumers.at(0).lingering);
}

INSTANTIATE_TEST_SUITE_P(EachProtocol, KilledConsumer,
                         testing::Values("", "group.instance.id=pod", "group.protocol=consumer",
                                         "group.protocol=consumer group.instance.id=pod", "share=true"));

TEST_F(ClientViews, AStoppedConsumerLingersOnlyIfItIsStatic) {
  play({"topic create t partitions=2 replication=3", "consumer start a group=g topic=t",
        "consumer start b group=h topic=t group.instance.id=pod", "advance 10s", "consumer stop a", "consumer stop b",
        "advance 1s"});
  const auto shown = snapshot();
  EXPECT_FALSE(shown->consumers.at(0).lingering);
  ASSERT_TRUE(shown->consumers.at(1).lingering);
  EXPECT_FALSE(shown->consumers.at(1).lingering->killed);
}

TEST_F(ClientViews, ARestartedConsumerWaitsForItsPreviousProcess) {
  play({"topic create t partitions=2 replication=3", "consumer start c group=g topic=t", "advance 10s", "consumer kill c",
        "consumer start c group=g topic=t", "advance 5s"});
  const auto shown = snapshot();
  ASSERT_TRUE(shown->consumers.at(0).lingering);
  EXPECT_EQ(shown->groups.at(0).partitions.at(1).absent_owner, shown->consumers.at(0).index);
  play({"advance 45s"});
  EXPECT_FALSE(snapshot()->consumers.at(0).lingering);
  EXPECT_EQ(lab_.share("c"), "0,1");
}

TEST_F(ClientViews, ADisconnectedConsumerHasTheLagOfItsPartitions) {
  play({"topic create t partitions=1 replication=3", "consumer start c group=g topic=t", "advance 10s",
        "inject Fetch delay=20s client=c", "advance 1s", "produce t-0 count=40"});
  const auto shown = snapshot();
  EXPECT_EQ(shown->consumers.at(0).lag, 40);
  EXPECT_EQ(shown->groups.at(0).partitions.at(0).lag, 40);
}

TEST_F(ClientViews, AGroupIsStartingUntilItHasACoordinator) {
  play({"topic create t partitions=1 replication=3", "consumer start c group=g topic=t"});
  EXPECT_TRUE(snapshot()->groups.at(0).starting);
  for (int step = 0; step < 1000; ++step) {
    lab_.wait(millis(1));
    const GroupView group = snapshot()->groups.at(0);
    ASSERT_NE(group.starting, group.coordinator.v >= 0) << step;
  }
  lab_.say(fmt::format("kill broker {}", lab_.coordinator_of("g").v));
  EXPECT_FALSE(snapshot()->groups.at(0).starting);
}

TEST_F(ClientViews, AGroupIsNotStartingIfTheOffsetsTopicCannotBeCreated) {
  play({"topic create t assignment=0", "stop broker 2", "advance 5s", "consumer start c group=g topic=t", "advance 1s"});
  EXPECT_FALSE(snapshot()->groups.at(0).starting);
}

TEST_F(ClientViews, ATypedRecordReachesThePartitionOfItsKey) {
  play({"topic create t partitions=6 replication=3", R"(produce t count=1 key="fixed:order 7" value="two \"large\" 咖啡")"});
  const std::int32_t partition = partition_for_key("order 7", 6);
  const auto shown = snapshot();
  const RecordCell& record = shown->topics.at(0)->partitions.at(static_cast<std::size_t>(partition))->replicas.at(1).tail.at(0);
  EXPECT_EQ(record.key, "order 7");
  EXPECT_EQ(record.value, "two \"large\" 咖啡");
  EXPECT_EQ(shown->producers.at(0).single->partition.v, partition);
}

TEST_F(ClientViews, ATypedValueSurvivesTheTextOfItsCommand) {
  for (const char* value : {"", " a=b # c ", "1KB", "TRUE", "it's “quoted”"}) {
    const cmd::Produce record{"t", 0, 1, {{"value", value}}};
    EXPECT_EQ(get<cmd::Produce>(scenario::parse_command(scenario::format_command(record)).value()).settings, record.settings);
  }
}

TEST_F(ClientViews, AValueThatIsTooLongIsRefused) {
  play({"topic create t partitions=1 replication=3"});
  EXPECT_THAT(lab_.refusal("produce t count=1 value=" + std::string(kValueBytesMax + 1, 'x')), HasSubstr("at most 1024 bytes"));
}

}  // namespace client_views_test
}  // namespace hw::api
