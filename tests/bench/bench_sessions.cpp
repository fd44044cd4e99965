// Saving and opening a session with 25.6 MB and 256 MB of real clients' traffic. The records are random, so they do not compress.
#include <benchmark/benchmark.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>

#include "core/base/random.h"
#include "core/scenario/saved/session_file.h"
#include "recorded_run.h"

namespace {

using namespace hw;
using Clock = std::chrono::steady_clock;

tests::RecordedRun run_with_traffic(std::int64_t bytes, std::size_t request_bytes) {
  tests::RecordedRun run("cluster brokers=3");
  run.command("topic create t assignment=0:1:2");
  run.command("advance 1s");
  Random random{1};
  std::string value(request_bytes, '\0');
  for (std::int64_t sent = 0; sent < bytes; sent += std::ssize(value)) {
    for (char& byte : value) byte = static_cast<char>(random.next());
    run.produce(0, value);
    run.command("advance 1ms");
  }
  return run;
}

void save_and_open(benchmark::State& state) {
  const tests::RecordedRun run = run_with_traffic(state.range(0) * 25'600'000, static_cast<std::size_t>(state.range(1)));
  const std::string path = (std::filesystem::temp_directory_path() / fmt::format("bench-{}.hwsession", ::getpid())).string();
  while (state.KeepRunning()) {
    const Clock::time_point start = Clock::now();
    const Status saved = scenario::save_session(path, run.contents());
    const Clock::time_point middle = Clock::now();
    const Result<scenario::OpenedSession> opened = scenario::open_session(path);
    state.counters["save_s"] = std::chrono::duration<double>(middle - start).count();
    state.counters["open_s"] = std::chrono::duration<double>(Clock::now() - middle).count();
    if (!saved || !opened || opened.value().warning) state.SkipWithError("the session did not open as it was saved");
    if (saved) state.counters["file_mb"] = static_cast<double>(std::filesystem::file_size(path)) / 1e6;
  }
  std::filesystem::remove(path);
}

}  // namespace

BENCHMARK(save_and_open)
    ->ArgNames({"scale", "request_bytes"})
    ->ArgsProduct({{1, 10}, {2000, 16384}})
    ->Iterations(1)
    ->Unit(benchmark::kSecond);

BENCHMARK_MAIN();
