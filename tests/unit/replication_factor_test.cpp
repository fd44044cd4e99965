// `topic alter NAME replication=N`, the warning before it, and what the window is told about sessions and coming leaders.
#include "core/explain/replication_factor.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "core/analysis/foresight.h"
#include "core/explain/heartbeats.h"
#include "core/explain/outlook.h"
#include "core/explain/recovery.h"
#include "core/picture/snapshot_builder.h"
#include "lines.h"

namespace hw::explain::replication_factor_test {

using testing::HasSubstr;

class LiveCluster {
 public:
  explicit LiveCluster(const std::vector<std::string>& lines) : session_(tests::session(lines)) {}
  std::string run(const std::string& line) { return tests::run(session_, line); }
  std::string refusal(const std::string& line) {
    try {
      run(line);
    } catch (const std::runtime_error& error) {
      return error.what();
    }
    return {};
  }
  std::shared_ptr<api::Snapshot> snapshot() {
    auto shown = api::SnapshotBuilder().build(session_.cluster().world(), {}, {});
    shown->future = std::make_shared<const history::Future>(history::future_of(session_.cluster(), {secs(40)}));
    return shown;
  }

 private:
  scenario::Session session_;
};

TEST(ReplicationFactor, SpreadsOverRacksAndKeepsRecordsAndLeaders) {
  LiveCluster cluster(
      {"cluster brokers=6 racks=a,a,b,b,c,c", "topic create t assignment=0,1,2,3,4,5", "produce t count=60 acks=all"});
  const auto before = cluster.snapshot();
  for (const int factor : {3, 2}) {
    EXPECT_THAT(cluster.run("topic alter t replication=" + std::to_string(factor)), HasSubstr("6 partitions"));
    cluster.run("advance 5s");
    const auto after = cluster.snapshot();
    for (std::size_t i = 0; i < 6; ++i) {
      const api::PartitionView& was = *before->topics[0]->partitions[i];
      const api::PartitionView& is = *after->topics[0]->partitions[i];
      std::set<std::string> racks;
      for (const api::ReplicaView& replica : is.replicas) {
        racks.insert(after->brokers[static_cast<std::size_t>(replica.broker.v)]->rack);
        EXPECT_EQ(replica.leo, was.replicas[0].leo);
      }
      EXPECT_EQ(std::ssize(racks), factor);
      EXPECT_EQ(std::ssize(is.isr), factor);
      EXPECT_EQ(is.leader, was.leader);
    }
    for (const auto& broker : after->brokers) EXPECT_NEAR(broker->replicas, factor, 1);
  }
}

TEST(ReplicationFactor, RemovesTheReplicaThatIsOutOfSync) {
  LiveCluster cluster({"cluster brokers=3", "topic create t assignment=0:1:2", "stop broker 1", "advance 5s",
                       "topic alter t replication=2", "advance 2s"});
  EXPECT_THAT(cluster.run("describe t"), HasSubstr("Replicas: 0,2\t"));
}

TEST(ReplicationFactor, ADeadReplicaIsNoAvailableBroker) {
  LiveCluster cluster({"cluster brokers=3", "topic create t assignment=0", "stop broker 0,1", "advance 15s"});
  EXPECT_THAT(cluster.refusal("topic alter t replication=3"), HasSubstr("available brokers is 1"));
}

TEST(ReplicationFactor, ARefusalChangesNoPartition) {
  LiveCluster cluster({"cluster brokers=3", "topic create t assignment=0,1", "kill broker 1", "advance 15s"});
  const std::string before = cluster.run("describe t");
  EXPECT_THAT(cluster.refusal("topic alter t replication=3"), HasSubstr("available brokers is 2"));
  EXPECT_THAT(cluster.refusal("topic alter t replication=2"), HasSubstr("t-1 has no leader"));
  EXPECT_THAT(cluster.refusal("topic alter t replication=0"), HasSubstr("at least 1"));
  EXPECT_THAT(cluster.refusal("topic alter t replication=2 throttle=0"), HasSubstr("at least 1 byte"));
  EXPECT_THAT(cluster.refusal("topic alter u replication=2"), HasSubstr("does not exist"));
  EXPECT_THAT(cluster.refusal("topic alter t replication=2 partitions=4"), HasSubstr("unknown setting 'partitions'"));
  EXPECT_EQ(cluster.run("describe t"), before);
}

TEST(ReplicationFactor, PartitionsThatDifferAreReported) {
  LiveCluster cluster({"cluster brokers=3", "topic create t assignment=0:1:2,1:2:0", "reassign t-1 replicas=1", "advance 2s"});
  const ReplicationFactors factors = replication_factors_of(*cluster.snapshot()->topics[0]);
  EXPECT_EQ(std::pair(factors.lowest, factors.highest), std::pair(1, 3));
  cluster.run("topic alter t replication=3");
  EXPECT_EQ(replication_factors_of(*cluster.snapshot()->topics[0]).reassigning, 1);
  EXPECT_THAT(cluster.refusal("topic alter t replication=2"), HasSubstr("reassign cancel t-1"));
}

/// The copy is made slow, and a producer without retries reports every rejection.
void expect_warning_to_come_true(const std::string& preset, int from, int to, int min_isr, std::set<RejectedWrites>& seen) {
  SCOPED_TRACE(fmt::format("preset {}, replication factor {} to {}, min ISR {}", preset, from, to, min_isr));
  LiveCluster cluster(
      {"cluster brokers=3 preset=" + preset,
       fmt::format("topic create t assignment={} min.insync.replicas={}", std::string("0:1:2").substr(0, 2 * from - 1), min_isr),
       "produce t count=20 acks=1", "advance 2s"});
  const auto before = cluster.snapshot();
  if (before->topics[0]->partitions[0]->under_min_isr) return;
  const RejectedWrites predicted = rejected_writes_with(*before, *before->topics[0], to);
  for (int broker = from; broker < to; ++broker) cluster.run(fmt::format("lag broker {} 3s", broker));
  cluster.run("producer start p topic=t rate=10/s acks=all retries=0 enable.idempotence=false");
  cluster.run(fmt::format("topic alter t replication={}", to));
  cluster.run("advance 2s");
  cluster.run("bring-back");
  cluster.run("advance 10s");
  const std::int64_t failed_at_first = cluster.snapshot()->producers.back().ledger.failed;
  cluster.run("advance 5s");
  const bool still_fails = cluster.snapshot()->producers.back().ledger.failed > failed_at_first;
  EXPECT_EQ(predicted, still_fails           ? RejectedWrites::permanently
                       : failed_at_first > 0 ? RejectedWrites::during_copy
                                             : RejectedWrites::never);
  seen.insert(predicted);
}

TEST(ReplicationFactor, TheWarningComesTrue) {
  std::set<RejectedWrites> seen;
  for (const char* preset : {"4.4", "3.9", "2.8"})
    for (int from = 1; from <= 3; ++from)
      for (int to = 1; to <= 3; ++to)
        for (int min_isr = 1; min_isr <= 3; ++min_isr) expect_warning_to_come_true(preset, from, to, min_isr, seen);
  EXPECT_EQ(seen.size(), 3U);
}

TEST(Heartbeats, ASilentBrokersSessionRunsOutAndTheMarkedReplicasAreElected) {
  using State = Heartbeat::State;
  for (const char* setup : {"cluster brokers=3", "cluster brokers=3 controllers=3", "cluster brokers=3 preset=2.8"}) {
    for (const char* fault : {"kill broker 1", "pause broker 1"}) {
      SCOPED_TRACE(std::string(setup) + ", " + fault);
      LiveCluster cluster({setup, "topic create t assignment=0:1:2,1:2:0,1:0:2"});
      for (int i = 0; i < 30; ++i) {
        cluster.run("advance 700ms");
        const auto healthy = cluster.snapshot();
        for (const auto& broker : healthy->brokers) ASSERT_EQ(heartbeat_of(*healthy, *broker).state, State::arriving);
      }
      cluster.run(fault);
      cluster.run("advance 3s");
      const auto silent = cluster.snapshot();
      const Heartbeat heartbeat = heartbeat_of(*silent, *silent->brokers[1]);
      EXPECT_EQ(heartbeat.state, State::missing);
      const std::vector<ComingLeader> coming = coming_leaders(*silent);
      ASSERT_EQ(coming.size(), 2U);
      cluster.run(fmt::format("advance {}ms", (silent->brokers[1]->session_timeout - heartbeat.silence).ms() - 50));
      EXPECT_EQ(cluster.snapshot()->topics[0]->partitions[1]->leader, BrokerId{1});
      cluster.run("advance 2s");
      const auto after = cluster.snapshot();
      EXPECT_EQ(heartbeat_of(*after, *after->brokers[1]).state, State::fenced);
      for (const ComingLeader& next : coming)
        EXPECT_EQ(after->topics[0]->partitions[static_cast<std::size_t>(next.partition.partition.v)]->leader, next.broker);
    }
  }
}

TEST(Recovery, AKilledReplicaIsNotOfferedWhileACleanOneIsAwaited) {
  LiveCluster cluster({"cluster brokers=3", "topic create t assignment=0:1:2 min.insync.replicas=2", "stop broker 2", "advance 5s",
                       "stop broker 1", "advance 5s", "kill broker 0", "advance 15s"});
  const std::vector<Recovery> recoveries = recoveries_of(*cluster.snapshot());
  ASSERT_EQ(recoveries.size(), 1U);
  ASSERT_THAT(recoveries[0].awaited, testing::ElementsAre(BrokerId{1}));
  cluster.run("start broker 0");
  cluster.run("advance 15s");
  EXPECT_EQ(cluster.snapshot()->topics[0]->partitions[0]->leader, kNoBroker);
  cluster.run("start broker 1");
  cluster.run("advance 15s");
  EXPECT_EQ(cluster.snapshot()->topics[0]->partitions[0]->leader, BrokerId{1});
}

TEST(ReplicaLimit, IsWhatTheControllerAcceptsInEveryPreset) {
  for (const std::string preset : {"4.4", "4.1", "3.9", "2.8", "0.11", "0.8"}) {
    for (const char* fault : {"stop broker 2", "kill broker 2"}) {
      for (const char* wait : {"advance 100ms", "advance 30s"}) {
        SCOPED_TRACE(preset + ", " + fault + ", " + wait);
        LiveCluster cluster({"cluster brokers=3 preset=" + preset, fault, wait});
        const int limit = replica_limit_of(*cluster.snapshot()).value().brokers;
        EXPECT_EQ(cluster.refusal("topic create fits replication=" + std::to_string(limit)), "");
        EXPECT_NE(cluster.refusal("topic create too_many replication=" + std::to_string(limit + 1)), "");
      }
    }
  }
}

}  // namespace hw::explain::replication_factor_test
