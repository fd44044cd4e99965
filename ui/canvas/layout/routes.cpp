#include "ui/canvas/layout/routes.h"

#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_routes.h"

namespace hw::ui::canvas {

namespace {

// Builds a route of straight pieces with rounded corners.
class Builder {
 public:
  explicit Builder(QPointF start) { add(start); }
  void add(QPointF p) {
    if (!r_.points.empty()) {
      const QPointF d = p - r_.points.back();
      const double n = std::hypot(d.x(), d.y());
      if (n < 0.01) return;
      r_.length.push_back(r_.length.back() + n);
    } else {
      r_.length.push_back(0);
    }
    r_.points.push_back(p);
  }
  // To p by way of the corner, which is rounded.
  void turn(QPointF corner, QPointF p, double radius) {
    const QPointF a = r_.points.back();
    const auto unit = [](QPointF v) {
      const double n = std::hypot(v.x(), v.y());
      return n < 1e-6 ? QPointF() : v / n;
    };
    const double da = std::hypot(corner.x() - a.x(), corner.y() - a.y()), dp = std::hypot(corner.x() - p.x(), corner.y() - p.y());
    const double r = std::min({radius, da, dp});
    const QPointF in = corner + unit(a - corner) * r, out = corner + unit(p - corner) * r;
    add(in);
    for (int i = 1; i <= 6; ++i) {
      const double t = i / 6.0, u = 1 - t;
      add(in * (u * u) + corner * (2 * u * t) + out * (t * t));
    }
    add(p);
  }
  Route take() { return std::move(r_); }

