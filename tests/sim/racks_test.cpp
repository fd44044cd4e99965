// Racks, rolling restarts and balancing. What the caption says about a split is tried by writing to a copy of the cluster.
#include "core/explain/racks.h"
#include "core/explain/client_claims.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/api/snapshot_lookup.h"
#include "core/engine/rack_layout.h"
#include "core/explain/situation.h"
#include "core/history/story_writer.h"
#include "tests/sim/random_actions.h"

namespace hw::tests::experiment::racks_test {
namespace {

const std::vector<std::string> kSites{
    "cluster brokers=4 racks=east,east,west,west controllers=3 controller-racks=east,west,witness",
    "topic create t assignment=0:1:2:3,2:3:0:1 min.insync.replicas=2", "delay rack:east<->rack:west 40ms", "advance 3s"};

Cluster cluster_after(const std::vector<Action>& actions, const std::vector<std::string>& setup = kSites) {
  const auto run = run_of({.setup = setup, .actions = actions});
  EXPECT_TRUE(run.rejected.empty());
  return run.session.cluster();
}

/// Whether a producer in that rack gets an acks=all record acknowledged. It may try unreachable brokers first.
bool commits(Cluster cluster, int partition, const std::string& rack) {
  execute(
      cluster,
      fmt::format("producer start probe topic=t partition={} count=1 enable.idempotence=false max.block.ms=120000 client.rack={}",
                  partition, rack));
  cluster.advance_to(cluster.now() + secs(110));
  return cluster.world().producers.back().told_acked == 1;
}

TEST(Racks, AnActionIsOneEventAndOneLabel) {
  for (const char* command :
       {"kill rack west", "stop rack west", "isolate rack west", "isolate broker 2", "cut rack:east<->rack:west"}) {
    Cluster cluster = cluster_after({});
    const std::size_t before = cluster.world().events.size();
    ASSERT_TRUE(execute(cluster, command));
    history::NoteTaker notes;
    int actions = 0;
    for (std::size_t i = before; i < cluster.world().events.size(); ++i) {
      notes.take(*cluster.world().events[i]);
      actions += static_cast<int>(cluster.world().events[i]->outside);
    }
    EXPECT_EQ(actions, 1) << command;
    EXPECT_EQ(notes.notes()->size(), 1U) << command;
  }
}

TEST(Racks, AKillIncludesTheControllers) {
  const auto snapshot = snapshot_of(cluster_after({{"kill rack west", 1}}));
  for (const api::ControllerView& controller : snapshot->controllers)
    EXPECT_EQ(controller.state == api::BrokerState::killed, controller.rack == "west");
}

TEST(Racks, ALinkCoversNodesThatComeOrMoveLater) {
  Cluster cluster =
      cluster_after({{"cut rack:east<->rack:west"}, {"broker add 4 rack=west"}, {"producer start p topic=t client.rack=east"}});
  const NodeId producer = node(ProducerIndex{0});
  const auto is_cut_from = [&cluster](NodeId from, int broker) { return is_cut(cluster.world(), from, node(BrokerId{broker})); };
  EXPECT_TRUE(is_cut_from(node(BrokerId{4}), 0) && is_cut_from(producer, 4));
  EXPECT_FALSE(is_cut_from(node(BrokerId{4}), 2) || is_cut_from(producer, 0));
  execute(cluster, "producer set p client.rack=west");
  EXPECT_TRUE(is_cut_from(producer, 0));
  EXPECT_FALSE(is_cut_from(producer, 4));
}

TEST(Racks, HealingOneRackLeavesAnotherIsolatedAndKeepsTheDelay) {
  Cluster cluster = cluster_after({{"isolate rack east"}, {"isolate rack west"}, {"heal rack east"}});
  EXPECT_EQ(explain::quorum_side_of(*snapshot_of(cluster)), (std::vector<std::string>{"east", "witness"}));
  const auto east_to_west = [&cluster] { return explain::racks_of(*snapshot_of(cluster)).links.front().faults; };
  execute(cluster, "bring-back");
  EXPECT_EQ(east_to_west(), api::LinkFaults{.delay = millis(40)});
  EXPECT_EQ(snapshot_of(cluster)->can_bring_back, api::WhyNot::nothing_to_do);
  execute(cluster, "heal");
  EXPECT_TRUE(snapshot_of(cluster)->links.empty());
}

TEST(Racks, AnIsolatedLeaderRunsFencedAndStillLeadsInItsOwnView) {
  const auto snapshot = snapshot_of(cluster_after({{"isolate rack west", 15}}));
  const api::PartitionView& partition = *snapshot->topics.front()->partitions.back();
  EXPECT_EQ(api::replica_in(partition, BrokerId{2})->status(), api::ReplicaStatus::stale_leader);
  EXPECT_EQ(api::replica_in(partition, BrokerId{3})->status(), api::ReplicaStatus::fenced);
  EXPECT_TRUE(explain::racks_of(*snapshot).other_links.empty());
}

TEST(Racks, ACutOfSingleLinksIsNoIsolation) {
  const auto snapshot = snapshot_of(cluster_after({{"isolate rack west"}, {"heal 0<->2"}}));
  EXPECT_FALSE(explain::racks_of(*snapshot).find("west")->isolated);
  EXPECT_FALSE(explain::racks_of(*snapshot).other_links.empty());
}

TEST(Racks, ASplitHasAQuorumIfTheClusterCanStillBeChanged) {
  const std::vector<std::string> faults{"isolate rack east",
                                        "isolate rack west",
                                        "isolate rack witness",
                                        "kill rack witness",
                                        "cut rack:east<->rack:west",
                                        "cut rack:east<->rack:witness",
                                        "kill broker 1",
                                        "stop broker 3",
                                        "set topic t min.insync.replicas=3"};
  std::set<bool> outcomes;
  for (const std::string& first : faults) {
    for (const std::string& second : faults) {
      const auto run = run_of({.setup = kSites, .actions = {{first, 20}, {second, 60}}});
      const auto snapshot = snapshot_of(run.session.cluster());
      Cluster copy = run.session.cluster();
      const bool has_quorum = execute(copy, "set topic t retention.ms=1000000");
      EXPECT_NE(explain::lacks_controller(*snapshot), has_quorum) << first << "; " << second;
      outcomes.insert(has_quorum);
    }
  }
  EXPECT_EQ(outcomes.size(), 2U);
}

TEST(Racks, ALayoutSurvivesWhatItsPreviewSays) {
  using Preset = api::LayoutPreset;
  int fatal = 0;
  for (const Preset preset : {Preset::three_zones, Preset::two_sites, Preset::two_sites_with_witness, Preset::three_regions}) {
    const api::RackLayout layout = api::layout_of(preset);
    std::vector<Command> commands = api::commands_of(layout, {}, BrokerId{0});
    commands.emplace_back(cmd::TopicCreate{
        .name = "t", .partitions = 2, .replication = layout.replication_factor, .settings = {{"min.insync.replicas", "2"}}});
    scenario::Session session;
    ASSERT_TRUE(session.execute(commands).ok);
    session.cluster().advance_to(Time{} + secs(2));
    const api::ClusterPreview preview = api::preview_of(commands);
    ASSERT_EQ(preview.racks.size(), layout.racks.size());
    for (const api::RackSurvival& rack : preview.racks) {
      for (const auto& [verb, outcome] : {std::pair("kill", rack.killed), std::pair("isolate", rack.isolated)}) {
        Cluster cluster = session.cluster();
        execute(cluster, fmt::format("{} rack {}", verb, rack.rack));
        cluster.advance_to(cluster.now() + secs(60));
        const int failing = static_cast<int>(!commits(cluster, 0, "office")) + static_cast<int>(!commits(cluster, 1, "office"));
        EXPECT_TRUE(outcome.known);
        EXPECT_EQ(outcome.offline + outcome.without_writes + outcome.only_inside, failing) << verb << ' ' << rack.rack;
        fatal += static_cast<int>(failing > 0);
      }
    }
  }
  // Only east, which has the majority of two sites, is needed.
  EXPECT_EQ(fatal, 2);
}

TEST(Racks, TheQuorumElectsALeaderAfterEveryRackWasAlone) {
  const std::vector<std::string> setup{"cluster brokers=3 racks=a,a,b preset=3.9 seed=53 controllers=3 controller-racks=a,b,c",
                                       "advance 5s"};
  EXPECT_GE(cluster_after({{"isolate rack a", 43}, {"isolate rack b", 25}, {"heal", 10}}, setup).world().quorum.active, 0);
}

TEST(Racks, CandidatesThatHaveLostManyElectionsDoNotStayInStep) {
  const Sequence sequence = sequence_of(3604);
  Cluster cluster = run_of(sequence).session.cluster();
  execute(cluster, "heal");
  cluster.advance_to(cluster.now() + secs(60));
  EXPECT_GE(cluster.world().quorum.active, 0) << sequence.script();
}

TEST(RollingRestart, OnlyTheWaitKeepsEveryPartitionAtMinIsr) {
  for (const char* options : {"preset=4.4", "combined=3", "preset=2.8"}) {
    for (const bool waits : {true, false}) {
      Cluster cluster =
          cluster_after({{waits ? "rolling-restart" : "rolling-restart wait=none"}},
                        {fmt::format("cluster brokers=3 {}", options), "topic create t partitions=3 replication=3", "advance 3s"});
      std::size_t smallest = 3;
      while (cluster.world().operations.restart && cluster.now() < Time{} + secs(600)) {
        cluster.next_moment();
        for (const Partition* partition : partitions_of(cluster.world())) {
          const auto works = [&](BrokerId id) { return cluster.world().broker(id)->working(); };
          smallest = std::min(smallest, static_cast<std::size_t>(std::ranges::count_if(partition->now().isr, works)));
        }
      }
      EXPECT_FALSE(cluster.world().operations.restart) << options;
      EXPECT_EQ(smallest >= 2, waits) << options;
      for (const Broker& broker : cluster.world().brokers) EXPECT_EQ(broker.outages.recent.empty(), false) << options;
    }
  }
}

TEST(RollingRestart, WaitsForABrokerThatIsDownAndCanBeCancelled) {
  Cluster cluster = cluster_after({{"kill broker 3", 12}, {"rolling-restart", 30}});
  EXPECT_EQ(snapshot_of(cluster)->rolling_restart.value().broker, kNoBroker);
  EXPECT_TRUE(execute(cluster, "rolling-restart cancel") && execute(cluster, "start broker 3"));
  cluster.advance_to(cluster.now() + secs(30));
  EXPECT_TRUE(cluster.world().broker(BrokerId{0})->outages.recent.empty());
}

TEST(Racks, AProducerAcrossALongLinkIsSlowAndNotStalled) {
  Cluster cluster = cluster_after({{"delay rack:east<->rack:west 200ms", 1}, {"producer start p topic=t client.rack=east", 20}});
  int slow = 0;
  for (int i = 0; i < 50; ++i) {
    cluster.advance_to(cluster.now() + millis(100));
    const auto snapshot = snapshot_of(cluster);
    EXPECT_FALSE(explain::stall_of(*snapshot, snapshot->producers.front().index));
    slow += static_cast<int>(explain::situation_of(*snapshot, {}).claims.front().kind == explain::ClaimKind::slow_writes);
  }
  EXPECT_GT(slow, 0);
  execute(cluster, "isolate rack east");
  cluster.advance_to(cluster.now() + secs(5));
  const auto snapshot = snapshot_of(cluster);
  EXPECT_TRUE(explain::stall_of(*snapshot, snapshot->producers.front().index));
}

TEST(Balancing, APartitionCountsAsSoonAsItHasMoved) {
  Cluster cluster =
      cluster_after({{"balance", 0}}, {"cluster brokers=3", "topic create t partitions=4 replication=3", "broker add 3", "settle"});
  for (int i = 0; i < 100 && snapshot_of(cluster)->balancing; ++i, cluster.advance_to(cluster.now() + millis(50))) {
    const BalanceProgress& balance = *cluster.world().operations.balance;
    const auto has_moved = [&](const PartitionMove& move) {
      return cluster.world().meta.partition(move.slot).now().replicas == move.to;
    };
    EXPECT_EQ(snapshot_of(cluster)->balancing->done, std::ranges::count_if(balance.moves, has_moved));
  }
  EXPECT_EQ(snapshot_of(cluster)->brokers.back()->replicas, 3);
}

TEST(Balancing, AThrottleSlowsItAndACancelLeavesWholePartitions) {
  const std::vector<std::string> setup{"cluster brokers=3 controllers=3",
                                       "topic create t partitions=12 replication=3",
                                       "advance 1s",
                                       "produce t count=600 record.size=1000",
                                       "broker add 3",
                                       "settle"};
  const auto snapshot = snapshot_of(cluster_after({{"balance", 15}}, setup));
  EXPECT_FALSE(snapshot->balancing);
  for (const auto& broker : snapshot->brokers) EXPECT_EQ(std::pair(broker->replicas, broker->leads), std::pair(9, 3));

  Cluster throttled = cluster_after({{"balance throttle=1000", 15}}, setup);
  EXPECT_TRUE(snapshot_of(throttled)->balancing);
  Cluster released = throttled;
  execute(released, "balance");
  released.advance_to(released.now() + secs(15));
  EXPECT_FALSE(snapshot_of(released)->balancing);
  EXPECT_TRUE(execute(throttled, "balance cancel"));
  throttled.advance_to(throttled.now() + secs(60));
  for (const Partition* partition : partitions_of(throttled.world())) EXPECT_EQ(partition->now().replicas.size(), 3U);
  EXPECT_LT(snapshot_of(throttled)->brokers.back()->replicas, 9);
}

}  // namespace
}  // namespace hw::tests::experiment::racks_test
