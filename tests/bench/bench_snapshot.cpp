// What a snapshot of 10,000 partitions costs, and how much of that is spent on deciding each replica's status.
#include <benchmark/benchmark.h>

#include <chrono>

#include "core/cluster/top/cluster.h"
#include "core/cluster/top/follower_conditions.h"
#include "core/picture/snapshot_builder.h"

namespace {

using Clock = std::chrono::steady_clock;

hw::Cluster busy_cluster(bool with_faults) {
  hw::cmd::CreateCluster create;
  create.ids.clear();
  for (std::int32_t id = 0; id < 100; ++id) create.ids.emplace_back(id);
  hw::Cluster cluster = hw::Cluster::create(create).value();
  hw::cmd::TopicCreate topic;
  topic.name = "big";
  topic.partitions = 10'000;
  topic.replication = 3;
  std::vector<hw::Command> commands{
      topic, hw::cmd::ProducerStart{"load", "big", {{"rate", "5000/s"}, {"key", "sequence"}, {"acks", "1"}}}};
  if (with_faults) {
    commands.emplace_back(hw::cmd::LagBroker{hw::BrokerId{1}, hw::secs(20)});
    commands.emplace_back(hw::cmd::LinkJitter{hw::node(hw::BrokerId{2}), hw::node(hw::BrokerId{3}), hw::secs(3)});
  }
  for (const hw::Command& command : commands) {
    if (!cluster.execute(command).ok()) std::abort();
    cluster.advance_to(cluster.now() + hw::secs(2));
  }
  return cluster;
}

void decide_every_status(const hw::World& world) {
  for (std::int32_t index = 0; index < std::ssize(world.meta.partitions()); ++index) {
    const hw::Slot slot{index};
    const hw::PartitionState& state = world.meta.partition(slot).now();
    const hw::Broker* leader = world.broker(state.leader);
    const hw::Replica* led = leader->replica(slot);
    for (const hw::BrokerId id : state.replicas) {
      const hw::Broker& follower = *world.broker(id);
      if (id != state.leader) benchmark::DoNotOptimize(hw::replication_in(world, follower, follower.replica(slot), leader, led));
    }
  }
}

/// `cost_ratio` is the time of a snapshot over that time without the statuses. It counts their lookups twice, so it is an upper
/// bound.
void whole_snapshot(benchmark::State& state) {
  hw::Cluster cluster = busy_cluster(state.range(0) != 0);
  std::chrono::duration<double> snapshots{};
  std::chrono::duration<double> statuses{};
  hw::api::SnapshotBuilder builder;
  builder.build(cluster.world(), {}, {});
  while (state.KeepRunning()) {
    for (const hw::Partition& partition : cluster.world().meta.partitions()) hw::touch(cluster.world(), partition.tp);
    const Clock::time_point start = Clock::now();
    const auto snapshot = builder.build(cluster.world(), {}, {});
    const Clock::time_point built = Clock::now();
    decide_every_status(cluster.world());
    statuses += Clock::now() - built;
    snapshots += built - start;
  }
  state.counters["snapshot_ms"] = 1000 * snapshots.count() / static_cast<double>(state.iterations());
  state.counters["cost_ratio"] = snapshots / (snapshots - statuses);
}
BENCHMARK(whole_snapshot)->ArgName("faults")->Arg(0)->Arg(1)->Iterations(50)->Unit(benchmark::kMillisecond);

/// What the window pays 20 times a second, when only the partitions with new records are rebuilt.
void next_snapshot(benchmark::State& state) {
  hw::Cluster cluster = busy_cluster(state.range(0) != 0);
  hw::api::SnapshotBuilder builder;
  builder.build(cluster.world(), {}, {});
  std::chrono::duration<double> snapshots{};
  while (state.KeepRunning()) {
    cluster.advance_to(cluster.now() + hw::millis(50));
    const Clock::time_point start = Clock::now();
    const auto snapshot = builder.build(cluster.world(), {}, {});
    snapshots += Clock::now() - start;
  }
  state.counters["snapshot_ms"] = 1000 * snapshots.count() / static_cast<double>(state.iterations());
}
BENCHMARK(next_snapshot)->ArgName("faults")->Arg(0)->Arg(1)->Iterations(100)->Unit(benchmark::kMillisecond);

}  // namespace

BENCHMARK_MAIN();
