#include "ui/canvas/layout/offset_axis.h"

#include <algorithm>
#include <cmath>

#include "core/base/search.h"
#include "core/base/sort.h"

namespace hw::ui::canvas {
namespace {

/// Chooses the spans of an axis.
class AxisPlanner {
 public:
  explicit AxisPlanner(const AxisRequest& request)
      : request_(request),
        record_width_(request.record_width),
        fold_width_(request.fold_width),
        places_(std::max<std::int64_t>(1, static_cast<std::int64_t>(request.width / request.record_width))),
        step_(request.window_first >= 0 ? 2 : std::max<std::int64_t>(places_ >= 5 ? 2 : 1, places_ / 4)),
        log_end_(std::max<std::int64_t>(0, request.end)),
        start_(std::clamp<std::int64_t>(request.start, 0, log_end_)),
        // The axis advances in steps, so that records stand still while one looks at them.
        end_((log_end_ / step_ + 1) * step_),
        cuts_(request.landmarks) {
    cuts_.insert(cuts_.end(), request.boundaries.begin(), request.boundaries.end());
    cuts_.push_back(start_);
    cuts_.push_back(log_end_);
    std::sort(cuts_.begin(), cuts_.end());
  }

  /// Gives up the records next to the landmarks first, and then the labels of the folds.
  void plan() {
    // A window that was asked for gets nearly all the room.
    radius_ = request_.window_first >= 0 ? 1 : std::max<std::int64_t>(1, places_ / 6);
    while (!fits(least_window()) && radius_ > 0) --radius_;
    if (!fits(least_window())) fold_width_ = std::min(fold_width_, std::max(record_width_, fold_width_ / 2));
    std::int64_t low = least_window();
    for (std::int64_t high = places_; low < high;) {
      const std::int64_t middle = (low + high + 1) / 2;
      if (fits(middle))
        low = middle;
      else
        high = middle - 1;
    }
    fits(low);
    fill_width();
  }

  const std::vector<AxisSpan>& spans() const { return spans_; }
  const AxisSpan& window() const { return window_; }
  double record_width() const { return record_width_; }
  double width_of(const AxisSpan& span) const {
    return span.folded ? fold_width_ : static_cast<double>(span.end - span.first) * record_width_;
  }

 private:
  std::int64_t least_window() const { return step_ + std::max<std::int64_t>(1, radius_); }

  double used_width() const {
    double sum = 0;
    for (const AxisSpan& span : spans_) sum += width_of(span);
    return sum;
  }

  /// Makes the spans for a window of `size` records.
  bool fits(std::int64_t size) {
    const std::int64_t newest = std::max(start_, end_ - size);
    const std::int64_t first = request_.window_first < 0 ? newest : std::clamp(request_.window_first, start_, newest);
    window_ = {first, std::min(end_, first + size)};
    open_.assign({window_, {log_end_ - radius_, end_}});
    for (const std::int64_t landmark : request_.landmarks) open_.push_back({landmark - radius_, landmark + radius_});
    stable_sort(open_, [](const AxisSpan& a, const AxisSpan& b) { return a.first < b.first; });
    spans_.clear();
    for (const AxisSpan& range : open_) {
      fold_until(std::clamp(range.first, start_, end_));
      open_until(std::min(range.end, end_));
    }
    return used_width() <= request_.width;
  }

  std::int64_t reached() const { return spans_.empty() ? 0 : spans_.back().end; }

  void open_until(std::int64_t end) {
    if (end <= reached()) return;
    if (spans_.empty() || spans_.back().folded) spans_.push_back({reached(), end});
    spans_.back().end = end;
  }

  void fold_until(std::int64_t end) {
    while (reached() < end) {
      const auto cut = std::upper_bound(cuts_.begin(), cuts_.end(), reached());
      const std::int64_t next = cut == cuts_.end() ? end : std::min(end, *cut);
      // A fold that is wider than its records would save nothing.
      if (static_cast<double>(next - reached()) * record_width_ <= std::max(fold_width_, record_width_))
        open_until(next);
      else
        spans_.push_back({reached(), next, true});
    }
  }

