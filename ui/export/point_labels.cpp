#include "ui/export/point_labels.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "core/base/search.h"

namespace hw::ui {

namespace {

constexpr double kPointLabelGap = 5;

/// The places for a point's label, nearest first: beside it, and then in the rows above and below it.
std::vector<PointLabel> placesAround(const LabelledPoint& point, const QRectF& room) {
  std::vector<PointLabel> out;
  const double height = point.label.height();
  const double offset = point.radius + kPointLabelGap;
  const int rows = static_cast<int>(2 * room.height() / height);
  for (int distance = 0; distance <= rows; ++distance) {
    for (const int direction : {-1, 1}) {
      for (const double left : {point.centre.x() + offset, point.centre.x() - offset - point.label.width()}) {
        QRectF rect(QPointF(left, point.centre.y() + (direction * distance - 1) * height / 2), point.label);
        rect.moveLeft(std::max(room.left(), std::min(left, room.right() - rect.width())));
        if (rect.top() < room.top() || rect.bottom() > room.bottom() || rect.width() > room.width()) continue;
        const QPointF nearest(std::clamp(point.centre.x(), rect.left(), rect.right()),
                              std::clamp(point.centre.y(), rect.top(), rect.bottom()));
        out.push_back({rect, distance > 1 ? QLineF(point.centre, nearest) : QLineF()});
      }
    }
  }
  return out;
}

bool leaderCrosses(const QLineF& leader, const QRectF& rect) {
  return !leader.isNull() && !rect.isEmpty() &&
         QRectF(leader.p1(), leader.p2()).normalized().adjusted(-1, 0, 1, 0).intersects(rect);
}

/// Gives each point in `order` its nearest free place. With a `side` of 1 or -1, places on the right or on the left are tried
/// first.
std::vector<PointLabel> placeInOrder(const std::vector<LabelledPoint>& points, const std::vector<std::size_t>& order, int side,
                                     const QRectF& room) {
  std::vector<PointLabel> out(points.size());
  const auto is_free = [&](const PointLabel& place) {
    const auto covers = [&](const LabelledPoint& point) {
      return place.rect.adjusted(-point.radius, -point.radius, point.radius, point.radius).contains(point.centre);
    };
    const auto collides = [&](const PointLabel& other) {
      return other.rect.intersects(place.rect) || leaderCrosses(place.leader, other.rect) ||
             leaderCrosses(other.leader, place.rect);
    };
    return none_of(points, covers) && none_of(out, collides);
  };
  for (const std::size_t i : order) {
    const std::vector<PointLabel> places = placesAround(points[i], room);
    auto found = std::find_if(places.begin(), places.end(), [&](const PointLabel& place) {
      return side * (place.rect.center().x() - points[i].centre.x()) >= 0 && is_free(place);
    });
    if (found == places.end()) found = std::find_if(places.begin(), places.end(), is_free);
    if (found != places.end()) out[i] = *found;
  }
  return out;
}

}  // namespace

std::vector<PointLabel> placePointLabels(const std::vector<LabelledPoint>& points, const QRectF& room) {
  const auto placed = [](const std::vector<PointLabel>& labels) {
    return count_if(labels, [](const PointLabel& label) { return !label.rect.isEmpty(); });
  };
  std::vector<std::size_t> order(points.size());
  std::iota(order.begin(), order.end(), 0);
  std::vector<PointLabel> best = placeInOrder(points, order, 0, room);
  // Points in a row need their labels as a staircase, which begins at one end of the row.
  for (const int side : {1, -1}) {
    std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
      return std::pair(side * points[a].centre.x(), a) > std::pair(side * points[b].centre.x(), b);
    });
    if (std::vector<PointLabel> other = placeInOrder(points, order, side, room); placed(other) > placed(best))
      best = std::move(other);
  }
  return best;
}

}  // namespace hw::ui
