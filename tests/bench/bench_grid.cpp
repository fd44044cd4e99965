// The time of Compare settings: the whole grid, its first cell and its cancellation, and the use of the cores.
#include <benchmark/benchmark.h>

#include <chrono>

#include "core/engine/grid_runs.h"

namespace {

using hw::engine::GridRuns;

constexpr const char* kDefaultCluster =
    "cluster brokers=3\ntopic create t partitions=6 replication=3\nproducer start p topic=t rate=10/s key=sequence\n"
    "consumer start c group=g topic=t\nadvance 60s\nkill broker 1\nadvance 20s";
constexpr const char* kSixBrokers =
    "cluster brokers=6 racks=a,a,b,b,c,c controllers=3 controller-racks=a,b,c\ntopic create t partitions=24 replication=3\n"
    "producer start p topic=t rate=2000/s key=sequence client.rack=a\nconsumer start c group=g topic=t client.rack=a\nadvance 20s";

template <class Work>
double seconds_of(const Work& work) {
  const auto start = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

void grid(benchmark::State& state, const char* text) {
  const hw::scenario::OwnRun own = hw::scenario::own_run_of(hw::scenario::parse_scenario("", text).value()).value();
  const auto plan = [&own] { return hw::scenario::plan_grid(own, {}).value(); };
  for ([[maybe_unused]] const auto iteration : state) {
    const double alone = seconds_of([&] { GridRuns(plan(), GridRuns::Cores::one).finish(); });
    const double whole = seconds_of([&] { GridRuns(plan(), GridRuns::Cores::all).finish(); });
    std::optional<GridRuns> runs;
    state.counters["first_cell_s"] = seconds_of([&] {
      runs.emplace(plan(), GridRuns::Cores::all);
      while (runs->finished_cells() == 0) runs->work();
    });
    state.counters["cancel_s"] = seconds_of([&] { runs.reset(); });
    state.counters["over_runs_per_core"] = whole / (alone / std::thread::hardware_concurrency());
    state.SetIterationTime(whole);
  }
}

}  // namespace

BENCHMARK_CAPTURE(grid, default_cluster, kDefaultCluster)->UseManualTime()->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(grid, six_brokers, kSixBrokers)->UseManualTime()->Unit(benchmark::kMillisecond);

BENCHMARK_MAIN();
