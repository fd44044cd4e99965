// The offset axis that all replicas of a partition share. It always contains its landmarks, shows single records next to them,
// and folds the stretches in between.
#pragma once

#include <cstdint>
#include <vector>

namespace hw::ui::canvas {

/// What an axis must contain, and how much room it has. Widths are in any unit, usually pixels.
struct AxisRequest {
  /// The lowest offset that a replica still has. The deleted records below it are one fold.
  std::int64_t start = 0;
  /// The highest log end offset.
  std::int64_t end = 0;
  /// Offsets that have single records next to them if there is room, such as the high watermark.
  std::vector<std::int64_t> landmarks;
  /// Offsets at which a fold ends, without any records next to them.
  std::vector<std::int64_t> boundaries;
  /// The first offset of the window, which gets all the room that is left. -1 keeps the window at the end of the log.
  std::int64_t window_first = -1;
  double width = 0;
  double record_width = 1;
  double fold_width = 1;
};

/// The offsets from `first` up to, but not including, `end`.
struct AxisSpan {
  std::int64_t first = 0;
  std::int64_t end = 0;
  /// A folded span is drawn as one bar. No landmark or boundary lies inside it.
  bool folded = false;
  bool operator==(const AxisSpan&) const = default;
};

/// A rising map from offsets to positions between 0 and the requested width. It starts at offset 0.
class OffsetAxis {
 public:
  OffsetAxis() = default;
  explicit OffsetAxis(const AxisRequest& request);

  /// Returns the axis `to` with its positions moved back toward `from`. `progress` rises from 0 to 1.
  static OffsetAxis between(const OffsetAxis& from, const OffsetAxis& to, double progress);

  /// The spans adjoin each other. The last one includes empty places for the next records.
  const std::vector<AxisSpan>& spans() const { return spans_; }
  const AxisSpan& window() const { return window_; }
  /// This is less than requested if the landmarks would not fit otherwise.
  double record_width() const { return record_width_; }
  double width() const { return width_; }

  /// Returns the position of the left edge of the record at `offset`.
  double x(std::int64_t offset) const;
  std::int64_t offset_at(double position) const;
  /// Whether the record at `offset` has a place of its own.
  bool is_open(std::int64_t offset) const;
  /// Whether some single record is on both axes, so that an eye can follow it from one to the other.
  bool shares_records_with(const OffsetAxis& other) const;

  bool operator==(const OffsetAxis&) const = default;

 private:
  /// The axis is linear between two knots.
  struct Knot {
    std::int64_t offset = 0;
    double x = 0;
    bool operator==(const Knot&) const = default;
  };

  std::vector<AxisSpan> spans_;
  std::vector<Knot> knots_;
  AxisSpan window_;
  double record_width_ = 0;
  double width_ = 0;
};

}  // namespace hw::ui::canvas