  /// A short log gets empty places at its end, and the folds share the rest. With too many landmarks, everything shrinks.
  void fill_width() {
    const double used = used_width();
    if (used > request_.width) {
      const double factor = std::max(0.0, request_.width) / used;
      record_width_ *= factor;
      fold_width_ *= factor;
      return;
    }
    open_until(reached() + static_cast<std::int64_t>((request_.width - used) / record_width_));
    const auto folds = count_if(spans_, [](const AxisSpan& span) { return span.folded; });
    if (folds > 0) fold_width_ += (request_.width - used_width()) / static_cast<double>(folds);
  }

  const AxisRequest& request_;
  double record_width_;
  double fold_width_;
  const std::int64_t places_;
  const std::int64_t step_;
  const std::int64_t log_end_;
  const std::int64_t start_;
  const std::int64_t end_;
  /// The offsets that no fold may contain, in rising order.
  std::vector<std::int64_t> cuts_;
  /// The number of single records on each side of a landmark.
  std::int64_t radius_ = 0;
  std::vector<AxisSpan> open_;
  std::vector<AxisSpan> spans_;
  AxisSpan window_;
};

}  // namespace

OffsetAxis::OffsetAxis(const AxisRequest& request) : width_(std::max(0.0, request.width)) {
  AxisPlanner planner(request);
  planner.plan();
  spans_ = planner.spans();
  window_ = planner.window();
  record_width_ = planner.record_width();
  knots_.push_back({0, 0});
  for (const AxisSpan& span : spans_) knots_.push_back({span.end, std::min(width_, knots_.back().x + planner.width_of(span))});
}

OffsetAxis OffsetAxis::between(const OffsetAxis& from, const OffsetAxis& to, double progress) {
  if (progress >= 1 || to.spans_.empty()) return to;
  // The knots come from the spans, so that they do not accumulate when one movement interrupts another.
  std::vector<std::int64_t> offsets{0};
  for (const OffsetAxis* axis : {&from, &to})
    for (const AxisSpan& span : axis->spans_) offsets.push_back(span.end);
  std::sort(offsets.begin(), offsets.end());
  offsets.erase(std::unique(offsets.begin(), offsets.end()), offsets.end());
  OffsetAxis out = to;
  out.knots_.clear();
  for (const std::int64_t offset : offsets)
    out.knots_.push_back({offset, std::min(to.width_, std::lerp(from.x(offset), to.x(offset), progress))});
  return out;
}

double OffsetAxis::x(std::int64_t offset) const {
  if (knots_.empty() || offset <= 0) return 0;
  const auto after = std::partition_point(knots_.begin(), knots_.end(), [offset](const Knot& k) { return k.offset <= offset; });
  const Knot& before = *std::prev(after);
  if (after == knots_.end()) return before.x;
  return std::lerp(before.x, after->x,
                   static_cast<double>(offset - before.offset) / static_cast<double>(after->offset - before.offset));
}

std::int64_t OffsetAxis::offset_at(double position) const {
  if (knots_.empty() || position < 0) return 0;
  const auto after = std::partition_point(knots_.begin(), knots_.end(), [position](const Knot& k) { return k.x <= position; });
  const Knot& before = *std::prev(after);
  if (after == knots_.end()) return before.offset;
  const double share = (position - before.x) / (after->x - before.x);
  return before.offset + static_cast<std::int64_t>(share * static_cast<double>(after->offset - before.offset));
}

bool OffsetAxis::is_open(std::int64_t offset) const {
  return any_of(spans_, [offset](const AxisSpan& span) { return !span.folded && span.first <= offset && offset < span.end; });
}

bool OffsetAxis::shares_records_with(const OffsetAxis& other) const {
  for (const AxisSpan& a : spans_)
    for (const AxisSpan& b : other.spans_)
      if (!a.folded && !b.folded && a.first < b.end && b.first < a.end) return true;
  return false;
}

}  // namespace hw::ui::canvas
