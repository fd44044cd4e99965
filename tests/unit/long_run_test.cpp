// A run that is left alone: its old records take little memory and read back unchanged, and it pauses before memory runs out.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/random.h"
#include "core/cluster/model/batch_fates.h"
#include "core/history/state_hash.h"
#include "core/log/packed_rows.h"
#include "core/log/partition_log.h"
#include "core/scenario/saved/session_file.h"
#include "core/system/memory_guard.h"
#include "core/system/system.h"
#include "core_by_hand.h"
#include "heap.h"
#include "lines.h"

// A sanitizer has an allocator of its own, and maps terabytes.
#if defined(__GLIBC__) && !defined(HW_SANITIZED_HEAP)
#define HW_MEASURABLE_HEAP
#include <sys/resource.h>
#endif

namespace hw::long_run_test {

TEST(PackedRows, KeepValuesOfEveryWidth) {
  Random random{1};
  for (int bits = 0; bits <= 64; ++bits) {
    std::vector<std::int64_t> cells;
    for (int row = 0; row < 67; ++row) {
      const auto wide = static_cast<std::int64_t>(bits == 0 ? 0 : random.next() >> (64 - bits));
      cells.insert(cells.end(), {row - 5, wide, 7, row % 2 == 0 ? INT64_MIN : INT64_MAX});
    }
    const PackedRows rows(cells, 4);
    std::vector<std::int64_t> read(cells.size());
    for (std::size_t row = 0; row < rows.size(); ++row) rows.read(row, std::span(read).subspan(row * 4, 4));
    EXPECT_EQ(read, cells) << bits << " bits";
  }
}

auto fields_of(const LogEntry& e) {
  const RecordBatch& b = *e.batch;
  return std::tuple(e.base, e.epoch, e.appended, b.id, b.count, b.size_bytes, b.producer_id, b.producer_epoch, b.base_sequence,
                    b.control, b.commit, b.coordinator_epoch, b.transactional, b.hollow, b.left, b.delete_horizon,
                    b.log_append_time, b.origin, b.numbers, b.recipe, b.content, b.bytes, b.view, b.created, b.newest);
}

BatchRef random_batch(Random& random, const std::vector<std::shared_ptr<const RecordRecipe>>& recipes) {
  const auto below = [&random](std::uint64_t end) { return static_cast<std::int32_t>(random.below(end)); };
  auto batch = std::make_shared<RecordBatch>();
  batch->id = below(100000);
  batch->count = 1 + below(5);
  batch->size_bytes = below(16000);
  batch->producer_id = below(3) - 1;
  batch->producer_epoch = static_cast<std::int16_t>(below(3) - 1);
  batch->base_sequence = below(2) == 0 ? -1 : below(INT32_MAX);
  batch->transactional = batch->producer_id >= 0 && below(2) == 0;
  batch->hollow = below(9) == 0;
  batch->log_append_time = below(2) == 0;
  batch->origin = ProducerIndex{below(3)};
  batch->recipe = recipes[random.below(recipes.size())];
  batch->created = Time{below(1000000)};
  if (below(3) == 0) batch->newest = below(2) == 0 ? kNoTime : Time{below(1000000)};
  for (std::int32_t i = 0; i < batch->count; ++i) batch->numbers.push_back(below(1000));
  // Each of these keeps the batch as it is.
  if (below(20) == 0) batch->store("a real client's bytes");
  if (below(20) == 0) batch->left = std::make_shared<const std::vector<std::int32_t>>(1, 0);
  if (below(20) == 0) batch->delete_horizon = Time{5};
  if (below(20) == 0) batch->numbers.clear();
  return batch;
}

void expect_entries(const PartitionLog& log, const std::vector<LogEntry>& entries) {
  std::size_t place = 0;
  log.for_each_from(log.start(), [&](const LogEntry& entry) { EXPECT_TRUE(fields_of(entry) == fields_of(entries.at(place++))); });
  EXPECT_EQ(place, entries.size());
  for (const LogEntry& entry : entries) EXPECT_TRUE(fields_of(log.find(entry.end() + -1).value()) == fields_of(entry));
}

TEST(LongRun, OldEntriesReadBackUnchangedAlsoInACopyOfATruncatedLog) {
  Random random{2};
  const std::vector<std::shared_ptr<const RecordRecipe>> recipes{std::make_shared<RecordRecipe>(), std::make_shared<RecordRecipe>(),
                                                                 nullptr};
  PartitionLog log;
  std::vector<LogEntry> entries;
  for (std::int32_t round = 0; round < 8; ++round) {
    const PartitionLog copy = log;
    const std::vector<LogEntry> copied = entries;
    entries.resize(random.below(entries.size() + 1));
    log.truncate_to(entries.empty() ? Offset{0} : entries.back().end());
    for (int i = 0; i < 300; ++i) {
      entries.push_back({log.end(), LeaderEpoch{round}, Time{round * 1000 + i}, random_batch(random, recipes)});
      log.append(entries.back());
    }
    expect_entries(log, entries);
    expect_entries(copy, copied);
  }
}

TEST(LongRun, CompactionLeavesTheEntriesBeforeItsFirstChange) {
  Random random{3};
  PartitionLog whole;
  std::vector<LogEntry> entries;
  for (int i = 0; i < 200; ++i) {
    entries.push_back({whole.end(), LeaderEpoch{0}, Time{i}, random_batch(random, {nullptr})});
    whole.append(entries.back());
  }
  for (const std::size_t gone : {0U, 63U, 64U, 65U, 199U}) {
    PartitionLog log = whole;
    log.clean(log.end(), [&](const LogEntry& entry) { return entry.base == entries[gone].base ? nullptr : entry.batch; });
    std::vector<LogEntry> expected = entries;
    expected[gone] = log.find(entries[gone].base).value();
    EXPECT_TRUE(expected[gone].batch->is_gap());
    EXPECT_EQ(log.compacted(), whole.compacted() + entries[gone].batch->records());
    expect_entries(log, expected);
  }
  expect_entries(whole, entries);
}

TEST(LongRun, AnOldFateCanChangeWithoutChangingACopy) {
  const auto fate_of = [](std::int64_t batch) {
    return BatchFate{.count = 1, .told = BatchFate::Told::acked, .base = Offset{batch}, .made = kNoTime, .told_at = Time{batch}};
  };
  BatchFates fates;
  for (std::int64_t batch = 2; batch < 2000; batch += 2) fates.insert(batch, fate_of(batch));
  const BatchFates copy = fates;
  fates.edit(10)->copies = 3;
  fates.insert(1, fate_of(1));
  fates.insert(601, fate_of(601));
  fates.erase(1200);
  for (std::int64_t batch = 2000; batch < 4000; batch += 2) fates.insert(batch, fate_of(batch));

  std::vector<std::int64_t> batches;
  fates.for_each([&](std::int64_t batch, const BatchFate& fate) {
    batches.push_back(batch);
    EXPECT_EQ(std::tuple(fate.base.v, fate.made.us, fate.told_at.us), std::tuple(batch, kNoTime.us, batch));
    EXPECT_EQ(fate.copies, batch == 10 ? 3 : 0);
  });
  EXPECT_EQ(batches.size(), 2000U);
  EXPECT_TRUE(std::is_sorted(batches.begin(), batches.end()));
  EXPECT_FALSE(fates.find(1200));
  EXPECT_TRUE(copy.find(1200));
  EXPECT_FALSE(copy.find(601));
  EXPECT_EQ(copy.find(10).value().copies, 0);
}

#if defined(HW_MEASURABLE_HEAP)

using tests::heap_bytes;

TEST(LongRun, ARecordOfTheDefaultClusterTakesUnder100Bytes) {
  constexpr std::int64_t kRecordsPerHour = 36'000;
  scenario::Session session = scenario::Session::article();
  tests::run(session, "advance 5m");
  const std::int64_t before = heap_bytes();
  tests::run(session, "advance 1h");
  const std::int64_t bytes_per_record = (heap_bytes() - before) / kRecordsPerHour;
  EXPECT_GT(bytes_per_record, 0);
  EXPECT_LT(bytes_per_record, 100);
}

/// While it lives, the process can allocate only that much more.
class DataLimit {
 public:
  explicit DataLimit(rlim_t more_bytes) {
    malloc_trim(0);
    std::ifstream status("/proc/self/status");
    for (std::string word; status >> word && word != "VmData:";) {
    }
    rlim_t kibibytes = 0;
    status >> kibibytes;
    getrlimit(RLIMIT_DATA, &before_);
    const rlimit lowered{kibibytes * 1024 + more_bytes, before_.rlim_max};
    EXPECT_EQ(setrlimit(RLIMIT_DATA, &lowered), 0);
  }
  ~DataLimit() { setrlimit(RLIMIT_DATA, &before_); }
  DataLimit(const DataLimit&) = delete;
  DataLimit& operator=(const DataLimit&) = delete;

