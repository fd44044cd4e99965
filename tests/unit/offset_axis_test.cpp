// The folded offset axis: it contains every landmark, for logs of any length, and changes in small steps.
#include "core/explain/offset_axis.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "core/explain/log_landmarks.h"
#include "seeds.h"

namespace hw::api {
namespace offset_axis_test {

AxisRequest request_of(std::int64_t end, std::vector<std::int64_t> landmarks) {
  return {.end = end, .landmarks = std::move(landmarks), .width = 800, .record_width = 38, .fold_width = 80};
}

AxisRequest random_request(std::mt19937_64& random) {
  const auto below = [&](std::int64_t limit) { return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(limit)); };
  AxisRequest request;
  request.end = below(std::int64_t{2} << below(40));
  request.start = below(3) == 0 ? below(request.end + 1) : 0;
  const auto near_end = [&] { return std::max(request.start, request.end - below(std::int64_t{2} << below(30))); };
  for (std::int64_t i = below(9); i > 0; --i) request.landmarks.push_back(near_end());
  for (std::int64_t i = below(7); i > 0; --i) request.boundaries.push_back(near_end());
  if (below(4) == 0) request.window_first = near_end();
  request.opens_after = below(2) == 0;
  request.width = static_cast<double>(30 + below(1800));
  request.record_width = static_cast<double>(5 + below(50));
  request.fold_width = static_cast<double>(12 + below(80));
  return request;
}

void expect_contains_landmarks(const AxisRequest& request, const OffsetAxis& axis) {
  std::vector<std::int64_t> marks = request.landmarks;
  marks.insert(marks.end(), request.boundaries.begin(), request.boundaries.end());
  marks.insert(marks.end(), {0, request.start, request.end});
  std::sort(marks.begin(), marks.end());
  marks.erase(std::unique(marks.begin(), marks.end()), marks.end());
  for (std::size_t i = 1; i < marks.size(); ++i) EXPECT_GT(axis.x(marks[i]), axis.x(marks[i - 1])) << marks[i];
  EXPECT_LE(axis.x(request.end + 1), request.width);
  EXPECT_TRUE(axis.is_open(request.end)) << "the next record has a place";
  std::int64_t reached = 0;
  for (const AxisSpan& span : axis.spans()) {
    EXPECT_EQ(span.first, reached);
    reached = span.end;
    for (const std::int64_t mark : marks) EXPECT_FALSE(span.folded && span.first < mark && mark < span.end) << mark;
  }
}

TEST(OffsetAxis, ContainsEveryLandmarkOfRandomLogs) {
  for (int seed = 0; seed < tests::seeds(3000, 200000) && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937_64 random(static_cast<std::uint64_t>(seed));
    const AxisRequest request = random_request(random);
    expect_contains_landmarks(request, OffsetAxis(request));
  }
}

TEST(OffsetAxis, AShortLogIsNotFolded) {
  const OffsetAxis axis(request_of(10, {7, 10}));
  ASSERT_EQ(axis.spans().size(), 1u);
  for (std::int64_t offset = 0; offset <= 10; ++offset) {
    EXPECT_DOUBLE_EQ(axis.x(offset), 38.0 * static_cast<double>(offset));
    EXPECT_EQ(axis.offset_at(axis.x(offset) + 19), offset);
  }
}

TEST(OffsetAxis, ALagOf30IsAsWideAfterTenMillionRecordsAsAfterOneHundred) {
  const auto width_of_lag = [](std::int64_t end) {
    const OffsetAxis axis(request_of(end, {end - 30, end}));
    EXPECT_TRUE(axis.is_open(end - 31) && axis.is_open(end - 30) && axis.is_open(end - 1));
    return axis.x(end) - axis.x(end - 30);
  };
  EXPECT_GT(width_of_lag(100), 300);
  EXPECT_NEAR(width_of_lag(10'000'000), width_of_lag(100), 1e-6);
}

TEST(OffsetAxis, StandsStillWhileAHealthyPartitionReplicatesARecord) {
  int changes = 0;
  for (std::int64_t end = 1000; end < 1100; ++end) {
    const OffsetAxis replicated(request_of(end, {end}));
    EXPECT_EQ(OffsetAxis(request_of(end, {end - 1, end})), replicated);
    changes += OffsetAxis(request_of(end + 1, {end + 1})) != replicated;
  }
  EXPECT_EQ(changes, 20);
}

TEST(OffsetAxis, DeletedRecordsAreOneFold) {
  AxisRequest request = request_of(1005, {1005});
  request.start = 1000;
  const OffsetAxis axis(request);
  ASSERT_EQ(axis.spans().size(), 2u);
  EXPECT_EQ(axis.spans().front(), (AxisSpan{0, 1000, true}));
}

TEST(OffsetAxis, TheWindowOpensAFoldAndKeepsTheLandmarks) {
  AxisRequest request = request_of(5000, {3000, 5000});
  request.window_first = 1000;
  const OffsetAxis axis(request);
  EXPECT_EQ(axis.window().first, 1000);
  EXPECT_TRUE(axis.is_open(1000) && axis.is_open(1004));
  expect_contains_landmarks(request, axis);
}

TEST(OffsetAxis, GlidesInSmallStepsAndKeepsItsOrder) {
  const OffsetAxis from(request_of(79, {60, 79}));
  const OffsetAxis to(request_of(85, {60, 85}));
  ASSERT_NE(from, to);
  OffsetAxis before = from;
  for (int step = 0; step <= 20; ++step) {
    const OffsetAxis now = OffsetAxis::between(from, to, step / 20.0);
    for (std::int64_t offset = 1; offset <= 85; ++offset) {
      EXPECT_GE(now.x(offset) + 1e-9, now.x(offset - 1));
      EXPECT_NEAR(now.x(offset), before.x(offset), 800 / 20.0);
    }
    before = now;
  }
  EXPECT_EQ(before, to);
}

PartitionView partition_of(const std::vector<std::int64_t>& log_ends) {
  PartitionView partition;
  for (const std::int64_t end : log_ends) {
    ReplicaView& replica = partition.replicas.emplace_back();
    replica.online = true;
    replica.leo = Offset{end};
  }
  partition.replicas.front().leader = true;
  return partition;
}

TEST(LogLandmarks, RecordsAreOnTheLeaderOnlyIfEveryOtherLogEndIsKnown) {
  const auto first_alone = [](const PartitionView& partition) { return first_on_leader_only(partition, landmarks_of(partition)); };
  EXPECT_EQ(first_alone(partition_of({122, 92, 63})), 92);
  EXPECT_EQ(first_alone(partition_of({122, 122, 63})), -1);
  EXPECT_EQ(first_alone(partition_of({122, 92, -1})), -1);
  PartitionView diverged = partition_of({122, 130, 63});
  diverged.replicas[1].divergent_from = Offset{70};
  EXPECT_EQ(first_alone(diverged), 70);
}

}  // namespace offset_axis_test
}  // namespace hw::api
