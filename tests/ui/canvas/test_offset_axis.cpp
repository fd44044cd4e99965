// The folded offset axis: it contains every landmark, for logs of any length, and changes in small steps.
#include <QtTest>
#include <algorithm>
#include <cmath>
#include <random>

#include "tests/seeds.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/offset_axis.h"

namespace test_offset_axis {

using namespace hw;
using namespace hw::ui::canvas;

AxisRequest requestOf(std::int64_t end, std::vector<std::int64_t> landmarks) {
  return {.end = end, .landmarks = std::move(landmarks), .width = 800, .record_width = 38, .fold_width = 80};
}

AxisRequest randomRequest(std::mt19937_64& random) {
  const auto below = [&](std::int64_t limit) { return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(limit)); };
  AxisRequest request;
  request.end = below(std::int64_t{2} << below(40));
  request.start = below(3) == 0 ? below(request.end + 1) : 0;
  const auto near_end = [&] { return std::max(request.start, request.end - below(std::int64_t{2} << below(30))); };
  for (std::int64_t i = below(9); i > 0; --i) request.landmarks.push_back(near_end());
  for (std::int64_t i = below(7); i > 0; --i) request.boundaries.push_back(near_end());
  if (below(4) == 0) request.window_first = near_end();
  request.width = static_cast<double>(30 + below(1800));
  request.record_width = static_cast<double>(5 + below(50));
  request.fold_width = static_cast<double>(12 + below(80));
  return request;
}

void verifyLandmarks(const AxisRequest& request, const OffsetAxis& axis) {
  std::vector<std::int64_t> marks = request.landmarks;
  marks.insert(marks.end(), request.boundaries.begin(), request.boundaries.end());
  marks.insert(marks.end(), {0, request.start, request.end});
  std::sort(marks.begin(), marks.end());
  marks.erase(std::unique(marks.begin(), marks.end()), marks.end());
  for (std::size_t i = 1; i < marks.size(); ++i) QVERIFY(axis.x(marks[i]) > axis.x(marks[i - 1]));
  QVERIFY(axis.x(request.end + 1) <= request.width);
  QVERIFY2(axis.is_open(request.end), "the next record has a place");
  std::int64_t reached = 0;
  for (const AxisSpan& span : axis.spans()) {
    QCOMPARE(span.first, reached);
    reached = span.end;
    for (const std::int64_t mark : marks) QVERIFY(!span.folded || mark <= span.first || span.end <= mark);
  }
}

class TestOffsetAxis : public QObject {
  Q_OBJECT

 private slots:
  void containsEveryLandmarkOfRandomLogs() {
    for (int seed = 0; seed < tests::seeds(3000, 200000); ++seed) {
      std::mt19937_64 random(static_cast<std::uint64_t>(seed));
      const AxisRequest request = randomRequest(random);
      verifyLandmarks(request, OffsetAxis(request));
      QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("seed %1").arg(seed)));
    }
  }

  void aShortLogIsNotFolded() {
    const OffsetAxis axis(requestOf(10, {7, 10}));
    QCOMPARE(axis.spans().size(), 1U);
    for (std::int64_t offset = 0; offset <= 10; ++offset) {
      QCOMPARE(axis.x(offset), 38.0 * static_cast<double>(offset));
      QCOMPARE(axis.offset_at(axis.x(offset) + 19), offset);
    }
  }

  void aLagOf30IsAsWideAfterTenMillionRecordsAsAfterOneHundred() {
    const auto width_of_lag = [](std::int64_t end) {
      const OffsetAxis axis(requestOf(end, {end - 30, end}));
      const bool is_open = axis.is_open(end - 31) && axis.is_open(end - 30) && axis.is_open(end - 1);
      return is_open ? axis.x(end) - axis.x(end - 30) : 0;
    };
    QVERIFY(width_of_lag(100) > 300);
    QVERIFY(std::abs(width_of_lag(10'000'000) - width_of_lag(100)) <= 1e-6);
  }

  void standsStillWhileAHealthyPartitionReplicatesARecord() {
    int changes = 0;
    for (std::int64_t end = 1000; end < 1100; ++end) {
      const OffsetAxis replicated(requestOf(end, {end}));
      QCOMPARE(OffsetAxis(requestOf(end, {end - 1, end})), replicated);
      changes += OffsetAxis(requestOf(end + 1, {end + 1})) != replicated ? 1 : 0;
    }
    QCOMPARE(changes, 20);
  }

  void deletedRecordsAreOneFold() {
    AxisRequest request = requestOf(1005, {1005});
    request.start = 1000;
    const OffsetAxis axis(request);
    QCOMPARE(axis.spans().size(), 2U);
    QCOMPARE(axis.spans().front(), (AxisSpan{0, 1000, true}));
  }

  void theWindowOpensAFoldAndKeepsTheLandmarks() {
    AxisRequest request = requestOf(5000, {3000, 5000});
    request.window_first = 1000;
    const OffsetAxis axis(request);
    QCOMPARE(axis.window().first, 1000);
    QVERIFY(axis.is_open(1000) && axis.is_open(1004));
    verifyLandmarks(request, axis);
  }

  void glidesInSmallStepsAndKeepsItsOrder() {
    const OffsetAxis from(requestOf(79, {60, 79}));
    const OffsetAxis to(requestOf(85, {60, 85}));
    QVERIFY(from != to);
    OffsetAxis before = from;
    for (int step = 0; step <= 20; ++step) {
      const OffsetAxis now = OffsetAxis::between(from, to, step / 20.0);
      for (std::int64_t offset = 1; offset <= 85; ++offset) {
        QVERIFY(now.x(offset) + 1e-9 >= now.x(offset - 1));
        QVERIFY(std::abs(now.x(offset) - before.x(offset)) <= 800 / 20.0);
      }
      before = now;
    }
    QCOMPARE(before, to);
  }
};

HW_WINDOW_SUITE("ui.canvas.offset_axis", TestOffsetAxis)

}  // namespace test_offset_axis

#include "test_offset_axis.moc"