 private:
  rlimit before_{};
};

TEST(LongRun, PausesBeforeMemoryRunsOutAndCanBeSavedAndContinued) {
  const std::string path = (std::filesystem::temp_directory_path() / ("long-run-" + std::to_string(os::own_process()))).string();
  scenario::Session session = scenario::Session::article();
  tests::run(session, "producer start busy topic=test_repli rate=5000/s key=sequence");
  std::optional<DataLimit> limit(40 << 20);
  tests::CoreByHand core(std::move(session), {.speed = 100});
  const auto is_paused = [&core] { return core.latest()->paused; };
  const auto notices = [&core] {
    const std::vector<api::CommandResult> results = core.take_results();
    return std::count_if(results.begin(), results.end(),
                         [](const auto& result) { return result.error.id() == "memory.paused"_msg; });
  };
  ASSERT_TRUE(core.pass_until(is_paused, std::chrono::seconds(60)));
  EXPECT_EQ(notices(), 1);
  const Time paused_at = core.latest()->now;
  EXPECT_GT(paused_at, Time{} + secs(5));

  core.save_session(path);
  EXPECT_TRUE(core.take_results().at(0).ok);
  const std::uint64_t saved = history::state_hash(core.engine().live_cluster()->world());

  limit.reset();
  core.resume();
  core.pass(std::chrono::milliseconds(20));
  EXPECT_FALSE(is_paused());
  EXPECT_GT(core.latest()->now, paused_at);
  const Result<scenario::OpenedSession> opened = scenario::open_session(path);
  std::filesystem::remove(path);
  ASSERT_TRUE(opened.ok());
  EXPECT_EQ(opened.value().warning, nullptr);
  EXPECT_EQ(history::state_hash(opened.value().session.cluster().world()), saved);
}

TEST(LongRun, NoForecastTakesTheMemoryThatIsLeftAfterThePause) {
  scenario::Session session = scenario::Session::article();
  tests::run(session, "advance 1s");
  tests::CoreByHand core(std::move(session), {.paused = true, .foresight = true});
  const auto has_forecast = [&core] { return core.latest()->future != nullptr; };
  ASSERT_TRUE(core.pass_until(has_forecast, std::chrono::seconds(10)));

  std::optional<DataLimit> limit(1 << 20);
  core.resume();
  ASSERT_TRUE(core.pass_until([&core] { return core.latest()->paused; }, std::chrono::seconds(60)));
  limit.reset();
  core.pass(std::chrono::seconds(1));
  EXPECT_FALSE(has_forecast());

  core.resume();
  EXPECT_TRUE(core.pass_until(has_forecast, std::chrono::seconds(10)));
}

TEST(LongRun, ALargeCopyIsRefusedBeforeItTakesTheReserve) {
  const DataLimit limit(200 << 20);
  EXPECT_NO_THROW(os::require_room_for(2 << 20));
  EXPECT_THROW(os::require_room_for(std::int64_t{1} << 30), std::bad_alloc);
}

TEST(LongRun, IsSavedWithoutMemoryForACopyOfAProducersBacklog) {
  const std::string path = (std::filesystem::temp_directory_path() / ("backlog-" + std::to_string(os::own_process()))).string();
  scenario::Session session = scenario::Session::article();
  tests::run(session, "producer start busy topic=test_repli rate=50000/s batch.size=200 linger.ms=0 key=sequence");
  for (const char* line : {"advance 50ms", "pause broker 0", "pause broker 1", "pause broker 2", "advance 2s"})
    tests::run(session, line);
  tests::CoreByHand core(std::move(session), {.paused = true});
  const World& world = core.engine().live_cluster()->world();
  EXPECT_GT(world.producers.back().buffered, 16 << 20);

  std::optional<DataLimit> limit(8 << 20);
  core.resume();
  EXPECT_EQ(core.take_results().at(0).error.id(), "memory.paused"_msg);
  core.save_session(path);
  limit.reset();
  EXPECT_TRUE(core.take_results().at(0).ok);
  const Result<scenario::OpenedSession> opened = scenario::open_session(path);
  std::filesystem::remove(path);
  ASSERT_TRUE(opened.ok());
  EXPECT_EQ(opened.value().warning, nullptr);
  EXPECT_EQ(history::state_hash(opened.value().session.cluster().world()), history::state_hash(world));
}

#endif

}  // namespace hw::long_run_test
