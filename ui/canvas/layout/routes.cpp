#include "ui/canvas/layout/routes.h"

#include <QLineF>
#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/records_layout.h"

namespace hw::ui::canvas {

namespace {

/// Where a message that belongs to no row begins or ends.
std::optional<QPointF> busAnchor(const Scene& scene, NodeId end) {
  const Layout& layout = scene.layout;
  const double y = std::round(layout.bus.center().y());
  if (end.kind == NodeKind::producer) return QPointF(layout.gutter.right(), y);
  if (end.kind == NodeKind::consumer) return QPointF(layout.rows_area.right(), y);
  if (end.kind == NodeKind::broker) {
    const int column = layout.columnOf(BrokerId{end.id});
    return column < 0 ? std::nullopt : std::optional(QPointF(layout.headerRect(column).center().x(), y));
  }
  const std::int32_t id = end == kControllerNode ? scene.snapshot->controller : controller_id_of(end);
  const QRectF chip = scene.rectOf(scene.snapshot->zookeeper ? Selection::ofZookeeper() : Selection::ofController(id));
  return chip.isEmpty() ? QPointF(layout.rows_area.left(), y) : QPointF(chip.center().x(), chip.bottom());
}

/// Writes run above the row and reads below it, so neither seems to pass through a follower.
QPolygonF rowRoute(const Scene& scene, NodeId other, BrokerId broker, int row) {
  const Layout& layout = scene.layout;
  if (layout.columnOf(broker) < 0) return {};
  const QRectF cell = layout.cellRect(row, layout.columnOf(broker));
  const double inset = std::min(6.0, cell.height() / 4);
  const double above = layout.rowY(row) + layout.row_gap / 4;
  const double below = layout.rowY(row) + layout.row_h - layout.row_gap / 4;
  const double x = std::round(cell.left() + std::min(cell.width() / 2, 40 * scene.fonts().unit()));
  const double middle = std::round(cell.center().y());
  if (other.kind == NodeKind::producer) {
    const double gate = layout.gutter.right() + 4;
    return {{gate, middle}, {gate, above}, {x, above}, {x, cell.top() + inset}};
  }
  if (other.kind == NodeKind::consumer) {
    const double end = layout.rows_area.right() + 2;
    return {{end, middle}, {end, below}, {x, below}, {x, cell.bottom() - inset}};
  }
  if (other.kind != NodeKind::broker || layout.columnOf(BrokerId{other.id}) < 0) return {};
  const double from = layout.cellRect(row, layout.columnOf(BrokerId{other.id})).left() + cell.width() * 0.75;
  const double to = cell.left() + cell.width() * 0.75;
  return {{from, cell.bottom() - inset}, {from, below}, {to, below}, {to, cell.bottom() - inset}};
}

QPolygonF closeUpRoute(const RecordsLayout& records, NodeId other, BrokerId broker, bool is_named) {
  const RecordsRow* row = records.row(broker);
  if (row == nullptr || (!is_named && !row->leader && other.kind != NodeKind::broker)) return {};
  if (other.kind == NodeKind::producer) return {{row->next_x, records.acks.center().y()}, {row->next_x, row->lane.center().y()}};
  if (other.kind == NodeKind::consumer) {
    const auto reader = records.readers.find(ConsumerIndex{other.id});
    return reader == records.readers.end() ? QPolygonF() : QPolygonF{reader->second, {reader->second.x(), row->lane.center().y()}};
  }
  const RecordsRow* from = other.kind == NodeKind::broker ? records.row(BrokerId{other.id}) : nullptr;
  if (from == nullptr || from == row || (!from->leader && !row->leader)) return {};
  // Followers fetch from the leader, so the path is where the follower's log ends.
  const bool passes_a_row = std::abs(from - row) > 1;
  // It keeps clear of the numerals of the rows that it passes.
  const double x = (from->leader ? row->next_x : from->next_x) + (passes_a_row ? records.scale.axis.record_width() * 0.45 : 0);
  const bool is_down = from->lane.top() < row->lane.top();
  return {{x, is_down ? from->lane.bottom() : from->lane.top()}, {x, is_down ? row->lane.top() : row->lane.bottom()}};
}

}  // namespace

QPolygonF routeOf(const Scene& scene, NodeId from, NodeId to, TopicPartition partition) {
  const bool is_named = partition.partition.v >= 0;
  if (to.kind != NodeKind::broker && from.kind == NodeKind::broker) {
    QPolygonF route = routeOf(scene, to, from, partition);
    std::reverse(route.begin(), route.end());
    return route;
  }
  if (scene.records) {
    const TopicPartition shown = scene.records->wanted.partition;
    const api::ProducerView* producer =
        from.kind == NodeKind::producer ? findProducer(*scene.snapshot, ProducerIndex{from.id}) : nullptr;
    const bool is_of_topic = producer == nullptr || producer->topic == findTopic(*scene.snapshot, shown.topic)->name;
    const bool is_here = to.kind == NodeKind::broker && (is_named ? partition == shown : is_of_topic);
    return is_here ? closeUpRoute(*scene.records, from, BrokerId{to.id}, is_named) : QPolygonF();
  }
  const int row = scene.layout.rowOf(partition);
  if (row >= 0 && to.kind == NodeKind::broker)
    return scene.layout.rowRect(row).intersects(scene.layout.rows_area) ? rowRoute(scene, from, BrokerId{to.id}, row) : QPolygonF();
  // The records of a hidden topic have no row. Below the headers they would mean nothing.
  if (is_named && !scene.layout.view.show_control) return {};
  const std::optional<QPointF> start = busAnchor(scene, from);
  const std::optional<QPointF> end = busAnchor(scene, to);
  return start && end && start != end ? QPolygonF{*start, *end} : QPolygonF();
}

QLineF placeOnRoute(const QPolygonF& route, double share) {
  double left = 0;
  for (qsizetype i = 1; i < route.size(); ++i) left += QLineF(route[i - 1], route[i]).length() * share;
  for (qsizetype i = 1; i < route.size(); ++i) {
    const QLineF part(route[i - 1], route[i]);
    if (part.length() > 0 && (left <= part.length() || i + 1 == route.size()))
      return part.unitVector().translated(part.pointAt(std::min(1.0, left / part.length())) - part.p1());
    left -= part.length();
  }
  return {route.back(), route.back() + QPointF(1, 0)};
}

void addPath(Picture& picture, const QPolygonF& route, Tone tone, Qt::PenStyle style) {
  if (route.isEmpty()) return;
  for (qsizetype i = 1; i < route.size(); ++i) picture.line(route[i - 1].toPoint(), route[i].toPoint(), tone, 2, style);
  const QLineF end = placeOnRoute(route, 1);
  picture.arrowHead(end.p1() + (end.p2() - end.p1()) * 2, end.p2() - end.p1(), tone, 7);
}

}  // namespace hw::ui::canvas