 private:
  Route r_;
};

/// Records are appended near the right end of a cell, so the wires that carry them meet it there.
double logEndOf(const QRectF& cell) {
  return std::round(cell.right() - std::min(cell.width() * 0.3, 12 + cell.height() * 0.5)) + 0.5;
}

/// The distance of a wire from the cells of its row.
double laneOffset(const Layout& l) { return std::max(1.0, std::floor(l.row_gap * 0.36)) + 0.5; }

bool isClient(NodeId n) { return n.kind == NodeKind::producer || n.kind == NodeKind::consumer; }

}  // namespace

Route roundedRoute(const std::vector<QPointF>& corners, double radius) {
  Builder b(corners.front());
  for (std::size_t i = 1; i + 1 < corners.size(); ++i)
    b.turn(corners[i], i + 2 == corners.size() ? corners.back() : (corners[i] + corners[i + 1]) / 2, radius);
  b.add(corners.back());
  return b.take();
}

Route reversed(Route r) {
  std::reverse(r.points.begin(), r.points.end());
  const double total = r.total();
  std::reverse(r.length.begin(), r.length.end());
  for (double& x : r.length) x = total - x;
  return r;
}

std::vector<QRectF> rectsAlong(const Route& route, double margin) {
  std::vector<QRectF> out;
  for (qsizetype i = 1; i < route.points.size(); ++i) {
    const QRectF piece = QRectF(route.points[i - 1], route.points[i]).normalized().adjusted(-margin, -margin, margin, margin);
    const QRectF joined = out.empty() ? QRectF() : out.back() | piece;
    if (!out.empty() && std::min(joined.width(), joined.height()) <= 2 * margin + 8)
      out.back() = joined;
    else
      out.push_back(piece);
  }
  return out;
}

QPointF Route::at(double t) const {
  if (points.empty()) return {};
  const double want = std::clamp(t, 0.0, 1.0) * total();
  const auto it = std::lower_bound(length.begin(), length.end(), want);
  if (it == length.begin()) return points.front();
  if (it == length.end()) return points.back();
  const auto i = static_cast<std::size_t>(it - length.begin());
  const double span = length[i] - length[i - 1];
  return points[i - 1] + (points[i] - points[i - 1]) * (span > 0 ? (want - length[i - 1]) / span : 0);
}

QPointF Route::directionAt(double t) const {
  const QPointF d = at(t + 0.01) - at(t - 0.01);
  const double n = std::hypot(d.x(), d.y());
  return n < 1e-6 ? QPointF(1, 0) : d / n;
}

double Route::distanceTo(QPointF p) const {
  double best = 1e9;
  for (qsizetype i = 1; i < points.size(); ++i) {
    const QPointF a = points[i - 1], ab = points[i] - a, ap = p - a;
    const double n = QPointF::dotProduct(ab, ab);
    const double t = n > 0 ? std::clamp(QPointF::dotProduct(ap, ab) / n, 0.0, 1.0) : 0;
    const QPointF d = ap - ab * t;
    best = std::min(best, std::hypot(d.x(), d.y()));
  }
  return best;
}

const Route* Router::route(NodeId from, NodeId to, TopicPartition tp) {
  int row = tp.partition.v >= 0 ? s_.layout.rowOf(tp) : -1;
  if (s_.layout.level == Level::overview) row = -1;
  if (s_.records && tp.partition.v >= 0) {
    if (tp != s_.records->wanted.partition) return nullptr;
    row = 0;
  }
  const auto key = std::tuple{from, to, row};
  auto it = known_.find(key);
  if (it == known_.end()) it = known_.emplace(key, s_.records ? recordsRoute(s_, from, to, row == 0) : make(from, to, row)).first;
  return it->second ? &*it->second : nullptr;
}

std::optional<Route> Router::make(NodeId from, NodeId to, int row) const {
  if (s_.snapshot->zookeeper && (from.kind == NodeKind::controller || to.kind == NodeKind::controller)) {
    // There the controller is a broker, and speaks from there.
    const auto where = [this](NodeId n) { return n.kind != NodeKind::controller ? n : node(BrokerId{n == kControllerNode ? s_.snapshot->controller : controller_id_of(n)}); };
    return where(from) == where(to) ? std::nullopt : make(where(from), where(to), -1);
  }
  const bool from_broker = from.kind == NodeKind::broker, to_broker = to.kind == NodeKind::broker;
  if (from_broker && to_broker) return row >= 0 ? makeReplication(BrokerId{from.id}, BrokerId{to.id}, row)
    : makeBus(BrokerId{from.id}, BrokerId{to.id});
  if (isClient(from) && to_broker) return makeClient(from, BrokerId{to.id}, row);
  std::optional<Route> back;
  if (isClient(to) && from_broker) back = makeClient(to, BrokerId{from.id}, row);
  if (to.kind == NodeKind::controller && from.kind == NodeKind::controller) return makeVote(from, to);
  const auto decides = [](NodeId n) { return n.kind == NodeKind::controller || n.kind == NodeKind::zookeeper; };
  if (decides(to) && from_broker) return makeController(BrokerId{from.id}, to);
  if (decides(from) && to_broker) back = makeController(BrokerId{to.id}, from);
  return back ? reversed(std::move(*back)) : back;
}

std::optional<Route> Router::makeClient(NodeId client, BrokerId broker, int row) const {
  const Layout& l = s_.layout;
  const int col = l.columnOf(broker);
  const bool producer = client.kind == NodeKind::producer;
  const QRectF card = s_.cardOf(client), clip = producer ? s_.sides.left_clip : s_.sides.right_clip;
  if (card.isEmpty() || (col < 0 && (row < 0 || !producer))) return std::nullopt;
  const double start = std::round(std::clamp(card.top() + 18, clip.top() + 4, clip.bottom() - 4)) + 0.5;
  const double edge = producer ? card.right() : card.left(), trunk = std::round(edge + (producer ? 7 : -11)) + 0.5;
  std::vector<QPointF> corners{{edge, start}, {trunk, start}};
  bool visible = col < 0 || (l.columnX(col) + l.column_w * 0.7 > l.rows_area.left() &&
                             l.columnX(col) + l.column_w * 0.7 < l.rows_area.right());
  if (row < 0) {
    const double x = l.columnX(col) + l.column_w * (producer ? 0.3 : 0.7), y = l.bus.center().y();
    corners.insert(corners.end(), {{trunk, y}, {x, y}, {x, l.headers.bottom() - 1}});
  } else {
    const QRectF cell = l.cellRect(row, std::max(col, 0));
    const double middle = std::round(cell.center().y()) + 0.5, lane = cell.top() - laneOffset(l);
    visible = visible && lane > l.rows_area.top() - 2 && middle < l.rows_area.bottom();
    // A producer's wire passes its queue at the height of the row, and then goes around the labels and the other cells.
    const double bend = std::round(producer ? l.gutter.left() - 4 : l.columnX(col) + l.column_w + l.column_gap / 2) + 0.5;
    if (producer) corners.insert(corners.end(), {{trunk, middle}, {bend, middle}});
    if (producer && col >= 0) corners.insert(corners.end(), {{bend, lane}, {logEndOf(cell), lane}, {logEndOf(cell), cell.top()}});
    if (!producer && col + 1 < l.columns()) corners.insert(corners.end(), {{trunk, lane}, {bend, lane}, {bend, middle}});
    if (!producer && col + 1 == l.columns()) corners.emplace_back(trunk, middle);
    if (!producer) corners.emplace_back(cell.right(), middle);
  }
  Route r = roundedRoute(corners, 6);
  r.visible = visible;
  return r;
}

std::optional<Route> Router::makeReplication(BrokerId from, BrokerId to, int row) const {
  const Layout& l = s_.layout;
  const int a = l.columnOf(from), c = l.columnOf(to);
  if (a < 0 || c < 0 || a == c) return std::nullopt;
  const QRectF ca = l.cellRect(row, a), cc = l.cellRect(row, c);
  const double y = ca.bottom() + laneOffset(l), xa = logEndOf(ca), xc = logEndOf(cc);
  Route r = roundedRoute({{xa, ca.bottom()}, {xa, y}, {xc, y}, {xc, cc.bottom()}}, 6);
  r.visible = ca.bottom() > l.rows_area.top() && ca.bottom() < l.rows_area.bottom() &&
              (l.rows_area.intersects(ca) || l.rows_area.intersects(cc));
  return r;
}

std::optional<Route> Router::makeBus(BrokerId from, BrokerId to) const {
  const Layout& l = s_.layout;
  const int a = l.columnOf(from), c = l.columnOf(to);
  if (a < 0 || c < 0 || a == c) return std::nullopt;
  const double side = a < c ? 1 : -1;
  const double xa = l.columnX(a) + l.column_w * (0.5 + side * 0.16), xc = l.columnX(c) + l.column_w * (0.5 - side * 0.16);
  const double y = l.bus.top() + l.bus.height() * (std::abs(a - c) == 1 ? 0.35 : 0.65), top = l.headers.bottom();
  return roundedRoute({{xa, top}, {xa, y}, {xc, y}, {xc, top}}, 6);
}

/// Along the upper edge of the lane, so that nothing that is written there is covered.
std::optional<Route> Router::makeVote(NodeId from, NodeId to) const {
  const ControllerBox *a = s_.controllers.find(from, *s_.snapshot), *b = s_.controllers.find(to, *s_.snapshot);
  if (a == nullptr || b == nullptr || a == b) return std::nullopt;
  const double y = s_.layout.strip.top() - 4;
  return roundedRoute({{a->rect.center().x(), a->rect.top()}, {a->rect.center().x(), y}, {b->rect.center().x(), y}, {b->rect.center().x(), b->rect.top()}}, 3);
}

std::optional<Route> Router::makeController(BrokerId broker, NodeId controller) const {
  const Layout& l = s_.layout;
  const int col = l.columnOf(broker);
  if (col < 0 || l.strip.isEmpty()) return std::nullopt;
  if (!s_.controllers.boxes.empty() && s_.controllers.find(controller, *s_.snapshot) == nullptr) return std::nullopt;
  const double x = l.columnX(col) + l.column_w / 2;
  return roundedRoute({{x, l.headers.top()}, {x, l.strip.bottom()}}, 0);
}

}  // namespace hw::ui::canvas
